//! Objects and answers that were printed for programs: `-o yaml`, `-o json`, `--format json`.

use std::sync::Arc;

use serde_json::Value;

use super::ceph::{self, Answer};
use super::command::{Command, PastedCommand};
use super::cut::Recognized;
use super::report;
use crate::facts::hosts::MonStatus;
use crate::yaml;

pub(super) const EMPTY: &str = "no object is in it";

/// Top-level fields of an object in YAML.
const TOP: [&str; 24] = [
    "apiVersion",
    "kind",
    "metadata",
    "spec",
    "status",
    "items",
    "data",
    "stringData",
    "binaryData",
    "type",
    "provisioner",
    "parameters",
    "reclaimPolicy",
    "allowVolumeExpansion",
    "mountOptions",
    "volumeBindingMode",
    "webhooks",
    "rules",
    "subjects",
    "roleRef",
    "immutable",
    "secrets",
    "snapshotHandle",
    "driver",
];

/// An object as JSON text, which takes a tenth of the memory of its parsed form.
#[derive(Clone, Debug)]
pub(super) struct Object {
    pub kind: String,
    pub json: Arc<str>,
}

impl Object {
    pub fn of(value: &Value) -> Option<Self> {
        Some(Self { kind: value.get("kind")?.as_str()?.to_owned(), json: value.to_string().into() })
    }

    pub fn value(&self) -> Value {
        serde_json::from_str(&self.json).unwrap_or_default()
    }
}

/// The object starting here, or why it cannot be read, and how many lines it spans.
pub(super) fn read(lines: &[&str], command: Option<&Command>) -> Option<(Result<Recognized, String>, usize)> {
    let first = lines.first()?;
    if first.starts_with(['{', '[']) { json(lines, command) } else { yaml(lines, command) }
}

fn json(lines: &[&str], command: Option<&Command>) -> Option<(Result<Recognized, String>, usize)> {
    // A log line or a link may begin so, too.
    let start = lines[..lines.len().min(3)].concat();
    start.trim_start_matches(['{', '[']).trim_start().starts_with(['"', '{', '}', ']']).then_some(())?;
    // One of many in a row must not cost as much as all of them.
    let is_whole = |text: &String| serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok();
    let indented = || Some(lines[..=lines.iter().position(|it| it.starts_with(['}', ']']))?].join("\n"));
    let text = Some(lines[0].to_owned()).filter(is_whole).or_else(|| indented().filter(is_whole));
    let text = text.unwrap_or_else(|| lines.join("\n"));
    let mut values = serde_json::Deserializer::from_str(&text).into_iter::<Value>();
    let value = match values.next()? {
        Ok(value) => value,
        Err(error) => {
            let end = lines.iter().take_while(|line| !line.trim().is_empty()).count();
            return Some((Err(format!("JSON that is damaged or cut off: {error}")), end.max(1)));
        }
    };
    let end = text[..values.byte_offset()].lines().count();
    Some((found(value, command), end))
}

fn found(value: Value, command: Option<&Command>) -> Result<Recognized, String> {
    if value.get("apiVersion").is_some() || value.get("kind").is_some() {
        return objects(&value.to_string(), command);
    }
    if report::is_report(&value) {
        return Ok(Recognized::Report(report::read(value)));
    }
    if let Some(status) = MonStatus::of(&value) {
        return Ok(Recognized::MonStatus(status));
    }
    if let Some(command) = ceph::command_of(&value) {
        return Ok(Recognized::Answer(Answer { command, value, is_whole: true }));
    }
    match command.map(|command| &command.asked) {
        _ if value.get("mons").is_some() && value.get("epoch").is_some() => Ok(Recognized::MonMap(value)),
        Some(PastedCommand::Ceph(words)) => Err(format!("no check reads `ceph {words}`")),
        _ if ["/alerts/0", "/0"].iter().any(|at| value.pointer(&format!("{at}/labels/alertname")).is_some()) => {
            Err("alerts from Alertmanager: give them to `kubectl rookdoctor why -f`".to_owned())
        }
        _ => Err("JSON that no check reads".to_owned()),
    }
}

fn objects(text: &str, command: Option<&Command>) -> Result<Recognized, String> {
    let (mut objects, mut count) = (Vec::new(), 0);
    let mut take = |value: Value| {
        count += 1;
        objects.extend(Object::of(&value));
        Ok(())
    };
    if yaml::Cut::of(text).is_none_or(|list| list.each(&mut take).is_err()) {
        (objects, count) = (Vec::new(), 0);
        yaml::each_object(text, &mut |value| {
            count += 1;
            objects.extend(Object::of(&value));
            Ok(())
        })?;
    }
    // A list without items says that there are none, if it is known of what.
    if count == 0 && command.is_some_and(|command| command.kind().is_some()) {
        return Ok(Recognized::Nothing(None));
    }
    if objects.is_empty() { Err(EMPTY.into()) } else { Ok(Recognized::Objects(objects)) }
}

/// Consecutive documents.
fn yaml(lines: &[&str], command: Option<&Command>) -> Option<(Result<Recognized, String>, usize)> {
    let is_start = |line: &str| ["apiVersion:", "kind:", "items:"].iter().any(|key| line.starts_with(key));
    let head = lines.iter().position(|line| !is_between(line))?;
    let starts = |line: &&str| is_start(line) || line.starts_with("metadata:") || line.starts_with("spec:");
    (starts(lines.get(head)?) && lines[head..].iter().any(|line| is_start(line))).then_some(())?;
    let is_inside = |line: &&&str| {
        let key = line.split_once(':').map_or("", |(key, _)| key);
        line.starts_with([' ', '\t', '-']) || is_between(line) || TOP.contains(&key)
    };
    let mut end = lines.iter().take_while(is_inside).count();
    while lines[end - 1].trim().is_empty() {
        end -= 1;
    }
    Some((objects(&[&lines[..end], &[""]].concat().join("\n"), command), end))
}

fn is_between(line: &str) -> bool {
    line.trim().is_empty() || line.starts_with('#') || line.trim_end() == "---"
}
