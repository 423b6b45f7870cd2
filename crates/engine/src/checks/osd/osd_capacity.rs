mod coarse_pool;
mod full_ratio;
mod low_ratio;
mod small_domain;
pub(crate) mod wrong_weight;

use std::collections::BTreeSet;

use super::osd_not_enlarged;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::checks::ceph::pg_count::overlapping_roots;
use crate::checks::ceph::pool_full::is_of_quota;
use crate::cluster::ceph::health::{osds_of, quoted_codes, raised, unless_muted, worst};
use crate::cluster::names::some_of;
use crate::cluster::osd::osds;
use crate::cluster::osd::osds::CAPACITY_CODES;
use crate::cluster::rook::operator;
use crate::cluster::rook::rollout::progressing;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, optional};
use crate::findings::{changed_options, rules};
use crate::lang::{clauses, listed};
use crate::movement::{self, Domain};
use crate::objects::ceph::{Health, HealthCheck, OsdDf, OsdUsage};
use crate::say;
use crate::shell::Effect;
use crate::time;
use crate::time::older;
use crate::usage::space::largest;

check! {
    /// # What it finds
    /// An OSD is nearfull, backfillfull or full.
    ///
    /// # What it looks at
    /// The health codes OSD_FULL, OSD_BACKFILLFULL and OSD_NEARFULL, the OSDs that they name and, only when one is
    /// raised, their utilization in `ceph osd df` and the thresholds in `ceph osd dump`.
    ///
    /// # Why it matters
    /// One full OSD (95%) stops all writes to every pool that has data on it: clients hang, without any error. A
    /// backfillfull OSD (90%) accepts no data from others, so lost replicas are not rebuilt. A nearfull one (85%) is
    /// the last warning. Ceph is limited by its fullest OSD, not by the average.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, `ceph osd df tree`, `ceph df`.
    ///
    /// # Fix
    /// Add OSDs, or delete data (deleting needs writes too). If one OSD is far above the average, let the balancer
    /// spread the data. That, or another weight, cannot help a host that must hold a whole replica, as with three hosts and
    /// three replicas: add capacity to that host. The full ratio may be raised, to below 0.97, for as long as deleting takes, never just to keep
    /// going: an OSD that runs completely out of space stops and does not start again. In a terminal `fix` raises the ratio,
    /// waits while you free space, and sets it back.
    ///
    /// # References
    /// Ceph: health codes OSD_FULL, OSD_BACKFILLFULL and OSD_NEARFULL, "Storage Capacity". Rook: `spec.storage`,
    /// `fullRatio`.
    "OSD008" "osd-capacity" Osd,
    needs: [Discovery, CephClusters, CephHealth, CephStatus, OsdDf, OsdDump, OsdTree, Pools, Objects, CrushRules],
    breaks: Space,
}

/// So many per cent above the average the fullest OSD is a matter of balance.
const UNEVEN: f64 = 10.0;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let health = facts.ceph_health()?;
    let codes = raised(health, CAPACITY_CODES);
    let Some((code, fullest)) = codes.first() else { return Ok(Answered::passed()) };
    // Per-OSD usage clarifies the finding, which holds without it.
    let (cluster, usage) = (facts.cluster()?, optional(facts.osd_df())?);
    let uneven = usage.filter(|usage| is_uneven(fullest, usage));
    let ratio = optional(facts.osd_dump())?.and_then(|it| it.full_ratio);
    let misfits = usage.map(wrong_weight::find).unwrap_or_default();
    let (small, misfits) = both(
        usage.filter(|_| uneven.is_some() || !misfits.is_empty()).map_or(Ok(None), |it| too_small(facts, fullest, it)),
        movable(facts, misfits),
    )?;
    let (uneven, misfits) = if small.is_some() { (None, Vec::new()) } else { (uneven, misfits) };
    let found = finding(cluster, health, &codes, usage, ratio, uneven.is_some());
    let low = low_ratio::explain(facts, code, &found)?;
    let mut gaps = Vec::new();
    let mut found = rules::best(
        &CHECK,
        found,
        &mut gaps,
        &[
            ("ratio-too-low", &|it| Ok(low.clone().unwrap_or(it))),
            ("osd-not-enlarged", &|it| {
                Ok(if cluster.external { it } else { caused_by(osd_not_enlarged::behind(facts)?, it) })
            }),
            ("failure-domain-too-small", &|it| match small.as_ref().filter(|_| low.is_none()) {
                Some(domain) => Ok(small_domain::blamed(domain, *code == "OSD_FULL", it)),
                None => Ok(it),
            }),
            ("wrong-crush-weight", &|it| {
                Ok(if misfits.is_empty() { it } else { wrong_weight::blamed(cluster, &misfits, it) })
            }),
            ("uneven-distribution", &|it| match uneven {
                Some(usage) => of_distribution(facts, usage, it),
                None => Ok(it),
            }),
        ],
    )?;
    if low.is_none() && is_held(facts)? {
        found.remedy.summary = say!(
            "free up space first: delete data, or temporarily raise the full ratio above the use of the fullest OSD, and below 0.97. Until then the operator creates no OSDs on new disks: it waits until OSDs are ok to stop, and full ones never are. Once there is space, restart the operator so that it detects new nodes and disks"
        );
    }
    Ok(Answered::judged(vec![with_largest_pool(facts, low.is_none() && *code == "OSD_FULL", found)?]).blind(gaps))
}

/// The failure domain of the fullest OSD, if no weight can make room there.
fn too_small(facts: &Facts<'_>, check: &HealthCheck, usage: &OsdDf) -> Result<Option<Domain>, Gap> {
    let all = osds_of(check).into_iter().filter_map(|osd| Some((osd, used(osd, usage)?)));
    all.max_by(|one, other| one.1.total_cmp(&other.1)).map_or(Ok(None), |(osd, _)| movement::full_domain(facts, osd))
}

/// The OSDs with a wrong weight, unless the data is known not to fit with the right ones.
fn movable<'u>(facts: &Facts<'_>, misfits: Vec<&'u OsdUsage>) -> Result<Vec<&'u OsdUsage>, Gap> {
    let cluster = facts.cluster()?;
    let movements = Vec::from_iter(misfits.iter().flat_map(|osd| wrong_weight::reweight(cluster, osd).movements()));
    Ok(if movement::forecast(facts, &movements)?.fits() == Some(false) { Vec::new() } else { misfits })
}

/// Names the pool that has most of the data of full OSDs, and its largest owners.
fn with_largest_pool(facts: &Facts<'_>, is_full: bool, mut found: Finding) -> Result<Finding, Gap> {
    let df = if is_full { optional(facts.fresh().df())? } else { None };
    let pools =
        || df.into_iter().flat_map(|it| &it.pools).filter(|it| found.at.contains(&Place::Pool(it.name.clone())));
    let total: f64 = pools().map(|it| it.stats.bytes_used).sum();
    let pool = pools().max_by(|one, other| one.stats.bytes_used.total_cmp(&other.stats.bytes_used));
    let Some(pool) = pool.filter(|_| total > 0.0) else { return Ok(found) };
    let share = (100.0 * pool.stats.bytes_used / total).round();
    let owners = optional(largest(facts, &pool.name))?.filter(|it| !it.is_empty());
    found.summary = found.summary.extended(|it| say!("{}; pool {} has {} % of the data", it, pool.name, share));
    let owners = owners.map(|it| say!("the largest in {}: {}", pool.name, listed(it)).english());
    Ok(found.evidence(owners.map(|it| Evidence::ceph("df", it))))
}

/// Takes over the cause and the remedy of another check's finding.
fn caused_by(cause: Option<Finding>, found: Finding) -> Finding {
    let Some(cause) = cause else { return found };
    let summary = say!("{}; {}", found.summary, cause.summary);
    found.explained(summary, cause.remedy).evidence(cause.evidence)
}

/// Why some OSDs are far fuller than others.
fn of_distribution(facts: &Facts<'_>, usage: &OsdDf, found: Finding) -> Result<Finding, Gap> {
    let Some(pool) = optional(facts.pools())?.and_then(|pools| coarse_pool::find(pools, usage.nodes.len())) else {
        return changed_options::blamed(facts, "OSD_NEARFULL", found.summary.clone(), None, found);
    };
    // The autoscaler cannot add PGs while CRUSH roots overlap, so that comes first.
    Ok(match overlapping_roots::found(facts, &mut Vec::new())? {
        None => coarse_pool::blamed(facts.cluster()?, pool, found),
        overlap => caused_by(overlap, found),
    })
}

/// Whether the operator is stuck on the existing OSDs, so more disks would not help.
fn is_held(facts: &Facts<'_>) -> Result<bool, Gap> {
    let Ok(cluster) = facts.ceph_cluster().settled()? else { return Ok(false) };
    let stage = progressing(cluster)
        .filter(|it| it.message.contains("OSD") && older(facts, it.last_transition_time, time::MAINTENANCE));
    Ok(cluster.status.phase == "Progressing" && stage.is_some())
}

fn finding(
    cluster: &Cluster,
    health: &Health,
    codes: &[(&str, &HealthCheck)],
    usage: Option<&OsdDf>,
    ratio: Option<f64>,
    is_uneven: bool,
) -> Finding {
    let level = |code: &str| code.trim_start_matches("OSD_").to_lowercase();
    let told = clauses(codes.iter().map(|(code, check)| say!("{} {}", named(&osds_of(check), usage), level(code))));
    let full = health.checks.get("OSD_FULL");
    let summary = match codes.first() {
        Some(("OSD_FULL", _)) => say!("OSDs are full, and all writes to pools on them hang: {}", told)
            .with_headline(say!("OSDs are full and block writes to their pools")),
        Some(("OSD_BACKFILLFULL", _)) => say!("OSDs are too full to accept data from other OSDs: {}", told),
        _ => say!("OSDs are nearly full: {}", told).with_headline(say!(
            "OSDs are nearly full: {}",
            listed(codes.iter().map(|(_, it)| named(&osds_of(it), usage)))
        )),
    };
    let mut remedy = if full.is_some() {
        full_ratio::remedy(cluster, ratio, usage.and_then(osds::fullest))
    } else if is_uneven {
        Remedy::guided(say!(
            "let the balancer spread the data, as the fullest OSD is far above average; otherwise add OSDs"
        ))
        .step(ceph_call(Effect::Reads, cluster, "balancer status"))
        .step(ceph_call(Effect::Disrupts, cluster, "balancer on").when("if the balancer is off"))
    } else {
        Remedy::guided(say!("add OSDs or delete data before any of them fills up"))
    };
    if !cluster.external {
        remedy = remedy.step(operator::restart(&cluster.operator_ns).when("when new disks are in"));
    }
    let remedy = remedy.step(ceph_call(Effect::Reads, cluster, "df").when("to find the pools that hold most"));
    let severity =
        full.map_or(Severity::Info, |full| unless_muted(full, Severity::Critical)).max(worst(codes, Severity::Warning));
    let osds: BTreeSet<i64> = codes.iter().flat_map(|(_, check)| osds_of(check)).collect();
    let usage = usage.map(|usage| {
        let average = usage.summary.average_utilization;
        Evidence::ceph("osd df", format!("{}, average {average:.0} %", named(&osds, Some(usage)).english()))
    });
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy)
        .at(osds.iter().map(|osd| Place::daemon("osd", osd)))
        .at(stopped_pools(health))
        .evidence(quoted_codes(codes).into_iter().take(codes.len()))
        .evidence(usage)
}

fn is_uneven(check: &HealthCheck, usage: &OsdDf) -> bool {
    let fullest = osds_of(check).into_iter().filter_map(|osd| used(osd, usage)).fold(0.0, f64::max);
    fullest > usage.summary.average_utilization + UNEVEN
}

fn used(osd: i64, usage: &OsdDf) -> Option<f64> {
    usage.nodes.iter().find(|node| node.id == osd).map(|node| node.utilization)
}

/// `osd.2 (95 %), osd.4`, the fullest first.
fn named(osds: &BTreeSet<i64>, usage: Option<&OsdDf>) -> Text {
    const SHOWN: usize = 8;
    let mut osds: Vec<(i64, Option<f64>)> =
        osds.iter().map(|osd| (*osd, usage.and_then(|usage| used(*osd, usage)))).collect();
    osds.sort_by(|(_, a), (_, b)| b.partial_cmp(a).unwrap_or(std::cmp::Ordering::Equal));
    let names = osds.iter().map(|(osd, used)| match used {
        Some(used) => format!("osd.{osd} ({used:.0} %)"),
        None => format!("osd.{osd}"),
    });
    if osds.is_empty() { say!("some") } else { some_of(names, SHOWN) }
}

/// The pools whose writes or recovery the OSDs stop: `pool 'replicapool' is full (no space)`.
fn stopped_pools(health: &Health) -> impl Iterator<Item = Place> {
    let codes = ["POOL_FULL", "POOL_BACKFILLFULL"].into_iter().filter_map(|code| health.checks.get(code));
    let by_osds = |detail: &&str| !is_of_quota(detail);
    let details = codes.flat_map(HealthCheck::details).filter(by_osds);
    details
        .filter_map(|detail| detail.strip_prefix("pool '")?.split('\'').next())
        .map(|pool| Place::Pool(pool.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::ceph::{OsdUsage, UsageSummary};

    #[test]
    fn the_fullest_comes_first() {
        let nodes = [(1, 91.2), (2, 95.6)]
            .map(|(id, utilization)| OsdUsage { id, utilization, ..OsdUsage::default() })
            .to_vec();
        let usage = OsdDf { nodes, summary: UsageSummary::default() };
        let osds = BTreeSet::from([1, 2, 3]);
        assert_eq!(named(&osds, Some(&usage)).english(), "osd.2 (96 %), osd.1 (91 %), osd.3");
        assert_eq!(named(&osds, None).english(), "osd.1, osd.2, osd.3");
        assert_eq!(named(&BTreeSet::new(), None).english(), "some");
    }
}
