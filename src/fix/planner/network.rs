//! A NAD gets another configuration, or a pod with Multus networks is recreated.

use std::collections::BTreeSet;

use rookdoctor_knowledge::action;

use super::{Draft, Drafted, refuse};
use crate::check::ObjectRef;
use crate::checks::net::attachment_missing::lacking;
use crate::checks::net::nad_default_route::default_route::repair;
use crate::cluster::net::multus::multus_daemon_sets;
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::fix::condition::Held;
use crate::fix::hazard::Accept;
use crate::fix::restart::{OPERATOR_LABEL, in_order, take_away, wait_for_successor};
use crate::fix::{Condition, Step};
use crate::objects::kube::Pod;
use crate::objects::multus::{interfaces, wanted_networks};
use crate::operation::Edit;
use crate::{plural, say};

impl Draft<'_> {
    /// A pod keeps the routes that it started with. So without further steps, those with the interface are restarted in a safe order.
    /// That is done only while the cluster is empty, when nothing can be using a default route.
    pub(super) fn set_network(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        if !self.choice.is_own {
            return self.patch(target, edit);
        }
        let (facts, networks) = (self.facts, storage_networks(self.facts)?);
        let network = networks.iter().find(|it| it.selection.ns == target.ns && it.selection.name == target.name);
        let network = network.ok_or_else(|| say!("the CephCluster no longer uses this network: diagnose again"))?;
        let (repair, (pods, operator)) = both(repair(facts, network), both(carriers(facts, network), operator(facts)))?;
        refuse(repair.why_by_hand())?;
        let is_current = edit.fields().iter().all(|(_, config)| config.as_str() == repair.config.as_deref())
            && self.read(target)?.1["spec"]["config"].as_str() == network.attachment.map(|it| it.spec.config.as_str());
        refuse((!is_current).then(|| say!("{} is being changed: diagnose again", network.object())))?;
        let nodes: BTreeSet<&str> = pods.iter().map(|pod| pod.spec.node_name.as_str()).collect();
        let (multus, restarts) = both(facts.each(nodes, |facts, node| multus_on(facts, node)), in_order(facts, &pods))?;
        self.guard((!repair.replaces_ipam()).then(|| not_shared(&network.object())));
        self.guard(multus.all()?.into_iter().filter_map(|(_, multus)| multus));
        repair.doubts().iter().for_each(|it| self.plan.add_hazard(Accept::Unattended, it.clone()));
        let does = say!("remove the default route from the configuration of {}", network.object());
        self.add(self.patch_step(target, edit)?.map(|it| Step { does, ..it }.guard(Condition::HoldsNothing)));
        self.add([restarts.monitors, if pods.is_empty() { Vec::new() } else { operator }, restarts.rest].concat());
        self.interrupts((!pods.is_empty()).then(|| say!("no client is affected: the cluster holds no data yet")));
        let name = network.selection.full_name();
        self.describe(
            match pods.len() {
                0 => say!("remove the default route from {}; no pod has it yet", name),
                count => say!("remove the default route from {}, and restart {}", name, plural!(count, "the pod that has it", "the {} pods that have it")),
            },
            [],
            [
                say!("run ip route in a monitor pod: there must be no default route via net1"),
                say!("the operator then continues automatically; its log shows what it is waiting for: kubectl -n {} logs deploy/rook-ceph-operator", facts.cluster()?.operator_ns),
                say!("to test the network itself, use rook multus validation run in the operator pod"),
            ],
        );
        Ok(())
    }

    /// The successor of a pod gets a new address in each of its networks, and only from a Multus that works.
    pub(super) fn guard_attachments(&mut self, pod: &Pod) -> Drafted {
        let (name, node, networks) =
            (&pod.metadata.name, &pod.spec.node_name, wanted_networks(pod).unwrap_or_default());
        if networks.is_empty() || node.is_empty() || pod.spec.host_network {
            return Ok(());
        }
        let unchanged = networks.iter().filter(|it| !self.patches(|nad| nad.namespace == it.ns && nad.name == it.name));
        let guards = Vec::from_iter(
            unchanged.map(|it| not_shared(&ObjectRef::new(kinds::NETWORK_ATTACHMENT, &it.ns, &it.name))),
        );
        let (judged, multus) =
            both(self.facts.each(&guards, |facts, it| it.judge(facts)), multus_on(self.facts, node))?;
        for (_, held) in judged.all()? {
            if let Held::No(seen) = held {
                return Err(say!(
                    "a new pod may get an address already used by a pod on another node: fix that first ({})",
                    seen
                )
                .into());
            }
        }
        let lacking = lacking(pod);
        refuse(
            (lacking.is_some() && multus.is_none())
                .then(|| say!("there is no Multus pod on {}: the new pod would also be missing its network", node)),
        )?;
        self.guard(multus.into_iter().chain(guards));
        let Some(lacking) = lacking else {
            return refuse(
                self.choice.is_own.then(|| say!("{} has its networks now: diagnose again", ObjectRef::pod(pod))),
            );
        };
        let list = Vec::from_iter(lacking.iter().map(|it| it.full_name())).join(", ");
        self.interrupts(pod.is_ready().then(|| say!("{} while it restarts, usually a minute", name)));
        self.describe(
            say!("recreate {} on {}, so that Multus attaches it to {}", name, node, list),
            [],
            [
                say!(
                    "if the new pod is also missing {} (no AddedInterface event), the Multus log on {} shows why",
                    list,
                    node
                ),
                say!(
                    "if it is stuck in ContainerCreating, kubectl -n {} describe pod shows the network plugin's error",
                    pod.metadata.namespace
                ),
            ],
        );
        Ok(())
    }
}

/// The NAD hands no address out twice; what NET012 cannot see does not count as that.
fn not_shared(nad: &ObjectRef) -> Condition {
    Condition::Passes { code: "NET012".to_owned(), object: Some(nad.to_string()) }
}

/// The pod of Multus on this node is healthy; none if there is none.
fn multus_on(facts: &Facts<'_>, node: &str) -> Result<Option<Condition>, Gap> {
    let all = facts.each(multus_daemon_sets(facts)?, |facts, set| {
        let (ns, label) = (set.metadata.namespace.clone(), set.pod_labels());
        let here = facts.pods_where(&ns, &label)?.iter().any(|row| row.node == node);
        Ok(here.then(|| Condition::PodWell { ns, label, node: Some(node.to_owned()), instead_of: Vec::new() }))
    })?;
    Ok(all.all()?.into_iter().find_map(|(_, condition)| condition))
}

/// Pods that have the interface of the network, and that an owner recreates.
fn carriers<'s>(facts: &Facts<'s>, network: &StorageNetwork<'_>) -> Result<Vec<&'s Pod>, Gap> {
    let cluster = facts.cluster()?;
    let namespaces: BTreeSet<&str> = [cluster.ns.as_str(), cluster.operator_ns.as_str()].into();
    let pods = facts.each(namespaces, |facts, ns| facts.list::<Pod>(Some(ns), Select::all()))?;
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
    Ok(pods.all()?.into_iter().flat_map(|(_, pods)| pods).filter(comes_back).filter(carries).collect())
}

/// The operator waits twenty minutes for monitors that it could not reach; restarted, it looks at once.
fn operator(facts: &Facts<'_>) -> Result<Vec<Step>, Gap> {
    let rows = facts.operator_pods()?.iter().filter(|row| !row.is_replaced());
    let mut steps = Vec::new();
    for (_, pod) in facts.each(rows, |facts, row| facts.pod(&row.ns, &row.name))?.seen {
        steps.push(take_away(facts, pod)?);
        steps.push(wait_for_successor(pod, OPERATOR_LABEL));
    }
    Ok(steps)
}
