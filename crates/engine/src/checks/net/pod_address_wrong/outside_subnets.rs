//! Pods that got their address from another network plugin than Kube-OVN.

use std::collections::BTreeSet;

use ipnet::IpNet;

use crate::action::{Mutation, Pods};
use crate::check::Finding;
use crate::cluster::names::grouped;
use crate::facts::{Facts, Gap, Settled, Unknown, kinds, known};
use crate::findings::recreate::{Addressed, address_of, readdressed};
use crate::lang::listed;
use crate::objects::kube_ovn::Subnet;
use crate::say;

/// One pod may be special; on a node that took another configuration all are.
const SOME: usize = 2;
/// Pods of a node that are opened.
const LOOKED_AT: usize = 4;

/// The nodes whose pods all lie outside of every Subnet, while those of others lie inside.
pub(crate) fn findings(
    facts: &Facts<'_>,
    pods: &[Addressed<'_>],
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    if !facts.installed(kinds::SUBNET)? {
        return Ok(Vec::new());
    }
    let Some(subnets) = known(facts.subnets().settled()?, gaps) else { return Ok(Vec::new()) };
    let nets: Vec<IpNet> = subnets.iter().flat_map(Subnet::nets).collect();
    let by_node = grouped(pods.iter().map(|pod| (pod.0.node.as_str(), *pod)));
    let is_inside = |pod: &Addressed<'_>| nets.iter().any(|net| net.contains(&pod.1));
    let (right, wrong): (Vec<_>, Vec<_>) = by_node.into_iter().partition(|(_, pods)| pods.iter().any(is_inside));
    // Where it is so on many nodes, these addresses are given out in another way.
    if wrong.len() >= right.len() {
        return Ok(Vec::new());
    }
    // A node may have more addresses than one, and pods on the host network have one of these.
    let suspects = wrong.iter().flat_map(|(_, pods)| pods.iter().take(LOOKED_AT).copied());
    let opened = facts.each(suspects, |facts, (row, _)| facts.pod(&row.ns, &row.name))?;
    gaps.extend(opened.blind);
    let own = || opened.seen.iter().filter(|(_, pod)| !pod.spec.host_network).map(|(pod, _)| *pod);
    let of_node = wrong.iter().map(|(node, _)| (*node, own().filter(|(row, _)| row.node == *node).collect::<Vec<_>>()));
    Ok(of_node.filter(|(_, pods)| pods.len() >= SOME).map(|(node, pods)| finding(node, &pods)).collect())
}

fn finding(node: &str, pods: &[Addressed<'_>]) -> Finding {
    let addresses: BTreeSet<String> = pods.iter().take(3).map(|(_, address)| address.to_string()).collect();
    let summary = say!(
        "pods on node {} have addresses outside every Kube-OVN Subnet ({}), so they are unreachable: a different CNI configuration was used there",
        node,
        listed(&addresses)
    );
    let fix = say!(
        "move the configurations of other tools, such as Podman or CRI-O, out of /etc/cni/net.d on {}, and restart the Multus pod there, which uses the first file by name at startup. Then delete that node's pods that are on the pod network, including CoreDNS; they come back with correct addresses",
        node
    );
    let restart = Mutation::RestartPods(Pods::new("", "app", &["multus"], Some(node))).into();
    let seen = pods.iter().take(4).map(|(row, address)| address_of(row, address));
    readdressed(node, (summary, fix), Some(restart), pods).evidence(seen)
}
