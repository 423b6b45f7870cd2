//! The pods that wait for the mount of a Ceph volume.

use std::collections::BTreeSet;

use super::ceph_classes;
use crate::cluster::names::grouped;
use crate::cluster::sample;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::{Pod, StorageClass};

/// The pods that are on a node and wait for Ceph volumes, the newest first, each with the StorageClasses of these.
fn waiting<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Pod, Vec<&'s StorageClass>)>, Gap> {
    let pods = facts.list::<Pod>(None, Select::field("status.phase=Pending,spec.nodeName!="));
    let (pods, (volumes, classes)) = both(pods, both(facts.volumes(), ceph_classes(facts)))?;
    let mut waiting = Vec::from_iter(pods.iter().filter(|it| !it.has_sandbox()).map(|it| (it, Vec::new())));
    waiting.sort_by_key(|(it, _)| std::cmp::Reverse(it.unready_since()));
    let users = waiting.iter().enumerate().flat_map(|(at, (pod, _))| pvcs_of(pod).map(move |pvc| (pvc, at)));
    let users = grouped(users);
    for volume in volumes {
        for at in users.get(&volume.claim).into_iter().flatten() {
            waiting[*at].1.extend(classes.get(volume.storage_class.as_str()));
        }
    }
    Ok(waiting)
}

/// Those pods, which may still be in progress. Of many, the first are of different nodes and StorageClasses.
pub(crate) fn mounting<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Pod, &'s StorageClass)>, Gap> {
    let all = waiting(facts)?.into_iter().filter_map(|(pod, classes)| Some((pod, *classes.first()?))).collect();
    let (first, others) = sample::split(all, |&(pod, class)| (&pod.spec.node_name, &class.metadata.name));
    Ok([first, others].concat())
}

/// As the table of PVs names them.
fn pvcs_of(pod: &Pod) -> impl Iterator<Item = String> {
    pod.claims().map(|it| format!("{}/{it}", pod.metadata.namespace))
}

/// The volumes of a pod's PVCs.
pub(crate) fn bound_to<'v>(pod: &Pod, volumes: &'v [VolumeRow]) -> impl Iterator<Item = &'v VolumeRow> + use<'v> {
    let pvcs = Vec::from_iter(pvcs_of(pod));
    volumes.iter().filter(move |it| pvcs.contains(&it.claim))
}

/// The node of each of these pods, with each CephFS that it has a volume in.
pub(crate) fn awaited_filesystems<'s>(facts: &Facts<'s>) -> Result<BTreeSet<(&'s str, &'s str)>, Gap> {
    let used = waiting(facts)?.into_iter().flat_map(|(pod, classes)| classes.into_iter().map(move |it| (pod, it)));
    Ok(used
        .filter_map(|(pod, it)| Some((pod.spec.node_name.as_str(), it.parameters.get("fsName")?.as_str())))
        .collect())
}
