//! A ServiceAccount that does not exist, although bindings name it. Its permissions are in place, so no manifest has to be applied.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Source, Text};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::names::is_name;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{ClusterRoleBinding, RoleBinding, ServiceAccount, Subject};
use crate::say;
use crate::shell::Command;

/// `None` if something could not be read.
pub(super) fn behind(facts: &Facts<'_>, evidence: &Evidence) -> Result<Option<(Text, Remedy)>, Gap> {
    let Source::Event { reason: "FailedCreate", kind, name: owner } = evidence.source() else { return Ok(None) };
    let Some((ns, name)) = account(&evidence.excerpt) else { return Ok(None) };
    let Some(binding) = optional(binding(&facts.fresh(), ns, name))?.flatten() else { return Ok(None) };
    let cause = say!("ServiceAccount {}/{} does not exist, although {} names it", ns, name, binding);
    let workload = match kind {
        "ReplicaSet" => owner.rsplit_once('-').map(|(deployment, _hash)| ("deployment", deployment)),
        "DaemonSet" => Some(("daemonset", owner)),
        _ => None,
    };
    // The controller's back-off grows to minutes, and pods that still run have tokens of the deleted account.
    let restart = workload.filter(|(_, name)| is_name(name));
    let restart = restart.map(|(kind, name)| Command::from(Mutation::Restart(Object::new(kind, ns, name))));
    let whole = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": ns}});
    let remedy = Remedy::proved(say!("create the ServiceAccount again, then restart what uses it"))
        .step(Mutation::Create(Object::new("ServiceAccount", ns, name), whole).into())
        .steps(restart);
    Ok(Some((cause, remedy)))
}

fn account(message: &str) -> Option<(&str, &str)> {
    let (ns, name) = message.split_once("error looking up service account ")?.1.split_once(':')?.0.split_once('/')?;
    (is_name(ns) && is_name(name)).then_some((ns, name))
}

/// A binding of the account, if that is missing from a namespace of the storage system.
fn binding(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Option<ObjectRef>, Gap> {
    if !system_namespaces(facts)?.contains(ns) {
        return Ok(None);
    }
    let bindings =
        both(facts.list::<RoleBinding>(Some(ns), Select::all()), facts.list::<ClusterRoleBinding>(None, Select::all()));
    let (account, (local, global)) = both(facts.object::<ServiceAccount>(ns, name), bindings)?;
    let names_it = |subjects: &[Subject]| {
        subjects.iter().any(|it| it.kind == kinds::SERVICE_ACCOUNT.kind && it.namespace == ns && it.name == name)
    };
    let local = local.iter().find(|it| names_it(&it.subjects)).map(|it| ObjectRef::of::<RoleBinding>(&it.metadata));
    let global = global.iter().find(|it| names_it(&it.subjects));
    Ok(local.or(global.map(|it| ObjectRef::of::<ClusterRoleBinding>(&it.metadata))).filter(|_| account.is_none()))
}
