//! A remedy of a fact gets the values that the cluster has, in place of an editor.

use rookdoctor::facts::archive::Tree;
use serde_json::json;

use crate::fixes::{after, capture, tree};
use crate::rollback::edited;
use crate::support;

fn commands(tree: Tree, code: &str) -> String {
    let diagnosis = support::run(&support::bundle(tree));
    let steps = diagnosis.findings.iter().filter(|it| it.check.code == code).flat_map(|it| &it.finding.remedy.steps);
    steps.map(|it| format!("{}\n", it.text)).collect()
}

#[test]
fn module_is_disabled_in_the_cluster_only_if_that_enables_it() {
    let crashed = "mgr module rook crashed in daemon mgr.a on host w2 at 2026-06-02T16:00:00.000000Z";
    let health =
        json!([{"health": {"warn": {"RECENT_MGR_MODULE_CRASH": ["1 mgr modules have recently crashed", crashed]}}}]);
    let of_crash = |enabled: bool| {
        let modules = json!([{"name": "rook", "enabled": enabled}, {"name": "insights", "enabled": true}]);
        let clusters = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
        let tree = after(tree("IMG005-module-rook"), health.clone());
        commands(edited(tree, clusters, "rook-ceph", |it| it["spec"]["mgr"]["modules"] = modules.clone()), "CEPH013")
    };
    let (on, off) = (of_crash(true), of_crash(false));
    assert!(on.contains(r#"[{"enabled":true,"name":"insights"},{"enabled":false,"name":"rook"}]"#), "{on}");
    assert!(off.contains("module disable rook") && !off.contains("cephcluster") && !on.contains(" edit "), "{on}{off}");
}

#[test]
fn memory_limit_of_an_mds_is_doubled_and_never_invented() {
    for (limit, expected) in [(Some("6Gi"), r#""memory":"12Gi""#), (None, "<higher mds limit>")] {
        let filesystems = "namespaces/rook-ceph/ceph.rook.io/cephfilesystems.yaml";
        let tree = edited(capture("open-files-outgrow-mds-cache"), filesystems, "shared", |it| {
            it["spec"]["metadataServer"]["resources"] = json!({"limits": {"memory": limit}});
        });
        let commands = commands(tree, "CEPH001");
        assert!(commands.contains(expected), "{commands}");
    }
}
