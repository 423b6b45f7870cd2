//! A broken path whose node differs from its peers.

use std::collections::BTreeSet;

use super::path_remedies::network_name;
use crate::action::{Mutation, Object};
use crate::check::{Finding, ObjectRef, Severity, Summary};
use crate::cluster::net::networks::storage_networks;
use crate::cure::host::{Cured, cure};
use crate::facts::{Facts, Gap, both, optional};
use crate::hop::attachment::master;
use crate::hop::faults::{Failure, Fault, Mechanism};
use crate::hop::host::{Difference, Hosts, hosts};
use crate::say;
use crate::shell::Command;

pub(super) fn of_host(facts: &Facts<'_>, fault: &Fault<'_, '_>) -> Result<Option<Finding>, Gap> {
    let Some(first) = fault.failures.first() else { return Ok(None) };
    let is_of_pod = fault.pod.is_some() && !fault.failures.iter().any(|it| is_routed_by(it, fault.node));
    if is_of_pod || matches!(first.mechanism, Mechanism::PortBlocked | Mechanism::NoServiceRouting) {
        return Ok(None);
    }
    let other = if first.from.node == fault.node { first.to.node } else { first.from.node };
    let Some(hosts) = hosts(facts, fault.node, Some(other))? else { return Ok(None) };
    let networks = optional(storage_networks(facts))?.unwrap_or_default();
    let masters = networks.iter().filter_map(|it| Some(master(it.attachment?)?.0));
    let path = hosts.on_path(&Vec::from_iter(fault.failures.iter().map(|it| it.to.address.ip())), masters);
    let Some(difference) = difference(&hosts, path.as_ref(), fault, first) else { return Ok(None) };
    let Cured { cause, mut remedy, evidence } = cure(facts, &hosts, &difference)?;
    let network = network_name(first);
    let summary = match difference {
        Difference::Mtu { here, there, .. } => {
            if first.to.network.is_some() && here.mtu < there.mtu {
                remedy = remedy.steps(recreate_pods(facts, fault.node)?);
            }
            Summary::from(cause)
        }
        _ => say!("{}, so it is cut off from {}", cause, network).into(),
    };
    // Path MTU discovery works, so new connections adapt.
    let adapts = first.mechanism == Mechanism::MtuDiffers || first.result.whole == Some(true);
    let severity = if adapts { Severity::Warning } else { Severity::Critical };
    Ok(Some(Finding::new(severity, ObjectRef::node(fault.node), summary, remedy).evidence([evidence])))
}

/// Whether a connection leaves through the routes of this host, and not through an interface of the pod in that network.
fn is_routed_by(Failure { from, to, interface, .. }: &Failure<'_, '_>, node: &str) -> bool {
    let has_own_way = interface.is_some_and(|it| !from.seen.default.contains(&it.name));
    from.node == node && (from.access.is_on_host_network() || (to.network.is_some() && !has_own_way))
}

fn difference<'s>(
    hosts: &Hosts<'s>,
    path: Option<&BTreeSet<String>>,
    fault: &Fault<'_, '_>,
    first: &Failure<'_, '_>,
) -> Option<Difference<'s>> {
    if matches!(first.mechanism, Mechanism::LargePacketsDropped | Mechanism::MtuDiffers) {
        return hosts.mtu(path);
    }
    // The routes to a node's own pods are not read.
    let is_local = |it: &Failure<'_, '_>| it.to.node == fault.node && it.to.network.is_none();
    let mut routed = fault.failures.iter().filter(|it| is_routed_by(it, fault.node) && !is_local(it));
    let is_pod = |it: &Failure<'_, '_>| it.to.network.is_none() && !it.to.is_on_host_network;
    let route = routed
        .find_map(|it| hosts.toward(it.to.address.ip(), it.to.network.is_none().then_some(it.to.node), is_pod(it)));
    let is_overlay = fault.failures.iter().any(is_pod);
    let others = || hosts.tunnel().filter(|_| is_overlay).or_else(|| hosts.down(path));
    route.or_else(|| others().filter(|_| fault.pod.is_none() && first.mechanism != Mechanism::NoRoute))
}

/// Recreates the node's Ceph pods: the interface of a pod shrinks with its parent, but does not grow with it.
fn recreate_pods(facts: &Facts<'_>, node: &str) -> Result<Vec<Command>, Gap> {
    let ((osds, mons), mgrs) = both(both(facts.osd_pods(), facts.mon_pods()), facts.mgr_pods())?;
    let here = osds.iter().chain(mons).chain(mgrs).filter(|row| row.node == node && !row.is_replaced());
    Ok(here.map(|row| Command::from(Mutation::Restart(Object::pod(&row.ns, &row.name))).after_that()).collect())
}
