//! Whether a proposed ratio or quota is above what is in use. `None` if the number or the use is not known.

use crate::action::Object;
use crate::cluster::kube::quantity;
use crate::cluster::osd::osds::fullest;
use crate::facts::{Facts, Gap, both, kinds};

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

pub(super) fn has_no_data(facts: &Facts<'_>, owner: &Object) -> Result<Option<bool>, Gap> {
    /// `rbd pool init` writes a few bytes.
    const EMPTY: f64 = 4096.0;
    let Some(kind) = kinds::of(owner) else { return Ok(None) };
    facts.ceph_status()?;
    let (Some(object), df) = both(facts.whole(kind, &owner.ns, &owner.name), facts.df())? else { return Ok(None) };
    let spec = &object["spec"];
    let is_own = |pool: &str| match pool.strip_prefix(&owner.name) {
        _ if kind == kinds::BLOCK_POOL => pool == spec["name"].as_str().unwrap_or(&owner.name),
        Some(rest) if rest.starts_with(if kind == kinds::FILESYSTEM { "-" } else { ".rgw." }) => true,
        // With `preservePoolNames`.
        _ => spec["dataPools"]
            .as_array()
            .into_iter()
            .flatten()
            .chain([&spec["metadataPool"]])
            .any(|it| it["name"] == pool),
    };
    Ok(Some(df.pools.iter().filter(|it| is_own(&it.name)).all(|it| it.stats.stored <= EMPTY)))
}
