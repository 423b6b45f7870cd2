//! The clients of OBCs that no longer reach their gateway after a change of its Service.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use super::gateways::{Logged, clients, requests};
use crate::check::{Evidence, ObjectRef};
use crate::checks::common::gateway_logs;
use crate::facts::access_log::Request;
use crate::facts::{Fact, Facts, Gap, Select, Unknown, both, kinds};
use crate::objects::kube::{Meta, Pod, ReplicaSet, Service};
use crate::objects::object_bucket::{BucketClaim, BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;
use crate::reads::{self, Reads};
use crate::time;

pub(super) struct Bucket<'s> {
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
}

pub(super) struct Silent<'s> {
    pub pod: &'s Pod,
    pub bucket: &'s Bucket<'s>,
    started: Option<Timestamp>,
    last_request: Option<Timestamp>,
    /// Otherwise nothing distinguishes it from an idle client.
    pub is_cut_off: bool,
}

impl Silent<'_> {
    pub fn evidence(&self) -> impl Iterator<Item = Evidence> + use<> {
        let pod = ObjectRef::pod(self.pod);
        let of_pod = |field, at: Timestamp| Evidence::field(&pod, field, format!("{at:.0}"));
        let updated = self.bucket.object().zip(self.bucket.updated()).map(|(it, at)| {
            let value = format!("{}, updated at {at}", it.spec.endpoint.bucket_port);
            Evidence::field(&ObjectRef::of::<ObjectBucket>(&it.metadata), "spec.endpoint.bucketPort", value)
        });
        let last_request = self.last_request.map(|at| of_pod("last S3 request", at));
        [last_request, updated, self.started.map(|at| of_pod("startedAt", at))].into_iter().flatten()
    }
}

/// The operator rewrites Services and ObjectBuckets at each start, but this time moves only if something differs.
pub(super) fn written(meta: &Meta) -> Option<Timestamp> {
    meta.written_by(&["f:spec"])?.time
}

pub(super) fn is_host(endpoint: &BucketEndpoint, service: &Service) -> bool {
    endpoint.bucket_host.split('.').take(3).eq([&service.metadata.name, &service.metadata.namespace, "svc"])
}

pub(super) fn find<'s>(
    facts: &Facts<'s>,
    store: &ObjectStore,
    service: &Service,
    buckets: &'s [Bucket<'s>],
) -> Result<Vec<Silent<'s>>, Gap> {
    let Some(at) = written(&service.metadata).filter(|at| Some(*at) > service.metadata.creation_timestamp) else {
        return Ok(Vec::new());
    };
    let is_unaffected = |bucket: &Bucket<'_>| {
        bucket.object().map(|it| &it.spec.endpoint).is_some_and(|it| {
            is_host(it, service) && bucket.updated().is_none() && it.bucket_port == store.spec.gateway.port
        })
    };
    let older: Vec<_> =
        buckets.iter().filter(|it| it.obc.metadata.creation_timestamp < Some(at) && !is_unaffected(it)).collect();
    if older.is_empty() {
        return Ok(Vec::new());
    }
    let edits = ["f:port", "f:securePort"].map(|port| store.metadata.written_by(&["f:spec", "f:gateway", port])?.time);
    let follows_port_edit = edits.into_iter().flatten().any(|edit| at.duration_since(edit).abs() < time::POD_START);
    let port_edited = edits.into_iter().flatten().max();
    let change = ServiceChange {
        store,
        service,
        at,
        port_edited,
        follows_port_edit,
        requests: client_requests(facts, service)?,
    };
    let is_suspect = follows_port_edit || change.requests.iter().any(|it| change.has_stopped(facts, it.at));
    let (mut reads, mut silent) = (Reads::default(), Vec::new());
    for bucket in older.into_iter().filter(|it| is_suspect || it.updated().is_some()) {
        let pods = reads.take(clients(facts, bucket.obc)).unwrap_or_default();
        for pod in pods.iter().filter(|it| it.metadata.deletion_timestamp.is_none()) {
            silent.extend(reads.take(change.judge(facts, bucket, pod, &pods)).flatten());
        }
    }
    let failed = reads.failed.pop().filter(|_| !silent.iter().any(|it| it.is_cut_off));
    let silent = reads.finish(silent)?;
    failed.map_or(Ok(silent), |it| Err(Gap::Unknown(it)))
}

/// The Service does not record what was changed: it may have been an annotation.
struct ServiceChange<'a> {
    store: &'a ObjectStore,
    service: &'a Service,
    at: Timestamp,
    /// The last write of a port's field manager.
    port_edited: Option<Timestamp>,
    follows_port_edit: bool,
    requests: Vec<Logged<'a>>,
}

impl ServiceChange<'_> {
    fn has_stopped(&self, facts: &Facts<'_>, last: Option<Timestamp>) -> bool {
        last.is_some_and(|it| it.duration_since(self.at).abs() <= time::FIRST_RETRIES)
            && time::older(facts, last, time::FIRST_RETRIES * 2)
    }

    /// A new `securePort` moves the OBCs too, but `port` stays open. Earlier pod templates record only the former.
    fn has_closed_port(&self, facts: &Facts<'_>, bucket: &ObjectBucket) -> Result<bool, Gap> {
        let (ports, store) = (&self.service.spec.ports, &self.store.metadata);
        if ports.len() == 1 && self.port_edited > bucket.metadata.creation_timestamp {
            return Ok(true);
        }
        let sets = facts.list::<ReplicaSet>(Some(&store.namespace), Select::label(format!("rgw={}", store.name)))?;
        let args =
            sets.iter().flat_map(|it| items(&it.spec.template["spec"]["containers"])).flat_map(|it| items(&it["args"]));
        let mut secure_ports =
            args.filter_map(|it| it.as_str()?.split_once("ssl_port=")?.1.split(' ').next()?.parse().ok());
        Ok(secure_ports.any(|port: u16| ports.iter().all(|it| it.port != port)))
    }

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
        let (obc, updated) = (&bucket.obc.metadata, bucket.updated());
        let direct = self.last_request(|it| it.address == pod.status.pod_ip);
        // Through a proxy, or from the pod that this one replaced.
        let last_request = direct.or_else(|| {
            self.last_request(|it| {
                it.user.ends_with(&obc.uid) && peers.iter().all(|pod| pod.status.pod_ip != it.address)
            })
        });
        let has_stopped = self.has_stopped(facts, last_request);
        let was_served = last_request > Some(self.at) && !has_stopped;
        // An open connection outlives its port.
        let is_served = was_served && last_request > updated && time::is_within(facts, last_request, time::RECOVERY);
        if is_served && direct.is_some() {
            return Ok(None);
        }
        let started = env_read_before(facts, pod, &obc.name, updated)?;
        let is_cut_off = match &bucket.object {
            _ if has_stopped => true,
            // The port of an advertised host need not be the Service's.
            Ok(Some(object)) if !is_host(&object.spec.endpoint, self.service) => return Ok(None),
            Ok(Some(object)) if started.is_some() => {
                // An edit of the OBC, as of a quota, also updates its ObjectBucket.
                let has_old_port = written(obc) < started || (self.follows_port_edit && started < Some(self.at));
                !is_served && has_old_port && self.has_closed_port(facts, object)?
            }
            _ if was_served || !self.follows_port_edit => return Ok(None),
            Err(unknown) => return Err(Gap::Unknown(unknown.clone())),
            Ok(_) if time::is_within(facts, updated.max(Some(self.at)), time::OLDEST_CHANGE) => false,
            Ok(_) => return Ok(None),
        };
        Ok(Some(Silent { pod, bucket, last_request, started, is_cut_off }))
    }
}

/// The start of a container that took its variables from the ConfigMap before that was `updated`.
fn env_read_before(
    facts: &Facts<'_>,
    pod: &Pod,
    config_map: &str,
    updated: Option<Timestamp>,
) -> Result<Option<Timestamp>, Gap> {
    let starts = pod.statuses().filter_map(|it| Some((it.name.as_str(), it.state.running.as_ref()?.started_at?)));
    let older: BTreeMap<_, _> = starts.filter(|(_, at)| Some(*at) < updated).collect();
    if older.is_empty() {
        return Ok(None);
    }
    let Some(whole) = facts.whole(kinds::POD, &pod.metadata.namespace, &pod.metadata.name)? else { return Ok(None) };
    let readers = items(&whole["spec"]["containers"]).chain(items(&whole["spec"]["initContainers"])).filter(|it| {
        let keys =
            items(&it["env"]).map(|it| &it["valueFrom"]["configMapKeyRef"]).filter(|it| it["key"] == "BUCKET_PORT");
        items(&it["envFrom"]).map(|it| &it["configMapRef"]).chain(keys).any(|it| it["name"] == config_map)
    });
    Ok(readers.filter_map(|it| older.get(it["name"].as_str()?).copied()).min())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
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
