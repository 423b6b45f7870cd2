//! What the pods show before Ceph does. Where Ceph is not queried, the health in the CephCluster can be more than a minute old.

use super::{Degradation, Kind};
use crate::check::Text;
use crate::facts::Facts;
use crate::facts::Gap;
use crate::facts::tables::PodRow;
use crate::say;
use crate::status::{Phase, reconcile};
use crate::time;

pub(super) fn unready(facts: &Facts<'_>, kind: Kind) -> Option<Vec<Degradation>> {
    let (daemon, pods) = match kind {
        Kind::MonDown => ("mon", facts.mon_pods().ok()?),
        Kind::OsdDown => ("osd", facts.osd_pods().ok()?),
        Kind::RgwDown => return unready_gateways(facts),
        _ => return None,
    };
    let is_unqueried = matches!(facts.ceph_status(), Err(Gap::NotOffered(_)));
    let is_out =
        |name: &str| facts.osd_tree().is_ok_and(|it| it.osds().all(|osd| osd.name != name || osd.reweight == 0.0));
    let prefix = format!("rook-ceph-{daemon}-");
    let wanted = facts.daemon_deployments().ok()?.iter().filter(|it| it.ready.1 > 0);
    let unready = wanted.filter_map(|deployment| {
        let name = format!("{daemon}.{}", deployment.name.strip_prefix(&prefix).filter(|id| !id.contains('-'))?);
        let mut own = PodRow::named(pods, &deployment.name).iter().filter(|it| it.is_of_deployment(&deployment.name));
        let summary = match own.find(|pod| pod.is_well() && deployment.ready.0 > 0) {
            None if kind == Kind::OsdDown && is_out(&name) => return None,
            None => say!("{} has no Ready pod", name),
            Some(pod) if is_unqueried && pod.has_started_within(time::POD_START) => {
                say!("{} has just started, and Ceph was not queried", name)
            }
            Some(_) => return None,
        };
        Some(Degradation { kind, daemon: Some(name), summary })
    });
    Some(unready.collect())
}

/// Ceph has no health code for them. All gateways of a store are in one Deployment.
fn unready_gateways(facts: &Facts<'_>) -> Option<Vec<Degradation>> {
    let unready = facts.daemon_deployments().ok()?.iter().filter(|it| it.ready.0 == 0 && it.ready.1 > 0);
    let names = unready.filter_map(|it| Some(format!("rgw.{}", it.name.strip_prefix("rook-ceph-rgw-")?)));
    Some(
        names
            .map(|it| Degradation { kind: Kind::RgwDown, daemon: None, summary: say!("{} has no Ready pod", it) })
            .collect(),
    )
}

/// A reconcile that changes nothing is no rollout. One that follows an edit may be, and so is one during which daemons have started.
pub(super) fn rollout(facts: &Facts<'_>) -> Option<Text> {
    let cluster = facts.ceph_cluster().ok().filter(|it| !it.spec.external.enable)?;
    let status = reconcile(facts).ok().filter(|it| it.phase == Phase::InProgress)?;
    let mut pods = [facts.mon_pods(), facts.mgr_pods(), facts.osd_pods()].into_iter().flatten().flatten();
    let is_edited = cluster.status.observed_generation.is_some_and(|it| it < cluster.metadata.generation);
    let restarts_daemons = is_edited || pods.any(|it| it.has_started_within(time::MAINTENANCE));
    restarts_daemons.then(|| say!("the operator may restart more daemons ({})", status.state))
}
