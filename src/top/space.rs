//! From the raw capacity to the owners of each pool.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Gaps, Request, SortBy};
use crate::cluster::ceph::host_loss::{HostLoss, host_loss};
use crate::cluster::csi::node_mounts::{NODES, on_node};
use crate::facts::query::MountState;
use crate::facts::query::usage::{DfPool, SpaceSample, VolumeKind};
use crate::facts::{Facts, Gap, both};
use crate::say;
use crate::usage::owners::Pvs;
use crate::usage::space::{Owner, balance, buckets, volumes};

/// All sizes are in bytes.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Space {
    pub capacity: f64,
    pub used: f64,
    pub stored: f64,
    /// Further replicas and parity.
    pub replication: f64,
    pub pools: Vec<Pool>,
    /// The nodes with RBD volumes that were not asked for untrimmed blocks.
    pub nodes_not_sampled: usize,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Pool {
    pub name: String,
    pub stored: f64,
    pub raw: f64,
    pub writable: Option<Writable>,
    pub owners: Vec<Owner>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Writable {
    pub now: f64,
    pub is_limited_by_quota: bool,
    /// An estimate, for the worst host.
    pub after_host_loss: Option<f64>,
    pub stays_degraded: bool,
    pub can_stop: bool,
}

pub(super) fn space(facts: &Facts<'_>, request: &Request, pvs: &Pvs, gaps: &mut Gaps) -> Option<Space> {
    let sample = gaps.take(say!("images and subvolumes"), facts.space(request.budget, None));
    gaps.notes.extend(sample.iter().flat_map(|it| &it.errors).map(|it| say!("{}", it)));
    if let Some(sample) = sample.filter(|it| !it.is_complete) {
        let left = sample.volumes.iter().filter(|it| it.details.is_none()).count();
        gaps.notes.push(say!("at least {} volumes, within the budget of {} s: raise --budget", left, request.budget));
    }
    let (in_use, nodes_not_sampled) = in_use(facts, sample, pvs, gaps);
    let df = gaps.take(say!("{}", "ceph df"), facts.df())?;
    let pools = df.pools.iter().map(|pool| {
        let mut owners = sample.map(|it| volumes(&pool.name, it, pvs, &in_use)).unwrap_or_default();
        owners
            .extend(gaps.take(say!("the buckets in {}", pool.name), buckets(facts, &pool.name)).into_iter().flatten());
        if crate::usage::space::total(&owners) > 1.5 * pool.stats.stored + 1e8 {
            gaps.notes.push(say!("the holes in sparse volumes of {}: its sizes are scaled to fit", pool.name));
        }
        let mut owners = balance(owners, pool, sample);
        owners.retain(|it| request.namespace.is_none() || it.namespace == request.namespace);
        if request.sort_by == Some(SortBy::Name) {
            owners.sort_by_cached_key(Owner::full_name);
        }
        let writable = gaps.optional(writable(facts, pool)).flatten();
        Pool { name: pool.name.clone(), stored: pool.stats.stored, raw: pool.stats.bytes_used, writable, owners }
    });
    let mut pools: Vec<Pool> = pools.collect();
    let (stored, raw) = pools.iter().fold((0.0, 0.0), |sum, it| (sum.0 + it.stored, sum.1 + it.raw));
    pools.retain(|it| request.namespace.is_none() || !it.owners.is_empty());
    pools.sort_by(|one, other| {
        if request.sort_by == Some(SortBy::Name) { one.name.cmp(&other.name) } else { other.raw.total_cmp(&one.raw) }
    });
    Some(Space {
        capacity: df.stats.total_bytes,
        used: df.stats.total_used_raw_bytes,
        stored,
        replication: raw - stored,
        pools,
        nodes_not_sampled,
    })
}

/// By PV, the bytes that its filesystem uses, on the nodes with the most RBD data; and the number of nodes that gave none.
fn in_use<'s>(
    facts: &Facts<'s>,
    sample: Option<&SpaceSample>,
    pvs: &Pvs,
    gaps: &mut Gaps,
) -> (BTreeMap<&'s str, f64>, usize) {
    let images = sample.iter().flat_map(|it| &it.volumes).filter(|it| it.kind == VolumeKind::Image);
    let sizes: BTreeMap<&str, f64> = images.filter_map(|it| Some((&*pvs.of(it)?.name, it.bytes?))).collect();
    let mut nodes: BTreeMap<&str, f64> = BTreeMap::new();
    for attachment in gaps.take(say!("untrimmed blocks"), facts.attachments()).into_iter().flatten() {
        if let Some(size) = sizes.get(&*attachment.volume) {
            *nodes.entry(&attachment.node).or_default() += size;
        }
    }
    let mut nodes = Vec::from_iter(nodes);
    nodes.sort_by(|one, other| other.1.total_cmp(&one.1));
    let mounts: Vec<_> = nodes.iter().take(NODES).filter_map(|(node, _)| gaps.optional(on_node(facts, node))).collect();
    let used = mounts.iter().copied().flatten().filter_map(|mount| match &mount.state {
        MountState::Responds(it) => Some((&*mount.volume, it.total.saturating_sub(it.available) as f64)),
        _ => None,
    });
    (used.collect(), nodes.len() - mounts.len())
}

fn writable(facts: &Facts<'_>, DfPool { name, stats, .. }: &DfPool) -> Result<Option<Writable>, Gap> {
    let ((pools, rules), (tree, (df, dump))) =
        both(both(facts.pools(), facts.crush_rules()), both(facts.osd_tree(), both(facts.osd_df(), facts.osd_dump())))?;
    let Some(pool) = pools.iter().find(|it| it.pool_name == *name) else { return Ok(None) };
    let quota = match pool.quota_max_bytes {
        _ if pool.flags_names.contains("full_quota") => 0.0,
        0 => f64::INFINITY,
        quota => (quota as f64 - stats.stored).max(0.0),
    };
    let loss = host_loss(pool, rules, tree, df);
    let share = loss.zip(dump.full_ratio).map(|(loss, full)| match loss {
        HostLoss::StaysDegraded => 1.0,
        // Fewer OSDs are left, and each has less room.
        HostLoss::Recovers { before, after, .. } if after < full => {
            before / after.max(f64::MIN_POSITIVE) * (full - after) / (full - before)
        }
        _ => 0.0,
    });
    Ok(Some(Writable {
        now: stats.max_avail.min(quota),
        is_limited_by_quota: quota < stats.max_avail,
        after_host_loss: share.map(|it| (stats.max_avail * it).min(quota)),
        stays_degraded: loss == Some(HostLoss::StaysDegraded),
        can_stop: loss == Some(HostLoss::Stops),
    }))
}
