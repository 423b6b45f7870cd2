//! The status of nodes, Deployments, DaemonSets and Jobs.

use super::error::Error;
use super::{OfPart, Phase, Status, worst_part};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::kube::leases;
use crate::cluster::node::boots::boots;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, View, both, optional};
use crate::objects::kube::{Condition, DaemonSet, Deployment, Job, Lease, Meta, condition};
use crate::subject::Subject;
use crate::{say, time};

/// After a boot it is in progress until its pods are Ready.
pub(super) fn node(facts: &Facts<'_>, node: &NodeRow) -> Result<Status, Gap> {
    let (mut boots, late) = both(boots(facts, |it| it == node.name), optional(leases::late(facts)))?;
    let booted = boots.seen.remove(&node.name).map(|it| it.at);
    let starts_pods =
        || facts.pods_at_hand().iter().any(|it| it.node == node.name && !it.is_well() && !it.is_replaced());
    Ok(if time::is_within(facts, booted, time::RECOVERY) && (!node.is_ready() || starts_pods()) {
        Status::new(Phase::InProgress, say!("{}, and still starting after a boot", node.status), booted)
    } else if let Some(lease) = late.into_iter().flatten().find(|it| it.metadata.name == node.name) {
        let object = ObjectRef::of::<Lease>(&lease.metadata);
        let error = lease
            .spec
            .renew_time
            .map(|at| Evidence::field(&object, "spec.renewTime", format!("last renewed at {at:.0}")));
        Status::failed(say!("{}, but its kubelet does not renew its Lease", node.status), error)
    } else if node.is_ready() {
        Status::current(&node.status, booted)
    } else {
        Status::failed(say!("{}", node.status), None)
    })
}

pub(super) fn deployment(facts: &Facts<'_>, deployment: &Deployment, of_part: OfPart) -> Result<Status, Gap> {
    let Deployment { metadata, spec, status } = deployment;
    let failure = failure::<Deployment>(facts, metadata, &status.conditions, "ReplicaFailure");
    let since = status.conditions.iter().filter_map(|it| it.last_transition_time).max().or(metadata.creation_timestamp);
    let without_pod = Status::unfinished(facts, "", since, time::POD_START, failure);
    let own = replicas::<Deployment>(
        facts,
        metadata,
        (status.ready_replicas, spec.replicas.unwrap_or(1)),
        without_pod,
        of_part,
    )?;
    let rolls_out = status.observed_generation < metadata.generation || status.updated_replicas < status.replicas;
    Ok(Status { phase: own.phase.max(if rolls_out { Phase::InProgress } else { Phase::Current }), ..own })
}

pub(super) fn daemon_set(facts: &Facts<'_>, set: &DaemonSet, of_part: OfPart) -> Result<Status, Gap> {
    let DaemonSet { metadata, status, .. } = set;
    let failure = Error::of_events(facts, metadata, optional(facts.create_events())?.unwrap_or_default());
    let since = metadata.written_by(&["f:status"]).and_then(|it| it.time).or(metadata.creation_timestamp);
    let without_pod = Status::unfinished(facts, "", since, time::POD_START, failure);
    replicas::<DaemonSet>(facts, metadata, (status.number_ready, status.desired_number_scheduled), without_pod, of_part)
}

/// As its worst pod; `without_pod` if one is missing.
fn replicas<T: View>(
    facts: &Facts<'_>,
    meta: &Meta,
    (ready, wanted): (i32, i32),
    without_pod: Status,
    of_part: OfPart,
) -> Result<Status, Gap> {
    if meta.deletion_timestamp.is_some() {
        return Ok(Status::unfinished(facts, "Terminating", meta.deletion_timestamp, time::RECOVERY, None));
    }
    let status = match worst_part(facts, &Subject::of::<T>(meta), of_part)? {
        Some(pod) if pod.phase != Phase::Current || ready >= wanted => pod,
        None if wanted == 0 => Status::current("", None),
        _ => without_pod,
    };
    Ok(Status { state: say!("{} of {} ready", ready, wanted), is_own_fault: true, ..status })
}

pub(super) fn job(facts: &Facts<'_>, job: &Job, of_part: OfPart) -> Result<Status, Gap> {
    let Job { metadata, status, .. } = job;
    if let Some(complete) = condition(&status.conditions, "Complete").filter(|it| it.status == "True") {
        return Ok(Status::current("Complete", complete.last_transition_time));
    }
    if let Some(error) = failure::<Job>(facts, metadata, &status.conditions, "Failed") {
        return Ok(Status::failed(say!("{}", "Failed"), Some(error.evidence)));
    }
    let refusal = Error::of_events(facts, metadata, optional(facts.create_events())?.unwrap_or_default());
    Ok(match worst_part(facts, &Subject::of::<Job>(metadata), of_part)? {
        Some(pod) => Status { phase: pod.phase.max(Phase::InProgress), ..pod },
        None => Status::unfinished(facts, "Pending", metadata.creation_timestamp, time::POD_START, refusal),
    })
}

fn failure<T: View>(facts: &Facts<'_>, meta: &Meta, conditions: &[Condition], kind: &str) -> Option<Error> {
    let failed = condition(conditions, kind).filter(|it| it.status == "True")?;
    let evidence = Evidence::field(&ObjectRef::of::<T>(meta), format!("status.conditions[{kind}]"), &failed.message);
    Some(Error::standing(facts, evidence, failed.last_transition_time))
}
