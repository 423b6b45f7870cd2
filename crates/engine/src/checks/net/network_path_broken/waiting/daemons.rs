//! The mons and OSDs that wait for their peers.

use std::collections::BTreeSet;

use crate::cluster::ceph::health::{self, acting};
use crate::cluster::mon::{Mon, mons};
use crate::cluster::osd::{by_osd, nodes_by_osd};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Why, both};
use crate::hop::connect::has_network;
use crate::objects::ceph::Status;

/// Health codes that lost packets can cause.
const CODES: &[&str] =
    &["OSD_SLOW_PING_TIME_FRONT", "OSD_SLOW_PING_TIME_BACK", "MON_NETSPLIT", "SLOW_OPS", "PG_AVAILABILITY"];
/// States of PGs whose OSDs wait for each other, or do not reach the mgr.
const WAITING: &[&str] = &["laggy", "peering", "activating", "unknown"];

pub(crate) struct Daemons<'s> {
    /// Those that are out of quorum or down, although their pods have a network; then the other mons, which may not answer such a mon.
    pub pods: Vec<&'s PodRow>,
    /// Theirs, and those of the OSDs whose requests or heartbeats are late.
    pub nodes: Vec<&'s str>,
}

/// `None` if no daemon waits.
pub(crate) fn daemons<'s>(facts: &Facts<'s>) -> Result<Option<Daemons<'s>>, Gap> {
    let (status, (mons, osds)) = both(facts.ceph_status().settled(), both(mons(facts), facts.osd_pods()))?;
    let running: Vec<&Mon<'_>> = mons.iter().filter(|mon| mon.runs()).collect();
    let status = match status {
        Ok(status) => status,
        Err(unknown) if unknown.why == Why::Timeout => {
            let nodes = running.iter().filter_map(|mon| mon.node).collect();
            return Ok((running.len() > 1).then_some(Daemons { pods: Vec::new(), nodes }));
        }
        Err(unknown) => return Err(Gap::Unknown(unknown)),
    };
    let (inside, outside): (Vec<&Mon<'_>>, Vec<_>) =
        running.iter().partition(|mon| status.quorum_names.iter().any(|name| name == mon.id));
    let mut pods = Vec::from_iter(outside.iter().map(|mon| mon.pod).chain(unheard_osds(facts, status, osds)?));
    let mut nodes = Vec::from_iter(pods.iter().map(|it| it.node.as_str()));
    pods.extend(inside.iter().filter(|_| !outside.is_empty()).map(|mon| mon.pod));
    let is_waiting = status.pgmap.pgs_by_state.iter().any(|it| WAITING.iter().any(|word| it.state_name.contains(word)));
    if nodes.is_empty() && !is_waiting && CODES.iter().all(|code| status.health.raised(code).is_none()) {
        return Ok(None);
    }
    let (health, homes) = (facts.ceph_health()?, nodes_by_osd(osds));
    for detail in CODES
        .iter()
        .filter_map(|code| health.raised(code))
        .flat_map(|it| it.details().chain([it.summary.message.as_str()]))
    {
        let named = health::daemons(detail).filter(|(kind, _)| *kind == "osd").filter_map(|(_, id)| id.parse().ok());
        nodes.extend(named.chain(acting(detail)).filter_map(|id| homes.get(&id)));
    }
    let mut seen = BTreeSet::new();
    nodes.retain(|node| seen.insert(*node));
    Ok(Some(Daemons { pods, nodes }))
}

/// The OSDs that are down although their pod runs, or hangs in an init container.
fn unheard_osds<'s>(facts: &Facts<'s>, status: &Status, rows: &'s [PodRow]) -> Result<Vec<&'s PodRow>, Gap> {
    if status.osdmap.num_up_osds >= status.osdmap.num_osds {
        return Ok(Vec::new());
    }
    let pods = by_osd(rows);
    let down = facts.osd_tree()?.osds().filter(|osd| osd.is_down()).filter_map(|osd| pods.get(&osd.id));
    Ok(down.flat_map(|osd| &osd.rows).filter(|row| has_network(row)).copied().collect())
}
