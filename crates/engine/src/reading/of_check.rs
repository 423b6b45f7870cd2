//! The check as a candidate: whether its own summary names a cause, and on what evidence.

use super::candidate::{Candidate, Cause, Hop};
use super::only_looks;
use crate::check::Basis;
use crate::check::{Check, Finding, Reason, Severity};

pub(super) fn candidate(check: &'static Check, finding: &Finding) -> Candidate {
    // Information has no cause to look up, and a healthy cluster should not wait for the knowledge.
    let cited = if finding.severity > Severity::Info { finding.cited() } else { None };
    let proof = finding.proof(check, cited);
    let reason = match cited {
        Some(failure) => Reason { id: failure.id.clone(), source: Some(failure.source.clone()) },
        None => Reason { id: check.name.to_owned(), source: None },
    };
    let has_fix = finding.remedy.basis != Basis::Unknown && !only_looks(&finding.remedy);
    Candidate {
        cause: Cause::Check {
            reason: proof.map(|_| reason),
            cites_fact: cited.is_some_and(|failure| !failure.weak),
            has_fix,
        },
        evidence: Vec::new(),
        proof,
        hop: Hop::Own,
        is_chosen: true,
        lasts: false,
    }
}
