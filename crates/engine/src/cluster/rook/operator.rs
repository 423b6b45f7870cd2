//! The Rook operator's Deployment, pod, log and settings.

use serde_json::{Value, json};

use crate::action::{Mutation, Object, Upgrade};
use crate::check::ObjectRef;
use crate::facts::Settled;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, Select, kinds, optional};
use crate::objects::kube::{ConfigMap, Deployment};
use crate::objects::rook::CephCluster;
use crate::operation::Resource;
use crate::products::version::{Version, image_version, parse_version};
use crate::shell::Command;

/// The name of the operator's Deployment and of its container.
pub const OPERATOR: &str = "rook-ceph-operator";

/// This label on a Deployment (or on the CephCluster) keeps the operator's hands off it.
pub const DO_NOT_RECONCILE: &str = "ceph.rook.io/do-not-reconcile";

/// The ConfigMap of the operator's settings; what it holds goes before the environment.
pub const OPERATOR_CONFIG: &str = "rook-ceph-operator-config";

/// Keeps an operator to its own namespace. Rook's code takes "true" where nothing is set.
pub(crate) const OWN_NAMESPACE_ONLY: &str = "ROOK_CURRENT_NAMESPACE_ONLY";

/// The operator of this cluster; none if its namespace holds none.
pub fn operator<'s>(facts: &Facts<'s>) -> Result<Option<&'s Deployment>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    Ok(facts.operators()?.iter().find(|operator| operator.metadata.namespace == *ns))
}

pub(crate) fn operator_object(facts: &Facts<'_>) -> Result<ObjectRef, Gap> {
    Ok(ObjectRef::new(kinds::DEPLOYMENT, &facts.cluster()?.operator_ns, OPERATOR))
}

/// The command that restarts the operator, which then reconciles everything again.
pub(crate) fn restart(ns: &str) -> Command {
    Mutation::Restart(Object::deployment(ns, OPERATOR)).into()
}

/// The command that gives the operator another release of Rook.
pub(crate) fn upgrade(ns: &str, release: &str) -> Command {
    Mutation::Upgrade(Upgrade::OperatorImage { ns: ns.into(), image: format!("docker.io/rook/ceph:{release}") }).into()
}

/// Whether an operator looks after the CephClusters of a namespace; none if its setting comes from a place
/// that is not read, such as a ConfigMap of someone else.
pub(crate) fn watches(facts: &Facts<'_>, operator: &Deployment, ns: &str) -> Result<Option<bool>, Gap> {
    let home = &operator.metadata.namespace;
    if home == ns {
        return Ok(Some(true));
    }
    let config = facts.object::<ConfigMap>(home, OPERATOR_CONFIG)?;
    if let Some(setting) = config.and_then(|config| config.data.get(OWN_NAMESPACE_ONLY)) {
        return Ok(Some(setting != "true"));
    }
    let mut variables = operator.spec.template.spec.containers.iter().flat_map(|container| &container.env);
    Ok(match variables.find(|variable| variable.name == OWN_NAMESPACE_ONLY) {
        Some(variable) if variable.value.is_empty() => None,
        Some(variable) => Some(variable.value != "true"),
        None => Some(false),
    })
}

/// The operator's pod that counts: not one that was replaced, if there is another.
pub fn operator_pod<'s>(facts: &Facts<'s>) -> Result<Option<&'s PodRow>, Gap> {
    let pods = facts.operator_pods()?;
    Ok(pods.iter().find(|pod| !pod.is_replaced()).or(pods.first()))
}

/// The operator's log and the pod that writes it. A pod that has never run has no log.
pub fn operator_log<'s>(facts: &Facts<'s>) -> Result<Option<(&'s PodRow, &'s Log)>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let has_run = |pod: &&PodRow| pod.restarts > 0 || !(pod.is_pending() || pod.is_starting());
    let Some(pod) = operator_pod(facts)?.filter(has_run) else { return Ok(None) };
    Ok(Some((pod, facts.log(ns, &pod.name, OPERATOR)?)))
}

/// The version in the tag of the operator's image; none if there is no tag, or the operator cannot be read:
/// it only decides what a remedy says.
pub fn rook_version(facts: &Facts<'_>) -> Result<Option<Version>, Gap> {
    let operator = operator(facts).settled()?.unwrap_or_default();
    Ok(operator.and_then(|operator| image_version(&operator.spec.template.spec.containers.first()?.image)))
}

/// The version of the chart that installed the operator.
pub(crate) fn chart_version(operator: &Deployment) -> Option<Version> {
    parse_version(operator.metadata.labels.get("helm.sh/chart")?.strip_prefix("rook-ceph-")?)
}

/// The command that sets keys of the operator's ConfigMap: `{"CSI_ENABLE_CSIADDONS": "false"}`.
pub(crate) fn configure(ns: &str, data: Value) -> Command {
    Mutation::patch(Object::of(Resource::ConfigMap, ns, OPERATOR_CONFIG), json!({"data": data})).into()
}

/// The CephClusters of all namespaces, or else those that the diagnosis has seen.
pub(crate) fn clusters<'s>(facts: &Facts<'s>) -> Result<&'s [CephCluster], Gap> {
    optional(facts.list(None, Select::all()))?.map_or_else(|| facts.ceph_clusters(), Ok)
}
