//! The impact and the margin of real captures, and what else the head of a screen says.

use serde_json::{Value, json};

use crate::cli::{run, stdout};
use crate::fixes::{Fixture, after, capture};
use crate::support;

pub fn path(capture: &str) -> String {
    support::root().join(format!("../data/real/{capture}.tar.gz")).display().to_string()
}

fn output(capture: &str, arguments: &[&str]) -> String {
    stdout(&run(&[&["--bundle", &path(capture)], arguments].concat()))
}

/// Without line breaks.
fn screen(capture: &str, arguments: &[&str]) -> String {
    Vec::from_iter(output(capture, arguments).split_whitespace()).join(" ")
}

fn impact(capture: &str) -> Value {
    serde_json::from_str::<Value>(&output(capture, &["-o", "json"])).unwrap()["impact"].take()
}

fn io_of(impact: &Value, kind: &str) -> Value {
    impact["services"].as_array().unwrap().iter().find(|it| it["kind"] == kind).unwrap()["io"].clone()
}

#[test]
fn a_drain_leaves_io_and_no_margin() {
    let it = impact("pdb-blocks-drain");
    assert_eq!(
        (&it["io"], &it["replicas"]["count"], &it["replicas"]["size"]),
        (&json!("continues"), &json!(2), &json!(3))
    );
    let margin = &it["margin"];
    assert_eq!(
        (&margin["canLose"], &margin["criticalHosts"], &margin["monsCanLose"]),
        (&json!(0), &json!(["node1", "node3"]), &json!(1))
    );
    assert!(screen("pdb-blocks-drain", &[]).starts_with("▲ in progress: the drain of node2"));
}

#[test]
fn full_osds_block_writes_although_the_pgs_are_clean() {
    let it = impact("bucket-fills-the-osds");
    assert_eq!(
        ["rbd", "cephfs", "s3"].map(|kind| io_of(&it, kind)),
        ["writes-blocked", "writes-blocked", "blocked"].map(Value::from)
    );
    assert_eq!(it["fullestOsd"]["limitPercent"], 95.0);
    for format in ["human", "markdown", "html"] {
        let page = screen("bucket-fills-the-osds", &["-o", format]);
        assert!(page.contains("WRITES BLOCKED for RBD") && !page.contains("PGs clean"), "{page}");
    }
    let line = output("bucket-fills-the-osds", &["-q"]);
    assert!(line.lines().count() == 1 && line.contains("OSDs are full") && line.contains("3 of 3 replicas"), "{line}");
    let metrics = output("bucket-fills-the-osds", &["-o", "prometheus"]);
    assert!(
        metrics.contains(r#"kind="rbd",name="replicapool"} 2"#) && metrics.contains(r#"domain="host"} 1"#),
        "{metrics}"
    );
}

#[test]
fn a_frozen_osd_or_a_cut_off_gateway_is_not_taken_to_serve() {
    let it = impact("osd-frozen-behind-gateway");
    assert!(io_of(&it, "s3") != "continues" && it["replicas"]["count"] == 2, "{it}");
    assert_ne!(io_of(&impact("node-with-gateway-cut-off"), "s3"), "continues");
    assert!(screen("worn-disk-slows-writes", &[]).contains("an OSD is slow"));
}

#[test]
fn damaged_replicas_are_not_counted() {
    for (state, continues) in [("active+recovery_unfound+degraded", false), ("active+clean+inconsistent", true)] {
        let states = json!({"/pgmap/pgs_by_state": [{"state_name": state, "count": 1}, {"state_name": "active+clean", "count": 144}]});
        let tree =
            after(crate::fixes::tree("healthy-classic-podnet"), json!([{"answer": {"to": "status", "set": states}}]));
        let it = Fixture::serve(tree).run("-o json").json()["impact"].take();
        assert!((it["io"] == "continues") == continues && it["replicas"].is_null() && it["margin"].is_null(), "{it}");
    }
}

#[test]
fn stale_pgs_are_unknown() {
    let it = impact("firewall-osd-ports");
    assert!(it["io"] != "continues" && it["replicas"].is_null() && it["margin"].is_null(), "{it}");
}

#[test]
fn a_pool_at_min_size_leaves_no_margin_while_all_is_clean() {
    let it = impact("min-size-blocks-osd-rollout");
    assert_eq!((&it["io"], &it["margin"]["canLose"]), (&json!("continues"), &json!(0)));
    assert!(it["marginSummary"].as_str().unwrap().contains("stops S3"), "{it}");
}

#[test]
fn a_healthy_ceph_does_not_hide_the_node_that_hangs() {
    let summary = impact("kernel-firewalled")["summary"].to_string();
    assert!(summary.contains("I/O hangs on node4") && !summary.contains("I/O continues"), "{summary}");
}

#[test]
fn a_frozen_osd_is_no_replica_to_rely_on() {
    assert_eq!(impact("osd-frozen")["margin"]["canLose"], 0);
}

#[test]
fn an_install_and_an_upgrade_open_with_that_word() {
    for (capture, start) in [
        ("install-before-first-mon", "in progress: the install (Ready: 0 of 3 mons"),
        ("upgrade-mons", "in progress: the upgrade to v20.2.4"),
        ("drain-waits-for-its-budgets", "in progress: the drain of"),
    ] {
        let screen = screen(capture, &[]);
        assert!(screen.split_once(' ').unwrap().1.starts_with(start), "{screen}");
    }
    assert!(!screen("healthy-with-volumes", &[]).contains("in progress"));
}

#[test]
fn first_bad_is_the_change_of_the_root_cause() {
    let screen = screen("osd-scaled-0", &["--timeline"]);
    assert!(screen.contains("FIRST BAD: ScalingReplicaSet: Scaled down replica set rook-ceph-osd-1-"), "{screen}");
}

#[test]
fn next_says_when_fix_cannot_act() {
    assert!(screen("disk-throttled", &[]).contains("Next (by hand)"));
    assert!(screen("noout-left", &[]).contains("Next kubectl rookdoctor fix"));
}

#[test]
fn a_remedy_warns_only_of_buckets_that_have_a_policy() {
    let warns = |attrs: Option<Value>| {
        let mut tree = capture("mon-count-5");
        let pods = tree.file("namespaces/rook-ceph/core/pods.yaml").unwrap().objects().unwrap();
        let mut names = pods.iter().map(|it| it["metadata"]["name"].as_str().unwrap().to_owned());
        let gateway = names.find(|it| it.starts_with("rook-ceph-rgw-")).unwrap();
        if let Some(attrs) = attrs {
            let file = format!("rookdoctor/exec/rook-ceph/{gateway}/rgw/inspect_attrs-photos");
            tree.write(&format!("{file}.stdout"), attrs.to_string().into());
            tree.write(&format!("{file}.rc"), b"0".into());
        }
        let findings = Fixture::serve(tree).run("-o json").json()["findings"].take();
        let summaries = findings.as_array().unwrap().iter().map(|it| it["remedy"]["summary"].to_string());
        summaries.into_iter().find(|it| it.contains("lifecycle rules"))
    };
    assert!(warns(Some(json!(["user.rgw.acl", "user.rgw.iam-policy"]))).unwrap().contains("bucket photos"));
    assert_eq!((warns(Some(json!(["user.rgw.acl"]))), warns(None)), (None, None));
}
