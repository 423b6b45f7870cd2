//! A pod that is older than its ServiceAccount. Its token names the deleted one, so the API server answers `Unauthorized`.

use super::candidate::{Candidate, Cause, Hop};
use super::changes::has_word;
use crate::check::{Evidence, Finding, ObjectRef, Proof, Remedy, Source};
use crate::cluster::kube::pods::delete;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::ServiceAccount;
use crate::say;

pub(super) fn candidate(facts: &Facts<'_>, finding: &Finding) -> Result<Option<Candidate>, Gap> {
    let mut rejected = finding.evidence.iter().filter(|it| has_word(&it.excerpt, "Unauthorized"));
    let Some((ns, name, at)) = rejected.find_map(|it| match it.source() {
        Source::Log { ns, pod, .. } => Some((ns, pod, it.at?)),
        _ => None,
    }) else {
        return Ok(None);
    };
    let Some(pod) = optional(facts.pod(ns, name))?.filter(|it| !it.spec.service_account_name.is_empty()) else {
        return Ok(None);
    };
    let Some(account) = optional(facts.object::<ServiceAccount>(ns, &pod.spec.service_account_name))?.flatten() else {
        return Ok(None);
    };
    let created = account
        .metadata
        .creation_timestamp
        .filter(|it| pod.metadata.creation_timestamp.is_some_and(|pod| pod < *it) && *it <= at);
    Ok(created.map(|created| {
        let object = ObjectRef::of::<ServiceAccount>(&account.metadata);
        let cause = say!("{} was recreated after pod {} got its token", object, name);
        let remedy =
            Box::new(Remedy::proved(say!("delete the pod, so that its successor gets a new token")).step(delete(pod)));
        let evidence = Evidence::field(&object, "metadata.creationTimestamp", created);
        Candidate::new(Cause::Rule { id: "service-account-recreated", cause, remedy }, evidence, Proof::Read, Hop::Own)
    }))
}
