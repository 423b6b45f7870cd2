pub(crate) mod interrupted_prepare;
mod leftover_key;
mod on_partition;
mod prepare_hangs;
pub(crate) mod prepare_jobs;

use self::interrupted_prepare::half_made;
use self::prepare_hangs::hanging;
use self::prepare_jobs::once_more;
use super::device_skipped::own_fsid;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::osd::crash_reasons::first_told;
use crate::cluster::osd::prepare_log::quote;
use crate::cluster::osd::{by_osd, prepare_error};
use crate::cluster::rook::failures::innermost;
use crate::facts::tables::{JobRow, PodRow};
use crate::facts::{Cluster, Facts, Gap, Log, LogLine, both, kinds};
use crate::knowledge::Step;
use crate::route::disk::jobs::failure;
use crate::say;
use crate::state::State;

check! {
    /// # What it finds
    /// A job that creates OSDs failed, hangs, or left a disk wrongly prepared.
    ///
    /// # What it looks at
    /// The `rook-ceph-osd-prepare-*` jobs: one that failed, or whose pod repeatedly exits with an error; then the log
    /// of its `provision` container. One that is running and whose last command has not returned for twenty minutes.
    /// And those that succeeded only after a run that was killed partway through an OSD, or that created OSDs on
    /// partitions of a disk that an OSD uses in its entirety.
    ///
    /// # Why it matters
    /// The job creates the OSDs for a node (or a PVC). While it fails, no new OSD is created there. Existing OSDs keep
    /// running.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get jobs,pods -l app=rook-ceph-osd-prepare` and
    /// `kubectl -n <ns> logs <pod> -c provision`.
    ///
    /// # Fix
    /// Fix what the log names, then delete the job and restart the operator, which creates a new one. If Ceph still has
    /// the key of a removed OSD whose ID the new one would get, `fix` removes that key.
    ///
    /// # References
    /// Rook: "OSD pods are not created on my devices"; `pkg/daemon/ceph/osd/daemon.go` and `volume.go`.
    "OSD002" "osd-prepare-failed" Osd,
    needs: [Discovery, CephClusters, CephStatus, PrepareJobs, PreparePods, OsdPods, OsdDump, Logs, Objects],
    breaks: Disks,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("no OSD is prepared for an external cluster"));
    }
    let ((jobs, pods), osds) = both(both(facts.prepare_jobs(), facts.prepare_pods()), facts.osd_pods())?;
    let failed: Vec<_> = jobs.iter().filter_map(|job| failure(job, pods)).collect();
    let with_pod = failed.iter().filter_map(|(job, pod)| Some((*job, (*pod)?)));
    let logs = facts.each(with_pod, |facts, (_, pod)| facts.log(&cluster.ns, &pod.name, "provision"))?;
    // A container that has just started again has not come to its fault; the one before it has.
    let silent = logs.seen.iter().filter(|((_, pod), log)| pod.restarts > 0 && reason(log).is_none());
    let before = facts
        .each(silent.map(|(of, _)| *of), |facts, (_, pod)| facts.previous_log(&cluster.ns, &pod.name, "provision"))?;
    let (severity, state) =
        if osds.is_empty() { (Severity::Critical, State::OsdsMade) } else { (Severity::Warning, State::Disks) };
    let findings = failed.iter().map(|(job, pod)| {
        let mut of_job = before.seen.iter().chain(&logs.seen).filter(|((of, _), _)| of.name == job.name);
        let reason = of_job.find_map(|(_, log)| reason(log));
        let line = reason.as_ref().map(|reason| reason.line);
        let found = own_fsid::of_job(facts, line, finding(cluster, job, *pod, reason, severity).denies(state))?;
        leftover_key::explain(facts, line, found)
    });
    let mut findings = findings.collect::<Result<Vec<Finding>, Gap>>()?;
    let mut gaps = [logs.blind, before.blind].concat();
    let hanging = hanging(facts, pods, &mut gaps)?.into_iter();
    findings.extend(hanging.map(|finding| Finding { severity, ..finding }.denies(state)));
    let with_pod: Vec<&PodRow> = failed.iter().filter_map(|(_, pod)| *pod).collect();
    let (overlapping, interrupted) = both(
        on_partition::found(facts, &with_pod, pods, osds),
        half_made(facts, pods, &by_osd(osds).into_keys().collect()),
    )?;
    for (found, unread) in [overlapping, interrupted] {
        findings.extend(found);
        gaps.extend(unread);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(
    cluster: &Cluster,
    job: &JobRow,
    pod: Option<&PodRow>,
    reason: Option<Reason<'_>>,
    severity: Severity,
) -> Finding {
    let object = ObjectRef::new(kinds::JOB, &cluster.ns, &job.name);
    let (why, remedy, line) = match reason {
        Some(Reason { why, remedy, line }) => (why, remedy, Some(line)),
        None => (
            say!("no known cause in its log"),
            Remedy::guided(say!("delete the job and restart the operator, so that it runs again")),
            None,
        ),
    };
    let on = pod.map_or("", |pod| pod.node.as_str());
    let summary = if on.is_empty() {
        Summary::quoting(say!("job {} failed", job.name), &why)
    } else {
        Summary::quoting(say!("job {} failed on {}", job.name, on), &why)
    };
    let state = format!("{} {}", job.status, job.completions);
    Finding::new(severity, object.clone(), summary, once_more(remedy, cluster, &job.name, line.is_some()))
        .at([Place::node(on)])
        .evidence([Evidence::field(&object, "status", state.trim())])
        .evidence(pod.map(|pod| Evidence::pod_row(pod, &cluster.ns)))
        .evidence(pod.zip(line).map(|(pod, line)| quote(pod, line)))
}

/// A job's failure reason and its log line.
struct Reason<'l> {
    why: Text,
    remedy: Remedy,
    line: &'l LogLine,
}

fn reason(log: &Log) -> Option<Reason<'_>> {
    let lines: Vec<&LogLine> = log.lines.iter().rev().collect();
    let unknown = || prepare_error::of_command(log).or_else(|| prepare_error::last(log)).map(quoted);
    let Some((failure, line)) = first_told(Step::OsdPrepare.failures(), &lines) else { return unknown() };
    // That ceph-volume failed says less than at which device, and why.
    let inner = || unknown().filter(|it| failure.weak && !std::ptr::eq(it.line, line));
    refused_device(line).or_else(inner).or(Some(Reason {
        why: failure.why(),
        remedy: Remedy::guided(failure.cure()),
        line,
    }))
}

/// The device at which ceph-volume failed, with its error: `command 'ceph-volume … --data /dev/sdb' failed: (5)
/// Input/output error: exit status 1`. It is the nearest cause, and those that come after it on the node wait for it.
fn refused_device(line: &LogLine) -> Option<Reason<'_>> {
    let device = line.text.split_once("--data ")?.1.split(['\'', ' ', '"']).next()?;
    let error = innermost(line.text.split_once("' failed: ")?.1);
    let first = if error.contains("Input/output error") {
        say!(
            "{} is faulty or not writable: replace it, or remove it from the devices in spec.storage of the CephCluster",
            device
        )
    } else {
        say!("fix the reported error, or remove {} from the devices in spec.storage of the CephCluster", device)
    };
    let remedy = say!(
        "{}. Then delete the job and restart the operator: the other new disks on this node also become OSDs",
        first
    );
    let why = say!("ceph-volume cannot create an OSD on {}: {}", device, error);
    (!error.starts_with("exit status")).then(|| Reason { why, remedy: Remedy::proved(remedy), line })
}

/// An error that no fact of this step knows.
fn quoted<'l>((error, line): (&str, &'l LogLine)) -> Reason<'l> {
    let remedy = Remedy::guided(say!("fix the error in this message, then delete the job and restart the operator"));
    Reason { why: say!("{}", error), remedy, line }
}
