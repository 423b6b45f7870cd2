//! How the placement groups of a pool are. Its objects are spread over all of them by hash, so each counts.

use std::collections::BTreeSet;

use super::State;
use super::chain::{BROKEN, WEAK};
use super::sight::Sight;
use crate::check::Text;
use crate::checks::ceph::pools_of;
use crate::objects::ceph::{Health, Pg, PgState, Pool, Status};
use crate::say;

/// Of these pools together, with what to say of it.
pub(super) fn state(sight: &Sight<'_>, pools: &[&Pool]) -> (State, Text) {
    if let Ok(all) = &sight.groups {
        let of_them = all.iter().filter(|group| pools.iter().any(|pool| group.pool() == Some(pool.pool)));
        return listed(&of_them.collect::<Vec<_>>());
    }
    match (&sight.status, &sight.health) {
        (Ok(status), Ok(health)) => told(sight, status, health, pools),
        (Err(why), _) | (_, Err(why)) => (State::Unknown, why.clone()),
    }
}

/// `active+clean`, `stale+active+undersized`: whether data is available and has all its replicas.
fn judged(state: &str) -> State {
    let pgs = PgState { state_name: state.to_owned(), count: 1 };
    match (!pgs.is_inactive(), pgs.is_clean()) {
        (false, _) => BROKEN,
        (true, false) => WEAK,
        (true, true) => State::Well,
    }
}

fn listed(groups: &[&Pg]) -> (State, Text) {
    let worst = groups.iter().map(|group| judged(&group.state)).max().unwrap_or(State::Unknown);
    let as_bad: Vec<&str> =
        groups.iter().map(|group| group.state.as_str()).filter(|state| judged(state) == worst).collect();
    let said = match (worst, as_bad.first()) {
        (_, None) | (State::Unknown, _) => say!("Ceph lists none"),
        (State::Well, _) => say!("{} active+clean", groups.len()),
        (_, Some(state)) => say!("{} of {} are {}", as_bad.len(), groups.len(), state),
    };
    (worst, said)
}

/// Where the groups were not listed: what Ceph says of all of them, and which it names.
fn told(sight: &Sight<'_>, status: &Status, health: &Health, pools: &[&Pool]) -> (State, Text) {
    let unclean = |state: &&PgState| judged(&state.state_name) != State::Well;
    let all = &status.pgmap.pgs_by_state;
    if !status.mgrmap.available {
        return (State::Unknown, say!("no mgr is active, and the last report is stale"));
    }
    if all.is_empty() {
        return (State::Unknown, say!("Ceph lists none"));
    }
    if !all.iter().any(|state| unclean(&state)) {
        return (State::Well, say!("all active+clean"));
    }
    if all.iter().all(|state| judged(&state.state_name) == BROKEN) {
        return (BROKEN, say!("none is active"));
    }
    let known = sight.pools.as_ref().map(|pools| pools.as_slice()).unwrap_or_default();
    let named = |code: &str| {
        let details = health.checks.get(code).into_iter().flat_map(|check| check.details());
        let counts = pools_of(details, known);
        pools.iter().filter_map(|pool| counts.get(pool.pool_name.as_str())).sum::<u32>()
    };
    for (code, state) in [("PG_AVAILABILITY", BROKEN), ("PG_DEGRADED", WEAK), ("PG_DAMAGED", WEAK)] {
        let count = named(code);
        if count > 0 && state == BROKEN {
            return (state, say!("{} or more are not active", count));
        }
        if count > 0 {
            return (state, say!("{} or more are not clean", count));
        }
    }
    // Ceph names fifty at most.
    let details = health.checks.values().flat_map(|check| check.details());
    let ids: BTreeSet<&str> =
        details.filter_map(|detail| detail.strip_prefix("pg ")?.split_whitespace().next()).collect();
    let count: u32 = all.iter().filter(unclean).map(|state| state.count).sum();
    if ids.len() >= count as usize {
        (State::Well, say!("all active+clean"))
    } else {
        (State::Unknown, say!("{} in the cluster are not clean; Ceph does not report which", count))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_say_whether_data_can_be_used() {
        for (state, expected) in [
            ("active+clean", State::Well),
            ("active+clean+scrubbing+deep", State::Well),
            ("active+undersized+degraded", WEAK),
            ("active+clean+inconsistent", WEAK),
            ("undersized+degraded+peered", BROKEN),
            ("stale+active+clean", BROKEN),
            ("down", BROKEN),
        ] {
            assert_eq!(judged(state), expected, "{state}");
        }
    }
}
