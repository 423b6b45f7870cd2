//! Moments of an install and of routine work that look like a fault, and the fault that each looks like.

use futures::future::BoxFuture;
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::bundle::Bundle;
use rookdoctor::facts::{Cost, Fact, Reading, Source, Why};
use serde_json::{Value, json};

use crate::fixes::{after, capture, tree};
use crate::rollback::edited;
use crate::support;

const PODS: &str = "namespaces/rook-ceph/core/pods.yaml";
const LOG: &str = "namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log";

fn healthy() -> Tree {
    tree("healthy-classic-podnet")
}

fn ago(seconds: i64) -> String {
    let captured: jiff::Timestamp = "2024-07-09T07:52:31Z".parse().unwrap();
    (captured - jiff::SignedDuration::from_secs(seconds)).to_string()
}

fn created(tree: Tree, path: &str, prefix: &str, seconds: i64) -> Tree {
    let name = support::names(&tree, path.trim_end_matches(".yaml")).into_iter().find(|it| it.starts_with(prefix));
    edited(tree, path, &name.unwrap(), |it: &mut Value| it["metadata"]["creationTimestamp"] = ago(seconds).into())
}

fn is_fault(tree: Tree, code: &str) -> bool {
    let findings = support::run(&support::bundle(tree)).findings;
    findings.iter().any(|it| it.check.code == code && it.finding.severity > rookdoctor::check::Severity::Info)
}

fn logged(mut tree: Tree, error: &str, seconds: &[i64]) -> Tree {
    let lines: String = seconds.iter().map(|it| format!("{0} {0} E | {error}\n", ago(*it))).collect();
    tree.write(LOG, lines.into_bytes());
    tree
}

#[test]
fn election_is_no_lost_quorum_while_a_new_mon_joins() {
    let electing = |seconds| {
        let mut tree = after(healthy(), json!([{"no_quorum": ["a", "b"]}]));
        for (path, file) in tree.clone().below("rookdoctor/exec/").filter(|(it, _)| it.ends_with("mon_status.stdout")) {
            tree.write(
                path,
                String::from_utf8_lossy(&file.bytes().unwrap()).replace("probing", "electing").into_bytes(),
            );
        }
        // Only one mon is Ready.
        let tree = after(tree, json!([{"wait": {"pod": "rook-ceph-mon-c-*", "since": format!("{seconds}s")}}]));
        let name = support::names(&tree, "namespaces/rook-ceph/core/pods").into_iter().find(|it| it.contains("mon-b-"));
        let tree =
            edited(tree, PODS, &name.unwrap(), |it| it["status"]["containerStatuses"][0]["ready"] = false.into());
        created(tree, PODS, "rook-ceph-mon-c-", seconds)
    };
    assert_eq!([3, 60].map(|it| is_fault(electing(it), "MON001")), [false, true]);
}

#[test]
fn insecure_global_id_is_no_fault_before_rook_has_had_time_to_disallow_it() {
    let clusters = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
    let of_age = |seconds| is_fault(created(tree("CEPH014-global-id"), clusters, "rook-ceph", seconds), "CEPH014");
    assert_eq!([60, 3600].map(of_age), [false, true]);
}

#[test]
fn first_error_of_a_new_resource_is_no_fault() {
    let pools = "namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml";
    let error =
        r#"pool-controller: failed to reconcile CephBlockPool "rook-ceph/replicapool". failed to set pg_num_min"#;
    let fails =
        |age, errors: &[i64]| is_fault(logged(created(healthy(), pools, "replicapool", age), error, errors), "OPR004");
    assert_eq!([fails(10, &[3]), fails(60, &[40, 20, 3]), fails(86_400, &[3])], [false, true, true]);

    let error = format!("{error}: Error EINVAL: specified pg_num_min 8 > pg_num 1");
    let fails =
        |age, errors: &[i64]| is_fault(logged(created(healthy(), pools, "replicapool", age), &error, errors), "OPR004");
    assert_eq!([fails(60, &[40, 20, 3]), fails(400, &[380, 200, 3])], [false, true]);
}

#[test]
fn pgs_that_merge_while_an_osd_restarts_are_no_fault() {
    let with = |state: &str| {
        let states =
            json!([{"state_name": "active+undersized+degraded", "count": 141}, {"state_name": state, "count": 4}]);
        let verbs = json!([
            {"osd_down": [5]},
            {"wait": {"pod": "rook-ceph-osd-5-*", "since": "8s"}},
            {"answer": {"to": "status", "set": {"/pgmap/pgs_by_state": states}}},
            {"health": {"warn": {"PG_DEGRADED": ["Degraded data redundancy: 141 pgs degraded"]}}},
        ]);
        is_fault(created(after(healthy(), verbs), PODS, "rook-ceph-osd-5-", 8), "CEPH004")
    };
    assert_eq!(["undersized+premerge+peered", "undersized+degraded+peered"].map(with), [false, true]);
}

#[test]
fn error_that_has_fallen_silent_is_over_only_if_the_cluster_shows_why() {
    let is_current = |error| is_fault(logged(healthy(), error, &[1204, 1203, 1202, 1200]), "OPR014");
    assert!(!is_current(r#"disruption: failed to create pdb: failed calling webhook "a.example": no endpoints"#));
    assert!(is_current("disruption: failed to create pdb: resource quota evaluation failed"));
}

#[test]
fn new_cluster_with_volumes_needs_its_node_plugin() {
    let (clusters, sets) =
        ("namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml", "namespaces/rook-ceph/apps/daemonsets.yaml");
    let new = created(healthy(), clusters, "rook-ceph", 400);
    let mut without = new.clone();
    let mut kept = without.file(sets).unwrap().objects().unwrap().to_vec();
    kept.retain(|it| !it["metadata"]["name"].as_str().unwrap().contains("rbd"));
    rookdoctor_scenarios::happens::edit::put_list(&mut without, sets, kept);
    assert_eq!([new, without].map(|it| is_fault(it, "CSI001")), [false, true]);
}

#[test]
fn failed_queries_of_a_new_cluster_are_over_once_its_mons_are_in_quorum() {
    const ERROR: &str = "disruption: failed to get OSD status: failed to get osd metadata: exit status 1";
    let is_current = |tree| {
        let clusters = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
        let mut tree = logged(
            edited(tree, clusters, "rook-ceph", |it| it["status"]["ceph"] = json!({})),
            ERROR,
            &[120, 119, 117, 113],
        );
        let log = tree.file(LOG).unwrap().bytes().unwrap().into_owned();
        tree.write(
            LOG,
            [log, format!("{0} {0} I | op-osd: start provisioning the OSDs\n", ago(2)).into_bytes()].concat(),
        );
        is_fault(tree, "OPR014")
    };
    assert_eq!([healthy(), after(healthy(), json!([{"no_quorum": ["a"]}]))].map(is_current), [false, true]);
}

#[test]
fn error_on_the_line_below_its_header_is_read() {
    let summary = |errors: &[&str]| {
        let header = r#"E0709 07:50:00.000000 1 controller.go:204] "Unhandled Error" err=<"#;
        let logged = |at: String, error: &str| format!("{at} {header}\n{at} \t{error}\n{at}  >\n");
        let lines = [120, 100, 60, 10].map(|at| String::from_iter(errors.iter().map(|it| logged(ago(at), it))));
        let mut tree = healthy();
        tree.write(LOG, lines.concat().into_bytes());
        let obc = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "status": {"phase": "Pending"},
            "metadata": {"namespace": "apps", "name": "photos", "creationTimestamp": ago(125)}});
        let path = "namespaces/apps/objectbucket.io/objectbucketclaims.yaml";
        rookdoctor_scenarios::happens::edit::add(&mut tree, path, &[obc]).unwrap();
        let findings = support::run(&support::bundle(tree)).findings;
        findings.iter().find(|it| it.check.code == "OPR014").map(|it| it.finding.summary.english())
    };
    // A Pending OBC has a finding of its own.
    let (of_obc, other) =
        ("error syncing 'apps/photos': error provisioning bucket: no user", "failed to list zones: no realm");
    assert_eq!(summary(&[of_obc]), None);
    for errors in [&[other][..], &[other, of_obc], &[of_obc, other]] {
        assert!(summary(errors).is_some_and(|it| it.contains("no realm")), "{errors:?}");
    }
}

/// Its lists are of an earlier moment than its single objects and its pods.
struct ChangedBetweenReads {
    earlier: Bundle,
    later: Bundle,
    is_early: fn(&Fact) -> bool,
}

impl Source for ChangedBetweenReads {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        if (self.is_early)(fact) { &self.earlier } else { &self.later }.fetch(fact)
    }
    fn now(&self) -> jiff::Timestamp {
        self.later.now()
    }
    fn cost(&self) -> Cost {
        self.later.cost()
    }
    fn server_version(&self) -> Option<String> {
        self.later.server_version()
    }
}

#[test]
fn csi_operator_that_becomes_ready_between_two_reads_is_no_fault() {
    let down = support::Scenario::named("CSI019-manager-out-of-memory");
    let is_reported = |later| {
        let is_early = |fact: &Fact| matches!(fact, Fact::List { kind, .. } if kind.kind == "Deployment");
        let source =
            ChangedBetweenReads { earlier: support::bundle(down.tree()), later: support::bundle(later), is_early };
        support::run(&source).findings.iter().any(|it| it.check.code == "CSI019")
    };
    assert_eq!([support::base(&down.base), down.tree()].map(is_reported), [false, true]);
}

#[test]
fn osd_that_becomes_ready_between_two_reads_is_no_fault() {
    let unready = || {
        let name =
            support::names(&healthy(), "namespaces/rook-ceph/core/pods").into_iter().find(|it| it.contains("-osd-1-"));
        edited(healthy(), PODS, &name.unwrap(), |it| it["status"]["containerStatuses"][0]["ready"] = false.into())
    };
    let is_reported = |later| {
        let is_early = |fact: &Fact| matches!(fact, Fact::Rows { .. });
        let source =
            ChangedBetweenReads { earlier: support::bundle(unready()), later: support::bundle(later), is_early };
        support::run(&source)
            .findings
            .iter()
            .any(|it| it.check.code == "OSD007" && it.finding.severity > rookdoctor::check::Severity::Info)
    };
    let conditions = json!([{"type": "Ready", "status": "False", "lastTransitionTime": ago(600)}]);
    let name =
        support::names(&healthy(), "namespaces/rook-ceph/core/pods").into_iter().find(|it| it.contains("-osd-1-"));
    let still = edited(unready(), PODS, &name.unwrap(), |it| it["status"]["conditions"] = conditions.clone());
    assert_eq!([healthy(), still].map(is_reported), [false, true]);
}

#[test]
fn lease_of_the_old_attacher_excuses_a_mount_only_until_it_expires() {
    let with_duration = |seconds: u32| {
        let (leases, name) = (
            "namespaces/rook-ceph/coordination.k8s.io/leases.yaml",
            "external-attacher-leader-rook-ceph-cephfs-csi-ceph-com",
        );
        let set = |tree, name| edited(tree, leases, name, |it| it["spec"]["leaseDurationSeconds"] = seconds.into());
        [name, "rook-ceph-cephfs-csi-ceph-com"].into_iter().fold(capture("attacher-waits-for-its-lease"), set)
    };
    assert_eq!([137, 15].map(|it| is_fault(with_duration(it), "CSI011")), [false, true]);
}

#[test]
fn boots_are_no_cold_start_if_ceph_has_answered_since_the_first() {
    let (cold, clusters) = (tree("MON001-no-socket-answers"), "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml");
    let status = json!({"health": "HEALTH_WARN", "lastChecked": support::bundle(cold.clone()).now().to_string()});
    let answered = edited(cold.clone(), clusters, "rook-ceph", |it| it["status"]["ceph"] = status.clone());
    assert_eq!([cold, answered].map(|it| is_fault(it, "NODE003")), [true, false]);
}

#[test]
fn node_plugin_that_has_just_restarted_is_about_to_register() {
    let (nodes, booted) =
        ("cluster-scoped-resources/storage.k8s.io/csinodes.yaml", capture("node-plugin-restarts-after-a-boot"));
    assert!(!is_fault(edited(booted, nodes, "node1", |it| it["spec"]["drivers"] = json!([])), "CSI006"));
}
