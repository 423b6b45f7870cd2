//! One Ceph client at a time in a daemon's container, because it counts against the daemon's memory limit.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{Mutex as Queue, OwnedMutexGuard};
use tokio::time::Instant;

use super::exec::Container;
use crate::facts::Why;
use crate::lock;

/// Queries that start no Ceph client.
const LIGHT: [&str; 9] =
    ["ovn-ports", "mon-latency", "sysctls", "addresses", "cephfs-io", "throttling", "endpoint", "mounts", "process"];
/// Queries that run for each item of a sample, and the time after which the rest of the sample is skipped.
const SAMPLED: [&str; 4] = ["attrs", "bucket", "image", "object-user"];
const SAMPLE_TIME: Duration = Duration::from_secs(15);

/// The last timeout of each query.
type Timeouts = BTreeMap<String, Instant>;

#[derive(Default)]
pub(super) struct ExecQueues(Mutex<BTreeMap<Container, Arc<Queue<Timeouts>>>>);

impl ExecQueues {
    /// Waits until the container is free.
    pub async fn lock(&self, at: &Container) -> OwnedMutexGuard<Timeouts> {
        let queue = {
            let mut queues = lock(&self.0);
            queues.retain(|_, queue| Arc::strong_count(queue) > 1);
            Arc::clone(queues.entry(at.clone()).or_default())
        };
        queue.lock_owned().await
    }

    /// Runs a query in its turn. Those of its kind that wait behind it share its timeout, instead of adding theirs.
    pub async fn run(
        &self,
        at: &Container,
        query: &str,
        exec: impl Future<Output = Result<Vec<u8>, Why>>,
    ) -> Result<Vec<u8>, Why> {
        if LIGHT.contains(&query) {
            return exec.await;
        }
        let queued = Instant::now();
        let mut timeouts = self.lock(at).await;
        if timeouts.get(query).is_some_and(|last| *last > queued) {
            return Err(Why::Timeout);
        }
        if SAMPLED.contains(&query) && queued.elapsed() > SAMPLE_TIME {
            return Err(Why::NotOffered("the container was busy with other inspections".into()));
        }
        let output = exec.await;
        if output == Err(Why::Timeout) {
            timeouts.insert(query.to_owned(), Instant::now());
        }
        output
    }
}
