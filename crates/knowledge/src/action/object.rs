//! The object that a write names.

use self::Kind::*;
use crate::operation::{Resource, is_named};

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// A kind that `fix` changes for any remedy.
    Common(Resource),
    StatefulSet,
    Job,
    PersistentVolume,
    PersistentVolumeClaim,
    VolumeSnapshotContent,
    ObjectBucketClaim,
    ValidatingWebhook,
    MutatingWebhook,
    NetworkAttachment,
    IpPool,
    IpReservation,
    Driver,
    /// As kubectl takes it.
    Other(String),
    OperatorConfig,
    VolumeSnapshot,
    CephObjectStoreUser,
    Subnet,
}

/// The names that kubectl takes. The first is printed.
const NAMES: &[(Kind, &[&str])] = &[
    (StatefulSet, &["statefulset", "sts", "statefulsets.apps"]),
    (Job, &["job", "jobs.batch"]),
    (PersistentVolume, &["pv", "persistentvolume", "persistentvolumes"]),
    (PersistentVolumeClaim, &["pvc", "persistentvolumeclaim", "persistentvolumeclaims"]),
    (VolumeSnapshotContent, &["volumesnapshotcontent", "volumesnapshotcontents.snapshot.storage.k8s.io"]),
    (ObjectBucketClaim, &["objectbucketclaim", "obc", "objectbucketclaims.objectbucket.io"]),
    (
        ValidatingWebhook,
        &["validatingwebhookconfiguration", "validatingwebhookconfigurations.admissionregistration.k8s.io"],
    ),
    (MutatingWebhook, &["mutatingwebhookconfiguration", "mutatingwebhookconfigurations.admissionregistration.k8s.io"]),
    (
        NetworkAttachment,
        &["net-attach-def", "networkattachmentdefinition", "network-attachment-definitions.k8s.cni.cncf.io"],
    ),
    (Driver, &["drivers.csi.ceph.io"]),
    (OperatorConfig, &["operatorconfigs.csi.ceph.io"]),
    (VolumeSnapshot, &["volumesnapshot", "volumesnapshots.snapshot.storage.k8s.io"]),
    (CephObjectStoreUser, &["cephobjectstoreuser", "cephobjectstoreusers.ceph.rook.io"]),
    (Subnet, &["subnets.kubeovn.io"]),
    (IpPool, &["ippools.whereabouts.cni.cncf.io"]),
    (IpReservation, &["overlappingrangeipreservations.whereabouts.cni.cncf.io"]),
];

impl Kind {
    /// By any of its names: `Deployment`, `deploy` or `deployments.apps`.
    pub fn named(name: &str) -> Self {
        let name = name.to_lowercase();
        let other = || NAMES.iter().find(|(_, names)| is_named(&name, names)).map(|(kind, _)| kind.clone());
        Resource::named(&name).map(Common).or_else(other).unwrap_or(Other(name))
    }

    pub fn name(&self) -> &str {
        match self {
            Common(resource) => resource.names()[0],
            Other(name) => name,
            _ => NAMES.iter().find(|(kind, _)| kind == self).map_or("", |(_, names)| names[0]),
        }
    }

    pub(super) fn is_namespaced(&self) -> bool {
        use Resource::{ClusterRoleBinding, Namespace, Node, StorageClass};
        !matches!(self, Common(Node | Namespace | ClusterRoleBinding | StorageClass) | Subnet | Other(_))
            && !matches!(self, PersistentVolume | VolumeSnapshotContent | ValidatingWebhook | MutatingWebhook)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Object {
    pub kind: Kind,
    /// Empty for cluster-scoped kinds.
    pub ns: String,
    pub name: String,
}

impl Object {
    /// `kind` is any name that [`Kind::named`] takes.
    pub fn new(kind: &str, ns: &str, name: &str) -> Self {
        Self { kind: Kind::named(kind), ns: ns.to_owned(), name: name.to_owned() }
    }

    pub fn of(resource: Resource, ns: &str, name: &str) -> Self {
        Self { kind: Common(resource), ns: ns.to_owned(), name: name.to_owned() }
    }

    pub fn pod(ns: &str, name: &str) -> Self {
        Self::of(Resource::Pod, ns, name)
    }

    pub fn deployment(ns: &str, name: &str) -> Self {
        Self::of(Resource::Deployment, ns, name)
    }

    pub fn node(name: &str) -> Self {
        Self::of(Resource::Node, "", name)
    }

    pub fn is(&self, resource: Resource) -> bool {
        self.kind == Common(resource)
    }

    pub fn resource(&self) -> Option<Resource> {
        if let Common(resource) = self.kind { Some(resource) } else { None }
    }
}
