//! The names of the RBD images and CephFS subvolumes.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::facts::{Facts, Gap};

pub(in crate::facts) const VOLUME_LISTS: &str = "volume-lists";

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
}
