//! A node that someone has marked as powered off.

use super::{Inspected, Node};
use crate::check::Severity;
use crate::checks::node::drain_blocked::is_out_of_service;
use crate::cure::osd_removal::Removal;
use crate::cure::recovery::remove_node;
use crate::facts::Gap;
use crate::objects::kube;

/// The steps that remove it, if no data is lost with its OSDs.
pub(super) fn removal(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let Node { facts, name, finding, .. } = node;
    let fenced = facts.object::<kube::Node>("", name)?.filter(|object| is_out_of_service(object));
    let Some(object) = fenced.filter(|_| finding.severity == Severity::Critical) else {
        return Ok(Inspected::default());
    };
    let host = object.metadata.labels.get("kubernetes.io/hostname").map_or(*name, String::as_str);
    let mut osds: Vec<i64> = finding.at.iter().filter_map(|place| place.as_daemon("osd")?.parse().ok()).collect();
    // A portable OSD is intact and starts on another node. A purge would delete its PVCs.
    let portable = facts.deployments_where("app=rook-ceph-osd,portable=true")?;
    osds.retain(|id| portable.iter().all(|row| row.name != format!("rook-ceph-osd-{id}")));
    let Some(removal) = Removal::of(facts, &osds)? else { return Ok(Inspected::default()) };
    Ok(Inspected { recovery: remove_node(facts, name, host, removal.purge())?, ..Inspected::default() })
}
