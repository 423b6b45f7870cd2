//! The life of a mon.

use super::{Lifecycle, Outcome};
use crate::checks::mon::support::exits::failed;
use crate::checks::mon::support::flapping;
use crate::checks::mon::{PREFIX, Quorum, mons, quorum};
use crate::components::pods::is_lost;
use crate::facts::{Facts, Gap, MonPod, optional};
use crate::say;
use crate::status::repeated_starts;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, id: &str) -> Result<Option<Lifecycle>, Gap> {
    let walk = Lifecycle::new(say!("mon.{}", id));
    let Some(mon) = mons(facts)?.into_iter().find(|it| it.id == id) else {
        let name = format!("{id}-canary");
        let canary = facts.mon_pods()?.iter().find(|it| it.daemon_id(PREFIX) == Some(&name) && !it.placed);
        return canary
            .map(|it| walk.then(say!("node chosen"), || Outcome::unfinished(facts, &Subject::pod(it))))
            .transpose();
    };
    let of_pod = || Outcome::unfinished(facts, &Subject::pod(mon.pod));
    let walk = walk.then(say!("scheduled"), || if mon.pod.placed { Ok(Outcome::Passed) } else { of_pod() })?;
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
    let unfinished = || Outcome::unfinished(facts, &Subject::daemon("mon", id));
    walk.then(say!("pod runs"), || match mon.pod.is_well() {
        true => Ok(Outcome::of(!is_lost(facts.nodes()?, &mon.pod.node))),
        false => of_pod(),
    })?
    .then(say!("store opens"), || state().map(|_| Outcome::Passed))?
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

fn has_damaged_store(facts: &Facts<'_>, id: &str) -> Result<bool, Gap> {
    let failed = failed(facts)?.seen.into_iter().find(|(mon, _)| *mon == id);
    Ok(failed.map(|(_, it)| it.reason(facts, "store")).transpose()?.flatten().is_some())
}
