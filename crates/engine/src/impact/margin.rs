//! What may fail next: failure domains, mons, and the space of the fullest OSD.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

use super::Io;
use super::placement::{Bucket, HOST, OSD, Placement, PoolPlacement, ReplicaSet};
use super::quorum::Quorum;
use super::services::{Kind, Service};
use crate::cluster::names::grouped;
use crate::cluster::osd::osds::{as_set, is_crush_host};
use crate::facts::{Facts, Gap, both, optional};

#[derive(Clone, Debug)]
pub struct Margin {
    /// The CRUSH type: the widest of which one may fail, or else `host`.
    pub domain: String,
    /// So many may fail together, whichever they are, and no PG that serves now stops, nor the quorum.
    pub can_lose: usize,
    /// The hosts of which each alone would stop I/O.
    pub critical_hosts: Vec<String>,
    /// What would stop with one of them; all, if the quorum ends.
    pub stops: BTreeSet<Kind>,
    pub mons: usize,
    /// The other nodes that have all gateways of an object store, or all MDS of a filesystem.
    pub interrupts: BTreeMap<String, BTreeSet<Kind>>,
    /// The OSDs that are left out, although Ceph counts them as up.
    pub silent: BTreeSet<i64>,
}

/// How many failure domains of one type may fail, and those that may not, with the pools that they would stop.
pub(super) struct Tolerance<'s> {
    pub can_lose: usize,
    pub critical: BTreeMap<Bucket<'s>, BTreeSet<i64>>,
}

impl Margin {
    /// `None` if no PG serves, or it is not known where some have their replicas.
    pub(super) fn read(
        facts: &Facts<'_>,
        placement: &Placement<'_>,
        services: &[Service],
    ) -> Result<Option<Self>, Gap> {
        let is_stretched = placement.pools.iter().any(|it| it.barrier.is_some());
        let stretch = if is_stretched { optional(both(facts.osd_dump(), facts.quorum_status())) } else { Ok(None) };
        let (quorum, stretch) = both(optional(Quorum::read(facts)), stretch)?;
        let Some(quorum) = quorum.filter(|it| !it.members.is_empty()) else { return Ok(None) };
        let tiebreaker = stretch.map_or("", |(_, it)| &it.monmap.tiebreaker_mon);
        let may_degrade = stretch
            .is_some_and(|(it, _)| it.stretch_mode.stretch_mode_enabled && it.stretch_mode.degraded_stretch_mode == 0);
        let of =
            |kind| Some(of_quorum(&quorum, tiebreaker, placement, kind)?.and(of_pgs(placement, kind, may_degrade)?));
        let Some(hosts) = of(HOST) else { return Ok(None) };
        let used =
            BTreeSet::from_iter(placement.of_users().flat_map(|it| it.domains.iter().copied().chain(it.barrier)));
        let wider =
            placement.tree.nodes.iter().filter(|it| ![HOST, OSD].contains(&&*it.kind) && used.contains(&*it.kind));
        let wider = BTreeSet::from_iter(wider.map(|it| (it.type_id, it.kind.as_str())));
        let kinds = wider.into_iter().rev().map(|(_, it)| it).chain([HOST]).chain(used.get(OSD).copied());
        let mut tolerated =
            kinds.filter_map(|kind| Some((kind, if kind == HOST { hosts.can_lose } else { of(kind)?.can_lose })));
        let (domain, can_lose) = tolerated.find(|(_, count)| *count > 0).unwrap_or((HOST, 0));
        let is_stopped = |service: &&Service| {
            hosts.critical.values().any(|pools| pools.is_empty() || service.pools.iter().any(|it| pools.contains(it)))
        };
        let alone =
            services.iter().filter(|it| it.io() < Io::Blocked).filter_map(|it| match Vec::from_iter(&it.nodes)[..] {
                [node] if !hosts.critical.contains_key(&Bucket::Named(node)) => Some((node.clone(), it.kind)),
                _ => None,
            });
        Ok(Some(Self {
            domain: domain.to_owned(),
            can_lose,
            critical_hosts: hosts.critical.keys().map(Bucket::to_string).collect(),
            stops: services.iter().filter(is_stopped).map(|it| it.kind).collect(),
            mons: quorum.can_lose(),
            interrupts: grouped(alone).into_iter().map(|(node, kinds)| (node, kinds.into_iter().collect())).collect(),
            silent: placement.silent.clone(),
        }))
    }
}

impl<'s> Tolerance<'s> {
    /// With the weight of each domain, the heaviest fail first.
    fn new(weights: impl Iterator<Item = (Bucket<'s>, usize)>, spare: usize, pool: Option<i64>) -> Self {
        let mut weights = Vec::from_iter(weights.filter(|(_, it)| *it > 0));
        weights.sort_by_key(|(_, it)| std::cmp::Reverse(*it));
        let sums = weights.iter().scan(0, |sum, (_, it)| {
            *sum += it;
            Some(*sum)
        });
        let critical = weights.iter().filter(|(_, it)| *it > spare).map(|(it, _)| (*it, pool.into_iter().collect()));
        Self {
            can_lose: sums.enumerate().find(|(_, sum)| *sum > spare).map_or(usize::MAX, |(at, _)| at),
            critical: critical.collect(),
        }
    }

    /// No pools stand for all of them.
    fn and(mut self, other: Self) -> Self {
        for (domain, pools) in other.critical {
            let known = self.critical.entry(domain).or_insert_with(|| pools.clone());
            if !known.is_empty() {
                known.extend(pools);
            }
        }
        Self { can_lose: self.can_lose.min(other.can_lose), ..self }
    }
}

/// `None` if the domain of a mon is not known. On plain hosts a mon has the name of its host.
fn of_quorum<'s>(
    quorum: &Quorum<'s>,
    tiebreaker: &str,
    placement: &Placement<'s>,
    kind: &str,
) -> Option<Tolerance<'s>> {
    let domain = |name: &'s str| {
        let node = quorum.nodes.get(name).copied().unwrap_or(name);
        let is_here = |osd: &i64| matches!(placement.domain(*osd, HOST), Bucket::Named(it) if it == node || is_crush_host(node, it));
        let of_osd = || placement.tree.osds().map(|it| it.id).find(is_here).map(|it| placement.domain(it, kind));
        of_osd().or((kind == HOST || name == tiebreaker).then_some(Bucket::Named(node)))
    };
    let members = quorum.members.iter().filter(|_| kind != OSD).map(|it| Some((domain(it)?, ())));
    let domains = grouped(members.collect::<Option<Vec<_>>>()?);
    Some(Tolerance::new(domains.into_iter().map(|(it, mons)| (it, mons.len())), quorum.can_lose(), None))
}

/// With `may_degrade`, Ceph goes on in one zone when the other is lost.
pub(super) fn of_pgs<'s>(placement: &Placement<'s>, kind: &str, may_degrade: bool) -> Option<Tolerance<'s>> {
    let mut all = Vec::new();
    for placed in placement.of_users() {
        let serving =
            placed.sets.as_ref()?.iter().filter(|it| it.is_active && !placement.stops(placed, it, &placement.silent));
        all.extend(serving.map(|set| of_set(placement, placed, set, kind, may_degrade)));
    }
    all.into_iter().reduce(Tolerance::and)
}

fn of_set<'s>(
    placement: &Placement<'s>,
    placed: &PoolPlacement<'_>,
    set: &ReplicaSet<'_>,
    kind: &str,
    may_degrade: bool,
) -> Tolerance<'s> {
    let (pool, silent) = (placed.pool, &placement.silent);
    let left = set.left(silent);
    let domains = grouped(set.osds().into_iter().map(|it| (placement.domain(it, kind), it)));
    let without = Vec::from_iter(domains.into_iter().map(|(it, osds)| (it, silent | &BTreeSet::from_iter(osds))));
    let weights = without.iter().map(|(it, gone)| (*it, left - set.left(gone)));
    let degrades = may_degrade && placed.barrier == Some(kind);
    let needs = (pool.min_size / if degrades { 2 } else { 1 }).max(1);
    let mut tolerance = Tolerance::new(weights, left - needs, Some(pool.pool));
    if let Some(barrier) = placed.barrier.filter(|_| !degrades) {
        let costs = set.to_empty(|it| placement.domain(it, barrier), |it| placement.domain(it, kind), silent);
        let cost: usize = costs.iter().take(costs.len() + 1 - pool.peering_crush_bucket_count).sum();
        tolerance.can_lose = tolerance.can_lose.min(cost - 1);
        let critical = without.iter().filter(|(_, gone)| placement.stops(placed, set, gone));
        tolerance.critical.extend(critical.map(|(it, _)| (*it, [pool.pool].into())));
    }
    tolerance
}

/// The fullest OSD that is in.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Space {
    pub used_percent: f64,
    /// `full_ratio`: at this, writes stop.
    pub limit_percent: f64,
    /// It is above `nearfull_ratio`, or the limit.
    pub near_full: bool,
}

impl Space {
    pub(super) fn read(facts: &Facts<'_>) -> Result<Option<Self>, Gap> {
        if !facts.ceph_status()?.mgrmap.available {
            return Ok(None);
        }
        let (usage, map) = both(facts.osd_df(), facts.osd_dump())?;
        Ok(crate::cluster::osd::osds::fullest(usage).zip(map.full_ratio).map(|(used, limit)| Self {
            used_percent: (used * 1e3).round() / 10.0,
            limit_percent: (as_set(limit) * 1e4).round() / 100.0,
            near_full: used >= map.nearfull_ratio.unwrap_or(limit).min(limit),
        }))
    }
}
