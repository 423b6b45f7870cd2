//! Why the others do not hear an OSD that runs: what it and they say of it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use jiff::SignedDuration;
use serde_json::json;

use super::lost::Lost;
use super::wrong_address;
use crate::check::{Evidence, Finding, Remedy, quote};
use crate::checks::osd::restart_osds;
use crate::cluster::net::networks::storage_networks;
use crate::cluster::osd::OsdPods;
use crate::cluster::osd::heartbeats::{Silence, silences};
use crate::cure::commands::patch_spec;
use crate::facts::{Cluster, Facts, Gap, Settled, optional};
use crate::lang::listed;
use crate::objects::ceph::host;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, quoted};
use crate::time::older;

/// OSD logs to read; each OSD pings many others.
const READ: usize = 3;
/// An OSD known to be down is no longer pinged, so the last missed reply may be hours old.
const LATELY: SignedDuration = SignedDuration::from_hours(24);

pub(crate) fn explain(
    facts: &Facts<'_>,
    osds: &[&Lost<'_>],
    pods: &BTreeMap<i64, OsdPods<'_>>,
    finding: Finding,
) -> Result<Finding, Gap> {
    let silent: Vec<i64> = osds.iter().filter(|osd| osd.is_unheard()).map(|osd| osd.id).collect();
    if silent.is_empty() || facts.cluster()?.external {
        return Ok(finding);
    }
    if let Some(finding) = wrong_address::explain(facts, &silent, pods, &finding)? {
        return Ok(finding);
    }
    if of_another_family(facts, facts.ceph_cluster()?, &silent, pods)? {
        return Ok(bound_to_ipv4(facts.cluster()?, &silent, finding));
    }
    unreached(facts, &silent, pods, finding)
}

/// Ceph binds to IPv4 by default, and such a pod has no IPv4 address.
fn of_another_family(
    facts: &Facts<'_>,
    cluster: &CephCluster,
    silent: &[i64],
    pods: &BTreeMap<i64, OsdPods<'_>>,
) -> Result<bool, Gap> {
    let network = &cluster.spec.network;
    let is_ipv6 = |text: &str| text.parse::<IpAddr>().is_ok_and(|address| address.is_ipv6());
    // The row shows only the first address.
    let row = silent.iter().filter_map(|id| pods.get(id)).flat_map(|pods| &pods.rows).find(|row| is_ipv6(&row.ip));
    let Some(row) = row.filter(|_| network.ip_family != "IPv6" && !network.dual_stack) else { return Ok(false) };
    let Ok(pod) = facts.pod(&cluster.metadata.namespace, &row.name).settled()? else { return Ok(false) };
    let addresses = &pod.status.pod_ips;
    Ok(!addresses.is_empty() && addresses.iter().all(|it| is_ipv6(&it.ip)))
}

fn bound_to_ipv4(cluster: &Cluster, silent: &[i64], finding: Finding) -> Finding {
    let summary =
        say!("{}; they bind to IPv4, which is Ceph's default, but their pods have only IPv6", finding.summary);
    let remedy = Remedy::proved(say!(
        "set network.ipFamily of the CephCluster to IPv6; Rook before 1.5 needs ms_bind_ipv4 = false and ms_bind_ipv6 = true in the ConfigMap rook-config-override instead. Then restart the OSDs"
    ))
    .step(patch_spec(cluster, json!({"network": {"ipFamily": "IPv6"}})))
    .step(restart_osds(cluster, silent.iter().copied()).when("when the operator has taken it up"));
    finding.explained(summary, remedy)
}

/// The peers that report these as unresponsive, and where.
fn unreached(
    facts: &Facts<'_>,
    silent: &[i64],
    pods: &BTreeMap<i64, OsdPods<'_>>,
    finding: Finding,
) -> Result<Finding, Gap> {
    let here: BTreeSet<&str> = silent.iter().filter_map(|id| pods.get(id)?.node()).collect();
    let is_other = |pods: &&OsdPods<'_>| pods.is_well() && pods.node().is_some_and(|node| !here.contains(node));
    let others = pods.values().filter(|pods| !silent.contains(&pods.id)).filter(is_other);
    let rows = others.filter_map(|pods| pods.rows.first().copied()).take(READ);
    let logs = facts.each(rows, |facts, row| facts.log(&row.ns, &row.name, "osd"))?;
    let said = logs.seen.iter().flat_map(|(row, log)| silences(row, log));
    let mut found: BTreeMap<i64, (Silence<'_>, Evidence)> = BTreeMap::new();
    for said in said.filter(|(silence, _)| silent.contains(&silence.osd) && !older(facts, silence.line.at, LATELY)) {
        found.entry(said.0.osd).or_insert(said);
    }
    if found.is_empty() {
        return Ok(finding.evidence(own_words(facts, silent, pods)?));
    }
    let addresses = listed(found.values().map(|(silence, _)| silence.address));
    let nodes = || listed(here.iter().copied());
    let summary = say!("{}; other OSDs get no reply to their heartbeats at {}", finding.summary, addresses);
    let restart = restart_osds(facts.cluster()?, silent.iter().copied());
    let asked: Vec<IpAddr> = found.values().filter_map(|(silence, _)| host(silence.address).parse().ok()).collect();
    let evidence: Vec<Evidence> = found.values().map(|(_, evidence)| evidence.clone()).take(2).collect();
    if let Some((network, master)) = macvlan(facts, &asked)? {
        let summary = say!(
            "{}, on the macvlan network {}, which the host firewall does not filter; inferred from that: the node's underlying network is dropping its frames",
            summary,
            network
        );
        let remedy = Remedy::proved(say!(
            "allow the network underlying {} to carry frames with the pods' own MAC addresses. For a virtual machine, allow promiscuous mode and forged transmits (vSphere) or MAC spoofing (Hyper-V), or disable port security (OpenStack); on a switch, check the port's VLAN and MAC address limit. Where that is not allowed, use ipvlan. If small packets get through, compare the MTU. Then restart these OSDs",
            nodes()
        ))
        .steps(here.iter().map(|node| Command::reads(format!("ip -s link show{master}")).on(*node)))
        .step(restart.when("when the frames pass"));
        return Ok(finding.explained(summary, remedy).inferred().evidence(evidence));
    }
    let remedy = Remedy::proved(say!(
        "open ports 6800 to 7568 in the firewall on {} to allow OSD traffic (firewalld: the ceph service). If they are open, large packets are being dropped along the path: set the pod network's MTU to a size that every link supports. \"kubectl rookdoctor probe\" shows which of the two it is. Then restart these OSDs",
        nodes()
    ));
    let open = Command::changes("firewall-cmd --add-service=ceph && firewall-cmd --permanent --add-service=ceph");
    let remedy = remedy.steps(here.iter().map(|node| open.clone().on(*node).when("if the node runs firewalld")));
    let remedy = remedy.step(restart.when("when the storage network works"));
    Ok(finding.explained(summary, remedy).inferred().evidence(evidence))
}

/// The first OSD's own message about being unreachable.
fn own_words(facts: &Facts<'_>, silent: &[i64], pods: &BTreeMap<i64, OsdPods<'_>>) -> Result<Option<Evidence>, Gap> {
    let Some(row) = silent.iter().find_map(|id| pods.get(id)?.rows.first()) else { return Ok(None) };
    let log = optional(facts.log(&row.ns, &row.name, "osd"))?;
    Ok(log.and_then(|log| quote(&row.ns, &row.name, "osd", log, &["heartbeat_check", "wrongly marked me down"])))
}

/// The storage network of kind macvlan that has one of these addresses, and its interface on the host, after a space.
fn macvlan(facts: &Facts<'_>, addresses: &[IpAddr]) -> Result<Option<(String, String)>, Gap> {
    let Ok(networks) = storage_networks(facts).settled()? else { return Ok(None) };
    Ok(networks.iter().filter_map(|network| network.attachment).find_map(|nad| {
        let subnets = nad.ipam().subnets();
        let has = addresses.iter().any(|address| subnets.iter().any(|subnet| subnet.contains(address)));
        let plugin = nad.plugins().ok()?.into_iter().find(|plugin| has && plugin.kind == "macvlan")?;
        let master = plugin.master.as_str().filter(|master| !master.is_empty());
        Some((nad.full_name(), master.map(|master| format!(" {}", quoted(master))).unwrap_or_default()))
    }))
}
