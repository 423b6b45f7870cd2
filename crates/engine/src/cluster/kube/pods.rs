//! The state of a pod and its containers.

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Place, quote};
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, Log, Select, Settled, both};
use crate::objects::kube::{Condition, ContainerStatus, Event, Pod, PodSpec, Terminated, condition};
use crate::shell::Command;

/// The row of a pod on a node that is lost still says Running.
pub(crate) fn is_lost(nodes: &[NodeRow], name: &str) -> bool {
    nodes.iter().any(|node| node.name == name && !node.is_ready())
}

/// The container that keeps this pod from running, by its own end and not because it waits for another.
pub(crate) fn crashing(pod: &Pod) -> Option<&ContainerStatus> {
    pod.statuses().find(|status| {
        // The end that a boot leaves is not the container's own.
        let failed = |ended: &Terminated| ended.exit_code != 0 && ended.reason != "Unknown";
        let again = status.restart_count > 0 && status.state.waiting.is_none() && !status.ready;
        status.waiting_reason() == "CrashLoopBackOff" || (again && status.terminated().is_some_and(failed))
    })
}

/// The last line of a container's logs, of this run or the one before, that holds one of these texts. None
/// if none does, or if the log cannot be read: it is for a fault that is known from elsewhere.
pub(crate) fn last_words(
    facts: &Facts<'_>,
    pod: &Pod,
    container: &str,
    texts: &[&str],
) -> Result<Option<Evidence>, Gap> {
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    Ok(readable_logs(facts, pod, container)?.into_iter().find_map(|log| quote(ns, name, container, log, texts)))
}

/// The logs of a container's current run and of the one before, as far as they can be read.
pub(crate) fn readable_logs<'s>(facts: &Facts<'s>, pod: &Pod, container: &str) -> Result<Vec<&'s Log>, Gap> {
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let now = facts.log(ns, name, container).settled();
    let (now, before) = both(now, facts.previous_log(ns, name, container).settled())?;
    Ok(now.into_iter().chain(before).collect())
}

/// The pod of a row, and its Events of one reason. These only explain, so there are none if they cannot be read.
pub(crate) fn with_events<'s>(facts: &Facts<'s>, row: &PodRow, reason: &str) -> Result<(&'s Pod, &'s [Event]), Gap> {
    let events = Select::field(format!("involvedObject.name={},reason={reason}", row.name));
    let (pod, events) = both(facts.pod(&row.ns, &row.name), facts.list(Some(&row.ns), events).settled())?;
    Ok((pod, events.unwrap_or_default()))
}

/// How a container fails, quoted from its status.
pub(crate) fn status_evidence(pod: &Pod, status: &ContainerStatus) -> Evidence {
    let ended = status.terminated().map_or_else(String::new, |ended| {
        let message = ended.message.trim();
        let message = if message.is_empty() { String::new() } else { format!(": {message}") };
        format!(", last end {} with exit status {}{message}", ended.reason, ended.exit_code)
    });
    let state = if status.waiting_reason().is_empty() { "not ready" } else { status.waiting_reason() };
    let init = pod.status.init_container_statuses.iter().any(|init| init.name == status.name);
    let field = if init { "status.initContainerStatuses" } else { "status.containerStatuses" };
    let excerpt = format!("{state}, {} restarts{ended}", status.restart_count);
    let at = status.terminated().and_then(|ended| ended.finished_at);
    Evidence::field(&ObjectRef::pod(pod), format!("{field}[{}]", status.name), excerpt).at(at)
}

pub(crate) fn delete(pod: &Pod) -> Command {
    Mutation::Restart(Object::pod(&pod.metadata.namespace, &pod.metadata.name)).into()
}

/// `osd.3`, by the labels that Rook gives the pod of a daemon.
pub(crate) fn daemon_place(pod: &Pod) -> Option<Place> {
    let label = |key: &str| pod.metadata.labels.get(key);
    Some(Place::daemon(label("ceph_daemon_type")?, label("ceph_daemon_id")?))
}

/// The scheduler's message for a pod it cannot place.
pub(crate) fn unschedulable(pod: &Pod) -> Option<&Condition> {
    condition(&pod.status.conditions, "PodScheduled").filter(|it| it.status == "False" && it.reason == "Unschedulable")
}

/// Quotes that message.
pub(crate) fn scheduler_evidence(pod: &Pod, condition: &Condition) -> Evidence {
    Evidence::field(&ObjectRef::pod(pod), "status.conditions[PodScheduled]", &condition.message)
}

/// The terms of the required node affinity, of which a node must match one.
pub(crate) fn required_terms(spec: &PodSpec) -> Option<&Vec<serde_json::Value>> {
    spec.affinity.pointer("/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms")?.as_array()
}

/// The one node that a pod may run on, as Rook binds the daemons that keep their data on a host.
pub(crate) fn bound_to(pod: &Pod) -> Option<&str> {
    pod.spec.node_selector.get("kubernetes.io/hostname").map(String::as_str)
}

/// The node that the DaemonSet controller created this pod for.
pub(crate) fn meant_for(pod: &Pod) -> Option<&str> {
    required_terms(&pod.spec)?.iter().find_map(|term| term.pointer("/matchFields/0/values/0")?.as_str())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn a_container_crashes_by_its_own_end() {
        let ended = |code: i32, reason: &str| json!({"terminated": {"exitCode": code, "reason": reason}});
        let running = json!({"running": {}});
        for (restarts, state, last, expected) in [
            (6, json!({"waiting": {"reason": "CrashLoopBackOff"}}), ended(1, "Error"), true),
            (3, running.clone(), ended(255, "Error"), true),
            (3, ended(1, "Error"), json!({}), true),
            (0, ended(1, "Error"), json!({}), false),
            (1, running, ended(255, "Unknown"), false),
            (4, ended(255, "Unknown"), ended(1, "Error"), false),
            (1, json!({"waiting": {"reason": "PodInitializing"}}), ended(1, "Error"), false),
            (0, json!({"waiting": {"reason": "ImagePullBackOff"}}), json!({}), false),
        ] {
            let status: Value = json!({"name": "c", "restartCount": restarts, "state": state, "lastState": last});
            let pod: Pod = serde_json::from_value(json!({"status": {"containerStatuses": [status]}})).unwrap();
            assert_eq!(crashing(&pod).is_some(), expected, "{status}");
        }
    }
}
