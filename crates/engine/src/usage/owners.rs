//! The PV that names an RBD image or a CephFS subvolume; and what may still need one that no PV names.

use std::borrow::Borrow;
use std::collections::BTreeMap;

use serde::Serialize;

use crate::check::Text;
use crate::facts::query::usage::{StoredVolume, VolumeKind};
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::PersistentVolume;
use crate::products::ceph_csi::uuid;
use crate::say;

/// ceph-csi creates a volume before its PV, and a large clone takes long to copy.
const NEW_SECONDS: f64 = 600.0;
/// A diagnosis reads no more PVs in full.
const READ_AT_MOST: usize = 2000;

#[derive(Debug)]
#[non_exhaustive]
pub struct Pv {
    pub name: String,
    /// Its namespace and name.
    pub pvc: Option<(String, String)>,
    pub is_bound: bool,
    /// The pool or the filesystem.
    pub container: String,
    rados_namespace: String,
}

/// The PVs of Ceph, by the name of their volume.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Pvs {
    by_volume: BTreeMap<String, Vec<Pv>>,
    /// Static PVs of CephFS, with their directory.
    by_path: Vec<(String, Pv)>,
    /// Whether all PVs were read.
    pub is_complete: bool,
    /// A PV is neither CSI nor local, and its source is not read.
    has_in_tree: bool,
}

/// What is known of a volume that no PV names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Hint {
    PossiblyStatic,
    Proxmox,
    InUse,
    HasDependents,
    Mirrored,
    New,
    NamedCluster,
    RadosNamespace,
    NotCsi,
    NotInspected,
    MountsNotChecked,
    PossiblyOrphaned,
    /// For an image in the trash.
    HasBoundPvc,
}

impl Hint {
    pub fn text(self) -> Text {
        match self {
            Self::PossiblyStatic => say!("a static PV may use it"),
            Self::Proxmox => say!("named like a disk of Proxmox VE"),
            Self::InUse => say!("a client has it open"),
            Self::HasDependents => say!("clones or snapshots depend on it"),
            Self::Mirrored => say!("mirrored"),
            Self::New => say!("new: its PV may follow"),
            Self::NamedCluster => say!("its metadata names its cluster"),
            Self::RadosNamespace => say!("in a RADOS namespace, as for another cluster"),
            Self::NotCsi => say!("not created by ceph-csi"),
            Self::MountsNotChecked => say!("it may be mounted: that was not checked"),
            Self::HasBoundPvc => say!("a Bound PVC still names it: do not purge it"),
            Self::NotInspected => say!("not inspected"),
            Self::PossiblyOrphaned => say!("orphaned, or of another cluster"),
        }
    }
}

impl Pvs {
    /// `None` stands for a PV that could not be read.
    pub fn new<P: Borrow<PersistentVolume>>(all: impl IntoIterator<Item = Option<P>>, rows: &[VolumeRow]) -> Self {
        let mut rows: BTreeMap<&str, &VolumeRow> = rows.iter().map(|it| (&*it.name, it)).collect();
        let mut pvs = Self { is_complete: true, ..Self::default() };
        for pv in all {
            match pv.as_ref().and_then(|it| Some((it.borrow(), rows.remove(&*it.borrow().metadata.name)?))) {
                Some((pv, row)) => pvs.add(pv, row),
                None => pvs.is_complete = false,
            }
        }
        Self { is_complete: pvs.is_complete && rows.is_empty(), ..pvs }
    }

    /// Incomplete if they are many.
    pub fn read(facts: &Facts<'_>) -> Result<Self, Gap> {
        let facts = facts.fresh();
        let Some(rows) = optional(facts.volumes())?.filter(|it| it.len() <= READ_AT_MOST) else {
            return Ok(Self::default());
        };
        let Some(all) = optional(facts.list::<PersistentVolume>(None, Select::all()))? else {
            return Ok(Self::default());
        };
        Ok(Self::new(all.iter().map(Some).chain(facts.flaws().first().map(|_| None)), rows))
    }

    fn add(&mut self, object: &PersistentVolume, row: &VolumeRow) {
        let csi = &object.spec.csi;
        self.has_in_tree |= csi.volume_handle.is_empty() && object.spec.local.path.is_empty();
        let attribute = |key: &str| csi.volume_attributes.get(key).map(String::as_str);
        let pv = Pv {
            name: row.name.clone(),
            pvc: row.claim.split_once('/').map(|(ns, name)| (ns.to_owned(), name.to_owned())),
            is_bound: !["Released", "Failed", "Available"].contains(&&*row.status),
            container: attribute("fsName").or(attribute("pool")).unwrap_or_default().to_owned(),
            rados_namespace: attribute("radosNamespace").unwrap_or_default().to_owned(),
        };
        let name = attribute("imageName").or(attribute("subvolumeName")).unwrap_or(&csi.volume_handle);
        match attribute("rootPath") {
            Some(path) => self.by_path.push((format!("{}/", path.trim_end_matches('/')), pv)),
            None => self.by_volume.entry(uuid(name).unwrap_or(name).to_owned()).or_default().push(pv),
        }
    }

    /// Whether a PV names a volume of this name, wherever it is.
    pub fn names(&self, name: &str) -> bool {
        self.by_volume.contains_key(uuid(name).unwrap_or(name))
    }

    /// A bound PV if several name it. A copy in another pool keeps the name.
    pub fn of_image(&self, pool: &str, namespace: &str, name: &str) -> Option<&Pv> {
        self.all_of_image(pool, namespace, name).into_iter().max_by_key(|it| it.is_bound)
    }

    pub fn all_of_image(&self, pool: &str, namespace: &str, name: &str) -> Vec<&Pv> {
        let named = self.by_volume.get(uuid(name).unwrap_or(name)).into_iter().flatten();
        named.filter(|it| it.container == pool && (uuid(name).is_some() || it.rados_namespace == namespace)).collect()
    }

    /// The PVs whose clients mount this directory.
    pub fn all_of_mount(&self, filesystem: &str, root: &str) -> Vec<&Pv> {
        let path = format!("{}/", root.trim_end_matches('/'));
        let statics = self.by_path.iter().filter(|(own, it)| it.container == filesystem && *own == path);
        let mut all = Vec::from_iter(statics.map(|(_, it)| it));
        if let ["", "volumes", _, subvolume, _, ""] | ["", "volumes", _, subvolume, ""] =
            Vec::from_iter(path.split('/'))[..]
        {
            all.extend(self.all_of_image(filesystem, "", subvolume));
        }
        if all.is_empty() { Vec::from_iter(self.of_path(filesystem, root)) } else { all }
    }

    /// The PV of the subvolume that a directory is in, or the static PV of that directory or subvolume.
    pub fn of_path(&self, filesystem: &str, path: &str) -> Option<&Pv> {
        let path = format!("{}/", path.trim_end_matches('/'));
        let subvolume = path.strip_prefix("/volumes/").and_then(|it| it.split('/').nth(1)).filter(|it| !it.is_empty());
        let is_it = |own: &str| own == path || (subvolume.is_some() && own.starts_with(&path));
        let by_path =
            self.by_path.iter().filter(|(own, it)| it.container == filesystem && is_it(own)).map(|(_, it)| it);
        by_path.chain(subvolume.and_then(|it| self.of_image(filesystem, "", it))).max_by_key(|it| it.is_bound)
    }

    pub fn of(&self, volume: &StoredVolume) -> Option<&Pv> {
        match volume.kind {
            VolumeKind::Subvolume => self.of_path(&volume.container, &path(volume)),
            _ => self.of_image(&volume.container, &volume.namespace, &volume.name),
        }
    }

    /// For a volume that no PV names.
    pub fn hint(&self, volume: &StoredVolume) -> Hint {
        let (name, is_subvolume) = (&*volume.name, volume.kind == VolumeKind::Subvolume);
        let is_below_static = is_subvolume
            && self.by_path.iter().any(|(own, _)| path(volume).starts_with(own) || own.starts_with(&path(volume)));
        match &volume.details {
            _ if is_below_static || self.names(name) => Hint::PossiblyStatic,
            _ if ["vm-", "base-"].iter().any(|it| name.starts_with(it)) => Hint::Proxmox,
            Some(it) if !it.clients.is_empty() => Hint::InUse,
            Some(it) if it.has_dependents => Hint::HasDependents,
            Some(it) if it.is_mirrored => Hint::Mirrored,
            _ if !name.starts_with("csi-vol-") => Hint::NotCsi,
            Some(it) if it.age_seconds < NEW_SECONDS => Hint::New,
            Some(it) if it.cluster.is_some() => Hint::NamedCluster,
            _ if !is_subvolume && !volume.namespace.is_empty() => Hint::RadosNamespace,
            Some(_) if is_subvolume => Hint::MountsNotChecked,
            Some(_) if self.has_in_tree => Hint::PossiblyStatic,
            Some(_) => Hint::PossiblyOrphaned,
            None => Hint::NotInspected,
        }
    }
}

fn path(subvolume: &StoredVolume) -> String {
    format!("/volumes/{}/{}/", subvolume.namespace, subvolume.name)
}
