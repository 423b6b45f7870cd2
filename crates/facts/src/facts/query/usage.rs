//! Samples of I/O, latency and space.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::BucketStats;
use crate::facts::tables::PodRow;
use crate::facts::{Fact, Facts, Gap, both};

pub(in crate::facts) const OSD_PERF: &str = "osd perf";
pub(in crate::facts) const DF: &str = "df";
pub(in crate::facts) const POOL_STATS: &str = "osd pool stats";
pub(in crate::facts) const RBD_IO: &str = "rbd-io";
pub(in crate::facts) const CEPHFS_IO: &str = "cephfs-io";
pub(in crate::facts) const OSD_SAMPLE: &str = "osd-sample";
pub(in crate::facts) const THROTTLING: &str = "throttling";
pub(in crate::facts) const SPACE: &str = "space";
pub(in crate::facts) const BUCKETS: &str = "buckets";

/// The cgroup's periods and throttled periods within a second. With cgroup v2 a privileged container sees the host's root, which has
/// no `cpu.max`. With v1 its own cgroup is mounted.
const READ_THROTTLING: &str = r#"while read -r line; do case $line in 0::*) own=${line#0::};; esac; done </proc/self/cgroup; cd /sys/fs/cgroup || exit; if [ -e cpu/cpu.stat ]; then file=cpu/cpu.stat; elif [ -e ".${own:?}/cpu.stat" ]; then file=.$own/cpu.stat; elif [ -e cpu.max ]; then file=cpu.stat; else exit 1; fi; load() { while read -r key value; do case $key in nr_periods) all=$value;; nr_throttled) throttled=$value;; esac; done <"$file"; }; set -e; load; set -- "${all:?}" "$throttled"; sleep 1; load; echo "[$((all - $1)), $((throttled - $2))]""#;
const LIST_BUCKETS: &str = r#"require python3; admin bucket stats | python3 -I -S -c 'import json, sys; json.dump([{key: it[key] for key in ("bucket", "usage", "bucket_quota")} for it in json.load(sys.stdin)], sys.stdout)'"#;

pub(super) fn python(script: &str) -> String {
    format!("unset CEPH_ARGS; exec python3 -I -c '{script}' \"$1\"")
}

pub(super) fn script(query: &str) -> Option<String> {
    Some(match query {
        RBD_IO => python(include_str!("rbd_io.py")),
        CEPHFS_IO => python(include_str!("cephfs_io.py")),
        OSD_SAMPLE => python(include_str!("osd_sample.py")),
        SPACE => python(include_str!("space.py")),
        THROTTLING => READ_THROTTLING.to_owned(),
        BUCKETS => [super::CLIENT, super::gateway::AS_GATEWAY, LIST_BUCKETS].concat(),
        _ => return None,
    })
}

/// The seconds for which a query samples.
pub(super) fn duration(query: &str, subject: &str) -> u32 {
    match query {
        RBD_IO => 25,
        CEPHFS_IO | OSD_SAMPLE => 8,
        SPACE => subject.split(':').next().and_then(|it| it.parse().ok()).unwrap_or(0),
        _ => 0,
    }
}

/// Per second.
#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
#[serde(rename_all(serialize = "camelCase"))]
#[non_exhaustive]
pub struct Rate {
    pub ops: f64,
    pub bytes: f64,
    pub latency_ms: Option<f64>,
}

impl Rate {
    pub fn new(ops: f64, bytes: f64) -> Self {
        Self { ops, bytes, latency_ms: None }
    }

    /// The latency is the mean over the operations that have one.
    pub fn plus(self, other: Self) -> Self {
        let timed = [self, other].into_iter().filter_map(|it| Some((it.ops, it.ops * it.latency_ms?)));
        let (ops, waited) = timed.fold((0.0, 0.0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        Self {
            ops: self.ops + other.ops,
            bytes: self.bytes + other.bytes,
            latency_ms: (ops > 0.0).then(|| waited / ops),
        }
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
#[non_exhaustive]
pub struct Io {
    pub read: Rate,
    pub write: Rate,
}

impl Io {
    pub fn new(read: Rate, write: Rate) -> Self {
        Self { read, write }
    }

    pub fn plus(self, other: Self) -> Self {
        Self::new(self.read.plus(other.read), self.write.plus(other.write))
    }

    pub fn total(self) -> Rate {
        self.read.plus(self.write)
    }
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct ImageIo {
    pub pool: String,
    pub namespace: String,
    pub name: String,
    pub io: Io,
    /// The addresses of its watchers.
    pub clients: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct CephFsClient {
    /// The directory that it has mounted.
    pub root: String,
    pub address: String,
    /// `None` if the MDS has no metrics of it.
    pub io: Option<Io>,
}

/// An item of `ceph osd pool stats`, which omits what is zero.
#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct PoolIo {
    pub pool_name: String,
    client_io_rate: BTreeMap<String, f64>,
    recovery_rate: BTreeMap<String, f64>,
}

impl PoolIo {
    pub fn client(&self) -> Io {
        let rate = |way| rate(&self.client_io_rate, &format!("{way}_op_per_sec"), &format!("{way}_bytes_sec"));
        Io::new(rate("read"), rate("write"))
    }

    pub fn recovery(&self) -> Io {
        Io::new(Rate::default(), rate(&self.recovery_rate, "recovering_objects_per_sec", "recovering_bytes_per_sec"))
    }
}

fn rate(rates: &BTreeMap<String, f64>, ops: &str, bytes: &str) -> Rate {
    let [ops, bytes] = [ops, bytes].map(|it| rates.get(it).copied().unwrap_or(0.0));
    Rate::new(ops, bytes)
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct OsdSample {
    pub id: i64,
    /// By `ceph osd perf`, five seconds apart.
    pub commit_ms: [f64; 2],
    /// By its own counters in between. Only the slowest OSDs and some peers are asked.
    pub measured_ms: Option<f64>,
    /// It was asked for its counters, and gave none.
    #[serde(default)]
    pub is_unresponsive: bool,
    pub ops: Option<f64>,
    /// The time of a heartbeat to it, over the last minute.
    pub ping_ms: Option<f64>,
}

/// `ceph df`
#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct Df {
    pub stats: RawSpace,
    pub pools: Vec<DfPool>,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct RawSpace {
    pub total_bytes: f64,
    pub total_used_raw_bytes: f64,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct DfPool {
    pub name: String,
    pub stats: PoolSpace,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct PoolSpace {
    pub stored: f64,
    pub objects: f64,
    pub bytes_used: f64,
    pub max_avail: f64,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct SpaceSample {
    pub volumes: Vec<StoredVolume>,
    /// By pool, the objects that only snapshots keep.
    pub object_clones: BTreeMap<String, f64>,
    pub errors: Vec<String>,
    /// Whether it ended within its budget.
    pub is_complete: bool,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct StoredVolume {
    pub kind: VolumeKind,
    /// The pool of an image's header, or the filesystem.
    pub container: String,
    /// The pool of its data.
    pub pool: String,
    /// The RADOS namespace, or the subvolume group.
    pub namespace: String,
    pub name: String,
    pub bytes: Option<f64>,
    #[serde(default)]
    pub is_estimate: bool,
    /// `None` if it was not opened.
    pub details: Option<VolumeDetails>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum VolumeKind {
    Image,
    Trash,
    Subvolume,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct VolumeDetails {
    pub age_seconds: f64,
    pub snapshot_bytes: f64,
    /// Clones of an image, or snapshots of a subvolume.
    pub has_dependents: bool,
    pub is_mirrored: bool,
    pub clients: Vec<String>,
    /// The name that ceph-csi has recorded of its Kubernetes cluster.
    pub cluster: Option<String>,
}

impl<'s> Facts<'s> {
    /// Unlike [`Self::osd_latencies`], which older captures have, it needs no exec of its own.
    pub fn osd_perf(&self) -> Result<&'s Vec<super::OsdLatency>, Gap> {
        self.ceph_query(OSD_PERF)
    }

    pub fn df(&self) -> Result<&'s Df, Gap> {
        self.ceph_query(DF)
    }

    pub fn pool_io(&self) -> Result<&'s Vec<PoolIo>, Gap> {
        self.ceph_query(POOL_STATS)
    }

    pub fn image_io(&self) -> Result<&'s Vec<ImageIo>, Gap> {
        self.sample(RBD_IO, "")
    }

    /// `mds` is the pod of rank 0.
    pub fn cephfs_io(&self, mds: &PodRow, id: &str) -> Result<&'s Vec<CephFsClient>, Gap> {
        self.query(mds, "mds", CEPHFS_IO, id)
    }

    pub fn osd_sample(&self) -> Result<&'s Vec<OsdSample>, Gap> {
        self.sample(OSD_SAMPLE, "")
    }

    /// The share of the time in which an OSD is at its CPU limit.
    pub fn throttling(&self, osd: &PodRow) -> Result<f64, Gap> {
        self.query(osd, "osd", THROTTLING, "").map(|[all, throttled]: &[f64; 2]| throttled / all.max(1.0))
    }

    /// Of one pool, or of all.
    pub fn space(&self, seconds: u32, pool: Option<&str>) -> Result<&'s SpaceSample, Gap> {
        self.sample(SPACE, &pool.map_or(seconds.to_string(), |pool| format!("{seconds}:{pool}")))
    }

    pub fn buckets(&self, gateway: &PodRow) -> Result<&'s Vec<BucketStats>, Gap> {
        self.query(gateway, "rgw", BUCKETS, "")
    }

    /// Without a mgr it would wait for its timeout. The last mon leaves the first to the short queries.
    pub(super) fn sample<T: 'static>(&self, query: &'static str, subject: &str) -> Result<&'s T, Gap> {
        let (status, _) = both(self.ceph_status(), self.mon_pods())?;
        if !status.mgrmap.available {
            return Err(Gap::NotOffered("no mgr is active".into()));
        }
        self.query(self.last_mon()?, "mon", query, subject)
    }

    fn ceph_query<T: 'static>(&self, command: &'static str) -> Result<&'s T, Gap> {
        let (ns, none) = (self.cluster()?.ns.clone(), String::new);
        self.get(Fact::Socket { ns, pod: none(), container: none(), daemon: none(), command })
    }
}
