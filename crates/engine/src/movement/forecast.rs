//! The use of each OSD after a change.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::shares::{self, Shares};
use crate::action::Movement;
use crate::objects::ceph::{CrushRule, OsdDf, OsdTree, Pool, TreeNode};

/// A smaller difference between two shares is a rounding error.
const EPSILON: f64 = 1e-6;
/// An OSD that grows by less than this part of its size is no worse off.
const NEGLIGIBLE: f64 = 0.005;
/// In KiB, the size that a CRUSH weight of 1 stands for.
const TIB: f64 = 1_073_741_824.0;

/// Where the data is now.
pub(super) struct Layout<'s> {
    pub tree: &'s OsdTree,
    pub pools: &'s [Pool],
    pub rules: &'s [CrushRule],
    pub usage: Option<&'s OsdDf>,
    /// The raw bytes of each pool, by its name.
    pub pool_bytes: Option<BTreeMap<&'s str, f64>>,
    /// The use, from 0 to 1, up to which an OSD may be filled.
    pub limit: f64,
    /// Whether every OSD has the data that CRUSH gives it.
    pub is_settled: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Forecast {
    Fits,
    /// The fullest of the OSDs that get data, with its use from 0 to 1. It has a domain if its data cannot leave that.
    Overfills {
        osd: i64,
        used: f64,
        domain: Option<Domain>,
    },
    /// The change is meant to move data off an OSD, and the pool's rule has no other place for it.
    CannotMove {
        pool: String,
        domain: Domain,
    },
    Unknown,
}

/// A bucket of the CRUSH map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Domain {
    kind: String,
    name: String,
}

impl fmt::Display for Domain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind, self.name)
    }
}

/// A pool's shares.
struct Spread<'s> {
    pool: &'s Pool,
    rule: &'s CrushRule,
    now: Shares,
    /// When the OSDs that are down have been marked out, which happens without the change too.
    unchanged: Shares,
    changed: Shares,
}

impl Spread<'_> {
    fn gain(&self, osd: i64) -> f64 {
        share(&self.changed, osd) - share(&self.unchanged, osd)
    }

    fn receivers(&self) -> impl Iterator<Item = i64> {
        self.changed.keys().copied().filter(|osd| self.gain(*osd) > EPSILON)
    }

    fn replicas_gained(&self) -> f64 {
        self.changed.values().sum::<f64>() - self.unchanged.values().sum::<f64>()
    }
}

fn share(shares: &Shares, osd: i64) -> f64 {
    shares.get(&osd).copied().unwrap_or_default()
}

/// The map and the pools' sizes after a change.
struct Changed<'m> {
    tree: OsdTree,
    sizes: BTreeMap<&'m str, usize>,
    osds: BTreeSet<i64>,
    /// The OSDs that run and stay, and get less weight.
    lowered: BTreeSet<i64>,
}

impl<'m> Changed<'m> {
    /// `None` if a value is not known.
    fn of(tree: &OsdTree, movements: &'m [Movement], is_purged: bool) -> Option<Self> {
        let mut changed =
            Self { tree: tree.clone(), sizes: BTreeMap::new(), osds: BTreeSet::new(), lowered: BTreeSet::new() };
        let number = |text: &str| text.parse::<f64>().ok().filter(|it| it.is_finite() && *it >= 0.0);
        for movement in movements {
            let id = match movement {
                Movement::Reweight { osd, .. } | Movement::CrushWeight { osd, .. } => osd,
                Movement::Remove(osd) | Movement::DeviceClass { osd, .. } => osd,
                Movement::PoolSize { pool, size } => {
                    changed.sizes.insert(pool, size.parse().ok()?);
                    continue;
                }
                _ => return None,
            };
            let id = id.parse().ok().filter(|id| *id >= 0)?;
            // An OSD that is in no bucket has no data.
            let Some(osd) = changed.tree.nodes.iter_mut().find(|it| it.id == id) else { continue };
            let before = osd.crush_weight * osd.reweight;
            match movement {
                Movement::Reweight { weight, .. } => osd.reweight = number(weight)?,
                Movement::CrushWeight { weight, .. } => osd.crush_weight = number(weight)?,
                Movement::DeviceClass { class, .. } => osd.device_class.clone_from(class),
                _ if is_purged => osd.crush_weight = 0.0,
                _ => osd.reweight = 0.0,
            }
            changed.osds.insert(id);
            let stays = !osd.is_down() && !matches!(movement, Movement::Remove(_));
            changed.lowered.extend((stays && osd.crush_weight * osd.reweight < 0.99 * before).then_some(id));
        }
        Some(changed)
    }

    fn with_down_osds_out(&self, tree: &OsdTree) -> OsdTree {
        let mut tree = tree.clone();
        let is_lost = |it: &&mut TreeNode| it.is_down() && !self.osds.contains(&it.id);
        tree.nodes.iter_mut().filter(is_lost).for_each(|it| it.reweight = 0.0);
        tree
    }
}

impl<'s> Layout<'s> {
    /// The result of making all these changes at once. A removal must fit while the OSD is out, and when it is purged.
    pub fn forecast(&self, movements: &[Movement]) -> Forecast {
        let of = |is_purged| self.after(&Changed::of(self.tree, movements, is_purged)?);
        match of(false) {
            Some(Forecast::Fits) if movements.iter().any(|it| matches!(it, Movement::Remove(_))) => of(true),
            forecast => forecast,
        }
        .unwrap_or(Forecast::Unknown)
    }

    /// The failure domain of an OSD, if it must hold a whole replica of each of its pools, and has no other room for that.
    pub fn full_domain(&self, osd: i64) -> Option<Domain> {
        let domain = self.confining(&self.spreads(&Changed::of(self.tree, &[], false)?)?, osd)?;
        let inside = self.usage?.nodes.iter().filter(|it| self.is_in(&domain, it.id) && it.kb > 0.0);
        let (size, used) =
            inside.clone().fold((0.0, 0.0), |(size, used), it| (size + it.kb, used + it.kb * it.utilization));
        (inside.count() == 1 || used / 100.0 > self.limit * size).then_some(domain)
    }

    fn after(&self, changed: &Changed<'_>) -> Option<Forecast> {
        let spreads = self.spreads(changed)?;
        for &osd in &changed.lowered {
            let holding = || spreads.iter().filter(move |it| share(&it.unchanged, osd) > 0.0);
            let is_futile = holding().all(|it| it.gain(osd) > -EPSILON);
            if let Some(stuck) = holding().find(|it| is_futile || it.replicas_gained() < -0.5) {
                let kind = shares::failure_domain(stuck.rule).filter(|it| *it != "osd").unwrap_or("host");
                return Some(Forecast::CannotMove {
                    pool: stuck.pool.pool_name.clone(),
                    domain: self.domain(osd, kind)?,
                });
            }
        }
        let receivers = BTreeSet::from_iter(spreads.iter().flat_map(Spread::receivers));
        if receivers.is_empty() {
            return Some(Forecast::Fits);
        }
        let reported = self.usage?.nodes.iter().filter(|it| it.id >= 0 && it.kb > 0.0);
        let sizes = BTreeMap::from_iter(reported.clone().map(|it| (it.id, it.kb)));
        let used = BTreeMap::from_iter(reported.map(|it| (it.id, it.kb * it.utilization / 100.0)));
        let replicas = self.replicas(&spreads, &used)?;
        // Ceph reports no size for an OSD that is out.
        let out = self.tree.osds().filter(|it| it.reweight == 0.0 && it.crush_weight > 0.0);
        let nominal = BTreeMap::from_iter(out.map(|it| (it.id, it.crush_weight * TIB)));
        // A replica that has no other place is worth the margin.
        let regains_replica = changed.sizes.is_empty() && spreads.iter().any(|it| it.replicas_gained() > 0.5);
        let limit = if regains_replica { self.limit + super::MARGIN } else { self.limit };
        let mut overfilled = Vec::new();
        for osd in receivers {
            let (size, used) = (*sizes.get(&osd).or(nominal.get(&osd))?, share(&used, osd));
            let expected = |of: fn(&Spread<'_>, i64) -> f64| {
                spreads.iter().zip(&replicas).map(|(it, kb)| of(it, osd) * kb).sum::<f64>()
            };
            let (now, then) = (expected(|it, osd| share(&it.now, osd)), expected(|it, osd| share(&it.changed, osd)));
            // It keeps its deviation from the average, unless it has yet to get its data.
            let deviation = if now > 0.0 { used - now } else { 0.0 };
            let after = (then + if self.is_settled { deviation } else { deviation.max(0.0) }) / size;
            overfilled.extend((after > limit && after > used / size + NEGLIGIBLE).then_some((osd, after)));
        }
        Some(match overfilled.into_iter().max_by(|one, other| one.1.total_cmp(&other.1)) {
            Some((osd, used)) => Forecast::Overfills { osd, used, domain: self.confining(&spreads, osd) },
            None => Forecast::Fits,
        })
    }

    /// `None` if a rule is not known or not understood.
    fn spreads(&self, changed: &Changed<'_>) -> Option<Vec<Spread<'s>>> {
        // Output without weights reads as all zero.
        if self.tree.osds().all(|it| it.crush_weight == 0.0) && changed.tree.osds().all(|it| it.crush_weight == 0.0) {
            return None;
        }
        let (unchanged, after) = (changed.with_down_osds_out(self.tree), changed.with_down_osds_out(&changed.tree));
        let spread = |pool: &'s Pool| {
            let rule = self.rules.iter().find(|it| it.rule_id == pool.crush_rule)?;
            let size = changed.sizes.get(pool.pool_name.as_str()).copied().unwrap_or(pool.size);
            Some(Spread {
                pool,
                rule,
                now: shares::of(rule, self.tree, pool.size)?,
                unchanged: shares::of(rule, &unchanged, pool.size)?,
                changed: shares::of(rule, &after, size)?,
            })
        };
        self.pools.iter().map(spread).collect()
    }

    /// The KiB of one replica of each pool. What an OSD holds is divided among its pools by their sizes, which are not needed
    /// if all pools are spread alike.
    fn replicas(&self, spreads: &[Spread<'_>], used: &BTreeMap<i64, f64>) -> Option<Vec<f64>> {
        let are_alike = spreads.windows(2).all(|it| it[0].now == it[1].now && it[0].changed == it[1].changed);
        let stated = |it: &Spread<'_>| match &self.pool_bytes {
            Some(all) => {
                Some(all.get(it.pool.pool_name.as_str()).map_or(0.0, |raw| raw / 1024.0 / it.pool.size.max(1) as f64))
            }
            None => are_alike.then_some(0.0),
        };
        let stated: Vec<f64> = spreads.iter().map(stated).collect::<Option<_>>()?;
        // An empty pool counts as 1 KiB.
        let part = |spread: &Spread<'_>, kb: f64, osd| share(&spread.now, osd) * kb.max(1.0);
        let of_all = |osd| spreads.iter().zip(&stated).map(|(it, kb)| part(it, *kb, osd)).sum::<f64>();
        let totals = BTreeMap::from_iter(used.keys().map(|osd| (*osd, of_all(*osd))));
        let measured = |(spread, kb): (&Spread<'_>, &f64)| {
            let holders = spread.now.iter().filter(|(osd, _)| used.contains_key(*osd));
            let held: f64 =
                holders.clone().map(|(&osd, _)| share(used, osd) * part(spread, *kb, osd) / share(&totals, osd)).sum();
            let shares: f64 = holders.map(|(_, share)| share).sum();
            if shares > 0.0 { Some(kb.max(held / shares)) } else { self.pool_bytes.is_some().then_some(*kb) }
        };
        spreads.iter().zip(&stated).map(measured).collect()
    }

    /// The failure domain of an OSD, if every PG of its pools has a replica there.
    fn confining(&self, spreads: &[Spread<'_>], osd: i64) -> Option<Domain> {
        let mut domains = spreads.iter().filter(|it| it.changed.contains_key(&osd)).map(|spread| {
            let domain = match shares::failure_domain(spread.rule)? {
                "osd" => return self.domain(osd, "host").filter(|_| share(&spread.changed, osd) > 1.0 - EPSILON),
                kind => self.domain(osd, kind)?,
            };
            let inside = spread.changed.iter().filter(|(id, _)| self.is_in(&domain, **id));
            (inside.map(|(_, share)| share).sum::<f64>() > 1.0 - EPSILON).then_some(domain)
        });
        let first = domains.next()??;
        domains.all(|it| it.as_ref() == Some(&first)).then_some(first)
    }

    fn domain(&self, osd: i64, kind: &str) -> Option<Domain> {
        Some(Domain { kind: kind.to_owned(), name: self.tree.bucket_of(osd, kind)?.to_owned() })
    }

    fn is_in(&self, domain: &Domain, osd: i64) -> bool {
        self.tree.bucket_of(osd, &domain.kind) == Some(&domain.name)
    }
}
