//! `fix --repo`: it changes one place in a checkout, or nothing; and never the cluster.

mod ownership;

use std::fs;

use super::{Fixture, Ran, capture, heal};

const OF_HELM: &str = "NODE009-limit-of-helm";
const VALUES: &str =
    "cephClusterSpec:\n  # small nodes\n  resources:\n    mon:\n      limits: {memory: 256Mi} # enough?\n";

/// The run, and the files after it.
fn fix(fixture: &Fixture, arguments: &str, files: &[&str]) -> (Ran, Vec<String>) {
    let checkout = tempfile::tempdir().unwrap();
    let paths = Vec::from_iter((0..files.len()).map(|at| checkout.path().join(format!("{at}.yaml"))));
    paths.iter().zip(files).for_each(|(path, text)| fs::write(path, text).unwrap());
    let ran = fixture.run(&format!("fix {arguments} --repo {}", checkout.path().display()));
    assert_eq!(fixture.double.writes(), [""; 0]);
    (ran, paths.iter().map(|it| fs::read_to_string(it).unwrap()).collect())
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn values_are_edited_wherever_they_are() {
    let fixture = Fixture::of(OF_HELM);
    let indented: String = VALUES.lines().map(|it| format!("        {it}\n")).collect();
    for holder in [
        "rook-ceph-cluster:\n",
        "kind: Namespace\n---\nkind: HelmRelease\nspec:\n  chartRef: {name: rook-ceph-cluster}\n  values:\n",
        "kind: Application\nspec:\n  source:\n    helm:\n      values: |\n",
    ] {
        let (file, other) = (format!("{holder}{indented}"), "cephBlockPools: []\n");
        let (ran, after) = fix(&fixture, "NODE009 --yes --set accept=unattended", &[&file, other]);
        assert_eq!((ran.code, after), (Some(0), vec![file.replace("256Mi", "1024Mi"), other.into()]), "{ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn nothing_is_written_without_consent_or_one_matching_place() {
    let fixture = Fixture::of(OF_HELM);
    let [variable, fixed] = ["'${LIMIT}'", "1024Mi"].map(|it| VALUES.replace("256Mi", it));
    for (flags, files, status, says) in [
        ("", &[VALUES][..], 5, "add --yes"),
        ("--dry-run --yes", &[VALUES], 0, "{memory: 1024Mi} # enough?"),
        ("--yes", &[VALUES, VALUES], 5, "1.yaml:1"),
        ("--yes", &[&variable], 5, "is not what the cluster has"),
        ("--yes", &[&fixed], 0, "already has this change"),
        ("--yes", &["ceph: ["], 5, "no manifest or Helm values"),
    ] {
        let (ran, after) = fix(&fixture, &format!("NODE009 --set accept=unattended {flags}"), files);
        assert!(ran.code == Some(status) && ran.says(says) && after == files, "{says}: {ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn manifest_of_the_right_namespace_is_edited_once_the_hazard_is_accepted() {
    let fixture = Fixture::of("OPR018-misspelt-option");
    let cluster =
        "kind: CephCluster\nmetadata: {name: rook-ceph}\nspec:\n  cephConfig:\n    osd: {osd_max_backfils: '2'}\n";
    let files = [cluster, &cluster.replace("rook-ceph", "rook-ceph, namespace: other")];
    assert_eq!(fix(&fixture, "OPR018 --yes", &files).1, files);
    let (ran, after) = fix(&fixture, "OPR018 --yes --set accept=override-setting -o json", &files);
    assert_eq!(ran.json()["ended"], "written");
    assert_eq!(after, [&cluster.replace("fils", "fills"), files[1]]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn yes_does_not_override_a_guard() {
    let fixture = Fixture::changed(OF_HELM, |cluster| {
        for name in heal::names(cluster, "rook-ceph", "rook-ceph-operator-") {
            cluster.remove("rook-ceph", "pods", &name);
        }
    });
    let (ran, after) = fix(&fixture, "NODE009 --yes --set accept=unattended", &[VALUES]);
    assert!(ran.code == Some(5) && ran.says("a guard fails") && after == [VALUES], "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn rollback_on_the_lab_changes_only_the_tag() {
    let release = |tag| include_str!("../../lab/manifests/helm/rook-ceph-cluster.yaml").replace("CEPH_TAG", tag);
    let (ran, after) = fix(
        &Fixture::serve(capture("helm-rollback")),
        "IMG010 --yes --set accept=override-setting,unattended",
        &[&release("v20.2.3")],
    );
    assert_eq!(after, [release("v20.2.4")], "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn live_patch_of_a_managed_object_is_temporary() {
    let fixture = Fixture::changed("OPR018-misspelt-option", |cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| {
            it["metadata"]["labels"]["helm.toolkit.fluxcd.io/name"] = "ceph".into()
        });
    });
    let ran = fixture.run("fix OPR018 --yes --set accept=override-setting -o json");
    assert_eq!((ran.code, &ran.json()["temporary"]), (Some(0), &true.into()), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn correcting_a_name_does_not_bypass_the_allowlist() {
    let fixture = Fixture::changed("OPR018-misspelt-option", |cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| {
            it["spec"]["cephConfig"] = serde_json::json!({"global": {"auth_client_requird": "none"}})
        });
    });
    let before = fixture.changes_made();
    let ran = fixture.run("fix OPR018 --yes --set accept=override-setting");
    assert!(ran.code != Some(0) && ran.says("auth_client_required"), "{ran:?}");
    assert_eq!(fixture.changes_made(), before);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn added_affinity_is_removed_whole() {
    let terms = "{nodeSelectorTerms: [{matchExpressions: [{key: role, operator: In, values: [infra]}]}]}";
    let file = format!(
        "cephClusterSpec:\n  placement:\n    mgr:\n      nodeAffinity:\n        requiredDuringSchedulingIgnoredDuringExecution: {terms}\n"
    );
    let arguments = "NODE008 --yes --set accept=unconfirmed-cause,override-setting,logged-value,unattended";
    let (ran, after) = fix(&Fixture::serve(capture("helm-mgr-affinity")), arguments, &[&file]);
    assert_eq!(after, ["cephClusterSpec:\n  placement:\n    mgr: {}\n"], "{ran:?}");
}
