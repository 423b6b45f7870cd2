mod ghost_space;

use std::collections::BTreeMap;

use super::osd_capacity::wrong_weight;
use super::{of_osds, one_by_one, restart_osds};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::health::raised;
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::osd::osds::{CAPACITY_CODES, names};
use crate::cluster::rook::failures::innermost;
use crate::facts::{Cluster, Facts, Gap, Select, Settled, Unknown, both, optional};
use crate::findings::about;
use crate::lang::listed;
use crate::objects::ceph::{OsdDf, OsdTree, OsdUsage, Status};
use crate::objects::kube::{Claim, Event, Pod};
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An OSD's PVC fails to expand, or Ceph does not use the added space.
    ///
    /// # What it looks at
    /// OSD disks that were expanded: device set PVCs that request more than they have, with the last VolumeResizeFailed
    /// event; and, if the sizes that Ceph and Kubernetes report do not match, each OSD in `ceph osd df` compared with
    /// its PVC, its CRUSH weight and the data on it. While Ceph reports OSDs as full, OSD008 covers this.
    ///
    /// # Why it matters
    /// You pay for more than you use, and nothing reports it. An OSD checks the size of its disk only at startup, and
    /// Ceph distributes data by CRUSH weight, which still reflects the old size.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pvc -l ceph.rook.io/DeviceSet` (CAPACITY), `ceph osd df` (SIZE, WEIGHT, RAW USE, DATA).
    ///
    /// # Fix
    /// Fix what is blocking the volume expansion. Then restart the OSDs one by one, and set their weight to match their
    /// size; Rook 1.15 and later does that automatically with `spec.storage.allowOsdCrushWeightUpdate`. Restart each
    /// OSD only when all PGs are active+clean.
    ///
    /// # References
    /// Rook: CRDs/Cluster/ceph-cluster-crd, `allowOsdCrushWeightUpdate`; pull request 15824; issue 14099.
    "OSD019" "osd-not-enlarged" Osd,
    needs: [Discovery, CephClusters, CephStatus, OsdTree, OsdDf, ResizeEvents, Objects],
    breaks: Space,
}

/// Disk space lost to encryption, labels and rounding.
const LOST: f64 = 0.05;
/// A weight of 1 equals 1 TiB.
const TIB: f64 = 1_099_511_627_776.0;
const SET: &str = "ceph.rook.io/DeviceSet";
const WEIGHT: &str = "weight";
const SHOWN: usize = 8;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's OSDs run elsewhere"));
    }
    let (claims, (status, tree)) = both(claims(facts), both(facts.ceph_status(), facts.osd_tree()))?;
    let mut findings: Vec<Finding> = refused(facts, claims)?.into_iter().collect();
    let mut gaps = Vec::new();
    if raised(&status.health, CAPACITY_CODES).is_empty() {
        findings.extend(unused(facts, claims, status, tree, &mut gaps)?);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// Those of the device sets.
fn claims<'s>(facts: &Facts<'s>) -> Result<&'s [Claim], Gap> {
    let has_sets = !facts.ceph_cluster()?.spec.storage.storage_class_device_sets.is_empty();
    if has_sets { facts.list(Some(&facts.cluster()?.ns), Select::label(SET)) } else { Ok(&[]) }
}

/// Current capacity.
fn capacity(pvc: &Claim) -> Option<f64> {
    bytes(&text(pvc.status.capacity.get("storage")?))
}

/// PVCs that the cloud provider does not expand, with its error.
fn refused(facts: &Facts<'_>, claims: &[Claim]) -> Result<Option<Finding>, Gap> {
    let asked = |pvc: &Claim| bytes(&text(pvc.spec.resources.requests.get("storage")?));
    let small: Vec<&Claim> = claims.iter().filter(|pvc| capacity(pvc) < asked(pvc)).collect();
    if small.is_empty() {
        return Ok(None);
    }
    let events = facts.resize_events()?.iter().filter(|event| !older(facts, event.last_seen(), time::POLL_REPEAT));
    let events: Vec<&Event> = events.collect();
    let told = small.into_iter().filter_map(|pvc| {
        let (ns, name) = (&pvc.metadata.namespace, &pvc.metadata.name);
        let own = events.iter().filter(|event| event.is_about("PersistentVolumeClaim", ns, name));
        Some((pvc, *own.max_by_key(|event| event.last_seen())?))
    });
    let told: Vec<(&Claim, &Event)> = told.collect();
    let Some((_, event)) = told.first() else { return Ok(None) };
    let objects: Vec<ObjectRef> = told.iter().map(|(pvc, _)| ObjectRef::of::<Claim>(&pvc.metadata)).collect();
    let summary = Summary::quoting(
        say!("OSD volumes cannot be expanded ({})", listed(objects.iter().take(SHOWN).map(|object| &object.name))),
        &say!("{}", innermost(&event.message)),
    );
    let remedy = Remedy::open(say!(
        "fix what the end of the message reports; the resizer retries automatically. Then restart these OSDs one at a time, so that they pick up the new size. Restart each only when all PGs are active+clean"
    ));
    let since = told.iter().filter_map(|(_, event)| event.first_seen()).min();
    let events = told.iter().take(3).map(|(_, event)| Evidence::event(event));
    Ok(about(Severity::Warning, &objects, summary, remedy).map(|it| it.detail("refused").since(since).evidence(events)))
}

/// The reason OSDs are full although their disks were expanded. The caller reports weight problems.
pub(super) fn behind(facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
    let claims = optional(claims(facts))?;
    let (status, tree) = both(facts.ceph_status().settled(), facts.osd_tree().settled())?;
    let (Ok(status), Ok(tree)) = (status, tree) else { return Ok(None) };
    let found = unused(facts, claims.unwrap_or_default(), status, tree, &mut Vec::new())?;
    Ok(found.filter(|finding| finding.detail.as_deref() != Some(WEIGHT)))
}

/// Space that OSDs have below them and do not use. Each OSD is looked at only where the sums differ.
fn unused(
    facts: &Facts<'_>,
    claims: &[Claim],
    status: &Status,
    tree: &OsdTree,
    gaps: &mut Vec<Unknown>,
) -> Result<Option<Finding>, Gap> {
    let total = status.pgmap.bytes_total as f64;
    // Metadata and write-ahead logs may have their own PVCs.
    let data: Vec<&Claim> = claims.iter().filter(|pvc| pvc.metadata.name.contains("-data-")).collect();
    let claimed: f64 = data.iter().filter_map(|pvc| capacity(pvc)).sum();
    let weight: f64 = tree.osds().filter(|osd| !osd.is_down()).map(|osd| osd.crush_weight * TIB).sum();
    let is_small = total < claimed * (1.0 - LOST);
    if total == 0.0 || !(is_small || weight < total * (1.0 - 2.0 * LOST)) {
        return Ok(None);
    }
    let usage = facts.each([()], |facts, ()| facts.osd_df())?;
    gaps.extend(usage.blind);
    let Some((_, usage)) = usage.seen.first() else { return Ok(None) };
    let cluster = facts.cluster()?;
    let old = if is_small { smaller(facts, &data, usage)? } else { Vec::new() };
    if !old.is_empty() {
        return Ok(Some(not_taken(cluster, &old)));
    }
    if let Some(ghosts) = ghost_space::finding(cluster, &ghost_space::find(usage)) {
        return Ok(Some(ghosts));
    }
    // A new OSD may get its weight step by step; one whose disk was enlarged has that of a disk like the others.
    let fits = |osd: &OsdUsage| (osd.crush_weight * TIB / (osd.kb * 1024.0) - 1.0).abs() < 2.0 * LOST;
    let is_like = |osd: &OsdUsage, other: &OsdUsage| (osd.crush_weight / other.crush_weight - 1.0).abs() < LOST;
    let has_grown = |osd: &&OsdUsage| {
        osd.crush_weight * TIB < osd.kb * 1024.0 && usage.nodes.iter().any(|other| fits(other) && is_like(osd, other))
    };
    let misfits: Vec<&OsdUsage> = wrong_weight::find(usage).into_iter().filter(has_grown).collect();
    Ok((!misfits.is_empty()).then(|| too_light(cluster, &misfits)))
}

/// An OSD with the size of its PVC.
struct Old<'s> {
    osd: &'s OsdUsage,
    claim: &'s Claim,
}

/// The OSDs that are smaller than their PVCs.
fn smaller<'s>(facts: &Facts<'s>, claims: &[&'s Claim], usage: &'s OsdDf) -> Result<Vec<Old<'s>>, Gap> {
    let pods: &[Pod] = facts.list(Some(&facts.cluster()?.ns), Select::label("app=rook-ceph-osd"))?;
    let label = |pod: &'s Pod, key: &str| pod.metadata.labels.get(key).map(String::as_str);
    let by_pvc: BTreeMap<&str, i64> = pods
        .iter()
        .filter_map(|pod| Some((label(pod, "ceph.rook.io/pvc")?, label(pod, "ceph-osd-id")?.parse().ok()?)))
        .collect();
    let old = claims.iter().filter_map(|pvc| {
        let id = by_pvc.get(pvc.metadata.name.as_str())?;
        let osd = usage.nodes.iter().find(|osd| osd.id == *id && osd.kb > 0.0)?;
        (osd.kb * 1024.0 < capacity(pvc)? * (1.0 - LOST)).then_some(Old { osd, claim: pvc })
    });
    Ok(old.collect())
}

fn gib(osd: &OsdUsage) -> String {
    format!("{:.0} GiB", osd.kb / 1_048_576.0)
}

fn not_taken(cluster: &Cluster, old: &[Old<'_>]) -> Finding {
    let first = &old[0];
    let size = |pvc: &Claim| pvc.status.capacity.get("storage").map(text).unwrap_or_default();
    let summary = say!(
        "the volumes of {} were expanded to {}, but the OSDs still use the old size ({})",
        names(old.iter().take(SHOWN).map(|it| it.osd.id)),
        size(first.claim),
        gib(first.osd)
    );
    let remedy = Remedy::proved(say!(
        "restart these OSDs one at a time, with all PGs clean each time: an OSD picks up its disk size only at startup. Rook before 1.17.3 restarts them before the volume has grown; later versions wait for it"
    ));
    let remedy = one_by_one(remedy, old.iter().take(SHOWN).map(|it| restart_osds(cluster, [it.osd.id])));
    let told = old.iter().take(4).flat_map(|it| {
        let pvc = ObjectRef::of::<Claim>(&it.claim.metadata);
        [
            Evidence::ceph("osd df", format!("osd.{} {}", it.osd.id, gib(it.osd))),
            Evidence::field(&pvc, "status.capacity.storage", size(it.claim)),
        ]
    });
    of_osds(cluster, Severity::Warning, old.iter().map(|it| it.osd.id), summary, remedy).detail("size").evidence(told)
}

fn too_light(cluster: &Cluster, osds: &[&OsdUsage]) -> Finding {
    let summary = say!(
        "data is placed on {} as if the disks were still smaller: the CRUSH weight predates their expansion",
        names(osds.iter().take(SHOWN).map(|osd| osd.id))
    );
    let remedy = Remedy::proved(say!(
        "reweight them to match their size, one at a time: Ceph then moves data to them automatically. For OSDs on PVCs, Rook 1.15 and later does this with spec.storage.allowOsdCrushWeightUpdate: true in the CephCluster"
    ));
    let remedy = one_by_one(remedy, osds.iter().take(SHOWN).map(|osd| wrong_weight::reweight(cluster, osd)));
    let told = osds.iter().take(4).map(|osd| {
        Evidence::ceph("osd df", format!("osd.{}: weight {:.3}, size {}", osd.id, osd.crush_weight, gib(osd)))
    });
    of_osds(cluster, Severity::Warning, osds.iter().map(|osd| osd.id), summary, remedy).detail(WEIGHT).evidence(told)
}
