//! Options that a volume is mounted with, and that keep it from being mounted.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::edit;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap};
use crate::objects::kube::PersistentVolume;
use crate::say;
use crate::shell::Command;

/// A new volume needs one mount that writes, for its file system and its mode.
const READ_ONLY: &[&str] = &["read-only file system", "write-protected"];
/// Errors from mount for an unknown option.
const UNKNOWN: &[&str] = &["bad option", "unrecognized mount option", "unknown parameter", "bad usage"];

/// Names the option, if that is why the volume cannot be mounted.
pub(crate) fn explain(facts: &Facts<'_>, rows: &[&VolumeRow], said: &str, finding: Finding) -> Result<Finding, Gap> {
    let said = said.to_lowercase();
    let says = |words: &[&str]| words.iter().any(|words| said.contains(words));
    // Of a damaged file system mount says `wrong fs type, bad option, bad superblock`.
    let (is_refused, is_unknown) = (says(READ_ONLY), says(UNKNOWN) && !says(&["bad superblock"]));
    let Some(row) = rows.first().filter(|_| is_refused || is_unknown) else { return Ok(finding) };
    let Some(volume) = facts.object::<PersistentVolume>("", &row.name)? else { return Ok(finding) };
    let options = &volume.spec.mount_options;
    let Some(option) = options.iter().find(|option| is_unknown || *option == "ro") else { return Ok(finding) };
    let (name, class) = (&volume.metadata.name, &row.storage_class);
    let why = if is_unknown {
        say!("mount does not recognize one of its mountOptions: {}", options.join(", "))
    } else {
        say!("its mountOptions include {}, but the first mount writes to the volume", option)
    };
    let summary = say!("volume {} ({}) cannot be mounted: {}", name, row.claim, why);
    let remedy = Remedy::proved(say!(
        "Remove the option from spec.mountOptions in the PersistentVolume; the kubelet retries automatically. Recreate StorageClass {} without it, as its fields are immutable: no volume is affected. If a pod must only read, set readOnly: true in its volumeMounts",
        class
    ))
    .step(edit("pv", "", name))
    .step(Command::reads(format!("kubectl get storageclass {class} -o yaml > {class}.yaml")));
    let object = ObjectRef::of::<PersistentVolume>(&volume.metadata);
    let told = Evidence::field(&object, "spec.mountOptions", options.join(", "));
    Ok(Finding { summary, remedy, ..finding }.evidence([told]).lacks(Some(&[])))
}
