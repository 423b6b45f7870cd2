//! Known bugs of a version that log nothing, and whose effect a check sees.

use super::candidate::{Candidate, Cause, Hop};
use super::{Found, names};
use crate::check::{Evidence, Proof};
use crate::cure::known::shown;
use crate::facts::{Facts, Gap};
use crate::knowledge::{self, Versions};

/// The bug behind a finding. A bug found on its own belongs to IMG009. Its conditions show that it can occur, not that it
/// has.
pub(super) fn candidate(
    facts: &Facts<'_>,
    (check, finding): &Found,
    versions: &Versions,
    best: &Candidate,
) -> Result<Option<Candidate>, Gap> {
    let Some(object) = finding.objects.first().filter(|_| !best.is_specific()) else { return Ok(None) };
    let words = names::around(facts, finding);
    let faults = knowledge::all().faults().iter().filter(|fault| {
        let is_seen = fault.explains.iter().any(|code| code == check.code);
        !fault.is_broken && is_seen && fault.releases.hold(versions) == Some(true)
    });
    let looked = facts.each(faults, |facts, fault| shown(facts, fault, &words))?;
    let found = looked.seen.into_iter().find_map(|(fault, evidence)| Some((fault, evidence?)));
    Ok(found.map(|(fault, mut evidence)| {
        let proof = evidence.pop().unwrap_or_else(|| Evidence::field(object, "", ""));
        let mut candidate = Candidate::new(Cause::Bug(fault), proof, Proof::Inferred, Hop::Own);
        candidate.evidence.extend(evidence.pop());
        candidate.lasts = true;
        candidate
    }))
}
