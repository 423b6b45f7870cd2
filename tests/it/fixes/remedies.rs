//! Remedies without a plan of their own: `fix` asks what only the user knows, and applies their commands.

use super::{Fixture, heal};

const OPERATOR: &str = "rook-ceph-operator";

fn replicas(fixture: &Fixture) -> serde_json::Value {
    fixture.double.object("rook-ceph", "deployments", OPERATOR).unwrap()["spec"]["replicas"].clone()
}

/// The operator is scaled to 0, and runs again once it is scaled up.
pub(super) fn stopped_operator() -> Fixture {
    let fixture = Fixture::of("OPR001-operator-down");
    let healthy = super::tree("healthy-classic-podnet");
    fixture.double.on("PATCH /apis/apps/v1/namespaces/rook-ceph/deployments/*", move |cluster| {
        cluster.restore(&healthy, "namespaces/rook-ceph/core/pods");
        cluster.edit("rook-ceph", "deployments", OPERATOR, |it| it["status"]["readyReplicas"] = 1.into());
        let now = cluster.now();
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| it["status"]["ceph"]["lastChecked"] = now.into());
        heal::events(cluster);
        heal::operator(cluster);
    });
    fixture
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn yes_never_answers_the_question_about_maintenance() {
    let fixture = stopped_operator();
    for answer in ["", "--set maintenance=yes"] {
        let ran = fixture.run(&format!("fix OPR001 --yes {answer}"));
        assert!(ran.code != Some(0) && ran.says("maintenance"), "{ran:?}");
    }
    assert_eq!(fixture.run("fix OPR001 --set maintenance=no --dry-run").code, Some(0));
    assert_eq!(fixture.double.writes(), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_remedy_is_applied_verified_and_undone() {
    let fixture = stopped_operator();
    let ran = fixture.run("fix OPR001 --yes --set maintenance=no -o json");
    assert_eq!(
        (ran.code, &ran.json()["ended"], replicas(&fixture)),
        (Some(0), &"verified".into(), 1.into()),
        "{ran:?}"
    );
    let history = fixture.run("fix history -o json").json();
    let undone = fixture.run(&format!("fix undo {} --yes", history["items"][0]["id"].as_str().unwrap()));
    assert_eq!((undone.code, replicas(&fixture)), (Some(0), 0.into()), "{undone:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn all_goes_on_until_nothing_is_left() {
    let fixture = stopped_operator();
    let unanswered = fixture.run("fix --all --yes");
    assert_eq!((unanswered.code, replicas(&fixture)), (Some(5), 0.into()), "{unanswered:?}");
    let ran = fixture.run("fix --all --yes --set maintenance=no");
    assert_eq!((ran.code, replicas(&fixture)), (Some(0), 1.into()), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn an_answer_cannot_add_arguments() {
    let fixture = Fixture::of("CEPH007-quota");
    let ran = fixture.run("fix CEPH007 --yes --set choice=set-quota --set quota-type=max_bytes --set limit=--force");
    assert!(ran.code != Some(0) && ran.says("limit"), "{ran:?}");
    assert_eq!(fixture.double.writes(), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_cause_behind_a_finding_replaces_the_plan_of_its_check() {
    let ran = Fixture::of("NET016-node-lacks-the-configuration").run("fix NET016 --dry-run -v");
    assert!(ran.says("1. delete pod kube-multus-ds-x2mrj") && ran.says("3. evict pod rook-ceph-mgr-a-"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_storage_class_is_recreated_and_restored() {
    let fixture = Fixture::of("CSI016-backend-missing");
    fixture.double.on("POST /apis/storage.k8s.io/v1/storageclasses*", heal::pvc);
    let pool = || fixture.double.object("", "storageclasses", "block-misspelt").unwrap()["parameters"]["pool"].clone();
    let ran =
        fixture.run("fix CSI016/StorageClass/block-misspelt#replicpool --yes --set choice=use-replicapool -o json");
    assert_eq!((&ran.json()["ended"], pool()), (&"verified".into(), "replicapool".into()), "{ran:?}");
    let history = fixture.run("fix history -o json").json();
    let undone = fixture.run(&format!("fix undo {} --yes", history["items"][0]["id"].as_str().unwrap()));
    assert_eq!((undone.code, pool()), (Some(0), "replicpool".into()), "{undone:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn only_the_pods_whose_volume_is_unusable_are_recreated() {
    let ran = Fixture::of("CSI024-ended-with-the-plugin").run("fix CSI024 --dry-run");
    assert!(ran.code == Some(0) && ran.says("pod media-krcksv6s4-xdpw5"), "{ran:?}");
    assert!(!ran.says("csi-cephfsplugin"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_limit_below_the_minimum_is_raised_for_mgrs_but_not_for_osds() {
    let mgr = Fixture::of("NODE009-mgr-limit-below-minimum").run("fix NODE009 --dry-run -v");
    assert!(mgr.code == Some(0) && mgr.says("1. set resources.mgr.limits.memory to 512Mi in CephCluster"), "{mgr:?}");
    let osd = Fixture::of("NODE009-limit-below-minimum");
    assert_eq!((osd.run("fix NODE009 --yes").code, osd.double.writes().len()), (Some(5), 0));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn quorum_is_not_restored_before_the_backup_exists() {
    const FIX: &str = "fix MON004/Deployment/rook-ceph/rook-ceph-mon-a --set choice=manual-if-no-other-monitor-can-be";
    let fixture = Fixture::of("MON001-stores-damaged");
    let backup = fixture.home.path().join("mon-c.tar.gz");
    std::fs::write(&backup, "").unwrap();
    let without = fixture.typed(FIX, "\nq\n");
    assert!(without.says("the backup mon-c.tar.gz is missing or empty"), "{without:?}");
    std::fs::write(&backup, "a store").unwrap();
    let with = fixture.typed(FIX, "\n\n\ny\nq\n");
    assert!(with.says("stopped before step 4") && with.says("restore-quorum c"), "{with:?}");
    assert_eq!(fixture.double.writes(), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_resource_of_rook_is_not_patched_while_the_operator_is_down() {
    let fixture = Fixture::changed("NODE009-mgr-limit-below-minimum", |cluster| {
        cluster.edit("rook-ceph", "pods", "rook-ceph-operator-bckfdbzfs-6v7rf", |it| {
            it["status"] = serde_json::json!({"phase": "Pending"})
        });
    });
    let ran = fixture.run("fix NODE009 --yes");
    assert!(ran.code == Some(5) && ran.says("operator"), "{ran:?}");
    assert_eq!(fixture.double.writes(), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn pod_is_not_recreated_if_its_pvc_would_go_with_it() {
    let fixture = Fixture::changed("CSI024-ended-with-the-plugin", |cluster| {
        let at = cluster.ago(60);
        let pod = cluster.object("apps", "pods", "media-krcksv6s4-xdpw5").unwrap();
        for name in pod["spec"]["volumes"]
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|it| it["persistentVolumeClaim"]["claimName"].as_str())
        {
            cluster.edit("apps", "persistentvolumeclaims", name, |it| {
                it["metadata"]["deletionTimestamp"] = at.clone().into()
            });
        }
    });
    let ran = fixture.run("fix CSI024 --yes --set accept=unconfirmed-cause");
    assert!(ran.says("would be deleted with the pod") && fixture.double.writes().is_empty(), "{ran:?}");
}
