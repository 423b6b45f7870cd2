mod dashboard_services;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::operator;
use crate::cure::ceph_commands::set_option;
use crate::facts::{Facts, Gap, Select};
use crate::objects::kube::{Pod, Service};
use crate::say;

check! {
    /// # What it finds
    /// A dashboard Service targets the wrong port, or not the active mgr.
    ///
    /// # What it looks at
    /// The port on which the active mgr serves the dashboard, according to `ceph status`, and the one that the Service
    /// `rook-ceph-mgr-dashboard` targets; and whether the selectors of other dashboard Services match the active mgr.
    ///
    /// # Why it matters
    /// If they differ, nothing responds at the Service, and an Ingress in front of it returns 502 or 503. The operator
    /// creates the Service first and configures the mgr later: if it was interrupted between the two, one of them is
    /// stale.
    ///
    /// # Confirm by hand
    /// `ceph mgr services`, and `kubectl -n <ns> get service rook-ceph-mgr-dashboard`.
    ///
    /// # Fix
    /// Restart the operator, which configures the dashboard as specified in the CephCluster.
    ///
    /// # References
    /// Rook: Storage-Configuration/Monitoring/ceph-dashboard.
    "CEPH021" "dashboard-unreachable" Ceph,
    needs: [Discovery, CephClusters, CephStatus, Objects],
    breaks: Advised,
}

const SERVICE: &str = "rook-ceph-mgr-dashboard";
const MGRS: &str = "app=rook-ceph-mgr";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let services = facts.list::<Service>(Some(&cluster.ns), Select::all())?;
    let Some(service) = services.iter().find(|service| service.metadata.name == SERVICE) else {
        return Ok(Answered::passed());
    };
    let others = services.iter().filter(|service| service.metadata.name != SERVICE);
    let others: Vec<&Service> = others.filter(|it| dashboard_services::is_for_mgr(it)).collect();
    let pods = if others.is_empty() { &[] } else { facts.list::<Pod>(Some(&cluster.ns), Select::label(MGRS))? };
    let mut findings: Vec<Finding> =
        others.into_iter().filter_map(|other| dashboard_services::finding(other, service, pods)).collect();
    findings.extend(wrong_port(facts, service)?);
    Ok(Answered::judged(findings))
}

fn wrong_port(facts: &Facts<'_>, service: &Service) -> Result<Option<Finding>, Gap> {
    let cluster = facts.cluster()?;
    let status = facts.ceph_status()?;
    let Some(url) = status.mgrmap.services.get("dashboard").filter(|_| !cluster.external) else {
        return Ok(None);
    };
    let (Some(served), Some(asked)) = (port(url), service.spec.ports.first().map(|port| port.port)) else {
        return Ok(None);
    };
    if service.spec.ports.iter().any(|port| port.port == served) {
        return Ok(None);
    }
    let object = ObjectRef::of::<Service>(&service.metadata);
    let summary = say!(
        "the dashboard is unreachable: its Service points to port {}, but the mgr listens on port {}",
        asked,
        served
    );
    let ssl = facts.ceph_cluster()?.spec.all["dashboard"]["ssl"] == true;
    let remedy = Remedy::proved(say!(
        "restart the operator: it sets the dashboard port and ssl in the mgr from spec.dashboard in the CephCluster. Or set ssl manually, then disable and re-enable the module"
    ))
    .step(operator::restart(&cluster.operator_ns))
    .step(set_option(cluster, "mgr", "mgr/dashboard/ssl", ssl).when("or manually"));
    let evidence = [
        Evidence::ceph("status", format!("mgrmap.services.dashboard: {url}")),
        Evidence::field(&object, "spec.ports", asked),
    ];
    Ok(Some(Finding::warning(object, summary, remedy).evidence(evidence)))
}

/// Of `https://10.0.0.1:8443/`.
fn port(url: &str) -> Option<u16> {
    url.split_once("://")?.1.split('/').next()?.rsplit_once(':')?.1.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_port_of_an_address() {
        for (url, expected) in [
            ("https://10.0.0.1:8443/", Some(8443)),
            ("http://[fd00::1]:7000/prefix/", Some(7000)),
            ("https://dashboard.example/", None),
        ] {
            assert_eq!(port(url), expected, "{url}");
        }
    }
}
