//! The clients of OBCs that no longer reach their gateway after a change of its endpoint.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use super::endpoint_history::{Earlier, History, written};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::gateways::{Logged, clients, requests};
use crate::facts::access_log::Request;
use crate::facts::{Fact, Facts, Gap, Unknown, both, kinds};
use crate::objects::kube::{Pod, Service};
use crate::objects::object_bucket::{BucketClaim, ObjectBucket};
use crate::reads::{self, Reads};
use crate::time;

pub(crate) struct Bucket<'s> {
    pub obc: &'s BucketClaim,
    /// Unknown with the roles and captures of earlier versions.
    pub object: Result<Option<&'s ObjectBucket>, Unknown>,
}

impl Bucket<'_> {
    pub fn object(&self) -> Option<&ObjectBucket> {
        *self.object.as_ref().ok()?
    }

    fn updated(&self) -> Option<Timestamp> {
        written(&self.object().filter(|it| it.metadata.generation > 1)?.metadata)
    }

    pub fn may_be_updated(&self) -> bool {
        self.object.is_err() || self.updated().is_some()
    }

    fn may_be_affected(&self, history: History<'_>) -> bool {
        let changed = match self.object().map(|it| &it.spec.endpoint) {
            Some(it) if self.updated().is_some() && history.may_have_advertised(it) => self.updated(),
            _ if self.may_be_updated() => {
                history.service_changed().max(history.host_changed()).max(history.advertised_port_written())
            }
            Some(it) if history.is_service(it) && it.bucket_port == history.store.spec.gateway.port => None,
            _ => history.service_changed(),
        };
        changed > self.obc.metadata.creation_timestamp
    }

    /// A write of `advertiseEndpoint` that the bucket's update followed, with no edit of the OBC to explain that.
    fn readvertised(&self, history: History<'_>) -> Option<Timestamp> {
        history
            .advertised_port_written()
            .filter(|at| written(&self.obc.metadata) < Some(*at) && Some(*at) <= self.updated())
    }

    /// The last change that is known to concern its host or port. An advertised host need not have the Service's port.
    fn moved(&self, history: History<'_>) -> Option<Timestamp> {
        let port =
            history.port_changed().filter(|_| self.object().is_none_or(|it| history.is_service(&it.spec.endpoint)));
        let host = history.host_changed().filter(|_| match self.object() {
            Some(it) => self.updated().is_some() && history.is_current(&it.spec.endpoint),
            None => self.object.is_err() && history.has_dropped_host(),
        });
        port.max(host).max(self.readvertised(history)).filter(|at| Some(*at) > self.obc.metadata.creation_timestamp)
    }
}

pub(crate) struct Silent<'s> {
    pub pod: &'s Pod,
    pub bucket: &'s Bucket<'s>,
    started: Option<Timestamp>,
    last_request: Option<Timestamp>,
    /// Without one, nothing distinguishes it from an idle client.
    pub cause: Option<Evidence>,
}

impl Silent<'_> {
    pub fn evidence(&self) -> impl Iterator<Item = Evidence> + use<> {
        let pod = ObjectRef::pod(self.pod);
        let of_pod = |field, at: Timestamp| Evidence::field(&pod, field, format!("{at:.0}"));
        let updated = self.bucket.object().zip(self.bucket.updated()).map(|(it, at)| {
            let value = format!("{}, updated at {at}", it.spec.endpoint);
            Evidence::field(&ObjectRef::of::<ObjectBucket>(&it.metadata), "spec.endpoint", value)
        });
        let last_request = self.last_request.map(|at| of_pod("last S3 request", at));
        [self.cause.clone(), last_request, updated, self.started.map(|at| of_pod("startedAt", at))]
            .into_iter()
            .flatten()
    }
}

pub(crate) fn find<'s>(
    facts: &Facts<'s>,
    history: History<'_>,
    buckets: &'s [Bucket<'s>],
) -> Result<Vec<Silent<'s>>, Gap> {
    let affected: Vec<_> = buckets.iter().filter(|it| it.may_be_affected(history)).collect();
    if affected.is_empty() {
        return Ok(Vec::new());
    }
    let mut requests = client_requests(facts, history.service)?;
    if history.host_changed().is_some() {
        // A request for a name that the gateway no longer has still reaches it.
        requests.retain(|it| it.request.status < 400);
    }
    let traffic = Traffic { history, requests };
    let has_stop = traffic.requests.iter().any(|it| has_stopped(facts, it.at, history.service_changed()));
    let (mut reads, mut silent, mut not_offered) = (Reads::default(), Vec::new(), None);
    for bucket in affected.into_iter().filter(|it| has_stop || it.updated().or(it.moved(history)).is_some()) {
        let pods = reads.take(clients(facts, bucket.obc)).unwrap_or_default();
        for pod in pods.iter().filter(|it| it.metadata.deletion_timestamp.is_none()) {
            match traffic.judge(facts, bucket, pod, &pods) {
                Err(gap @ Gap::NotOffered(_)) => not_offered = Some(gap),
                read => silent.extend(reads.take(read).flatten()),
            }
        }
    }
    let failed = reads.failed.pop().filter(|_| silent.iter().all(|it| it.cause.is_none()));
    let silent = reads.finish(silent)?;
    failed.map(Gap::Unknown).or(not_offered.filter(|_| silent.is_empty())).map_or(Ok(silent), Err)
}

struct Traffic<'a> {
    history: History<'a>,
    requests: Vec<Logged<'a>>,
}

fn has_stopped(facts: &Facts<'_>, last: Option<Timestamp>, change: Option<Timestamp>) -> bool {
    last.zip(change).is_some_and(|(it, at)| it.duration_since(at).abs() <= time::FIRST_RETRIES)
        && time::older(facts, last, time::FIRST_RETRIES * 2)
}

impl Traffic<'_> {
    fn last_request(&self, is_match: impl Fn(&Request<'_>) -> bool) -> Option<Timestamp> {
        self.requests.iter().filter(|it| is_match(&it.request)).filter_map(|it| it.at).max()
    }

    fn judge<'s>(
        &self,
        facts: &Facts<'_>,
        bucket: &'s Bucket<'s>,
        pod: &'s Pod,
        peers: &[&Pod],
    ) -> Result<Option<Silent<'s>>, Gap> {
        let (obc, moved) = (&bucket.obc.metadata, bucket.moved(self.history));
        let direct = self.last_request(|it| it.address == pod.status.pod_ip);
        // Through a proxy, or from the pod that this one replaced.
        let is_indirect =
            |it: &Request<'_>| it.user.ends_with(&obc.uid) && peers.iter().all(|pod| pod.status.pod_ip != it.address);
        let last_request = direct.or_else(|| self.last_request(is_indirect));
        let silent = |cause| Ok(Some(Silent { pod, bucket, last_request, started: None, cause }));
        // An open connection outlives its port, so an older request proves nothing.
        let is_recent = |at| at > bucket.updated().max(moved) && time::is_within(facts, at, time::RECOVERY);

        if has_stopped(facts, last_request, self.history.service_changed()) {
            return silent(Some(self.history.ports_evidence()));
        }
        if has_stopped(facts, last_request, bucket.readvertised(self.history)) {
            return silent(Some(self.history.advertised_evidence()));
        }
        if is_recent(direct) {
            return Ok(None);
        }
        if let Some((object, started)) = bucket.object().zip(env_read_before(facts, pod, bucket, self.history)?) {
            let is_new = is_new_endpoint(facts, self.history, bucket, started)?;
            let cause = match is_new.then(|| self.history.earlier(facts, object, started)).transpose()? {
                Some(Earlier::Fails(cause)) => Some(cause),
                Some(Earlier::Unrecorded(cause)) => (!is_recent(last_request)).then_some(cause),
                Some(Earlier::Open) if is_recent(last_request) => return Ok(None),
                Some(Earlier::Open) | None => None,
            };
            return Ok(Some(Silent { pod, bucket, last_request: direct, started: Some(started), cause }));
        }
        match &bucket.object {
            _ if last_request >= moved => Ok(None),
            Err(unknown) => Err(Gap::Unknown(unknown.clone())),
            Ok(_) if time::is_within(facts, bucket.updated().max(moved), time::OLDEST_CHANGE) => silent(None),
            Ok(_) => Ok(None),
        }
    }
}

/// Whether the bucket got its endpoint after a container had `started`. An edit of the OBC, as of a quota, also updates it.
fn is_new_endpoint(
    facts: &Facts<'_>,
    history: History<'_>,
    bucket: &Bucket<'_>,
    started: Timestamp,
) -> Result<bool, Gap> {
    let (obc, moved) = (&bucket.obc.metadata, bucket.moved(history));
    let updates = bucket.object().and_then(|it| usize::try_from(it.metadata.generation).ok()?.checked_sub(1));
    let has_no_other_update = updates.is_some_and(|it| it <= history.changes_since(obc.creation_timestamp));
    if written(obc) < Some(started) || Some(started) < moved || has_no_other_update {
        return Ok(true);
    }
    // An operator that has run since before the change has not updated it earlier.
    let Some(row) = facts.operator_pods()?.iter().find(|it| it.is_well()) else { return Ok(false) };
    let mut starts = facts.pod(&row.ns, &row.name)?.statuses().filter_map(|it| it.state.running.as_ref()?.started_at);
    Ok(starts.any(|at| Some(at) < moved))
}

/// The start of a container that took the endpoint from the OBC's ConfigMap before that was updated.
fn env_read_before(
    facts: &Facts<'_>,
    pod: &Pod,
    bucket: &Bucket<'_>,
    history: History<'_>,
) -> Result<Option<Timestamp>, Gap> {
    let (config_map, updated) = (bucket.obc.metadata.name.as_str(), bucket.updated());
    let is_host_affected = history.host_changed().is_some()
        || bucket.object().is_some_and(|it| history.may_have_advertised(&it.spec.endpoint));
    let variables: &[_] = if is_host_affected { &["BUCKET_HOST", "BUCKET_PORT"] } else { &["BUCKET_PORT"] };
    let starts = pod.statuses().filter_map(|it| Some((it.name.as_str(), it.state.running.as_ref()?.started_at?)));
    let older: BTreeMap<_, _> = starts.filter(|(_, at)| Some(*at) < updated).collect();
    if older.is_empty() {
        return Ok(None);
    }
    let Some(whole) = facts.whole(kinds::POD, &pod.metadata.namespace, &pod.metadata.name)? else { return Ok(None) };
    let readers = items(&whole["spec"]["containers"]).chain(items(&whole["spec"]["initContainers"])).filter(|it| {
        let keys = items(&it["env"])
            .map(|it| &it["valueFrom"]["configMapKeyRef"])
            .filter(|it| variables.iter().any(|name| it["key"] == *name));
        items(&it["envFrom"]).map(|it| &it["configMapRef"]).chain(keys).any(|it| it["name"] == config_map)
    });
    Ok(readers.filter_map(|it| older.get(it["name"].as_str()?).copied()).min())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The requests to the gateways of a Service, without those of probes and operators. An operator also acts as an OBC's user.
pub(crate) fn client_requests<'s>(facts: &Facts<'s>, service: &Service) -> Result<Vec<Logged<'s>>, Gap> {
    let deployment = format!("{}-a", service.metadata.name);
    let (mut all, mut logs) = both(requests(facts), gateway_logs::read(facts))?;
    logs.blind.retain(|it| matches!(&it.fact, Fact::FileErrors { pod, .. } if pod.starts_with(&deployment)));
    reads::complete(logs)?;
    let admins = all.iter().filter(|it| it.request.user == "rgw-admin-ops-user");
    let ignored: Vec<&str> = admins.map(|it| it.request.address).chain(["127.0.0.1"]).collect();
    all.retain(|it| it.gateway.is_of_deployment(&deployment) && !ignored.contains(&it.request.address));
    Ok(all)
}
