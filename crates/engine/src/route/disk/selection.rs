//! Whether Rook takes a node of `spec.storage.nodes`, and how many OSDs it should have.

use crate::cluster::kube::pods::is_lost;
use crate::cluster::osd::{OsdPods, by_osd, osd_of_deployment};
use crate::cure::workloads::placement::has_required_labels;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::{Node, Taint, Toleration};
use crate::objects::rook::{Device, Storage, StorageNode};
use serde::Deserialize;
use std::collections::BTreeMap;

pub(crate) enum Refusal<'s> {
    Cordoned,
    NotReady,
    /// By this key of `spec.placement`.
    Affinity(&'static str),
    /// Of any effect, also PreferNoSchedule.
    Taint(&'s Taint),
}

/// Rook's own tests of a node, in its order.
pub(crate) fn refusal<'s>(facts: &Facts<'s>, node: &'s Node) -> Result<Option<Refusal<'s>>, Gap> {
    let (cluster, nodes) = both(facts.ceph_cluster(), facts.nodes())?;
    let (placement, is_forced) =
        (&cluster.spec.all["placement"], cluster.spec.all["storage"]["scheduleAlways"] == true);
    let key = if placement["osd"]["nodeAffinity"].is_null() { "all" } else { "osd" };
    let tolerations =
        ["all", "osd"].map(|key| Vec::<Toleration>::deserialize(&placement[key]["tolerations"]).unwrap_or_default());
    let taint = node.spec.taints.iter().find(|taint| !tolerations.iter().flatten().any(|it| it.covers(taint)));
    Ok(match () {
        () if !is_forced && node.spec.unschedulable => Some(Refusal::Cordoned),
        () if !is_forced && is_lost(nodes, &node.metadata.name) => Some(Refusal::NotReady),
        () if !has_required_labels(&placement[key]["nodeAffinity"], node) => Some(Refusal::Affinity(key)),
        () => taint.map(Refusal::Taint),
    })
}

/// The OSDs that are not on PVCs.
pub(crate) fn host_osds<'s>(facts: &Facts<'s>) -> Result<BTreeMap<i64, OsdPods<'s>>, Gap> {
    let (storage, mut osds) = (&facts.ceph_cluster()?.spec.storage, by_osd(facts.osd_pods()?));
    if storage.claims() > 0 && !storage.nodes.is_empty() {
        for row in facts.deployments_where("app=rook-ceph-osd,ceph.rook.io/pvc")? {
            osds.retain(|id, _| osd_of_deployment(&row.name) != Some(*id));
        }
    }
    Ok(osds)
}

/// Number of OSDs expected from the devices listed for a node.
pub(crate) fn expected_on(storage: &Storage, node: &StorageNode) -> usize {
    // A node without a selection of its own has that of the whole cluster.
    let devices = if node.devices.is_empty() && !node.selects() { &storage.devices } else { &node.devices };
    let per_device = |device: &Device| {
        let configs = [&device.config, &node.config, &storage.config];
        let told = configs.iter().find_map(|config| config.get("osdsPerDevice"));
        told.and_then(|told| told.as_str().map_or_else(|| told.as_u64(), |text| text.parse().ok())).unwrap_or(1)
    };
    total(devices.iter().map(|device| usize::try_from(per_device(device)).unwrap_or(1)))
}

/// The numbers are the administrator's, who may write any.
pub(crate) fn total(numbers: impl Iterator<Item = usize>) -> usize {
    numbers.fold(0, usize::saturating_add)
}
