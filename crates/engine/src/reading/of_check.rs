//! The check as a candidate: whether its own summary names a cause, and on what evidence.

use super::candidate::{Candidate, Cause, Proximity, Rank, Specificity};
use super::{has_cure, nearer, only_looks, state};
use crate::check::{Check, Confidence, Finding, FixKind, Reason, Severity, Support};
use crate::knowledge::{self, Failure, Step};

pub(super) fn candidate(check: &'static Check, finding: &Finding) -> Candidate {
    // Information has no cause to look up, and a healthy cluster should not wait for the knowledge.
    let cited = if finding.severity > Severity::Info { cited(finding) } else { None };
    let confidence = confidence(check, finding, cited);
    let reason = match cited {
        Some(failure) => Reason { id: failure.id.clone(), source: Some(failure.source.clone()) },
        None => Reason { id: check.name.to_owned(), source: None },
    };
    let has_fix = !finding.remedy.is_open && !only_looks(&finding.remedy);
    let specificity = if confidence > Confidence::Low || has_fix { Specificity::Check } else { Specificity::Symptom };
    Candidate {
        cause: Cause::Check {
            reason: (confidence > Confidence::Low).then_some(reason),
            cites_fact: cited.is_some_and(|failure| !failure.weak),
        },
        evidence: Vec::new(),
        rank: Rank { specificity, confidence, proximity: Proximity::Quoted, lasts: false },
    }
}

/// The fact whose sentence is a part of the summary.
fn cited(finding: &Finding) -> Option<&'static Failure> {
    let parts = finding.summary.parts();
    knowledge::all().failures().iter().find(|failure| {
        let sentence = failure.why().template;
        parts.iter().any(|part| std::ptr::eq(part.template, sentence))
    })
}

fn confidence(check: &Check, finding: &Finding, cited: Option<&Failure>) -> Confidence {
    match (finding.support, cited) {
        (Support::Symptom, _) => Confidence::Low,
        (Support::Inferred, _) => Confidence::Medium,
        (Support::Observed, Some(failure)) if failure.weak && !finding.remedy.is_proved => Confidence::Low,
        (Support::Observed, Some(failure)) if is_decision(failure.step()) => Confidence::High,
        (Support::Observed, Some(_)) => Confidence::Medium,
        (Support::Observed, None) if !names_cause(check, finding) => Confidence::Low,
        // A message alone proves nothing, unless the check has compared it with the cluster.
        (Support::Observed, None) if has_only_messages(finding) && !finding.remedy.is_proved => Confidence::Medium,
        (Support::Observed, None) if is_confirmed(finding) => Confidence::High,
        // The check has seen a fault, but has not tested why it is there.
        (Support::Observed, None) => Confidence::Medium,
    }
}

/// Whether the message of this step is the decision itself, of a component that has just compared the state of the cluster.
fn is_decision(step: Step) -> bool {
    matches!(step, Step::Placement | Step::MonPlacement | Step::PodCreation | Step::NodeRoom | Step::DeviceChoice)
}

fn names_cause(check: &Check, finding: &Finding) -> bool {
    let state = state(check, finding);
    let is_proved = finding.remedy.is_proved && !nearer::is_looked_for(state);
    let is_own_cause = finding.lacks.as_ref().is_some_and(Vec::is_empty);
    let is_symptom = check.is_symptom || finding.remedy.is_open || state.is_outcome();
    is_proved || is_own_cause || finding.has_reason || finding.remedy.fix == FixKind::Auto || !is_symptom
}

/// Whether the check has compared the cause that it names with the cluster, or knows what to change.
fn is_confirmed(finding: &Finding) -> bool {
    let is_own_cause = finding.lacks.as_ref().is_some_and(Vec::is_empty);
    let remedy = &finding.remedy;
    remedy.is_proved || is_own_cause || finding.has_reason || remedy.fix == FixKind::Auto || has_cure(remedy)
}

fn has_only_messages(finding: &Finding) -> bool {
    !finding.evidence.is_empty() && finding.evidence.iter().all(|evidence| evidence.source().is_message())
}
