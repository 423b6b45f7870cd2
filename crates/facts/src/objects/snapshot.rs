//! Snapshots of volumes (`snapshot.storage.k8s.io`), served only where their CRDs are installed.

use serde::Deserialize;

use super::kube::Meta;

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct VolumeSnapshot {
    pub metadata: Meta,
    pub spec: SnapshotSpec,
    /// None until the snapshot controller has seen it.
    pub status: Option<SnapshotStatus>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct SnapshotSpec {
    pub source: SnapshotSource,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SnapshotSource {
    /// Empty if it is created from something that already exists.
    pub persistent_volume_claim_name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SnapshotStatus {
    pub bound_volume_snapshot_content_name: String,
    pub ready_to_use: bool,
    pub error: SnapshotError,
}

/// Why the last try failed.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct SnapshotError {
    pub message: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct SnapshotClass {
    pub metadata: Meta,
    pub driver: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct SnapshotContent {
    pub metadata: Meta,
    pub spec: ContentSpec,
    pub status: ContentStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ContentSpec {
    pub driver: String,
    pub volume_snapshot_ref: Meta,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ContentStatus {
    pub ready_to_use: bool,
    pub snapshot_handle: String,
    pub volume_group_snapshot_handle: String,
}

impl VolumeSnapshot {
    pub fn error(&self) -> &str {
        self.status.as_ref().map_or("", |status| status.error.message.as_str())
    }

    pub fn is_ready(&self) -> bool {
        self.status.as_ref().is_some_and(|status| status.ready_to_use)
    }
}
