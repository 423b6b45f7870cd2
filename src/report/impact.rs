//! What users lose and how much margin is left: the figures, and a line for each.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

use super::Report;
use crate::clean::sentence;
use crate::cluster::names::some_of;
use crate::impact::margin::{self, Space};
use crate::impact::placement::{HOST, OSD, Replicas};
use crate::impact::services::{self, Kind};
use crate::impact::{self, Io};
use crate::lang::{Lang, Text, listed};
use crate::{plural, say};

/// Hosts that are named before they are counted.
const NAMED: usize = 3;

/// Each figure is null where it is not known.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// The worst of all services, as Ceph serves them.
    pub io: Io,
    /// The line `Impact` of the screen.
    pub summary: String,
    /// The line `Margin`.
    pub margin_summary: String,
    pub services: Vec<Service>,
    /// The requests of clients that fail for another reason.
    pub client_failures: Vec<String>,
    /// Of the worst data.
    pub replicas: Option<Replicas>,
    pub margin: Option<Margin>,
    pub fullest_osd: Option<Space>,
    /// The parts of both lines.
    #[serde(skip)]
    pub(crate) parts: [Vec<String>; 2],
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Service {
    pub kind: Kind,
    /// The pool, filesystem or object store; empty if it is not known.
    pub name: String,
    pub io: Io,
    pub because: Option<String>,
    /// The Bound PVCs of its StorageClasses.
    pub pvcs: usize,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Margin {
    /// A CRUSH type: the widest of which one may fail, or else `host`.
    pub failure_domain: String,
    /// So many may fail together, and no PG that serves now stops, nor the quorum.
    pub can_lose: usize,
    /// The hosts of which each alone would stop I/O.
    pub critical_hosts: Vec<String>,
    /// The other nodes that have all gateways of an object store or all MDS of a filesystem: it is down until they start elsewhere.
    pub interrupting_nodes: Vec<String>,
    pub mons_can_lose: usize,
}

impl Impact {
    pub(super) fn of(impact: &impact::Impact, lang: Lang) -> Self {
        let shown = |text: &Text| sentence(text.told(lang));
        let parts = [losses(impact), reserves(impact)].map(|line| Vec::from_iter(line.iter().map(shown)));
        let service = |it: &services::Service| Service {
            kind: it.kind,
            name: sentence(&it.name),
            io: it.io(),
            because: it.outage.as_ref().map(|it| shown(&it.because)),
            pvcs: it.pvcs,
        };
        Self {
            io: impact.io(),
            summary: parts[0].join(" · "),
            margin_summary: parts[1].join(" · "),
            services: impact.services.iter().map(service).collect(),
            client_failures: impact.failures.iter().map(|it| shown(&it.summary)).collect(),
            replicas: impact.replicas.clone(),
            margin: impact.margin.as_ref().map(|it| Margin {
                failure_domain: sentence(&it.domain),
                can_lose: it.can_lose,
                critical_hosts: it.critical_hosts.iter().map(sentence).collect(),
                interrupting_nodes: it.interrupts.keys().map(sentence).collect(),
                mons_can_lose: it.mons,
            }),
            fullest_osd: impact.space,
            parts,
        }
    }
}

impl Report {
    /// `Impact` and `Margin`, each with its parts.
    pub(crate) fn impact_lines(&self) -> impl Iterator<Item = (String, &[String])> {
        let labels = [say!("Impact"), say!("Margin")].map(|it| it.told(self.lang));
        labels.into_iter().zip(self.impact.iter().flat_map(|it| &it.parts).map(Vec::as_slice))
    }
}

/// Services with the same outage are one part, the worst first.
fn losses(impact: &impact::Impact) -> Vec<Text> {
    let mut alike: BTreeMap<_, Vec<&services::Service>> = BTreeMap::new();
    for service in &impact.services {
        let because = service.outage.as_ref().map(|it| it.because.english());
        alike.entry((std::cmp::Reverse(service.io()), because)).or_default().push(service);
    }
    let has_failed_io = impact.failures.iter().any(|it| it.is_of_io);
    let part = |some: &Vec<&services::Service>| {
        let is_all = some.len() == impact.services.len();
        let names = names(some, &impact.services);
        let Some(outage) = &some[0].outage else {
            return match (is_all, has_failed_io) {
                (true, false) => say!("I/O continues"),
                (true, true) => say!("Ceph serves I/O"),
                (false, _) => say!("Ceph still serves {}", names),
            };
        };
        let state = match outage.io {
            Io::Blocked => say!("I/O BLOCKED"),
            Io::WritesBlocked => say!("WRITES BLOCKED"),
            Io::Stalls => say!("I/O stalls"),
            Io::Unknown | Io::Continues => say!("I/O unknown"),
        };
        let is_nameless = some.iter().any(|it| it.kind == Kind::Rados && it.name.is_empty());
        match is_nameless || (is_all && outage.io < Io::WritesBlocked) {
            true => say!("{}: {}", state, outage.because),
            false => say!("{} for {}: {}", state, names, outage.because),
        }
    };
    let (of_io, of_requests): (Vec<_>, Vec<_>) = impact.failures.iter().partition(|it| it.is_of_io);
    let summaries = |all: Vec<&impact::Failure>| Vec::from_iter(all.into_iter().map(|it| it.summary.clone()));
    let (mut parts, at) =
        (Vec::from_iter(alike.values().map(part)), alike.keys().filter(|(io, _)| io.0 > Io::Unknown).count());
    parts.splice(at..at, summaries(of_io));
    [parts, summaries(of_requests)].concat()
}

/// `RBD (2 PVCs), CephFS "home" and S3`: a name only where others of its kind fare differently.
fn names(some: &[&services::Service], all: &[services::Service]) -> Text {
    let of_kind = |kind: Kind| {
        let own = Vec::from_iter(some.iter().filter(|it| it.kind == kind));
        let is_whole = kind != Kind::Rados && own.len() == all.iter().filter(|it| it.kind == kind).count();
        let name = match is_whole || own.iter().all(|it| it.name.is_empty()) {
            true => word(kind),
            false => say!("{} {}", word(kind), some_of(own.iter().map(|it| format!("\"{}\"", it.name)), 2)),
        };
        match own.iter().filter(|it| it.io() > Io::Unknown).map(|it| it.pvcs).sum() {
            0 => name,
            pvcs => say!("{} ({})", name, plural!(pvcs, "1 PVC", "{} PVCs")),
        }
    };
    say!("{}", listed(BTreeSet::from_iter(some.iter().map(|it| it.kind)).into_iter().map(of_kind)))
}

fn word(kind: Kind) -> Text {
    match kind {
        Kind::Rbd => say!("{}", "RBD"),
        Kind::CephFs => say!("{}", "CephFS"),
        Kind::S3 => say!("{}", "S3"),
        Kind::Rados => say!("pool"),
    }
}

fn kinds(all: &BTreeSet<Kind>) -> Text {
    say!("{}", listed(all.iter().map(|it| if *it == Kind::Rados { say!("other pools") } else { word(*it) })))
}

fn reserves(impact: &impact::Impact) -> Vec<Text> {
    let mut parts = Vec::from_iter(impact.replicas.as_ref().map(replicas));
    match &impact.margin {
        Some(margin) => parts.extend(tolerance(margin, impact)),
        None if impact.replicas.as_ref().is_some_and(|it| it.count < it.min_size) => parts.push(say!("none left")),
        None if impact.replicas.is_some() => parts.push(say!("what may fail next is unknown")),
        None => parts.push(say!("unknown")),
    }
    parts.extend(impact.space.map(|it| match it.near_full {
        true => say!("fullest OSD {}%, limit {}%", it.used_percent.to_string(), it.limit_percent.to_string()),
        false => say!("fullest OSD {}%", format!("{:.0}", it.used_percent)),
    }));
    parts
}

fn replicas(it: &Replicas) -> Text {
    let count = match it.erasure_coded {
        true => say!("{} of {} shards", it.count, it.size),
        false => say!("{} of {} replicas", it.count, it.size),
    };
    match it.pgs {
        _ if it.count >= it.size => count,
        Some(pgs) => say!("{} in {}", count, plural!(pgs, "1 PG", "{} PGs")),
        None => say!("worst case {}", count),
    }
}

fn tolerance(margin: &margin::Margin, impact: &impact::Impact) -> Vec<Text> {
    let domains = match (margin.domain.as_str(), margin.can_lose) {
        (HOST, count) => plural!(count, "1 host", "{} hosts"),
        (OSD, count) => plural!(count, "1 OSD", "{} OSDs"),
        (kind, 1) => say!("1 {}", kind),
        (kind, count) => say!("{} {}s", count, kind),
    };
    let mons = plural!(margin.mons, "1 mon", "{} mons");
    let mut parts = vec![match (margin.can_lose, margin.mons) {
        (0, 0) => say!("can lose no host and no mon"),
        (0, _) => say!("can lose {}, but no host", mons),
        (_, 0) => say!("can lose {}, but no mon", domains),
        _ => say!("can lose {}, {}", domains, mons),
    }];
    if let Some((last, others)) = margin.critical_hosts.split_last() {
        let hosts = match others.len() {
            0 => say!("{}", last),
            1..NAMED => say!("{} or {}", others.join(", "), last),
            count => say!("any of {} hosts", count + 1),
        };
        let is_all = impact.services.iter().all(|it| margin.stops.contains(&it.kind));
        parts.push(say!("losing {} stops {}", hosts, if is_all { say!("I/O") } else { kinds(&margin.stops) }));
    }
    let interrupts = margin.interrupts.iter().take(2);
    parts.extend(interrupts.map(|(node, all)| say!("losing {} interrupts {}", node, kinds(all))));
    if !margin.silent.is_empty() {
        parts.push(say!(
            "not counted: {}, up for Ceph but not running",
            some_of(margin.silent.iter().map(|id| format!("osd.{id}")), NAMED)
        ));
    }
    parts
}
