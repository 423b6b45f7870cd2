//! The `expect` section of a scenario, and how a diagnosis differs from it.

use std::collections::BTreeMap;

use rookdoctor_engine::check::{Activity, Confidence, Severity};
use rookdoctor_engine::checks::csi::operation_pending::is_of_requests;
use rookdoctor_engine::diagnosis::{Diagnosis, Placed, Status};
use serde::Deserialize;

use crate::outline::causes;

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Expect {
    pub verdict: Option<String>,
    pub finds: Vec<Finds>,
    /// Codes or ids of all root causes, in order.
    pub roots: Option<Vec<String>>,
    /// Answered, without a finding.
    pub silent: Vec<String>,
    pub unknown: Vec<String>,
    /// An effect and one of its causes, direct or not.
    pub below: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Finds {
    pub code: String,
    #[serde(default)]
    pub id: Option<String>,
    #[serde(default)]
    pub severity: Option<String>,
    #[serde(default)]
    pub activity: Option<Activity>,
    #[serde(default)]
    pub confidence: Option<Confidence>,
    /// The id of the fact, check or rule that explains it.
    #[serde(default)]
    pub reason: Option<String>,
    #[serde(default)]
    pub says: Vec<String>,
    /// Words that it must not contain.
    #[serde(default)]
    pub never: Vec<String>,
    /// Text from a ruled-out cause, or from the evidence against it.
    #[serde(default)]
    pub rules_out: Vec<String>,
}

pub fn verdict(diagnosis: &Diagnosis) -> &'static str {
    let counted = diagnosis.findings.iter().filter(|placed| !placed.check.about_sight);
    match counted.map(|placed| placed.finding.severity).max() {
        Some(Severity::Critical) => "critical",
        Some(Severity::Warning) => "warning",
        _ if !diagnosis.degraded().degradations.is_empty() => "warning",
        _ if diagnosis.findings.iter().any(|it| is_of_requests(it.check, &it.finding)) => "warning",
        _ if diagnosis.outcomes.iter().any(|outcome| outcome.status == Status::Unknown) => "unknown",
        _ => "healthy",
    }
}

/// Each expectation that the diagnosis does not meet.
pub fn complaints(expect: &Expect, diagnosis: &Diagnosis) -> Vec<String> {
    let mut complaints: Vec<String> = expect.finds.iter().filter_map(|finds| not_found(finds, diagnosis)).collect();
    if let Some(expected) = expect.verdict.as_deref().filter(|expected| *expected != verdict(diagnosis)) {
        complaints.push(format!("the verdict is {}, not {expected}", verdict(diagnosis)));
    }
    if let Some(expected) = &expect.roots {
        let roots: Vec<&Placed> = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).collect();
        let same = roots.len() == expected.len()
            && roots.iter().zip(expected).all(|(placed, wanted)| *wanted == placed.id || wanted == placed.check.code);
        if !same {
            complaints.push(format!("the root causes are not {expected:?}"));
        }
    }
    for code in &expect.silent {
        match status(diagnosis, code) {
            Status::Passed | Status::NotApplicable => {}
            other => complaints.push(format!("{code} is {other:?}, not silent")),
        }
    }
    for code in &expect.unknown {
        if status(diagnosis, code) != Status::Unknown {
            complaints.push(format!("{code} is {:?}, not unknown", status(diagnosis, code)));
        }
    }
    for (effect, cause) in &expect.below {
        let mut all = (0..diagnosis.findings.len()).filter(|&at| diagnosis.findings[at].check.code == effect);
        if !all.any(|at| causes(diagnosis, at).contains(&cause.as_str())) {
            complaints.push(format!("{effect} does not hang below {cause}"));
        }
    }
    complaints
}

fn status(diagnosis: &Diagnosis, code: &str) -> Status {
    let outcome = diagnosis.outcomes.iter().find(|outcome| outcome.check.code == code);
    outcome.unwrap_or_else(|| panic!("there is no check {code}")).status
}

fn not_found(finds: &Finds, diagnosis: &Diagnosis) -> Option<String> {
    let mut of_code = diagnosis.findings.iter().filter(|placed| placed.check.code == finds.code);
    let is_it = |placed: &Placed| {
        let (text, explanation) = (text(placed), &placed.finding.explanation);
        let ruled_out =
            explanation.ruled_out.iter().map(|it| format!("{} ({})", it.cause.english(), it.because.english()));
        let ruled_out: Vec<String> = ruled_out.collect();
        finds.id.as_ref().is_none_or(|id| *id == placed.id)
            && finds.severity.as_ref().is_none_or(|severity| severity == placed.finding.severity.word())
            && finds.activity.is_none_or(|activity| activity == placed.finding.activity)
            && finds.confidence.is_none_or(|confidence| confidence == explanation.confidence)
            && finds.reason.as_ref().is_none_or(|id| explanation.reason.as_ref().is_some_and(|it| it.id == *id))
            && finds.says.iter().all(|said| text.contains(said.as_str()))
            && !finds.never.iter().any(|said| text.contains(said.as_str()))
            && finds.rules_out.iter().all(|said| ruled_out.iter().any(|it| it.contains(said.as_str())))
    };
    if of_code.any(is_it) {
        return None;
    }
    let all = diagnosis.findings.iter().filter(|placed| placed.check.code == finds.code);
    let shown = |placed: &Placed| {
        let explanation = &placed.finding.explanation;
        format!(
            "{} {:?} {:?}\n{}",
            placed.id,
            explanation.confidence,
            explanation.reason.as_ref().map(|it| &it.id),
            text(placed)
        )
    };
    let all: Vec<String> = all.map(shown).collect();
    Some(format!("{} {:?} {:?} {:?} is not found; there is {all:#?}", finds.code, finds.id, finds.severity, finds.says))
}

/// Everything that a person reads of a finding.
fn text(placed: &Placed) -> String {
    let finding = &placed.finding;
    let mut parts = vec![finding.summary.english(), finding.remedy.summary.english()];
    parts.extend(finding.objects.iter().map(ToString::to_string));
    parts.extend(finding.evidence.iter().map(|e| format!("{} {} {}", e.from, e.field, e.excerpt)));
    parts.extend(finding.remedy.commands());
    parts.join("\n")
}
