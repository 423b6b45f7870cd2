//! The finding about a mon whose Service does not lead to its pod.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::mon::{ENDPOINTS, PREFIX, daemon, deployment};
use crate::cluster::rook::operator;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::ceph::host;
use crate::route::mon::service::{Fault, fault};
use crate::say;
use crate::shell::{Command, quoted};

/// `address` is the mon's in the ConfigMap. `None` if its Service leads to its pod, or it needs none.
pub(crate) fn finding(facts: &Facts<'_>, id: &str, address: &str) -> Result<Option<Finding>, Gap> {
    let (cluster, name) = (facts.cluster()?, format!("{PREFIX}{id}"));
    let ns = cluster.ns.as_str();
    let Some(fault) = fault(facts, id, address)? else { return Ok(None) };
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
    let (summary, evidence, remedy) = match fault {
        Fault::Missing => (
            say!("mon.{} has address {}, but its Service does not exist", id, address),
            Evidence::field(&object, "metadata", "not found"),
            recreate(Mutation::Create(Object::new("service", ns, &name), whole).into()),
        ),
        Fault::OtherAddress(service) => (
            say!("mon.{} has address {}, but its Service has {}", id, address, service.spec.cluster_ip),
            Evidence::field(&object, "spec.clusterIP", &service.spec.cluster_ip)
                .at(service.metadata.creation_timestamp),
            recreate(
                Command::changes(format!("echo {} | kubectl -n {ns} replace --force -f -", quoted(&whole.to_string())))
                    .when("if the monmap has this address"),
            ),
        ),
        Fault::Field(summary, field, value) => {
            let remedy = Remedy::proved(say!("restart the operator, which writes the Service {} again", name));
            (summary, Evidence::field(&object, field, value), remedy.step(operator::restart(&cluster.operator_ns)))
        }
    };
    let listed = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
    let finding = Finding::warning(object, summary, remedy).also([deployment(ns, id)]).at([daemon(id)]);
    Ok(Some(finding.evidence([evidence, Evidence::field(&listed, "data.data", format!("{id}={address}"))])))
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
