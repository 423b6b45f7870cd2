//! Probe sources and targets.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};

use super::{Asker, Link, Network, Party, Target};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::mon::{ENDPOINTS, mons};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cluster::osd::{by_osd, nodes_by_osd};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Unknown, Why, both};
use crate::objects::ceph::{Addresses, OsdDump};
use crate::objects::kube::ConfigMap;
use crate::objects::multus::interfaces;
use crate::shell::{Command, quoted};

/// Maximum nodes to probe from. Commands run eight at a time, and the result should arrive within a minute.
const NODES: usize = 24;
/// Nodes that each is measured against, and addresses that it tries: they are part of the command's address, which
/// proxies cut.
const MEASURED: usize = 24;
const TRIED: usize = 160;

const LOG_COLLECTOR: &str = "log-collector";
/// Where an OSD listens first.
const FIRST_PORT: u16 = 6800;

/// All available probe sources and their targets.
#[derive(Debug, Default)]
pub struct Places {
    pub askers: Vec<Asker>,
    pub targets: Vec<Target>,
    /// Total number of nodes, if only a sample is probed from.
    pub sampled: Option<usize>,
    pub blind: Vec<Unknown>,
    /// Daemons that are down, and so cannot be probed.
    pub stopped: BTreeSet<String>,
}

/// Pods that run, and the addresses that Ceph has for its daemons; where Ceph does not answer, those that Kubernetes has.
pub fn places(facts: &Facts<'_>) -> Result<Places, Gap> {
    let (askers, targets) = both(askers(facts), targets(facts))?;
    let nodes: BTreeSet<String> = askers.iter().map(|asker| asker.node.clone()).collect();
    let nodes = Vec::from_iter(nodes);
    let chosen: BTreeSet<&String> = spread(&nodes, NODES).collect();
    let sampled = (chosen.len() < nodes.len()).then_some(nodes.len());
    let askers = askers.into_iter().filter(|asker| chosen.contains(&asker.node)).collect();
    Ok(Places { askers, sampled, ..targets })
}

/// So many of them, evenly chosen.
pub(super) fn spread<T>(all: &[T], at_most: usize) -> impl Iterator<Item = &T> {
    let count = all.len().min(at_most);
    (0..count).filter_map(move |at| all.get(at * all.len() / count.max(1)))
}

/// One of each node's daemons, an OSD before a monitor as it has both networks; and the node plugin, unless a daemon is
/// on the host's network, too.
fn askers(facts: &Facts<'_>) -> Result<Vec<Asker>, Gap> {
    let cluster = facts.cluster()?;
    let daemons = both(facts.osd_pods().settled(), both(facts.mon_pods().settled(), facts.mgr_pods().settled()));
    let csi = both(facts.csi_pods().settled(), plugins(facts).settled());
    let beside = both(facts.nodes().settled(), facts.daemon_deployments().settled());
    let ((osds, (mons, mgrs)), (csi, (nodes, deployments))) = both(daemons, both(csi, beside))?;
    let (nodes, deployments) = (nodes.unwrap_or_default(), deployments.unwrap_or_default());
    // The log collector has Ceph's image, too, and a memory limit of its own: what runs there takes nothing from the daemon.
    let collects = |row: &PodRow| {
        let deployment = deployments.iter().find(|it| row.is_of_deployment(&it.name));
        deployment.is_some_and(|it| it.containers.iter().any(|name| name == LOG_COLLECTOR))
    };
    // No pod access means no probe sources.
    let (osds, mons, mgrs) = (osds.map_err(Gap::Unknown)?, mons.unwrap_or_default(), mgrs.unwrap_or_default());
    let is_on_host = |row: &PodRow| nodes.iter().any(|node| node.name == row.node && node.address == row.ip);
    let asker = |party, ns: &str, row: &PodRow, container: &str| Asker {
        party,
        node: row.node.clone(),
        ns: ns.to_owned(),
        pod: row.name.clone(),
        container: if collects(row) { LOG_COLLECTOR } else { container }.to_owned(),
        daemon: row.daemon_id(&format!("rook-ceph-{container}-")).map(|id| format!("{container}.{id}")),
        is_on_host: is_on_host(row),
        has_cluster_network: container == "osd",
        lost: nodes
            .iter()
            .any(|node| node.name == row.node && !node.is_ready())
            .then(|| Why::Unreachable("its node is not Ready".into())),
    };
    let mut found: BTreeMap<(String, Party), Asker> = BTreeMap::new();
    let runs = |row: &&PodRow| row.status == "Running" && !row.node.is_empty();
    let daemons = [(osds, "osd"), (mons, "mon"), (mgrs, "mgr")];
    for (row, container) in
        daemons.iter().flat_map(|(rows, name)| rows.iter().filter(runs).map(move |row| (row, *name)))
    {
        let daemon = asker(Party::Daemon, &cluster.ns, row, container);
        found.entry((row.node.clone(), Party::Daemon)).or_insert(daemon);
    }
    let (rows, plugins) = (csi.0.unwrap_or_default(), csi.1.unwrap_or_default());
    for plugin in plugins.iter().filter(|plugin| plugin.is_node_plugin()) {
        let Some(container) = driver_container(plugin) else { continue };
        for row in rows.iter().filter(runs).filter(|row| plugin.owns(row)) {
            let is_same = found.get(&(row.node.clone(), Party::Daemon)).is_some_and(|daemon| daemon.is_on_host);
            if !is_same && plugin.template.spec.host_network {
                let host = Asker { is_on_host: true, ..asker(Party::Host, &cluster.operator_ns, row, container) };
                found.entry((row.node.clone(), Party::Host)).or_insert(host);
            }
        }
    }
    Ok(found.into_values().collect())
}

/// The container with Ceph-CSI's own image, which is based on Ceph's.
fn driver_container<'s>(plugin: &Plugin<'s>) -> Option<&'s str> {
    let mut names = plugin.template.spec.containers.iter().map(|container| container.name.as_str());
    names.find(|name| name.starts_with("csi-") && name.ends_with("plugin"))
}

/// The targets, what could not be read, and the daemons that are down.
fn targets(facts: &Facts<'_>) -> Result<Places, Gap> {
    let ceph = both(facts.quorum_status().settled(), facts.osd_dump().settled());
    let pods = both(mons(facts).settled(), both(facts.osd_pods().settled(), storage_networks(facts)));
    let ((map, dump), (mons, (osds, networks))) = both(ceph, pods)?;
    let (mut gaps, osds) = (Vec::new(), osds.unwrap_or_default());
    let mut listed: Vec<(&str, SocketAddr, bool)> = Vec::new();
    match map {
        Ok(map) => listed.extend(map.monmap.mons.iter().flat_map(|mon| {
            listening(&mon.public_addrs).map(move |(address, is_v2)| (mon.name.as_str(), address, is_v2))
        })),
        Err(unknown) => {
            let known = facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS).settled()?;
            let text = known.ok().flatten().and_then(|map| map.data.get("data")).map_or("", String::as_str);
            listed.extend(endpoints(text));
            gaps.push(unknown);
        }
    }
    let home = |id: &str| mons.iter().flatten().find(|mon| mon.id == id)?.node.map(str::to_owned);
    let network = if networks.is_empty() { Network::Public } else { Network::Pod };
    // A monitor without a running pod answers nowhere, whatever the network does.
    let cluster = facts.ceph_cluster()?;
    let is_external = |id: &str| {
        facts.cluster().is_ok_and(|it| it.external)
            || cluster.spec.all["mon"]["externalMonIDs"].as_array().is_some_and(|ids| ids.iter().any(|it| it == id))
    };
    let is_stopped = |id: &str| {
        !is_external(id) && mons.as_ref().is_ok_and(|mons| !mons.iter().any(|mon| mon.id == id && mon.runs()))
    };
    let mut stopped: BTreeSet<String> =
        listed.iter().filter(|(id, ..)| is_stopped(id)).map(|(id, ..)| format!("mon.{id}")).collect();
    stopped.extend(
        dump.iter().flat_map(|dump| &dump.osds).filter(|osd| osd.up == 0).map(|osd| format!("osd.{}", osd.osd)),
    );
    let mut targets: Vec<Target> = listed
        .into_iter()
        .filter(|(id, ..)| !is_stopped(id))
        .map(|(id, address, is_v2)| Target {
            at: home(id).unwrap_or_else(|| format!("mon.{id}")),
            daemon: format!("mon.{id}"),
            network,
            ip: address.ip(),
            port: address.port(),
            is_v2,
            is_guess: false,
        })
        .collect();
    match dump {
        Ok(dump) => targets.extend(of_dump(dump, &nodes_by_osd(osds))),
        Err(_) => targets.extend(of_pods(facts, osds, &networks)?),
    }
    Ok(Places { targets, blind: gaps, stopped, ..Places::default() })
}

/// `a=10.0.0.1:6789,b=…`, as Rook keeps it.
fn endpoints(text: &str) -> impl Iterator<Item = (&str, SocketAddr, bool)> {
    const V2: u16 = 3300;
    text.split(',').filter_map(|mon| {
        let (id, address) = mon.trim().split_once('=')?;
        let address: SocketAddr = address.parse().ok()?;
        Some((id, address, address.port() == V2))
    })
}

/// The addresses of a daemon, and whether the second version of the protocol is spoken there.
fn listening(addresses: &Addresses) -> impl Iterator<Item = (SocketAddr, bool)> + '_ {
    addresses.addrvec.iter().filter_map(|address| Some((address.addr.parse().ok()?, address.kind == "v2")))
}

fn of_dump(dump: &OsdDump, nodes: &BTreeMap<i64, &str>) -> Vec<Target> {
    let mut targets = Vec::new();
    for osd in dump.osds.iter().filter(|osd| osd.up == 1) {
        let public: BTreeSet<IpAddr> = listening(&osd.public_addrs).map(|(address, _)| address.ip()).collect();
        let daemon = format!("osd.{}", osd.osd);
        let all = listening(&osd.public_addrs).chain(listening(&osd.cluster_addrs));
        targets.extend(all.map(|(address, is_v2)| Target {
            at: nodes.get(&osd.osd).map_or_else(|| daemon.clone(), |node| (*node).to_owned()),
            daemon: daemon.clone(),
            network: if public.contains(&address.ip()) { Network::Public } else { Network::Cluster },
            ip: address.ip(),
            port: address.port(),
            is_v2,
            is_guess: false,
        }));
    }
    targets
}

/// Without Ceph: the addresses of the OSDs' pods, and the port that they take first.
fn of_pods(facts: &Facts<'_>, rows: &[PodRow], networks: &[StorageNetwork<'_>]) -> Result<Vec<Target>, Gap> {
    let pods = by_osd(rows).into_values().filter(|osd| osd.is_well());
    let pods = pods.filter_map(|osd| Some((osd.id, *osd.rows.iter().find(|row| row.is_well())?)));
    let target = |id: i64, row: &PodRow, network, ip| Target {
        at: row.node.clone(),
        daemon: format!("osd.{id}"),
        network,
        ip,
        port: FIRST_PORT,
        is_v2: true,
        is_guess: true,
    };
    if networks.is_empty() {
        return Ok(pods.filter_map(|(id, row)| Some(target(id, row, Network::Public, row.ip.parse().ok()?))).collect());
    }
    let opened = facts.each(pods, |facts, (_, row)| facts.pod(&facts.cluster()?.ns, &row.name))?;
    let mut targets = Vec::new();
    for ((id, row), pod) in opened.seen {
        let interfaces = interfaces(pod).ok().flatten().unwrap_or_default();
        for of in networks {
            let network = if of.role == "public" { Network::Public } else { Network::Cluster };
            let found = interfaces.iter().filter(|interface| interface.name == of.selection.full_name());
            targets.extend(found.flat_map(|interface| interface.addresses()).map(|ip| target(id, row, network, ip)));
        }
    }
    Ok(targets)
}

/// This source's targets to try and to measure: one daemon per node and network, varying by source.
#[derive(Default)]
pub(super) struct Task<'t> {
    pub connect: Vec<&'t Target>,
    pub measure: Vec<&'t Target>,
}

impl Places {
    pub(super) fn task(&self, turn: usize) -> Task<'_> {
        let Some(asker) = self.askers.get(turn) else { return Task::default() };
        let mut groups: BTreeMap<(&str, Network), Vec<&Target>> = BTreeMap::new();
        let is_own = |target: &&Target| {
            let is_here = asker.is_on_host && target.at == asker.node && self.are_hosts();
            is_here || asker.daemon.as_ref() == Some(&target.daemon)
        };
        let has = |target: &&Target| target.network != Network::Cluster || asker.has_cluster_network;
        for target in self.targets.iter().filter(|target| !is_own(target) && has(target)) {
            groups.entry((&target.at, target.network)).or_default().push(target);
        }
        let mut groups: Vec<_> = groups.into_values().collect();
        if !groups.is_empty() {
            let first = turn * MEASURED % groups.len();
            groups.rotate_left(first);
        }
        let mut task = Task::default();
        for group in groups.iter().take(2 * MEASURED) {
            let able: Vec<&Target> = group.iter().copied().filter(|target| target.is_v2).collect();
            task.measure.extend(able.get(turn % able.len().max(1)).copied());
        }
        let others =
            groups.into_iter().flatten().filter(|target| !task.measure.iter().any(|it| it.key() == target.key()));
        // The monitors are few, and everybody needs them.
        let (mons, osds): (Vec<&Target>, Vec<&Target>) = others.partition(|target| target.daemon.starts_with("mon."));
        let room = TRIED.saturating_sub(task.measure.len());
        task.connect = mons.into_iter().chain(osds).take(room).collect();
        task
    }

    /// A manual command to confirm, from the same source, that a port does not respond.
    pub(super) fn by_hand(&self, link: &Link) -> Option<Command> {
        let failure = link.fails.first()?;
        // The pods of `--create` are gone by the time someone reads this.
        let mut lasting = self.askers.iter().filter(|asker| !asker.pod.starts_with(super::OWNER));
        let asker = lasting.find(|asker| (asker.party, &asker.node) == (link.party, &link.from))?;
        let target = self
            .targets
            .iter()
            .find(|it| (&it.daemon, it.port, it.network) == (&failure.daemon, failure.port, link.network))?;
        let [ns, pod, container] = [&asker.ns, &asker.pod, &asker.container].map(|word| quoted(word));
        let address = SocketAddr::new(target.ip, target.port);
        Some(Command::reads(format!("kubectl -n {ns} exec {pod} -c {container} -- curl -s --max-time 5 '{address}'")))
    }

    /// Whether the daemons use the host network, so a node would probe itself.
    fn are_hosts(&self) -> bool {
        self.askers.iter().any(|asker| asker.party == Party::Daemon && asker.is_on_host)
    }
}
