//! Ceph daemons that have failed, and run again.

use std::ops::Range;

use jiff::{SignedDuration, Timestamp};

use super::{goal, retries};
use crate::check::{Activity, Finding, Place};
use crate::cluster::rook::daemons::pods_of_daemon;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::Pod;
use crate::state::State;
use crate::subject::Subject;

/// How long ago the last missed heartbeat was, if it explains a slow average.
const OUTAGE_ENDED: Range<SignedDuration> = SignedDuration::from_secs(5)..SignedDuration::from_mins(4);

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

/// Crashes are over when the daemon is current, and its pod has since been replaced or its crash loop has stopped. `times`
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
    if !is_replaced && !retries::have_stopped(times, facts.now()) {
        return Ok(Activity::Current);
    }
    Ok(if goal::is_reached(&facts, &[Subject::daemon(kind, id)])? { Activity::Over } else { Activity::Recovering })
}

fn row_of<'s>(facts: &Facts<'s>, kind: &str, id: &str) -> Result<Option<&'s PodRow>, Gap> {
    Ok(pods_of_daemon(facts, kind, id)?.into_iter().find(|row| !row.is_replaced()))
}
