//! A node beside its peers: the interface, address, route or tunnel that only it has or lacks.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;

use crate::cluster::node::node_access::{self, Access};
use crate::facts::inspect::links::{Link, Route};
use crate::facts::inspect::node::NodeOutput;
use crate::facts::{Facts, Gap, Inspection, both, optional};
use crate::products::kube_ovn::NODE_LINK;

const PEERS: usize = 3;
/// A VLAN on a bond is two deep.
const PARENTS: usize = 4;

pub(crate) const ENCAP_IP: &str = "ovn-encap-ip";

#[derive(Clone, Copy)]
pub(crate) struct Host<'s> {
    pub name: &'s str,
    /// Its InternalIP.
    pub address: Option<IpAddr>,
    pub seen: &'s NodeOutput,
}

pub(crate) struct Hosts<'s> {
    pub own: Host<'s>,
    pub peers: Vec<Host<'s>>,
}

/// Each link is that of a peer, unless it is called `here`.
pub(crate) enum Difference<'s> {
    NoLink(&'s Link),
    Down(&'s Link),
    /// `alike` differ in the same way, such as a macvlan on top of it.
    Mtu {
        here: &'s Link,
        there: &'s Link,
        alike: Vec<&'s Link>,
    },
    NoAddress(&'s Link),
    NoRoute(&'s Route),
    /// The peers have no such route, and it wins over theirs.
    OwnRoute(&'s Route),
    /// A setting of Open vSwitch, and the value that would be like that of the peers.
    Tunnel {
        key: &'s str,
        here: &'s str,
        right: String,
    },
}

pub(crate) fn links<'s>(facts: &Facts<'s>, node: &str) -> Result<Option<&'s NodeOutput>, Gap> {
    match node_access::find(facts, node, Access::is_on_host_network)? {
        Some(access) => optional(facts.inspect(access.pod, &access.container.name, Inspection::Links)),
        None => Ok(None),
    }
}

/// The Ready nodes to compare with: `first`, then those with OSDs, which have all of Ceph's networks.
pub(crate) fn peers<'s>(facts: &Facts<'s>, node: &str, first: Option<&str>) -> Result<Vec<&'s str>, Gap> {
    let (nodes, osds) = both(facts.nodes(), optional(facts.fresh().osd_pods()))?;
    let with_osds = BTreeSet::from_iter(osds.into_iter().flatten().map(|it| it.node.as_str()));
    let mut all = Vec::from_iter(nodes.iter().filter(|it| it.name != node && it.is_ready()).map(|it| it.name.as_str()));
    all.sort_by_key(|it| (Some(*it) != first, !with_osds.contains(it)));
    all.truncate(PEERS);
    Ok(all)
}

/// `None` if the node itself cannot be inspected.
pub(crate) fn hosts<'s>(facts: &Facts<'s>, node: &str, first: Option<&str>) -> Result<Option<Hosts<'s>>, Gap> {
    let facts = &facts.fresh();
    let Some((rows, peers)) = optional(both(facts.nodes(), peers(facts, node, first)))? else { return Ok(None) };
    let read = facts.each([node].into_iter().chain(peers), |facts, it| links(facts, it))?;
    let mut all = read.seen.into_iter().filter_map(|(name, seen)| {
        let row = rows.iter().find(|it| it.name == name)?;
        Some(Host { name: &row.name, address: row.address.parse().ok(), seen: seen? })
    });
    Ok(all.next().filter(|it| it.name == node).map(|own| Hosts { own, peers: all.collect() }))
}

impl<'s> Host<'s> {
    /// `None` for the default route.
    fn route(self, to: IpAddr) -> Option<&'s Route> {
        let matching = self.seen.routing.iter().flatten().filter(|it| it.to.contains(&to));
        matching.max_by_key(|it| (it.table.is_some(), it.to.prefix_len()))
    }

    pub fn addresses(self) -> impl Iterator<Item = (&'s Link, IpAddr)> {
        self.seen.links.iter().flat_map(|link| link.addresses.iter().map(move |it| (link, it.addr())))
    }
}

impl<'s> Hosts<'s> {
    pub fn all(&self) -> impl Iterator<Item = Host<'s>> {
        [self.own].into_iter().chain(self.peers.iter().copied())
    }

    pub fn peers_link(&self, name: &str) -> Option<(Host<'s>, &'s Link)> {
        self.peers.iter().filter_map(|it| Some((*it, it.seen.link(name)?))).min_by_key(|(_, link)| link.is_down)
    }

    /// The lowest of this interface and its parents that is missing or down.
    pub fn of_link(&self, name: &str) -> Option<Difference<'s>> {
        let of_peer = |name: &str| self.peers_link(name).map(|(_, link)| link);
        let stack = std::iter::successors(of_peer(name), |it| of_peer(&it.parent.as_ref()?.name));
        stack.take(PARENTS).fold(None, |upper, there| match self.own.seen.link(&there.name) {
            // A parent may have another name here.
            None if self.own.seen.link(name).is_some() => upper,
            None => Some(Difference::NoLink(there)),
            Some(here) if here.is_down && !there.is_down => Some(Difference::Down(there)),
            Some(_) => upper,
        })
    }

    /// The first thing that differs on the way to an address. `except` is a node that has its own way there.
    /// The routes to the pod network belong to its CNI plugin, and only those of Kube-OVN are compared.
    pub fn toward(&self, to: IpAddr, except: Option<&str>, is_pod: bool) -> Option<Difference<'s>> {
        self.own.seen.routing.as_ref()?;
        let peers = self.peers.iter().filter(|it| it.seen.routing.is_some() && Some(it.name) != except);
        let routes = Vec::from_iter(peers.map(|it| it.route(to)));
        let here = self.own.route(to);
        if let Some(here) = here.filter(|it| it.drops() && !routes.is_empty() && !routes.contains(&Some(it))) {
            return Some(Difference::OwnRoute(here));
        }
        let there = (*routes.first()?).filter(|first| routes.iter().all(|it| *it == Some(first)) && !first.drops())?;
        if is_pod && there.device != NODE_LINK {
            return None;
        }
        if let Some(here) = here {
            // It may reach that network through an interface of its own.
            let is_diverted = here.table.is_some() && there.table.is_none() && here.device != there.device;
            return match is_diverted || (here.to.prefix_len() > there.to.prefix_len() && !here.is_of_address) {
                true => Some(Difference::OwnRoute(here)),
                false => self.of_link(&here.device),
            };
        }
        if there.device != NODE_LINK && !self.is_beside_peers() {
            return None;
        }
        self.of_link(&there.device).or_else(|| {
            let (own, (_, link)) = (self.own.seen.link(&there.device)?, self.peers_link(&there.device)?);
            let is_beside = |it: &IpNet| link.addresses.iter().any(|peer| peer.contains(&it.addr()));
            let has_address = own.addresses.iter().any(|it| !there.is_of_address || is_beside(it));
            Some(if has_address || link.addresses.is_empty() {
                Difference::NoRoute(there)
            } else {
                Difference::NoAddress(link)
            })
        })
    }

    /// A node in another subnet may have no interface in theirs, and reach it by its default route.
    fn is_beside_peers(&self) -> bool {
        let mut own =
            self.own.seen.links.iter().flat_map(|it| &it.addresses).filter(|it| Some(it.addr()) == self.own.address);
        own.any(|subnet| self.peers.iter().all(|it| it.address.is_some_and(|it| subnet.contains(&it))))
    }

    /// The interfaces that packets to these addresses may take on any of the nodes, with `masters`, and the parents of all.
    /// `None` if the routes were not read.
    pub fn on_path(&self, to: &[IpAddr], masters: impl Iterator<Item = String>) -> Option<BTreeSet<String>> {
        self.own.seen.routing.as_ref()?;
        let mut names = BTreeSet::from_iter(masters);
        for host in self.all() {
            names.extend(to.iter().filter_map(|it| Some(host.route(*it)?.device.clone())));
            let is_end =
                |it: IpAddr| Some(it) == host.address || host.seen.tunnel.get(ENCAP_IP) == Some(&it.to_string());
            names.extend(host.addresses().filter(|(_, it)| is_end(*it)).map(|(link, _)| link.name.clone()));
        }
        let stack = |name: &String| {
            let parent = |name: &String| Some(self.own.seen.link(name)?.parent.as_ref()?.name.clone());
            std::iter::successors(Some(name.clone()), parent).take(PARENTS)
        };
        Some(names.iter().flat_map(stack).collect())
    }

    /// An interface on the path that is down, unlike that of the same name on its peers.
    pub fn down(&self, path: Option<&BTreeSet<String>>) -> Option<Difference<'s>> {
        self.pairs(path, |here, there| here.is_down && !there.is_down).first().map(|(_, there)| Difference::Down(there))
    }

    /// An interface on the path with another MTU than the one that its peers have for that name.
    pub fn mtu(&self, path: Option<&BTreeSet<String>>) -> Option<Difference<'s>> {
        let pairs = self.pairs(path, |here, there| here.mtu != there.mtu && !here.is_down);
        let (&(here, there), others) = pairs.split_first()?;
        let alike = others.iter().filter(|(one, other)| (one.mtu, other.mtu) == (here.mtu, there.mtu));
        Some(Difference::Mtu { here, there, alike: alike.map(|(link, _)| *link).collect() })
    }

    /// The interfaces on top of this one that have its MTU, and `right` on a peer. They shrink with it, and do not grow back.
    pub fn shrunk_with(&self, parent: &Link, right: u64) -> Vec<&'s Link> {
        let is_child = |it: &&Link| it.parent.as_ref().is_some_and(|it| it.name == parent.name) && it.mtu == parent.mtu;
        let children = self.own.seen.links.iter().filter(is_child);
        children.filter(|it| self.peers_link(&it.name).is_some_and(|(_, there)| there.mtu == right)).collect()
    }

    fn pairs(&self, path: Option<&BTreeSet<String>>, differ: fn(&Link, &Link) -> bool) -> Vec<(&'s Link, &'s Link)> {
        let pairs =
            self.own.seen.links.iter().filter_map(|here| Some((here, self.peers.first()?.seen.link(&here.name)?)));
        let is_on_path = |link: &Link| {
            path.is_none_or(|all| {
                all.contains(&link.name)
                    || link.parent.as_ref().is_some_and(|it| all.contains(&it.name) && it.kind != "vlan")
            })
        };
        let mut pairs = Vec::from_iter(pairs.filter(|(here, there)| {
            let mut others = self.peers.iter().filter_map(|it| it.seen.link(&here.name));
            is_on_path(here) && others.all(|it| differ(here, it) && !differ(there, it))
        }));
        // An interface on top of another one inherits its state, and usually has the longer name.
        pairs.sort_by_key(|(here, _)| (here.parent.is_some(), here.name.len()));
        pairs
    }

    /// Its end of OVN's tunnels is no address of the network that the peers' ends are in, or it has a setting that none of them has.
    pub fn tunnel(&self) -> Option<Difference<'s>> {
        self.without_tunnel_address().or_else(|| self.tunnel_setting())
    }

    /// The link on which the tunnels of its peers end has no address in their network, although its own end is in it.
    fn without_tunnel_address(&self) -> Option<Difference<'s>> {
        let end = |host: &Host<'s>| host.seen.tunnel.get(ENCAP_IP)?.parse::<IpAddr>().ok();
        let own = end(&self.own)?;
        self.peers.iter().find_map(|peer| {
            let (link, _) = peer.addresses().find(|(_, it)| Some(*it) == end(peer))?;
            let network = link.addresses.iter().find(|it| it.contains(&own))?;
            let is_lost = self.own.addresses().all(|(_, it)| !network.contains(&it));
            self.own.seen.link(&link.name).filter(|here| is_lost && !here.is_down).map(|_| Difference::NoAddress(link))
        })
    }

    fn tunnel_setting(&self) -> Option<Difference<'s>> {
        self.own.seen.tunnel.iter().find_map(|(key, here)| {
            let others = Vec::from_iter(self.peers.iter().filter_map(|it| Some((*it, it.seen.tunnel.get(key)?))));
            let right = match others[..] {
                _ if key == ENCAP_IP => self.encap_ip(&others)?,
                [(_, first), _, ..] if others.iter().all(|(_, it)| *it == first) => first.clone(),
                _ => return None,
            };
            here.split(',').all(|it| it != right && *here != right).then_some(Difference::Tunnel { key, here, right })
        })
    }

    fn encap_ip(&self, peers: &[(Host<'s>, &String)]) -> Option<String> {
        let network = |(host, end): &(Host<'s>, &String)| {
            let mut all = host.seen.links.iter().flat_map(|it| &it.addresses);
            all.find(|it| it.addr().to_string() == **end).map(IpNet::trunc)
        };
        let first = network(peers.first()?).filter(|first| peers.iter().all(|it| network(it) == Some(*first)))?;
        let own = Vec::from_iter(self.own.addresses().map(|(_, it)| it).filter(|it| first.contains(it)));
        let is_used = |it: &&IpAddr| self.own.seen.tunnel.get(ENCAP_IP) == Some(&it.to_string());
        own.iter().find(is_used).or(own.first()).map(IpAddr::to_string)
    }

    /// The address that this node would have on a link, if that of each of several peers is equally far from its InternalIP.
    pub fn address_on(&self, link: &Link) -> Option<IpNet> {
        let number = |it: IpAddr| if let IpAddr::V4(it) = it { Some(u32::from(it)) } else { None };
        let of_peers =
            self.peers.iter().filter_map(|it| Some((it.address?, *it.seen.link(&link.name)?.addresses.first()?)));
        let distances = of_peers.map(|(node, it)| Some(number(it.addr())?.wrapping_sub(number(node)?)));
        let distances = distances.collect::<Option<Vec<_>>>().filter(|it| it.len() > 1)?;
        let distance = distances.first().filter(|first| distances.iter().all(|it| it == *first))?;
        let own = IpAddr::V4(number(self.own.address?)?.wrapping_add(*distance).into());
        let like = link.addresses.first().filter(|it| {
            it.prefix_len() == 32 || (it.contains(&own) && ![it.network(), it.broadcast()].contains(&own))
        })?;
        IpNet::new(own, like.prefix_len()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHIM: &str = "link shim 1500 up\nchild shim eth1 macvlan bridge\naddress shim 192.168.254.N/24\nvia 192.168.20.0/24 link shim\n";

    /// What differs on the way to Ceph or in the tunnels, if the node 10.0.0.2 has these records and its peers have a shim.
    fn difference(own: &str) -> Option<String> {
        let host = |node: u8, records: &str| {
            let text = format!(
                "link eth0 1500 up\naddress eth0 10.0.0.N/24\ntunnel ovn-encap-ip 10.0.0.N\n{records}netlink\nend\n"
            );
            NodeOutput::parse(text.replace('N', &node.to_string()).as_bytes()).unwrap()
        };
        let peers = format!("link eth1 1500 up\nlink spare 1500 up\n{SHIM}");
        let seen = [(2, host(2, own)), (1, host(1, &peers)), (3, host(3, &peers))];
        let [own, one, other] =
            seen.each_ref().map(|(at, seen)| Host { name: "", address: Some([10, 0, 0, *at].into()), seen });
        let hosts = Hosts { own, peers: vec![one, other] };
        let down = || hosts.down(hosts.on_path(&[[192, 168, 20, 100].into()], [].into_iter()).as_ref());
        Some(match hosts.toward([192, 168, 20, 100].into(), None, false).or_else(|| hosts.tunnel()).or_else(down)? {
            Difference::NoLink(it) => format!("no {} {:?}", it.name, hosts.address_on(it)),
            Difference::Down(it) => format!("down {}", it.name),
            Difference::NoAddress(it) => format!("no address on {}", it.name),
            Difference::NoRoute(it) => format!("no {it}"),
            Difference::OwnRoute(it) => format!("own {it}"),
            Difference::Tunnel { right, .. } => format!("tunnel {right}"),
            Difference::Mtu { .. } => unreachable!(),
        })
    }

    #[test]
    fn end_of_the_tunnels_needs_its_address() {
        let host =
            |records: &str| NodeOutput::parse(format!("link br 1500 up\n{records}netlink\nend\n").as_bytes()).unwrap();
        let peer = host("address br 10.1.0.1/24\ntunnel ovn-encap-ip 10.1.0.1\n");
        let is_lost = |address: &str| {
            let own = host(&format!("{address}tunnel ovn-encap-ip 10.1.0.2\n"));
            let [own, peer] = [&own, &peer].map(|seen| Host { name: "", address: None, seen });
            matches!(Hosts { own, peers: vec![peer] }.tunnel(), Some(Difference::NoAddress(it)) if it.name == "br")
        };
        assert_eq!(["", "address br 10.1.0.2/24\n"].map(is_lost), [true, false]);
    }

    #[test]
    fn only_what_lies_on_a_master_has_shrunk_with_it() {
        let host = |mtu: &str| {
            let records = format!("link eth1 1500 up\nlink spare 1500 up\n{SHIM}netlink\nend\n");
            NodeOutput::parse(records.replace('N', "1").replace("1500", mtu).as_bytes()).unwrap()
        };
        let seen = ["1492", "1500"].map(host);
        let [own, peer] = seen.each_ref().map(|seen| Host { name: "", address: None, seen });
        let shrunk = Hosts { own, peers: vec![peer] }.shrunk_with(own.seen.link("eth1").unwrap(), 1500);
        assert_eq!(Vec::from_iter(shrunk.iter().map(|it| &it.name)), ["shim"]);
    }

    #[test]
    fn lowest_difference_on_the_way_is_named() {
        let eth1 = "link eth1 1500 up\n";
        for (own, expected) in [
            (format!("{eth1}{SHIM}"), None),
            (eth1.to_owned(), Some("no shim Some(192.168.254.2/24)")),
            (String::new(), Some("no eth1 None")),
            (format!("link eth1 1500 down\n{}", SHIM.replace(" up", " lowerlayerdown")), Some("down eth1")),
            (format!("{eth1}link shim 1500 up\n"), Some("no address on shim")),
            (format!("{eth1}link shim 1500 up\naddress shim 192.168.254.2/24\n"), Some("no 192.168.20.0/24 dev shim")),
            (format!("{eth1}{SHIM}via 192.168.20.64/26 link blackhole\n"), Some("own blackhole 192.168.20.64/26")),
            (format!("{eth1}{SHIM}via 192.168.0.0/16 link vpn0 52\n"), Some("own 192.168.0.0/16 dev vpn0 table 52")),
            (format!("{eth1}{SHIM}via 192.168.20.0/24 link shim 52\n"), None),
            (format!("{eth1}{SHIM}tunnel ovn-encap-ip 10.9.9.9\n"), Some("tunnel 10.0.0.2")),
            (format!("{eth1}link spare 1500 down\n{SHIM}"), None),
            // Another interface into the same network is no fault.
            ("link storage 1500 up\nvia 192.168.20.0/24 kernel storage\n".to_owned(), None),
        ] {
            assert_eq!(difference(&own).as_deref(), expected, "{own}");
        }
    }
}
