//! OPR006: the confirmation of the cleanup policy is removed from a CephCluster that is not being deleted.
//!
//! It blocks every other fix, so this one waits for nothing that another could repair: neither the operator nor a quorum.

use crate::checks::img::image_overridden::is_downgrade;
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::hazard::Accept;
use crate::fix::{Act, Condition, Object, Plan, Proposal, Risk, Step};
use crate::say;

pub(super) fn plan(facts: &Facts<'_>) -> Result<Proposal, Gap> {
    let cluster = facts.cluster()?;
    let (seen, whole) = both(facts.ceph_cluster(), facts.whole(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name))?;
    let Some(before) = whole.filter(|_| seen.awaits_deletion()) else {
        return Ok(Proposal::Guided(say!("these changes are already in place: diagnose again")));
    };
    let mut after = before.clone();
    after["spec"]["cleanupPolicy"]["confirmation"] = "".into();
    let (object, does) = (Object::of(kinds::CEPH_CLUSTER, before), say!("remove spec.cleanupPolicy.confirmation"));
    let mut plan = Plan::new(say!("{}, so that the operator manages the cluster again", does), Risk::Disruptive)
        .interrupts(say!("the operator checks every daemon and restarts those that differ from the spec"))
        .step(Step::new(does, Act::Patch { object, before: before.clone(), after }));
    plan.guards = vec![Condition::NotDeleted];
    let (running, wanted) = (&seen.status.version.image, &seen.spec.ceph_version.image);
    let change = say!("it runs {}, and the operator would replace that with {}", running, wanted);
    if is_downgrade(running, wanted) {
        return Ok(Proposal::Guided(change));
    }
    if !running.is_empty() && running != wanted {
        plan.add_hazard(Accept::Irreversible, change);
    }
    Ok(Proposal::Plan(plan))
}
