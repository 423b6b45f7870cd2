//! `trace`, `watch` and `fix` judge an object by its status.

use std::time::Duration;

use rookdoctor::diagnosis::ask;
use rookdoctor::fix::condition::{Condition, Held};
use serde_json::json;

use crate::fixes::{Fixture, after, tree};
use crate::support;

const HEALTHY: &str = "healthy-classic-podnet";

#[test]
fn pod_on_a_lost_node_verifies_no_fix() {
    let source = support::bundle(after(tree(HEALTHY), json!([{"lose_node": {"node": "birch-w2", "since": "1m"}}])));
    let cluster = support::run(&source).cluster.unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let holds = ["birch-w1", "birch-w2"].map(|node| {
        let condition = Condition::PodWell {
            ns: "rook-ceph".into(),
            label: "app=rook-ceph-osd".into(),
            node: Some(node.into()),
            instead_of: Vec::new(),
        };
        runtime.block_on(ask(&source, &cluster, Duration::from_secs(60), |facts| condition.judge(facts))).unwrap()
            == Held::Yes
    });
    assert_eq!(holds, [true, false]);
}

#[test]
fn trace_shows_a_bound_pvc_whose_resize_fails() {
    let event = json!([{"event": {"about": "PersistentVolumeClaim/apps/data-postgres-0", "reason": "VolumeResizeFailed", "since": "5m",
        "message": "rpc error: code = Internal desc = no"}}]);
    let fixture = Fixture::serve(after(tree(HEALTHY), event));
    assert!(!fixture.run("trace data-postgres-0").says("Resizing"));
    fixture.double.change(|cluster| {
        cluster.edit("apps", "persistentvolumeclaims", "data-postgres-0", |it| {
            it["spec"]["resources"]["requests"]["storage"] = "1Ti".into()
        });
    });
    assert!(fixture.run("trace data-postgres-0").says("Resizing"));
}

#[test]
fn watch_waits_for_a_ready_filesystem_that_is_offline() {
    let offline = json!([{"health": {"err": {"MDS_ALL_DOWN": ["1 filesystem is offline", "fs shared is offline because no MDS is active for it."]}}}]);
    let waits = [json!([]), offline].map(|happens| {
        let fixture = Fixture::serve(after(tree(HEALTHY), happens));
        fixture.double.change(|cluster| {
            let created = cluster.ago(600);
            cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| {
                it["metadata"]["creationTimestamp"] = created.into()
            });
        });
        fixture.run("watch --timeout 10s").says("waiting for shared")
    });
    assert_eq!(waits, [false, true]);
}
