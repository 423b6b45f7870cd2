//! Answers of Ceph commands and admin sockets.

mod filesystem;
mod ok_to_stop;
mod pg;
mod pg_state;

use std::collections::{BTreeMap, HashMap};
use std::sync::OnceLock;

use serde::Deserialize;
use serde_json::Value;

pub use filesystem::{Compat, FsDump, FsEntry, Mds, MdsMap};
pub use ok_to_stop::OkToStop;
pub use pg::{Pg, PgDump};

/// `ceph status`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Status {
    pub fsid: String,
    pub health: Health,
    pub quorum: Vec<i32>,
    pub quorum_names: Vec<String>,
    pub monmap: MonMapSummary,
    pub osdmap: OsdMapSummary,
    pub pgmap: PgMap,
    pub mgrmap: MgrMap,
    pub fsmap: FsMapSummary,
    /// Ceph's full output.
    #[serde(skip)]
    pub whole: Value,
}

/// `ceph config dump`: what was set in Ceph itself, by anybody.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    pub all: Vec<Setting>,
    /// The values of each name: one setting may have several, for all daemons and for some.
    pub by_name: Value,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Setting {
    /// For whom: `global`, `osd`, `osd.3`.
    pub section: String,
    /// For which of these: `class:hdd`, `host:w1`.
    pub mask: String,
    pub name: String,
    pub value: String,
}

impl Settings {
    pub fn parse(dump: &Value) -> Result<Self, String> {
        let entries = dump.as_array().ok_or("the output is not a list")?;
        let mut by_name = serde_json::Map::new();
        for entry in entries {
            if let (Some(name), Some(value)) = (entry["name"].as_str(), entry.get("value")) {
                let values = by_name.entry(name).or_insert_with(|| Value::Array(Vec::new()));
                values.as_array_mut().into_iter().for_each(|values| values.push(value.clone()));
            }
        }
        let all = entries.iter().filter_map(|entry| Setting::deserialize(entry).ok()).collect();
        Ok(Self { all, by_name: Value::Object(by_name) })
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MonMapSummary {
    pub num_mons: usize,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdMapSummary {
    pub num_osds: u32,
    pub num_up_osds: u32,
    pub num_in_osds: Option<u32>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct PgMap {
    pub pgs_by_state: Vec<PgState>,
    /// Copies of objects that are missing, that lie elsewhere than they should, and how many there should be. Absent
    /// while all is in its place.
    pub degraded_objects: u64,
    pub misplaced_objects: u64,
    pub degraded_total: u64,
    pub misplaced_total: u64,
    /// Objects created or moved per second; absent when there are none.
    pub recovering_objects_per_sec: f64,
    pub bytes_used: u64,
    pub bytes_total: u64,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct PgState {
    /// `active+undersized+degraded`
    pub state_name: String,
    pub count: u32,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MgrMap {
    /// Those that are switched on, beside what is always on.
    pub modules: Vec<String>,
    pub available: bool,
    pub num_standbys: u32,
    /// Where the active one serves: `dashboard` to `https://10.0.0.1:8443/`.
    pub services: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct FsMapSummary {
    pub up: u32,
    pub by_rank: Vec<FsRank>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct FsRank {
    pub filesystem_id: i64,
    pub rank: i64,
    pub name: String,
    pub status: String,
}

/// `ceph health detail`, and the health within `ceph status` (without details).
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Health {
    /// `HEALTH_OK`, `HEALTH_WARN`, `HEALTH_ERR`
    pub status: String,
    pub checks: BTreeMap<String, HealthCheck>,
    pub mutes: Vec<Mute>,
}

impl Health {
    /// A raised code that is not muted.
    pub fn raised(&self, code: &str) -> Option<&HealthCheck> {
        self.checks.get(code).filter(|check| !check.muted)
    }
}

/// A code that someone chose not to hear of.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Mute {
    pub code: String,
    /// Until when; empty forever.
    pub ttl: String,
    /// Stays when the code clears.
    pub sticky: bool,
}

/// A CRUSH rule: the steps that find the OSDs of a placement group.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CrushRule {
    pub rule_id: i64,
    pub rule_name: String,
    /// 1 for replicated, 3 for erasure-coded, 4 and 5 for rules with several OSDs per failure domain (MSR).
    #[serde(rename = "type")]
    pub kind: i64,
    pub steps: Vec<Step>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Step {
    /// `take`, `choose_firstn`, `chooseleaf_indep`, `emit`
    pub op: String,
    /// Of `take`: `default`, or `default~ssd` for one device class.
    pub item_name: String,
    /// 0 means the pool's replica count.
    pub num: i64,
    #[serde(rename = "type")]
    pub kind: String,
}

/// One health code.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct HealthCheck {
    pub severity: String,
    pub summary: HealthSummary,
    pub detail: Vec<HealthDetail>,
    /// Muted codes stay in the list and do not count.
    pub muted: bool,
}

impl HealthCheck {
    pub fn details(&self) -> impl Iterator<Item = &str> {
        self.detail.iter().map(|detail| detail.message.as_str())
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct HealthSummary {
    pub message: String,
    pub count: i64,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct HealthDetail {
    pub message: String,
}

/// `ceph time-sync-status`: seconds against the leader, whose own row is always 0.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct TimeSync {
    pub time_skew_status: BTreeMap<String, TimeSkew>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct TimeSkew {
    pub skew: f64,
    pub latency: f64,
    pub health: String,
}

/// `ceph versions`: daemon type (and `overall`) to version text to count.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(transparent)]
pub struct Versions(pub BTreeMap<String, BTreeMap<String, u32>>);

/// The number in `ceph version 20.2.4 (7f79…) tentacle (stable - RelWithDebInfo)`.
pub fn version_number(text: &str) -> &str {
    text.trim_start_matches("ceph version ").split_whitespace().next().unwrap_or(text)
}

/// `ceph quorum_status`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct QuorumStatus {
    pub quorum: Vec<i32>,
    pub quorum_names: Vec<String>,
    /// Seconds since the last election.
    pub quorum_age: Option<i64>,
    pub monmap: MonMap,
}

/// The monitors that the cluster counts, alive or not.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MonMap {
    pub epoch: u64,
    pub fsid: String,
    pub mons: Vec<Mon>,
    /// In a stretch cluster, the mon in the third zone.
    pub tiebreaker_mon: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Mon {
    pub rank: i32,
    pub name: String,
    pub public_addrs: Addresses,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Addresses {
    pub addrvec: Vec<Address>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Address {
    #[serde(rename = "type")]
    pub kind: String,
    pub addr: String,
}

impl Address {
    pub fn host(&self) -> &str {
        host(&self.addr)
    }
}

/// The address of `10.0.0.1:6789` or `[fd00::1]:3300`, without its port.
pub fn host(endpoint: &str) -> &str {
    endpoint.rsplit_once(':').map_or(endpoint, |(host, _)| host).trim_matches(['[', ']'])
}

/// `mon_status` of a monitor's admin socket; it answers without a quorum.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MonStatus {
    pub name: String,
    pub rank: i32,
    /// `leader`, `peon`, `probing`, `electing`, `synchronizing`
    pub state: String,
    pub election_epoch: u64,
    pub quorum: Vec<i32>,
    pub monmap: MonMap,
}

/// `ceph osd tree`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdTree {
    pub nodes: Vec<TreeNode>,
    pub stray: Vec<TreeNode>,
    /// Index in `nodes` of each node's parent, built on first use.
    #[serde(skip)]
    parents: OnceLock<HashMap<i64, usize>>,
}

impl OsdTree {
    /// The host bucket that contains an OSD.
    pub fn host_of(&self, osd: i64) -> Option<&str> {
        self.bucket_of(osd, "host")
    }

    /// The bucket of this CRUSH type (`host`, `rack`, `zone`) above an OSD.
    pub fn bucket_of(&self, osd: i64, kind: &str) -> Option<&str> {
        let parents = self.parents.get_or_init(|| {
            let mut parents = HashMap::new();
            for (at, node) in self.nodes.iter().enumerate() {
                node.children.iter().for_each(|child| _ = parents.entry(*child).or_insert(at));
            }
            parents
        });
        let mut id = osd;
        // A CRUSH tree is a few levels deep; the bound ends a malformed, cyclic one.
        for _ in 0..16 {
            let parent = self.nodes.get(*parents.get(&id)?)?;
            if parent.kind == kind {
                return Some(&parent.name);
            }
            id = parent.id;
        }
        None
    }

    /// The OSDs anywhere below a bucket.
    pub fn osds_below(&self, bucket: &str) -> impl Iterator<Item = &TreeNode> {
        let kind = self.nodes.iter().find(|node| node.name == bucket).map_or("", |node| node.kind.as_str());
        self.osds().filter(move |osd| self.bucket_of(osd.id, kind) == Some(bucket))
    }

    pub fn osds(&self) -> impl Iterator<Item = &TreeNode> {
        self.nodes.iter().filter(|node| node.kind == "osd")
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct TreeNode {
    pub id: i64,
    pub name: String,
    #[serde(rename = "type")]
    pub kind: String,
    pub type_id: i64,
    pub children: Vec<i64>,
    /// `up`, `down` or `destroyed`; only OSDs have it.
    pub status: String,
    /// 0 for an OSD that is out.
    pub reweight: f64,
    /// Its share of the data: 1 for each TiB.
    pub crush_weight: f64,
    pub device_class: String,
}

impl TreeNode {
    pub fn is_down(&self) -> bool {
        self.status == "down" || self.status == "destroyed"
    }
}

/// `ceph osd dump`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdDump {
    pub epoch: u64,
    pub fsid: String,
    pub osds: Vec<Osd>,
    /// Flags of the whole cluster.
    pub flags_set: Vec<String>,
    pub full_ratio: Option<f64>,
    pub backfillfull_ratio: Option<f64>,
    pub nearfull_ratio: Option<f64>,
    /// Flags on hosts and other buckets: name to the flags.
    pub crush_node_flags: BTreeMap<String, Vec<String>>,
    pub device_class_flags: BTreeMap<String, Vec<String>>,
    /// `10.0.0.1:0/0` (nonce 0 is the whole host) to the time when the entry ends.
    pub blocklist: BTreeMap<String, String>,
    /// `10.0.0.0:0/24` to the time when the entry ends.
    pub range_blocklist: BTreeMap<String, String>,
    /// Placement groups that are read from another OSD than CRUSH says.
    pub pg_upmap_primaries: Vec<UpmapPrimary>,
    pub stretch_mode: StretchMode,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct StretchMode {
    pub stretch_mode_enabled: bool,
    /// Not 0 while a zone is lost.
    pub degraded_stretch_mode: u32,
}

impl OsdDump {
    /// As `ceph osd blocklist range` takes them: `cidr:10.0.0.0:0/24` becomes `10.0.0.0/24`.
    pub fn blocklisted_ranges(&self) -> impl Iterator<Item = String> {
        self.range_blocklist.keys().map(|entry| entry.trim_start_matches("cidr:").replacen(":0/", "/", 1))
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct UpmapPrimary {
    /// `2.1f`
    pub pgid: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Osd {
    pub osd: i64,
    pub uuid: String,
    pub up: i64,
    pub state: Vec<String>,
    /// The epoch of its last start; 0 before the first.
    pub up_from: Option<u64>,
    pub public_addrs: Addresses,
    pub cluster_addrs: Addresses,
}

impl Osd {
    /// Whether it was given a number and never ran: nothing can lie on it.
    pub fn is_new(&self) -> bool {
        self.up_from == Some(0) && self.state.iter().any(|state| state == "new")
    }
}

/// `ceph osd df`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdDf {
    pub nodes: Vec<OsdUsage>,
    pub summary: UsageSummary,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdUsage {
    pub id: i64,
    /// Its size in KiB.
    pub kb: f64,
    /// Used space, and the data, indexes and internal metadata that use it.
    pub kb_used: f64,
    pub kb_used_data: f64,
    pub kb_used_omap: f64,
    pub kb_used_meta: f64,
    /// Its share of the data: 1 for each TiB, unless someone has changed it.
    pub crush_weight: f64,
    /// Per cent.
    pub utilization: f64,
    pub device_class: String,
    /// 0 for one that is out.
    pub reweight: f64,
    /// `up` or `down`.
    pub status: String,
    /// How many placement groups it holds.
    pub pgs: usize,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct UsageSummary {
    pub average_utilization: f64,
}

/// `ceph osd metadata`: what an OSD reported at its last start. Devices are comma-separated names.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OsdMetadata {
    pub id: i64,
    pub hostname: String,
    pub bluestore_bdev_devices: String,
    pub bluefs_db_devices: String,
    pub bluefs_wal_devices: String,
}

/// A pool, from `osd dump` or `osd pool ls detail`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Pool {
    #[serde(alias = "pool_id")]
    pub pool: i64,
    pub pool_name: String,
    pub size: usize,
    pub min_size: usize,
    pub pg_num: u32,
    pub pg_autoscale_mode: String,
    /// Empty where the data is copied, and not coded into parts.
    pub erasure_code_profile: String,
    pub crush_rule: i64,
    /// In a stretch cluster a PG needs replicas in this many buckets of the CRUSH type with that ID.
    pub peering_crush_bucket_count: usize,
    pub peering_crush_bucket_barrier: i64,
    pub quota_max_bytes: u64,
    pub quota_max_objects: u64,
    /// `hashpspool,ec_overwrites,ec_optimizations`
    pub flags_names: String,
    /// The pool's application, `rbd`, and that application's metadata.
    pub application_metadata: BTreeMap<String, Value>,
}

/// `ceph crash ls`: a report of a crash.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Crash {
    /// `2024-07-09T05:12:44.120331Z_5a0e…`
    pub crash_id: String,
    pub timestamp: String,
    /// `osd.3`; a report may have none.
    pub entity_name: String,
    /// Set where a module of the mgr failed and not the mgr.
    pub mgr_module: String,
    /// When someone archived it.
    pub archived: String,
}

/// The output of `ops` on a monitor's admin socket.
#[derive(Clone, Debug, Deserialize)]
pub struct MonOps {
    pub ops: Vec<MonOp>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct MonOp {
    pub description: String,
    /// In seconds.
    pub age: f64,
}

impl Status {
    /// Whether every OSD is up and every PG active, so that what hangs does not hang in Ceph.
    pub fn is_serving(&self) -> bool {
        let are_active = self.pgmap.pgs_by_state.iter().all(|pgs| pgs.state_name.contains("active"));
        self.osdmap.num_osds > 0 && self.osdmap.num_up_osds == self.osdmap.num_osds && are_active
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_compared_without_ports() {
        for (endpoint, address) in
            [("10.0.0.1:6789", "10.0.0.1"), ("[fd00::1]:3300", "fd00::1"), ("10.0.0.1", "10.0.0.1")]
        {
            assert_eq!(host(endpoint), address);
        }
    }
}
