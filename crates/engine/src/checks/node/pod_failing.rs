use std::collections::{BTreeMap, BTreeSet};

use super::{daemon_of, is_of_rook, rook_pods};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::common::pods::status_evidence;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, PodRowTable, Why, both, kinds, optional};
use crate::objects::kube::{ContainerStatus, Event, Pod};
use crate::state::State;
use crate::{say, time};

check! {
    /// # What it looks at
    /// Every Rook pod whose containers have been failing for more than five minutes and that no other check covers:
    /// jobs for keys, removals and replacements, the exporter, device discovery, the crash collector. In pasted
    /// text, every pod that is not Ready and that no other check reports. After someone has changed its template or
    /// something that it depends on, or with an error that retries do not end, any Rook pod that fails gets only 15 seconds.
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

/// The server leaves out what other checks follow, most of the pods of a large cluster.
const OTHERS: &str = "app notin (rook-ceph-operator,rook-ceph-mon,rook-ceph-floating-mon,rook-ceph-mgr,rook-ceph-osd,rook-ceph-osd-prepare,rook-ceph-mds,rook-ceph-rgw,rook-ceph-detect-version,rook-ceph-csi-detect-version)";

/// The pods that no table of a daemon has: exporters, crash collectors, jobs.
pub(super) fn other_pods<'s>(facts: &Facts<'s>) -> Result<Each<&'s str, PodRowTable<'s>>, Gap> {
    let cluster = facts.cluster()?;
    let mut spaces = BTreeSet::from([cluster.ns.as_str(), cluster.operator_ns.as_str()]);
    // Without Rook there are only the drivers.
    spaces.retain(|_| !cluster.without_rook);
    facts.each(spaces, |facts, ns| facts.pods_where(ns, OTHERS))
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let rows = other_pods(facts)?;
    let all = || rows.seen.iter().flat_map(|(_, rows)| rows.iter());
    // A permanently failed pod remains next to the replacement created by a job or after a node shutdown.
    let healthy: BTreeSet<(&str, &str)> = all().filter(|row| row.is_well()).map(workload).collect();
    let is_left =
        |row: &PodRow| ["Error", "OOMKilled"].contains(&row.status.as_str()) && healthy.contains(&workload(row));
    let mut failing: BTreeMap<(&str, &str), Vec<&PodRow>> = BTreeMap::new();
    for row in all().filter(|row| is_forgotten(row) && !is_left(row)) {
        failing.entry(workload(row)).or_default().push(row);
    }
    Ok(Answered::judged(failing.into_values().filter_map(finding).collect()).blind(rows.blind))
}

/// The findings for Rook's pods that still get time, although they have failed since their first retries.
pub(crate) fn overdue(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let ((daemons, others), operators) =
        both(both(rook_pods(facts), other_pods(facts)), optional(facts.operator_pods()))?;
    let others = others.seen.iter().flat_map(|(_, rows)| rows.iter()).chain(operators.into_iter().flatten());
    let rows = daemons.rows.into_iter().chain(others.filter(|row| is_of_rook(&row.name)));
    let rows = rows.filter(|row| !row.is_well() && !row.is_replaced() && !row.is_done() && row.is_new());
    let pods = facts.each(rows, |facts, row| both(facts.pod(&row.ns, &row.name), optional(facts.mount_events())))?;
    let unread = pods.blind.into_iter().find(|it| it.why != Why::pod_is_gone());
    let findings = pods.seen.into_iter().filter_map(|(row, (pod, events))| {
        let since = pod.unready_since().filter(|it| time::older(facts, Some(*it), time::FIRST_RETRIES))?;
        let evidence = failure(pod, events.unwrap_or_default())?;
        let (daemon, remedy) =
            (daemon_of(row), Remedy::open(say!("fix the quoted error; the pod then starts automatically")));
        let finding = Finding::warning(ObjectRef::pod(pod), say!("pod {} does not start", row.name), remedy);
        Some(finding.denies(state_of(daemon.as_ref())).at(daemon).since(Some(since)).evidence([evidence]).symptom())
    });
    match (findings.collect::<Vec<_>>(), unread) {
        (findings, Some(unknown)) if findings.is_empty() => Err(Gap::Unknown(unknown)),
        (findings, _) => Ok(findings),
    }
}

/// The sign that a pod fails, and is not merely slow.
fn failure(pod: &Pod, mount_events: &[Event]) -> Option<Evidence> {
    let fails = |it: &&ContainerStatus| {
        let has_exited = it.terminated().is_some_and(|end| end.exit_code != 0 && end.reason != "Unknown");
        !it.ready && (has_exited || !["", "ContainerCreating", "PodInitializing"].contains(&it.waiting_reason()))
    };
    let is_its = |it: &&Event| !pod.has_sandbox() && it.is_about("Pod", &pod.metadata.namespace, &pod.metadata.name);
    let status = pod.statuses().find(fails).map(|it| status_evidence(pod, it));
    status.or_else(|| mount_events.iter().find(is_its).map(Evidence::event))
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
    const FAILS: &[&str] = &["Error", "CrashLoopBackOff", "OOMKilled"];
    let is_broken = !row.is_new() && FAILS.iter().any(|word| row.status.contains(word));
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
    let nodes = rows.iter().filter(|row| !row.node.is_empty()).map(|row| Place::node(&row.node));
    let objects = rows.iter().map(|row| ObjectRef::new(kinds::POD, &row.ns, &row.name));
    Some(
        Finding::warning(ObjectRef::new(kinds::POD, &first.ns, &first.name), summary, remedy)
            .also(objects.skip(1))
            .at(nodes)
            .evidence(rows.iter().take(3).map(|row| Evidence::pod_row(row, &row.ns))),
    )
}
