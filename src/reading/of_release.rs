//! Known faults of a release that no message tells of, and whose effect a check sees.

use super::{Reading, Why, names};
use crate::check::{Check, Evidence, Finding};
use crate::checks::known::shown;
use crate::facts::{Facts, Gap};
use crate::knowledge::{self, Versions};

/// The fault behind a finding. One that is found by itself is IMG009's.
pub(super) fn behind(
    facts: &Facts<'_>,
    (check, finding): &(&'static Check, Finding),
    versions: &Versions,
) -> Result<Option<Reading>, Gap> {
    let Some(object) = finding.objects.first() else { return Ok(None) };
    let words = names::around(facts, finding);
    let faults = knowledge::all().faults().iter().filter(|fault| {
        let is_seen = fault.explains.iter().any(|code| code == check.code);
        !fault.is_broken && is_seen && fault.releases.hold(versions) == Some(true)
    });
    let looked = facts.each(faults, |facts, fault| shown(facts, fault, &words))?;
    let found = looked.seen.into_iter().find_map(|(fault, evidence)| Some((fault, evidence?)));
    Ok(found.map(|(fault, mut evidence)| {
        let proof: Option<Evidence> = evidence.pop();
        let beside = evidence.pop();
        let evidence = proof.unwrap_or_else(|| Evidence::field(object, "", ""));
        Reading { why: Why::OfRelease(fault), evidence, beside, is_aside: false }
    }))
}
