//! Pools whose rule cannot be met without the OSDs that have weight 0, or so little that CRUSH gives up on them.

use crate::action::{CephTask, Mutation};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::osd::osds::names;
use crate::cure::commands::ceph_shell;
use crate::facts::{Facts, Gap, optional};
use crate::objects::ceph::{CrushRule, OsdTree, Pool, TreeNode};
use crate::say;
use crate::shell::Command;

/// CRUSH tries 50 times to find an OSD, so it often misses one with less than this share of another's weight.
const LEAST_SHARE: f64 = 0.05;

/// `is_remapped`: clean PGs stay where CRUSH does not put them. `replicas` is the number that a rule can place on a tree, for a pool of this size.
pub(crate) fn finding(
    facts: &Facts<'_>,
    pools: &[Pool],
    rules: &[CrushRule],
    is_remapped: bool,
    replicas: fn(&CrushRule, &OsdTree, usize) -> Option<usize>,
) -> Result<Option<Finding>, Gap> {
    let (cluster, tree) = (facts.cluster()?, facts.osd_tree()?);
    let least = if is_remapped { LEAST_SHARE * tree.osds().map(|it| it.crush_weight).fold(0.0, f64::max) } else { 0.0 };
    let is_low = |it: &&TreeNode| it.crush_weight * it.reweight <= least && it.reweight > 0.0 && !it.is_down();
    let low: Vec<&TreeNode> = tree.osds().filter(is_low).collect();
    let ids: Vec<i64> = low.iter().map(|it| it.id).collect();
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
    let tasks = low.iter().map(|TreeNode { id, reweight, .. }| {
        if *reweight <= LEAST_SHARE {
            return CephTask::ResetWeight(*id);
        }
        let size = sizes.and_then(|all| all.nodes.iter().find(|it| it.id == *id && it.kb > 0.0));
        let weight = size.map_or("<TiB>".to_owned(), |it| format!("{:.4}", it.kb / f64::from(1 << 30)));
        CephTask::CrushWeight { osd: *id, weight }
    });
    let osds = names(ids.iter().copied());
    let summary = match low.iter().all(|it| it.crush_weight == 0.0) {
        true => say!(
            "the CRUSH weight of {} is 0, so {} of {} pools have no place for a replica",
            osds,
            short.len(),
            pools.len()
        ),
        false => say!(
            "{} has far less weight than other OSDs, so PGs of {} of {} pools stay remapped",
            osds,
            short.len(),
            pools.len()
        ),
    };
    let remedy = match low.iter().all(|it| it.reweight <= LEAST_SHARE) {
        true => say!("set the reweight back to 1, or add an OSD in another failure domain"),
        false => say!("set the weight to the size in TiB, or add an OSD in another failure domain"),
    };
    // The first OSD of a failure domain to get its weight would get the data of all.
    let together = Command::of(tasks.map(Mutation::CephTask)).in_shell(ceph_shell(cluster));
    let remedy = Remedy::proved(remedy).step(together.when("if the OSD is healthy and was not drained on purpose"));
    let evidence = low.iter().take(4).map(|it| {
        Evidence::ceph(
            "osd tree",
            format!("osd.{} up, weight {:.4}, reweight {:.2}", it.id, it.crush_weight, it.reweight),
        )
    });
    Ok(Some(
        Finding::warning(ObjectRef::cluster(cluster), summary, remedy)
            .detail("zero-weight")
            .at(short.iter().map(|it| Place::Pool(it.pool_name.clone())))
            .evidence(evidence),
    ))
}
