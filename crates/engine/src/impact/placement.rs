//! Where the replicas of each pool are, and what the loss of some OSDs leaves of them.
//!
//! Listed PGs give exact answers. A CRUSH rule gives the worst case. A shard of an erasure-coded pool counts as a replica.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

use crate::checks::ceph::pool_unplaceable::room;
use crate::cluster::ceph::crush::rule_of;
use crate::cluster::kube::pods::is_lost;
use crate::cluster::names::grouped;
use crate::cluster::osd::osds::{id_of, is_crush_host};
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::ceph::{CrushRule, OsdTree, Pg, PgState, Pool, Status};

pub const HOST: &str = "host";
pub const OSD: &str = "osd";

/// The effect of a loss, ordered by severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Effect {
    /// A replica is lost, and I/O goes on.
    Redundancy,
    /// Fewer than min_size replicas are left, so reads and writes stop.
    Stops,
    LastCopy,
}

/// The PGs that are nearest to `min_size`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Replicas {
    /// Replicas, or shards, that are complete and on an OSD that is up.
    pub count: usize,
    pub size: usize,
    pub min_size: usize,
    pub erasure_coded: bool,
    /// How many PGs have so few; null if the PGs were not listed, and `count` is the worst case.
    pub pgs: Option<usize>,
}

pub struct Placement<'s> {
    pub(super) tree: &'s OsdTree,
    /// Where the pod of each OSD is. The CRUSH host of a portable OSD is its PVC.
    pub(super) nodes: BTreeMap<i64, &'s str>,
    /// Ceph counts them as up, but no pod runs them on a Ready node, or they are frozen.
    pub silent: BTreeSet<i64>,
    pub(super) pools: Vec<PoolPlacement<'s>>,
    /// `None` unless they were listed.
    pub(super) pgs: Option<&'s [Pg]>,
    /// False if a PG is stale or unknown, or no mgr collects their states.
    pub is_current: bool,
}

pub(super) struct PoolPlacement<'s> {
    pub pool: &'s Pool,
    /// The CRUSH types over which its rule spreads the replicas.
    pub domains: Vec<&'s str>,
    /// In a stretch cluster, the CRUSH type of which a PG needs several buckets.
    pub barrier: Option<&'s str>,
    /// `None` for a rule that is not understood, unless the PGs were listed.
    pub sets: Option<Vec<ReplicaSet<'s>>>,
}

/// PGs that have their replicas in the same places.
pub(super) struct ReplicaSet<'s> {
    members: Members<'s>,
    /// One replica still lacks objects; Ceph does not say which.
    is_recovering: bool,
    pub is_active: bool,
}

enum Members<'s> {
    Acting {
        osds: Vec<i64>,
        pgs: usize,
    },
    /// Any OSDs of `buckets`: one in an inner bucket, and at most `each` in an outer one.
    Rule {
        buckets: BTreeMap<i64, (Bucket<'s>, Bucket<'s>)>,
        each: usize,
        placed: usize,
        down: BTreeSet<i64>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Bucket<'s> {
    Named(&'s str),
    Osd(i64),
}

impl std::fmt::Display for Bucket<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Named(name) => f.write_str(name),
            Self::Osd(id) => write!(f, "osd.{id}"),
        }
    }
}

impl ReplicaSet<'_> {
    /// The OSDs that hold a replica, or may.
    pub fn osds(&self) -> Vec<i64> {
        match &self.members {
            Members::Acting { osds, .. } => osds.clone(),
            Members::Rule { buckets, .. } => buckets.keys().copied().collect(),
        }
    }

    /// The complete replicas that are left without these OSDs.
    pub fn left(&self, gone: &BTreeSet<i64>) -> usize {
        let left = match &self.members {
            Members::Acting { osds, .. } => osds.iter().filter(|it| !gone.contains(it)).count(),
            Members::Rule { buckets, each, placed, down } => {
                let hit = BTreeSet::from_iter(gone.union(down).filter_map(|it| buckets.get(it).copied()));
                placed.saturating_sub(grouped(hit).values().map(|it| it.len().min(*each)).sum())
            }
        };
        left.saturating_sub(self.is_recovering.into())
    }

    /// The fewest of these failure domains, each with its OSDs, whose loss empties each bucket of the barrier.
    pub fn to_empty<'b>(
        &self,
        barrier: impl Fn(i64) -> Bucket<'b>,
        domain: impl Fn(i64) -> Bucket<'b>,
        gone: &BTreeSet<i64>,
    ) -> Vec<usize> {
        let by_barrier = grouped(self.osds().into_iter().map(|it| (barrier(it), it)));
        let cost = |osds: &Vec<i64>| match &self.members {
            Members::Acting { .. } => {
                BTreeSet::from_iter(osds.iter().filter(|it| !gone.contains(it)).map(|it| domain(*it))).len()
            }
            Members::Rule { buckets, each, down, .. } => {
                let inner = |it: &i64| buckets.get(it).map(|(_, inner)| *inner);
                let hit = BTreeSet::from_iter(
                    osds.iter().filter(|it| gone.contains(it) || down.contains(it)).filter_map(inner),
                );
                let domains = grouped(osds.iter().map(|it| (domain(*it), inner(it))));
                let widest = domains.values().map(|it| BTreeSet::from_iter(it).len()).max().unwrap_or(1);
                each.saturating_sub(hit.len()).div_ceil(widest)
            }
        };
        let mut costs = Vec::from_iter(by_barrier.values().map(cost).filter(|it| *it > 0));
        costs.sort_unstable();
        costs
    }
}

impl<'s> Placement<'s> {
    /// Unless `is_exact`, clean PGs are not listed: their rule says enough, and the list is long.
    pub fn read(facts: &Facts<'s>, is_exact: bool) -> Result<Self, Gap> {
        let status = facts.ceph_status()?;
        let maps = both(both(facts.osd_tree(), facts.pools()), optional(facts.crush_rules()));
        let pods = match facts.cluster()?.external {
            true => Ok((None, None)),
            false => both(optional(facts.osd_pods()), optional(facts.nodes())),
        };
        let list = || Ok(optional(facts.placement_groups())?.filter(|it| !it.is_empty()));
        let pgs = if status.mgrmap.available && (is_exact || !are_clean(status)) { list() } else { Ok(None) };
        let ((((tree, pools), rules), (pods, nodes)), pgs) = both(both(maps, pods), pgs)?;
        let rules = rules.map_or(&[][..], Vec::as_slice);
        let mut placement = Self::new(status, tree, pools, rules, pgs);
        if pgs.is_none() && status.mgrmap.available && placement.pools.iter().any(|it| it.sets.is_none()) {
            placement = Self::new(status, tree, pools, rules, list()?);
        }
        let pods = Vec::from_iter(pods.into_iter().flatten().filter_map(|it| Some((id_of(it)?, it))));
        let runs =
            pods.iter().filter(|(_, it)| it.status == "Running" && !is_lost(nodes.unwrap_or_default(), &it.node));
        let running = BTreeMap::from_iter(runs.map(|(id, it)| (*id, it.node.as_str())));
        let silent = tree.osds().filter(|it| !pods.is_empty() && !it.is_down() && !running.contains_key(&it.id));
        placement.silent = silent.map(|it| it.id).collect();
        placement.nodes = pods
            .iter()
            .map(|(id, it)| (*id, it.node.as_str()))
            .chain(running)
            .filter(|(_, it)| !it.is_empty())
            .collect();
        Ok(placement)
    }

    pub(super) fn new(
        status: &Status,
        tree: &'s OsdTree,
        pools: &'s [Pool],
        rules: &'s [CrushRule],
        pgs: Option<&'s [Pg]>,
    ) -> Self {
        let up = BTreeSet::from_iter(tree.osds().filter(|it| !it.is_down()).map(|it| it.id));
        let by_pool = pgs.map(|all| grouped(all.iter().map(|it| (it.pool(), it))));
        let of_pool = |pool: &'s Pool| {
            let rule = rule_of(pool, rules);
            let chooses = rule.iter().flat_map(|it| &it.steps).filter(|it| it.op.starts_with("choose"));
            let barrier = tree.nodes.iter().find(|it| it.id < 0 && it.type_id == pool.peering_crush_bucket_barrier);
            PoolPlacement {
                pool,
                domains: chooses.map(|it| it.kind.as_str()).collect(),
                barrier: barrier.filter(|_| pool.peering_crush_bucket_count > 1).map(|it| it.kind.as_str()),
                sets: match &by_pool {
                    Some(all) => Some(acting_sets(all.get(&Some(pool.pool)).map_or(&[], Vec::as_slice), &up)),
                    None => rule.and_then(|rule| by_rule(status, tree, pool, rule)).map(|it| vec![it]),
                },
            }
        };
        let states = &status.pgmap.pgs_by_state;
        Self {
            tree,
            nodes: BTreeMap::new(),
            silent: BTreeSet::new(),
            pools: pools.iter().map(of_pool).collect(),
            pgs,
            is_current: status.mgrmap.available && !states.is_empty() && !states.iter().any(PgState::is_unreported),
        }
    }

    /// False if the answers are the worst case of each rule.
    pub fn is_exact(&self) -> bool {
        self.pgs.is_some()
    }

    /// The failure domain of this CRUSH type that holds an OSD. A host is the node, where that is known.
    pub(super) fn domain(&self, osd: i64, kind: &str) -> Bucket<'s> {
        let node = self.nodes.get(&osd).filter(|_| kind == HOST);
        node.map_or_else(|| bucket(self.tree, osd, kind), |it| Bucket::Named(it))
    }

    /// The widest failure domain of this node that the rules of all pools keep replicas out of: a zone, a rack, or the node itself.
    pub fn failure_domain(&self, node: &str) -> String {
        let outer = BTreeSet::from_iter(
            self.of_users().map(|it| it.domains.first().copied().filter(|_| it.domains.len() == 1)),
        );
        let kind = outer.first().copied().flatten().filter(|it| outer.len() == 1 && ![HOST, OSD].contains(it));
        let osd = self.osds_on(&[node.to_owned()]).pop_first();
        kind.zip(osd)
            .map_or_else(|| format!("{HOST} {node}"), |(kind, osd)| format!("{kind} {}", self.domain(osd, kind)))
    }

    /// The OSDs of these nodes, running or not.
    pub fn osds_on(&self, nodes: &[String]) -> BTreeSet<i64> {
        let is_here = |osd: &i64| match self.nodes.get(osd) {
            Some(node) => nodes.iter().any(|it| it == node),
            None => self.tree.host_of(*osd).is_some_and(|host| nodes.iter().any(|it| is_crush_host(it, host))),
        };
        self.tree.osds().map(|it| it.id).filter(is_here).collect()
    }

    /// The worst that losing these OSDs does to a PG of the pool: `Some(None)` if it has no replica there, `None` if that is not known.
    pub fn effect(&self, pool: &Pool, gone: &BTreeSet<i64>) -> Option<Option<Effect>> {
        let placed = self.pools.iter().find(|it| it.pool.pool == pool.pool)?;
        let all = gone | &self.silent;
        let hit = placed.sets.as_ref()?.iter().filter(|it| it.osds().iter().any(|osd| gone.contains(osd)));
        let effect = |set: &ReplicaSet<'_>| match set.left(&all) {
            0 => Effect::LastCopy,
            _ if self.stops(placed, set, &all) => Effect::Stops,
            _ => Effect::Redundancy,
        };
        Some(hit.map(effect).max())
    }

    /// A pool in which PGs that serve now would stop without these OSDs.
    pub fn stopped_by(&self, gone: &BTreeSet<i64>) -> Option<&'s Pool> {
        let all = gone | &self.silent;
        let stops = |placed: &&PoolPlacement<'s>| {
            let mut active = placed.sets.iter().flatten().filter(|it| it.is_active);
            active.any(|it| !self.stops(placed, it, &self.silent) && self.stops(placed, it, &all))
        };
        self.pools.iter().find(stops).map(|it| it.pool)
    }

    pub(super) fn stops(&self, placed: &PoolPlacement<'_>, set: &ReplicaSet<'_>, gone: &BTreeSet<i64>) -> bool {
        let lacks_zone = |kind| {
            let zones = set.to_empty(|it| self.domain(it, kind), Bucket::Osd, gone);
            zones.len() < placed.pool.peering_crush_bucket_count
        };
        set.left(gone) < placed.pool.min_size.max(1) || placed.barrier.is_some_and(lacks_zone)
    }

    /// The pools with data of users.
    pub(super) fn of_users(&self) -> impl Iterator<Item = &PoolPlacement<'s>> {
        self.pools.iter().filter(|it| !is_of_mgr(it.pool))
    }

    /// PGs that lack replicas come before those of a pool that has few by design.
    pub(super) fn worst(&self) -> Option<Replicas> {
        let mut all = Vec::new();
        for PoolPlacement { pool, sets, .. } in self.of_users() {
            all.extend(sets.as_ref()?.iter().map(|set| Replicas {
                count: set.left(&self.silent),
                size: pool.size,
                min_size: pool.min_size,
                erasure_coded: !pool.erasure_code_profile.is_empty(),
                pgs: if let Members::Acting { pgs, .. } = set.members { Some(pgs) } else { None },
            }));
        }
        let key = |it: &Replicas| (it.count >= it.size, it.count as i64 - it.min_size as i64, it.count, it.size);
        let worst = all.iter().min_by_key(|it| key(it))?;
        Some(Replicas { pgs: all.iter().filter(|it| key(it) == key(worst)).map(|it| it.pgs).sum(), ..worst.clone() })
    }
}

pub(super) fn is_of_mgr(pool: &Pool) -> bool {
    [".mgr", "device_health_metrics"].contains(&pool.pool_name.as_str())
}

fn are_clean(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    !states.is_empty() && states.iter().all(PgState::is_clean)
}

fn bucket<'s>(tree: &'s OsdTree, osd: i64, kind: &str) -> Bucket<'s> {
    tree.bucket_of(osd, kind).map_or(Bucket::Osd(osd), Bucket::Named)
}

fn acting_sets<'s>(pgs: &[&Pg], up: &BTreeSet<i64>) -> Vec<ReplicaSet<'s>> {
    let key = |pg: &&Pg| {
        let (state, osds) = (pg.state(), BTreeSet::from_iter(pg.acting.iter().copied().filter(|it| up.contains(it))));
        let lacks_objects = state.has_any(&["recovering", "recovery_wait", "recovery_toofull", "recovery_unfound"]);
        ((osds, lacks_objects && state.has_any(&["degraded"]), !state.is_inactive()), ())
    };
    let set = |((osds, is_recovering, is_active), pgs): ((BTreeSet<i64>, bool, bool), Vec<()>)| ReplicaSet {
        members: Members::Acting { osds: osds.into_iter().collect(), pgs: pgs.len() },
        is_recovering,
        is_active,
    };
    grouped(pgs.iter().map(key)).into_iter().map(set).collect()
}

fn by_rule<'s>(status: &Status, tree: &'s OsdTree, pool: &Pool, rule: &CrushRule) -> Option<ReplicaSet<'s>> {
    let room = room(rule, tree, pool.size)?;
    let chooses = Vec::from_iter(rule.steps.iter().filter(|it| it.op.starts_with("choose")));
    let (outer, inner) = (chooses.first()?, chooses.last()?);
    let each = usize::try_from(inner.num).ok().filter(|it| *it > 0).unwrap_or(pool.size);
    let buckets = room.osds.iter().map(|&it| (it, (bucket(tree, it, &outer.kind), bucket(tree, it, &inner.kind))));
    let states = &status.pgmap.pgs_by_state;
    let is_degraded = states.iter().any(|it| it.is_inactive() || it.has_any(&["degraded", "undersized"]));
    // An OSD that has just gone down is in the OSD map before it is in the states of its PGs.
    let down = tree.osds().filter(|it| it.is_down() && (is_degraded || it.reweight > 0.0));
    let down = BTreeSet::from_iter(down.map(|it| it.id));
    let lacks_objects = states.iter().any(|it| it.has_any(&["degraded"]) && !it.has_any(&["undersized"]));
    Some(ReplicaSet {
        is_recovering: lacks_objects && down.is_empty(),
        is_active: true,
        members: Members::Rule {
            buckets: buckets.collect(),
            each: if chooses.len() > 1 { each } else { 1 },
            placed: if is_degraded { room.copies.min(pool.size) } else { pool.size },
            down,
        },
    })
}
