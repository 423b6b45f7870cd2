//! Messages suggest, and state decides: marks the steps that a message alone would steer, so that `fix` leaves them to a person.

use super::candidate::{Candidate, Cause};
use super::names;
use crate::check::{Evidence, Finding, Remedy, Source};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::facts::Facts;
use crate::knowledge::steps;
use crate::objects::kube::Event;
use crate::shell::Command;

impl Candidate {
    /// This candidate's remedy with those steps marked.
    pub(super) fn mark_untrusted(&self, facts: &Facts<'_>, finding: &Finding, mut remedy: Remedy) -> Remedy {
        let Some(evidence) = self.evidence.first() else { return remedy };
        let trusted = match &self.cause {
            _ if is_from_application(facts, evidence) => Vec::new(),
            Cause::Message { is_unconfirmed: true, .. } if !remedy.steps.iter().any(Command::is_from_own_fact) => {
                Vec::new()
            }
            // Ceph's own answers are state, also where they are sentences.
            Cause::Message { meaning, .. } if !evidence.source().is_ceph() && !meaning.message.run.is_empty() => {
                let mut read = names::meant(facts, finding, evidence);
                let compared = meaning.words.get("value").filter(|_| !meaning.message.conditions.is_empty());
                read.extend(compared.map(|value| ("value".to_owned(), value.clone())));
                steps(&meaning.message.run, &read)
            }
            Cause::Message { meaning, .. }
                if meaning.message.run.is_empty() && meaning.message.says.names().next().is_some() =>
            {
                Vec::new()
            }
            // A field that a stack trace names.
            Cause::Rule { .. } if !remedy.changes.is_empty() => Vec::new(),
            _ => return remedy,
        };
        for step in remedy.steps.iter_mut().filter(|step| trusted.iter().all(|it| it.text != step.text)) {
            *step = step.clone().untrusted();
        }
        remedy
    }
}

/// Text whose namespace is not known counts as an application's.
pub(super) fn is_from_application(facts: &Facts<'_>, evidence: &Evidence) -> bool {
    let system = system_namespaces(facts).unwrap_or_default();
    match evidence.source() {
        Source::Ceph { .. } | Source::AdminSocket { .. } | Source::Object { ns: "", .. } => false,
        Source::Log { ns, .. } | Source::Object { ns, .. } => !system.contains(ns),
        Source::Event { kind, name, .. } => {
            let is_it = |event: &&Event| event.involved_object.kind == kind && event.involved_object.name == name;
            let mut events = facts.events_at_hand().filter(is_it).peekable();
            events.peek().is_none() || events.any(|event| !system.contains(event.metadata.namespace.as_str()))
        }
        Source::PastedLog { .. } | Source::PastedEvent { .. } | Source::PastedText | Source::Other(_) => true,
    }
}
