//! Pods without their storage network because Cilium keeps the CNI configuration of the nodes for itself.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::net::multus::multus_daemon_sets;
use crate::facts::{Facts, Gap, Settled};
use crate::objects::kube::ConfigMap;
use crate::say;
use crate::shell::Command;

/// Cilium then renames every other configuration, that of Multus too, whenever its agent starts.
const EXCLUSIVE: &str = "cni-exclusive";

pub(crate) fn explain(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let config = facts.object::<ConfigMap>("kube-system", "cilium-config").settled();
    let Ok(Some(config)) = config? else { return Ok(finding) };
    if config.data.get(EXCLUSIVE).is_none_or(|value| value != "true") {
        return Ok(finding);
    }
    let summary =
        say!("{}: Cilium renames the Multus CNI configuration, as its cni-exclusive setting is true", finding.summary);
    let Remedy { summary: way, steps, .. } = finding.remedy.clone();
    let remedy = Remedy::proved(say!(
        "set cni.exclusive: false in Cilium's Helm values, restart its agents and then Multus, which rewrites its configuration. After that, {}",
        way
    ))
    .step(Mutation::patch(Object::new("configmap", "kube-system", "cilium-config"), json!({"data": {EXCLUSIVE: "false"}})).into())
    .step(Mutation::Restart(Object::new("daemonset", "kube-system", "cilium")).into());
    let remedy = remedy.steps(multus_daemon_sets(facts)?.iter().map(|set| {
        let restart = Mutation::Restart(Object::new("daemonset", &set.metadata.namespace, &set.metadata.name));
        Command::from(restart).when("when its agents are Ready")
    }));
    let remedy = remedy.steps(steps.into_iter().map(|step| step.or_when("when Multus is Ready again")));
    let seen = Evidence::field(&ObjectRef::of::<ConfigMap>(&config.metadata), "data.cni-exclusive", "true");
    Ok(finding.explained(summary, remedy).evidence([seen]))
}
