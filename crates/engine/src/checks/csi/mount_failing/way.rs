//! Volumes that hang although Ceph is serving: the path between it and the drivers.

use std::collections::BTreeSet;

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::patch_driver;
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::rook::operator::OPERATOR_CONFIG;
use crate::cure::csi_errors::Cause;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, both, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::ceph::{Address, OsdDump, Status};
use crate::objects::kube::ConfigMap;
use crate::products::ceph_csi::family;
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;

/// From this kernel on, Cilium can show clients the address they connected to (getpeername).
const PEER_NAMES: (u32, u32) = (5, 8);

/// Settings that let Cilium translate a Service address to a pod address in the caller's socket, even on the host.
const SOCKET_SETTINGS: &[(&str, &[&str])] = &[
    ("kube-proxy-replacement", &["true", "strict"]),
    ("bpf-lb-sock", &["true"]),
    ("enable-host-reachable-services", &["true"]),
];

/// Every OSD is up and no data waits, so what hangs does not hang in Ceph.
pub(crate) fn serves(status: &Status) -> bool {
    let map = &status.osdmap;
    let all_active = status.pgmap.pgs_by_state.iter().all(|pgs| pgs.state_name.contains("active"));
    map.num_osds > 0 && map.num_up_osds == map.num_osds && all_active
}

/// Explains mounts that get no response: the kernel client rejects replies from an address it did not contact. Does not
/// explain other hangs.
pub(crate) fn of_mounts(facts: &Facts<'_>, cause: Cause, node: &str, finding: Finding) -> Result<Finding, Gap> {
    if cause != Cause::Unreachable || facts.is_without_rook() {
        return Ok(finding);
    }
    let config = facts.object::<ConfigMap>("kube-system", "cilium-config");
    let read = optional(both(both(facts.nodes(), facts.ceph_status()), config))?;
    let Some(((nodes, status), Some(config))) = read else { return Ok(finding) };
    // Enterprise Linux brings back what newer kernels can.
    let is_old = |row: &&NodeRow| {
        let is_patched = row.kernel.contains(".el");
        row.name == node && !is_patched && minor(&row.kernel).is_some_and(|kernel| kernel < PEER_NAMES)
    };
    let setting = SOCKET_SETTINGS.iter().find_map(|(key, on)| {
        let value = config.data.get(*key).filter(|value| on.contains(&value.as_str()))?;
        Some((key, value))
    });
    let (Some(row), Some((key, value)), true) = (nodes.iter().find(is_old), setting, serves(status)) else {
        return Ok(finding);
    };
    let kernel = row.kernel.split(' ').next().unwrap_or_default();
    let summary = say!(
        "Ceph volumes cannot be mounted on {}: Cilium translates the monitors' Service addresses, and kernels before 5.8 (here {}) then reject their replies",
        node,
        kernel
    );
    let remedy = Remedy::proved(say!("Install kernel 5.8 or later on the nodes").then_interrupting(say!("no Service is reachable from a node without kube-proxy, so first run kube-proxy on all nodes"), say!("Until then, let kube-proxy serve the hosts: disable Cilium's socket load balancing (Helm: socketLB.enabled=false and kubeProxyReplacement=false)")))
    .step(Command::disrupts("helm -n kube-system upgrade cilium cilium/cilium --version <installed> --reuse-values --set socketLB.enabled=false,kubeProxyReplacement=false").with_hazard(Hazard::StopIo).when("when kube-proxy runs on all nodes"));
    let map = ObjectRef::of::<ConfigMap>(&config.metadata);
    let proofs = [
        Evidence::field(&ObjectRef::node(node), "status.nodeInfo.kernelVersion", kernel),
        Evidence::field(&map, format!("data.{key}"), value),
    ];
    Ok(finding.explained(summary, remedy).inferred().evidence(proofs))
}

/// Explains PVCs of an external cluster that hang although its monitors respond, if no PVC of the class ever got a volume:
/// a firewall allows the monitor ports but not the OSD ports.
pub(crate) fn of_pvcs(
    facts: &Facts<'_>,
    cause: Cause,
    driver: &str,
    classes: &[&str],
    finding: Finding,
) -> Result<Finding, Gap> {
    // Without Rook, Ceph cannot be queried from here.
    if !matches!(cause, Cause::Unreachable | Cause::Hangs) || facts.is_without_rook() {
        return Ok(finding);
    }
    if let Some(explained) = off_host_network(facts, driver, &finding)? {
        return Ok(explained);
    }
    if !facts.cluster()?.external {
        return Ok(finding);
    }
    let read = optional(both(both(facts.claims(), facts.ceph_status()), facts.osd_dump()))?;
    let Some(((pvcs, status), dump)) = read else { return Ok(finding) };
    let worked = pvcs.iter().any(|row| row.status == "Bound" && classes.contains(&row.storage_class.as_str()));
    let hosts = hosts(dump);
    if worked || !serves(status) || hosts.is_empty() {
        return Ok(finding);
    }
    let names = listed(finding.objects.iter().filter(|object| object.kind == "PersistentVolumeClaim").take(3));
    let summary = say!(
        "{} cannot be provisioned: the external cluster's monitors respond, but the OSDs are most likely unreachable from here",
        names
    );
    let remedy = Remedy::proved(say!(
        "Open ports 6800 to 7568 on the Ceph hosts {} to this cluster's nodes, in every firewall between them: OSDs, MDS and mgr listen there, monitors on 3300 and 6789. If they are open, look for an MTU mismatch along the path. Then restart the driver's controller pods",
        listed(&hosts)
    ));
    let tries = hosts
        .iter()
        .take(3)
        .map(|host| Command::reads(format!("nc -zv -w 3 {host} 6800")).on("a node of this cluster"));
    let remedy = remedy.steps(tries);
    let proof =
        Evidence::ceph("osd dump", format!("all {} OSDs are up, on {}", status.osdmap.num_osds, hosts.join(", ")));
    Ok(finding.explained(summary, remedy).inferred().evidence([proof]))
}

/// The public addresses of the OSDs' hosts.
fn hosts(dump: &OsdDump) -> Vec<String> {
    let addresses = dump.osds.iter().flat_map(|osd| osd.public_addrs.addrvec.first());
    let hosts: BTreeSet<&str> = addresses.map(Address::host).filter(|host| !is_masked(host)).collect();
    hosts.into_iter().map(str::to_owned).collect()
}

/// Explains PVCs by a controller running on the pod network although the host network is requested.
fn off_host_network(facts: &Facts<'_>, driver: &str, finding: &Finding) -> Result<Option<Finding>, Gap> {
    const SETTING: &str = "CSI_ENABLE_HOST_NETWORK";
    let ns = &facts.cluster()?.operator_ns;
    let Ok(Some(config)) = facts.object::<ConfigMap>(ns, OPERATOR_CONFIG).settled()? else { return Ok(None) };
    let Some(family) = family(driver).filter(|_| config.data.get(SETTING).is_some_and(|it| it == "true")) else {
        return Ok(None);
    };
    let plugins = plugins(facts)?;
    let off = plugins.iter().find(|it| it.is_controller() && it.is_of_family(family) && !it.template.spec.host_network);
    let Some(controller) = off.filter(|controller| controller.is_of_csi_operator()) else { return Ok(None) };
    let name = &controller.metadata.name;
    let summary = say!(
        "PVCs of {} cannot be provisioned: its controller {} most likely cannot reach Ceph, as it runs on the pod network, though {} requests the host network",
        driver,
        name,
        SETTING
    );
    let remedy = Remedy::proved(say!(
        "Put the controller on the host network: hostNetwork: true in spec.controllerPlugin of Driver {}. Rook 1.19.0 does not pass {} on to the ceph-csi-operator; upgrade it to 1.19.1 or later. The PVCs are then provisioned automatically",
        driver,
        SETTING
    ))
    .step(patch_driver(ns, driver, json!({"controllerPlugin": {"hostNetwork": true}})));
    let evidence = [
        Evidence::field(&controller.object(), "spec.template.spec.hostNetwork", "false"),
        Evidence::field(&ObjectRef::of::<ConfigMap>(&config.metadata), format!("data.{SETTING}"), "true"),
    ];
    Ok(Some(finding.clone().explained(summary, remedy).inferred().evidence(evidence)))
}
