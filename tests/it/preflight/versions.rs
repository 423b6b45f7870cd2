//! A version bump in the files, or in `--to`, is judged against the cluster that runs.

use rookdoctor::facts::archive::Tree;
use rookdoctor::preflight::{Answer, May};
use serde_json::{Value, json};

use super::{ask, upgrade};
use crate::fixes::tree;
use crate::rollback::edited;

/// Rook 1.19.4, Ceph 19.2.3, Kubernetes 1.33.
const BASE: &str = "healthy-csi-operator";
const CLUSTERS: &str = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";

fn release(chart: &str, version: &str, values: Value) -> String {
    json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": chart, "namespace": "rook-ceph"},
        "spec": {"interval": "1h", "values": values,
            "chart": {"spec": {"chart": chart, "version": version, "sourceRef": {"kind": "HelmRepository", "name": "rook"}}}}})
    .to_string()
}

/// The base with this operator, Ceph, and kernel on one node.
fn cluster(rook: &str, ceph: &str, kernel: &str) -> Tree {
    let tree = edited(tree(BASE), "namespaces/rook-ceph/apps/deployments.yaml", "rook-ceph-operator", |it| {
        it["spec"]["template"]["spec"]["containers"][0]["image"] = format!("docker.io/rook/ceph:v{rook}").into();
    });
    let tree = edited(tree, CLUSTERS, "rook-ceph", |it| {
        it["spec"]["cephVersion"]["image"] = format!("mirror.example.org/ceph:v{ceph}").into();
        it["spec"]["network"]["connections"] = json!({});
        it["status"]["version"]["version"] = ceph.into();
        it["status"]["ceph"]["versions"]["overall"] = json!({format!("ceph version {ceph}"): 13});
        it["status"]["cephx"] =
            json!({"osd": {"keyGeneration": 1}, "csi": {"keyGeneration": 1, "keyCephVersion": "19.2.3-0"}});
    });
    let nodes = Vec::from_iter(tree.below("cluster-scoped-resources/core/nodes").map(|(path, _)| path.to_owned()));
    nodes.iter().fold(tree, |tree, path| {
        edited(tree, path, "*", |it| it["status"]["nodeInfo"]["kernelVersion"] = kernel.into())
    })
}

fn text(answer: &Answer) -> String {
    let all = answer.reasons.iter().map(|it| &it.summary).chain(&answer.blind).chain(&answer.notes);
    all.map(|it| it.english() + "\n").collect()
}

#[track_caller]
fn assert_says(answer: &Answer, words: &str, expected: bool) {
    assert_eq!(text(answer).contains(words), expected, "{}", text(answer));
}

#[test]
fn default_image_must_not_start_a_major_upgrade() {
    const WORDS: &str = "without cephImage.tag, this chart installs Ceph 20";
    let chart = |values| release("rook-ceph-cluster", "v1.20.6", values);
    let on = |ceph, values| ask(&[&chart(values)], Some(cluster("1.20.6", ceph, "6.8.0")));
    let unpinned = on("19.2.3", json!({}));
    assert_says(&unpinned, WORDS, true);
    assert_eq!(unpinned.may(), May::No);
    assert_says(&on("19.2.3", json!({"cephImage": {"tag": "v19.2.7"}})), "major upgrade", false);
    assert_says(&on("20.2.2", json!({})), WORDS, false);
    assert_says(&on("20.2.5", json!({})), "cannot be downgraded", true);
    assert_says(&on("19.2.6", json!({"cephImage": {"tag": "v20.2.2"}})), "cannot read the aes256k keys", true);
    assert_says(&on("20.2.2", json!({"cephImage": {"tag": "v19"}})), "cannot be downgraded", true);
    assert_says(&ask(&[&chart(json!({}))], None), WORDS, true);
    let range = release("rook-ceph-cluster", "1.20.x", json!({}));
    assert_says(&ask(&[&range], Some(cluster("1.20.6", "19.2.3", "6.8.0"))), WORDS, true);
}

#[test]
fn operator_skips_no_version() {
    for (from, to, words, may) in [
        ("1.19.4", "v1.19.10", "", May::Yes),
        ("1.19.4", "v1.20.6", "latest version of 1.19", May::No),
        ("1.19.10", "v1.20.6", "ceph-csi-drivers is not among the files", May::Unknown),
        ("1.19.10", "1.21.3", "latest version of 1.20", May::No),
        ("1.20.6", "1.21.3", "requires msgr2", May::Yes),
        ("1.20.6", "v1.19.10", "cannot be downgraded", May::No),
        ("1.21.3", "1.22.0", "unknown to this tool", May::Unknown),
    ] {
        let answer = ask(&[&release("rook-ceph", to, json!({}))], Some(cluster(from, "19.2.3", "6.8.0")));
        assert_says(&answer, words, true);
        assert_eq!(answer.may(), may, "{from} {to}: {}", text(&answer));
    }
}

#[test]
fn keys_are_rotated_only_for_those_who_can_read_them() {
    let rotated = |generation: u32, key_type: Option<&str>| {
        let mut keys = json!({"keyRotationPolicy": "KeyGeneration", "keyGeneration": generation});
        json_patch::merge(&mut keys, &json!({"keyType": key_type}));
        keys
    };
    for (running, kernel, cephx, words, expected) in [
        ("20.2.3", "7.0.0", json!({"daemon": rotated(2, None)}), "Upgrade Ceph first", true),
        ("20.2.3", "7.0.0", json!({"daemon": rotated(1, None)}), "Upgrade Ceph first", false),
        ("20.2.4", "7.0.0", json!({"daemon": rotated(2, None)}), "Upgrade Ceph first", false),
        ("20.2.4", "6.12.0", json!({"csi": rotated(2, Some("aes256k"))}), "6.12.0", true),
        ("20.2.4", "7.0.0", json!({"csi": rotated(2, Some("aes256k"))}), "older than 3.17.1", true),
        ("20.2.4", "6.12.0", json!({"csi": rotated(2, None)}), "no longer mount", false),
        ("20.2.4", "7.0.0", json!({"allowedCiphers": ["aes256k"]}), "rotate them first", true),
        ("20.2.4", "7.0.0", json!({"allowedCiphers": ["aes", "aes256k"]}), "rotate them first", false),
    ] {
        let values = json!({"cephImage": {"tag": "v20.2.5"}, "cephClusterSpec": {"security": {"cephx": cephx}}});
        let answer = ask(&[&release("rook-ceph-cluster", "v1.20.6", values)], Some(cluster("1.20.6", running, kernel)));
        assert_says(&answer, words, expected);
    }
}

#[test]
fn rotation_is_stopped_also_with_the_default_image_of_a_later_chart() {
    let daemon = json!({"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2});
    let chart = release(
        "rook-ceph-cluster",
        "v1.20.8",
        json!({"cephClusterSpec": {"security": {"cephx": {"daemon": daemon}}}}),
    );
    assert_says(&ask(&[&chart], Some(cluster("1.20.8", "20.2.2", "7.0.0"))), "Upgrade Ceph first", true);
}

#[test]
fn ceph_with_the_new_key_type_needs_a_rook_that_knows_it() {
    for (rook, to, expected) in
        [("1.20.4", "ceph=20.2.4", true), ("1.20.4", "ceph=20.2.3", false), ("1.20.6", "ceph=20.2.4", false)]
    {
        assert_says(&upgrade(cluster(rook, "20.2.2", "6.8.0"), &[to]), "cannot rotate them", expected);
    }
}

#[test]
fn versions_of_several_clusters_are_not_judged_as_one() {
    let [one, other] = ["v1.19.10", "1.21.3"].map(|it| release("rook-ceph", it, json!({})));
    assert_eq!(ask(&[&one, &other], Some(cluster("1.19.4", "19.2.3", "6.8.0"))).may(), May::Unknown);
}

#[test]
fn msgr2_by_default_needs_a_newer_kernel() {
    for (kernel, expected) in [("5.4.0-150-generic", true), ("5.15.0", false), ("4.18.0-553.el8_10", false)] {
        let answer = upgrade(cluster("1.20.6", "19.2.3", kernel), &["rook=1.21"]);
        assert_says(&answer, "too old for msgr2", expected);
    }
    for (spec, expected) in [(json!({}), true), (json!({"network": {"connections": {"requireMsgr2": false}}}), false)] {
        let chart =
            release("rook-ceph-cluster", "1.21.3", json!({"cephImage": {"tag": "v19.2.3"}, "cephClusterSpec": spec}));
        assert_says(&ask(&[&chart], Some(cluster("1.21.3", "19.2.3", "5.4.0"))), "older than 5.11", expected);
    }
}

#[test]
fn unknown_upgrade_has_no_commands() {
    let commands = |rook, to| {
        let answer = upgrade(cluster(rook, "19.2.3", "6.8.0"), &[to]);
        answer.before.iter().flat_map(|it| &it.commands).cloned().collect::<String>()
    };
    assert!(commands("1.20.6", "ceph=20.2.5").contains("mirror.example.org/ceph:v20.2.5"));
    for (rook, to) in
        [("1.20.99", "rook=1.20"), ("1.21.3", "rook=1.22.0"), ("1.22.0", "ceph=20.2.5"), ("1.21.3", "ceph=21.2.0")]
    {
        assert_eq!(commands(rook, to), "", "{rook} {to}");
    }
}

#[test]
fn cluster_that_is_newer_than_the_tool_is_told_so() {
    for (rook, ceph, expected) in [("1.22.0", "20.2.5", true), ("1.21.9", "21.2.0", true), ("1.21.9", "20.2.9", false)]
    {
        let diagnosis = crate::support::run(&crate::support::bundle(cluster(rook, ceph, "6.8.0")));
        let lines =
            diagnosis.findings.iter().filter(|it| it.finding.summary.english().contains("newer than this tool"));
        assert_eq!(lines.count(), usize::from(expected), "{rook} {ceph}");
    }
}
