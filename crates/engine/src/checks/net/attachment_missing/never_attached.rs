//! Daemons that never requested the storage network.
//!
//! Rook writes the networks into a daemon's Deployment on creation, and again when it reconciles the daemon's owning
//! resource. If Multus was enabled on a running cluster, that may not have happened: the Deployment then still makes the
//! daemon advertise its pod address (`--public-addr=$(ROOK_POD_IP)`).

use crate::activity::is_rolling;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::daemon_place;
use crate::cluster::names::list;
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::rook::operator::restart;
use crate::facts::{Cluster, Facts, Gap, kinds};
use crate::objects::kube::Pod;
use crate::objects::multus::NETWORKS;
use crate::say;

/// The Deployments from before Multus was chosen, as one finding: one restart of the operator repairs them all.
pub(crate) fn never_attached(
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
    let remedy = Remedy::proved(say!(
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

/// No annotation means no request; one that names other networks came from an administrator.
fn never_asked(pod: &Pod) -> bool {
    pod.status.phase == "Running" && !pod.spec.host_network && !pod.metadata.annotations.contains_key(NETWORKS)
}

fn deployment(pod: &Pod) -> ObjectRef {
    let name = pod.workload().map_or(pod.metadata.name.as_str(), |(_, name)| name);
    ObjectRef::new(kinds::DEPLOYMENT, &pod.metadata.namespace, name)
}
