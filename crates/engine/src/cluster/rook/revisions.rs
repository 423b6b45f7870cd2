//! The last two pod templates of a workload: a Deployment's ReplicaSets, or a DaemonSet's ControllerRevisions.

use serde_json::Value;

use crate::facts::{Facts, Gap, Kind, Select, both, kinds};
use crate::objects::kube::{ControllerRevision, Deployment, Meta, ReplicaSet, condition};
use crate::operation::is_stateless_daemon;

/// The fields of a pod that hold no version, safeguard or secret.
const REVERSIBLE: [&str; 8] = [
    "resources",
    "affinity",
    "tolerations",
    "topologySpreadConstraints",
    "priorityClassName",
    "livenessProbe",
    "readinessProbe",
    "startupProbe",
];

pub(crate) struct Revision<'s> {
    pub number: Option<u64>,
    pub metadata: &'s Meta,
    pub template: &'s Value,
}

/// The previous revision, and the current one.
pub(crate) fn last_update<'s>(
    facts: &Facts<'s>,
    kind: Kind,
    workload: &Meta,
) -> Result<Option<[Revision<'s>; 2]>, Gap> {
    if kind == kinds::DEPLOYMENT { of_deployment(facts, workload) } else { of_daemon_set(facts, workload) }
}

/// Whether the rollout of this ReplicaSet has ended. When an old one is used again, the condition may still be about its predecessor.
pub(crate) fn is_rolled_out(deployment: &Deployment, replica_set: &str) -> Option<bool> {
    let rollout = condition(&deployment.status.conditions, "Progressing")?;
    let named = rollout.message.strip_prefix("ReplicaSet \"").and_then(|it| it.split('"').next());
    Some(rollout.reason == "NewReplicaSetAvailable" && named.is_none_or(|it| it == replica_set))
}

/// The last update of an MDS or RGW, if it changed only its resources, placement or probes.
pub(crate) fn reversible_update<'s>(facts: &Facts<'s>, deployment: &Meta) -> Result<Option<[Revision<'s>; 2]>, Gap> {
    if !is_stateless_daemon(&deployment.name) {
        return Ok(None);
    }
    Ok(of_deployment(facts, deployment)?.filter(|[old, new]| {
        old.metadata.creation_timestamp < new.metadata.creation_timestamp
            && irreversible_part(&old.template["spec"]) == irreversible_part(&new.template["spec"])
    }))
}

fn irreversible_part(spec: &Value) -> Value {
    let strip = |it: &mut Value| {
        it.as_object_mut().into_iter().for_each(|it| it.retain(|key, _| !REVERSIBLE.contains(&&**key)))
    };
    let mut spec = spec.clone();
    strip(&mut spec);
    for list in ["containers", "initContainers"] {
        spec.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten().for_each(strip);
    }
    spec
}

fn of_deployment<'s>(facts: &Facts<'s>, deployment: &Meta) -> Result<Option<[Revision<'s>; 2]>, Gap> {
    let Meta { namespace: ns, labels, .. } = deployment;
    if revision(deployment) == Some(1) {
        return Ok(None);
    }
    // Every OSD has its own revisions.
    let select = labels.get("ceph_daemon_id").map_or("!ceph_daemon_id".to_owned(), |id| format!("ceph_daemon_id={id}"));
    let sets = facts.list::<ReplicaSet>(Some(ns), Select::label(select))?.iter().map(|it| &it.metadata);
    let mut sets: Vec<&Meta> = sets.filter(|it| is_owned(it, deployment)).collect();
    sets.sort_by_key(|it| revision(it));
    let [.., old, new] = sets[..] else { return Ok(None) };
    let whole = |set: &Meta| facts.whole(kinds::REPLICA_SET, ns, &set.name);
    let (Some(before), Some(after)) = both(whole(old), whole(new))? else { return Ok(None) };
    Ok(Some([(old, before), (new, after)].map(|(metadata, set)| Revision {
        number: revision(metadata),
        metadata,
        template: &set["spec"]["template"],
    })))
}

fn of_daemon_set<'s>(facts: &Facts<'s>, set: &Meta) -> Result<Option<[Revision<'s>; 2]>, Gap> {
    if set.generation == 1 {
        return Ok(None);
    }
    let all = facts.list::<ControllerRevision>(Some(&set.namespace), Select::all())?;
    let mut own: Vec<&ControllerRevision> = all.iter().filter(|it| is_owned(&it.metadata, set)).collect();
    own.sort_by_key(|it| it.revision);
    let [.., old, new] = own[..] else { return Ok(None) };
    Ok(Some([old, new].map(|it| Revision {
        number: Some(it.revision),
        metadata: &it.metadata,
        template: &it.data["spec"]["template"],
    })))
}

fn is_owned(revision: &Meta, workload: &Meta) -> bool {
    revision.owner_references.iter().any(|owner| owner.name == workload.name)
}

fn revision(meta: &Meta) -> Option<u64> {
    meta.annotations.get("deployment.kubernetes.io/revision")?.parse().ok()
}
