//! The status of Ceph's daemons, pools and PGs.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use super::pods::started_at;
use super::{OfPart, Phase, Status, worst_part};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::rook::daemons::{daemon_of_pod, deployment_name, pods_of_daemon};
use crate::cluster::rook::rollout::Replaced;
use crate::facts::tables::{PodRow, is_new_age};
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::ceph::{PgState, Pool};
use crate::objects::kube::Event;
use crate::subject::Subject;
use crate::{say, time};

/// In ten minutes. Three count if each is stopped within the time that a start may take; an upgrade and a drain leave more between them.
const STARTS: usize = 5;

/// From its pod and from Ceph, which are read at different moments.
pub(super) fn daemon(facts: &Facts<'_>, kind: &str, id: &str, of_part: OfPart) -> Result<Status, Gap> {
    let (rows, is_up) = both(pods_of_daemon(facts, kind, id), optional(is_up(facts, kind, id)))?;
    let is_up = is_up.flatten();
    let state = match (is_up, kind) {
        (Some(true), "mon") => "in quorum",
        (Some(false), "mon") => "out of quorum",
        (Some(true), _) => "up",
        (Some(false), _) => "down",
        (None, _) => "Running",
    };
    let row = rows.first().filter(|it| !it.is_replaced() || it.status == "Terminating");
    let is_settled = row.is_some_and(|it| it.is_well() && !it.has_started_within(time::RECOVERY));
    // A new pod waits for the node of the old one.
    if let Some(row) = rows.iter().find(|it| it.placed).filter(|_| row.is_some())
        && optional(facts.nodes())?.is_some_and(|nodes| is_lost(nodes, &row.node))
    {
        return Ok(Status {
            state: say!("its node {} is not Ready", row.node),
            ..of_part(facts, &Subject::node(&row.node))?
        });
    }
    let replaced = Replaced::read(facts)?;
    // The operator announces OSDs in every reconcile, and a mon before it asks whether that may stop.
    let lacks_mon = facts.ceph_status().is_ok_and(|it| it.quorum_names.len() < it.monmap.num_mons);
    let may_stop = row.is_some_and(|it| replaced.has(it)) && (is_up == Some(false) || (kind != "osd" && !lacks_mon));
    if is_up != Some(false) && ((is_settled && !may_stop) || (is_up.is_some() && facts.cluster()?.external)) {
        return Ok(Status::current(state, None));
    }
    let starts = optional(repeated_starts(facts, kind, id)).map(Option::flatten);
    let (pod, starts) = both(row.map(|it| of_part(facts, &Subject::pod(it))).transpose(), starts)?;
    let is_updated = replaced.deployments().any(|it| it == deployment_name(kind, id));
    let in_progress = |state, since| Status::new(Phase::InProgress, state, since);
    let down = Status { is_own_fault: kind == "osd", ..Status::failed(say!("{}", state), None) };
    Ok(match (starts, row, pod.filter(|it| it.phase != Phase::NotFound)) {
        (Some(starts), ..) => starts,
        (_, Some(row), Some(pod)) if pod.phase != Phase::Current => {
            match is_up == Some(true) && row.status == "Running" {
                // Ceph has it again, and the probe has yet to pass.
                true if time::is_young(facts, started_at(facts.pod(&row.ns, &row.name)?)) => {
                    in_progress(pod.state, pod.since)
                }
                _ => pod,
            }
        }
        (_, _, Some(pod)) if is_up != Some(false) && !is_settled => Status::current(state, pod.since),
        _ if may_stop => in_progress(say!("the operator is replacing its pod"), None),
        (_, Some(row), Some(pod)) if pod.is_starting(facts, time::POD_START) => match lost_peers(facts, kind, row)? {
            None => in_progress(down.state, pod.since),
            error => Status { error, ..down },
        },
        (_, Some(_), _) => down,
        (_, None, _) if is_updated => in_progress(say!("the operator is replacing its pod"), None),
        (_, None, _) => {
            match of_part(facts, &Subject::object(kinds::DEPLOYMENT, &facts.cluster()?.ns, &deployment_name(kind, id)))?
            {
                Status { phase: Phase::NotFound, .. } if is_up.is_none() => Status::not_found(),
                Status { phase: Phase::InProgress, since, .. } => in_progress(say!("has no pod"), since),
                Status { error, .. } => Status::failed(say!("has no pod"), error),
            }
        }
    })
}

/// `None` if Ceph does not say.
fn is_up(facts: &Facts<'_>, kind: &str, id: &str) -> Result<Option<bool>, Gap> {
    let status = facts.ceph_status()?;
    Ok(match kind {
        "mon" if status.quorum_names.iter().any(|it| it == id) => Some(true),
        "mon" => facts.quorum_status()?.monmap.mons.iter().any(|it| it.name == id).then_some(false),
        "mgr" => (!status.mgrmap.available).then_some(false),
        "osd" => facts.osd_tree()?.osds().find(|it| id.parse() == Ok(it.id)).map(|it| !it.is_down()),
        _ => None,
    })
}

/// The sign that an OSD has joined already, and has since lost its peers.
fn lost_peers(facts: &Facts<'_>, kind: &str, row: &PodRow) -> Result<Option<Evidence>, Gap> {
    let log = if kind == "osd" { optional(facts.log(&row.ns, &row.name, kind))? } else { None };
    let line = log.and_then(|it| it.last_of(&["heartbeat_check: no reply", "wrongly marked me down"]));
    Ok(line.map(|it| Evidence::log(&row.ns, &row.name, kind, it)))
}

/// The status of a daemon that keeps starting in new pods, which no restart count shows. It is over once the next start is overdue.
pub(crate) fn repeated_starts(facts: &Facts<'_>, kind: &str, id: &str) -> Result<Option<Status>, Gap> {
    let (facts, ns) = (&facts.fresh(), &facts.cluster()?.ns);
    let rows = pods_of_daemon(facts, kind, id)?;
    // The replicas of a gateway share one name.
    if !rows.iter().any(|it| it.is_new() && it.restarts == 0) || rows.iter().filter(|it| !it.is_replaced()).count() > 1
    {
        return Ok(None);
    }
    let events = facts.list::<Event>(Some(ns), Select::field("reason=Started"))?.iter();
    let deployment = deployment_name(kind, id);
    let own = events.filter(|it| {
        it.involved_object.name.starts_with(&deployment) && time::is_within(facts, it.first_seen(), time::STAGE)
    });
    let own = own.filter(|it| daemon_of_pod(&it.involved_object.name).is_some_and(|it| it.as_daemon(kind) == Some(id)));
    let pods: BTreeMap<&str, Timestamp> =
        own.filter_map(|it| Some((it.involved_object.name.as_str(), it.first_seen()?))).collect();
    let mut times: Vec<Timestamp> = pods.values().copied().collect();
    times.sort_unstable();
    let [.., third_last, before, last] = &times[..] else { return Ok(None) };
    let replica_set =
        |at: &Timestamp| pods.iter().find(|(_, it)| *it == at).and_then(|(pod, _)| Some(pod.rsplit_once('-')?.0));
    let is_rollback = replica_set(last) == replica_set(third_last) && replica_set(last) != replica_set(before);
    let longest_run = last.duration_since(*before).max(before.duration_since(*third_last));
    if times.len() < STARTS && (is_rollback || longest_run >= time::POD_START) {
        return Ok(None);
    }
    let listed: Vec<String> = times.iter().map(|it| it.strftime("%TZ").to_string()).collect();
    let evidence =
        Evidence::field(&ObjectRef::new(kinds::DEPLOYMENT, ns, &deployment), "Events Started", listed.join(", "));
    let status =
        Status::failed(say!("started {} times in ten minutes, each time in a new pod", times.len()), Some(evidence));
    let goes_on = time::is_within(facts, Some(*last), last.duration_since(*before) * 2);
    Ok(goes_on.then(|| Status { since: times.first().copied(), ..status }))
}

/// As the worst of them. The mons are current since their last election.
pub(super) fn daemons(facts: &Facts<'_>, kind: &str, of_part: OfPart) -> Result<Status, Gap> {
    let worst = worst_part(facts, &Subject::daemons(kind), of_part)?.unwrap_or_else(|| Status::current("up", None));
    let Some(ceph) = optional(facts.ceph_status())? else { return Ok(worst) };
    Ok(match kind {
        "mon" => {
            let elected = ceph.whole["quorum_age"]
                .as_i64()
                .and_then(|it| facts.now().checked_sub(SignedDuration::from_secs(it)).ok());
            let state = say!("{} of {} in quorum", ceph.quorum_names.len(), ceph.monmap.num_mons);
            Status { state, since: worst.since.max(elected), ..worst }
        }
        "osd" => Status { state: say!("{} of {} up", ceph.osdmap.num_up_osds, ceph.osdmap.num_osds), ..worst },
        _ => worst,
    })
}

/// They are in progress while they peer or recover for OSDs that are starting, or for a split or merge.
pub(super) fn pgs(facts: &Facts<'_>, of_part: OfPart) -> Result<Status, Gap> {
    let (ceph, health) = both(facts.ceph_status(), facts.ceph_health())?;
    let is_unhealthy =
        |it: &&PgState| it.is_inactive() || it.has_any(&["degraded", "undersized", "inconsistent", "stale"]);
    let unhealthy: Vec<&PgState> = ceph.pgmap.pgs_by_state.iter().filter(is_unhealthy).collect();
    let code = ["PG_AVAILABILITY", "PG_DAMAGED", "PG_DEGRADED"].iter().find_map(|it| health.checks.get(*it));
    let state = match (unhealthy.iter().max_by_key(|it| (it.is_inactive(), it.count)), code) {
        (Some(worst), _) => say!("{}", format!("{} {}", worst.count, worst.state_name)),
        (None, Some(code)) => say!("{}", code.summary.message),
        (None, None) => return Ok(Status::current("active", None)),
    };
    let (osds, tree) = both(of_part(facts, &Subject::daemons("osd")), facts.osd_tree())?;
    // "remapped" alone lasts until the mons have published the PG's temporary mapping.
    let is_soon_active = |it: &&PgState| {
        it.state_name == "remapped" || it.has_any(&["active", "peering", "activating", "unknown", "premerge"])
    };
    let is_settling = |it: &&PgState| is_soon_active(it) && !it.has_any(&["undersized", "inconsistent", "stale"]);
    if unhealthy.iter().all(is_settling)
        && ceph.osdmap.num_up_osds == ceph.osdmap.num_osds
        && optional(are_resized(facts))? == Some(true)
    {
        return Ok(Status::new(Phase::InProgress, state, None));
    }
    let is_stuck_since_before = health.checks.values().flat_map(|it| it.details()).any(|line| {
        let stuck = line.split_once("stuck undersized for ").and_then(|(_, rest)| rest.split_once(", current state "));
        stuck.is_some_and(|(age, state)| !is_new_age(age) && !state.contains("backfill") && !state.contains("recover"))
    });
    // Once all OSDs are back, only the PGs of an OSD that has just started still peer.
    let has_started = |id: &str| {
        pods_of_daemon(facts, "osd", id).is_ok_and(|rows| rows.iter().any(|it| it.has_started_within(time::POD_START)))
    };
    let mut unavailable = health.checks.get("PG_AVAILABILITY").into_iter().flat_map(|it| it.details());
    let is_of_new_osds = unavailable.all(|line| {
        line.rsplit_once('[').is_none_or(|(_, acting)| acting.trim_end_matches(']').split(',').any(has_started))
    });
    let is_timely = match unhealthy.iter().any(|it| it.is_inactive()) {
        true => osds.has_just_started(facts, time::POD_START) && (is_of_new_osds || osds.phase == Phase::InProgress),
        false => osds.is_starting(facts, time::RECOVERY),
    };
    let recovers = is_timely
        && (!is_stuck_since_before || osds.is_starting(facts, time::FIRST_RETRIES))
        && unhealthy.iter().all(|it| is_soon_active(it) && !it.has_any(&["inconsistent"]))
        && tree.osds().all(|it| it.reweight > 0.0 || it.is_down() && it.crush_weight == 0.0);
    Ok(if recovers { Status::new(Phase::InProgress, state, osds.since) } else { Status::failed(state, None) })
}

/// Whether a split or merge makes progress, and Ceph complains of no PG of another pool.
fn are_resized(facts: &Facts<'_>) -> Result<bool, Gap> {
    let (map, health) = both(facts.osdmap_settings(), facts.ceph_health())?;
    let pools = Vec::from_iter(map.resized_pools().map(|it| format!("pg {it}.")));
    let codes = ["PG_AVAILABILITY", "PG_DEGRADED", "PG_DAMAGED"].iter().filter_map(|it| health.checks.get(*it));
    let is_explained = |detail: &str| {
        pools.iter().any(|it| detail.starts_with(it)) && !detail.ends_with("[]") && !detail.contains("state activating")
    };
    Ok(!pools.is_empty()
        && time::is_young(facts, map.modified())
        && codes.flat_map(|it| it.details()).all(is_explained))
}

pub(super) fn pool(facts: &Facts<'_>, pool: &Pool, of_part: OfPart) -> Result<Status, Gap> {
    let checks = &facts.ceph_health()?.checks;
    let details = || checks.iter().flat_map(|(code, it)| it.details().map(move |it| (code, it)));
    let (name, pg) = (format!("pool '{}' ", pool.pool_name), format!("pg {}.", pool.pool));
    let full = details().find(|(code, it)| *code == "POOL_FULL" && it.starts_with(&name));
    if full.is_some() || pool.flags_names.split(',').any(|it| it == "full") {
        return Ok(Status::failed(say!("{}", "full"), full.map(|(_, it)| Evidence::ceph("health detail", it))));
    }
    let stops_io =
        |code: &str, message: &str| code == "OSD_FULL" || (code == "OSDMAP_FLAGS" && message.contains("pause"));
    if let Some((_, check)) = checks.iter().find(|(code, it)| stops_io(code, &it.summary.message)) {
        return Ok(Status::failed(say!("{}", check.summary.message), None));
    }
    match details().find(|(code, it)| !code.contains("SCRUB") && it.starts_with(&pg)) {
        Some((_, detail)) => {
            Ok(Status { error: Some(Evidence::ceph("health detail", detail)), ..pgs(facts, of_part)? })
        }
        None => Ok(Status::current("exists", None)),
    }
}
