//! From the results of test connections to the end and the mechanism at fault.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use super::Outcome;
use super::connect::{CLOSED_PORT, Endpoint, Origin, Peers, Probed};
use super::requester::Requester;
use crate::facts::inspect::network::{Interface, Way};

/// How a path fails. Of several on one node the first is reported, because it explains the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mechanism {
    LinkDown,
    NoRoute,
    Unreachable,
    LargePacketsDropped,
    PortBlocked,
    /// A monitor answers at its pod's address, but not at its Service's.
    NoServiceRouting,
    /// The two ends have different MTUs. New connections adapt; those from before the change stall.
    MtuDiffers,
}

/// A path that fails.
pub(crate) struct Failure<'p, 's> {
    pub mechanism: Mechanism,
    pub from: &'p Origin<'s>,
    pub to: &'p Endpoint<'s>,
    pub result: &'s Way,
    /// The interface that the path starts at.
    pub interface: Option<&'s Interface>,
}

/// The failures that one node or one pod has in common.
pub(crate) struct Fault<'p, 's> {
    pub node: &'s str,
    /// The other node, if only the path between the two fails.
    pub peer: Option<&'s str>,
    /// The other end, if only a third node shows that it is open to others. It may still filter by source.
    pub target: Option<&'s str>,
    /// The requester, if a daemon gets through where it does not.
    pub pod: Option<&'p Origin<'s>>,
    /// That daemon is on the same node.
    pub has_neighbour: bool,
    pub failures: Vec<Failure<'p, 's>>,
}

/// The gravest first.
fn failures<'p, 's>(Probed { origins, endpoints, .. }: &'p Probed<'s>) -> Vec<Failure<'p, 's>> {
    let to_one = |to: &'p Endpoint<'s>| {
        // A mon connects only to mons, unless it is the only pod that can stand for its node.
        let is_first =
            |from: &Origin<'_>| origins.iter().find(|it| it.node == from.node).is_some_and(|it| std::ptr::eq(it, from));
        let needs_it = |from: &&Origin<'_>| {
            to.is_open_to(from.access.pod) && (to.is_of("mon") || !from.is_mon() || is_first(from))
        };
        let mut all = Vec::from_iter(origins.iter().filter(needs_it).filter_map(|from| failure(origins, from, to)));
        let blocks_request = all.iter().any(|it| it.from.is_client() && !it.from.is_peer);
        all.retain(|it| blocks_request || !it.from.is_peer);
        if to.peers == Peers::Clients && !all.iter().any(|it| it.from.is_client()) { Vec::new() } else { all }
    };
    let mut failures = Vec::from_iter(endpoints.iter().flat_map(to_one));
    failures.sort_by_key(|it| (it.mechanism, origins.iter().position(|origin| std::ptr::eq(origin, it.from))));
    failures
}

/// Whether the requesters reach the daemons of this kind, and the command that repeats a connection that fails.
pub(crate) fn of_hop(probed: &Probed<'_>, from: &[Requester<'_>], kind: &str) -> (Outcome, Option<String>) {
    let is_requester = |origin: &Origin<'_>| from.iter().any(|it| origin.is_in(it.pod));
    if let Some(failure) = failures(probed).iter().find(|it| is_requester(it.from) && it.to.is_of(kind)) {
        return (Outcome::Failed, (!connects(failure.result)).then(|| failure.from.repeat(failure.result)));
    }
    let is_other = |to: &Endpoint<'_>| from.iter().all(|it| it.pod.name != to.pod.name);
    let endpoints =
        Vec::from_iter(probed.endpoints.iter().filter(|it| it.is_of(kind) && it.peers != Peers::Osds && is_other(it)));
    let reaches = |from: &Origin<'_>| {
        let mut each = endpoints
            .iter()
            .map(|to| to.service.into_iter().chain([to.address]).all(|it| from.result(it).is_some_and(connects)));
        // A standby mgr does not listen.
        if kind == "mgr" { each.any(|it| it) } else { !endpoints.is_empty() && each.all(|it| it) }
    };
    let mut clients = probed.origins.iter().filter(|it| is_requester(it)).peekable();
    let has_passed = clients.peek().is_some() && clients.all(reaches) && probed.unread.is_empty();
    (if has_passed { Outcome::Passed } else { Outcome::Unknown }, None)
}

pub(crate) fn faults<'p, 's>(probed: &'p Probed<'s>) -> Vec<Fault<'p, 's>> {
    let (mut failures, mut faults) = (failures(probed), Vec::new());
    let daemons = || probed.origins.iter().filter(|it| it.requester.is_none());
    let has_neighbour = |pod: &Origin<'_>| daemons().any(|it| it.node == pod.node);
    let fails_alone = |Failure { from, to, result, .. }: &Failure<'_, '_>| {
        let others = daemons().filter(|it| if has_neighbour(from) { it.node == from.node } else { it.node != to.node });
        others.flat_map(|it| &it.seen.ways).any(|it| it.to == result.to && connects(it) && it.whole != Some(false))
    };
    let mons = BTreeSet::from_iter(probed.endpoints.iter().filter(|it| it.is_of("mon")).map(|it| &it.pod.name)).len();
    for pod in probed.origins.iter().filter(|it| it.requester.is_some() && !it.access.is_on_host_network()) {
        let is_own = |it: &Failure<'_, '_>| std::ptr::eq(it.from, pod) && fails_alone(it);
        // Between two daemons, either may be at fault.
        let targets = BTreeSet::from_iter(failures.iter().filter(|it| is_own(it)).map(|it| &it.to.pod.name)).len();
        if !pod.is_client() && targets < 2 && mons != 1 {
            continue;
        }
        let mut own = Vec::from_iter(failures.extract_if(.., |it| is_own(it)));
        // Its replies take the same way.
        if !own.is_empty() {
            own.extend(failures.extract_if(.., |it| pod.is_in(it.to.pod)));
        }
        faults.extend((!own.is_empty()).then_some(Fault {
            node: pod.node,
            peer: None,
            target: None,
            pod: Some(pod),
            has_neighbour: has_neighbour(pod),
            failures: own,
        }));
    }
    // A daemon that has refused only one other may have started between their tests.
    let targets = Vec::from_iter(failures.iter().map(|it| it.to.address));
    failures.retain(|it| {
        let is_single = targets.iter().filter(|to| **to == it.to.address).count() == 1;
        let is_refused = !connects(it.result) && !is_lost(it.result);
        let is_of_daemon = it.from.requester.is_some() && !it.from.is_client();
        !(is_single && is_refused && is_of_daemon && fails_alone(it))
    });
    while let Some(first) = failures.first() {
        let mechanism = first.mechanism;
        // These are seen on the node itself; for the others either end may be at fault.
        let is_local = matches!(mechanism, Mechanism::LinkDown | Mechanism::NoRoute | Mechanism::NoServiceRouting);
        let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        for failure in failures.iter().filter(|failure| failure.mechanism == mechanism) {
            counts.entry(failure.from.node).or_default().0 += 1;
            if !is_local {
                let (paths, incoming) = counts.entry(failure.to.node).or_default();
                (*paths, *incoming) = (*paths + 1, *incoming + 1);
            }
        }
        let mut ranked: Vec<(&str, (usize, usize))> = counts.into_iter().collect();
        ranked.sort_by_key(|(_, count)| Reverse(*count));
        let Some(&(node, (paths, _))) = ranked.first() else { break };
        let peer = ranked.get(1).filter(|(_, (count, _))| !is_local && *count == paths).map(|(peer, _)| *peer);
        let mut alike = failures.iter().filter(|it| it.mechanism == mechanism);
        let is_of_source =
            peer.is_some() && alike.all(|it| it.from.node == first.from.node && works_from_third_node(probed, it));
        let target = is_of_source.then_some(first.to.node);
        let (node, peer) = if is_of_source { (first.from.node, None) } else { (node, peer) };
        let is_explained = |it: &Failure<'_, '_>| {
            it.from.node == node || (it.to.node == node && mechanism != Mechanism::NoServiceRouting)
        };
        let (explained, rest) = failures.into_iter().partition(is_explained);
        failures = rest;
        faults.push(Fault { node, peer, target, pod: None, has_neighbour: false, failures: explained });
    }
    faults
}

/// Whether a requester of the same role, on neither of the two nodes, gets through.
fn works_from_third_node(probed: &Probed<'_>, Failure { from, to, .. }: &Failure<'_, '_>) -> bool {
    let is_alike = |other: &Origin<'_>| {
        from.requester.as_ref().zip(other.requester.as_ref()).is_some_and(|(one, other)| one.role == other.role)
    };
    let mut others =
        probed.origins.iter().filter(|it| from.is_client() && is_alike(it) && ![from.node, to.node].contains(&it.node));
    others.any(|it| it.result(to.address).is_some_and(|way| connects(way) && way.whole != Some(false)))
}

fn failure<'p, 's>(origins: &[Origin<'s>], from: &'p Origin<'s>, to: &'p Endpoint<'s>) -> Option<Failure<'p, 's>> {
    let direct = from.result(to.address)?;
    let interface = from.seen.interface(&direct.from);
    let failed = |mechanism, result| Some(Failure { mechanism, from, to, result, interface });
    let local = || origins.iter().filter(|origin| origin.node == to.node);
    // Not every network lets a pod reach its own Service.
    if connects(direct) && !from.is_in(to.pod) {
        let service = to.service.and_then(|address| Some((address, from.result(address)?)));
        if let Some((address, result)) = service.filter(|(_, result)| is_lost(result)) {
            // One Service that fails from everywhere is not the fault of a node.
            let works_elsewhere = origins.iter().any(|origin| origin.result(address).is_some_and(connects));
            if works_elsewhere || from.seen.api.as_ref().is_some_and(is_lost) {
                return failed(Mechanism::NoServiceRouting, result);
            }
        }
    }
    if from.is_in(to.pod) || (from.node == to.node && from.requester.is_none()) {
        return None;
    }
    if connects(direct) {
        let other_end = local().next().and_then(|origin| origin.seen.interface(&to.address.ip().to_string()));
        return match interface.zip(other_end) {
            _ if direct.whole == Some(false) && direct.fits > 0 => failed(Mechanism::LargePacketsDropped, direct),
            // A host and a pod may have different MTUs.
            _ if from.is_client() || from.node == to.node => None,
            Some((one, other)) if one.mtu == other.mtu && is_narrower(direct, one, origins) => {
                failed(Mechanism::LargePacketsDropped, direct)
            }
            Some((one, other)) if one.mtu != other.mtu => failed(Mechanism::MtuDiffers, direct),
            _ => None,
        };
    }
    let is_reachable = from.result(SocketAddr::new(to.address.ip(), CLOSED_PORT)).is_some_and(|it| !is_lost(it));
    if !is_lost(direct) {
        // A refusal comes from a firewall only if the daemon does listen.
        return local()
            .filter_map(|it| it.result(to.address))
            .find(|it| connects(it))
            .and(failed(Mechanism::PortBlocked, direct));
    }
    if interface.is_some_and(|interface| interface.is_down) {
        failed(Mechanism::LinkDown, direct)
    } else if direct.is_unrouted {
        failed(Mechanism::NoRoute, direct)
    } else if !is_reachable {
        failed(Mechanism::Unreachable, direct)
    } else if local().any(|it| {
        it.access.pod.status.pod_ip == to.address.ip().to_string() && it.result(to.address).is_some_and(is_lost)
    }) {
        // It does not answer in its own pod either: the daemon hangs, and its backlog is full.
        None
    } else {
        failed(Mechanism::PortBlocked, direct)
    }
}

/// Whether a path carries smaller packets than its interface sends, unlike another path between nodes with such interfaces.
fn is_narrower(path: &Way, interface: &Interface, origins: &[Origin<'_>]) -> bool {
    let is_wide = |origin: &Origin<'_>, way: &Way| {
        let is_remote = origins.iter().any(|other| {
            other.node != origin.node && way.to.split(' ').next().and_then(|ip| other.seen.interface(ip)).is_some()
        });
        is_remote
            && way.fits == interface.mtu
            && origin.seen.interface(&way.from).is_some_and(|it| it.name == interface.name)
    };
    (1..interface.mtu).contains(&path.fits)
        && origins.iter().any(|origin| origin.seen.ways.iter().any(|way| is_wide(origin, way)))
}

pub(super) fn connects(way: &Way) -> bool {
    way.error.is_empty()
}

/// Whether the other end never answered.
pub(super) fn is_lost(way: &Way) -> bool {
    !connects(way) && way.error != "refused" && way.error != "not tried"
}
