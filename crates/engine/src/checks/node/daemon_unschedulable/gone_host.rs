//! An OSD whose node was deleted from Kubernetes: its disk is there, and no other node can take it.

use jiff::SignedDuration;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Remedy, Text};
use crate::cluster::node::whole_nodes;
use crate::cure::commands::ceph_call;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::say;
use crate::shell::{Command, Effect};

/// A node may join this long before the one that it replaces is deleted.
const AHEAD: SignedDuration = SignedDuration::from_hours(7 * 24);

/// The host names of nodes without an OSD that have joined about when the pod lost its own, or since.
fn newcomers<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Vec<&'s str>, Gap> {
    let (nodes, (osds, cluster)) =
        both(facts.nodes(), both(facts.osd_pods().settled(), facts.ceph_cluster().settled()))?;
    let (Ok(osds), Ok(cluster)) = (osds, cluster) else { return Ok(Vec::new()) };
    let bare = nodes.iter().filter(|node| osds.iter().all(|osd| osd.node != node.name));
    let bare = whole_nodes(facts, bare.collect())?.unwrap_or_default();
    let lost = pod.metadata.creation_timestamp.and_then(|at| at.checked_sub(AHEAD).ok());
    let since = lost.max(cluster.metadata.creation_timestamp);
    let new = bare.into_iter().map(|node| &node.metadata);
    let new = new.filter(|meta| meta.creation_timestamp > since);
    Ok(new.map(|meta| meta.labels.get("kubernetes.io/hostname").unwrap_or(&meta.name).as_str()).collect())
}

/// The way to an OSD whose disk has moved to one of these nodes.
fn moved(row: &PodRow, id: u32, host: &str, nodes: &[&str]) -> Remedy {
    let node = if let [node] = nodes { node } else { "<node>" };
    let patch = json!({"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": node}}}}});
    Remedy::proved(say!(
        "new nodes without OSDs have joined ({}), and one of them may have the disks of {}. If so, set the nodeSelector of each of its OSDs to that node, and change the name in spec.storage.nodes in the CephCluster if it is listed there: the OSDs start with their data. If not, bring {} back under the same name. Do not remove any OSD or wipe any disk until you know where the disks are",
        listed(nodes),
        host,
        host
    ))
    .step(
        Command::from(Mutation::patch(Object::deployment(&row.ns, &format!("rook-ceph-osd-{id}")), patch))
            .when("if that node has the disk"),
    )
    .step(Command::reads("lsblk -f").on(nodes.join(", ")).note("the disk of an OSD shows ceph_bluestore or LVM2_member"))
}

/// The report for a pod bound to a node with this name, which does not exist. `None` if it is not an OSD pod.
pub(crate) fn osd_without_node(
    facts: &Facts<'_>,
    row: &PodRow,
    pod: &Pod,
    host: &str,
) -> Result<Option<(Text, Remedy)>, Gap> {
    let Some(id) = row.daemon_id("rook-ceph-osd-").and_then(|id| id.parse::<u32>().ok()) else { return Ok(None) };
    let summary = say!(
        "osd.{} cannot start: its node {} no longer exists in Kubernetes, and its pod is pinned to that name",
        id,
        host
    );
    // The volume of an OSD on a PVC is bound to the old node, too.
    let nodes = if pod.metadata.labels.contains_key("ceph.rook.io/pvc") { Vec::new() } else { newcomers(facts, pod)? };
    if !nodes.is_empty() {
        return Ok(Some((summary, moved(row, id, host, &nodes))));
    }
    let remedy = Remedy::proved(
        say!("bring node {} back under the same name, if its disks still exist: re-register its kubelet, and osd.{} starts with its data. Until it is back or removed, Rook does not update any OSD", host, id)
        .then_losing(
            say!("while a placement group is inactive, that disk may hold its last replica"),
            say!("Only if the machine is gone for good, mark the OSD out, wait until `ceph osd safe-to-destroy` passes, and then purge osd.{} following Rook's procedure", id),
        ),
    )
    .step(Command::disrupts("systemctl restart kubelet").on(host).when("if the machine is there, to register it again"))
    .step(ceph_call(Effect::Reads, facts.cluster()?, &format!("osd safe-to-destroy {id}")));
    Ok(Some((summary, remedy)))
}
