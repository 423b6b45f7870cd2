//! CephFS and its MDSs.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use super::Addresses;

/// `ceph fs dump`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct FsDump {
    pub filesystems: Vec<FsEntry>,
    pub standbys: Vec<Mds>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct FsEntry {
    pub id: i64,
    pub mdsmap: MdsMap,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MdsMap {
    pub fs_name: String,
    pub max_mds: u32,
    /// The first is the default pool for files.
    pub data_pools: Vec<i64>,
    pub metadata_pool: i64,
    /// The ranks that it has, or had; none before its first MDS.
    #[serde(rename = "in")]
    pub ranks: Vec<i64>,
    /// `mds_0` to gid
    pub up: BTreeMap<String, Value>,
    pub failed: Vec<i64>,
    pub damaged: Vec<i64>,
    pub info: BTreeMap<String, Mds>,
    /// `joinable` is false after `ceph fs fail`.
    pub flags_state: BTreeMap<String, Value>,
    /// In bytes.
    pub max_file_size: u64,
    pub compat: Compat,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Mds {
    pub name: String,
    pub rank: i64,
    /// `up:active`, `up:replay`, `up:standby`
    pub state: String,
    /// Set while the mons do not hear it.
    pub laggy_since: Option<String>,
    pub addrs: Addresses,
    /// The id of the filesystem that it is meant for, if it is above 0.
    pub join_fscid: i64,
    pub compat: Compat,
}

/// Features an MDS must support to serve a filesystem.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Compat {
    /// `feature_9` to its name.
    pub incompat: BTreeMap<String, String>,
}
