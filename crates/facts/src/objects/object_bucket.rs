//! Custom resources of the bucket provisioner (`objectbucket.io`).

use serde::Deserialize;

use super::kube::Meta;
use super::rook::Phase;

/// Requests a bucket, as a PVC requests a volume.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct BucketClaim {
    pub metadata: Meta,
    pub spec: BucketClaimSpec,
    /// `Pending`, `Bound`, `Released` or `Failed`; empty until someone works on it.
    pub status: Phase,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct BucketClaimSpec {
    pub storage_class_name: String,
    pub bucket_name: String,
    /// `obc-<namespace>-<name>`
    pub object_bucket_name: String,
    /// Quotas and policies.
    pub additional_config: std::collections::BTreeMap<String, serde_json::Value>,
}

/// Bound to an OBC, as a PV is to a PVC.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ObjectBucket {
    pub metadata: Meta,
    pub spec: ObjectBucketSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct ObjectBucketSpec {
    pub endpoint: BucketEndpoint,
    /// Has `objectStoreName` and `objectStoreNamespace`, unless an old Rook created it.
    pub additional_state: std::collections::BTreeMap<String, String>,
}

/// The operator writes the same values to the ConfigMap of the OBC.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct BucketEndpoint {
    pub bucket_host: String,
    pub bucket_port: u16,
}

impl std::fmt::Display for BucketEndpoint {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}", self.bucket_host, self.bucket_port)
    }
}
