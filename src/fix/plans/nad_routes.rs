//! NET007, NET008: removes default route settings from a storage network's NAD, and recreates the pods that use it.
//!
//! Only the default routes (or a bridge's `isDefaultGateway`) and a gateway that no other route needs are removed from the
//! NAD's configuration text; the rest stays as written. A pod keeps the routes it started with, so pods with the interface
//! are restarted in a safe order. The tool does this only while the cluster is empty, when nothing can be using that route.
//! A shared host-local (NET012) is replaced with whereabouts in the same patch; where that does not run, it refuses.

use std::collections::BTreeSet;

use serde_json::Value;

use super::attachment_missing::{multus_on, not_shared};
use crate::checks::net::nad_default_route::default_route::{repair, repaired};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::fix::hazard::Accept;
use crate::fix::reach::Reach;
use crate::fix::restart::{in_order, take_away, wait_for_successor};
use crate::fix::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step};
use crate::objects::kube::Pod;
use crate::objects::multus::interfaces;
use crate::{plural, say};

pub const REACH: Reach = Reach::Attended("every pod with that network is recreated");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let facts = case.facts;
    if case.finding.detail.as_deref() == Some("ipam-gateway") {
        return Ok(Proposal::Guided(say!("the network's owner must confirm which gateway is correct")));
    }
    let networks = storage_networks(facts)?;
    let guilty = networks.iter().find(|network| case.finding.objects.first() == Some(&network.object()));
    let Some(network) = guilty else {
        return Ok(Proposal::Guided(say!("the CephCluster no longer uses this network: diagnose again")));
    };
    let (ns, name) = (&network.selection.ns, &network.selection.name);
    let change = both(repair(facts, network), facts.whole(kinds::NETWORK_ATTACHMENT, ns, name));
    let ((repair, whole), (pods, operator)) = both(change, both(carriers(facts, network), operator(facts)))?;
    let Some(whole) = whole else { return Ok(Proposal::Guided(say!("{} is gone: diagnose again", network.object()))) };
    if let Some(why) = repair.why_by_hand() {
        return Ok(Proposal::Guided(why));
    }
    let is_same = network.attachment.is_some_and(|it| whole["spec"]["config"] == *it.spec.config);
    let config = match repair.replaces_ipam() {
        true => repair.config.clone().filter(|_| is_same),
        false => whole["spec"]["config"].as_str().and_then(|config| repaired(config, &repair.instead)),
    };
    let Some(config) = config else {
        return Ok(Proposal::Guided(say!("{} is being changed: diagnose again", network.object())));
    };
    let mut after = whole.clone();
    after["spec"]["config"] = Value::String(config);
    let patch = Act::Patch { object: Object::of(kinds::NETWORK_ATTACHMENT, whole), before: whole.clone(), after };
    let nodes: BTreeSet<&str> = pods.iter().map(|pod| pod.spec.node_name.as_str()).collect();
    let multus = facts.each(nodes, |facts, node| multus_on(facts, node));
    let (multus, restarts) = both(multus, in_order(facts, &pods))?;
    if let Some(unknown) = multus.blind.into_iter().next() {
        return Err(Gap::Unknown(unknown));
    }
    let full = network.selection.full_name();
    let mut plan = if pods.is_empty() {
        Plan::new(say!("remove the default route from {}; no pod has it yet", full), Risk::Safe)
    } else {
        let pods = plural!(pods.len(), "the pod that has it", "the {} pods that have it");
        let does = say!("remove the default route from {}, and restart {}", full, pods);
        Plan::new(does, Risk::Disruptive).interrupts(say!("no client is affected: the cluster holds no data yet"))
    };
    plan.guards.extend((!repair.replaces_ipam()).then(|| not_shared(&network.object())));
    repair.doubts().iter().for_each(|it| plan.add_hazard(Accept::Unattended, it.clone()));
    plan.guards.extend(multus.seen.into_iter().filter_map(|(_, multus)| multus));
    let plan = plan
        .step(Step::new(say!("remove the default route from the configuration of {}", network.object()), patch).guard(Condition::HoldsNothing))
        .steps(restarts.monitors)
        .steps(operator.into_iter().filter(|_| !pods.is_empty()))
        .steps(restarts.rest)
        .next(say!("run ip route in a monitor pod: there must be no default route via net1"))
        .next(say!("the operator then continues automatically; its log shows what it is waiting for: kubectl -n {} logs deploy/rook-ceph-operator", facts.cluster()?.operator_ns))
        .next(say!("to test the network itself, use rook multus validation run in the operator pod"));
    Ok(Proposal::Plan(plan))
}

/// Pods that have the interface of the network, and that an owner recreates.
fn carriers<'s>(facts: &Facts<'s>, network: &StorageNetwork<'_>) -> Result<Vec<&'s Pod>, Gap> {
    let cluster = facts.cluster()?;
    let namespaces: BTreeSet<&str> = [cluster.ns.as_str(), cluster.operator_ns.as_str()].into();
    let pods = facts.each(namespaces, |facts, ns| facts.list::<Pod>(Some(ns), Select::all()))?;
    if let Some(unknown) = pods.blind.into_iter().next() {
        return Err(Gap::Unknown(unknown));
    }
    let full = network.selection.full_name();
    let carries = |pod: &&Pod| {
        let all = interfaces(pod).ok().flatten().unwrap_or_default();
        all.iter().any(|interface| interface.name == full)
    };
    let comes_back = |pod: &&Pod| {
        let kinds = ["ReplicaSet", "DaemonSet", "StatefulSet"];
        let owner = pod.metadata.controller().is_some_and(|owner| kinds.contains(&owner.kind.as_str()));
        owner && pod.metadata.deletion_timestamp.is_none()
    };
    Ok(pods.seen.into_iter().flat_map(|(_, pods)| pods).filter(comes_back).filter(carries).collect())
}

/// The operator waits twenty minutes for monitors that it could not reach; restarted, it looks at once.
fn operator(facts: &Facts<'_>) -> Result<Vec<Step>, Gap> {
    let rows = facts.operator_pods()?.iter().filter(|row| !row.is_replaced());
    let mut steps = Vec::new();
    for (_, pod) in facts.each(rows, |facts, row| facts.pod(&row.ns, &row.name))?.seen {
        steps.push(take_away(facts, pod)?);
        steps.push(wait_for_successor(pod, "app=rook-ceph-operator"));
    }
    Ok(steps)
}
