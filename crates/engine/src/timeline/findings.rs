//! Timestamps from the diagnosis itself: when a finding started, and what it quotes.

use super::logs::said;
use super::{MarkKind, Moment};
use crate::check::{Activity, Evidence, Finding, Severity, Source};
use crate::diagnosis::Placed;
use crate::say;

/// Context-only findings describe healthy state.
pub fn moments(findings: &[Placed]) -> Vec<Moment> {
    let is_trouble = |it: &Finding| it.severity > Severity::Info || it.activity != Activity::Current;
    let is_reported = |placed: &Placed| is_trouble(&placed.finding) && !placed.check.about_sight;
    let told = findings.iter().enumerate().filter(|(_, placed)| is_reported(placed));
    told.flat_map(|(at, placed)| of_finding(at, placed)).collect()
}

fn of_finding(at: usize, placed: &Placed) -> Vec<Moment> {
    let Placed { check, finding, .. } = placed;
    let complete = |moment: Moment| {
        let moment = Moment { finding: Some(at), ..moment.at(finding.at.iter().cloned()) };
        finding.objects.first().map_or(moment.clone(), |object| moment.about(object.clone()))
    };
    let from = format!("{} {}", check.code, check.name);
    let since =
        finding.since.map(|since| Moment::new(since, MarkKind::Finding, finding.summary.sentence(), from).bad(true));
    let evidence = finding.evidence.iter().filter_map(quoted);
    since.into_iter().chain(evidence).map(complete).collect()
}

/// Events and log lines are quoted because they indicate a problem. A field only shows the state at the time.
fn quoted(evidence: &Evidence) -> Option<Moment> {
    let (kind, what) = match evidence.source() {
        Source::Event { .. } => (MarkKind::Event, say!("{}", said(&evidence.excerpt))),
        Source::Log { .. } => (MarkKind::Log, say!("{}", said(&evidence.excerpt))),
        _ => (MarkKind::Finding, say!("{} {}: {}", evidence.from, evidence.field, evidence.excerpt)),
    };
    let moment = Moment::new(evidence.at?, kind, what, &evidence.from).bad(kind != MarkKind::Finding);
    Some(Moment { quote: true, ..moment })
}
