//! Claims, volumes and attachments.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::fields::{age, is_deleted, is_set, list, name, or, text};
use crate::objects::kube::class_of;

pub(super) fn claim(claim: &Value, now: Timestamp) -> Vec<Value> {
    let volume = text(claim, "/spec/volumeName");
    let is_bound = !volume.is_empty();
    vec![
        json!(name(claim)),
        json!(phase(claim)),
        json!(volume),
        json!(if is_bound { text(claim, "/status/capacity/storage") } else { "" }),
        json!(if is_bound { access_modes(claim, "/status/accessModes") } else { String::new() }),
        json!(storage_class(claim)),
        json!(or(text(claim, "/spec/volumeAttributesClassName"), "<unset>")),
        json!(age(claim, now)),
        json!(or(text(claim, "/spec/volumeMode"), "<unset>")),
    ]
}

pub(super) fn volume(volume: &Value, now: Timestamp) -> Vec<Value> {
    let of = |field: &str| text(volume, &format!("/spec/claimRef/{field}"));
    let is_claimed = is_set(volume, "/spec/claimRef");
    vec![
        json!(name(volume)),
        json!(text(volume, "/spec/capacity/storage")),
        json!(access_modes(volume, "/spec/accessModes")),
        json!(text(volume, "/spec/persistentVolumeReclaimPolicy")),
        json!(phase(volume)),
        json!(if is_claimed { format!("{}/{}", of("namespace"), of("name")) } else { String::new() }),
        json!(storage_class(volume)),
        json!(or(text(volume, "/spec/volumeAttributesClassName"), "<unset>")),
        json!(text(volume, "/status/reason")),
        json!(age(volume, now)),
        json!(or(text(volume, "/spec/volumeMode"), "<unset>")),
    ]
}

pub(super) fn attachment(attachment: &Value, now: Timestamp) -> Vec<Value> {
    vec![
        json!(name(attachment)),
        json!(text(attachment, "/spec/attacher")),
        json!(text(attachment, "/spec/source/persistentVolumeName")),
        json!(text(attachment, "/spec/nodeName")),
        json!(attachment.pointer("/status/attached") == Some(&Value::Bool(true))),
        json!(age(attachment, now)),
    ]
}

pub(super) fn phase(object: &Value) -> &str {
    if is_deleted(object) { "Terminating" } else { text(object, "/status/phase") }
}

pub(crate) fn storage_class(object: &Value) -> &str {
    let old = text(object, "/metadata/annotations/volume.beta.kubernetes.io~1storage-class");
    class_of(old, text(object, "/spec/storageClassName"))
}

pub(super) fn access_modes(object: &Value, path: &str) -> String {
    let words =
        [("ReadWriteOnce", "RWO"), ("ReadOnlyMany", "ROX"), ("ReadWriteMany", "RWX"), ("ReadWriteOncePod", "RWOP")];
    let modes = list(object, path);
    let there = words.iter().filter(|(mode, _)| modes.iter().any(|there| there == mode));
    there.map(|(_, word)| *word).collect::<Vec<_>>().join(",")
}
