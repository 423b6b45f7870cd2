//! Any check: the operations of a remedy become a plan, with the guards that their objects need.

use serde_json::{Value, json};

use super::{of_ceph_change, roll_back_operator};
use crate::check::{Confidence, Finding, Text};
use crate::facts::{Facts, Gap, kinds};
use crate::fix::restart::{OPERATOR_LABEL, in_order, of_daemon_set, operator_steps, reconcile_warnings, take_away};
use crate::fix::{Act, Condition, Object, Plan, Proposal, Risk, Step};
use crate::objects::kube::Pod;
use crate::operation::{Edit, Operation, Target};
use crate::say;
use crate::shell::{Command, Effect};

/// Marks an object that a fix has created, so that `fix undo` deletes no other.
pub(crate) const CREATED: &str = "rookdoctor.dev/created-by-fix";

/// Steps, or why there are none.
pub(super) type Steps = Result<Result<Vec<Step>, Text>, Gap>;

pub(crate) fn plan(facts: &Facts<'_>, finding: &Finding, operations: &[(Command, Operation)]) -> Result<Proposal, Gap> {
    let disrupts = operations.iter().any(|(command, _)| command.effect == Effect::Disrupts);
    let mut plan = Plan::new(finding.remedy.summary.clone(), if disrupts { Risk::Disruptive } else { Risk::Safe });
    if operations.iter().any(|(_, operation)| operation.ends_maintenance()) {
        // The user has said that what is scaled down is not in maintenance.
        plan.guards = vec![Condition::NoDeclaredMaintenance];
    }
    if finding.explanation.confidence < Confidence::High {
        plan = plan.warning(say!("the cause is probable, not proven: read the evidence first"));
    }
    for (_, operation) in operations {
        let steps = match operation {
            Operation::Edit(target, edit) => edited(facts, target, edit, &mut plan)?,
            Operation::Restart(target) | Operation::RestartClient(target) => restarted(facts, target)?,
            Operation::RollBack(target) => roll_back_operator::steps(facts, target)?,
            Operation::Create(target, object) => created(facts, target, object)?,
            Operation::Recreate(target, patch) => recreated(facts, target, patch)?,
            Operation::Ceph(change) => of_ceph_change::steps(facts, change)?,
        };
        match steps {
            Ok(steps) => plan.steps.extend(steps),
            Err(why) => return Ok(Proposal::Guided(why)),
        }
    }
    if plan.steps.is_empty() {
        return Ok(Proposal::Guided(say!("these changes are already in place: diagnose again")));
    }
    Ok(Proposal::Plan(plan))
}

pub(super) fn missing(target: &Target) -> Steps {
    Ok(Err(say!("{} {} does not exist", target.kind.kind, target.name)))
}

fn edited(facts: &Facts<'_>, target: &Target, edit: &Edit, plan: &mut Plan) -> Steps {
    let Some(read) = facts.whole(target.kind, &target.ns, &target.name)? else { return missing(target) };
    let object = Object::of(target.kind, read);
    let earlier = plan.steps.iter().rev().find_map(|step| match &step.act {
        Act::Patch { object: other, after, .. } if *other == object => Some(after),
        _ => None,
    });
    let before = earlier.unwrap_or(read).clone();
    let Some(after) = applied(before.clone(), edit) else {
        return Ok(Err(say!("the change does not fit {}: diagnose again", object)));
    };
    if after == before {
        return Ok(Ok(Vec::new()));
    }
    let does = match edit {
        Edit::Scale(replicas) => say!("scale {} to {}", object, replicas),
        Edit::Cordon(true) => say!("cordon {}", target.name),
        Edit::Cordon(false) => say!("uncordon {}", target.name),
        Edit::Untaint { key, .. } => say!("remove the taint {} from {}", key, target.name),
        _ => say!("patch {}", object),
    };
    let mut guards = Vec::from_iter((*edit == Edit::Scale(0)).then(|| may_stop(&target.name)).flatten());
    // Only the operator applies a change to its resources.
    guards.extend((target.kind.group == kinds::CEPH_CLUSTER.group).then_some(Condition::OperatorRuns));
    if target.kind == kinds::CEPH_CLUSTER {
        guards.push(Condition::Quorum { without: Vec::new() });
        plan.warnings.extend(reconcile_warnings(facts)?);
    }
    if target.kind == kinds::CONFIG_MAP && matches!(edit, Edit::Merge(patch) if patch.to_string().contains("CSI_")) {
        plan.interrupts.push(say!("the CSI driver pods are replaced: volumes mounted with ceph-fuse or rbd-nbd hang until their pods are restarted"));
    }
    Ok(Ok(vec![Step { does, guards, act: Act::Patch { object, before, after } }]))
}

fn may_stop(deployment: &str) -> Option<Condition> {
    if let Some(mon) = deployment.strip_prefix("rook-ceph-mon-") {
        return Some(Condition::Quorum { without: vec![mon.to_owned()] });
    }
    Some(Condition::OkToStop { osds: vec![deployment.strip_prefix("rook-ceph-osd-")?.parse().ok()?] })
}

/// The object after an edit; `None` if the edit does not apply to it.
fn applied(mut object: Value, edit: &Edit) -> Option<Value> {
    match edit {
        Edit::Scale(replicas) => json_patch::merge(&mut object, &json!({"spec": {"replicas": replicas}})),
        Edit::Cordon(cordon) => {
            json_patch::merge(&mut object, &json!({"spec": {"unschedulable": cordon.then_some(true)}}))
        }
        Edit::Merge(patch) => json_patch::merge(&mut object, patch),
        Edit::JsonPatch(patch) => json_patch::patch(&mut object, patch).ok()?,
        Edit::Untaint { key, effect } => {
            let taints = object["spec"]["taints"].as_array().into_iter().flatten();
            let kept: Vec<&Value> =
                taints.filter(|it| it["key"] != **key || (!effect.is_empty() && it["effect"] != **effect)).collect();
            let patch = json!({"spec": {"taints": (!kept.is_empty()).then_some(kept)}});
            json_patch::merge(&mut object, &patch);
        }
        Edit::Container { name, patch } => {
            let containers = object.pointer_mut("/spec/template/spec/containers")?.as_array_mut()?;
            json_patch::merge(containers.iter_mut().find(|container| container["name"] == **name)?, patch);
        }
    }
    Some(object)
}

fn restarted(facts: &Facts<'_>, target: &Target) -> Steps {
    if target.name.starts_with("rook-ceph-operator") {
        return Ok(Ok(operator_steps(facts, &target.ns, OPERATOR_LABEL)?));
    }
    let Some(object) = facts.whole(target.kind, &target.ns, &target.name)? else { return missing(target) };
    let names: Vec<&str> = if target.kind == kinds::POD {
        vec![&target.name]
    } else {
        let labels = object["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
        let selector: Vec<String> =
            labels.filter_map(|(key, value)| Some(format!("{key}={}", value.as_str()?))).collect();
        if selector.is_empty() {
            return Ok(Err(say!("this needs human judgment")));
        }
        facts
            .pods_where(&target.ns, &selector.join(","))?
            .iter()
            .filter(|row| !row.is_replaced())
            .map(|row| row.name.as_str())
            .collect()
    };
    let pods = facts.each(names, |facts, name| facts.pod(&target.ns, name))?;
    if let Some(unknown) = pods.blind.into_iter().next() {
        return Err(Gap::Unknown(unknown));
    }
    let pods: Vec<&Pod> = pods.seen.into_iter().map(|(_, pod)| pod).collect();
    if let Some(pod) = pods.iter().find(|pod| {
        pod.metadata
            .controller()
            .is_none_or(|owner| !["ReplicaSet", "DaemonSet", "StatefulSet"].contains(&owner.kind.as_str()))
    }) {
        return Ok(Err(say!("nothing would recreate the pod {}", pod.metadata.name)));
    }
    if target.name.starts_with("rook-ceph-") {
        return Ok(Ok(in_order(facts, &pods)?.steps().collect()));
    }
    let mut steps = Vec::new();
    for pod in pods {
        match of_daemon_set(facts, pod)? {
            Some(restart) => steps.extend(restart),
            None => steps.push(take_away(facts, pod)?),
        }
    }
    Ok(Ok(steps))
}

fn created(facts: &Facts<'_>, target: &Target, object: &Value) -> Steps {
    if facts.whole(target.kind, &target.ns, &target.name)?.is_some() {
        return Ok(Ok(Vec::new()));
    }
    let mut whole = object.clone();
    whole["metadata"]["annotations"] = json!({CREATED: "true"});
    let object = Object::new(target.kind, &target.ns, &target.name, "");
    Ok(Ok(vec![Step::new(say!("create {}", object), Act::Create { object, whole })]))
}

fn recreated(facts: &Facts<'_>, target: &Target, patch: &Value) -> Steps {
    let Some(read) = facts.whole(target.kind, &target.ns, &target.name)? else { return missing(target) };
    let mut whole = read.clone();
    json_patch::merge(&mut whole, patch);
    if whole == *read {
        return Ok(Ok(Vec::new()));
    }
    let metadata = json!({
        "annotations": {CREATED: "true"},
        "uid": null, "resourceVersion": null, "creationTimestamp": null, "managedFields": null,
    });
    json_patch::merge(&mut whole["metadata"], &metadata);
    let (old, new) = (Object::of(target.kind, read), Object::new(target.kind, &target.ns, &target.name, ""));
    Ok(Ok(vec![
        Step::new(
            say!("delete {} {}", target.kind.kind, target.name),
            Act::Delete { object: old, saved: Some(read.clone()) },
        ),
        Step::new(say!("create {}", new), Act::Create { object: new, whole }),
    ]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn untaint_removes_only_the_named_taint() {
        let node =
            json!({"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}, {"key": "a", "effect": "NoExecute"}]}});
        let untaint = |effect: &str| applied(node.clone(), &Edit::Untaint { key: "a".into(), effect: effect.into() });
        assert_eq!(untaint("NoSchedule"), Some(json!({"spec": {"taints": [{"key": "a", "effect": "NoExecute"}]}})));
        assert_eq!(untaint(""), Some(json!({"spec": {}})));
    }
}
