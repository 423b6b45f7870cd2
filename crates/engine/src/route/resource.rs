//! The reconcile of one of Rook's resources, or of an OBC.

use super::{Connections, Outcome, Route};
use crate::cluster::ceph::gateways::{ready_gateway, store_of};
use crate::cluster::rook::operator::{OPERATOR, operator, watches};
use crate::facts::{Facts, Gap, Kind, Select, kinds, optional};
use crate::hop::gateway;
use crate::hop::requester::{self, Requester, Role};
use crate::objects::rook::ObjectStore;
use crate::references;
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, kind: Kind, ns: &str, name: &str, are: Connections<'_>) -> Result<Route, Gap> {
    let (cluster, from) = (facts.cluster()?, Vec::from_iter(requester::operator(facts)?));
    let mut route = Route::new(say!("operator"))
        .then(say!("pod runs"), || match from.is_empty() {
            true => Outcome::unfinished(facts, &Subject::object(kinds::DEPLOYMENT, &cluster.operator_ns, OPERATOR)),
            false => Ok(Outcome::Passed),
        })?
        .then(say!("watches {}", cluster.ns), || {
            let does = operator(facts)?.map_or(Ok(None), |it| watches(facts, it, &cluster.ns))?;
            Ok(does.map_or(Outcome::Unknown, Outcome::of))
        })?
        .then_connects(facts, &from, Role::Operator.daemons(), are)?;
    // It has no references, and the roles allow only its list.
    if kind == kinds::CEPH_CLUSTER {
        return Ok(route);
    }
    let Some(object) = optional(facts.whole(kind, ns, name))?.flatten() else { return Ok(route) };
    // Not every reference can be looked up, so none is shown as passed.
    if let Some(wrong) = optional(references::all_wrong(facts, kind, object))?.into_iter().flatten().next() {
        route = route.then(say!("{} {}", wrong.field, wrong.name()), || Ok(Outcome::Failed))?;
    }
    let (ns, store) = if kind == kinds::BUCKET_CLAIM {
        let store = facts.object(ns, name).and_then(|obc| obc.map_or(Ok(None), |it| store_of(facts, it)));
        (cluster.ns.as_str(), optional(store)?.flatten())
    } else if kind == kinds::OBJECT_STORE {
        (ns, Some(name))
    } else {
        (references::cluster_of(object).unwrap_or(ns), object["spec"]["store"].as_str())
    };
    match store.filter(|_| !route.has_stopped()) {
        Some(store) => to_gateway(facts, route, from.first(), ns, store),
        None => Ok(route),
    }
}

/// The operator creates buckets and users through the store's endpoint.
fn to_gateway(
    facts: &Facts<'_>,
    route: Route,
    from: Option<&Requester<'_>>,
    ns: &str,
    name: &str,
) -> Result<Route, Gap> {
    let is_here = ns == facts.cluster()?.ns;
    let stores = facts.list::<ObjectStore>(Some(ns), Select::all());
    let store = optional(stores.clone())?.into_iter().flatten().find(|it| it.metadata.name == name);
    let mut route = route.then(say!("{} {}", "CephObjectStore", format!("{ns}/{name}")), || {
        stores.map(|_| Outcome::of(store.is_some()))
    })?;
    let (Some(store), Some(from)) = (store.filter(|_| is_here), from) else { return Ok(route) };
    if store.spec.gateway.external_rgw_endpoints.is_empty() {
        route = route.then(say!("gateway runs"), || match ready_gateway(facts, name) {
            Err(Gap::NotOffered(_)) => Outcome::unfinished(facts, &Subject::object(kinds::OBJECT_STORE, ns, name)),
            gateway => gateway.map(|_| Outcome::Passed),
        })?;
    }
    let url = gateway::urls(store).pop().unwrap_or_default();
    let result = if route.has_stopped() { Err(gateway::not_tried()) } else { gateway::send(facts, url) };
    let is_unresolved = result.as_ref().is_ok_and(|it| it.curl_exit == gateway::UNRESOLVED);
    let name = if is_unresolved { say!("its name resolves") } else { say!("it answers") };
    route.then_by(name, gateway::repeat(from.pod, url), || Ok(Outcome::of(gateway::error(result?).is_none())))
}
