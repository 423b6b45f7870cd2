//! Rewrites the entries of `journalctl -o json` and `-o json-pretty` as its default output. Line numbers stay the same.

use std::borrow::Cow;

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::loose::has_error_word;
use crate::signs::Signs;

/// No entry is printed on more lines.
const ENTRY_LINES: usize = 200;

/// A field is a string, an array of bytes if it is not printable, or null if it is too long.
#[derive(Deserialize)]
struct Entry {
    #[serde(rename = "__REALTIME_TIMESTAMP")]
    microseconds: String,
    #[serde(rename = "_HOSTNAME", default)]
    host: Value,
    #[serde(rename = "SYSLOG_IDENTIFIER", default)]
    program: Value,
    #[serde(rename = "_PID", default)]
    pid: Value,
    #[serde(rename = "PRIORITY", default)]
    priority: Value,
    #[serde(rename = "CONTAINER_ID", default)]
    container: Value,
    #[serde(rename = "MESSAGE", default)]
    message: Value,
}

pub(super) fn to_text(text: Cow<'_, str>) -> Cow<'_, str> {
    static SIGNS: Signs = Signs::new(&["\"__REALTIME_TIMESTAMP\""]);
    if !SIGNS.are_in(&text) {
        return text;
    }
    let (lines, mut plain, mut at) = (Vec::from_iter(text.lines()), String::new(), 0);
    while at < lines.len() {
        let (line, length) = entry(&lines[at..]).unwrap_or_else(|| (lines[at].to_owned(), 1));
        plain.extend(std::iter::repeat_n('\n', length - 1));
        plain.push_str(&line);
        plain.push('\n');
        at += length;
    }
    plain.into()
}

/// The entry that begins here, and how many lines it spans.
fn entry(lines: &[&str]) -> Option<(String, usize)> {
    let length = match lines[0] {
        "{" => 1 + lines.iter().take(ENTRY_LINES).position(|it| *it == "}")?,
        line if line.starts_with('{') => 1,
        _ => return None,
    };
    let entry: Entry = serde_json::from_str(&lines[..length].concat()).ok()?;
    let time = Timestamp::from_microsecond(entry.microseconds.parse().ok()?).ok()?.strftime("%b %d %H:%M:%S");
    let [host, program, pid, message] = [entry.host, entry.program, entry.pid, entry.message].map(text_of);
    let level = match entry.priority.as_str() {
        // All that a container writes to stderr has priority 3.
        Some("0" | "1" | "2" | "3") if entry.container.is_null() && !has_error_word(&message) => "error: ",
        Some("7") => "[debug] ",
        _ => "",
    };
    let pid = if pid.is_empty() { pid } else { format!("[{pid}]") };
    Some((format!("{time} {host} {program}{pid}: {level}{message}"), length))
}

fn text_of(field: Value) -> String {
    let bytes = match field {
        Value::String(text) => text.into_bytes(),
        other => serde_json::from_value(other).unwrap_or_default(),
    };
    anstream::adapter::strip_str(&String::from_utf8_lossy(&bytes)).to_string().replace(['\n', '\r'], " ")
}
