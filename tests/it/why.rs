//! `why` follows one consumer, also where the diagnosis has no finding.

use serde_json::{Value, json};

use crate::fixes::{Fixture, after, tree};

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
