//! Ceph daemons that have failed, and run again.

use std::ops::Range;

use jiff::{SignedDuration, Timestamp};

use super::retries;
use crate::check::{Activity, Finding, Place};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{Node, Pod, condition};
use crate::state::State;
use crate::time;

/// How long ago the last missed heartbeat was, if it explains a slow average.
const OUTAGE_ENDED: Range<SignedDuration> = SignedDuration::from_secs(5)..SignedDuration::from_mins(4);

/// Whether the mons or OSDs whose pods a finding blames have just come back: Ceph sees them, and only the pods' statuses
/// lag behind.
pub(super) fn are_back(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    let kind = match state {
        State::MonRuns => "mon",
        State::OsdRuns => "osd",
        _ => return Ok(false),
    };
    let mut ids = finding.at.iter().filter_map(|place| place.as_daemon(kind)).peekable();
    let any = ids.peek().is_some();
    for id in ids {
        if !is_back(facts, kind, id)? {
            return Ok(false);
        }
    }
    Ok(any)
}

fn is_back(facts: &Facts<'_>, kind: &str, id: &str) -> Result<bool, Gap> {
    let Some(row) = row_of(facts, kind, id)?.filter(|row| row.status == "Running" && !row.is_well()) else {
        return Ok(false);
    };
    let (pod, is_up) = (facts.pod(&row.ns, &row.name)?, is_up(facts, kind, id)?);
    let running = pod.status.container_statuses.iter().map(|status| status.state.running.as_ref()?.started_at);
    let (Some(starts), true) = (running.collect::<Option<Vec<Timestamp>>>(), is_up) else { return Ok(false) };
    let Some(node) = facts.object::<Node>("", &row.node)? else { return Ok(false) };
    let Some(ready) = condition(&node.status.conditions, "Ready").filter(|ready| ready.status == "True") else {
        return Ok(false);
    };
    let back = starts.into_iter().chain(ready.last_transition_time).max();
    Ok(back.is_some_and(|back| facts.now().duration_since(back) < time::RECOVERY))
}

fn is_up(facts: &Facts<'_>, kind: &str, id: &str) -> Result<bool, Gap> {
    Ok(match kind {
        "mon" => facts.ceph_status()?.quorum_names.iter().any(|name| name == id),
        _ => facts.osd_tree()?.osds().any(|osd| osd.id.to_string() == id && osd.status == "up"),
    })
}

/// Whether slow heartbeats are the trace of an outage that has just ended. An OSD logs every second that a peer does not reply,
/// and the late replies then raise its average until Ceph marks the pair as "possibly improving".
pub(super) fn hear_again(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<bool, Gap> {
    if state != State::Heartbeats {
        return Ok(false);
    }
    let osds = &facts.ceph_status()?.osdmap;
    if osds.num_up_osds < osds.num_osds {
        return Ok(false);
    }
    let logs = facts.each(finding.at.iter().filter_map(|place| place.as_daemon("osd")), |facts, id| {
        row_of(facts, "osd", id)?.map(|row| facts.log(&row.ns, &row.name, "osd")).transpose()
    })?;
    let last = logs.seen.iter().filter_map(|(_, log)| (*log)?.last("heartbeat_check: no reply")?.at).max();
    Ok(logs.blind.is_empty() && last.is_some_and(|at| OUTAGE_ENDED.contains(&facts.now().duration_since(at))))
}

/// Crashes are over when the daemon is Ready, and its pod has since been replaced or its crash loop has stopped. `times`
/// are in order.
pub(crate) fn of_crashes(facts: &Facts<'_>, daemon: &Place, times: &[Timestamp]) -> Result<Activity, Gap> {
    let Place::Daemon(name) = daemon else { return Ok(Activity::Current) };
    let Some((kind, id)) = name.split_once('.') else { return Ok(Activity::Current) };
    let facts = facts.fresh();
    let Some(row) = optional(row_of(&facts, kind, id))?.flatten().filter(|row| row.is_well()) else {
        return Ok(Activity::Current);
    };
    let pod: Option<&Pod> = optional(facts.pod(&row.ns, &row.name))?;
    let created = pod.and_then(|pod| pod.metadata.creation_timestamp);
    let is_replaced = created.zip(times.last()).is_some_and(|(created, last)| created > *last);
    Ok(if is_replaced || retries::have_stopped(times, facts.now()) { Activity::Over } else { Activity::Current })
}

fn row_of<'s>(facts: &Facts<'s>, kind: &str, id: &str) -> Result<Option<&'s PodRow>, Gap> {
    let rows = match kind {
        "mon" => facts.mon_pods()?,
        "mgr" => facts.mgr_pods()?,
        "mds" => facts.mds_pods()?,
        "osd" => facts.osd_pods()?,
        _ => return Ok(None),
    };
    let prefix = format!("rook-ceph-{kind}-");
    Ok(rows.iter().find(|row| !row.is_replaced() && row.daemon_id(&prefix) == Some(id)))
}
