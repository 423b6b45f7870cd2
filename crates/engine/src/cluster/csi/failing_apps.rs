//! Failing non-Rook workloads: applications that crash repeatedly, cannot start or do not respond, and failed jobs.

use std::collections::BTreeSet;

use super::applications::troubles;
use super::events::subject;
use crate::facts::{Fact, Facts, Gap, Log, Select, Settled, Unknown, Why, both};
use crate::objects::kube::{ContainerStatus, Event, Pod};

/// Pods by namespace and name, and what was not seen.
type Failing<'s> = (BTreeSet<(&'s str, &'s str)>, Vec<Unknown>);

/// Pods whose containers keep restarting, and the last pods of jobs that failed in the past hour, usually backups. A job no
/// longer counts once a pod that `is_like` its own has succeeded.
pub(crate) fn failing<'s>(facts: &Facts<'s>, is_like: impl Fn(&Pod, &Pod) -> bool) -> Result<Failing<'s>, Gap> {
    let given_up = facts.list::<Event>(None, Select::field("reason=BackoffLimitExceeded"));
    let (restarts, given_up) = both(troubles(facts, "BackOff"), given_up)?;
    let jobs: BTreeSet<(&str, &str)> = given_up.iter().map(subject).collect();
    let jobs = facts.each(jobs, |facts, (ns, _)| facts.list::<Pod>(Some(ns), Select::all()))?;
    let failed = jobs.seen.into_iter().filter_map(|((ns, job), pods)| {
        let is_its = |pod: &&Pod| pod.metadata.labels.get("job-name").is_some_and(|name| name == job);
        let in_phase = |phase: &'static str| pods.iter().filter(move |pod| pod.status.phase == phase);
        let last = in_phase("Failed").filter(is_its).max_by_key(|pod| pod.metadata.creation_timestamp)?;
        let is_later = |pod: &Pod| pod.metadata.creation_timestamp > last.metadata.creation_timestamp;
        let is_over = in_phase("Succeeded").any(|pod| is_later(pod) && is_like(pod, last));
        (!is_over).then_some((ns, last.metadata.name.as_str()))
    });
    let restarting = restarts.into_iter().filter(|event| event.message.contains("restarting")).map(subject);
    Ok((restarting.chain(failed).collect(), jobs.blind))
}

/// While a container waits to be started again, its log is still that of the run that ended.
pub(crate) fn last_run<'s>(facts: &Facts<'s>, pod: &Pod, status: &ContainerStatus) -> Result<&'s Log, Gap> {
    let read = |previous| facts.file_errors(&pod.metadata.namespace, &pod.metadata.name, &status.name, previous);
    let runs = status.state.running.is_some();
    match read(runs).settled()? {
        Ok(log) => Ok(log),
        Err(unknown) if unknown.why == Why::NotCaptured => read(!runs),
        Err(unknown) => read(!runs).settled()?.map_err(|_| Gap::Unknown(unknown)),
    }
}

/// Nothing was found, if all was read. Bundles seldom hold an application's log.
pub(crate) fn unless_blind<T>(gaps: Vec<Unknown>) -> Result<Option<T>, Gap> {
    match gaps.into_iter().find(|it| it.why != Why::NotCaptured || !matches!(it.fact, Fact::FileErrors { .. })) {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => Ok(None),
    }
}
