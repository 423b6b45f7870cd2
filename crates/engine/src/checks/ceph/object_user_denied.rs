mod unsigned_headers;

use std::collections::BTreeMap;

use super::bucket_quota_reached::{USABLE, of_obc, sample};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::{ready_gateway, requests, store_of};
use crate::cluster::names::is_name;
use crate::cluster::unread::failed;
use crate::cure::commands::radosgw_admin;
use crate::facts::query::{BucketUsage, ObjectUser, Quota};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled, Unknown, Why, both, kinds, known, optional};
use crate::findings::{failed, inspections};
use crate::hazard::Hazard;
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::StoreUser;
use crate::shell::{Command, Effect};
use crate::state::State;
use crate::status::refused_clients;
use crate::time::older;
use crate::{say, time};

check! {
    /// # What it finds
    /// An S3 user is suspended, has reached a quota, or keeps getting 403.
    ///
    /// # What it looks at
    /// Up to eight S3 users: those whose last request in a gateway's log got 403, then CephObjectStoreUsers with quotas. It reads
    /// whether each is suspended, and compares its buckets with its own quota and theirs. A 403 alone is reported
    /// only if a pod with the Secret of an OBC has got nothing else for 15 seconds.
    /// The same goes for server errors, and for uploads that get 404 or 405.
    /// On Ceph 19.2.6 and 20.2.4 an upload that fails to authenticate is enough, if its pod logs AccessDenied: these versions
    /// reject a header that is not signed. Without that log it is information, if the client's reads succeed.
    /// Of a user with more than 20 buckets, only the total is compared.
    ///
    /// # Why it matters
    /// Every upload gets 403 QuotaExceeded, while Ceph is healthy and has space.
    ///
    /// # Confirm by hand
    /// `radosgw-admin user info --uid <user>` in the zone of the object store.
    ///
    /// # Fix
    /// Raise the quota, delete objects, or enable the user.
    ///
    /// # References
    /// Ceph: "Admin Guide" of the Object Gateway, quota management.
    "CEPH024" "object-user-denied" Ceph,
    needs: [Discovery, CephClusters, RgwPods, Objects],
    breaks: Bucket,
}

/// radosgw-admin's error for a user that was deleted since its request.
const NO_SUCH_USER: &str = "no user info saved";
/// The entry that stands for all buckets of a user that has many.
const TOTAL: &str = "*";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let declared = optional(facts.fresh().list::<StoreUser>(Some(&facts.cluster()?.ns), Select::all()));
    let (requests, declared) = both(requests(facts), declared)?;
    let denied = requests.iter().filter(|it| it.request.status == 403 && !older(facts, it.at, time::POLL_REPEAT));
    let denied: BTreeMap<&str, &PodRow> =
        denied.map(|it| (it.request.user, it.gateway)).filter(|(uid, _)| *uid != "anonymous" && is_name(uid)).collect();
    let limited =
        || declared.unwrap_or_default().iter().filter(|it| it.status.phase == "Ready" && it.spec["quotas"].is_object());
    let others = limited()
        .filter_map(|it| Some((it.metadata.name.as_str(), ready_gateway(facts, it.spec["store"].as_str()?).ok()?)));
    let has_all_gateways = others.clone().count() == limited().count();
    let users = denied.clone().into_iter().chain(others.filter(|(uid, _)| !denied.contains_key(uid)));
    let users = Vec::from_iter(users.take(SAMPLE));
    let mut read = facts.each(users.iter().copied(), |facts, (uid, gateway)| {
        finding(facts, gateway, uid, limited().find(|it| it.metadata.name == *uid))
    })?;
    let has_all_users = has_all_gateways && read.seen.len() + read.blind.len() == users.len();
    read.blind.retain(|it| !matches!(&it.why, Why::Failed { stderr, .. } if stderr.contains(NO_SUCH_USER)));
    read.blind.extend(failed(gateway_logs::read(facts)?.blind));
    let has_all_buckets = |uid, gateway| {
        facts.object_user(gateway, uid).is_ok_and(|user| user.buckets.iter().all(|it| it.bucket != TOTAL))
    };
    let is_complete = has_all_users
        && !read.seen.is_empty()
        && read.seen.iter().all(|((uid, gateway), _)| has_all_buckets(*uid, *gateway));
    let skipped = match (has_all_users, read.seen.is_empty()) {
        (false, _) => inspections::Incomplete::Users.reason(),
        (true, true) => "no S3 user was inspected",
        (true, false) => inspections::Incomplete::Buckets.reason(),
    };
    let mut unread_clients = Vec::new();
    let refused = refused_obcs(facts, &mut unread_clients).settled()?;
    let refused = known(refused, &mut read.blind).unwrap_or_default();
    let findings = read.seen.into_iter().filter_map(|(_, finding)| finding).chain(refused).collect();
    if !unread_clients.is_empty() {
        return Ok(Answered::judged(findings).blind(unread_clients).blind(failed(read.blind)));
    }
    Ok(inspections::result(findings, read.blind, is_complete, skipped))
}

/// The OBCs whose own pods are always refused, and the clients whose uploads are.
fn refused_obcs(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let (mut findings, refused) = both(unsigned_headers::findings(facts, gaps), refused_clients(facts))?;
    for (pod, code, status) in refused {
        if findings.iter().any(|it| it.severity > Severity::Info && it.objects.first() == Some(&ObjectRef::pod(pod))) {
            continue;
        }
        let mut obcs = facts.list::<BucketClaim>(None, Select::all())?.iter();
        let Some(obc) =
            obcs.find(|it| it.metadata.namespace == pod.metadata.namespace && pod.uses_secret(&it.metadata.name))
        else {
            continue;
        };
        let (store, obc) = (optional(store_of(&facts.fresh(), obc))?.flatten(), &obc.metadata);
        let object = ObjectRef::of::<BucketClaim>(obc);
        if code != 403 {
            let summary = say!("the S3 requests of pod {} for {} get {}", pod.metadata.name, object, u32::from(code));
            let remedy = Remedy::open(say!("read the S3 error in the logs of the pod and of the gateway"));
            let (ns, finding) = (&facts.cluster()?.ns, failed::finding(object, status).explained(summary, remedy));
            let store = store.map(|it| ObjectRef::new(kinds::OBJECT_STORE, ns, it));
            findings.push(finding.also(store).denies(State::Bound));
            continue;
        }
        let summary = say!("{} is {}", object, status.state);
        let remedy = Remedy::open(say!(
            "read the S3 error in the pod's log. If it is InvalidAccessKeyId or SignatureDoesNotMatch, put the current key of the bucket's owner into Secret {}, and restart the pod",
            obc.name
        ))
        .step(Command::from(Mutation::OpenEditor(Object::new("secret", &obc.namespace, &obc.name))).when("if the key is not valid"));
        findings.push(failed::finding(object, status).explained(summary, remedy));
    }
    Ok(findings)
}

/// Why the gateway denies a user.
struct Denial {
    summary: Text,
    /// The arguments of `radosgw-admin` that end it.
    fix: String,
    evidence: String,
    is_user_quota: bool,
}

fn denial(uid: &str, user: &ObjectUser) -> Option<Denial> {
    if user.suspended != 0 {
        let summary = say!("S3 user {} is suspended: its requests get 403", uid);
        return Some(Denial {
            summary,
            fix: format!("user enable --uid={uid}"),
            evidence: "suspended: 1".to_owned(),
            is_user_quota: false,
        });
    }
    let of_user = reached(say!("S3 user {}", uid), &format!("user --uid={uid}"), user.user_quota, user.usage());
    of_user.map(|it| Denial { is_user_quota: true, ..it }).or_else(|| {
        user.buckets.iter().filter(|it| is_name(&it.bucket)).find_map(|it| {
            let (scope, quota) = if it.bucket_quota.enabled {
                (format!("bucket --bucket={}", it.bucket), it.bucket_quota)
            } else {
                (format!("bucket --uid={uid}"), user.bucket_quota)
            };
            reached(say!("bucket {}", it.bucket), &scope, quota, it.usage())
        })
    })
}

fn reached(subject: Text, scope: &str, quota: Quota, usage: BucketUsage) -> Option<Denial> {
    let limits = [
        ("max-objects", quota.max_objects, usage.num_objects, 1.0),
        ("max-size", quota.max_size, usage.size_actual, USABLE),
    ];
    let (name, limit, used, _) = limits
        .into_iter()
        .find(|(_, limit, used, share)| quota.enabled && *limit >= 0 && *used as f64 >= share * *limit as f64)?;
    Some(Denial {
        summary: say!("{} has reached its quota ({} {}): uploads get 403", subject, name, limit),
        fix: format!(
            "quota set --quota-scope={scope} --{name}={}",
            if used > 0 { used.saturating_mul(2).to_string() } else { "<limit>".to_owned() }
        ),
        evidence: format!("{name}: {limit}; used: {used}"),
        is_user_quota: false,
    })
}

fn finding(
    facts: &Facts<'_>,
    gateway: &PodRow,
    uid: &str,
    declared: Option<&StoreUser>,
) -> Result<Option<Finding>, Gap> {
    let user = facts.object_user(gateway, uid)?;
    let Some(Denial { summary, fix, evidence, is_user_quota }) = denial(uid, user) else { return Ok(None) };
    let (obcs, pod) =
        both(optional(facts.list::<BucketClaim>(None, Select::all())), facts.pod(&gateway.ns, &gateway.name))?;
    let obc =
        obcs.unwrap_or_default().iter().find(|obc| user.buckets.iter().any(|it| it.bucket == obc.spec.bucket_name));
    let ns = &gateway.ns;
    // CEPH022 reports it, with the fix in the OBC.
    if let Some(obc) = obc
        && user.suspended == 0
        && sample(facts)?.any(|it| std::ptr::eq(it, obc))
        && of_obc(&facts.fresh(), obc)?.is_some()
    {
        return Ok(None);
    }
    // Rook would restore a quota that it has set.
    let command = match declared.filter(|_| is_user_quota) {
        Some(_) => Some(Mutation::OpenEditor(Object::new("cephobjectstoreuser", ns, uid)).into()),
        None => radosgw_admin(facts, pod, Effect::Changes, &fix)?,
    };
    let command = command.map(|it| if user.suspended == 0 { it } else { it.with_hazard(Hazard::LoosenSecurity) });
    let advice = if user.suspended == 0 {
        say!("raise the quota, or delete objects")
    } else {
        say!("find out who suspended the user and why, then enable it")
    };
    let store = ObjectRef::new(
        kinds::OBJECT_STORE,
        ns,
        pod.metadata.labels.get("rook_object_store").map_or("", String::as_str),
    );
    let object = declared
        .map(|it| ObjectRef::of::<StoreUser>(&it.metadata))
        .or(obc.map(|it| ObjectRef::of::<BucketClaim>(&it.metadata)));
    let evidence = Evidence::field(&store, format!("user {uid}"), evidence);
    Ok(Some(
        Finding::critical(object.unwrap_or(store), summary, Remedy::proved(advice).steps(command))
            .detail(uid)
            .evidence([evidence]),
    ))
}
