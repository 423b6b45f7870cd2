//! Custom resources of the ceph-csi-operator (`csi.ceph.io`).

use serde::Deserialize;

use super::kube::Meta;

/// A driver that the ceph-csi-operator is to deploy; its name is the driver's.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Driver {
    pub metadata: Meta,
}

/// The monitors that the drivers query for one Ceph cluster; written by Rook.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CephConnection {
    pub metadata: Meta,
    pub spec: ConnectionSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ConnectionSpec {
    pub monitors: Vec<String>,
    #[serde(rename = "readAffinity")]
    pub read_affinity: ReadAffinity,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ReadAffinity {
    /// Without one it is off.
    pub crush_location_labels: Vec<String>,
}

/// The target of a StorageClass's `clusterID`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ClientProfile {
    pub metadata: Meta,
    pub status: ProfileStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ProfileStatus {
    /// `Ready`, `Pending`, `Failed`; empty on operators before 1.0.
    pub phase: String,
    pub message: String,
}

/// The defaults of all drivers.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct OperatorConfig {
    pub metadata: Meta,
}

/// Maps the IDs of a mirrored cluster to local ones.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ClientProfileMapping {
    pub metadata: Meta,
}
