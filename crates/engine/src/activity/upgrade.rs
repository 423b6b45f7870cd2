//! What Ceph and the operator report during a healthy upgrade, and whenever else a daemon restarts.

use jiff::{SignedDuration, Timestamp};

use super::Replaced;
use crate::check::{Activity, Finding};
use crate::facts::tables::PodRow;
use crate::facts::tables::is_new_age;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{Condition, condition};
use crate::objects::rook::CephCluster;
use crate::state::State;
use crate::time;

/// The health codes of an MDS that takes over a rank.
const FAILOVER: &[&str] = &["FS_DEGRADED", "MDS_INSUFFICIENT_STANDBY", "MDS_ALL_DOWN"];
/// Time for the version job to pull a new image and run. An image that cannot be pulled is a finding of its own.
const IS_DETECTED: SignedDuration = SignedDuration::from_mins(3);

/// Whether the operator is at work: progressing, and heard of within the hour. Its health check sets the phase to Ready every
/// minute, also during a reconcile, but leaves the condition.
pub(crate) fn is_rolling(cluster: &CephCluster, now: Timestamp) -> bool {
    let heard = progressing(cluster).and_then(|it| it.last_heartbeat_time.max(it.last_transition_time));
    let within = match cluster.status.phase.as_str() {
        "Progressing" => SignedDuration::from_hours(1),
        "Ready" => SignedDuration::from_mins(10),
        _ => return false,
    };
    heard.is_some_and(|at| now.duration_since(at) < within)
}

pub(crate) fn progressing(cluster: &CephCluster) -> Option<&Condition> {
    condition(&cluster.status.conditions, "Progressing").filter(|it| it.status == "True")
}

/// Whether a finding is only the trace of new pods that are starting, or have just started.
pub(super) fn is_restart(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    let (pods, prefix) = match state {
        // Ceph counts "stuck peering" from a PG's last report, so a new OSD makes idle PGs look stuck.
        State::Data if only_peer(facts)? => (facts.osd_pods()?, "rook-ceph-osd-"),
        _ if finding.remedy.is_proved => return Ok(false),
        State::InQuorum | State::MonHeard | State::MonSpare => return is_mon_replaced(facts, state, finding),
        State::Replicas | State::OsdHeard => (facts.osd_pods()?, "rook-ceph-osd-"),
        State::Mds => (facts.mds_pods()?, "rook-ceph-mds-"),
        State::Mgr => (facts.mgr_pods()?, "rook-ceph-mgr-"),
        _ => return Ok(false),
    };
    let replaced = Replaced::read(facts)?;
    let is_rolling = is_rolling(facts.ceph_cluster()?, facts.now()) || pods.iter().any(|pod| replaced.has(pod));
    // The mgr's beacons are lost while the mons elect.
    if state == State::Mgr && replaced.has_mon() && !pods.is_empty() && pods.iter().all(PodRow::is_well) {
        return Ok(true);
    }
    let deleted = pods.iter().filter(|pod| is_rolling && pod.status == "Terminating");
    let deleted = facts.each(deleted, |facts, row| facts.pod(&row.ns, &row.name))?.seen;
    // The timestamp is the end of the grace period, after which the kubelet kills the pod.
    let is_stopping = |row: &PodRow| {
        ((row.is_well() || row.status == "Terminating") && replaced.has(row))
            || deleted
                .iter()
                .any(|(it, pod)| it.name == row.name && time::is_young(facts, pod.metadata.deletion_timestamp))
    };
    let is_fresh = |pod: &PodRow| {
        // Ages below two minutes are printed in seconds. Recovery may take longer than that.
        let is_new = if state == State::Replicas { pod.is_new() } else { pod.is_new() && !pod.age.contains('m') };
        let starts = pod.is_starting() || pod.is_initializing();
        is_stopping(pod)
            || (is_rolling && replaced.is_between(pod))
            || (is_new && pod.restarts == 0 && (pod.status == "Running" || (starts && is_rolling)))
    };
    let between_pods = if is_rolling { replaced.between_pods(prefix, pods) } else { Vec::new() };
    let is_any_replaced = !between_pods.is_empty() || pods.iter().any(is_fresh);
    if !is_any_replaced || !pods.iter().all(|pod| pod.is_well() || is_fresh(pod)) {
        return Ok(false);
    }
    Ok(match state {
        State::Replicas
            if between_pods.is_empty() && pods.iter().all(PodRow::is_well) && is_stuck_since_before(facts)? =>
        {
            false
        }
        State::Mgr => is_rolling || facts.ceph_status()?.mgrmap.available,
        State::OsdHeard if between_pods.is_empty() && !pods.iter().any(is_stopping) => false,
        // Outside a rollout, a filesystem without an MDS is an outage.
        State::Mds if !is_rolling && facts.ceph_health()?.checks.contains_key("MDS_ALL_DOWN") => false,
        State::Mds => {
            let codes = facts.ceph_health()?.checks.keys();
            codes
                .filter(|code| code.starts_with("MDS_") || code.starts_with("FS_"))
                .all(|it| FAILOVER.contains(&it.as_str()))
        }
        _ => {
            let is_replaced = |id: i64| {
                let name = format!("{prefix}{id}");
                between_pods.contains(&name.as_str())
                    || (is_rolling && pods.iter().any(|pod| pod.is_of_deployment(&name) && is_fresh(pod)))
            };
            facts.osd_tree()?.osds().all(|osd| osd.reweight > 0.0 && (!osd.is_down() || is_replaced(osd.id)))
        }
    })
}

/// Whether a PG has been undersized for longer than any new pod exists, and is not recovering.
fn is_stuck_since_before(facts: &Facts<'_>) -> Result<bool, Gap> {
    let mut details = facts.ceph_health()?.raised("PG_DEGRADED").into_iter().flat_map(|check| check.details());
    Ok(details.any(|line| {
        let stuck = line.split_once("stuck undersized for ").and_then(|(_, rest)| rest.split_once(", current state "));
        stuck.is_some_and(|(age, state)| !is_new_age(age) && !state.contains("backfill") && !state.contains("recover"))
    }))
}

/// Whether a mon is out of quorum, or has no pod, because the operator is replacing it. The others elect when it returns.
fn is_mon_replaced(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    const PREFIX: &str = "rook-ceph-mon-";
    let (replaced, pods) = (Replaced::read(facts)?, facts.mon_pods()?);
    let between_pods = replaced.between_pods(PREFIX, pods);
    if state == State::MonSpare {
        return Ok(finding.detail.as_deref() == Some("missing") && !between_pods.is_empty());
    }
    let Some(id) = finding.at.iter().find_map(|place| place.as_daemon("mon")) else { return Ok(false) };
    let name = format!("{PREFIX}{id}");
    let is_on_its_way = |pod: &PodRow| pod.status == "Terminating" || pod.is_starting() || pod.is_initializing();
    // The operator announces an update before it asks whether the mon may stop. While another is down, it never stops.
    let has_stopped = |pod: &PodRow| replaced.has(pod) && (pod.is_new() || is_on_its_way(pod));
    let is_election = !between_pods.is_empty() || pods.iter().any(has_stopped);
    let is_affected = |pod: &PodRow| match pod.is_well() {
        true => is_election || replaced.has(pod),
        false => replaced.has(pod) && is_on_its_way(pod),
    };
    Ok(between_pods.contains(&name.as_str()) || pods.iter().any(|pod| pod.is_of_deployment(&name) && is_affected(pod)))
}

/// The placement groups of an OSD that has just stopped are stale until their next primary reports.
fn only_peer(facts: &Facts<'_>) -> Result<bool, Gap> {
    let is_rolling = is_rolling(facts.ceph_cluster()?, facts.now());
    let is_soon_active = |state: &str| {
        // "remapped" alone lasts until the mons have published the PG's temporary mapping.
        (state == "remapped" || state.split('+').any(|word| ["active", "peering", "activating"].contains(&word)))
            && (is_rolling || !state.contains("stale"))
    };
    Ok(facts.ceph_status()?.pgmap.pgs_by_state.iter().all(|it| is_soon_active(&it.state_name)))
}

/// Whether Ceph asks for the step with which the operator is about to end an upgrade.
pub(super) fn awaits_last_step(facts: &Facts<'_>, finding: &Finding) -> Result<bool, Gap> {
    Ok(finding.detail.as_deref() == Some("OSD_UPGRADE_FINISHED") && is_rolling(facts.ceph_cluster()?, facts.now()))
}

/// The errors of the controllers that wait for the operator to start, or for a new Ceph image to be detected and to reach the monitors.
pub(super) fn of_error(facts: &Facts<'_>, error: &str) -> Result<Activity, Gap> {
    if error.contains("operator is still initializing") {
        let is_starting = |pod: &PodRow| pod.is_new() && pod.restarts == 0;
        let is_starting = optional(facts.operator_pods())?.unwrap_or_default().iter().any(is_starting);
        return Ok(if is_starting { Activity::Recovering } else { Activity::Current });
    }
    let waits_for_mons = error.contains("waiting for ceph monitors upgrade to finish");
    if !waits_for_mons && !error.contains("determine ceph version for the current cluster image") {
        return Ok(Activity::Current);
    }
    let Some(cluster) = optional(facts.ceph_cluster())? else { return Ok(Activity::Current) };
    let image = &cluster.spec.ceph_version.image;
    let chosen = cluster.metadata.written_by(&["f:spec", "f:cephVersion", "f:image"]).and_then(|it| it.time);
    let is_chosen_within = |time| chosen.is_some_and(|at| facts.now().duration_since(at) < time);
    if cluster.status.version.image != *image {
        return Ok(if is_chosen_within(IS_DETECTED) { Activity::Recovering } else { Activity::Current });
    }
    if !waits_for_mons {
        return Ok(Activity::Over);
    }
    let rows = optional(facts.daemon_deployments())?.unwrap_or_default();
    let mut mons = rows.iter().filter(|row| row.name.starts_with("rook-ceph-mon-")).peekable();
    if mons.peek().is_some() && mons.all(|row| row.image_of("mon") == Some(image)) {
        return Ok(Activity::Over);
    }
    Ok(if is_chosen_within(time::STAGE) && is_rolling(cluster, facts.now()) {
        Activity::Recovering
    } else {
        Activity::Current
    })
}
