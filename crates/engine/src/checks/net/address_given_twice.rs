use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use serde_json::json;

use super::multus_networks;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::StorageNetwork;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::lang::clauses;
use crate::objects::ceph::{FsDump, Osd};
use crate::objects::kube::Pod;
use crate::objects::multus::NETWORK_STATUS;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Two Ceph daemons have the same address on a Multus network.
    ///
    /// # What it looks at
    /// Addresses in Ceph's maps that two daemons on a Multus network share (OSDs, MDS), and whether two running pods
    /// have them according to their `network-status`. Networks with `host-local` are covered by NET012.
    ///
    /// # Why it matters
    /// The two take turns receiving each other's traffic: OSDs are marked down and report that they were wrongly marked
    /// down, and the one that started last usually wins.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -o yaml | grep -A3 net1`, and the lines for the address in `kubectl get
    /// ippools.whereabouts.cni.cncf.io -A -o yaml`.
    ///
    /// # Fix
    /// Delete the less critical pod (an MDS or RGW before an OSD): it gets another address. Then upgrade whereabouts:
    /// before 0.6, its ip-reconciler frees the addresses of pods that are just starting; until then, suspend the
    /// CronJob `ip-reconciler`.
    ///
    /// # References
    /// whereabouts, issue 207 and pull request 246; Rook: CRDs/Cluster/network-providers, "IPAM".
    "NET024" "address-given-twice" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, MonPods, MgrPods, MdsPods, RgwPods, OsdPods, OsdDump, FsDump, Objects,
    ],
    breaks: StorageNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let (osds, filesystems) = both(facts.osd_dump(), facts.fs_dump().settled())?;
    let suspects = shared(&osds.osds, filesystems.ok());
    if suspects.is_empty() {
        return Ok(Answered::passed());
    }
    let rows = daemon_rows(facts)?;
    let is_suspect = |row: &&PodRow| row.is_well() && is_among(row, &suspects);
    let opened = facts.each(rows.into_iter().filter(is_suspect), |facts, row| facts.pod(&row.ns, &row.name))?;
    let findings = networks.iter().filter(|network| network.ipam().kind != "host-local").flat_map(|network| {
        doubles(network, &opened.seen).into_iter().map(move |(address, pods)| finding(network, address, &pods))
    });
    Ok(Answered::judged(findings.collect()).blind(opened.blind))
}

/// How the pods of daemons begin that share an address in Ceph's maps: `rook-ceph-osd-1-`.
pub(super) fn shared(osds: &[Osd], filesystems: Option<&FsDump>) -> BTreeSet<String> {
    let mut owners: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for osd in osds {
        for host in hosts(osd) {
            owners.entry(host).or_default().insert(format!("rook-ceph-osd-{}-", osd.osd));
        }
    }
    let active = filesystems.iter().flat_map(|dump| &dump.filesystems).flat_map(|entry| entry.mdsmap.info.values());
    for mds in active.chain(filesystems.iter().flat_map(|dump| &dump.standbys)) {
        for address in &mds.addrs.addrvec {
            owners.entry(address.host()).or_default().insert(format!("rook-ceph-mds-{}-", mds.name));
        }
    }
    owners.remove("0.0.0.0");
    owners.into_values().filter(|names| names.len() > 1).flatten().collect()
}

/// Whether a pod is one of those.
pub(super) fn is_among(row: &PodRow, shared: &BTreeSet<String>) -> bool {
    row.name.match_indices('-').any(|(at, _)| shared.contains(&row.name[..=at]))
}

/// The addresses of an OSD in the map, without ports.
pub(super) fn hosts(osd: &Osd) -> impl Iterator<Item = &str> {
    osd.public_addrs.addrvec.iter().chain(&osd.cluster_addrs.addrvec).map(|address| address.host())
}

/// Addresses, each with the pods that have it.
pub(super) type Doubles<'p> = BTreeMap<IpAddr, Vec<&'p Pod>>;

/// The addresses of a network that more than one of these pods has.
pub(super) fn doubles<'p>(network: &StorageNetwork<'_>, pods: &[(&PodRow, &'p Pod)]) -> Doubles<'p> {
    let mut owners = Doubles::new();
    for (_, pod) in pods {
        for address in network.interface_of(pod).iter().flat_map(|interface| interface.addresses()) {
            owners.entry(address).or_default().push(pod);
        }
    }
    owners.retain(|_, pods| pods.len() > 1);
    owners
}

fn finding(network: &StorageNetwork<'_>, address: IpAddr, pods: &[&Pod]) -> Finding {
    let full = network.name();
    let who = |pod: &&Pod| say!("{} on {}", pod.metadata.name, pod.spec.node_name);
    let summary = say!(
        "two pods have the same address {} in the {} network {}: {}",
        address,
        network.role,
        full,
        clauses(pods.iter().map(who))
    );
    let is_osd = |pod: &&&Pod| pod.metadata.name.starts_with("rook-ceph-osd-");
    let remedy = Remedy::proved(say!(
        "delete one of the pods so that it gets a new address (an OSD only if none of the others can be deleted). Then upgrade whereabouts: before 0.6, its ip-reconciler frees the addresses of pods that are still starting. Until then, suspend the ip-reconciler CronJob"
    )).steps(pods.iter().find(|pod| !is_osd(pod)).or(pods.last()).map(|pod| delete(pod)));
    let suspend =
        Mutation::patch(Object::new("cronjob", "kube-system", "ip-reconciler"), json!({"spec": {"suspend": true}}));
    let remedy = remedy.step(Command::from(suspend).when("with whereabouts before 0.6, until it is upgraded"));
    let status =
        pods.iter().map(|pod| Evidence::field(&ObjectRef::pod(pod), NETWORK_STATUS, format!("{full} {address}")));
    network
        .finding(Severity::Critical, summary, remedy)
        .detail(address.to_string())
        .at(pods.iter().filter_map(|pod| daemon_place(pod)))
        .at(pods.iter().map(|pod| Place::node(&pod.spec.node_name)))
        .evidence(status)
}
