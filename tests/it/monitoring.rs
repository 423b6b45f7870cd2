//! The finding about a missing ServiceMonitor rests on the state of the cluster, and not on the operator's log.

use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::{add, edit, merge_patch, put_list};
use serde_json::{Value, json};

use crate::double::{Act, Double, Fault, Faults};
use crate::fixes::{Fixture, capture};
use crate::support;

const MONITORS: &str = "namespaces/rook-ceph/monitoring.coreos.com/servicemonitors.yaml";
const ID: &str = "OPR012/Deployment/rook-ceph/rook-ceph-operator#rights";

/// The operator's last refusal is a minute old. The capture lacks the ServiceMonitors.
fn older_bundle() -> Tree {
    capture("monitoring-enabled-without-rbac")
}

fn missing() -> Tree {
    let mut tree = older_bundle();
    put_list(&mut tree, MONITORS, Vec::new());
    tree
}

fn existing() -> Tree {
    let mut tree = older_bundle();
    let monitor = json!({"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor",
        "metadata": {"name": "rook-ceph-mgr", "namespace": "rook-ceph", "creationTimestamp": "2027-01-02T22:42:10Z"}});
    put_list(&mut tree, MONITORS, vec![monitor]);
    tree
}

/// Without the lines about ServiceMonitors in any log.
fn quiet(mut tree: Tree) -> Tree {
    let logs = tree.below("namespaces/rook-ceph/pods/").filter(|(path, _)| path.ends_with(".log"));
    let logs = Vec::from_iter(logs.map(|(path, it)| (path.to_owned(), it.bytes().unwrap().into_owned())));
    for (path, log) in logs {
        let log = String::from_utf8_lossy(&log);
        tree.write(
            &path,
            String::from_iter(log.split_inclusive('\n').filter(|it| !it.contains("servicemonitor"))).into_bytes(),
        );
    }
    tree
}

fn granted(mut tree: Tree, subject: Value) -> Tree {
    let (version, metadata) =
        ("rbac.authorization.k8s.io/v1", json!({"name": "rook-ceph-monitor", "namespace": "rook-ceph"}));
    let role = json!({"apiVersion": version, "kind": "Role", "metadata": metadata,
        "rules": [{"apiGroups": ["monitoring.coreos.com"], "resources": ["servicemonitors"], "verbs": ["get", "create", "update"]}]});
    let binding = json!({"apiVersion": version, "kind": "RoleBinding", "metadata": metadata,
        "roleRef": {"kind": "Role", "name": "rook-ceph-monitor"}, "subjects": [subject]});
    add(&mut tree, "namespaces/rook-ceph/rbac.authorization.k8s.io/roles.yaml", &[role]).unwrap();
    add(&mut tree, "namespaces/rook-ceph/rbac.authorization.k8s.io/rolebindings.yaml", &[binding]).unwrap();
    tree
}

fn operator() -> Value {
    json!({"kind": "ServiceAccount", "name": "rook-ceph-system", "namespace": "rook-ceph"})
}

fn with_cluster(mut tree: Tree, patch: Value) -> Tree {
    let patched = |it: &mut Value| {
        merge_patch(it, &patch);
        true
    };
    edit(&mut tree, "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml", "*", patched).unwrap();
    tree
}

/// The status of the check, and the summary and the remedy of its root cause.
fn result(tree: Tree) -> String {
    let diagnosis = support::run(&support::bundle(tree));
    let status = diagnosis.outcomes.iter().find(|it| it.check.code == "OPR012").unwrap().status;
    let root = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).find(|it| it.id == ID).map(|it| &it.finding);
    assert!(
        root.is_none_or(|it| it.objects.iter().any(|it| it.to_string() == "ServiceMonitor rook-ceph/rook-ceph-mgr"))
    );
    let texts = root.map(|it| format!(": {}; {}", it.summary.english(), it.remedy.summary.english()));
    format!("{status:?}{}", texts.unwrap_or_default())
}

#[test]
fn missing_permission_is_a_root_cause_with_and_without_the_log() {
    for tree in [older_bundle(), quiet(older_bundle()), missing(), quiet(missing())] {
        let result = result(tree);
        assert!(result.contains("cannot get servicemonitors") && result.contains("monitoring.enabled"), "{result}");
    }
    assert!(result(quiet(missing())).contains("rook-ceph-mgr does not exist"));
    assert!(!result(quiet(older_bundle())).contains("does not exist"));
}

#[test]
fn finding_outlasts_the_grant_until_the_service_monitor_exists() {
    let group = json!({"kind": "Group", "name": "system:serviceaccounts:rook-ceph"});
    for tree in [granted(missing(), operator()), granted(quiet(missing()), group)] {
        let result = result(tree);
        assert!(
            result.contains("does not exist") && result.contains("restart the operator") && !result.contains("cannot"),
            "{result}"
        );
    }
    assert_eq!(result(granted(existing(), operator())), "Passed");
    assert_eq!(result(existing()), "Passed");
}

#[test]
fn older_bundle_new_cluster_and_disabled_monitoring_have_no_finding() {
    let installing =
        json!({"metadata": {"creationTimestamp": "2027-01-02T22:40:00Z"}, "status": {"phase": "Progressing"}});
    for tree in [
        granted(quiet(older_bundle()), operator()),
        with_cluster(granted(quiet(missing()), operator()), installing),
        with_cluster(quiet(missing()), json!({"spec": {"monitoring": {"enabled": false}}})),
    ] {
        assert_eq!(result(tree), "Passed");
    }
}

#[test]
fn service_monitor_is_read_live_and_captured_and_a_failed_read_is_unknown() {
    let fixture = Fixture::serve(granted(quiet(missing()), operator()));
    let status = |arguments: &str| {
        let report = fixture.run(&format!("{arguments} --only OPR012 -o json")).json();
        report["checks"].as_array().unwrap().iter().find(|it| it["code"] == "OPR012").unwrap()["status"].clone()
    };
    let bundle = fixture.state().join("bundle.tar.gz").display().to_string();
    let captured = fixture.run(&format!("capture -f {bundle}"));
    assert_eq!([status("diagnose"), status(&format!("--bundle {bundle}"))], ["found", "found"], "{captured:?}");

    // The roles of earlier versions lack this permission.
    fixture.double.deny("list", "servicemonitors");
    let report = fixture.run("-o json").json();
    let note = report["findings"].as_array().unwrap().iter().find(|it| it["code"] == "ACC002").unwrap();
    assert!(note["severity"] == "info" && note.to_string().contains("servicemonitors"), "{note:#}");
    assert_ne!(status("diagnose"), "unknown");

    let fails = Faults::some([Fault::at("/apis/monitoring.coreos.com/v1/namespaces", Act::Refuse(500))]);
    let failing = Fixture::with(Double::serve(granted(quiet(missing()), operator()), fails));
    assert_eq!(failing.run("--only OPR012").code, Some(3));
}

#[test]
fn refusals_in_the_log_are_over_once_monitoring_is_disabled() {
    let has_root_cause = |is_enabled: bool| {
        let mut tree = with_cluster(missing(), json!({"spec": {"monitoring": {"enabled": is_enabled}}}));
        // An edit starts a reconcile.
        let (path, log) = tree.below("").find(|(it, _)| it.ends_with("rook-ceph-operator/logs/current.log")).unwrap();
        let reconcile = "2027-01-02T22:42:00Z I | cluster-controller: [rook-ceph] reconciling ceph cluster\n\
            2027-01-02T22:42:10Z I | cluster-controller: [rook-ceph] done reconciling ceph cluster\n";
        let (path, log) = (path.to_owned(), [&log.bytes().unwrap(), reconcile.as_bytes()].concat());
        tree.write(&path, log);
        !support::run(&support::bundle(tree)).roots.is_empty()
    };
    assert_eq!([true, false].map(has_root_cause), [true, false]);
}
