//! A node whose runtime finds no network although the agent of the CNI runs there: the files between them are at fault.

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, Remedy};
use crate::checks::node::cni_not_ready::AGENTS;
use crate::checks::node::node_not_ready::restart_runtime;
use crate::cluster::kube::pods::last_words;
use crate::cluster::net::multus::multus_pods;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::objects::kube::DaemonSet;
use crate::products::{kube_ovn, multus};
use crate::say;
use crate::shell::Command;

/// The finding with what follows from an agent that runs; as it is if none is seen to run.
pub(crate) fn despite_agent(facts: &Facts<'_>, node: &NodeRow, finding: Finding) -> Result<Finding, Gap> {
    let is_agent =
        |set: &&DaemonSet| set.metadata.name == kube_ovn::CNI || AGENTS.contains(&set.metadata.name.as_str());
    let sets = facts.daemon_sets()?.iter().filter(is_agent);
    let tables = facts.each(sets, |facts, set| facts.pods_where(&set.metadata.namespace, &set.pod_labels()));
    let (tables, of_multus) = both(tables, multus_pods(facts).settled())?;
    let agents = tables.seen.iter().flat_map(|(_, rows)| rows.iter()).filter(|row| row.node == node.name);
    let agents: Vec<_> = agents.collect();
    let (Some(agent), Ok(of_multus)) = (agents.first(), of_multus) else { return Ok(finding) };
    let of_multus = of_multus.into_iter().find(|row| row.node == node.name);
    if !tables.blind.is_empty() || !agents.iter().chain(&of_multus).all(|row| row.is_well()) {
        return Ok(finding);
    }
    let mut evidence = vec![Evidence::pod_row(agent, &agent.ns)];
    // Multus writes the file whose name comes first, and only that one counts.
    let (writer, file) = match of_multus {
        Some(row) => {
            if let Ok(pod) = facts.pod(&row.ns, &row.name).settled()? {
                evidence.extend(last_words(facts, pod, multus::container(pod), &["[error]"])?);
            }
            (row, say!("the Multus file 00-multus.conf"))
        }
        None => (*agent, say!("the configuration that it writes")),
    };
    let summary = say!(
        "network plugin on node {} is not ready although {} is running there, so no pod can start; {} is probably missing, empty or corrupt",
        node.name,
        agent.name,
        file
    );
    let remedy = Remedy::proved(say!(
        "delete pod {}: the new one rewrites the file, and the node becomes Ready on its own. If it does not, check whether the container runtime reads a different directory than the pod writes to, or a corrupt file there sorts first by name",
        writer.name
    ))
    .step(Mutation::Restart(Object::pod(&writer.ns, &writer.name)).into())
    .step(Command::reads("ls -l /etc/cni/net.d").on(&node.name))
    .step(restart_runtime(node).when("if the files are correct and the node stays NotReady"));
    Ok(finding.explained(summary, remedy).inferred().evidence(evidence))
}
