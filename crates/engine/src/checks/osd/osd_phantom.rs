mod marked_out;
pub(crate) mod unused_ids;

use std::collections::BTreeSet;

use super::device_skipped::own_fsid;
use super::of_osds;
use super::osd_prepare_failed::interrupted_prepare;
use crate::action::Mutation;
use crate::activity::is_rolling;
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::{osds_of, quoted_codes, unless_muted};
use crate::cluster::ceph::is_new;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::walk::{Stop, stopped_at, walk};
use crate::cluster::osd::{by_osd, deployed, deployment};
use crate::cluster::rook::operator::{OPERATOR, restart};
use crate::cure::commands::ceph_call;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, both};
use crate::hazard::Hazard;
use crate::objects::ceph::{HealthCheck, TreeNode};
use crate::objects::kube::Deployment;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, Effect, quoted};
use crate::status::{self, Phase};
use crate::subject::Subject;

check! {
    /// # What it finds
    /// An OSD is only partly removed, or is deployed but unknown to Ceph.
    ///
    /// # What it looks at
    /// The OSDs in `ceph osd tree` that are out, destroyed or outside the CRUSH tree, and those that OSD_ORPHAN names,
    /// compared with the Deployments; and Deployments whose OSD is unknown to Ceph. An OSD that is still in is covered
    /// by OSD005.
    ///
    /// If Ceph knows none of the deployed OSDs, they are not leftovers: the monitors have most likely lost their store,
    /// and the disks hold the only copy of the data.
    ///
    /// An OSD that is up and out is reported if its data cannot move.
    ///
    /// If an OSD never ran and the prepare jobs have a low memory limit, it infers that the job was killed.
    ///
    /// # Why it matters
    /// The remains of a partly removed OSD still count: its weight adds to its host's, its key is valid, its ID is not
    /// free, and data moves when someone cleans up at a bad moment. A Deployment without an OSD in Ceph's map can only
    /// crash. An OSD that is being replaced (annotation `osd.rook.io/replace` on its Deployment) is none of these, and
    /// one that is destroyed is waiting for its new disk: informational.
    ///
    /// # Confirm by hand
    /// `ceph osd tree`, `ceph osd dump`, `kubectl -n <ns> get deployments -l app=rook-ceph-osd`.
    ///
    /// # Fix
    /// A purged OSD cannot start again with its data. Once `ceph osd safe-to-destroy <id>` confirms it, and the disk is
    /// no longer needed, `osd purge` removes the OSD from the CRUSH map, the OSD map and the auth keys. Delete a
    /// Deployment whose OSD was purged. This tool does neither, except for an ID that has never been up and has no disk. Replacing a disk destroys its OSD. To do that with Rook
    /// 1.21 and later, annotate its Deployment with `osd.rook.io/replace=yes-really-replace-osd-<id>`, and swap the
    /// disk once `osd.rook.io/replace-ready-for-swap` appears (not for OSDs on PVCs, several OSDs on one device, or the
    /// shared DB device itself); then restart the operator, which does not see the new disk without the discovery
    /// daemon. With an older Rook, remove the OSD and let the operator create a new one.
    ///
    /// # References
    /// Rook: "Ceph OSD Management", "Remove an OSD", "OSD replacement". Ceph: health code OSD_ORPHAN, "Removing OSDs".
    "OSD013" "osd-phantom" Osd,
    needs: [
        Discovery, CephClusters, CephStatus, CephHealth, OsdPods, PreparePods, OsdTree, DaemonDeployments, Objects, Logs,
        OsdDump,
    ],
    breaks: OsdMap,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's OSDs run elsewhere"));
    }
    let ((status, health), rows) = both(both(facts.ceph_status(), facts.ceph_health()), facts.osd_pods())?;
    let orphans = health.checks.get("OSD_ORPHAN");
    let (known, up) = (status.osdmap.num_osds, status.osdmap.num_up_osds);
    let pods: BTreeSet<i64> = by_osd(rows).into_keys().collect();
    if orphans.is_none() && known == up && usize::try_from(known) == Ok(pods.len()) {
        return Ok(Answered::judged(marked_out::finding(facts, status)?.into_iter().collect()));
    }
    let ((tree, deployments), prepare) =
        both(both(facts.osd_tree(), facts.daemon_deployments()), facts.prepare_pods())?;
    let deployed = deployed(deployments);
    let object = facts.ceph_cluster()?;
    // Between the preparing of a disk and its Deployment an OSD is in the map alone.
    let mut gaps = Vec::new();
    let mut unready = |phase| {
        status::select(facts, phase, prepare.iter().filter(|pod| !pod.is_well()), |it| Subject::pod(it), &mut gaps)
    };
    let (starting, failing) = both(unready(Phase::InProgress), unready(Phase::Failed))?;
    let at_work = is_new(object, facts.now())
        || is_rolling(object, facts.now())
        || prepare.iter().any(|pod| pod.status == "Running")
        || !starting.is_empty();
    // A job whose status is unknown may be at work too, but does not explain that Ceph knows no OSD at all.
    let may_be_at_work = at_work || !gaps.is_empty();
    let orphaned = orphans.map(osds_of).unwrap_or_default();
    let mut osds = walk(&by_osd(rows), Some(&deployed), Some(tree));
    let is_any_known = osds.iter().any(|it| it.in_map.is_some() && deployed.contains(&it.id));
    osds.retain(|it| it.in_map.is_none() || !orphaned.contains(&it.id));
    let [left, destroyed, stopped] =
        [Stop::Removed, Stop::Destroyed, Stop::OutOfService].map(|it| stopped_at(&osds, it));
    let stopped = facts
        .each(stopped, |facts, osd| facts.object::<Deployment>(&cluster.ns, &deployment(&cluster.ns, osd.id).name))?;
    gaps.extend(stopped.blind);
    let replaced = |it: &Option<&Deployment>| it.is_some_and(is_being_replaced);
    let stopped: Vec<&TreeNode> = stopped.seen.iter().filter(|(_, it)| !replaced(it)).map(|(osd, _)| *osd).collect();
    let unknown = osds.iter().filter(|it| it.stop == Some(Stop::NotInMap) && !at_work).map(|it| it.id);
    let unknown = unknown.filter(|id| deployed.contains(id));
    let left = if may_be_at_work { Vec::new() } else { left };
    let (unstarted, left) = unexplained(facts, left, prepare, &pods, &mut gaps)?;
    // While a job fails on a requested OSD's disk, the apparent leftover is that OSD.
    let kind = if failing.is_empty() { Kind::Left } else { Kind::Unmade };
    let nodes = failing.iter().map(|pod| Place::node(&pod.node));
    let unstarted =
        told(cluster, Kind::Unstarted, &unstarted).map(|it| interrupted_prepare::by_limit(cluster, object, it));
    let findings = [
        told(cluster, kind, &left).map(|it| it.at(nodes)),
        unstarted.map(|it| unused_ids::explain(facts, it)).transpose()?,
        told(cluster, Kind::Destroyed, &destroyed),
        told(cluster, Kind::Stopped, &stopped),
        orphans.map(|check| in_crush_alone(cluster, check, &orphaned)),
        if is_any_known {
            without_osd(cluster, &unknown.filter(|_| !may_be_at_work).collect())
        } else {
            forgotten(cluster, object, &unknown.collect())
        },
    ];
    Ok(Answered::judged(findings.into_iter().flatten().collect()).blind(gaps))
}

/// Splits apparent leftover OSDs into those that never ran and the rest. OSD002 and OSD003 report those whose disk is half
/// prepared or mistaken for another cluster's.
fn unexplained<'t>(
    facts: &Facts<'_>,
    mut left: Vec<&'t TreeNode>,
    prepare: &[PodRow],
    pods: &BTreeSet<i64>,
    gaps: &mut Vec<Unknown>,
) -> Result<(Vec<&'t TreeNode>, Vec<&'t TreeNode>), Gap> {
    if left.is_empty() || own_fsid::is_wrong(facts, prepare)? {
        return Ok((Vec::new(), Vec::new()));
    }
    let (told, unread) = interrupted_prepare::places(facts, prepare, pods)?;

    left.retain(|osd| !told.contains(&Place::daemon("osd", osd.id)));
    let dump = if left.is_empty() { None } else { facts.osd_dump().settled()?.ok() };
    let is_new = |osd: &&TreeNode| dump.is_some_and(|dump| dump.osds.iter().any(|it| it.osd == osd.id && it.is_new()));
    // One that has run is not half prepared, whatever could not be read.
    left.retain(|osd| unread.is_empty() || (dump.is_some() && !is_new(osd)));
    gaps.extend(unread);
    Ok(left.into_iter().partition(is_new))
}

/// Rook's own procedure for a new disk.
fn is_being_replaced(deployment: &Deployment) -> bool {
    deployment.metadata.annotations.keys().any(|key| key.starts_with("osd.rook.io/replace"))
}

/// State of OSDs that are not running.
#[derive(Clone, Copy)]
enum Kind {
    Left,
    Unmade,
    Unstarted,
    Destroyed,
    Stopped,
}

fn told(cluster: &Cluster, kind: Kind, osds: &[&TreeNode]) -> Option<Finding> {
    let first = osds.first()?.id;
    let ids = || osds.iter().map(|osd| osd.id);
    let (who, restart) = (names(ids()), restart(&cluster.operator_ns));
    let (severity, summary, remedy) = match kind {
        Kind::Left => (
            Severity::Warning,
            say!("left over from a removal: {} is down and out in the OSD map and has no Deployment", who),
            Remedy::proved(
                say!("if its disk is still needed, restart the operator, which recreates the Deployment from the disk; otherwise check with safe-to-destroy whether it can be purged")
                .then_losing(
                    say!("a purged OSD cannot start again with its data"),
                    say!("If its disk is no longer needed and safe-to-destroy passes, purge it (`osd purge {}`)", first),
                ),
            )
            .step(restart.when("if its disk is still needed")),
        ),
        Kind::Unmade => (
            Severity::Warning,
            say!("{} is down and out in the OSD map and has no Deployment, and the job that would create it is failing", who),
            Remedy::proved(say!(
                "fix the prepare job, which then finds the disk with its data; do not purge anything before that"
            )),
        ),
        Kind::Unstarted => (
            Severity::Warning,
            say!("{} has an ID but never ran: preparation of its disk was interrupted", who),
            Remedy::proved(
                say!("find the half-prepared disk, which must be wiped after the OSD is purged: the prepare job logs report it as in use, no OSD runs on it, and ceph-volume lists no other OSD on it")
                .then_losing(
                    say!("wiping destroys all data on a disk, so check that it is the right one"),
                    say!("Purge the OSD (`osd purge {}`), as nothing was ever written to it. Then wipe that disk and restart the operator, which creates a new OSD", first),
                ),
            )
            .step(restart.when("when that disk is empty")),
        ),
        Kind::Destroyed => (
            Severity::Info,
            say!("destroyed and not yet recreated: {}", who),
            Remedy::proved(say!("wait if its disk is being replaced; otherwise purge it once its data is elsewhere")),
        ),
        Kind::Stopped => (
            Severity::Info,
            say!("taken out of service: {} is down and out, and its Deployment has no pod", who),
            Remedy::proved(say!(
                "scale its Deployment back up, unless it was taken out on purpose and will be purged"
            )),
        ),
    };
    let remedy = remedy.step(ceph_call(Effect::Reads, cluster, &format!("osd safe-to-destroy {first}")));
    let lines = osds.iter().map(|osd| {
        let weight = if osd.reweight == 0.0 { "out" } else { "in" };
        Evidence::ceph("osd tree", format!("{} {}, {weight}", osd.name, osd.status))
    });
    Some(of_osds(cluster, severity, ids(), summary, remedy).evidence(lines))
}

/// OSD_ORPHAN: `osd.7 exists in crush map but not in osdmap`.
fn in_crush_alone(cluster: &Cluster, check: &HealthCheck, osds: &BTreeSet<i64>) -> Finding {
    // Without details the OSDs are unknown, but the code still applies.
    let who = if osds.is_empty() { say!("an OSD") } else { say!("{}", names(osds.iter().copied())) };
    let summary = say!("{} is in the CRUSH map but does not exist", who);
    let remedy = Remedy::proved(say!(
        "remove that OSD from the CRUSH map (ceph osd crush rm), unless its Deployment is coming back"
    ));
    let removals = osds.iter().map(|osd| ceph_call(Effect::Disrupts, cluster, &format!("osd crush rm osd.{osd}")));
    let removals = removals.map(|it| it.with_hazard(Hazard::LowerRedundancy));
    let remedy = remedy.steps(removals.map(|it| it.when("unless its Deployment is to come back")));
    of_osds(cluster, unless_muted(check, Severity::Warning), osds.iter().copied(), summary, remedy)
        .detail("OSD_ORPHAN")
        .evidence(quoted_codes(&[("OSD_ORPHAN", check)]))
}

fn without_osd(cluster: &Cluster, osds: &BTreeSet<i64>) -> Option<Finding> {
    let ns = &cluster.ns;
    let deployments: Vec<String> = osds.iter().map(|osd| deployment(ns, *osd).name).collect();
    let summary = say!("{} has a Deployment but is not in the OSD map", names(osds.iter().copied()));
    let remedy = Remedy::proved(say!(
        "if someone purged the OSD, delete its leftover Deployment, and reuse the disk only when all placement groups are active+clean. If nobody did, the monitors may be running on an older store: in that case keep the Deployment and the disk, which may hold the only replica of some data"
    ))
    .step(Command::disrupts(format!("kubectl -n {ns} delete deployment {}", deployments.join(" "))).when("if it was purged"));
    unknown_to_ceph(cluster, Severity::Warning, osds, summary, remedy)
}

/// Nobody purges every OSD and keeps the cluster. Monitors that find no store create an empty one with the same fsid and
/// keys.
fn forgotten(cluster: &Cluster, object: &CephCluster, osds: &BTreeSet<i64>) -> Option<Finding> {
    let path = object.spec.all.get("dataDirHostPath").and_then(|path| path.as_str()).unwrap_or("/var/lib/rook");
    let on_pvcs = object.spec.all.pointer("/mon/volumeClaimTemplate").is_some_and(|template| !template.is_null());
    let summary = say!(
        "Ceph knows none of the OSDs that have a Deployment ({}); inferred from that: the monitors lost their store (in {}) and started with an empty one, and the data is still on the disks",
        names(osds.iter().copied()),
        if on_pvcs { say!("their PVCs") } else { say!("dataDirHostPath {}", path) }
    );
    let remedy = Remedy::proved(say!(
        "leave the OSD disks and Deployments as they are. Find out why the store was lost: dataDirHostPath ({}), or the monitors' volumes, must persist across reboots, which has to be configured on an immutable OS. Then restore the old store if a node or a backup still has it; otherwise rebuild the monitor store from the OSDs (Ceph's guide \"Recovery using OSDs\": ceph-objectstore-tool, then ceph-monstore-tool)",
        path
    ))
    .step(Command::reads(format!("df -hT {}", quoted(path))).on("the node of each monitor"))
    .step(
        Command::from(Mutation::scale(&cluster.operator_ns, OPERATOR, 0))
            .when("before the store is put back or rebuilt"),
    );
    unknown_to_ceph(cluster, Severity::Critical, osds, summary, remedy).map(Finding::inferred)
}

fn unknown_to_ceph(
    cluster: &Cluster,
    severity: Severity,
    osds: &BTreeSet<i64>,
    summary: Text,
    remedy: Remedy,
) -> Option<Finding> {
    let line = Evidence::ceph("osd tree", format!("no {}", names(osds.iter().copied())));
    (!osds.is_empty()).then(|| of_osds(cluster, severity, osds.iter().copied(), summary, remedy).evidence([line]))
}
