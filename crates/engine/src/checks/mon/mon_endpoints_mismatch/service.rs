//! The Service through which a mon on the pod network is reached.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::checks::mon::mon_endpoints_mismatch::same;
use crate::cluster::mon::{ENDPOINTS, PREFIX, by_id, daemon, deployment};
use crate::cluster::rook::operator;
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::objects::address::is_masked;
use crate::objects::ceph::host;
use crate::objects::kube::{Deployment, Service};
use crate::say;
use crate::shell::{Command, quoted};

/// `address` is the mon's in the ConfigMap. `None` if its Service leads to its pod, or it needs none.
pub(crate) fn finding(facts: &Facts<'_>, id: &str, address: &str) -> Result<Option<Finding>, Gap> {
    let (cluster, name) = (facts.cluster()?, format!("{PREFIX}{id}"));
    let ns = cluster.ns.as_str();
    let (services, deployments) = both(facts.list::<Service>(Some(ns), Select::all()), facts.mon_deployments())?;
    let is_exported = facts.ceph_cluster()?.spec.network.multi_cluster_service.enabled;
    let own = by_id(deployments).remove(id).filter(|it| !it.spec.template.spec.host_network && !is_exported);
    let Some(own) = own else { return Ok(None) };
    let object = ObjectRef::new(kinds::SERVICE, ns, &name);
    let whole = service_of(ns, id, host(address));
    let recreate = |step| {
        Remedy::proved(say!(
            "recreate Service {} with the address from the monmap (spec.clusterIP {}, ports 3300 and 6789 as for the other monitors), as long as nothing else has taken it; otherwise let Rook fail over mon.{} while the others hold quorum",
            name,
            host(address),
            id
        ))
        .step(step)
    };
    let (summary, evidence, remedy) = match services.iter().find(|it| it.metadata.name == name) {
        None => (
            say!("mon.{} has address {}, but its Service does not exist", id, address),
            Evidence::field(&object, "metadata", "not found"),
            recreate(Mutation::Create(Object::new("service", ns, &name), whole).into()),
        ),
        Some(service) if is_masked(&service.spec.cluster_ip) => return Ok(None),
        Some(service) if !same(&service.spec.cluster_ip, host(address)) => (
            say!("mon.{} has address {}, but its Service has {}", id, address, service.spec.cluster_ip),
            Evidence::field(&object, "spec.clusterIP", &service.spec.cluster_ip)
                .at(service.metadata.creation_timestamp),
            recreate(
                Command::changes(format!("echo {} | kubectl -n {ns} replace --force -f -", quoted(&whole.to_string())))
                    .when("if the monmap has this address"),
            ),
        ),
        Some(service) => {
            // A bundle may lack the selectors of all Services.
            let has_selectors = services.iter().any(|it| !it.spec.selector.is_empty());
            let unselected = (has_selectors && service.spec.selector.is_empty())
                .then(|| (say!("the Service of mon.{} has no selector", id), "spec.selector", "not set".to_owned()));
            let Some((summary, field, value)) = wrong_field(service, own, id, address).or(unselected) else {
                return Ok(None);
            };
            let remedy = Remedy::proved(say!("restart the operator, which writes the Service {} again", name));
            (summary, Evidence::field(&object, field, value), remedy.step(operator::restart(&cluster.operator_ns)))
        }
    };
    let listed = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
    let finding = Finding::warning(object, summary, remedy).also([deployment(ns, id)]).at([daemon(id)]);
    Ok(Some(finding.evidence([evidence, Evidence::field(&listed, "data.data", format!("{id}={address}"))])))
}

/// The summary, the field and its value.
fn wrong_field(service: &Service, own: &Deployment, id: &str, address: &str) -> Option<(Text, &'static str, String)> {
    let ports = &service.spec.ports;
    let port = address.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
    let mut required = port.into_iter().chain((!ports.is_empty()).then_some(3300));
    if let Some(port) = required.find(|port| ports.iter().all(|it| it.port != *port)) {
        let summary = say!("mon.{} has address {}, but its Service has no port {}", id, address, port);
        return Some((summary, "spec.ports", Vec::from_iter(ports.iter().map(|it| it.port.to_string())).join(", ")));
    }
    let mut targets = ports.iter().filter_map(|it| Some((it.port, it.target_port.as_u64()?)));
    if let Some((port, target)) =
        targets.find(|(port, target)| [3300, 6789].contains(port) && u64::from(*port) != *target)
    {
        let summary = say!("the Service of mon.{} forwards port {} to {}, where it does not listen", id, port, target);
        return Some((summary, "spec.ports", format!("port {port}, targetPort {target}")));
    }
    let labels = &own.spec.template.metadata.labels;
    let (key, value) =
        service.spec.selector.iter().find(|(key, value)| !labels.is_empty() && labels.get(*key) != Some(value))?;
    let label = format!("{key}={value}");
    Some((say!("the Service of mon.{} selects the label {}, which its pod lacks", id, label), "spec.selector", label))
}

/// A Service as Rook creates it.
fn service_of(ns: &str, id: &str, address: &str) -> serde_json::Value {
    let labels = json!({"app": "rook-ceph-mon", "mon": id, "mon_cluster": ns, "rook_cluster": ns});
    let ports = json!([{"name": "tcp-msgr1", "port": 6789}, {"name": "tcp-msgr2", "port": 3300}]);
    json!({
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": format!("{PREFIX}{id}"), "namespace": ns, "labels": labels},
        "spec": {"clusterIP": address, "ports": ports, "selector": labels},
    })
}
