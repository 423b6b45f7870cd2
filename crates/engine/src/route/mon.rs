//! The life of a mon.

pub(crate) mod exits;
pub(crate) mod flapping;
pub(crate) mod service;

use std::collections::BTreeSet;

use self::exits::failed;
use super::{Connections, Outcome, Route};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::mon::{ENDPOINTS, PREFIX, Quorum, mons, quorum};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, MonPod, both, optional};
use crate::objects::address::is_masked;
use crate::objects::kube::ConfigMap;
use crate::say;
use crate::status::repeated_starts;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, id: &str, connections: Connections<'_>) -> Result<Option<Route>, Gap> {
    let walk = Route::new(say!("mon.{}", id));
    let (mons, address) = both(mons(facts), optional(address(facts, id)))?;
    let (mon, canary) = (mons.into_iter().find(|it| it.id == id), format!("{id}-canary"));
    if let Some(pod) = unscheduled(facts)?.into_iter().find(|it| it.daemon_id(PREFIX) == Some(&canary)) {
        return walk.then(say!("node chosen"), || Outcome::unfinished(facts, &Subject::pod(pod))).map(Some);
    }
    if mon.is_none() && address.flatten().is_none() {
        return Ok(None);
    }
    let walk = walk.then(say!("node chosen"), || Ok(Outcome::Passed))?.then(say!("Service"), || {
        let Some(address) = address.flatten().filter(|it| !is_masked(it)) else { return Ok(Outcome::Unknown) };
        Ok(Outcome::of(service::fault(facts, id, address)?.is_none()))
    })?;
    let unfinished = || Outcome::unfinished(facts, &Subject::daemon("mon", id));
    let Some(mon) = mon else { return walk.then(say!("pod runs"), unfinished).map(Some) };
    if optional(has_damaged_store(facts, id))? == Some(true) {
        let walk = walk.then(say!("pod starts"), || Ok(Outcome::Passed))?;
        return walk.then(say!("store opens"), || Ok(Outcome::Failed)).map(Some);
    }
    let is_inside = || {
        Ok::<_, Gap>(match quorum(facts)? {
            Quorum::Holds { inside, .. } => Some(inside.contains(&id)),
            Quorum::Lost(_) => Some(false),
            Quorum::Open(_) => None,
        })
    };
    // Only a mon that has opened its store answers on its socket.
    let state = || match is_inside()? {
        Some(true) => Ok("peon"),
        _ => facts.mon_socket(&MonPod { id, pod: &mon.pod.name }).map(|it| it.state.as_str()),
    };
    let waits = optional(is_inside())?.flatten() == Some(false);
    walk.then(say!("pod runs"), || match mon.pod.is_well() {
        true => Ok(Outcome::of(!is_lost(facts.nodes()?, &mon.pod.node))),
        false => Outcome::unfinished(facts, &Subject::pod(mon.pod)),
    })?
    .then(say!("store opens"), || state().map(|_| Outcome::Passed))?
    .then_peers(facts, waits.then_some(mon.pod), connections)?
    .then(say!("reaches its peers"), || if state()? == "probing" { unfinished() } else { Ok(Outcome::Passed) })?
    .then(say!("in quorum"), || match is_inside()? {
        Some(true) => Ok(Outcome::Passed),
        Some(false) => unfinished(),
        None => Ok(Outcome::Unknown),
    })?
    .then(say!("stays there"), || match is_inside()? {
        None => Ok(Outcome::Unknown),
        _ => Ok(Outcome::of(flapping::exits(facts, &mon)?.is_empty() && repeated_starts(facts, "mon", id)?.is_none())),
    })
    .map(Some)
}

/// In Rook's list of mons.
fn address<'s>(facts: &Facts<'s>, id: &str) -> Result<Option<&'s str>, Gap> {
    let list = facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS)?.and_then(|it| it.data.get("data"));
    Ok(list.and_then(|it| it.split(',').find_map(|mon| mon.trim().strip_prefix(id)?.strip_prefix('='))))
}

fn has_damaged_store(facts: &Facts<'_>, id: &str) -> Result<bool, Gap> {
    let failed = failed(facts)?.seen.into_iter().find(|(mon, _)| *mon == id);
    Ok(failed.map(|(_, it)| it.reason(facts, "store")).transpose()?.flatten().is_some())
}

/// The pods of mons and canaries that have no node.
pub(crate) fn unscheduled<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PodRow>, Gap> {
    let ids: BTreeSet<&str> = mons(facts)?.iter().map(|mon| mon.id).collect();
    // A canary of the name of a monitor that exists: MON007 says why Rook tries in vain.
    let is_taken = |row: &PodRow| {
        row.daemon_id(PREFIX).and_then(|id| id.strip_suffix("-canary")).is_some_and(|id| ids.contains(id))
    };
    Ok(facts.mon_pods()?.iter().filter(|pod| pod.is_pending() && pod.node.is_empty() && !is_taken(pod)).collect())
}
