//! The words and the commands for what a node has or lacks, unlike its peers.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::action::{Mutation, Object, Pods};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::cluster::names::list;
use crate::cluster::ovn;
use crate::facts::inspect::links::Link;
use crate::facts::{Facts, Gap, optional};
use crate::hop::host::{Difference, ENCAP_IP, Host, Hosts};
use crate::objects::kube::Node;
use crate::products::kube_ovn::{CNI, NODE_LINK, TUNNEL_INTERFACE};
use crate::say;
use crate::shell::{Command, quoted};

pub(crate) struct Cured {
    /// A clause.
    pub cause: Text,
    pub remedy: Remedy,
    pub evidence: Evidence,
}

pub(crate) fn cure(facts: &Facts<'_>, hosts: &Hosts<'_>, difference: &Difference<'_>) -> Result<Cured, Gap> {
    let (node, peers) = (hosts.own.name, list(hosts.peers.iter().map(|it| it.name)));
    let seen = |what: &str, excerpt: String| Evidence::field(&ObjectRef::node(node), what, excerpt);
    let beside = |there: &Link| {
        let peer = hosts.peers_link(&there.name).map_or("", |(it, _)| it.name);
        seen(
            &there.name,
            format!("{}; on {peer} {}", hosts.own.seen.link(&there.name).map_or("missing".into(), state), state(there)),
        )
    };
    let nads = optional(
        facts
            .fresh()
            .network_attachments()
            .or_else(|gap| if let Gap::NotInstalled(_) = gap { Ok(&[]) } else { Err(gap) }),
    )?;
    let is_free = |it: &IpNet| {
        nads.is_some_and(|all| all.iter().flat_map(|it| it.ipam().spans()).all(|span| !span.holds(it.addr())))
    };
    let tunnel_end = |link: &Link| {
        let end: IpAddr = hosts.own.seen.tunnel.get(ENCAP_IP)?.parse().ok()?;
        IpNet::new(end, link.addresses.iter().find(|it| it.contains(&end))?.prefix_len()).ok()
    };
    let addressed = |link: &Link| {
        let unknown = |like: &IpNet| format!("<address>/{}", like.prefix_len());
        let address = tunnel_end(link)
            .or_else(|| hosts.address_on(link).filter(is_free))
            .map(|it| it.to_string())
            .or_else(|| link.addresses.first().map(unknown));
        Vec::from_iter(address.map(|it| format!("ip address add {it} dev {}", quoted(&link.name))))
    };
    let on_host = |does: Text, commands: Vec<String>| {
        let does = say!("{}, and add that to its network configuration, so that it lasts", does);
        let step = Command::changes(commands.join(" && ")).on(node);
        let is_derived = matches!(difference, Difference::NoLink(it) | Difference::NoAddress(it) if tunnel_end(it).is_none() && hosts.address_on(it).is_some_and(|it| is_free(&it)));
        Remedy::proved(does).step(if is_derived {
            step.note("the address is derived from those of the other nodes; use its old one if that differs")
        } else {
            step
        })
    };
    let (cause, remedy, evidence, device) = match difference {
        Difference::NoLink(link) => {
            let remedy = match added(link) {
                Some(add) => on_host(
                    say!("create {} on {} like that of the other nodes", link.name, node),
                    [vec![add], addressed(link), vec![up(link)], routed(hosts, link)].concat(),
                ),
                None => Remedy::proved(say!(
                    "give {} an interface named {} (with netplan, udev or a bond), as on the other nodes",
                    node,
                    link.name
                ))
                .step(Command::reads("ip -br link").on(node))
                .step(altname(&link.name, node)),
            };
            (say!("{} has no interface {}, unlike other nodes", node, link.name), remedy, beside(link), &link.name)
        }
        Difference::Down(link) => (
            say!("the link {} on {} is down", link.name, node),
            Remedy::proved(say!("bring the link up; if it has no carrier, check the cable and the switch port"))
                .step(Command::changes([vec![up(link)], routed(hosts, link)].concat().join(" && ")).on(node)),
            beside(link),
            &link.name,
        ),
        Difference::Mtu { here, there, alike } => {
            let set = [*here].into_iter().chain(alike.iter().copied());
            let set = Vec::from_iter(set.map(|it| format!("ip link set {} mtu {}", quoted(&it.name), there.mtu)));
            let does = say!(
                "set the same MTU on all nodes, and make it persistent; then restart the Ceph pods on {} one at a time",
                node
            );
            let cause = say!("{} on {} has MTU {}, but on other nodes it has {}", here.name, node, here.mtu, there.mtu);
            let remedy = Remedy::proved(does).step(Command::disrupts(set.join(" && ")).on(node));
            return Ok(Cured { cause, remedy, evidence: beside(there) });
        }
        Difference::NoAddress(link) => (
            say!(
                "{} on {} has no address in {}, unlike on other nodes",
                link.name,
                node,
                list(link.addresses.iter().map(|it| it.trunc()))
            ),
            on_host(
                say!("give {} on {} its address", link.name, node),
                [addressed(link), routed(hosts, link)].concat(),
            ),
            beside(link),
            &link.name,
        ),
        Difference::NoRoute(route) => (
            say!("{} has no route to {} through {}, unlike other nodes", node, route.to, route.device),
            on_host(say!("add that route on {}", node), vec![format!("ip route add {route}")]),
            seen("routes", format!("none to {} but the default; on {peers}: {route}", route.to)),
            &route.device,
        ),
        Difference::OwnRoute(route) => {
            let cause = say!("{} has the route {}, unlike other nodes", node, route.to_string());
            let delete = Command::changes(format!("ip route delete {route}")).on(node);
            let remedy =
                Remedy::proved(say!("delete that route on {}, and remove it from whatever has added it", node)).step(
                    match route.table {
                        // It may be the way by which the person is logged in.
                        Some(_) => delete.when("unless your own session or other traffic needs it"),
                        None => delete,
                    },
                );
            return Ok(Cured { cause, remedy, evidence: seen("routes", format!("{route}; not on {peers}")) });
        }
        Difference::Tunnel { key, here, right } => {
            let cause =
                say!("Open vSwitch on {} has {} {}, where {} would be like other nodes", node, key, here, right);
            let theirs =
                hosts.peers.iter().filter_map(|it| Some(format!("{} on {}", it.seen.tunnel.get(*key)?, it.name)));
            let evidence = seen(&format!("external_ids:{key}"), format!("{here}; {}", list(theirs)));
            let (cause, remedy) = tunnel(facts, hosts.own, key, right, cause)?;
            return Ok(Cured { cause, remedy, evidence });
        }
    };
    let remedy = match *device == NODE_LINK {
        true => Remedy::proved(say!("restart kube-ovn-cni on {}, which sets up {} again", node, device))
            .step(restart_cni(facts, node)?),
        false => remedy,
    };
    Ok(Cured { cause, remedy, evidence })
}

pub(crate) fn altname(name: &str, node: &str) -> Command {
    Command::changes(format!("ip link property add dev <interface> altname {}", quoted(name)))
        .on(node)
        .when("if it shows the card under another name, until the next boot")
}

fn state(link: &Link) -> String {
    let parent = link.parent.iter().map(|it| format!("{} on {}", it.kind, it.name));
    let own = [if link.is_down { "down" } else { "up" }.to_owned(), format!("MTU {}", link.mtu)];
    list(own.into_iter().chain(parent).chain(link.addresses.iter().map(ToString::to_string)))
}

/// `None` for a card, a bond or a bridge.
fn added(link: &Link) -> Option<String> {
    let parent = link.parent.as_ref()?;
    let key = if parent.kind == "vlan" { "id" } else { "mode" };
    let [name, on, kind, mode] = [&link.name, &parent.name, &parent.kind, &parent.mode].map(|it| quoted(it));
    Some(format!("ip link add {name} link {on} mtu {} type {kind} {key} {mode}", link.mtu))
}

fn up(link: &Link) -> String {
    format!("ip link set {} up", quoted(&link.name))
}

/// The static routes through a link that all peers have. They go whenever it is down.
fn routed(hosts: &Hosts<'_>, link: &Link) -> Vec<String> {
    let mut tables = hosts.peers.iter().filter_map(|it| it.seen.routing.as_ref());
    let first = tables.next().into_iter().flatten().filter(|it| it.device == link.name && !it.is_of_address);
    let own = hosts.own.seen.routing.iter().flatten();
    let lost =
        first.filter(|it| tables.clone().all(|table| table.contains(it)) && own.clone().all(|own| own.to != it.to));
    lost.map(|it| format!("ip route add {it}")).collect()
}

pub(crate) fn restart_cni(facts: &Facts<'_>, node: &str) -> Result<Command, Gap> {
    Ok(Mutation::RestartPods(Pods::new(ovn::namespace(&facts.fresh())?, "app", &[CNI], Some(node))).into())
}

/// Lets kube-ovn-cni take its tunnel's interface from its own arguments again.
pub(crate) fn without_tunnel_interface(facts: &Facts<'_>, node: &str) -> Result<Remedy, Gap> {
    let patch = serde_json::json!({"metadata": {"annotations": {TUNNEL_INTERFACE: null}}});
    Ok(Remedy::proved(say!("remove the annotation {} from {}, and restart kube-ovn-cni there", TUNNEL_INTERFACE, node))
        .step(Mutation::patch(Object::node(node), patch).into())
        .step(restart_cni(facts, node)?))
}

/// kube-ovn-cni sets the tunnel's end when it starts. The others come from ovs-ovn, whose restart would cut off the node.
fn tunnel(facts: &Facts<'_>, own: Host<'_>, key: &str, right: &str, cause: Text) -> Result<(Text, Remedy), Gap> {
    let (facts, node) = (&facts.fresh(), own.name);
    let annotated = optional(facts.object::<Node>("", node))?
        .flatten()
        .and_then(|it| it.metadata.annotations.get(TUNNEL_INTERFACE));
    let is_right = |name: &str| own.addresses().any(|(link, it)| link.name == name && it.to_string() == right);
    Ok(match annotated {
        Some(name) if key == ENCAP_IP && !is_right(name) => {
            (say!("{}; its annotation {} is {}", cause, TUNNEL_INTERFACE, name), without_tunnel_interface(facts, node)?)
        }
        _ if key == ENCAP_IP => (
            cause,
            Remedy::proved(say!("restart kube-ovn-cni on {}, which sets up {} again", node, key))
                .step(restart_cni(facts, node)?),
        ),
        _ => {
            let ns = ovn::namespace(facts)?;
            let pod =
                facts.pods_where(ns, &format!("app={CNI}"))?.iter().find(|it| it.node == node && !it.is_replaced());
            let setting = quoted(&format!("external_ids:{key}={right:?}"));
            let set = pod
                .map(|it| format!("kubectl -n {ns} exec {} -c cni-server -- ovs-vsctl set open . {setting}", it.name));
            (cause, Remedy::proved(say!("set {} to {} on {}", key, right, node)).steps(set.map(Command::changes)))
        }
    })
}
