//! What names what, across Kubernetes, Rook, CSI and Ceph; and the names that resolve to nothing, or to the wrong kind of thing.

mod backends;
mod classes;
mod judge;

use std::collections::BTreeSet;

use serde_json::Value;

pub(crate) use self::classes::BETA_CLASS;
pub(crate) use self::judge::{of_class, wrong};
use crate::check::Referent::{self, CsiDriver, CsiSecret, SnapshotClass};
use crate::check::{Culprit, ObjectRef};
use crate::facts::{Facts, Gap, Kind, Select, kinds};
use crate::objects::address::is_masked_name;
use crate::objects::kube::Namespace;
use crate::objects::rook::{BlockPool, Filesystem, ObjectStore, ObjectZone};

/// The things whose names [`Referent::existing`] lists. A namespace is first.
const LISTED: &[Referent] = {
    use Referent::*;
    &[
        Namespace,
        CephBlockPool,
        CephFilesystem,
        CephObjectStore,
        CephObjectZone,
        Pool,
        Filesystem,
        BucketType,
        Bucket,
        DeviceClass,
    ]
};
const CLASS: &[Kind] = &[kinds::STORAGE_CLASS];
const POOL_OWNERS: &[Kind] = &[kinds::BLOCK_POOL, kinds::FILESYSTEM, kinds::OBJECT_STORE];

/// The kinds that have a field, the end of the field's path, and what it names.
const TABLE: &[(&[Kind], &str, Referent)] = &[
    (CLASS, "provisioner", CsiDriver),
    (CLASS, "/provisioner-secret-name", CsiSecret),
    (CLASS, "-secret-namespace", Referent::Namespace),
    (CLASS, "parameters.objectStoreNamespace", Referent::Namespace),
    (CLASS, "parameters.objectStoreName", Referent::CephObjectStore),
    (CLASS, "parameters.pool", Referent::Pool),
    (CLASS, "parameters.dataPool", Referent::Pool),
    (CLASS, "parameters.fsName", Referent::Filesystem),
    (&[kinds::CLAIM, kinds::BUCKET_CLAIM], "spec.storageClassName", Referent::StorageClass),
    (&[kinds::CLAIM], BETA_CLASS, Referent::StorageClass),
    (&[kinds::VOLUME_SNAPSHOT], "spec.volumeSnapshotClassName", SnapshotClass),
    (POOL_OWNERS, ".failureDomain", Referent::BucketType),
    (POOL_OWNERS, ".crushRoot", Referent::Bucket),
    (POOL_OWNERS, ".deviceClass", Referent::DeviceClass),
    (&[kinds::OBJECT_STORE], "sharedPools.metadataPoolName", Referent::Pool),
    (&[kinds::OBJECT_STORE], "sharedPools.dataPoolName", Referent::Pool),
    (&[kinds::OBJECT_STORE], "spec.zone.name", Referent::CephObjectZone),
    (&[kinds::STORE_USER], "spec.store", Referent::CephObjectStore),
    (&[kinds::SUBVOLUME_GROUP], "spec.filesystemName", Referent::CephFilesystem),
    (&[kinds::RADOS_NAMESPACE], "spec.blockPoolName", Referent::CephBlockPool),
];

/// The fields with which an object selects its Ceph cluster. Anything but the namespace may mean another cluster.
const CLUSTER_FIELDS: [&str; 4] =
    ["/parameters/clusterID", "/parameters/monitors", "/parameters/objectStoreNamespace", "/spec/clusterNamespace"];

/// The kind of this object, if it has references to things that can be listed.
pub(crate) fn kind_of(object: &ObjectRef) -> Option<Kind> {
    let rows = TABLE.iter().filter(|(.., referent)| LISTED.contains(referent));
    rows.flat_map(|(kinds, ..)| kinds.iter()).copied().find(|it| it.kind == object.kind)
}

/// The references of an object to things that can be listed: the field, what it names, and the name.
pub fn of(kind: Kind, object: &Value) -> Vec<(Vec<String>, Referent, &str)> {
    all(kind, object).into_iter().filter(|(_, it, _)| LISTED.contains(it)).collect()
}

/// The wrong references of an object to such things. Of an object of another cluster only the namespaces are known.
pub(crate) fn all_wrong(facts: &Facts<'_>, kind: Kind, object: &Value) -> Result<Vec<Culprit>, Gap> {
    let ns = &facts.cluster()?.ns;
    let is_of_cluster = CLUSTER_FIELDS.iter().filter_map(|it| object.pointer(it)).all(|it| it == ns)
        && object["metadata"]["namespace"].as_str().is_none_or(|it| it == ns);
    let judged = facts
        .each(if is_of_cluster { LISTED } else { &LISTED[..1] }, |facts, it| wrong(facts, kind, object, &[**it]))?;
    Ok(judged.seen.into_iter().flat_map(|(_, it)| it).collect())
}

fn all(kind: Kind, object: &Value) -> Vec<(Vec<String>, Referent, &str)> {
    let sections = ["spec", "parameters", "provisioner", "metadata"].into_iter();
    let references = sections.flat_map(|key| strings(vec![key.to_owned()], &object[key])).filter_map(|(path, name)| {
        let (field, is_annotation) = (path.join("."), path[0] == "metadata");
        let is_its = |end: &str| field.ends_with(end) && is_annotation == (end == BETA_CLASS);
        let (.., referent) = TABLE.iter().find(|(kinds, end, _)| kinds.contains(&kind) && is_its(end))?;
        let is_valid = match referent {
            // Other provisioners than CSI drivers have a slash in their name.
            CsiDriver => path.len() == 1 && name.split('/').all(is_name),
            // CSI passes these on as they are, a stray space too.
            Referent::Pool | Referent::Filesystem if kind == kinds::STORAGE_CLASS => {
                !name.is_empty() && !name.contains("${") && !is_masked_name(name)
            }
            _ => is_name(name),
        };
        is_valid.then_some((path, *referent, name))
    });
    references.collect()
}

/// The namespace of the CephCluster that an object selects, if it has such a field.
pub fn cluster_of(object: &Value) -> Option<&str> {
    CLUSTER_FIELDS.iter().find_map(|it| object.pointer(it)?.as_str())
}

/// Not a template, and fit for a command.
fn is_name(text: &str) -> bool {
    !text.is_empty() && !text.starts_with('-') && kinds::is_name(text)
}

/// Each with its path.
fn strings(path: Vec<String>, value: &Value) -> Vec<(Vec<String>, &str)> {
    let below = |key: String, child| strings([path.clone(), vec![key]].concat(), child);
    match value {
        Value::Object(fields) => fields.iter().flat_map(|(key, child)| below(key.clone(), child)).collect(),
        Value::Array(items) => items.iter().enumerate().flat_map(|(at, child)| below(at.to_string(), child)).collect(),
        Value::String(name) => vec![(path, name)],
        _ => Vec::new(),
    }
}

impl Referent {
    /// The names that exist. They include `name` if it does.
    pub fn existing<'s>(self, facts: &Facts<'s>, ns: &str, name: &str) -> Result<Vec<&'s str>, Gap> {
        macro_rules! objects {
            ($view:ty, $ns:expr) => {
                facts.list::<$view>($ns, Select::all())?.iter().map(|it| it.metadata.name.as_str()).collect()
            };
        }
        // Without a quorum each command would wait for its timeout.
        let ceph = || facts.ceph_status().map(|_| facts);
        Ok(match self {
            // A must-gather lists only the namespaces that it has inspected.
            Self::Namespace => match facts.object::<Namespace>("", name)? {
                Some(it) => vec![it.metadata.name.as_str()],
                None => objects!(Namespace, None),
            },
            Self::CephBlockPool => objects!(BlockPool, Some(ns)),
            Self::CephFilesystem => objects!(Filesystem, Some(ns)),
            Self::CephObjectStore => objects!(ObjectStore, Some(ns)),
            Self::CephObjectZone => objects!(ObjectZone, Some(ns)),
            Self::Pool => ceph()?.pools()?.iter().map(|it| it.pool_name.as_str()).collect(),
            Self::Filesystem => ceph()?.fs_dump()?.filesystems.iter().map(|it| it.mdsmap.fs_name.as_str()).collect(),
            Self::BucketType | Self::Bucket | Self::DeviceClass => {
                let tree = ceph()?.osd_tree()?;
                // The first OSDs bring their hosts and classes.
                tree.osds().next().ok_or_else(|| Gap::NotOffered("the CRUSH map has no OSD yet".into()))?;
                let names = tree.nodes.iter().map(|it| match self {
                    Self::BucketType => it.kind.as_str(),
                    Self::Bucket => &it.name,
                    _ => &it.device_class,
                });
                names.filter(|it| !it.is_empty()).collect::<BTreeSet<_>>().into_iter().collect()
            }
            _ => return Err(Gap::NotOffered(format!("no {} is listed", self.noun()))),
        })
    }
}
