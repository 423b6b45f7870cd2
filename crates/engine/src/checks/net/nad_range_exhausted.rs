mod holders;
mod wider;

use std::collections::BTreeMap;

use self::holders::{Idle, idle};
use self::wider::{in_use, widen};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::findings::sandbox::{Blame, Failure, attachments, failures};
use crate::hop::records::{Book, books};
use crate::objects::multus::NetworkAttachment;
use crate::{plural, say};

check! {
    /// # What it finds
    /// A whereabouts or host-local range has no free address for new pods.
    ///
    /// # What it looks at
    /// Pods that are stuck because host-local or whereabouts has no free address, with the plugin's own message, and
    /// which pods whereabouts is holding that range's addresses for: pods that are gone, or the stuck pods themselves;
    /// and the whereabouts IPPools behind the cluster's storage networks, compared with the ranges in their NADs. An
    /// exhausted Kube-OVN Subnet is covered by OVN008.
    ///
    /// # Why it matters
    /// Every Ceph daemon takes an address on the public network, every OSD another on the cluster network, and the
    /// operator's canary job one for each reconcile. Without a free one, a daemon that restarts stays down, and the
    /// reconcile stops. whereabouts allocates cluster-wide, host-local on each node separately.
    ///
    /// # Confirm by hand
    /// `kubectl get ippools.whereabouts.cni.cncf.io -A -o yaml` compared with `range`, `range_start` and `range_end` in
    /// the NAD; for host-local, the files under `/var/lib/cni/networks/<network>` on the node.
    ///
    /// # Fix
    /// Release the addresses of pods that are gone (NET015), or widen the range within its subnet, up to the next address of a node or another NAD: running daemons keep
    /// their addresses. For host-local, delete the files on the node for containers that no longer exist.
    ///
    /// # References
    /// whereabouts: README, "Core Parameters"; containernetworking/plugins: host-local. Rook:
    /// CRDs/Cluster/network-providers.
    "NET009" "nad-range-exhausted" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, SandboxEvents, IpPools, MonPods, MgrPods, MdsPods, RgwPods,
        OsdPods, Nodes, PodTables, Objects,
    ],
    breaks: Addresses,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (failures, attachments) = both(failures(facts), attachments(facts))?;
    let mut gaps = failures.blind;
    let networks = if attachments.is_empty() { Vec::new() } else { storage_networks(facts)? };
    gaps.extend(networks.iter().filter_map(StorageNetwork::masked));
    let books = known(books(facts, &networks).settled()?, &mut gaps).unwrap_or_default();
    // whereabouts has one pool for all nodes, so their failures are one fault.
    let mut faults: BTreeMap<String, (Option<&NetworkAttachment>, Vec<Failure<'_>>)> = BTreeMap::new();
    let is_full = |failure: &Failure<'_>| matches!(failure.blame, Blame::PoolExhausted | Blame::RangeExhausted);
    for failure in failures.groups.into_iter().filter(is_full) {
        let network = failure.network(attachments);
        let shared = network.filter(|_| failure.blame == Blame::PoolExhausted);
        let key = shared.map_or_else(|| format!("{} {}", failure.node, failure.error), NetworkAttachment::full_name);
        faults.entry(key).or_insert((network, Vec::new())).1.push(failure);
    }
    let mut told: BTreeMap<String, Finding> = BTreeMap::new();
    for (key, (network, all)) in faults {
        let shared = network.filter(|nad| nad.full_name() == key);
        let waiting = all.iter().flat_map(|failure| &failure.events).map(|event| &event.involved_object);
        let waiting = waiting.map(|pod| (pod.namespace.as_str(), pod.name.as_str())).collect();
        let is_storage = networks.iter().any(|it| it.name() == key);
        let idle = shared.map_or(Ok(None), |nad| idle(facts, nad, &waiting, !is_storage)).settled()?;
        let idle = known(idle, &mut gaps).flatten();
        told.extend(failing(facts, all, network, idle)?.map(|finding| (key, finding)));
    }
    for book in books {
        let full = book.network.name();
        let known = match told.remove(&full) {
            None if book.is_full() => Some(full_pool(facts, &book)?),
            known => known,
        };
        if let Some(finding) = known {
            told.insert(full, finding.evidence([book.counted(), needed(facts, book.network)?]));
        }
    }
    Ok(Answered::judged(told.into_values().collect()).blind(gaps))
}

/// Pods that got no address.
fn failing(
    facts: &Facts<'_>,
    all: Vec<Failure<'_>>,
    network: Option<&NetworkAttachment>,
    idle: Option<Idle>,
) -> Result<Option<Finding>, Gap> {
    let nodes: Vec<Place> = all.iter().map(|it| Place::node(&it.node)).collect();
    let (cluster, Some(failure)) = (facts.cluster()?, Failure::merged(all)) else { return Ok(None) };
    let place = network.map(|nad| Place::Network(nad.full_name()));
    let finding = if failure.blame == Blame::PoolExhausted {
        let full = network.map_or_else(|| say!("a network"), |nad| say!("{}", nad.full_name()));
        let object = network.map_or_else(|| failure.object(), |nad| ObjectRef::of::<NetworkAttachment>(&nad.metadata));
        let victims = failure.victims(cluster);
        match idle {
            Some(Idle { size, holders, commands, evidence }) => {
                let summary = say!(
                    "the range of {} ({}) has no free addresses: whereabouts still holds {}, which it never released; {} cannot start",
                    full,
                    plural!(size, "1 address", "{} addresses"),
                    holders,
                    victims
                );
                let remedy = release().steps(commands);
                let finding = failure.finding(cluster, object, summary, remedy);
                // Key evidence goes first.
                Finding { evidence: evidence.into_iter().chain(finding.evidence).collect(), ..finding }
            }
            None => {
                let summary = say!("the IP range of network {} has no free addresses: {} cannot start", full, victims);
                let (holders, remedy) = both(in_use(facts, network), widen(facts, network, &failure.node))?;
                let summary = holders.into_iter().fold(summary, |summary, it| say!("{}; {}", summary, it));
                failure.finding(cluster, object, summary, remedy)
            }
        }
    } else {
        on_a_node(cluster, &failure, network)
    };
    Ok(Some(finding.at(nodes).at(place)))
}

/// host-local counts on each node for itself.
fn on_a_node(cluster: &Cluster, failure: &Failure<'_>, network: Option<&NetworkAttachment>) -> Finding {
    let node = failure.node_name();
    let named = network.map_or_else(|| say!("the host-local network"), |nad| say!("{}", nad.full_name()));
    let summary =
        say!("{} has no free addresses left on {}: {} cannot start there", named, node, failure.victims(cluster));
    let remedy = Remedy::advice(say!(
        "compare the files under /var/lib/cni/networks on {} with the pods running there, and delete those for containers that are gone, or give the network a larger range",
        node
    ));
    let kept = network.map_or_else(|| "host-local".to_owned(), NetworkAttachment::full_name);
    failure.finding(cluster, failure.object(), summary, remedy).detail(kept)
}

/// Nothing hangs yet.
fn full_pool(facts: &Facts<'_>, book: &Book<'_>) -> Result<Finding, Gap> {
    let node = facts.nodes()?.iter().find(|it| it.is_ready()).map_or("", |it| &it.name);
    let summary = say!(
        "the {} network {} has no free addresses: all {} are allocated, and the next new pod cannot start",
        book.network.role,
        book.network.name(),
        book.span.size()
    );
    Ok(book.network.finding(Severity::Warning, summary, widen(facts, book.network.attachment, node)?))
}

/// How many addresses Ceph takes of a network.
fn needed(facts: &Facts<'_>, network: &StorageNetwork<'_>) -> Result<Evidence, Gap> {
    let daemons = daemon_rows(facts)?.into_iter().filter(|row| !row.is_replaced() && network.carries(row)).count();
    let excerpt = format!("{daemons} Ceph daemons need an address each, and the operator's canary job one more");
    Ok(Evidence::field(&network.object(), "addresses needed", excerpt))
}

/// The fix for addresses reserved but unused.
fn release() -> Remedy {
    Remedy::proved(say!(
        "remove these allocations from the IPPool, along with their address reservations: the waiting pods then start automatically. If a patch fails, the allocation has changed: leave its reservation too. Every unclean node shutdown leaves such allocations behind, so also give the range some spare addresses (`range_end` in the NAD)"
    ))
}
