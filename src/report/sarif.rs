//! The report as SARIF 2.1.0, which code-scanning views read: one run for each cluster, one rule for each check.

use serde_json::{Value, json};

use super::{Check, Document, Finding, Object, Report};
use crate::check::{ObjectRef, Severity};
use crate::facts::kinds;
use crate::pages;

/// The whole document.
pub fn sarif(document: &Document) -> Value {
    self::document(document.reports().iter().map(run).collect())
}

/// A document of these runs.
pub(crate) fn document(mut runs: Vec<Value>) -> Value {
    runs.iter_mut().for_each(escape_messages);
    json!({"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": runs})
}

fn escape_messages(value: &mut Value) {
    if let Some(Value::String(text)) = value.pointer_mut("/message/text") {
        *text = literal(text);
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(escape_messages),
        Value::Object(fields) => fields.values_mut().for_each(escape_messages),
        _ => {}
    }
}

/// The text of a message without placeholders (section 3.11.5) and links (3.11.6). Brackets that cannot be a link stay as they
/// are, because viewers remove the backslashes only in links.
pub(crate) fn literal(text: &str) -> String {
    let text = text.replace('{', "{{").replace('}', "}}");
    if text.contains("](") { text.replace('\\', r"\\").replace('[', r"\[").replace(']', r"\]") } else { text }
}

pub(crate) fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

fn run(report: &Report) -> Value {
    let degraded = report.states_without_finding().map(|(code, line)| degraded(report, code, &line));
    let results: Vec<Value> = report.findings.iter().map(|finding| result(report, finding)).chain(degraded).collect();
    let notes: Vec<Value> = report
        .unknowns
        .iter()
        .map(|unseen| {
            let text = format!("{}: {}; needed: {}", unseen.fact, unseen.message, unseen.need);
            json!({"level": "warning", "message": {"text": text}})
        })
        .chain(report.sampled().map(|it| json!({"level": "note", "message": {"text": it.english()}})))
        .collect();
    let cluster = report.cluster_name().unwrap_or_default();
    let context = report.context.as_ref().map(|context| format!("{}/", escaped(context))).unwrap_or_default();
    json!({
        "tool": {"driver": {
            "name": "kubectl-rookdoctor",
            "semanticVersion": report.tool.version,
            "rules": report.checks.iter().map(rule).collect::<Vec<_>>(),
        }},
        "automationDetails": {"id": format!("rookdoctor/{context}{cluster}")},
        "invocations": [{
            "executionSuccessful": report.unknowns.is_empty(),
            "exitCode": report.exit_code,
            "toolExecutionNotifications": notes,
        }],
        "results": results,
    })
}

fn rule(check: &Check) -> Value {
    let help = format!("kubectl rookdoctor explain {}", check.code);
    let mut rule = json!({"id": check.code, "name": check.name,
        "shortDescription": {"text": check.name.replace('-', " ")}, "help": {"text": help}});
    if let Some(page) = pages::address(&check.code) {
        rule["helpUri"] = page.into();
    }
    rule
}

fn result(report: &Report, finding: &Finding) -> Value {
    let rule = report.checks.iter().position(|check| check.code == finding.code);
    let root = report.root_causes.contains(&finding.id);
    let causes: Vec<&str> = finding.causes.iter().map(|cause| cause.finding.as_str()).collect();
    let mut result = json!({
        "ruleId": finding.code,
        "level": level(report.weight(finding)),
        "message": {"text": message(finding)},
        "locations": finding.objects.iter().map(location).collect::<Vec<_>>(),
        // Stable across runs, so a viewer can distinguish new findings from known ones.
        "partialFingerprints": {"finding/v1": finding.id},
        "properties": {"rootCause": root, "causes": causes, "at": finding.at, "confidence": finding.confidence,
            "reason": finding.reason, "alternatives": finding.alternatives},
    });
    if let Some(suppression) = &finding.suppressed {
        let justification = suppression.told().english();
        result["suppressions"] = json!([{"kind": "external", "status": "accepted", "justification": justification}]);
    }
    if let Some(rule) = rule {
        result["ruleIndex"] = rule.into();
    }
    result
}

fn degraded(report: &Report, code: &str, line: &str) -> Value {
    let cluster = report.cluster.iter().map(|it| ObjectRef::new(kinds::CEPH_CLUSTER, &it.namespace, &it.name));
    json!({
        "ruleId": code,
        "ruleIndex": report.checks.iter().position(|check| check.code == code),
        "level": level(Severity::Warning),
        "message": {"text": line},
        "locations": cluster.map(|it| location(&Object::of(&it))).collect::<Vec<_>>(),
        "partialFingerprints": {"finding/v1": format!("{code}#degraded")},
        "properties": {"rootCause": false},
    })
}

fn message(finding: &Finding) -> String {
    let mut lines = vec![finding.summary.clone()];
    lines.extend(finding.evidence.iter().map(|evidence| format!("{}: {}", evidence.from, evidence.excerpt)));
    lines.extend(finding.expired_note().map(|note| note.english()));
    lines.push(format!("Remedy: {}", finding.remedy.summary));
    lines.extend(finding.remedy.commands.iter().cloned());
    lines.join("\n")
}

/// The path of an object as a bundle has it: views want files.
fn location(object: &Object) -> Value {
    let group = object.api_version.split_once('/').map_or("core", |(group, _)| group);
    let scope = match &object.namespace {
        Some(ns) => format!("namespaces/{ns}"),
        None => "cluster-scoped-resources".to_owned(),
    };
    let name = match &object.namespace {
        Some(ns) => format!("{} {ns}/{}", object.kind, object.name),
        None => format!("{} {}", object.kind, object.name),
    };
    let path: Vec<String> =
        [&scope, group, &object.kind.to_lowercase(), &object.name].iter().map(|part| escaped(part)).collect();
    json!({
        "physicalLocation": {"artifactLocation": {"uri": format!("{}.yaml", path.join("/"))}},
        "logicalLocations": [{"fullyQualifiedName": name, "kind": "object"}],
    })
}

/// A part of a URI. The slash stays.
pub(crate) fn escaped(part: &str) -> String {
    let mut safe = String::with_capacity(part.len());
    for byte in part.bytes() {
        match byte {
            byte if byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte) => safe.push(char::from(byte)),
            byte => safe.push_str(&format!("%{byte:02X}")),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_has_no_link_and_no_placeholder() {
        for (text, expected) in [
            (r"[a](https://b) \[c](1) {0}", r"\[a\](https://b) \\\[c\](1) {{0}}"),
            ("-o jsonpath='{.items[*]}'", "-o jsonpath='{{.items[*]}}'"),
        ] {
            let document = document(vec![json!({"results": [{"message": {"text": text}}]})]);
            assert_eq!(document["runs"][0]["results"][0]["message"]["text"], expected);
        }
    }
}
