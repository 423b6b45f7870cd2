//! Commands that change a StorageClass.

use crate::action::{Mutation, Object};
use crate::operation::Resource;
use crate::shell::Command;

/// The command that recreates a StorageClass with this change, as none of its fields can be changed. Its volumes stay.
pub(crate) fn recreate_class(class: &str, change: &serde_json::Value) -> Command {
    Mutation::Recreate(Object::of(Resource::StorageClass, "", class), change.clone()).into()
}
