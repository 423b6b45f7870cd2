//! Catalogue findings built from the measurements: which node, interface and direction.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::beside::beside;
use super::{Link, Network, Party, Places, Seen, State};
use crate::check::{Check, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::checks::{ext, mon, net, node, osd};
use crate::facts::Cluster;
use crate::lang::{Listed, listed};
use crate::say;

pub(super) type Found = (&'static Check, Finding);

/// The worst first.
pub fn judge(cluster: &Cluster, places: &Places, seen: &[Option<Seen>], links: &[Link]) -> Vec<Found> {
    let mut kinds: BTreeMap<(State, Party, Network), Vec<&Link>> = BTreeMap::new();
    for link in links.iter().filter(|link| link.state() != State::Well && !is_reported(link, links)) {
        kinds.entry((link.state(), link.party, link.network)).or_default().push(link);
    }
    let mut ways: Vec<_> = kinds.into_values().flat_map(meet).collect();
    // One cable fails in both directions, and on each network that it carries.
    let mut silent = BTreeSet::new();
    ways.retain(|(node, links)| links.first().is_none_or(|link| link.state() != State::Silent || silent.insert(*node)));
    let mut found: Vec<Found> =
        ways.into_iter().filter_map(|(node, links)| of_ways(cluster, places, node, &links)).collect();
    found.extend(beside(places, seen));
    found.sort_by_key(|(_, finding)| Reverse(finding.severity));
    found
}

/// Whether daemons meet the same on their way to that node: then it is not for want of an interface on this host.
fn is_reported(link: &Link, links: &[Link]) -> bool {
    let place = |link: &Link| (link.network, link.state(), link.to.clone());
    link.party == Party::Host && links.iter().any(|it| it.party == Party::Daemon && place(it) == place(link))
}

/// Ways with the same fault, by the end that most of them have in common: that is where to look.
fn meet(links: Vec<&Link>) -> Vec<(&str, Vec<&Link>)> {
    let mut meetings = Vec::new();
    // Under macvlan no host reaches its own pods: that is one fault, and not one of each node.
    let is_own = |link: &&Link| link.from == link.to;
    let (own, mut links): (Vec<&Link>, Vec<&Link>) = match links.iter().filter(|link| is_own(link)).count() {
        0 | 1 => (Vec::new(), links),
        _ => links.into_iter().partition(is_own),
    };
    if let Some(first) = own.first() {
        meetings.push((first.from.as_str(), own));
    }
    while !links.is_empty() {
        let mut ends: BTreeMap<(bool, &str), usize> = BTreeMap::new();
        for link in &links {
            *ends.entry((true, link.to.as_str())).or_default() += 1;
            *ends.entry((false, link.from.as_str())).or_default() += 1;
        }
        // Of ends that are as frequent the one that is not reached, and the first of these.
        let most = ends.into_iter().max_by_key(|((is_to, node), count)| (*count, *is_to, Reverse(*node)));
        let Some(((is_to, node), _)) = most else { break };
        let (here, rest) = links.into_iter().partition(|link| if is_to { link.to == node } else { link.from == node });
        meetings.push((node, here));
        links = rest;
    }
    meetings
}

/// Names in order, each once; of many some.
pub(super) fn names<N: Into<String>>(all: impl Iterator<Item = N>) -> Listed {
    const SHOWN: usize = 5;
    let all: BTreeSet<String> = all.map(Into::into).collect();
    let more = all.len().saturating_sub(SHOWN);
    let shown = all.into_iter().take(SHOWN).map(|name| say!("{}", name));
    listed(shown.chain((more > 0).then(|| say!("{} more", more))))
}

fn of_ways(cluster: &Cluster, places: &Places, node: &str, links: &[&Link]) -> Option<Found> {
    let first = links.first()?;
    let (state, network) = (first.state(), first.network.word());
    let check = check(cluster, first, links);
    let severity = match state {
        State::Silent | State::PortsSilent | State::LargeLost => Severity::Critical,
        State::Lossy | State::Slow | State::Narrow | State::Well => Severity::Warning,
    };
    let remedy = remedy(check, node, first).steps(places.by_hand(first));
    let (object, place) = match first.to.split_once('.') {
        // A monitor that runs elsewhere.
        Some(("mon", id)) if node == first.to => (ObjectRef::cluster(cluster), Place::daemon("mon", id)),
        _ => (ObjectRef::node(node), Place::node(node)),
    };
    let direction = if links.iter().all(|link| link.to == node) { "to" } else { "from" };
    let evidence = links.iter().take(3).map(|link| Evidence {
        from: format!("{} → {}", link.place(), link.to),
        field: link.interface.clone(),
        at: None,
        excerpt: measured(link),
    });
    let finding = Finding::new(severity, object, summary(first, links), remedy);
    Some((check, finding.detail(format!("{network}-{}-{direction}", state.word())).at([place]).evidence(evidence)))
}

fn check(cluster: &Cluster, first: &Link, links: &[&Link]) -> &'static Check {
    let only_mons = links.iter().flat_map(|link| &link.fails).all(|failure| failure.daemon.starts_with("mon."));
    match (first.state(), first.party) {
        (State::LargeLost | State::Narrow | State::Well, _) => &net::mtu_mismatch::CHECK,
        (State::Lossy | State::Slow, _) => &osd::osd_slow_heartbeat::CHECK,
        _ if cluster.external => &ext::external_unreachable::CHECK,
        (_, Party::Host) if first.network == Network::Pod => &node::service_proxy_down::CHECK,
        (_, Party::Host) => &net::host_off_public_network::CHECK,
        _ if only_mons => &mon::mon_netsplit::CHECK,
        _ => &osd::osd_unheard::CHECK,
    }
}

/// Where it begins, by which interface, and where it ends.
fn summary(first: &Link, links: &[&Link]) -> Text {
    let network = first.network.word();
    let from = names(links.iter().map(|link| match link.interface.as_str() {
        "" => link.place(),
        interface => format!("{} {interface}", link.place()),
    }));
    let to = names(links.iter().map(|link| link.to.as_str()));
    let fits = links.iter().filter_map(|link| link.fits).min().unwrap_or_default();
    let mtu = links.iter().map(|link| link.mtu).max().unwrap_or_default();
    let worst = |of: fn(&Link) -> f64| format!("{:.1}", links.iter().map(|link| of(link)).fold(0.0, f64::max));
    match first.state() {
        State::Silent => say!("no response on the {} network, from {} to {}", network, from, to),
        State::PortsSilent => {
            let ports: BTreeSet<u16> = links.iter().flat_map(|link| &link.fails).map(|failure| failure.port).collect();
            let ports = listed(ports.iter().take(5).map(u16::to_string));
            say!("port {} does not respond on the {} network while others do, from {} to {}", ports, network, from, to)
        }
        State::LargeLost => say!(
            "{}-byte packets are dropped on the {} network while {}-byte packets get through, from {} to {}",
            mtu,
            network,
            fits,
            from,
            to
        ),
        State::Lossy => {
            say!("{}% packet loss on the {} network, from {} to {}", worst(Link::loss), network, from, to)
        }
        State::Slow => {
            let time = worst(|link| link.round_trip.unwrap_or_default());
            say!("round-trip time is {} ms on the {} network, from {} to {}", time, network, from, to)
        }
        State::Narrow | State::Well => say!(
            "the interface has an MTU of {} and the {} network carries {}, from {} to {}",
            mtu,
            network,
            fits,
            from,
            to
        ),
    }
}

fn remedy(check: &Check, node: &str, first: &Link) -> Remedy {
    Remedy::guided(match check.code {
        "NET021" => say!(
            "set the same MTU on the host interfaces, the switch ports and the NADs of this network; then restart the pods, one failure domain at a time"
        ),
        // A host that gets some answers has its interface.
        "NET018" if first.answers == 0 => say!(
            "give the host an interface (with macvlan, a shim) with an address in the public network and a route to it, both persistent across reboots, and check for a firewall between them"
        ),
        _ => say!(
            "check {} and everything in between: interface, cable, switch port, VLAN, routes, firewalls, NetworkPolicies; do not restart any daemon for this",
            node
        ),
    })
}

/// Measurements of one path, for both people and programs.
pub(super) fn measured(link: &Link) -> String {
    let mut parts: Vec<String> = Vec::new();
    let fails = link.fails.iter().take(4).map(|it| format!("{} port {}: {}", it.daemon, it.port, it.error));
    parts.extend(fails);
    parts.extend(link.round_trip.map(|ms| format!("{ms:.2} ms")));
    parts.extend((link.sent > 0).then(|| format!("{} of {} packets lost", link.lost, link.sent)));
    parts.extend(link.fits.map(|fits| format!("{fits} of {} bytes fit", link.mtu)));
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn link(from: &str, to: &str) -> Link {
        Link::new(Party::Host, from, to, Network::Public)
    }

    #[test]
    fn what_has_an_end_in_common_is_told_once() {
        let told = |ways: &[(&str, &str)]| -> Vec<String> {
            let links: Vec<Link> = ways.iter().map(|(from, to)| link(from, to)).collect();
            let meetings = meet(links.iter().collect());
            meetings.iter().map(|(node, links)| format!("{node} {}", links.len())).collect()
        };
        assert_eq!(told(&[("a", "c"), ("b", "c"), ("d", "c")]), ["c 3"]);
        assert_eq!(told(&[("a", "b"), ("a", "c"), ("a", "d"), ("e", "f")]), ["a 3", "f 1"]);
        assert_eq!(told(&[("a", "a"), ("b", "b"), ("a", "b")]), ["a 2", "b 1"]);
        assert_eq!(told(&[("a", "b"), ("b", "b")]), ["b 2"]);
        assert_eq!(told(&[]), [] as [&str; 0]);
    }

    #[test]
    fn few_lost_packets_prove_no_loss() {
        let state = |sent, lost, round_trip| Link { answers: 1, sent, lost, round_trip, ..link("a", "b") }.state();
        assert_eq!(state(100, 2, Some(0.1)), State::Well);
        assert_eq!(state(1000, 10, Some(0.1)), State::Well);
        assert_eq!(state(1000, 11, Some(9.0)), State::Lossy);
        assert_eq!(state(1000, 0, Some(2.1)), State::Slow);
    }
}
