//! The earlier public interface of this module, on top of candidates. Nothing in this crate uses it.

use super::{Candidate, Found, analyze};
use crate::check::{Check, Confidence, Finding};
use crate::facts::Facts;

/// A finding for which a cause was found outside its check.
pub struct Read {
    pub check: &'static Check,
    /// As its check created it.
    pub before: Finding,
    chosen: Candidate,
}

impl Read {
    pub fn is_near(&self) -> bool {
        self.chosen.is_lasting()
    }

    pub fn is_decided(&self) -> bool {
        self.chosen.rank.confidence == Confidence::High
    }

    pub fn is_like(&self, other: &Self) -> bool {
        self.chosen.reason() == other.chosen.reason()
    }

    pub fn has_the_cause_of(&self, other: &Self) -> bool {
        self.chosen.identity().is_some_and(|it| Some(it) == other.chosen.identity())
    }

    pub fn tell(&self, facts: &Facts<'_>, finding: &mut Finding) {
        self.chosen.write(facts, finding);
    }
}

/// Explains each finding separately, whether or not it is a root cause.
pub fn read_on(facts: &Facts<'_>, findings: &mut [Found]) -> Vec<Read> {
    let analyses = analyze(facts, findings);
    let explained = findings.iter_mut().zip(analyses).filter_map(|((check, finding), analysis)| {
        let read = Read { check, before: finding.clone(), chosen: analysis.best().clone() };
        analysis.explain(facts, finding);
        (!read.chosen.evidence.is_empty()).then_some(read)
    });
    explained.collect()
}
