//! For each OSD that has a pod, a Deployment or an ID, the first step of its life that has not happened.

use std::collections::{BTreeMap, BTreeSet};

use super::OsdPods;
use crate::objects::ceph::{OsdTree, TreeNode};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    NotInMap,
    /// And without a Deployment.
    Destroyed,
    /// Ceph counts it as in.
    NoDeployment,
    /// Down and out, without a Deployment.
    Removed,
    /// Down and out or destroyed, without a pod.
    OutOfService,
    PodNotReady,
    Down,
    Out,
}

pub(crate) struct Osd<'s> {
    pub id: i64,
    pub in_map: Option<&'s TreeNode>,
    pub pods: Option<OsdPods<'s>>,
    pub stop: Option<Stop>,
}

/// What was not read stops no OSD.
pub(crate) fn walk<'s>(
    pods: &BTreeMap<i64, OsdPods<'s>>,
    deployed: Option<&BTreeSet<i64>>,
    tree: Option<&'s OsdTree>,
) -> Vec<Osd<'s>> {
    let in_map = tree.into_iter().flat_map(|it| it.osds().chain(&it.stray));
    let in_map: BTreeMap<i64, &TreeNode> = in_map.map(|it| (it.id, it)).collect();
    let ids: BTreeSet<i64> = in_map.keys().chain(pods.keys()).chain(deployed.into_iter().flatten()).copied().collect();
    let osd = |id| {
        let (in_map, pods) = (in_map.get(&id).copied(), pods.get(&id).cloned());
        let is_ready = pods.as_ref().map(OsdPods::is_well);
        let stop = match in_map {
            Some(it) => stop(it, deployed.is_some_and(|it| !it.contains(&id)), is_ready),
            None if tree.is_some() => Some(Stop::NotInMap),
            None => (is_ready == Some(false)).then_some(Stop::PodNotReady),
        };
        Osd { id, in_map, pods, stop }
    };
    ids.into_iter().map(osd).collect()
}

/// `is_ready` is `None` without a pod.
fn stop(osd: &TreeNode, lacks_deployment: bool, is_ready: Option<bool>) -> Option<Stop> {
    let (is_down, is_out, is_destroyed) = (osd.is_down(), osd.reweight == 0.0, osd.status == "destroyed");
    Some(match is_ready {
        _ if lacks_deployment && is_destroyed => Stop::Destroyed,
        _ if lacks_deployment && !is_out => Stop::NoDeployment,
        _ if lacks_deployment && is_down => Stop::Removed,
        None if is_destroyed || (is_down && is_out) => Stop::OutOfService,
        None if is_down => Stop::PodNotReady,
        Some(false) => Stop::PodNotReady,
        _ if is_down => Stop::Down,
        _ if is_out => Stop::Out,
        _ => return None,
    })
}

/// Ceph's entries of the OSDs that stop there.
pub(crate) fn stopped_at<'s>(osds: &[Osd<'s>], stop: Stop) -> Vec<&'s TreeNode> {
    osds.iter().filter(|it| it.stop == Some(stop)).filter_map(|it| it.in_map).collect()
}
