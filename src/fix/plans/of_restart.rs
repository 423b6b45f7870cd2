//! The restart of a pod or a workload as steps: one pod at a time, and only if its successor has a node.

use rookdoctor_knowledge::action::Pods;

use super::of_operations::{Steps, missing};
use crate::cluster::node::placement::barred;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap, Select};
use crate::fix::consumers::selector;
use crate::fix::pause::{Pause, in_effect};
use crate::fix::restart::{OPERATOR_LABEL, READY_WITHIN, in_order, of_daemon_set, operator_steps, take_away};
use crate::fix::{Act, Condition, Plan, Step};
use crate::objects::kube::{Node, Pod};
use crate::operation::{Resource, Target, kind};
use crate::say;

pub(super) fn steps(facts: &Facts<'_>, target: &Target, plan: &mut Plan) -> Steps {
    if target.name.starts_with(OPERATOR) {
        return Ok(Ok(operator_steps(facts, &target.ns, OPERATOR_LABEL)?));
    }
    let Some(pods) = pods(facts, target)? else { return missing(target) };
    of_pods(facts, pods, plan)
}

pub(super) fn by_label(facts: &Facts<'_>, pods: &Pods, plan: &mut Plan) -> Steps {
    if pods.apps == [OPERATOR] {
        return Ok(Ok(operator_steps(facts, &pods.ns, OPERATOR_LABEL)?));
    }
    let daemon = pods.daemon.as_ref().map(|(label, id)| format!(",{label}={id}")).unwrap_or_default();
    let label = format!("{} in ({}){daemon}", pods.label, pods.apps.join(","));
    let field = pods.node.as_ref().map(|it| format!("spec.nodeName={it}")).unwrap_or_default();
    let all = facts.list::<Pod>(Some(pods.ns.as_str()).filter(|ns| !ns.is_empty()), Select { label, field })?;
    let all = Vec::from_iter(all.iter().filter(|it| it.metadata.deletion_timestamp.is_none()));
    if all.is_empty() {
        return Ok(Err(say!("{} {} does not exist", "Pod", pods.apps.join(", "))));
    }
    of_pods(facts, all, plan)
}

fn of_pods(facts: &Facts<'_>, mut pods: Vec<&Pod>, plan: &mut Plan) -> Steps {
    pods.retain(|pod| !is_restarted(&plan.steps, &pod.metadata.name));
    let is_recreated = |pod: &Pod| {
        pod.metadata
            .controller()
            .is_some_and(|it| ["ReplicaSet", "DaemonSet", "StatefulSet"].contains(&it.kind.as_str()))
    };
    if let Some(pod) = pods.iter().find(|pod| !is_recreated(pod)) {
        return Ok(Err(say!("nothing would recreate the pod {}", pod.metadata.name)));
    }
    if pods.iter().all(|it| it.metadata.name.starts_with("rook-ceph-")) {
        return Ok(Ok(in_order(facts, &pods)?.steps().collect()));
    }
    let mut steps = Vec::new();
    for pod in pods {
        if let Some([delete, wait]) = of_daemon_set(facts, pod)? {
            steps.extend([after_template_change(delete, pod, plan), wait]);
            continue;
        }
        let Some(node) = node_for(facts, pod, plan)? else {
            return Ok(Err(say!(
                "no schedulable node is known to take the successor of the pod {}",
                pod.metadata.name
            )));
        };
        steps.push(take_away(facts, pod)?.guard(Condition::TakesPods { node }));
        steps.push(wait_for_successor(facts, pod, &[&plan.steps[..], &steps].concat())?);
    }
    Ok(Ok(steps))
}

/// `None` if the target does not exist, or selects no pods by label.
fn pods<'s>(facts: &Facts<'s>, target: &Target) -> Result<Option<Vec<&'s Pod>>, Gap> {
    if target.resource == Resource::Pod {
        return Ok(facts.object::<Pod>(&target.ns, &target.name)?.map(|pod| vec![pod]));
    }
    let workload = facts.whole(kind(target), &target.ns, &target.name)?;
    let labels = workload.and_then(|it| it["spec"]["selector"]["matchLabels"].as_object()).into_iter().flatten();
    let labels: Vec<String> = labels.filter_map(|(key, value)| Some(format!("{key}={}", value.as_str()?))).collect();
    if labels.is_empty() {
        return Ok(None);
    }
    let rows = facts.pods_where(&target.ns, &labels.join(","))?.iter().filter(|row| !row.is_replaced());
    let pods = facts.each(rows, |facts, row| facts.pod(&target.ns, &row.name))?;
    match pods.blind.into_iter().next() {
        Some(unknown) => Err(Gap::Unknown(unknown)),
        None => Ok(Some(pods.seen.into_iter().map(|(_, pod)| pod).collect())),
    }
}

fn is_restarted(steps: &[Step], pod: &str) -> bool {
    steps
        .iter()
        .any(|step| matches!(&step.act, Act::Delete { object, .. } | Act::Evict { object } if object.name == pod))
}

/// If the plan itself changes the pod's template, the test for other pending changes must come before that.
fn after_template_change(mut delete: Step, pod: &Pod, plan: &mut Plan) -> Step {
    let is_of_owner = |step: &&mut Step| matches!(&step.act, Act::Patch { object, .. } if pod.workload() == Some((&object.kind, &object.name)));
    if let Some(patch) = plan.steps.iter_mut().find(is_of_owner) {
        patch.guards.extend(delete.guards.extract_if(.., |it| matches!(it, Condition::SameRevision { .. })));
    }
    delete
}

/// A node that takes the successor after the plan's steps so far: the pod's own if possible.
fn node_for(facts: &Facts<'_>, pod: &Pod, plan: &Plan) -> Result<Option<String>, Gap> {
    let paused = in_effect(&plan.steps);
    let rows = facts.nodes()?;
    let fits = |node: &&Node| {
        let name = &node.metadata.name;
        rows.iter().any(|row| row.name == *name && row.is_ready() && !row.is_cordoned())
            && paused.iter().all(|(_, pause)| *pause != Pause::Cordon(name.clone()))
            && barred(node, &pod.spec).is_none()
    };
    let nodes: Vec<&String> =
        facts.list::<Node>(None, Select::all())?.iter().filter(fits).map(|it| &it.metadata.name).collect();
    // Affinity between pods is not evaluated, so a pod that requires one is not moved.
    let requires = |kind: &str| !pod.spec.affinity[kind]["requiredDuringSchedulingIgnoredDuringExecution"].is_null();
    let other = nodes.first().filter(|_| !requires("podAffinity") && !requires("podAntiAffinity"));
    Ok(nodes.iter().find(|name| ***name == pod.spec.node_name).or(other).map(|name| (*name).clone()))
}

/// Waits until the replicas that were Ready, and those that `steps` restart, are Ready.
fn wait_for_successor(facts: &Facts<'_>, pod: &Pod, steps: &[Step]) -> Result<Step, Gap> {
    let (ns, label) = (pod.metadata.namespace.clone(), selector(pod));
    let at_least =
        facts.pods_where(&ns, &label)?.iter().filter(|row| row.is_well() || is_restarted(steps, &row.name)).count();
    // A StatefulSet reuses the name. Its old pod does not count while it terminates.
    let keeps_name = pod.metadata.controller().is_some_and(|owner| owner.kind == "StatefulSet");
    let instead_of = if keeps_name { Vec::new() } else { vec![pod.metadata.name.clone()] };
    Ok(Step::wait(
        say!("wait until the new pod is Ready"),
        Condition::PodsWell { ns, label, at_least, instead_of },
        READY_WITHIN,
    ))
}
