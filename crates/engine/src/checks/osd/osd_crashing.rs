mod changed_chunks;
pub(crate) mod dead_disk;
mod drains_held;
mod lost_encryption;
mod memory_target;
pub(crate) mod replacement;

use self::memory_target::{Starved, starved};
use super::{meanwhile, of_osds};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Severity};
use crate::cluster::kube::probes;
use crate::cluster::names::grouped;
use crate::cluster::osd::crash_reasons::reason;
use crate::cluster::osd::osds::{id_of, names};
use crate::cluster::rook::operator;
use crate::cure::known::remedy_of;
use crate::cure::osd_removal::purge_in_ceph;
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Log, LogLine, Settled, optional};
use crate::knowledge::{Failure, Step, Words};
use crate::objects::kube::{ContainerStatus, Pod};
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An OSD's container, or one of its init containers, keeps exiting.
    ///
    /// # What it looks at
    /// OSD pods with a container that keeps exiting: `osd` itself, or one of the init containers before it (`activate`,
    /// `expand-bluefs`, `encryption-open`). The reason comes from the container's state and the failed run's log, or it
    /// is a failed probe for which the kubelet killed the container.
    ///
    /// If an OSD crashes in the code for erasure-coded pools, the chunks specified in each such pool's resource are
    /// compared with the pool's size in Ceph.
    ///
    /// # Why it matters
    /// An OSD that does not start is a missing replica, and after ten minutes Ceph begins to copy its data elsewhere.
    /// The log shows why: a key that the monitors reject, a disk that is out of space, a disk that is gone, renamed or
    /// failing, another OSD's label.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod -l app=rook-ceph-osd,ceph-osd-id=<id>` and `kubectl -n <ns> logs
    /// deploy/rook-ceph-osd-<id> -c <container> --previous`. An OSD on LVM in a PVC can lose its LVM metadata, which is
    /// not observable from the API: on the host `lvs -o lv_name,lv_tags` then shows no tags. Retire such an OSD; raw
    /// mode does not use LVM.
    ///
    /// # Fix
    /// Depends on the reason. Replace a failed disk, and purge its OSD only once its data is safe (`ceph osd
    /// safe-to-destroy`). Never wipe a device because its OSD does not start.
    ///
    /// # References
    /// Rook: "OSD pods are failing to start", "Ceph OSD Management", `pkg/operator/ceph/cluster/osd/spec.go`. Ceph:
    /// "Troubleshooting OSDs".
    "OSD006" "osd-crashing" Osd,
    needs: [Discovery, Pools, CephStatus, DisruptionBudgets, OsdPods, OsdTree, OsdDump, Objects, Logs, ClusterEvents],
    breaks: OsdRuns,
}

/// The init container that fetches the key of an encrypted OSD; OSD016 reports it.
pub(super) const FETCHES_KEY: &str = "encryption-kms-get-kek";

/// An OSD that crashes, and why, if that is known.
struct Crash<'s> {
    id: i64,
    row: &'s PodRow,
    pod: &'s Pod,
    status: &'s ContainerStatus,
    reason: Option<&'static Failure>,
    /// The message that shows it.
    told: Option<Evidence>,
    /// Where it ended in the code for erasure-coded pools.
    coding: Option<&'s LogLine>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let suspects = facts.osd_pods()?.iter().filter(|row| may_crash(row));
    let pods = facts.each(suspects, |facts, row| facts.pod(&row.ns, &row.name))?;
    let down = pods.seen.iter().filter_map(|(row, pod)| Some((*row, *pod, failed(facts, pod)?)));
    let down: Vec<_> = down.filter(|(.., status)| status.name != FETCHES_KEY).collect();
    let hungry: Vec<Starved<'_>> = down.iter().filter_map(|(row, pod, status)| starved(row, pod, status)).collect();
    let down = down.iter().filter(|(row, pod, status)| starved(row, pod, status).is_none());
    let logs = facts.each(down.copied(), |facts, (row, pod, status)| last_words(facts, row, pod, status))?;
    let mut crashes = Vec::new();
    for ((row, pod, status), log) in logs.seen {
        let Some(id) = id_of(row) else { continue };
        let killed = status.terminated().and_then(|end| Step::OsdStart.failure(&end.reason));
        let (reason, told) = match (killed, log.and_then(reason)) {
            (Some(killed), _) => (Some(killed), None),
            (None, Some((reason, line))) => (Some(reason), Some(Evidence::log(&row.ns, &row.name, &status.name, line))),
            (None, None) => probe(facts, row, status)?.unzip(),
        };
        let coding = log.filter(|_| reason.is_none()).and_then(changed_chunks::in_coding);
        crashes.push(Crash { id, row, pod, status, reason, told, coding });
    }
    let crashing = together(crashes);
    let tree = if crashing.is_empty() { None } else { facts.osd_tree().settled()?.ok() };
    let is_destroyed =
        |id: i64| tree.is_some_and(|tree| tree.osds().any(|osd| osd.id == id && osd.status == "destroyed"));
    let mut findings = Vec::new();
    for crashes in &crashing {
        let Some(finding) = finding(cluster, crashes) else { continue };
        let destroyed = crashes.iter().map(|crash| crash.id).find(|id| is_destroyed(*id));
        findings.push(match (destroyed, crashes.as_slice()) {
            (Some(id), _) => half_replaced(cluster, id, purge_in_ceph(facts, id)?, finding),
            (None, [Crash { coding: Some(line), row, status, .. }]) => {
                changed_chunks::explain(facts, Evidence::log(&row.ns, &row.name, &status.name, line), finding)?
            }
            (None, [crash]) => lost_encryption::explain(facts, crash.id, crash.pod, finding)?,
            _ => finding,
        });
    }
    // They all block the same thing, so report it once.
    if let Some(first) = findings.first_mut() {
        *first = drains_held::explain(facts, first.clone())?;
    }
    findings.extend(memory_target::finding(facts, &hungry)?);
    Ok(Answered::judged(findings).blind(pods.blind))
}

/// A pod is opened only if a container of it ended before: those of a lost node never did.
pub(super) fn may_crash(row: &PodRow) -> bool {
    !row.is_well() && row.restarts > 0 && row.placed && !row.is_replaced()
}

/// The container that keeps it from running: the first that ends with an error again and again. One that runs for
/// some minutes only takes its time, as an OSD does that waits for monitors or replays its log.
pub(super) fn failed<'p>(facts: &Facts<'_>, pod: &'p Pod) -> Option<&'p ContainerStatus> {
    let ended = |status: &&ContainerStatus| status.terminated().is_some_and(|end| end.exit_code != 0);
    let runs = |status: &ContainerStatus| {
        status.state.running.as_ref().is_some_and(|it| older(facts, it.started_at, time::POD_START))
    };
    pod.statuses().filter(|status| status.is_down_again(facts.now()) && !runs(status)).find(ended)
}

/// Why the pod of an OSD keeps failing, by its log.
pub(crate) fn failure_of<'s>(
    facts: &Facts<'s>,
    row: &PodRow,
    pod: &Pod,
) -> Result<Option<(&'static Failure, &'s LogLine)>, Gap> {
    let Some(status) = failed(facts, pod) else { return Ok(None) };
    Ok(last_words(facts, row, pod, status)?.and_then(reason))
}

/// Log of the failed run. It gives the reason; the crash itself is known without it.
fn last_words<'s>(
    facts: &Facts<'s>,
    row: &PodRow,
    pod: &Pod,
    status: &ContainerStatus,
) -> Result<Option<&'s Log>, Gap> {
    // What a script reports after the kernel has killed its child, such as a missing disk, is not so.
    if pod.container(&status.name).is_some_and(|it| memory::has_lost_child(pod, it, status)) {
        return Ok(None);
    }
    let over = status.state.terminated.is_some();
    let (ns, pod) = (&row.ns, &row.name);
    let log = if over { facts.log(ns, pod, &status.name) } else { facts.previous_log(ns, pod, &status.name) };
    optional(log)
}

/// OSDs that crash for one reason share a finding, unless the reason is their own disk or unknown.
fn together(crashes: Vec<Crash<'_>>) -> Vec<Vec<Crash<'_>>> {
    let groups = grouped(crashes.into_iter().map(|crash| {
        let why = crash.reason.map(|reason| reason.why().english()).unwrap_or_default();
        let osd = if crash.reason.is_none_or(|reason| reason.alone) { crash.id } else { 0 };
        ((why, osd), crash)
    }));
    groups.into_values().collect()
}

/// The probe for which the kubelet ended a container: by a signal.
fn probe(
    facts: &Facts<'_>,
    row: &PodRow,
    status: &ContainerStatus,
) -> Result<Option<(&'static Failure, Evidence)>, Gap> {
    const SIGNALS: &[i32] = &[137, 143];
    if !status.terminated().is_some_and(|end| SIGNALS.contains(&end.exit_code)) {
        return Ok(None);
    }
    let startup = probes::failed(facts, &row.ns, &row.name, probes::STARTUP)?;
    let event = startup.or(probes::failed(facts, &row.ns, &row.name, probes::LIVENESS)?);
    Ok(event.and_then(|event| Some((Step::OsdStart.failure(&event.message)?, Evidence::event(event)))))
}

/// It was destroyed to be replaced, and Ceph still has its number and Rook its Deployment, which finds no OSD on the disk.
fn half_replaced(cluster: &Cluster, id: i64, purge: Option<Command>, finding: Finding) -> Finding {
    let ns = &cluster.ns;
    let summary = say!(
        "osd.{} was destroyed but not purged: Ceph still lists it, and its old Deployment starts on a disk with no OSD",
        id
    );
    let remedy = Remedy::proved(
        say!("wait until all PGs are active+clean, then finish the replacement of osd.{}, which is not purged yet", id)
        .then_losing(
            say!("wiping destroys all data on a disk, so check that it is the right one"),
            say!("Then purge osd.{}, delete its Deployment, wipe the new or cleaned disk again and restart the operator: it then creates a new OSD there", id),
        ),
    )
    .steps(purge.map(|purge| purge.when("once all PGs are active+clean")))
    .step(Command::disrupts(format!("kubectl -n {ns} delete deployment rook-ceph-osd-{id}")).when("when it is purged"))
    .step(operator::restart(&cluster.operator_ns).when("when the disk is empty"));
    let seen = Evidence::ceph("osd tree", format!("osd.{id} destroyed"));
    finding.explained(summary, remedy).evidence([seen])
}

/// The fix for the reason, with commands for each of the first OSDs.
fn cure(cluster: &Cluster, reason: &'static Failure, crashes: &[Crash<'_>]) -> Remedy {
    let mut remedy = Remedy::guided(reason.cure()).tested_if(reason.alone);
    for crash in crashes.iter().take(4) {
        let Cluster { ns, name, operator_ns, .. } = cluster;
        let words = [
            ("ns", ns),
            ("operator_ns", operator_ns),
            ("cluster", name),
            ("osd", &crash.id.to_string()),
            ("node", &crash.row.node),
        ];
        let words = Words::from(words.map(|(name, word)| (name.to_owned(), word.clone())));
        let mut steps = remedy_of(reason, &words).steps;
        steps.retain(|step| !remedy.steps.contains(step));
        remedy = remedy.steps(steps);
    }
    remedy
}

fn finding(cluster: &Cluster, crashes: &[Crash<'_>]) -> Option<Finding> {
    let first = crashes.first()?;
    let (container, end) = (&first.status.name, first.status.terminated()?);
    let ids = || crashes.iter().map(|crash| crash.id);
    let (summary, remedy) = match first.reason {
        Some(reason) => (
            Summary::quoting(say!("{} does not start (container {})", names(ids()), container), &reason.why()),
            cure(cluster, reason, crashes),
        ),
        None => (
            say!("{} does not start: container {} exits with code {}", names(ids()), container, end.exit_code).into(),
            meanwhile(Remedy::guided(say!("fix the failing step; leave its disk as it is")), cluster, first.id),
        ),
    };
    let lines = crashes.iter().take(4).flat_map(|it| [Some(Evidence::pod_row(it.row, &cluster.ns)), it.told.clone()]);
    let finding = of_osds(cluster, Severity::Warning, ids(), summary, remedy)
        .lacks(first.reason.and_then(|reason| reason.lacks.as_deref()))
        .at(crashes.iter().map(|crash| Place::node(&crash.row.node)));
    Some(finding.since(end.finished_at).evidence(lines.flatten()))
}
