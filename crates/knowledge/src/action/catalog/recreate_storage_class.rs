use super::*;
use crate::action::fields;

action! {
    /// Deletes a StorageClass, whose parameters are immutable, and creates it again with other parameters.
    ///
    /// **Reach.** Volumes that exist keep their parameters. No PVC of the class is provisioned for a moment.
    ///
    /// **Undo.** Recreate it with the old parameters.
    cured: Some("csi-wrong-secret"),
    examples: [Mutation::Recreate(Object::new("storageclass", "", "block"), json!({"parameters": {"imageFeatures": "layering"}}))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Recreate(class, patch) = write else { return None };
    let is_listed = |(path, after): &(Vec<String>, &Value)| fields::class(&class.kind, path, after, false).is_some();
    (class.is(Resource::StorageClass) && Edit::Merge(patch.clone()).fields().iter().all(is_listed))
        .then(|| Terms::applied(true))
}
