//! The answer for programs: JSON and YAML, SARIF for the lines of a pull request, JUnit for the list of a build.

use std::collections::BTreeSet;

use quick_junit::{NonSuccessKind, Report as Suites, TestCase, TestCaseStatus, TestSuite};
use serde::Serialize;
use serde_json::{Value, json};

use super::human::headline;
use super::{About, Answer, May, Reason, Step};
use crate::check::{Severity, Text};
use crate::clean::{SENTENCE, clean};
use crate::exit::Exit;
use crate::report::sarif::{document, escaped, level};
use crate::report::{self, ApiVersion, FailOn};

/// The output of `-o json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document {
    api_version: ApiVersion,
    kind: &'static str,
    about: &'static str,
    exit_code: u8,
    /// `yes`, `no` or `unknown`.
    answer: &'static str,
    summary: String,
    /// Objections, worst first.
    reasons: Vec<FindingOutput>,
    unknowns: Vec<String>,
    notes: Vec<String>,
    /// The order of the work, and of that afterwards.
    before: Vec<Todo>,
    after: Vec<Todo>,
}

#[derive(Serialize)]
struct Todo {
    summary: String,
    commands: Vec<String>,
    steps: Vec<report::Step>,
}

#[derive(Serialize)]
struct FindingOutput {
    /// Null for what no check looks at.
    code: Option<&'static str>,
    name: Option<&'static str>,
    severity: Severity,
    object: String,
    file: Option<String>,
    line: Option<usize>,
    summary: String,
}

fn english(text: &Text) -> String {
    clean(&text.english(), SENTENCE)
}

/// The subject, machine-readable.
fn about(answer: &Answer) -> &'static str {
    match answer.about {
        About::Manifests => "manifests",
        About::Nodes(_) => "node",
        About::Upgrade => "upgrade",
        About::Install => "install",
    }
}

impl Document {
    pub fn new(answer: &Answer, exit: Exit) -> Self {
        let told = |reason: &Reason| FindingOutput {
            code: reason.check.map(|(code, _)| code),
            name: reason.check.map(|(_, name)| name),
            severity: reason.severity,
            object: clean(&reason.object, SENTENCE),
            file: reason.spot.as_ref().map(|spot| clean(&spot.file, SENTENCE)),
            line: reason.spot.as_ref().map(|spot| spot.line),
            summary: english(&reason.summary),
        };
        let todo = |step: &Step| Todo {
            summary: english(&step.text),
            commands: step.commands.clone(),
            steps: step.declared.iter().map(report::Step::from).collect(),
        };
        Self {
            api_version: ApiVersion::V1,
            kind: "Preflight",
            about: about(answer),
            exit_code: exit.code(),
            answer: match answer.may() {
                May::Yes => "yes",
                May::No => "no",
                May::Unknown => "unknown",
            },
            summary: english(&headline(answer)),
            reasons: answer.reasons.iter().map(told).collect(),
            unknowns: answer.blind.iter().map(english).collect(),
            notes: answer.notes.iter().map(english).collect(),
            before: answer.before.iter().map(todo).collect(),
            after: answer.after.iter().map(todo).collect(),
        }
    }
}

/// Name of a rule or case that has no check code.
const FIELDS: &str = "manifest";

fn rule(reason: &Reason) -> &'static str {
    reason.check.map_or(FIELDS, |(code, _)| code)
}

/// SARIF 2.1.0, each result at its line.
pub fn sarif(answer: &Answer) -> Value {
    let results = answer.reasons.iter().map(|reason| {
        let place = reason.spot.as_ref().map(|spot| {
            json!({"physicalLocation": {
                "artifactLocation": {"uri": escaped(spot.file.trim_start_matches("./"))},
                "region": {"startLine": spot.line},
            }})
        });
        json!({
            "ruleId": rule(reason),
            "level": level(reason.severity),
            "message": {"text": english(&reason.summary)},
            "locations": Vec::from_iter(place),
            "partialFingerprints": {"finding/v1": format!("{}/{}", rule(reason), clean(&reason.object, SENTENCE))},
        })
    });
    let rules: BTreeSet<&str> = answer.reasons.iter().map(rule).collect();
    let notes = answer.blind.iter().map(|text| json!({"level": "warning", "message": {"text": english(text)}}));
    document(vec![json!({
        "tool": {"driver": {
            "name": "kubectl-rookdoctor",
            "semanticVersion": env!("CARGO_PKG_VERSION"),
            "rules": rules.iter().map(|rule| json!({"id": rule})).collect::<Vec<_>>(),
        }},
        "automationDetails": {"id": "rookdoctor/preflight"},
        "invocations": [{
            "executionSuccessful": answer.blind.is_empty(),
            "toolExecutionNotifications": notes.collect::<Vec<_>>(),
        }],
        "results": results.collect::<Vec<_>>(),
    })])
}

/// A case for each reason; one that passes where there is none.
pub fn junit(answer: &Answer, fail_on: FailOn) -> anyhow::Result<String> {
    let mut suite = TestSuite::new("preflight");
    let mut add = |name: String, status| {
        let mut case = TestCase::new(name, status);
        case.set_classname("rookdoctor.preflight");
        suite.add_test_case(case);
    };
    for reason in &answer.reasons {
        let place = reason.spot.as_ref().map_or_else(|| reason.object.clone(), ToString::to_string);
        let mut status = TestCaseStatus::success();
        if fail_on.counts(reason.severity) {
            status = TestCaseStatus::non_success(NonSuccessKind::Failure);
            status.set_message(english(&reason.summary)).set_type(reason.severity.word());
        }
        add(format!("{} {}", rule(reason), clean(&place, SENTENCE)), status);
    }
    if answer.reasons.is_empty() {
        let mut status = TestCaseStatus::success();
        if answer.exit(fail_on) == Exit::Unknown {
            status = TestCaseStatus::non_success(NonSuccessKind::Error);
            status.set_message(answer.blind.iter().map(english).collect::<Vec<_>>().join("; ")).set_type("unknown");
        }
        add(about(answer).to_owned(), status);
    }
    let mut suites = Suites::new("kubectl-rookdoctor");
    suites.add_test_suite(suite);
    Ok(suites.to_string()?)
}
