//! Placement groups in an unknown state while all OSDs are up: their reports do not reach the mgr.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, Settled, both};
use crate::objects::ceph::Status;
use crate::objects::kube::Pod;
use crate::say;

/// Whether no OSD reports, though all are there.
fn hears_nothing(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    let map = &status.osdmap;
    !states.is_empty()
        && states.iter().all(|state| state.state_name == "unknown")
        && map.num_osds > 0
        && map.num_up_osds == map.num_osds
}

/// The IP family that the mgr is configured to use but its pod lacks.
fn missing_family(pod: &Pod) -> Option<&'static str> {
    let ips: Vec<&str> = pod.status.pod_ips.iter().map(|it| it.ip.as_str()).collect();
    let args = &pod.spec.containers.first()?.args;
    let asks = |family: &str| args.iter().any(|arg| *arg == format!("--ms-bind-{family}=true"));
    let (has_four, has_six) = (ips.iter().any(|ip| ip.contains('.')), ips.iter().any(|ip| ip.contains(':')));
    match (has_four, has_six) {
        (true, false) if asks("ipv6") => Some("IPv6"),
        (false, true) if asks("ipv4") => Some("IPv4"),
        _ => None,
    }
}

pub(crate) fn explain(facts: &Facts<'_>, status: &Status, finding: Finding) -> Result<Finding, Gap> {
    if !hears_nothing(status) {
        return Ok(finding);
    }
    let (rows, cluster) = both(facts.mgr_pods().settled(), facts.ceph_cluster().settled())?;
    let (Ok(rows), Ok(cluster)) = (rows, cluster) else { return Ok(finding) };
    if !cluster.spec.network.dual_stack {
        return Ok(finding);
    }
    let pods = facts.each(rows.iter().filter(|row| row.is_well()), |facts, row| facts.pod(&row.ns, &row.name))?;
    let found = pods.seen.iter().find_map(|(_, pod)| Some((*pod, missing_family(pod)?)));
    let Some((pod, family)) = found else { return Ok(finding) };
    let summary = say!(
        "no OSD reports to the mgr, so Ceph shows all data as unknown: dualStack in the CephCluster makes the mgr advertise an {} address, which its pod does not have",
        family
    );
    let remedy = Remedy::proved(say!("The data is intact. Check that no mon or client uses an {} address: dualStack can then be turned off", family).then_interrupting(say!("the Ceph daemons restart with one IP family, and clients of the other lose access"),say!("Set spec.network.dualStack to false in the CephCluster: the operator restarts the mgr with the address it actually has. If another operator manages the CephCluster (OpenShift Data Foundation), update that one, or it will set dualStack again")))
    .step(patch_spec(facts.cluster()?, json!({"network": {"dualStack": false}})));
    let ips = pod.status.pod_ips.iter().map(|it| it.ip.as_str()).collect::<Vec<_>>().join(", ");
    let told = format!("{ips}, and --ms-bind-ipv4, --ms-bind-ipv6 are true");
    let told = Evidence::field(&ObjectRef::pod(pod), "status.podIPs", told);
    Ok(finding.explained(summary, remedy).also([ObjectRef::pod(pod)]).evidence([told]).lacks(Some(&[])))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_family_is_missing_where_the_pod_has_only_the_other() {
        let case = |ips: &[&str], args: &[&str]| {
            let ips: Vec<_> = ips.iter().map(|ip| json!({"ip": ip})).collect();
            let pod = json!({"spec": {"containers": [{"args": args}]}, "status": {"podIPs": ips}});
            missing_family(&serde_json::from_value(pod).unwrap())
        };
        let both = &["--ms-bind-ipv4=true", "--ms-bind-ipv6=true"];
        assert_eq!(case(&["10.0.0.1"], both), Some("IPv6"));
        assert_eq!(case(&["fd00::1"], both), Some("IPv4"));
        assert_eq!(case(&["10.0.0.1", "fd00::1"], both), None);
        assert_eq!(case(&["10.0.0.1"], &["--ms-bind-ipv4=true", "--ms-bind-ipv6=false"]), None);
        assert_eq!(case(&[], both), None);
    }
}
