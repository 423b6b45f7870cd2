//! The one step to take next: the cure, a step on a host, or a test that decides.

use super::headline::is_pasted;
use super::{Declaration, Finding, Location, Report, SourceKind, Step};
use crate::check::{Check, Confidence};
use crate::checks::ALL;
use crate::lang::Text;
use crate::say;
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
    // Its cure says whether waiting helps.
    let has_known_message = finding.reason.as_ref().is_some_and(|it| ALL.iter().all(|check| check.name != it.id));
    let fix = || obstacle(report, finding).is_none().then(|| fix(report, finding));
    let command = match confidence {
        _ if finding.code == "ACC002" => Some("kubectl rookdoctor rbac --check".to_owned()),
        _ if !has_runbook(report, finding) => None,
        Confidence::Low | Confidence::Medium if probes => ours("probe"),
        Confidence::Low => elsewhere().or_else(|| test(report, finding)),
        _ if remedy.can_apply => fix(),
        Confidence::High if change.is_some_and(|it| it.effect != Effect::Destroys || it.host.is_some()) => fix(),
        _ if probes => ours("probe"),
        _ if change.is_some() => test(report, finding).or_else(fix),
        _ if is_live && is_in_progress && remedy.commands.is_empty() && !has_known_message => {
            ours("--wait --timeout 10m")
        }
        _ => test(report, finding).or_else(elsewhere),
    };
    command.map(|it| report.aim.aimed(&it))
}

/// In place of [`command`], where `fix` could only show the steps: the first of them if it is safe alone, or else how to list them.
pub(super) fn by_hand(report: &Report, finding: &Finding) -> Option<String> {
    let listing = command(report, finding).filter(|it| !finding.remedy.can_apply && *it == fix(report, finding))?;
    let steps = &finding.remedy.steps;
    let changes = steps.iter().filter(|it| it.declaration.effect != Effect::Reads).count();
    let is_whole = |(step, line): &(&Step, &String)| {
        let Declaration { effect, precondition, runs_on, .. } = &step.declaration;
        let is_open = step.command.contains(['<', '\n']) || step.command.contains(" edit ") || line.len() > TEST_LENGTH;
        precondition.is_none()
            && !is_open
            && *runs_on != Location::ExternalCeph
            && changes == 1
            && *effect != Effect::Reads
    };
    Some(match steps.iter().zip(&finding.remedy.commands).next().filter(is_whole) {
        Some((Step { command, declaration: Declaration { host: Some(host), .. } }, _)) => {
            say!("on {}: {}", host, command).told(report.lang)
        }
        Some((_, line)) if !line.starts_with('#') => line.clone(),
        _ => listing,
    })
}

/// The reason why `fix` would refuse now.
pub(super) fn obstacle<'r>(report: &'r Report, finding: &Finding) -> Option<&'r Text> {
    report.planned_for(finding)?.obstacle.as_ref()
}

/// Whether `fix` can show its steps. It cannot without a way to the cluster, and a paste is not read twice.
pub(super) fn has_runbook(report: &Report, finding: &Finding) -> bool {
    finding.area != "ACC" && !is_pasted(report) && !report.without_kubernetes
}

/// The command that shows what to do, and asks before it changes anything.
pub(super) fn fix(report: &Report, finding: &Finding) -> String {
    let name = shortest_name(&finding.id, report.findings.iter().map(|it| it.id.as_str()));
    report.aim.aimed(&format!("kubectl rookdoctor fix {}{}", quoted(&name), report.again))
}

/// What `fix` takes for the finding of this id, the shortest first: `OSD006`, `OSD006/rook-ceph-osd-1`, the same with its detail,
/// and the id.
pub(crate) fn names(id: &str) -> Vec<String> {
    let (path, detail) = id.split_once('#').map_or((id, None), |(path, detail)| (path, Some(detail)));
    let code = path.split('/').next().unwrap_or(path);
    let object = format!("{code}/{}", path.rsplit('/').next().unwrap_or(path));
    let with_detail = detail.map(|it| format!("{object}#{it}"));
    [Some(code.to_owned()), Some(object), with_detail, Some(id.to_owned())].into_iter().flatten().collect()
}

/// The first of its names that no other finding has.
pub(crate) fn shortest_name<'i>(id: &str, all: impl Iterator<Item = &'i str>) -> String {
    let own = names(id);
    let taken = Vec::from_iter(all.filter(|it| *it != id && it.starts_with(&own[0])).flat_map(names));
    own.into_iter().find(|it| !taken.contains(it)).unwrap_or_else(|| id.to_owned())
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_is_as_short_as_the_other_findings_allow() {
        let id = "CSI005/DaemonSet/ns/plugin#9081";
        let name = |other: &str| shortest_name(id, [id, other].into_iter());
        assert_eq!(name("CSI004/DaemonSet/ns/plugin#9081"), "CSI005");
        assert_eq!(name("CSI005/DaemonSet/ns/other#9081"), "CSI005/plugin");
        assert_eq!(name("CSI005/DaemonSet/ns/plugin#9080"), "CSI005/plugin#9081");
        assert_eq!(name("CSI005/Deployment/ns/plugin#9081"), id);
    }
}
