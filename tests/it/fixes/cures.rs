//! From the cause to a working cluster: `fix` applies what it prints, and "verified" rests on the state that was wanted.

use std::sync::mpsc;

use serde_json::{Value, json};

use super::{Fixture, capture, heal, tree};

const PVCS: &str = "persistentvolumeclaims";
const CREATE_PVC: &str = "POST /api/v1/namespaces/default/persistentvolumeclaims*";
const CONSENT: &str = "--yes --set accept=unattended,override-setting,unconfirmed-cause";

fn small_pvc(edit: impl FnOnce(&mut Value)) -> Fixture {
    let fixture = Fixture::serve(capture("restore-too-small"));
    fixture.double.change(|cluster| {
        cluster.edit("default", PVCS, "restored", |it| {
            it["metadata"]["finalizers"] = json!([]);
            edit(it);
        })
    });
    fixture
}

fn acts(fixture: &Fixture, arguments: &str) -> Vec<String> {
    let plan = fixture.proposals(arguments).remove(0);
    assert_eq!(plan["kind"], "Plan", "{plan:#}");
    let act =
        |it: &Value| format!("{} {}", it["act"].as_str().unwrap(), it["object"]["kind"].as_str().unwrap_or_default());
    plan["steps"].as_array().unwrap().iter().map(|it| act(it).trim().to_owned()).collect()
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn pvc_that_was_never_bound_is_recreated_after_one_confirmation_and_not_undone() {
    let fixture = small_pvc(|_| {});
    fixture.double.on(CREATE_PVC, |cluster| {
        cluster.edit("default", PVCS, "restored", |it| it["status"]["phase"] = "Bound".into());
    });
    let unattended = fixture.run("fix CSI010 --yes");
    assert!(unattended.code == Some(5) && fixture.double.writes().is_empty(), "{unattended:?}");

    let ran = fixture.typed("fix CSI010 --timeout 30s", "y\n");
    assert!(ran.says("fixed and verified") && !ran.says("fix undo"), "{ran:?}");
    let pvc = fixture.double.object("default", PVCS, "restored").unwrap();
    assert_eq!(pvc["spec"]["resources"]["requests"]["storage"], "100Mi");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn pvc_that_is_bound_after_the_plan_is_not_deleted() {
    let fixture = small_pvc(|_| {});
    fixture.double.on("POST /apis/coordination.k8s.io/v1/namespaces/rook-ceph/leases*", |cluster| {
        cluster.edit("default", PVCS, "restored", |it| it["spec"]["volumeName"] = "pvc-1".into());
    });
    let ran = fixture.run(&format!("fix CSI010 {CONSENT}"));
    assert!(ran.code == Some(4) && ran.says("no longer the Pending PVC"), "{ran:?}");
    assert_eq!(fixture.double.object("default", PVCS, "restored").unwrap()["spec"]["volumeName"], "pvc-1");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn pvc_of_an_owner_is_corrected_there() {
    let fixture = small_pvc(|it| it["metadata"]["annotations"]["meta.helm.sh/release-name"] = "shop".into());
    let ran = fixture.run(&format!("fix CSI010 {CONSENT}"));
    assert!(ran.says("Helm (release shop)") && fixture.double.writes().is_empty(), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn shared_filesystem_on_rbd_moves_to_the_class_of_cephfs_unless_it_is_a_block_volume() {
    let shared = |mode: &'static str| {
        let spec =
            json!({"accessModes": ["ReadWriteMany"], "volumeMode": mode, "dataSource": null, "dataSourceRef": null});
        small_pvc(|it| json_patch::merge(&mut it["spec"], &spec)).run("diagnose -v")
    };
    let filesystem = shared("Filesystem");
    assert!(filesystem.says(r#"{"spec":{"storageClassName":"files"}}"#), "{filesystem:?}");
    assert!(!shared("Block").says("storageClassName"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn pvc_with_its_class_in_an_annotation_is_not_recreated_with_that_annotation() {
    let patch = json!({
        "metadata": {"annotations": {"volume.beta.kubernetes.io/storage-class": "block"}},
        "spec": {"accessModes": ["ReadWriteMany"], "storageClassName": null, "dataSource": null, "dataSourceRef": null},
    });
    let fixture = small_pvc(|it| json_patch::merge(it, &patch));
    let ran = fixture.run(&format!("fix CSI010 {CONSENT}"));
    assert!(ran.says("remove the annotation") && fixture.double.writes().is_empty(), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_could_be_pasted_is_planned_but_not_for_yes_alone() {
    for (scenario, code, first) in [
        ("CSI017-driver-without-snapshotter", "CSI017", "patch Driver"),
        ("story2-csiaddons-9070-pending", "CSI004", "patch ConfigMap"),
        ("story3-mixed-images", "OPR006", "patch Deployment"),
    ] {
        let fixture = Fixture::of(scenario);
        assert_eq!(acts(&fixture, code)[0], first, "{scenario}");
        let ran = fixture.run(&format!("fix {code} --yes"));
        assert!(ran.code == Some(5) && ran.says("unattended") && fixture.double.writes().is_empty(), "{ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn rollout_that_waits_for_its_own_volume_gets_another_strategy_and_must_complete() {
    let mut tree = tree("CSI012-roll-out-waits-for-itself");
    let chat = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "chat", "namespace": "apps", "uid": "1"},
        "spec": {"replicas": 1, "strategy": {"type": "RollingUpdate"}}});
    tree.write("namespaces/apps/apps/deployments/chat.yaml", chat.to_string().into_bytes());
    assert_eq!(acts(&Fixture::serve(tree), "CSI012"), ["patch Deployment", "wait"]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn busy_shim_is_removed_with_an_image_that_the_node_has() {
    let fixture = Fixture::serve(capture("shim-busy"));
    assert_eq!(acts(&fixture, "NET002")[..4], ["create Pod", "wait", "delete Pod", "wait"]);
    let create = fixture.proposals("NET002")[0]["steps"][0]["commands"][0].to_string().replace('\\', "");
    for part in [r#""hostNetwork":true"#, "multus-cni:", r#"["rm","-f","/cni/multus-shim"]"#, r#""nodeName":"node2""#] {
        assert!(create.contains(part), "{part}: {create}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn restart_without_its_cure_is_no_plan_and_is_not_verified_without_a_new_osd() {
    const FIX: &str = "fix OSD003/Node/flint-1";
    let fixture = Fixture::of("story6-osd-devices-skipped");
    let ran = fixture.run(&format!("{FIX} {CONSENT}"));
    assert!(ran.code == Some(5) && fixture.double.writes().is_empty(), "{ran:?}");
    let plan = fixture.run(&format!("{FIX} --set choice=restart-rook-ceph-operator --dry-run -v"));
    assert!(plan.says("wait until a new OSD on flint-1 is up"), "{plan:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_that_breaks_something_else_says_so_and_offers_its_undo() {
    let fixture = super::remedies::stopped_operator();
    fixture.double.on("PATCH /apis/apps/v1/namespaces/rook-ceph/deployments/*", |cluster| {
        cluster.edit("rook-ceph", "deployments", "rook-ceph-tools", |it| it["status"]["readyReplicas"] = 0.into());
        for pod in heal::names(cluster, "rook-ceph", "rook-ceph-tools-") {
            cluster.remove("rook-ceph", "pods", &pod);
        }
    });
    let ran = fixture.run("fix OPR001 --yes --set maintenance=no");
    assert!(ran.code == Some(4) && ran.says("worse than before") && ran.says("rook-ceph-tools"), "{ran:?}");
    assert!(ran.says("fix undo") && !ran.says("fixed and verified"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn default_route_and_host_local_go_in_one_plan_where_whereabouts_runs() {
    const STORY: &str = "story1-nad-default-route";
    assert_eq!(Fixture::serve(without_whereabouts(STORY)).proposals("NET007")[0]["kind"], "Runbook");
    let plan = Fixture::of(STORY).proposals("NET007").remove(0);
    let changes = plan["steps"][0]["changes"].to_string();
    assert!(changes.contains("whereabouts") && !changes.contains("0.0.0.0/0"), "{plan:#}");
    assert_eq!(plan["hazards"][0]["accept"], "unattended");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn without_a_root_cause_fix_suggests_archiving_a_crash_but_not_ending_maintenance() {
    let crashed = Fixture::of("CEPH013-old-crash").run("fix --all --yes");
    assert!(crashed.says("`fix CEPH013` fixes a note"), "{crashed:?}");
    let maintained = Fixture::of("quiet-noout-and-cordon").run("fix --all --yes");
    assert!(maintained.code == Some(0) && !maintained.says("noout"), "{maintained:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn manual_step_is_shown_as_a_comment_before_its_question() {
    let ran = Fixture::of("CSI010-flex-volumes-on-another-pool").typed("fix CSI010", "n\n");
    let (before, _) = ran.stdout.split_once("Take this step?").unwrap_or_else(|| panic!("{ran:?}"));
    let commands = Vec::from_iter(before.lines().filter(|it| it.contains("kubectl ")));
    assert!(!commands.is_empty() && commands.iter().all(|it| it.contains("# kubectl ")), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_of_a_symptom_in_a_terminal_takes_its_cause() {
    let ran = Fixture::serve(capture("csi-wrong-pool")).typed("fix CSI010", "n\n");
    assert!(ran.says("StorageClass new · parameters, deleted and created again") && ran.says("Apply?"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn operator_that_was_started_is_not_verified_before_it_has_applied_a_pending_change() {
    let fixture = super::remedies::stopped_operator();
    fixture.double.change(|cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| {
            it["metadata"]["generation"] = 8.into();
            it["status"]["observedGeneration"] = 7.into();
        })
    });
    let ran = fixture.run("fix OPR001 --yes --set maintenance=no --timeout 20s");
    assert!(ran.code == Some(4) && ran.says("has not reconciled it yet"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_is_not_verified_while_what_worked_before_cannot_be_read() {
    let fixture = super::remedies::stopped_operator();
    let ((patched, after_patch), (denied, after_denial)) = (mpsc::channel(), mpsc::channel());
    fixture.double.on("PATCH /apis/apps/v1/namespaces/rook-ceph/deployments/*", move |_| {
        let _ = patched.send(()).map(|()| after_denial.recv());
    });
    let double = &fixture.double;
    let ran = std::thread::scope(|scope| {
        scope.spawn(move || {
            after_patch.recv_timeout(super::PATIENCE).unwrap();
            double.deny("list", "daemonsets");
            double.deny("get", "daemonsets");
            denied.send(()).unwrap();
        });
        fixture.run("fix OPR001 --yes --set maintenance=no --timeout 10s")
    });
    assert!(ran.code == Some(4) && ran.says("cannot look") && ran.says("daemonsets"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn duplicate_address_ends_with_one_confirmation() {
    let fixture = Fixture::of("story1b-nad-host-local-duplicates");
    // The double lets an OSD stop only while all PGs are clean.
    fixture.double.change(|cluster| {
        cluster.edit_ceph("rook-ceph", "status", |it| {
            it["pgmap"]["pgs_by_state"] = json!([{"state_name": "active+clean", "count": it["pgmap"]["num_pgs"]}]);
        })
    });
    fixture.double.on("DELETE /api/v1/namespaces/rook-ceph/pods/*", |cluster| {
        heal::pods(cluster, |_| true);
        heal::address(cluster);
        heal::operator(cluster);
        heal::ceph(cluster, "rook-ceph");
    });
    let ran = fixture.typed("fix NET012 --timeout 60s", "y\nq\nq\n");
    let made = fixture.changes_made();
    assert!(
        made.len() == 2 && made[0].contains("/ceph-public") && made[1].contains("pods/rook-ceph-osd-5-"),
        "{made:?}"
    );
    assert!(ran.code == Some(0) && ran.says("fixed and verified"), "{ran:?}");
}

#[test]
fn step_for_another_install_is_ruled_out_and_keeps_its_number() {
    let shown = |marks: Value| {
        let fixture = Fixture::of("CSI001-drivers-chart-missing");
        fixture.double.change(|cluster| {
            for (ns, resource, name) in
                [("rook-system", "deployments", "rook-ceph-operator"), ("storage", "cephclusters", "larch-ceph")]
            {
                cluster.edit(ns, resource, name, |it| {
                    let chart = json!({"labels": {"helm.sh/chart": null, "app.kubernetes.io/managed-by": null}});
                    json_patch::merge(&mut it["metadata"], &chart);
                    it["metadata"]["annotations"] = marks.clone();
                });
            }
        });
        let steps = fixture.proposals("CSI001")[0]["steps"].take();
        let is_offered = |step: &Value| !step["command"].as_str().unwrap().ends_with("# not for this cluster");
        Vec::from_iter(steps.as_array().unwrap().iter().map(is_offered))
    };
    assert_eq!(shown(json!({"argocd.argoproj.io/tracking-id": "rook:apps"})), [true, true]);
    assert_eq!(shown(json!({"meta.helm.sh/release-name": "rook-ceph"})), [true, false]);
    assert_eq!(shown(json!({})), [false, true]);
}

#[test]
fn rollback_of_a_setting_in_ceph_is_planned_beside_the_checks_own_steps() {
    let fixture = Fixture::serve(capture("five-alerts"));
    let plan = fixture.proposals("CEPH007/CephCluster/rook-ceph/rook-ceph#quota --set choice=roll-back").remove(0);
    assert!(
        plan["kind"] == "Plan" && plan["steps"].to_string().contains("set-quota replicapool max_bytes 0"),
        "{plan:#}"
    );
}

#[test]
fn event_of_an_application_makes_no_rollback_in_ceph_runnable() {
    let mut tree = capture("five-consumer-faults");
    let history = json!([{"at": "2026-12-27T16:20:00Z", "by": "client.admin", "kind": "config", "name": "osd",
        "field": "osd_max_backfills", "old": "8", "new": "1"}]);
    let path = "rookdoctor/exec/rook-ceph/rook-ceph-mon-a-5dd6778689-6czdj/mon/inspect_history.stdout";
    tree.write(path, history.to_string().into_bytes());
    let fixture = Fixture::serve(tree);
    fixture.double.change(|cluster| {
        cluster.edit("default", "events", "pvc-e213790d-091d-46bf-9416-9be0ddc052fa.18f529254374ecad", |it| {
            it["message"] = format!("{} osd_max_backfills", it["message"].as_str().unwrap()).into();
        })
    });
    let report = fixture.run("-o json").json();
    let commands =
        report["findings"].as_array().unwrap().iter().flat_map(|it| it["remedy"]["commands"].as_array().unwrap());
    let rollbacks = Vec::from_iter(commands.filter_map(Value::as_str).filter(|it| it.contains("osd_max_backfills 8")));
    assert!(!rollbacks.is_empty() && rollbacks.iter().all(|it| it.starts_with('#')), "{rollbacks:?}");
}

/// An example whose whereabouts is not ready on one node.
pub(super) fn without_whereabouts(example: &str) -> rookdoctor::facts::archive::Tree {
    let sets = "namespaces/kube-system/apps/daemonsets.yaml";
    crate::rollback::edited(tree(example), sets, "whereabouts", |it| it["status"]["numberReady"] = 3.into())
}

#[test]
fn host_local_is_replaced_above_the_addresses_of_all_namespaces_and_only_where_whereabouts_runs() {
    const STORY: &str = "story1b-nad-host-local-duplicates";
    let mut tree = tree(STORY);
    let status = json!([{"name": "rook-ceph/ceph-public", "interface": "net1", "ips": ["10.12.0.99"]}]);
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "client", "namespace": "apps", "uid": "1",
        "annotations": {"k8s.v1.cni.cncf.io/network-status": status.to_string()}}});
    tree.write("namespaces/apps/pods/client/client.yaml", pod.to_string().into_bytes());
    let plan = Fixture::serve(tree).proposals("NET012").remove(0);
    let steps = plan["steps"].to_string();
    assert!(plan["kind"] != "Runbook" && steps.contains("10.12.0.100") && steps.contains("osd-5"), "{plan:#}");
    let runbook = Fixture::serve(without_whereabouts(STORY)).run("fix NET012 --dry-run");
    assert!(
        runbook.says("when whereabouts runs on every node") && !runbook.says("  Plan") && !runbook.says("range_start"),
        "{runbook:?}"
    );
}

#[test]
fn end_of_a_range_is_the_only_question_and_must_be_in_its_subnet() {
    let fixture = Fixture::serve(capture("range-exhausted"));
    let plan = fixture.proposals("NET009 --set range_end=192.168.30.99").remove(0);
    assert!(plan["steps"][0]["changes"].to_string().contains("192.168.30.99"), "{plan:#}");
    for end in ["99", "192.168.201.99"] {
        let ran = fixture.run(&format!("fix NET009 --yes --set range_end={end}"));
        assert!(ran.code != Some(0) && fixture.double.writes().is_empty(), "{ran:?}");
    }
}
