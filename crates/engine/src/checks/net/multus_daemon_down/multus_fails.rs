//! Multus daemon failures that a new pod would not fix: an eviction or a failed rollout.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::pods::{crashing, delete, status_evidence};
use crate::cluster::net::multus::{multus_daemon_sets, multus_pods};
use crate::cure::net::change_daemon_set;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::findings::agent::ends_by_itself;
use crate::findings::rollout::{is_silent, rollout};
use crate::objects::kube::{DaemonSet, Pod};
use crate::products::multus::DAEMON_SET;
use crate::{plural, say};

/// The kubelet ended the pod since the node was short of something.
pub(crate) fn evicted(pod: &Pod) -> Option<Finding> {
    let (reason, message) = (&pod.status.reason, pod.status.message.trim());
    if reason != "Evicted" {
        return None;
    }
    let (ns, node) = (&pod.metadata.namespace, &pod.spec.node_name);
    let owner = pod.metadata.controller().map_or(DAEMON_SET, |owner| owner.name.as_str());
    // `The node was low on resource: memory. Threshold quantity: …`
    let short = message.split_once("low on resource: ").and_then(|(_, rest)| rest.split(['.', ' ']).next());
    let short = short.filter(|text| !text.is_empty()).unwrap_or("memory");
    let summary = say!(
        "the Multus daemon on {} was evicted, as the node was low on {}: its socket is gone, and no pod on that node gets a network",
        node,
        short
    );
    let is_protected = pod.spec.priority_class_name.starts_with("system-");
    let remedy = if is_protected {
        Remedy::proved(say!("free up {} on {}, then delete the evicted pod: its DaemonSet recreates it, and the waiting pods start automatically", short, node))
            .step(delete(pod).when("when the node has room again"))
    } else {
        let remedy = Remedy::proved(say!(
            "free up {} on {}, then delete the evicted pod: its DaemonSet recreates it, and the waiting pods start automatically. It is among the first to be evicted, as it has no priority and may use more than it requests: give it `priorityClassName: system-node-critical`, like other node daemons",
            short,
            node
        ));
        let patch = json!({"spec": {"template": {"spec": {"priorityClassName": "system-node-critical"}}}});
        change_daemon_set(remedy, pod, Mutation::patch(Object::new("daemonset", ns, owner), patch).into())
    };
    let object = ObjectRef::pod(pod);
    let finding = Finding::critical(object.clone(), summary, remedy)
        .at([Place::node(node)])
        .since(pod.unready_since())
        .evidence([Evidence::field(&object, "status.message", format!("{reason}: {message}"))]);
    Some(finding)
}

/// Pods that end by themselves since their DaemonSet was changed: one fault, on however many nodes.
pub(crate) fn rolled_out(facts: &Facts<'_>, down: &[&Pod]) -> Result<Vec<Finding>, Gap> {
    let (rows, mut found) = (multus_pods(facts)?, Vec::new());
    for set in multus_daemon_sets(facts)? {
        let name = &set.metadata.name;
        let rows: Vec<&PodRow> = rows.iter().copied().filter(|row| row.is_of_daemon_set(name)).collect();
        let is_its = |pod: &Pod| pod.metadata.controller().is_some_and(|owner| owner.name == *name);
        let ending: Vec<&Pod> = down.iter().copied().filter(|pod| is_its(pod) && ends_by_itself(pod)).collect();
        found.extend(one(facts, set, &ending, &rows)?);
    }
    Ok(found)
}

fn one(facts: &Facts<'_>, set: &DaemonSet, down: &[&Pod], rows: &[&PodRow]) -> Result<Option<Finding>, Gap> {
    let Some(rollout) = rollout(facts, set, down, rows)? else { return Ok(None) };
    let Some(first) = down.first() else { return Ok(None) };
    let Some(status) = crashing(first) else { return Ok(None) };
    let silent = is_silent(facts, first, &status.name)?;
    let pods = plural!(down.len(), "1 node", "{} nodes");
    let how = if silent { say!("exits immediately and logs nothing") } else { say!("crashes") };
    let summary = say!(
        "the Multus daemon {} on {} since its pods were replaced: {}; no pod there gets a network",
        how,
        pods,
        rollout.change
    );
    let finding = Finding::critical(ObjectRef::of::<DaemonSet>(&set.metadata), summary, rollout.remedy(set))
        .also(down.iter().map(|pod| ObjectRef::pod(pod)))
        .detail("rollout")
        .at(down.iter().map(|pod| Place::node(&pod.spec.node_name)))
        .inferred()
        .since(rollout.since)
        .evidence(rollout.evidence)
        .evidence([status_evidence(first, status)]);
    Ok(Some(finding))
}
