//! A name in an object of the finding that resolves to nothing, as a candidate for its cause.

use super::candidate::{Candidate, Cause, Hop};
use super::changes::has_word;
use crate::check::{Basis, Culprit, Finding, Flaw, Proof, Referent, Remedy, ValueSource};
use crate::facts::{Facts, Gap, optional};
use crate::references;

const OPENED: usize = 4;

pub(super) fn candidates(facts: &Facts<'_>, finding: &Finding, best: &Candidate) -> Result<Vec<Candidate>, Gap> {
    if best.is_confirmed() {
        return Ok(Vec::new());
    }
    let objects = finding.objects.iter().filter_map(|it| Some((references::kind_of(it)?, it))).take(OPENED);
    let read = facts.each(objects, |facts, (kind, object)| {
        let whole = facts.whole(*kind, &object.namespace, &object.name)?;
        whole.map_or(Ok(Vec::new()), |it| references::all_wrong(facts, *kind, it))
    });
    let culprits = optional(read)?.into_iter().flat_map(|it| it.seen).flat_map(|(_, all)| all);
    let candidates = culprits.filter(|it| it.flaw == Flaw::Missing).map(|it| candidate(finding, it));
    // A name that no error quotes may be wrong and yet not be this fault: it explains only what nothing else does.
    let is_open = !best.is_answer();
    Ok(candidates.filter(|it| is_open || it.is_confirmed()).collect())
}

fn candidate(finding: &Finding, mut culprit: Culprit) -> Candidate {
    let name = culprit.name();
    let is_quoted = finding.evidence.iter().any(|it| it.source().is_message() && misses(&it.excerpt, &name));
    let (proof, hop) = if is_quoted { (Proof::Read, Hop::Own) } else { (Proof::Inferred, Hop::Previous) };
    // A device class is always picked.
    let meant = culprit.nearest().filter(|it| is_typo(&name, it) && culprit.referent != Some(Referent::DeviceClass));
    if let Some(meant) = meant.map(str::to_owned) {
        culprit.fits.retain(|it| it.value == meant);
        culprit.fits.iter_mut().for_each(|it| it.source = ValueSource::Computed);
    }
    let remedy = Box::new(Remedy { basis: Basis::Likely, ..culprit.remedy() });
    let cause = Cause::Rule { id: "reference-dangling", cause: culprit.cause(), remedy };
    Candidate::new(cause, culprit.evidence(), proof, hop)
}

/// Whether an error says that this name is missing. A name such as `zone` can be in any message by chance.
fn misses(message: &str, name: &str) -> bool {
    const MISSING: [&str; 6] = ["not found", "not exist", "no such", "unknown", "enoent", "could not find"];
    has_word(message, name) && MISSING.iter().any(|it| message.to_lowercase().contains(it))
}

/// One wrong letter in a name of four to seven, or two in a longer one. `root` is a bucket type, but never the one that was meant.
fn is_typo(name: &str, of: &str) -> bool {
    of != "root" && strsim::damerau_levenshtein(name, of) <= (of.len() / 4).min(2)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_an_error_about_a_missing_name_confirms_it() {
        assert!(super::misses("Error ENOENT: unknown type zone", "zone"));
        assert!(!super::misses("failed to commit the period of the zone", "zone"));
    }

    #[test]
    fn another_valid_name_is_no_typo() {
        for (name, of) in [("hots", "host"), ("replicpol", "replicapool")] {
            assert!(super::is_typo(name, of), "{name}");
        }
        for (name, of) in [("ssd", "hdd"), ("room", "root"), ("rbd", "rgw")] {
            assert!(!super::is_typo(name, of), "{name}");
        }
    }
}
