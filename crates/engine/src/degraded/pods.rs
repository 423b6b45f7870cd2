//! Mons and OSDs by their pods, where Ceph is not queried. The health in the CephCluster can be more than a minute old.

use super::{Degradation, Kind};
use crate::facts::Facts;
use crate::facts::tables::PodRow;
use crate::say;

pub(super) fn unready(facts: &Facts<'_>, kind: Kind) -> Option<Vec<Degradation>> {
    let (daemon, pods) = match kind {
        Kind::MonDown => ("mon", facts.mon_pods().ok()?),
        Kind::OsdDown => ("osd", facts.osd_pods().ok()?),
        _ => return None,
    };
    let prefix = format!("rook-ceph-{daemon}-");
    let wanted = facts.daemon_deployments().ok()?.iter().filter(|it| it.ready.1 > 0);
    let unready = wanted.filter_map(|deployment| {
        let name = format!("{daemon}.{}", deployment.name.strip_prefix(&prefix).filter(|id| !id.contains('-'))?);
        let mut own = PodRow::named(pods, &deployment.name).iter().filter(|it| it.is_of_deployment(&deployment.name));
        let summary = match own.find(|pod| pod.is_well() && deployment.ready.0 > 0) {
            None => say!("{} has no Ready pod", name),
            Some(pod) if has_just_started(pod) => say!("{} has just started, and Ceph was not queried", name),
            Some(_) => return None,
        };
        Some(Degradation { kind, daemon: Some(name), summary })
    });
    Some(unready.collect())
}

/// Kubernetes prints less than two minutes in seconds. By then Rook has checked Ceph again.
fn has_just_started(pod: &PodRow) -> bool {
    [pod.age.strip_suffix('s'), pod.restarted.strip_suffix("s ago")]
        .iter()
        .flatten()
        .any(|it| it.parse::<u32>().is_ok())
}
