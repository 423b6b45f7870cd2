//! User-created dashboard Services alongside Rook's: whether their selector matches the mgr that serves it.

use std::collections::BTreeMap;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::objects::kube::{Pod, Service};
use crate::operation::{Edit, Resource};
use crate::say;

const APP: &str = "rook-ceph-mgr";
const METRICS: u16 = 9283;

/// Metrics are served by every mgr.
pub(crate) fn is_for_mgr(service: &Service) -> bool {
    let mut ports = service.spec.ports.iter();
    let is_for_metrics =
        ports.any(|it| it.port == METRICS || it.target_port == METRICS || it.target_port == "http-metrics");
    service.spec.selector.get("app").is_some_and(|app| app == APP) && !is_for_metrics
}

/// `model` is the Service of Rook, whose selector its release keeps right.
pub(crate) fn finding(service: &Service, model: &Service, pods: &[Pod]) -> Option<Finding> {
    let selector = &service.spec.selector;
    let selects = |selector: &BTreeMap<String, String>, pod: &&Pod| {
        selector.iter().all(|(label, value)| pod.metadata.labels.get(label) == Some(value))
    };
    let ready: Vec<&Pod> = pods.iter().filter(|pod| pod.is_ready()).collect();
    let selected: Vec<&&Pod> = ready.iter().filter(|pod| selects(selector, pod)).collect();
    let serving: Vec<&&Pod> = ready.iter().filter(|pod| selects(&model.spec.selector, pod)).collect();
    let (object, name) = (ObjectRef::of::<Service>(&service.metadata), &service.metadata.name);
    let [serving] = serving.as_slice() else { return None };
    let summary = match selected.as_slice() {
        [] => {
            let wrong = selector.iter().find(|(label, value)| serving.metadata.labels.get(*label) != Some(value));
            let (label, value) = wrong?;
            say!(
                "Service {} matches no pod: it selects the label {}, which no mgr pod has in this Rook version",
                name,
                format!("{label}={value}")
            )
        }
        [_] => return None,
        _ => say!(
            "Service {} reaches the dashboard only intermittently: it selects every mgr, and the standby redirects browsers to an address that only pods can reach",
            name
        ),
    };
    let patch = json!([{"op": "replace", "path": "/spec/selector", "value": model.spec.selector}]);
    let remedy = Remedy::proved(say!(
        "Use the selector of Service {}, which matches the active mgr. Since Rook 1.12 this is the label mgr_role=active, which follows a failover; before that, it is the mgr's name in ceph_daemon_id",
        &model.metadata.name
    ))
    .step(Mutation::Edit(Object::of(Resource::Service, &object.namespace, name), Edit::JsonPatch(patch)).into());
    let evidence = Evidence::field(&object, "spec.selector", listed(selector));
    Some(Finding::warning(object, summary, remedy).detail("selector").evidence([evidence]))
}

fn listed(selector: &BTreeMap<String, String>) -> String {
    selector.iter().map(|(label, value)| format!("{label}={value}")).collect::<Vec<_>>().join(",")
}
