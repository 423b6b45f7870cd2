mod bucket_owner;

use jiff::SignedDuration;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::names::grouped;
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap, LogLine, Select, both, kinds, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;
use crate::time::is_within;

check! {
    /// # What it finds
    /// Two ObjectBucketClaims name the same bucket, and one is denied access.
    ///
    /// # What it looks at
    /// ObjectBucketClaims that name the same bucket in the same StorageClass, when the operator's log shows that one of
    /// them is denied access to the bucket (`AccessDenied`). Also OBCs whose last request in a gateway's log got 403,
    /// while another OBC names their bucket, or `radosgw-admin bucket stats` shows another owner.
    ///
    /// # Why it matters
    /// A bucket belongs to one user, and Rook may link it to that of the OBC that it reconciles last. The other OBC's
    /// application is denied.
    ///
    /// # Confirm by hand
    /// `kubectl get obc -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,BUCKET:.spec.bucketName`
    ///
    /// # Fix
    /// Create a new OBC with its own `bucketName` for the second application, and link the bucket back
    /// to the first one's user if it was taken. Delete neither of the two:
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
    let taken = if claims.is_empty() { Ok(Default::default()) } else { bucket_owner::findings(facts, claims) };
    let (mut findings, (taken, gaps)) = both(rejected(facts, claims), taken)?;
    findings.retain(|it| taken.iter().all(|other| other.objects[0] != it.objects[0]));
    Ok(Answered::judged([findings, taken].concat()).blind(gaps))
}

/// The OBCs whose settings the operator cannot apply.
fn rejected(facts: &Facts<'_>, claims: &[BucketClaim]) -> Result<Vec<Finding>, Gap> {
    let named = claims.iter().filter(|claim| !claim.spec.bucket_name.is_empty());
    let mut by_bucket = grouped(named.map(|it| ((&it.spec.storage_class_name, &it.spec.bucket_name), it)));
    by_bucket.retain(|_, claims| claims.len() > 1);
    if by_bucket.is_empty() {
        return Ok(Vec::new());
    }
    let Some((pod, log)) = operator_log(facts)? else { return Ok(Vec::new()) };
    let findings = by_bucket.into_iter().filter_map(|((_, bucket), claims)| {
        let refused = |line: &&LogLine| {
            let is_current = is_within(facts, line.at, CURRENT);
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
    findings.collect()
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
