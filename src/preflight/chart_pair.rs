//! Values of the cluster chart that depend on how the operator's chart is installed.

use super::Reason;
use super::fields::is_open;
use super::releases::Release;
use crate::products::charts::Chart;
use crate::say;

pub(super) fn faults(releases: &[Release]) -> Vec<Reason> {
    let of = |chart| releases.iter().filter(move |it| it.chart == chart);
    let [operator] = of(Chart::Operator).collect::<Vec<_>>()[..] else { return Vec::new() };
    let clusters = of(Chart::Cluster).filter(|it| it.is_complete);
    clusters.filter_map(|it| namespace(it, operator).or_else(|| monitoring(it, operator))).collect()
}

fn namespace(cluster: &Release, operator: &Release) -> Option<Reason> {
    let values = cluster.values();
    let expected = values.object["operatorNamespace"].as_str().unwrap_or("rook-ceph");
    let is_known = !operator.namespace.is_empty() && !is_open(&operator.namespace) && !is_open(expected);
    (is_known && expected != operator.namespace).then(|| {
        let summary =
            say!("operatorNamespace is {}, but the operator is installed in {}", expected, operator.namespace);
        Reason::at(&values, "/operatorNamespace", summary)
    })
}

/// In the operator's own namespace, only the operator's chart creates the Role for ServiceMonitors.
fn monitoring(cluster: &Release, operator: &Release) -> Option<Reason> {
    let (values, of_operator) = (cluster.values(), operator.values());
    let is_off = of_operator.part("/monitoring/enabled").is_none_or(|it| it.object == false);
    let is_beside = cluster.namespace == operator.namespace;
    (values.object["monitoring"]["enabled"] == true && is_off && is_beside && operator.is_complete).then(|| {
        let summary =
            say!("the operator has no permission to create the ServiceMonitor: set monitoring.enabled in the values of rook-ceph too");
        Reason::at(&values, "/monitoring/enabled", summary)
    })
}
