//! Settings with which the pods of a component would not start, or be killed.

use rookdoctor::preflight::May;

use super::{against, ask};
use crate::support::base;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// The codes of the objections to a gateway with these settings.
fn objections(settings: &str, has_cluster: bool) -> Vec<String> {
    let store = format!(
        "apiVersion: ceph.rook.io/v1\nkind: CephObjectStore\nmetadata: {{name: s3, namespace: rook-ceph}}\n\
         spec:\n  gateway: {{port: 80, instances: 1, {settings}}}\n"
    );
    let answer = ask(&[&store], has_cluster.then(|| base("healthy-classic-podnet")));
    assert_ne!(answer.may(), May::Unknown, "{settings}: {answer:?}");
    against(&answer)
}

fn on(node: &str) -> String {
    let term = format!("{{matchExpressions: [{{key: kubernetes.io/hostname, operator: In, values: [{node}]}}]}}");
    format!("nodeAffinity: {{{REQUIRED}: {{nodeSelectorTerms: [{term}]}}}}")
}

#[test]
fn a_limit_or_a_priority_class_is_judged_without_a_cluster() {
    let cases = [
        ("resources: {limits: {memory: 100Mi}}", "resources: {limits: {memory: 1Gi}}", "NODE009@5"),
        ("priorityClassName: system-critical", "priorityClassName: system-cluster-critical", "NODE008@5"),
    ];
    for (wrong, right, code) in cases {
        assert_eq!((objections(wrong, false), objections(right, false)), (vec![code.to_owned()], Vec::new()));
    }
}

#[test]
fn a_placement_or_a_request_is_judged_by_the_nodes() {
    let placed = |rules: &str| format!("placement: {{{rules}}}");
    // The control plane has a taint and 4 CPUs; the workers have 16.
    let tolerated = format!("{}, tolerations: [{{operator: Exists}}]", on("birch-cp1"));
    let cpus = |count: u32| format!("resources: {{requests: {{cpu: {count}}}}}");
    let cases = [
        (placed(&on("birch-w9")), placed(&on("birch-w1"))),
        (placed(&on("birch-cp1")), placed(&tolerated)),
        (cpus(17), cpus(8)),
        (format!("{}, {}", placed(&tolerated), cpus(8)), format!("{}, {}", placed(&tolerated), cpus(2))),
    ];
    for (wrong, right) in cases {
        assert_eq!(objections(&wrong, true), ["NODE008@5"], "{wrong}");
        assert!(objections(&right, true).is_empty() && objections(&wrong, false).is_empty(), "{right}");
    }
}

#[test]
fn the_workloads_that_no_operator_writes_are_judged_too() {
    let objections = |kind: &str, name: &str, selector: &str, limit: &str| {
        let pod = format!(
            "nodeSelector: {{{selector}}}, containers: [{{name: {name}, resources: {{limits: {{memory: {limit}}}}}}}]"
        );
        let head = format!("apiVersion: apps/v1\nkind: {kind}\nmetadata: {{name: {name}, namespace: rook-ceph}}");
        let text = format!("{head}\nspec: {{template: {{spec: {{{pod}}}}}}}\n");
        against(&ask(&[&text], Some(base("healthy-classic-podnet"))))
    };
    assert_eq!(objections("Deployment", "rook-ceph-operator", "", "10Mi"), ["NODE009@4"]);
    assert_eq!(objections("Deployment", "rook-ceph-operator", "role: none", "1Gi"), ["NODE008@4"]);
    assert!(objections("Deployment", "rook-ceph-operator", "", "1Gi").is_empty());
    assert!(objections("DaemonSet", "ovs-ovn-dpdk", "role: none", "1Gi").is_empty());
}

#[test]
fn a_request_is_unknown_without_the_nodes_or_the_live_object() {
    let store = "apiVersion: ceph.rook.io/v1\nkind: CephObjectStore\nmetadata: {name: s3, namespace: rook-ceph}\n\
         spec:\n  gateway: {port: 80, instances: 1, resources: {requests: {cpu: 900}}}\n";
    for damaged in [
        "cluster-scoped-resources/core/nodes/birch-w1.yaml",
        "namespaces/rook-ceph/ceph.rook.io/cephobjectstores/s3.yaml",
    ] {
        let mut tree = base("healthy-classic-podnet");
        tree.write(damaged, b"{".to_vec());
        let answer = ask(&[store], Some(tree));
        assert_eq!((answer.may(), against(&answer)), (May::Unknown, Vec::new()), "{damaged}: {answer:?}");
    }
}
