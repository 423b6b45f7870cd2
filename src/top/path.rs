//! The latency on the path of one PVC, and who else loads it.

use std::collections::BTreeSet;

use super::human::{client, label};
use super::{Gaps, Request, SortBy, View, volumes};
use crate::checks::ceph::pool_unplaceable::room;
use crate::facts::{Facts, Gap, both};
use crate::lang::Text;
use crate::objects::ceph::Pool;
use crate::objects::kube::{Claim, PersistentVolume};
use crate::say;
use crate::usage::owners::Pvs;
use crate::usage::size;

/// A sample of the load takes ten seconds, so it is taken only from this latency on.
const SLOW_MS: f64 = 20.0;

/// Empty if the PVC is not bound to a pool of this cluster.
pub(crate) fn load(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Vec<Text>, Gap> {
    let Some(pvc) = facts.object::<Claim>(ns, name)?.filter(|it| !it.spec.volume_name.is_empty()) else {
        return Ok(Vec::new());
    };
    let (pv, latencies) = both(facts.object::<PersistentVolume>("", &pvc.spec.volume_name), facts.osd_perf())?;
    let (pools, (rules, tree)) = both(facts.pools(), both(facts.crush_rules(), facts.osd_tree()))?;
    let attribute = |key: &str| pv?.spec.csi.volume_attributes.get(key);
    let is_its = |pool: &&Pool| match attribute("dataPool").or(attribute("pool")) {
        Some(name) => pool.pool_name == *name,
        None => attribute("fsName")
            .zip(pool.application_metadata.get("cephfs"))
            .is_some_and(|(name, it)| it["data"] == **name),
    };
    let osds = |pool: &Pool| Some(room(rules.iter().find(|it| it.rule_id == pool.crush_rule)?, tree, pool.size)?.osds);
    let own: BTreeSet<i64> = pools.iter().filter(is_its).filter_map(osds).flatten().collect();
    let mut latencies: Vec<_> = latencies.iter().filter(|it| own.contains(&it.id)).collect();
    latencies.sort_by(|one, other| one.commit_latency_ms.total_cmp(&other.commit_latency_ms));
    let Some(slowest) = latencies.last() else { return Ok(Vec::new()) };
    let median = latencies[latencies.len() / 2].commit_latency_ms;
    let mut lines = vec![say!(
        "commit latency of its {} OSDs: median {} ms, at most {} ms (osd.{})",
        latencies.len(),
        median as u64,
        slowest.commit_latency_ms as u64,
        slowest.id
    )];
    if slowest.commit_latency_ms < SLOW_MS {
        lines.push(say!("`top volumes` shows who loads them"));
        return Ok(lines);
    }
    let (mut gaps, request) =
        (Gaps::default(), Request { sort_by: Some(SortBy::Throughput), ..Request::new(View::Volumes) });
    let rows = volumes::rows(facts, &request, &Pvs::read(facts)?, &mut gaps).unwrap_or_default();
    let shared = pools.iter().filter(|it| osds(it).is_none_or(|osds| osds.iter().any(|it| own.contains(it))));
    let shared: BTreeSet<i64> = shared.map(|it| it.pool).collect();
    let rows = rows.iter().filter(|it| it.io.is_some() && (it.pools.is_empty() || !it.pools.is_disjoint(&shared)));
    lines.extend(rows.take(3).map(|row| {
        let load = say!("{}: {} IOPS, {}/s", label(row), row.total().ops as u64, size(row.total().bytes));
        Some(client(row)).filter(|it| !it.is_empty()).map_or(load.clone(), |it| say!("{}, from {}", load, it))
    }));
    gaps.finish(|notes| lines.into_iter().chain(notes.iter().map(|it| say!("not measured: {}", it))).collect())
}
