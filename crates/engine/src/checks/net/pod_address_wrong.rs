mod outside_subnets;

use std::collections::BTreeMap;
use std::net::IpAddr;

use ipnet::IpNet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::driver_object;
use crate::cluster::names::grouped;
use crate::cluster::net::pod_cidrs;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, Select, Settled, both, known};
use crate::findings::recreate::{Addressed, address_of, readdressed};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, Node};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A Rook pod's address is a duplicate, or outside its podCIDR or Subnet.
    ///
    /// # What it looks at
    /// The addresses of Rook's pods on the pod network: whether two running pods have the same one, and whether they
    /// are in one of the Subnets with Kube-OVN, or otherwise in their node's `podCIDR`. The latter is checked if
    /// volumes are refused or a pod is unhealthy, and evaluated only if the pods on most other nodes are in theirs:
    /// some CNI plugins assign addresses in their own way.
    ///
    /// # Why it matters
    /// Nothing has a route to such a pod, and it gets no replies: a monitor or OSD is unreachable, and a CSI controller
    /// hangs on every volume, although all pods are Running and Ceph is healthy.
    ///
    /// # Confirm by hand
    /// `kubectl get pods -A -o wide --sort-by=.status.podIP`, and
    /// `kubectl get nodes -o custom-columns=NODE:.metadata.name,RANGE:.spec.podCIDR`.
    ///
    /// # Fix
    /// The runtime uses the first file in `/etc/cni/net.d` by name. On a new node that may be the default from
    /// containerd (`10-containerd-net.conflist`), CRI-O or Podman instead of the one from the cluster's CNI plugin.
    /// Move it away, and delete that node's pods that are on the pod network: they come back with correct addresses.
    ///
    /// # References
    /// Flannel, issue 1437; containerd: script/setup/install-cni.
    "NET025" "pod-address-wrong" Net,
    needs: [
        Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods,
        CsiDeployments, DaemonSets, ProvisionEvents, MountEvents, AttachEvents, Objects, Discovery, Subnets,
    ],
    breaks: PodReached,
}

/// CNI plugins that give each node a range of their own, one after the other as Kubernetes does: the ranges of most nodes
/// may be the same, and the others are healthy, too.
const OWN_RANGES: &[&str] = &["cilium", "anetd", "ovnkube-node"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (pods, nodes) = both(rook_pods(facts), facts.nodes())?;
    // A namespace of operator and cluster in one is in two tables.
    let rows: BTreeMap<&str, &PodRow> = pods.rows.iter().map(|row| (row.name.as_str(), *row)).collect();
    let nodes = nodes.iter().filter(|node| node.is_ready()).map(|node| (node.name.as_str(), node)).collect();
    let addressed = rows.into_values().filter_map(|row| Some((row, own_address(row, &nodes)?)));
    let mut addressed: Vec<Addressed<'_>> = addressed.collect();
    let mut gaps = pods.blind;
    let is_asked =
        is_amiss(facts, &pods.rows)? && known(facts.daemon_sets().settled()?, &mut gaps).is_some_and(by_node);
    let ranges = match is_asked {
        true => known(facts.list::<Node>(None, Select::all()).settled()?, &mut gaps).unwrap_or_default(),
        false => &[],
    };
    // A node may have more addresses than its row shows, and host-network pods use one of them.
    let users = grouped(addressed.iter().map(|(row, address)| (*address, *row)));
    let twice = |address: &IpAddr| users.get(address).is_some_and(|users| users.len() > 1);
    let out = outside(&addressed, ranges).into_iter().flat_map(|(_, pods)| pods);
    let suspects = addressed.iter().filter(|(_, address)| twice(address)).copied().chain(out);
    let suspects: BTreeMap<&str, &PodRow> = suspects.map(|(row, _)| (row.name.as_str(), row)).collect();
    let opened = facts.each(suspects.values().copied(), |facts, row| facts.pod(&row.ns, &row.name))?;
    let is_proved = |row: &PodRow| opened.seen.iter().any(|(it, pod)| it.name == row.name && !pod.spec.host_network);
    addressed.retain(|(row, _)| !suspects.contains_key(row.name.as_str()) || is_proved(row));
    gaps.extend(opened.blind);
    let outside = outside(&addressed, ranges);
    let mut findings = outside_subnets::findings(facts, &addressed, &mut gaps)?;
    for (node, pods) in &outside {
        findings.push(out_of_range(node, pods, ranges).also(drivers(facts, pods)?));
    }
    let is_reported = |row: &PodRow| outside.iter().any(|(node, _)| node.metadata.name == row.node);
    let by_address = grouped(addressed.iter().map(|(row, address)| (*address, *row)));
    for (address, rows) in by_address.iter().filter(|(_, rows)| !rows.iter().any(|row| is_reported(row))) {
        if let [one, other, ..] = rows.as_slice() {
            findings
                .push(given_twice(*address, one, other).also(drivers(facts, &[(*one, *address), (*other, *address)])?));
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The address of a pod that runs on a Ready node; not where it is that of the node itself.
fn own_address(row: &PodRow, ready: &BTreeMap<&str, &NodeRow>) -> Option<IpAddr> {
    let node = ready.get(row.node.as_str())?;
    let runs = row.status == "Running" && !node.address.is_empty() && row.ip != node.address;
    row.ip.parse().ok().filter(|_| runs)
}

/// Whether pods get their addresses from the `podCIDR` of their node.
fn by_node(sets: &[DaemonSet]) -> bool {
    !sets.iter().any(|set| OWN_RANGES.contains(&set.metadata.name.as_str()))
}

/// Whether anything calls for a look at the nodes, which are large.
fn is_amiss(facts: &Facts<'_>, rows: &[&PodRow]) -> Result<bool, Gap> {
    let events = both(facts.provision_events().settled(), facts.mount_events().settled());
    let (events, attach) = both(events, facts.attach_events().settled())?;
    let events = [events.0, events.1, attach];
    Ok(!events.iter().all(|it| it.as_ref().is_ok_and(|events| events.is_empty()))
        || rows.iter().any(|row| !row.is_well()))
}

/// The nodes with pods outside their range, with these pods; none unless the pods of more nodes all lie in theirs.
fn outside<'s>(pods: &[Addressed<'s>], nodes: &'s [Node]) -> Vec<(&'s Node, Vec<Addressed<'s>>)> {
    let by_node = grouped(pods.iter().map(|pod| (pod.0.node.as_str(), *pod)));
    let (mut right, mut wrong) = (0, Vec::new());
    for node in nodes {
        let ranges = pod_cidrs(node);
        let here = by_node.get(node.metadata.name.as_str()).into_iter().flatten();
        let here: Vec<Addressed<'_>> =
            here.filter(|(_, it)| ranges.iter().any(|range| alike(range, it))).copied().collect();
        let out: Vec<_> =
            here.iter().filter(|(_, it)| !ranges.iter().any(|range| range.contains(it))).copied().collect();
        match (here.is_empty(), out.is_empty()) {
            (true, _) => {}
            (_, true) => right += 1,
            (_, false) => wrong.push((node, out)),
        }
    }
    if right >= 2 && right > wrong.len() { wrong } else { Vec::new() }
}

/// Whether both are of IPv4, or of IPv6.
fn alike(range: &IpNet, address: &IpAddr) -> bool {
    range.addr().is_ipv4() == address.is_ipv4()
}

/// The drivers whose controllers are among the pods: they link a pending PVC to the finding.
fn drivers(facts: &Facts<'_>, pods: &[Addressed<'_>]) -> Result<Vec<ObjectRef>, Gap> {
    let controllers = plugins(facts)?.into_iter().filter(Plugin::is_controller);
    let here = controllers.filter(|controller| pods.iter().any(|(row, _)| controller.owns(row)));
    Ok(here.map(|controller| driver_object(controller.driver())).collect())
}

fn out_of_range(node: &Node, pods: &[Addressed<'_>], nodes: &[Node]) -> Finding {
    let name = &node.metadata.name;
    let object = ObjectRef::of::<Node>(&node.metadata);
    let names = listed(pods.iter().map(|(row, _)| row.name.as_str()));
    let summary = say!(
        "pods on node {} have addresses outside its podCIDR {}, so they are unreachable and cannot reach anything: {}",
        name,
        listed(&node.spec.pod_cidrs),
        names
    );
    let fix = say!(
        "leave only the cluster's CNI plugin configuration in /etc/cni/net.d on {}: the first file by name wins, and here that is a different one, usually the container runtime's default (10-containerd-net.conflist, 100-crio-bridge.conflist). Then delete that node's pods that are on the pod network; they come back with correct addresses",
        name
    );
    let owner =
        |address: &IpAddr| nodes.iter().find(|other| pod_cidrs(other).iter().any(|range| range.contains(address)));
    let evidence = pods.iter().take(4).map(|(row, address)| {
        let whose =
            owner(address).map(|other| format!(", in the range of {}", other.metadata.name)).unwrap_or_default();
        address_of(row, format!("{address}{whose}"))
    });
    readdressed(name, (summary, fix), None, pods)
        .evidence([Evidence::field(&object, "spec.podCIDRs", node.spec.pod_cidrs.join(", "))])
        .evidence(evidence)
}

fn given_twice(address: IpAddr, one: &PodRow, other: &PodRow) -> Finding {
    let summary = say!(
        "two running pods have the same address {}: {} on {} and {} on {}",
        address,
        one.name,
        one.node,
        other.name,
        other.node
    );
    let remedy = Remedy::proved(say!(
        "delete one of the pods so that it gets a new address (an OSD or monitor only if the others can do without it). Then find out why the CNI plugin assigned it twice: /etc/cni/net.d must have the same configuration on both nodes, and the plugin's address list must not have been cleared"
    ))
    .step(Mutation::Restart(Object::pod(&one.ns, &one.name)).into())
    .step(Command::reads("ls /etc/cni/net.d").on(format!("{} and {}", one.node, other.node)));
    let object = |row: &PodRow| ObjectRef::pod_row(row, &row.ns, row.name.as_str());
    Finding::critical(object(one), summary, remedy)
        .also([object(other)])
        .detail(address.to_string())
        .at([one, other].into_iter().filter_map(daemon_of))
        .at([Place::node(&one.node), Place::node(&other.node)])
        .evidence([one, other].map(|row| address_of(row, address)))
}
