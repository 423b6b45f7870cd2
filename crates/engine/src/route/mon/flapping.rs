//! Whether a mon stays in the quorum while its process keeps running.

use crate::check::Evidence;
use crate::cluster::mon::Mon;
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap};
use crate::time;

/// A restart and a drain make two.
pub(crate) const EXITS: usize = 3;

/// The operator's records of its exits; none if they are too few, or the next is overdue.
pub(crate) fn exits(facts: &Facts<'_>, mon: &Mon<'_>) -> Result<Vec<Evidence>, Gap> {
    let (operator, log) = operator_log(facts)?.ok_or_else(|| Gap::NotOffered("the operator has no pod".into()))?;
    let (ns, marked) = (&facts.cluster()?.ns, format!("marking mon \"{}\" out of quorum", mon.id));
    // One operator may have several clusters, whose mons have the same names.
    let is_only_cluster = facts.ceph_clusters()?.len() == 1;
    let lines =
        log.lines.iter().filter(|it| it.text.contains(&marked) && time::is_within(facts, it.at, time::MAINTENANCE));
    let mut lines = Vec::from_iter(lines.filter(|it| is_only_cluster || it.text.contains(&format!("[{ns}]"))));
    if lines.len() < EXITS {
        return Ok(Vec::new());
    }
    let running =
        facts.pod(ns, &mon.pod.name)?.statuses().find(|it| it.name == "mon").and_then(|it| it.state.running.as_ref());
    let Some(started) = running.and_then(|it| it.started_at) else { return Ok(Vec::new()) };
    lines.retain(|it| it.at.is_some_and(|at| at.duration_since(started) > time::POD_START));
    let goes_on = match lines[..] {
        [.., before, last] if lines.len() >= EXITS => last
            .at
            .zip(before.at)
            .is_some_and(|(last, before)| time::is_within(facts, Some(last), last.duration_since(before) * 2)),
        _ => false,
    };
    let quotes = lines.into_iter().rev().map(|it| Evidence::log(&operator.ns, &operator.name, OPERATOR, it));
    Ok(quotes.filter(|_| goes_on).collect())
}
