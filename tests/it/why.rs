//! `why` follows one consumer, also where the diagnosis has no finding.

use serde_json::{Value, json};

use crate::fixes::{Fixture, after, capture, tree};
use crate::rbac::refused_to_fix;

const MOUNTED: &str = "CSI027-mount-hangs-near-miss";

/// The exit status, the outcome and the reason.
fn why(base: &str, happens: Value, log: &str, object: &str) -> String {
    let fixture = Fixture::serve(after(tree(base), happens));
    fixture.double.change(|cluster| {
        let container = cluster.object("apps", "pods", "postgres-0").unwrap()["spec"]["containers"][0].clone();
        let (name, path) =
            (container["name"].as_str().unwrap(), container["volumeMounts"][0]["mountPath"].as_str().unwrap());
        cluster.write(
            &format!("namespaces/apps/pods/postgres-0/{name}/{name}/logs/current.log"),
            format!("{} {}\n", cluster.now(), log.replace("VOLUME", path)),
        );
    });
    let answer = fixture.run(&format!("why {object} -o json")).json();
    format!("{} {} {}", answer["exitCode"], answer["items"][0]["outcome"], answer["items"][0]["reason"])
}

#[test]
fn a_failed_inspection_of_a_ready_pod_is_unknown() {
    let answer = why("CSI027-inspection-fails", json!([]), "ready", "pod/postgres-0");
    assert!(answer.starts_with("3 \"unknown") && answer.contains("cannot fork"), "{answer}");
}

#[test]
fn each_consumer_ends_with_a_cause_a_reason_or_an_unchecked_link() {
    let crash = || json!([{"crash": {"pod": "postgres-0", "since": "20m"}}]);
    let waits = json!([{"wait": {"pod": "postgres-0", "since": "5s"}}, {"event": {"about": "Pod/apps/postgres-0", "reason": "FailedAttachVolume",
        "since": "2s", "message": "Multi-Attach error for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\""}}]);
    for (base, happens, log, object, start, part) in [
        (MOUNTED, json!([]), "ready", "pod/postgres-0", "0 \"works", "512 MiB of 10240 MiB free"),
        (
            MOUNTED,
            json!([]),
            "write VOLUME/a: input/output error",
            "pod/postgres-0",
            "1 \"storage",
            "input/output error",
        ),
        (
            MOUNTED,
            crash(),
            "permission denied for database shop",
            "pod/postgres-0",
            "0 \"notStorage",
            "exited with code 1",
        ),
        ("healthy-classic-podnet", crash(), "exit", "pod/postgres-0", "3 \"unknown", "not checked"),
        ("healthy-classic-podnet", waits, "-", "pod/postgres-0", "1 \"storage", "Multi-Attach"),
        ("CEPH022-bucket-quota-reached", json!([]), "-", "obc/photos", "2 \"storage", "maxObjects 10"),
        (
            "CEPH022-bucket-quota-reached-near-miss",
            json!([]),
            "-",
            "obc/photos",
            "0 \"works",
            "not checked: inspection of endpoint",
        ),
    ] {
        let answer = why(base, happens, log, object);
        assert!(answer.starts_with(start) && answer.contains(part), "expected {start} with {part}: {answer}");
    }
}

const HEALTHY: &str = "healthy-classic-podnet";

/// The exit status and the first item.
fn item(fixture: &Fixture, object: &str) -> (i32, Value) {
    let ran = fixture.run(&format!("why {object} -o json"));
    assert!(ran.says("\"items\""), "{object}: {ran:?}");
    (ran.code.unwrap(), ran.json()["items"][0].take())
}

fn phase<'i>(item: &'i Value, object: &str) -> &'i str {
    let part = item["path"].as_array().unwrap().iter().find(|it| it["object"] == object);
    part.and_then(|it| it["phase"].as_str()).unwrap_or_else(|| panic!("no {object}: {item:#}"))
}

#[test]
fn every_spelling_finds_its_object_with_the_read_role() {
    let fixture = Fixture::of(HEALTHY);
    for (typed, object) in [
        ("pvc -n apps data-postgres-0", "PVC apps/data-postgres-0"),
        ("pv/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951", "PV pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951"),
        ("sc/rook-ceph-block", "StorageClass rook-ceph-block"),
        ("sts/postgres", "StatefulSet apps/postgres"),
        ("deployments.v1.apps/apps/media", "Deployment apps/media"),
        ("ds/csi-rbdplugin", "DaemonSet rook-ceph/csi-rbdplugin"),
        ("ns/apps", "Namespace apps"),
        ("no/birch-w2", "Node birch-w2"),
        ("CephCluster/rook-ceph", "CephCluster rook-ceph/rook-ceph"),
        ("cephblockpools.ceph.rook.io/replicapool", "CephBlockPool rook-ceph/replicapool"),
        ("cephfs shared", "CephFilesystem rook-ceph/shared"),
        ("pool/replicapool", "pool replicapool"),
        ("mon.a", "mon.a"),
    ] {
        let (exit, item) = item(&fixture, typed);
        assert_eq!(
            json!([exit, item["status"]["object"], item["status"]["phase"]]),
            json!([0, object, "current"]),
            "{item:#}"
        );
    }
    let mut refused = refused_to_fix(&fixture.double.requests());
    // `why` does without these two.
    refused.retain(|it| it.ns != "apps" || !["pods/log", "deployments.apps"].contains(&&*it.resource));
    assert!(refused.is_empty(), "{refused:?}");
    let missing = fixture.run("why cephfs/replicapool");
    assert!(missing.code == Some(3) && missing.says("no CephFilesystem is called"), "{missing:?}");
    assert_eq!(fixture.run("why apps postgres-0").code, Some(64));
}

#[test]
fn full_pool_counts_only_for_its_own_consumers() {
    let fixture = Fixture::of("CEPH007-quota");
    for object in ["pvc/data-postgres-0", "sts/postgres", "ns/apps"] {
        let (exit, item) = item(&fixture, object);
        assert!([1, 2].contains(&exit) && item["findings"].to_string().contains("CEPH007"), "{item:#}");
        assert_eq!(phase(&item, "pool replicapool"), "failed");
    }
    assert_eq!(item(&fixture, "pvc/media-files").0, 0);
}

#[test]
fn workload_that_cannot_be_read_is_judged_by_its_pods() {
    let fixture = Fixture::serve(capture("five-consumer-faults"));
    fixture.double.deny("get", "deployments");
    let (exit, item) = item(&fixture, "deploy/writer -n default");
    assert!([1, 2].contains(&exit) && item["findings"].to_string().contains("CSI"), "{item:#}");
    assert_ne!(item["status"]["phase"], "unknown");
}

#[test]
fn workload_that_fails_for_its_own_reason_exits_with_0() {
    for object in ["sts/postgres", "ns/apps"] {
        let answer = why(MOUNTED, json!([{"crash": {"pod": "postgres-0", "since": "20m"}}]), "bad option", object);
        assert!(answer.starts_with("0 \"notStorage"), "{answer}");
    }
}

#[test]
fn osd_that_is_down_is_not_current() {
    let (exit, item) = item(&Fixture::serve(capture("osd-starting-after-uncordon")), "osd.1");
    assert!(exit == 1 && ["inProgress", "failed"].iter().any(|it| item["status"]["phase"] == *it), "{item:#}");
    assert_eq!(item["warningEvent"]["reason"], "FailedScheduling");
}

#[test]
fn newest_warning_is_shown_uncut_and_sanitized() {
    let event = |since: &str, reason: &str, message: &str| json!({"event": {"about": "Pod/apps/postgres-0", "reason": reason, "since": since, "last": since, "message": message}});
    let long = format!("{}\u{1b}[31mTHE-END", "word ".repeat(400));
    let fixture =
        Fixture::serve(after(tree(HEALTHY), json!([event("1m", "New", &long), event("9m", "Old", "EARLIER")])));
    let ran = fixture.run("why postgres-0");
    assert!(ran.says("THE-END") && !ran.says("[31m") && !ran.says("EARLIER") && ran.code == Some(0), "{ran:?}");
    assert!(!fixture.run("why deploy/media").says("THE-END"));
}

#[test]
fn budget_blocks_the_drain_only_of_a_cordoned_node() {
    let fixture = Fixture::of(HEALTHY);
    fixture.double.change(|cluster| {
        cluster.edit("rook-ceph", "poddisruptionbudgets", "rook-ceph-osd", |it| {
            it["status"]["disruptionsAllowed"] = 0.into()
        });
        cluster.edit("", "nodes", "birch-w2", |it| it["spec"]["unschedulable"] = true.into());
    });
    let ran = fixture.run("why node/birch-w2");
    assert!(ran.code == Some(1) && ran.says("blocks the drain"), "{ran:?}");
    assert!(!fixture.run("why node/birch-w1").says("blocks the drain"));
}

#[test]
fn denied_part_is_unknown() {
    let fixture = Fixture::of(HEALTHY);
    fixture.double.deny("get", "persistentvolumeclaims");
    let (exit, item) = item(&fixture, "sts/postgres");
    assert_eq!((exit, phase(&item, "PVC apps/data-postgres-0")), (3, "unknown"));
}
