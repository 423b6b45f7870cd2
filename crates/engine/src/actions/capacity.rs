//! Whether a proposed ratio or quota is above what is in use. `None` if the number or the use is not known.

use crate::cluster::kube::quantity;
use crate::cluster::osd::osds::fullest;
use crate::facts::{Facts, Gap, both};

pub(super) fn is_above_osd_use(facts: &Facts<'_>, ratio: &str) -> Result<Option<bool>, Gap> {
    // Without a quorum any further query would wait for its timeout.
    facts.ceph_status()?;
    Ok(fullest(facts.osd_df()?).zip(ratio.parse::<f64>().ok()).map(|(used, ratio)| used < ratio))
}

pub(super) fn keeps_backfill(facts: &Facts<'_>, ratio: &str) -> Result<Option<bool>, Gap> {
    facts.ceph_status()?;
    let (is_above, dump) = both(is_above_osd_use(facts, ratio), facts.osd_dump())?;
    // Ceph stores floats of 32 bits.
    let is_raised = dump.backfillfull_ratio.zip(ratio.parse::<f64>().ok()).is_some_and(|(old, new)| new > old - 1e-4);
    Ok(if is_raised { Some(true) } else { is_above })
}

pub(super) fn is_above_pool_use(facts: &Facts<'_>, pool: &str, field: &str, quota: &str) -> Result<Option<bool>, Gap> {
    // `ceph` reads 10G as 10Gi, and Kubernetes does not. The larger reading refuses nothing that would fit.
    let Some(quota) = quantity::bytes(&format!("{quota}i")).or_else(|| quantity::bytes(quota)) else { return Ok(None) };
    facts.ceph_status()?;
    let stats = facts.df()?.pools.iter().find(|it| it.name == pool).map(|it| &it.stats);
    Ok(stats.map(|it| quota > if field == "max_objects" { it.objects } else { it.stored }))
}
