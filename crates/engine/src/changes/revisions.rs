//! The change of a pod template: from a Deployment's last two ReplicaSets, or a DaemonSet's last two ControllerRevisions.

use jiff::Timestamp;
use serde_json::Value;

use super::fields::Path;
use super::objects::{daemon_deployments, unavailable_deployments};
use super::{Change, FIELDS, Field, Record, Rollback, Subject, fields};
use crate::action::{Mutation, Object};
use crate::check::ObjectRef;
use crate::cluster::rook::operator::OPERATOR;
use crate::cluster::rook::revisions::{Revision, last_update, reversible_update};
use crate::cure::workloads::image::NOT_PULLED;
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::hazard::{Hazard, is_daemon};
use crate::objects::kube::{Meta, Pod};
use crate::operation::is_stateless_daemon;
use crate::shell::Command;
use crate::spec_diffs::DELAY;

impl Revision<'_> {
    fn undo(&self, kind: Kind, Meta { namespace: ns, name, .. }: &Meta) -> Option<Command> {
        let (kind, number) = (kind.kind.to_lowercase(), self.number?);
        // No action rolls back the other daemons, and as a write it would count as a downgrade.
        Some(match is_daemon(name) && !is_stateless_daemon(name) {
            true => Command::disrupts(format!("kubectl -n {ns} rollout undo {kind} {name} --to-revision={number}")),
            false => Mutation::RollBack(Object::new(&kind, ns, name), Some(number)).into(),
        })
    }
}

pub(super) fn change(facts: &Facts<'_>, kind: Kind, workload: &Meta) -> Result<Option<Change>, Gap> {
    let Some([old, new]) = last_update(facts, kind, workload)? else { return Ok(None) };
    let labels = |it: &Revision<'_>| {
        let mut labels = it.template["metadata"]["labels"].as_object().cloned().unwrap_or_default();
        labels.remove("pod-template-hash");
        Value::Object(labels)
    };
    let mut fields = fields::differences(&Path::new("spec"), &old.template["spec"], &new.template["spec"]);
    fields.extend(fields::differences(&Path::new("metadata").key("labels"), &labels(&old), &labels(&new)));
    // A rollback reuses an older revision.
    let is_rollback = new.metadata.creation_timestamp < old.metadata.creation_timestamp;
    let Some(at) = new.metadata.creation_timestamp.filter(|_| !is_rollback && (1..=FIELDS).contains(&fields.len()))
    else {
        return Ok(None);
    };
    let Meta { namespace: ns, name, .. } = workload;
    let manager = workload.written_by(&["f:spec", "f:template"]).map(|it| it.manager.as_str());
    let undo = match manager.is_some_and(|it| it.starts_with("kubectl")) {
        true => old.undo(kind, workload),
        false => undo_stalled(facts, workload, at)
            .map(|it| it.when("after its resource is corrected, if Rook does not update it")),
    };
    let rollback = match is_versioned(name) && fields.iter().any(|it| is_image_that_has_run(facts, it)) {
        true => Rollback::Unsafe(Hazard::Downgrade),
        false => Rollback::of(facts, &fields, undo),
    };
    let subject = Subject::Template(ObjectRef::new(kind, ns, name));
    Ok(Some(Change { whole_rollback: Some(rollback), ..Change::new(at, manager, subject, Record::Revision, fields) }))
}

/// The rollback of an MDS or RGW that an update since then has taken down. Correcting its resource is not enough: Rook waits ten
/// minutes for the Deployment, and updates no MDS while a filesystem is degraded.
pub(super) fn undo_stalled(facts: &Facts<'_>, deployment: &Meta, since: Timestamp) -> Option<Command> {
    let is_down =
        unavailable_deployments(facts).iter().any(|it| it.uid == deployment.uid && it.name == deployment.name);
    let [old, _] = reversible_update(facts, deployment).ok()??;
    // A mistake that is made again reuses its ReplicaSet.
    let is_since = since.duration_since(deployment.written_by(&["f:spec", "f:template"])?.time?) < DELAY;
    old.undo(kinds::DEPLOYMENT, deployment).filter(|_| is_down && is_since)
}

/// The pod template of an MDS or RGW before its last update, if only its resources, placement or probes differ.
pub fn safe_previous_template<'s>(facts: &Facts<'s>, ns: &str, name: &str) -> Result<Option<&'s Value>, Gap> {
    let mut all = daemon_deployments(facts)?.iter().map(|it| &it.metadata);
    let Some(deployment) = all.find(|it| it.namespace == ns && it.name == name) else { return Ok(None) };
    Ok(reversible_update(facts, deployment)?.map(|[old, _]| old.template))
}

/// Ceph's daemons and Rook's operator convert what they store when a new version starts.
fn is_versioned(workload: &str) -> bool {
    is_daemon(workload) || workload == OPERATOR
}

/// Only an image that every container which has it fails to pull is known not to have run.
fn is_image_that_has_run(facts: &Facts<'_>, field: &Field) -> bool {
    if !field.path.ends_with(".image") {
        return false;
    }
    let pods = facts.at_hand::<Pod>();
    let own: Vec<_> = pods.iter().flat_map(|it| it.statuses()).filter(|it| field.values.new == it.image).collect();
    let fails_to_pull = own.iter().any(|it| NOT_PULLED.contains(&it.waiting_reason()));
    !fails_to_pull || own.iter().any(|it| !it.image_id.is_empty())
}
