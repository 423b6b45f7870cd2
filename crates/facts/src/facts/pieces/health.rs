//! Ceph's health outside the output of `ceph`: in the dashboard, in `kubectl rook-ceph health`, within a sentence. Several
//! statements of it are merged, so that none is lost.

use serde_json::{Map, Value, json};

use super::ceph::{Answer, check, coded};
use crate::knowledge::{health_code, health_message};

/// The field that keeps the sentences for which no code is known.
pub(super) const UNCODED: &str = "uncoded";

const BY_SEVERITY: [&str; 3] = ["HEALTH_OK", "HEALTH_WARN", "HEALTH_ERR"];

/// The health that begins somewhere in the first line, and how many lines it takes.
pub(super) fn read(lines: &[&str]) -> Option<(Answer, usize)> {
    let first = lines.first()?;
    // In a sentence, HEALTH_OK is usually what someone hopes for or once had.
    let statuses = if first.starts_with("Info:") { &BY_SEVERITY[..] } else { &BY_SEVERITY[1..] };
    let stated = statuses.iter().rev().find_map(|status| Some((*status, first.split_once(status)?.1)));
    let (mut checks, mut end) = (Map::new(), 1);
    let mut last = None;
    for (at, line) in lines.iter().enumerate().skip(usize::from(stated.is_some())) {
        if let Some((severity, code, message)) = known_code(line) {
            checks.insert(code.to_owned(), check(severity, message, Vec::new(), false));
            last = Some((code, indent(line)));
        } else if line.trim().is_empty() {
            last = None;
            continue;
        } else if let Some((code, _)) = last.filter(|(_, of_code)| indent(line) > *of_code) {
            checks[code]["detail"].as_array_mut()?.push(json!({"message": line.trim()}));
        } else {
            break;
        }
        end = at + 1;
    }
    let sentences = stated.into_iter().flat_map(|(_, rest)| rest.split("; "));
    for sentence in sentences.map(|it| it.trim_matches([' ', ':', ',', '"', '`', '(', ')'])) {
        if let Some((severity, code)) = health_code(sentence).filter(|_| !is_prose(sentence)) {
            checks.entry(code).or_insert_with(|| check(severity, sentence, Vec::new(), false));
        }
    }
    // A question that only mentions a status does not state it.
    if checks.is_empty() && first.ends_with('?') {
        return None;
    }
    let worst = checks.values().filter_map(|check| check["severity"].as_str()).max_by_key(|it| rank(it));
    let status = stated.map(|(status, _)| status).or(worst)?;
    Some((Answer::some_health(status, &checks), end))
}

/// Ceph's messages are single phrases.
pub(super) fn is_prose(text: &str) -> bool {
    text.contains(". ") || text.split_whitespace().count() > 20
}

/// The health that Rook's operator logs when it skips a reconcile: `"OSD_DOWN":{"HEALTH_WARN" "1 osds down"}`, or
/// `OSD_DOWN:{Severity:HEALTH_WARN Message:1 osds down}`.
pub(super) fn of_log(text: &str) -> Option<Answer> {
    let line = text.lines().rfind(|line| line.contains("ceph health is"))?;
    let checks = line.match_indices(":{").filter_map(|(at, _)| {
        let code = line[..at].trim_end_matches('"').rsplit(['"', ' ', '[']).next()?;
        let (severity, message) = line[at..].split('}').next()?.split_once("HEALTH_")?.1.split_once(' ')?;
        let message = message.trim_start_matches("Message:").trim_matches('"');
        let is_code = code.contains('_') && !code.contains(char::is_lowercase);
        is_code.then(|| (code.to_owned(), check(severity.trim_end_matches('"'), message, Vec::new(), false)))
    });
    let checks: Map<String, Value> = checks.collect();
    let status = BY_SEVERITY[1..].iter().rev().find(|status| line.contains(*status))?;
    Some(Answer::some_health(status, &checks))
}

/// Without its severity in brackets, only a known code counts: `ROOK_LOG_LEVEL: DEBUG` looks the same.
fn known_code(line: &str) -> Option<(&str, &str, &str)> {
    let line = line.trim().trim_start_matches(['-', '*', ' ']);
    let (severity, code, message, _) = coded(line)?;
    let is_marked = line.starts_with("[WRN] ") || line.starts_with("[ERR] ");
    (is_marked || (message.contains(' ') && health_message(code).is_some())).then_some((severity, code, message))
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn rank(status: &str) -> Option<usize> {
    BY_SEVERITY.iter().position(|known| *known == status)
}

/// Adds another statement of the health: the worse status, every code, and of two checks the one with more details.
pub(super) fn merge(health: &mut Value, other: &Value) {
    if other["status"].as_str().and_then(rank) > health["status"].as_str().and_then(rank) {
        health["status"] = other["status"].clone();
    }
    let Some(checks) = health.get_mut("checks").and_then(Value::as_object_mut) else { return };
    let details = |check: &Value| check["detail"].as_array().map_or(0, Vec::len);
    for (code, check) in other["checks"].as_object().into_iter().flatten() {
        if checks.get(code).is_none_or(|known| details(known) < details(check)) {
            checks.insert(code.clone(), check.clone());
        }
    }
}

/// The status of a CephCluster without the object, as `kubectl rook-ceph rook status` prints it.
pub(super) fn of_status(lines: &[&str]) -> Option<(Answer, usize)> {
    let first = lines.first().filter(|it| it.trim() == "ceph:")?;
    let length = 1 + lines[1..].iter().take_while(|it| indent(it) > indent(first)).count();
    let status = crate::yaml::documents(lines[..length].join("\n").as_bytes()).ok()?.pop()?;
    Some((of_cluster(&json!({"status": status}))?, length))
}

/// The health that the operator wrote to a CephCluster, if it is not HEALTH_OK.
pub(super) fn of_cluster(cluster: &Value) -> Option<Answer> {
    let seen = cluster.pointer("/status/ceph")?;
    let status = seen["health"].as_str().filter(|status| rank(status) > Some(0))?;
    let details = seen["details"].as_object().into_iter().flatten().filter(|(code, _)| *code != "error");
    let checks = details.map(|(code, detail)| {
        let severity = if detail["severity"] == "HEALTH_ERR" { "ERR" } else { "WRN" };
        (code.clone(), check(severity, detail["message"].as_str().unwrap_or_default(), Vec::new(), false))
    });
    Some(Answer::some_health(status, &checks.collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn codes(text: &str) -> Option<Vec<String>> {
        let (answer, _) = read(&text.lines().collect::<Vec<_>>())?;
        Some(answer.value["checks"].as_object()?.keys().cloned().collect())
    }

    #[test]
    fn health_is_found_wherever_it_is_stated() {
        assert_eq!(codes("Health: HEALTH_WARN 2 osds down").unwrap(), ["OSD_DOWN"]);
        assert_eq!(codes("Status: HEALTH_ERR\n\n  OSD_FULL: 1 full osd(s)\nThanks").unwrap(), ["OSD_FULL"]);
        assert_eq!(codes("[WRN] NEW_CODE: something").unwrap(), ["NEW_CODE"]);
        assert_eq!([codes("It was HEALTH_OK before"), codes("ROOK_LOG_LEVEL: very loud")], [None, None]);
    }
}
