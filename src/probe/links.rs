//! The answers as ways from node to node: what all addresses of a node on one network say together.

use std::collections::{BTreeMap, BTreeSet};

use super::{LOSS, Network, Party, Places, ROUND_TRIP, Seen, Target};

/// The way from one place to the daemons of a node, on one network.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    pub party: Party,
    pub from: String,
    pub to: String,
    pub network: Network,
    /// The interface that it begins with; empty if that is not known.
    pub interface: String,
    /// Ports that answer, and those that do not: the daemon, the port, and why.
    pub answers: usize,
    pub fails: Vec<Failure>,
    /// Milliseconds; none if nothing answers, or it could not be measured.
    pub round_trip: Option<f64>,
    pub sent: u64,
    pub lost: u64,
    /// The size of packets on the interface, and the largest that arrives.
    pub mtu: u64,
    pub fits: Option<u64>,
    /// Whether larger ones were lost in transit; otherwise the peer or a router reported them as too large.
    pub loses_large: bool,
    /// Whether packets may be smaller than the interface by design: from a host to a pod, or on a whole overlay.
    pub may_be_narrow: bool,
}

#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Failure {
    pub daemon: String,
    pub port: u16,
    pub error: String,
}

/// Faults of a path, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// Nothing answers.
    Silent,
    /// Some ports answer.
    PortsSilent,
    /// Large packets are lost.
    LargeLost,
    Lossy,
    Slow,
    /// The two ends have interfaces of different sizes, or a router between them has a smaller one.
    Narrow,
    Well,
}

impl State {
    /// Distinguishes the findings of one check.
    pub fn word(self) -> &'static str {
        match self {
            Self::Silent => "silent",
            Self::PortsSilent => "ports",
            Self::LargeLost | Self::Narrow => "mtu",
            Self::Lossy => "loss",
            Self::Slow => "slow",
            Self::Well => "well",
        }
    }
}

/// So many packets must be lost before their share counts: one may be late and not lost.
const FEW: u64 = 3;

impl Link {
    /// A path of which nothing is known yet.
    pub(super) fn new(party: Party, from: &str, to: &str, network: Network) -> Self {
        Self {
            party,
            from: from.to_owned(),
            to: to.to_owned(),
            network,
            interface: String::new(),
            answers: 0,
            fails: Vec::new(),
            round_trip: None,
            sent: 0,
            lost: 0,
            mtu: 0,
            fits: None,
            loses_large: false,
            may_be_narrow: false,
        }
    }

    /// From where: `worker-1`, and `worker-1 (host)` for the host's network beside the daemons' own.
    pub fn place(&self) -> String {
        match self.party {
            Party::Daemon => self.from.clone(),
            Party::Host => format!("{} (host)", self.from),
        }
    }

    /// Per cent.
    pub fn loss(&self) -> f64 {
        if self.sent == 0 { 0.0 } else { 100.0 * self.lost as f64 / self.sent as f64 }
    }

    pub fn state(&self) -> State {
        match self {
            _ if self.answers == 0 => State::Silent,
            _ if !self.fails.is_empty() => State::PortsSilent,
            _ if self.loses_large => State::LargeLost,
            _ if self.lost >= FEW && self.loss() > LOSS => State::Lossy,
            _ if self.round_trip.is_some_and(|ms| ms > ROUND_TRIP) => State::Slow,
            _ if !self.may_be_narrow && self.fits.is_some_and(|fits| fits < self.mtu) => State::Narrow,
            _ => State::Well,
        }
    }
}

/// Each source's results, in source order; sources that returned nothing have no paths.
pub fn links(places: &Places, seen: &[Option<Seen>]) -> Vec<Link> {
    let targets: BTreeMap<String, &Target> = places.targets.iter().map(|target| (target.key(), target)).collect();
    let mut links: BTreeMap<(Party, &str, Network, &str), Link> = BTreeMap::new();
    for (asker, seen) in places.askers.iter().zip(seen) {
        let ways = seen.iter().flat_map(|seen| seen.ways.iter().map(move |way| (seen, way)));
        for (seen, way) in ways {
            // The pod can return anything: only the requested targets count.
            let Some(target) = targets.get(&way.to).filter(|_| way.error != "not tried") else { continue };
            let key = (asker.party, asker.node.as_str(), target.network, target.at.as_str());
            let link =
                links.entry(key).or_insert_with(|| Link::new(asker.party, &asker.node, &target.at, target.network));
            if let Some(interface) = seen.interface(&way.from) {
                link.interface.clone_from(&interface.name);
                link.mtu = interface.mtu;
            }
            // A host that says "no" was reached.
            if !(way.error.is_empty() || (target.is_guess && way.error == "refused")) {
                let (daemon, port, error) = (target.daemon.clone(), target.port, way.error.clone());
                link.fails.push(Failure { daemon, port, error });
                continue;
            }
            link.answers += 1;
            if way.error.is_empty() && way.ms > 0.0 {
                link.round_trip = Some(link.round_trip.map_or(way.ms, |ms| ms.min(way.ms)));
            }
            link.sent += way.sent;
            link.lost += way.lost;
            if let Some(whole) = way.whole {
                link.fits = Some(link.fits.map_or(way.fits, |fits| fits.min(way.fits)));
                link.loses_large |= !whole;
            }
        }
    }
    let mut sizes: BTreeMap<Network, BTreeSet<(u64, u64)>> = BTreeMap::new();
    for link in links.values().filter(|it| it.party == Party::Daemon && it.from != it.to) {
        sizes.entry(link.network).or_default().extend(link.fits.map(|fits| (link.mtu, fits)));
    }
    let judged = |link: Link| {
        let is_uniform = sizes.get(&link.network).is_none_or(|it| it.len() <= 1);
        Link { may_be_narrow: link.party == Party::Host || is_uniform, ..link }
    };
    links.into_values().map(judged).collect()
}
