//! The object that a write names.

use self::Kind::*;
use crate::operation::{Resource, Target};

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
}

/// The names that kubectl takes. The first is printed; it may also get an `s`.
const NAMES: &[(Kind, &[&str])] = &[
    (Common(Resource::Node), &["node", "no"]),
    (Common(Resource::Namespace), &["namespace", "ns"]),
    (Common(Resource::Pod), &["pod", "po"]),
    (Common(Resource::Deployment), &["deployment", "deploy", "deployments.apps", "deployment.apps"]),
    (Common(Resource::DaemonSet), &["daemonset", "ds", "daemonsets.apps", "daemonset.apps"]),
    (Common(Resource::ConfigMap), &["configmap", "cm"]),
    (Common(Resource::ResourceQuota), &["resourcequota", "quota"]),
    (Common(Resource::Service), &["service", "svc"]),
    (Common(Resource::ServiceAccount), &["serviceaccount", "sa"]),
    (Common(Resource::RoleBinding), &["rolebinding", "rolebindings.rbac.authorization.k8s.io"]),
    (Common(Resource::ClusterRoleBinding), &["clusterrolebinding", "clusterrolebindings.rbac.authorization.k8s.io"]),
    (Common(Resource::StorageClass), &["storageclass", "sc", "storageclasses.storage.k8s.io"]),
    (Common(Resource::CephCluster), &["cephcluster", "cephclusters.ceph.rook.io"]),
    (Common(Resource::CephBlockPool), &["cephblockpool", "cephblockpools.ceph.rook.io"]),
    (Common(Resource::CephFilesystem), &["cephfilesystem", "cephfilesystems.ceph.rook.io"]),
    (Common(Resource::CephObjectStore), &["cephobjectstore", "cephobjectstores.ceph.rook.io"]),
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
    (IpPool, &["ippools.whereabouts.cni.cncf.io"]),
    (IpReservation, &["overlappingrangeipreservations.whereabouts.cni.cncf.io"]),
];

impl Kind {
    /// By any of its names: `Deployment`, `deploy` or `deployments.apps`.
    pub fn named(name: &str) -> Self {
        let name = name.to_lowercase();
        let is_it = |names: &[&str]| names.contains(&name.as_str()) || name.strip_suffix('s') == Some(names[0]);
        NAMES.iter().find(|(_, names)| is_it(names)).map(|(kind, _)| kind.clone()).unwrap_or(Other(name))
    }

    pub fn name(&self) -> &str {
        match self {
            Other(name) => name,
            _ => NAMES.iter().find(|(kind, _)| kind == self).map_or("", |(_, names)| names[0]),
        }
    }

    pub(super) fn is_namespaced(&self) -> bool {
        use Resource::{ClusterRoleBinding, Namespace, Node, StorageClass};
        !matches!(self, Common(Node | Namespace | ClusterRoleBinding | StorageClass) | Other(_))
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

    pub fn target(&self) -> Option<Target> {
        let Common(resource) = self.kind else { return None };
        Some(Target { resource, ns: self.ns.clone(), name: self.name.clone() })
    }
}
