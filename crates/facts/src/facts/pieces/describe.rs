//! Parses `kubectl describe`: much of a pod's status, and events for all kinds.

use jiff::fmt::rfc2822;
use serde_json::{Map, Value, json};

use super::events::{self, EventLine};
use crate::facts::{Kind, kinds};

/// One object, as far as it is described.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Described {
    pub kind: Option<Kind>,
    pub ns: String,
    pub name: String,
    /// The object of a pod; of other kinds only the events are read.
    pub pod: Option<Value>,
    pub events: Vec<EventLine>,
}

/// The description that begins here, and how many lines it has.
pub(super) fn read(lines: &[&str], kind: Option<Kind>) -> Option<(Described, usize)> {
    let name = lines.first()?.strip_prefix("Name:")?.trim();
    let is_next =
        |line: &&str| ["Namespace:", "Labels:", "Roles:", "Annotations:"].iter().any(|key| line.starts_with(key));
    lines.iter().take(4).any(is_next).then_some(())?;
    let is_inside = |line: &&&str| line.trim().is_empty() || line.starts_with(' ') || is_key(line);
    let next = lines[1..].iter().position(|line| line.starts_with("Name:")).map_or(lines.len(), |at| at + 1);
    // A probe script is printed verbatim, so search for the end after the last heading.
    let last = lines[..next].iter().position(|line| line.starts_with("Events:")).unwrap_or_default();
    let mut end = 1 + last + lines[last + 1..next].iter().take_while(is_inside).count();
    while lines[end - 1].trim().is_empty() {
        end -= 1;
    }
    let parts = parts(&lines[..end], 0);
    let top = |key: &str| value(&parts, key).unwrap_or_default().to_owned();
    let kind = kind.or_else(|| kind_of(&parts));
    let mut described = Described { kind, ns: top("Namespace"), name: name.to_owned(), ..Described::default() };
    if let Some(kind) = kind {
        let told = part_of(&parts, "Events").map(|part| told(part.below, &described, kind.kind));
        described.events = told.unwrap_or_default();
    }
    described.pod = (kind == Some(kinds::POD)).then(|| pod(&parts, &described));
    Some((described, end))
}

/// Events without the object that they are about, and how many lines they take.
pub(super) fn events_alone(lines: &[&str]) -> Option<(Vec<EventLine>, usize)> {
    let is_head = |line: &&&str| ["Events:", "Type ", "---- "].iter().any(|it| line.trim_start().starts_with(it));
    let head = lines.iter().take(3).take_while(is_head).count();
    let is_event = |line: &&&str| !told(&[line], &Described::default(), "").is_empty();
    let end = head + lines[head..].iter().take_while(is_event).count();
    (end > head).then(|| (told(&lines[head..end], &Described::default(), ""), end))
}

/// `Service Account:  default`, at the left edge.
fn is_key(line: &str) -> bool {
    let is_of_key = |c: char| c.is_alphanumeric() || " -_()/".contains(c);
    line.split_once(':').is_some_and(|(key, rest)| {
        key.starts_with(|c: char| c.is_ascii_uppercase()) && key.chars().all(is_of_key) && rest.is_empty()
            || rest.starts_with("  ")
            || rest.starts_with(' ') && key.split(' ').count() < 4
    })
}

/// A key with its value and the lines that are indented below it.
struct Part<'t> {
    key: &'t str,
    value: &'t str,
    below: &'t [&'t str],
}

/// The keys at this indent.
fn parts<'t>(lines: &'t [&'t str], indent: usize) -> Vec<Part<'t>> {
    let depth = |line: &str| line.len() - line.trim_start().len();
    let is_start = |at: &usize| depth(lines[*at]) == indent && (indent > 0 || is_key(lines[*at]));
    let starts: Vec<usize> = (0..lines.len()).filter(|at| !lines[*at].trim().is_empty()).filter(is_start).collect();
    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    let part = |(start, end): (usize, usize)| {
        let (key, value) = lines[start].split_once(':')?;
        Some(Part { key: key.trim(), value: value.trim(), below: &lines[start + 1..end] })
    };
    starts.iter().copied().zip(ends).filter_map(part).collect()
}

fn part_of<'p, 't>(parts: &'p [Part<'t>], key: &str) -> Option<&'p Part<'t>> {
    parts.iter().find(|part| part.key == key)
}

fn value<'t>(parts: &[Part<'t>], key: &str) -> Option<&'t str> {
    let found = part_of(parts, key)?;
    Some(found.value).filter(|value| !value.is_empty() && *value != "<none>")
}

fn kind_of(parts: &[Part<'_>]) -> Option<Kind> {
    let has = |key: &str| part_of(parts, key).is_some();
    if let Some(word) = value(parts, "Kind") {
        return kinds::ALL.iter().find(|kind| kind.kind == word).copied();
    }
    let marks: [(Kind, &[&str]); 5] = [
        (kinds::POD, &["Containers", "QoS Class"]),
        (kinds::POD, &["Containers", "Node"]),
        (kinds::NODE, &["Roles", "Allocatable"]),
        (kinds::CLAIM, &["StorageClass", "Access Modes", "Used By"]),
        (kinds::DEPLOYMENT, &["Replicas", "StrategyType"]),
    ];
    marks.into_iter().find(|(_, keys)| keys.iter().all(|key| has(key))).map(|(kind, _)| kind)
}

/// The table of events: type, reason, age, who, message.
fn told(lines: &[&str], of: &Described, kind: &str) -> Vec<EventLine> {
    let mut events: Vec<EventLine> = Vec::new();
    for line in lines {
        let cells: Vec<&str> = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
        match cells[..] {
            [severity @ ("Normal" | "Warning"), reason, age, from, ..] => {
                let times = age.split("(x").nth(1).and_then(|rest| rest.split([' ', ')']).next()?.parse().ok());
                events.push(EventLine {
                    ns: of.ns.clone(),
                    kind: kind.to_owned(),
                    name: of.name.clone(),
                    severity: severity.to_owned(),
                    reason: reason.to_owned(),
                    message: cells[4..].join("  "),
                    last: events::age(age),
                    count: times,
                    from: from.to_owned(),
                });
            }
            ["Type" | "----", ..] | [] => {}
            // A message of several lines is printed as it is.
            _ => {
                if let Some(last) = events.last_mut() {
                    last.message.push_str(&format!(" {}", line.trim()));
                }
            }
        }
    }
    events
}

/// A pod with the fields from its description. Absent fields were not shown.
fn pod(parts: &[Part<'_>], of: &Described) -> Value {
    let mut metadata = json!({"name": of.name, "namespace": of.ns, "labels": labels(parts)});
    if let Some((kind, name)) = value(parts, "Controlled By").and_then(|owner| owner.split_once('/')) {
        metadata["ownerReferences"] = json!([{"kind": kind, "name": name, "controller": true}]);
    }
    let (mut spec, mut status) = (json!({}), json!({"conditions": conditions(parts)}));
    if let Some(node) = value(parts, "Node") {
        spec["nodeName"] = node.split('/').next().unwrap_or(node).into();
    }
    for (key, of_spec, of_status) in [
        ("Init Containers", "initContainers", "initContainerStatuses"),
        ("Containers", "containers", "containerStatuses"),
    ] {
        let Some(part) = part_of(parts, key) else { continue };
        let containers = self::parts(part.below, 2);
        let containers = containers.iter().filter(|part| part.value.is_empty() && kinds::is_name(part.key));
        let (specs, statuses): (Vec<Value>, Vec<Value>) = containers.map(container).unzip();
        spec[of_spec] = specs.into();
        status[of_status] = statuses.into_iter().filter(|status| !status.is_null()).collect();
    }
    let phase = value(parts, "Status").unwrap_or_default();
    // A pod that is being deleted has its phase nowhere.
    let is_leaving = phase.starts_with("Terminating");
    status["phase"] = if is_leaving { "Running" } else { phase }.into();
    for (key, field) in [("Reason", "reason"), ("Message", "message")] {
        if let Some(text) = value(parts, key) {
            status[field] = text.into();
        }
    }
    if let Some(ip) = value(parts, "IP") {
        status["podIP"] = ip.into();
        status["podIPs"] = json!([{"ip": ip}]);
    }
    let started = value(parts, "Start Time").and_then(time);
    if let Some(started) = &started {
        status["startTime"] = started.as_str().into();
        // Made a moment before, at the latest.
        metadata["creationTimestamp"] = started.as_str().into();
    }
    if let Some(started) = started.filter(|_| is_leaving) {
        metadata["deletionTimestamp"] = started.into();
    }
    json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": status})
}

fn labels(parts: &[Part<'_>]) -> Map<String, Value> {
    let Some(part) = part_of(parts, "Labels") else { return Map::new() };
    let lines = std::iter::once(part.value).chain(part.below.iter().map(|line| line.trim()));
    lines.filter_map(|line| line.split_once('=')).map(|(key, value)| (key.to_owned(), value.into())).collect()
}

/// `Ready  False` below the titles.
fn conditions(parts: &[Part<'_>]) -> Vec<Value> {
    let lines = part_of(parts, "Conditions").map(|part| part.below).unwrap_or_default();
    let condition = |line: &&str| {
        let mut words = line.split_whitespace();
        let (kind, status) = (words.next()?, words.next()?);
        ["True", "False", "Unknown"].contains(&status).then(|| json!({"type": kind, "status": status}))
    };
    lines.iter().filter_map(condition).collect()
}

/// A container's spec and its status; null for one that has none.
fn container(part: &Part<'_>) -> (Value, Value) {
    let fields = parts(part.below, 4);
    let image = value(&fields, "Image").unwrap_or_default();
    let mut spec = json!({"name": part.key, "image": image});
    for (key, field) in [("Limits", "limits"), ("Requests", "requests")] {
        if let Some(found) = part_of(&fields, key) {
            let sizes: Map<String, Value> =
                parts(found.below, 6).iter().map(|size| (size.key.to_owned(), size.value.into())).collect();
            spec["resources"][field] = sizes.into();
        }
    }
    let Some(now) = part_of(&fields, "State").and_then(state) else {
        return (spec, Value::Null);
    };
    let last = part_of(&fields, "Last State").and_then(state);
    let restarts: u32 = value(&fields, "Restart Count").and_then(|count| count.parse().ok()).unwrap_or_default();
    let status = json!({
        "name": part.key, "image": image, "imageID": value(&fields, "Image ID").unwrap_or_default(),
        "containerID": value(&fields, "Container ID").unwrap_or_default(),
        "ready": value(&fields, "Ready") == Some("True"), "restartCount": restarts,
        "state": now, "lastState": last.unwrap_or_else(|| json!({})),
    });
    (spec, status)
}

fn state(part: &Part<'_>) -> Option<Value> {
    let fields = parts(part.below, 6);
    let mut state = json!({});
    for (key, field) in [("Reason", "reason"), ("Message", "message")] {
        if let Some(text) = value(&fields, key) {
            state[field] = text.into();
        }
    }
    for (key, field) in [("Started", "startedAt"), ("Finished", "finishedAt")] {
        if let Some(at) = value(&fields, key).and_then(time) {
            state[field] = at.into();
        }
    }
    if let Some(code) = value(&fields, "Exit Code").and_then(|code| code.parse::<i64>().ok()) {
        state["exitCode"] = code.into();
    }
    let kind = ["Running", "Waiting", "Terminated"].into_iter().find(|kind| *kind == part.value)?;
    Some(json!({kind.to_lowercase(): state}))
}

/// `Tue, 04 Mar 2025 14:02:58 +0100`
fn time(text: &str) -> Option<String> {
    rfc2822::parse(text).ok().map(|at| at.timestamp().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "\
Name:             rook-ceph-osd-0-7c9-abcde
Namespace:        rook-ceph
Priority:         0
Node:             w1/10.0.0.1
Start Time:       Tue, 04 Mar 2025 14:02:58 +0100
Labels:           app=rook-ceph-osd
                  ceph-osd-id=0
Status:           Running
IP:               10.1.2.3
Controlled By:    ReplicaSet/rook-ceph-osd-0-7c9
Containers:
  osd:
    Image:         quay.io/ceph/ceph:v19.2.3
    Port:          <none>
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Started:      Tue, 04 Mar 2025 14:02:58 +0100
      Finished:     Tue, 04 Mar 2025 14:03:58 +0100
    Ready:          False
    Restart Count:  12
    Limits:
      memory:  2Gi
Conditions:
  Type              Status
  Ready             False
QoS Class:                   Burstable
Events:
  Type     Reason   Age                  From     Message
  ----     ------   ----                 ----     -------
  Warning  BackOff  5m (x12 over 3h)     kubelet  Back-off restarting failed container osd in pod x

Thanks for any help";

    #[test]
    fn a_pod_is_read_with_its_containers_and_events() {
        let lines: Vec<&str> = POD.lines().collect();
        let (described, end) = read(&lines, None).unwrap();
        assert_eq!((end, described.kind, described.events.len()), (lines.len() - 2, Some(kinds::POD), 1));
        assert_eq!(
            (described.events[0].count, described.events[0].name.as_str()),
            (Some(12), "rook-ceph-osd-0-7c9-abcde")
        );
        let pod = described.pod.unwrap();
        let told = |path: &str| pod.pointer(path).cloned().unwrap_or_default();
        assert_eq!(told("/spec/nodeName"), "w1");
        assert_eq!(told("/metadata/labels/ceph-osd-id"), "0");
        assert_eq!(told("/spec/containers/0/resources/limits/memory"), "2Gi");
        assert_eq!(told("/status/containerStatuses/0/state/waiting/reason"), "CrashLoopBackOff");
        assert_eq!(told("/status/containerStatuses/0/lastState/terminated/exitCode"), 137);
        assert_eq!(told("/status/containerStatuses/0/lastState/terminated/finishedAt"), "2025-03-04T13:03:58Z");
        assert_eq!(told("/status/conditions/0/status"), "False");
    }
}
