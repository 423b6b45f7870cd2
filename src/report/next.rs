//! The one step to take next: the cure, a step on a host, or a test that decides.

use super::headline::is_pasted;
use super::{Finding, Report, SourceKind, Step};
use crate::check::{Check, Confidence};
use crate::checks::ALL;
use crate::shell::{Effect, Purpose, quoted};
use crate::state::State;

/// A longer test does not fit two rows.
const TEST_LENGTH: usize = 150;

/// `None` if no command gets further than the text of the remedy.
pub(crate) fn command(report: &Report, finding: &Finding) -> Option<String> {
    let (remedy, confidence) = (&finding.remedy, finding.confidence);
    let ours = |arguments: &str| Some(format!("kubectl rookdoctor {arguments}{}", report.again));
    let is_live = report.cluster.as_ref().is_some_and(|cluster| cluster.source == SourceKind::Live);
    let probes = is_live && needs_probe(report, finding);
    // On the cluster that the bundle is from.
    let elsewhere = || needs_probe(report, finding).then(|| "kubectl rookdoctor probe".to_owned());
    let change = remedy.steps.iter().map(|it| &it.declaration).find(|it| it.effect != Effect::Reads);
    let is_in_progress = report.degraded.as_ref().is_some_and(|it| it.in_progress.is_some());
    match confidence {
        _ if finding.code == "ACC002" => Some("kubectl rookdoctor rbac --check".to_owned()),
        _ if !has_runbook(report, finding) => None,
        Confidence::Low | Confidence::Medium if probes => ours("probe"),
        Confidence::Low => elsewhere().or_else(|| test(report, finding)),
        _ if remedy.can_apply => Some(fix(report, finding)),
        Confidence::High if change.is_some_and(|it| it.effect != Effect::Destroys || it.host.is_some()) => {
            Some(fix(report, finding))
        }
        _ if probes => ours("probe"),
        _ if change.is_some() => {
            test(report, finding).or_else(|| ours(&format!("fix {} --dry-run", name(report, finding))))
        }
        _ if is_live && is_in_progress && remedy.commands.is_empty() => ours("--wait --timeout 10m"),
        _ => test(report, finding).or_else(elsewhere),
    }
}

/// Whether `fix` can show its steps. It cannot without a way to the cluster, and a paste is not read twice.
pub(super) fn has_runbook(report: &Report, finding: &Finding) -> bool {
    finding.area != "ACC" && !is_pasted(report) && !report.without_kubernetes
}

/// The command that shows what to do, and asks before it changes anything.
pub(super) fn fix(report: &Report, finding: &Finding) -> String {
    format!("kubectl rookdoctor fix {}{}", name(report, finding), report.again)
}

fn name(report: &Report, finding: &Finding) -> String {
    let is_one_of_several = report.findings.iter().filter(|other| other.code == finding.code).count() > 1;
    if is_one_of_several { quoted(&finding.id) } else { finding.code.clone() }
}

/// The steps of a finding, each with its purpose.
fn steps<'r>(report: &'r Report, finding: &'r Finding) -> impl Iterator<Item = (&'r Step, Option<Purpose>)> {
    finding.remedy.steps.iter().zip(report.purposes.get(&finding.id).into_iter().flatten().copied())
}

/// The line of the first read that can be pasted as it is.
fn test(report: &Report, finding: &Finding) -> Option<String> {
    // A read after a change verifies that change.
    let reads = steps(report, finding).take_while(|(it, _)| it.declaration.effect == Effect::Reads);
    let mut lines = reads.zip(&finding.remedy.commands);
    let first = lines.find(|((step, purpose), line)| {
        *purpose == Some(Purpose::Test) && step.declaration.precondition.is_none() && line.len() <= TEST_LENGTH
    });
    first.map(|(_, line)| line.clone())
}

/// Whether only a network test can reveal more.
fn needs_probe(report: &Report, finding: &Finding) -> bool {
    use State::{Heartbeats, MonHeard, OperatorReachesMons, Requests};
    let is_of_network = |check: &&Check| matches!(check.state, Heartbeats | MonHeard | OperatorReachesMons | Requests);
    steps(report, finding).any(|(step, it)| it == Some(Purpose::Probe) && step.declaration.precondition.is_none())
        || (finding.confidence == Confidence::Low
            && ALL.iter().any(|check| check.code == finding.code && is_of_network(check)))
}
