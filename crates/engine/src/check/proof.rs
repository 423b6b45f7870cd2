//! What the cause in a check's own summary rests on. Its confidence follows from that alone.

use super::{Basis, Check, Confidence, Evidence, Finding, FixKind, Source};
use crate::knowledge::{self, Failure, Step};
use crate::state::State;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proof {
    /// The check has compared it with the cluster.
    Tested,
    /// Configuration shows it, or the decision of a component that has just compared the state of the cluster.
    Read,
    /// It cannot be read, as a firewall cannot; or the check has seen the fault, and has not tested why it is there.
    Inferred,
    /// Only a message says so.
    Message,
}

impl From<Option<Proof>> for Confidence {
    fn from(proof: Option<Proof>) -> Self {
        match proof {
            Some(Proof::Tested | Proof::Read) => Self::High,
            Some(Proof::Inferred | Proof::Message) => Self::Medium,
            None => Self::Low,
        }
    }
}

impl Finding {
    /// The fact whose sentence its summary has.
    pub(crate) fn cited(&self) -> Option<&'static Failure> {
        let ids = self.summary.sentence().cites();
        ids.first()?;
        knowledge::all().failures().iter().find(|it| ids.contains(&it.id.as_str()))
    }

    /// That of its own summary, which may cite a fact.
    pub(crate) fn confidence(&self, check: &Check, cited: Option<&Failure>) -> Confidence {
        self.proof(check, cited).into()
    }

    pub(crate) fn proof(&self, check: &Check, cited: Option<&Failure>) -> Option<Proof> {
        let is_tested = self.remedy.basis == Basis::Tested;
        Some(match (self.claim?, cited) {
            (claim @ (Proof::Inferred | Proof::Message), _) => claim,
            (_, Some(failure)) if failure.weak && !is_tested => return None,
            (_, Some(failure)) if is_decision(failure.step()) => Proof::Read,
            // The setting has an image that came with the last update, and has run nowhere.
            (_, Some(failure)) if failure.step() == Step::ImagePull && is_tested => Proof::Tested,
            (_, Some(_)) => Proof::Message,
            _ if !self.names_cause(check) => return None,
            _ if is_tested => Proof::Tested,
            _ if !self.evidence.is_empty() && self.evidence.iter().all(|it| it.source().is_message()) => Proof::Message,
            // Having a fix confirms nothing.
            _ if self.is_own_cause() || self.evidence.iter().any(is_configuration) => Proof::Read,
            _ => Proof::Inferred,
        })
    }

    fn is_own_cause(&self) -> bool {
        self.lacks.as_ref().is_some_and(Vec::is_empty) || self.summary.cause.is_found()
    }

    fn names_cause(&self, check: &Check) -> bool {
        let state = self.denies.unwrap_or(check.state);
        let is_symptom = check.is_symptom || self.remedy.basis == Basis::Unknown || state.is_outcome();
        (self.remedy.basis == Basis::Tested && !is_looked_for(state))
            || self.is_own_cause()
            || self.remedy.fix == FixKind::Auto
            || !is_symptom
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

/// Configuration and Ceph's maps can show why something fails. A pod, a status and Ceph's health show only that it does.
fn is_configuration(evidence: &Evidence) -> bool {
    match evidence.source() {
        Source::Object { kind, .. } => kind != "Pod" && !evidence.field.starts_with("status"),
        Source::Ceph { command } => !["health", "status"].iter().any(|it| command.starts_with(it)),
        _ => false,
    }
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
            let proof = finding.proof(&crate::checks::img::toolbox_stale::CHECK, None);
            assert_eq!(proof == Some(Proof::Read), expected, "{:?}", finding.evidence);
        }
    }
}
