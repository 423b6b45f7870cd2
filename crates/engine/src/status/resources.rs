//! The status of the resources of Rook and of the CSI operator, and of objects that only have to exist.

use super::error::Error;
use super::{OfPart, Phase, Status, message, worst_part};
use crate::check::{Activity, Evidence};
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::rook::failures::still_failing;
use crate::cluster::rook::operator::operator_log;
use crate::cluster::rook::rollout::{RECONCILE_ENDS, Replaced, is_rolling, progressing};
use crate::facts::{Facts, Gap, Kind, kinds, optional};
use crate::hop::set_by;
use crate::objects::kube::Meta;
use crate::reads::Reads;
use crate::subject::Subject;
use crate::subject::metadata::{self, Listed};
use crate::{say, time};

/// The phases of a resource that is reconciled.
pub(crate) const READY: [&str; 3] = ["Ready", "Connected", "Created"];

/// A resource can stay Ready while its reconcile fails, and while its daemons are down.
pub(super) fn resource(
    facts: &Facts<'_>,
    kind: Kind,
    Listed { meta, phase, .. }: Listed<'_>,
    of_part: OfPart,
) -> Result<Status, Gap> {
    let subject = Subject::object(kind, &meta.namespace, &meta.name);
    let (error, state) =
        (reconcile_error(facts, &subject)?, phase.map_or("exists", |it| if it.is_empty() { "Pending" } else { it }));
    let written = meta.managed_fields.iter().filter_map(|it| it.time).max().max(meta.creation_timestamp);
    // Its phase stays behind an error that is over, until the next try.
    let (has_error, error) = (error.is_some(), error.flatten());
    let has_failure_phase = state.contains("Fail");
    let own = match error {
        _ if meta.deletion_timestamp.is_some() => {
            Status::unfinished(facts, "Terminating", meta.deletion_timestamp, time::STAGE, error)
        }
        Some(error) => Status::unfinished(facts, state, error.evidence.at, time::RECONCILE, Some(error)),
        None if kind == kinds::CEPH_CLUSTER && meta.namespace == facts.cluster()?.ns => reconcile(facts)?,
        None if phase.is_none_or(|it| READY.contains(&it)) => Status::current(state, meta.creation_timestamp),
        None if has_failure_phase && !has_error => Status::unfinished(facts, state, written, time::FIRST_RETRIES, None),
        // Other resources wait for the CephCluster.
        None if reconcile(facts)?.phase == Phase::InProgress => {
            Status::new(Phase::InProgress, say!("{}", state), written)
        }
        None => Status::unfinished(facts, state, written, time::RECONCILE, None),
    };
    let own = Status { has_failure_phase, ..own };
    let offline = if kind == kinds::FILESYSTEM { offline(facts, &subject, &meta.name, of_part)? } else { None };
    Ok(Status { is_own_fault: true, ..offline.filter(|it| it.phase > own.phase).unwrap_or(own) })
}

/// `None` if its last reconcile has not failed; inside that, `None` if the error is over.
fn reconcile_error(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Option<Error>>, Gap> {
    let mut failing = still_failing(facts, facts.cluster_events()?)?.into_iter();
    let Some(own) = failing.find(|it| Subject::named(it.kind, it.ns, it.name).as_ref() == Some(subject)) else {
        return Ok(None);
    };
    let activity = own.last.map(|at| message::activity(facts, Some(subject.clone()), own.words, at)).transpose()?;
    let lasts = !time::is_within(facts, own.since, own.first_retries());
    Ok(Some((activity.unwrap_or_default() == Activity::Current).then_some(Error { evidence: own.evidence, lasts })))
}

/// The progress of the CephCluster's reconcile. Its phase is no help: the health check sets it to Ready every minute. That check can
/// also restore a Progressing condition that the reconcile has removed, so the operator's log decides.
pub fn reconcile(facts: &Facts<'_>) -> Result<Status, Gap> {
    let (cluster, log) = (facts.ceph_cluster()?, optional(operator_log(facts))?.flatten());
    let end = format!("{RECONCILE_ENDS} in namespace \"{}\"", cluster.metadata.namespace);
    let is_end = |text: &str| {
        text.contains(&end)
            || (text.contains(RECONCILE_ENDS) && text.contains(&format!("[{}]", cluster.metadata.namespace)))
    };
    let ended = log.and_then(|(_, log)| log.lines.iter().rfind(|it| is_end(&it.text))?.at);
    let step = progressing(cluster)
        .filter(|it| is_rolling(cluster, facts.now()) && it.last_heartbeat_time.max(it.last_transition_time) > ended);
    let is_unseen = cluster.status.observed_generation.is_some_and(|it| it < cluster.metadata.generation);
    let edited = metadata::edits(&cluster.metadata).filter_map(|it| it.time).max();
    let phase = cluster.status.phase.as_str();
    Ok(match step {
        Some(step) => Status::new(Phase::InProgress, say!("{}", step.message), step.last_transition_time),
        None if is_unseen && edited > ended && time::is_young(facts, edited) => {
            Status::new(Phase::InProgress, say!("{}", "Progressing"), edited)
        }
        None if READY.contains(&phase) => Status::current(phase, ended),
        None => Status::unfinished(facts, phase, cluster.metadata.creation_timestamp, time::RECONCILE, None),
    })
}

/// A filesystem that lacks a rank is in progress while an MDS takes over.
fn offline(facts: &Facts<'_>, filesystem: &Subject, name: &str, of_part: OfPart) -> Result<Option<Status>, Gap> {
    let health = optional(facts.ceph_health())?;
    let codes = ["MDS_ALL_DOWN", "FS_DEGRADED"].into_iter().filter_map(|it| health?.checks.get(it));
    let Some(detail) = codes.flat_map(|it| it.details()).find(|it| it.starts_with(&format!("fs {name} "))) else {
        return Ok(None);
    };
    let failed = Status::failed(say!("{}", detail), Some(Evidence::ceph("health detail", detail)));
    if !only_fails_over(facts)? {
        return Ok(Some(failed));
    }
    Ok(Some(match worst_part(facts, filesystem, of_part)?.filter(|it| it.has_just_started(facts, time::POD_START)) {
        Some(mds) => Status { phase: Phase::InProgress, since: mds.since, ..failed },
        None => failed,
    }))
}

/// Whether Ceph reports no more than an MDS that takes over. Only an update by the operator stops the standbys too,
/// and a drain may evict the only MDS.
pub(crate) fn only_fails_over(facts: &Facts<'_>) -> Result<bool, Gap> {
    let is_updated = Replaced::read(facts)?.deployments().any(|it| it.starts_with("rook-ceph-mds-"))
        || reconcile(facts)?.phase == Phase::InProgress;
    let is_drained = !in_maintenance(facts)?.is_empty();
    let mut codes = facts.ceph_health()?.checks.keys().filter(|it| it.starts_with("MDS_") || it.starts_with("FS_"));
    Ok(codes.all(|it| match it.as_str() {
        "FS_DEGRADED" | "MDS_INSUFFICIENT_STANDBY" => true,
        "MDS_ALL_DOWN" => is_updated || is_drained,
        "FS_WITH_FAILED_MDS" => is_drained,
        _ => false,
    }))
}

/// It is current since it was created; a ServiceAccount, since it got its newest binding.
pub(super) fn plain(facts: &Facts<'_>, subject: &Subject, meta: &Meta) -> Result<Status, Gap> {
    if meta.deletion_timestamp.is_some() {
        return Ok(Status::unfinished(facts, "Terminating", meta.deletion_timestamp, time::STAGE, None));
    }
    let mut reads = Reads::default();
    let bindings = if subject.is(kinds::SERVICE_ACCOUNT) { set_by(facts, subject, &mut reads) } else { Vec::new() };
    let bound = bindings.iter().filter_map(|it| reads.take(metadata::find(facts, it))??.meta.creation_timestamp).max();
    reads.finish(Status::current("exists", bound.max(meta.creation_timestamp)))
}
