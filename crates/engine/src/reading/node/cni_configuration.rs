//! A CNI configuration file that is incomplete, or that only the peers of a node have.

use super::{Inspected, Node, proved};
use crate::action::{Mutation, Object};
use crate::check::{Remedy, Text};
use crate::checks::net::whereabouts_down::is_installer;
use crate::checks::node::cni_not_ready::AGENTS;
use crate::cluster::names::list;
use crate::cluster::net::multus::multus_pods;
use crate::facts::inspect::node::NodeOutput;
use crate::facts::tables::PodRow;
use crate::facts::{Gap, both, optional};
use crate::hop::attachment::{cni_files, lacks_path};
use crate::hop::host::peers;
use crate::products::kube_ovn;
use crate::shell::Command;
use crate::{say, time};

const UNFINISHED: &str = "does not end with }";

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
    let (facts, default) = (&node.facts.fresh(), default_network(own));
    let peers = optional(peers(facts, node.name, None))?.unwrap_or_default();
    let read = facts.each(peers, |facts, it| cni_files(facts, it))?.seen;
    let peers = Vec::from_iter(read.into_iter().filter_map(|(name, it)| Some((name, default_network(it?)?))));
    let lacked = peers.iter().map(|(_, file)| *file).find(|file| used(own).all(|(name, _)| name != *file));
    // Multus derives its own file from that of the default network, and takes whichever it finds when it starts.
    let found = match (lacked, default) {
        (Some(file), _) => {
            let cause = say!("{} lacks {}, the CNI configuration of the default network", node.name, file);
            let have = list(peers.iter().filter(|(_, it)| *it == file).map(|(name, _)| name));
            written_again(node, file, cause, &format!("missing; on {have} present"))?
        }
        (None, Some(file)) if own.cni_incomplete.contains(file) => {
            written_again(node, file, incomplete(node, file), UNFINISHED)?
        }
        (None, Some(_)) if !peers.is_empty() => of_multus(node, own)?,
        _ => None,
    };
    Ok(found.map_or_else(|| of_whereabouts(node), |it| Ok(Some(it)))?.unwrap_or_default())
}

/// Only for an error of whereabouts: a node may have no network that needs it.
fn of_whereabouts(node: &Node<'_, '_>) -> Result<Option<Inspected>, Gap> {
    let facts = &node.facts.fresh();
    if node.messages("whereabouts").chain(node.messages("storage engine")).next().is_none() {
        return Ok(None);
    }
    let lacked = both(lacks_path(facts, node.name, ".kubeconfig"), lacks_path(facts, node.name, "whereabouts.conf"))?;
    let Some((file, peer)) = lacked.0.or(lacked.1) else { return Ok(None) };
    let Some((name, pod)) = agent(node, is_installer)? else { return Ok(None) };
    Ok(proved(
        "whereabouts-configuration-lost",
        say!("{} lacks {}", node.name, file),
        Remedy::proved(say!("restart {} on {}, which writes the file again", name, node.name)).step(restart(pod)),
        node.evidence(file, format!("missing; on {peer} present")),
    ))
}

/// The pod of such a DaemonSet on the node. One that is starting has not written its files yet.
fn agent<'s>(node: &Node<'_, 's>, is_it: impl Fn(&str) -> bool) -> Result<Option<(&'s str, &'s PodRow)>, Gap> {
    let facts = &node.facts.fresh();
    let sets = optional(facts.daemon_sets())?.unwrap_or_default().iter().filter(|it| is_it(&it.metadata.name));
    let tables = facts.each(sets, |facts, set| facts.pods_where(&set.metadata.namespace, &set.pod_labels()))?.seen;
    Ok(tables
        .into_iter()
        .find_map(|(set, rows)| Some((&*set.metadata.name, rows.iter().find(|it| runs_here(node, it))?))))
}

fn incomplete(node: &Node<'_, '_>, file: &str) -> Text {
    say!("the CNI configuration {} on {} is incomplete", file, node.name)
}

fn of_multus(node: &Node<'_, '_>, own: &NodeOutput) -> Result<Option<Inspected>, Gap> {
    let Some((file, true)) = used(own).next().filter(|(name, _)| own.cni_incomplete.contains(*name)) else {
        return Ok(None);
    };
    let Some(pod) = multus_pods(node.facts)?.into_iter().find(|it| runs_here(node, it)) else { return Ok(None) };
    Ok(proved(
        "cni-configuration-incomplete",
        incomplete(node, file),
        Remedy::proved(say!("restart {} on {}, which writes the file again", "Multus", node.name)).step(restart(pod)),
        node.evidence(file, UNFINISHED),
    ))
}

/// `None` unless the agent that writes this file runs on the node.
fn written_again(node: &Node<'_, '_>, file: &str, cause: Text, state: &str) -> Result<Option<Inspected>, Gap> {
    let Some((name, pod)) = agent(node, |it| writes(it, file))? else { return Ok(None) };
    let does = say!(
        "restart {} on {}, which writes the file again. Do not restart Multus before that: it would take another file there for the default network",
        name,
        node.name
    );
    let remedy = Remedy::proved(does).step(restart(pod));
    Ok(proved("default-network-configuration-lost", cause, remedy, node.evidence(file, state)))
}

/// An agent and its file share the name of their product: `calico-node` and `10-calico.conflist`.
fn writes(daemon_set: &str, file: &str) -> bool {
    let mut product = daemon_set.split('-').filter(|it| !["kube", "node", "cni", "ds", "net", "agent"].contains(it));
    (daemon_set == kube_ovn::CNI || AGENTS.contains(&daemon_set)) && product.any(|it| file.contains(it))
}

fn runs_here(node: &Node<'_, '_>, pod: &PodRow) -> bool {
    pod.node == node.name && pod.is_well() && !pod.has_started_within(time::FIRST_RETRIES)
}

fn restart(pod: &PodRow) -> Command {
    Mutation::Restart(Object::pod(&pod.ns, &pod.name)).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agent_writes_only_the_file_of_its_product() {
        assert!(writes("kube-ovn-cni", "01-kube-ovn.conflist") && writes("kube-flannel-ds", "10-flannel.conflist"));
        assert!(!writes("calico-node", "05-cilium.conflist") && !writes("kube-flannel-ds", "01-kube-ovn.conflist"));
    }
}
