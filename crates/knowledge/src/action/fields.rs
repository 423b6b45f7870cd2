//! The fields that may be changed. Any other is changed in neither direction, also not by a rollback.

use serde_json::Value;

use self::{Class::*, Reach::*, Use::*};
use super::role::OPERATOR;
use super::{Kind, Kind::Common};
use crate::hazard::destructive::{Destructive, may_destroy};
use crate::hazard::{Hazard, Safeguard, of_field};
use crate::operation::Resource::*;
use crate::operation::allowlist::is_listed_option;

/// The meaning of a change, and its safe direction. Where the class names none, the field's [`Safeguard`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Class {
    /// Nothing that works is interrupted.
    Routine,
    /// Pods are replaced.
    Rollout,
    /// A value that is set there is someone's decision.
    Setting,
    /// A number of replicas or mons. It stays at 2 or more.
    Count,
    /// It decides what can fail together, or who has access. Any change has the hazard of its safeguard.
    Guarded,
    /// It decides on which nodes Rook turns blank disks into OSDs.
    NodeSelection,
    /// Only the image that runs may be restored: any other is an upgrade.
    CephImage,
    /// A mark that stops Rook, or overrides a field. It may only be removed.
    Marker,
}

/// What a change restarts or moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    Nothing,
    Pods,
    NodePlugins,
    CephDaemons,
    Data,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Use {
    Always,
    /// To restore a recorded value, or after a person has picked the value and read the plan.
    Asked,
    /// The same, but a person may only remove it.
    Removed,
    /// Only to restore a recorded value.
    Rollback,
    /// An exception to a later row.
    Never,
}

/// Each pattern lists the keys down to a field, and covers all below it. A key may have one `*`.
pub(super) type Row = (&'static [Kind], Use, Class, Reach, &'static [&'static str]);

const WORKLOAD: &[Kind] = &[Common(Deployment), Common(DaemonSet)];
const APPLICATION: &[Kind] = &[Common(Deployment), Common(DaemonSet), Kind::StatefulSet];
const MARKED: &[Kind] = &[Common(Deployment), Common(CephCluster)];
const CONFIG: &[Kind] = &[Common(ConfigMap)];
const DEFAULTS: &[Kind] = &[Kind::OperatorConfig];
const CLUSTER: &[Kind] = &[Common(CephCluster)];
const POOL: &[Kind] = &[Common(CephBlockPool)];
const FS: &[Kind] = &[Common(CephFilesystem)];
const STORE: &[Kind] = &[Common(CephObjectStore)];
const FS_OR_STORE: &[Kind] = &[Common(CephFilesystem), Common(CephObjectStore)];

/// The first match counts.
#[rustfmt::skip]
pub(super) const TABLE: &[Row] = &[
    (&[Common(Node)], Always, Routine, Nothing, &["spec unschedulable"]),
    (&[Common(Node)], Always, Setting, Pods, &["spec taints", "metadata labels *"]),
    (&[Common(Node)], Removed, Setting, Nothing, &["metadata annotations ovn.kubernetes.io/tunnel_interface"]),
    (&[Common(Namespace)], Always, Guarded, Nothing, &["metadata labels pod-security.kubernetes.io/*"]),
    (&[Common(Namespace)], Asked, Setting, Nothing, &["metadata annotations ovn.kubernetes.io/logical_switch"]),
    (&[Common(ResourceQuota)], Always, Setting, Nothing, &["spec hard *"]),
    (&[Common(StorageClass)], Always, Setting, Nothing, &["parameters *", "provisioner", "allowVolumeExpansion"]),
    (&[Common(StorageClass)], Asked, Setting, Nothing, &["mountOptions"]),
    (&[Kind::PersistentVolume], Asked, Setting, Nothing, &["spec mountOptions"]),
    (&[Kind::PersistentVolume], Always, Setting, Nothing, &["spec persistentVolumeReclaimPolicy"]),
    (&[Kind::PersistentVolumeClaim], Always, Setting, Nothing, &["spec resources requests storage", "spec storageClassName", "spec accessModes", "spec volumeMode"]),
    (&[Kind::PersistentVolumeClaim], Always, Marker, Nothing, &["metadata annotations volume.beta.kubernetes.io/storage-class"]),
    (&[Kind::VolumeSnapshot], Always, Setting, Nothing, &["spec volumeSnapshotClassName"]),
    (&[Kind::CephObjectStoreUser], Always, Setting, Nothing, &["spec store"]),
    (&[Kind::CephObjectStoreUser], Asked, Setting, Nothing, &["spec clusterNamespace"]),
    (&[Kind::VolumeSnapshotContent], Always, Setting, Nothing, &["spec deletionPolicy"]),
    (&[Kind::ObjectBucketClaim], Always, Setting, Nothing, &["spec additionalConfig *axObjects", "spec additionalConfig *axSize", "spec storageClassName"]),
    (&[Kind::NetworkAttachment], Always, Routine, Nothing, &["spec config"]),
    (&[Kind::IpPool], Always, Routine, Nothing, &["spec allocations"]),
    (&[Kind::Subnet], Asked, Setting, Nothing, &["spec cidrBlock", "spec excludeIps", "spec allowSubnets", "spec acls"]),

    (&[Common(Deployment)], Always, Routine, Pods, &["spec replicas"]),
    (&[Common(Deployment)], Always, Setting, Pods, &["spec strategy"]),
    (MARKED, Always, Marker, CephDaemons, &["metadata labels *do-not-reconcile", "metadata labels do_not_reconcile"]),
    (WORKLOAD, Always, Rollout, Pods, &["spec template spec priorityClassName", "spec template spec initContainers * resources", "spec template spec initContainers * image"]),
    (WORKLOAD, Always, Setting, Pods, &["spec template spec nodeSelector", "spec template spec affinity", "spec template spec tolerations"]),
    (WORKLOAD, Always, Rollout, Pods, &["spec template spec containers * image", "spec template spec containers * resources"]),
    (WORKLOAD, Always, Rollout, Pods, &["spec template spec containers * env * value"]),
    (APPLICATION, Always, Rollout, Pods, &["spec template spec securityContext fsGroupChangePolicy"]),
    (&[Common(Deployment)], Asked, Setting, Pods, &["spec template spec dnsPolicy"]),
    (&[Common(DaemonSet)], Always, Routine, Nothing, &["metadata annotations rookdoctor.dev/retries"]),
    (&[Common(Deployment)], Rollback, Setting, Pods, &["spec template spec"]),

    (CONFIG, Never, Setting, NodePlugins, &["data CSI_*_HOST_NETWORK", "data CSI_DRIVER_NAME_PREFIX", "data ROOK_CSI_DISABLE_DRIVER", "data CSI_*_ATTACH_REQUIRED"]),
    (CONFIG, Always, Rollout, Pods, &["data CSI_*_PROVISIONER_RESOURCE", "data CSIADDONS_*PROVISIONER_PORT"]),
    (CONFIG, Always, Rollout, NodePlugins, &["data CSIADDONS_*PORT", "data CSI_*_PORT", "data CSI_*_RESOURCE"]),
    (CONFIG, Always, Setting, Pods, &["data CSI_PROVISIONER_REPLICAS", "data CSI_*PROVISIONER_TOLERATIONS", "data CSI_*PROVISIONER_NODE_AFFINITY"]),
    (CONFIG, Always, Setting, Pods, &["data CSI_ENABLE_*_SNAPSHOTTER", "data CSI_ENABLE_OMAP_GENERATOR", "data CSI_GRPC_TIMEOUT_SECONDS"]),
    (CONFIG, Always, Setting, Pods, &["data ROOK_CSI_PROVISIONER_IMAGE", "data ROOK_CSI_ATTACHER_IMAGE", "data ROOK_CSI_RESIZER_IMAGE", "data ROOK_CSI_SNAPSHOTTER_IMAGE"]),
    (CONFIG, Always, Setting, NodePlugins, &["data ROOK_CSI_ENABLE_*", "data CSI_ENABLE_*", "data ROOK_CSI_KUBELET_DIR_PATH", "data ROOK_CSI_*_IMAGE"]),
    (CONFIG, Always, Setting, NodePlugins, &["data CSI_*_TOLERATIONS", "data CSI_*_NODE_AFFINITY", "data CSI_*LOG_LEVEL"]),
    (CONFIG, Always, Setting, Pods, &["data CSI_PROVISIONER_PRIORITY_CLASSNAME", "data provisioner", "data attacher", "data resizer", "data snapshotter"]),
    (CONFIG, Always, Setting, NodePlugins, &["data CSI_PLUGIN_PRIORITY_CLASSNAME", "data plugin", "data registrar", "data addons"]),
    (CONFIG, Always, Setting, Nothing, &["data *_LOG_LEVEL", "data ROOK_CURRENT_NAMESPACE_ONLY", "data *_TIMEOUT_SECONDS"]),
    (CONFIG, Asked, Setting, Nothing, &["data maxMonId"]),
    (CONFIG, Rollback, Setting, NodePlugins, &["data CSI_*", "data ROOK_CSI_*"]),
    (CONFIG, Rollback, Setting, Nothing, &["data ROOK_OBC_*"]),

    (&[Kind::Driver], Always, Setting, Pods, &["spec snapshotPolicy", "spec controllerPlugin replicas", "spec controllerPlugin resources", "spec controllerPlugin tolerations"]),
    (&[Kind::Driver], Always, Setting, NodePlugins, &["spec deployCsiAddons", "spec nodePlugin kubeletDirPath", "spec nodePlugin resources", "spec nodePlugin tolerations"]),
    (&[Kind::Driver], Always, Setting, Pods, &["spec controllerPlugin affinity", "spec controllerPlugin priorityClassName"]),
    (&[Kind::Driver], Always, Setting, NodePlugins, &["spec nodePlugin affinity", "spec nodePlugin priorityClassName", "spec nodePlugin updateStrategy type"]),
    (&[Kind::Driver], Always, Setting, Pods, &["spec controllerPlugin containerExtraArgs"]),
    (&[Kind::Driver], Always, Setting, NodePlugins, &["spec nodePlugin containerExtraArgs", "spec liveness metricsPort"]),
    (&[Kind::Driver], Removed, Setting, NodePlugins, &["spec nodePlugin topology"]),
    (DEFAULTS, Always, Setting, Pods, &["spec driverSpecDefaults controllerPlugin resources", "spec driverSpecDefaults controllerPlugin tolerations"]),
    (DEFAULTS, Always, Setting, Pods, &["spec driverSpecDefaults controllerPlugin affinity", "spec driverSpecDefaults controllerPlugin priorityClassName"]),
    (DEFAULTS, Always, Setting, NodePlugins, &["spec driverSpecDefaults nodePlugin resources", "spec driverSpecDefaults nodePlugin tolerations"]),
    (DEFAULTS, Always, Setting, NodePlugins, &["spec driverSpecDefaults nodePlugin affinity", "spec driverSpecDefaults nodePlugin priorityClassName"]),
    (DEFAULTS, Always, Setting, NodePlugins, &["spec driverSpecDefaults nodePlugin kubeletDirPath"]),

    (CLUSTER, Always, Marker, Nothing, &["spec cleanupPolicy confirmation"]),
    (CLUSTER, Always, CephImage, CephDaemons, &["spec cephVersion image"]),
    (CLUSTER, Always, Rollout, CephDaemons, &["spec resources *", "spec priorityClassNames *"]),
    (CLUSTER, Always, Setting, CephDaemons, &["spec storage nodes * resources", "spec storage storageClassDeviceSets * resources", "spec storage storageClassDeviceSets * placement"]),
    (CLUSTER, Always, Count, CephDaemons, &["spec mon count", "spec mgr count"]),
    (CLUSTER, Always, Guarded, CephDaemons, &["spec * allowMultiplePerNode", "spec dashboard ssl"]),
    (CLUSTER, Always, Guarded, Nothing, &["spec security keyRotation enabled", "spec healthCheck muteHealthWarning AUTH_*"]),
    (CLUSTER, Rollback, Setting, CephDaemons, &["spec healthCheck *Probe osd disabled"]),
    (CLUSTER, Always, Setting, CephDaemons, &["spec placement", "spec healthCheck startupProbe", "spec healthCheck livenessProbe"]),
    (CLUSTER, Always, Setting, NodePlugins, &["spec logCollector"]),
    (CLUSTER, Always, Setting, Pods, &["spec monitoring", "spec crashCollector", "spec dashboard port", "spec dashboard enabled", "spec mgr modules"]),
    (CLUSTER, Always, Setting, Nothing, &["spec healthCheck daemonHealth", "spec csi readAffinity"]),
    (CLUSTER, Rollback, Setting, CephDaemons, &["spec annotations", "spec labels", "spec cephVersion imagePullPolicy"]),
    (CLUSTER, Removed, Setting, Nothing, &["spec cephConfig * public_network", "spec cephConfig * cluster_network"]),
    (CLUSTER, Rollback, Setting, Nothing, &["spec cephConfig * *", "spec csi cephfs", "spec dashboard urlPrefix"]),
    (CLUSTER, Always, Setting, Nothing, &["spec storage *ullRatio"]),
    (CLUSTER, Asked, NodeSelection, Nothing, &["spec storage useAllNodes", "spec storage nodes * name"]),

    (POOL, Always, Count, Data, &["spec replicated size", "spec parameters min_size"]),
    (POOL, Always, Guarded, Data, &["spec failureDomain"]),
    (POOL, Always, Setting, Data, &["spec enableCrushUpdates", "spec quotas", "spec application", "spec parameters pg_autoscale_mode"]),
    (POOL, Asked, Setting, Data, &["spec deviceClass"]),
    (POOL, Rollback, Setting, Data, &["spec crushRoot", "spec parameters compression_*"]),
    (FS_OR_STORE, Always, Count, Data, &["spec *Pool replicated size", "spec *Pool parameters min_size"]),
    (FS_OR_STORE, Always, Guarded, Data, &["spec *Pool failureDomain"]),
    (FS_OR_STORE, Always, Setting, Data, &["spec *Pool enableCrushUpdates"]),
    (FS_OR_STORE, Always, Setting, CephDaemons, &["spec * placement", "spec * priorityClassName"]),
    (FS_OR_STORE, Always, Rollout, CephDaemons, &["spec * resources"]),
    (FS_OR_STORE, Rollback, Setting, CephDaemons, &["spec * annotations", "spec * labels"]),
    (FS_OR_STORE, Asked, Setting, Data, &["spec *Pool deviceClass", "spec dataPools * deviceClass"]),
    (FS_OR_STORE, Rollback, Setting, Data, &["spec *Pool quotas"]),
    (FS, Always, Setting, CephDaemons, &["spec metadataServer *Probe"]),
    (FS, Rollback, Setting, CephDaemons, &["spec metadataServer active*"]),
    (FS, Rollback, Setting, Data, &["spec dataPools * quotas"]),
    (STORE, Always, Setting, CephDaemons, &["spec gateway port", "spec gateway securePort", "spec gateway instances", "spec healthCheck"]),
    (STORE, Asked, Setting, CephDaemons, &["spec gateway *Ref"]),
    (STORE, Asked, Guarded, Nothing, &["spec allowUsersInNamespaces"]),
    (STORE, Rollback, Setting, CephDaemons, &["spec gateway rgwCommandFlags", "spec gateway hostNetwork", "spec hosting", "spec protocols"]),
];

fn row(kind: &Kind, path: &[String]) -> Option<&'static Row> {
    let matches = |pattern: &&str| {
        pattern.split(' ').enumerate().all(|(at, wanted)| {
            path.get(at).is_some_and(|key| match wanted.split_once('*') {
                Some((start, end)) => key.starts_with(start) && key.ends_with(end),
                None => key == wanted,
            })
        })
    };
    TABLE.iter().find(|(kinds, .., patterns)| kinds.contains(kind) && patterns.iter().any(matches))
}

/// `None` if the field must not get this value.
pub fn class(kind: &Kind, path: &[String], after: &Value, is_rollback: bool) -> Option<Class> {
    let (_, used, class, ..) = row(kind, path)?;
    let is_allowed = match (class, used) {
        _ if may_destroy(path, after) => false,
        (Count, _) => count(after) >= Some(2),
        (Marker, _) => after.is_null() || Destructive::at(path).is_some(),
        (_, Rollback) => {
            is_rollback || matches!(path, [_, config, _, it] if config == "cephConfig" && is_listed_option(it))
        }
        (_, Removed) => is_rollback || after.is_null(),
        (NodeSelection, _) => !after.is_null(),
        (_, used) => *used != Never,
    };
    is_allowed.then_some(*class)
}

/// The hazard of giving a field of this object a value. `before` is `None` if it is not known.
pub fn hazard(kind: &Kind, name: &str, path: &[String], before: Option<&Value>, after: &Value) -> Option<Hazard> {
    match row(kind, path).map(|(_, _, class, ..)| class) {
        _ if path == ["spec", "replicas"] => {
            let is_lower = count(after) < before.map_or(Some(1), count);
            (is_lower && name != OPERATOR).then_some(Hazard::LowerRedundancy)
        }
        Some(NodeSelection) if before != Some(after) => Some(Hazard::NewOsds),
        Some(Guarded) if before != Some(after) => Safeguard::at(path).map(|it| it.hazard),
        _ => of_field(path, before, after),
    }
}

/// Whether a person must pick the value of this field.
pub(super) fn is_asked(kind: &Kind, path: &[String]) -> bool {
    row(kind, path).is_some_and(|(_, used, ..)| matches!(used, Asked | Removed))
}

pub(super) fn reach(kind: &Kind, path: &[String]) -> Option<Reach> {
    row(kind, path).map(|(_, _, _, reach, _)| *reach)
}

/// Whether Rook restarts daemons of Ceph to apply a change of this field.
pub fn restarts_daemons(kind: &Kind, path: &[String]) -> bool {
    reach(kind, path) == Some(CephDaemons)
}

pub(super) fn restarts_pods(kind: &Kind, path: &[String]) -> bool {
    reach(kind, path) != Some(Nothing)
}

/// Pool parameters are strings.
fn count(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}
