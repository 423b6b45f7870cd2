//! The change of a Deployment's pod template, from its last two ReplicaSets.

use super::objects::is_controller;
use super::{Change, FIELDS, Subject, VALUE_LENGTH, fields};
use crate::check::ObjectRef;
use crate::clean::clean;
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::objects::kube::{Deployment, Meta, ReplicaSet};
use crate::shell::Command;

pub(super) fn change(facts: &Facts<'_>, deployment: &Meta) -> Result<Option<Change>, Gap> {
    let Meta { namespace: ns, name, labels, .. } = deployment;
    if revision(deployment) == Some(1) {
        return Ok(None);
    }
    // Every OSD has its own revisions.
    let select = labels.get("ceph_daemon_id").map_or("!ceph_daemon_id".to_owned(), |id| format!("ceph_daemon_id={id}"));
    let sets = facts.list::<ReplicaSet>(Some(ns), Select::label(select))?.iter().map(|it| &it.metadata);
    let mut sets: Vec<&Meta> = sets.filter(|it| it.owner_references.iter().any(|owner| owner.name == *name)).collect();
    sets.sort_by_key(|it| revision(it));
    let [.., old, new] = sets[..] else { return Ok(None) };
    let whole = |set: &Meta| facts.whole(kinds::REPLICA_SET, ns, &set.name);
    let (Some(before), Some(after)) = both(whole(old), whole(new))? else { return Ok(None) };
    let fields = fields::differences("spec", &before["spec"]["template"]["spec"], &after["spec"]["template"]["spec"]);
    // A rollback reuses an older ReplicaSet.
    let is_rollback = new.creation_timestamp < old.creation_timestamp;
    let Some(at) = new.creation_timestamp.filter(|_| !is_rollback && (1..=FIELDS).contains(&fields.len())) else {
        return Ok(None);
    };
    let manager = deployment.written_by(&["f:spec", "f:template"]).map_or("?", |it| it.manager.as_str());
    let undo = revision(old).filter(|_| manager.starts_with("kubectl")).map(|revision| {
        Command::disrupts(format!("kubectl -n {ns} rollout undo deployment {name} --to-revision={revision}"))
    });
    Ok(Some(Change {
        at,
        by: clean(manager, VALUE_LENGTH),
        is_by_controller: is_controller(manager),
        subject: Subject::Template(ObjectRef::of::<Deployment>(deployment)),
        fields,
        undo: Vec::from_iter(undo),
    }))
}

fn revision(meta: &Meta) -> Option<u64> {
    meta.annotations.get("deployment.kubernetes.io/revision")?.parse().ok()
}
