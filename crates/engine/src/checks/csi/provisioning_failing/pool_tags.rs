//! The tags by which the capabilities of CephFS users choose its pools: `tag cephfs metadata=myfs`, `tag cephfs data=myfs`.

use crate::action::CephTask;
use crate::check::{Evidence, Finding, Place, Remedy};
use crate::checks::csi::provisioning_failing::Waiting;
use crate::cure::commands::ceph_task;
use crate::facts::{Facts, Gap, both, optional};
use crate::lang::listed;
use crate::objects::ceph::Pool;
use crate::say;

const CEPHFS: &str = "cephfs";

/// The pools of a filesystem without their tag, and which one that is.
fn untagged<'s>(facts: &Facts<'s>, filesystem: &str) -> Result<Vec<(&'s Pool, &'static str)>, Gap> {
    let Some((pools, dump)) = optional(both(facts.pools(), facts.fs_dump()))? else { return Ok(Vec::new()) };
    let maps = dump.filesystems.iter().map(|entry| &entry.mdsmap).filter(|map| map.fs_name == filesystem);
    let wanted = maps.flat_map(|map| {
        let data = map.data_pools.iter().map(|pool| (*pool, "data"));
        data.chain([(map.metadata_pool, "metadata")])
    });
    let lacks = |pool: &Pool, tag: &str| {
        pool.application_metadata.get(CEPHFS).is_none_or(|tags| tags[tag].as_str() != Some(filesystem))
    };
    let found = wanted.filter_map(|(id, tag)| Some((pools.iter().find(|pool| pool.pool == id)?, tag)));
    Ok(found.filter(|(pool, tag)| lacks(pool, tag)).collect())
}

/// Names the pools that a CephFS user may not touch for want of their tag, if there are any.
pub(crate) fn explain(facts: &Facts<'_>, group: &[Waiting<'_>], finding: Finding) -> Result<Finding, Gap> {
    let Some(filesystem) = group.iter().find_map(|waiting| waiting.class.parameters.get("fsName")) else {
        return Ok(finding);
    };
    let pools = if facts.is_without_rook() { Vec::new() } else { untagged(facts, filesystem)? };
    if pools.is_empty() {
        return Ok(finding);
    }
    let cluster = facts.cluster()?;
    let named = pools.iter().map(|(pool, tag)| say!("{} ({}={})", pool.pool_name, tag, filesystem));
    let summary = say!(
        "Ceph rejects new volumes on CephFS {}: the CSI user may only use pools with a tag that is missing from {}",
        filesystem,
        listed(named.clone())
    )
    .with_headline(say!(
        "CSI cannot create volumes on CephFS {}: a required pool tag is missing from {}",
        filesystem,
        listed(named)
    ));
    let remedy = Remedy::proved(say!("set the missing tags; pending PVCs then proceed automatically"));
    let remedy = remedy.steps(pools.iter().map(|(pool, tag)| {
        let (pool, role) = (pool.pool_name.clone(), tag.to_string());
        ceph_task(cluster, CephTask::TagPool { pool, role, filesystem: filesystem.clone() })
    }));
    let tags = pools.iter().map(|(pool, _)| {
        let tags = serde_json::to_string(&pool.application_metadata).unwrap_or_default();
        Evidence::ceph("osd pool ls detail", format!("{}: application_metadata {tags}", pool.pool_name))
    });
    let places = pools.iter().map(|(pool, _)| Place::Pool(pool.pool_name.clone()));
    Ok(finding.explained(summary, remedy).at(places).evidence(tags))
}
