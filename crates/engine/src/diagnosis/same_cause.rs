//! Root causes with the same explanation: the worst represents it, and the others go below. Two monitor stores damaged on
//! two nodes are still two faults.

use std::collections::BTreeSet;

use super::Placed;
use super::explain::Analyses;
use crate::check::{Finding, Source};
use crate::reading::{Candidate, has_cure};
use crate::say;

/// Findings are linked and explained, and what is alike is one finding already.
pub(super) fn join(findings: &mut [Placed], analyses: &Analyses) {
    let roots = findings.iter().enumerate().filter(|(_, placed)| placed.is_root());
    let mut found: Vec<(usize, &Candidate)> =
        roots.filter_map(|(at, placed)| Some((at, analyses.get(&placed.id)?.best()))).collect();
    found.sort_by_key(|(at, _)| (std::cmp::Reverse(findings[*at].finding.severity), findings[*at].rank_in_tree(), *at));
    let mut first: Vec<(usize, &Candidate)> = Vec::new();
    for (at, cause) in found {
        let is_one = |of: usize| {
            let (it, other) = (&findings[at], &findings[of]);
            let (here, there) = (nodes_read(&it.finding), nodes_read(&other.finding));
            let is_of_other_nodes = !here.is_empty() && !there.is_empty() && here.is_disjoint(&there);
            let is_elsewhere =
                it.check == other.check && (is_of_other_nodes || it.finding.at.is_disjoint(&other.finding.at));
            !is_elsewhere && it.finding.remedy.summary == other.finding.remedy.summary
        };
        let is_same = |(of, other): &&(usize, &Candidate)| {
            (cause.has_cause_of(other) && is_one(*of)) || has_same_fix(&findings[at], &findings[*of])
        };
        match first.iter().find(is_same) {
            Some(&(of, _)) => {
                findings[at].causes.push((of, say!("it has the same cause")));
                findings[of].consequences.push(at);
            }
            None => first.push((at, cause)),
        }
    }
}

/// Whether one check reports the same about two objects in the same place, and the same commands fix both.
fn has_same_fix(one: &Placed, other: &Placed) -> bool {
    let (is_of_one_check, one, other) = (one.check == other.check, &one.finding, &other.finding);
    is_of_one_check
        && (one.summary.template, &one.at) == (other.summary.template, &other.at)
        && (&one.remedy.summary, &one.remedy.commands) == (&other.remedy.summary, &other.remedy.commands)
        && has_cure(&one.remedy)
        && one.remedy.commands.iter().all(|it| !it.contains(" edit ") && !it.contains('<'))
}

/// The nodes whose state is evidence: such a cause has to be fixed on each.
fn nodes_read(finding: &Finding) -> BTreeSet<&str> {
    let nodes = finding.evidence.iter().filter_map(|it| match it.source() {
        Source::Object { kind: "Node", name, .. } => Some(name),
        _ => None,
    });
    nodes.collect()
}
