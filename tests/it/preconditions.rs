//! The summary of a remedy states what holds its actions back, and the cluster decides that.

use rookdoctor::facts::archive::Tree;
use rookdoctor::shell::Command;
use rookdoctor_knowledge::action::{CephTask, Mutation};
use rookdoctor_knowledge::operation::CephChange;
use serde_json::{Value, json};

use crate::actions::checked;
use crate::fixes::{Fixture, after, capture, tree};
use crate::rollback::edited;
use crate::scenarios::DIAGNOSES;
use crate::support;

/// The default screen, as one line.
fn screen(tree: Tree) -> String {
    Vec::from_iter(Fixture::serve(tree).run("diagnose").stdout.split_whitespace()).join(" ")
}

#[test]
fn screen_warns_of_a_deletion_that_the_operator_would_resume() {
    let with_obc = |deleted: Option<&str>| {
        let metadata = json!({"name": "photos", "namespace": "apps", "deletionTimestamp": deleted});
        let obc = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "metadata": metadata, "status": {"phase": "Bound"}});
        let mut tree = tree("OPR001-operator-down");
        tree.write("namespaces/apps/objectbucket.io/objectbucketclaims/photos.yaml", obc.to_string().into_bytes());
        screen(tree)
    };
    let (deleted, kept) = (with_obc(Some("2024-07-09T07:40:00Z")), with_obc(None));
    assert!(deleted.contains("scale it up") && deleted.contains("bucket is being deleted"), "{deleted}");
    assert!(kept.contains("rook-ceph-operator to 1") && !kept.contains("being deleted"), "{kept}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_summary_states_why_a_step_is_held_back() {
    let mut held_back = 0;
    for (name, diagnosis) in DIAGNOSES.iter() {
        for remedy in diagnosis.findings.iter().map(|it| &it.finding.remedy) {
            let summary = remedy.summary.english();
            for step in remedy.steps.iter().filter(|it| !it.is_withdrawn()) {
                for reason in reasons(step) {
                    // A rolling restart states it once for all mons.
                    let is_of_all_mons = reason.starts_with("if the mons keep their quorum without")
                        && summary.contains("Stop a mon only if the quorum survives");
                    assert!(summary.contains(&reason) || is_of_all_mons, "{name}: {summary}: {reason}");
                    held_back += 1;
                }
            }
        }
    }
    assert!(held_back > 50, "{held_back}");
}

/// The conditions and harms of its action that its own line states.
fn reasons(step: &Command) -> Vec<String> {
    let doubt = step.doubt().map(|it| it.english()).unwrap_or_default();
    let all = rookdoctor_knowledge::action::preconditions(step).unwrap_or_default();
    let texts = all.iter().flat_map(|it| [it.condition().english(), it.harm().english()]);
    texts.filter(|it| doubt.contains(it)).collect()
}

fn ceph(arguments: &str) -> Mutation {
    Mutation::Ceph(CephChange::parse(&Vec::from_iter(arguments.split(' '))).unwrap())
}

#[test]
fn client_is_unblocked_only_after_its_node_has_rebooted() {
    for entry in ["rm 10.64.12.13:0/0", "range rm 10.64.12.13/32"] {
        let unblock = |name| checked(tree(name), ceph(&format!("osd blocklist {entry}")));
        assert!(unblock("NODE011-out-of-service-without-reboot").starts_with("not now, as 10.64.12.13 still needs"));
        assert!(unblock("healthy-classic-podnet").contains("# if the node was power-cycled"));
        let rebooted = unblock("NODE011-out-of-service-after-reboot");
        assert!(rebooted.contains("ceph osd blocklist") && !rebooted.contains("power"), "{rebooted}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_does_not_unblock_a_node_that_has_not_rebooted() {
    let fix = |name| {
        let entry = json!({"/blocklist": {"10.64.12.13:0/0": "2029-07-09T08:00:00.0+0000"}});
        let fixture = Fixture::serve(after(tree(name), json!([{"answer": {"to": "osd dump", "set": entry}}])));
        fixture.run("fix CSI013 --set choice=osd-blocklist-rm --dry-run -o json")
    };
    let refused = fix("NODE011-out-of-service-without-reboot");
    assert!(refused.json()["kind"] != "Plan" && refused.says("power cycle"), "{refused:?}");
    assert_eq!(fix("NODE011-out-of-service-after-reboot").json()["kind"], "Plan");
    let unknown = fix("healthy-classic-podnet").json();
    assert!(unknown["hazards"].to_string().contains("power cycle"), "{unknown}");
}

#[test]
fn osd_is_marked_in_only_if_its_disk_has_no_errors() {
    let mark_in = |verb| checked(after(tree("healthy-classic-podnet"), json!([verb])), ceph("osd in 1"));
    let warning = |code: &str, detail: &str| json!({"health": {"warn": {code: ["1 OSD", detail]}}});
    for (code, detail) in [
        ("OSD_TOO_MANY_REPAIRS", "osd.1 had 140 reads repaired"),
        ("BLUESTORE_SPURIOUS_READ_ERRORS", "osd.1 reads with retries: 3"),
        ("DEVICE_HEALTH", "ST4000_Z1 (birch-w2:sdb); daemons osd.1; life expectancy between 2024-07-10 and 2024-07-20"),
    ] {
        assert!(
            mark_in(warning(code, detail)).starts_with("not now, as data would move to the failing disk"),
            "{code}"
        );
        assert!(mark_in(warning(code, &detail.replace("osd.1", "osd.12"))).starts_with("kubectl "), "{code}");
    }
    assert!(mark_in(json!({"no_quorum": ["a"]})).starts_with("# if the disk of osd.1 has no errors"));
    let reset = checked(tree("OSD013-out-for-read-errors"), Mutation::CephTask(CephTask::ResetWeight(1)));
    assert!(reset.starts_with("not now, as data would move"), "{reset}");
}

#[test]
fn ratio_is_set_only_above_the_use_of_the_osds() {
    let set = |ratio: &str| checked(tree("OSD008-full-above-96-percent"), ceph(&format!("osd {ratio}")));
    assert!(set("set-full-ratio 0.96").starts_with("not now, as an OSD is fuller than 0.96"));
    assert!(set("set-backfillfull-ratio 0.85").starts_with("not now, as an OSD is fuller than 0.85"));
    for helps in ["set-full-ratio 0.965", "set-backfillfull-ratio 0.92", "set-nearfull-ratio 0.85"] {
        assert!(set(helps).contains(helps) && !set(helps).contains("full than"), "{}", set(helps));
    }
    let unread = after(tree("healthy-classic-podnet"), json!([{"no_quorum": ["a"]}]));
    assert!(checked(unread, ceph("osd set-full-ratio 0.95")).contains("if every OSD is less full than 0.95"));
}

#[test]
fn quota_is_set_only_above_the_use_of_the_pool() {
    let set = |quota: &str| {
        let stats = json!({"stored": 2048, "objects": 10, "bytes_used": 6144, "max_avail": 1e9});
        let pools = json!({"/pools": [{"name": "data", "id": 2, "stats": stats}]});
        let tree = after(tree("healthy-classic-podnet"), json!([{"answer": {"to": "df", "set": pools}}]));
        checked(tree, ceph(&format!("osd pool set-quota data {quota}")))
    };
    for too_low in ["max_bytes 2048", "max_bytes 1K", "max_objects 9"] {
        assert!(set(too_low).starts_with("not now, as data has reached"), "{}", set(too_low));
    }
    for enough in ["max_bytes 4K", "max_objects 11", "max_bytes 0"] {
        assert!(set(enough).starts_with("kubectl "), "{}", set(enough));
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn plan_raises_the_full_ratio_and_does_not_lower_it() {
    let fixture = Fixture::serve(tree("OSD008-full-above-96-percent"));
    let steps = |choice: &str| {
        let document = fixture.run(&format!("fix OSD008 --set choice={choice} --dry-run -o json")).json();
        if document["kind"] == "Plan" { document["steps"].to_string() } else { String::new() }
    };
    let raise = "osd-set-full-ratio-0.965";
    let both = format!("{raise},osd-set-full-ratio-0.95");
    assert!(steps(raise).contains("set-full-ratio 0.965"), "{}", steps(raise));
    assert!(!steps(&both).contains("run ceph osd set-full-ratio 0.95"), "{}", steps(&both));
}

/// A cluster with one OBC, under a Rook that manages the policies of buckets.
fn with_bucket(name: &str, phase: &str, config: Value) -> Tree {
    let mut tree = edited(tree(name), "namespaces/rook-ceph/apps/deployments.yaml", "rook-ceph-operator", |it| {
        it["spec"]["template"]["spec"]["containers"][0]["image"] = "rook/ceph:v1.16.9".into();
    });
    let obc = json!({
        "apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "metadata": {"name": "photos", "namespace": "apps"},
        "spec": {"additionalConfig": config}, "status": {"phase": phase},
    });
    tree.write("namespaces/apps/objectbucket.io/objectbucketclaims/photos.yaml", obc.to_string().into_bytes());
    tree
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn plan_that_may_remove_bucket_policies_needs_consent() {
    let needs_consent = |phase: &str, config: Value| {
        let tree = with_bucket("OPR001-operator-down", phase, config);
        let ran = Fixture::serve(tree).run("fix OPR001 --set maintenance=no --dry-run -o json");
        let is_hazard = ran.json()["hazards"].to_string().contains("policies and lifecycle rules");
        assert!(ran.json()["kind"] == "Plan" && is_hazard == ran.says("policies and lifecycle rules"), "{ran:?}");
        is_hazard
    };
    assert!(needs_consent("Bound", json!({})));
    assert!(needs_consent("Bound", json!({"bucketPolicy": "{}"})));
    assert!(!needs_consent("Bound", json!({"bucketPolicy": "{}", "bucketLifecycle": "{}"})));
    assert!(!needs_consent("Pending", json!({})));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn yes_alone_does_not_restart_the_operator_over_buckets() {
    let fixture = Fixture::serve(capture("client-profile-removed"));
    let ran = fixture.run("fix CSI009 --yes");
    assert!(ran.code == Some(5) && ran.says("accept=unattended") && fixture.changes_made().is_empty(), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn later_option_warns_of_bucket_policies_on_its_own_line() {
    let diagnosis = support::run(&support::bundle(with_bucket("OSD008-full-at-95-percent", "Bound", json!({}))));
    let remedy = &diagnosis.findings.iter().find(|it| it.check.code == "OSD008").unwrap().finding.remedy;
    let warned = Vec::from_iter(remedy.commands().into_iter().filter(|it| it.contains("lifecycle rules")));
    assert!(matches!(&warned[..], [line] if line.contains("rollout restart")), "{:#?}", remedy.commands());
    assert!(!remedy.summary.english().contains("lifecycle rules"));
}
