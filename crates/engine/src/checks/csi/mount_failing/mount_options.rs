//! A new volume with the mount option `ro`: it needs one mount that writes, for its file system and its mode.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::edit;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap};
use crate::objects::kube::PersistentVolume;
use crate::say;

const READ_ONLY: [&str; 2] = ["read-only file system", "write-protected"];

/// Names the option, if that is why the volume cannot be mounted.
pub(crate) fn explain(facts: &Facts<'_>, rows: &[&VolumeRow], error: &str, finding: Finding) -> Result<Finding, Gap> {
    let error = error.to_lowercase();
    let Some(row) = rows.first().filter(|_| READ_ONLY.iter().any(|it| error.contains(it))) else { return Ok(finding) };
    let volume = facts.object::<PersistentVolume>("", &row.name)?;
    let Some(volume) = volume.filter(|it| it.spec.mount_options.iter().any(|it| it == "ro")) else {
        return Ok(finding);
    };
    let why = say!("its mountOptions include {}, but the first mount writes to the volume", "ro");
    let summary = say!("volume {} ({}) cannot be mounted: {}", row.name, row.claim, why);
    let remedy = Remedy::proved(say!(
        "Remove the option from mountOptions of the PV, and of StorageClass {} for new volumes; the kubelet retries automatically. If a pod must only read, set readOnly: true in its volumeMounts",
        row.storage_class
    ))
    .step(edit("pv", "", &row.name));
    let object = ObjectRef::of::<PersistentVolume>(&volume.metadata);
    let options = Evidence::field(&object, "spec.mountOptions", volume.spec.mount_options.join(", "));
    Ok(finding.explained(summary, remedy).evidence([options]).lacks(Some(&[])))
}
