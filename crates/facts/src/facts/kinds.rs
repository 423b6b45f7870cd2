//! The kinds that are read, and the view of each that checks see.

use std::any::Any;
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};

use serde_json::Value;

use crate::objects::{
    ceph_csi, cilium, csi_addons, kube, kube_ovn, local_storage, multus, object_bucket, prometheus, rook, snapshot,
    whereabouts,
};
use rookdoctor_knowledge::action;

pub(super) type Parsed = Box<dyn Any + Send + Sync>;

/// A resource of the API. Compared by group and plural.
#[derive(Clone, Copy, Debug)]
pub struct Kind {
    /// Empty for the core group.
    pub group: &'static str,
    /// The version to request unless discovery names another.
    pub version: &'static str,
    pub plural: &'static str,
    pub kind: &'static str,
    pub namespaced: bool,
    pub(super) parse: fn(Vec<Value>) -> Result<Parsed, String>,
}

impl Kind {
    /// `cephclusters.ceph.rook.io`, or `pods` for the core group.
    pub fn resource(&self) -> String {
        if self.group.is_empty() { self.plural.to_owned() } else { format!("{}.{}", self.plural, self.group) }
    }

    /// `apps/v1`, or `v1` for the core group.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.to_owned() } else { format!("{}/{}", self.group, self.version) }
    }

    /// `apps/deployments`, or `/pods` for the core group: its name among the kinds that discovery finds.
    pub fn served_name(&self) -> String {
        format!("{}/{}", self.group, self.plural)
    }

    /// Whether the kind comes from a CRD and may be absent from a cluster.
    pub fn is_custom(&self) -> bool {
        let is_builtin = self.group.ends_with(".k8s.io") && self.group != "snapshot.storage.k8s.io";
        self.group.contains('.') && !is_builtin
    }

    fn key(&self) -> (&'static str, &'static str) {
        (self.group, self.plural)
    }
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}
impl Eq for Kind {}
impl PartialOrd for Kind {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
impl Ord for Kind {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}
impl Hash for Kind {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

/// The fields of a kind that checks use.
pub trait View: serde::de::DeserializeOwned + Send + Sync + 'static {
    const KIND: Kind;
}

fn parse<T: View>(objects: Vec<Value>) -> Result<Parsed, String> {
    let views: Vec<T> = objects
        .into_iter()
        .map(|mut object| {
            strip_nulls(&mut object);
            crate::redact::messages(&mut object);
            check_names(T::KIND, &object)?;
            let name = object.pointer("/metadata/name").and_then(Value::as_str).unwrap_or("?").to_owned();
            serde_json::from_value(object).map_err(|error| format!("{} {name}: {error}", T::KIND.kind))
        })
        .collect::<Result<_, _>>()?;
    Ok(Box::new(views))
}

/// Refuses an object of a name that no API server takes.
pub(super) fn check_names(kind: Kind, object: &Value) -> Result<(), String> {
    let text = |field: &str| object.pointer(field).and_then(Value::as_str).unwrap_or_default();
    let bad =
        ["/metadata/name", "/metadata/namespace", "/spec/nodeName"].into_iter().find(|field| !is_name(text(field)));
    bad.map_or(Ok(()), |field| {
        Err(format!("{} {:.40?}: {field} is not a name that the API server accepts", kind.kind, text("/metadata/name")))
    })
}

/// Names end up in commands that people paste. An API server takes only such; a bundle may hold any text.
pub fn is_name(text: &str) -> bool {
    text.len() <= 253 && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._:@+".contains(&byte))
}

/// A null field means the same as an absent one everywhere in the API; views then need only defaults.
pub fn strip_nulls(value: &mut Value) {
    match value {
        Value::Object(map) => {
            map.retain(|_, value| !value.is_null());
            map.values_mut().for_each(strip_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(strip_nulls),
        _ => {}
    }
}

macro_rules! kinds {
    (
        $(#[$doc:meta])* $list:ident:
        $($name:ident: $view:ty = $group:literal $version:literal $plural:literal $kind:literal $namespaced:literal;)*
    ) => {
        $(
            pub const $name: Kind = Kind {
                group: $group, version: $version, plural: $plural, kind: $kind,
                namespaced: $namespaced,
                // Not `parse::<$view>` itself: every crate that names the constant would compile the parser again.
                parse: {
                    #[inline(never)]
                    fn of_kind(objects: Vec<Value>) -> Result<Parsed, String> {
                        parse::<$view>(objects)
                    }
                    of_kind
                },
            };
            impl View for $view { const KIND: Kind = $name; }
        )*
        $(#[$doc])*
        pub const $list: &[Kind] = &[$($name),*];
    };
}

kinds! {
    /// The kinds that are read only for a finding or a setting. A capture has them only then.
    ON_DEMAND:
    CONTROLLER_REVISION: kube::ControllerRevision = "apps" "v1" "controllerrevisions" "ControllerRevision" true;
    ROLE: kube::Role = "rbac.authorization.k8s.io" "v1" "roles" "Role" true;
    CLUSTER_ROLE: kube::ClusterRole = "rbac.authorization.k8s.io" "v1" "clusterroles" "ClusterRole" false;
    SERVICE_MONITOR: prometheus::ServiceMonitor = "monitoring.coreos.com" "v1" "servicemonitors" "ServiceMonitor" true;
    OVN_IP: kube_ovn::Ip = "kubeovn.io" "v1" "ips" "IP" false;
    SNAPSHOT_CLASS: snapshot::SnapshotClass = "snapshot.storage.k8s.io" "v1" "volumesnapshotclasses" "VolumeSnapshotClass" false;
    SNAPSHOT_CONTENT: snapshot::SnapshotContent = "snapshot.storage.k8s.io" "v1" "volumesnapshotcontents" "VolumeSnapshotContent" false;
}

kinds! {
    /// Every other kind that is read.
    ALL:
    POD: kube::Pod = "" "v1" "pods" "Pod" true;
    NODE: kube::Node = "" "v1" "nodes" "Node" false;
    NAMESPACE: kube::Namespace = "" "v1" "namespaces" "Namespace" false;
    EVENT: kube::Event = "" "v1" "events" "Event" true;
    CONFIG_MAP: kube::ConfigMap = "" "v1" "configmaps" "ConfigMap" true;
    SERVICE_ACCOUNT: kube::ServiceAccount = "" "v1" "serviceaccounts" "ServiceAccount" true;
    RESOURCE_QUOTA: kube::ResourceQuota = "" "v1" "resourcequotas" "ResourceQuota" true;
    SERVICE: kube::Service = "" "v1" "services" "Service" true;
    PERSISTENT_VOLUME: kube::PersistentVolume = "" "v1" "persistentvolumes" "PersistentVolume" false;
    CLAIM: kube::Claim = "" "v1" "persistentvolumeclaims" "PersistentVolumeClaim" true;
    DEPLOYMENT: kube::Deployment = "apps" "v1" "deployments" "Deployment" true;
    DAEMON_SET: kube::DaemonSet = "apps" "v1" "daemonsets" "DaemonSet" true;
    REPLICA_SET: kube::ReplicaSet = "apps" "v1" "replicasets" "ReplicaSet" true;
    JOB: kube::Job = "batch" "v1" "jobs" "Job" true;
    ENDPOINT_SLICE: kube::EndpointSlice = "discovery.k8s.io" "v1" "endpointslices" "EndpointSlice" true;
    LEASE: kube::Lease = "coordination.k8s.io" "v1" "leases" "Lease" true;
    DISRUPTION_BUDGET: kube::DisruptionBudget = "policy" "v1" "poddisruptionbudgets" "PodDisruptionBudget" true;
    ROLE_BINDING: kube::RoleBinding = "rbac.authorization.k8s.io" "v1" "rolebindings" "RoleBinding" true;
    CLUSTER_ROLE_BINDING: kube::ClusterRoleBinding =
        "rbac.authorization.k8s.io" "v1" "clusterrolebindings" "ClusterRoleBinding" false;
    NETWORK_POLICY: kube::NetworkPolicy = "networking.k8s.io" "v1" "networkpolicies" "NetworkPolicy" true;
    DEFINITION: kube::Definition = "apiextensions.k8s.io" "v1" "customresourcedefinitions" "CustomResourceDefinition" false;
    VALIDATING_WEBHOOKS: kube::ValidatingWebhooks = "admissionregistration.k8s.io" "v1" "validatingwebhookconfigurations" "ValidatingWebhookConfiguration" false;
    MUTATING_WEBHOOKS: kube::MutatingWebhooks = "admissionregistration.k8s.io" "v1" "mutatingwebhookconfigurations" "MutatingWebhookConfiguration" false;
    STORAGE_CLASS: kube::StorageClass = "storage.k8s.io" "v1" "storageclasses" "StorageClass" false;
    CSI_DRIVER: kube::CsiDriver = "storage.k8s.io" "v1" "csidrivers" "CSIDriver" false;
    CSI_NODE: kube::CsiNode = "storage.k8s.io" "v1" "csinodes" "CSINode" false;
    VOLUME_ATTACHMENT: kube::VolumeAttachment = "storage.k8s.io" "v1" "volumeattachments" "VolumeAttachment" false;
    CEPH_CLUSTER: rook::CephCluster = "ceph.rook.io" "v1" "cephclusters" "CephCluster" true;
    BLOCK_POOL: rook::BlockPool = "ceph.rook.io" "v1" "cephblockpools" "CephBlockPool" true;
    FILESYSTEM: rook::Filesystem = "ceph.rook.io" "v1" "cephfilesystems" "CephFilesystem" true;
    OBJECT_STORE: rook::ObjectStore = "ceph.rook.io" "v1" "cephobjectstores" "CephObjectStore" true;
    NFS: rook::Nfs = "ceph.rook.io" "v1" "cephnfses" "CephNFS" true;
    OBJECT_ZONE: rook::ObjectZone = "ceph.rook.io" "v1" "cephobjectzones" "CephObjectZone" true;
    OBJECT_ZONE_GROUP: rook::ObjectZoneGroup = "ceph.rook.io" "v1" "cephobjectzonegroups" "CephObjectZoneGroup" true;
    RBD_MIRROR: rook::RbdMirror = "ceph.rook.io" "v1" "cephrbdmirrors" "CephRBDMirror" true;
    FILESYSTEM_MIRROR: rook::FilesystemMirror = "ceph.rook.io" "v1" "cephfilesystemmirrors" "CephFilesystemMirror" true;
    RADOS_NAMESPACE: rook::RadosNamespace =
        "ceph.rook.io" "v1" "cephblockpoolradosnamespaces" "CephBlockPoolRadosNamespace" true;
    SUBVOLUME_GROUP: rook::SubvolumeGroup =
        "ceph.rook.io" "v1" "cephfilesystemsubvolumegroups" "CephFilesystemSubVolumeGroup" true;
    CEPH_CLIENT: rook::CephClient = "ceph.rook.io" "v1" "cephclients" "CephClient" true;
    STORE_USER: rook::StoreUser = "ceph.rook.io" "v1" "cephobjectstoreusers" "CephObjectStoreUser" true;
    OBJECT_REALM: rook::ObjectRealm = "ceph.rook.io" "v1" "cephobjectrealms" "CephObjectRealm" true;
    STORE_ACCOUNT: rook::StoreAccount = "ceph.rook.io" "v1" "cephobjectstoreaccounts" "CephObjectStoreAccount" true;
    BUCKET_TOPIC: rook::BucketTopic = "ceph.rook.io" "v1" "cephbuckettopics" "CephBucketTopic" true;
    BUCKET_NOTIFICATION: rook::BucketNotification = "ceph.rook.io" "v1" "cephbucketnotifications" "CephBucketNotification" true;
    COSI_DRIVER: rook::CosiDriver = "ceph.rook.io" "v1" "cephcosidrivers" "CephCOSIDriver" true;
    NVMEOF_GATEWAY: rook::NvmeofGateway = "ceph.rook.io" "v1" "cephnvmeofgateways" "CephNVMeOFGateway" true;
    BUCKET_CLAIM: object_bucket::BucketClaim = "objectbucket.io" "v1alpha1" "objectbucketclaims" "ObjectBucketClaim" true;
    OBJECT_BUCKET: object_bucket::ObjectBucket = "objectbucket.io" "v1alpha1" "objectbuckets" "ObjectBucket" false;
    VOLUME_SNAPSHOT: snapshot::VolumeSnapshot = "snapshot.storage.k8s.io" "v1" "volumesnapshots" "VolumeSnapshot" true;
    DRIVER: ceph_csi::Driver = "csi.ceph.io" "v1" "drivers" "Driver" true;
    CEPH_CONNECTION: ceph_csi::CephConnection = "csi.ceph.io" "v1" "cephconnections" "CephConnection" true;
    CLIENT_PROFILE: ceph_csi::ClientProfile = "csi.ceph.io" "v1" "clientprofiles" "ClientProfile" true;
    OPERATOR_CONFIG: ceph_csi::OperatorConfig = "csi.ceph.io" "v1" "operatorconfigs" "OperatorConfig" true;
    CLIENT_PROFILE_MAPPING: ceph_csi::ClientProfileMapping = "csi.ceph.io" "v1" "clientprofilemappings" "ClientProfileMapping" true;
    NETWORK_FENCE: csi_addons::NetworkFence = "csiaddons.openshift.io" "v1alpha1" "networkfences" "NetworkFence" false;
    CSI_ADDONS_NODE: csi_addons::CsiAddonsNode = "csiaddons.openshift.io" "v1alpha1" "csiaddonsnodes" "CSIAddonsNode" true;
    NETWORK_ATTACHMENT: multus::NetworkAttachment = "k8s.cni.cncf.io" "v1" "network-attachment-definitions" "NetworkAttachmentDefinition" true;
    IP_POOL: whereabouts::IpPool = "whereabouts.cni.cncf.io" "v1alpha1" "ippools" "IPPool" true;
    IP_RESERVATION: whereabouts::Reservation = "whereabouts.cni.cncf.io" "v1alpha1" "overlappingrangeipreservations" "OverlappingRangeIPReservation" true;
    DISCOVERY_RESULT: local_storage::DiscoveryResult = "local.storage.openshift.io" "v1alpha1" "localvolumediscoveryresults" "LocalVolumeDiscoveryResult" true;
    CILIUM_NODE: cilium::CiliumNode = "cilium.io" "v2" "ciliumnodes" "CiliumNode" false;
    SUBNET: kube_ovn::Subnet = "kubeovn.io" "v1" "subnets" "Subnet" false;
    VPC: kube_ovn::Vpc = "kubeovn.io" "v1" "vpcs" "Vpc" false;
    PROVIDER_NETWORK: kube_ovn::ProviderNetwork = "kubeovn.io" "v1" "provider-networks" "ProviderNetwork" false;
}

/// Kinds on a storage path that no check reads. `capture --all` holds them.
pub const UNCHECKED: &[Kind] = &[
    untyped("csiaddons.openshift.io", "v1alpha1", "reclaimspacejobs", "ReclaimSpaceJob", true),
    untyped("kubeovn.io", "v1", "vlans", "Vlan", false),
    untyped("scheduling.k8s.io", "v1", "priorityclasses", "PriorityClass", false),
    untyped("", "v1", "limitranges", "LimitRange", true),
];

/// Only `shutdown` reads it.
pub const STATEFUL_SET: Kind = untyped("apps", "v1", "statefulsets", "StatefulSet", true);

const fn untyped(
    group: &'static str,
    version: &'static str,
    plural: &'static str,
    kind: &'static str,
    namespaced: bool,
) -> Kind {
    Kind { group, version, plural, kind, namespaced, parse: |objects| Ok(Box::new(objects)) }
}

/// The kinds that roles of earlier versions do not cover. A denied read of one does not change the exit status.
pub const OPTIONAL: &[Kind] = &[
    OBJECT_REALM,
    STORE_ACCOUNT,
    BUCKET_TOPIC,
    BUCKET_NOTIFICATION,
    COSI_DRIVER,
    NVMEOF_GATEWAY,
    OPERATOR_CONFIG,
    CLIENT_PROFILE_MAPPING,
    OBJECT_BUCKET,
    SERVICE_MONITOR,
    SNAPSHOT_CLASS,
    SNAPSHOT_CONTENT,
];

/// The kind of the object that a write names.
pub fn of(object: &action::Object) -> Option<Kind> {
    ALL.iter().chain(ON_DEMAND).copied().find(|it| action::Kind::named(&it.resource()) == object.kind)
}
