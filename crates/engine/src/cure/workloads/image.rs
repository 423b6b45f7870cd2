//! An image that cannot be pulled. Going back from one that has run anywhere would be a downgrade.

use serde_json::{Value, json};

use super::Workload;
use super::component::SetIn;
use super::setting::{Field, IMAGE_SET, settings};
use crate::action::{Mutation, Object};
use crate::check::ObjectRef;
use crate::check::{Culprit, Flaw, ValueSource};
use crate::cluster::kube::quantity::text;
use crate::cluster::rook::operator::OPERATOR;
use crate::cluster::rook::revisions::is_rolled_out;
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::objects::kube::{ContainerStatus, Deployment, Pod, PodSpec};
use crate::operation::Edit;
use crate::products::ceph_csi::MANAGER;
use crate::say;
use crate::shell::Command;

/// The reasons for which a container without its image waits.
pub(crate) const NOT_PULLED: &[&str] = &["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"];
pub(crate) const CONDITION: &str = "to roll back to the previous image";

/// The previous image of Rook or Ceph, if the one that cannot be pulled came with the last change.
pub(crate) fn roll_back(facts: &Facts<'_>, pod: &Pod, image: &str) -> Result<Option<Command>, Gap> {
    let ns = &pod.metadata.namespace;
    if pod.workload().is_some_and(|(_, name)| name == OPERATOR) {
        let deployment = optional(facts.object::<Deployment>(ns, OPERATOR))?.flatten();
        let revision = deployment.and_then(|it| it.metadata.annotations.get("deployment.kubernetes.io/revision"));
        let undo = Command::from(Mutation::RollBack(Object::deployment(ns, OPERATOR), None)).when(CONDITION);
        let replica_set = pod.metadata.controller().map_or("", |it| &it.name);
        let has_run = deployment.and_then(|it| is_rolled_out(it, replica_set)) == Some(true)
            || pod.statuses().any(|it| it.terminated().is_some());
        return Ok(revision.is_some_and(|revision| revision != "1" && !has_run).then_some(undo));
    }
    let Some(object) = optional(facts.ceph_cluster())? else { return Ok(None) };
    let (runs, wanted) = (&object.status.version.image, &object.spec.all["cephVersion"]["image"]);
    // Only the job that detects the version has used the new image so far.
    let is_untried = pod.metadata.name.contains("detect-version") && wanted == image;
    if !is_untried || runs.is_empty() || runs == image {
        return Ok(None);
    }
    Ok(Some(patch_spec(facts.cluster()?, json!({"cephVersion": {"image": runs}})).when(CONDITION)))
}

/// The same for CSI, its operator and the network.
pub(crate) fn fix(facts: &Facts<'_>, pod: &Pod, container: &str) -> Result<Option<Culprit>, Gap> {
    let is_csi = |it: &Workload<'_>| matches!(it.component.set_in, SetIn::Csi { .. }) || it.name == MANAGER;
    let workload = Workload::of_pod(pod).filter(|it| is_csi(it) || it.component.is_of_network());
    let Some((workload, image)) = workload.zip(image_of(&pod.spec, container)) else { return Ok(None) };
    let other = |spec: &PodSpec, _| image_of(spec, container).filter(|it| *it != image).map(|it| json!(it));
    let (known, has_run) = both(workload.known_good(facts, other), may_have_run(facts, &workload, image))?;
    let Some(known) = known.filter(|_| !has_run) else { return Ok(None) };
    if workload.component.is_of_network() {
        return in_all_containers(facts, &workload, image, known);
    }
    let setting = settings(facts, &workload, Field::Image(container))?.pop();
    let Some(setting) = setting.filter(|it| it.value == image) else { return Ok(None) };
    // The ceph-csi-operator does not watch this ConfigMap.
    let restart =
        (setting.object().name == IMAGE_SET).then(|| Mutation::Restart(Object::deployment(workload.ns, MANAGER)));
    Ok(workload.blame(facts, (&setting, &[], &Flaw::Unpullable), known)?.map(|it| it.followed_by(restart)))
}

fn image_of<'p>(spec: &'p PodSpec, container: &str) -> Option<&'p str> {
    spec.containers.iter().chain(&spec.init_containers).find(|it| it.name == container).map(|it| it.image.as_str())
}

/// Multus and Kube-OVN have one image for their containers and init containers.
fn in_all_containers(
    facts: &Facts<'_>,
    of_pod: &Workload<'_>,
    image: &str,
    (right, origin): (Value, ValueSource),
) -> Result<Option<Culprit>, Gap> {
    let Some(Workload { kind, ns, name, spec, .. }) = Workload::named(facts, of_pod.kind, of_pod.ns, of_pod.name)?
    else {
        return Ok(None);
    };
    let lists = [("initContainers", &spec.init_containers), ("containers", &spec.containers)];
    let paths = lists.into_iter().flat_map(|(list, all)| {
        let wrong = all.iter().enumerate().filter(|(_, it)| it.image == image);
        wrong.map(move |(at, _)| format!("/spec/template/spec/{list}/{at}/image"))
    });
    let patch = Vec::from_iter(paths.flat_map(|path| {
        [json!({"op": "test", "path": path, "value": image}), json!({"op": "replace", "path": path, "value": right})]
    }));
    let object = ObjectRef::new(if kind == "DaemonSet" { kinds::DAEMON_SET } else { kinds::DEPLOYMENT }, ns, name);
    let does = say!("set {} in {} to {}", "image", object, text(&right));
    Ok((!patch.is_empty()).then(|| {
        let write = Mutation::Edit(Object::new(kind, ns, name), Edit::JsonPatch(patch.into()));
        Culprit::new(object, "image", image.into(), Flaw::Unpullable).fitting((right, origin), does, write.into())
    }))
}

/// Whether a pod of CSI, or of this workload, has pulled the image, or one could not be read.
fn may_have_run(facts: &Facts<'_>, workload: &Workload<'_>, image: &str) -> Result<bool, Gap> {
    let (facts, app) = (facts.fresh(), workload.label("app"));
    let (rows, part) = match workload.component.is_of_network() {
        true if app.is_empty() || !kinds::is_name(app) => return Ok(true),
        true => (facts.pods_where(workload.ns, &format!("app={app}")), ""),
        false => (facts.csi_pods(), "csi"),
    };
    let Some(rows) = optional(rows)? else { return Ok(true) };
    let pods =
        facts.each(rows.iter().filter(|it| it.name.contains(part)), |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut containers = pods.seen.iter().flat_map(|(_, pod)| pod.containers());
    let has_started = |it: &ContainerStatus| it.state.running.is_some() || it.terminated().is_some();
    Ok(!pods.blind.is_empty() || containers.any(|(it, status)| it.image == image && status.is_some_and(has_started)))
}
