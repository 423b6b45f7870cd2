//! The object that a Rook pod is created from; no operator reverts changes made there.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::checks::common::commands::{edit_cluster, patch_spec};
use crate::checks::common::known::rook_tag;
use crate::checks::common::operator::OPERATOR;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{Deployment, Pod, condition};
use crate::products::version::minor;
use crate::shell::Command;

/// From this release of Rook on the images of CSI have a ConfigMap of their own.
const IMAGE_SET: (u32, u32) = (1, 20);
/// The text between driver type and component in names that the ceph-csi-operator generates.
const DRIVER: &str = ".csi.ceph.com";

/// The command that edits the placement and the resources of a pod; None where it is not known which object has them.
pub(crate) fn of_placement(facts: &Facts<'_>, pod: &Pod) -> Result<Option<Command>, Gap> {
    let cluster = facts.cluster()?;
    let Some((kind, name)) = pod.workload() else { return Ok(None) };
    let label = |key: &str| pod.metadata.labels.get(key).map(String::as_str);
    let object = match (label("app").unwrap_or_default(), name.split_once(DRIVER)) {
        ("rook-ceph-mgr" | "rook-ceph-osd" | "rook-ceph-osd-prepare" | "rook-ceph-detect-version", _) => {
            Some(("cephcluster", cluster.name.clone()))
        }
        ("rook-ceph-mds", _) => label("rook_file_system").map(|name| ("cephfilesystem", name.to_owned())),
        ("rook-ceph-rgw", _) => label("rook_object_store").map(|name| ("cephobjectstore", name.to_owned())),
        ("rook-ceph-nfs", _) => label("ceph_nfs").map(|name| ("cephnfs", name.to_owned())),
        _ if is_nobodys(facts, name) => return Ok(Some(edit(&pod.metadata.namespace, kind, name))),
        (_, Some((driver, _))) if has_image_set(facts)? => Some(("drivers.csi.ceph.io", format!("{driver}{DRIVER}"))),
        _ if name.contains("csi") => Some(("configmap", "rook-ceph-operator-config".to_owned())),
        _ => None,
    };
    Ok(object.map(|(kind, name)| edit(&pod.metadata.namespace, kind, &name)))
}

/// The commands that correct an image of a pod.
pub(crate) fn of_image(facts: &Facts<'_>, pod: &Pod, image: &str) -> Result<Vec<Command>, Gap> {
    let cluster = facts.cluster()?;
    let Some((kind, name)) = pod.workload() else { return Ok(Vec::new()) };
    if is_nobodys(facts, name) {
        return Ok(vec![edit(&pod.metadata.namespace, kind, name)]);
    }
    if facts.is_without_rook() {
        return Ok(Vec::new());
    }
    // Rook's own image is in the pods of OSDs and jobs, too.
    if image.contains("rook/ceph") {
        return Ok(vec![edit(&cluster.operator_ns, "deployment", OPERATOR)]);
    }
    if name.contains("csi") {
        let map =
            if has_image_set(facts)? { "rook-csi-operator-image-set-configmap" } else { "rook-ceph-operator-config" };
        return Ok(vec![edit(&cluster.operator_ns, "configmap", map)]);
    }
    Ok(vec![edit_cluster(cluster).when("to correct the image")])
}

/// The command that returns to the previous image, if the image that cannot be pulled came with the last change.
pub(crate) fn roll_back(facts: &Facts<'_>, pod: &Pod, image: &str) -> Result<Option<Command>, Gap> {
    const PRECONDITION: &str = "to roll back to the previous image";
    let ns = &pod.metadata.namespace;
    if pod.workload().is_some_and(|(_, name)| name == OPERATOR) {
        let deployment = optional(facts.object::<Deployment>(ns, OPERATOR))?.flatten();
        let revision = deployment.and_then(|it| it.metadata.annotations.get("deployment.kubernetes.io/revision"));
        let undo = Command::from(Mutation::RollBack(Object::deployment(ns, OPERATOR), None)).when(PRECONDITION);
        // An image that has run may be missing on another node. Going back from it would be a downgrade.
        let rollout = deployment.and_then(|it| condition(&it.status.conditions, "Progressing"));
        let has_run = rollout.is_some_and(|it| it.reason == "NewReplicaSetAvailable")
            || pod.statuses().any(|it| it.terminated().is_some());
        return Ok(revision.is_some_and(|revision| revision != "1" && !has_run).then_some(undo));
    }
    let Some(object) = optional(facts.ceph_cluster())? else { return Ok(None) };
    let (runs, wanted) = (&object.status.version.image, &object.spec.all["cephVersion"]["image"]);
    // Only the job that detects the version has used the new image so far, so this is no downgrade.
    let is_untried = pod.metadata.name.contains("detect-version") && wanted == image;
    if !is_untried || runs.is_empty() || runs == image {
        return Ok(None);
    }
    Ok(Some(patch_spec(facts.cluster()?, json!({"cephVersion": {"image": runs}})).when(PRECONDITION)))
}

/// Whether no operator writes this workload.
fn is_nobodys(facts: &Facts<'_>, workload: &str) -> bool {
    let is_made_by_operator = !facts.is_without_rook() || workload.contains(DRIVER);
    !is_made_by_operator || [OPERATOR, "ceph-csi-controller-manager"].contains(&workload)
}

/// Whether Rook leaves the settings of the drivers to the ceph-csi-operator.
fn has_image_set(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(facts.is_without_rook() || rook_tag(facts)?.and_then(minor).is_some_and(|release| release >= IMAGE_SET))
}

fn edit(ns: &str, kind: &str, name: &str) -> Command {
    Mutation::OpenEditor(Object::new(kind, ns, name)).into()
}

/// The patch that sets a value at this path.
pub(crate) fn nested(path: &[impl AsRef<str>], value: Value) -> Value {
    path.iter().rev().fold(value, |inner, key| json!({key.as_ref(): inner}))
}
