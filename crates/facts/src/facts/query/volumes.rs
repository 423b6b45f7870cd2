//! The names of the RBD images and CephFS subvolumes, and the snapshots of CephFS.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::objects::snapshot::VolumeSnapshot;

pub(in crate::facts) const VOLUME_LISTS: &str = "volume-lists";
pub(in crate::facts) const SNAPSHOT_UUIDS: &str = "snapshot-uuids";
/// Rank 0 has the table of all snapshots. Names that do not end with a UUID are an application's, and stay in the pod.
pub(super) const LIST_SNAPSHOT_UUIDS: &str = r#"require ceph python3; admin ceph tell "mds.$1:0" dump snaps --server | python3 -I -S -c 'import json, re, sys; json.dump([it["name"][-36:] for it in json.load(sys.stdin)["snaps"] if re.search("[0-9a-f-]{36}$", it["name"])], sys.stdout)'"#;

/// A list is `None` if Ceph could not give it in time.
#[derive(Debug, Deserialize)]
pub struct VolumeLists {
    /// Of all RADOS namespaces.
    pub pools: BTreeMap<String, Option<VolumeList>>,
    /// Of all subvolume groups.
    pub filesystems: BTreeMap<String, Option<VolumeList>>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct VolumeList {
    pub names: BTreeSet<String>,
    pub trash: BTreeSet<String>,
    /// Of the trash; `None` if that is empty, or was not inspected.
    pub held: Option<Vec<HeldImage>>,
    /// The group of each subvolume that is not in `csi`.
    pub groups: BTreeMap<String, String>,
    /// The UUIDs of the snapshots in a filesystem, if they were listed.
    pub snapshots: Option<BTreeSet<String>>,
    /// A subvolume that was removed with its snapshots retained may be among the names.
    pub is_partial: bool,
    pub error: Option<String>,
}

/// A deleted image that the mgr cannot remove, as it has snapshots that ceph-csi has not made.
#[derive(Debug, Deserialize)]
pub struct HeldImage {
    pub namespace: String,
    pub id: String,
    pub snapshots: usize,
    /// That of the mgr's task.
    pub error: String,
}

impl<'s> Facts<'s> {
    /// From the last mon, which leaves the first to the other queries.
    pub fn volume_lists(&self) -> Result<&'s VolumeLists, Gap> {
        let aside = self.fresh();
        let snapshots = match optional(aside.installed(kinds::VOLUME_SNAPSHOT))? {
            Some(true) => optional(aside.list::<VolumeSnapshot>(None, Select::all()))?.unwrap_or_default(),
            _ => &[],
        };
        self.query(self.last_mon()?, "mon", VOLUME_LISTS, if snapshots.is_empty() { "" } else { "snapshots" })
    }

    /// Of the snapshots in a filesystem; `None` if it was not listed. An older capture has them in a query of their own.
    pub fn snapshot_uuids(&self, filesystem: &str) -> Result<Option<&'s BTreeSet<String>>, Gap> {
        match optional(self.volume_lists())?.map(|it| it.filesystems.get(filesystem).and_then(Option::as_ref)) {
            Some(Some(VolumeList { snapshots: Some(listed), .. })) => Ok(Some(listed)),
            Some(None | Some(VolumeList { error: Some(_), .. } | VolumeList { is_partial: true, .. })) => Ok(None),
            _ => self.query(self.last_mon()?, "mon", SNAPSHOT_UUIDS, filesystem).map(Some),
        }
    }
}
