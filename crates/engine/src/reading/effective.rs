//! Candidates from the effective value of a limit, and the place that sets it.

use super::candidate::{Candidate, Cause, Hop};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Proof, Remedy};
use crate::cluster::kube::limit_range;
use crate::cluster::kube::limit_range::{DefaultLimit, default_limit, too_small};
use crate::cluster::kube::pods::delete;
use crate::cluster::names::is_name;
use crate::cure::options::removal;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::Pod;
use crate::say;

/// Ceph options with these endings are in bytes, and none works with less than a MiB.
const SIZES: [&str; 2] = ["_memory_limit", "_memory_target"];

/// The pods that a finding's evidence is from.
fn quoted_pods<'s>(facts: &Facts<'s>, finding: &Finding) -> impl Iterator<Item = &'s Pod> {
    facts
        .at_hand::<Pod>()
        .into_iter()
        .filter(|pod| finding.evidence.iter().any(|it| it.source().names().contains(&pod.metadata.name.as_str())))
}

/// A container of the finding was killed under a memory limit that its template lacks, or cannot start with it.
pub(super) fn admission_default(facts: &Facts<'_>, finding: &Finding) -> Option<Candidate> {
    quoted_pods(facts, finding).find_map(|pod| {
        let killed = || {
            pod.containers().find_map(|(container, status)| {
                let end = status.filter(|it| !it.ready)?.terminated().filter(|end| end.got_sigkill())?;
                // A kill has other causes too.
                let proof = if end.is_oom_killed() { Proof::Read } else { Proof::Inferred };
                Some((default_limit(pod, container)?, proof))
            })
        };
        let (DefaultLimit { limit, note, .. }, proof) = too_small(pod).map(|it| (it, Proof::Read)).or_else(killed)?;
        let ns = &pod.metadata.namespace;
        let remedy = Remedy::proved(say!(
            "remove the default limit from the LimitRange, or set resources for this daemon; then delete its pod"
        ))
        .step(Mutation::OpenEditor(Object::new("limitranges", ns, "")).into())
        .step(delete(pod).after_that());
        let cause = say!("a LimitRange in {} gives it a memory limit of {}", ns, limit);
        let cause = Cause::Rule { id: "admission-default", cause, remedy: Box::new(remedy) };
        Some(Candidate::new(
            cause,
            Evidence::field(&ObjectRef::pod(pod), limit_range::ANNOTATION, note),
            proof,
            Hop::Next,
        ))
    })
}

/// An option that the best explanation names is set as if its unit were MiB or GiB.
pub(super) fn ceph_option(facts: &Facts<'_>, finding: &Finding, best: &Candidate) -> Result<Option<Candidate>, Gap> {
    let explanation = best.describe(facts, finding).map(|(cause, remedy)| cause.english() + &remedy.summary.english());
    let Some(explanation) = explanation.filter(|it| SIZES.iter().any(|ending| it.contains(ending))) else {
        return Ok(None);
    };
    let named = optional(facts.ceph_options())?
        .unwrap_or_default()
        .iter()
        .filter(|it| explanation.contains(&it.name) && it.mask.is_empty() && is_name(&it.section));
    let mut sizes = named.filter(|it| SIZES.iter().any(|ending| it.name.ends_with(ending)));
    let Some(option) = sizes.find(|it| it.value.parse::<u64>().is_ok_and(|bytes| bytes < 1 << 20)) else {
        return Ok(None);
    };
    let (section, name, (place, steps)) = (&option.section, &option.name, removal(facts, option)?);
    let remedy = Remedy::proved(say!("remove {} from {}, or give it a unit", name, place)).steps(steps);
    let cause = say!("{} is set to {} bytes for {}", name, option.value, section);
    let evidence = Evidence::ceph("config dump", format!("{section} {name} {}", option.value));
    Ok(Some(Candidate::new(
        Cause::Rule { id: "option-unit", cause, remedy: Box::new(remedy) },
        evidence,
        Proof::Read,
        Hop::Next,
    )))
}
