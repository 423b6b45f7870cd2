//! Any check: the operations of a remedy become a plan, with the guards that their objects need.

use rookdoctor_knowledge::action::{self, Mutation, Precondition};
use serde_json::{Value, json};

use super::{of_ceph_change, of_restart, raise_memory_limit, remove_shim, roll_back_daemon, roll_back_operator};
use crate::check::{Check, Finding, Text};
use crate::cluster::rook::operator::{DO_NOT_RECONCILE, OPERATOR};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::fix::hazard::{Accept, Source};
use crate::fix::restart::{OPERATOR_LABEL, READY_WITHIN};
use crate::fix::{Act, Condition, Object, Plan, Proposal, Risk, Step};
use crate::operation::edited::{applied, read};
use crate::operation::{Edit, Operation, RemedyStep, Target, kind, may_apply};
use crate::say;
use crate::shell::Command;

/// Marks an object that a fix has created, so that `fix undo` deletes no other.
pub(crate) const CREATED: &str = "rookdoctor.dev/created-by-fix";

/// Steps, or why there are none.
pub(super) type Steps = Result<Result<Vec<Step>, Text>, Gap>;

/// The plan of a remedy's own steps. Those that `--yes` alone does not apply need a person's consent.
pub(crate) fn of_remedy(
    facts: &Facts<'_>,
    check: &Check,
    finding: &Finding,
    steps: &[RemedyStep],
) -> Result<Proposal, Gap> {
    let mut proposal = plan(facts, finding, steps)?;
    if let Proposal::Plan(plan) = &mut proposal {
        if check.code == "NODE009" {
            plan.guards.extend(raise_memory_limit::room_for(facts, finding, steps)?);
        }
        require_consent(plan, steps, |it| may_apply(check, finding, it));
    }
    Ok(proposal)
}

pub(crate) fn of_rollback(facts: &Facts<'_>, finding: &Finding, steps: &[RemedyStep]) -> Result<Proposal, Gap> {
    let mut proposal = plan(facts, finding, steps)?;
    if let Proposal::Plan(plan) = &mut proposal {
        require_consent(plan, steps, Command::may_be_applied);
    }
    Ok(proposal)
}

pub(crate) fn require_consent(plan: &mut Plan, steps: &[RemedyStep], may_apply: impl Fn(&Command) -> bool) {
    for command in steps.iter().map(|it| &it.command).filter(|it| !may_apply(it)) {
        let rule = say!("fix applies these steps only after a person has read them");
        plan.add_hazard_of(Source::NeedsReader, Accept::Unattended, rule);
        command.hazard().into_iter().for_each(|it| plan.add_harm(it, it.text()));
    }
}

pub(crate) fn plan(facts: &Facts<'_>, finding: &Finding, steps: &[RemedyStep]) -> Result<Proposal, Gap> {
    let writes: Vec<&Mutation> = steps.iter().flat_map(|step| step.command.writes()).collect();
    let operations: Vec<Operation> = writes.iter().filter_map(|it| it.operation()).collect();
    // The review of the plan derives its risk.
    let mut plan = Plan::new(finding.remedy.summary.clone(), Risk::Safe);
    if operations.iter().any(|it| it.ends_maintenance() && !operations.iter().any(|pause| it.resumes(pause))) {
        // The user has said that what is scaled down is not in maintenance.
        plan.guards = vec![Condition::NoDeclaredMaintenance];
    }
    for (at, write) in writes.iter().enumerate() {
        let resumes =
            |it: &Operation| writes[..at].iter().filter_map(|it| it.operation()).any(|pause| it.resumes(&pause));
        let steps = match (write, write.operation()) {
            (_, Some(ref it @ Operation::Edit(ref target, ref edit))) if resumes(it) => {
                resumed(facts, target, edit, &mut plan)?
            }
            (Mutation::Edit(object, edit), _) => patched(facts, object, edit, &mut plan)?,
            (Mutation::Recreate(object, patch), _) => recreated(facts, object, patch)?,
            (Mutation::Delete(object), _) => deleted(facts, object)?,
            (Mutation::RestartPods(pods), _) => of_restart::by_label(facts, pods, &mut plan)?,
            (Mutation::RemoveShim { node, file, .. }, _) => remove_shim::steps(facts, finding, node, file)?,
            (Mutation::CephTask(task), _) => of_ceph_change::of_task(facts, task, &mut plan)?,
            (_, Some(Operation::Restart(target))) => of_restart::steps(facts, &target, &mut plan)?,
            (_, Some(Operation::RollBack(target))) if target.name == OPERATOR => {
                roll_back_operator::steps(facts, &target)?
            }
            (_, Some(Operation::RollBack(target))) => roll_back_daemon::steps(facts, &target)?,
            (_, Some(Operation::Create(target, object))) => created(facts, &target, &object)?,
            (_, Some(Operation::Ceph(change))) => of_ceph_change::steps(facts, &change, &mut plan)?,
            _ => Err(say!("this needs human judgment")),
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
    patched(facts, &action::Object::of(target.resource, &target.ns, &target.name), edit, plan)
}

fn patched(facts: &Facts<'_>, target: &action::Object, edit: &Edit, plan: &mut Plan) -> Steps {
    let (kind, read) = match read(facts, target)? {
        Ok(read) => read,
        Err(why) => return Ok(Err(why)),
    };
    let object = Object::of(kind, read);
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
    // The operator restarts a daemon that it manages again.
    let is_released = edit.fields().iter().any(|(path, _)| path.last().is_some_and(|it| it == DO_NOT_RECONCILE));
    let mut guards = Vec::from_iter((*edit == Edit::Scale(0) || is_released).then(|| may_stop(&target.name)).flatten());
    guards.extend((is_released && target.name.starts_with("rook-ceph-osd-")).then_some(Condition::PgsClean));
    let keeps_pods = edit.fields().iter().any(|(_, value)| *value == "OnDelete");
    if (kind == kinds::DRIVER || kind == kinds::OPERATOR_CONFIG) && !keeps_pods {
        plan.interrupts.push(say!("the ceph-csi-operator replaces the pods of this driver that the field belongs to"));
    }
    // Only the operator applies a change to its resources, or replaces a mon.
    let scales_operator =
        plan.steps.iter().any(|step| matches!(&step.act, Act::Patch { object, .. } if object.name == OPERATOR));
    let needs_operator = kind.group == kinds::CEPH_CLUSTER.group
        || (*edit == Edit::Scale(0) && target.name.starts_with("rook-ceph-mon-"));
    guards.extend((needs_operator && !scales_operator).then_some(Condition::OperatorRuns));
    if kind == kinds::CEPH_CLUSTER {
        guards.push(Condition::Quorum { without: Vec::new() });
        plan.interrupts.push(say!("Rook restarts every daemon that then differs from the spec"));
    }
    plan.interrupts.extend(restarts(kind, target, edit).filter(|it| !plan.interrupts.contains(it)));
    if kind == kinds::CONFIG_MAP && matches!(edit, Edit::Merge(patch) if patch.to_string().contains("CSI_")) {
        plan.interrupts.push(say!("the CSI driver pods are replaced: volumes mounted with ceph-fuse or rbd-nbd hang until their pods are restarted"));
    }
    let stopped = if *edit == Edit::Scale(0) && target.name == OPERATOR {
        Some(operator_stopped(facts, &target.ns)?)
    } else {
        None
    };
    // The mons that were just patched may be what the quorum lacks.
    let starts_mon =
        |step: &Step| matches!(&step.act, Act::Patch { object, .. } if object.name.starts_with("rook-ceph-mon-"));
    let quorum = (kind == kinds::CEPH_CLUSTER && plan.steps.iter().any(starts_mon)).then(|| {
        Step::wait(say!("wait until the mons have a quorum"), Condition::Quorum { without: Vec::new() }, READY_WITHIN)
    });
    let patch = Step { does, guards, act: Act::Patch { object, before, after } };
    Ok(Ok(quorum.into_iter().chain([patch]).chain(stopped).collect()))
}

/// The pods that a change of a filesystem, an object store or a workload restarts.
fn restarts(kind: Kind, target: &action::Object, edit: &Edit) -> Option<Text> {
    let (fields, name) = (edit.fields(), &target.name);
    let restarts_daemons = fields.iter().any(|(path, _)| action::fields::restarts_daemons(&target.kind, path));
    if restarts_daemons && kind == kinds::FILESYSTEM {
        Some(say!("each MDS of {} restarts, one at a time; its clients wait while another takes over", name))
    } else if restarts_daemons && kind == kinds::OBJECT_STORE {
        Some(say!("each gateway of {} restarts, and its open S3 requests fail", name))
    } else {
        let is_of_template = fields.iter().any(|(path, _)| path.get(1).is_some_and(|it| it == "template"));
        is_of_template.then(|| say!("the pods of {} {} restart", kind.kind, name))
    }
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

fn created(facts: &Facts<'_>, target: &Target, object: &Value) -> Steps {
    if facts.whole(kind(target), &target.ns, &target.name)?.is_some() {
        return Ok(Ok(Vec::new()));
    }
    let mut whole = object.clone();
    whole["metadata"]["annotations"] = json!({CREATED: "true"});
    let object = Object::new(kind(target), &target.ns, &target.name, "");
    Ok(Ok(vec![Step::new(say!("create {}", object), Act::Create { object, whole })]))
}

fn deleted(facts: &Facts<'_>, target: &action::Object) -> Steps {
    Ok(read(facts, target)?.map(|(kind, read)| vec![delete(kind, read)]))
}

fn delete(kind: Kind, read: &Value) -> Step {
    let object = Object::of(kind, read);
    Step::new(say!("delete {} {}", kind.kind, object.name), Act::Delete { object, saved: Some(read.clone()) })
}

fn recreated(facts: &Facts<'_>, target: &action::Object, patch: &Value) -> Steps {
    let (kind, read) = match read(facts, target)? {
        Ok(read) => read,
        Err(why) => return Ok(Err(why)),
    };
    let mut whole = read.clone();
    json_patch::merge(&mut whole, patch);
    // An OBC is recreated also unchanged, as the operator does not look at it again.
    if whole == *read && kind != kinds::BUCKET_CLAIM {
        return Ok(Ok(Vec::new()));
    }
    if is_request(kind.kind) {
        if !is_unbound(kind, read) {
            return Ok(Err(Precondition::IsUnbound(target.clone()).harm()));
        }
        // Kubernetes has noted the provisioner of the old class there.
        if let Some(annotations) = whole["metadata"]["annotations"].as_object_mut() {
            annotations.retain(|key, _| !key.ends_with("kubernetes.io/storage-provisioner"));
        }
    }
    let metadata = json!({
        "annotations": {CREATED: "true"},
        "uid": null, "resourceVersion": null, "creationTimestamp": null, "managedFields": null,
    });
    json_patch::merge(&mut whole["metadata"], &metadata);
    let new = Object::new(kind, &target.ns, &target.name, "");
    Ok(Ok(vec![delete(kind, read), Step::new(say!("create {}", new), Act::Create { object: new, whole })]))
}

/// Whether it is a PVC or an OBC, which holds data as soon as it is bound.
pub(crate) fn is_request(kind: &str) -> bool {
    [kinds::CLAIM.kind, kinds::BUCKET_CLAIM.kind].contains(&kind)
}

pub(crate) fn is_unbound(kind: Kind, request: &Value) -> bool {
    let is_unset = |it: &Value| it.as_str().is_none_or(str::is_empty);
    let (phase, spec) = (&request["status"]["phase"], &request["spec"]);
    match kind == kinds::CLAIM {
        true => phase == "Pending" && is_unset(&spec["volumeName"]),
        false => is_unset(phase) && is_unset(&spec["objectBucketName"]) && request["metadata"]["finalizers"].is_null(),
    }
}
