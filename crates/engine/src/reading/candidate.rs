//! A possible cause of a finding, and the one ranking that chooses among them.

use super::{looked, names};
use crate::check::{Confidence, Evidence, Finding, ObjectRef, Proof, Reason, Remedy, Text};
use crate::facts::{Facts, Gap};
use crate::knowledge::{Fault, Meaning, Message, Origin, Words};

/// A possible cause that has passed its tests.
#[derive(Clone)]
pub(crate) struct Candidate {
    pub(super) cause: Cause,
    /// Supporting evidence, strongest first. Empty for the check, whose evidence is in the finding.
    pub(super) evidence: Vec<Evidence>,
    /// `None` if it names no cause: a symptom, or a message that has many.
    pub(super) proof: Option<Proof>,
    pub(super) hop: Hop,
    /// The check has chosen its message among those of the object.
    pub(super) is_chosen: bool,
    /// A restart would not end it.
    pub(super) lasts: bool,
}

#[derive(Clone)]
pub(super) enum Cause {
    /// The check's summary. The reason is `None` if it names no cause.
    Check { reason: Option<Reason>, cites_fact: bool, has_fix: bool },
    /// The same, where its connections have refuted the cause that the check has read from a timeout.
    Refuted,
    /// A known message, and the versions that it is limited to if the running one is not known. It is unconfirmed if its
    /// object's walk has passed, and nothing else shows its cause.
    Message { meaning: Meaning, versions: Option<Text>, is_unconfirmed: bool },
    /// An object that is not there, and who creates it.
    Missing(ObjectRef, &'static Origin),
    /// A bug of the running version that logs nothing.
    Bug(&'static Fault),
    /// A cause derived by one of this program's rules.
    Rule { id: &'static str, cause: Text, remedy: Box<Remedy> },
}

/// Where its evidence is on the path of the request that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hop {
    /// In what only watches the object: the operator, or Ceph's health checks.
    Previous,
    Own,
    /// In what serves it: the driver, a slow daemon, the node, or the program that its error refers to.
    Next,
}

/// A cause behind the check's finding, by its proof and then by its hop; else the check's own answer; else a generic message,
/// unless every hop has passed. Of equals the first.
pub(super) fn choose<'c>(own: &'c Candidate, others: &'c [Candidate]) -> &'c Candidate {
    let is_guess =
        |it: &Candidate| it.proof.is_none() && matches!(it.cause, Cause::Message { is_unconfirmed: true, .. });
    let best = others.iter().filter(|it| !is_guess(it)).rev().max_by_key(|it| it.rank());
    best.filter(|it| it.is_specific() || !own.is_answer()).unwrap_or(own)
}

impl Candidate {
    pub(super) fn new(cause: Cause, evidence: Evidence, proof: Proof, hop: Hop) -> Self {
        let lasts = matches!(proof, Proof::Tested | Proof::Read);
        Self { cause, evidence: vec![evidence], proof: Some(proof), hop, is_chosen: false, lasts }
    }

    pub(super) fn of_consequence(&self) -> Self {
        Self { hop: Hop::Next, ..self.clone() }
    }

    pub(super) fn confidence(&self) -> Confidence {
        self.proof.into()
    }

    pub(super) fn rank(&self) -> (Confidence, Hop, bool, bool) {
        (self.confidence(), self.hop, self.is_chosen, self.lasts)
    }

    pub(super) fn is_confirmed(&self) -> bool {
        self.confidence() == Confidence::High
    }

    /// Whether it has a cause or a fix.
    pub(super) fn is_answer(&self) -> bool {
        self.proof.is_some() || matches!(self.cause, Cause::Check { has_fix: true, .. })
    }

    /// Whether it names one cause that the check did not know.
    pub fn is_specific(&self) -> bool {
        self.proof.is_some() && !matches!(self.cause, Cause::Check { .. })
    }

    /// Whether it is the stock text of a health code, which restates the symptom.
    pub(super) fn only_defines_health_code(&self) -> bool {
        let Cause::Message { meaning, .. } = &self.cause else { return false };
        let Message { says, conditions, releases, .. } = meaning.message;
        let is_code = says.length() == says.anchor().len() && !says.anchor().contains(char::is_lowercase);
        is_code && conditions.is_empty() && releases.is_empty()
    }

    pub(super) fn is_lasting(&self) -> bool {
        self.is_specific() && self.lasts
    }

    pub(super) fn reason(&self) -> Option<Reason> {
        let of = |id: &str, source: &str| Some(Reason { id: id.to_owned(), source: Some(source.to_owned()) });
        match &self.cause {
            Cause::Check { reason, .. } => reason.clone(),
            Cause::Refuted => None,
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

    fn check(proof: Option<Proof>, has_fix: bool) -> Candidate {
        let cause = Cause::Check { reason: None, cites_fact: false, has_fix };
        Candidate { cause, evidence: Vec::new(), proof, hop: Hop::Own, is_chosen: false, lasts: false }
    }

    fn rule(proof: Option<Proof>, hop: Hop, lasts: bool) -> Candidate {
        let cause =
            Cause::Rule { id: "x", cause: crate::say!("x"), remedy: Box::new(Remedy::guided(crate::say!("x"))) };
        Candidate { cause, evidence: Vec::new(), proof, hop, is_chosen: false, lasts }
    }

    #[test]
    fn each_key_outranks_the_next() {
        let ascending = [
            rule(None, Hop::Next, true),
            rule(Some(Proof::Message), Hop::Previous, true),
            rule(Some(Proof::Message), Hop::Own, false),
            rule(Some(Proof::Message), Hop::Own, true),
            Candidate { is_chosen: true, ..rule(Some(Proof::Message), Hop::Own, false) },
            rule(Some(Proof::Message), Hop::Next, false),
            rule(Some(Proof::Tested), Hop::Previous, false),
        ];
        for pair in ascending.windows(2) {
            for others in [pair.to_vec(), vec![pair[1].clone(), pair[0].clone()]] {
                assert_eq!(choose(&check(None, true), &others).rank(), pair[1].rank());
            }
        }
    }

    #[test]
    fn generic_message_outranks_only_a_symptom() {
        let generic = [rule(None, Hop::Next, true)];
        let is_chosen = |own: Candidate| choose(&own, &generic).hop == Hop::Next;
        assert_eq!(
            [check(None, false), check(None, true), check(Some(Proof::Message), false)].map(is_chosen),
            [true, false, false]
        );
    }
}
