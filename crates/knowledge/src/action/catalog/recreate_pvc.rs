use super::*;
use crate::action::fields;

action! {
    /// Deletes a PVC that was never bound, and creates it again with another class, access mode, volume mode or size. `fix`
    /// deletes it only in the version that it has just read as Pending, so a binding at that moment stops the fix. The same for an OBC that no
    /// provisioner has taken up, which makes the operator see it again.
    ///
    /// **Reach.** None: it has no volume or bucket.
    ///
    /// **Undo.** None is offered, as the new PVC may hold data.
    cured: Some("rwx-pvc-on-block-class"),
    examples: [Mutation::Recreate(Object::new("pvc", "default", "uploads"), json!({"spec": {"storageClassName": "files"}}))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Recreate(pvc, patch) = write else { return None };
    let is_listed = |(path, after): &(Vec<String>, &Value)| fields::class(&pvc.kind, path, after, false).is_some();
    (matches!(pvc.kind, Kind::PersistentVolumeClaim | Kind::ObjectBucketClaim)
        && Edit::Merge(patch.clone()).fields().iter().all(is_listed))
    .then(|| Terms::applied(false).requiring([Precondition::IsUnbound(pvc.clone())]))
}
