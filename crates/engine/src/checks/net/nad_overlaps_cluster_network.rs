pub(crate) mod own_networks;

use std::collections::BTreeSet;
use std::net::IpAddr;

use self::own_networks::{Own, own_networks};
use super::multus_networks;
use super::nad_default_route::severity;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::net::{daemon_rows, overlap};
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::say;

check! {
    /// # What it finds
    /// A storage network's range overlaps pod, Service or node addresses.
    ///
    /// # What it looks at
    /// The ranges of the cluster's storage networks, compared with what is recorded about the cluster's own: the
    /// Service range configured for the API server or kubeadm, Service addresses, the Kube-OVN Subnets of the default
    /// network, the pod ranges of nodes whose pods actually use them, pod addresses, and node addresses. A node may be
    /// in a storage network's subnet, as long as it is outside the allocation range.
    ///
    /// # Why it matters
    /// A NAD's subnet becomes a route through the storage interface inside every Ceph pod. If pods or Services are in
    /// it as well, packets for them take that interface: the monitors' Service addresses and the API server become
    /// unreachable. A node's address that is also assigned to a pod is a duplicate on the network.
    ///
    /// # Confirm by hand
    /// `kubectl cluster-info dump | grep -m1 service-cluster-ip-range`, `kubectl get pods,nodes -A -o wide`, and
    /// inside a Ceph pod `ip route`.
    ///
    /// # Fix
    /// If the range only holds nodes' addresses, exclude them from it. Otherwise plan a maintenance window: daemons in
    /// the old and the new subnet may not reach each other, so I/O can stop until all have restarted. Give the NAD a
    /// subnet that nothing else uses, then restart the daemons one failure domain at a time.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Multus Prerequisites". whereabouts: README, `exclude`.
    "NET010" "nad-overlaps-cluster-network" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, Nodes, MonPods, MgrPods, MdsPods, RgwPods, OsdPods,
        OperatorPods, CephStatus, Objects,
    ],
    breaks: StorageNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let ranged: Vec<_> = networks.iter().map(|network| (network, network.ipam().spans())).collect();
    if ranged.iter().all(|(_, spans)| spans.is_empty()) {
        return Ok(Answered::NotApplicable("the NADs specify no range: their addresses come from elsewhere"));
    }
    let (nodes, (rows, operators)) = both(facts.nodes(), both(daemon_rows(facts), facts.operator_pods()))?;
    // A pod on the host network has the node's address.
    let hosts: BTreeSet<&str> = nodes.iter().map(|node| node.address.as_str()).collect();
    let rows = rows.into_iter().chain(operators).filter(|row| !row.is_done() && !hosts.contains(row.ip.as_str()));
    let rows: Vec<&PodRow> = rows.collect();
    let (own, gaps) = own_networks(facts, &rows)?;
    let mut findings = Vec::new();
    for (network, spans) in &ranged {
        let met: Vec<&Own> = own.iter().filter(|own| spans.iter().any(|it| overlap(&it.subnet, &own.net))).collect();
        if !met.is_empty() {
            findings.push(routed(network, &met, severity(facts)?));
            continue;
        }
        let taken = |address: &str| address.parse::<IpAddr>().is_ok_and(|ip| spans.iter().any(|span| span.holds(ip)));
        let taken: Vec<_> = nodes.iter().filter(|node| taken(&node.address)).collect();
        if !taken.is_empty() {
            findings.push(given_away(network, &taken));
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The subnet is a route inside every Ceph pod.
fn routed(network: &StorageNetwork<'_>, met: &[&Own], severity: Severity) -> Finding {
    let what = met.iter().take(1).map(|own| &own.what);
    let what = match met.len() {
        0 | 1 => say!("{}", listed(what)),
        count => say!("{} and {} more", listed(what), count - 1),
    };
    let summary = say!(
        "the {} network {} overlaps the cluster's own network: {} is in the subnet that Ceph pods reach over the storage interface",
        network.role,
        network.name(),
        what
    );
    finding(network, severity, summary, Remedy::proved(say!("choose a subnet that is not used by pods, Services or nodes for the NAD, and plan a maintenance window").then_interrupting(say!("daemons in the old and the new subnet may not reach each other, so I/O can stop until all have restarted"), say!("Give the NAD that subnet, then restart the daemons one failure domain at a time, monitors first")))).evidence(met.iter().take(4).map(|own| own.evidence.clone()))
}

/// Nodes may share the subnet, but not what is handed out of it.
fn given_away(network: &StorageNetwork<'_>, taken: &[&NodeRow]) -> Finding {
    let all = taken.iter().map(|node| say!("{} of {}", node.address, node.name));
    let summary = say!(
        "the {} network {} may assign a node's address to a daemon: {}",
        network.role,
        network.name(),
        listed(all)
    );
    let remedy = Remedy::proved(say!(
        "exclude the node addresses from the NAD's range (exclude, or its start and end); daemons that already have one of them get a new one when restarted"
    ));
    let seen =
        taken.iter().map(|node| Evidence::field(&ObjectRef::node(&node.name), "status.addresses", &node.address));
    finding(network, Severity::Warning, summary, remedy).evidence(seen.take(4))
}

fn finding(network: &StorageNetwork<'_>, severity: Severity, summary: Text, remedy: Remedy) -> Finding {
    let ranges = network.ipam().spans().into_iter().map(|it| format!("{} to {} in {}", it.first, it.last, it.subnet));
    network
        .finding(severity, summary, network.changed(remedy, None))
        .evidence(ranges.map(|it| network.config("ipam", it)))
}
