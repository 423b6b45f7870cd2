//! Changes of StorageClasses. They are recreated and not edited, but an older PV still has the former parameters.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::objects::{OLDEST, OPENED};
use super::{Change, FIELDS, Field, Reads, Subject, UNSET, VALUE_LENGTH};
use crate::check::ObjectRef;
use crate::checks::csi::{ceph_classes, recreate_class};
use crate::clean::clean;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::kube::StorageClass;
use crate::time::older;

/// PVs that are opened for one class.
const SAMPLE: usize = 4;
const OF_SIDECAR: &str = "csi.storage.k8s.io/";
/// Ceph-CSI adds these attributes to a PV, or leaves these parameters out.
const OF_DRIVER: &[&str] = &[
    "imageName",
    "journalPool",
    "radosNamespace",
    "storage.kubernetes.io/csiProvisionerIdentity",
    "subvolumeName",
    "subvolumePath",
    "topologyConstrainedPools",
];
/// The sidecar's parameters, and where a PV keeps them.
const SECRETS: &[(&str, &str)] = &[
    ("provisioner-secret-", "/metadata/annotations/volume.kubernetes.io~1provisioner-deletion-secret-"),
    ("node-stage-secret-", "/spec/csi/nodeStageSecretRef/"),
    ("controller-expand-secret-", "/spec/csi/controllerExpandSecretRef/"),
    ("controller-publish-secret-", "/spec/csi/controllerPublishSecretRef/"),
];

pub(super) fn changes(facts: &Facts<'_>, reads: &mut Reads) -> Vec<Change> {
    let classes = reads.take(ceph_classes(facts)).unwrap_or_default().into_values();
    let recent = classes.filter(|it| !older(facts, it.metadata.creation_timestamp, OLDEST)).take(OPENED);
    recent.filter_map(|class| reads.take(change(facts, class)).flatten()).collect()
}

fn change(facts: &Facts<'_>, class: &StorageClass) -> Result<Option<Change>, Gap> {
    let (name, Some(at)) = (&class.metadata.name, class.metadata.creation_timestamp) else { return Ok(None) };
    let rows = facts.volumes()?.iter().filter(|it| it.storage_class == *name).take(SAMPLE);
    let volumes = facts.each(rows, |facts, row| facts.whole(kinds::PERSISTENT_VOLUME, "", &row.name))?;
    let created = |pv: &Value| pv["metadata"]["creationTimestamp"].as_str()?.parse::<jiff::Timestamp>().ok();
    let provisioned = volumes.seen.into_iter().filter_map(|(_, pv)| pv);
    let provisioned =
        provisioned.filter(|pv| pv["metadata"]["annotations"]["pv.kubernetes.io/provisioned-by"].is_string());
    let Some(pv) = provisioned.filter(|pv| created(pv).is_some_and(|it| it < at)).max_by_key(|pv| created(pv)) else {
        return Ok(None);
    };
    let former = former(class, pv);
    let fields = former.iter().map(|(key, old)| {
        let new = class.parameters.get(key).map_or(UNSET, String::as_str);
        Field::new(&format!("parameters.{key}"), Some(old.unwrap_or(UNSET)), new)
    });
    let fields: Vec<Field> = fields.collect();
    let is_shown = fields.iter().zip(former.values()).all(|(it, old)| it.old.as_deref() == Some(old.unwrap_or(UNSET)));
    Ok((1..=FIELDS).contains(&fields.len()).then(|| Change {
        at,
        by: clean(class.metadata.written_by(&["f:parameters"]).map_or("?", |it| it.manager.as_str()), VALUE_LENGTH),
        is_by_controller: false,
        is_drastic: false,
        subject: Subject::Object(ObjectRef::of::<StorageClass>(&class.metadata)),
        fields,
        undo: Vec::from_iter(is_shown.then(|| recreate_class(name, &json!({"parameters": former})))),
    }))
}

/// The parameters that had another value when this PV was provisioned; `None` for one that was not set.
fn former<'v>(class: &StorageClass, pv: &'v Value) -> BTreeMap<String, Option<&'v str>> {
    let attributes = &pv["spec"]["csi"]["volumeAttributes"];
    let keys = class.parameters.keys().chain(attributes.as_object().into_iter().flat_map(|it| it.keys()));
    // With topology constraints the driver chooses the pool.
    let is_chosen =
        |key: &str| key.to_lowercase().ends_with("pool") && class.parameters.contains_key("topologyConstrainedPools");
    let keys = keys.filter(|key| !key.starts_with(OF_SIDECAR) && !OF_DRIVER.contains(&key.as_str()) && !is_chosen(key));
    let mut former: BTreeMap<_, _> = keys.map(|key| (key.clone(), attributes[key].as_str())).collect();
    for ((key, pointer), part) in SECRETS.iter().flat_map(|it| [(it, "name"), (it, "namespace")]) {
        // Older sidecars record fewer Secrets.
        if let Some(old) = pv.pointer(&format!("{pointer}{part}")).and_then(Value::as_str).filter(|it| !it.is_empty()) {
            former.insert(format!("{OF_SIDECAR}{key}{part}"), Some(old));
        }
    }
    former.retain(|key, old| {
        let new = class.parameters.get(key).map(String::as_str);
        new != *old && !new.is_some_and(|it| it.contains("${"))
    });
    former
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pv_has_the_former_parameters_but_not_those_of_the_driver_or_a_template() {
        let class = json!({"parameters": {"pool": "a", "fsName": "b", "csi.storage.k8s.io/fstype": "xfs",
            "csi.storage.k8s.io/node-stage-secret-name": "typo", "csi.storage.k8s.io/node-stage-secret-namespace": "${pvc.namespace}"}});
        let pv = json!({"spec": {"csi": {"nodeStageSecretRef": {"name": "node", "namespace": "apps"},
            "volumeAttributes": {"pool": "a", "mounter": "fuse", "subvolumeName": "csi-vol-1"}}}});
        assert_eq!(
            json!(former(&serde_json::from_value(class).unwrap(), &pv)),
            json!({"csi.storage.k8s.io/node-stage-secret-name": "node", "fsName": null, "mounter": "fuse"})
        );
    }
}
