use std::collections::BTreeMap;

use jiff::SignedDuration;

use super::crash_reasons::reason;
use super::memory_target::{Starved, starved};
use super::{changed_chunks, deployment, drains_held, lost_encryption, meanwhile, memory_target, names};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Text};
use crate::checks::ceph::{ceph_command, patch_cluster};
use crate::checks::known::cure_of;
use crate::checks::node::{daemon_of, probes};
use crate::checks::opr;
use crate::checks::opr::older;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Log, LogLine, Settled};
use crate::knowledge::{Failure, Step, Words};
use crate::objects::kube::{ContainerStatus, Event, Pod};
use crate::say;

check! {
    /// # What it looks at
    /// OSD pods of which a container ends again and again: `osd` itself, or one of the init containers before it
    /// (`activate`, `expand-bluefs`, `encryption-open`). The reason comes from the state of the container and from the
    /// log of the run that failed, or it is a probe for which the kubelet ended the container.
    ///
    /// Where an OSD ends in the code for erasure-coded pools, the chunks that the resource of each such pool asks for are
    /// compared with the size of the pool in Ceph.
    ///
    /// # Why it matters
    /// An OSD that does not start is a copy of data that is missing, and after ten minutes Ceph begins to copy it
    /// elsewhere. The log says why: a key that the monitors do not take, a disk without space, a disk that is gone,
    /// renamed or failing, the label of another OSD.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod -l app=rook-ceph-osd,ceph-osd-id=<id>` and
    /// `kubectl -n <ns> logs deploy/rook-ceph-osd-<id> -c <container> --previous`. An OSD on LVM in a claim can lose
    /// the metadata of LVM, which is not observable from the API: on the host `lvs -o lv_name,lv_tags` then shows no
    /// tags. Such an OSD is retired, and raw mode does without LVM.
    ///
    /// # Fix
    /// By the reason. A disk that failed is replaced, its OSD purged only once its data is safe
    /// (`ceph osd safe-to-destroy`). Never wipe a device because its OSD does not start.
    ///
    /// # References
    /// Rook: "OSD pods are failing to start", "Ceph OSD Management", `pkg/operator/ceph/cluster/osd/spec.go`. Ceph:
    /// "Troubleshooting OSDs".
    "OSD006" "osd-crashing" Osd,
    needs: [Discovery, Pools, CephStatus, DisruptionBudgets, OsdPods, OsdTree, Objects, Logs, ClusterEvents],
    breaks: OsdRuns,
}

/// The init container that fetches the key of an encrypted OSD; OSD016 reports it.
pub(super) const FETCHES_KEY: &str = "encryption-kms-get-kek";

/// An OSD that crashes, and why, if that is known.
struct Crash<'s> {
    id: i64,
    row: &'s PodRow,
    status: &'s ContainerStatus,
    reason: Option<&'static Failure>,
    line: Option<&'s LogLine>,
    /// The probe for which the kubelet ended it.
    probe: Option<&'s Event>,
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
    let down = down.map(|(row, _, status)| (*row, *status));
    let logs = facts.each(down, |facts, (row, status)| last_words(facts, row, status))?;
    let mut crashes = Vec::new();
    for ((row, status), log) in logs.seen {
        let Some(id) = row.daemon_id("rook-ceph-osd-").and_then(|id| id.parse().ok()) else { continue };
        let killed = status.terminated().and_then(|end| Step::OsdStart.failure(&end.reason));
        let told = log.filter(|_| killed.is_none()).and_then(reason);
        let (reason, line) = (killed.or(told.map(|(reason, _)| reason)), told.map(|(_, line)| line));
        let probe = if reason.is_none() { probe(facts, row, status)? } else { None };
        let coding = log.filter(|_| reason.is_none() && probe.is_none()).and_then(changed_chunks::in_coding);
        crashes.push(Crash { id, row, status, reason, line, probe, coding });
    }
    let crashing = together(crashes);
    let tree = if crashing.is_empty() { None } else { facts.osd_tree().settled()?.ok() };
    let is_destroyed =
        |id: i64| tree.is_some_and(|tree| tree.osds().any(|osd| osd.id == id && osd.status == "destroyed"));
    let mut findings = Vec::new();
    for crashes in &crashing {
        let Some(finding) = finding(cluster, crashes) else { continue };
        let destroyed = crashes.iter().map(|crash| crash.id).find(|id| is_destroyed(*id));
        let pod = |crash: &Crash<'_>| pods.seen.iter().find(|(row, _)| *row == crash.row).map(|(_, pod)| *pod);
        findings.push(match (destroyed, crashes.as_slice()) {
            (Some(id), _) => half_replaced(cluster, id, finding),
            (None, [Crash { coding: Some(line), row, status, .. }]) => {
                changed_chunks::explain(facts, Evidence::log(&row.ns, &row.name, &status.name, line), finding)?
            }
            (None, [crash]) if let Some(pod) = pod(crash) => lost_encryption::explain(facts, crash.id, pod, finding)?,
            _ => finding,
        });
    }
    // What one holds up the others do, too: it is told once.
    if let Some(first) = findings.first_mut() {
        *first = drains_held::explain(facts, first.clone())?;
    }
    findings.extend(memory_target::finding(cluster, &hungry));
    Ok(Answered::judged(findings).blind(pods.blind))
}

/// A pod is opened only if a container of it ended before: those of a lost node never did.
pub(super) fn may_crash(row: &PodRow) -> bool {
    !row.is_well() && row.restarts > 0 && row.placed && !row.is_replaced()
}

/// The container that keeps it from running: the first that ends with an error again and again. One that runs for
/// some minutes only takes its time, as an OSD does that waits for monitors or replays its log.
pub(super) fn failed<'p>(facts: &Facts<'_>, pod: &'p Pod) -> Option<&'p ContainerStatus> {
    const SOON: SignedDuration = SignedDuration::from_mins(2);
    let ended = |status: &&ContainerStatus| status.terminated().is_some_and(|end| end.exit_code != 0);
    let runs =
        |status: &ContainerStatus| status.state.running.as_ref().is_some_and(|it| older(facts, it.started_at, SOON));
    pod.statuses().filter(|status| status.is_down_again(facts.now()) && !runs(status)).find(ended)
}

/// The log of the run that failed. It tells the reason; that the OSD crashes is known without.
fn last_words<'s>(facts: &Facts<'s>, row: &PodRow, status: &ContainerStatus) -> Result<Option<&'s Log>, Gap> {
    let over = status.state.terminated.is_some();
    let (ns, pod) = (&row.ns, &row.name);
    let log = if over { facts.log(ns, pod, &status.name) } else { facts.previous_log(ns, pod, &status.name) };
    let Ok(log) = log.settled()? else { return Ok(None) };
    Ok(Some(log))
}

/// OSDs that crash for one reason share a finding, unless the reason is their own disk or unknown.
fn together(crashes: Vec<Crash<'_>>) -> Vec<Vec<Crash<'_>>> {
    let mut groups: BTreeMap<(String, i64), Vec<Crash<'_>>> = BTreeMap::new();
    for crash in crashes {
        let key = match crash.reason {
            Some(reason) if !reason.alone => (reason.why().english(), 0),
            Some(reason) => (reason.why().english(), crash.id),
            None => crash.probe.map_or((String::new(), crash.id), |probe| (is_of_start(probe).to_string(), 0)),
        };
        groups.entry(key).or_default().push(crash);
    }
    groups.into_values().collect()
}

/// The probe for which the kubelet ended a container: by a signal.
fn probe<'s>(facts: &Facts<'s>, row: &PodRow, status: &ContainerStatus) -> Result<Option<&'s Event>, Gap> {
    const SIGNALS: &[i32] = &[137, 143];
    if !status.terminated().is_some_and(|end| SIGNALS.contains(&end.exit_code)) {
        return Ok(None);
    }
    let startup = probes::failed(facts, &row.ns, &row.name, probes::STARTUP)?;
    Ok(startup.or(probes::failed(facts, &row.ns, &row.name, probes::LIVENESS)?))
}

/// OSDs that are ended before they have started. What they are busy with stands in their logs.
fn ended_by_probe(cluster: &Cluster, who: Text, probe: &Event) -> (Text, Remedy) {
    const LONGER: &str = r#""healthCheck":{"startupProbe":{"osd":{"probe":{"initialDelaySeconds":10,"periodSeconds":10,"timeoutSeconds":5,"failureThreshold":720}}}}"#;
    const OFF: &str = r#""healthCheck":{"livenessProbe":{"osd":{"disabled":true}}}"#;
    let (name, remedy, setting) = if is_of_start(probe) {
        let remedy = say!(
            "Let the startup probe wait longer: with failureThreshold 720 an OSD has two hours for its start, as Rook 1.9.3 and later allow it. Do not delete its pod meanwhile, since it would begin again"
        );
        ("startup", remedy, LONGER)
    } else {
        let remedy = say!(
            "Switch the liveness probe of the OSDs off until they have started: they may need long to replay their log. Do not delete their pods meanwhile, since they would begin again"
        );
        ("liveness", remedy, OFF)
    };
    let summary = say!("{} does not start: the kubelet ends it again and again, as its {} probe fails", who, name);
    // Its socket knows the command of the probe only when the OSD has opened its store.
    let is_early = probe.message.contains("admin_socket: invalid command");
    let summary = if is_early { say!("{} while it is still starting", summary) } else { summary };
    // What its log says of the reason knows better.
    (summary, Remedy::guided(remedy).command(patch_cluster(cluster, setting)))
}

fn is_of_start(probe: &Event) -> bool {
    probe.message.starts_with(probes::STARTUP)
}

/// It was destroyed to be replaced, and Ceph still has its number and Rook its Deployment, which finds no OSD on the disk.
fn half_replaced(cluster: &Cluster, id: i64, finding: Finding) -> Finding {
    let ns = &cluster.ns;
    let summary = say!(
        "osd.{} was destroyed and not purged: Ceph still lists it, and its old Deployment starts on a disk without an OSD",
        id
    );
    let remedy = Remedy::proved(say!(
        "purge osd.{} once all PGs are active+clean, delete its Deployment, wipe the new or cleaned disk once more and restart the operator: it then makes a new OSD there",
        id
    ))
    .later("once all PGs are active+clean", &ceph_command(cluster, &format!("osd purge {id} --yes-i-really-mean-it")))
    .later("when it is purged", &format!("kubectl -n {ns} delete deployment rook-ceph-osd-{id}"))
    .later("when the disk is empty", &opr::restart(&cluster.operator_ns));
    let seen = Evidence::ceph("osd tree", format!("osd.{id} destroyed"));
    Finding { summary, remedy, ..finding }.evidence([seen])
}

/// The cure of the reason, with its commands for each of the first OSDs.
fn cure(cluster: &Cluster, reason: &'static Failure, crashes: &[Crash<'_>]) -> Remedy {
    let mut remedy = Remedy::guided(reason.cure());
    for crash in crashes.iter().take(4) {
        let words = [
            ("ns", &cluster.ns),
            ("operator_ns", &cluster.operator_ns),
            ("cluster", &cluster.name),
            ("osd", &crash.id.to_string()),
            ("node", &crash.row.node),
        ];
        let words: Words = words.into_iter().map(|(name, word)| (name.to_owned(), word.clone())).collect();
        let mut commands = cure_of(reason, &words).commands;
        commands.retain(|command| !remedy.commands.contains(command));
        remedy.commands.extend(commands);
    }
    remedy
}

fn finding(cluster: &Cluster, crashes: &[Crash<'_>]) -> Option<Finding> {
    let first = crashes.first()?;
    let ns = &cluster.ns;
    let (container, id) = (&first.status.name, first.id);
    let who = say!("{}", names(crashes.iter().map(|crash| crash.id)));
    let end = first.status.terminated()?;
    let summary = match first.reason {
        Some(reason) => say!("{} does not start (container {}): {}", who.clone(), container, reason.why()),
        None => say!("{} does not start: container {} ends with exit code {}", who.clone(), container, end.exit_code),
    };
    let remedy = match first.reason {
        Some(reason) => Remedy { is_proved: reason.alone, ..cure(cluster, reason, crashes) },
        None => meanwhile(
            Remedy::guided(say!(
                "repair the step that fails, which the last lines of its log name; leave its disk as it is"
            )),
            cluster,
            id,
        ),
    };
    let (summary, remedy) = match first.probe {
        Some(probe) => ended_by_probe(cluster, who, probe),
        None => (summary, remedy),
    };
    let remedy =
        remedy.command(format!("kubectl -n {ns} logs deploy/rook-ceph-osd-{id} -c {container} --previous --tail=50"));
    let lines = crashes.iter().take(4).flat_map(|crash| {
        let (row, status) = (crash.row, crash.status);
        let line = crash.line.map(|line| Evidence::log(&row.ns, &row.name, &status.name, line));
        [Some(Evidence::pod_row(row, ns)), line].into_iter().flatten()
    });
    Some(
        Finding::warning(deployment(ns, id), summary, remedy)
            .lacks(first.reason.and_then(|reason| reason.lacks.as_deref()))
            .also(crashes.iter().skip(1).map(|crash| deployment(ns, crash.id)))
            .at(crashes.iter().filter_map(|crash| daemon_of(crash.row)))
            .at(crashes.iter().map(|crash| Place::node(&crash.row.node)))
            .since(end.finished_at)
            .evidence(first.probe.map(Evidence::event))
            .evidence(lines),
    )
}
