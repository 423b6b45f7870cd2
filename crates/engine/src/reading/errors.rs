//! The distinct current errors of an object and of what is on its path, from status, Events and logs. This needs no rule, so it
//! is the evidence for faults that nothing explains.

use std::collections::BTreeSet;

use jiff::SignedDuration;

use super::observations::{self, Observation, has_ended, last_run, lately};
use super::peers::Suspect;
use crate::check::{Activity, Evidence, Finding, Severity, Source};
use crate::cluster::error_lines;
use crate::cluster::error_lines::innermost;
use crate::cluster::kube::namespaces::system_namespaces;
use crate::facts::{Facts, Gap, LogLine, kinds};
use crate::hop::{follow, next};
use crate::log_lines::{is_error, is_fault, shape};
use crate::objects::kube::{ContainerStatus, Pod};
use crate::reads::Reads;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::{knowledge, time};

const START: SignedDuration = SignedDuration::from_secs(10);
const ERRORS: usize = 6;
/// Objects whose messages or status are read.
const OBJECTS: usize = 8;

/// An error, and how many lines or Events repeat it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct CurrentError {
    pub evidence: Evidence,
    pub count: usize,
}

/// The most telling first. What cannot be read is left out, as are the logs and exit messages of applications.
pub fn current_errors(facts: &Facts<'_>, subjects: &[Subject]) -> Result<Vec<CurrentError>, Gap> {
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let system = reads.take(system_namespaces(facts)).unwrap_or_default();
    let mut messages = Vec::new();
    for (subject, object) in subjects.iter().filter_map(|it| Some((it, it.to_object()?))).take(OBJECTS) {
        let is_system = object.namespace.is_empty() || system.contains(object.namespace.as_str());
        let read = if is_system {
            observations::about_object(facts, &object)
        } else {
            observations::events_of(facts, &object)
        };
        // No Event reports a success.
        let is_current = reads.take(status(facts, subject)).is_some_and(|it| it.phase == Phase::Current);
        let counts =
            |it: &Observation| (is_system || is_about_storage(&it.evidence)) && (!is_current || it.is_of_log());
        messages.extend(reads.take(read).into_iter().flatten().filter(counts));
    }
    let suspect = Suspect::find(facts, subjects, &BTreeSet::new(), &mut reads);
    let suspect = suspect.filter(|it| system.contains(it.pod.metadata.namespace.as_str()));
    let errors = of(facts, subjects, messages.iter(), suspect.as_ref(), &mut reads);
    reads.finish(errors)
}

/// For a finding that only waits for pods: the most telling errors that they log, once they are past their first retries.
pub(crate) fn of_awaited(facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Evidence>, Gap> {
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let is_awaited = finding.severity == Severity::Info && finding.activity == Activity::Recovering;
    let pods = finding.objects.iter().filter(|it| is_awaited && it.kind == kinds::POD.kind).take(2);
    let pods = Vec::from_iter(pods.filter_map(|it| reads.take(facts.pod(&it.namespace, &it.name))));
    let is_slow = |pod: &&Pod| !pod.is_ready() && time::older(facts, pod.unready_since(), time::FIRST_RETRIES);
    let is_own =
        |pod: &&Pod| facts.cluster().is_ok_and(|it| [&it.ns, &it.operator_ns].contains(&&pod.metadata.namespace));
    let errors = pods.into_iter().filter(is_slow).filter(is_own).flat_map(|pod| {
        let suspect = Suspect::of(facts, pod, &BTreeSet::new(), &mut reads);
        let errors = of(facts, &[], std::iter::empty(), Some(&suspect), &mut reads).into_iter();
        errors.map(|it| it.evidence).filter(|it| it.source().is_log() && is_fault(&it.excerpt))
    });
    let errors = errors.take(2).collect();
    reads.finish(errors)
}

/// As [`current_errors`], with the messages about the subjects that the caller has gathered.
pub(super) fn of<'m>(
    facts: &Facts<'_>,
    subjects: &[Subject],
    messages: impl Iterator<Item = &'m Observation>,
    suspect: Option<&Suspect<'_>>,
    reads: &mut Reads,
) -> Vec<CurrentError> {
    let facts = &facts.fresh();
    let mut all = suspect.map(|it| of_pod(facts, it, reads)).unwrap_or_default();
    let of_suspect = BTreeSet::from_iter(all.iter().map(|it| it.from.clone()));
    all.extend(messages.map(|it| it.evidence.clone()).filter(|it| !of_suspect.contains(&it.from)));
    all.extend(on_path(facts, subjects, reads));

    let mut sources = BTreeSet::new();
    let mut errors: Vec<Evidence> = Vec::new();
    for evidence in &all {
        if !evidence.source().is_log() {
            errors.extend(is_worth_quoting(evidence).then(|| evidence.clone()));
        } else if sources.insert(&evidence.from) {
            let own = of_log(facts, &all, &evidence.from, suspect, reads).into_iter();
            // A program that only serves the subject logs much about other things.
            match of_suspect.contains(&evidence.from) {
                true => errors.extend(own),
                false => errors.extend(own.filter(|it| !is_warning(&it.excerpt)).take(2)),
            }
        }
    }
    errors.sort_by_key(|it| (is_symptom(it), it.source().is_log() && !of_suspect.contains(&it.from)));
    let mut seen = BTreeSet::new();
    errors.retain(|it| seen.insert(innermost(&it.excerpt)));
    errors.truncate(ERRORS);
    let counted = |evidence: Evidence| {
        let own = shape(&evidence.excerpt);
        let count = all.iter().filter(|it| it.from == evidence.from && shape(&it.excerpt) == own).count();
        CurrentError { evidence, count }
    };
    errors.into_iter().map(counted).collect()
}

/// The errors in one log that the peer's log lacks.
fn of_log(
    facts: &Facts<'_>,
    all: &[Evidence],
    from: &str,
    suspect: Option<&Suspect<'_>>,
    reads: &mut Reads,
) -> Vec<Evidence> {
    let log = Vec::from_iter(all.iter().filter(|it| it.from == from));
    let has_error = log.iter().any(|it| is_error(&it.excerpt));
    let peer = suspect.filter(|_| has_error).and_then(|it| it.peer_log(facts, Source::parse(from), reads));
    let of_peer = peer.iter().flat_map(|(_, log)| &log.lines).filter(|it| is_error(&it.text));
    let selected = error_lines::select(&log, &of_peer.map(|it| shape(&it.text)).collect());
    // The shape of a line has no numbers, so a failed pod's only error may just resemble one of its peer.
    if selected.is_empty() && peer.is_some() && suspect.is_some_and(|it| !it.pod.is_ready()) {
        return error_lines::select(&log, &BTreeSet::new()).into_iter().take(1).cloned().collect();
    }
    let field = peer.map(|(peer, _)| format!("not in the log of {}", peer.stable_name())).unwrap_or_default();
    selected.into_iter().map(|it| Evidence { field: field.clone(), ..it.clone() }).collect()
}

/// The logs of its containers that fail, or else of the main one; then its status and Events.
fn of_pod(facts: &Facts<'_>, suspect: &Suspect<'_>, reads: &mut Reads) -> Vec<Evidence> {
    let (ns, name) = (&suspect.pod.metadata.namespace, &suspect.pod.metadata.name);
    let mut all = Vec::new();
    for status in failing_containers(facts, suspect.pod) {
        let peer = suspect.peer_log(facts, Source::Log { ns, pod: name, container: &status.name }, reads);
        let lines: Vec<&LogLine> = if has_ended(facts, status) {
            reads.take(last_run(facts, ns, name, status)).into_iter().flat_map(|it| &it.lines).collect()
        } else {
            // A healthy program logs errors too, above all while it starts.
            let started = status.state.running.as_ref().and_then(|it| it.started_at);
            let is_of_start =
                |it: &LogLine| started.zip(it.at).is_some_and(|(start, at)| at.duration_since(start) < START);
            let is_new = |it: &LogLine| time::is_within(facts, it.at, time::STAGE);
            let counts = |it: &&LogLine| !status.ready || (is_new(it) && (peer.is_some() || !is_of_start(it)));
            reads.take(facts.log(ns, name, &status.name)).into_iter().flat_map(lately).filter(counts).collect()
        };
        all.extend(lines.into_iter().map(|it| Evidence::log(ns, name, &status.name, it)));
    }
    if !suspect.pod.is_ready() {
        let messages = reads.take(observations::of_pod(facts, ns, name)).unwrap_or_default();
        all.extend(messages.into_iter().filter(|it| !it.is_of_log()).map(|it| it.evidence));
    }
    all
}

fn failing_containers<'s>(facts: &Facts<'_>, pod: &'s Pod) -> Vec<&'s ContainerStatus> {
    const CONTAINERS: usize = 2;
    let running = || pod.statuses().filter(|it| it.state.running.is_some() && !has_ended(facts, it));
    let failing = pod.statuses().filter(|it| has_ended(facts, it)).chain(running().filter(|it| !it.ready));
    let failing = Vec::from_iter(failing.take(CONTAINERS));
    let is_main = |it: &&ContainerStatus| pod.spec.containers.first().is_some_and(|main| main.name == it.name);
    if failing.is_empty() { running().filter(is_main).collect() } else { failing }
}

/// The errors in the status of the failed objects that the subjects need, the deepest first.
fn on_path(facts: &Facts<'_>, subjects: &[Subject], reads: &mut Reads) -> Vec<Evidence> {
    let path = follow(facts, subjects, next, reads);
    let has_own_error = |it: &&Subject| it.kind().is_some_and(|it| ![kinds::POD, kinds::CEPH_CLUSTER].contains(&it));
    let own = BTreeSet::from_iter(subjects);
    let objects = path.iter().filter(|it| !own.contains(it)).filter(has_own_error).take(OBJECTS);
    let failed = Vec::from_iter(objects.filter_map(|it| reads.take(status(facts, it))));
    failed.into_iter().rev().filter(|it| it.phase == Phase::Failed).filter_map(|it| it.error).collect()
}

/// Any other Event of an application may quote what it runs or prints.
fn is_about_storage(event: &Evidence) -> bool {
    const SUBJECTS: [&str; 7] = ["Volume", "Bucket", "Mount", "FileSystem", "Schedul", "SandBox", "Address"];
    let Source::Event { reason, kind, .. } = event.source() else { return false };
    SUBJECTS.iter().any(|it| kind.contains(it) || reason.contains(it))
}

fn is_warning(line: &str) -> bool {
    line.contains(" W | ") || line.contains(" I | ")
}

/// Not a bare state such as `PodInitializing`.
fn is_worth_quoting(message: &Evidence) -> bool {
    message.excerpt.split_whitespace().nth(1).is_some() && !knowledge::all().is_normal(&message.excerpt)
}

/// A failed probe, and an exit code without a message, say only that the container fails.
pub(super) fn is_symptom(message: &Evidence) -> bool {
    let exit = message.excerpt.strip_prefix("Error exit code ");
    matches!(message.source(), Source::Event { reason: "Unhealthy", .. })
        || exit.is_some_and(|it| it.trim().parse::<i32>().is_ok())
}
