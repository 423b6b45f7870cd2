//! The pods that wait for the mount of a Ceph volume.

use std::collections::BTreeSet;

use super::ceph_classes;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Select, both};
use crate::objects::kube::{Pod, StorageClass};

/// Pods that are on a node and wait for a Ceph volume, and may still be in progress.
pub(crate) fn mounting<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Pod, &'s StorageClass)>, Gap> {
    let pods = facts.list::<Pod>(None, Select::field("status.phase=Pending,spec.nodeName!="));
    let (pods, (volumes, classes)) = both(pods, both(facts.volumes(), ceph_classes(facts)))?;
    let class_of = |pod: &Pod| bound_to(pod, volumes).find_map(|it| classes.get(it.storage_class.as_str()).copied());
    let mut waiting = Vec::from_iter(pods.iter().filter(|it| !it.has_sandbox()));
    waiting.sort_by_key(|it| std::cmp::Reverse(it.unready_since()));
    Ok(waiting.into_iter().filter_map(|pod| Some((pod, class_of(pod)?))).take(OPEN_AT_MOST).collect())
}

/// The volumes of a pod's PVCs.
pub(crate) fn bound_to<'v>(pod: &Pod, volumes: &'v [VolumeRow]) -> impl Iterator<Item = &'v VolumeRow> + use<'v> {
    let pvcs = Vec::from_iter(pod.claims().map(|it| format!("{}/{it}", pod.metadata.namespace)));
    volumes.iter().filter(move |it| pvcs.contains(&it.claim))
}

/// The node of each of these pods, with each CephFS that it has a volume in.
pub(crate) fn awaited_filesystems<'s>(facts: &Facts<'s>) -> Result<BTreeSet<(&'s str, &'s str)>, Gap> {
    let (pods, (volumes, classes)) = both(mounting(facts), both(facts.volumes(), ceph_classes(facts)))?;
    let bound = pods.into_iter().flat_map(|(pod, _)| bound_to(pod, volumes).map(move |volume| (pod, volume)));
    let filesystem = |volume: &VolumeRow| classes.get(volume.storage_class.as_str()).copied()?.parameters.get("fsName");
    Ok(bound.filter_map(|(pod, volume)| Some((pod.spec.node_name.as_str(), filesystem(volume)?.as_str()))).collect())
}
