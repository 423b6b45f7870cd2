//! NODE009: a daemon that was killed for memory gets the limit of its remedy.
//!
//! Applies only if the kill is proven, and only to the resource that Rook creates the pods from: the operator would
//! overwrite a Deployment. Hosts must have room for the new limit on top of
//! other pods' requests, because a daemon killed at its limit does use it. Monitors, OSDs and gateways need a
//! person's consent: restarting them is disruptive, and a new limit restarts them all.

use rookdoctor_knowledge::action::Mutation;
use serde_json::Value;

use crate::check::{Finding, FixKind, Text};
use crate::checks::node::memory_limit_too_small::Setting;
use crate::cluster::kube::quantity::{bytes, text};
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::reach::Reach;
use crate::fix::restart::reconcile_warnings;
use crate::fix::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step};
use crate::objects::kube::Pod;
use crate::operation::edited::applied;
use crate::operation::{Edit, RemedyStep};
use crate::say;

/// The operator goes through the monitors first, and waits for each daemon that it restarts.
const RESTARTS_WITHIN: u64 = 1800;

pub const REACH: Reach = Reach::Attended("every daemon of a kind starts again");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let (facts, finding) = (case.facts, case.finding);
    let object = finding.objects.first().filter(|object| object.kind == "Pod");
    let (Some(object), Some(container)) = (object, &finding.detail) else {
        return Ok(Proposal::Guided(say!(
            "no container has been OOM-killed yet: decide for yourself whether the limit is too low"
        )));
    };
    let read = both(facts.object::<Pod>(&object.namespace, &object.name), facts.ceph_cluster());
    let ((pod, cluster), warnings) = both(read, reconcile_warnings(facts))?;
    let Some(pod) = pod else { return Ok(Proposal::Guided(say!("{} is gone: diagnose again", object))) };
    let setting = Setting::of(facts.cluster()?, Some(&cluster.spec.resources), pod, container);
    let Some(setting) = setting else {
        return Ok(Proposal::Guided(say!("no Rook resource sets the limit of container {}", container)));
    };
    if !setting.is_mild {
        return Ok(Proposal::Guided(say!(
            "changing {} restarts all daemons of that type, which serve data or maintain quorum: choose the time yourself",
            setting.field()
        )));
    }
    let Some(whole) = facts.whole(setting.kind, &setting.ns, &setting.name)? else {
        return Ok(Proposal::Guided(say!("{} {} is gone: diagnose again", setting.kind.kind, setting.name)));
    };
    let limit = pod.containers().find(|(it, _)| it.name == *container);
    let limit = limit.and_then(|(it, _)| it.resources.limits.get("memory")).map(text);
    let Some(limit) = limit.as_deref().and_then(bytes) else {
        return Ok(Proposal::Guided(say!("container {} has no limit: the node itself is low on memory", container)));
    };
    let pointer = format!("/spec/{}/limits/memory", setting.path.join("/"));
    match whole.pointer(&pointer).map(text) {
        None => Ok(Proposal::Guided(say!(
            "{} is not set: raise the limit at its source, such as a LimitRange in the namespace",
            setting.field()
        ))),
        Some(set) if bytes(&set) != Some(limit) => Ok(Proposal::Guided(say!(
            "the operator has not applied {} yet: it is {}, and the killed pod had a different limit",
            setting.field(),
            set
        ))),
        Some(_) => {
            let edit = match finding.remedy.steps.first().map(|it| it.writes()) {
                Some([Mutation::Edit(_, edit)]) if finding.remedy.fix == FixKind::Auto => {
                    new_limit(edit).zip(applied(whole.clone(), edit))
                }
                _ => None,
            };
            let Some((new, after)) = edit else { return Ok(Proposal::Guided(say!("this needs human judgment"))) };
            let mut plan = raise(&setting, container, [whole.clone(), after], new);
            if setting.kind == kinds::CEPH_CLUSTER {
                plan.warnings.extend(warnings);
            }
            Ok(Proposal::Plan(plan))
        }
    }
}

fn new_limit(edit: &Edit) -> Option<String> {
    let is_limit = |path: &[String]| path.ends_with(&["limits".into(), "memory".into()]);
    edit.fields().into_iter().find(|(path, value)| is_limit(path) && !value.is_null()).map(|(_, value)| text(value))
}

fn room(setting: &Setting, limit: &str) -> Condition {
    let (ns, label) = (setting.ns.clone(), setting.label.clone());
    Condition::MemoryRoom { ns, label, bytes: bytes(limit).unwrap_or_default() as u64 }
}

/// The same guard for the daemons whose limit is raised by the steps of the remedy.
pub(super) fn room_for(facts: &Facts<'_>, finding: &Finding, steps: &[RemedyStep]) -> Result<Option<Condition>, Gap> {
    let mut writes = steps.iter().flat_map(|it| it.command.writes());
    let limit = writes.find_map(|it| if let Mutation::Edit(_, edit) = it { new_limit(edit) } else { None });
    let object = finding.objects.first().filter(|it| it.kind == "Pod");
    let Some(((limit, object), container)) = limit.zip(object).zip(finding.detail.as_ref()) else { return Ok(None) };
    let (pod, cluster) = (facts.object::<Pod>(&object.namespace, &object.name)?, facts.cluster()?);
    Ok(pod.and_then(|pod| Setting::of(cluster, None, pod, container)).map(|it| room(&it, &limit)))
}

fn raise(setting: &Setting, container: &str, [before, after]: [Value; 2], new: String) -> Plan {
    let (object, is_behind) = (Object::of(setting.kind, &before), waits_for_rook(&before));
    let (ns, label) = (&setting.ns, &setting.label);
    let until = Condition::MemoryLimit {
        ns: ns.clone(),
        label: label.clone(),
        container: container.to_owned(),
        limit: new.clone(),
    };
    let does = say!("raise {} of {} to {} and wait until its pods have it", setting.field(), setting.name, new);
    let (risk, interrupts) = interrupts(setting);
    let mut plan = Plan::new(does, risk)
        .guard(Condition::OperatorRuns)
        .guard(Condition::Quorum { without: Vec::new() })
        .guard(room(setting, &new))
        .step(Step::new(say!("set {} of {} to {}", setting.field(), object, new), Act::Patch { object, before, after }))
        .step(Step::wait(
            say!("wait until every pod of {} has the new limit and is healthy", label),
            until,
            RESTARTS_WITHIN,
        ))
        .warning(say!("the new limit may not be enough: watch the container's memory usage"))
        .next(say!(
            "if the pods keep their old limit, the operator reports why: kubectl -n {} describe {} {}",
            ns,
            setting.kind.kind.to_lowercase(),
            setting.name
        ));
    plan.interrupts = interrupts;
    // For a CephCluster, this is reported with the other reconcile warnings.
    if setting.kind != kinds::CEPH_CLUSTER && is_behind {
        plan = plan.warning(say!(
            "Rook has not yet applied an earlier change to {}: it will apply both together",
            setting.name
        ));
    }
    plan
}

fn interrupts(setting: &Setting) -> (Risk, Vec<Text>) {
    match setting.path.last().map_or("", String::as_str) {
        "mgr" => (
            Risk::Disruptive,
            vec![say!(
                "each mgr restarts; the dashboard, metrics and CephFS volume provisioning pause until one is active"
            )],
        ),
        "exporter" => (Risk::Disruptive, vec![say!("each exporter restarts: its metrics will have a gap")]),
        "prepareosd" => (Risk::Safe, Vec::new()),
        _ => (
            Risk::Disruptive,
            vec![say!(
                "each MDS of {} restarts, one at a time; its clients wait while another takes over",
                setting.name
            )],
        ),
    }
}

/// Whether Rook has something left to do for the object.
fn waits_for_rook(whole: &Value) -> bool {
    let observed = whole["status"]["observedGeneration"].as_i64();
    observed.is_some_and(|observed| whole["metadata"]["generation"].as_i64().is_some_and(|now| now > observed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::node::memory_limit_too_small::raised;

    #[test]
    fn twice_the_limit_and_never_below_the_minimum() {
        for (container, limit, expected) in [
            ("mgr", "512Mi", "1024Mi"),
            ("mgr", "100Mi", "512Mi"),
            ("mds", "4Gi", "8192Mi"),
            ("mds", "12Mi", "4096Mi"),
            ("provision", "50Mi", "1200Mi"),
            ("ceph-exporter", "100M", "191Mi"),
        ] {
            assert_eq!(raised(container, bytes(limit).unwrap()), expected, "{container} {limit}");
        }
    }
}
