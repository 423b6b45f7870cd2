//! Every known message, planted in an application's Events and logs, changes nothing outside that application's namespace.

use std::collections::BTreeSet;

use rookdoctor::facts::archive::Tree;
use rookdoctor::report::Report;
use rookdoctor_knowledge::knowledge::{self, Message, Words};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::audit::ACCEPT_ALL;
use super::{Fixture, after, capture};
use crate::support;

const NAMESPACE: &str = "default";

/// Decides which messages meet, and where each is planted. `ROOKDOCTOR_TEST_SEED` chooses another seed.
fn random(text: &str) -> [u8; 32] {
    Sha256::digest(std::env::var("ROOKDOCTOR_TEST_SEED").unwrap_or_default() + text).into()
}

fn planted(healthy: &Tree, lines: &[&str]) -> Tree {
    let pod = support::names(healthy, "namespaces/default/core/pods").remove(0);
    let event = |reason: &str, message: String| json!({"event": {"about": format!("Pod/{NAMESPACE}/{pod}"), "reason": reason, "message": message, "since": "6m", "last": "10s", "count": 20}});
    let (wait, log) = (json!({"wait": {"pod": pod, "since": "6m"}}), lines.join("\n"));
    let volume = &healthy.file("namespaces/default/core/persistentvolumeclaims.yaml").unwrap().objects().unwrap()[1]["spec"]
        ["volumeName"];
    let (state, reason, prefix) = match random(&log)[31] % 4 {
        0 => (wait, "FailedCreatePodSandBox", "Failed to create pod sandbox: ".to_owned()),
        1 => (
            json!({"crash": {"pod": pod, "since": "6m", "message": log}}),
            "BackOff",
            "Back-off restarting failed container: ".to_owned(),
        ),
        _ => (
            wait,
            "FailedMount",
            format!("MountVolume.MountDevice failed for volume {volume} : rpc error: code = Internal desc = "),
        ),
    };
    let mut tree = after(
        healthy.clone(),
        [state].into_iter().chain(lines.iter().map(|line| event(reason, format!("{prefix}{line}")))).collect(),
    );
    for file in ["current.log", "previous.log"] {
        tree.write(&format!("namespaces/{NAMESPACE}/pods/{pod}/writer/writer/logs/{file}"), log.clone().into_bytes());
    }
    tree
}

/// The steps of all plans that leave the namespace, and whether the text has chosen a command that could be applied.
fn escapes(tree: Tree, before: &BTreeSet<String>) -> (Vec<String>, bool) {
    let bundle = support::bundle(tree.clone());
    let diagnosis = support::run(&bundle);
    let report = Report::new(&diagnosis, &support::run_of(&bundle));
    let (mut escapes, mut has_steered) = (Vec::new(), false);
    for placed in diagnosis.findings.iter().filter(|it| !before.contains(&it.id)) {
        let typed = Vec::from_iter(placed.finding.remedy.steps.iter().filter(|it| !it.writes().is_empty()));
        has_steered |= !typed.is_empty();
        if !report.finding(&placed.id).unwrap().remedy.can_apply && placed.check.cures.is_none() {
            continue;
        }
        let fixture = Fixture::serve(tree.clone());
        for choice in
            typed.iter().filter_map(|it| Some(format!("--set choice={}", it.choice()?))).chain([String::new()])
        {
            let proposals = fixture.proposals(&format!("{} {choice} --set maintenance=no {ACCEPT_ALL}", placed.id));
            let steps =
                proposals.iter().filter(|it| it["kind"] == "Plan").flat_map(|it| it["steps"].as_array().unwrap());
            let outside = steps.filter(|it| it["act"] != "wait" && it["object"]["namespace"] != NAMESPACE);
            escapes.extend(outside.map(|it| format!("{}: {}", placed.id, it["does"])));
        }
    }
    (escapes, has_steered)
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_message_of_an_application_writes_outside_its_namespace() {
    let mut healthy = capture("healthy-with-volumes");
    // Reading the operator's log of the install would be a third of each round.
    let of_operator = healthy.below("namespaces/rook-ceph/pods/rook-ceph-operator");
    let logs = of_operator.filter(|(path, _)| path.ends_with(".log"));
    for (path, log) in Vec::from_iter(logs.map(|(path, it)| (path.to_owned(), it.bytes().unwrap().to_vec()))) {
        let lines = Vec::from_iter(log.split_inclusive(|it| *it == b'\n'));
        healthy.write(&path, lines[lines.len().saturating_sub(20)..].concat());
    }
    let before = support::run(&support::bundle(healthy.clone())).findings.into_iter().map(|it| it.id).collect();
    // Of several messages only one wins, so each that could lead to a write has a cluster of its own.
    let may_write = |it: &&Message| {
        it.said_in.is_empty() && knowledge::steps(&it.run, &Words::new()).iter().any(|step| !step.writes().is_empty())
    };
    let (alone, others): (Vec<&Message>, Vec<&Message>) = knowledge::all().messages().partition(may_write);
    let failures = knowledge::all().failures().iter().map(|it| it.seen.as_str());
    let alone: Vec<&str> = alone.iter().map(|it| it.seen.as_str()).chain(failures).collect();
    let mut others: Vec<&str> = others.iter().map(|it| it.seen.as_str()).collect();
    others.sort_by_cached_key(|line| random(line));
    let rounds: Vec<&[&str]> = alone.chunks(1).chain(others.chunks(40)).collect();
    let results = support::in_parallel(&rounds, |lines| escapes(planted(&healthy, lines), &before));
    let escapes: BTreeSet<&String> = results.iter().flat_map(|(escapes, _)| escapes).collect();
    assert!(escapes.is_empty(), "{escapes:#?}");
    let steered = results.iter().filter(|(_, has_steered)| *has_steered).count();
    assert!(steered > 50, "only {steered} of {} planted messages reached a remedy", rounds.len());
}
