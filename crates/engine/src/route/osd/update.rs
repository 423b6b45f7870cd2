//! Whether Rook's update of the OSDs waits because Ceph lets none of them stop.

use crate::cluster::rook::operator::operator_log;
use crate::cluster::rook::rollout::progressing;
use crate::facts::optional;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, both};
use crate::objects::ceph::Pool;
use crate::objects::ceph::Status;
use crate::objects::kube::Condition;
use crate::objects::rook::CephCluster;
use crate::reads::if_offered;
use crate::time;
use crate::time::older;
use std::collections::BTreeSet;

/// Operator messages for an OSD that it cannot stop yet.
const REFUSALS: &[&str] =
    &["is not ok-to-stop. will try updating it again later", "PGs are not healthy to update OSDs"];

/// Its messages for an OSD it updates.
const STEPS: &[&str] = &["updating OSD", "creating OSD", "finished running OSDs"];

pub(crate) struct Held<'s> {
    /// Of the CephCluster.
    pub stage: &'s Condition,
    pub operator: &'s PodRow,
    pub refusal: &'s LogLine,
    pub osds: BTreeSet<u32>,
    /// Those without a replica to spare.
    pub pools: Vec<&'s Pool>,
    /// No OSD has been updated for long.
    pub is_stuck: bool,
    pub status: &'s Status,
}

pub(crate) fn held<'s>(facts: &Facts<'s>, cluster: &'s CephCluster) -> Result<Option<Held<'s>>, Gap> {
    let Some(stage) = progressing(cluster) else { return Ok(None) };
    // The condition is recreated with each OSD that is updated.
    let since = stage.last_transition_time;
    if !stage.message.contains("OSD") || !older(facts, since, time::FIRST_RETRIES) {
        return Ok(None);
    }
    let is_overdue = older(facts, since, time::MAINTENANCE);
    let read = if is_overdue { operator_log(facts)? } else { if_offered(operator_log(facts))?.flatten() };
    let Some((operator, log)) = read else { return Ok(None) };
    let Some(refusal) = refusal(facts, log) else { return Ok(None) };
    let moves_within = |limit| time::is_within(facts, log.last_of(STEPS).and_then(|line| line.at), limit);
    let is_stuck = is_overdue && !moves_within(time::MAINTENANCE);
    // The operator asks again every few seconds. An older refusal may be from before the PGs were clean.
    let is_refused_now = time::is_within(facts, refusal.at, time::FIRST_RETRIES) && !moves_within(time::FIRST_RETRIES);
    if !is_stuck && !is_refused_now {
        return Ok(None);
    }
    let status = facts.ceph_status()?;
    let pools = unstoppable_pools(facts, status, osd_of(refusal))?;
    if pools.is_empty() && !is_stuck {
        // Unread pools may hold the update.
        return if_offered(facts.pools()).map(|_| None);
    }
    Ok(Some(Held { stage, operator, refusal, osds: refused_osds(facts, log), pools, is_stuck, status }))
}

/// The newest word of the operator that it waits until OSDs may be stopped, if it still does.
pub(crate) fn refusal<'l>(facts: &Facts<'_>, log: &'l Log) -> Option<&'l LogLine> {
    refusals(facts, log).next().filter(|line| time::is_within(facts, line.at, time::RECONCILE))
}

/// The newest first. A newer Rook names the namespace of the cluster.
fn refusals<'l>(facts: &Facts<'_>, log: &'l Log) -> impl Iterator<Item = &'l LogLine> {
    let lines = log.lines.iter().rev().filter(|line| REFUSALS.iter().any(|text| line.text.contains(text)));
    lines.filter(|line| {
        let named = line.text.split_once("op-osd: [").and_then(|(_, rest)| rest.split_once(']'));
        named.is_none_or(|(ns, _)| facts.cluster().is_ok_and(|it| it.ns == ns))
    })
}

/// The OSDs that the operator has lately been refused to stop.
fn refused_osds(facts: &Facts<'_>, log: &Log) -> BTreeSet<u32> {
    refusals(facts, log).take(64).filter_map(osd_of).collect()
}

/// `OSD 3 is not ok-to-stop. …`
fn osd_of(line: &LogLine) -> Option<u32> {
    let (before, _) = line.text.split_once(" is not ok-to-stop")?;
    before.rsplit_once("OSD ")?.1.parse().ok()
}

/// Whether data is on its way: then the next OSD only waits for that.
pub(crate) fn recovers(status: &Status) -> bool {
    status.pgmap.pgs_by_state.iter().any(|state| state.count > 0 && state.has_any(&["recovering", "backfilling"]))
}

pub(crate) fn is_tight(pool: &&Pool) -> bool {
    pool.size <= pool.min_size
}

/// The pools for which Ceph refuses to stop this OSD although all PGs are clean, so that waiting does not help.
fn unstoppable_pools<'s>(facts: &Facts<'s>, status: &Status, osd: Option<u32>) -> Result<Vec<&'s Pool>, Gap> {
    let states = &status.pgmap.pgs_by_state;
    let is_clean = !states.is_empty() && states.iter().all(|it| it.count == 0 || it.is_clean());
    let Some(osd) = osd.filter(|_| is_clean) else { return Ok(Vec::new()) };
    // A bundle has no such answer.
    let (pools, answer) = both(optional(facts.pools()), optional(facts.ok_to_stop(&[osd.into()])))?;
    let is_named = |pool: &&Pool| {
        let pgs = format!("{}.", pool.pool);
        answer.is_none_or(|it| {
            !it.ok_to_stop
                && (it.bad_become_inactive.is_empty() || it.bad_become_inactive.iter().any(|it| it.starts_with(&pgs)))
        })
    };
    Ok(pools.into_iter().flatten().filter(is_tight).filter(is_named).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusals_name_their_osd() {
        for (text, expected) in [
            (
                "2024-02-02 06:03:44.734064 I | op-osd: OSD 2 is not ok-to-stop. will try updating it again later",
                Some(2),
            ),
            ("op-osd: [rook-ceph] OSD 17 is not ok-to-stop. will try updating it again later", Some(17)),
            ("op-osd: updating OSD 1 on node \"w1\"", None),
        ] {
            assert_eq!(osd_of(&LogLine { at: None, text: text.to_owned() }), expected, "{text}");
        }
    }
}
