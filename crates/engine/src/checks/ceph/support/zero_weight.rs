//! Pools whose rule cannot be met without the OSDs that have CRUSH weight 0.

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::common::commands::ceph_command;
use crate::checks::common::osds::names;
use crate::facts::{Facts, Gap, optional};
use crate::objects::ceph::{CrushRule, OsdTree, Pool};
use crate::say;
use crate::shell::Command;

/// `replicas` is the number that a rule can place on a tree, for a pool of this size.
pub(crate) fn finding(
    facts: &Facts<'_>,
    pools: &[Pool],
    rules: &[CrushRule],
    replicas: fn(&CrushRule, &OsdTree, usize) -> Option<usize>,
) -> Result<Option<Finding>, Gap> {
    let (cluster, tree) = (facts.cluster()?, facts.osd_tree()?);
    let ids: Vec<i64> =
        tree.osds().filter(|it| it.crush_weight == 0.0 && it.reweight > 0.0 && !it.is_down()).map(|it| it.id).collect();
    // Output without weights reads as all zero.
    if ids.is_empty() || tree.osds().all(|it| it.crush_weight == 0.0) {
        return Ok(None);
    }
    let mut weighted = tree.clone();
    weighted.nodes.iter_mut().filter(|it| ids.contains(&it.id)).for_each(|it| it.reweight = 0.0);
    let fits = |pool: &Pool, tree| {
        rules.iter().find(|it| it.rule_id == pool.crush_rule).and_then(|rule| replicas(rule, tree, pool.size))
            >= Some(pool.size)
    };
    let short: Vec<&Pool> = pools.iter().filter(|pool| fits(pool, tree) && !fits(pool, &weighted)).collect();
    if short.is_empty() {
        return Ok(None);
    }
    let sizes = optional(facts.fresh().osd_df())?;
    let commands = ids.iter().map(|id| {
        let size = sizes.and_then(|all| all.nodes.iter().find(|it| it.id == *id && it.kb > 0.0));
        let weight = size.map_or("<TiB>".to_owned(), |it| format!("{:.4}", it.kb / f64::from(1 << 30)));
        Command::disrupts(ceph_command(cluster, &format!("osd crush reweight osd.{id} {weight}")))
    });
    let summary = say!(
        "the CRUSH weight of {} is 0, so {} of {} pools have no place for a replica",
        names(ids.iter().copied()),
        short.len(),
        pools.len()
    );
    let remedy = Remedy::proved(say!("set the weight to the size in TiB, or add an OSD in another failure domain"))
        .steps(commands);
    let evidence = ids.iter().take(4).map(|id| Evidence::ceph("osd tree", format!("osd.{id} up, weight 0")));
    Ok(Some(
        Finding::warning(ObjectRef::cluster(cluster), summary, remedy)
            .detail("zero-weight")
            .at(short.iter().map(|it| Place::Pool(it.pool_name.clone())))
            .evidence(evidence),
    ))
}
