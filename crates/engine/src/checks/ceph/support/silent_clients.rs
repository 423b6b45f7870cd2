//! The clients of OBCs that have not reached their gateway since its Service was changed.

use jiff::Timestamp;

use super::gateways::{Logged, clients, requests};
use crate::check::{Evidence, ObjectRef};
use crate::checks::common::gateway_logs;
use crate::facts::{Fact, Facts, Gap, both};
use crate::objects::kube::{Meta, Pod, Service};
use crate::objects::object_bucket::{BucketClaim, ObjectBucket};
use crate::reads::{self, Reads};
use crate::time;

#[derive(Clone, Copy)]
pub(super) struct Bucket<'s> {
    pub obc: &'s BucketClaim,
    /// `None` with the roles and captures of earlier versions.
    pub object: Option<&'s ObjectBucket>,
}

impl Bucket<'_> {
    fn updated(&self) -> Option<Timestamp> {
        written(&self.object.filter(|it| it.metadata.generation > 1)?.metadata)
    }
}

pub(super) struct Silent<'s> {
    pub pod: &'s Pod,
    pub bucket: Bucket<'s>,
    last_request: Option<Timestamp>,
    /// Otherwise nothing distinguishes it from an idle client.
    pub is_cut_off: bool,
}

impl Silent<'_> {
    pub fn evidence(&self) -> impl Iterator<Item = Evidence> + use<> {
        let pod = ObjectRef::pod(self.pod);
        let of_pod = |field, at: Timestamp| Evidence::field(&pod, field, format!("{at:.0}"));
        let updated = self.bucket.object.zip(self.bucket.updated()).map(|(it, at)| {
            let value = format!("{}, updated at {at}", it.spec.endpoint.bucket_port);
            Evidence::field(&ObjectRef::of::<ObjectBucket>(&it.metadata), "spec.endpoint.bucketPort", value)
        });
        let last_request = self.last_request.map(|at| of_pod("last S3 request", at));
        [last_request, updated, started(self.pod).map(|at| of_pod("startedAt", at))].into_iter().flatten()
    }
}

/// The operator rewrites Services and ObjectBuckets at each start, but this time moves only if something differs.
pub(super) fn written(meta: &Meta) -> Option<Timestamp> {
    meta.written_by(&["f:spec"])?.time
}

fn started(pod: &Pod) -> Option<Timestamp> {
    pod.statuses().filter_map(|it| it.state.running.as_ref()?.started_at).min()
}

pub(super) fn find<'s>(
    facts: &Facts<'s>,
    service: &Service,
    http_port: u16,
    buckets: &[Bucket<'s>],
) -> Result<Vec<Silent<'s>>, Gap> {
    let Some(changed) = written(&service.metadata) else { return Ok(Vec::new()) };
    let has_kept_port = |it: &Bucket<'_>| {
        it.updated() < Some(changed) && it.object.is_some_and(|it| it.spec.endpoint.bucket_port == http_port)
    };
    let older: Vec<_> =
        buckets.iter().filter(|it| it.obc.metadata.creation_timestamp < Some(changed) && !has_kept_port(it)).collect();
    if older.is_empty() {
        return Ok(Vec::new());
    }
    let requests = client_requests(facts, service)?;
    let is_at_change = |at: Timestamp| at.duration_since(changed).abs() <= time::FIRST_RETRIES;
    let has_stopped =
        |last: Option<Timestamp>| last.is_some_and(is_at_change) && time::older(facts, last, time::FIRST_RETRIES * 2);
    let any_has_stopped = requests.iter().any(|it| has_stopped(it.at));
    let (mut reads, mut silent) = (Reads::default(), Vec::<Silent<'s>>::new());
    for &bucket in older {
        let updated = bucket.updated().filter(|at| *at >= changed);
        if updated.is_none() && !any_has_stopped {
            continue;
        }
        let pods = reads.take(clients(facts, bucket.obc)).unwrap_or_default();
        // An ObjectBucket is also updated for a new quota, and for a `securePort` beside a port that stays open.
        let has_moved = service.spec.ports.len() == 1 && written(&bucket.obc.metadata) < Some(changed);
        for &pod in pods.iter().filter(|it| it.metadata.deletion_timestamp.is_none()) {
            let last_request =
                requests.iter().filter(|it| is_from(it, pod, bucket.obc, &pods)).filter_map(|it| it.at).max();
            if last_request > Some(changed) && !has_stopped(last_request) {
                continue;
            }
            let has_old_env = updated.is_some() && started(pod).is_some_and(|at| Some(at) < updated);
            let is_cut_off = has_stopped(last_request) || (has_old_env && (has_moved || !pod.is_ready()));
            if is_cut_off || has_old_env || time::is_within(facts, updated, time::OLDEST_CHANGE) {
                silent.push(Silent { pod, bucket, last_request, is_cut_off });
            }
        }
    }
    silent.sort_by_key(|it| (&it.pod.metadata.namespace, &it.pod.metadata.name, !it.is_cut_off));
    silent.dedup_by_key(|it| ObjectRef::pod(it.pod));
    let failed = reads.failed.pop().filter(|_| !silent.iter().any(|it| it.is_cut_off));
    let silent = reads.finish(silent)?;
    failed.map_or(Ok(silent), |it| Err(Gap::Unknown(it)))
}

/// A request of the OBC's user from an unknown address may have come through a proxy, or from the pod that this one replaced.
fn is_from(logged: &Logged<'_>, pod: &Pod, obc: &BucketClaim, all: &[&Pod]) -> bool {
    let has_address = |it: &&Pod| it.status.pod_ip == logged.request.address;
    has_address(&pod) || (logged.request.user.ends_with(&obc.metadata.uid) && !all.iter().any(has_address))
}

/// The requests to the gateways of a Service, without those of probes and operators. An operator also acts as an OBC's user.
pub(super) fn client_requests<'s>(facts: &Facts<'s>, service: &Service) -> Result<Vec<Logged<'s>>, Gap> {
    let deployment = format!("{}-a", service.metadata.name);
    let (mut all, mut logs) = both(requests(facts), gateway_logs::read(facts))?;
    logs.blind.retain(|it| matches!(&it.fact, Fact::FileErrors { pod, .. } if pod.starts_with(&deployment)));
    reads::complete(logs)?;
    let admins = all.iter().filter(|it| it.request.user == "rgw-admin-ops-user");
    let ignored: Vec<&str> = admins.map(|it| it.request.address).chain(["127.0.0.1"]).collect();
    all.retain(|it| it.gateway.is_of_deployment(&deployment) && !ignored.contains(&it.request.address));
    Ok(all)
}
