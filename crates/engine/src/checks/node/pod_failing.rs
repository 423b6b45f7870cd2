use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::names::grouped;
use crate::cluster::node::boots::restarted_lately;
use crate::cluster::rook::daemons::{all_pods, daemon_of, is_of_rook, other_pods};
use crate::cluster::sample;
use crate::cure::workloads::component::Component;
use crate::cure::workloads::memory;
use crate::facts::Select;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Unknown, both, kinds, known, optional};
use crate::findings::{about, failed};
use crate::objects::kube::Job;
use crate::objects::kube::OOM_KILLED;
use crate::say;
use crate::state::State;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// A Rook pod that no other check covers has failed or keeps failing.
    ///
    /// # What it looks at
    /// Every Rook pod whose containers keep failing and that no other check covers:
    /// jobs for keys, removals and replacements, the exporter, device discovery, the crash collector. In pasted
    /// text, every pod that is not Ready and that no other check reports. Also any other pod of Rook whose status is
    /// failed, such as one with an error that has lasted 15 seconds, unless another finding is about it.
    ///
    /// # Why it matters
    /// Something was requested and is not happening, although nothing else complains about it.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`, and `kubectl -n <ns> logs <pod> --previous`.
    ///
    /// # Fix
    /// Depends on what its status, events and log show.
    ///
    /// # References
    /// Kubernetes: "Debug Pods". Rook: Troubleshooting/ceph-common-issues.
    "NODE017" "pod-failing" Node,
    needs: [PodTables],
    shows: PodStarts,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rows = other_pods(facts)?;
    let all = || rows.seen.iter().flat_map(|(_, rows)| rows.iter());
    // A permanently failed pod remains next to the replacement created by a job or after a node shutdown.
    let healthy: BTreeSet<(&str, &str)> = all().filter(|row| row.is_well()).map(workload).collect();
    let is_left =
        |row: &PodRow| ["Error", OOM_KILLED].contains(&row.status.as_str()) && healthy.contains(&workload(row));
    let suspects = facts.each(all().filter(|row| is_forgotten(row) && !is_left(row)), |facts, row| {
        match status(facts, &Subject::pod(row)).settled()? {
            Err(unknown) if row.has_started_within(time::POD_START) => Err(Gap::Unknown(unknown)),
            read => Ok(read.is_ok_and(|it| it.phase == Phase::InProgress) || is_killed_exporter(facts, row)?),
        }
    })?;
    let failing = suspects.seen.into_iter().filter(|(_, is_excused)| !is_excused);
    let failing = grouped(failing.map(|(row, _)| (workload(row), row)));
    let mut findings: Vec<Finding> = failing.into_values().filter_map(finding).collect();
    let mut gaps = [rows.blind.clone(), suspects.blind].concat();
    let (pods, jobs) = both(failed_pods(&facts.fresh(), &mut gaps), jobs_without_pods(&facts.fresh(), &mut gaps))?;
    findings.extend(pods.into_iter().chain(failed::findings(facts, jobs, &mut gaps)?));
    Ok(Answered::judged(findings).blind(gaps))
}

/// NODE009 reports these.
fn is_killed_exporter(facts: &Facts<'_>, row: &PodRow) -> Result<bool, Gap> {
    let is_exporter = row.name.starts_with("rook-ceph-exporter-") && restarted_lately(row);
    let pod = if is_exporter { optional(facts.pod(&row.ns, &row.name))? } else { None };
    Ok(pod.is_some_and(memory::is_killed))
}

/// A pod that has exited for good has a successor, or its Job has failed; and one on a lost node has no state of its own.
fn failed_pods(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let (pods, nodes) = both(all_pods(facts), optional(facts.nodes()))?;
    gaps.extend(pods.blind);
    let rows = pods
        .rows
        .into_iter()
        .filter(|it| !it.is_well() && !it.is_replaced() && !is_lost(nodes.unwrap_or_default(), &it.node));
    let (first, others) =
        sample::split(rows.collect(), |row| (row.status.clone(), Component::of(&row.name).map(|it| it.container)));
    let read = facts.each([first, others].concat(), |facts, row| status(facts, &Subject::pod(row)))?;
    gaps.extend(read.blind);
    // Before the deadline only an Event shows that a pod cannot be created.
    if read.seen.iter().any(|(row, it)| it.phase == Phase::InProgress && row.status != "Running") {
        known(both(facts.mount_events(), both(facts.attach_events(), facts.sandbox_events())).settled()?, gaps);
    }
    let failed = read.seen.into_iter().filter(|(_, it)| it.phase == Phase::Failed).map(|(row, status)| {
        let pod = facts.pod(&row.ns, &row.name)?;
        let (object, daemon) = (ObjectRef::pod(pod), daemon_of(row));
        let finding =
            failed::finding(object, status).denies(state_of(daemon.as_ref())).at(daemon).at([Place::node(&row.node)]);
        Ok(Some(finding).filter(|_| pod.status.phase != "Failed"))
    });
    failed.filter_map(Result::transpose).collect()
}

/// Rook's Jobs that have given up, and whose pods are gone. Those that prepare OSDs are OSD002's.
fn jobs_without_pods(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Subject>, Gap> {
    let jobs = facts.list::<Job>(Some(&facts.cluster()?.ns), Select::label("app!=rook-ceph-osd-prepare"));
    let (jobs, pods) = both(jobs.settled(), all_pods(facts))?;
    let failed = known(jobs, gaps)
        .into_iter()
        .flatten()
        .filter(|it| it.status.failed > 0 && it.status.active == 0 && it.status.succeeded == 0);
    // A CronJob keeps its last failure, however often it has succeeded since.
    let own = failed
        .map(|it| &it.metadata)
        .filter(|it| is_of_rook(&it.name) && it.controller().is_none_or(|it| it.kind != "CronJob"));
    Ok(own.filter(|it| !pods.rows.iter().any(|row| row.is_of_daemon_set(&it.name))).map(Subject::of::<Job>).collect())
}

fn state_of(daemon: Option<&Place>) -> State {
    let states = [
        ("mon", State::MonRuns),
        ("osd", State::OsdRuns),
        ("mgr", State::Mgr),
        ("mds", State::Mds),
        ("rgw", State::Service),
    ];
    let own = states.into_iter().find(|(kind, _)| daemon.is_some_and(|it| it.as_daemon(kind).is_some()));
    own.map_or(State::PodStarts, |(_, state)| state)
}

/// Namespace and name of the pod's owner; the pod name adds a ReplicaSet hash and a pod hash.
fn workload(row: &PodRow) -> (&str, &str) {
    (&row.ns, row.name.rsplitn(3, '-').last().unwrap_or(&row.name))
}

/// A failing container, excluding daemons, CSI plugins and canaries, which have their own checks. Pods still waiting for a
/// node, network or volume are reported by those checks.
fn is_forgotten(row: &PodRow) -> bool {
    const FAILS: &[&str] = &["Error", "CrashLoopBackOff", OOM_KILLED];
    let is_broken = FAILS.iter().any(|word| row.status.contains(word));
    let has_check = daemon_of(row).is_some() || row.name.contains("csi") || row.name.contains("-canary");
    is_broken && is_of_rook(&row.name) && !has_check
}

fn finding(rows: Vec<&PodRow>) -> Option<Finding> {
    let first = rows.first()?;
    let summary = match rows.len() {
        1 => say!("{} is failing: {}", first.name, first.status),
        count => say!("{} and {} similar pods are failing: {}", first.name, count - 1, first.status),
    };
    let remedy = Remedy::open(say!("fix the quoted error; the pod then starts automatically"));
    let objects = Vec::from_iter(rows.iter().map(|row| ObjectRef::new(kinds::POD, &row.ns, &row.name)));
    let finding =
        about(Severity::Warning, &objects, summary, remedy)?.at(rows.iter().map(|row| Place::node(&row.node)));
    Some(finding.evidence(rows.iter().take(3).map(|row| Evidence::pod_row(row, &row.ns))))
}
