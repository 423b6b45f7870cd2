use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cure::records::{SHOWN, evidence, release};
use crate::facts::{CephCommand, Fact, Facts, Gap, Unknown, Why, both, optional};
use crate::findings::sandbox::{Blame, by_network};
use crate::hop::records::{Book, Record, books, without_pod};
use crate::objects::address::is_masked;
use crate::objects::ceph::{Addresses, Status, host};
use crate::objects::multus::NetworkAttachment;
use crate::products::whereabouts::{CONFIG, RECONCILER, RECONCILER_MANIFEST};
use crate::{plural, say};

check! {
    /// # What it finds
    /// Addresses in a whereabouts IPPool are held for pods that no longer exist.
    ///
    /// # What it looks at
    /// The whereabouts IPPools and reservations behind the cluster's storage networks: records whose pod no longer exists. Each is
    /// reported only if all nodes are Ready and no Event tells of a deleted one, since a lost node keeps running its pods,
    /// and if neither a pod's network-status nor Ceph's own maps (OSDs, mons, MDS, mgr, gateways) still have the address.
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
    /// fix NET015` records what it sees; run again ten minutes later, it releases what it still finds. If the range is
    /// full and a pod waits for an address, it releases them at once. Or let
    /// whereabouts do it: from 0.9.4 on, through the Deployment `whereabouts-reconciler`, which an upgrade has to
    /// install; up to 0.9.3, on the `cron-expression` schedule in its ConfigMap `whereabouts-config`.
    ///
    /// # References
    /// whereabouts: ip-control-loop, doc/crds/reconciler-deployment.yaml, issues 176 and 207; objects IPPool and OverlappingRangeIPReservation.
    "NET015" "address-leak" Net,
    needs: [
        Discovery, CephClusters, NetworkAttachments, IpPools, Nodes, OsdDump, FsDump, QuorumStatus, PodTables, Objects,
        NodeEvents, CephStatus, MgrPods,
    ],
    breaks: Returned,
    cures: ReleaseAddresses,
}

/// The leaked records of each range.
pub type Leaks<'n> = Vec<(Book<'n>, Vec<Record<'n>>)>;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = storage_networks(facts)?;
    let books = match leaks(facts, &networks)? {
        Ok(books) => books,
        Err(answered) => return Ok(answered),
    };
    // Two ranges of one pool are one finding.
    let mut findings: BTreeMap<&str, Finding> = BTreeMap::new();
    for (book, leaks) in books.iter().filter(|(_, leaks)| !leaks.is_empty()) {
        let waiting = waiting(facts, book)?;
        let finding = findings.entry(&book.pool.metadata.name).or_insert_with(|| finding_of(book, leaks, waiting));
        finding.at.insert(book.network.place());
    }
    Ok(Answered::judged(findings.into_values().collect()))
}

/// The pods that get no address, as a range is full.
#[derive(Clone, Copy, Default)]
pub struct Waiting {
    /// Only a few are opened on each node.
    pub at_least: usize,
    /// An Event outlasts the wait.
    at_most: usize,
}

pub fn waiting(facts: &Facts<'_>, book: &Book<'_>) -> Result<Waiting, Gap> {
    let read = if book.is_full() { optional(by_network(&facts.fresh(), Blame::PoolExhausted))? } else { None };
    let is_own = |nad: &NetworkAttachment| nad.full_name() == book.network.selection.full_name();
    let own = read.into_iter().flat_map(|(all, _)| all).filter(|(nad, _)| nad.is_none_or(is_own));
    Ok(own.flat_map(|(_, failures)| failures).fold(Waiting::default(), |sum, it| Waiting {
        at_least: sum.at_least + it.pods.len(),
        at_most: sum.at_most + it.events.len(),
    }))
}

/// The error says why the question does not arise.
pub fn leaks<'n>(facts: &Facts<'n>, networks: &'n [StorageNetwork<'n>]) -> Result<Result<Leaks<'n>, Answered>, Gap> {
    let books = books(facts, networks)?;
    if books.is_empty() {
        return Ok(Err(Answered::NotApplicable("whereabouts assigns no addresses on the cluster's storage networks")));
    }
    let mut gone = without_pod(facts, &books)?;
    if gone.iter().any(|it| !it.is_empty()) {
        let (nodes, events) = both(facts.nodes(), facts.node_events())?;
        let names = BTreeSet::from_iter(nodes.iter().map(|it| &it.name));
        if events.iter().any(|it| it.reason == "RemovingNode" && !names.contains(&it.involved_object.name)) {
            return Ok(Err(Answered::NotApplicable(
                "a Node was deleted: pods that are gone from the API may still be running there",
            )));
        }
        if !nodes.iter().all(|node| node.is_ready()) {
            return Ok(Err(Answered::NotApplicable(
                "a node is not Ready: pods that are gone from the API may still be running there",
            )));
        }
        let (used, mgr_pods) = both(in_ceph(facts), facts.mgr_pods())?;
        // The status has no address of a mgr.
        let mgrs = &facts.ceph_status()?.mgrmap;
        let has_lost_mgr = mgrs.num_standbys as usize + usize::from(mgrs.available)
            > mgr_pods.iter().filter(|it| it.status == "Running").count();
        let may_run =
            |it: &Record<'_>| has_lost_mgr && it.pod().is_some_and(|(_, name)| name.starts_with("rook-ceph-mgr-"));
        gone.iter_mut().for_each(|all| all.retain(|it| !used.contains(&it.address) && !may_run(it)));
    }
    Ok(Ok(books.into_iter().zip(gone).collect()))
}

/// Addresses that Ceph's maps hold for running daemons.
fn in_ceph(facts: &Facts<'_>) -> Result<BTreeSet<IpAddr>, Gap> {
    let ((osds, status), (mons, filesystems)) =
        both(both(facts.osd_dump(), facts.ceph_status()), both(facts.quorum_status(), facts.fs_dump()))?;
    let osds = osds.osds.iter().filter(|osd| osd.up == 1).flat_map(|osd| [&osd.public_addrs, &osd.cluster_addrs]);
    let mons = mons.monmap.mons.iter().map(|mon| &mon.public_addrs);
    let active = filesystems.filesystems.iter().flat_map(|filesystem| filesystem.mdsmap.info.values());
    let mds = active.chain(&filesystems.standbys).map(|mds| &mds.addrs);
    let all: Vec<_> = osds.chain(mons).chain(mds).flat_map(|Addresses { addrvec }| addrvec).collect();
    if all.iter().any(|address| is_masked(&address.addr)) {
        let fact = Fact::Ceph { ns: facts.cluster()?.ns.clone(), command: CephCommand::OsdDump };
        return Err(Gap::Unknown(Unknown { fact, why: Why::Malformed("its addresses are masked".into()) }));
    }
    let hosts = all.into_iter().map(|address| address.host()).chain(service_hosts(status));
    Ok(hosts.filter_map(|it| it.parse().ok()).collect())
}

/// Where the active mgr serves, and the daemons of the service map: RGW, NFS and the mirrors.
fn service_hosts(status: &Status) -> impl Iterator<Item = &str> {
    let urls = status.mgrmap.services.values().filter_map(|it| it.split('/').nth(2));
    let services = status.whole["servicemap"]["services"].as_object().into_iter().flat_map(|it| it.values());
    let daemons = services.filter_map(|it| it["daemons"].as_object()).flat_map(|it| it.values());
    urls.chain(daemons.filter_map(|it| it["addr"].as_str())).map(host)
}

fn finding_of(book: &Book<'_>, leaks: &[Record<'_>], waiting: Waiting) -> Finding {
    let count = plural!(leaks.len(), "1 address", "{} addresses");
    let summary = say!(
        "the {} network {} still holds {} for pods that no longer exist, starting with {}",
        book.network.role,
        book.network.name(),
        count,
        leaks.iter().find_map(Record::pod).map_or("", |(_, name)| name)
    );
    let (steps, seen) = (leaks.iter().take(SHOWN), leaks.iter().take(SHOWN).flat_map(|it| evidence(book, it)));
    let steps = Vec::from_iter(steps.map(|it| release(book, it)));
    let cure = Vec::from_iter(steps.iter().flat_map(|it| it.writes()).take(1).cloned());
    let (severity, summary, remedy) = if waiting.at_least > 0 {
        let headline = say!(
            "the range of {} is full: whereabouts holds {} for pods that no longer exist",
            book.network.name(),
            count
        );
        let does = match leaks.len() {
            count if count >= waiting.at_most => say!(
                "release those addresses; waiting pods then start automatically. A wider range would only fill up again"
            ),
            count if count >= waiting.at_least => {
                say!("release those addresses. If pods still wait after that, the range has to be wider too")
            }
            _ => say!(
                "release those addresses. {} pods wait for one, so the range has to be wider too",
                waiting.at_least
            ),
        };
        (Severity::Warning, summary.with_headline(headline), Remedy::proved(does).steps(steps).auto_with(cure))
    } else {
        let remedy = Remedy::guided(say!(
            "check again in ten minutes: anything still listed with the same id and podref is leaked. Remove each such allocation together with its reservation. If a patch fails, the allocation has changed: leave the reservation too. whereabouts does the same: as of 0.9.4 through Deployment {}, which an upgrade must install ({}); before that, on the cron-expression schedule in its ConfigMap {}",
            RECONCILER,
            RECONCILER_MANIFEST,
            CONFIG
        ));
        let steps = steps.into_iter().map(|it| it.when("if it is still found in ten minutes"));
        (
            if book.is_full() { Severity::Warning } else { Severity::Info },
            summary,
            Remedy { cure, ..remedy }.steps(steps),
        )
    };
    Finding::new(severity, book.object(), summary, remedy).evidence([book.counted()]).evidence(seen)
}

/// A record as it is remembered: the same place, container and pod.
pub fn sight(book: &Book<'_>, record: &Record<'_>) -> String {
    let (pool, id) = (&book.pool.metadata, record.allocation.map_or("", |(_, it)| &it.id));
    format!("{}/{} {} {id} {}", pool.namespace, pool.name, record.address, record.podref)
}
