//! Reads the mounts of Ceph volumes from the CSI node plugins.

use std::collections::BTreeSet;

use super::applications::troubles;
use super::attaches;
use super::csi_plugins::{is_ceph_driver, plugins};
use crate::facts::query::{Mount, MountState};
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, both, optional};
use crate::products::ceph_csi::family;

/// A diagnosis inspects the mounts of at most this many nodes.
pub const NODES: usize = 8;

pub fn on_node<'s>(facts: &Facts<'s>, node: &str) -> Result<&'s [Mount], Gap> {
    let (row, container) = node_plugin(facts, node)?;
    facts.mounts(row, &container)
}

/// A pod and its container. Either node plugin sees the mounts of both drivers.
pub(crate) fn node_plugin<'s>(facts: &Facts<'s>, node: &str) -> Result<(&'s PodRow, String), Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let found = plugins.iter().filter(|it| it.is_node_plugin()).find_map(|plugin| {
        let row = rows.iter().find(|row| row.node == node && row.is_well() && plugin.owns(row))?;
        Some((row, format!("csi-{}plugin", family(plugin.driver())?)))
    });
    found.ok_or_else(|| Gap::NotOffered("no CSI node plugin is Ready on the node".into()))
}

/// The mounts by node, without the nodes where the inspection is not offered.
pub(crate) fn sample<'s>(facts: &Facts<'s>) -> Result<Each<&'s str, &'s [Mount]>, Gap> {
    facts.each(sampled_nodes(facts)?, |facts, node| on_node(facts, node))
}

pub(crate) fn sampled_nodes<'s>(facts: &Facts<'s>) -> Result<Vec<&'s str>, Gap> {
    Ok(nodes_with_mounts(facts)?.into_iter().take(NODES).collect())
}

/// The nodes that may have mounts: first those where volumes are attached, and among those where applications fail.
pub(crate) fn nodes_with_mounts<'s>(facts: &Facts<'s>) -> Result<Vec<&'s str>, Gap> {
    let failing = optional(both(troubles(facts, "Unhealthy"), troubles(facts, "BackOff")));
    let (((classes, pvcs), nodes), (attachments, failing)) = both(
        both(both(facts.storage_classes(), facts.claims()), facts.nodes()),
        both(optional(facts.attachments()), failing),
    )?;
    let has_volumes = pvcs.iter().any(|row| {
        row.status == "Bound"
            && classes.iter().any(|it| it.metadata.name == row.storage_class && is_ceph_driver(&it.provisioner))
    });
    let failing: BTreeSet<&str> =
        failing.iter().flat_map(|(unready, crashing)| unready.iter().chain(crashing)).map(|it| it.node()).collect();
    // With drivers that attach their volumes, other nodes have no mounts.
    let drivers = optional(facts.fresh().csi_driver_objects())?.unwrap_or_default();
    let mut ceph_drivers = classes.iter().map(|it| it.provisioner.as_str()).filter(|it| is_ceph_driver(it));
    let are_listed = attachments.is_some_and(|all| !all.is_empty()) && ceph_drivers.all(|name| attaches(drivers, name));
    let attached: BTreeSet<&str> = attachments
        .unwrap_or_default()
        .iter()
        .filter(|row| family(&row.attacher).is_some())
        .map(|row| row.node.as_str())
        .collect();
    let mut nodes: Vec<&str> =
        nodes.iter().filter(|node| has_volumes && node.is_ready()).map(|node| node.name.as_str()).collect();
    nodes.retain(|node| !are_listed || attached.contains(node) || failing.contains(node));
    nodes.sort_by_key(|node| (!attached.contains(node), !failing.contains(node)));
    Ok(nodes)
}

pub(crate) fn hangs(mount: &Mount) -> bool {
    matches!(mount.state, MountState::Hangs | MountState::WaitsForOsd(_))
}
