//! An object that the operator deletes but that remains, because its finalizer is never removed.

use serde_json::json;

use super::collector::{Standstill, standstill, suspects};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::age::ago;
use crate::cluster::rook::failures::error_of_cluster;
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::objects::kube::{ConfigMap, DaemonSet, Deployment, Job, Meta, Service};
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

/// Finalizers that only the garbage collector of kube-controller-manager takes off.
const COLLECTED: &[&str] = &["foregroundDeletion", "orphan"];

/// The object that the operator reports it cannot delete, if it has long been terminating and still has a finalizer.
pub(crate) fn stuck(facts: &Facts<'_>, cluster: &CephCluster) -> Result<Option<Finding>, Gap> {
    let Some(error) = error_of_cluster(facts)? else { return Ok(None) };
    let Some((kind, name)) = deleted(&error.excerpt) else { return Ok(None) };
    let Some(meta) = meta(facts, kind, &cluster.metadata.namespace, name)? else { return Ok(None) };
    let Some(finalizer) = meta.finalizers.first().filter(|_| older(facts, meta.deletion_timestamp, time::STAGE)) else {
        return Ok(None);
    };
    let object = ObjectRef::new(kind, &meta.namespace, &meta.name);
    let since = meta.deletion_timestamp;
    let age = since.map_or_else(String::new, |at| ago(facts, at));
    let left = Evidence::field(&object, "metadata.finalizers", meta.finalizers.join(", ")).at(since);
    let collected = COLLECTED.contains(&finalizer.as_str());
    let finding = match collected.then(|| standstill(facts)).transpose()?.flatten() {
        Some(Standstill { why, remedy, evidence }) => {
            let summary = say!(
                "{} has been terminating for {}: only the Kubernetes garbage collector removes its finalizer {}, and the collector is stuck: {}. So the operator cannot reconcile",
                object,
                age,
                finalizer,
                why
            );
            Finding::warning(object, summary, remedy).evidence(evidence)
        }
        None if collected => {
            let summary = say!(
                "{} has been terminating for {}: only the Kubernetes garbage collector removes its finalizer {}, and the collector is stuck (inferred). So the operator cannot reconcile",
                object,
                age,
                finalizer
            );
            let remedy = Remedy::proved(say!(
                "find the kind that cannot be listed: a CustomResourceDefinition whose conversion webhook is gone, or an APIService without its Service. One such kind stops the garbage collector for the whole cluster. Removing the finalizer manually helps only until the next reconcile"
            ))
            .step(Command::reads("kubectl get apiservices | grep False"));
            Finding::warning(object, summary, remedy).inferred().evidence(suspects(facts)?)
        }
        None => {
            let summary = say!(
                "{} has been terminating for {}: whatever set its finalizer {} has not removed it, so the operator cannot reconcile",
                object,
                age,
                finalizer
            );
            let remove = Edit::JsonPatch(json!([{"op": "remove", "path": "/metadata/finalizers/0"}]));
            let remove = Mutation::Edit(Object::new(kind.plural, &meta.namespace, &meta.name), remove);
            let remedy = Remedy::proved(say!("restore the controller that owns finalizer {}: the deletion then proceeds. Only if it is gone for good, remove the finalizer manually", finalizer))
            .step(Command::from(remove).when("if it is gone for good"));
            Finding::warning(object, summary, remedy)
        }
    };
    let cluster = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Ok(Some(finding.also([cluster]).since(since).evidence([left, error])))
}

/// Kinds that Rook creates and deletes during a reconcile.
const KINDS: &[Kind] = &[kinds::CONFIG_MAP, kinds::JOB, kinds::DEPLOYMENT, kinds::DAEMON_SET, kinds::SERVICE];

/// Kind and name behind the last `delete` of an error: `failed to delete ConfigMap rook-ceph-detect-version. gave up`.
fn deleted(error: &str) -> Option<(Kind, &str)> {
    let (_, rest) = error.rsplit_once("delete ")?;
    let mut words = rest.split_whitespace();
    let kind = words.next()?;
    let kind = KINDS.iter().find(|it| it.kind.eq_ignore_ascii_case(kind))?;
    let name = words.next()?.trim_matches(['"', '.', ',', ':']);
    let is_name = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte));
    is_name.then_some((*kind, name))
}

fn meta<'s>(facts: &Facts<'s>, kind: Kind, ns: &str, name: &str) -> Result<Option<&'s Meta>, Gap> {
    Ok(match kind.plural {
        "configmaps" => facts.object::<ConfigMap>(ns, name)?.map(|it| &it.metadata),
        "jobs" => facts.object::<Job>(ns, name)?.map(|it| &it.metadata),
        "deployments" => facts.object::<Deployment>(ns, name)?.map(|it| &it.metadata),
        "daemonsets" => facts.object::<DaemonSet>(ns, name)?.map(|it| &it.metadata),
        _ => facts.object::<Service>(ns, name)?.map(|it| &it.metadata),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_what_it_cannot_delete() {
        for (error, expected) in [
            (
                "failed to delete existing results ConfigMap rook-ceph-detect-version. failed to delete ConfigMap rook-ceph-detect-version. gave up waiting after 20 retries",
                Some(("ConfigMap", "rook-ceph-detect-version")),
            ),
            ("failed to delete deployment \"rook-ceph-mon-c\"", Some(("Deployment", "rook-ceph-mon-c"))),
            ("failed to delete pool x", None),
            ("timed out", None),
        ] {
            assert_eq!(deleted(error).map(|(kind, name)| (kind.kind, name)), expected, "{error}");
        }
    }
}
