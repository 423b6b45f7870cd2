use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::list;
use crate::cluster::net::networks::{network, storage_networks};
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube_ovn::{NodeCondition, ProviderNetwork, Subnet};
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// A ProviderNetwork's underlay bridge could not be created on a node.
    ///
    /// # What it looks at
    /// If a Subnet is on a VLAN: the `notReadyNodes` of Kube-OVN's ProviderNetworks, and the condition of each such
    /// node (reason `InitOVSBridgeFailed`) with kube-ovn-cni's own message. A condition must last two minutes to count.
    ///
    /// # Why it matters
    /// On such a node the underlay bridge was not created: pods in its Subnets have no network there. The NIC itself is
    /// added to that bridge, so an attempt that stops halfway can cut the node off. A ProviderNetwork that no Subnet
    /// uses is informational.
    ///
    /// # Confirm by hand
    /// `kubectl get provider-networks.kubeovn.io -o yaml`, and on the node `ip link` and `ovs-vsctl show`.
    ///
    /// # Fix
    /// Usually the NIC has a different name on that node, or is missing: name it in `customInterfaces`, or exclude the
    /// node in `excludeNodes`. Then delete the kube-ovn-cni pod on that node if it does not retry on its own.
    /// Kube-OVN moves the addresses and routes of that NIC to its bridge, which can cut off the node: have a console.
    ///
    /// # References
    /// Kube-OVN: start, "Underlay installation"; pkg/daemon/controller.go, pkg/controller/provider_network.go.
    "OVN012" "provider-network-not-ready" Ovn,
    needs: [Discovery, DaemonSets, Subnets, ProviderNetworks, Nodes, CephClusters, NetworkAttachments],
    breaks: ProviderNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    namespace(facts)?;
    let subnets = facts.subnets()?;
    if subnets.iter().all(|subnet| subnet.spec.vlan.is_empty()) {
        return Ok(Answered::NotApplicable("no Subnet is on a VLAN"));
    }
    let (all, (nodes, storage)) = both(facts.provider_networks(), both(facts.nodes(), storage_networks(facts)))?;
    let mut findings = Vec::new();
    for provider in all.iter().filter(|it| it.metadata.deletion_timestamp.is_none()) {
        let uses = |subnet: &&Subnet| provider.status.vlans.contains(&subnet.spec.vlan);
        let users: Vec<&Subnet> = subnets.iter().filter(uses).collect();
        let vital = |subnet: &&Subnet| {
            subnet.spec.default || storage.iter().any(|it| it.place() == network(&subnet.spec.provider))
        };
        let severity = match users.len() {
            0 => Severity::Info,
            _ if users.iter().any(vital) => Severity::Critical,
            _ => Severity::Warning,
        };
        let exists = |name: &&String| nodes.iter().any(|node| node.name == **name);
        for node in provider.status.not_ready_nodes.iter().filter(exists) {
            let mut conditions = provider.status.conditions.iter();
            let condition = conditions.find(|it| it.node == *node && it.kind == "Ready");
            let since = condition.and_then(|it| it.last_transition_time);
            if !time::is_young(facts, since) {
                findings.push(finding(provider, node, condition, &users, severity));
            }
        }
    }
    Ok(Answered::judged(findings))
}

fn finding(
    provider: &ProviderNetwork,
    node: &str,
    condition: Option<&NodeCondition>,
    users: &[&Subnet],
    severity: Severity,
) -> Finding {
    let name = &provider.metadata.name;
    let who = list(users.iter().map(|subnet| &subnet.metadata.name));
    let who = if who.is_empty() { say!("no Subnet uses it") } else { say!("pods in {} have no network there", who) };
    let said = condition.map_or_else(|| say!("kube-ovn-cni gives no reason"), |it| say!("{}", it.message));
    let summary = Summary::quoting(say!("the ProviderNetwork {} is not ready on {} ({})", name, node, said), &who);
    let edit = Mutation::OpenEditor(Object::new("provider-networks.kubeovn.io", "", name));
    let remedy = Remedy::guided(say!("check that {} has the network interface that the ProviderNetwork specifies; exclude the node, or set another NIC in customInterfaces, with a console at hand: Kube-OVN takes over its addresses, which can cut off the node", node))
        .step(Command::reads("ip -br link").on(node))
        .step(Command::from(edit).when("if the card has another name there, or none"));
    let object = ObjectRef::new(kinds::PROVIDER_NETWORK, "", name);
    let shown = condition.map(|it| {
        let said = format!("{}: {}", it.reason, it.message);
        Evidence::field(&object, format!("status.conditions[{node}]"), said).at(it.last_transition_time)
    });
    let list = Evidence::field(&object, "status.notReadyNodes", provider.status.not_ready_nodes.join(", "));
    Finding::new(severity, object, summary, remedy)
        .detail(node)
        .at([Place::node(node)])
        .since(condition.and_then(|it| it.last_transition_time))
        .evidence([list])
        .evidence(shown)
}
