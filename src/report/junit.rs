//! The report as JUnit XML: one suite for each area of a cluster, one case for each check. What CI systems show.
//!
//! A finding at or above `--fail-on` is a failure, an unknown an error, a question that does not arise is skipped:
//! a build fails exactly where the exit status is not 0.

use quick_junit::{NonSuccessKind, Report as Suites, TestCase, TestCaseStatus, TestSuite};

use super::{Check, CheckStatus, Document, FailOn, Finding, Report};
use crate::check::{Area, FixKind, Severity};

/// The whole document.
pub fn junit(document: &Document) -> anyhow::Result<String> {
    let mut suites = Suites::new("kubectl-rookdoctor");
    for report in document.reports() {
        suites.add_test_suites(Area::ALL.iter().map(|area| suite(report, *area)));
    }
    Ok(suites.to_string()?)
}

fn suite(report: &Report, area: Area) -> TestSuite {
    let cluster = report.cluster_name().map(|it| format!("{it} ")).unwrap_or_default();
    let context = report.context.as_ref().map(|context| format!("{context} · ")).unwrap_or_default();
    let mut suite = TestSuite::new(format!("{context}{cluster}{}: {}", area.prefix(), area.title()));
    if let Some(sampled) = report.sampled().filter(|_| area == Area::Csi) {
        suite.set_system_out(sampled.english());
    }
    suite.add_test_cases(report.checks_of(area).into_iter().map(|check| case(report, check)));
    suite
}

fn case(report: &Report, check: &Check) -> TestCase {
    let found: Vec<&Finding> = report.findings.iter().filter(|finding| finding.code == check.code).collect();
    let failing: Vec<&Finding> = found.iter().copied().filter(|finding| fails(report, finding)).collect();
    let suppressed: Vec<&Finding> = found.iter().copied().filter(|finding| finding.suppressed.is_some()).collect();
    let reason = check.reason.as_deref().unwrap_or_default();
    let degraded = report.states_without_finding().find(|(code, _)| *code == check.code).map(|(_, line)| line);
    let status = match check.status {
        _ if !failing.is_empty() => {
            let summaries: Vec<&str> = failing.iter().map(|finding| finding.summary.as_str()).collect();
            let mut status = non_success(NonSuccessKind::Failure, kind(report, &failing), summaries.join("; "));
            status.set_description(failing.iter().map(|finding| told(report, finding)).collect::<Vec<_>>().join("\n"));
            status
        }
        _ if degraded.is_some() && report.fail_on.counts(Severity::Warning) => {
            non_success(NonSuccessKind::Failure, "degraded", degraded.unwrap_or_default())
        }
        // Not to have seen is no less so because someone knows of it.
        CheckStatus::Found if lacks_data(&suppressed) && report.fail_on != FailOn::Never => {
            non_success(NonSuccessKind::Error, "unknown", decisions(&suppressed))
        }
        CheckStatus::Found if suppressed.len() == found.len() => skipped(&decisions(&suppressed)),
        // `--fail-on never` means the build must not fail.
        CheckStatus::Unknown if report.fail_on != FailOn::Never => {
            non_success(NonSuccessKind::Error, "unknown", format!("unknown: {reason}"))
        }
        CheckStatus::Unknown | CheckStatus::NotApplicable => skipped(reason),
        CheckStatus::Passed | CheckStatus::Found => TestCaseStatus::success(),
    };
    let mut case = TestCase::new(format!("{} {}", check.code, check.name), status);
    case.set_classname(format!("rookdoctor.{}", check.code));
    if failing.is_empty() && !found.is_empty() {
        case.set_system_out(found.iter().map(|finding| told(report, finding)).collect::<Vec<_>>().join("\n"));
    }
    case
}

fn non_success(kind: NonSuccessKind, name: &str, message: String) -> TestCaseStatus {
    let mut status = TestCaseStatus::non_success(kind);
    status.set_message(message).set_type(name);
    status
}

fn skipped(message: &str) -> TestCaseStatus {
    let mut status = TestCaseStatus::skipped();
    status.set_message(message);
    status
}

/// Why each of these is suppressed.
fn decisions(suppressed: &[&Finding]) -> String {
    let told = suppressed.iter().filter_map(|finding| {
        let suppression = finding.suppressed.as_ref()?;
        Some(format!("suppressed: {} {}: {}", finding.code, finding.object(), suppression.told().english()))
    });
    told.collect::<Vec<_>>().join("; ")
}

/// Whether the check reports missing data in a suppressed finding.
fn lacks_data(suppressed: &[&Finding]) -> bool {
    suppressed.iter().any(|finding| finding.is_about_missing_data() && finding.severity > Severity::Info)
}

fn fails(report: &Report, finding: &Finding) -> bool {
    finding.suppressed.is_none() && report.fail_on.counts(report.weight(finding))
}

fn kind(report: &Report, failing: &[&Finding]) -> &'static str {
    let root = failing.iter().any(|finding| report.root_causes.contains(&finding.id));
    match root {
        true => "root cause",
        false if failing.iter().all(|finding| report.waiting.contains(&finding.id)) => "waiting",
        false => "consequence",
    }
}

/// The finding with its evidence, its causes and its remedy, as plain lines.
fn told(report: &Report, finding: &Finding) -> String {
    let mut lines = vec![format!("{} {}: {}", finding.code, finding.severity.word(), finding.summary)];
    lines.extend(finding.explanation().iter().map(|line| format!("  {}", line.english())));
    lines.extend(finding.expired_note().map(|note| format!("  {}", note.english())));
    lines.extend(finding.suppressed.as_ref().map(|it| format!("  suppressed: {}", it.told().english())));
    for evidence in &finding.evidence {
        let field = evidence.field.as_ref().map(|field| format!(" {field}")).unwrap_or_default();
        lines.push(format!("  {}{field}: {}", evidence.from, evidence.excerpt));
    }
    lines.extend(finding.causes.iter().map(|cause| format!("  follows from {} ({})", cause.finding, cause.because)));
    if !finding.remedy.summary.is_empty() {
        lines.push(format!("  remedy: {}", finding.remedy.summary));
    }
    if finding.remedy.fix == FixKind::Auto {
        lines.push(format!("    {}", super::next::fix(report, finding)));
    }
    lines.extend(finding.remedy.commands.iter().map(|command| format!("    {command}")));
    lines.push(format!("  page: {}", finding.page));
    lines.join("\n")
}
