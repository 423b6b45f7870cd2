//! The settings outside Kubernetes that Rook overwrites when it reconciles.

use serde_json::Value;

use super::buckets::Buckets;
use crate::action::{Kind, Mutation};
use crate::check::Text;
use crate::cluster::kube::quantity;
use crate::cure::pool_users::users;
use crate::facts::{self, Fact, Facts, Gap, both, kinds, optional};
use crate::lang::listed;
use crate::objects::ceph::Pool;
use crate::say;
use crate::shell::Command;

/// What the steps of a remedy would make Rook overwrite. The buckets count only for its first or a required change.
pub(super) fn of(facts: &Facts<'_>, steps: &[Command]) -> Result<Vec<Text>, Gap> {
    let changes = steps.iter().filter(|it| !it.only_reads() && !it.is_withdrawn());
    let mut advised = changes.clone().enumerate().filter(|(at, step)| *at == 0 || step.acts_now());
    let buckets = if advised.any(|(_, step)| provisions_buckets(step)) {
        Buckets::read(facts).map(|it| it.known())
    } else {
        Ok(None)
    };
    let writes = changes.flat_map(Command::writes);
    let (ratio, pools) = if writes.clone().any(Mutation::starts_reconcile) {
        (full_ratio(facts), pool_limits(facts, |_| true))
    } else {
        let edited = writes.filter_map(|it| if let Mutation::Edit(it, _) = it { Some(it) } else { None });
        let owners = edited.filter(|it| POOL_OWNERS.iter().any(|kind| it.kind == Kind::named(&kind.resource())));
        (Ok(None), of_pools(facts, &Vec::from_iter(owners.map(|it| it.name.as_str()))))
    };
    let (buckets, (ratio, pools)) = both(buckets, both(ratio, pools))?;
    Ok([buckets, ratio, pools].into_iter().flatten().collect())
}

/// What this step would make Rook remove from buckets.
pub(super) fn of_buckets(facts: &Facts<'_>, step: &Command) -> Result<Option<Text>, Gap> {
    if provisions_buckets(step) { bucket_policies(facts) } else { Ok(None) }
}

fn provisions_buckets(step: &Command) -> bool {
    let edits_obc = |it: &Mutation| matches!(it, Mutation::Edit(object, _) if object.kind == Kind::ObjectBucketClaim);
    step.writes().iter().any(|it| it.starts_reconcile() || edits_obc(it))
}

/// The kinds from which Rook writes the settings of pools.
pub const POOL_OWNERS: [facts::Kind; 3] = [kinds::BLOCK_POOL, kinds::FILESYSTEM, kinds::OBJECT_STORE];

/// What a change of the resources with these names would overwrite.
pub fn of_pools(facts: &Facts<'_>, owners: &[&str]) -> Result<Option<Text>, Gap> {
    if owners.is_empty() { Ok(None) } else { pool_limits(facts, |owner| owners.contains(&owner)) }
}

/// The warning for a step or a plan, which also names the buckets that could not be read.
pub fn bucket_policies(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    Ok(Buckets::read(facts)?.possible())
}

/// A ratio is raised in Ceph to let writes continue.
fn full_ratio(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let cluster = optional(facts.ceph_cluster())?;
    let Some(wanted) = cluster.and_then(|it| it.spec.all["storage"]["fullRatio"].as_f64()) else { return Ok(None) };
    // Without a quorum any further query would wait for its timeout.
    let dump = optional(facts.ceph_status().and_then(|_| facts.osd_dump()))?;
    Ok(match dump.and_then(|it| it.full_ratio) {
        Some(ratio) if ratio <= wanted + 1e-4 => None,
        Some(_) => Some(say!("Rook then lowers full_ratio to spec.storage.fullRatio, which can stop writes")),
        None => Some(say!("if full_ratio was raised in Ceph, Rook then lowers it to spec.storage.fullRatio")),
    })
}

/// For the same reason the quota of a pool is raised, or its `min_size` lowered.
fn pool_limits(facts: &Facts<'_>, is_reconciled: impl Fn(&str) -> bool + Sync) -> Result<Option<Text>, Gap> {
    let ns = &facts.cluster()?.ns;
    let mut gaps = Vec::new();
    let (pools, users) = both(optional(facts.ceph_status().and_then(|_| facts.pools())), users(facts, &mut gaps))?;
    let owners = users.owners().filter(|(_, name)| is_reconciled(name));
    let owners = facts.each(owners, |facts, (kind, name)| facts.whole(*kind, ns, name))?;
    let is_relaxed = |pool: &&Pool| {
        let spec = users.owner(&pool.pool_name).and_then(|owner| {
            let (_, whole) = owners.seen.iter().find(|(it, _)| *it == (owner.kind, owner.name))?;
            (*whole)?.pointer(&owner.path)
        });
        let min_size = spec.and_then(|it| it["parameters"]["min_size"].as_str()?.parse().ok());
        min_size > Some(pool.min_size) || spec.is_some_and(|it| is_quota_raised(pool, &it["quotas"]))
    };
    let relaxed = Vec::from_iter(pools.into_iter().flatten().filter(is_relaxed).map(|it| it.pool_name.as_str()));
    let has_limits = || owners.seen.iter().any(|(_, whole)| whole.is_some_and(|it| has_limit(&it["spec"])));
    gaps.retain(|it| !matches!(it.fact, Fact::List { kind, .. } if kind == kinds::STORAGE_CLASS));
    let is_unknown = !gaps.is_empty() || !owners.blind.is_empty() || (pools.is_none() && has_limits());
    Ok(match relaxed.is_empty() {
        false => Some(say!(
            "Rook then restores the quota or min_size of pool {} from its spec, which can stop writes",
            listed(relaxed)
        )),
        true => is_unknown.then(|| {
            say!("Rook then reconciles every pool, and restores a quota or min_size that was relaxed in Ceph, which can stop writes")
        }),
    })
}

/// Whether a spec sets a quota or `min_size` for any of its pools.
fn has_limit(spec: &Value) -> bool {
    let fields = spec.as_object().into_iter().flat_map(|it| it.values());
    is_quota_raised(&Pool::default(), &spec["quotas"])
        || spec["parameters"]["min_size"].is_string()
        || fields.chain(spec.as_array().into_iter().flatten()).any(has_limit)
}

/// A quota of 0 is no limit.
fn is_quota_raised(pool: &Pool, quotas: &Value) -> bool {
    let max_bytes = quotas["maxSize"].as_str().and_then(quantity::bytes).or(quotas["maxBytes"].as_f64());
    [(max_bytes, pool.quota_max_bytes), (quotas["maxObjects"].as_f64(), pool.quota_max_objects)]
        .into_iter()
        .any(|(spec, set)| spec.is_some_and(|spec| spec > 0.0 && (set == 0 || set as f64 > spec.ceil())))
}

/// All that a reconcile of the cluster would overwrite.
pub fn warnings(facts: &Facts<'_>) -> Result<Vec<Text>, Gap> {
    let (buckets, (ratio, quotas)) =
        both(bucket_policies(facts), both(full_ratio(facts), pool_limits(facts, |_| true)))?;
    Ok([buckets, ratio, quotas].into_iter().flatten().collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn quota_is_raised_if_ceph_allows_more_than_the_spec() {
        let pool = |bytes, objects| Pool { quota_max_bytes: bytes, quota_max_objects: objects, ..Pool::default() };
        assert!(is_quota_raised(&pool(2048, 0), &json!({"maxSize": "1Ki"})));
        assert!(is_quota_raised(&pool(0, 0), &json!({"maxBytes": 1024})));
        assert!(is_quota_raised(&pool(1024, 9), &json!({"maxSize": "1Ki", "maxObjects": 5})));
        assert!(!is_quota_raised(&pool(1024, 0), &json!({"maxSize": "1Ki", "maxBytes": 1})));
        assert!(!is_quota_raised(&pool(0, 0), &json!({"maxSize": "0"})));
        assert!(!is_quota_raised(&pool(2048, 9), &Value::Null));
    }
}
