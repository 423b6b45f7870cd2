//! The hazard of a write.

use serde_json::Value;

use super::{CephTask, Mutation, Object, fields};
use crate::hazard::{Hazard, is_daemon, of_ceph};
use crate::operation::{CephChange, Edit};

/// A value that a command would replace.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Replaced<'o> {
    Field(&'o Object, &'o [String]),
    Ceph(&'o CephChange),
    /// The pod template that a rollback restores. It is known only if that is safe.
    Template(&'o Object),
}

/// Looks up a current value: null if it is not set, `None` if it is not known.
pub type Current<'c> = &'c dyn Fn(Replaced<'_>) -> Option<Value>;

pub(crate) fn of_write(write: &Mutation, current: Current<'_>) -> Option<Hazard> {
    let of_field = |object: &Object, path: &[String], after: &Value| {
        let before = current(Replaced::Field(object, path));
        fields::hazard(&object.kind, &object.name, path, before.as_ref(), after)
    };
    let of_edit = |object, edit: &Edit| edit.fields().iter().filter_map(|(path, it)| of_field(object, path, it)).min();
    match write {
        Mutation::Ceph(change) => of_ceph(change, current(Replaced::Ceph(change)).as_ref()),
        Mutation::CephTask(CephTask::CrushWeight { weight, .. }) => {
            (!weight.parse::<f64>().is_ok_and(|it| it > 0.0)).then_some(Hazard::LowerRedundancy)
        }
        Mutation::CephTask(CephTask::Mute(code)) => code.starts_with("AUTH_").then_some(Hazard::LoosenSecurity),
        Mutation::CephTask(CephTask::PurgeNewOsd(_) | CephTask::RemoveOsdKey(_)) => Some(Hazard::Irreversible),
        Mutation::Edit(object, Edit::Scale(replicas)) => {
            of_field(object, &["spec", "replicas"].map(str::to_owned), &(*replicas).into())
        }
        Mutation::Edit(_, Edit::Untaint { key, .. }) => key.ends_with("/out-of-service").then_some(Hazard::Unfence),
        Mutation::Edit(object, Edit::Container { patch, .. }) if patch.get("image").is_some() => {
            is_daemon(&object.name).then_some(Hazard::Downgrade)
        }
        Mutation::Edit(object, edit) => of_edit(object, edit),
        Mutation::Recreate(object, patch) => of_edit(object, &Edit::Merge(patch.clone())),
        Mutation::RollBack(object, _) => {
            let is_safe = current(Replaced::Template(object)).is_some();
            (is_daemon(&object.name) && !is_safe).then_some(Hazard::Downgrade)
        }
        Mutation::Create(_, whole) => whole.get("roleRef").map(|_| Hazard::LoosenSecurity),
        _ => None,
    }
}
