//! Prepare jobs: their owners, and which created fewer OSDs than the CephCluster requests.

use std::collections::BTreeMap;

use crate::check::Remedy;
use crate::cluster::osd::OsdPods;
use crate::cluster::rook::operator;
use crate::facts::Cluster;
use crate::facts::tables::PodRow;
use crate::objects::rook::Storage;
use crate::route::disk::jobs::is_of;
use crate::shell::Command;

/// Pods of jobs that succeeded but should have created more OSDs than exist.
pub(crate) fn short<'r>(
    storage: &'r Storage,
    prepare: &'r [PodRow],
    present: &'r BTreeMap<i64, OsdPods<'r>>,
) -> impl Iterator<Item = &'r PodRow> {
    let by_node = by_node(present);
    let here = move |pod: &PodRow| by_node.get(pod.node.as_str()).copied().unwrap_or_default();
    prepare.iter().filter(move |pod| pod.is_done() && is_short(storage, pod, here(pod), present.len()))
}

/// Nodes with fewer OSDs than others that are looked at: where nodes differ by design, many are.
const BEHIND: usize = 3;

/// With no more nodes than this the logs of all jobs are worth a look.
const FEW: usize = 8;

/// All jobs of a small cluster where every device may be used, or devices are named.
pub(crate) fn of_few<'r>(storage: &Storage, prepare: &'r [PodRow]) -> impl Iterator<Item = &'r PodRow> + use<'r> {
    let are_named = !storage.devices.is_empty() || storage.nodes.iter().any(|node| !node.devices.is_empty());
    let are_few = (storage.use_all_devices == Some(true) || are_named) && prepare.len() <= FEW;
    prepare.iter().filter(move |pod| are_few && pod.is_done())
}

/// The jobs of nodes that have OSDs, and fewer than others, where every device may be used: of those with the fewest.
pub(crate) fn behind_others<'r>(
    storage: &Storage,
    prepare: &'r [PodRow],
    present: &BTreeMap<i64, OsdPods<'r>>,
) -> impl Iterator<Item = &'r PodRow> + use<'r> {
    let by_node = by_node(present);
    let most = by_node.values().copied().max().unwrap_or_default();
    let done = prepare.iter().filter(|pod| storage.use_all_devices == Some(true) && pod.is_done());
    let here = done.filter_map(|pod| Some((*by_node.get(pod.node.as_str())?, pod)));
    let mut behind: Vec<(usize, &PodRow)> = here.filter(|(here, _)| *here < most).collect();
    behind.sort_by_key(|(here, _)| *here);
    behind.into_iter().take(BEHIND).map(|(_, pod)| pod)
}

/// How many OSDs each node has.
fn by_node<'r>(present: &BTreeMap<i64, OsdPods<'r>>) -> BTreeMap<&'r str, usize> {
    let mut by_node: BTreeMap<&str, usize> = BTreeMap::new();
    for node in present.values().filter_map(OsdPods::node) {
        *by_node.entry(node).or_default() += 1;
    }
    by_node
}

/// Whether OSDs of this job are certainly wanted: the CephCluster names its node, or there is no OSD at all.
/// Where any node may be used, one without OSDs is an ordinary one.
pub(crate) fn is_wanted(storage: &Storage, pod: &PodRow, present: &BTreeMap<i64, OsdPods<'_>>) -> bool {
    !storage.use_all_nodes || present.is_empty() || storage.nodes.iter().any(|node| is_of(pod, &node.name))
}

/// Fewer OSDs than devices listed for the job's node, or than PVCs, or none at all: `here` counts its node, `all` the
/// cluster.
fn is_short(storage: &Storage, pod: &PodRow, here: usize, all: usize) -> bool {
    let node = storage.nodes.iter().find(|node| is_of(pod, &node.name));
    let pvcs = storage.claims();
    match node {
        Some(node) if !node.devices.is_empty() => here < node.devices.len(),
        Some(_) => here == 0,
        None if pvcs > 0 && !pod.name.contains(pod.node.as_str()) => all < pvcs,
        None if !storage.devices.is_empty() => here < storage.devices.len(),
        None => here == 0,
    }
}

/// Adds the commands that have a job recreated.
pub(crate) fn once_more(remedy: Remedy, cluster: &Cluster, job: &str, needs_repair: bool) -> Remedy {
    let delete = Command::changes(format!("kubectl -n {} delete job {job}", cluster.ns));
    remedy
        .step(if needs_repair { delete.when("when that is repaired") } else { delete })
        .step(operator::restart(&cluster.operator_ns).after_that())
}
