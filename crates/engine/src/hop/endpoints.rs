//! The addresses of the running daemons. They come from the pods, because those in Ceph's maps may be stale.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use crate::check::Place;
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::osd::osds::id_of;
use crate::cluster::rook::daemons::daemon_of;
use crate::facts::tables::PodRow;
use crate::objects::ceph::{FsDump, OsdDump};
use crate::objects::kube::Pod;

const MSGR2_PORT: u16 = 3300;
const MSGR1_PORT: u16 = 6789;
/// An OSD, an MDS or a mgr binds the first free port from here on.
const FIRST_PORT: u16 = 6800;

/// The address of a running daemon.
#[derive(Clone)]
pub(crate) struct Endpoint<'s> {
    pub node: &'s str,
    pub pod: &'s PodRow,
    pub daemon: Place,
    /// The role of its NAD; `None` on the default network.
    pub network: Option<&'s str>,
    pub address: SocketAddr,
    /// A monitor's ClusterIP.
    pub service: Option<SocketAddr>,
    pub is_on_host_network: bool,
    pub peers: Peers,
}

/// The pods that have to reach an address. A NetworkPolicy or the lack of a route may keep out the others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Peers {
    All,
    Clients,
    /// It is on the cluster network.
    Osds,
}

impl<'s> Endpoint<'s> {
    fn new((pod, whole): (&'s PodRow, &Pod), daemon: Place, address: SocketAddr) -> Self {
        Self {
            node: &pod.node,
            pod,
            daemon,
            network: None,
            address,
            service: None,
            is_on_host_network: whole.spec.host_network,
            peers: Peers::All,
        }
    }

    /// Whether this pod can be expected to have a route to it.
    pub fn is_open_to(&self, pod: &Pod) -> bool {
        self.peers != Peers::Osds || pod.metadata.name.starts_with("rook-ceph-osd-")
    }

    pub fn is_of(&self, kind: &str) -> bool {
        self.daemon.as_daemon(kind).is_some()
    }
}

pub(super) fn of_osd<'s>(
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
        let address = listed.iter().copied().find(|it| it.ip() == ip).unwrap_or(SocketAddr::new(ip, FIRST_PORT));
        let mut public = osd.into_iter().flat_map(|it| &it.public_addrs.addrvec);
        let is_public = !pod.spec.host_network || public.any(|it| it.host().parse() == Ok(ip));
        let peers = if is_public && network != Some("cluster") { Peers::All } else { Peers::Osds };
        Endpoint { network, peers, ..Endpoint::new((row, pod), Place::daemon("osd", id), address) }
    };
    addresses.into_iter().map(endpoint).collect()
}

/// `listed` is `a=10.0.0.1:6789,b=…`. On the host network that is the monitor's own address, otherwise its Service's.
/// A client begins at the listed port, and continues with msgr2 once it has the monmap.
pub(super) fn of_mon<'s>(row: &'s PodRow, pod: &Pod, listed: &str) -> Vec<Endpoint<'s>> {
    let (Some(id), Ok(own)) = (row.daemon_id("rook-ceph-mon-"), row.ip.parse::<IpAddr>()) else { return Vec::new() };
    let known =
        listed.split(',').find_map(|mon| mon.trim().strip_prefix(id)?.strip_prefix('=')?.parse::<SocketAddr>().ok());
    let at = |port| {
        let (own, known) = (SocketAddr::new(own, port), known.map(|it| SocketAddr::new(it.ip(), port)));
        let (address, service) =
            if pod.spec.host_network { (known?, None) } else { (own, known.filter(|it| *it != own)) };
        let endpoint = Endpoint::new((row, pod), Place::daemon("mon", id), address);
        Some(Endpoint { service, peers: if port == MSGR1_PORT { Peers::Clients } else { Peers::All }, ..endpoint })
    };
    let msgr1 = known.map(|it| it.port()).filter(|port| *port == MSGR1_PORT);
    [MSGR2_PORT].into_iter().chain(msgr1).filter_map(at).collect()
}

/// Of an MDS that holds a rank, or of a mgr. No map that is read has the mgr's port, which is known only on the pod network.
pub(super) fn of_mds_or_mgr<'s>(
    row: &'s PodRow,
    pod: &Pod,
    networks: &[StorageNetwork<'s>],
    filesystems: Option<&FsDump>,
) -> Option<Endpoint<'s>> {
    let (daemon, public) = (daemon_of(row)?, networks.iter().find(|it| it.role == "public"));
    let ip = match public {
        Some(network) => network.interface_of(pod)?.addresses().next()?,
        None => row.ip.parse().ok()?,
    };
    let address = match daemon.as_daemon("mds") {
        Some(name) => {
            let mut all = filesystems?.filesystems.iter().flat_map(|it| it.mdsmap.info.values());
            let listed = &all.find(|it| it.name == name && it.state == "up:active")?.addrs.addrvec;
            let address: SocketAddr = listed.iter().find(|it| it.kind == "v2")?.addr.parse().ok()?;
            Some(address).filter(|it| pod.spec.host_network || it.ip() == ip)?
        }
        None => Some(SocketAddr::new(ip, FIRST_PORT)).filter(|_| !pod.spec.host_network)?,
    };
    Some(Endpoint {
        network: public.map(|it| it.role),
        peers: Peers::Clients,
        ..Endpoint::new((row, pod), daemon, address)
    })
}
