//! Data on its way to where it should be.

use super::stage::{DATA, Stage, State, told};
use super::{Journey, Trip};
use crate::clean::sentence;
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::objects::ceph::PgMap;
use crate::say;

pub fn trip(facts: &Facts<'_>) -> Result<Trip, Gap> {
    let status = facts.ceph_status().map(|status| (status.osdmap.num_osds > 0).then(|| stage(&status.pgmap)));
    // An external cluster's Ceph runs elsewhere and may not be queried: report nothing.
    Ok(Trip::new(Journey::Recovery, told(&DATA, status)?.into_iter().collect()))
}

/// Placement groups that are not clean.
pub fn unclean(map: &PgMap) -> u64 {
    let unclean = map.pgs_by_state.iter().filter(|pgs| !pgs.state_name.split('+').any(|word| word == "clean"));
    unclean.map(|pgs| u64::from(pgs.count)).sum()
}

fn stage(map: &PgMap) -> Stage {
    let unclean = unclean(map);
    if unclean == 0 {
        let text = match map.pgs_by_state.iter().find(|pgs| !pgs.is_clean()) {
            Some(pgs) => say!("nothing is recovering, but PGs are {}", sentence(&pgs.state_name)),
            None => say!("all placement groups are clean"),
        };
        return Stage { left: Some(0), ..Stage::new(&DATA, State::Done, text) };
    }
    let left = map.degraded_objects.saturating_add(map.misplaced_objects);
    let said = match left {
        0 => say!("{} placement groups are not clean", unclean),
        _ => {
            let missing =
                percent(map.degraded_objects, map.degraded_total).map(|part| say!("{} of replicas missing", part));
            let misplaced = percent(map.misplaced_objects, map.misplaced_total).map(|part| say!("{} misplaced", part));
            say!("{}", listed(missing.into_iter().chain(misplaced)))
        }
    };
    // Groups that wait for their turn move when those before them are done.
    let words = ["recovering", "backfilling", "peering", "activating", "forced_recovery", "forced_backfill"];
    let moves = |state: &str| state.split('+').any(|word| words.contains(&word));
    let fails = !map.pgs_by_state.iter().any(|pgs| moves(&pgs.state_name));
    Stage { left: Some(left), fails, ..Stage::new(&DATA, State::Going, said) }
}

/// `14.4%`; a few of very many are not none.
fn percent(part: u64, whole: u64) -> Option<String> {
    let tenths = (u128::from(part) * 1000).checked_div(u128::from(whole)).unwrap_or_default().max(1);
    (part > 0).then(|| format!("{}.{}%", tenths / 10, tenths % 10))
}
