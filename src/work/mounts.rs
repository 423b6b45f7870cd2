//! The pods that use volumes or buckets of this Ceph.

use std::collections::BTreeSet;

use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::csi::node_mounts::on_node;
use crate::cluster::names::some_of;
use crate::facts::{Facts, Gap, Select, both};
use crate::fix::condition::Held;
use crate::objects::kube::{PersistentVolume, Pod};
use crate::say;
use crate::watch::stage::all;

pub(super) fn has_ended(pod: &Pod) -> bool {
    ["Succeeded", "Failed"].contains(&pod.status.phase.as_str())
}

/// With several CephClusters, all but those that name another one.
fn volumes<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PersistentVolume>, Gap> {
    let (volumes, clusters) = both(facts.list::<PersistentVolume>(None, Select::all()), facts.ceph_clusters())?;
    let ns = &facts.cluster()?.ns;
    let is_of_other = |id: &String| id != ns && clusters.iter().any(|it| it.metadata.namespace == *id);
    let is_own = |it: &&PersistentVolume| {
        is_ceph_driver(&it.spec.csi.driver) && !it.spec.csi.volume_attributes.get("clusterID").is_some_and(is_of_other)
    };
    Ok(volumes.iter().filter(is_own).collect())
}

/// Those that have not ended.
pub(super) fn consumers<'s>(facts: &Facts<'s>) -> Result<Vec<&'s Pod>, Gap> {
    let pvcs = BTreeSet::from_iter(
        volumes(facts)?.into_iter().map(|it| (it.spec.claim_ref.namespace.as_str(), it.spec.claim_ref.name.clone())),
    );
    let namespaces = BTreeSet::from_iter(pvcs.iter().map(|(ns, _)| *ns).filter(|it| !it.is_empty()));
    let read = all(namespaces.into_iter().map(|ns| facts.list::<Pod>(Some(ns), Select::all())))?;
    let uses = |pod: &&Pod| !has_ended(pod) && pod.claims().any(|it| pvcs.contains(&(&pod.metadata.namespace, it)));
    Ok(read.into_iter().flatten().filter(uses).collect())
}

/// On these nodes, or on all. A pod is gone before its volume is unmounted, so the VolumeAttachments and the node plugins are asked too.
pub(super) fn are_unmounted(facts: &Facts<'_>, only: &[String]) -> Result<Held, Gap> {
    let is_here = |node: &str| only.is_empty() || only.iter().any(|it| it == node);
    let ((pods, volumes), nodes) = both(both(consumers(facts), volumes(facts)), facts.nodes())?;
    let pods = Vec::from_iter(pods.into_iter().filter(|it| is_here(&it.spec.node_name)));
    if !pods.is_empty() {
        let names = pods.iter().map(|it| format!("{}/{}", it.metadata.namespace, it.metadata.name));
        return Ok(Held::No(say!("{} still has one", some_of(names, 3))));
    }
    let names = BTreeSet::from_iter(volumes.iter().map(|it| &it.metadata.name));
    if let Some(it) = facts.attachments()?.iter().find(|it| is_here(&it.node) && names.contains(&it.volume)) {
        return Ok(Held::No(say!("{} is still attached to {}", it.volume, it.node)));
    }
    let nodes = nodes.iter().filter(|it| !volumes.is_empty() && it.is_ready() && is_here(&it.name));
    let mounted = all(nodes.map(|node| match on_node(facts, &node.name) {
        Err(Gap::NotOffered(_)) => Ok(None),
        read => Ok(read?
            .iter()
            .find(|it| names.contains(&it.volume))
            .map(|it| say!("{} is still mounted on {}", it.volume, node.name))),
    }))?;
    Ok(mounted.into_iter().flatten().next().map_or(Held::Yes, Held::No))
}
