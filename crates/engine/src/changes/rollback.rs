//! The commands that roll back a change, or the reason why none is offered.

pub(super) mod endpoint;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::fields::{Address, Values};
use super::objects::unavailable_deployments;
use super::revisions::undo_stalled;
use super::secrets::may_hold_secret;
use super::{Field, Record};
use crate::action::{Mutation, Object};
use crate::check::ObjectRef;
use crate::cluster::kube::quantity;
use crate::cluster::rook::operator::restart;
use crate::cure::options::remove_from_database;
use crate::cure::workloads::jobs;
use crate::facts::{Facts, Kind, kinds};
use crate::hazard::{self, Hazard, Safeguard};
use crate::hazards::{effective, is_running, pointer};
use crate::operation::{Edit, is_stateless_daemon};
use crate::redact::{self, REDACTED};
use crate::shell::{Command, Recorded};

#[derive(Clone, Debug)]
pub(crate) enum Rollback {
    Steps(Vec<Command>),
    /// The change was an upgrade that has run, a key rotation, or a move towards safety.
    Unsafe(Hazard),
    /// The old value is not recorded.
    Unknown,
    /// It is safe, but no command does it: a controller or a deployment tool writes the value, say.
    Manual,
}

impl Rollback {
    /// Judges the return of these fields to their old values, which `command` would do.
    pub fn of(facts: &Facts<'_>, fields: &[Field], command: Option<Command>) -> Self {
        let hazards = fields
            .iter()
            .filter(|it| it.old.is_some())
            .map(|it| &it.values)
            .filter_map(|it| Some((hazard(facts, it)?, it)));
        let (forbidding, doubtful): (Vec<_>, Vec<_>) = hazards.partition(|(hazard, it)| forbids_rollback(*hazard, it));
        let command = command.map(|it| doubtful.iter().map(|(hazard, _)| *hazard).fold(it, Command::with_hazard));
        match forbidding.iter().map(|(hazard, _)| *hazard).min() {
            Some(hazard) => Self::Unsafe(hazard),
            None if fields.iter().any(|it| it.old.is_none()) => Self::Unknown,
            None => match (command, doubtful.first()) {
                (Some(command), _) => Self::Steps(vec![command]),
                (None, Some((hazard, _))) => Self::Unsafe(*hazard),
                (None, None) => Self::Manual,
            },
        }
    }

    /// A patch of only these fields. Only a person knows whether the old values are still wanted, so it has a precondition.
    pub fn by_patch(
        facts: &Facts<'_>,
        object: &ObjectRef,
        record: &Record,
        at: Option<Timestamp>,
        fields: &[Field],
    ) -> Self {
        let (Some(kind), Ok(cluster)) = (kinds::ALL.iter().find(|it| it.kind == object.kind), facts.cluster()) else {
            return Self::Unknown;
        };
        let logged = at.filter(|_| matches!(record, Record::Log { .. }));
        if *kind == kinds::OBJECT_STORE && !endpoint::is_safe(facts, object, logged, fields) {
            return Self::Unsafe(Hazard::Unlisted);
        }
        // Ceph keeps a pool's parameter or an option from a Secret when it is removed from the spec, and the spec does not record
        // the value that it had.
        let is_kept = |key: &String| key == "parameters" || key.ends_with("ConfigFromSecret");
        if fields.iter().any(|it| it.is_added() && it.values.path.keys.iter().any(is_kept)) {
            return match Self::of(facts, fields, None) {
                Self::Manual => Self::Unknown,
                other => other,
            };
        }
        let values: Option<Vec<Values>> = fields
            .iter()
            .map(|it| Some(endpoint::removed_whole(with_explicit_default(*kind, printable(it)?))))
            .collect();
        let recorded = if matches!(record, Record::Log { .. }) { Recorded::InLog } else { Recorded::InObject };
        let command = values.and_then(|it| patch(&it)).map(|edit| {
            let ns = if kind.namespaced { object.namespace.as_str() } else { "" };
            let command = Command::from(Mutation::Edit(Object::new(&kind.resource(), ns, &object.name), edit))
                .restoring(recorded);
            match record {
                Record::OnlyManagedField | Record::ManagedFields => {
                    command.when("to roll back to the last applied value")
                }
                Record::Revision if !fields.iter().all(Field::is_added) => command
                    .when("to roll back the change")
                    .note("the value is that of the earlier pods: if it was the default, remove the field instead"),
                _ => command.when("to roll back the change"),
            }
        });
        // Rook leaves an option in Ceph's database when it is removed from the spec.
        let left = fields.iter().filter(|it| it.is_added()).filter_map(|it| match &it.values.path.keys[..] {
            [_, config, section, name] if config == "cephConfig" => remove_from_database(cluster, section, name),
            [_, _, config, name] if config == "rgwConfig" => {
                remove_from_database(cluster, &format!("client.rgw.{}.a", object.name.replace('-', ".")), name)
            }
            _ => None,
        });
        let left = left.map(|it| it.after_that().restoring(recorded));

        match Self::of(facts, fields, command) {
            Self::Steps(patch) => Self::Steps(patch.into_iter().chain(left).collect()),
            // Rook writes its Services in every reconcile.
            Self::Unknown if is_service_of_rook(facts, object) => Self::Steps(vec![restart(&cluster.operator_ns)]),
            rollback => rollback,
        }
    }

    /// Adds the rollback of the resource's Deployments that its change at this time has taken down, and the deletion of its stuck Jobs.
    pub(super) fn with_deployments(self, facts: &Facts<'_>, resource: &ObjectRef, at: Timestamp) -> Self {
        let Self::Steps(mut steps) = self else { return self };
        let Some(recorded) = steps.first().and_then(Command::restores) else { return Self::Steps(steps) };
        let owned = unavailable_deployments(facts)
            .into_iter()
            .filter(|it| it.owner_references.iter().any(|it| it.kind == resource.kind && it.name == resource.name));
        let undos: Option<Vec<Command>> =
            owned.filter(|it| is_stateless_daemon(&it.name)).map(|it| undo_stalled(facts, it, at)).collect();
        // A restart of the operator at least ends its wait.
        let further = undos.unwrap_or_else(|| Vec::from_iter(facts.cluster().map(|it| restart(&it.operator_ns))));
        let jobs = if resource.kind == kinds::CEPH_CLUSTER.kind { jobs::delete_stuck(facts) } else { Ok(Vec::new()) };
        let jobs = jobs.ok().filter(|it| !it.is_empty()).map(Command::of);
        steps.extend(further.into_iter().chain(jobs).map(|it| it.after_that().restoring(recorded)));
        Self::Steps(steps)
    }

    pub fn steps(&self) -> &[Command] {
        if let Self::Steps(steps) = self { steps } else { &[] }
    }
}

/// Rook applies a quota or a ratio only while it is set, so removing it would change nothing in Ceph.
fn with_explicit_default(kind: Kind, values: &Values) -> Values {
    const WITH_POOLS: [Kind; 4] = [kinds::CEPH_CLUSTER, kinds::BLOCK_POOL, kinds::FILESYSTEM, kinds::OBJECT_STORE];
    let keys: Vec<&str> = values.path.keys.iter().map(String::as_str).collect();
    let old = match keys[..] {
        // Other kinds have other quotas: that of an S3 user allows nothing at 0.
        _ if !values.old.is_null() || !WITH_POOLS.contains(&kind) => values.old.clone(),
        [.., "quotas", "maxSize"] => json!("0"),
        [.., "quotas", "maxBytes" | "maxObjects"] => json!(0),
        [_, "storage", name] => default_ratio(name).into(),
        _ => Value::Null,
    };
    Values { old, ..values.clone() }
}

pub(crate) fn default_ratio(field: &str) -> Option<f64> {
    match field {
        "fullRatio" => Some(0.95),
        "backfillFullRatio" => Some(0.9),
        "nearFullRatio" => Some(0.85),
        _ => None,
    }
}

fn is_service_of_rook(facts: &Facts<'_>, object: &ObjectRef) -> bool {
    let mut services = super::metadata(facts).into_iter().filter(|(kind, _)| *kind == kinds::SERVICE);
    services.any(|(kind, it)| {
        ObjectRef::new(kind, &it.namespace, &it.name) == *object
            && it.owner_references.iter().any(|it| it.kind.starts_with("Ceph"))
    })
}

fn hazard(facts: &Facts<'_>, Values { path, old, new }: &Values) -> Option<Hazard> {
    let still_runs = || {
        old.as_str()
            .zip(facts.ceph_cluster().ok())
            .is_some_and(|(old, it)| it.status.version.image == old && is_running(old, it))
    };
    hazard::of_field(&path.keys, Some(&effective(facts, &path.keys, new)), old)
        .filter(|it| *it != Hazard::Downgrade || !still_runs())
        .or(tightens_limit(&path.keys, new, old).then_some(Hazard::StopIo))
        .or(is_layout(&path.keys).then_some(Hazard::Unlisted))
}

/// A limit may have been lifted because writes had stopped.
fn tightens_limit(keys: &[String], from: &Value, to: &Value) -> bool {
    // A limit of 0 is none.
    let amount = |it: &Value| quantity::bytes(&quantity::text(it)).filter(|it| *it > 0.0);
    let is_lowered = |unset: f64| amount(to).unwrap_or(unset) < amount(from).unwrap_or(unset);
    match keys {
        [.., key] if key == "fullRatio" || key == "backfillFullRatio" => default_ratio(key).is_some_and(is_lowered),
        [.., key] if key == "min_size" => amount(from).is_some() && amount(to) > amount(from),
        [.., quotas, _] if quotas == "quotas" => is_lowered(f64::INFINITY),
        _ => false,
    }
}

/// Whether daemons or data may have moved because of the field, so that its old value would not simply bring them back.
fn is_layout(keys: &[String]) -> bool {
    const LAYOUT: [&str; 11] = [
        "network",
        "dataDirHostPath",
        "storageClassDeviceSets",
        "nodes",
        "devices",
        "stretchCluster",
        "zones",
        "zone",
        "erasureCoded",
        "sharedPools",
        "external",
    ];
    let has = |names: &[&str]| keys.iter().take(3).any(|it| names.contains(&it.as_str()));
    let is_pool = has(&["dataPools"]) && (keys.len() == 2 || keys.last().is_some_and(|it| it == "name"));
    (has(&LAYOUT) && keys.iter().all(|it| it != "resources" && it != "connections")) || is_pool
}

/// Another selection of disks, or another address of a KMS, is no move towards safety: its rollback is only commented out.
fn forbids_rollback(hazard: Hazard, Values { path, old, new }: &Values) -> bool {
    hazard != Hazard::NewOsds && !Safeguard::at(&path.keys).is_some_and(|it| it.is_renamed(old, new))
}

/// The values of a field, unless one may be or hold a secret.
fn printable(field: &Field) -> Option<&Values> {
    let values = &field.values;
    // A merge patch has only the old value.
    let new = Some(&values.new).filter(|_| values.path.address != Address::Keys);
    let mut text =
        format!("{} {}", values.path.withheld(&values.old), values.path.withheld(new.unwrap_or(&Value::Null)));
    redact::string(&mut text);
    // Of a list, the field shows only the items that differ, and a patch has all.
    let hides_secret = [&values.old, &values.new].iter().any(|it| may_hold_secret(&field.path, it));
    (!field.path.contains(REDACTED) && !text.contains(REDACTED) && !hides_secret).then_some(values)
}

/// A merge patch would replace a whole list, so an item gets a JSON patch that first tests its value.
fn patch(fields: &[Values]) -> Option<Edit> {
    match fields.iter().map(|it| it.path.address).max()? {
        Address::Keys => {
            let mut patch = Value::Null;
            // A removed parent takes its fields with it.
            let has_parent = |it: &Values| {
                fields.iter().any(|other| it.path.keys.split_last().is_some_and(|(_, keys)| other.path.keys == keys))
            };
            for Values { path, old, .. } in fields.iter().filter(|it| !has_parent(it)) {
                *path.keys.iter().fold(&mut patch, |it, key| &mut it[key]) = old.clone();
            }
            Some(Edit::Merge(patch))
        }
        Address::Indexed if fields.iter().all(|it| !it.new.is_null()) => {
            let operations = fields.iter().flat_map(|Values { path, old, new }| {
                let path = pointer(&path.keys);
                let restore = match old {
                    Value::Null => json!({"op": "remove", "path": path}),
                    old => json!({"op": "replace", "path": path, "value": old}),
                };
                [json!({"op": "test", "path": path, "value": new}), restore]
            });
            Some(Edit::JsonPatch(operations.collect()))
        }
        Address::Indexed | Address::None => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rollback_to_a_tighter_limit_can_stop_writes() {
        let tightens = |path: &str, from: Value, to: Value| {
            tightens_limit(&Vec::from_iter(path.split('.').map(str::to_owned)), &from, &to)
        };
        assert!(tightens("spec.quotas.maxSize", json!("10Gi"), json!("1Gi")));
        assert!(tightens("spec.quotas.maxObjects", Value::Null, json!(5)));
        assert!(tightens("spec.storage.fullRatio", json!(0.97), Value::Null));
        assert!(tightens("spec.parameters.min_size", json!("1"), json!("2")));
        assert!(!tightens("spec.quotas.maxSize", json!("1Mi"), json!("1Gi")));
        assert!(!tightens("spec.storage.fullRatio", json!(0.1), Value::Null));
        assert!(!tightens("spec.parameters.min_size", json!("3"), json!("2")));
    }
}
