//! Times the mons over the connection of the Ceph commands, so that only a slow one costs an exec of its own.

use std::collections::BTreeMap;
use std::future::pending;
use std::time::Duration;

use super::Live;
use super::ceph_exec::read_only;

/// The script of the batch answers it with the longest wait of each mon, in seconds.
pub(super) const PING: &[&str] = &["ping", "mon.*"];
/// From this wait on, the sample in a mon's pod goes on for seconds.
const SLOW_SECONDS: f64 = 0.5;
/// Ceph's commands take longer if a mon is slow, and its sample must not wait for them.
const PATIENCE: Duration = Duration::from_secs(2);

impl Live {
    /// The answer of the query `mon-latency`, if this mon was seen to be quick.
    pub(super) async fn latency_of_quick_mon(&self, ns: &str, id: &str) -> Option<Vec<u8>> {
        let exec = Some(self.ladder_of(ns)).filter(|it| !it.wanted().is_empty())?;
        let read = async {
            // The callers that want commands are looking for the way to Ceph.
            let sent = exec.climb.get_or_init(pending).await.found.as_ref()?.take(&read_only(PING))?;
            serde_json::from_slice::<BTreeMap<String, f64>>(&sent.await.ok()?.ok()?.stdout).ok()
        };
        let waits = exec.mon_waits.get_or_init(|| async { tokio::time::timeout(PATIENCE, read).await.ok().flatten() });
        let wait = *waits.await.as_ref()?.get(id).filter(|it| **it < SLOW_SECONDS)?;
        Some(serde_json::json!({"blocked_seconds": wait}).to_string().into_bytes())
    }
}
