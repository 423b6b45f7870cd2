use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::{ready_gateway, store_of};
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::names::is_name;
use crate::facts::{Facts, Gap, Select};
use crate::findings::inspections;
use crate::objects::object_bucket::BucketClaim;
use crate::say;

check! {
    /// # What it finds
    /// An ObjectBucketClaim has reached its quota, so uploads fail.
    ///
    /// # What it looks at
    /// The objects and bytes in the buckets of up to eight ObjectBucketClaims that set a quota in `additionalConfig`, compared with
    /// that quota. CEPH024 covers other quotas.
    ///
    /// # Why it matters
    /// Every upload gets 403 QuotaExceeded, while Ceph is healthy and has space.
    ///
    /// # Confirm by hand
    /// `radosgw-admin bucket stats --bucket <bucket>` in the zone of the object store.
    ///
    /// # Fix
    /// Raise the quota in the OBC, or delete objects.
    ///
    /// # References
    /// Rook: Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.
    "CEPH022" "bucket-quota-reached" Ceph,
    needs: [Discovery, StorageClasses, RgwPods, Objects],
    breaks: Bucket,
}

/// An upload that would exceed the size is refused, so the last bytes are never used.
pub(super) const USABLE: f64 = 0.99;
const OBJECT_QUOTAS: [&str; 2] = ["maxObjects", "bucketMaxObjects"];
const SIZE_QUOTAS: [&str; 2] = ["maxSize", "bucketMaxSize"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let read = facts.each(sample(facts)?, |facts, obc| of_obc(facts, obc))?;
    let has_all = read.seen.len() == sample(facts)?.count();
    let has_bucket = read.seen.iter().any(|(obc, _)| matches!(store_of(facts, obc), Ok(Some(_))));
    let skipped =
        if has_all { "no OBC has a quota that can be compared" } else { inspections::Incomplete::Buckets.reason() };
    let findings = read.seen.into_iter().filter_map(|(_, finding)| finding).collect();
    Ok(inspections::result(findings, read.blind, has_all && has_bucket, skipped))
}

pub(super) fn sample<'s>(facts: &Facts<'s>) -> Result<impl Iterator<Item = &'s BucketClaim>, Gap> {
    Ok(facts.list::<BucketClaim>(None, Select::all())?.iter().filter(|it| has_quota(it)).take(SAMPLE))
}

pub(crate) fn has_quota(obc: &BucketClaim) -> bool {
    let sets = |key: &&str| obc.spec.additional_config.contains_key(*key);
    obc.status.phase == "Bound" && is_name(&obc.spec.bucket_name) && OBJECT_QUOTAS.iter().chain(&SIZE_QUOTAS).any(sets)
}

/// The finding for one OBC, if it has reached a quota.
pub fn of_obc(facts: &Facts<'_>, obc: &BucketClaim) -> Result<Option<Finding>, Gap> {
    if !has_quota(obc) {
        return Ok(None);
    }
    let Some(store) = store_of(facts, obc)? else { return Ok(None) };
    let usage = facts.bucket_stats(ready_gateway(facts, store)?, &obc.spec.bucket_name)?.usage();
    // An upload that would exceed the size is refused, so the last bytes are never used.
    let quotas = [
        OBJECT_QUOTAS.map(|key| (key, usage.num_objects, 1.0)),
        SIZE_QUOTAS.map(|key| (key, usage.size_actual, USABLE)),
    ];
    Ok(quotas.into_iter().flatten().find_map(|(key, used, share)| {
        let quota = text(obc.spec.additional_config.get(key)?);
        bytes(&quota)
            .filter(|limit| *limit > 0.0 && used as f64 >= share * limit)
            .map(|_| finding(obc, key, &quota, used))
    }))
}

fn finding(obc: &BucketClaim, key: &str, quota: &str, used: u64) -> Finding {
    let object = ObjectRef::of::<BucketClaim>(&obc.metadata);
    let patch = json!({"spec": {"additionalConfig": {key: used.saturating_mul(2).to_string()}}});
    let raise = Mutation::patch(Object::new("objectbucketclaim", &object.namespace, &object.name), patch);
    let remedy = Remedy::proved(say!("raise {} in the OBC, or delete objects", key)).step(raise.into());
    let evidence =
        Evidence::field(&object, format!("spec.additionalConfig.{key}"), format!("{quota}; bucket stats: {used}"));
    let summary = say!("{} has reached its quota ({} {}): uploads get 403", object, key, quota);
    Finding::critical(object, summary, remedy).evidence([evidence])
}
