//! Only an action that has passed its check is runnable, in every output; and the facts decide its preconditions.

use std::fs;
use std::time::Duration;

use rookdoctor::check::{Flaw, Remedy};
use rookdoctor::diagnosis::{Diagnosis, ask};
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::{Cluster, Source};
use rookdoctor::fix::runbook;
use rookdoctor::report::human::{Look, render};
use rookdoctor::report::{Document, Report, html, json, junit, markdown, sarif};
use rookdoctor::shell::{Command, lines};
use rookdoctor::{examples, say};
use rookdoctor_engine::actions;
use rookdoctor_knowledge::action::{self, Mutation, Object, Pods, Upgrade};
use rookdoctor_knowledge::knowledge::{self, Words};
use rookdoctor_knowledge::lang::Lang;
use rookdoctor_knowledge::operation::CephChange;
use serde_json::{Value, json};

use crate::cli::{run, stderr, stdout};
use crate::fixes::{Fixture, after, capture, tree};
use crate::rollback::edited;
use crate::scenarios::{DIAGNOSES, diagnosis};
use crate::support;

const HEALTHY: &str = "healthy-classic-podnet";
const NS: &str = "rook-ceph";

/// Whether a line must be a comment, judged without the code that renders it.
fn is_held_back(step: &Command) -> bool {
    !step.only_reads()
        && (action::preconditions(step).is_none() || step.precondition.is_some() || step.hazard().is_some())
}

#[test]
fn no_built_in_fact_is_runnable_without_a_cluster() {
    let mut changes = 0;
    for run in knowledge::all().runs() {
        let words: Words = run.iter().flat_map(|it| &it.names).map(|name| (name.clone(), "a".into())).collect();
        let steps = knowledge::steps(run, &words);
        for (line, step) in lines(&steps).iter().zip(&steps).filter(|(_, step)| !step.only_reads()) {
            assert!(line.starts_with("# ") && !step.is_runnable(), "{line}");
            changes += 1;
        }
    }
    assert!(changes > 3000, "{changes}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_finding_has_a_runnable_line_that_is_no_action() {
    let mut runnable = 0;
    for (name, diagnosis) in DIAGNOSES.iter() {
        for remedy in diagnosis.findings.iter().map(|it| &it.finding.remedy) {
            for (line, step) in remedy.commands().iter().zip(&remedy.steps).filter(|(_, it)| !it.only_reads()) {
                assert!(line.starts_with("# ") || !is_held_back(step), "{name}: {line}");
                runnable += usize::from(!line.starts_with("# "));
            }
        }
    }
    assert!(runnable > 300, "{runnable}");
}

/// In each output, a `#` precedes every step that is held back. The bare command in JSON has a precondition or a host.
fn assert_every_output(name: &str, source: &dyn Source, diagnosis: &Diagnosis) {
    let report = Report::new(diagnosis, &support::run_of(source));
    let mut texts = Vec::from([false, true].map(|verbose| render(&report, Look { width: 100, verbose, quiet: false })));
    let document = Document::new(vec![report]);
    texts.extend([markdown::markdown(&document), html::html(&document), junit::junit(&document).unwrap()]);
    texts.push(json::json(&sarif::sarif(&document)).unwrap().replace("\\n", "\n").replace("\\\"", "\""));
    let mut held_back = Vec::new();
    for placed in &diagnosis.findings {
        let runbook = runbook::runbook(&placed.id, &placed.finding, diagnosis.cluster.as_ref(), None);
        texts.push(runbook::human(&runbook, 100, Lang::English));
        held_back.extend(placed.finding.remedy.steps.iter().filter(|it| is_held_back(it)).map(|it| &it.text));
    }
    // Another finding may have the same command, and no condition for it.
    let steps = diagnosis.findings.iter().flat_map(|it| &it.finding.remedy.steps);
    held_back.retain(|text| steps.clone().all(|it| is_held_back(it) || !it.text.contains(*text)));
    for text in texts {
        let text = anstream::adapter::strip_str(&text).to_string();
        let text = text.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        for (at, command) in held_back.iter().flat_map(|command| text.match_indices(*command)) {
            let before = text[..at].rsplit('\n').next().unwrap().rsplit("<pre").next().unwrap();
            let is_prose = before.rsplit('>').next().unwrap().contains(char::is_alphabetic);
            assert!(before.contains("# ") || is_prose, "{name}: {before}{command}");
        }
    }
    for document in [json::json(&document).unwrap(), json::yaml(&document).unwrap()] {
        let report: Value = serde_saphyr::from_str(&document).unwrap();
        for remedy in report["findings"].as_array().unwrap().iter().map(|it| &it["remedy"]) {
            for (line, step) in remedy["commands"].as_array().unwrap().iter().zip(remedy["steps"].as_array().unwrap()) {
                if held_back.iter().any(|it| step["command"] == **it) {
                    assert!(line.as_str().unwrap().starts_with("# "), "{name}: {line}");
                    assert!(!step["precondition"].is_null() || step["runsOn"] != "workstation", "{name}: {step}");
                }
            }
        }
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_output_of_an_example_makes_advice_runnable() {
    for example in examples::ALL {
        assert_every_output(example.name, &support::bundle(tree(example.name)), diagnosis(example.name));
    }
}

pub fn captures() -> Vec<String> {
    let files = fs::read_dir(support::root().join("../data/real")).unwrap();
    let names = files.filter_map(|it| Some(it.unwrap().file_name().to_str()?.strip_suffix(".tar.gz")?.to_owned()));
    Vec::from_iter(std::collections::BTreeSet::from_iter(names))
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_output_of_a_capture_makes_advice_runnable() {
    support::in_parallel(&support::one_in(6, 0, captures()), |name| {
        let bundle = support::bundle(capture(name));
        assert_every_output(name, &bundle, &support::run(&bundle));
    });
}

/// An action in a cluster where its preconditions hold.
pub fn passed(write: Mutation) -> Command {
    struct Healthy;
    impl action::State for Healthy {
        fn holds(&self, _: &action::Precondition) -> Option<bool> {
            Some(true)
        }
        fn current(&self, _: &Command, _: rookdoctor_knowledge::action::Replaced<'_>) -> Option<Value> {
            None
        }
        fn has_blank_disks(&self) -> bool {
            false
        }
    }
    let mut steps = vec![write.into()];
    action::check(&mut steps, &Healthy);
    steps.remove(0)
}

/// The line of one action, or the summary if it is dropped.
pub fn checked(tree: Tree, write: Mutation) -> String {
    let cluster =
        Cluster { ns: NS.into(), name: NS.into(), operator_ns: NS.into(), external: false, without_rook: false };
    let step = Command::from(write).in_shell(rookdoctor_engine::cure::commands::ceph_shell(&cluster));
    let bundle = support::bundle(tree);
    let asked = ask(&bundle, &cluster, Duration::from_secs(60), |facts| {
        let mut remedy = Remedy::guided(say!("x")).step(step.clone());
        if let Err(wanted @ rookdoctor::facts::Gap::Wanted(_)) = actions::read(facts, &remedy) {
            return Err(wanted);
        }
        actions::check(facts, &mut remedy);
        Ok(remedy.commands().pop().unwrap_or_else(|| remedy.summary.english()))
    });
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(asked).unwrap()
}

/// The precondition of an action is true in the first cluster, false in the second, and unknown in the third.
#[track_caller]
fn assert_decided(write: &Mutation, [holds, fails, unknown]: [Tree; 3]) {
    let lines = [holds, fails, unknown].map(|it| checked(it, write.clone()));
    let starts = ["kubectl ", "not now, as ", "# if "];
    assert!(lines.iter().zip(starts).all(|(line, start)| line.starts_with(start)), "{lines:#?}");
}

fn healthy(verbs: Value) -> Tree {
    after(tree(HEALTHY), verbs)
}

fn without_quorum() -> Tree {
    healthy(json!([{"no_quorum": ["a"]}]))
}

#[test]
fn mon_restarts_only_if_the_quorum_survives() {
    let restart = Mutation::Restart(Object::deployment(NS, "rook-ceph-mon-a"));
    assert_decided(&restart, [tree(HEALTHY), healthy(json!([{"mon_down": ["b"]}])), without_quorum()]);
}

#[test]
fn ovs_restarts_only_if_the_quorum_survives() {
    let restart = Mutation::RestartPods(Pods::new("kube-system", "app", &["ovs"], Some("birch-w1")));
    assert!(checked(healthy(json!([{"mon_down": ["b"]}])), restart.clone()).starts_with("not now, as Ceph cannot"));
    assert!(checked(without_quorum(), restart).starts_with("# if the mons keep"));
}

#[test]
fn ovs_restarts_only_if_ovn_has_leaders() {
    const OVN: &str = "story5-kubeovn-after-reboot";
    let finding = &diagnosis(OVN).findings[diagnosis(OVN).roots[0]].finding;
    let restart = Mutation::Restart(Object::pod("kube-system", &finding.objects[0].name));
    let without_leader = edited(tree(OVN), "namespaces/kube-system/core/pods.yaml", "*", |it| {
        it["metadata"]["labels"]["ovn-sb-leader"] = "false".into();
    });
    assert!(checked(tree(OVN), restart.clone()).starts_with("kubectl "));
    assert!(checked(without_leader, restart).starts_with("not now, as ovn-central has no leader"));
}

#[test]
fn osd_restarts_only_if_its_pgs_stay_active() {
    let restart = Mutation::Restart(Object::deployment(NS, "rook-ceph-osd-0"));
    assert_decided(&restart, [tree(HEALTHY), undersized(json!({"osd_down": [1]})), without_quorum()]);
    assert!(checked(undersized(json!({"osd_down": [0]})), restart).starts_with("kubectl "));
}

fn undersized(verb: Value) -> Tree {
    let state = json!({"/pgmap/pgs_by_state/0/state_name": "active+undersized+degraded"});
    healthy(json!([verb, {"answer": {"to": "status", "set": state}}]))
}

#[test]
fn pool_size_is_set_only_without_erasure_coding() {
    let set = Mutation::Ceph(CephChange::parse(&["osd", "pool", "set", "replicapool", "min_size", "2"]).unwrap());
    let coded = healthy(json!([{"answer": {"to": "osd pool ls detail", "set": {"/1/erasure_code_profile": "k4m2"}}}]));
    assert!(checked(tree(HEALTHY), set.clone()).starts_with("kubectl "));
    assert!(checked(coded, set.clone()).starts_with("not now, as replicapool is erasure coded"));
    assert!(checked(without_quorum(), set).contains("# if replicapool is a replicated pool"));
}

#[test]
fn damaged_filesystem_is_not_made_joinable() {
    let damaged = healthy(json!([{"answer": {"to": "fs dump", "set": {"/filesystems/0/mdsmap/damaged": [0]}}}]));
    let joinable = |tree| checked(tree, Mutation::Ceph(CephChange::Joinable("shared".into())));
    assert!(joinable(damaged).starts_with("not now, as a rank of shared is damaged"));
    assert!(joinable(without_quorum()).starts_with("# if no rank of shared is damaged"));
    assert!(joinable(tree(HEALTHY)).starts_with("# if no offline repair of shared is in progress"));
}

const DEPLOYMENTS: &str = "namespaces/rook-ceph/apps/deployments.yaml";

/// Without the Pod Security label that Rook's own manifest lacks.
pub fn stock(tree: Tree) -> Tree {
    edited(tree, "namespaces/rook-ceph/rook-ceph.yaml", "*", |it| it["metadata"]["labels"] = json!({}))
}

fn configure(key: &str, value: &str) -> Mutation {
    Mutation::patch(Object::new("configmap", NS, "rook-ceph-operator-config"), json!({"data": {key: value}}))
}

#[test]
fn daemon_in_maintenance_is_not_started() {
    let in_maintenance = |name: &str| {
        edited(tree(HEALTHY), DEPLOYMENTS, name, |it| it["metadata"]["name"] = format!("{name}-maintenance").into())
    };
    let clusters = [tree(HEALTHY), in_maintenance("rook-ceph-mon-a"), in_maintenance("rook-ceph-mon-b")];
    assert_decided(&Mutation::scale(NS, "rook-ceph-mon-a", 1), clusters);
    let start = Mutation::scale(NS, "rook-ceph-osd-0", 1);
    assert!(checked(in_maintenance("rook-ceph-osd-0"), start.clone()).starts_with("not now, as "));
    assert!(checked(in_maintenance("rook-ceph-osd-1"), start).starts_with("kubectl "));
}

#[test]
fn shared_setting_is_not_changed_unasked_while_others_work_with_it() {
    let line = checked(tree(HEALTHY), configure("ROOK_CSI_KUBELET_DIR_PATH", "/var/lib/k0s/kubelet"));
    assert!(line.starts_with("# if the kubelets of all nodes use that directory"), "{line}");

    let watch_all = configure("ROOK_CURRENT_NAMESPACE_ONLY", "false");
    let second = tree("OPR013-two-operators");
    assert!(checked(tree(HEALTHY), watch_all.clone()).starts_with("kubectl "));
    assert!(checked(second, watch_all).starts_with("not now, as two operators"));

    let port = Mutation::patch(Object::new("cephobjectstore", NS, "s3"), json!({"spec": {"gateway": {"port": 8080}}}));
    let serving = edited(tree(HEALTHY), DEPLOYMENTS, "rook-ceph-tools", |it| {
        it["metadata"]["name"] = "rook-ceph-rgw-s3-a".into();
    });
    assert!(checked(serving, port).contains("# if all S3 clients get the new port"));
}

#[test]
fn public_image_is_not_set_unasked_in_a_cluster_with_a_mirror() {
    let mirrored = |it: &mut Value| {
        let containers = it["spec"]["template"]["spec"]["containers"].as_array_mut().unwrap();
        containers.iter_mut().for_each(|container| container["image"] = "mirror.example/a:1".into());
    };
    let mirror = edited(tree(HEALTHY), "namespaces/rook-ceph/apps/daemonsets.yaml", "*", mirrored);
    let set = configure("ROOK_CSI_PROVISIONER_IMAGE", "registry.k8s.io/sig-storage/csi-provisioner:v3.6.3");
    assert!(checked(tree(HEALTHY), set.clone()).starts_with("kubectl "));
    assert!(checked(edited(mirror, DEPLOYMENTS, "*", mirrored), set).starts_with("# if the nodes reach the public"));
}

#[test]
fn chart_is_not_applied_unasked_over_fuse_mounts_or_another_tool() {
    const RBD: &str = "cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml";
    let version = diagnosis(HEALTHY).operator_version.clone().unwrap();
    let chart = Upgrade::OperatorChart { release: NS.into(), ns: NS.into(), version: version.clone() };
    let line = |tree, label: &str, value: &str| {
        let tree = edited(tree, DEPLOYMENTS, "rook-ceph-operator", |it| {
            it["metadata"]["annotations"]["meta.helm.sh/release-name"] = NS.into();
            it["metadata"]["labels"][label] = value.into();
        });
        checked(tree, Mutation::Upgrade(chart.clone()))
    };
    let with = |key: &str, value: &str| {
        edited(tree(HEALTHY), RBD, "*", |it| it["spec"]["csi"]["volumeAttributes"][key] = value.into())
    };
    assert!(line(with("mounter", "rbd-nbd"), "a", "b").starts_with("not now, as mounted volumes would hang"));
    let unknown = line(with("tryOtherMounters", "true"), "a", "b");
    assert!(unknown.starts_with("# if the release rook-ceph is of") && unknown.contains("and if the node plugins"));
    assert!(line(tree(HEALTHY), "helm.sh/chart", "rook-ceph-v1.99.0").starts_with("# if no GitOps tool"));
    assert!(line(tree(HEALTHY), "argocd.argoproj.io/instance", "storage").starts_with("# if no GitOps tool"));
}

#[test]
fn pod_that_holds_a_terminating_pvc_is_not_deleted_unasked() {
    let with_volume = |volume: Value| {
        let pods = "namespaces/apps/core/pods.yaml";
        let tree = edited(tree(HEALTHY), pods, "*", |it| it["spec"]["volumes"] = json!([volume]));
        let pvc = json!({"kind": "PersistentVolumeClaim", "metadata": {"name": "old", "namespace": "apps", "deletionTimestamp": "2024-01-01T00:00:00Z"}});
        let mut tree = tree;
        tree.write("namespaces/apps/core/persistentvolumeclaims/old.yaml", pvc.to_string().into_bytes());
        checked(tree, Mutation::Restart(Object::pod("apps", "frontend-jrj725l7zl-ppqh7")))
    };
    assert!(with_volume(json!({"name": "a", "emptyDir": {}})).starts_with("kubectl "));
    assert!(with_volume(json!({"name": "a", "persistentVolumeClaim": {"claimName": "old"}})).starts_with("# if "));
    assert!(with_volume(json!({"name": "a", "ephemeral": {}})).starts_with("# if "));
}

#[test]
fn node_plugins_are_replaced_only_if_mounts_survive() {
    const SETS: &str = "namespaces/rook-ceph/apps/daemonsets.yaml";
    const RBD: &str = "cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml";
    let config = Object::new("configmap", NS, "rook-ceph-operator-config");
    let patch = Mutation::patch(config, json!({"data": {"CSI_ENABLE_CSIADDONS": "false"}}));
    let with = |key: &str, value: &str| {
        edited(tree(HEALTHY), RBD, "*", |it| it["spec"]["csi"]["volumeAttributes"][key] = value.into())
    };
    let off_host = edited(tree(HEALTHY), SETS, "*", |it| it["spec"]["template"]["spec"]["hostNetwork"] = false.into());
    assert_decided(&patch, [tree(HEALTHY), off_host, with("tryOtherMounters", "true")]);
    let pods = "namespaces/rook-ceph/core/pods.yaml";
    let not_yet_replaced =
        edited(tree(HEALTHY), pods, "*", |it| it["status"]["podIPs"] = json!([{"ip": "10.244.9.9"}]));
    assert!(checked(not_yet_replaced, patch.clone()).starts_with("# if the node plugins are on the host network"));
    assert!(checked(with("mounter", "rbd-nbd"), patch).starts_with("not now, as mounted volumes would hang"));
}

#[test]
fn application_pod_is_deleted_only_if_it_is_recreated() {
    const PODS: &str = "namespaces/apps/core/pods.yaml";
    let owned_by =
        |owners: Value| edited(tree(HEALTHY), PODS, "*", |it| it["metadata"]["ownerReferences"] = owners.clone());
    let by = |kind: &str| owned_by(json!([{"kind": kind, "name": "a", "controller": true}]));
    assert_decided(
        &Mutation::Restart(Object::pod("apps", "frontend-jrj725l7zl-ppqh7")),
        [by("ReplicaSet"), owned_by(json!([])), by("Job")],
    );
}

#[test]
fn operator_starts_only_if_it_destroys_nothing() {
    const CLUSTERS: &str = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
    let wiping = edited(tree(HEALTHY), CLUSTERS, "*", |it| {
        it["metadata"]["deletionTimestamp"] = "2024-01-01T00:00:00Z".into();
        it["spec"]["cleanupPolicy"]["confirmation"] = "yes-really-destroy-data".into();
    });
    let pod = "rook-ceph-mon-a-wt489lnbzf-ql2g7";
    let without_secret = healthy(json!([{"missing": {"what": "Secret/rook-ceph-mon", "pod": pod, "since": "5m"}}]));
    assert_decided(&Mutation::scale(NS, "rook-ceph-operator", 1), [tree(HEALTHY), wiping.clone(), without_secret]);

    let patch = |spec| Mutation::patch(Object::new("cephcluster", NS, NS), json!({"spec": spec}));
    assert!(checked(wiping.clone(), patch(json!({"mgr": {"count": 2}}))).starts_with("not now, as "));
    assert!(checked(wiping, patch(json!({"cleanupPolicy": {"confirmation": ""}}))).contains("kubectl "));
}

#[test]
fn plan_of_a_check_does_not_restart_an_operator_that_would_create_a_new_cluster() {
    let maps = "namespaces/rook-ceph/core/configmaps.yaml";
    let lost = edited(tree("OPR005-reconcile-stalled"), maps, "rook-ceph-mon-endpoints", |it| {
        it["metadata"]["name"] = "other".into();
    });
    let cluster = Fixture::serve(lost);
    let refused = cluster.run("fix OPR005 --yes");
    assert!(refused.says("Blocked not now") && refused.says("create a new cluster"), "{refused:?}");
    assert!(cluster.changes_made().is_empty());
}

#[test]
fn plan_is_not_applied_unattended_if_the_mon_secret_may_be_missing() {
    let pod = "rook-ceph-mon-a-wt489lnbzf-ql2g7";
    let verbs = json!([{"event": missing_mon_secret(pod, "1m")}]);
    let cluster = Fixture::serve(after(tree("OPR005-reconcile-stalled"), verbs));
    let refused = cluster.run("fix OPR005 --yes");
    assert!(refused.says("cannot be ruled out") && refused.says("irreversible"), "{refused:?}");
    assert!(cluster.changes_made().is_empty());
}

fn missing_mon_secret(pod: &str, since: &str) -> Value {
    let message = r#"MountVolume.SetUp failed for volume "ceph-admin-secret" : secret "rook-ceph-mon" not found"#;
    json!({"about": format!("Pod/{NS}/{pod}"), "reason": "FailedMount", "message": message, "since": since})
}

#[test]
fn event_about_the_mon_secret_counts_unless_its_pod_became_ready_later() {
    let pod = "rook-ceph-mon-a-wt489lnbzf-ql2g7";
    let start = |tree| checked(tree, Mutation::scale(NS, "rook-ceph-operator", 1));
    let warned = || healthy(json!([{"event": missing_mon_secret(pod, "30m")}]));
    assert!(start(warned()).starts_with("# if "));
    let ready_later = edited(warned(), "namespaces/rook-ceph/core/pods.yaml", pod, |it| {
        it["status"]["conditions"] =
            json!([{"type": "Ready", "status": "True", "lastTransitionTime": "2099-01-01T00:00:00Z"}]);
    });
    assert!(start(ready_later).starts_with("kubectl "));
}

#[test]
fn operator_does_not_start_without_the_identity_of_a_cluster_whose_mons_are_gone() {
    let rename = |it: &mut Value| it["metadata"] = json!({"name": "other", "namespace": NS});
    let mut lost =
        edited(tree(HEALTHY), "namespaces/rook-ceph/core/configmaps.yaml", "rook-ceph-mon-endpoints", rename);
    for mon in ["a", "b", "c"] {
        lost = edited(lost, "namespaces/rook-ceph/apps/deployments.yaml", &format!("rook-ceph-mon-{mon}"), rename);
    }
    assert!(checked(lost, Mutation::scale(NS, "rook-ceph-operator", 1)).starts_with("not now, as "));
}

fn without_endpoints(tree: Tree) -> Tree {
    edited(tree, "namespaces/rook-ceph/core/configmaps.yaml", "rook-ceph-mon-endpoints", |it| it["data"] = json!({}))
}

#[test]
fn nothing_unblocks_an_operator_that_would_create_a_new_cluster() {
    let account = Object::new("serviceaccount", NS, "rook-ceph-system");
    for write in [
        Mutation::scale(NS, "rook-ceph-operator", 1),
        Mutation::Create(account, json!({"kind": "ServiceAccount"})),
        Mutation::Upgrade(Upgrade::OperatorImage { ns: NS.into(), image: "rook/ceph:v1.20.6".into() }),
        Mutation::patch(Object::new("cephcluster", NS, NS), json!({"spec": {"cleanupPolicy": {"confirmation": ""}}})),
    ] {
        let lines = [tree(HEALTHY), without_endpoints(tree(HEALTHY))].map(|it| checked(it, write.clone()));
        assert!(lines[0].contains("kubectl ") && lines[1].contains("create a new cluster"), "{lines:#?}");
    }
}

#[test]
fn stopped_operator_does_not_start_unasked_while_a_pool_is_being_deleted() {
    let stopped = |tree| {
        edited(tree, "namespaces/rook-ceph/apps/deployments.yaml", "rook-ceph-operator", |it| it["status"] = json!({}))
    };
    let deleted = || {
        edited(tree(HEALTHY), "namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml", "*", |it| {
            it["metadata"]["deletionTimestamp"] = "2024-01-01T00:00:00Z".into();
        })
    };
    let lines = [stopped(tree(HEALTHY)), deleted(), stopped(deleted())]
        .map(|it| checked(it, Mutation::scale(NS, "rook-ceph-operator", 1)));
    assert_eq!(lines.each_ref().map(|it| it.starts_with("kubectl ")), [true, true, false], "{lines:#?}");

    let mut with_bucket = stopped(tree(HEALTHY));
    let obc = json!({"kind": "ObjectBucketClaim", "metadata": {"name": "photos", "namespace": "apps", "deletionTimestamp": "2024-01-01T00:00:00Z"}});
    with_bucket.write("namespaces/apps/objectbucket.io/objectbucketclaims/photos.yaml", obc.to_string().into_bytes());
    assert!(checked(with_bucket, Mutation::scale(NS, "rook-ceph-operator", 1)).starts_with("# if no CephCluster"));
}

#[test]
fn plan_writes_no_withheld_value() {
    let classes = "cluster-scoped-resources/storage.k8s.io/storageclasses.yaml";
    let plan = |value: &str| {
        let tree = edited(capture("class-typo-after-operator-error"), classes, "*", |it| {
            it["metadata"]["annotations"]["example.com/schedule"] = value.into();
        });
        Fixture::serve(tree).run("fix CSI010 --dry-run -o json")
    };
    assert!(plan("weekly").says(r#""kind": "Plan""#));
    let withheld = plan("<redacted>");
    assert!(!withheld.says(r#""kind": "Plan""#) && withheld.says("withheld"), "{withheld:?}");
}

#[test]
fn preflight_refuses_an_upgrade_that_would_create_a_new_cluster() {
    let answer = |tree| Fixture::serve(tree).run("preflight --to rook=1.15.9");
    assert!(answer(tree(HEALTHY)).says("the upgrade can start"));
    let refused = answer(without_endpoints(tree(HEALTHY)));
    assert!(refused.says("create a new cluster") && !refused.says("the upgrade can start"), "{refused:?}");
}

#[test]
fn operator_does_not_start_if_it_would_destroy_another_cluster() {
    let beside = |other: Value| {
        let mut cluster = json!({"kind": "CephCluster", "metadata": {"name": "old", "namespace": "old"}});
        json_patch::merge(&mut cluster, &other);
        let mut tree = tree(HEALTHY);
        tree.write("namespaces/old/ceph.rook.io/cephclusters/old.yaml", cluster.to_string().into_bytes());
        tree.write("namespaces/old/core/configmaps.yaml", br#"{"kind": "List", "items": []}"#.to_vec());
        tree
    };
    let start = |tree| checked(tree, Mutation::scale(NS, "rook-ceph-operator", 1));
    let deleted = json!({"deletionTimestamp": "2024-01-01T00:00:00Z"});
    let wipes = json!({"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}});
    assert!(start(beside(json!({}))).starts_with("kubectl "));
    assert!(start(beside(json!({"metadata": deleted, "spec": wipes}))).starts_with("not now, as "));
    assert!(start(beside(json!({"status": {"ceph": {"fsid": "1"}}}))).starts_with("not now, as "));
    assert!(start(without_endpoints(beside(json!({"metadata": deleted})))).starts_with("not now, as "));
}

#[test]
fn min_size_is_raised_only_if_the_replicas_exist() {
    let set = Mutation::Ceph(CephChange::parse(&["osd", "pool", "set", "replicapool", "min_size", "3"]).unwrap());
    let small = healthy(json!([{"answer": {"to": "osd pool ls detail", "set": {"/1/size": 2}}}]));
    assert_decided(&set, [tree(HEALTHY), small, undersized(json!({"osd_down": [1]}))]);
}

#[test]
fn diagnosis_applies_only_the_version_that_runs() {
    let manifest = |version: &str| Upgrade::Manifest {
        file: "common.yaml".into(),
        version: version.into(),
        ns: NS.into(),
        operator_ns: NS.into(),
    };
    let running = diagnosis(HEALTHY).operator_version.clone().unwrap();
    assert!(checked(stock(tree(HEALTHY)), Mutation::Upgrade(manifest(&running))).starts_with("curl "));
    assert!(checked(tree(HEALTHY), Mutation::Upgrade(manifest(&running))).starts_with("# if no GitOps tool"));
    for write in [Mutation::Upgrade(manifest("v1.99.0")), Mutation::Drain("birch-w1".into())] {
        assert!(checked(tree(HEALTHY), write).starts_with("# if rookdoctor preflight allows it"));
    }
}

fn explained(message: &str) -> String {
    let document: Value =
        serde_json::from_slice(&run(&["explain", "--message", message, "-o", "json"]).stdout).unwrap();
    assert!(!document["winner"].is_null(), "{message}");
    document["matches"].to_string()
}

#[test]
fn message_alone_changes_no_network_and_no_kubelet_directory() {
    let rejected =
        explained("the legacy hostNetwork setting can only be set if the network.provider is set to the empty string");
    assert!(!rejected.contains("patch"), "{rejected}");
    let unregistered =
        explained("driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers");
    assert!(
        unregistered.contains(" patch ") && !unregistered.contains("\"kubectl -n rook-ceph patch"),
        "{unregistered}"
    );
}

#[test]
fn destructive_prose_is_withdrawn() {
    for (message, withdrawn) in [
        (
            "failed to connect to any gateway address for subsystem nqn.2016-06.io.spdk:cnode1.rook-ceph",
            "recreated PVC",
        ),
        (
            "[WRN] BLAUM_ROTH_W_IS_NOT_PRIME: 1 or more EC profiles have a w value such that w+1 is not prime",
            "Recreate the pool",
        ),
        ("[WRN] NVMEOF_GATEWAY_DELETING: 1 gateway(s) are in deleting state", "delete its namespaces"),
        (
            "network provider must be disabled (reverted to empty string) before a new provider is enabled",
            r#"to \"\" first"#,
        ),
    ] {
        assert!(!explained(message).contains(withdrawn), "{message}");
    }
}

#[test]
fn anonymized_capture_is_no_baseline() {
    let data = |name: &str| support::root().join("../data/53c01b3d").join(name).display().to_string();
    let with = |baseline: &str| run(&["--bundle", &data("capture.tar.gz"), "--baseline", &data(baseline)]);
    let refused = with("issue.tar.gz");
    assert!(refused.status.code() == Some(64) && stderr(&refused).contains("it is anonymized"), "{}", stderr(&refused));
    assert!(stdout(&with("capture.tar.gz")).contains("NODE011"));
}

#[test]
fn operator_restart_warns_of_bucket_policies_only_where_there_are_buckets() {
    let summary = |tree| Fixture::serve(tree).run("fix OPR001 --set maintenance=no --dry-run -o json");
    let stopped = || {
        edited(tree("OPR001-operator-down"), DEPLOYMENTS, "rook-ceph-operator", |it| {
            it["spec"]["template"]["spec"]["containers"][0]["image"] = "rook/ceph:v1.16.9".into();
        })
    };
    let mut with_bucket = stopped();
    let obc = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "metadata": {"name": "photos", "namespace": "apps"}});
    with_bucket.write("namespaces/apps/objectbucket.io/objectbucketclaims/photos.yaml", obc.to_string().into_bytes());
    assert!(summary(with_bucket).says("policies and lifecycle rules"));
    assert!(!summary(stopped()).says("policies and lifecycle rules"));
}

#[test]
fn csi_operator_is_not_started_unasked_over_fuse_mounts() {
    const MANAGER: &str = "ceph-csi-controller-manager";
    let start = |tree| checked(tree, Mutation::scale(NS, MANAGER, 1));
    let stopped = |tree| edited(tree, DEPLOYMENTS, MANAGER, |it| it["status"]["readyReplicas"] = 0.into());
    let with_fuse = || capture("csi-plugin-restarted");
    assert!(start(stopped(with_fuse())).starts_with("# if mounts survive"));
    assert!(start(with_fuse()).starts_with("kubectl "));
    assert!(start(stopped(tree("healthy-csi-operator"))).starts_with("kubectl "));
}

#[test]
fn edit_of_a_pool_warns_of_the_limits_that_were_relaxed_in_ceph() {
    const POOLS: &str = "namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml";
    let cluster =
        Cluster { ns: NS.into(), name: NS.into(), operator_ns: NS.into(), external: false, without_rook: false };
    let warning = |spec: Value, unreadable: &str| {
        let mut tree =
            edited(capture("five-alerts"), POOLS, "replicapool", |it| json_patch::merge(&mut it["spec"], &spec));
        let files =
            Vec::from_iter(tree.below("").map(|(path, _)| path.to_owned()).filter(|it| it.contains(unreadable)));
        files.iter().for_each(|path| tree.write(path, b"{".to_vec()));
        let bundle = support::bundle(tree);
        let asked = ask(&bundle, &cluster, Duration::from_secs(60), |facts| {
            actions::reverted::of_pools(facts, &["replicapool"])
        });
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(asked).unwrap().map_or("none".to_owned(), |it| it.english())
    };
    let quota = |size: &str| json!({"quotas": {"maxSize": size}});
    for (spec, unreadable, expected) in [
        (quota("1Ki"), "no file", "Rook then restores"),
        (json!({"parameters": {"min_size": "3"}}), "no file", "Rook then restores"),
        (quota("1Ti"), "no file", "none"),
        (json!({}), "no file", "none"),
        (quota("1Ti"), "pool_ls_detail", "Rook then reconciles"),
        (json!({}), "pool_ls_detail", "none"),
        (json!({}), POOLS, "Rook then reconciles"),
    ] {
        let warning = warning(spec.clone(), unreadable);
        assert!(warning.starts_with(expected), "{spec} without {unreadable}: {warning}");
    }
}

/// A derived culprit is that of a printed command, which may be advice.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_blamed_field_is_set_by_an_action_and_not_in_an_editor() {
    let (mut fits, mut complaints) = (0, Vec::new());
    for (name, diagnosis) in DIAGNOSES.iter() {
        for remedy in diagnosis.findings.iter().map(|it| &it.finding.remedy) {
            let Some(culprit) = remedy.culprit.as_deref().filter(|it| it.flaw != Flaw::Differs) else { continue };
            let steps = Vec::from_iter(culprit.fits.iter().filter_map(|it| it.step.as_ref()));
            let unlisted = steps.iter().copied().filter(|it| action::preconditions(it).is_none());
            let editors = remedy.steps.iter().filter(|it| it.edited().is_some_and(|it| it.name == culprit.object.name));
            complaints.extend(unlisted.chain(editors).map(|it| format!("{name}: {}: {}", culprit.field, it.text)));
            fits += steps.len();
        }
    }
    assert!(complaints.is_empty() && fits > 20, "{fits}\n{}", complaints.join("\n"));
}

#[test]
fn network_of_ceph_is_only_removed() {
    let is_action = |write: Mutation| action::preconditions(&write.into()).is_some();
    for (value, is_listed) in [(None, true), (Some("10.0.0.0/24"), false)] {
        let patch = json!({"spec": {"cephConfig": {"osd": {"public_network": value}}}});
        assert_eq!(is_action(Mutation::patch(Object::new("cephcluster", NS, NS), patch)), is_listed);
        let (section, name, value) = ("osd".into(), "public_network".into(), value.map(str::to_owned));
        assert_eq!(is_action(Mutation::Ceph(CephChange::Config { section, name, value })), is_listed);
    }
}
