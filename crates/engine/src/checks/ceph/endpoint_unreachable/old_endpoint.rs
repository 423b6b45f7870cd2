//! OBCs and clients that have not followed a gateway to its new port or host. The Service follows at once, an OBC when the
//! operator restarts, and a client when it restarts after that.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::endpoint_history::{History, written};
use super::silent_clients::{self, Bucket, client_requests};
use crate::action::{Mutation, Object};
use crate::check::Summary;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::gateways::{clients, store_of};
use crate::cluster::names::{list, name_some};
use crate::cluster::rook::operator::restart;
use crate::cluster::unread::is_unavailable;
use crate::facts::{Facts, Gap, Select, Why, both, optional};
use crate::hop::gateway;
use crate::hop::gateway::Failure;
use crate::objects::kube::{Pod, Service};
use crate::objects::object_bucket::{BucketClaim, BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;
use crate::shell::Command;
use crate::subject::metadata::is_optional;
use crate::{say, time};

/// For all OBCs of the store, or `only` for one.
pub(crate) fn finding(
    facts: &Facts<'_>,
    store: &ObjectStore,
    only: Option<&BucketClaim>,
) -> Result<Option<Finding>, Gap> {
    let name = format!("rook-ceph-rgw-{}", store.metadata.name);
    let (buckets, services) =
        both(buckets(facts, store, only), facts.list::<Service>(Some(&store.metadata.namespace), Select::all()))?;
    let Some(service) = services.iter().find(|it| it.metadata.name == name) else { return Ok(None) };
    let gateway = Gateway { history: History::new(store, service), buckets: &buckets };
    let finding = match gateway.of_closed_ports(facts)? {
        None => first_fault(gateway.of_other_endpoints(facts), gateway.of_clients(&facts.fresh()))?,
        found => found,
    };
    // One id for all stages, so that `fix` does not take the first step for the cure.
    Ok(finding.map(|it| it.detail("closed-port").lacks(Some(&[]))))
}

/// A fault of either counts even if the other is unknown. A note of the second does not.
pub(crate) fn first_fault(
    first: Result<Option<Finding>, Gap>,
    second: Result<Option<Finding>, Gap>,
) -> Result<Option<Finding>, Gap> {
    match both(optional(first.clone()), optional(second.clone()))? {
        (Some(Some(finding)), _) => Ok(Some(finding)),
        (_, Some(Some(finding))) if finding.severity > Severity::Info => Ok(Some(finding)),
        _ if matches!(&first, Err(Gap::Unknown(it)) if !is_unavailable(&it.why)) => first,
        _ => second.and_then(|note| first.map(|_| note)),
    }
}

fn buckets<'s>(facts: &Facts<'s>, store: &ObjectStore, only: Option<&'s BucketClaim>) -> Result<Vec<Bucket<'s>>, Gap> {
    let obcs =
        match only.map_or_else(|| facts.list::<BucketClaim>(None, Select::all()), |it| Ok(std::slice::from_ref(it))) {
            Ok([]) | Err(Gap::NotInstalled(_)) => return Ok(Vec::new()),
            read => read?,
        };
    let objects = match facts.list::<ObjectBucket>(None, Select::all()) {
        Err(Gap::Unknown(it)) if is_optional(&it) || it.why == Why::NotCaptured => Ok(Err(it)),
        Err(Gap::NotInstalled(_)) => Ok(Ok(&[][..])),
        read => read.map(Ok),
    };
    let (objects, _) = both(objects, facts.storage_classes())?;
    let objects = objects.map(|all| BTreeMap::from_iter(all.iter().map(|it| (&it.metadata.name, it))));
    let object = |name| objects.as_ref().map(|all| all.get(name).copied()).map_err(Clone::clone);
    let bound = obcs.iter().filter(|it| it.status.phase == "Bound" && it.metadata.deletion_timestamp.is_none());
    let own = bound.filter(|it| store_of(facts, it).is_ok_and(|it| it == Some(&store.metadata.name)));
    Ok(own.map(|obc| Bucket { obc, object: object(&obc.spec.object_bucket_name) }).collect())
}

struct Gateway<'a> {
    history: History<'a>,
    buckets: &'a [Bucket<'a>],
}

impl Gateway<'_> {
    fn store(&self) -> ObjectRef {
        ObjectRef::of::<ObjectStore>(&self.history.store.metadata)
    }

    fn with_endpoint(&self, is_match: impl Fn(&BucketEndpoint) -> bool) -> Vec<(&BucketClaim, &ObjectBucket)> {
        self.buckets
            .iter()
            .filter_map(|it| Some((it.obc, it.object().filter(|it| is_match(&it.spec.endpoint))?)))
            .collect()
    }

    fn of_closed_ports(&self, facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
        let (history, spec) = (self.history, &self.history.store.spec.gateway);
        // If only the Service lacks the port, the Service is wrong.
        let is_closed = |port| ![0, spec.port, spec.secure_port].contains(&port) && !history.is_open(port);
        let stale = self.with_endpoint(|it| history.is_service(it) && is_closed(it.bucket_port));
        let Some((_, first)) = stale.first() else { return Ok(None) };
        let obcs: Vec<_> = stale.iter().map(|(it, _)| ObjectRef::of::<BucketClaim>(&it.metadata)).collect();
        let closed: BTreeSet<_> = stale.iter().map(|(_, it)| it.spec.endpoint.bucket_port).collect();
        let summary = say!(
            "the S3 gateway has closed port {}, which is still in the endpoint of {}",
            list(closed),
            name_some(&obcs, 0)
        );
        let remedy = self.update_obcs(facts, pods(facts, &stale)?.into_iter())?;
        let evidence = Evidence::field(
            &ObjectRef::of::<ObjectBucket>(&first.metadata),
            "spec.endpoint.bucketPort",
            first.spec.endpoint.bucket_port,
        );
        let finding = Finding::warning(self.store(), summary, remedy).also(obcs);
        Ok(Some(finding.since(written(&history.service.metadata)).evidence([evidence, history.ports_evidence()])))
    }

    /// Tries the endpoints that the store does not advertise.
    fn of_other_endpoints(&self, facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
        let others = self.with_endpoint(|it| it.bucket_port != 0 && !self.history.is_current(it));
        let endpoints = others.iter().map(|(_, it)| (&it.spec.endpoint.bucket_host, it.spec.endpoint.bucket_port));
        let endpoints = BTreeSet::from_iter(endpoints);
        let mut tried = facts.each(&endpoints, |facts, (host, port)| gateway::failure(facts, host, *port))?;
        let mut failures: Vec<_> = tried.seen.iter().filter_map(|(_, failure)| failure.as_ref()).collect();
        failures.sort_by_key(|it| it.is_timeout);
        for failure in &failures {
            if let Some(finding) = self.of_failure(&facts.fresh(), failure)? {
                return Ok(Some(finding));
            }
        }
        if failures.is_empty() && tried.seen.len() == endpoints.len() {
            return Ok(None);
        }
        Err(tried.blind.pop().map_or_else(gateway::not_tried, Gap::Unknown))
    }

    fn of_failure(&self, facts: &Facts<'_>, failure: &Failure) -> Result<Option<Finding>, Gap> {
        let stale = self.with_endpoint(|it| it.to_string() == failure.address);
        let Some((obc, bucket)) = stale.first() else { return Ok(None) };
        let requests = optional(client_requests(facts, self.history.service))?.unwrap_or_default();
        let served =
            requests.iter().filter(|it| it.request.status < 400 && time::is_within(facts, it.at, time::FIRST_RETRIES));
        // A firewall may drop only the operator's packets. A request from any other address may have used the new endpoint.
        let pods = pods(facts, &stale)?;
        // The operator's request did not take their route.
        if !failure.is_not_found && !pods.is_empty() && pods.iter().all(|it| has_proxy(it)) {
            return Ok(None);
        }
        let is_served = |pod: &&Pod| served.clone().any(|it| it.request.address == pod.status.pod_ip);
        if failure.is_timeout
            && !pods.is_empty()
            && pods.iter().all(is_served)
            && stale.iter().all(|(obc, _)| served.clone().any(|it| it.request.user.ends_with(&obc.metadata.uid)))
        {
            return Ok(None);
        }
        let obcs: Vec<_> = stale.iter().map(|(it, _)| ObjectRef::of::<BucketClaim>(&it.metadata)).collect();
        let summary = Summary::quoting(
            say!(
                "the S3 endpoint {} of {} is not the store's current one, and fails",
                failure.address,
                name_some(&obcs, 0)
            ),
            &failure.error,
        );
        let class = facts.storage_classes()?.iter().find(|it| it.metadata.name == obc.spec.storage_class_name);
        let remedy = match class.filter(|it| it.parameters.get("endpoint").is_some_and(|it| !it.is_empty())) {
            Some(class) => Remedy::proved(say!("make the endpoint in StorageClass {} lead to the gateway", class.metadata.name)),
            None => Remedy::proved(say!("restart the operator, which updates the ConfigMaps of OBCs, and then the clients. If a client needs the old endpoint, it must lead to the gateway, and its host be in spec.hosting.dnsNames"))
                .step(restart(&facts.cluster()?.operator_ns))
                .steps(restarts(pods.into_iter(), "when its ConfigMap has the new endpoint")),
        };
        let answer = Evidence::field(&ObjectRef::of::<ObjectBucket>(&bucket.metadata), "spec.endpoint", failure.line());
        let current =
            self.history.store.status.info.get("endpoint").map(|it| Evidence::field(&self.store(), "status.info", it));
        Ok(Some(Finding::warning(self.store(), summary, remedy).also(obcs).evidence([answer]).evidence(current)))
    }

    fn of_clients(&self, facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
        let history = match self.buckets.iter().any(Bucket::may_be_updated).then(|| self.history.with_revisions(facts))
        {
            Some(Err(Gap::Unknown(it)))
                if it.why == Why::NotCaptured && self.buckets.iter().all(|it| it.object.is_err()) =>
            {
                self.history
            }
            read => read.unwrap_or(Ok(self.history))?,
        };
        let mut silent = silent_clients::find(&facts.fresh(), history, self.buckets)?;
        let is_fault = silent.iter().any(|it| it.cause.is_some());
        silent.retain(|it| it.cause.is_some() == is_fault);
        let Some(first) = silent.first() else { return Ok(None) };
        let names = Vec::from_iter(BTreeSet::from_iter(silent.iter().map(|it| ObjectRef::pod(it.pod))));
        let obcs: BTreeSet<_> = silent.iter().map(|it| ObjectRef::of::<BucketClaim>(&it.bucket.obc.metadata)).collect();
        let (names, advertised) = (name_some(&names, 0), history.host_changed().max(history.advertised_port_written()));
        let summary = match first.bucket.object().filter(|_| advertised >= history.service_changed()) {
            Some(it) => say!(
                "the S3 endpoint is now {}, and the gateway's log has no recent successful request of {}",
                it.spec.endpoint.to_string(),
                names
            )
            .with_headline(say!(
                "{} may still use the old S3 endpoint, with no recent success at the new one ({})",
                names,
                it.spec.endpoint.to_string()
            )),
            None => say!(
                "the S3 gateway's Service was changed (now port {}), and its log has no recent request of {}",
                history.ports(),
                names
            )
            .with_headline(say!(
                "{} may still use the old S3 port, with no recent request to the new one ({})",
                names,
                history.ports()
            )),
        };
        let (pods, meta) = (silent.iter().map(|it| it.pod), &first.pod.metadata);
        let remedy = match first.bucket.object() {
            None => self.update_obcs(facts, pods)?,
            Some(_) => Remedy::proved(say!("check the clients' logs. A pod reads BUCKET_HOST and BUCKET_PORT only when it starts, so restart those that cannot connect, or update their own configuration"))
                .step(Command::reads(format!("kubectl -n {} logs {} --all-containers --tail 20", meta.namespace, meta.name)))
                .steps(restarts(pods, "if it cannot connect")),
        };
        let severity = if is_fault { Severity::Warning } else { Severity::Info };
        let finding = Finding::new(severity, self.store(), summary, remedy);
        Ok(Some(
            finding.also(obcs).since(history.service_changed().max(history.host_changed())).evidence(first.evidence()),
        ))
    }

    fn update_obcs<'s>(&self, facts: &Facts<'s>, pods: impl Iterator<Item = &'s Pod>) -> Result<Remedy, Gap> {
        let changed = written(&self.history.service.metadata);
        // A rollback would cut off the clients that have moved, so it must not be the first choice.
        let is_later = |at: Option<Timestamp>| {
            at.zip(changed).is_some_and(|(at, changed)| at.duration_since(changed) > time::FIRST_RETRIES)
        };
        let requests = optional(client_requests(facts, self.history.service))?;
        let is_adopted = requests
            .is_none_or(|all| all.iter().any(|it| is_later(it.at) && it.request.user != "anonymous"))
            || self.buckets.iter().any(|it| it.object().is_some_and(|it| written(&it.metadata) > changed));
        let restart = restart(&facts.cluster()?.operator_ns);
        Ok(Remedy::proved(say!("restart the operator, which updates BUCKET_PORT in the ConfigMaps of OBCs. Then restart the clients, and update those that have the port in their own configuration"))
            .step(if is_adopted { restart } else { restart.when("to keep the new port") })
            .steps(restarts(pods, "when its ConfigMap has the new endpoint")))
    }
}

fn pods<'s>(facts: &Facts<'s>, buckets: &[(&BucketClaim, &ObjectBucket)]) -> Result<Vec<&'s Pod>, Gap> {
    Ok(facts
        .each(buckets, |facts, (obc, _)| clients(facts, obc))?
        .seen
        .into_iter()
        .flat_map(|(_, pods)| pods)
        .collect())
}

fn has_proxy(pod: &Pod) -> bool {
    let mut variables = pod.spec.containers.iter().flat_map(|it| &it.env);
    variables.any(|it| ["http_proxy", "https_proxy", "all_proxy"].contains(&it.name.to_lowercase().as_str()))
}

fn restarts<'s>(pods: impl Iterator<Item = &'s Pod>, condition: &'static str) -> impl Iterator<Item = Command> {
    let workloads = pods.filter_map(|pod| {
        let (kind, name) =
            pod.workload().filter(|(kind, _)| ["Deployment", "StatefulSet", "DaemonSet"].contains(kind))?;
        Some((&pod.metadata.namespace, kind, name))
    });
    BTreeSet::from_iter(workloads)
        .into_iter()
        .map(move |(ns, kind, name)| Command::from(Mutation::Restart(Object::new(kind, ns, name))).when(condition))
}
