//! A gateway that does not answer on the expected port: another pod holds it, or the gateway listens on another.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{Container, Pod};
use crate::objects::rook::{Gateway, ObjectStore};
use crate::operation::Resource;
use crate::say;
use crate::shell::Command;

/// Another pod that holds this pod's port on its node, through the host network or that hostPort.
fn taker<'s>(facts: &Facts<'s>, pod: &Pod, port: u16) -> Result<Option<&'s Pod>, Gap> {
    let here: &[Pod] =
        facts.list(None, Select::field(format!("spec.nodeName={}", pod.spec.node_name))).settled()?.unwrap_or_default();
    let has_port = |other: &Pod, container: &Container| {
        let ports = container.ports.iter();
        ports
            .filter(|it| it.protocol.is_empty() || it.protocol == "TCP")
            .any(|it| it.host_port == port || (other.spec.host_network && it.container_port == port))
    };
    Ok(here.iter().find(|other| {
        other.metadata.name != pod.metadata.name && other.spec.containers.iter().any(|it| has_port(other, it))
    }))
}

/// The port that the kubelet probes but the gateway does not listen on, and one that it does.
fn missed(pod: &Pod) -> Option<(u64, u64)> {
    let container = pod.container("rgw")?;
    let listens: Vec<u64> = container
        .flag("--rgw-frontends")?
        .split_whitespace()
        .filter_map(|word| word.split_once("port=")?.1.rsplit(':').next()?.parse().ok())
        .collect();
    let probes = [&container.readiness_probe, &container.liveness_probe].into_iter().flatten();
    let mut asked =
        probes.filter_map(|probe| ["httpGet", "tcpSocket"].iter().find_map(|way| probe[*way]["port"].as_u64()));
    let asked = asked.find(|port| !listens.contains(port))?;
    Some((asked, *listens.first()?))
}

/// Names the wrong port, or the other pod, if that is why the gateway is not ready.
pub(crate) fn explain(facts: &Facts<'_>, store: &ObjectStore, pod: &Pod, finding: Finding) -> Result<Finding, Gap> {
    let Gateway { port, secure_port, .. } = store.spec.gateway;
    let set = |field: &str, port: u64| {
        let object = Object::of(Resource::CephObjectStore, &store.metadata.namespace, &store.metadata.name);
        Command::from(Mutation::patch(object, json!({"spec": {"gateway": {field: port}}})))
    };
    if let Some((asked, listens)) = missed(pod) {
        let summary = say!(
            "{}: probes and Service use port {}, but the gateway listens on port {}",
            finding.summary,
            asked,
            listens
        );
        let remedy = Remedy::proved(say!(
            "set spec.gateway.port in the CephObjectStore to the port the gateway listens on: it then becomes Ready. Clients that specify the port need the new one. A newer Rook patch version may fix the mismatch"
        ))
        .step(set("port", listens));
        let told =
            Evidence::field(&ObjectRef::pod(pod), "probes and --rgw-frontends", format!("{asked}, port={listens}"));
        return Ok(finding.explained(summary, remedy).evidence([told]));
    }
    if !pod.spec.host_network {
        return Ok(finding);
    }
    let mut found = None;
    for (field, port, usual) in
        [("port", port, 8080), ("securePort", secure_port, 8443)].into_iter().filter(|it| it.1 != 0)
    {
        let free = if port == usual { usual + 1 } else { usual };
        found = found.or(taker(facts, pod, port)?.map(|other| (field, port, free, ObjectRef::pod(other))));
    }
    let Some((field, port, free, other)) = found else { return Ok(finding) };
    let summary = say!(
        "{}: the gateway is on the host network, where {} already uses port {}, so something else responds instead",
        finding.summary,
        other,
        port
    );
    let remedy = Remedy::proved(say!(
        "give the gateway another port (spec.gateway.{} in the CephObjectStore) that is free on its nodes, or move it off the host network; clients that specify the port must be updated",
        field
    ))
    .step(set(field, free.into()));
    let taken = Evidence::field(&other, "spec.containers[].ports", format!("port {port} on {}", pod.spec.node_name));
    Ok(finding.explained(summary, remedy).evidence([taken]))
}
