//! Which finding a person should act on first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::Placed;
use crate::check::{Area, Confidence, Severity};
use crate::checks::node::pasted_error;
use crate::checks::opr::do_not_reconcile_left::is_cleanup_policy;
use crate::facts::kinds;
use crate::impact::Impact;
use crate::knowledge::{self, Message};
use crate::state::State::*;

/// What users lose, from the most to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Loss {
    /// The I/O of a pool, a filesystem or an object store is blocked.
    Outage,
    /// A volume or a bucket cannot be used or created.
    Unavailable,
    /// One more failure loses data or service.
    AtRisk,
    Degraded,
    Housekeeping,
}

fn loss(placed: &Placed, impact: Option<&Impact>) -> Loss {
    let Placed { check, finding, .. } = placed;
    // Not the deletion of a PV, a snapshot, or a log line about a bucket that works.
    let is_request = check.area != Area::Opr
        && finding.objects.first().is_some_and(|it| [kinds::CLAIM.kind, kinds::BUCKET_CLAIM.kind].contains(&&*it.kind));
    match (placed.state(), finding.severity) {
        _ if impact.is_some_and(|it| it.is_blocked_by(placed)) => Loss::Outage,
        (_, Severity::Info) | (Rights, _) => Loss::Housekeeping,
        (Advised | Clean | Replicas | MonStore | Deletion | Definitions, Severity::Critical) => Loss::AtRisk,
        (_, Severity::Critical) | (Bucket, _) => Loss::Unavailable,
        (Bound, _) if is_request => Loss::Unavailable,
        _ if check.is_risk => Loss::Housekeeping,
        (
            Replicas | InQuorum | MonRuns | MonStore | OsdRuns | OsdHeard | Space | PoolSpace | NodeUp | NodeRoom
            | Schedulable | Mds,
            _,
        ) => Loss::AtRisk,
        (Advised, _) => Loss::Housekeeping,
        _ => Loss::Degraded,
    }
}

/// Root causes, by what users lose through them and their consequences. Among equals: the more severe, what holds more others back,
/// the higher confidence, a fault before what only shows one, then area by area from the ground up.
pub(super) fn rank(findings: &mut [Placed], impact: Option<&Impact>) -> Vec<usize> {
    let roots: Vec<usize> = (0..findings.len()).filter(|&at| findings[at].is_root()).collect();
    let below: Vec<BTreeSet<usize>> = roots.iter().map(|&root| below(findings, root)).collect();
    // An outage that a critical root cause explains does not lift a warning that shares in it.
    let is_critical = |at: usize| findings[at].finding.severity == Severity::Critical;
    let explained = roots.iter().zip(&below).filter(|(at, _)| is_critical(**at)).flat_map(|(_, below)| below);
    let explained: BTreeSet<usize> = explained.copied().filter(|at| is_critical(*at)).collect();
    let rank = |at, below| {
        if is_critical(at) {
            rank_of(findings, at, below, impact)
        } else {
            rank_of(findings, at, &(below - &explained), impact)
        }
    };
    let mut ranked: Vec<_> = roots.iter().zip(&below).map(|(&at, below)| (rank(at, below), at)).collect();
    ranked.sort();
    // In a paste, a symptom without a cause must not hide an error that is known, unless it is an outage elsewhere.
    let finding = |at: usize| &findings[at].finding;
    let is = |at: usize, so: fn(&Message) -> bool| {
        let reason = finding(at).explanation.reason.as_ref();
        reason.is_some_and(|reason| knowledge::all().messages().any(|it| so(it) && it.id == reason.id))
    };
    let explains_more = |at: usize, first: usize| {
        let is_related = !finding(at).at.is_disjoint(&finding(first).at);
        findings[at].check == &pasted_error::CHECK
            && finding(at).explanation.confidence > Confidence::Low
            && (finding(first).explanation.confidence == Confidence::Low
                || (is(first, |it| it.follows) && is(at, |it| it.lasts)))
            && (is_related || !is_critical(first))
    };
    if let Some(known) = ranked.iter().position(|(_, at)| explains_more(*at, ranked[0].1)) {
        ranked[..=known].rotate_right(1);
    }
    raise(findings, &roots, &below);
    ranked.into_iter().map(|(_, at)| at).collect()
}

fn rank_of(findings: &[Placed], at: usize, below: &BTreeSet<usize>, impact: Option<&Impact>) -> impl Ord + use<> {
    let placed = &findings[at];
    let worst = below.iter().chain([&at]).map(|&at| findings[at].finding.severity).max();
    // An outage whose cause is not known may follow from another root cause.
    let impact = impact.filter(|_| placed.finding.explanation.confidence == Confidence::High);
    (
        !is_cleanup_policy(placed.check, &placed.finding),
        below.iter().chain([&at]).map(|&at| loss(&findings[at], impact)).min(),
        Reverse(worst),
        // That something cannot be seen, for no known reason or for lack of a permission, says less than a fault that was seen.
        placed.check.about_sight
            && (placed.finding.explanation.confidence == Confidence::Low || placed.state() == Rights),
        Reverse(below.len()),
        Reverse(placed.finding.explanation.confidence),
        placed.check.is_symptom,
        placed.check.area,
        placed.check.code,
        // Of two pods that fail alike, the one with an error of its own says more.
        !placed.finding.evidence.iter().any(|it| it.source().is_log()),
        placed.id.clone(),
    )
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
