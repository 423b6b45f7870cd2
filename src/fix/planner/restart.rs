//! The restart of a pod or a workload as steps: one pod at a time, and only if its successor has a node.

use rookdoctor_knowledge::action::{self, Pods, Role};
use serde_json::json;

use super::{Draft, Drafted, refuse};
use crate::check::{Place, Severity};
use crate::cluster::node::placement::barred;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::fix::consumers::selector;
use crate::fix::pause::{Pause, in_effect};
use crate::fix::restart::{OPERATOR_LABEL, READY_WITHIN, in_order, of_daemon_set, operator_steps, take_away};
use crate::fix::{Act, Condition, Object, Plan, Step};
use crate::objects::kube::{DaemonSet, Node, Pod};
use crate::operation::{Edit, Resource};
use crate::say;
use crate::state::State;

impl Draft<'_> {
    pub(super) fn restart(&mut self, target @ action::Object { ns, name, .. }: &action::Object) -> Drafted {
        if let Some(layout) = self.stale_config()? {
            let label = if name == OPERATOR { OPERATOR_LABEL.to_owned() } else { self.selector(target)? };
            self.add(operator_steps(self.facts, ns, &label)?);
            refuse(
                self.plan
                    .steps
                    .is_empty()
                    .then(|| say!("{} has no pod in {}: start it, and it writes the entries automatically", name, ns)),
            )?;
            return self.rewrite_config(layout, name);
        }
        if name.starts_with(OPERATOR) {
            self.restart_operator(ns)?;
            return if self.choice.is_own { self.describe_operator_restart(ns) } else { Ok(()) };
        }
        if !target.is(Resource::Pod) {
            return self.restart_workload(target);
        }
        let pod = self.facts.object::<Pod>(ns, name)?.ok_or_else(|| say!("{} {} does not exist", "Pod", name))?;
        self.restart_pods(vec![pod])
    }

    pub(super) fn restart_operator(&mut self, ns: &str) -> Drafted {
        let steps = operator_steps(self.facts, ns, OPERATOR_LABEL)?;
        refuse((steps.is_empty() && self.choice.is_own).then(|| say!("there is no operator pod in {}", ns)))?;
        self.add(steps);
        Ok(())
    }

    fn describe_operator_restart(&mut self, ns: &str) -> Drafted {
        self.interrupts([say!("until then nothing is reconciled or failed over; Ceph itself keeps serving")]);
        self.describe(
            say!("restart the operator and wait until it is Ready"),
            [
                say!("its timers reset: a monitor that is down is replaced only after the full timeout (10 min by default)"),
                say!("read its last log lines first: they are lost with the pod, and may point to an external cause"),
            ],
            [say!("if the new operator gets stuck at the same stage, fix what its log shows it is waiting for: kubectl -n {} logs deploy/{} --tail=40", ns, OPERATOR)],
        );
        if let clusters @ 2.. = self.facts.ceph_clusters()?.len() {
            self.plan.warn(say!("there are {} CephClusters: it may also manage others", clusters));
        }
        Ok(())
    }

    /// The labels of a workload's pods.
    pub(super) fn selector(&self, workload: &action::Object) -> Drafted<String> {
        let labels = self.read(workload)?.1["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
        let labels = Vec::from_iter(labels.filter_map(|(key, value)| Some(format!("{key}={}", value.as_str()?))));
        refuse(labels.is_empty().then(|| say!("this needs human judgment")))?;
        Ok(labels.join(","))
    }

    /// After its pods were refused, the controller of a DaemonSet waits up to 1000 seconds, or until the object changes.
    fn end_back_off(&mut self, set: &action::Object) -> Drafted {
        const RETRIES: &str = "rookdoctor.dev/retries";
        let read = self.facts.object::<DaemonSet>(&set.ns, &set.name)?;
        let retries = read.and_then(|it| it.metadata.annotations.get(RETRIES)?.parse::<u32>().ok()).unwrap_or(0);
        let patch = json!({"metadata": {"annotations": {RETRIES: retries.saturating_add(1).to_string()}}});
        let does = say!("annotate DaemonSet {}, so that its controller creates the pods now", set.name);
        let step = self.patch_step(set, &Edit::Merge(patch))?;
        self.add(step.map(|it| Step { does, ..it }));
        Ok(())
    }

    pub(super) fn restart_workload(&mut self, workload: &action::Object) -> Drafted {
        let rows =
            self.facts.pods_where(&workload.ns, &self.selector(workload)?)?.iter().filter(|row| !row.is_replaced());
        let pods = self.facts.each(rows, |facts, row| facts.pod(&workload.ns, &row.name))?.all()?;
        if pods.is_empty() && workload.is(Resource::DaemonSet) {
            return self.end_back_off(workload);
        }
        self.restart_pods(pods.into_iter().map(|(_, pod)| pod).collect())
    }

    pub(super) fn restart_by_label(&mut self, pods: &Pods) -> Drafted {
        if pods.apps == [OPERATOR] {
            return self.restart_operator(&pods.ns);
        }
        let daemon = pods.daemon.as_ref().map(|(label, id)| format!(",{label}={id}")).unwrap_or_default();
        let label = format!("{} in ({}){daemon}", pods.label, pods.apps.join(","));
        let field = pods.node.as_ref().map(|it| format!("spec.nodeName={it}")).unwrap_or_default();
        let all =
            self.facts.list::<Pod>(Some(pods.ns.as_str()).filter(|ns| !ns.is_empty()), Select { label, field })?;
        let all = Vec::from_iter(all.iter().filter(|it| it.metadata.deletion_timestamp.is_none()));
        refuse(all.is_empty().then(|| say!("{} {} does not exist", "Pod", pods.apps.join(", "))))?;
        self.restart_pods(all)
    }

    fn restart_pods(&mut self, mut pods: Vec<&Pod>) -> Drafted {
        pods.retain(|pod| !is_restarted(&self.plan.steps, &pod.metadata.name));
        for pod in &pods {
            let owner = pod.metadata.controller().map_or("", |it| &it.kind);
            let is_recreated = ["ReplicaSet", "DaemonSet", "StatefulSet"].contains(&owner);
            refuse((!is_recreated).then(|| say!("nothing would recreate the pod {}", pod.metadata.name)))?;
        }
        if pods
            .iter()
            .all(|it| it.metadata.name.starts_with("rook-ceph-") && action::role(&it.metadata.name) != Role::NodePlugin)
        {
            pods.iter().try_for_each(|pod| self.guard_attachments(pod))?;
            let steps = in_order(self.facts, &pods)?.steps();
            if self.case.placed.state() == State::StorageNetwork
                && pods.len() == 1
                && self.plan.steps.is_empty()
                && self.explains_down_osds()?
            {
                return self.add_cure(steps);
            }
            self.add(steps);
            return Ok(());
        }
        pods.into_iter().try_for_each(|pod| self.restart_pod(pod))
    }

    /// Whether every OSD that is down belongs to the finding.
    fn explains_down_osds(&self) -> Result<bool, Gap> {
        let is_own = |id: i64| self.case.placed.finding.at.contains(&Place::daemon("osd", id));
        Ok(optional(self.facts.osd_dump())?.is_some_and(|map| map.osds.iter().all(|it| it.up == 1 || is_own(it.osd))))
    }

    /// Where the fault itself keeps PGs inactive, its OSD may stop unless that makes another one inactive. Its budget knows no such exception.
    fn add_cure(&mut self, steps: impl Iterator<Item = Step>) -> Drafted {
        for mut step in steps {
            let asked = step.guards.iter_mut().find(|it| matches!(it, Condition::OkToStop { .. }));
            if let Some(guard) = asked
                && let Condition::OkToStop { osds } = guard.clone()
                && let Some(count) = optional(self.facts.ok_to_stop(&osds))?.and_then(|it| it.only_inactive())
            {
                self.plan.warn(say!(
                    "ok-to-stop says no because of {} PGs that are inactive already; it finds no other that would stop",
                    count
                ));
                *guard = Condition::StopsNoActivePg { osds };
                if let Act::Evict { object } = step.act.clone() {
                    (step.does, step.act) = (
                        say!("delete pod {}; its owner recreates it", object.name),
                        Act::Delete { object, saved: None },
                    );
                }
            }
            self.add([step]);
        }
        Ok(())
    }

    fn restart_pod(&mut self, pod: &Pod) -> Drafted {
        let (facts, name) = (self.facts, &pod.metadata.name);
        if action::role(name) == Role::Ovs {
            return self.restart_ovs(pod);
        }
        self.refuse_consequence()?;
        let guards = match action::role(name) {
            Role::NodePlugin => vec![self.node_plugin_guard(pod)?],
            _ => self.network_pod_guards(pod),
        };
        let [mut delete, wait] = match of_daemon_set(facts, pod)? {
            Some([delete, wait]) => [after_template_change(delete, pod, &mut self.plan), wait],
            None => {
                let node = node_for(facts, pod, &self.plan)?;
                let node =
                    node.ok_or_else(|| say!("no schedulable node is known to take the successor of the pod {}", name))?;
                let delete = take_away(facts, pod)?.guard(Condition::TakesPods { node });
                let wait =
                    wait_for_successor(facts, pod, &[&self.plan.steps[..], std::slice::from_ref(&delete)].concat())?;
                [delete, wait]
            }
        };
        delete.guards.extend(guards);
        self.add([delete, wait]);
        Ok(())
    }

    /// What has broken a pod would break its successor, unless a person has chosen the restart.
    pub(super) fn refuse_consequence(&self) -> Drafted {
        let mut causes = self.case.placed.causes.iter().filter_map(|(at, _)| self.case.findings.get(*at));
        let cause =
            causes.find(|it| it.finding.severity > Severity::Info && self.choice.is_own && self.plan.steps.is_empty());
        refuse(cause.map(|it| say!("{} causes this: fix that first, and this clears on its own", it.id)))
    }
}

fn is_restarted(steps: &[Step], pod: &str) -> bool {
    steps
        .iter()
        .any(|step| matches!(&step.act, Act::Delete { object, .. } | Act::Evict { object } if object.name == pod))
}

/// If the plan itself changes the pod's template, the test for other pending changes must come before that.
fn after_template_change(mut delete: Step, pod: &Pod, plan: &mut Plan) -> Step {
    let is_its = |it: &Object| {
        let is_driver = |(_, name): (&str, &str)| it.kind == kinds::DRIVER.kind && name.starts_with(&it.name);
        pod.workload().is_some_and(|own| own == (&it.kind, &it.name) || is_driver(own))
    };
    let is_of_owner = |step: &&mut Step| matches!(&step.act, Act::Patch { object, .. } if is_its(object));
    if let Some(patch) = plan.steps.iter_mut().find(is_of_owner) {
        let same = Vec::from_iter(delete.guards.extract_if(.., |it| matches!(it, Condition::SameRevision { .. })));
        // With OnDelete, other pods of a Driver are meant to stay behind.
        let is_of_driver = matches!(&patch.act, Act::Patch { object, .. } if object.kind == kinds::DRIVER.kind);
        patch.guards.extend(same.into_iter().filter(|_| !is_of_driver));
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
