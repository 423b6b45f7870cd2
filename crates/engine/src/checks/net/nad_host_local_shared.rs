use std::collections::BTreeSet;

use super::address_given_twice::{Doubles, doubles, hosts, is_among, shared};
use super::multus_networks;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::net::shared_ipam::{converted, runs_whereabouts};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both, optional};
use crate::lang::clauses;
use crate::objects::ceph::Osd;
use crate::objects::kube::Pod;
use crate::objects::multus::NETWORK_STATUS;
use crate::say;

check! {
    /// # What it finds
    /// A NAD uses host-local, so pods on different nodes can get the same address.
    ///
    /// # What it looks at
    /// Storage networks whose addresses come from `host-local` while Ceph daemons run on several nodes, and the
    /// addresses that the daemons got: any that two pods share.
    ///
    /// # Why it matters
    /// host-local tracks allocations in files on each node, so every node hands out the same range from the same start.
    /// Two daemons with the same address take turns receiving each other's traffic: OSDs are marked down and report
    /// that they were wrongly marked down, and heartbeats are slow. Until that happens, it is a risk with each new pod.
    ///
    /// # Confirm by hand
    /// `kubectl -n rook-ceph get pods -o yaml | grep -A3 net1`, or `ceph osd dump`: two OSDs with the same address.
    ///
    /// # Fix
    /// Switch the NAD to whereabouts, which must run on every node, with a range above the addresses in use. Running
    /// pods keep their addresses. Of two pods with the same address, delete one, so that it gets a new one.
    ///
    /// # References
    /// containernetworking/plugins: host-local; Rook: CRDs/Cluster/network-providers, "IPAM"; whereabouts.
    "NET012" "nad-host-local-shared" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, MonPods, MgrPods, MdsPods, RgwPods, OsdPods, OsdDump, Objects,
        DaemonSets, Nodes,
    ],
    breaks: StorageNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    if !networks.iter().any(is_host_local) {
        return Ok(Answered::passed());
    }
    let (mut rows, dump) = both(daemon_rows(facts), facts.osd_dump().settled())?;
    let local = networks.iter().filter(|network| is_shared(network, &rows));
    let local: Vec<_> = local.map(|network| (network, nodes_on(network, &rows))).collect();
    if local.is_empty() {
        return Ok(Answered::passed());
    }
    // Ceph's own map may be older than the pods; it says which of them to open first.
    let osds: &[Osd] = dump.map_or(&[], |dump| &dump.osds);
    let suspects = shared(osds, None);
    rows.sort_by_key(|row| !is_among(row, &suspects));
    let opened = facts.each(rows.into_iter().filter(|row| row.is_well()), |facts, row| facts.pod(&row.ns, &row.name));
    let (opened, remedies) = both(opened, facts.each(&local, |facts, (network, _)| replace_ipam(facts, network)))?;
    let findings = remedies
        .seen
        .into_iter()
        .map(|((network, nodes), remedy)| finding(network, *nodes, &doubles(network, &opened.seen), osds, remedy));
    Ok(Answered::judged(findings.collect()).blind(opened.blind))
}

/// No pod of the network starts on a node without whereabouts.
fn replace_ipam(facts: &Facts<'_>, network: &StorageNetwork<'_>) -> Result<Remedy, Gap> {
    let config = network.attachment.map_or(Ok(None), |nad| converted(facts, network, &nad.spec.config));
    let (runs, config) = both(optional(runs_whereabouts(facts)), optional(config))?;
    let change = say!("change the NAD's ipam to whereabouts, with a range above the addresses in use");
    let summary = match runs {
        Some(true) => change,
        _ => say!("make sure that whereabouts runs on every node; then {}", change),
    };
    let mut remedy = network.changed(Remedy::proved(summary), config.flatten().as_deref());
    for step in remedy.steps.iter_mut().filter(|it| runs != Some(true) && !it.only_reads()) {
        *step = step.clone().when("when whereabouts runs on every node");
    }
    Ok(remedy)
}

/// Whether several nodes hand out the addresses of this network, each for itself.
pub(crate) fn is_shared(network: &StorageNetwork<'_>, rows: &[&PodRow]) -> bool {
    is_host_local(network) && nodes_on(network, rows) > 1
}

fn is_host_local(network: &StorageNetwork<'_>) -> bool {
    network.ipam().kind == "host-local"
}

/// On how many nodes the daemons of this network run.
fn nodes_on(network: &StorageNetwork<'_>, rows: &[&PodRow]) -> usize {
    let placed = rows.iter().filter(|row| network.carries(row) && !row.node.is_empty());
    placed.map(|row| &row.node).collect::<BTreeSet<_>>().len()
}

fn finding(
    network: &StorageNetwork<'_>,
    nodes: usize,
    doubles: &Doubles<'_>,
    osds: &[Osd],
    mut remedy: Remedy,
) -> Finding {
    let (full, ipam) = (network.name(), network.config("ipam.type", "host-local"));
    let Some((address, pods)) = doubles.first_key_value() else {
        let summary = say!(
            "the {} network {} uses host-local on {} nodes: each node allocates from the same range, so two pods will get the same address",
            network.role,
            full,
            nodes
        );
        remedy.summary = say!("{}; daemons pick it up when they restart", remedy.summary);
        return network.finding(Severity::Warning, summary, remedy).evidence([ipam]);
    };
    let who = |pod: &&Pod| say!("{} on {}", pod.metadata.name, pod.spec.node_name);
    let summary = say!(
        "address {} in the {} network {} is assigned to {} pods ({}), as host-local knows only its own node",
        address,
        network.role,
        full,
        pods.len(),
        clauses(pods.iter().map(who))
    )
    .with_headline(say!(
        "{} pods have the address {} in {}: its host-local IPAM allocates addresses separately on each node",
        pods.len(),
        address,
        full
    ));
    let of = |pod: &Pod| osds.iter().find(|osd| daemon_place(pod) == Some(Place::daemon("osd", osd.osd)));
    let is_down = |pod: &&&Pod| of(pod).is_some_and(|osd| osd.up == 0);
    let deleted = doubles.values().filter_map(|pods| pods.iter().find(is_down).or(pods.last()));
    // With host-local a new pod may get another address that is in use.
    let is_patched = remedy.steps.iter().any(|it| it.acts_now() && it.edited().is_none());
    let deletions = deleted.map(|pod| if is_patched { delete(pod) } else { delete(pod).after_that() });
    remedy.summary = say!("{}; then delete one pod of each pair, so that it gets a new address", remedy.summary);
    let remedy = remedy.steps(deletions);
    let all = || doubles.iter().flat_map(|(address, pods)| pods.iter().map(move |pod| (address.to_string(), *pod)));
    let status =
        all().map(|(address, pod)| Evidence::field(&ObjectRef::pod(pod), NETWORK_STATUS, format!("{full} {address}")));
    let map = all().filter_map(|(address, pod)| {
        let osd = of(pod).filter(|osd| hosts(osd).any(|host| host == address))?;
        let up = if osd.up == 0 { "down" } else { "up" };
        Some(Evidence::ceph("osd dump", format!("osd.{} {up} {address}", osd.osd)))
    });
    network
        .finding(Severity::Critical, summary, remedy)
        .at(all().filter_map(|(_, pod)| daemon_place(pod)))
        .evidence([ipam])
        .evidence(status)
        .evidence(map)
}
