use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::age::ago;
use crate::cluster::rook::operator::{OPERATOR, operator_log, restart};
use crate::cluster::rook::rollout::progressing;
use crate::facts::tables::JobRow;
use crate::facts::{Facts, Gap, Log, Settled};
use crate::lang::listed;
use crate::objects::rook::{CephCluster, HealthTimer};
use crate::route::osd::update::refusal;
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// The operator is running but makes no progress on the CephCluster.
    ///
    /// # What it looks at
    /// Four signs that the operator is stalled. There is a second CephCluster in the namespace, and Rook reconciles
    /// neither. The CephCluster has been Progressing at one stage for an hour and the last half hour of the operator's
    /// log shows no progress (a changing OSD number is progress: 2,000 OSDs take hours; a repeating line is not). Its
    /// spec was changed more than half an hour ago, `observedGeneration` is behind, and nothing is in progress. Or
    /// `status.ceph.lastChecked`, updated every minute, is more than fifteen minutes old.
    ///
    /// # Why it matters
    /// An operator that is running but doing nothing looks healthy to Kubernetes: changes wait, and nothing fails over
    /// a monitor or replaces an OSD.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o yaml`, twice, a minute apart, and the operator's log with `--tail=20 -f`:
    /// the same stage, and no new lines except retries.
    ///
    /// # Fix
    /// Fix what the last log lines are waiting for. If they name nothing, restart the operator, but not while quorum is
    /// lost: a new operator just waits again, and forgets its failover timers. `kubectl rookdoctor fix OPR005` does
    /// that, after reporting which blank disks the new operator would take.
    ///
    /// # References
    /// Rook: CephCluster `status` (phase, message, observedGeneration, ceph.lastChecked), pkg/operator/ceph/controller.
    "OPR005" "reconcile-stalled" Opr,
    needs: [Discovery, CephClusters, OperatorPods, Logs, CephStatus, PrepareJobs, PreparePods],
    breaks: Progresses,
    cures: RestartOperator,
}

/// Lines that only a moving reconcile writes.
pub(crate) const STEPS: &[&str] = &[
    "updating OSD",
    "creating OSD",
    "Processing OSD",
    "OSD orchestration status",
    "OSD provisioning job",
    "OSD prepare jobs have finished",
    "detected ceph image version",
    "Monitors in quorum",
    "mons created",
    "start running",
    "finished running OSDs",
    "done reconciling",
];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    if cluster.metadata.deletion_timestamp.is_some() {
        return Ok(Answered::NotApplicable("the CephCluster is being deleted"));
    }
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    // One sign is enough, and does not wait for what the next would read.
    for sign in [crowded, unseen, behind, stuck] {
        if let Some(finding) = sign(facts, cluster, &object)? {
            return Ok(Answered::judged(vec![finding]));
        }
    }
    Ok(Answered::passed())
}

/// With a second CephCluster in its namespace Rook works on neither.
fn crowded(facts: &Facts<'_>, cluster: &CephCluster, object: &ObjectRef) -> Result<Option<Finding>, Gap> {
    let ns = &cluster.metadata.namespace;
    let here: Vec<&CephCluster> = facts.ceph_clusters()?.iter().filter(|it| it.metadata.namespace == *ns).collect();
    if here.len() < 2 {
        return Ok(None);
    }
    let names = listed(here.iter().map(|it| &it.metadata.name));
    let summary = say!("namespace {} has {} CephClusters ({}), so Rook reconciles none of them", ns, here.len(), names);
    let remedy = Remedy::proved(
        say!("find the extra CephCluster, the one with no daemons of its own: the rook-ceph-mon Secret lists the other as its owner. A second cluster needs its own namespace")
        .then_losing(
            say!("deleting the wrong one deletes the daemons and Secrets, and a confirmed cleanupPolicy wipes the disks, so back up the Secrets and check both first"),
            say!("Then delete the extra CephCluster"),
        ),
    )
    .step(Command::reads(format!("kubectl -n {ns} get secret rook-ceph-mon -o jsonpath='{{.metadata.ownerReferences}}'")));
    let made = here.iter().map(|it| {
        let one = ObjectRef::of::<CephCluster>(&it.metadata);
        let at = it.metadata.creation_timestamp;
        Evidence::field(&one, "metadata.creationTimestamp", at.map_or_else(String::new, |at| at.to_string())).at(at)
    });
    let newest = here.iter().filter_map(|it| it.metadata.creation_timestamp).max();
    Ok(Some(Finding::critical(object.clone(), summary, remedy).since(newest).evidence(made)))
}

/// At one stage for long, with no step forward in the log.
fn stuck(facts: &Facts<'_>, cluster: &CephCluster, object: &ObjectRef) -> Result<Option<Finding>, Gap> {
    let Some(stage) = progressing(cluster).filter(|_| cluster.status.phase == "Progressing") else { return Ok(None) };
    let Some(since) = stage.last_transition_time.filter(|at| older(facts, Some(*at), time::ROLLOUT)) else {
        return Ok(None);
    };
    let log = operator_log(facts)?;
    // IMG004 reports waits for OSDs to be safe to stop.
    let waits = |log| stage.message.contains("OSD") && refusal(facts, log).is_some();
    if log.is_some_and(|(_, log)| moved(log, facts.now()) || waits(log)) {
        return Ok(None);
    }
    let age = ago(facts, since);
    // If it says nothing else since, it is the jobs that it waits for.
    let silent =
        log.and_then(|(_, log)| log.lines.last()).is_some_and(|line| STEPS.iter().any(|step| line.text.contains(step)));
    let for_jobs = silent && stage.message.contains("OSD") && have_ended(facts.prepare_jobs()?);
    let summary = if for_jobs {
        say!(
            "the operator is waiting for OSD prepare jobs that have all finished: it has been stuck at \"{}\" for {}",
            stage.message,
            age
        )
    } else {
        say!("the operator has been stuck at \"{}\" for {}: no progress in its log", stage.message, age)
    };
    let mut finding = finding(facts, object, summary)?.since(Some(since));
    if for_jobs {
        finding.remedy.summary = say!(
            "restart the operator (not while quorum is lost): it missed the jobs finishing, and does not check again"
        );
    }
    let evidence = Evidence::field(object, "status.conditions[Progressing]", &stage.message).at(Some(since));
    // A prepare job that does not start is what it waits for.
    let prepares = if stage.message.contains("OSD") { facts.prepare_pods()? } else { &[] };
    let held = prepares.iter().filter(|pod| pod.is_starting()).map(|pod| ObjectRef::pod_row(pod, &pod.ns, ""));
    Ok(Some(finding.evidence([evidence]).evidence(last_line(facts)?).waits_for(held)))
}

/// The operator's last log line. The finding holds without it.
fn last_line(facts: &Facts<'_>) -> Result<Option<Evidence>, Gap> {
    let Ok(Some((pod, log))) = operator_log(facts).settled()? else { return Ok(None) };
    Ok(log.lines.last().map(|line| Evidence::log(&pod.ns, &pod.name, OPERATOR, line)))
}

/// Whether there are prepare jobs, and none is under way.
fn have_ended(jobs: &[JobRow]) -> bool {
    let ended = |job: &JobRow| job.completions.split_once('/').is_some_and(|(done, all)| done == all);
    !jobs.is_empty() && jobs.iter().all(ended)
}

fn moved(log: &Log, now: Timestamp) -> bool {
    last_step(log).is_some_and(|at| now.duration_since(at) < time::MAINTENANCE)
}

/// When the operator last came forward. It repeats some of these lines every minute while it waits, so one counts only
/// if it says something else than the last of its kind.
fn last_step(log: &Log) -> Option<Timestamp> {
    let mut said: BTreeMap<&str, &str> = BTreeMap::new();
    let mut last = None;
    for line in &log.lines {
        let words = line.text.split_once(" | ").map_or(line.text.as_str(), |(_, words)| words);
        let Some(step) = STEPS.iter().find(|step| words.contains(*step)) else { continue };
        if said.insert(step, words) != Some(words) {
            last = line.at.or(last);
        }
    }
    last
}

/// A spec change that was not picked up. An operator working on it reports Progressing.
fn behind(facts: &Facts<'_>, cluster: &CephCluster, object: &ObjectRef) -> Result<Option<Finding>, Gap> {
    let wanted = cluster.metadata.generation;
    let Some(observed) = cluster.status.observed_generation.filter(|observed| *observed < wanted) else {
        return Ok(None);
    };
    let changed = cluster.metadata.written_by(&["f:spec"]).and_then(|writer| writer.time);
    if cluster.status.phase == "Progressing" || !older(facts, changed, time::MAINTENANCE) {
        return Ok(None);
    }
    let summary =
        say!("generation {} of the CephCluster is not reconciled: the operator is still at {}", wanted, observed);
    let evidence = Evidence::field(object, "status.observedGeneration", observed).at(changed);
    Ok(Some(finding(facts, object, summary)?.since(changed).evidence([evidence]).evidence(last_line(facts)?)))
}

/// The operator renews `lastChecked` by a timer, whatever else it does.
fn unseen(facts: &Facts<'_>, cluster: &CephCluster, object: &ObjectRef) -> Result<Option<Finding>, Gap> {
    let timer = &cluster.spec.health_check.daemon_health.status;
    let text = &cluster.status.ceph.last_checked;
    let allowed = interval(timer).and_then(|interval| Some(time::POLL_REPEAT.max(interval.checked_mul(5)?)));
    let (Ok(checked), Some(allowed)) = (text.parse::<Timestamp>(), allowed) else { return Ok(None) };
    if timer.disabled || !older(facts, Some(checked), allowed) {
        return Ok(None);
    }
    let summary =
        say!("the operator last checked Ceph {} ago: the status of its resources is out of date", ago(facts, checked));
    let evidence = Evidence::field(object, "status.ceph.lastChecked", text).at(Some(checked));
    Ok(Some(finding(facts, object, summary)?.since(Some(checked)).evidence([evidence]).evidence(last_line(facts)?)))
}

/// The interval of a health check, a minute if none is set; none if it cannot be read.
fn interval(timer: &HealthTimer) -> Option<SignedDuration> {
    if timer.interval.is_empty() { Some(SignedDuration::from_mins(1)) } else { timer.interval.parse().ok() }
}

fn finding(facts: &Facts<'_>, object: &ObjectRef, summary: crate::check::Text) -> Result<Finding, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let remedy = Remedy::guided(say!(
        "fix what its last log lines, as quoted, show it waiting for; if they show nothing and quorum holds, restart the operator (not while quorum is lost)"
    ));
    // Without a quorum a new operator only waits again, and forgets its timers.
    let holds = facts.ceph_status().settled()?.is_ok_and(|status| !status.quorum_names.is_empty());
    let remedy = if holds {
        remedy
            .step(restart(ns))
            .step(Command::reads(format!("kubectl -n {ns} rollout status deploy/{OPERATOR} --timeout=5m")))
            .auto()
    } else {
        remedy
    };
    Ok(Finding::warning(object.clone(), summary, remedy))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::LogLine;

    #[test]
    fn a_step_says_something_new() {
        let now: Timestamp = "2025-03-04T15:00:00Z".parse().unwrap();
        let log = |lines: &[(i64, &str)]| Log {
            lines: lines
                .iter()
                .map(|(ago, text)| LogLine {
                    at: Some(now - SignedDuration::from_mins(*ago)),
                    text: format!("x I | {text}"),
                })
                .collect(),
        };
        let waits = |done: u8| format!("op-osd: waiting... {done} of 3 OSD prepare jobs have finished processing");
        let (one, two) = (waits(1), waits(2));
        assert!(!moved(&log(&[(90, &one), (89, &one), (1, &one)]), now));
        assert!(moved(&log(&[(90, &one), (89, &one), (1, &two)]), now));
        assert!(!moved(&log(&[(90, &one), (80, "op-osd: updating OSD 5"), (2, &one), (1, &one)]), now));
        assert!(!moved(&log(&[(1, "op-k8sutil: still here")]), now));
    }
}
