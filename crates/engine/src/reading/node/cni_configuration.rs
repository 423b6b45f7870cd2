//! A CNI configuration file that is incomplete, or that only the peers of a node have.

use super::{Inspected, Node, proved};
use crate::action::{Mutation, Object};
use crate::check::Remedy;
use crate::checks::node::cni_not_ready::AGENTS;
use crate::cluster::names::list;
use crate::cluster::net::multus::multus_pods;
use crate::facts::inspect::node::NodeOutput;
use crate::facts::tables::PodRow;
use crate::facts::{Gap, optional};
use crate::hop::attachment::cni_files;
use crate::hop::host::peers;
use crate::products::kube_ovn;
use crate::shell::Command;
use crate::{say, time};

/// The runtime ignores other files.
pub(super) fn is_used(name: &str) -> bool {
    [".conf", ".conflist", ".json"].iter().any(|end| name.ends_with(end))
}

/// In the order in which they are tried, each with whether it is that of Multus.
fn used(files: &NodeOutput) -> impl Iterator<Item = (&str, bool)> {
    let all = files.cni_configuration.iter().flatten().filter(|(name, _)| is_used(name));
    all.map(|(name, names_multus)| (name.as_str(), *names_multus || name.contains("multus")))
}

fn default_network(files: &NodeOutput) -> Option<&str> {
    used(files).find(|(_, is_multus)| !is_multus).map(|(name, _)| name)
}

pub(super) fn compare(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let Some(own) = cni_files(node.facts, node.name)?.filter(|it| it.cni_configuration.is_some()) else {
        return Ok(Inspected::default());
    };
    // Multus waits for the file of the default network, so that comes first.
    let found = match of_default_network(node, own)? {
        None => of_multus(node, own)?,
        found => found,
    };
    Ok(found.unwrap_or_default())
}

fn of_multus(node: &Node<'_, '_>, own: &NodeOutput) -> Result<Option<Inspected>, Gap> {
    let Some((file, true)) = used(own).next().filter(|(name, _)| own.cni_incomplete.contains(*name)) else {
        return Ok(None);
    };
    let Some(pod) = multus_pods(node.facts)?.into_iter().find(|it| runs_here(node, it)) else { return Ok(None) };
    Ok(proved(
        "cni-configuration-incomplete",
        say!("the CNI configuration {} on {} is incomplete", file, node.name),
        Remedy::proved(say!("restart {} on {}, which writes the file again", "Multus", node.name)).step(restart(pod)),
        node.evidence(file, "does not end with }"),
    ))
}

fn of_default_network(node: &Node<'_, '_>, own: &NodeOutput) -> Result<Option<Inspected>, Gap> {
    let facts = &node.facts.fresh();
    let peers = optional(peers(facts, node.name, None))?.unwrap_or_default();
    let read = facts.each(peers, |facts, it| cni_files(facts, it))?.seen;
    let peers = Vec::from_iter(read.into_iter().filter_map(|(name, it)| Some((name, default_network(it?)?))));
    let Some(&(_, file)) = peers.first().filter(|(_, first)| peers.iter().all(|(_, it)| it == first)) else {
        return Ok(None);
    };
    let (cause, state) = match used(own).any(|(name, _)| name == file) {
        false => (say!("{} lacks {}, the CNI configuration of the default network", node.name, file), "missing"),
        true if own.cni_incomplete.contains(file) => {
            (say!("the CNI configuration {} on {} is incomplete", file, node.name), "does not end with }")
        }
        true => return Ok(None),
    };
    let sets = optional(facts.daemon_sets())?.unwrap_or_default().iter();
    let sets = sets.filter(|it| it.metadata.name == kube_ovn::CNI || AGENTS.contains(&it.metadata.name.as_str()));
    let tables = facts.each(sets, |facts, set| facts.pods_where(&set.metadata.namespace, &set.pod_labels()))?.seen;
    // An agent that is starting or down has not written it yet.
    let agent = tables.into_iter().find_map(|(set, rows)| Some((set, rows.iter().find(|it| runs_here(node, it))?)));
    let Some((set, pod)) = agent else { return Ok(None) };
    let does = say!(
        "restart {} on {}, which writes the file again. Do not restart Multus before that: it would take another file there for the default network",
        set.metadata.name,
        node.name
    );
    let there = list(peers.iter().map(|(name, _)| name));
    let evidence = node.evidence(file, format!("{state}; on {there} present"));
    Ok(proved("default-network-configuration-lost", cause, Remedy::proved(does).step(restart(pod)), evidence))
}

fn runs_here(node: &Node<'_, '_>, pod: &PodRow) -> bool {
    pod.node == node.name && pod.is_well() && !pod.has_started_within(time::FIRST_RETRIES)
}

fn restart(pod: &PodRow) -> Command {
    Mutation::Restart(Object::pod(&pod.ns, &pod.name)).into()
}
