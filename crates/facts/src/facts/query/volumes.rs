//! The names of the RBD images and CephFS subvolumes, and the snapshots of CephFS.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::facts::{Facts, Gap};

pub(in crate::facts) const VOLUME_LISTS: &str = "volume-lists";
pub(in crate::facts) const REMOVED_SUBVOLUMES: &str = "removed-subvolumes";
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
    pub error: Option<String>,
}

impl<'s> Facts<'s> {
    /// From the last mon, which leaves the first to the other queries.
    pub fn volume_lists(&self) -> Result<&'s VolumeLists, Gap> {
        self.query(self.last_mon()?, "mon", VOLUME_LISTS, "")
    }

    /// Those of these `filesystem/group/subvolume` that have no path. One whose snapshots were retained is still listed.
    pub fn removed_subvolumes(&self, specs: &[String]) -> Result<&'s BTreeSet<String>, Gap> {
        self.query(self.last_mon()?, "mon", REMOVED_SUBVOLUMES, &specs.join(","))
    }

    /// Of the snapshots in a filesystem.
    pub fn snapshot_uuids(&self, filesystem: &str) -> Result<&'s BTreeSet<String>, Gap> {
        self.query(self.last_mon()?, "mon", SNAPSHOT_UUIDS, filesystem)
    }
}
