//! A pool with so few placement groups that its data is on only some OSDs.

use crate::check::{Evidence, Finding, Place, Remedy};
use crate::cure::ceph_commands::set_pool;
use crate::facts::Cluster;
use crate::objects::ceph::Pool;
use crate::say;

/// Copies of placement groups that each OSD should have of a pool with much data, at the very least.
const FEW: f64 = 8.0;

/// The coarsest pool that may hold much data: those of the mgr and the indexes of gateways are small by nature.
pub(crate) fn find(pools: &[Pool], osds: usize) -> Option<&Pool> {
    const SMALL: &[&str] = &[".meta", ".log", ".control", ".index", ".non-ec", ".otp", "-metadata", ".metadata"];
    let may_be_large =
        |pool: &&Pool| !pool.pool_name.starts_with('.') && !SMALL.iter().any(|end| pool.pool_name.ends_with(end));
    let osds = u32::try_from(osds).ok().map(f64::from).filter(|osds| *osds > 0.0)?;
    let share = |pool: &Pool| f64::from(pool.pg_num) * f64::from(u32::try_from(pool.size).unwrap_or(u32::MAX)) / osds;
    let coarse = pools.iter().filter(may_be_large).filter(|pool| share(pool) < FEW);
    coarse.min_by(|one, other| share(one).total_cmp(&share(other)))
}

pub(crate) fn blamed(cluster: &Cluster, pool: &Pool, finding: Finding) -> Finding {
    let (name, groups) = (&pool.pool_name, pool.pg_num);
    let summary = say!(
        "{}; pool {} has only {} PGs (pg_num), so its data cannot spread: other OSDs are far emptier",
        finding.summary,
        name,
        groups
    );
    const MOVES_DATA: &str = "when the cluster can take hours of data movement";
    let set = |field: &str, value: &str| set_pool(cluster, name, field, value).when(MOVES_DATA);
    let remedy = Remedy::proved(say!(
        "let the autoscaler raise pg_num for pool {}: the data then spreads across all OSDs automatically, which takes hours and needs no new disk. If the pool is a CephBlockPool whose parameters set pg_num or pg_autoscale_mode, change them there as well",
        name
    ))
    .step(set("pg_autoscale_mode", "on"))
    .step(set("bulk", "true"));
    let told = format!("{name}: pg_num {groups}, size {}, pg_autoscale_mode {}", pool.size, pool.pg_autoscale_mode);
    finding
        .explained(summary, remedy)
        .at([Place::Pool(name.clone())])
        .evidence([Evidence::ceph("osd pool ls detail", told)])
}
