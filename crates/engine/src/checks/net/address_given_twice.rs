mod cures;

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use self::cures::{duplicate, without_record};
use super::multus_networks;
use crate::check::Answered;
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::StorageNetwork;
use crate::cure::records::SHOWN;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both, optional};
use crate::hop::records::{Book, books};
use crate::objects::ceph::{FsDump, Osd};
use crate::objects::kube::Pod;
use crate::{check, time};

check! {
    /// # What it finds
    /// Two Ceph daemons have the same address on a Multus network, or one has an address that whereabouts may give out again.
    ///
    /// # What it looks at
    /// Addresses in Ceph's maps that two daemons on a Multus network share (OSDs, MDS), and whether two running pods
    /// have them according to their `network-status`. Networks with `host-local` are covered by NET012. And the
    /// running daemons that the network's IPPool does not name.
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
    /// Delete the pod that has the address without a record: it gets another. If the other one is an OSD that is down, give
    /// the record to the first and delete that one instead, so that no PG stops. Then upgrade whereabouts:
    /// before 0.6, its ip-reconciler frees the addresses of pods that are just starting; until then, suspend the
    /// CronJob `ip-reconciler`.
    ///
    /// # References
    /// whereabouts, issue 207 and pull request 246; Rook: CRDs/Cluster/network-providers, "IPAM".
    "NET024" "address-given-twice" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, MonPods, MgrPods, MdsPods, RgwPods, OsdPods, OsdDump, FsDump, IpPools, Objects,
    ],
    breaks: StorageNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let ((osds, filesystems), (rows, books)) = both(
        both(facts.osd_dump(), facts.fs_dump().settled()),
        both(daemon_rows(facts), optional(books(facts, &networks))),
    )?;
    let (suspects, books) = (shared(&osds.osds, filesystems.ok()), books.unwrap_or_default());
    let unrecorded = unrecorded(&books, &rows);
    // Their addresses may be recorded for others, which no map of Ceph shows if those are mons, mgrs or gateways.
    let is_suspect =
        |row: &&PodRow| is_among(row, &suspects) || (!unrecorded.is_empty() && !row.name.starts_with("rook-ceph-osd-"));
    let others = rows
        .iter()
        .copied()
        .filter(|row| row.is_well() && is_suspect(row) && !unrecorded.iter().any(|it| it.name == row.name));
    let opened = facts.each(unrecorded.iter().copied().chain(others), |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut findings = Vec::new();
    for network in networks.iter().filter(|network| network.ipam().kind != "host-local") {
        let (own, doubles) = (
            Vec::from_iter(books.iter().filter(|it| it.network.selection == network.selection)),
            doubles(network, &opened.seen),
        );
        findings.extend(doubles.iter().map(|(address, pods)| duplicate(network, &own, *address, pods, &osds.osds)));
        let pods =
            opened.seen.iter().filter(|(row, pod)| unrecorded.iter().any(|it| it.name == row.name) && pod.is_ready());
        findings.extend(without_record(network, &own, pods.map(|(_, pod)| *pod), &doubles));
    }
    Ok(Answered::judged(findings).blind(opened.blind))
}

/// The first daemons on a network of whereabouts whose pool does not name them. The pool may be older than a new pod.
fn unrecorded<'r>(books: &[Book<'_>], rows: &[&'r PodRow]) -> Vec<&'r PodRow> {
    let named = BTreeSet::from_iter(books.iter().flat_map(|book| {
        book.pool.allocated().filter_map(move |(.., it)| Some((&book.network.selection, it.podref.split_once('/')?.1)))
    }));
    let lacks = |row: &PodRow| {
        books.iter().any(|it| it.network.carries(row) && !named.contains(&(&it.network.selection, &*row.name)))
    };
    rows.iter()
        .copied()
        .filter(|row| row.is_well() && !row.has_started_within(time::FIRST_RETRIES) && lacks(row))
        .take(SHOWN)
        .collect()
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
