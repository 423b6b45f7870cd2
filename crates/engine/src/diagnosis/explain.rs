//! Explains the root causes. Findings are linked first: what follows from another finding needs no explanation of its own.

use std::collections::{BTreeMap, BTreeSet};

use super::{Outcome, Placed, Status};
use crate::changes;
use crate::check::{Confidence, Severity};
use crate::configuration::Comparison;
use crate::facts::Facts;
use crate::facts::kinds;
use crate::reading::{self, Analysis};
use crate::shell::Command;
use crate::state::State;
use crate::subject::of_finding::subjects;

/// The candidates of each finding, by its id.
pub(super) type Analyses = BTreeMap<String, Analysis>;

/// Writes the best candidate into each root cause.
pub(super) fn roots(
    facts: &Facts<'_>,
    findings: &mut [Placed],
    analyses: &mut Analyses,
    baseline: Option<&Comparison>,
) {
    let (mut changes, _) = changes::read(facts);
    changes.extend(baseline.map(|it| crate::configuration::baseline::changes(facts, it, &changes)).unwrap_or_default());
    for at in 0..findings.len() {
        let placed = &findings[at];
        let Some(mut analysis) = analyses.get(&placed.id).cloned() else { continue };
        if !placed.is_root() {
            let finding = &mut findings[at].finding;
            analysis.rate(finding);
            finding.evidence.extend(reading::errors::of_awaited(facts, finding).unwrap_or_default());
            continue;
        }
        let effects = placed.consequences.iter().map(|&effect| &findings[effect]);
        // A message explains only its own subject.
        let mut own = subjects(placed.state(), &placed.finding);
        own.retain(|it| it.kind().is_some_and(|it| ![kinds::CEPH_CLUSTER, kinds::NODE].contains(&it)));
        let effects = effects
            .filter(|it| it.causes.len() == 1 && subjects(it.state(), &it.finding).iter().any(|it| own.contains(it)));
        for effect in effects.filter_map(|effect| analyses.get(&effect.id)) {
            analysis.inherit(&placed.finding, effect);
        }
        let (state, onset) = (placed.state(), analysis.onset(facts, &placed.finding));
        let Placed { id, finding, .. } = &mut findings[at];
        tracing::debug_span!("root cause", id).in_scope(|| analysis.explain(facts, finding));
        reading::date(facts, finding);
        reading::tailor(facts, finding);
        reading::narrow_to_origin(facts, finding);
        reading::add_changes(facts, &changes, (state, onset), finding, &mut analysis);
        analysis.add_comparison(finding);
        analyses.insert(id.clone(), analysis);
    }
}

/// Says of each root cause what is missing to be sure, and gives each consequence the confidence and reason of its best root cause.
pub(super) fn doubts(findings: &mut [Placed], outcomes: &[Outcome]) {
    for placed in findings.iter_mut().filter(|it| it.is_root() && it.finding.explanation.confidence < Confidence::High)
    {
        if is_unprobed(placed.state(), outcomes) {
            placed.finding.remedy.steps.push(Command::reads("kubectl rookdoctor probe"));
        }
        placed.finding.summary.is_unexplained = placed.finding.explanation.confidence == Confidence::Low;
    }
    for at in 0..findings.len() {
        let root = &best_root(findings, at).finding.explanation;
        let (confidence, reason) = (root.confidence, root.reason.clone());
        let explanation = &mut findings[at].finding.explanation;
        (explanation.confidence, explanation.reason) = (confidence, reason);
    }
}

/// Whether a state depends directly on network paths that could not be tested.
fn is_unprobed(state: State, outcomes: &[Outcome]) -> bool {
    [State::OsdHeard, State::MonHeard, State::Heartbeats].contains(&state)
        && outcomes
            .iter()
            .any(|it| it.check.state == State::Paths && !matches!(it.status, Status::Passed | Status::Found))
}

/// The best established root cause above a finding; the finding itself if it has no cause.
fn best_root(findings: &[Placed], at: usize) -> &Placed {
    let (mut open, mut seen) = (vec![at], BTreeSet::from([at]));
    while let Some(next) = open.pop() {
        open.extend(findings[next].causes.iter().map(|(cause, _)| *cause).filter(|cause| seen.insert(*cause)));
    }
    let roots = seen.into_iter().map(|at| &findings[at]).filter(|placed| placed.causes.is_empty());
    roots.max_by_key(|placed| placed.finding.explanation.confidence).unwrap_or(&findings[at])
}

impl Placed {
    /// A warning or critical finding that no other finding explains.
    pub(super) fn is_root(&self) -> bool {
        self.finding.severity > Severity::Info && self.causes.is_empty()
    }
}
