//! OSDs whose encrypted disk is no longer opened because their device set is no longer marked as encrypted.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::osd::deployment;
use crate::cure::commands::edit_cluster;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{Pod, ReplicaSet};
use crate::say;

/// The container in which Rook opens an encrypted PVC.
pub(crate) const OPENS: &str = "encryption-open";
const DEVICE_SET: &str = "ceph.rook.io/DeviceSet";

/// Explains an OSD on a PVC that finds no data, where the last Deployment opened an encrypted disk and this one does not.
pub(crate) fn explain(facts: &Facts<'_>, id: i64, pod: &Pod, finding: Finding) -> Result<Finding, Gap> {
    let (Some(set), Ok(Some(before))) =
        (pod.metadata.labels.get(DEVICE_SET), last_encrypted(facts, id, pod).settled()?)
    else {
        return Ok(finding);
    };
    let ns = &pod.metadata.namespace;
    let summary = say!(
        "osd.{} does not start: its disk is encrypted, and nothing unlocks it, as device set {} no longer has encrypted: true",
        id,
        set
    );
    let remedy = Remedy::proved(say!(
        "set encrypted: true again for {} in spec.storage.storageClassDeviceSets in the CephCluster (or in its Helm values): the operator then rewrites the OSD's Deployment, and it starts with all its data. Never disable encryption for existing OSDs",
        set
    ))
    .step(edit_cluster(facts.cluster()?));
    let seen = Evidence::field(&ObjectRef::of::<ReplicaSet>(&before.metadata), "spec.template", format!("had {OPENS}"));
    let gone = Evidence::field(&deployment(ns, id), "spec.template", format!("has no {OPENS}"));
    Ok(finding.explained(summary, remedy).evidence([seen, gone]))
}

/// The newest ReplicaSet that opened the disk, if this pod of a device set does not.
pub(crate) fn last_encrypted<'s>(facts: &Facts<'s>, id: i64, pod: &Pod) -> Result<Option<&'s ReplicaSet>, Gap> {
    if !pod.metadata.labels.contains_key(DEVICE_SET) || pod.spec.init_containers.iter().any(|it| it.name == OPENS) {
        return Ok(None);
    }
    let sets = Select::label(format!("app=rook-ceph-osd,ceph-osd-id={id}"));
    let opened = facts.list::<ReplicaSet>(Some(&pod.metadata.namespace), sets)?.iter().filter(|set| {
        let containers = set.spec.template["spec"]["initContainers"].as_array();
        containers.into_iter().flatten().any(|container| container["name"] == OPENS)
    });
    Ok(opened.max_by_key(|set| set.metadata.creation_timestamp))
}
