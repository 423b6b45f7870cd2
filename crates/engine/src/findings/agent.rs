//! Pods of the network plugins that are down, or that sandboxes do not reach: what the checks of all of them share.

use std::borrow::Borrow;
use std::collections::BTreeMap;

use super::sandbox::{Failure, is_settled};
use crate::action::{Mutation, Object};
use crate::check::Summary;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::{crashing, last_words, meant_for, scheduler_evidence, status_evidence, unschedulable};
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, Unknown};
use crate::hop::attachment::lacks_path;
use crate::objects::kube::{Condition, ContainerStatus, Pod, Terminated};
use crate::operation::Resource;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::{say, time};

/// Of these pods the ones that crash or are not Ready for longer than a start takes, in full. A pod that
/// was replaced by a good one on its node (an evicted one) does not count.
pub(crate) fn down<'s>(
    facts: &Facts<'s>,
    rows: impl IntoIterator<Item = &'s PodRow>,
) -> Result<Each<&'s PodRow, &'s Pod>, Gap> {
    let rows: Vec<&PodRow> = rows.into_iter().collect();
    let replaced = |row: &PodRow| rows.iter().any(|other| other.is_well() && other.node == row.node);
    let unhealthy = rows.iter().copied().filter(|row| !row.is_well() && row.status != "Terminating");
    let mut opened = facts.each(unhealthy.filter(|row| !replaced(row)), |facts, row| facts.pod(&row.ns, &row.name))?;
    opened.seen = status::select(facts, Phase::Failed, opened.seen, |(row, _)| Subject::pod(row), &mut opened.blind)?;
    Ok(opened)
}

/// A finding for each of these pods that is down, with the last line of a container that holds one of these texts.
pub(crate) fn each_down<'s>(
    facts: &Facts<'s>,
    rows: &'s [PodRow],
    (container, texts): (&str, &[&str]),
    finding: impl Fn(&Pod) -> Finding,
) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let down = down(facts, rows)?;
    let told = facts.each(down.seen, |facts, (_, pod)| last_words(facts, pod, container, texts))?;
    Ok((told.seen.into_iter().map(|((_, pod), words)| finding(pod).evidence(words)).collect(), down.blind))
}

/// The finding about a pod that is down, with what its status says. The summary and the remedy are for a pod on a node.
pub(crate) fn finding(severity: Severity, pod: &Pod, summary: impl Into<Summary>, remedy: Remedy) -> Finding {
    if let Some(condition) = unschedulable(pod) {
        return unscheduled(severity, pod, condition);
    }
    let object = ObjectRef::pod(pod);
    let unstarted = unstarted(pod).and_then(|status| {
        let waiting = status.state.waiting.as_ref().filter(|waiting| !waiting.message.is_empty())?;
        let words = format!("{} {}", waiting.reason, waiting.message);
        Some(Evidence::field(&object, format!("container {}", status.name), words))
    });
    Finding::new(severity, object, summary, remedy)
        .at([Place::node(&pod.spec.node_name)])
        .since(pod.unready_since())
        .evidence(failing(pod).map(|status| status_evidence(pod, status)))
        .evidence(unstarted)
}

/// A new pod would be Pending as well. The scheduler's message leads to the cause.
fn unscheduled(severity: Severity, pod: &Pod, condition: &Condition) -> Finding {
    let (object, name, node) = (ObjectRef::pod(pod), &pod.metadata.name, meant_for(pod));
    let summary = match node {
        Some(node) => say!("pod {} cannot be scheduled on {}", name, node),
        None => say!("pod {} cannot be scheduled", name),
    };
    let remedy = Remedy::open(say!("give the pod a node that meets the requirements in the quoted scheduler message"));
    Finding::new(severity, object, summary, remedy)
        .at(node.map(Place::node))
        .since(condition.last_transition_time)
        .evidence([scheduler_evidence(pod, condition)])
}

/// How a pod that is down fails.
pub(crate) fn how(pod: &Pod) -> Text {
    match crashing(pod) {
        Some(_) => say!("crashes"),
        None if pod.has_sandbox() => say!("is not Ready"),
        None => say!("has no network"),
    }
}

/// The container that shows it.
fn failing(pod: &Pod) -> Option<&ContainerStatus> {
    crashing(pod).or_else(|| pod.status.container_statuses.iter().find(|status| !status.ready))
}

/// The same, if it was out of memory.
pub(crate) fn killed(pod: &Pod) -> Option<&ContainerStatus> {
    failing(pod).filter(|status| is_out_of_memory(pod, status))
}

/// A signal alone does not show that.
fn is_out_of_memory(pod: &Pod, status: &ContainerStatus) -> bool {
    status.terminated().is_some_and(Terminated::is_oom_killed)
        || pod
            .container(&status.name)
            .is_some_and(|it| memory::kill(pod, it, status).is_some_and(|end| !end.got_sigkill()))
}

/// A container that does not start for its image or its configuration.
fn unstarted(pod: &Pod) -> Option<&ContainerStatus> {
    const WAITS: &[&str] =
        &["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "CreateContainerConfigError"];
    pod.statuses().find(|status| WAITS.contains(&status.waiting_reason()))
}

/// Whether a new pod would fail as this one does: for its image, its configuration or its memory limit, which all
/// come from its owner.
pub(crate) fn fails_again(pod: &Pod) -> bool {
    let killed = |status: &ContainerStatus| !status.ready && is_out_of_memory(pod, status);
    unstarted(pod).is_some() || pod.statuses().any(killed)
}

/// Whether it crashes, and not for its memory limit.
pub(crate) fn ends_by_itself(pod: &Pod) -> bool {
    crashing(pod).and_then(ContainerStatus::terminated).is_some_and(|ended| !ended.is_oom_killed())
}

/// The remedy for a pod that [`fails_again`].
pub(crate) fn by_its_owner(pod: &Pod) -> Remedy {
    let (kind, owner) = pod.workload().unwrap_or(("Pod", &pod.metadata.name));
    let edit = Mutation::OpenEditor(Object::new(kind, &pod.metadata.namespace, owner));
    Remedy::guided(say!(
        "fix the image or configuration of {} {}: it keeps this pod from starting, and a new one would fail the same way",
        kind,
        owner
    ))
    .step(Command::from(edit).when("unless a chart or an operator manages it"))
}

/// Whether a container of every pod of a DaemonSet crashes, on several nodes: no node has that fault of its own.
pub(crate) fn fail_everywhere<R: Borrow<PodRow>>(down: &[(&PodRow, &Pod)], rows: &[R]) -> bool {
    let nodes = rows.iter().map(Borrow::borrow).filter(|row| !row.is_replaced()).count();
    nodes > 1 && down.len() >= nodes && down.iter().all(|(_, pod)| ends_by_itself(pod) || fails_again(pod))
}

/// The same finding with what helps where the DaemonSet is at fault: its image, an argument or a permission.
pub(crate) fn undone(finding: Finding, pod: &Pod) -> Finding {
    let owner = pod.metadata.controller().map_or("", |owner| owner.name.as_str());
    let undo = Mutation::RollBack(Object::of(Resource::DaemonSet, &pod.metadata.namespace, owner), None);
    let remedy = Remedy::guided(say!(
        "do not delete pods, as they fail the same way on every node: fix what they all share, once (image and manifest from the same version, an argument, a permission, a host setting); if it began with a DaemonSet change, roll that back"
    ));
    Finding { remedy: remedy.step(undo.into()), ..finding }
}

/// The pod of a DaemonSet, named so that the next one on its node is the same.
pub(crate) fn object(row: &PodRow) -> ObjectRef {
    let owner = row.name.rsplit_once('-').map_or(row.name.as_str(), |(owner, _)| owner);
    ObjectRef::pod_row(row, &row.ns, format!("{owner}@{}", row.node))
}

/// Agents that have had time to start but are still unreachable from their node's sandboxes. `words` gives the problem and
/// the fix.
pub(crate) fn unreached<'r>(
    facts: &Facts<'_>,
    rows: impl Iterator<Item = &'r PodRow> + Clone,
    refused: &BTreeMap<&str, &Failure<'_>>,
    socket: &str,
    words: impl Fn(&Failure<'_>) -> (Text, Text),
) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let up = refused.iter().filter_map(|(node, failure)| Some((rows.clone().find(|row| row.node == *node)?, *failure)));
    let opened = facts.each(up, |facts, (row, _)| facts.pod(&row.ns, &row.name))?;
    let settled = opened.seen.iter().filter(|(_, pod)| is_settled(pod, facts.now()));
    let tested = facts.each(settled, |facts, ((row, _), _)| lacks_path(facts, &row.node, socket))?;
    let findings = tested.seen.into_iter().map(|(((row, failure), pod), lacked)| {
        let (summary, fix) = words(failure);
        let summary = lacked
            .into_iter()
            .fold(Summary::from(summary), |it, (path, _)| it.because(say!("its socket {} is gone", path)));
        let seen = lacked.map(|(path, peer)| {
            Evidence::field(&ObjectRef::node(&row.node), path, format!("missing; on {peer} present"))
        });
        let restart = || (summary, Remedy::guided(fix).step(crate::cluster::kube::pods::delete(pod)).auto());
        let (summary, remedy) = stuck_terminating(facts, pod).map_or_else(restart, |(it, remedy)| (it.into(), remedy));
        Finding::critical(object(row), summary, remedy)
            .at([Place::node(&row.node)])
            .evidence(seen)
            .evidence([Evidence::pod_row(row, &row.ns)])
            .evidence(failure.quoted(1))
    });
    Ok((findings.collect(), opened.blind))
}

/// A pod that its node does not stop. Its DaemonSet creates no other before that, and deleting it again changes nothing.
fn stuck_terminating(facts: &Facts<'_>, pod: &Pod) -> Option<(Text, Remedy)> {
    let (name, node) = (&pod.metadata.name, &pod.spec.node_name);
    time::older(facts, pod.metadata.deletion_timestamp, time::POD_START).then(|| {
        let summary = say!("pod {} on {} is stuck in Terminating: no pod on that node gets a network", name, node);
        let fix =
            say!("find out why {} cannot stop it: see the pod's FailedKillPod Events and the kubelet's log", node);
        let restart = Command::disrupts("systemctl restart containerd").on(node);
        (summary, Remedy::proved(fix).step(restart.when("if containerd lists a container that has exited")))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn a_new_pod_is_no_better_where_its_owner_is_at_fault() {
        let waiting = |reason: &str| json!({"waiting": {"reason": reason}});
        let killed = json!({"terminated": {"exitCode": 137, "reason": "OOMKilled"}});
        for (ready, state, last, expected) in [
            (false, waiting("CrashLoopBackOff"), json!({}), false),
            (false, waiting("CrashLoopBackOff"), killed.clone(), true),
            (false, waiting("ErrImageNeverPull"), json!({}), true),
            (false, waiting("CreateContainerConfigError"), json!({}), true),
            (true, json!({"running": {}}), killed, false),
        ] {
            let status: Value = json!({"name": "c", "ready": ready, "state": state, "lastState": last});
            let pod: Pod = serde_json::from_value(json!({"status": {"containerStatuses": [status]}})).unwrap();
            assert_eq!(fails_again(&pod), expected, "{status}");
        }
    }
}
