//! What an input shows of hosts outside Kubernetes.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use ipnet::IpNet;
use serde_json::Value;

use super::Facts;

/// The name and the namespace of a cluster that has neither.
pub(super) const CLUSTER: &str = "ceph";

#[derive(Debug, Default)]
pub(super) struct Hosts {
    pub is_without_kubernetes: bool,
    /// It shows the programs of the network, and nothing of Rook or Ceph.
    pub is_only_of_network: bool,
    pub is_ceph_pasted: bool,
    pub corosync: Corosync,
    pub mons: Vec<MonStatus>,
    pub dead_links: Vec<DeadLink>,
    pub users: Users,
}

/// The caps of each Ceph user, by daemon type.
pub type Users = BTreeMap<String, BTreeMap<String, String>>;

/// What a mon says of itself in `mon_status`.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MonStatus {
    pub name: String,
    pub state: String,
    pub fsid: String,
    /// The mons of its monmap, with their addresses.
    pub peers: BTreeMap<String, String>,
    /// Those of them that are not in its quorum.
    pub outside: Vec<String>,
}

impl MonStatus {
    pub(super) fn of(value: &Value) -> Option<Self> {
        let text = |it: &Value| it.as_str().map(str::to_owned);
        let (mons, quorum) = (value["monmap"]["mons"].as_array()?, value["quorum"].as_array()?);
        let peers = mons.iter().filter_map(|it| Some((text(&it["name"])?, text(&it["addr"]).unwrap_or_default())));
        let outside = mons.iter().filter(|it| !quorum.contains(&it["rank"])).filter_map(|it| text(&it["name"]));
        Some(Self {
            name: text(&value["name"])?,
            state: text(&value["state"])?,
            fsid: text(&value["monmap"]["fsid"])?,
            peers: peers.collect(),
            outside: outside.collect(),
        })
    }
}

/// An interface that is enabled and has no carrier.
#[derive(Debug)]
#[non_exhaustive]
pub struct DeadLink {
    /// Empty if no prompt names it.
    pub host: String,
    pub interface: String,
    pub networks: Vec<IpNet>,
    pub line: String,
}

#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Corosync {
    /// By the host that printed it; the name is empty if it is not known.
    pub hosts: BTreeMap<String, CorosyncHost>,
    /// Each corosync.conf, by the command or the file that shows it.
    pub configs: BTreeMap<String, Config>,
    /// From ceph.conf.
    pub ceph_networks: Vec<IpNet>,
}

#[derive(Debug, Default)]
#[non_exhaustive]
pub struct CorosyncHost {
    /// The last status of each node ID.
    pub statuses: BTreeMap<u32, Quorum>,
    /// Node names by ID.
    pub names: BTreeMap<u32, String>,
    /// Its own address on each link.
    pub addresses: Vec<String>,
    /// By link and peer.
    pub links: BTreeMap<(u32, u32), Link>,
    pub log: CorosyncLog,
}

/// `pvecm status`, `corosync-quorumtool`
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Quorum {
    /// Only `pvecm` prints it.
    pub cluster_name: Option<String>,
    pub is_quorate: bool,
    pub expected_votes: Option<u32>,
    pub total_votes: Option<u32>,
    pub config_version: Option<u32>,
    pub members: Vec<u32>,
}

#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Link {
    /// The line that says that it is down now.
    pub down: Option<String>,
    /// How often the log has it going down.
    pub failures: u32,
    /// `corosync-cfgtool` has shown it, which outranks the log.
    pub(super) has_status: bool,
}

/// The last line of each kind that no later line has outdated.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct CorosyncLog {
    pub no_quorum: Option<String>,
    pub alone_since_start: Option<String>,
    pub version_mismatch: Option<String>,
    pub rejected_packet: Option<String>,
    pub late_token: Option<String>,
    pub late_tokens: u32,
    pub not_running: Option<String>,
    /// By the ID of each node that has not joined again.
    pub left: BTreeMap<u32, String>,
    /// All of them, also those that are over.
    pub quorum_losses: Vec<String>,
}

#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Config {
    pub version: Option<u32>,
    pub nodes: Vec<ConfigNode>,
    /// The `linknumber` and `knet_link_priority` of each `interface`.
    pub(super) interfaces: Vec<(Option<u32>, u32)>,
}

impl Config {
    /// The address of a node that carries its traffic: that of the highest priority, and among equals of the lowest link.
    pub fn active_address<'n>(&self, node: &'n ConfigNode) -> Option<&'n String> {
        let priority = |link| self.interfaces.iter().find(|(number, _)| *number == Some(link)).map_or(0, |it| it.1);
        let links = node.links.iter().zip(&node.addresses);
        links.max_by_key(|(link, _)| (priority(**link), Reverse(**link))).map(|(_, address)| address)
    }
}

#[derive(Debug, Default)]
#[non_exhaustive]
pub struct ConfigNode {
    pub id: Option<u32>,
    pub name: String,
    pub addresses: Vec<String>,
    /// The link of each address.
    pub(super) links: Vec<u32>,
}

impl<'s> Facts<'s> {
    /// Whether the input is of a Ceph cluster on plain hosts.
    pub fn is_without_kubernetes(&self) -> bool {
        self.store.hosts.is_without_kubernetes
    }

    /// Whether Ceph can be judged. Without Rook no pod can ask it, so that takes a paste of its answers.
    pub fn has_ceph(&self) -> bool {
        !self.is_without_rook() || self.store.hosts.is_ceph_pasted
    }

    pub fn is_only_of_network(&self) -> bool {
        self.store.hosts.is_only_of_network
    }

    pub fn pasted_mons(&self) -> &'s [MonStatus] {
        &self.store.hosts.mons
    }

    pub fn pasted_dead_links(&self) -> &'s [DeadLink] {
        &self.store.hosts.dead_links
    }

    pub fn pasted_users(&self) -> &'s Users {
        &self.store.hosts.users
    }

    pub fn corosync(&self) -> &'s Corosync {
        &self.store.hosts.corosync
    }
}
