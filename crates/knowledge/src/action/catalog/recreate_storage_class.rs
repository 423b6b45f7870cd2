use super::*;
use crate::action::fields;

action! {
    /// Deletes a StorageClass, whose parameters are immutable, and creates it again with other parameters, or for a provisioner of Ceph.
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
    let driver = patch.get("provisioner");
    let is_of_ceph = driver.is_none_or(|it| it.as_str().is_some_and(is_ceph_provisioner));
    (class.is(Resource::StorageClass) && is_of_ceph && Edit::Merge(patch.clone()).fields().iter().all(is_listed))
        .then(|| Terms::applied(driver.is_none()))
}

pub(super) fn is_ceph_provisioner(name: &str) -> bool {
    name.ends_with(".csi.ceph.com") || name.ends_with("ceph.rook.io/bucket")
}
