//! Pods without an address although their Subnet has free ones: kube-ovn-controller keeps its own count in memory, and
//! misses there that pods were deleted.

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::checks::ovn::subnet_exhausted::sources;
use crate::facts::{Facts, Gap, Log, kinds};
use crate::findings::sandbox::{Failure, without_address};
use crate::objects::kube::Pod;
use crate::objects::kube_ovn::Subnet;
use crate::say;

/// How the controller says that a Subnet has nothing left for a pod.
const NONE_LEFT: &str = "NoAvailableAddress";

pub(crate) fn miscounted(
    facts: &Facts<'_>,
    leader: &Pod,
    log: &Log,
    hung: &[&Failure<'_>],
) -> Result<Option<Finding>, Gap> {
    let refusals: Vec<_> = log.lines.iter().rev().filter(|line| line.text.contains(NONE_LEFT)).collect();
    if refusals.is_empty() {
        return Ok(None);
    }
    let subnets = facts.subnets()?;
    let named = |pod: &Pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
    let waits = hung.iter().find_map(|failure| {
        let event = *failure.events.first()?;
        let provider = without_address(&event.message)?;
        let pod = failure.pods.iter().find(|pod| !asks_for_one(pod))?;
        let line = refusals.iter().find(|line| line.text.contains(&named(pod)))?;
        Some((event, *pod, *line, sources(pod, provider, subnets)))
    });
    let Some((event, pod, line, from)) = waits else { return Ok(None) };
    let Some(subnet) = from.first().filter(|_| from.iter().all(|subnet| has_free(subnet))) else { return Ok(None) };
    let (ns, name) = (&leader.metadata.namespace, &subnet.metadata.name);
    let free = &subnet.status.v4_available;
    let summary = say!(
        "{} gets no address from Subnet {}, which has {} free: kube-ovn-controller still counts addresses of deleted pods as in use",
        named(pod),
        name,
        free.to_string()
    );
    let remedy = Remedy::proved(say!(
        "restart kube-ovn-controller: it recounts the addresses on startup, and waiting pods then get theirs. Running pods keep their network"
    ))
    .step(Mutation::Restart(Object::deployment(ns, CONTROLLER)).into());
    let object = ObjectRef::of::<Subnet>(&subnet.metadata);
    let counts = format!("v4availableIPs {free}, v4usingIPs {}", subnet.status.v4_using);
    let finding = Finding::critical(ObjectRef::new(kinds::DEPLOYMENT, ns, CONTROLLER), summary, remedy)
        .detail("count")
        .also([object.clone()])
        .at([Place::node(&pod.spec.node_name)])
        .since(event.first_seen())
        .evidence([
            Evidence::log(ns, &leader.metadata.name, CONTROLLER, line),
            Evidence::field(&object, "status", counts),
            Evidence::event(event),
        ]);
    Ok(Some(finding))
}

/// A pod that requests a specific address or a pool may be rejected in a Subnet with free addresses.
fn asks_for_one(pod: &Pod) -> bool {
    let keys = ["/ip_address", "/ip_pool"];
    pod.metadata.annotations.keys().any(|key| keys.iter().any(|end| key.ends_with(end)))
}

/// A few may be reserved and one family may be exhausted: only a clear count of free addresses is conclusive.
fn has_free(subnet: &Subnet) -> bool {
    let free = &subnet.status.v4_available;
    let free = free.as_f64().or_else(|| free.as_str()?.parse().ok());
    !subnet.is_full() && free.is_some_and(|free| free >= 1.0)
}
