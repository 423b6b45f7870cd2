//! An object is patched, created or deleted.

use rookdoctor_knowledge::action::{self, Precondition};
use serde_json::{Value, json};

use super::csi::is_of_port;
use super::{Draft, Drafted};
use crate::check::Text;
use crate::checks::img::toolbox_stale::TOOLBOX;
use crate::cluster::rook::operator::{DO_NOT_RECONCILE, OPERATOR};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::fix::restart::{OPERATOR_LABEL, READY_WITHIN, take_away};
use crate::fix::{Act, Condition, Object, Risk, Step, words};
use crate::objects::kube::Pod;
use crate::operation::edited::{applied, read};
use crate::operation::{Edit, Resource};
use crate::say;

/// Marks an object that a fix has created, so that `fix undo` deletes no other.
pub(crate) const CREATED: &str = "rookdoctor.dev/created-by-fix";

impl<'c> Draft<'c> {
    pub(super) fn read(&self, target: &action::Object) -> Drafted<(Kind, &'c Value)> {
        Ok(read(self.facts, target)??)
    }

    /// Ends a pause by restoring what was read. Whatever was paused before the plan stays so.
    pub(super) fn resume(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        let (_, read) = self.read(target)?;
        let original = match edit {
            Edit::Scale(_) => Edit::Scale(read["spec"]["replicas"].as_u64().unwrap_or(1)),
            _ => Edit::Cordon(read["spec"]["unschedulable"] == true),
        };
        self.patch(target, &original)
    }

    /// Some fields need more than their patch.
    pub(super) fn edit(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        let fields = edit.fields();
        let Some((path, value)) = fields.first() else { return self.patch(target, edit) };
        match Vec::from_iter(path.iter().map(String::as_str))[..] {
            ["spec", "cleanupPolicy", "confirmation"] if self.choice.writes().len() == 1 => {
                self.cancel_cleanup(target, edit)
            }
            ["metadata", "labels", DO_NOT_RECONCILE] => self.resume_reconcile(target, edit),
            ["spec", "allocations", ..] if self.choice.is_own => self.release_addresses(),
            ["spec", "config"] => self.set_network(target, edit),
            ["data", key] if key.starts_with("CSIADDONS_") => self.move_ports(target, edit),
            _ if fields.iter().any(|(path, _)| is_of_port(path)) => self.move_port(target, edit),
            [.., "limits", "memory"] => self.set_memory_limit(target, edit, (path, value)),
            [.., TOOLBOX, "image"] => self.set_toolbox_image(target, edit, value),
            _ => self.patch(target, edit),
        }
    }

    /// The step alone. `None` if it would change nothing.
    pub(super) fn patch_step(&self, target: &action::Object, edit: &Edit) -> Drafted<Option<Step>> {
        let (kind, read) = self.read(target)?;
        let object = Object::of(kind, read);
        let before = self.patched(&object).unwrap_or(read).clone();
        let after =
            applied(before.clone(), edit).ok_or_else(|| say!("the change does not fit {}: diagnose again", object))?;
        let does = match edit {
            Edit::Scale(replicas) => say!("scale {} to {}", object, replicas),
            Edit::Cordon(true) => say!("cordon {}", target.name),
            Edit::Cordon(false) => say!("uncordon {}", target.name),
            Edit::Untaint { key, .. } => say!("remove the taint {} from {}", key, target.name),
            _ => words::of_patch(&object, [&before, &after], false),
        };
        Ok((after != before).then(|| Step::new(does, Act::Patch { object, before, after })))
    }

    /// The object after the steps so far, if they change it.
    fn patched(&self, object: &Object) -> Option<&Value> {
        self.plan.steps.iter().rev().find_map(|step| match &step.act {
            Act::Patch { object: other, after, .. } if other == object => Some(after),
            _ => None,
        })
    }

    pub(super) fn patches(&self, is_it: impl Fn(&Object) -> bool) -> bool {
        self.plan.steps.iter().any(|step| matches!(&step.act, Act::Patch { object, .. } if is_it(object)))
    }

    pub(super) fn patch(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        let (kind, _) = self.read(target)?;
        let Some(mut patch) = self.patch_step(target, edit)? else { return Ok(()) };
        let (stops, is_mon) = (*edit == Edit::Scale(0), |name: &str| name.starts_with("rook-ceph-mon-"));
        patch.guards.extend(may_stop(&target.name).filter(|_| stops));
        let keeps_pods = edit.fields().iter().any(|(_, value)| *value == "OnDelete");
        if (kind == kinds::DRIVER || kind == kinds::OPERATOR_CONFIG) && !keeps_pods {
            self.interrupts([say!("the ceph-csi-operator replaces the pods of this driver that the field belongs to")]);
        }
        // Only the operator applies a change to its resources, or replaces a mon.
        let needs_operator = kind.group == kinds::CEPH_CLUSTER.group || (stops && is_mon(&target.name));
        patch
            .guards
            .extend((needs_operator && !self.patches(|it| it.name == OPERATOR)).then_some(Condition::OperatorRuns));
        if kind == kinds::CEPH_CLUSTER {
            let quorum = Condition::Quorum { without: Vec::new() };
            patch.guards.push(quorum.clone());
            self.interrupts([say!("Rook restarts every daemon that then differs from the spec")]);
            // The mons that were just patched may be what the quorum lacks.
            let wait = || Step::wait(say!("wait until the mons have a quorum"), quorum, READY_WITHIN);
            self.add(self.patches(|it| is_mon(&it.name)).then(wait));
        }
        self.interrupts(restarts(kind, target, edit));
        if kind == kinds::CONFIG_MAP && matches!(edit, Edit::Merge(patch) if patch.to_string().contains("CSI_")) {
            self.interrupts([say!("the CSI driver pods are replaced: volumes mounted with ceph-fuse or rbd-nbd hang until their pods are restarted")]);
        }
        self.add([patch]);
        if stops && target.name == OPERATOR {
            self.add([operator_stopped(self.facts, &target.ns)?]);
        }
        Ok(())
    }

    /// No part of Ceph runs in it.
    fn set_toolbox_image(&mut self, target: &action::Object, edit: &Edit, image: &Value) -> Drafted {
        let label = self.selector(target)?;
        let instead_of = self.facts.pods_where(&target.ns, &label)?.iter().map(|pod| pod.name.clone()).collect();
        let until = Condition::PodWell { ns: target.ns.clone(), label, node: None, instead_of };
        let wait = Step::wait(say!("wait until its new pod is Ready"), until, READY_WITHIN);
        self.add(self.patch_step(target, edit)?.into_iter().flat_map(|patch| [patch, wait.clone()]));
        self.interrupts([say!("anyone with a shell open in the toolbox is disconnected")]);
        self.describe(
            say!("set the toolbox image to {} and wait for its new pod", image.as_str().unwrap_or_default()),
            [],
            [say!("if the new pod cannot authenticate, the toolbox has an old key or an outdated manifest: install the toolbox for this Rook version")],
        );
        Ok(())
    }

    pub(super) fn create(&mut self, target: &action::Object, whole: &Value) -> Drafted {
        let kind = kinds::of(target).ok_or_else(|| say!("this needs human judgment"))?;
        if self.facts.whole(kind, &target.ns, &target.name)?.is_none() {
            let (object, mut whole) = (Object::new(kind, &target.ns, &target.name, ""), whole.clone());
            whole["metadata"]["annotations"] = json!({CREATED: "true"});
            self.add([Step::new(say!("create {}", object), Act::Create { object, whole })]);
        }
        Ok(())
    }

    pub(super) fn delete(&mut self, target: &action::Object) -> Drafted {
        if target.kind == action::Kind::IpReservation && self.choice.is_own {
            return self.release_addresses();
        }
        if let Some(pod) =
            target.is(Resource::Pod).then(|| self.facts.object::<Pod>(&target.ns, &target.name)).transpose()?
        {
            let down = Condition::StillDown { ns: target.ns.clone(), pod: target.name.clone() };
            self.add(pod.map(|it| take_away(self.facts, it)).transpose()?.map(|it| it.guard(down)));
            return Ok(());
        }
        let (kind, read) = self.read(target)?;
        if let Some(webhooks) = read["webhooks"].as_array().filter(|_| self.choice.is_own) {
            self.end_webhooks(&target.name, webhooks)?;
        }
        self.add([deletion(kind, read)]);
        Ok(())
    }

    /// Nobody is asked, so the namespace of each backend must be gone.
    fn end_webhooks(&mut self, name: &str, webhooks: &[Value]) -> Drafted {
        for webhook in webhooks {
            let ns = webhook["clientConfig"]["service"]["namespace"].as_str();
            let ns = ns.ok_or_else(|| say!("the webhook is called by URL: its backend is unknown"))?;
            self.guard([Condition::NamespaceGone { namespace: ns.to_owned() }]);
            self.describe(
                say!("delete the configuration of the webhook {}, which has no backend", webhook["name"].as_str().unwrap_or(name)),
                [
                    say!("if its policies matter, reinstall its backend instead: namespace {}", ns),
                    say!("this tool's journal saves the object, and fix undo recreates it"),
                    say!("if the webhook covers Leases, this tool cannot acquire its own Lease: in that case, save the configuration and delete it manually, using the commands in the finding"),
                ],
                [say!("rejected writes are retried within minutes; ReplicaSets and DaemonSets then create their missing pods")],
            );
        }
        self.interrupts([say!(
            "from then on, objects are written without its validation and mutation; until now they were rejected"
        )]);
        self.plan.risk = self.plan.risk.max(Risk::Disruptive);
        Ok(())
    }

    pub(super) fn recreate(&mut self, target: &action::Object, patch: &Value) -> Drafted {
        let (kind, read) = self.read(target)?;
        let mut whole = read.clone();
        json_patch::merge(&mut whole, patch);
        // An OBC is recreated also unchanged, as the operator does not look at it again.
        if whole == *read && kind != kinds::BUCKET_CLAIM {
            return Ok(());
        }
        if is_request(kind.kind) {
            if !is_unbound(kind, read) {
                return Err(Precondition::IsUnbound(target.clone()).harm().into());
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
        self.add([deletion(kind, read), Step::new(say!("create {}", new), Act::Create { object: new, whole })]);
        Ok(())
    }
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

pub(super) fn may_stop(deployment: &str) -> Option<Condition> {
    if let Some(mon) = deployment.strip_prefix("rook-ceph-mon-") {
        return Some(Condition::Quorum { without: vec![mon.to_owned()] });
    }
    Some(Condition::OkToStop { osds: vec![deployment.strip_prefix("rook-ceph-osd-")?.parse().ok()?] })
}

pub(super) fn deletion(kind: Kind, read: &Value) -> Step {
    let object = Object::of(kind, read);
    Step::new(say!("delete {} {}", kind.kind, object.name), Act::Delete { object, saved: Some(read.clone()) })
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
