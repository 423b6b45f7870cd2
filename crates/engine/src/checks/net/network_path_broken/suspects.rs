//! The nodes whose symptoms may come from the network.

use std::collections::BTreeSet;

use crate::cluster::ceph::health::{acting, daemons};
use crate::cluster::mon::{Mon, mons};
use crate::cluster::osd::{by_osd, nodes_by_osd};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Why, both};
use crate::objects::ceph::Status;
use crate::route::connect::has_network;

/// Health codes that lost packets can cause.
const CODES: &[&str] =
    &["OSD_SLOW_PING_TIME_FRONT", "OSD_SLOW_PING_TIME_BACK", "MON_NETSPLIT", "SLOW_OPS", "PG_AVAILABILITY"];
/// States of PGs whose OSDs wait for each other, or do not reach the mgr.
const WAITING: &[&str] = &["laggy", "peering", "activating", "unknown"];

/// `None` if nothing points to the network. The list is empty if the symptom names no node.
pub(crate) fn suspects<'s>(facts: &Facts<'s>) -> Result<Option<Vec<&'s str>>, Gap> {
    let (status, (mons, osds)) = both(facts.ceph_status().settled(), both(mons(facts), facts.osd_pods()))?;
    let running: Vec<&Mon<'_>> = mons.iter().filter(|mon| mon.runs()).collect();
    let status = match status {
        Ok(status) => status,
        Err(unknown) if unknown.why == Why::Timeout => {
            return Ok((running.len() > 1).then(|| running.iter().filter_map(|mon| mon.node).collect()));
        }
        Err(unknown) => return Err(Gap::Unknown(unknown)),
    };
    let outside = running.iter().filter(|mon| !status.quorum_names.iter().any(|name| name == mon.id));
    let mut nodes: Vec<&str> = outside.filter_map(|mon| mon.node).collect();
    nodes.extend(unheard_osds(facts, status, osds)?);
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
        let named = daemons(detail).filter(|(kind, _)| *kind == "osd").filter_map(|(_, id)| id.parse().ok());
        nodes.extend(named.chain(acting(detail)).filter_map(|id| homes.get(&id)));
    }
    let mut seen = BTreeSet::new();
    nodes.retain(|node| seen.insert(*node));
    Ok(Some(nodes))
}

/// The nodes of OSDs that are down although their pod runs, or hangs in an init container.
fn unheard_osds<'s>(facts: &Facts<'s>, status: &Status, rows: &'s [PodRow]) -> Result<Vec<&'s str>, Gap> {
    if status.osdmap.num_up_osds >= status.osdmap.num_osds {
        return Ok(Vec::new());
    }
    let pods = by_osd(rows);
    let down = facts.osd_tree()?.osds().filter(|osd| osd.is_down()).filter_map(|osd| pods.get(&osd.id));
    Ok(down.flat_map(|osd| &osd.rows).filter(|row| has_network(row)).map(|row| row.node.as_str()).collect())
}
