//! What a PV records of the StorageClass that provisioned it.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;
use crate::redact::REDACTED;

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

/// A deleted StorageClass of a Ceph driver, as far as a PV that it provisioned records it.
pub(crate) fn deleted_class(name: &str, pv: &Value) -> Option<Value> {
    let spec = &pv["spec"];
    let driver = spec["csi"]["driver"].as_str().filter(|it| family(it).is_some())?;
    let mut parameters = former(&StorageClass::default(), pv);
    // Without its Secret the class could not provision.
    parameters.get(&format!("{OF_SIDECAR}provisioner-secret-name"))?;
    parameters.extend(spec["csi"]["fsType"].as_str().map(|it| (format!("{OF_SIDECAR}fstype"), Some(it))));
    let mut class = json!({
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": name},
        "provisioner": driver,
        "parameters": parameters,
        "reclaimPolicy": spec["persistentVolumeReclaimPolicy"],
        "allowVolumeExpansion": spec["csi"]["controllerExpandSecretRef"].is_object(),
    });
    if spec["mountOptions"].is_array() {
        class["mountOptions"] = spec["mountOptions"].clone();
    }
    Some(class).filter(|it| !it.to_string().contains(REDACTED))
}

/// The parameters that had another value when this PV was provisioned; `None` for one that was not set.
pub(crate) fn former<'v>(class: &StorageClass, pv: &'v Value) -> BTreeMap<String, Option<&'v str>> {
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
    fn a_deleted_class_is_rebuilt_only_from_a_ceph_pv_that_names_its_secret() {
        let mut pv = json!({
            "metadata": {"annotations": {"volume.kubernetes.io/provisioner-deletion-secret-name": "provisioner"}},
            "spec": {"persistentVolumeReclaimPolicy": "Retain", "csi": {"driver": "storage.cephfs.csi.ceph.com",
                "volumeAttributes": {"fsName": "shared", "subvolumeName": "csi-vol-1"}}},
        });
        let class = deleted_class("files", &pv).unwrap();
        let parameters = json!({"fsName": "shared", "csi.storage.k8s.io/provisioner-secret-name": "provisioner"});
        assert_eq!((&class["parameters"], &class["reclaimPolicy"]), (&parameters, &json!("Retain")));
        assert_eq!(deleted_class("files", &json!({"spec": pv["spec"]})), None);
        pv["spec"]["csi"]["driver"] = "ebs.csi.aws.com".into();
        assert_eq!(deleted_class("files", &pv), None);
    }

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
