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

/// `mon_status` needs the lock that a mon holds while it writes to its store. Only a slow answer prolongs the sample.
pub(super) const TIME_MON: &str = r#"exec python3 -I -S -c '
import json, socket, sys, time
def ask(seconds, **command):
    client = socket.socket(socket.AF_UNIX)
    client.settimeout(seconds)
    client.connect("/run/ceph/ceph-mon.%s.asok" % sys.argv[1])
    client.sendall(json.dumps(command).encode() + bytes(1))
    return json.loads(b"".join(iter(lambda: client.recv(65536), b""))[4:])
def writes(seconds):
    return ask(seconds, prefix="perf dump", logger="rocksdb")["rocksdb"]["submit_sync_latency"]
began, waits, result = time.time(), [], {}
before = writes(5)
waits.append(time.time() - began)
try:
    while (len(waits) < 4 or max(waits) > 0.5) and time.time() - began < 3.5:
        waits.append(0)
        start = time.time()
        try: ask(began + 6.5 - start, prefix="mon_status")
        finally: waits[-1] = time.time() - start
        time.sleep(0.1 if max(waits) > 0.5 else 0.01)
    after = writes(0.5)
    count = after["avgcount"] - before["avgcount"]
    if count: result["write_seconds"] = (after["sum"] - before["sum"]) / count
except socket.timeout:
    pass
json.dump(dict(result, blocked_seconds=sum(it for it in waits if it > 0.1)), sys.stdout)' "$1""#;

/// A sample of a few seconds.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct MonLatency {
    /// How long the mon kept requests waiting.
    pub blocked_seconds: f64,
    /// The average of the writes to its store, if it finished one.
    pub write_seconds: Option<f64>,
}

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
