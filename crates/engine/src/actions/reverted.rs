//! The settings outside Kubernetes that Rook overwrites when it reconciles.

use crate::action::{Kind, Mutation};
use crate::check::Text;
use crate::checks::common::operator::rook_version;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;

/// Whether Rook provisions buckets again because of it.
pub(super) fn provisions_buckets(write: &Mutation) -> bool {
    write.starts_operator() || matches!(write, Mutation::Edit(it, _) if it.kind == Kind::ObjectBucketClaim)
}

/// From 1.16 on, Rook removes what an OBC does not specify.
pub fn bucket_policies(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let has_buckets =
        || Ok(facts.installed(kinds::BUCKET_CLAIM)? && !facts.list::<BucketClaim>(None, Select::all())?.is_empty());
    let (version, has_buckets) = both(rook_version(facts), optional(has_buckets()))?;
    let removes = has_buckets == Some(true) && version.is_none_or(|it| it >= (1, 16, 0));
    Ok(removes.then(|| {
        say!("Rook then removes the policies and lifecycle rules that were set through S3 on the buckets of OBCs")
    }))
}

/// A ratio is raised in Ceph to let writes continue. Only an `osd dump` that was read anyway counts.
pub fn full_ratio(facts: &Facts<'_>) -> Option<Text> {
    let wanted = facts.ceph_cluster().ok()?.spec.all["storage"]["fullRatio"].as_f64()?;
    let is_raised = facts.osd_dump().ok()?.full_ratio? > wanted + 1e-4;
    is_raised.then(|| say!("Rook then lowers full_ratio to spec.storage.fullRatio, which can stop writes"))
}
