//! What the hops of a request let its message claim.

use rookdoctor::check::{Confidence, Finding};
use rookdoctor::facts::Source;
use rookdoctor::facts::archive::Tree;
use serde_json::json;

use super::{BLOCKED, NAMES, PROBE, edited, unblocked};
use crate::fixes::{Fixture, after, capture};
use crate::support;

const NO_MON: &str = "rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out";
const HANGS: &str = "rpc error: code = Aborted desc = an operation with the given Volume ID pvc-1 already exists";

/// As in an older capture.
fn untested(tree: Tree) -> Tree {
    edited(tree, &[PROBE], |it| *it = json!({}))
}

/// The finding about the Pending PVC, whose provisioner reports this error.
fn with_error(tree: Tree, error: &str) -> Finding {
    // A call that still runs is no error while the PVC has time.
    let created = (support::bundle(tree.clone()).now() - jiff::SignedDuration::from_mins(4)).to_string();
    let tree = edited(tree, &["/default/core/persistentvolumeclaims"], |pvcs| {
        let new = pvcs["items"].as_array_mut().unwrap().iter_mut().find(|it| it["metadata"]["name"] == "new");
        new.unwrap()["metadata"]["creationTimestamp"] = created.as_str().into();
    });
    let message = format!("failed to provision volume with StorageClass \"files\": {error}");
    let event = json!({
        "about": "PersistentVolumeClaim/default/new", "reason": "ProvisioningFailed", "message": message,
        "since": "3m", "last": "1s", "count": 3,
    });
    let diagnosis = support::run(&support::bundle(after(tree, json!([{"event": event}]))));
    diagnosis.findings.into_iter().find(|it| it.check.code == "CSI010").unwrap().finding
}

#[test]
fn connection_that_passes_refutes_a_message_about_the_mons() {
    let refuted = with_error(unblocked(), NO_MON);
    assert_eq!(refuted.explanation.confidence, Confidence::Low, "{refuted:?}");
    assert!(!refuted.summary.english().contains("answer") && refuted.remedy.steps.is_empty(), "{refuted:?}");
    assert!(refuted.explanation.ruled_out.iter().any(|it| it.because.english().contains("✔ connects to mon")));
    assert!(refuted.evidence.iter().any(|it| it.excerpt.contains("ret=-110")));

    let probable = with_error(untested(unblocked()), NO_MON);
    assert_eq!(probable.explanation.confidence, Confidence::Medium, "{probable:?}");
    assert!(probable.explanation.ruled_out.is_empty(), "{probable:?}");
}

#[test]
fn timeout_names_no_cause_and_gives_no_step_once_every_hop_has_passed() {
    let advises_init =
        |it: &Finding| format!("{} {:?}", it.remedy.summary.english(), it.remedy.commands()).contains("rbd pool init");
    let quoted = with_error(unblocked(), HANGS);
    assert!(quoted.explanation.confidence == Confidence::Low && !advises_init(&quoted), "{quoted:?}");
    assert_eq!(with_error(untested(unblocked()), HANGS).explanation.confidence, Confidence::Medium);
}

#[test]
fn hop_that_fails_is_the_cause_of_the_message() {
    let finding = with_error(capture(BLOCKED), NO_MON);
    assert_eq!(finding.explanation.reason.unwrap().id, "network-path-broken");
}

#[test]
fn secret_that_exists_refutes_only_a_message_about_itself() {
    let is_refuted = |tree, name: &str| {
        let error = format!("error getting secret {name} in namespace rook-ceph: secrets \"{name}\" not found");
        with_error(tree, &error).explanation.ruled_out.iter().any(|it| it.because.english().contains("✔ Secret"))
    };
    const OWN: &str = "rook-csi-cephfs-provisioner";
    assert!(is_refuted(unblocked(), OWN));
    assert!(!is_refuted(unblocked(), "another"));
    assert!(!is_refuted(edited(unblocked(), &[NAMES, OWN], |it| *it = json!([])), OWN));
}

#[test]
fn fix_applies_a_step_of_a_refusal_only_if_a_field_has_the_value_that_it_quotes() {
    let first = |tree| {
        let report = Fixture::serve(tree).run("diagnose -o json").json();
        let found =
            report["findings"].as_array().unwrap().iter().find(|it| it["id"] == report["rootCauses"][0]).unwrap();
        assert!(found["summary"].as_str().unwrap().contains("probably because"), "{found}");
        assert!(found["remedy"]["commands"].to_string().contains("patch cephblockpool"), "{found}");
        found["remedy"]["canApply"] == true
    };
    let refused = || capture("pool-size-refused");
    let with_other_size = || {
        edited(refused(), &["cephblockpools"], |pools| {
            super::each(&mut pools["items"], |it| it["spec"]["replicated"]["size"] = 2.into());
        })
    };
    assert_eq!([refused(), with_other_size(), untested(with_other_size())].map(first), [true, false, true]);
}

#[test]
fn cluster_id_with_only_former_mons_stops_the_walk() {
    let stale = edited(unblocked(), &["/rook-ceph/core/configmaps"], |maps| {
        super::each(&mut maps["items"], |map| {
            if map["metadata"]["name"] == "ceph-csi-config" {
                map["data"]["config.json"] =
                    map["data"]["config.json"].as_str().unwrap().replace("10.96.", "10.97.").into();
            }
        });
    });
    assert_eq!(super::walk(stale).1.last(), Some(&json!({"name": "clusterID rook-ceph", "outcome": "failed"})));
}
