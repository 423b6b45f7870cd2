//! The status of a pod.

use jiff::Timestamp;

use super::error::Error;
use super::{Phase, Status};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::csi::events::is_attached_since;
use crate::cluster::kube::pods::{bound_to, scheduler_evidence, status_evidence, unschedulable};
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::rook::installation::precedes_first_mon;
use crate::facts::{Facts, Gap};
use crate::facts::{Select, optional};
use crate::objects::kube::Event;
use crate::objects::kube::{Condition, ContainerStatus, Pod, Terminated};
use crate::reads::Reads;
use crate::{say, time};

/// The reasons for which a container waits although nothing is wrong. A back-off is judged by the exit before it.
const STARTING: [&str; 4] = ["", "ContainerCreating", "PodInitializing", "CrashLoopBackOff"];

pub(super) fn pod(facts: &Facts<'_>, pod: &Pod) -> Result<Status, Gap> {
    let since = pod.unready_since().max(pod.metadata.creation_timestamp);
    let unfinished = |state, since, error| Ok(Status::unfinished(facts, state, since, time::POD_START, error));
    // The timestamp is the end of the grace period.
    if pod.metadata.deletion_timestamp.is_some() {
        return unfinished("Terminating", pod.metadata.deletion_timestamp, None);
    }
    // After a boot the condition lags behind the containers.
    if (pod.is_ready() && pod.status.container_statuses.iter().all(|it| it.ready)) || pod.status.phase == "Succeeded" {
        return Ok(Status::current(
            &pod.status.phase,
            pod.ready_since().max(started_at(pod)).max(pod.metadata.creation_timestamp),
        ));
    }
    if let Some(condition) = unschedulable(pod) {
        return unscheduled(facts, pod, condition);
    }
    if let Some(container) = pod.statuses().find(|it| keeps_exiting(facts, it)) {
        return Ok(Status {
            since,
            ..Status::failed(say!("{}", "CrashLoopBackOff"), Some(status_evidence(pod, container)))
        });
    }
    if let Some((container, waiting)) = pod
        .statuses()
        .find_map(|it| Some((it, it.state.waiting.as_ref().filter(|it| !STARTING.contains(&&*it.reason))?)))
    {
        let error = Evidence::field(
            &ObjectRef::pod(pod),
            format!("container {}", container.name),
            format!("{} {}", waiting.reason, waiting.message),
        );
        return unfinished(&waiting.reason, since, Some(Error::standing(facts, error, since)));
    }
    if pod.status.phase == "Failed" {
        let exit = pod
            .statuses()
            .find(|it| it.terminated().is_some_and(|end| end.exit_code != 0))
            .map(|it| status_evidence(pod, it));
        let error =
            exit.unwrap_or_else(|| Evidence::field(&ObjectRef::pod(pod), "status.message", &pod.status.message));
        return unfinished("Failed", since, Some(Error::standing(facts, error, since)));
    }
    if pod.status.phase == "Pending"
        && time::older(facts, since, time::POD_START)
        && time::is_within(facts, since, time::STAGE)
        && is_pulling(facts, pod)?
    {
        return Ok(Status::unfinished(facts, "Pulling", since, time::STAGE, None));
    }
    if pod.has_sandbox() && !pod.is_restarting_after_boot() {
        // A pod that waited long for its node or its image still needs the time to start.
        let first_run = started_at(pod).filter(|_| pod.statuses().all(|it| it.ready || own_exit(it).is_none()));
        // A sidecar exits for as long as the image of its driver is being pulled.
        let is_created = pod.statuses().all(|it| it.waiting_reason() != "ContainerCreating");
        let exit = pod.statuses().filter(|_| is_created).find_map(|it| {
            let at = match own_exit(it) {
                Some(exit) => exit.finished_at.or(since).filter(|_| exit.exit_code != 0),
                // An init container that has since succeeded keeps only its count.
                None => pod
                    .metadata
                    .creation_timestamp
                    .filter(|_| it.restart_count > 0 && it.last_state.terminated.is_none()),
            };
            (at.is_some() && at >= since).then(|| Error::standing(facts, status_evidence(pod, it), at))
        });
        return unfinished(
            if pod.status.phase == "Running" { "NotReady" } else { "PodInitializing" },
            since.max(first_run),
            exit,
        );
    }
    let mut reads = Reads::default();
    let events = [facts.mount_events(), facts.attach_events(), facts.sandbox_events()]
        .map(|it| reads.take(it).unwrap_or_default());
    let events @ [_, attaches, _] = reads.finish(events)?;
    let has_failed_attach = attaches.iter().any(|it| it.involved_object.name == pod.metadata.name);
    let attachments = if has_failed_attach { optional(facts.fresh().attachments())?.unwrap_or_default() } else { &[] };
    // The kubelet reports a volume that another node is still releasing.
    let events = events.into_iter().flatten().filter(|it| !it.message.contains("Multi-Attach error"));
    let events = events.filter(|it| !is_attached_since(pod, it, attachments));
    let state = if pod.spec.node_name.is_empty() { "Pending" } else { "ContainerCreating" };
    match Error::of_events(facts, &pod.metadata, events) {
        // If the install is stuck, the CephCluster has failed, and not its toolbox.
        Some(error) if precedes_first_mon(facts, &error.evidence)? => {
            Ok(Status::new(Phase::InProgress, say!("{}", state), since))
        }
        error => unfinished(state, since, error),
    }
}

/// The kubelet reports nothing while it pulls an image.
fn is_pulling(facts: &Facts<'_>, pod: &Pod) -> Result<bool, Gap> {
    let own = Select::field(format!("involvedObject.name={}", pod.metadata.name));
    let events = optional(facts.list::<Event>(Some(&pod.metadata.namespace), own))?.unwrap_or_default();
    let newest = events.iter().filter_map(Event::last_seen).max();
    let has = |reason: &str| events.iter().any(|it| it.reason == reason && it.last_seen() == newest);
    Ok(has("Pulling") && started_at(pod).is_none())
}

/// The last exit that a restart follows, unless a boot caused it.
fn own_exit(container: &ContainerStatus) -> Option<&Terminated> {
    let failure = container.state.terminated.as_ref().filter(|it| it.exit_code != 0);
    failure.or(container.last_state.terminated.as_ref()).filter(|it| it.reason != "Unknown")
}

pub(crate) fn started_at(pod: &Pod) -> Option<Timestamp> {
    pod.statuses().filter_map(|it| it.state.running.as_ref()?.started_at).max()
}

/// One exit is no loop: a sidecar may exit while its driver starts. Nor is the exit that a boot leaves, whose reason is Unknown.
fn keeps_exiting(facts: &Facts<'_>, container: &ContainerStatus) -> bool {
    let exit = container.terminated();
    let was_short = exit.is_some_and(|it| it.exit_code != 0 && !time::older(facts, it.started_at, time::POD_START));
    let exits = container.restart_count.saturating_add(container.state.terminated.is_some().into());
    let repeats = container.waiting_reason() == "CrashLoopBackOff" || (exits >= 2 && was_short);
    !container.ready && repeats && exit.is_none_or(|it| it.reason != "Unknown")
}

/// It is no error while the pod's node is drained, or while the pod that it replaces still has its place.
fn unscheduled(facts: &Facts<'_>, pod: &Pod, condition: &Condition) -> Result<Status, Gap> {
    let (since, drained) =
        (condition.last_transition_time.max(pod.metadata.creation_timestamp), in_maintenance(facts)?);
    let has = |signs: &[&str]| signs.iter().any(|it| condition.message.contains(it));
    let is_drained = !drained.is_empty()
        && match bound_node(facts, pod)? {
            Some(node) => drained.contains(node.name.as_str()),
            None => has(&["unschedulable"]),
        };
    let is_leaving =
        || facts.pods_at_hand().iter().any(|it| it.ns == pod.metadata.namespace && it.status == "Terminating");
    let waits = is_drained || (has(&["anti-affinity", "free ports"]) && is_leaving());
    // Any other pod, such as the only gateway, should find another node.
    let is_pinned =
        bound_to(pod).is_some() || ["mon", "ceph-osd-id"].iter().any(|it| pod.metadata.labels.contains_key(*it));
    let evidence = scheduler_evidence(pod, condition);
    let error = if waits { Error { evidence, lasts: false } } else { Error::standing(facts, evidence, since) };
    Ok(Status::unfinished(
        facts,
        "Pending",
        since,
        if is_drained && is_pinned { time::MAINTENANCE } else { time::POD_START },
        Some(error),
    ))
}
