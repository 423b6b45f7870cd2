//! Pools with a single copy, which never let the OSD stop that has it.

use crate::check::{Evidence, Finding, Remedy};
use crate::checks::common::ceph_commands::set_pool;
use crate::facts::{Facts, Gap, Settled};
use crate::lang::listed;
use crate::objects::ceph::{Pool, Status};
use crate::say;

/// Quotes the pools with no replica to spare, which explain OSDs that cannot be stopped although all data is healthy.
pub(crate) fn explain(facts: &Facts<'_>, status: &Status, finding: Finding) -> Result<Finding, Gap> {
    let Ok(pools) = facts.pools().settled()? else { return Ok(finding) };
    let tight = pools.iter().filter(|pool| pool.size <= pool.min_size).take(3);
    let tight = tight.map(|pool| format!("{}: size {}, min_size {}", pool.pool_name, pool.size, pool.min_size));
    let finding = finding.evidence(tight.map(|words| Evidence::ceph("osd pool ls detail", words)));
    let is_clean = |name: &str| ["active", "clean"].iter().all(|state| name.split('+').any(|it| it == *state));
    let states = &status.pgmap.pgs_by_state;
    let is_well = !states.is_empty() && states.iter().all(|state| state.count == 0 || is_clean(&state.state_name));
    let single: Vec<&Pool> = pools.iter().filter(|pool| pool.size == 1).collect();
    if single.is_empty() || !is_well {
        return Ok(finding);
    }
    let names = listed(single.iter().take(4).map(|pool| pool.pool_name.as_str()));
    let summary = say!("{}, because there is only one replica of the data in {}", finding.summary, names);
    let remedy = Remedy::proved(say!(
        "give these pools three replicas: replicated.size in the resource that owns them, or by command if none does, as for .mgr. Once the replicas are created, the update continues automatically"
    ));
    let cluster = facts.cluster()?;
    let remedy = remedy.steps(single.iter().map(|pool| set_pool(cluster, &pool.pool_name, "size", 3)));
    Ok(Finding { summary, remedy, ..finding })
}
