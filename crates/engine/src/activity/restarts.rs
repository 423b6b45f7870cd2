//! What Ceph reports while a daemon restarts, as each does in an upgrade.

use crate::check::Finding;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::state::State;

/// Whether a finding is only the trace of new pods that are starting, or have just started.
pub(super) fn are_under_way(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    let pods = match state {
        _ if finding.remedy.is_proved => return Ok(false),
        State::Replicas => facts.osd_pods()?,
        State::Mds => facts.mds_pods()?,
        _ => return Ok(false),
    };
    let pods: Vec<&PodRow> = pods.iter().filter(|pod| pod.status != "Terminating").collect();
    let is_rolling = facts.ceph_cluster()?.status.phase == "Progressing";
    let is_fresh = |pod: &PodRow| {
        let starts = is_rolling && (pod.is_starting() || pod.status.starts_with("Init:") && pod.status.contains('/'));
        pod.is_new() && pod.restarts == 0 && (pod.status == "Running" || starts)
    };
    if !pods.iter().any(|pod| is_fresh(pod)) || !pods.iter().all(|pod| pod.is_well() || is_fresh(pod)) {
        return Ok(false);
    }
    if state == State::Mds {
        let codes = &facts.ceph_health()?.checks;
        let mut of_mds = codes.keys().filter(|code| code.starts_with("MDS_") || code.starts_with("FS_"));
        return Ok(of_mds.all(|code| FAILOVER.contains(&code.as_str())));
    }
    let is_back_soon = |id: i64| {
        pods.iter().any(|pod| pod.is_of_deployment(&format!("rook-ceph-osd-{id}")) && is_fresh(pod) && is_rolling)
    };
    Ok(facts.osd_tree()?.osds().all(|osd| osd.reweight > 0.0 && (!osd.is_down() || is_back_soon(osd.id))))
}

/// The health codes of an MDS that takes over a rank.
const FAILOVER: &[&str] = &["FS_DEGRADED", "MDS_INSUFFICIENT_STANDBY"];
