//! CEPH010: the standby mgr takes over, and loads the failed module again.
//!
//! Data is read and written without a mgr; what it serves pauses for some seconds. Without a standby nothing would
//! take over, and a module that cannot be loaded here cannot be there either: both are left to a person.

use crate::checks::ceph::mgr_module_error::FAILED;
use crate::facts::Gap;
use crate::fix::reach::Reach;
use crate::fix::{Case, Condition, Plan, Proposal, Risk, Step};
use crate::say;

/// The standby is up; it has to load its modules.
const ACTIVE_WITHIN: u64 = 300;

pub const REACH: Reach = Reach::Attended("a failover cannot be taken back");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    if case.facts.cluster()?.external {
        return Ok(Proposal::Guided(say!("this Ceph cluster is managed externally")));
    }
    if case.finding.detail.as_deref() != Some(FAILED) {
        return Ok(Proposal::Guided(say!("another mgr with the same image and options would fail in the same way")));
    }
    if case.facts.ceph_status()?.mgrmap.num_standbys == 0 {
        return Ok(Proposal::Guided(say!("there is no standby mgr to take over")));
    }
    let plan = Plan::new(say!("fail over to the standby mgr, which reloads its modules"), Risk::Disruptive)
        .interrupts(say!("metrics, the dashboard, the autoscaler and CephFS volume creation pause for a few seconds; reads and writes continue"))
        .warning(say!("the module may fail there as well: the fault may be in Ceph itself"))
        .guard(Condition::MgrActive)
        .step(Step::ceph(say!("fail the active mgr"), &["mgr", "fail"], None).guard(Condition::StandbyMgr))
        .step(Step::wait(say!("wait until a mgr is active"), Condition::MgrActive, ACTIVE_WITHIN))
        .next(say!("if the module fails there too, the active mgr's log has its traceback: disable the module if it is not needed"));
    Ok(Proposal::Plan(plan))
}
