//! A field that was applied and that an object of the finding lacks, as a candidate for its cause.

use super::candidate::{Candidate, Cause, Hop};
use super::changes::has_word;
use crate::changes::{Field, Record, Rollback, removed_fields};
use crate::check::{Evidence, Finding, Proof, Remedy};
use crate::facts::{Facts, Gap, optional};
use crate::lang::listed;
use crate::{references, say};

const OPENED: usize = 4;

/// The removal has no time, so it explains only an error that names the field, or what nothing else does.
pub(super) fn candidates(facts: &Facts<'_>, finding: &Finding, best: &Candidate) -> Result<Vec<Candidate>, Gap> {
    if best.is_confirmed() {
        return Ok(Vec::new());
    }
    let objects = finding.objects.iter().filter_map(|it| Some((references::kind_of(it)?, it))).take(OPENED);
    let read = facts.each(objects, |facts, (kind, object)| facts.whole(*kind, &object.namespace, &object.name));
    let is_named = |field: &Field| {
        let key = field.path.rsplit('.').next().unwrap_or_default();
        finding.evidence.iter().any(|it| it.source().is_message() && has_word(&it.excerpt, key))
    };
    let candidates = optional(read)?.into_iter().flat_map(|it| it.seen).filter_map(|((_, object), whole)| {
        let mut fields = removed_fields(whole?);
        fields.retain(|it| !best.is_answer() || is_named(it));
        let evidence = Evidence::field(object, "compared with the last apply", fields.first()?.text());
        let cause = say!(
            "{} lacks {}, which its last applied manifest has",
            object,
            listed(fields.iter().map(|it| it.path.clone()))
        );
        let remedy = match Rollback::by_patch(facts, object, &Record::ManagedFields, None, &fields) {
            Rollback::Unsafe(_) => return None,
            rollback => Remedy::guided(say!("set the field again. If it stays away, the CRD does not know it"))
                .steps(rollback.steps().to_vec()),
        };
        let cause = Cause::Rule { id: "field-removed", cause, remedy: Box::new(remedy) };
        Some(Candidate::new(cause, evidence, Proof::Inferred, Hop::Previous))
    });
    Ok(candidates.collect())
}
