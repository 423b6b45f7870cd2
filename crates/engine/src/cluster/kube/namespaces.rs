//! Tells the namespaces of the storage system from those of applications, whose Events and logs anyone there can write.

use std::collections::BTreeSet;

use crate::facts::{Facts, Gap, optional};

/// Parts of the names of the node agents that may have a namespace of their own.
const AGENTS: &[&str] = &["multus", "whereabouts", "kube-ovn", "ovs-ovn", "csi"];

/// The namespaces of Rook, Kubernetes, CSI and the network.
pub fn system_namespaces<'s>(facts: &Facts<'s>) -> Result<BTreeSet<&'s str>, Gap> {
    let mut all = BTreeSet::from(["kube-system"]);
    if facts.has_cluster() {
        let cluster = facts.cluster()?;
        all.extend([cluster.ns.as_str(), cluster.operator_ns.as_str()]);
    }
    // A name proves nothing. A pod that was admitted to the host network already has the privileges of its node.
    let agents = optional(facts.fresh().daemon_sets())?.unwrap_or_default().iter().filter(|it| {
        AGENTS.iter().any(|part| it.metadata.name.contains(part))
            && it.spec.template.spec.host_network
            && it.status.current_number_scheduled > 0
    });
    all.extend(agents.map(|it| it.metadata.namespace.as_str()));
    Ok(all)
}
