//! Volumes, their provisioning and attachment.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use super::{Condition, Meta, NameRef, Resources};
use crate::objects::address::is_masked_name;

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CsiDriver {
    pub metadata: Meta,
    pub spec: CsiDriverSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct CsiDriverSpec {
    /// Absent means that it is.
    pub attach_required: Option<bool>,
    /// When the kubelet gives the files of a volume to the pod's `fsGroup`.
    pub fs_group_policy: String,
}

/// The kubelet's view of the drivers on its node.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CsiNode {
    pub metadata: Meta,
    pub spec: CsiNodeSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CsiNodeSpec {
    pub drivers: Vec<NameRef>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct StorageClass {
    pub metadata: Meta,
    pub provisioner: String,
    pub parameters: BTreeMap<String, String>,
    pub volume_binding_mode: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(from = "RawClaim")]
pub struct Claim {
    pub metadata: Meta,
    pub spec: ClaimSpec,
    pub status: ClaimStatus,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct RawClaim {
    metadata: Meta,
    spec: ClaimSpec,
    status: ClaimStatus,
}

impl From<RawClaim> for Claim {
    fn from(RawClaim { metadata, mut spec, status }: RawClaim) -> Self {
        let annotation = metadata.annotations.get("volume.beta.kubernetes.io/storage-class");
        spec.storage_class_name = class_of(annotation.map_or("", String::as_str), &spec.storage_class_name).to_owned();
        Self { metadata, spec, status }
    }
}

/// The StorageClass of a PVC or PV. For Kubernetes, the deprecated annotation takes precedence over `storageClassName`.
pub(crate) fn class_of<'a>(annotation: &'a str, field: &'a str) -> &'a str {
    if annotation.is_empty() || (is_masked_name(annotation) && !field.is_empty()) { field } else { annotation }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ClaimSpec {
    pub storage_class_name: String,
    /// The PersistentVolume; empty until it is bound.
    pub volume_name: String,
    pub access_modes: Vec<String>,
    pub resources: Resources,
    /// Source of its initial data: another PVC or a snapshot.
    pub data_source: DataSource,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct DataSource {
    pub kind: String,
    pub name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ClaimStatus {
    pub phase: String,
    /// Current capacity, including `storage`.
    pub capacity: BTreeMap<String, Value>,
    pub conditions: Vec<Condition>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct PersistentVolume {
    pub metadata: Meta,
    pub spec: PersistentVolumeSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct PersistentVolumeSpec {
    pub csi: CsiSource,
    /// The PVC that has it.
    pub claim_ref: NameRef,
    pub storage_class_name: String,
    pub mount_options: Vec<String>,
    /// `Filesystem` or `Block`.
    pub volume_mode: String,
    pub local: LocalSource,
    /// `required.nodeSelectorTerms`; of a local volume the host that has it.
    pub node_affinity: Value,
}

/// A disk or a directory of a host.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct LocalSource {
    pub path: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct CsiSource {
    pub driver: String,
    /// The driver's ID for it; for a static volume, the image name.
    pub volume_handle: String,
    pub fs_type: String,
    pub node_stage_secret_ref: NameRef,
    /// Attributes that the provisioner passes to the node plugin, including the StorageClass parameters.
    pub volume_attributes: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct VolumeAttachment {
    pub metadata: Meta,
    pub spec: VolumeAttachmentSpec,
    pub status: VolumeAttachmentStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct VolumeAttachmentSpec {
    pub attacher: String,
    pub node_name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct VolumeAttachmentStatus {
    pub attached: bool,
}
