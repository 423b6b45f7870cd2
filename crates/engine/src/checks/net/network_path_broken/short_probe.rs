//! A short test of the network, between the nodes with symptoms and a few others.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};

use super::suspects::has_network;
use crate::check::Place;
use crate::cluster::csi::node_mounts::node_plugin;
use crate::cluster::mon::{ENDPOINTS, mons};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cluster::node::node_access::Access;
use crate::cluster::osd::osds::id_of;
use crate::facts::inspect::network::{Seen, Way};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown, both, optional};
use crate::objects::ceph::OsdDump;
use crate::objects::kube::{ConfigMap, Pod};

/// Nodes with symptoms that are probed, and nodes in all.
const SUSPECTS: usize = 3;
const NODES: usize = 4;
const MON_PORT: u16 = 3300;
const FIRST_OSD_PORT: u16 = 6800;
/// Nothing listens on the discard port, so "connection refused" shows that the address is reachable.
pub(crate) const CLOSED_PORT: u16 = 9;

/// The address of a running daemon.
pub(crate) struct Endpoint<'s> {
    pub node: &'s str,
    pub pod: &'s PodRow,
    pub daemon: Place,
    /// The role of its NAD; `None` on the default network.
    pub network: Option<&'s str>,
    pub address: SocketAddr,
    /// A monitor's ClusterIP.
    pub service: Option<SocketAddr>,
}

/// A container that the probe ran in.
pub(crate) struct Origin<'s> {
    pub node: &'s str,
    pub access: Access<'s>,
    pub seen: &'s Seen,
    /// A CSI node plugin, which has the network of the kernel clients.
    pub is_client: bool,
}

impl<'s> Origin<'s> {
    /// The result for an address, if it was tried.
    pub fn result(&self, address: SocketAddr) -> Option<&'s Way> {
        self.seen.ways.iter().find(|way| way.to == key(address) && way.error != "not tried")
    }
}

/// The targets, the pods that probed them, and what could not be read.
type Probed<'s> = (Vec<Endpoint<'s>>, Vec<Origin<'s>>, Vec<Unknown>);

fn key(address: SocketAddr) -> String {
    format!("{} {}", address.ip(), address.port())
}

/// Probes from one pod per node. Addresses come from the pods, because those in Ceph's maps may be stale.
pub(crate) fn probe<'s>(facts: &Facts<'s>, suspects: &[&'s str], clients: &BTreeSet<&str>) -> Result<Probed<'s>, Gap> {
    let ((nodes, networks), (osds, mons)) =
        both(both(facts.nodes(), storage_networks(facts)), both(facts.osd_pods(), mons(facts)))?;
    let is_usable = |row: &&PodRow| has_network(row) && nodes.iter().any(|it| it.name == row.node && it.is_ready());
    let mon_rows: Vec<&PodRow> = mons.iter().map(|mon| mon.pod).filter(is_usable).collect();
    // An OSD has all networks, so it stands for its node.
    let mut by_node: BTreeMap<&str, &PodRow> = BTreeMap::new();
    let mut rows: Vec<&PodRow> = osds.iter().filter(is_usable).chain(mon_rows.iter().copied()).collect();
    rows.sort_by_key(|row| row.status != "Running");
    for row in rows {
        by_node.entry(&row.node).or_insert(row);
    }
    let mut chosen: Vec<&PodRow> = suspects.iter().filter_map(|node| by_node.remove(node)).take(SUSPECTS).collect();
    chosen.extend(by_node.into_values().take(NODES - chosen.len()));

    let open = |rows: &[&'s PodRow]| facts.each(rows.to_vec(), |facts, row| facts.pod(&row.ns, &row.name));
    let map = optional(facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS));
    let ((origins, mon_pods), (map, dump)) =
        both(both(open(&chosen), open(&mon_rows)), both(map, optional(facts.osd_dump())))?;
    let listed = map.flatten().and_then(|map| map.data.get("data")).map_or("", String::as_str);
    let of_osds = origins.seen.iter().filter(|(row, _)| row.status == "Running");
    let mut endpoints: Vec<Endpoint<'s>> = of_osds.flat_map(|(row, pod)| of_osd(row, pod, &networks, dump)).collect();
    let running = mon_pods.seen.iter().filter(|(row, _)| row.status == "Running");
    endpoints.extend(running.filter_map(|(row, pod)| of_mon(row, pod, listed)));

    let accesses = origins.seen.iter().filter_map(|(_, pod)| Access::all_of(pod).next());
    let plugins = facts.fresh().each(clients.iter().take(SUSPECTS), |facts, node| {
        let (row, container) = node_plugin(facts, node)?;
        Ok(Access::all_of(facts.pod(&row.ns, &row.name)?).find(|it| it.container.name == container))
    })?;
    let unread = plugins.blind;
    let plugins = plugins.seen.into_iter().filter_map(|(_, access)| Some((access?, true)));
    let results = facts.each(accesses.map(|it| (it, false)).chain(plugins), |facts, (access, is_client)| {
        let is_attached = |role| {
            (*is_client && role == "public")
                || networks.iter().any(|it| it.role == role && it.interface_of(access.pod).is_some())
        };
        let reachable = || endpoints.iter().filter(|endpoint| endpoint.network.is_none_or(is_attached));
        let others = reachable().flat_map(|it| [Some(SocketAddr::new(it.address.ip(), CLOSED_PORT)), it.service]);
        let connect: BTreeSet<String> = others.flatten().map(key).collect();
        let measure = reachable().map(|endpoint| key(endpoint.address)).collect();
        facts.probe(access.pod, &access.container.name, Vec::from_iter(connect), measure)
    })?;
    let seen = results.seen.into_iter();
    let seen =
        seen.map(|((access, is_client), seen)| Origin { node: &access.pod.spec.node_name, access, seen, is_client });
    Ok((endpoints, seen.collect(), [results.blind, origins.blind, mon_pods.blind, unread].concat()))
}

fn of_osd<'s>(
    row: &'s PodRow,
    pod: &Pod,
    networks: &[StorageNetwork<'s>],
    dump: Option<&OsdDump>,
) -> Vec<Endpoint<'s>> {
    let Some(id) = id_of(row) else { return Vec::new() };
    let osd = dump.and_then(|dump| dump.osds.iter().find(|osd| osd.osd == id));
    let listed = osd.into_iter().flat_map(|osd| [&osd.public_addrs, &osd.cluster_addrs]).flat_map(|it| &it.addrvec);
    let listed: Vec<SocketAddr> = listed.filter(|it| it.kind == "v2").filter_map(|it| it.addr.parse().ok()).collect();
    let mut addresses: BTreeMap<IpAddr, Option<&str>> = BTreeMap::new();
    if pod.spec.host_network {
        addresses.extend(listed.iter().map(|address| (address.ip(), None)));
    } else if networks.is_empty() {
        addresses.extend(row.ip.parse().map(|ip| (ip, None)));
    }
    for network in networks {
        let address = network.interface_of(pod).and_then(|interface| interface.addresses().next());
        addresses.extend(address.map(|ip| (ip, Some(network.role))));
    }
    let endpoint = |(ip, network)| {
        let address = listed.iter().copied().find(|it| it.ip() == ip).unwrap_or(SocketAddr::new(ip, FIRST_OSD_PORT));
        Endpoint { node: &row.node, pod: row, daemon: Place::daemon("osd", id), network, address, service: None }
    };
    addresses.into_iter().map(endpoint).collect()
}

/// `listed` is `a=10.0.0.1:6789,b=…`. On the host network that is the monitor's own address, otherwise its Service's.
fn of_mon<'s>(row: &'s PodRow, pod: &Pod, listed: &str) -> Option<Endpoint<'s>> {
    let id = row.daemon_id("rook-ceph-mon-")?;
    let known =
        listed.split(',').find_map(|mon| mon.trim().strip_prefix(id)?.strip_prefix('=')?.parse::<SocketAddr>().ok());
    let known = known.map(|address| SocketAddr::new(address.ip(), MON_PORT));
    let own = SocketAddr::new(row.ip.parse().ok()?, MON_PORT);
    let (address, service) = if pod.spec.host_network { (known?, None) } else { (own, known.filter(|it| *it != own)) };
    Some(Endpoint { node: &row.node, pod: row, daemon: Place::daemon("mon", id), network: None, address, service })
}
