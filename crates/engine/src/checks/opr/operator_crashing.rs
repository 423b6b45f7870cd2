use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::rook::failures::innermost;
use crate::cluster::rook::operator::{OPERATOR, operator_object, operator_pod};
use crate::cure::known::{named_by, remedy_of};
use crate::cure::workloads::memory;
use crate::facts::{Facts, Gap, Log, LogLine, Settled};
use crate::knowledge::Step;
use crate::objects::kube::{ContainerStatus, Pod, Terminated};
use crate::say;
use crate::state::State;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// The operator keeps exiting with an error, or has panicked.
    ///
    /// # What it looks at
    /// The operator pod's container: in CrashLoopBackOff, or exited with an error within the last hour after three or
    /// more restarts, or after a panic. The last log lines come from the previous container. A termination caused by a
    /// node reboot (exit code 255, reason `Unknown`) is not a crash.
    ///
    /// # Why it matters
    /// Each start begins every reconcile from its first step and forgets how long a monitor has been out, so an
    /// operator that dies every few minutes never fails over a monitor, although it shows as Running in between.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator-ns> logs deploy/rook-ceph-operator --previous --tail=50` and
    /// `kubectl -n <operator-ns> get pod -l app=rook-ceph-operator -o jsonpath='{..lastState}'`.
    ///
    /// # Fix
    /// Depending on its last log lines: more memory, the CRDs and permissions for its version, the path to the API
    /// server. A panic is a Rook bug: search Rook's issues for its first lines, and use the latest patch release.
    ///
    /// # References
    /// Rook: Troubleshooting/common-issues, "Troubleshooting Techniques"; Upgrade/rook-upgrade on CRDs and common
    /// resources. Kubernetes: Pod Lifecycle, "Container restarts", on the meaning of CrashLoopBackOff.
    "OPR002" "operator-crashing" Opr,
    needs: [Operators, OperatorPods, Objects, Logs],
    breaks: OperatorLives,
}

/// So many restarts are no accident.
const OFTEN: u32 = 3;
const PANIC: &[&str] = &["panic: ", "Panic: ", "fatal error: ", "[signal SIG"];
/// The level that Rook logs before it gives up.
const LAST_WORDS: &[&str] = &[" C | ", " E | "];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Some(row) = operator_pod(facts)?.filter(|row| row.restarts > 0 || !row.is_well()) else {
        return Ok(Answered::passed());
    };
    let ns = &facts.cluster()?.operator_ns;
    let pod = facts.pod(ns, &row.name)?;
    let Some(status) = pod.status.container_statuses.iter().find(|status| status.name == OPERATOR) else {
        return Ok(Answered::passed());
    };
    let end = status.terminated().filter(|end| is_crash(end) && !older(facts, end.finished_at, time::EVENT_TTL));
    let loops = status.waiting_reason() == "CrashLoopBackOff";
    if !loops && end.is_none() {
        return Ok(Answered::passed());
    }
    let log = match facts.previous_log(ns, &row.name, OPERATOR).settled()? {
        Ok(log) => Some(log),
        Err(unknown) if !loops && status.restart_count < OFTEN => return Ok(Answered::passed().blind([unknown])),
        Err(_) => None,
    };
    let panic = log.and_then(|log| log.last_of(PANIC));
    if !loops && status.restart_count < OFTEN && panic.is_none() {
        return Ok(Answered::passed());
    }
    let words = panic.or_else(|| log.and_then(last_words));
    Ok(Answered::judged(vec![finding(facts, pod, status, end, words)?]))
}

/// The end of a container that a boot or a deletion did not bring.
fn is_crash(end: &Terminated) -> bool {
    end.exit_code != 0 && end.reason != "Unknown"
}

fn last_words(log: &Log) -> Option<&LogLine> {
    log.last_of(LAST_WORDS).or(log.lines.last())
}

fn finding(
    facts: &Facts<'_>,
    pod: &Pod,
    status: &ContainerStatus,
    end: Option<&Terminated>,
    words: Option<&LogLine>,
) -> Result<Finding, Gap> {
    let object = ObjectRef::pod(pod);
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let killed = end.is_some_and(|end| end.is_oom_killed());
    let (why, remedy, lacks) = if killed {
        (
            say!("it was OOMKilled"),
            match memory::culprit_in_workload(pod, OPERATOR) {
                Some(culprit) => Remedy::guided(say!("give it more memory, or remove the limit"))
                    .steps(culprit.steps().into_iter().map(|it| it.when("to raise the limit")))
                    .blaming(&culprit),
                None => memory::remedy_in_workload(pod, OPERATOR),
            },
            Some(&[State::PodLives][..]),
        )
    } else if let Some(failure) = words.and_then(|line| Step::OperatorStart.failure(&line.text)) {
        (failure.why(), remedy_of(failure, &named_by(facts, &object)), failure.lacks.as_deref())
    } else {
        let why =
            words.map_or_else(|| say!("its last log lines are unavailable"), |line| say!("{}", innermost(&line.text)));
        // A missing permission or CRD makes it exit, but does not kill it.
        let lacks = end.filter(|end| end.got_sigkill()).map(|_| &[State::NodeUp, State::Booted, State::PodLives][..]);
        (why, Remedy::guided(say!("fix what its last log lines report")), lacks)
    };
    let summary = Summary::quoting(say!("the operator is crashing ({} restarts)", status.restart_count), &why);
    let excerpt = match end {
        Some(end) => format!("exit code {}, reason {}, {} restarts", end.exit_code, end.reason, status.restart_count),
        None => format!("{}, {} restarts", status.waiting_reason(), status.restart_count),
    };
    let finished = end.and_then(|end| end.finished_at);
    let state = Evidence::field(&object, format!("state of container {OPERATOR}"), excerpt).at(finished);
    Ok(Finding::warning(object, summary, remedy)
        .also([operator_object(facts)?])
        .at([Place::node(&pod.spec.node_name)])
        .lacks(lacks)
        .since(finished)
        .evidence([state])
        .evidence(words.map(|line| Evidence::log(ns, name, OPERATOR, line))))
}
