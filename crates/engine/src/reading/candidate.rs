//! A possible cause of a finding, and the one ranking that chooses among them.

use super::{looked, names};
use crate::check::{Confidence, Evidence, Finding, ObjectRef, Reason, Remedy, Text};
use crate::facts::{Facts, Gap};
use crate::knowledge::{Fault, Meaning, Message, Origin, Words};

/// A possible cause that has passed its tests.
#[derive(Clone)]
pub(crate) struct Candidate {
    pub(super) cause: Cause,
    /// Supporting evidence, strongest first. Empty for the check, whose evidence is in the finding.
    pub(super) evidence: Vec<Evidence>,
    pub(super) rank: Rank,
}

#[derive(Clone)]
pub(super) enum Cause {
    /// The check's summary. The reason is `None` if it names no cause.
    Check { reason: Option<Reason>, cites_fact: bool },
    /// A known message, and the versions that it is limited to if the running one is not known.
    Message { meaning: Meaning, versions: Option<Text> },
    /// An object that is not there, and who creates it.
    Missing(ObjectRef, &'static Origin),
    /// A bug of the running version that logs nothing.
    Bug(&'static Fault),
    /// A cause derived by one of this program's rules.
    Rule { id: &'static str, cause: Text, remedy: Box<Remedy> },
}

/// Compared field by field, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub specificity: Specificity,
    pub confidence: Confidence,
    pub proximity: Proximity,
    /// A restart would not end it.
    pub lasts: bool,
}

/// How much a candidate says about the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Specificity {
    /// The check has neither a cause nor a fix.
    Symptom,
    /// A message that has many causes.
    Generic,
    /// The check has a cause or a fix.
    Check,
    /// One cause, behind what the check has seen.
    Specific,
}

/// Where the evidence was found, from far to near.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Proximity {
    /// Ceph's health detail, which describes symptoms.
    Health,
    /// The log of the operator that manages the object.
    Operator,
    /// The status, Events and logs of the failing object.
    Object,
    /// The check's selection from these.
    Quoted,
    /// An object that suffers from the fault, or the log that an error refers to.
    Referenced,
    /// The component that serves the failing request: the driver of the volume, the slow daemon.
    Backend,
}

/// The best of all candidates; the first of equals.
pub(super) fn choose<'c>(own: &'c Candidate, others: &'c [Candidate]) -> &'c Candidate {
    others.iter().fold(own, |best, other| if other.rank > best.rank { other } else { best })
}

impl Candidate {
    pub(super) fn specific(cause: Cause, evidence: Evidence, confidence: Confidence, proximity: Proximity) -> Self {
        let lasts = confidence == Confidence::High;
        Self {
            cause,
            evidence: vec![evidence],
            rank: Rank { specificity: Specificity::Specific, confidence, proximity, lasts },
        }
    }

    pub(super) fn of_consequence(&self) -> Self {
        Self { rank: Rank { proximity: Proximity::Referenced, ..self.rank }, ..self.clone() }
    }

    /// Whether it names one cause that the check did not know.
    pub fn is_specific(&self) -> bool {
        self.rank.specificity == Specificity::Specific
    }

    /// Whether it is the stock text of a health code, which restates the symptom.
    pub(super) fn only_defines_health_code(&self) -> bool {
        let Cause::Message { meaning, .. } = &self.cause else { return false };
        let Message { says, conditions, releases, .. } = meaning.message;
        let is_code = says.length() == says.anchor().len() && !says.anchor().contains(char::is_lowercase);
        is_code && conditions.is_empty() && releases.is_empty()
    }

    pub(super) fn is_lasting(&self) -> bool {
        self.is_specific() && self.rank.lasts
    }

    pub(super) fn reason(&self) -> Option<Reason> {
        let of = |id: &str, source: &str| Some(Reason { id: id.to_owned(), source: Some(source.to_owned()) });
        match &self.cause {
            Cause::Check { reason, .. } => reason.clone(),
            Cause::Message { meaning, .. } => of(&meaning.message.id, &meaning.message.source),
            Cause::Missing(_, origin) => of(&origin.id, &origin.source),
            Cause::Bug(fault) => of(&fault.id, &fault.source),
            Cause::Rule { id, .. } => Some(Reason { id: (*id).to_owned(), source: None }),
        }
    }

    /// Equal for the same specific fact about the same things, and for the same rule with the same evidence.
    pub fn identity(&self) -> Option<String> {
        match &self.cause {
            Cause::Message { meaning, .. } if self.is_specific() => {
                Some(format!("{} {:?}", meaning.message.id, meaning.words))
            }
            Cause::Rule { id, cause, .. } => Some(format!("{id} {} {:?}", cause.english(), self.evidence)),
            _ => None,
        }
    }

    /// Its evidence, with what its fact looks at.
    pub fn cited(&self, facts: &Facts<'_>, finding: &Finding) -> Vec<Evidence> {
        self.evidence.iter().cloned().chain(self.looked(facts, finding).unwrap_or_default()).collect()
    }

    /// The values for the placeholders of its sentences.
    pub(super) fn words(&self, facts: &Facts<'_>, finding: &Finding) -> Words {
        let Some(evidence) = self.evidence.first() else { return names::around(facts, finding) };
        match &self.cause {
            Cause::Message { meaning, .. } => names::of_meaning(facts, finding, evidence, meaning),
            _ => names::meant(facts, finding, evidence),
        }
    }

    /// The current values of what its remedy is about.
    pub(super) fn looked(&self, facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Evidence>, Gap> {
        match (&self.cause, self.evidence.first()) {
            (Cause::Message { meaning, .. }, Some(evidence)) if meaning.message.has_lookups() => {
                looked::at(facts, finding, evidence, meaning.message, &self.words(facts, finding))
            }
            _ => Ok(Vec::new()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn candidate(specificity: Specificity, confidence: Confidence, proximity: Proximity, lasts: bool) -> Candidate {
        let cause = Cause::Check { reason: None, cites_fact: false };
        Candidate { cause, evidence: Vec::new(), rank: Rank { specificity, confidence, proximity, lasts } }
    }

    #[test]
    fn each_key_outranks_the_next() {
        use {Confidence::*, Proximity::*, Specificity::*};
        let ascending = [
            candidate(Generic, Low, Backend, true),
            candidate(Check, Low, Quoted, false),
            candidate(Specific, Medium, Operator, true),
            candidate(Specific, Medium, Object, false),
            candidate(Specific, Medium, Object, true),
            candidate(Specific, High, Health, false),
        ];
        for pair in ascending.windows(2) {
            assert_eq!(choose(&pair[0], &pair[1..]).rank, pair[1].rank);
            assert_eq!(choose(&pair[1], &pair[..1]).rank, pair[1].rank);
        }
    }
}
