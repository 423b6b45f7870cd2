//! Whether a daemon responds, and how quickly.

use serde::Deserialize;

pub(super) const LIST_LATENCIES: &str = r#"require ceph python3; admin ceph osd perf | python3 -I -S -c 'import json, sys; json.dump([dict(it["perf_stats"], id=it["id"]) for it in json.load(sys.stdin)["osdstats"]["osd_perf_infos"]], sys.stdout)'"#;

/// Asks the admin socket for the version, which needs no disk, network or lock. A full backlog is EAGAIN.
pub(super) const READ_PROCESS: &str = r#"exec python3 -I -S -c '
import json, socket, sys
client = socket.socket(socket.AF_UNIX)
client.settimeout(3)
try:
    client.connect("/run/ceph/ceph-%s.asok" % sys.argv[1])
    client.sendall(json.dumps({"prefix": "version"}).encode() + bytes(1))
    while client.recv(4096): pass
    responds = True
except (socket.timeout, BlockingIOError):
    responds = False
json.dump({"responds": responds}, sys.stdout)' "$1""#;

#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct Process {
    /// Whether its admin socket answers within three seconds.
    pub responds: bool,
}

/// A line of `ceph osd perf`.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct OsdLatency {
    pub id: i64,
    pub commit_latency_ms: f64,
}

impl OsdLatency {
    /// Half a second is slow even for a hard disk.
    pub fn is_slow(&self) -> bool {
        self.commit_latency_ms >= 500.0
    }
}
