//! OSDs that gave the monitors an address other than their node's, such as a container bridge's: they run, but no other OSD
//! can reach them.

use std::collections::BTreeMap;
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::json;

use crate::check::{Evidence, Finding, Remedy};
use crate::checks::osd::restart_osds;
use crate::cluster::osd::OsdPods;
use crate::cure::commands::{edit_cluster, patch_spec};
use crate::facts::{Facts, Gap, Settled};
use crate::lang::listed;
use crate::objects::ceph::OsdDump;
use crate::say;

/// An OSD with the address that it is known by, and that of its node.
struct Misled {
    osd: i64,
    known_as: IpAddr,
    node: IpAddr,
}

fn known_as(dump: &OsdDump, id: i64) -> Option<IpAddr> {
    let osd = dump.osds.iter().find(|osd| osd.osd == id)?;
    let address = osd.public_addrs.addrvec.first()?.host().parse().ok();
    address.filter(|address: &IpAddr| !address.is_unspecified())
}

/// The addresses of the nodes that OSDs run on, by OSD.
fn nodes(pods: &BTreeMap<i64, OsdPods<'_>>) -> BTreeMap<i64, IpAddr> {
    let address = |pods: &OsdPods<'_>| pods.rows.iter().find(|row| row.is_well())?.ip.parse().ok();
    pods.iter().filter_map(|(id, pods)| Some((*id, address(pods)?))).collect()
}

/// Those of `silent` that are known by a strange address, where the OSDs that are heard are known by that of their node.
fn find(dump: &OsdDump, silent: &[i64], nodes: &BTreeMap<i64, IpAddr>) -> Vec<Misled> {
    let both = |id: i64| Some((known_as(dump, id)?, *nodes.get(&id)?));
    let mut heard = nodes.keys().filter(|id| !silent.contains(id)).filter_map(|id| both(*id)).peekable();
    if heard.peek().is_none() || heard.any(|(known_as, node)| known_as != node) {
        return Vec::new();
    }
    let misled = silent.iter().filter_map(|&osd| {
        let (known_as, node) = both(osd)?;
        (known_as != node).then_some(Misled { osd, known_as, node })
    });
    misled.collect()
}

/// The smallest usual range that holds the nodes and not the strange addresses.
fn range(nodes: impl Iterator<Item = IpAddr> + Clone, strange: &[Misled]) -> Option<IpNet> {
    let first = nodes.clone().next()?;
    let longest = if first.is_ipv4() { 24 } else { 64 };
    let ranges = (8..=longest).rev().filter_map(|length| IpNet::new(first, length).ok());
    let holds = |range: &IpNet| nodes.clone().all(|node| range.contains(&node));
    ranges.map(|range| range.trunc()).find(holds).filter(|range| !strange.iter().any(|it| range.contains(&it.known_as)))
}

/// The same finding, if these OSDs are looked for at the wrong address.
pub(crate) fn explain(
    facts: &Facts<'_>,
    silent: &[i64],
    pods: &BTreeMap<i64, OsdPods<'_>>,
    finding: &Finding,
) -> Result<Option<Finding>, Gap> {
    if !facts.ceph_cluster()?.spec.network.is_host() {
        return Ok(None);
    }
    let Ok(dump) = facts.osd_dump().settled()? else { return Ok(None) };
    let nodes = nodes(pods);
    let misled = find(dump, silent, &nodes);
    if misled.is_empty() {
        return Ok(None);
    }
    let strange = listed(misled.iter().map(|it| format!("osd.{} {}", it.osd, it.known_as)));
    let summary = say!(
        "{}; other OSDs try to reach it at the wrong address ({}), such as that of a container bridge",
        finding.summary,
        strange
    );
    let cluster = facts.cluster()?;
    let (find, set) = match range(nodes.values().copied(), &misled) {
        Some(range) => (
            say!(
                "find the node network ({}, if that is its range): it belongs in network.addressRanges.public of the CephCluster",
                range
            ),
            patch_spec(cluster, json!({"network": {"addressRanges": {"public": [range.to_string()]}}})),
        ),
        None => (
            say!("find the node network: it belongs in network.addressRanges.public of the CephCluster"),
            edit_cluster(cluster),
        ),
    };
    let remedy = Remedy::proved(find.then_interrupting(
        say!("an OSD whose node has no address in that range does not start, so check every node"),
        say!("Set it there, then restart these OSDs: they pick their address from it"),
    ))
    .step(set);
    let remedy =
        remedy.step(restart_osds(cluster, misled.iter().map(|it| it.osd)).when("when the operator has taken it up"));
    let seen = misled
        .iter()
        .map(|it| Evidence::ceph("osd dump", format!("osd.{} at {}, its node has {}", it.osd, it.known_as, it.node)));
    Ok(Some(finding.clone().explained(summary, remedy).evidence(seen)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_strange_address_is_one_that_no_brother_has() {
        let nodes = (0..).zip(["10.0.0.1", "10.0.0.2"].map(|ip| ip.parse().unwrap())).collect();
        let found = |addresses: [&str; 2]| {
            let osds = (0..).zip(addresses).map(|(id, ip)| {
                json!({"osd": id, "public_addrs": {"addrvec": [{"type": "v2", "addr": format!("{ip}:6800")}]}})
            });
            let dump = json!({"osds": osds.collect::<Vec<_>>()});
            let misled = find(&serde_json::from_value(dump).unwrap(), &[1], &nodes);
            misled.first().map(|it| it.known_as.to_string())
        };
        assert_eq!(found(["10.0.0.1", "172.17.0.1"]).as_deref(), Some("172.17.0.1"));
        assert_eq!(found(["10.0.0.1", "10.0.0.2"]), None);
        // A network of their own: no address is that of the node.
        assert_eq!(found(["10.9.0.1", "10.9.0.2"]), None);
        let addresses = ["192.168.60.14", "192.168.61.2"].map(|ip| ip.parse().unwrap());
        assert_eq!(range(addresses.into_iter(), &[]).map(|it| it.to_string()).as_deref(), Some("192.168.60.0/23"));
    }
}
