//! Which finding a person should act on first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::Placed;
use crate::check::{Confidence, Finding, Severity};
use crate::facts::kinds;

/// Root causes: the worst by themselves or by what follows from them; of those what holds more others back, what hurts
/// before a risk, the higher confidence, what followed a change, the cause for which a PVC or OBC waits, a fault before
/// what only shows one, then area by area from the ground up.
pub(super) fn rank(findings: &mut [Placed]) -> Vec<usize> {
    let roots: Vec<usize> = (0..findings.len()).filter(|&at| findings[at].is_root()).collect();
    let below: Vec<BTreeSet<usize>> = roots.iter().map(|&root| below(findings, root)).collect();
    let mut ranked: Vec<_> = roots.iter().zip(&below).map(|(&at, below)| (rank_of(findings, at, below), at)).collect();
    ranked.sort();
    raise(findings, &roots, &below);
    ranked.into_iter().map(|(_, at)| at).collect()
}

fn rank_of(findings: &[Placed], at: usize, below: &BTreeSet<usize>) -> impl Ord + use<> {
    let placed = &findings[at];
    let worst = below.iter().chain([&at]).map(|&at| findings[at].finding.severity).max();
    (
        Reverse(worst),
        // That something cannot be seen, for no known reason, says less than any fault that was seen.
        placed.check.about_sight && placed.finding.explanation.confidence == Confidence::Low,
        Reverse(below.len()),
        placed.check.is_risk && placed.finding.severity < Severity::Critical,
        Reverse(placed.finding.explanation.confidence),
        placed.finding.explanation.recent_changes.is_empty(),
        !explains_application(&placed.finding),
        placed.check.is_symptom,
        placed.check.area,
        placed.check.code,
        placed.id.clone(),
    )
}

fn explains_application(finding: &Finding) -> bool {
    let is_request = |kind: &str| [kinds::CLAIM.kind, kinds::BUCKET_CLAIM.kind].contains(&kind);
    finding.explanation.confidence > Confidence::Low && finding.objects.first().is_some_and(|it| is_request(&it.kind))
}

/// A root cause is as bad as what follows from it alone. That something cannot be seen is no damage.
fn raise(findings: &mut [Placed], roots: &[usize], below: &[BTreeSet<usize>]) {
    let mut causes = vec![0; findings.len()];
    below.iter().flatten().for_each(|&at| causes[at] += 1);
    for (&root, below) in roots.iter().zip(below) {
        let damage = below.iter().filter(|&&at| causes[at] == 1 && !findings[at].check.about_sight);
        let worst = damage.map(|&at| findings[at].finding.severity).max();
        findings[root].finding.severity = findings[root].finding.severity.max(worst.unwrap_or(Severity::Info));
    }
}

/// Everything that follows from a finding, each once.
pub(crate) fn below(findings: &[Placed], at: usize) -> BTreeSet<usize> {
    let mut seen = BTreeSet::new();
    let mut open = findings[at].consequences.clone();
    while let Some(next) = open.pop() {
        if seen.insert(next) {
            open.extend(&findings[next].consequences);
        }
    }
    seen
}
