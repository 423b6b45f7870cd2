//! How certain the cause in a check's own summary is, by the kind of its evidence.

use super::{Check, Confidence, Evidence, Finding, FixKind, Source, Support};
use crate::knowledge::{self, Failure, Step};
use crate::state::State;

/// The fact whose sentence is a part of the summary.
pub(crate) fn cited(finding: &Finding) -> Option<&'static Failure> {
    let parts = finding.summary.parts();
    knowledge::all().failures().iter().find(|failure| {
        let sentence = failure.why().template;
        parts.iter().any(|part| std::ptr::eq(part.template, sentence))
    })
}

pub(crate) fn confidence(check: &Check, finding: &Finding, cited: Option<&Failure>) -> Confidence {
    match (finding.support, cited) {
        (Support::Symptom, _) => Confidence::Low,
        (Support::Inferred, _) => Confidence::Medium,
        (Support::Observed, Some(failure)) if failure.weak && !finding.remedy.is_proved => Confidence::Low,
        (Support::Observed, Some(failure)) if is_decision(failure.step()) => Confidence::High,
        // The setting has an image that came with the last update, and has run nowhere.
        (Support::Observed, Some(failure)) if failure.step() == Step::ImagePull && finding.remedy.is_proved => {
            Confidence::High
        }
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

/// Whether something may be closer to a finding's cause than the remedy that its check proved.
pub(crate) fn is_looked_for(state: State) -> bool {
    [State::Requests, State::MonStore].contains(&state)
}

fn names_cause(check: &Check, finding: &Finding) -> bool {
    let state = finding.denies.unwrap_or(check.state);
    let is_proved = finding.remedy.is_proved && !is_looked_for(state);
    let is_own_cause = finding.lacks.as_ref().is_some_and(Vec::is_empty);
    let is_symptom = check.is_symptom || finding.remedy.is_open || state.is_outcome();
    is_proved || is_own_cause || finding.has_reason || finding.remedy.fix == FixKind::Auto || !is_symptom
}

/// Whether the check has compared the cause that it names with the cluster. Having a fix confirms nothing.
fn is_confirmed(finding: &Finding) -> bool {
    let is_own_cause = finding.lacks.as_ref().is_some_and(Vec::is_empty);
    finding.remedy.is_proved || is_own_cause || finding.has_reason || finding.evidence.iter().any(is_configuration)
}

/// Configuration and Ceph's maps can show why something fails. A pod, a status and Ceph's health show only that it does.
fn is_configuration(evidence: &Evidence) -> bool {
    match evidence.source() {
        Source::Object { kind, .. } => kind != "Pod" && !evidence.field.starts_with("status"),
        Source::Ceph { command } => !["health", "status"].iter().any(|it| command.starts_with(it)),
        _ => false,
    }
}

fn has_only_messages(finding: &Finding) -> bool {
    !finding.evidence.is_empty() && finding.evidence.iter().all(|evidence| evidence.source().is_message())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{ObjectRef, Remedy};
    use crate::facts::kinds;
    use crate::say;
    use crate::shell::Command;

    #[test]
    fn the_evidence_confirms_a_cause_and_its_fix_does_not() {
        let (pod, map) = (ObjectRef::new(kinds::POD, "a", "b"), ObjectRef::new(kinds::CONFIG_MAP, "a", "b"));
        let remedy = Remedy::guided(say!("x")).step(Command::disrupts("kubectl -n a delete pod b")).auto();
        for (evidence, expected) in [
            (Evidence::field(&pod, "container c", "CrashLoopBackOff"), false),
            (Evidence::field(&ObjectRef::node("w1"), "status.conditions", "Ready=False"), false),
            (Evidence::ceph("health detail", "MGR_MODULE_ERROR"), false),
            (Evidence::field(&map, "data", "{}"), true),
            (Evidence::ceph("osd dump", "full_ratio 0"), true),
        ] {
            let finding = Finding::warning(pod.clone(), say!("x"), remedy.clone()).evidence([evidence]);
            assert_eq!(is_confirmed(&finding), expected, "{:?}", finding.evidence);
        }
    }
}
