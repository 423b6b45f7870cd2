use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::grouped;
use crate::cluster::node::boots::restarted_lately;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::cure::known::remedy_of;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, OPEN_AT_MOST};
use crate::knowledge::{Failure, Step};
use crate::say;

check! {
    /// # What it finds
    /// A Ceph daemon hit a host limit on open files, threads or async I/O.
    ///
    /// # What it looks at
    /// The logs of Ceph daemons that are crashing or restarted in the last two days, and of failed OSD prepare jobs,
    /// for the errors that they log when they hit a host limit: `io_setup(2) failed with EAGAIN` (fs.aio-max-nr), `Too
    /// many open files` (open files), `pthread_create failed` (threads and process IDs). No log shows whether
    /// containerd runs with LimitNOFILE=infinity, which makes monitors burn a CPU for minutes at each start: on the
    /// host, run `systemctl show containerd -p LimitNOFILE`.
    ///
    /// # Why it matters
    /// Such a limit is hit when a node has many OSDs: the last ones never start, while the earlier ones run fine, so it
    /// looks like a disk fault.
    ///
    /// # Confirm by hand
    /// On the host `sysctl fs.aio-nr fs.aio-max-nr fs.file-nr kernel.pid_max`, and
    /// `systemctl show containerd -p LimitNOFILE -p TasksMax`.
    ///
    /// # Fix
    /// Raise the limit on that host permanently (`/etc/sysctl.d`, or a drop-in for containerd), then restart the pod.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues, "OSD prepare job fails due to low aio-max-nr setting" and "The cluster
    /// is in an unhealthy state or fails to configure when LimitNOFILE=infinity in containerd"; issue 6279.
    "NODE012" "host-limits" Node,
    needs: [MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Logs],
    breaks: PodLives,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rook = rook_pods(facts)?;
    // Sorted so that those that do not run come first: only so many are opened.
    let mut suspects: Vec<(&PodRow, &str)> =
        rook.rows.iter().filter_map(|row| Some((*row, container(row)?))).filter(|(row, _)| is_suspect(row)).collect();
    suspects.sort_by_key(|(row, _)| row.is_well());
    suspects.truncate(OPEN_AT_MOST);
    let logs = facts.each(suspects, |facts, (row, container)| log(facts, row, container))?;
    let found = grouped(logs.seen.iter().filter_map(|((row, container), log)| {
        let (limit, line) = told(log)?;
        let evidence = Evidence::log(&row.ns, &row.name, container, line);
        Some(((&row.node, &limit.name), LimitHit { row, limit, evidence }))
    }));
    let findings = found.into_iter().filter_map(|((node, _), told)| finding(node, told)).collect();
    Ok(Answered::judged(findings).blind(rook.blind).blind(logs.blind))
}

/// A pod, and what its log says is short.
struct LimitHit<'s> {
    row: &'s PodRow,
    limit: &'static Failure,
    evidence: Evidence,
}

/// The container of a Ceph daemon, or of a prepare job.
fn container(row: &PodRow) -> Option<&'static str> {
    if row.name.starts_with("rook-ceph-osd-prepare-") {
        return Some("provision");
    }
    let daemon = daemon_of(row)?;
    ["mon", "mgr", "osd", "mds"].into_iter().find(|kind| daemon.as_daemon(kind).is_some())
}

fn is_suspect(row: &PodRow) -> bool {
    let crashed = row.status.ends_with("CrashLoopBackOff") || row.status.ends_with("Error");
    // While an init container fails, the daemon has not run, and has no log.
    let has_run = !row.status.starts_with("Init:");
    row.placed && has_run && !row.is_done() && (crashed || restarted_lately(row))
}

/// Last log lines of the container that exited: the current log if the pod terminated for good or never restarted.
fn log<'s>(facts: &Facts<'s>, row: &PodRow, container: &str) -> Result<&'s Log, Gap> {
    if row.restarts > 0 {
        facts.previous_log(&row.ns, &row.name, container)
    } else {
        facts.log(&row.ns, &row.name, container)
    }
}

fn told(log: &Log) -> Option<(&'static Failure, &LogLine)> {
    Step::HostLimit.failures().find_map(|limit| Some((limit, log.lines.iter().rfind(|line| limit.is_in(&line.text))?)))
}

fn finding(node: &str, told: Vec<LimitHit<'_>>) -> Option<Finding> {
    let limit = told.first()?.limit;
    let object = ObjectRef::node(node);
    let pods: Vec<&str> = told.iter().map(|told| told.row.name.as_str()).collect();
    let summary = say!("host {} has run out of {}: {} failed", node, limit.why(), pods.join(", "));
    let remedy = Remedy { basis: Basis::Tested, ..remedy_of(limit, &[("node".to_owned(), node.to_owned())].into()) };
    let severity = if told.iter().all(|told| told.row.is_well()) { Severity::Warning } else { Severity::Critical };
    let since = told.iter().filter_map(|told| told.evidence.at).min();
    Some(
        Finding::new(severity, object, summary, remedy)
            .detail(&limit.name)
            .at([Place::node(node)])
            .at(told.iter().filter_map(|told| daemon_of(told.row)))
            .since(since)
            .evidence(told.into_iter().map(|told| told.evidence)),
    )
}
