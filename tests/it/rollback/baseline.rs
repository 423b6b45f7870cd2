//! Differences in configuration from an earlier capture, in `diff` and as changes with `--baseline`.

use std::fs;

use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use super::{CLASS, CLUSTERS, HEALTHY, ago, crashing_osd, edited, rewritten, with_error};
use crate::fixes::{Fixture, Ran, after, capture, tree};

/// Runs a command against `now`, with the directory of `before` as its last argument.
fn compare(before: &Tree, now: Tree, command: &str) -> Ran {
    let directory = tempfile::tempdir().unwrap();
    for (path, file) in before.below("") {
        let path = directory.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, file.bytes().unwrap()).unwrap();
    }
    Fixture::serve(now).run(&format!("{command} {}", directory.path().display()))
}

fn with_class(tree: Tree, name: &str) -> Tree {
    edited(tree, CLUSTERS, "*", |it| it["spec"]["priorityClassNames"]["osd"] = name.into())
}

#[test]
fn diff_shows_settings_and_deletions_but_no_order_counter_or_secret() {
    let with = |labels: [&str; 2], token: &str| {
        edited(tree(HEALTHY), CLUSTERS, "*", |it| {
            it["spec"]["csi"]["readAffinity"]["crushLocationLabels"] = json!(labels);
            it["spec"]["annotations"]["all"]["hook"] = format!("https://example.org/{token}").into();
        })
    };
    let before =
        edited(with(["a", "b"], "old"), CLASS, "*", |it| it["parameters"]["mapOptions"] = "queue_depth=8".into());
    let now = after(
        with(["b", "a"], "canary"),
        json!([
            {"answer": {"to": "osd pool ls detail", "set": {"/1/size": 2, "/1/last_change": "999", "/0/pool_name": "other"}}},
            {"answer": {"to": "osd tree", "set": {"/nodes/1/type": "rack"}}},
        ]),
    );
    let document = compare(&before, now, "diff -o json").json();
    let changes = document["items"][0]["changes"].as_array().unwrap().iter().filter(|it| it["area"] == "configuration");
    let mut lines: Vec<String> =
        changes.map(|it| format!("{} {} {}", it["what"], it["old"], it["new"]).replace('"', "")).collect();
    lines.sort();
    assert_eq!(
        lines,
        [
            "CephCluster rook-ceph: spec.annotations.all.hook <redacted> <redacted>",
            "StorageClass rook-ceph-block: parameters.mapOptions queue_depth=8 (unset)",
            "pool .mgr exists null",
            "pool other null exists",
            "pool replicapool: size 3 2",
            "the OSD map: crush.buckets.birch-w1.type host rack",
        ]
    );
}

#[test]
fn a_difference_is_the_trigger_only_if_the_fault_names_it() {
    let mut before = with_class(tree(HEALTHY), "storage");
    before.write(
        "rookdoctor/manifest.yaml",
        json!({"schemaVersion": 1, "captureTime": ago(3600)}).to_string().into_bytes(),
    );
    let now = |error| with_class(with_error(crashing_osd(), error), "storgae");
    let named = compare(&before, now("storgae is not known"), "--baseline");
    assert!(named.says("since the baseline (spec.priorityClassNames.osd: storage → storgae)"), "{}", named.stdout);
    assert!(named.says("fix OSD006 --baseline"), "{}", named.stdout);
    assert_eq!(
        compare(&before, now("storgae is not known"), "fix OSD006 --dry-run -o json --baseline").json()["kind"],
        "Plan"
    );
    assert!(!compare(&before, now("something else"), "--baseline").says("roll back"));
}

#[test]
fn a_capture_of_another_cluster_is_refused() {
    let other = edited(tree(HEALTHY), CLUSTERS, "*", |it| it["metadata"]["uid"] = "other".into());
    assert!(compare(&other, tree(HEALTHY), "--baseline").stderr.contains("not a capture of this CephCluster"));
}

#[test]
fn a_raised_quota_is_not_the_trigger_of_a_full_pool() {
    let now = rewritten(capture("orphaned-images"), "inspect_history.stdout", |_| "[]".into());
    let is_blamed = |old: u64| {
        let mut before = rewritten(now.clone(), "ceph_osd_pool_ls_detail_--format_json", |pools| {
            let mut pools: Value = serde_json::from_str(pools).unwrap();
            pools[1]["quota_max_bytes"] = old.into();
            pools.to_string()
        });
        let manifest = json!({"schemaVersion": 1, "captureTime": "2026-10-01T00:00:00Z"});
        before.write("rookdoctor/manifest.yaml", manifest.to_string().into_bytes());
        compare(&before, now.clone(), "-o json --baseline").stdout.contains(&format!("quota_max_bytes: {old} → "))
    };
    assert_eq!([500 << 20, 4 << 30].map(is_blamed), [false, true]);
}
