//! OBCs and clients that have not followed a gateway to its new port. The Service follows at once, an OBC when the operator
//! restarts, and a client when it restarts after that.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::gateways::{clients, store_of};
use super::silent_clients::{self, Bucket, Silent, client_requests, is_host, written};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::common::findings::{list, name_some};
use crate::checks::common::operator::restart;
use crate::facts::{Facts, Gap, Select, Why, both, optional};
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
    let stale: Vec<_> = buckets
        .iter()
        .filter_map(|it| Some((it.obc, it.object().filter(|it| is_closed(&it.spec.endpoint, store, service))?)))
        .collect();
    let gateway = Gateway { store, service, changed: written(&service.metadata), buckets: &buckets };
    let finding = match gateway.of_obcs(facts, &stale)? {
        None => gateway.of_clients(facts, silent_clients::find(facts, store, service, &buckets)?)?,
        found => found,
    };
    let ports = Evidence::field(&ObjectRef::of::<Service>(&service.metadata), "spec.ports", gateway.ports());
    // One id for both stages, so that `fix` does not take the first step for the cure.
    Ok(finding.map(|it| it.detail("closed-port").evidence([ports.at(gateway.changed)]).lacks(Some(&[]))))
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

/// If only the Service lacks the port, the Service is wrong.
fn is_closed(endpoint: &BucketEndpoint, store: &ObjectStore, service: &Service) -> bool {
    let (spec, port) = (&store.spec.gateway, endpoint.bucket_port);
    is_host(endpoint, service)
        && ![0, spec.port, spec.secure_port].contains(&port)
        && service.spec.ports.iter().all(|it| it.port != port)
}

struct Gateway<'a> {
    store: &'a ObjectStore,
    service: &'a Service,
    changed: Option<Timestamp>,
    buckets: &'a [Bucket<'a>],
}

impl Gateway<'_> {
    fn ports(&self) -> String {
        list(self.service.spec.ports.iter().map(|it| it.port))
    }

    fn of_obcs(&self, facts: &Facts<'_>, stale: &[(&BucketClaim, &ObjectBucket)]) -> Result<Option<Finding>, Gap> {
        let Some((_, first)) = stale.first() else { return Ok(None) };
        let obcs: Vec<_> = stale.iter().map(|(it, _)| ObjectRef::of::<BucketClaim>(&it.metadata)).collect();
        let closed: BTreeSet<_> = stale.iter().map(|(_, it)| it.spec.endpoint.bucket_port).collect();
        let summary = say!(
            "the S3 gateway has closed port {}, which is still in the endpoint of {}",
            list(closed),
            name_some(&obcs, 0)
        );
        let pods = facts.each(stale, |facts, (obc, _)| clients(facts, obc))?.seen;
        let remedy = self.update_obcs(facts, pods.into_iter().flat_map(|(_, pods)| pods))?;
        let evidence = Evidence::field(
            &ObjectRef::of::<ObjectBucket>(&first.metadata),
            "spec.endpoint.bucketPort",
            first.spec.endpoint.bucket_port,
        );
        let finding = Finding::warning(ObjectRef::of::<ObjectStore>(&self.store.metadata), summary, remedy);
        Ok(Some(finding.also(obcs).since(self.changed).evidence([evidence])))
    }

    fn of_clients(&self, facts: &Facts<'_>, mut silent: Vec<Silent<'_>>) -> Result<Option<Finding>, Gap> {
        let is_fault = silent.iter().any(|it| it.is_cut_off);
        silent.retain(|it| it.is_cut_off == is_fault);
        let Some(first) = silent.first() else { return Ok(None) };
        let names = Vec::from_iter(BTreeSet::from_iter(silent.iter().map(|it| ObjectRef::pod(it.pod))));
        let obcs: BTreeSet<_> = silent.iter().map(|it| ObjectRef::of::<BucketClaim>(&it.bucket.obc.metadata)).collect();
        let summary = say!(
            "the S3 gateway's Service was changed (now port {}), and its log has no recent request of {}",
            self.ports(),
            name_some(&names, 0)
        );
        let (pods, meta) = (silent.iter().map(|it| it.pod), &first.pod.metadata);
        let remedy = match first.bucket.object() {
            None => self.update_obcs(facts, pods)?,
            Some(_) => Remedy::proved(say!("check the clients' logs. A pod reads BUCKET_PORT only when it starts, so restart those that cannot connect, or update their own configuration"))
                .step(Command::reads(format!("kubectl -n {} logs {} --all-containers --tail 20", meta.namespace, meta.name)))
                .steps(restarts(pods, "if it cannot connect")),
        };
        let severity = if is_fault { Severity::Warning } else { Severity::Info };
        let finding = Finding::new(severity, ObjectRef::of::<ObjectStore>(&self.store.metadata), summary, remedy);
        Ok(Some(finding.also(obcs).since(self.changed).evidence(first.evidence())))
    }

    fn update_obcs<'s>(&self, facts: &Facts<'s>, pods: impl Iterator<Item = &'s Pod>) -> Result<Remedy, Gap> {
        // A rollback would cut off the clients that have moved, so it must not be the first choice.
        let is_later = |at: Option<Timestamp>| {
            at.zip(self.changed).is_some_and(|(at, changed)| at.duration_since(changed) > time::FIRST_RETRIES)
        };
        let requests = optional(client_requests(facts, self.service))?;
        let is_adopted = requests
            .is_none_or(|all| all.iter().any(|it| is_later(it.at) && it.request.user != "anonymous"))
            || self.buckets.iter().any(|it| it.object().is_some_and(|it| written(&it.metadata) > self.changed));
        let restart = restart(&facts.cluster()?.operator_ns);
        Ok(Remedy::proved(say!("restart the operator, which updates BUCKET_PORT in the ConfigMaps of OBCs. Then restart the clients, and update those that have the port in their own configuration"))
            .step(if is_adopted { restart } else { restart.when("to keep the new port") })
            .steps(restarts(pods, "when its ConfigMap has the new port")))
    }
}

fn restarts<'s>(pods: impl Iterator<Item = &'s Pod>, condition: &'static str) -> impl Iterator<Item = Command> {
    let commands = pods.filter_map(|pod| {
        let (kind, name) =
            pod.workload().filter(|(kind, _)| ["Deployment", "StatefulSet", "DaemonSet"].contains(kind))?;
        Some(format!("kubectl -n {} rollout restart {} {name}", pod.metadata.namespace, kind.to_lowercase()))
    });
    BTreeSet::from_iter(commands).into_iter().map(move |it| Command::disrupts(it).when(condition))
}
