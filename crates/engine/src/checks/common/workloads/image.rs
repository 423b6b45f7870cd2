//! An image that cannot be pulled. Going back from one that has run anywhere would be a downgrade.

use serde_json::json;

use super::component::Home;
use super::setting::{Field, IMAGE_SET, settings};
use super::{Fix, Workload};
use crate::action::{Mutation, Object};
use crate::checks::common::commands::patch_spec;
use crate::checks::common::operator::OPERATOR;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::{ContainerStatus, Deployment, Pod, PodSpec, condition};
use crate::products::ceph_csi::MANAGER;
use crate::shell::Command;

pub(crate) const CONDITION: &str = "to roll back to the previous image";

/// The previous image of Rook or Ceph, if the one that cannot be pulled came with the last change.
pub(crate) fn roll_back(facts: &Facts<'_>, pod: &Pod, image: &str) -> Result<Option<Command>, Gap> {
    let ns = &pod.metadata.namespace;
    if pod.workload().is_some_and(|(_, name)| name == OPERATOR) {
        let deployment = optional(facts.object::<Deployment>(ns, OPERATOR))?.flatten();
        let revision = deployment.and_then(|it| it.metadata.annotations.get("deployment.kubernetes.io/revision"));
        let undo = Command::from(Mutation::RollBack(Object::deployment(ns, OPERATOR), None)).when(CONDITION);
        let rollout = deployment.and_then(|it| condition(&it.status.conditions, "Progressing"));
        let has_run = rollout.is_some_and(|it| it.reason == "NewReplicaSetAvailable")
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

/// The same for CSI and its operator.
pub(crate) fn fix(facts: &Facts<'_>, pod: &Pod, container: &str) -> Result<Option<Fix>, Gap> {
    let is_csi = |it: &Workload<'_>| matches!(it.component.home, Home::Csi { .. }) || it.name == MANAGER;
    let Some((workload, image)) =
        Workload::of_pod(pod).filter(is_csi).zip(pod.container(container).map(|it| &it.image))
    else {
        return Ok(None);
    };
    let (mut all, has_run) = both(settings(facts, &workload, Field::Image(container)), may_have_run(facts, image))?;
    let Some(setting) = all.pop().filter(|it| it.value == **image && !has_run) else { return Ok(None) };
    let other = |spec: &PodSpec, _| {
        spec.containers.iter().find(|it| it.name == container && it.image != *image).map(|it| json!(it.image))
    };
    let Some(known) = workload.known_good(facts, other)? else { return Ok(None) };
    let mut fix = Fix::new(facts, &workload, (&setting, &[]), known)?;
    if let Some(Fix { command, .. }) = fix.as_mut().filter(|_| setting.object().name == IMAGE_SET) {
        // The ceph-csi-operator does not watch this ConfigMap.
        let restart = Mutation::Restart(Object::deployment(workload.ns, MANAGER));
        *command = Command::of(command.writes().iter().cloned().chain([restart]));
    }
    Ok(fix)
}

/// Whether a CSI pod has pulled the image, or one could not be read.
fn may_have_run(facts: &Facts<'_>, image: &str) -> Result<bool, Gap> {
    let facts = facts.fresh();
    let Some(rows) = optional(facts.csi_pods())? else { return Ok(true) };
    let pods =
        facts.each(rows.iter().filter(|it| it.name.contains("csi")), |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut containers = pods.seen.iter().flat_map(|(_, pod)| pod.containers());
    let has_started = |it: &ContainerStatus| it.state.running.is_some() || it.terminated().is_some();
    Ok(!pods.blind.is_empty() || containers.any(|(it, status)| it.image == image && status.is_some_and(has_started)))
}
