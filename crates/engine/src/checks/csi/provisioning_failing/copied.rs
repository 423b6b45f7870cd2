//! PVCs to be cloned from another volume, which is in a location that cannot be cloned from.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap};
use crate::objects::kube::{Claim, PersistentVolume, StorageClass};
use crate::objects::snapshot::VolumeSnapshot;
use crate::say;
use crate::shell::{Command, quoted};

/// The PVC that a new one is cloned from, directly or via a snapshot.
fn source<'s>(facts: &Facts<'s>, pvc: &Claim) -> Result<Option<&'s Claim>, Gap> {
    let (ns, from) = (&pvc.metadata.namespace, &pvc.spec.data_source);
    match from.kind.as_str() {
        "PersistentVolumeClaim" => facts.object::<Claim>(ns, &from.name),
        "VolumeSnapshot" => match facts.object::<VolumeSnapshot>(ns, &from.name)? {
            Some(snapshot) => facts.object::<Claim>(ns, &snapshot.spec.source.persistent_volume_claim_name),
            None => Ok(None),
        },
        _ => Ok(None),
    }
}

/// The error of the snapshot is that of the PVC, and comes first, so that it is the one that is read on from.
fn of_failed(snapshot: &VolumeSnapshot, mut finding: Finding) -> Finding {
    let object = ObjectRef::of::<VolumeSnapshot>(&snapshot.metadata);
    finding.summary =
        finding.summary.extended(|it| say!("{}: its VolumeSnapshot {} is not ready", it, &snapshot.metadata.name));
    finding.evidence = vec![Evidence::field(&object, "status.error.message", snapshot.error())];
    finding
}

/// Quotes why the PVC's source snapshot is not ready, or names both filesystems if it requests a clone across them.
pub(crate) fn explain(facts: &Facts<'_>, pvc: &Claim, class: &StorageClass, finding: Finding) -> Result<Finding, Gap> {
    let (ns, name) = (&pvc.metadata.namespace, &pvc.metadata.name);
    let from = &pvc.spec.data_source;
    if from.kind == "VolumeSnapshot"
        && let Some(snapshot) = facts.object::<VolumeSnapshot>(ns, &from.name)?.filter(|it| !it.error().is_empty())
    {
        return Ok(of_failed(snapshot, finding));
    }
    let Some(wanted) = class.parameters.get("fsName") else { return Ok(finding) };
    let Some(source) = source(facts, pvc)? else { return Ok(finding) };
    let volume = facts.object::<PersistentVolume>("", &source.spec.volume_name)?;
    let has = volume.and_then(|volume| volume.spec.csi.volume_attributes.get("fsName"));
    let Some(has) = has.filter(|has| *has != wanted) else { return Ok(finding) };
    let object = ObjectRef::of::<Claim>(&pvc.metadata);
    let other = &source.spec.storage_class_name;
    let summary = say!(
        "{} cannot be cloned from {}: the source is on filesystem {}, but StorageClass {} creates volumes on a different one, {}",
        object,
        source.metadata.name,
        has,
        class.metadata.name,
        wanted
    );
    let remedy = Remedy::proved(say!(
        "Ceph clones volumes only within a filesystem. Recreate the PVC with the StorageClass of its source, {}; or create an empty volume and copy the files with a pod that mounts both (rsync)",
        other
    ))
    .step(Command::destroys(format!(
        "kubectl -n {ns} patch pvc {name} --type merge -p {} --dry-run=client -o yaml | kubectl replace --force -f -",
        quoted(&json!({"metadata": {"annotations": null}, "spec": {"storageClassName": other}}).to_string())
    )).when("if the PVC is still Pending, and so has no data"));
    let told = Evidence::field(&object, "spec.dataSource", format!("{} {}", from.kind, from.name));
    Ok(finding.explained(summary, remedy).evidence([told]).lacks(Some(&[])))
}
