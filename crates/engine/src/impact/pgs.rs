//! Whether the PGs of some pools serve I/O.

use std::collections::BTreeSet;

use super::placement::Placement;
use super::{Io, Outage};
use crate::checks::ceph::pools_of;
use crate::cluster::osd::osds::names;
use crate::objects::ceph::{Health, PgState, Pool, Status};
use crate::say;
use crate::state::State;

/// These end by themselves, as a rule within seconds.
const PASSING: [&str; 6] = ["peering", "activating", "creating", "premerge", "laggy", "wait"];

const UNFOUND: [&str; 2] = ["recovery_unfound", "backfill_unfound"];

/// Whether some replicas are wrong or missing, although their OSDs are up.
pub(super) fn are_damaged(status: &Status) -> bool {
    status.health.checks.contains_key("OBJECT_UNFOUND")
        || status.pgmap.pgs_by_state.iter().any(|it| it.has_any(&UNFOUND) || it.has_any(&["inconsistent"]))
}

/// What Ceph says of its pools. A muted health check counts too.
pub(super) struct Pools<'p, 's> {
    pub status: &'s Status,
    pub health: &'s Health,
    pub placement: Option<&'p Placement<'s>>,
}

impl Pools<'_, '_> {
    /// The worst for these pools; without any, for the whole cluster.
    pub fn outage(&self, pools: &[&Pool]) -> Option<Outage> {
        Outage::worst(
            [
                self.of_osds(),
                self.inactive(pools),
                self.full(pools),
                self.unfound(pools),
                self.slow(),
                self.unreported(pools),
            ]
            .into_iter()
            .flatten(),
        )
    }

    fn message(&self, code: &str) -> Option<&str> {
        [self.health, &self.status.health]
            .into_iter()
            .find_map(|it| Some(it.checks.get(code)?.summary.message.as_str()))
    }

    fn of_osds(&self) -> Option<Outage> {
        let has_flag = |flag| self.message("OSDMAP_FLAGS").is_some_and(|it| it.split([',', ' ']).any(|it| it == flag));
        let osds = &self.status.osdmap;
        Some(match () {
            () if has_flag("pauserd") => Outage::new(Io::Blocked, State::OsdMap, say!("the flag pause is set")),
            () if has_flag("pausewr") => Outage::new(Io::WritesBlocked, State::OsdMap, say!("the flag pause is set")),
            () if osds.num_osds > 0 && osds.num_up_osds == 0 => {
                Outage::new(Io::Blocked, State::Data, say!("no OSD is up"))
            }
            () => return None,
        })
    }

    fn full(&self, pools: &[&Pool]) -> Option<Outage> {
        let has_flag = |flag| pools.iter().any(|pool| pool.flags_names.split(',').any(|it| it == flag));
        let all = self.placement.iter().flat_map(|it| &it.pools);
        let is_any_flagged = all.flat_map(|it| it.pool.flags_names.split(',')).any(|it| it == "full");
        let blocked = |state, because| Some(Outage::new(Io::WritesBlocked, state, because));
        match () {
            () if has_flag("full_quota") => blocked(State::PoolSpace, say!("pool quota reached")),
            () if has_flag("full") || (self.message("OSD_FULL").is_some() && !is_any_flagged) => {
                blocked(State::Space, say!("OSDs are full"))
            }
            () if pools.is_empty() && self.message("POOL_FULL").is_some() => {
                blocked(State::PoolSpace, say!("a pool is full"))
            }
            () => None,
        }
    }

    /// Requests for such an object wait, although its PG is active.
    fn unfound(&self, pools: &[&Pool]) -> Option<Outage> {
        let (states, has_others) = self.states(pools);
        let io = match () {
            () if states.iter().any(|it| it.has_any(&UNFOUND)) => {
                if has_others {
                    Io::Unknown
                } else {
                    Io::Blocked
                }
            }
            () if self.message("OBJECT_UNFOUND").is_some()
                && !self.status.pgmap.pgs_by_state.iter().any(|it| it.has_any(&UNFOUND)) =>
            {
                Io::Unknown
            }
            () => return None,
        };
        Some(Outage::new(io, State::Data, say!("some objects are unfound")))
    }

    fn slow(&self) -> Option<Outage> {
        let is_of_osd = self.message("SLOW_OPS")?.contains("osd.");
        is_of_osd.then(|| Outage::new(Io::Stalls, State::Requests, say!("OSDs have slow ops")))
    }

    /// The states of their PGs, and whether those of other pools are among them.
    fn states(&self, pools: &[&Pool]) -> (Vec<PgState>, bool) {
        match self.placement.and_then(|it| it.pgs).filter(|_| !pools.is_empty()) {
            Some(pgs) => {
                let ids = BTreeSet::from_iter(pools.iter().map(|it| Some(it.pool)));
                (pgs.iter().filter(|it| ids.contains(&it.pool())).map(|it| it.state()).collect(), false)
            }
            None => (self.status.pgmap.pgs_by_state.clone(), !pools.is_empty()),
        }
    }

    fn inactive(&self, pools: &[&Pool]) -> Option<Outage> {
        let (states, has_others) = self.states(pools);
        let count =
            |is_it: &dyn Fn(&PgState) -> bool| states.iter().filter(|it| is_it(it)).map(|it| it.count).sum::<u32>();
        let all = count(&|_| true);
        let inactive = count(&|it| it.is_inactive() && !it.is_unreported() && !it.has_any(&PASSING));
        let passing = count(&|it| !it.is_unreported() && it.has_any(&PASSING));
        let (io, because) = match () {
            () if !self.status.mgrmap.available => return None,
            () if inactive == all && all > 0 => (Io::Blocked, say!("no PG is active")),
            () if inactive > 0 && !has_others => (Io::Blocked, say!("some PGs are inactive")),
            () if inactive > 0 => self.named(pools, inactive)?,
            () if passing > 0 => (Io::Stalls, say!("PGs are peering or laggy")),
            () => return None,
        };
        Some(Outage::new(io, State::Data, because))
    }

    /// Without a list of PGs. The health check names fifty at most.
    fn named(&self, pools: &[&Pool], inactive: u32) -> Option<(Io, crate::check::Text)> {
        let details = || self.health.checks.get("PG_AVAILABILITY").into_iter().flat_map(|it| it.details());
        if pools.iter().any(|pool| !pools_of(details(), std::slice::from_ref(*pool)).is_empty()) {
            return Some((Io::Blocked, say!("some PGs are inactive")));
        }
        (details().count() < inactive as usize).then(|| (Io::Unknown, say!("Ceph does not name all inactive PGs")))
    }

    fn unreported(&self, pools: &[&Pool]) -> Option<Outage> {
        let (states, _) = self.states(pools);
        let because = match () {
            () if !self.status.mgrmap.available => say!("no mgr reports the PGs"),
            () if states.is_empty() || states.iter().any(PgState::is_unreported) => say!("PGs are stale or unknown"),
            () => say!("Ceph counts {} as up, but it does not run", names(self.silent(pools)?.iter().copied())),
        };
        Some(Outage::new(Io::Unknown, State::Data, because))
    }

    /// The silent OSDs, if these pools have replicas there: writes wait for them until Ceph marks them down.
    fn silent(&self, pools: &[&Pool]) -> Option<&BTreeSet<i64>> {
        let placement = self.placement.filter(|it| !it.silent.is_empty())?;
        let is_hit = |pool: &&Pool| {
            placement.effect(pool, &placement.silent).flatten() >= Some(super::placement::Effect::Redundancy)
        };
        pools.iter().any(is_hit).then_some(&placement.silent)
    }
}
