//! What names what, across Kubernetes, Rook, CSI and Ceph; and the names that resolve to nothing, or to the wrong kind of thing.

mod backends;
mod classes;
pub(crate) mod wrong;

use serde_json::Value;

use self::Referent::{CsiDriver, CsiSecret, Named, SnapshotClass};
pub(crate) use self::classes::BETA_CLASS;
pub(crate) use self::wrong::{Flaw, Wrong, of_class, wrong};
use crate::check::{ObjectRef, Text};
use crate::facts::{Each, Facts, Gap, Kind, Select, Unknown, kinds};
use crate::objects::address::is_masked_name;
use crate::objects::kube::Namespace;
use crate::objects::rook::{BlockPool, Filesystem, ObjectStore, ObjectZone};
use crate::say;

/// What a field names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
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
}

/// The same for all fields, also those whose target the library does not name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Referent {
    Named(Target),
    CsiDriver,
    /// One of the Secrets that Rook creates for CSI.
    CsiSecret,
    StorageClass,
    SnapshotClass,
}

const CLASS: &[Kind] = &[kinds::STORAGE_CLASS];
const POOL_OWNERS: &[Kind] = &[kinds::BLOCK_POOL, kinds::FILESYSTEM, kinds::OBJECT_STORE];

/// The kinds that have a field, the end of the field's path, and what it names.
const TABLE: &[(&[Kind], &str, Referent)] = &[
    (CLASS, "provisioner", CsiDriver),
    (CLASS, "/provisioner-secret-name", CsiSecret),
    (CLASS, "-secret-namespace", Named(Target::Namespace)),
    (CLASS, "parameters.objectStoreNamespace", Named(Target::Namespace)),
    (CLASS, "parameters.objectStoreName", Named(Target::CephObjectStore)),
    (CLASS, "parameters.pool", Named(Target::Pool)),
    (CLASS, "parameters.dataPool", Named(Target::Pool)),
    (CLASS, "parameters.fsName", Named(Target::Filesystem)),
    (&[kinds::CLAIM, kinds::BUCKET_CLAIM], "spec.storageClassName", Referent::StorageClass),
    (&[kinds::CLAIM], BETA_CLASS, Referent::StorageClass),
    (&[kinds::VOLUME_SNAPSHOT], "spec.volumeSnapshotClassName", SnapshotClass),
    (POOL_OWNERS, ".failureDomain", Named(Target::BucketType)),
    (POOL_OWNERS, ".crushRoot", Named(Target::Bucket)),
    (POOL_OWNERS, ".deviceClass", Named(Target::DeviceClass)),
    (&[kinds::OBJECT_STORE], "sharedPools.metadataPoolName", Named(Target::Pool)),
    (&[kinds::OBJECT_STORE], "sharedPools.dataPoolName", Named(Target::Pool)),
    (&[kinds::OBJECT_STORE], "spec.zone.name", Named(Target::CephObjectZone)),
    (&[kinds::STORE_USER], "spec.store", Named(Target::CephObjectStore)),
    (&[kinds::SUBVOLUME_GROUP], "spec.filesystemName", Named(Target::CephFilesystem)),
    (&[kinds::RADOS_NAMESPACE], "spec.blockPoolName", Named(Target::CephBlockPool)),
];

/// The fields with which an object selects its Ceph cluster. Anything but the namespace may mean another cluster.
const CLUSTER_FIELDS: [&str; 4] =
    ["/parameters/clusterID", "/parameters/monitors", "/parameters/objectStoreNamespace", "/spec/clusterNamespace"];

/// A field that names something that does not exist.
#[derive(Clone, Debug)]
pub struct Dangling {
    pub path: Vec<String>,
    pub target: Target,
    pub name: String,
    /// The most similar name that exists.
    pub nearest: Option<String>,
}

impl Dangling {
    pub fn field(&self) -> String {
        self.path.join(".")
    }

    pub fn text(&self, from: &ObjectRef) -> Text {
        if self.target == Target::BucketType {
            return say!("{} of {} is {}, but no CRUSH bucket has that type", self.field(), from, self.name);
        }
        let field = self.field().replace("parameters.csi.storage.k8s.io/", "");
        say!("{} of {} names {} {}, which does not exist", field, from, self.target.noun(), self.name)
    }
}

/// The kind of this object, if it has references to a [`Target`].
pub(crate) fn kind_of(object: &ObjectRef) -> Option<Kind> {
    let rows = TABLE.iter().filter(|(.., referent)| matches!(referent, Named(_)));
    rows.flat_map(|(kinds, ..)| kinds.iter()).copied().find(|it| it.kind == object.kind)
}

/// The references of an object: the field, what it names, and the name.
pub fn of(kind: Kind, object: &Value) -> Vec<(Vec<String>, Target, &str)> {
    let named = |(path, referent, name)| if let Named(target) = referent { Some((path, target, name)) } else { None };
    all(kind, object).into_iter().filter_map(named).collect()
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
            Named(Target::Pool | Target::Filesystem) if kind == kinds::STORAGE_CLASS => {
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

/// The references of an object in `ns` that resolve to nothing, and the reads that failed.
pub(crate) fn dangling(
    facts: &Facts<'_>,
    kind: Kind,
    ns: &str,
    object: &Value,
) -> Result<(Vec<Dangling>, Vec<Unknown>), Gap> {
    let cluster = facts.cluster()?;
    let is_of_cluster = CLUSTER_FIELDS.iter().filter_map(|it| object.pointer(it)).all(|it| *it == cluster.ns);
    let ns = if ns.is_empty() { &cluster.ns } else { ns };
    let references =
        of(kind, object).into_iter().filter(|(_, target, _)| is_of_cluster || *target == Target::Namespace);
    let Each { seen, blind: gaps } =
        facts.each(references, |facts, (_, target, name)| target.existing(facts, ns, name))?;
    let missing = seen.into_iter().filter(|((.., name), existing)| !existing.contains(name));
    let dangling = missing.map(|((path, target, name), existing)| {
        let nearest = existing.into_iter().filter(|it| is_name(it)).min_by_key(|it| strsim::levenshtein(it, name));
        Dangling { path, target, name: name.to_owned(), nearest: nearest.map(str::to_owned) }
    });
    Ok((dangling.collect(), gaps))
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

impl Target {
    /// As Kubernetes and Ceph print it.
    pub fn noun(self) -> &'static str {
        match self {
            Self::Namespace => "Namespace",
            Self::CephBlockPool => "CephBlockPool",
            Self::CephFilesystem => "CephFilesystem",
            Self::CephObjectStore => "CephObjectStore",
            Self::CephObjectZone => "CephObjectZone",
            Self::Pool => "pool",
            Self::Filesystem => "filesystem",
            Self::BucketType => "CRUSH bucket type",
            Self::Bucket => "CRUSH bucket",
            Self::DeviceClass => "device class",
        }
    }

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
                names.collect()
            }
        })
    }
}
