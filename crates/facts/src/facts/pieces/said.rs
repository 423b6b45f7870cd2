//! Signs of trouble in the pieces themselves: unhealthy pods, warnings, last log lines.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::events::EventLine;
use super::skim::shape;
use super::{NotReady, Said, logs, loose};
use crate::facts::tables::{self, PodRow};
use crate::facts::{Table, kinds, printed};
use crate::knowledge::{self, Versions};

/// Time window for errors that a retrying program still logs.
const LATELY: SignedDuration = SignedDuration::from_mins(20);
/// Of one log, and of all events.
const AT_MOST: usize = 500;

/// The last log messages, newest first, deduplicated.
pub(super) fn by_log(from: &str, text: &str) -> Vec<Said> {
    let (mut lines, mut shapes) = (Vec::<Cow<'_, str>>::new(), HashSet::new());
    let (mut end, mut below) = (None, None);
    // A short excerpt was chosen by the reporter: all of it counts.
    let lately = if text.lines().nth(AT_MOST).is_some() { LATELY } else { SignedDuration::MAX };
    for (age, line) in text.lines().rev().enumerate() {
        let at = logs::stamp(line);
        end = end.or(at);
        if at.zip(end).is_some_and(|(at, end)| end.duration_since(at) > lately) || lines.len() >= 2 * AT_MOST {
            break;
        }
        let output = below.replace(line).filter(|it| ends_with_status(line) && it.starts_with([' ', '\t']));
        if (age < AT_MOST || (shapes.insert(shape(line)) && loose::has_error_word(line))) && !logs::is_debug(line) {
            lines.push(output.map_or(line.into(), |it| format!("{line} {}", it.trim()).into()));
        }
    }
    let words = lines.iter().filter_map(|line| {
        if line.starts_with('{') && line.contains("\"level\"") { Some(line.clone()) } else { loose::message_in(line) }
    });
    words.map(|words| Said { from: from.to_owned(), words: words.into_owned() }).collect()
}

/// Whether a line reports the exit status of a command, whose output may be the next one.
fn ends_with_status(line: &str) -> bool {
    line.trim_end_matches(|c: char| c.is_ascii_digit()).ends_with("exit status ")
}

/// Whether its log went on for a day after it.
pub(super) fn is_old(words: &str, end: Option<Timestamp>) -> bool {
    let age = logs::time_of(words).zip(end).map(|(at, end)| end.duration_since(at));
    // More than that is between a line with a year and one without.
    age.is_some_and(|it| (SignedDuration::from_hours(24)..SignedDuration::from_hours(24 * 366)).contains(&it))
}

/// Without the Warnings that a later one has replaced: about the same object, with the same reason, and with a known cause.
pub(super) fn current(mut events: Vec<EventLine>) -> Vec<EventLine> {
    /// The kubelet sends a repeated Event at least this often.
    const REPEAT: SignedDuration = SignedDuration::from_mins(5);
    let key = |it: &EventLine| [&it.ns, &it.kind, &it.name, &it.reason].map(String::clone);
    let mut groups: HashMap<_, Vec<(SignedDuration, String)>> = HashMap::new();
    for event in events.iter().filter(|it| it.severity == "Warning") {
        groups.entry(key(event)).or_default().extend(event.last.map(|age| (age, event.message.clone())));
    }
    let is_known = |message: &str| {
        knowledge::all()
            .meanings_in_any_component(message, &Versions::new())
            .iter()
            .map(|it| it.message)
            .any(|it| !it.weak && !it.follows && it.conditions.is_empty())
    };
    let newest = groups.into_iter().filter(|(_, all)| all.len() > 1).filter_map(|(key, mut all)| {
        all.sort();
        Some((key, all.into_iter().find(|(_, message)| is_known(message))?.0))
    });
    let newest: HashMap<_, SignedDuration> = newest.collect();
    events.retain(|it| it.last.zip(newest.get(&key(it))).is_none_or(|(age, newest)| age - *newest <= REPEAT));
    events
}

pub(super) fn by_event(event: &EventLine) -> Option<Said> {
    let from = match event.name.as_str() {
        "" => format!("pasted event {}", event.reason),
        name => format!("event {} of {} {name}", event.reason, event.kind),
    };
    (event.severity == "Warning").then(|| Said { from, words: event.message.clone() })
}

/// Messages left by a pod's containers.
pub(super) fn by_pod(pod: &Value) -> Vec<Said> {
    let name = printed::name(pod);
    let statuses = ["/status/initContainerStatuses", "/status/containerStatuses"];
    let statuses = statuses.into_iter().flat_map(|path| printed::list(pod, path));
    let words = statuses.flat_map(|status| {
        let paths = ["/state/waiting/message", "/state/terminated/message", "/lastState/terminated/message"];
        paths.map(|path| printed::text(status, path))
    });
    let said = |words: &str| Said { from: format!("Pod {name}"), words: words.to_owned() };
    words.filter(|words| !words.is_empty()).map(said).collect()
}

/// A pod of the last five minutes that is still starting. The row of a whole object has no true age.
fn has_just_started(row: &PodRow) -> bool {
    let is_starting = ["ContainerCreating", "PodInitializing"].contains(&row.status.as_str());
    is_starting && row.is_new() && row.age != "0s"
}

/// The pods that are not healthy, from their namespace and their cells.
pub(super) fn failing_pods(pods: Vec<(String, Vec<Value>)>) -> Vec<NotReady> {
    let Ok((columns, _)) = printed::printer(kinds::POD) else { return Vec::new() };
    let (namespaces, cells): (Vec<String>, _) = pods.into_iter().unzip();
    let rows: Vec<PodRow> = tables::rows(&Table { columns, cells }).unwrap_or_default();
    let failing = namespaces
        .into_iter()
        .zip(rows)
        .filter(|(_, row)| !row.is_well() && !row.is_replaced() && !has_just_started(row));
    let described = |(ns, row): (String, PodRow)| {
        let detail = format!("{}/{}", row.ready.0, row.ready.1);
        NotReady { kind: kinds::POD, ns, name: row.name, status: row.status, detail }
    };
    failing.map(described).collect()
}
