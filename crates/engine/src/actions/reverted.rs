//! The settings outside Kubernetes that Rook overwrites when it reconciles.

use crate::action::{Kind, Mutation};
use crate::check::Text;
use crate::checks::common::operator::rook_version;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;
use crate::shell::Command;

/// What the steps of a remedy would make Rook overwrite.
pub(super) fn of(facts: &Facts<'_>, steps: &[Command]) -> Result<Vec<Text>, Gap> {
    let mut writes = steps.iter().flat_map(Command::writes);
    if writes.clone().any(Mutation::starts_reconcile) {
        return warnings(facts);
    }
    let edits_obc = writes.any(|write| matches!(write, Mutation::Edit(it, _) if it.kind == Kind::ObjectBucketClaim));
    Ok(if edits_obc { Vec::from_iter(bucket_policies(facts)?) } else { Vec::new() })
}

/// From 1.16 on, Rook removes what an OBC does not specify.
fn bucket_policies(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let has_buckets =
        || Ok(facts.installed(kinds::BUCKET_CLAIM)? && !facts.list::<BucketClaim>(None, Select::all())?.is_empty());
    let (version, has_buckets) = both(rook_version(facts), optional(has_buckets()))?;
    let removes = has_buckets == Some(true) && version.is_none_or(|it| it >= (1, 16, 0));
    Ok(removes.then(|| {
        say!("Rook then removes the policies and lifecycle rules that were set through S3 on the buckets of OBCs")
    }))
}

/// A ratio is raised in Ceph to let writes continue.
fn full_ratio(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let cluster = optional(facts.ceph_cluster())?;
    let Some(wanted) = cluster.and_then(|it| it.spec.all["storage"]["fullRatio"].as_f64()) else { return Ok(None) };
    // Without a quorum any further query would wait for its timeout.
    let dump = optional(facts.ceph_status().and_then(|_| facts.osd_dump()))?;
    let is_raised = dump.and_then(|it| it.full_ratio).is_some_and(|it| it > wanted + 1e-4);
    Ok(is_raised.then(|| say!("Rook then lowers full_ratio to spec.storage.fullRatio, which can stop writes")))
}

/// All that a reconcile of the cluster would overwrite.
pub fn warnings(facts: &Facts<'_>) -> Result<Vec<Text>, Gap> {
    let (buckets, ratio) = both(bucket_policies(facts), full_ratio(facts))?;
    Ok(buckets.into_iter().chain(ratio).collect())
}
