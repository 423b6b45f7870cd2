//! Kubernetes' own kinds.

mod access;
mod event;
mod extension;
mod node;
mod pod;
mod policy;
mod storage;
mod workload;

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

pub use access::{ClusterRole, ClusterRoleBinding, Role, RoleBinding, RoleRef, RoleRule, Subject};
pub use event::{Event, EventSource, Involved, Series};
pub use extension::{
    Definition, DefinitionNames, DefinitionSpec, MutatingWebhooks, ValidatingWebhooks, Webhook, WebhookClient,
    WebhookService,
};
pub use node::{Address, Node, NodeInfo, NodeSpec, NodeStatus, Taint};
pub use pod::{
    ClaimSource, Container, ContainerStatus, EnvVar, HostPath, NameRef, OOM_KILLED, Pod, PodSpec, PodStatus, Port,
    Resources, Running, SecretSource, State, Terminated, Toleration, Volume, VolumeMount, Waiting,
};
pub use pod::{lies_in, paths};
pub use policy::{
    DisruptionBudget, DisruptionBudgetSpec, DisruptionBudgetStatus, IpBlock, NetworkPolicy, NetworkPolicySpec,
    PolicyPeer, PolicyPort, PolicyRule,
};
pub(crate) use storage::class_of;
pub use storage::{
    Claim, ClaimSpec, ClaimStatus, CsiDriver, CsiDriverSpec, CsiNode, CsiNodeSpec, CsiSource, PersistentVolume,
    PersistentVolumeSpec, StorageClass, VolumeAttachment, VolumeAttachmentSpec, VolumeAttachmentStatus,
};
pub use workload::{
    ControllerRevision, DaemonSet, DaemonSetSpec, DaemonSetStatus, Deployment, DeploymentSpec, DeploymentStatus, Job,
    JobSpec, JobStatus, LabelSelector, ReplicaSet, ReplicaSetSpec, ReplicaSetStatus, Requirement, RollingUpdate,
    Strategy, Template, UpdateStrategy,
};

/// The annotation in which `kubectl apply` keeps the object as it was applied.
pub const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// `metadata` of every object.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Meta {
    pub name: String,
    pub namespace: String,
    pub uid: String,
    pub generation: i64,
    pub creation_timestamp: Option<Timestamp>,
    pub deletion_timestamp: Option<Timestamp>,
    pub labels: BTreeMap<String, String>,
    pub annotations: BTreeMap<String, String>,
    pub owner_references: Vec<Owner>,
    pub managed_fields: Vec<ManagedFields>,
    pub finalizers: Vec<String>,
}

impl Meta {
    /// The controller that created the object, as kind and name.
    pub fn controller(&self) -> Option<&Owner> {
        self.owner_references.iter().find(|owner| owner.controller)
    }

    /// The last writer of the field at this path (`f:spec`, `f:replicas`), and the time.
    pub fn written_by(&self, path: &[&str]) -> Option<&ManagedFields> {
        let writers = self
            .managed_fields
            .iter()
            .filter(|entry| path.iter().try_fold(&entry.fields_v1, |fields, key| fields.get(key)).is_some());
        writers.max_by_key(|entry| entry.time)
    }
}

/// An entry of `metadata.ownerReferences`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Owner {
    pub kind: String,
    pub name: String,
    pub uid: String,
    pub controller: bool,
}

/// An entry of `metadata.managedFields`: who wrote what, and when.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ManagedFields {
    pub manager: String,
    pub operation: String,
    pub time: Option<Timestamp>,
    pub fields_v1: Value,
}

/// A condition of any kind; CRs call the heartbeat by the same name as nodes.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Condition {
    #[serde(rename = "type")]
    pub kind: String,
    pub status: String,
    pub reason: String,
    pub message: String,
    pub last_heartbeat_time: Option<Timestamp>,
    pub last_transition_time: Option<Timestamp>,
}

/// Finds a condition by its type.
pub fn condition<'c>(conditions: &'c [Condition], kind: &str) -> Option<&'c Condition> {
    conditions.iter().find(|condition| condition.kind == kind)
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Namespace {
    pub metadata: Meta,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ConfigMap {
    pub metadata: Meta,
    pub data: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ServiceAccount {
    pub metadata: Meta,
}

/// Read only to be patched.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ResourceQuota {
    pub metadata: Meta,
}

/// Only its being there counts; conditions of knowledge look at the whole.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct EndpointSlice {
    pub metadata: Meta,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Service {
    pub metadata: Meta,
    pub spec: ServiceSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ServiceSpec {
    #[serde(rename = "clusterIPs")]
    pub cluster_ips: Vec<String>,
    pub selector: BTreeMap<String, String>,
    #[serde(rename = "clusterIP")]
    pub cluster_ip: String,
    pub ports: Vec<ServicePort>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ServicePort {
    pub port: u16,
    /// The port of the pod, by number or name.
    #[serde(rename = "targetPort")]
    pub target_port: serde_json::Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Lease {
    pub metadata: Meta,
    pub spec: LeaseSpec,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct LeaseSpec {
    pub holder_identity: String,
    pub acquire_time: Option<Timestamp>,
    pub renew_time: Option<Timestamp>,
    pub lease_duration_seconds: u32,
}
