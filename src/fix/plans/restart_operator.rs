//! OPR005, OPR016: restarts an operator that is stuck or has lost track of a resource.
//!
//! Ceph keeps serving without it, and a new operator reconciles from scratch. Without quorum it would only wait again and
//! forget how long monitors have been down, so the fix refuses. A reconcile also prepares disks: any that a new operator
//! may use are listed first.

use rookdoctor_engine::hazards::takes_blank_disks;

use crate::check::Text;
use crate::checks::opr::do_not_reconcile_left::waits;
use crate::cluster::rook::operator::{OPERATOR, operator_pod};
use crate::facts::{Facts, Gap, Settled, both};
use crate::fix::reach::{Reach, Where};
use crate::fix::restart::{take_away, wait_for_successor};
use crate::fix::{Case, Condition, Plan, Proposal, Risk};
use crate::lang::listed;
use crate::objects::rook::Storage;
use crate::overview::devices;
use crate::say;

pub const REACH: Reach = Reach::OnePod { at: Where::OfOperator, asks_ceph: true };

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let facts = case.facts;
    let ns = &facts.cluster()?.operator_ns;
    let (row, (cluster, clusters)) = both(operator_pod(facts), both(facts.ceph_cluster(), facts.ceph_clusters()))?;
    let Some(row) = row else { return Ok(Proposal::Guided(say!("there is no operator pod in {}", ns))) };
    let pod = facts.pod(ns, &row.name)?;
    if pod.metadata.labels.get("app").map(String::as_str) != Some(OPERATOR) {
        return Ok(Proposal::Guided(say!(
            "the operator pod {} lacks the label that Rook's manifests and charts set",
            row.name
        )));
    }
    let (take_away, disks) = both(take_away(facts, pod), disks(facts, &cluster.spec.storage))?;
    let mut plan = Plan::new(say!("restart the operator and wait until it is Ready"), Risk::Disruptive)
        .interrupts(say!("until then nothing is reconciled or failed over; Ceph itself keeps serving"))
        .warning(say!("its timers reset: a monitor that is down is replaced only after the full timeout (10 min by default)"))
        .warning(say!("read its last log lines first: they are lost with the pod, and may point to an external cause"))
        .guard(Condition::Quorum { without: Vec::new() })
        .step(take_away)
        .step(wait_for_successor(pod, &format!("app={OPERATOR}")))
        .next(say!("if the new operator gets stuck at the same stage, fix what its log shows it is waiting for: kubectl -n {} logs deploy/{} --tail=40", ns, OPERATOR));
    if clusters.len() > 1 {
        plan = plan.warning(say!("there are {} CephClusters: it may also manage others", clusters.len()));
    }
    plan.warnings.extend(waits(cluster));
    plan.warnings.extend(disks);
    Ok(Proposal::Plan(plan))
}

/// The disks that a reconcile may turn into OSDs. What is on them then cannot be brought back.
pub fn disks(facts: &Facts<'_>, storage: &Storage) -> Result<Vec<Text>, Gap> {
    if !takes_blank_disks(storage) {
        return Ok(Vec::new());
    }
    let (blank, gap) = match devices::blank(facts).settled()? {
        Ok((blank, gaps)) => (blank, !gaps.is_empty()),
        Err(_) => (Vec::new(), true),
    };
    let mut warnings = vec![match gap {
        true => say!("any selected blank disk becomes an OSD; which are blank is unknown"),
        false => say!("any new blank disk that the CephCluster selects becomes an OSD"),
    }];
    warnings.extend((!blank.is_empty()).then(|| say!("known to be blank: {}", listed(blank))));
    Ok(warnings)
}
