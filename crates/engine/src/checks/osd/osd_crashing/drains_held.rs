//! Drains that a dead OSD holds up: as long as one is down Rook lets no other node be emptied, also when no copy is missing.

use crate::check::{Evidence, Finding, FixKind, ObjectRef, Remedy};
use crate::checks::osd::osds_at;
use crate::cluster::node::budgets::tight;
use crate::cure::commands::ceph_call;
use crate::cure::osd_removal::purge_in_ceph;
use crate::facts::{Facts, Gap, Settled};
use crate::lang::listed;
use crate::objects::ceph::Status;
use crate::objects::kube::DisruptionBudget;
use crate::say;
use crate::shell::Effect;
use crate::time;
use crate::time::older;

fn is_whole(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    !states.is_empty() && states.iter().all(|state| state.state_name.starts_with("active+clean"))
}

pub(crate) fn explain(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    if !facts.ceph_status().settled()?.is_ok_and(is_whole) {
        return Ok(finding);
    }
    let osd = osds_at(&finding).first().copied();
    let (budgets, _) = tight(facts)?;
    let closed = |it: &&&DisruptionBudget| {
        it.metadata.name.starts_with("rook-ceph-osd-") && older(facts, it.metadata.creation_timestamp, time::ROLLOUT)
    };
    let closed: Vec<&DisruptionBudget> = budgets.iter().filter(closed).copied().collect();
    let Some(osd) = osd.filter(|_| !closed.is_empty()) else { return Ok(finding) };
    let names = listed(closed.iter().map(|budget| budget.metadata.name.as_str()));
    let summary = say!(
        "{}. No data is missing, but until this OSD is back or removed, no other node can be drained: {} allow no disruptions",
        finding.summary,
        names
    );
    let way = say!(
        "{}. As all data has its replicas elsewhere, an OSD whose disk is gone can also be removed for good, along with its Deployment: drains then proceed. Rook 1.16.5 and later unblocks them automatically once all data is clean",
        finding.remedy.summary
    );
    let remedy = Remedy { summary: way, fix: FixKind::Guided, ..finding.remedy.clone() };
    let cluster = facts.cluster()?;
    let remedy = remedy
        .step(ceph_call(Effect::Reads, cluster, &format!("osd safe-to-destroy {osd}")))
        .steps(purge_in_ceph(facts, osd)?.map(|purge| purge.when("if it is, and the disk is gone")));
    let told = closed.iter().take(3).map(|budget| {
        Evidence::field(&ObjectRef::of::<DisruptionBudget>(&budget.metadata), "status.disruptionsAllowed", 0)
    });
    Ok(finding.explained(summary, remedy).evidence(told))
}
