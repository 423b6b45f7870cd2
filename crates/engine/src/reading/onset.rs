//! When a fault began: the first repetition of its evidence, not the last.

use jiff::Timestamp;

use crate::activity::shape;
use crate::check::{Evidence, Finding, Source};
use crate::facts::Facts;
use crate::objects::kube::{Event, Pod};
use crate::time;

/// A moment at which a fault was there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Onset {
    at: Timestamp,
    /// The record goes back no further.
    is_lower_bound: bool,
}

/// Moves `since` back to the first occurrence of the evidence, if the check has given a repetition or no time.
pub(crate) fn date(facts: &Facts<'_>, finding: &mut Finding) {
    let facts = facts.fresh();
    let first = finding.evidence.iter().flat_map(|it| [first_occurrence(&facts, it), crash_loop(&facts, it)]);
    let Some(first) = first.flatten().min() else { return };
    // A boot, a deletion or a change dates the fault itself. A log line, an Event or an exit is one of many.
    let is_repetition = |since: Timestamp| {
        let is_then = |evidence: &Evidence| evidence.source().is_message() && evidence.at == Some(since);
        let exits =
            |pod: &&Pod| pod.statuses().any(|it| it.terminated().is_some_and(|end| end.finished_at == Some(since)));
        since == first.at || finding.evidence.iter().any(is_then) || facts.at_hand::<Pod>().iter().any(exits)
    };
    if finding.since.is_none_or(|since| first.at <= since && is_repetition(since)) {
        // A line that merely accompanies a fault may have been logged long after it began.
        let is_of_log = |evidence: &Evidence| evidence.source().is_log() && evidence.at == Some(first.at);
        let is_single_line = finding.since.is_none() && finding.evidence.iter().any(is_of_log);
        finding.explanation.is_since_lower_bound = first.is_lower_bound || is_single_line;
        finding.since = Some(first.at);
    }
}

fn first_occurrence(facts: &Facts<'_>, evidence: &Evidence) -> Option<Onset> {
    let at = evidence.at?;
    match evidence.source() {
        Source::Event { kind, name, .. } => {
            let event = events(facts).find(|it| it.is_about(kind, "", name) && it.message == evidence.excerpt)?;
            Some(Onset { at: event.first_seen()?, is_lower_bound: false })
        }
        Source::Log { ns, pod, container } => {
            let (log, wanted) = (facts.log(ns, pod, container).ok()?, shape(&evidence.excerpt));
            let same = log.lines.iter().rev().filter(|line| line.at <= Some(at) && shape(&line.text) == wanted);
            let is_near = |first: Timestamp, earlier| first.duration_since(earlier) <= time::RECONCILE_REPEAT;
            let first =
                same.filter_map(|line| line.at).fold(at, |first, at| if is_near(first, at) { at } else { first });
            // An earlier repetition would have been seen in a log that is older than one pause.
            Some(Onset { at: first, is_lower_bound: is_near(first, log.lines.first()?.at?) })
        }
        _ => None,
    }
}

/// The kubelet keeps only the last exit of a container. Its Event counts from the first back-off.
fn crash_loop(facts: &Facts<'_>, evidence: &Evidence) -> Option<Onset> {
    let name = evidence.source().pod()?;
    let pod = facts.at_hand::<Pod>().into_iter().find(|pod| pod.metadata.name == name)?;
    let status = pod.statuses().find(|status| status.is_down_again(facts.now()))?;
    let back_off = events(facts).filter(|event| event.reason == "BackOff" && event.is_about("Pod", "", name));
    match back_off.filter_map(Event::first_seen).min() {
        Some(at) => {
            // An Event that has expired is recreated, and its count restarts.
            let earlier = pod.unready_since().filter(|since| at.duration_since(*since) > time::EVENT_TTL);
            Some(Onset { at: earlier.unwrap_or(at), is_lower_bound: false })
        }
        None => Some(Onset { at: status.terminated()?.finished_at?, is_lower_bound: status.restart_count > 1 }),
    }
}

/// The warnings in Rook's namespaces.
fn events<'s>(facts: &Facts<'s>) -> impl Iterator<Item = &'s Event> {
    facts.cluster_events().unwrap_or_default().iter().chain(facts.operator_events().unwrap_or_default())
}
