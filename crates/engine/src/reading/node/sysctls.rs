//! The kernel's network settings in which a node differs from two others.

use super::{Inspected, Node, measured, proved};
use crate::check::{Place, Remedy};
use crate::cluster::node::node_access;
use crate::cluster::node::node_access::Access;
use crate::facts::{Gap, optional};
use crate::say;
use crate::shell::Command;

const PEERS: usize = 2;
const FORWARD: &str = "net/ipv4/ip_forward";

pub(super) fn compare(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let facts = node.facts;
    let is_peer = |name: &&str| !node.finding.at.contains(&Place::node(*name));
    let mut peers = Vec::from_iter(facts.osd_pods()?.iter().map(|it| it.node.as_str()).filter(is_peer));
    peers.sort_unstable();
    peers.dedup();
    let read = facts.each([node.name].into_iter().chain(peers.into_iter().take(PEERS)), |facts, name| {
        let access = node_access::find(facts, name, Access::is_on_host_network)?;
        access.map(|it| facts.sysctls(it.pod, &it.container.name)).transpose()
    })?;
    let mut read = read.seen.into_iter().filter_map(|(name, all)| Some((name, all?)));
    let (Some((_, own)), Some((peer, first))) = (read.next().filter(|(name, _)| *name == node.name), read.next())
    else {
        return Ok(Inspected::default());
    };
    let second = read.next().map_or(first, |(_, all)| all);
    let differ = first.iter().filter_map(|(key, value)| {
        let own = own.get(key).filter(|it| *it != value && second.get(key) == Some(value))?;
        Some(format!("{}: {own} (peer: {value})", key.replace('/', ".")))
    });
    let differ = Vec::from_iter(differ);
    let evidence = node.evidence(&format!("compared with {peer}"), differ.join("; "));
    let network = optional(facts.ceph_cluster())?.map(|it| &it.spec.network);
    let uses_pod_network = network.is_some_and(|it| it.provider.is_empty() && !it.host_network);
    if !uses_pod_network || [own, first, second].map(|it| it.get(FORWARD)) != [Some(&0), Some(&1), Some(&1)] {
        return Ok(measured(evidence).filter(|_| !differ.is_empty()).unwrap_or_default());
    }
    let remedy = Remedy::proved(say!("enable it, and correct the file in /etc/sysctl.d that disables it"))
        .step(Command::changes("sysctl -w net.ipv4.ip_forward=1").on(node.name));
    let cause = say!("IP forwarding is disabled on {} (net.ipv4.ip_forward)", node.name);
    Ok(proved("ip-forwarding-disabled", cause, remedy, evidence).unwrap_or_default())
}
