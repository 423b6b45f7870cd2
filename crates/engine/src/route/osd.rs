//! The life of an OSD that has an id.

pub(crate) mod update;

use self::update::{held, recovers};
use super::{Connections, Outcome, Route};
use crate::cluster::ceph::health::osds_of;
use crate::cluster::kube::pods::is_lost;
use crate::cluster::osd::walk::Stop;
use crate::cluster::osd::{by_osd, walk};
use crate::cluster::rook::failures::error_of_cluster;
use crate::facts::{Facts, Gap, both, optional};
use crate::hop::connect::has_network;
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, id: i64, connections: Connections<'_>) -> Result<Option<Route>, Gap> {
    let tree = || facts.ceph_status().and_then(|_| facts.osd_tree());
    let (pods, known) = both(facts.osd_pods(), optional(tree()))?;
    let Some(osd) = walk::walk(&by_osd(pods), None, known).into_iter().find(|it| it.id == id) else { return Ok(None) };
    let unfinished = || Outcome::unfinished(facts, &Subject::daemon("osd", id));
    let in_ceph = |stop| tree().map(|_| Outcome::of(osd.stop != Some(stop)));
    let is_destroyed = osd.in_map.is_some_and(|it| it.status == "destroyed");
    // Its init container needs the mons too.
    let waiting = osd.pods.iter().flat_map(|it| &it.rows).copied().find(|row| has_network(row));
    let waiting = waiting.filter(|_| osd.in_map.is_some_and(|it| it.is_down()));
    let (starting, running) = (waiting.filter(|it| it.is_initializing()), waiting.filter(|it| !it.is_initializing()));
    let is_held = |it: &update::Held<'_>| it.osds.iter().any(|it| i64::from(*it) == id);
    Route::new(say!("osd.{}", id))
        .then(say!("ID created"), || if is_destroyed { Ok(Outcome::Failed) } else { in_ceph(Stop::NotInMap) })?
        .then_peers(facts, starting, connections)?
        .then(say!("pod runs"), || match (&osd.pods, osd.stop) {
            (Some(pods), _) if pods.node().is_some_and(|node| facts.nodes().is_ok_and(|all| is_lost(all, node))) => {
                Ok(Outcome::Failed)
            }
            (None, _) | (_, Some(Stop::PodNotReady)) => unfinished(),
            _ => facts.nodes().map(|_| Outcome::Passed),
        })?
        .then_peers(facts, running, connections)?
        .then(say!("{}", "up"), || if osd.stop == Some(Stop::Down) { unfinished() } else { in_ceph(Stop::Down) })?
        .then(say!("{}", "in"), || in_ceph(Stop::Out))?
        .then(say!("has room"), || {
            let health = facts.ceph_status().and_then(|_| facts.ceph_health())?;
            let mut full =
                ["OSD_FULL", "OSD_BACKFILLFULL"].into_iter().filter_map(|it| health.checks.get(it)).map(osds_of);
            Ok(match full.find(|it| it.contains(&id) || it.is_empty()) {
                Some(osds) if osds.is_empty() => Outcome::Unknown,
                osds => Outcome::of(osds.is_none()),
            })
        })
        .and_then(|walk| {
            match optional(facts.ceph_cluster().and_then(|it| held(facts, it)))?.flatten().filter(is_held) {
                None if optional(has_failed_update(facts, id))? == Some(true) => {
                    walk.then(say!("may be updated"), || Ok(Outcome::Failed))
                }
                // Nothing shows that an OSD may be updated until Rook tries.
                None => Ok(walk),
                Some(it) if recovers(it.status) => walk.then(say!("may be updated"), || Ok(Outcome::InProgress)),
                Some(_) => walk.then(say!("may be updated"), || Ok(Outcome::Failed)),
            }
        })
        .map(Some)
}

/// Whether the operator's current error is about the update of this OSD.
fn has_failed_update(facts: &Facts<'_>, id: i64) -> Result<bool, Gap> {
    let messages = [format!("failed to update OSD {id}"), format!("failed to rotate cephx key for OSD {id}")];
    let names_it = |error: &str, message: &String| error.split(message).skip(1).any(|it| it.starts_with([':', '.']));
    // In the log, the errors of single OSDs are on lines of their own.
    let of_cluster = facts.cluster_events()?.iter().filter(|it| it.involved_object.kind == "CephCluster");
    let newest = of_cluster.filter(|it| it.reason == "ReconcileFailed").max_by_key(|it| it.last_seen());
    Ok(newest.is_some_and(|event| messages.iter().any(|it| names_it(&event.message, it)))
        && error_of_cluster(facts)?.is_some())
}
