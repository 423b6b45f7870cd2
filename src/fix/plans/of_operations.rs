//! Any check: the operations of a remedy become a plan, with the guards that their objects need.

use serde_json::{Value, json};

use super::{of_ceph_change, of_restart, roll_back_daemon, roll_back_operator};
use crate::check::{Finding, Text};
use crate::checks::common::operator::OPERATOR;
use crate::facts::{Facts, Gap, kinds};
use crate::fix::restart::{OPERATOR_LABEL, READY_WITHIN};
use crate::fix::{Act, Condition, Object, Plan, Proposal, Risk, Step};
use crate::operation::{Edit, Operation, RemedyStep, Target, kind};
use crate::say;

/// Marks an object that a fix has created, so that `fix undo` deletes no other.
pub(crate) const CREATED: &str = "rookdoctor.dev/created-by-fix";

/// Steps, or why there are none.
pub(super) type Steps = Result<Result<Vec<Step>, Text>, Gap>;

pub(crate) fn plan(facts: &Facts<'_>, finding: &Finding, steps: &[RemedyStep]) -> Result<Proposal, Gap> {
    let operations: Vec<&Operation> = steps.iter().flat_map(|step| step.command.operations()).collect();
    // The review of the plan derives its risk.
    let mut plan = Plan::new(finding.remedy.summary.clone(), Risk::Safe);
    if operations.iter().any(|it| it.ends_maintenance() && !operations.iter().any(|pause| it.resumes(pause))) {
        // The user has said that what is scaled down is not in maintenance.
        plan.guards = vec![Condition::NoDeclaredMaintenance];
    }
    for (at, operation) in operations.iter().enumerate() {
        let steps = match operation {
            Operation::Edit(target, edit) if operations[..at].iter().any(|pause| operation.resumes(pause)) => {
                resumed(facts, target, edit, &mut plan)?
            }
            Operation::Edit(target, edit) => edited(facts, target, edit, &mut plan)?,
            Operation::Restart(target) => of_restart::steps(facts, target, &mut plan)?,
            Operation::RollBack(target) if target.name == OPERATOR => roll_back_operator::steps(facts, target)?,
            Operation::RollBack(target) => roll_back_daemon::steps(facts, target)?,
            Operation::Create(target, object) => created(facts, target, object)?,
            Operation::Recreate(target, patch) => recreated(facts, target, patch)?,
            Operation::Ceph(change) => of_ceph_change::steps(facts, change, &mut plan)?,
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
    Ok(Err(say!("{} {} does not exist", kind(target).kind, target.name)))
}

/// Ends a pause by restoring what was read. Whatever was paused before the plan stays so.
fn resumed(facts: &Facts<'_>, target: &Target, edit: &Edit, plan: &mut Plan) -> Steps {
    let Some(read) = facts.whole(kind(target), &target.ns, &target.name)? else { return missing(target) };
    let original = match edit {
        Edit::Scale(_) => Edit::Scale(read["spec"]["replicas"].as_u64().unwrap_or(1)),
        _ => Edit::Cordon(read["spec"]["unschedulable"] == true),
    };
    edited(facts, target, &original, plan)
}

pub(super) fn edited(facts: &Facts<'_>, target: &Target, edit: &Edit, plan: &mut Plan) -> Steps {
    let Some(read) = facts.whole(kind(target), &target.ns, &target.name)? else { return missing(target) };
    let object = Object::of(kind(target), read);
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
    let scales_operator =
        plan.steps.iter().any(|step| matches!(&step.act, Act::Patch { object, .. } if object.name == OPERATOR));
    guards.extend(
        (kind(target).group == kinds::CEPH_CLUSTER.group && !scales_operator).then_some(Condition::OperatorRuns),
    );
    if kind(target) == kinds::CEPH_CLUSTER {
        guards.push(Condition::Quorum { without: Vec::new() });
        plan.interrupts.push(say!("the operator checks every daemon and restarts those that differ from the spec, checking with Ceph before each"));
    }
    if kind(target) == kinds::CONFIG_MAP && matches!(edit, Edit::Merge(patch) if patch.to_string().contains("CSI_")) {
        plan.interrupts.push(say!("the CSI driver pods are replaced: volumes mounted with ceph-fuse or rbd-nbd hang until their pods are restarted"));
    }
    let stopped = if *edit == Edit::Scale(0) && target.name == OPERATOR {
        Some(operator_stopped(facts, &target.ns)?)
    } else {
        None
    };
    Ok(Ok([Step { does, guards, act: Act::Patch { object, before, after } }].into_iter().chain(stopped).collect()))
}

/// An operator that is still terminating would act on the next steps.
fn operator_stopped(facts: &Facts<'_>, ns: &str) -> Result<Step, Gap> {
    let instead_of = facts.pods_where(ns, OPERATOR_LABEL)?.iter().map(|row| row.name.clone()).collect();
    let until = Condition::PodsWell { ns: ns.to_owned(), label: OPERATOR_LABEL.to_owned(), at_least: 0, instead_of };
    Ok(Step::wait(say!("wait until the operator has exited"), until, READY_WITHIN))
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
        Edit::JsonPatch(patch) => {
            json_patch::patch(&mut object, &serde_json::from_value::<json_patch::Patch>(patch.clone()).ok()?).ok()?
        }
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

fn created(facts: &Facts<'_>, target: &Target, object: &Value) -> Steps {
    if facts.whole(kind(target), &target.ns, &target.name)?.is_some() {
        return Ok(Ok(Vec::new()));
    }
    let mut whole = object.clone();
    whole["metadata"]["annotations"] = json!({CREATED: "true"});
    let object = Object::new(kind(target), &target.ns, &target.name, "");
    Ok(Ok(vec![Step::new(say!("create {}", object), Act::Create { object, whole })]))
}

fn recreated(facts: &Facts<'_>, target: &Target, patch: &Value) -> Steps {
    let Some(read) = facts.whole(kind(target), &target.ns, &target.name)? else { return missing(target) };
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
    let (old, new) = (Object::of(kind(target), read), Object::new(kind(target), &target.ns, &target.name, ""));
    Ok(Ok(vec![
        Step::new(
            say!("delete {} {}", kind(target).kind, target.name),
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
