//! The kinds that `why` takes, by kubectl's names.

use crate::facts::{Kind, kinds};

/// Resources of Rook and of the CSI operator need an entry only if they have a short name.
const SHORT_NAMES: &[(Kind, &[&str])] = &[
    (kinds::POD, &["po"]),
    (kinds::CLAIM, &["pvc"]),
    (kinds::PERSISTENT_VOLUME, &["pv"]),
    (kinds::NODE, &["no"]),
    (kinds::NAMESPACE, &["ns"]),
    (kinds::DEPLOYMENT, &["deploy"]),
    (kinds::DAEMON_SET, &["ds"]),
    (kinds::JOB, &[]),
    (kinds::STORAGE_CLASS, &["sc"]),
    (kinds::CSI_DRIVER, &[]),
    (kinds::VOLUME_ATTACHMENT, &[]),
    (kinds::VOLUME_SNAPSHOT, &["vs"]),
    (kinds::BUCKET_CLAIM, &["obc", "obcs"]),
    (kinds::CEPH_CLUSTER, &["ceph"]),
    (kinds::BLOCK_POOL, &["cephbp"]),
    (kinds::RADOS_NAMESPACE, &["cephbprns", "cephrns"]),
    (kinds::BUCKET_NOTIFICATION, &["cephbn"]),
    (kinds::BUCKET_TOPIC, &["cephbt"]),
    (kinds::CEPH_CLIENT, &["cephcl"]),
    (kinds::COSI_DRIVER, &["cephcosi"]),
    (kinds::FILESYSTEM, &["cephfs"]),
    (kinds::FILESYSTEM_MIRROR, &["cephfsm"]),
    (kinds::SUBVOLUME_GROUP, &["cephfssvg", "cephsvg"]),
    (kinds::NFS, &["nfs"]),
    (kinds::NVMEOF_GATEWAY, &["nvmeof"]),
    (kinds::OBJECT_REALM, &["cephor"]),
    (kinds::OBJECT_STORE, &["cephos"]),
    (kinds::STORE_USER, &["rcou", "objectuser", "cephosu"]),
    (kinds::OBJECT_ZONE, &["cephoz"]),
    (kinds::OBJECT_ZONE_GROUP, &["cephozg"]),
    (kinds::RBD_MIRROR, &["cephrbdm"]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Object(Kind),
    /// It is known only by its pods.
    StatefulSet,
    Pool,
}

impl Target {
    pub fn all() -> impl Iterator<Item = Self> {
        let has_status = |kind: &Kind| {
            [kinds::CEPH_CLUSTER.group, kinds::DRIVER.group].contains(&kind.group)
                || SHORT_NAMES.iter().any(|(it, _)| it == kind)
        };
        kinds::ALL.iter().copied().filter(has_status).map(Self::Object).chain([Self::StatefulSet, Self::Pool])
    }

    /// `deploy`, `Deployment`, `deployments.apps`, `deployments.v1.apps`
    pub fn parse(word: &str) -> Option<Self> {
        let word = word.to_ascii_lowercase();
        let (name, suffix) = word.split_once('.').map_or((&*word, None), |(name, suffix)| (name, Some(suffix)));
        Self::all().find(|target| {
            let (plural, version, group) = match target {
                Self::Object(kind) => (kind.plural, kind.version, kind.group),
                Self::StatefulSet => ("statefulsets", "v1", "apps"),
                Self::Pool => ("pools", "", ""),
            };
            (name == plural || target.kind().eq_ignore_ascii_case(name) || target.short_names().contains(&name))
                && suffix.is_none_or(|it| it == group || it.split_once('.') == Some((version, group)))
        })
    }

    pub fn kind(self) -> &'static str {
        match self {
            Self::Object(kind) => kind.kind,
            Self::StatefulSet => "StatefulSet",
            Self::Pool => "pool",
        }
    }

    pub fn short_names(self) -> &'static [&'static str] {
        match self {
            Self::StatefulSet => &["sts"],
            _ => SHORT_NAMES.iter().find(|(it, _)| self == Self::Object(*it)).map_or(&[], |(_, names)| names),
        }
    }

    pub fn is_workload(self) -> bool {
        ["Deployment", "StatefulSet", "DaemonSet", "Job"].contains(&self.kind())
    }
}
