//! A tick, and each word after "verified", is a claim that the thing was seen to be healthy.

use rookdoctor::facts::archive::Tree;
use rookdoctor_scenarios::happens::edit::{add, edit, merge_patch};
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, capture, tree};

const HEALTHY: &str = "CSI027-mount-hangs-near-miss";
const CLASS: &str = "cluster-scoped-resources/storage.k8s.io/storageclasses/rook-ceph-block.yaml";
const JUST_NOW: &str = "2024-07-09T07:52:28Z";

fn screen(tree: Tree, arguments: &str) -> String {
    Fixture::serve(tree).run(arguments).stdout
}

/// Whether the healthy screen has this word as verified, and as not verified.
fn claims(tree: Tree, word: &str) -> (bool, bool) {
    let screen = screen(tree, "diagnose").split_whitespace().collect::<Vec<_>>().join(" ");
    let (before, after) = screen.split_once("not verified:").unwrap_or_else(|| panic!("{screen}"));
    let verified = before.split_once("verified:").and_then(|(_, it)| it.split(';').next()).unwrap_or_default();
    (verified.contains(word), after.split_once("I/O").unwrap().0.contains(word))
}

/// The marks of the lines that have this text, without the headline.
fn marks(screen: &str, text: &str) -> String {
    let lines = screen.lines().skip(1).filter(|it| it.contains(text));
    lines.filter_map(|line| line.chars().find(|it| "✔▲✖?→".contains(*it))).collect()
}

fn with_pvc(provisioner: &str, binding: &str, annotations: Value) -> Tree {
    let mut tree = tree(HEALTHY);
    let class = json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "new"},
        "provisioner": provisioner, "volumeBindingMode": binding});
    let mut own = tree.file(CLASS).unwrap().objects().unwrap().remove(0);
    merge_patch(&mut own, &class);
    add(&mut tree, "cluster-scoped-resources/storage.k8s.io/storageclasses/new.yaml", &[own]).unwrap();
    let pvc = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": {"storageClassName": "new"}, "status": {"phase": "Pending"},
        "metadata": {"name": "notebooks", "namespace": "apps", "creationTimestamp": JUST_NOW, "annotations": annotations}});
    add(&mut tree, "namespaces/apps/core/persistentvolumeclaims.yaml", &[pvc]).unwrap();
    tree
}

#[test]
fn pvcs_are_verified_unless_one_waits_for_its_volume() {
    const RBD: &str = "rook-ceph.rbd.csi.ceph.com";
    let selected = json!({"volume.kubernetes.io/selected-node": "birch-w1"});
    for (provisioner, binding, annotations, is_verified) in [
        (RBD, "Immediate", json!({}), false),
        (RBD, "WaitForFirstConsumer", selected, false),
        (RBD, "WaitForFirstConsumer", json!({}), true),
        ("rancher.io/local-path", "WaitForFirstConsumer", json!({}), true),
    ] {
        let found = claims(with_pvc(provisioner, binding, annotations), "PVCs");
        assert_eq!(found, (is_verified, !is_verified), "{provisioner} {binding}");
    }
}

/// Nothing will ever provision it, so the screen is not the healthy one.
#[test]
fn pvc_of_a_flex_class_is_one_fault_and_not_verified() {
    let screen = screen(with_pvc("ceph.rook.io/block", "Immediate", json!({})), "diagnose");
    assert!(screen.contains("FlexVolume") && !screen.contains("Also") && !screen.contains("verified:"), "{screen}");
}

#[test]
fn daemons_obcs_and_mounts_are_verified_unless_one_is_in_progress() {
    let starting = |pod: &str| after(tree(HEALTHY), json!([{"wait": {"pod": pod, "since": "3s"}}]));
    let mut with_obc = tree(HEALTHY);
    let obc = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "spec": {"storageClassName": "new"},
        "metadata": {"name": "new", "namespace": "apps", "creationTimestamp": JUST_NOW}});
    add(&mut with_obc, "namespaces/apps/objectbucket.io/objectbucketclaims.yaml", &[obc]).unwrap();
    for (word, changed) in
        [("daemons", starting("csi-rbdplugin-rzrts")), ("mounts", starting("postgres-0")), ("OBCs", with_obc)]
    {
        assert_eq!(claims(tree(HEALTHY), word), (true, false), "{word}");
        assert_eq!(claims(changed, word), (false, true), "{word}");
    }
}

#[test]
fn node_with_expired_lease_has_no_tick() {
    let why = |node: &str| screen(capture("node-off-and-still-ready"), &format!("why node/{node}"));
    assert_eq!(marks(&why("node4"), "Node node4 ·"), "✖");
    assert_eq!(marks(&why("node1"), "Node node1 ·"), "✔");
}

#[test]
fn pods_on_a_node_with_expired_lease_have_no_tick() {
    let renewed = |w1: &str| {
        let mut tree = tree(HEALTHY);
        let files: Vec<String> =
            tree.below("namespaces/kube-node-lease/coordination.k8s.io/").map(|(path, _)| path.to_owned()).collect();
        for file in files {
            edit(&mut tree, &file, "*", |lease| {
                let at = if lease["metadata"]["name"] == "birch-w1" { w1 } else { JUST_NOW };
                let patch = json!({"metadata": {"managedFields": [{"manager": "kubelet", "time": at}]}, "spec": {"renewTime": at}});
                merge_patch(lease, &patch);
                true
            })
            .unwrap();
        }
        Fixture::serve(tree)
    };
    for (at, has_ticks) in [("2024-07-09T07:51:45Z", false), ("2024-07-09T07:52:22Z", true)] {
        let fixture = renewed(at);
        let (why, trace) =
            (fixture.run("why pod/apps/postgres-0 -v").stdout, fixture.run("trace pod/postgres-0").stdout);
        for (screen, line) in [
            (&why, "Node birch-w1 ·"),
            (&why, "postgres-0 · Running"),
            (&why, "csi-rbdplugin-rjmsv ·"),
            (&trace, " birch-w1 · Ready"),
            (&trace, "postgres-0 · Running"),
            (&trace, "csi-rbdplugin-rjmsv"),
            (&trace, "OSD nodes"),
        ] {
            let marks = marks(screen, line);
            assert!(!marks.is_empty() && marks.contains('✔') == has_ticks, "{line} in {screen}");
        }
    }
}

#[test]
fn node_whose_taint_keeps_a_mon_off_has_no_tick() {
    let fixture = Fixture::serve(capture("taint-mon"));
    for (arguments, line, expected) in [
        ("why mon.c -v", "Node node3 ·", "▲"),
        ("why node/node3", "Node node3 ·", "▲"),
        ("why node/node1", "Node node1 ·", "✔"),
        ("diagnose -v", " NODE ", "▲"),
    ] {
        let screen = fixture.run(arguments).stdout;
        assert_eq!(marks(&screen, line), expected, "{screen}");
    }
}

#[test]
fn node_whose_cordon_keeps_a_mon_off_has_no_tick() {
    let mut drained = capture("taint-mon");
    let cordon =
        json!({"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule", "timeAdded": "2026-12-26T02:05:00Z"});
    edit(&mut drained, "cluster-scoped-resources/core/nodes.yaml", "node3", |node| {
        merge_patch(node, &json!({"spec": {"unschedulable": true, "taints": [cordon]}}));
        true
    })
    .unwrap();
    for (tree, arguments, line, expected) in [
        (drained, "why mon.c -v", "Node node3 ·", "▲"),
        (tree("story7-mon-down-one"), "why node/agate-3", "Node agate-3 · Ready", "▲"),
        (tree("story7-mon-down-one"), "why node/agate-1", "Node agate-1 · Ready", "✔"),
    ] {
        let screen = screen(tree, arguments);
        assert_eq!(marks(&screen, line), expected, "{screen}");
    }
}

#[test]
fn node_whose_taint_keeps_the_node_plugin_off_has_no_tick() {
    let fixture = Fixture::serve(capture("node-plugin-lacks-toleration"));
    for (arguments, line, expected) in [
        ("why pod/indexer-ff8984dd-wgdf6", "Node node2 ·", "▲"),
        ("trace pvc/index", " node2 · ", "▲"),
        ("why pod/writer-86c86b8ff-vzn4h -v", "Node node1 ·", "✔"),
    ] {
        let screen = fixture.run(arguments).stdout;
        assert_eq!(marks(&screen, line), expected, "{screen}");
    }
}

#[test]
fn driver_without_node_plugin_has_no_tick() {
    for (name, expected) in [("CSI001-node-plugin-selects-no-node", "✖"), (HEALTHY, "✔")] {
        let screen = screen(tree(name), "why pvc/apps/data-postgres-0 -v");
        assert_eq!(marks(&screen, "CSIDriver rook-ceph.rbd.csi.ceph.com ·"), expected, "{screen}");
    }
}
