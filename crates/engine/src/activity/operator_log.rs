//! The operator's log: which of its warnings and errors still hold.

use std::collections::HashMap;
use std::ops::RangeInclusive;

use jiff::Timestamp;

use super::{events, repaired, retries};
use crate::check::Activity;
use crate::cluster::kube::refusal::{granted, refusal};
use crate::cluster::rook::rollout::{RECONCILE_ENDS, is_only_cluster};
use crate::facts::{Facts, Gap, Log, LogLine, optional};
use crate::status::message;

pub(super) const CONTAINER: &str = "rook-ceph-operator";

const RECONCILE_BEGINS: &str = "reconciling ceph cluster";
/// Loggers of the steps that every reconcile of the CephCluster takes.
const STEPS: &[&str] =
    &["op-mon:", "op-mgr:", "op-osd:", "op-config:", "cluster-controller:", "ceph-cluster-controller:"];

/// An index of the log, for many questions.
pub(crate) struct OperatorLog {
    /// When each warning or error was logged, in order.
    occurrences: HashMap<String, Vec<Timestamp>>,
    /// The reconciles of the CephCluster that succeeded, in order.
    reconciles: Vec<RangeInclusive<Timestamp>>,
    /// The last sign of life. An operator that hangs has not stopped failing.
    alive: Option<Timestamp>,
}

impl OperatorLog {
    pub fn new(facts: &Facts<'_>, log: &Log) -> Self {
        let mut occurrences: HashMap<String, Vec<Timestamp>> = HashMap::new();
        let (mut began, mut reconciles) = (None, Vec::new());
        for line in &log.lines {
            if let Some((message, at)) = complaint(&line.text).zip(line.at) {
                occurrences.entry(shape(message)).or_default().push(at);
            } else if line.text.contains(RECONCILE_ENDS) {
                reconciles.extend(began.take().map(|began| began..=line.at.unwrap_or(began)));
            } else if line.text.contains(RECONCILE_BEGINS) {
                began = line.at;
            }
        }
        // With several clusters, it may have been another one's reconcile.
        let is_alone = is_only_cluster(facts).unwrap_or(false);
        let checked = facts.ceph_cluster().ok().and_then(|cluster| cluster.status.ceph.last_checked.parse().ok());
        let alive = log.lines.iter().rev().find_map(|line| line.at).max(checked);
        reconciles.retain(|_| is_alone);
        Self { occurrences, reconciles, alive }
    }

    /// Those of these lines that still hold.
    pub fn current<'l>(
        &self,
        facts: &Facts<'_>,
        lines: impl IntoIterator<Item = &'l LogLine>,
    ) -> Result<Vec<&'l LogLine>, Gap> {
        let mut current = Vec::new();
        for line in lines {
            let activity = line.at.map_or(Ok(Activity::Current), |at| self.activity(facts, &line.text, at))?;
            current.extend((activity == Activity::Current).then_some(line));
        }
        Ok(current)
    }

    /// Of a line that was logged at this time. Its last repetition decides.
    pub(super) fn activity(&self, facts: &Facts<'_>, line: &str, at: Timestamp) -> Result<Activity, Gap> {
        let Some(message) = complaint(line) else { return Ok(Activity::Current) };
        let times = self.occurrences.get(&shape(message)).map_or(&[][..], Vec::as_slice);
        let last = times.last().copied().unwrap_or(at);
        let is_reconciled = self.reconciles.last().is_some_and(|it| *it.start() > last);
        if STEPS.iter().any(|step| message.starts_with(step)) && is_reconciled {
            return Ok(Activity::Over);
        }
        if message::is_cancelled(facts, message, last)? {
            return Ok(Activity::Over);
        }
        if let Some(name) = logged_resource(message)
            && events::is_name_reconciled_since(facts, name, last)?
        {
            return Ok(Activity::Over);
        }
        match failed_resource(message) {
            // Silence proves nothing here: the next reconcile may hang. One that succeeds leaves an Event.
            Some((kind, name)) => events::of_reconcile_error(facts, kind, name, message, last),
            None if self.has_stopped(line) && repaired::is_repaired(facts, message, last)? => Ok(Activity::Over),
            None => message::activity(facts, None, message, last),
        }
    }

    /// Whether the next retry of an error that names no resource is overdue. The operator may only have backed off.
    pub fn has_stopped(&self, line: &str) -> bool {
        let message = complaint(line).filter(|it| failed_resource(it).is_none());
        let times = message.and_then(|it| self.occurrences.get(&shape(it)));
        times.zip(self.alive).is_some_and(|(times, alive)| retries::have_stopped(times, alive))
    }

    /// Whether the next attempt would fail too: its permission is still missing, or the last two reconciles both logged it.
    pub fn would_recur(&self, facts: &Facts<'_>, line: &str) -> Result<bool, Gap> {
        let times = Self::shape_of(line).and_then(|it| self.occurrences.get(&it)).map_or(&[][..], Vec::as_slice);
        let has_logged = |reconcile: &RangeInclusive<Timestamp>| times.iter().any(|at| reconcile.contains(at));
        if self.reconciles.last_chunk::<2>().is_some_and(|it| it.iter().all(has_logged)) {
            return Ok(true);
        }
        refusal(line).map_or(Ok(false), |request| Ok(optional(granted::is_denied(facts, &request))? == Some(true)))
    }

    /// `None` for a line that is neither a warning nor an error.
    pub fn shape_of(line: &str) -> Option<String> {
        complaint(line).map(shape)
    }
}

/// The message of a warning or an error, in Rook's format or in that of Kubernetes' libraries.
fn complaint(line: &str) -> Option<&str> {
    let is_klog = line.starts_with(['E', 'W']) && line[1..].starts_with(|c: char| c.is_ascii_digit());
    let of_klog = || is_klog.then(|| line.split_once("] ")).flatten();
    line.split_once(" E | ").or_else(|| line.split_once(" W | ")).or_else(of_klog).map(|(_, message)| message)
}

/// A message without the times, addresses and hashes that differ from try to try. Small numbers name an OSD, and stay.
pub(crate) fn shape(message: &str) -> String {
    const WORDS: usize = 48;
    let is_stable = |word: &&str| word.bytes().filter(u8::is_ascii_digit).count() < 4;
    message.split_whitespace().filter(is_stable).take(WORDS).collect::<Vec<_>>().join(" ")
}

/// Kind and name in `failed to reconcile CephBlockPool "rook-ceph/fast"`.
pub(crate) fn failed_resource(message: &str) -> Option<(&str, &str)> {
    let (kind, rest) = message.split_once("failed to reconcile ")?.1.split_once(" \"")?;
    let (_, name) = rest.split_once('"')?.0.split_once('/')?;
    (kind.starts_with("Ceph") && !kind.contains(' ')).then_some((kind, name))
}

/// The name in `file-controller: [rook-ceph/shared] failed to reconcile`, which Rook logs without the kind.
pub(super) fn logged_resource(message: &str) -> Option<&str> {
    let (key, rest) = message.split_once(": [")?.1.split_once("] ")?;
    Some(key.split_once('/')?.1).filter(|_| rest.starts_with("failed to reconcile"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retries_share_a_shape_and_osds_do_not() {
        let of = |line: &str| complaint(line).map(shape);
        let dial = |port: u32| of(&format!("E0711 07:13:43 1 reflector.go:204] read tcp 10.0.0.1:{port}: reset"));
        assert_eq!(dial(40_001), dial(51_234));
        assert_eq!(of("2026-01-01 07:13:43.1 W | op-osd: OSD 1 is down").as_deref(), Some("op-osd: OSD 1 is down"));
        assert_eq!(of("2026-01-01 07:13:43.1 I | op-osd: OSD 1 is down"), None);
    }

    #[test]
    fn a_failed_reconcile_names_its_resource() {
        let line = r#"ceph-block-pool-controller: failed to reconcile CephBlockPool "storage/fast". failed to create"#;
        assert_eq!(failed_resource(line), Some(("CephBlockPool", "fast")));
        assert_eq!(logged_resource("file-controller: [storage/shared] failed to reconcile failed to"), Some("shared"));
        assert_eq!(logged_resource("op-mon: [storage/ceph] failed to check mon health"), None);
        assert_eq!(failed_resource(r#"nodedaemon: failed to reconcile the node "a/b""#), None);
    }
}
