mod dns_name;
mod endpoint_history;
mod old_endpoint;
mod operator_dns;
mod operator_path;
mod silent_clients;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Basis;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::ready_gateway;
use crate::cluster::rook::daemons::daemon_of_pod;
use crate::cluster::rook::operator::restart;
use crate::facts::{Facts, Gap, Select, both};
use crate::findings::inspections;
use crate::hop::gateway;
use crate::objects::kube::{Pod, Service};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::ObjectStore;
use crate::operation::Resource;
use crate::say;
use crate::state::State;

check! {
    /// # What it finds
    /// An object store's URL is unreachable, although its gateway is Ready.
    ///
    /// # What it looks at
    /// One anonymous HEAD request from the operator's pod to each URL in `status.info` of a CephObjectStore whose gateway is Ready. If
    /// it fails: the Service, `spec.hosting.advertiseEndpoint`, and the same request from a Ceph pod on the operator's node.
    /// After a 404, `rgw_dns_name`. The endpoint in each ObjectBucket. After a change of the endpoint, whether
    /// the pods of older OBCs have restarted or sent a request since.
    ///
    /// # Why it matters
    /// Rook gives these URLs to every client. The gateway's probe bypasses DNS and the Service, so it stays Ready.
    ///
    /// # Confirm by hand
    /// `curl -kI <url>` from an application's pod.
    ///
    /// # Fix
    /// Restore the Service or the DNS name, or advertise another endpoint.
    ///
    /// # References
    /// Rook: Storage-Configuration/Object-Storage-RGW/object-storage, "Object Store Endpoint".
    "CEPH023" "endpoint-unreachable" Ceph,
    needs: [Discovery, RgwPods, OperatorPods, Objects],
    breaks: Service,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let stores = facts.list::<ObjectStore>(Some(&facts.cluster()?.ns), Select::all())?;
    let read = facts.each(stores.iter().take(SAMPLE), |facts, store| of_store(facts, store))?;
    let is_complete = !stores.is_empty() && read.seen.len() == stores.len().min(SAMPLE);
    let findings = read.seen.into_iter().filter_map(|(_, finding)| finding).collect();
    let is_partial = stores.len() > 1 || stores.first().is_some_and(|it| of_urls(facts, it).is_ok());
    let skipped = if is_partial { inspections::Incomplete::Endpoints.reason() } else { "no S3 endpoint was tried" };
    Ok(inspections::result(findings, read.blind, is_complete, skipped))
}

/// The finding for the first of its endpoints that fails, or for the OBCs and clients on an earlier one.
pub fn of_store(facts: &Facts<'_>, store: &ObjectStore) -> Result<Option<Finding>, Gap> {
    judge(facts, store, None)
}

/// The same for one of its OBCs.
pub fn of_obc(facts: &Facts<'_>, store: &ObjectStore, obc: &BucketClaim) -> Result<Option<Finding>, Gap> {
    judge(facts, store, Some(obc))
}

fn judge(facts: &Facts<'_>, store: &ObjectStore, only: Option<&BucketClaim>) -> Result<Option<Finding>, Gap> {
    ready_gateway(facts, &store.metadata.name)?;
    old_endpoint::first_fault(of_urls(facts, store), old_endpoint::finding(&facts.fresh(), store, only))
}

fn of_urls(facts: &Facts<'_>, store: &ObjectStore) -> Result<Option<Finding>, Gap> {
    let (gateway, _) = both(ready_gateway(facts, &store.metadata.name), facts.operator_pods())?;
    let urls = gateway::urls(store);
    if urls.is_empty() {
        return Err(gateway::not_tried());
    }
    for url in urls {
        let result = gateway::send(facts, url)?;
        if let Some(error) = gateway::error(result) {
            return finding(facts, store, facts.pod(&gateway.ns, &gateway.name)?, url, &error, result.curl_exit)
                .map(Some);
        }
        if result.status == 404
            && let Some(finding) = dns_name::finding(&facts.fresh(), store, url)?
        {
            return Ok(Some(finding));
        }
    }
    Ok(None)
}

fn finding(
    facts: &Facts<'_>,
    store: &ObjectStore,
    gateway: &Pod,
    url: &str,
    error: &Text,
    curl_exit: u8,
) -> Result<Finding, Gap> {
    let (object, ns) = (ObjectRef::of::<ObjectStore>(&store.metadata), &store.metadata.namespace);
    let name = format!("rook-ceph-rgw-{}", store.metadata.name);
    let service = facts.list::<Service>(Some(ns), Select::all())?.iter().find(|it| it.metadata.name == name);
    let restore = Remedy::proved(say!("restart the operator, which restores the Service"))
        .step(restart(&facts.cluster()?.operator_ns));
    let unmatched = service
        .and_then(|it| it.spec.selector.iter().find(|(key, value)| gateway.metadata.labels.get(*key) != Some(value)));
    let (cause, remedy) = match (service, unmatched) {
        (None, _) => (say!("{} {} does not exist", "Service", name), restore),
        (_, Some((key, value))) => {
            (say!("Service {} selects {}={}, which the gateway's pod lacks", name, key, value), restore)
        }
        _ if !url.contains(&format!("://{name}.{ns}.svc")) => (
            error.clone(),
            Remedy::proved(say!("make spec.hosting.advertiseEndpoint lead to the gateway, or remove it"))
                .step(Mutation::OpenEditor(Object::of(Resource::CephObjectStore, ns, &object.name)).into()),
        ),
        _ => {
            (error.clone(), Remedy::open(say!("check the ports of Service {}, cluster DNS and NetworkPolicies", name)))
        }
    };
    let summary = Summary::quoting(say!("the S3 endpoint {} fails, although its gateway is Ready", url), &cause);
    let evidence =
        Evidence::field(&object, "status.info", format!("HEAD {url} from the operator's pod: {}", error.english()));
    if remedy.basis == Basis::Unknown
        && curl_exit == gateway::UNRESOLVED
        && let Some(finding) = operator_dns::finding(&facts.fresh(), &object, &evidence)?
    {
        return Ok(finding);
    }
    if remedy.basis == Basis::Unknown
        && curl_exit != 0
        && let Some(finding) = operator_path::finding(&facts.fresh(), &object, (url, error, curl_exit), &evidence)?
    {
        return Ok(finding);
    }
    let lacks = (remedy.basis == Basis::Unknown).then_some(&[State::Dns, State::Paths, State::Quorum, State::Data][..]);
    let nodes = facts
        .operator_pods()?
        .iter()
        .map(|row| &row.node)
        .chain([&gateway.spec.node_name])
        .filter(|_| remedy.basis == Basis::Unknown);
    let finding =
        Finding::critical(object, summary, remedy.clone()).lacks(lacks).at(nodes.map(Place::node)).evidence([evidence]);
    // A gateway that has just started explains neither a broken Service nor an advertised name that does not resolve.
    let is_elsewhere = service.is_none()
        || unmatched.is_some()
        || (remedy.basis != Basis::Unknown && curl_exit == gateway::UNRESOLVED);
    Ok(finding.at(daemon_of_pod(&gateway.metadata.name).filter(|_| !is_elsewhere)))
}
