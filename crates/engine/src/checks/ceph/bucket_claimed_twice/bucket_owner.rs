//! OBCs whose S3 user is denied access because the bucket has another owner now.

use std::collections::BTreeMap;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::names::is_name;
use crate::cluster::unread::failed;
use crate::cure::commands::radosgw_admin;
use crate::facts::access_log::Request;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, Unknown, both, optional};
use crate::hazard::Hazard;
use crate::objects::object_bucket::BucketClaim;
use crate::reads::failures;
use crate::shell::Effect;
use crate::{say, time};

/// An S3 user whose last request got 403.
struct Denied<'s> {
    user: &'s str,
    gateway: &'s PodRow,
    line: &'s LogLine,
}

/// The findings, and the reads that failed.
pub(crate) fn findings<'s>(facts: &Facts<'s>, obcs: &'s [BucketClaim]) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let facts = &facts.fresh();
    let mut last: BTreeMap<&str, (&PodRow, &LogLine, u16)> = BTreeMap::new();
    for (gateway, line) in optional(gateway_logs::lines(facts))?.into_iter().flatten() {
        let Some(Request { user, status, .. }) = Request::parse(&line.text) else { continue };
        if last.get(user).is_none_or(|(_, known, _)| known.at <= line.at) {
            last.insert(user, (gateway, line, status));
        }
    }
    let denied = obcs.iter().filter_map(|obc| {
        let (user, (gateway, line, status)) = last.iter().find(|(user, _)| is_user_of(user, obc))?;
        let is_current = *status == 403 && time::is_within(facts, line.at, time::POLL_REPEAT);
        is_current.then_some((obc, Denied { user, gateway, line }))
    });
    let read = facts.each(denied.take(SAMPLE), |facts, (obc, denied)| finding(facts, obcs, obc, denied))?;
    let gaps = failed(read.blind).chain(failures(gateway_logs::read(facts))?).collect();
    Ok((read.seen.into_iter().filter_map(|(_, finding)| finding).collect(), gaps))
}

/// Older versions of Rook do not append the UID.
fn is_user_of(user: &str, BucketClaim { metadata, .. }: &BucketClaim) -> bool {
    let rest = user.strip_prefix(&format!("obc-{}-{}", metadata.namespace, metadata.name));
    rest.is_some_and(|it| it.is_empty() || it.strip_prefix('-') == Some(&metadata.uid))
}

fn finding(
    facts: &Facts<'_>,
    obcs: &[BucketClaim],
    obc: &BucketClaim,
    denied: &Denied<'_>,
) -> Result<Option<Finding>, Gap> {
    let (bucket, class) = (&obc.spec.bucket_name, &obc.spec.storage_class_name);
    // A class that names a bucket grants access by a policy, whoever owns it.
    let mut classes = facts.storage_classes()?.iter().filter(|it| it.metadata.name == *class);
    if !is_name(bucket) || classes.any(|it| it.parameters.contains_key("bucketName")) {
        return Ok(None);
    }
    let (stats, user) = both(
        optional(facts.bucket_stats(denied.gateway, bucket)),
        optional(facts.object_user(denied.gateway, denied.user)),
    )?;
    if user.is_some_and(|it| it.buckets.iter().any(|it| it.bucket == *bucket)) {
        return Ok(None);
    }
    let owner = stats.map(|it| &it.owner).filter(|it| !it.is_empty());
    let mut twins = obcs
        .iter()
        .filter(|it| !std::ptr::eq(*it, obc) && (&it.spec.bucket_name, &it.spec.storage_class_name) == (bucket, class));
    let twin = twins.find(|it| owner.map_or(it.status.phase == "Bound", |owner| is_user_of(owner, it)));
    let (object, other) =
        (ObjectRef::of::<BucketClaim>(&obc.metadata), twin.map(|it| ObjectRef::of::<BucketClaim>(&it.metadata)));
    let link = say!("link the bucket back to S3 user {} (radosgw-admin bucket link)", denied.user);
    let is_first = twin.is_none_or(|it| obc.metadata.creation_timestamp <= it.metadata.creation_timestamp);
    let (summary, remedy) = match (other.as_ref(), owner) {
        (Some(other), _) => {
            let newer = if is_first { other } else { &object };
            let own_bucket = say!(
                "create a new OBC with its own bucketName for the application of {}. Delete neither of the two: with reclaimPolicy Delete, that deletes the bucket and its data, whichever OBC created it",
                newer
            );
            if is_first {
                (
                    say!("{} gets 403: {} names the same bucket {}, and has taken it", object, other, bucket)
                        .with_headline(say!("{} gets 403: {} took over its bucket {}", object, other, bucket)),
                    say!(
                        "{}. Then {}, which ends the access of the other OBC, also to what it has written",
                        own_bucket,
                        link
                    ),
                )
            } else {
                (say!("{} is rejected: its bucket {} already belongs to {}", object, bucket, other), own_bucket)
            }
        }
        (None, Some(owner)) if owner != denied.user => (
            say!("{} gets 403: its bucket {} now belongs to S3 user {}", object, bucket, owner),
            say!("unless the bucket was handed over on purpose, {}, which ends the access of its new owner", link),
        ),
        _ => return facts.bucket_stats(denied.gateway, bucket).map(|_| None),
    };
    let Denied { gateway, line, .. } = denied;
    let owner = owner.map(|it| Evidence::field(&object, format!("owner of bucket {bucket}"), it));
    let name = other.as_ref().map(|it| Evidence::field(it, "spec.bucketName", bucket));
    let is_confirmed = owner.is_some();
    let pod =
        optional(facts.pod(&gateway.ns, &gateway.name))?.filter(|_| is_confirmed && is_first && is_name(denied.user));
    let arguments = format!("bucket link --bucket={bucket} --uid={}", denied.user);
    let step = pod.map_or(Ok(None), |it| radosgw_admin(facts, it, Effect::Disrupts, &arguments))?;
    let step =
        step.map(|it| it.with_hazard(Hazard::LoosenSecurity).when("when its present owner no longer needs the bucket"));
    let finding = Finding::critical(object, summary, Remedy::proved(remedy).steps(step)).also(other);
    let finding =
        finding.evidence([Evidence::log(&gateway.ns, &gateway.name, "rgw", line)]).evidence(owner).evidence(name);
    Ok(Some(if is_confirmed { finding } else { finding.inferred() }))
}
