use std::collections::BTreeMap;

use jiff::SignedDuration;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::common::age::older;
use crate::checks::common::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap, LogLine, Select, kinds, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;

check! {
    /// # What it finds
    /// Two ObjectBucketClaims name the same bucket, and one is denied access.
    ///
    /// # What it looks at
    /// ObjectBucketClaims that name the same bucket in the same StorageClass, when the operator's log shows that one of
    /// them is denied access to the bucket (`AccessDenied`).
    ///
    /// # Why it matters
    /// A bucket belongs to the user of the OBC that created it. The other OBC's user gets no permissions: its
    /// application is denied, and the operator keeps retrying its settings.
    ///
    /// # Confirm by hand
    /// `kubectl get obc -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,BUCKET:.spec.bucketName`
    ///
    /// # Fix
    /// Create a new OBC with its own `bucketName` for the application that is denied access. Delete neither of the two:
    /// with the reclaim policy `Delete`, Rook deletes the bucket and its data with either OBC, whichever created it.
    ///
    /// # References
    /// Rook: Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim; rook #16202.
    "CEPH020" "bucket-claimed-twice" Ceph,
    needs: [Discovery, OperatorPods, Objects, Logs],
    breaks: Bucket,
}

/// The operator tries again within seventeen minutes.
const CURRENT: SignedDuration = SignedDuration::from_mins(40);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let claims = facts.list::<BucketClaim>(None, Select::all())?;
    let mut by_bucket: BTreeMap<(&str, &str), Vec<&BucketClaim>> = BTreeMap::new();
    for claim in claims.iter().filter(|claim| !claim.spec.bucket_name.is_empty()) {
        by_bucket.entry((&claim.spec.storage_class_name, &claim.spec.bucket_name)).or_default().push(claim);
    }
    by_bucket.retain(|_, claims| claims.len() > 1);
    if by_bucket.is_empty() {
        return Ok(Answered::passed());
    }
    let Some((pod, log)) = operator_log(facts)? else { return Ok(Answered::passed()) };
    let findings = by_bucket.into_iter().filter_map(|((_, bucket), claims)| {
        let refused = |line: &&LogLine| {
            let is_current = line.at.is_some() && !older(facts, line.at, CURRENT);
            is_current && line.text.contains("AccessDenied") && line.text.contains(&format!("\"{bucket}\""))
        };
        let line = log.lines.iter().rev().find(refused)?;
        let is_named = |claim: &&BucketClaim| {
            let name = &claim.spec.object_bucket_name;
            !name.is_empty() && line.text.contains(name.as_str())
        };
        let loser = claims.iter().position(is_named)?;
        let evidence = Evidence::log(&pod.ns, &pod.name, OPERATOR, line);
        Some(finding(facts, bucket, claims[loser], claims[(loser + 1) % claims.len()], evidence))
    });
    Ok(Answered::judged(findings.collect::<Result<_, Gap>>()?))
}

fn finding(
    facts: &Facts<'_>,
    bucket: &str,
    loser: &BucketClaim,
    owner: &BucketClaim,
    refusal: Evidence,
) -> Result<Finding, Gap> {
    let objects = [loser, owner].map(|claim| ObjectRef::of::<BucketClaim>(&claim.metadata));
    let [refused, other] = &objects;
    let summary = say!("{} is rejected: its bucket {} already belongs to {}", refused, bucket, other);
    let remedy = Remedy::proved(say!(
        "create a new OBC with its own bucketName for the application of {}. Delete neither of the two: with reclaimPolicy Delete, that deletes the bucket and its data, whichever OBC created it",
        refused
    ));
    let class = ObjectRef::new(kinds::STORAGE_CLASS, "", &loser.spec.storage_class_name);
    let policy = optional(facts.whole(kinds::STORAGE_CLASS, "", &class.name))?
        .flatten()
        .and_then(|it| it["reclaimPolicy"].as_str());
    let names = objects.iter().map(|object| Evidence::field(object, "spec.bucketName", bucket));
    let bucket_object =
        ObjectRef { kind: "ObjectbucketClaim".into(), name: loser.spec.object_bucket_name.clone(), ..refused.clone() };
    let finding = Finding::warning(refused.clone(), summary, remedy).also([other.clone(), bucket_object]);
    Ok(finding
        .evidence([refusal])
        .evidence(names)
        .evidence(policy.map(|it| Evidence::field(&class, "reclaimPolicy", it))))
}
