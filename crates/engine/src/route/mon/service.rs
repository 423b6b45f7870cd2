//! Whether the Service of a mon on the pod network leads to its pod.

use std::net::IpAddr;

use crate::check::Text;
use crate::cluster::mon::{PREFIX, by_id};
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::address::is_masked;
use crate::objects::ceph::host;
use crate::objects::kube::{Deployment, Service};
use crate::say;

pub(crate) enum Fault<'s> {
    Missing,
    OtherAddress(&'s Service),
    /// The summary, the field and its value.
    Field(Text, &'static str, String),
}

/// `address` is the mon's in the ConfigMap. `None` if its Service leads to its pod, or it needs none.
pub(crate) fn fault<'s>(facts: &Facts<'s>, id: &str, address: &str) -> Result<Option<Fault<'s>>, Gap> {
    let (ns, name) = (facts.cluster()?.ns.as_str(), format!("{PREFIX}{id}"));
    let (services, deployments) = both(facts.list::<Service>(Some(ns), Select::all()), facts.mon_deployments())?;
    let is_exported = facts.ceph_cluster()?.spec.network.multi_cluster_service.enabled;
    let own = by_id(deployments).remove(id).filter(|it| !it.spec.template.spec.host_network && !is_exported);
    let Some(own) = own else { return Ok(None) };
    Ok(match services.iter().find(|it| it.metadata.name == name) {
        None => Some(Fault::Missing),
        Some(service) if is_masked(&service.spec.cluster_ip) => None,
        Some(service) if !same(&service.spec.cluster_ip, host(address)) => Some(Fault::OtherAddress(service)),
        Some(service) => {
            // A bundle may lack the selectors of all Services.
            let has_selectors = services.iter().any(|it| !it.spec.selector.is_empty());
            let unselected = (has_selectors && service.spec.selector.is_empty())
                .then(|| (say!("the Service of mon.{} has no selector", id), "spec.selector", "not set".to_owned()));
            let wrong = wrong_field(service, own, id, address).or(unselected);
            wrong.map(|(summary, field, value)| Fault::Field(summary, field, value))
        }
    })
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

/// An IPv6 address has more than one spelling.
pub(crate) fn same(a: &str, b: &str) -> bool {
    a == b || a.parse::<IpAddr>().is_ok_and(|a| b.parse() == Ok(a))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_compared_by_what_they_mean() {
        assert!(same("fd00::1", "fd00:0:0:0::1") && same("10.0.0.1", "10.0.0.1"));
        assert!(!same("10.0.0.1", "10.0.0.2") && !same("None", ""));
    }
}
