//! Object stores that share a port on the host network. Rook keeps apart only the gateways of one store.

use serde_json::Value;

use super::files::{Files, Manifest};
use super::{Answer, Reason};
use crate::diagnosis::Diagnosis;
use crate::say;

const NODES: &str =
    "/spec/gateway/placement/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms";
const AVOIDED: &str = "/spec/gateway/placement/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";

pub(super) fn check(files: &Files, diagnoses: &[Diagnosis], answer: &mut Answer) {
    let is_on_host = |store: &&Manifest| {
        let mut clusters = diagnoses.iter().filter_map(|it| it.object.as_ref());
        let inherited = clusters.any(|it| it.metadata.namespace == store.namespace() && it.spec.network.is_host());
        store.object["spec"]["gateway"]["hostNetwork"].as_bool().unwrap_or(inherited)
            && store.items("/spec/gateway/externalRgwEndpoints").is_empty()
    };
    let stores: Vec<_> = files.of_kind("CephObjectStore").filter(is_on_host).collect();
    for (at, store) in stores.iter().enumerate() {
        // Stores in other namespaces may be for other Kubernetes clusters.
        for other in stores[..at].iter().filter(|it| it.namespace() == store.namespace() && it.name() != store.name()) {
            compare(store, other, answer);
        }
    }
}

fn compare(store: &Manifest, other: &Manifest, answer: &mut Answer) {
    let Some((pointer, port)) = ports(store).find(|(_, port)| ports(other).any(|(_, it)| it == *port)) else { return };
    if avoids(store, other) || avoids(other, store) || have_separate_nodes(store, other) {
        return;
    }
    let summary = say!(
        "the gateways of {} and {} both use port {} on the host network, so one fails if they share a node: change a port",
        other.name(),
        store.name(),
        port
    );
    let [nodes, others] = [store, other].map(|it| it.object.pointer(NODES));
    match nodes == others && [store, other].iter().all(|it| it.items(AVOIDED).is_empty()) {
        true => answer.reasons.push(Reason::at(store, pointer, summary)),
        false => answer.blind.push(say!("{}: {}", store.spot(pointer), summary)),
    }
}

fn ports(store: &Manifest) -> impl Iterator<Item = (&'static str, u64)> {
    let pointers = ["/spec/gateway/port", "/spec/gateway/securePort"].into_iter();
    pointers.filter_map(move |it| Some((it, store.object.pointer(it)?.as_u64().filter(|port| *port > 0)?)))
}

/// The values of an `In` expression.
fn allowed(expression: &Manifest) -> Option<&Vec<Value>> {
    expression.object["values"].as_array().filter(|_| expression.object["operator"] == "In")
}

fn avoids(store: &Manifest, other: &Manifest) -> bool {
    let has_label = |key: &str, value: &Value| match key {
        "app" => value == "rook-ceph-rgw",
        "rgw" | "rook_object_store" => value == other.name(),
        _ => false,
    };
    let matches = |it: &Manifest| allowed(it).into_iter().flatten().any(|value| has_label(it.text_at("/key"), value));
    store.items(AVOIDED).iter().filter_map(|term| term.part("/labelSelector")).any(|selector| {
        selector.object["matchLabels"].as_object().into_iter().flatten().all(|(key, value)| has_label(key, value))
            && selector.items("/matchExpressions").iter().all(matches)
    })
}

/// Whether each pair of terms requires different values of one label.
fn have_separate_nodes(store: &Manifest, other: &Manifest) -> bool {
    let differ = |one: &Manifest, other: &Manifest| {
        one.object["key"] == other.object["key"]
            && allowed(one).zip(allowed(other)).is_some_and(|(one, other)| one.iter().all(|it| !other.contains(it)))
    };
    let exclude = |one: &Manifest, other: &Manifest| {
        let others = other.items("/matchExpressions");
        one.items("/matchExpressions").iter().any(|one| others.iter().any(|other| differ(one, other)))
    };
    let [terms, others] = [store, other].map(|it| it.items(NODES));
    !terms.is_empty() && !others.is_empty() && terms.iter().all(|one| others.iter().all(|other| exclude(one, other)))
}
