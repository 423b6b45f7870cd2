//! Reasons that space from deleted snapshots is not freed: trimming is blocked or not running.

use crate::action::CephTask;
use crate::check::{Evidence, Finding, Remedy};
use crate::checks::ceph::pg_states;
use crate::cure::commands::{ceph, ceph_task};
use crate::facts::{Facts, Gap, Settled};
use crate::findings::changed_options;
use crate::objects::ceph::{Health, Status};
use crate::operation::CephChange;
use crate::say;

pub(crate) const CODE: &str = "PG_SLOW_SNAP_TRIMMING";
const FLAG: &str = "nosnaptrim";

/// Whether every PG could trim, and none does or waits to.
fn stands(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    let is_idle = |state: &str| state.starts_with("active+clean") && !state.contains("snaptrim");
    !states.is_empty() && states.iter().all(|state| is_idle(&state.state_name))
}

/// `longest queue on pg 2.c at 41216`
fn longest(finding: &Finding) -> Option<String> {
    let told = finding.evidence.iter().find_map(|it| it.excerpt.split_once("longest queue on pg "))?;
    told.1.split(' ').next().map(str::to_owned)
}

pub(crate) fn explain(facts: &Facts<'_>, health: &Health, finding: Finding) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let broken = finding.summary.clone();
    if let Some(flags) = health.checks.get("OSDMAP_FLAGS").filter(|it| it.summary.message.contains(FLAG)) {
        let remedy = Remedy::proved(say!("unset the {} flag: the space is then freed automatically", FLAG)).step(
            ceph(cluster, CephChange::Flag { set: false, flag: FLAG.into(), of: Vec::new() })
                .when("when the maintenance is over"),
        );
        let summary = broken.because(say!("the {} flag blocks it", FLAG));
        let flags = Evidence::ceph("health detail", &flags.summary.message);
        return Ok(finding.explained(summary, remedy).evidence([flags]));
    }
    let Some(status) = facts.ceph_status().settled()?.ok().filter(|status| stands(status)) else {
        return changed_options::blamed(facts, CODE, broken, None, finding);
    };
    let summary = broken
        .because(say!("trimming has stalled: all PGs are clean, and none is trimming deleted snapshots or waiting to"));
    let remedy = Remedy::proved(say!(
        "re-peer the PGs that have a queue (ceph pg repeer), or restart the OSDs one at a time, with all PGs clean each time: they then resume trimming. Upgrade Ceph to the latest patch version, as it is a bug if they stall again"
    ));
    let repeer = longest(&finding).map(|pg| ceph_task(cluster, CephTask::RepeerPg(pg)));
    let remedy = remedy.steps(repeer);
    Ok(finding.explained(summary, remedy).evidence([pg_states(status)]))
}
