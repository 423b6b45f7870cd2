//! The check as a candidate: whether its own summary names a cause, and on what evidence.

use super::candidate::{Candidate, Cause, Proximity, Rank, Specificity};
use super::only_looks;
use crate::check::Basis;
use crate::check::{Check, Confidence, Finding, Reason, Severity};

pub(super) fn candidate(check: &'static Check, finding: &Finding) -> Candidate {
    // Information has no cause to look up, and a healthy cluster should not wait for the knowledge.
    let cited = if finding.severity > Severity::Info { finding.cited() } else { None };
    let confidence = finding.confidence(check, cited);
    let reason = match cited {
        Some(failure) => Reason { id: failure.id.clone(), source: Some(failure.source.clone()) },
        None => Reason { id: check.name.to_owned(), source: None },
    };
    let has_fix = finding.remedy.basis != Basis::Unknown && !only_looks(&finding.remedy);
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
