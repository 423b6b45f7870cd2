//! Mounts that hang although they connect, because Cilium's socket load balancing hides the mon's address from an old kernel.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::csi_errors::Cause;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, both, optional};
use crate::hazard::Hazard;
use crate::objects::kube::ConfigMap;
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

/// Explains mounts that get no response: the kernel client rejects replies from an address it did not contact. Does not
/// explain other hangs.
pub(crate) fn explain(facts: &Facts<'_>, cause: Cause, node: &str, finding: Finding) -> Result<Finding, Gap> {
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
    let (Some(row), Some((key, value)), true) = (nodes.iter().find(is_old), setting, status.is_serving()) else {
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
