//! Test connections to Ceph's daemons: from the pods whose requests wait, and from a Ceph pod on each of a few nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

pub(crate) use super::endpoints::{Endpoint, Peers};
use super::endpoints::{of_mds_or_mgr, of_mon, of_osd};
use super::requester::{Requester, Role, node_plugin};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::mon::{ENDPOINTS, PREFIX, mons};
use crate::cluster::net::networks::storage_networks;
use crate::cluster::node::node_access::Access;
use crate::cluster::rook::daemons::daemon_of;
use crate::facts::inspect::network::{Seen, Way};
use crate::facts::tables::PodRow;
use crate::facts::{Fact, Facts, Gap, Settled, Unknown, both, known, optional};
use crate::objects::kube::ConfigMap;
use crate::time;

/// Nodes with symptoms that are probed, and nodes in all.
const SUSPECTS: usize = 3;
const NODES: usize = 4;
/// Node plugins that are probed for comparison. One of them may be on the node of the daemon.
const PEER_PLUGINS: usize = 2;
/// Daemons that are probed from their own pods.
const DAEMONS: usize = 5;
/// A requester connects to one OSD on each of so many nodes.
pub(super) const OSD_NODES: usize = 16;
/// Nothing listens on the discard port, so "connection refused" shows that the address is reachable.
pub(crate) const CLOSED_PORT: u16 = 9;

/// A container that the probe ran in.
pub(crate) struct Origin<'s> {
    pub node: &'s str,
    pub access: Access<'s>,
    pub seen: &'s Seen,
    /// `None` for a daemon that stands for its node.
    pub requester: Option<Requester<'s>>,
    /// No request of its own waits: it is only compared with one that does.
    pub is_peer: bool,
}

impl<'s> Origin<'s> {
    /// The result for an address, if it was tried.
    pub fn result(&self, address: SocketAddr) -> Option<&'s Way> {
        self.seen.ways.iter().find(|way| way.to == key(address) && way.error != "not tried")
    }

    pub fn is_in(&self, pod: &PodRow) -> bool {
        (&self.access.pod.metadata.namespace, &self.access.pod.metadata.name) == (&pod.ns, &pod.name)
    }

    pub fn is_mon(&self) -> bool {
        self.access.pod.metadata.name.starts_with(PREFIX)
    }

    pub fn is_client(&self) -> bool {
        self.requester.as_ref().is_some_and(|it| it.role != Role::Daemon)
    }

    /// The command that connects from here to this address.
    pub fn repeat(&self, to: &Way) -> String {
        let (pod, container) = (&self.access.pod.metadata, &self.access.container.name);
        let test = format!("timeout 3 bash -c ': </dev/tcp/{}'", to.to.replace(' ', "/"));
        format!("kubectl -n {} exec {} -c {container} -- {test}", pod.namespace, pod.name)
    }
}

pub struct Probed<'s> {
    pub(crate) endpoints: Vec<Endpoint<'s>>,
    /// The daemons come first.
    pub(crate) origins: Vec<Origin<'s>>,
    pub(crate) unread: Vec<Unknown>,
}

pub(super) fn key(address: SocketAddr) -> String {
    format!("{} {}", address.ip(), address.port())
}

/// Whether a pod has an address, and a container that may be using it.
pub(crate) fn has_network(row: &PodRow) -> bool {
    !row.ip.is_empty() && (row.status == "Running" || row.is_initializing())
}

/// One exec in each pod. A daemon on the node of a requester tells a fault of that pod from one of the node.
pub(crate) fn probe<'s>(facts: &Facts<'s>, suspects: &[&'s str], from: &[Requester<'s>]) -> Result<Probed<'s>, Gap> {
    let ((nodes, networks), (osds, mons)) =
        both(both(facts.nodes(), storage_networks(facts)), both(facts.osd_pods(), mons(facts)))?;
    let is_usable = |row: &&PodRow| has_network(row) && nodes.iter().any(|it| it.name == row.node && it.is_ready());
    let (waiting, from): (Vec<_>, Vec<_>) =
        from.iter().filter(|it| is_usable(&it.pod)).partition(|it| it.role == Role::Daemon);
    let waiting = Vec::from_iter(waiting.iter().map(|it| it.pod).take(DAEMONS));
    let is_wanted = |kind| from.iter().any(|it| it.role.daemons().contains(&kind));
    let mon_rows: Vec<&PodRow> = mons.iter().map(|mon| mon.pod).filter(is_usable).collect();
    // An OSD has all networks, so it stands for its node.
    let mut by_node: BTreeMap<&str, &PodRow> = BTreeMap::new();
    let mut rows: Vec<&PodRow> = osds.iter().filter(is_usable).chain(mon_rows.iter().copied()).collect();
    rows.sort_by_key(|row| row.status != "Running");
    for row in &rows {
        by_node.entry(&row.node).or_insert(row);
    }
    let first = suspects
        .iter()
        .copied()
        .chain(waiting.iter().copied().chain(from.iter().map(|it| it.pod)).map(|it| it.node.as_str()));
    let mut chosen: Vec<&PodRow> = first.filter_map(|node| by_node.remove(node)).take(SUSPECTS).collect();
    chosen.extend(by_node.into_values().take(if is_wanted("osd") { OSD_NODES } else { NODES } - chosen.len()));
    // A daemon that waits and a neighbour that does not. One of them may stand for the node already.
    let waits = |name: &str| waiting.iter().any(|it| it.name == name);
    let neighbours = waiting.iter().filter_map(|own| rows.iter().find(|it| it.node == own.node && !waits(&it.name)));
    let mut names = BTreeSet::from_iter(chosen.iter().take(NODES).map(|it| &it.name));
    let pairs = Vec::from_iter(waiting.iter().chain(neighbours).copied().filter(|it| names.insert(&it.name)));

    let aside = facts.fresh();
    let of_kind = |kind, rows: Result<&'s [PodRow], Gap>| if is_wanted(kind) { optional(rows) } else { Ok(None) };
    let others: [_; 2] = both(of_kind("mgr", aside.mgr_pods()), of_kind("mds", aside.mds_pods()))?.into();
    let others = Vec::from_iter(others.into_iter().flatten().flatten().filter(|it| it.is_well() && is_usable(it)));
    let has_mds = others.iter().any(|it| daemon_of(it).is_some_and(|it| it.as_daemon("mds").is_some()));
    let filesystems = has_mds.then(|| aside.fs_dump().settled()).transpose();
    let open = |rows: &[&'s PodRow]| facts.each(rows.to_vec(), |facts, row| facts.pod(&row.ns, &row.name));
    let peers = peer_plugins(&aside, &from, &chosen)?;
    let clients = facts.each(from.iter().copied().chain(&peers), |facts, it| it.access(facts));
    let map = optional(facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS));
    let ((((hosts, pairs), mon_pods), (others, clients)), (map, (dump, filesystems))) = both(
        both(both(both(open(&chosen), open(&pairs)), open(&mon_rows)), both(open(&others), clients)),
        both(map, both(optional(facts.osd_dump()), filesystems)),
    )?;
    let mut gaps = Vec::new();
    let filesystems = filesystems.and_then(|it| known(it, &mut gaps));
    let listed = map.flatten().and_then(|map| map.data.get("data")).map_or("", String::as_str);
    let of_osds = hosts.seen.iter().filter(|(row, _)| row.status == "Running");
    let mut endpoints: Vec<Endpoint<'s>> = of_osds.flat_map(|(row, pod)| of_osd(row, pod, &networks, dump)).collect();
    let running = mon_pods.seen.iter().filter(|(row, _)| row.status == "Running");
    endpoints.extend(running.flat_map(|(row, pod)| of_mon(row, pod, listed)));
    endpoints.extend(others.seen.iter().filter_map(|(row, pod)| of_mds_or_mgr(row, pod, &networks, filesystems)));
    endpoints.retain(|it| it.peers != Peers::Clients || !from.is_empty());

    // Then the mounts use the network of a holder pod, and not that of the host.
    let has_holders =
        !networks.is_empty() && plugins(&aside)?.iter().any(|it| it.metadata.name.contains("plugin-holder-"));
    let daemons = hosts
        .seen
        .iter()
        .take(NODES)
        .chain(&pairs.seen)
        .filter_map(|(_, pod)| Some((Access::all_of(pod).next()?, None)));
    let requesters = clients.seen.iter().filter_map(|(it, access)| Some(((*access)?, Some((*it).clone()))));
    let results = facts.each(daemons.chain(requesters), |facts, (access, requester)| {
        let role = requester.as_ref().map(|it| it.role);
        let is_attached = |network| match role {
            Some(Role::Provisioner(_)) => network == "public",
            Some(Role::NodePlugin) => network == "public" && !has_holders,
            Some(Role::Operator) => false,
            None | Some(Role::Daemon) => {
                networks.iter().any(|it| it.role == network && it.interface_of(access.pod).is_some())
            }
        };
        let is_needed = |to: &&Endpoint<'_>| role.is_none_or(|it| it.daemons().iter().any(|kind| to.is_of(kind)));
        let reachable = || {
            endpoints
                .iter()
                .filter(is_needed)
                .filter(|to| to.is_open_to(access.pod))
                .filter(|to| to.network.is_none_or(is_attached))
        };
        let others = reachable().flat_map(|it| [Some(SocketAddr::new(it.address.ip(), CLOSED_PORT)), it.service]);
        let connect: BTreeSet<String> = others.flatten().map(key).collect();
        let measure = reachable().map(|endpoint| key(endpoint.address)).collect();
        facts.probe(access.pod, &access.container.name, Vec::from_iter(connect), measure)
    })?;
    let origins = results.seen.into_iter();
    let origins = origins.map(|((access, requester), seen)| {
        let is_peer = peers.iter().any(|it| it.pod.name == access.pod.metadata.name);
        Origin { node: &access.pod.spec.node_name, access, seen, requester, is_peer }
    });
    let mut origins = Vec::from_iter(origins);
    // Only a neighbour tells a fault of its pod from one of its node.
    let beside = origins.iter().filter(|it| !it.is_client() && !waits(&it.access.pod.metadata.name));
    let nodes = BTreeSet::from_iter(beside.map(|it| it.node));
    for origin in origins.iter_mut().filter(|it| !it.is_client() && nodes.contains(it.node)) {
        let pod = waiting.iter().find(|it| it.name == origin.access.pod.metadata.name);
        origin.requester = pod.map(|it| Requester::daemon(it));
    }
    let mut unread =
        [results.blind, hosts.blind, pairs.blind, mon_pods.blind, others.blind, clients.blind, gaps].concat();
    unread.retain(|it| match &it.fact {
        Fact::Inspect { pod, .. } | Fact::Object { name: pod, .. } => peers.iter().all(|it| it.pod.name != *pod),
        _ => true,
    });
    Ok(Probed { origins, endpoints, unread })
}

/// A node plugin is on the host network, unlike the daemons. Only another one shows whether its node or the other end filters.
fn peer_plugins<'s>(
    facts: &Facts<'s>,
    from: &[&Requester<'s>],
    daemons: &[&PodRow],
) -> Result<Vec<Requester<'s>>, Gap> {
    let nodes = Vec::from_iter(from.iter().filter(|it| it.role == Role::NodePlugin).map(|it| &it.pod.node));
    let others = daemons.iter().filter(|it| !nodes.is_empty() && !nodes.contains(&&it.node)).take(PEER_PLUGINS);
    let found = facts.each(others, |facts, it| node_plugin(facts, &it.node))?.seen.into_iter().filter_map(|(_, it)| it);
    Ok(found.filter(|it| !it.pod.has_started_within(time::FIRST_RETRIES)).collect())
}
