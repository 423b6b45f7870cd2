//! Mons that keep requests waiting for seconds. Every change of a map waits for each mon in the quorum.

use crate::activity::Replaced;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::unread::is_unavailable;
use crate::facts::query::MonLatency;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown, Why, both, optional};
use crate::state::State;
use crate::{say, time};

/// Of a sample of three to six seconds.
const BLOCKED_SECONDS: f64 = 2.0;
const STALLED_SECONDS: f64 = 3.0;
/// Slow even for a hard disk.
const WRITE_SECONDS: f64 = 0.5;

/// The findings, and the samples that failed. A mon that is starting, being replaced or on a lost node is left to other checks.
pub(crate) fn slow_mons(facts: &Facts<'_>) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let (rows, nodes) = both(facts.mon_pods(), optional(facts.nodes()))?;
    let nodes = nodes.unwrap_or_default();
    let settled = rows
        .iter()
        .filter(|row| row.is_well() && !row.has_started_within(time::POD_START) && !is_lost(nodes, &row.node));
    let mons =
        settled.filter_map(|row| Some((row, row.daemon_id("rook-ceph-mon-").filter(|it| !it.contains("canary"))?)));
    let read = facts.each(mons, |facts, (row, id)| match facts.mon_latency(row, id) {
        Err(Gap::Unknown(it))
            if is_unavailable(&it.why) || it.why == Why::pod_is_gone() || Replaced::read(&facts.fresh())?.has(row) =>
        {
            Ok(None)
        }
        read => read.map(|it| Some(it).filter(|it| it.blocked_seconds >= BLOCKED_SECONDS)),
    })?;
    let slow = read.seen.into_iter().filter_map(|((row, id), latency)| Some(finding(facts, row, id, latency?)));
    Ok((slow.collect(), read.blind))
}

fn finding(facts: &Facts<'_>, row: &PodRow, id: &str, latency: &MonLatency) -> Finding {
    let (name, node) = (format!("mon.{id}"), &row.node);
    let write = latency.write_seconds.filter(|it| *it >= WRITE_SECONDS).map(|it| format!("{it:.1} s"));
    let (summary, remedy) = match &write {
        Some(write) => (
            say!("{} on {} is slow: its disk takes {} for each write to its store", name, node, write),
            say!("find out what keeps the disk of its store on {} busy, or give the store a faster disk", node),
        ),
        None => (
            say!("{} on {} is slow: it takes seconds to answer", name, node),
            say!("check the disk of its store on {}, and its CPU limit", node),
        ),
    };
    let blocked = Evidence::socket(&name, "mon_status", format!("waited {:.1} s", latency.blocked_seconds));
    let written = write.map(|it| Evidence::socket(&name, "perf dump", format!("rocksdb.submit_sync_latency: {it}")));
    let is_out = facts.ceph_status().is_ok_and(|it| it.quorum_names.iter().all(|other| other != id));
    let object = ObjectRef::pod_row(row, &row.ns, format!("rook-ceph-mon-{id}"));
    // One short pause, or one with a fast disk, explains nothing else.
    let has_fast_disk = latency.write_seconds.is_some_and(|it| it < WRITE_SECONDS);
    let (severity, state) = match (latency.blocked_seconds >= STALLED_SECONDS, is_out) {
        (false, _) if has_fast_disk => (Severity::Info, State::Advised),
        (true, _) if has_fast_disk => (Severity::Warning, State::Advised),
        (false, _) => (Severity::Warning, State::Advised),
        (true, false) => (Severity::Critical, State::Quorum),
        (true, true) => (Severity::Critical, State::MonStore),
    };
    Finding::new(severity, object, summary, Remedy::proved(remedy))
        .at([Place::daemon("mon", id), Place::node(node)])
        .denies(state)
        .lacks(Some(&[]))
        .evidence(written)
        .evidence([blocked])
}
