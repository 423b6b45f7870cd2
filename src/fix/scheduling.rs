//! Whether the pods that a plan deletes find a node with enough CPU and memory again.

use serde::Deserialize;

use super::pause::{Pause, in_effect};
use super::{Act, Plan, Step};
use crate::check::Text;
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::node::placement::barred;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{Container, Node, Pod, PodSpec, Resources, condition};
use crate::say;

/// At most this many other nodes are tried for one pod.
const TRIED: usize = 8;

/// Why a pod of the plan would stay Pending. The plan gets a warning if that cannot be read.
pub(super) fn review(facts: &Facts<'_>, plan: &mut Plan) -> Result<Option<Text>, Gap> {
    let restarts = plan.steps.iter().enumerate().filter_map(|(at, step)| match &step.act {
        Act::Delete { object, .. } | Act::Evict { object } if object.kind == kinds::POD.kind => Some((at, object)),
        _ => None,
    });
    let judged = facts.each(restarts, |facts, (at, object)| {
        let pod = facts.object::<Pod>(&object.namespace, &object.name)?;
        pod.map_or(Ok(Some(true)), |pod| is_scheduled_again(facts, pod, &plan.steps[..*at]))
    })?;
    if let Some(((_, pod), _)) = judged.seen.iter().find(|(_, fits)| *fits == Some(false)) {
        return Ok(Some(say!(
            "the pod that replaces {} would stay Pending: no node has the CPU and memory that it requests",
            pod.name
        )));
    }
    if !judged.blind.is_empty() || judged.seen.iter().any(|(_, fits)| fits.is_none()) {
        plan.warn(say!("it could not be read whether the nodes have CPU and memory for the new pods"));
    }
    Ok(None)
}

/// `None` if it is not known.
fn is_scheduled_again(facts: &Facts<'_>, pod: &Pod, earlier: &[Step]) -> Result<Option<bool>, Gap> {
    let patched = earlier.iter().rev().find_map(|step| match &step.act {
        Act::Patch { object, after, .. } if pod.workload() == Some((&object.kind, &object.name)) => {
            PodSpec::deserialize(&after["spec"]["template"]["spec"]).ok()
        }
        _ => None,
    });
    let (spec, own) = (patched.as_ref().unwrap_or(&pod.spec), &pod.spec.node_name);
    if own.is_empty() || has_finished(pod) || requests(spec) == Some([0.0; 2]) {
        return Ok(Some(true));
    }
    let (rows, paused) = (facts.nodes()?, in_effect(earlier));
    let is_open = |name: &String| {
        rows.iter().any(|it| it.name == *name && !it.is_cordoned() && (it.is_ready() || name == own))
            && paused.iter().all(|(_, pause)| *pause != Pause::Cordon(name.clone()))
    };
    let is_pinned = pod.metadata.controller().is_some_and(|it| it.kind == kinds::DAEMON_SET.kind);
    let node = if is_pinned || is_open(own) { facts.object::<Node>("", own)? } else { None };
    let stays = node.map_or(Ok(Some(false)), |it| has_room(facts, it, pod, spec))?;
    if is_pinned || stays != Some(false) {
        return Ok(stays);
    }
    let admits = |it: &&Node| it.metadata.name != *own && is_open(&it.metadata.name) && barred(it, spec).is_none();
    let others = Vec::from_iter(facts.list::<Node>(None, Select::all())?.iter().filter(admits));
    // The guard of the step reports a node that takes no pods at all.
    if others.is_empty() && node.is_none() {
        return Ok(Some(true));
    }
    let tried = facts.each(others.iter().take(TRIED), |facts, node| has_room(facts, node, pod, spec))?;
    let has = |answer| tried.seen.iter().filter(|(_, it)| *it == Some(answer)).count();
    Ok(if has(true) > 0 { Some(true) } else { (has(false) == others.len()).then_some(false) })
}

/// Whether the node has room for this spec once the old pod is gone. A pod that waits already is scheduled first, unless
/// its priority is lower.
fn has_room(facts: &Facts<'_>, node: &Node, old: &Pod, spec: &PodSpec) -> Result<Option<bool>, Gap> {
    let on = |name: &str| facts.list::<Pod>(None, Select::field(format!("spec.nodeName={name}")));
    let Some((placed, unplaced)) = optional(both(on(&node.metadata.name), on("")))? else { return Ok(None) };
    let placed =
        placed.iter().filter(|it| it.metadata.uid != old.metadata.uid || it.metadata.name != old.metadata.name);
    let is_rival = |it: &&Pod| {
        let lacks_room =
            condition(&it.status.conditions, "PodScheduled").is_some_and(|it| it.message.contains("Insufficient"));
        lacks_room
            && it.spec.priority >= old.spec.priority
            && it.workload() != old.workload()
            && barred(node, &it.spec).is_none()
    };
    let rivals = unplaced.iter().filter(|_| node.metadata.name == old.spec.node_name).filter(is_rival);
    Ok(fits(node, placed.filter(|it| !has_finished(it)).map(|it| &it.spec), rivals.map(|it| &it.spec), spec))
}

fn fits<'p>(
    node: &Node,
    placed: impl Iterator<Item = &'p PodSpec>,
    rivals: impl Iterator<Item = &'p PodSpec>,
    spec: &PodSpec,
) -> Option<bool> {
    let allocatable = |resource: &str| bytes(&text(node.status.allocatable.get(resource)?));
    let minus = |free: [f64; 2], taken: [f64; 2]| [free[0] - taken[0], free[1] - taken[1]];
    // Sums of millicores are not exact.
    let holds =
        |free: [f64; 2], wanted: [f64; 2]| free.into_iter().zip(wanted).all(|(free, it)| it == 0.0 || it < free + 1e-6);
    let mut free = [allocatable("cpu")?, allocatable("memory")?];
    for other in placed {
        free = minus(free, requests(other)?);
    }
    for wanted in rivals.filter_map(requests) {
        if holds(free, wanted) {
            free = minus(free, wanted);
        }
    }
    Some(holds(free, requests(spec)?))
}

pub(super) fn has_finished(pod: &Pod) -> bool {
    matches!(pod.status.phase.as_str(), "Succeeded" | "Failed")
}

fn requests(spec: &PodSpec) -> Option<[f64; 2]> {
    Some([request(spec, "cpu")?, request(spec, "memory")?])
}

/// A pod's request as the scheduler counts it: the sum of all containers, or the largest init container.
pub(super) fn request(spec: &PodSpec, resource: &str) -> Option<f64> {
    // A container's request defaults to its limit.
    let of = |container: &Container| {
        let Resources { limits, requests } = &container.resources;
        requests.get(resource).or(limits.get(resource)).map_or(Some(0.0), |it| bytes(&text(it)))
    };
    let running: f64 = spec.containers.iter().map(of).sum::<Option<_>>()?;
    spec.init_containers.iter().try_fold(running, |most, it| Some(most.max(of(it)?)))
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    fn pod(cpu: &str, memory: &str) -> PodSpec {
        from_value(json!({"containers": [{"resources": {"requests": {"cpu": cpu, "memory": memory}}}]})).unwrap()
    }

    #[test]
    fn new_pod_needs_what_placed_and_waiting_pods_leave() {
        let node = from_value(json!({"status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}})).unwrap();
        let fits = |rivals: &[PodSpec], new| fits(&node, [pod("3100m", "4Gi")].iter(), rivals.iter(), &new);
        assert_eq!(fits(&[], pod("900m", "4Gi")), Some(true));
        assert_eq!(fits(&[], pod("901m", "1Gi")), Some(false));
        assert_eq!(fits(&[], pod("0", "5Gi")), Some(false));
        assert_eq!(fits(&[pod("0", "2Gi")], pod("0", "3Gi")), Some(false));
        assert_eq!(fits(&[pod("0", "5Gi")], pod("0", "3Gi")), Some(true));
        assert_eq!(fits(&[], pod("0", "much")), None);
    }
}
