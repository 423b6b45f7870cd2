//! Daemons that never asked for the storage network.
//!
//! Rook writes the networks into a daemon's Deployment when it makes it, and again when it reconciles the resource that
//! the daemon belongs to. Where Multus was chosen on a running cluster, that may not have come: the Deployment then
//! still tells the daemon to announce the address of its pod (`--public-addr=$(ROOK_POD_IP)`).

use super::{StorageNetwork, daemon_place, list};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::img::is_rolling;
use crate::checks::opr::restart;
use crate::facts::{Cluster, Facts, Gap, kinds};
use crate::objects::kube::Pod;
use crate::objects::multus::NETWORKS;
use crate::say;

/// The Deployments from before Multus was chosen, as one finding: one restart of the operator repairs them all.
pub(super) fn never_attached(
    facts: &Facts<'_>,
    cluster: &Cluster,
    networks: &[StorageNetwork<'_>],
    pods: &[&Pod],
) -> Result<Option<Finding>, Gap> {
    let Some(public) = networks.iter().find(|network| network.role == "public") else { return Ok(None) };
    let old: Vec<&Pod> = pods.iter().copied().filter(|pod| never_asked(pod)).collect();
    let [first, rest @ ..] = old.as_slice() else { return Ok(None) };
    let daemons: Vec<Place> = old.iter().filter_map(|pod| daemon_place(pod)).collect();
    let names =
        list(daemons.iter().filter_map(|place| if let Place::Daemon(name) = place { Some(name) } else { None }));
    let summary = say!(
        "{} runs on the pod network, not on the storage network {}: its Deployment predates the switch to Multus",
        names,
        public.name()
    );
    let remedy = Remedy::guided(say!(
        "restart the operator, which then rewrites these Deployments with the network; restarting only the daemons changes nothing"
    ))
    .step(restart(&cluster.operator_ns));
    // The operator comes to one daemon after the other.
    let at_work = is_rolling(facts.ceph_cluster()?, facts.now());
    let severity = if at_work { Severity::Info } else { Severity::Warning };
    let lines = old.iter().map(|pod| Evidence::field(&ObjectRef::pod(pod), NETWORKS, "absent"));
    let finding = Finding::new(severity, deployment(first), summary, remedy);
    Ok(Some(finding.also(rest.iter().map(|pod| deployment(pod))).at(daemons).evidence(lines)))
}

/// Without the annotation nobody asked; with one that names other networks, an administrator did.
fn never_asked(pod: &Pod) -> bool {
    pod.status.phase == "Running" && !pod.spec.host_network && !pod.metadata.annotations.contains_key(NETWORKS)
}

fn deployment(pod: &Pod) -> ObjectRef {
    let name = pod.workload().map_or(pod.metadata.name.as_str(), |(_, name)| name);
    ObjectRef::new(kinds::DEPLOYMENT, &pod.metadata.namespace, name)
}
