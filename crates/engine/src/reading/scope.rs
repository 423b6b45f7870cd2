//! The test "scope": a cause must explain who is affected, and who is not.

use std::collections::{BTreeMap, BTreeSet};

use super::candidate::{Candidate, Cause};
use super::ranges;
use super::{Analysis, Found};
use crate::check::{Finding, Place, RuledOut, Text};
use crate::cluster::rook::daemons::daemon_of;
use crate::facts::Facts;
use crate::knowledge::{Scope, Words};
use crate::lang::listed;
use crate::say;

/// Disks on this many nodes do not fail at the same time.
const MANY: usize = 3;

/// Rules out the candidates whose fact blames one disk for an error that occurs on many nodes.
pub(super) fn test_disks(facts: &Facts<'_>, findings: &[Found], analyses: &mut [Analysis]) {
    let mut nodes: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for ((_, finding), analysis) in findings.iter().zip(&*analyses) {
        for id in analysis.others.iter().filter_map(blames_disk) {
            nodes.entry(id).or_default().extend(finding.at.iter().filter_map(Place::as_node));
        }
    }
    let count = |candidate: &Candidate| blames_disk(candidate).and_then(|id| nodes.get(id)).map_or(0, BTreeSet::len);
    for ((_, finding), analysis) in findings.iter().zip(analyses) {
        let misfits: Vec<Candidate> = analysis.others.extract_if(.., |candidate| count(candidate) >= MANY).collect();
        for misfit in misfits {
            let because = say!("the same error occurs on {} nodes", count(&misfit));
            let ruled_out = misfit.describe(facts, finding).map(|(cause, _)| RuledOut { cause, because });
            analysis.rule_out(ruled_out);
        }
    }
}

/// The id of its fact, if that blames one disk.
fn blames_disk(candidate: &Candidate) -> Option<&'static str> {
    let Cause::Message { meaning, .. } = &candidate.cause else { return None };
    (meaning.message.scope == Some(Scope::Disk)).then_some(meaning.message.id.as_str())
}

/// That daemons of the same kind are Ready on other nodes, if the finding is about one node.
pub(super) fn works_elsewhere(facts: &Facts<'_>, finding: &Finding, words: &Words) -> Option<Text> {
    // The others may still run with the range from before a change.
    if words.get("range").is_some_and(|it| ranges::is_in_use(facts, it) == Some(false)) {
        return None;
    }
    let [node] = finding.at.iter().filter_map(Place::as_node).collect::<Vec<_>>()[..] else { return None };
    let kind = finding.at.iter().find_map(kind_of)?;
    let peers = facts.pods_at_hand().into_iter().filter(|row| row.node != node && row.is_well());
    let peers = peers.filter(|row| daemon_of(row).is_some_and(|daemon| kind_of(&daemon) == Some(kind)));
    let others: BTreeSet<&str> = peers.map(|row| row.node.as_str()).collect();
    (!others.is_empty()).then(|| say!("the same setting works on {}", listed(others.into_iter().take(MANY))))
}

fn kind_of(place: &Place) -> Option<&str> {
    if let Place::Daemon(name) = place { name.split('.').next() } else { None }
}
