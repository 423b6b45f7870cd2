//! No step moves data unless it fits, whichever check, fact or plan it comes from.

use std::sync::LazyLock;

use regex::Regex;
use rookdoctor::diagnosis::Diagnosis;
use rookdoctor::facts::archive::Tree;
use rookdoctor::shell::Command;
use rookdoctor_knowledge::knowledge::{self, Words};
use rookdoctor_scenarios::happens::edit::add;
use serde_json::{Map, json};

use crate::fixes::{Fixture, after, capture, tree};
use crate::scenarios::{CAPTURED, DIAGNOSES};
use crate::support;

const REFUSED: &str = "not now, as the data does not fit";

/// Judged by its text, without the code that derives the movements.
fn moves_data(step: &Command) -> bool {
    static MOVES: LazyLock<Regex> = LazyLock::new(|| {
        let of_osd = r"out|in|reweight\S*|purge|destroy|pool set \S+ (size|crush_rule)";
        let of_crush = r"crush (reweight\S*|rm|remove|move|tunables|\w+-device-class)";
        Regex::new(&format!(r"ceph osd ({of_osd}|{of_crush}) |rook purge-osd|osd\.rook\.io/replace=")).unwrap()
    });
    !step.only_reads() && MOVES.is_match(&step.text)
}

fn moving(diagnosis: &Diagnosis) -> impl Iterator<Item = &Command> {
    diagnosis.findings.iter().flat_map(|it| &it.finding.remedy.steps).filter(|it| moves_data(it))
}

/// The same cluster, with every OSD at 84 %: any data that an OSD gets is too much.
fn nearly_full(tree: Tree) -> Option<Tree> {
    let (_, file) = tree.below("ceph/").find(|(path, _)| path.ends_with("/ceph_osd_df_--format_json-pretty"))?;
    let usage: serde_json::Value = serde_json::from_slice(&file.bytes().ok()?).ok()?;
    let set =
        Map::from_iter((0..usage["nodes"].as_array()?.len()).map(|at| (format!("/nodes/{at}/utilization"), 84.into())));
    Some(after(tree.clone(), json!([{"answer": {"to": "osd df", "set": set}}])))
}

fn without_ceph_maps(tree: &Tree) -> Tree {
    let maps = tree.below("ceph/").map(|(path, _)| path.to_owned()).filter(|it| it.contains("crush_rule_dump"));
    tree.overlay(&Tree::default(), &Vec::from_iter(maps)).unwrap()
}

#[test]
fn every_fact_that_moves_data_declares_it() {
    let mut count = 0;
    for run in knowledge::all().runs() {
        let words: Words = run.iter().flat_map(|it| &it.names).map(|name| (name.clone(), "1".into())).collect();
        for step in knowledge::steps(run, &words).iter().filter(|it| moves_data(it)) {
            assert!(!step.movements().is_empty(), "{}", step.text);
            count += 1;
        }
    }
    assert!(count > 20, "{count}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_finding_moves_data_unless_it_fits() {
    let scenarios = DIAGNOSES.iter().map(|(name, it)| (*name, *it, tree as fn(&str) -> Tree));
    let all = scenarios.chain(CAPTURED.iter().map(|(name, it)| (name.as_str(), it, capture as fn(&str) -> Tree)));
    let all = Vec::from_iter(all.filter(|(_, it, _)| moving(it).next().is_some()));
    for (name, diagnosis, _) in &all {
        moving(diagnosis).for_each(|step| assert!(!step.movements().is_empty(), "{name}: {}", step.text));
    }
    let refused = support::in_parallel(&support::one_in(5, 0, all), |(name, _, open)| {
        let (tree, run) = (open(name), |tree: Tree| support::run(&support::bundle(tree)));
        // Fewer replicas need no space.
        for step in moving(&run(without_ceph_maps(&tree))).filter(|it| !it.text.contains(" size ")) {
            let line = step.line();
            assert!(!step.is_runnable() && line.contains("if the data fits"), "{name}: {line}");
        }
        let Some(full) = nearly_full(tree).map(run) else { return 0 };
        let drains = |step: &&Command| {
            let osd =
                step.text.split_once("osd out osd.").and_then(|(_, it)| it.split(' ').next()?.parse::<u32>().ok());
            // The other OSD of its host takes the data, if that is up.
            let is_down = |id: u32| {
                full.findings
                    .iter()
                    .any(|it| it.finding.at.iter().any(|it| it.as_daemon("osd") == Some(&id.to_string())))
            };
            let base = support::Scenario::all().iter().find(|it| it.name == *name).map(|it| it.base.as_str());
            let is_in = |id: u32| {
                full.facts().osd_tree().is_ok_and(|it| it.osds().any(|it| it.id == i64::from(id) && it.reweight > 0.0))
            };
            base == Some("healthy-classic-podnet") && osd.is_some_and(|id| is_in(id) && !is_down((id + 3) % 6))
        };
        for step in moving(&full).filter(drains) {
            assert!(step.line().contains(REFUSED), "{name}: {}", step.line());
        }
        let refused = moving(&full).filter(|it| it.line().contains(REFUSED));
        refused.inspect(|it| assert!(!it.is_runnable() && !it.may_be_planned(), "{name}: {}", it.text)).count()
    });
    assert!(!support::IS_NIGHTLY || refused.iter().sum::<usize>() > 15, "{refused:?}");
}

#[test]
fn small_full_osd_needs_capacity_and_gets_no_reweight() {
    let diagnosis = support::run(&support::bundle(capture("small-osd-full")));
    let found = &diagnosis.findings.iter().find(|it| it.check.code == "OSD008").unwrap().finding;
    let remedy = found.remedy.summary.english();
    assert!(
        remedy.starts_with("add capacity to host ") && remedy.contains("no weight or balancer can move"),
        "{remedy}"
    );
    assert!(found.remedy.commands().concat().contains("set-full-ratio"), "{:?}", found.remedy.commands());
    assert_eq!(moving(&diagnosis).count(), 0);
}

#[test]
fn fix_plans_a_reweight_only_if_it_is_known_to_fit() {
    let kind = |tree| {
        Fixture::serve(tree).run("fix OSD018 --set choice=osd-crush-reweight --dry-run -o json").json()["kind"].clone()
    };
    let tree = tree("OSD018-weight-of-zero");
    assert_ne!(kind(without_ceph_maps(&tree)), "Plan");
    assert_eq!(kind(tree), "Plan");
}

#[test]
fn class_of_a_second_cluster_keeps_its_cluster_id() {
    let mut tree = tree("CSI008-class-of-an-unknown-cluster");
    let second = json!({"apiVersion": "ceph.rook.io/v1", "kind": "CephCluster", "spec": {"external": {"enable": true}},
        "metadata": {"name": "storage", "namespace": "storage"}, "status": {"phase": "Connected"}});
    add(&mut tree, "namespaces/storage/ceph.rook.io/cephclusters.yaml", &[second]).unwrap();
    let ran = Fixture::serve(tree).run("-n rook-ceph -v --only CSI008");
    assert!(ran.says("is of the CephCluster in storage") && !ran.says("kubectl replace"), "{ran:?}");
}
