//! Conditions on Ceph.

use jiff::SignedDuration;

use super::Held;
use crate::cluster::ceph::held::held;
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::impact::placement::Placement;
use crate::impact::quorum::Quorum;
use crate::lang::listed;
use crate::objects::ceph::QuorumStatus;
use crate::objects::kube::Pod;
use crate::say;

/// A cluster without any data may lose its quorum: nothing is stored, and often it never had one.
pub(super) fn quorum(facts: &Facts<'_>, without: &[String]) -> Result<Held, Gap> {
    if holds_nothing(facts)? {
        return Ok(Held::Yes);
    }
    let quorum = Quorum::of(facts.quorum_status()?);
    let is_gone = |name: &str| without.iter().any(|mon| mon == name);
    let (all, majority) = (quorum.mons, quorum.majority());
    let left = Vec::from_iter(quorum.members.iter().copied().filter(|it| !is_gone(it)));
    let holds = if without.is_empty() { left.len() >= majority } else { !quorum.ends_without(is_gone) };
    Ok(Held::when(holds, || {
        if left.is_empty() {
            return say!("none of the {} monitors would be in quorum, and {} are needed", all, majority);
        }
        say!("only {} of {} would be in quorum, and {} are needed", left.join(", "), all, majority)
    }))
}

fn names(status: &QuorumStatus) -> impl Iterator<Item = &str> {
    status.quorum_names.iter().map(String::as_str)
}

/// No OSD is deployed, no pool was created and no Ceph volume exists: nothing can be lost.
pub(crate) fn holds_nothing(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(nothing_held(facts)? == Held::Yes)
}

pub(super) fn nothing_held(facts: &Facts<'_>) -> Result<Held, Gap> {
    Ok(held(facts)?.map_or(Held::Yes, Held::No))
}

pub(super) fn filesystem_serves(facts: &Facts<'_>, name: &str) -> Result<Held, Gap> {
    let dump = facts.fs_dump()?;
    let Some(filesystem) = dump.filesystems.iter().find(|it| it.mdsmap.fs_name == name) else {
        return Ok(Held::No(say!("Ceph has no filesystem {}", name)));
    };
    let map = &filesystem.mdsmap;
    let active = map.info.values().filter(|mds| mds.state == "up:active").count();
    let ranks = (map.max_mds as usize).max(1);
    Ok(Held::when(active >= ranks, || say!("{} of {} ranks are active", active, ranks)))
}

pub(super) fn mon_in(facts: &Facts<'_>, mon: &str) -> Result<Held, Gap> {
    let status = facts.quorum_status()?;
    Ok(Held::when(names(status).any(|name| name == mon), || {
        say!("the quorum consists of {}", names(status).collect::<Vec<_>>().join(", "))
    }))
}

/// That a monitor went is noticed only after some seconds: until then the others still count it, though it has not
/// come back yet.
pub(super) fn mon_rejoined(facts: &Facts<'_>, mon: &str) -> Result<Held, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let pods = facts.list::<Pod>(Some(ns), Select::label(format!("app=rook-ceph-mon,ceph_daemon_id={mon}")));
    let (held, (status, pods)) = both(mon_in(facts, mon), both(facts.quorum_status(), pods))?;
    let statuses = pods.iter().flat_map(|pod| &pod.status.container_statuses).filter(|status| status.name == "mon");
    let started = statuses.filter_map(|status| status.state.running.as_ref()?.started_at).max();
    let elected = status.quorum_age.map(|age| facts.now() - SignedDuration::from_secs(age));
    Ok(match (held, started, elected) {
        (Held::Yes, Some(started), Some(elected)) => Held::when(elected + CLOCKS_DIFFER >= started, || {
            say!("the other monitors have not noticed its restart: the quorum is older than its container")
        }),
        (Held::Yes, None, _) => Held::No(say!("its container is not running")),
        (held, ..) => held,
    })
}

/// Container start time and quorum age come from different clocks.
const CLOCKS_DIFFER: SignedDuration = SignedDuration::from_secs(5);

pub(super) fn ok_to_stop(facts: &Facts<'_>, osds: &[i64]) -> Result<Held, Gap> {
    let (answer, placement) = both(facts.ok_to_stop(osds), optional(Placement::read(facts, false)))?;
    // Ceph takes a while to notice that an OSD is gone.
    if let Some(placement) = placement.filter(|it| answer.ok_to_stop && !it.silent.is_empty())
        && let Some(pool) = placement.stopped_by(&osds.iter().copied().collect())
    {
        let silent = listed(placement.silent.iter().take(4).map(|id| format!("osd.{id}")));
        return Ok(Held::No(say!(
            "pool {} would stop: Ceph counts {} as up, but it does not run",
            pool.pool_name,
            silent
        )));
    }
    answer_of_ceph(facts, osds)
}

/// What `ceph osd ok-to-stop` says, which is right only if every OSD that is up runs.
pub(crate) fn answer_of_ceph(facts: &Facts<'_>, osds: &[i64]) -> Result<Held, Gap> {
    let answer = facts.ok_to_stop(osds)?;
    Ok(Held::when(answer.ok_to_stop, || match answer.bad_become_inactive.len() {
        0 if !answer.reason.is_empty() => say!("{}", answer.reason),
        0 => say!("Ceph says no ({} PGs are not ok)", answer.num_not_ok_pgs),
        bad => say!("{} PGs would become inactive ({}, …)", bad, answer.bad_become_inactive[0]),
    }))
}

pub(super) fn stops_no_active_pg(facts: &Facts<'_>, osds: &[i64]) -> Result<Held, Gap> {
    if facts.ok_to_stop(osds)?.only_inactive().is_some() { Ok(Held::Yes) } else { ok_to_stop(facts, osds) }
}

pub(super) fn osds_up(facts: &Facts<'_>, osds: &[i64]) -> Result<Held, Gap> {
    let dump = facts.osd_dump()?;
    let all: Vec<i64> = dump.osds.iter().map(|osd| osd.osd).collect();
    let wanted = if osds.is_empty() { &all } else { osds };
    let up = |id: &&i64| dump.osds.iter().any(|osd| osd.osd == **id && osd.up == 1);
    let down: Vec<String> = wanted.iter().filter(|id| !up(id)).map(|id| format!("osd.{id}")).collect();
    Ok(Held::when(down.is_empty(), || say!("{} is not up", down.join(", "))))
}

pub(super) fn pgs_clean(facts: &Facts<'_>) -> Result<Held, Gap> {
    let states = &facts.ceph_status()?.pgmap.pgs_by_state;
    // Where there are OSDs, there is the mgr's own pool at least.
    if states.is_empty() {
        return Ok(Held::No(say!("Ceph reports no PGs")));
    }
    let other: Vec<String> = states
        .iter()
        .filter(|state| !state.is_clean())
        .map(|state| format!("{} {}", state.count, state.state_name))
        .collect();
    Ok(Held::when(other.is_empty(), || say!("{}", other.join(", "))))
}

/// Queries to the mgr, such as whether OSDs may stop, hang without one.
pub(super) fn mgr_active(facts: &Facts<'_>) -> Result<Held, Gap> {
    Ok(Held::when(facts.ceph_status()?.mgrmap.available, || say!("no mgr is active")))
}

pub(super) fn standby_mgr(facts: &Facts<'_>) -> Result<Held, Gap> {
    Ok(Held::when(facts.ceph_status()?.mgrmap.num_standbys > 0, || say!("there is no standby mgr")))
}

/// The wrong application is not repaired by adding the right one.
pub(super) fn pool_application(facts: &Facts<'_>, pool: &str, only: &str) -> Result<Held, Gap> {
    let Some(found) = facts.pools()?.iter().find(|it| it.pool_name == pool) else {
        return Ok(Held::No(say!("there is no pool {}", pool)));
    };
    let others: Vec<&str> =
        found.application_metadata.keys().map(String::as_str).filter(|application| *application != only).collect();
    Ok(Held::when(others.is_empty(), || say!("it has {}", others.join(", "))))
}
