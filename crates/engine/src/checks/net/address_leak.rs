pub mod whereabouts;

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use self::whereabouts::{Book, Given, books, release, reservations};
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::net::daemon_rows;
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::tables::PodRow;
use crate::facts::{CephCommand, Fact, Facts, Gap, Unknown, Why, both, kinds};
use crate::objects::address::is_masked;
use crate::objects::ceph::Addresses;
use crate::objects::kube::Pod;
use crate::objects::multus::interfaces;
use crate::objects::whereabouts::Reservation;
use crate::products::whereabouts::{CONFIG, RECONCILER, RECONCILER_MANIFEST};
use crate::{plural, say};

check! {
    /// # What it finds
    /// Addresses in a whereabouts IPPool are held for pods that no longer exist.
    ///
    /// # What it looks at
    /// The whereabouts IPPools behind the cluster's storage networks: allocations whose pod no longer exists. Each is
    /// reported only if all nodes are Ready, since a lost node keeps running its pods, and if neither a pod's
    /// network-status nor Ceph's own maps (OSDs, monitors, MDS) still have the address.
    ///
    /// # Why it matters
    /// A node that goes down without a clean shutdown never releases its pods' addresses. whereabouts looks for such
    /// leaks once a day, at 04:30. With a small range, the pods that come back find no free address until then. While
    /// free addresses remain, this is informational.
    ///
    /// # Confirm by hand
    /// `kubectl get ippools.whereabouts.cni.cncf.io -A -o yaml`, and for each `podref` `kubectl get pod`.
    ///
    /// # Fix
    /// Check twice, ten minutes apart: a pod that is being deleted releases its address on its own. Then remove the
    /// allocation, with a test that it is still the same one, along with the address's reservation. `kubectl rookdoctor
    /// fix NET015` records what it sees; run again ten minutes later, it releases what it still finds. Or let
    /// whereabouts do it: from 0.9.4 on, through the Deployment `whereabouts-reconciler`, which an upgrade has to
    /// install; up to 0.9.3, on the `cron-expression` schedule in its ConfigMap `whereabouts-config`.
    ///
    /// # References
    /// whereabouts: ip-control-loop, doc/crds/reconciler-deployment.yaml, issues 176 and 207; objects IPPool and OverlappingRangeIPReservation.
    "NET015" "address-leak" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, IpPools, Nodes, MonPods, MgrPods, MdsPods, RgwPods, OsdPods,
        OsdDump, FsDump, QuorumStatus, PodTables, Objects,
    ],
    breaks: Returned,
    cures: ReleaseAddresses,
}

/// Leaked addresses, per pool.
pub struct Leaks<'n> {
    pub books: Vec<(Book<'n>, Vec<Given<'n>>)>,
    pub reservations: &'n [Reservation],
}

/// The leaks found, or the result that explains why there is nothing to report.
type Looked<'n> = Result<Leaks<'n>, Answered>;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = storage_networks(facts)?;
    let Leaks { books, reservations } = match look(facts, &networks)? {
        Ok(leaks) => leaks,
        Err(answered) => return Ok(answered),
    };
    // Two ranges of one pool are one finding.
    let mut findings: BTreeMap<&str, Finding> = BTreeMap::new();
    for (book, leaks) in books.iter().filter(|(_, leaks)| !leaks.is_empty()) {
        let finding = findings.entry(&book.pool.metadata.name).or_insert_with(|| finding_of(book, leaks, reservations));
        finding.at.insert(book.network.place());
    }
    Ok(Answered::judged(findings.into_values().collect()))
}

/// The leaks, with the same proofs as the finding has; none where one of them could not be had.
pub fn leaks<'n>(facts: &Facts<'n>, networks: &'n [StorageNetwork<'n>]) -> Result<Option<Leaks<'n>>, Gap> {
    match look(facts, networks)? {
        Ok(leaks) => Ok(Some(leaks)),
        Err(Answered::Judged { blind: gaps, .. }) => {
            gaps.into_iter().next().map_or(Ok(None), |it| Err(Gap::Unknown(it)))
        }
        Err(Answered::NotApplicable(_)) => Ok(None),
    }
}

fn look<'n>(facts: &Facts<'n>, networks: &'n [StorageNetwork<'n>]) -> Result<Looked<'n>, Gap> {
    let books = books(facts, networks)?;
    if books.is_empty() {
        return Ok(Err(Answered::NotApplicable("whereabouts assigns no addresses on the cluster's storage networks")));
    }
    let rows = daemon_rows(facts)?;
    let mut suspects: Vec<Vec<Given<'n>>> = books.iter().map(|book| book.named().collect()).collect();
    let ours = facts.cluster()?.ns.as_str();
    let is_daemon = |leak: &Given<'_>| leak.ns == ours && rows.iter().any(|row| row.name == leak.pod);
    suspects.iter_mut().for_each(|leaks| leaks.retain(|leak| !is_daemon(leak)));
    // Other pods may be on these networks: one table per namespace shows them.
    let namespaces: BTreeSet<&str> = suspects.iter().flatten().map(|leak| leak.ns).collect();
    let tables = facts.each(namespaces, |facts, ns| facts.pods_where(ns, ""))?;
    let gone = |leak: &Given<'_>| {
        let table = tables.seen.iter().find(|(ns, _)| *ns == leak.ns);
        table.is_some_and(|(_, rows)| rows.iter().all(|row| row.name != leak.pod))
    };
    suspects.iter_mut().for_each(|leaks| leaks.retain(gone));
    if suspects.iter().all(Vec::is_empty) {
        return Ok(Err(Answered::passed().blind(tables.blind)));
    }
    let nodes = facts.nodes()?;
    if !nodes.iter().all(|node| node.is_ready()) {
        return Ok(Err(Answered::NotApplicable(
            "a node is not Ready: pods that are gone from the API may still be running there",
        )));
    }
    let hosts: BTreeSet<&str> = nodes.iter().map(|node| node.address.as_str()).collect();
    let others = tables.seen.iter().flat_map(|(_, rows)| rows.iter());
    let others = others.filter(|row| !row.is_done() && !row.ip.is_empty() && !hosts.contains(row.ip.as_str()));
    let unbooked = unbooked(&books, rows.into_iter().chain(others));
    let (mut used, (in_pods, mut gaps)) = both(in_ceph(facts), in_pods(facts, &unbooked))?;
    used.extend(in_pods);
    gaps.extend(tables.blind);
    let all = suspects.iter().flatten().filter(|leak| !used.contains(&leak.address));
    let looked = facts.each(all, |facts, leak| facts.object::<Pod>(leak.ns, leak.pod))?;
    let sure: BTreeSet<(&str, IpAddr)> =
        looked.seen.iter().filter(|(_, pod)| pod.is_none()).map(|(leak, _)| (leak.pod, leak.address)).collect();
    gaps.extend(looked.blind);
    suspects.iter_mut().for_each(|leaks| leaks.retain(|leak| sure.contains(&(leak.pod, leak.address))));
    // If an address may be in use and this cannot be checked, no allocation counts as a leak.
    if !gaps.is_empty() || suspects.iter().all(Vec::is_empty) {
        return Ok(Err(Answered::passed().blind(gaps)));
    }
    let reservations = reservations(facts)?;
    Ok(Ok(Leaks { books: books.into_iter().zip(suspects).collect(), reservations }))
}

/// Pods that may have an address without an allocation of their own.
fn unbooked<'p>(books: &[Book<'_>], rows: impl Iterator<Item = &'p PodRow>) -> Vec<&'p PodRow> {
    let booked: BTreeSet<&str> =
        books.iter().flat_map(Book::given).map(|(.., allocation)| allocation.podref.as_str()).collect();
    let mut seen = BTreeSet::new();
    rows.filter(|row| !booked.contains(format!("{}/{}", row.ns, row.name).as_str()))
        .filter(|row| seen.insert((&row.ns, &row.name)))
        .collect()
}

/// Addresses that Ceph's maps hold.
fn in_ceph(facts: &Facts<'_>) -> Result<BTreeSet<IpAddr>, Gap> {
    let (osds, (mons, filesystems)) = both(facts.osd_dump(), both(facts.quorum_status(), facts.fs_dump()))?;
    let osds = osds.osds.iter().flat_map(|osd| [&osd.public_addrs, &osd.cluster_addrs]);
    let mons = mons.monmap.mons.iter().map(|mon| &mon.public_addrs);
    let active = filesystems.filesystems.iter().flat_map(|filesystem| filesystem.mdsmap.info.values());
    let mds = active.chain(&filesystems.standbys).map(|mds| &mds.addrs);
    let all: Vec<_> = osds.chain(mons).chain(mds).flat_map(|Addresses { addrvec }| addrvec).collect();
    if all.iter().any(|address| is_masked(&address.addr)) {
        let fact = Fact::Ceph { ns: facts.cluster()?.ns.clone(), command: CephCommand::OsdDump };
        return Err(Gap::Unknown(Unknown { fact, why: Why::Malformed("its addresses are masked".into()) }));
    }
    Ok(all.into_iter().filter_map(|address| address.host().parse().ok()).collect())
}

/// Addresses in the network-status of these pods, and what keeps from telling.
fn in_pods(facts: &Facts<'_>, rows: &[&PodRow]) -> Result<(BTreeSet<IpAddr>, Vec<Unknown>), Gap> {
    let opened = facts.each(rows, |facts, row| facts.object::<Pod>(&row.ns, &row.name))?;
    let (mut addresses, mut gaps) = (BTreeSet::new(), opened.blind);
    for (row, pod) in opened.seen.iter().filter_map(|(row, pod)| Some((row, (*pod)?))) {
        match interfaces(pod) {
            Ok(all) => addresses.extend(all.iter().flatten().flat_map(|interface| interface.addresses())),
            Err(error) => {
                let fact = Fact::Object { kind: kinds::POD, ns: row.ns.clone(), name: row.name.clone() };
                gaps.push(Unknown { fact, why: Why::Malformed(format!("network-status: {error}")) });
            }
        }
    }
    Ok((addresses, gaps))
}

fn finding_of(book: &Book<'_>, leaks: &[Given<'_>], reservations: &[Reservation]) -> Finding {
    let severity = if book.is_full() { Severity::Warning } else { Severity::Info };
    let summary = say!(
        "the {} network {} still holds {} for pods that no longer exist, starting with {}",
        book.network.role,
        book.network.name(),
        plural!(leaks.len(), "1 address", "{} addresses"),
        leaks.first().map_or("", |leak| leak.pod)
    );
    let mut remedy = Remedy::guided(say!(
        "check again in ten minutes: anything still listed with the same id and podref is leaked. Remove each such allocation together with its reservation. If a patch fails, the allocation has changed: leave the reservation too. whereabouts does the same: as of 0.9.4 through Deployment {}, which an upgrade must install ({}); before that, on the cron-expression schedule in its ConfigMap {}",
        RECONCILER,
        RECONCILER_MANIFEST,
        CONFIG
    ));
    let mut evidence = vec![book.counted()];
    for leak in leaks.iter().take(10) {
        let (command, seen) = release(book, leak, reservations);
        remedy.cure.extend(command.writes().first().filter(|_| remedy.cure.is_empty()).cloned());
        remedy = remedy.step(command.when("if it is still found in ten minutes"));
        evidence.extend(seen);
    }
    Finding::new(severity, book.object(), summary, remedy).evidence(evidence)
}

/// An allocation as it is remembered: the same place, container and pod.
pub fn sight(book: &Book<'_>, given: &Given<'_>) -> String {
    let pool = &book.pool.metadata;
    format!("{}/{} {} {} {}", pool.namespace, pool.name, given.address, given.allocation.id, given.allocation.podref)
}
