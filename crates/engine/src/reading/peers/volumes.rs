//! How a volume that fails, or its StorageClass, differs from one of the same driver that works.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Evidence, ObjectRef};
use crate::clean::clean;
use crate::facts::{Facts, Gap, both};
use crate::knowledge::Words;
use crate::objects::kube::{PersistentVolume, StorageClass};

const SHOWN: usize = 5;
const VALUE_LENGTH: usize = 80;
/// The attributes that each volume has its own value of.
const IDENTITY: [&str; 5] =
    ["imageName", "subvolumeName", "subvolumePath", "storage.kubernetes.io/", "csi.storage.k8s.io/pv"];

/// `names` has the finding's `pv`, or else its `storageclass`.
pub(super) fn compare(facts: &Facts<'_>, names: &Words) -> Result<Option<Evidence>, Gap> {
    match (names.get("pv"), names.get("storageclass")) {
        (Some(pv), _) => of_volume(facts, pv),
        (None, Some(class)) => of_class(facts, class),
        (None, None) => Ok(None),
    }
}

/// A peer works if it is attached, and no Event complains of it.
fn of_volume(facts: &Facts<'_>, name: &str) -> Result<Option<Evidence>, Gap> {
    let (own, (attachments, events)) =
        both(facts.object::<PersistentVolume>("", name), both(facts.attachments(), facts.mount_events()))?;
    let Some(own) = own else { return Ok(None) };
    let mut peers =
        attachments.iter().filter(|it| it.attached && it.attacher == own.spec.csi.driver && it.volume != name);
    let Some(peer) = peers.find(|peer| events.iter().all(|it| !it.message.contains(&peer.volume))) else {
        return Ok(None);
    };
    let settings = |PersistentVolume { spec, .. }: &PersistentVolume| {
        let mut all = spec.csi.volume_attributes.clone();
        all.retain(|key, _| !IDENTITY.iter().any(|it| key.starts_with(it)));
        let fields = [("mountOptions", spec.mount_options.join(",")), ("fsType", spec.csi.fs_type.clone())];
        all.extend(fields.map(|(key, value)| (key.to_owned(), value)));
        all
    };
    let object = ObjectRef::of::<PersistentVolume>(&own.metadata);
    let other = facts.object::<PersistentVolume>("", &peer.volume)?;
    Ok(other.and_then(|it| differences(&object, &peer.volume, &settings(own), &settings(it))))
}

/// A peer works if it has a Bound volume. A class that has one itself is not what fails.
fn of_class(facts: &Facts<'_>, name: &str) -> Result<Option<Evidence>, Gap> {
    let (classes, volumes) = both(facts.storage_classes(), facts.volumes())?;
    let works =
        |class: &StorageClass| volumes.iter().any(|it| it.storage_class == class.metadata.name && it.status == "Bound");
    let Some(own) = classes.iter().find(|it| it.metadata.name == name && !works(it)) else { return Ok(None) };
    let peer = classes.iter().find(|it| it.provisioner == own.provisioner && works(it));
    let object = ObjectRef::of::<StorageClass>(&own.metadata);
    Ok(peer.and_then(|it| differences(&object, &it.metadata.name, &own.parameters, &it.parameters)))
}

fn differences(
    object: &ObjectRef,
    name: &str,
    own: &BTreeMap<String, String>,
    peer: &BTreeMap<String, String>,
) -> Option<Evidence> {
    let keys: BTreeSet<&String> = own.keys().chain(peer.keys()).collect();
    let found = keys.into_iter().filter_map(|key| {
        let [own, peer] =
            [own, peer].map(|it| it.get(key).filter(|it| !it.is_empty()).map_or("(unset)", String::as_str));
        (own != peer).then(|| format!("{key}: {} (peer: {})", clean(own, VALUE_LENGTH), clean(peer, VALUE_LENGTH)))
    });
    let found = Vec::from_iter(found.take(SHOWN));
    (!found.is_empty()).then(|| Evidence::field(object, format!("compared with {name}"), found.join("; ")))
}
