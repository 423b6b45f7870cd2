//! The start of every rendering: the cause, Ceph's health, and the command to run next.

use super::words::{ago, blindness, full_name, left, nothing_seen};
use super::{Declaration, Finding, Remedy, Report, SourceKind, Step, Verdict};
use crate::check::Activity;
use crate::check::{Check, Confidence, FixKind, Severity};
use crate::checks::ALL;

use crate::lang::{Text, listed};
use crate::shell::{Effect, Purpose, quoted};
use crate::state::State;
use crate::vitals::{Vitals, Witness};
use crate::{plural, say};

/// Codes that are named before they are counted.
const CODES: usize = 4;
const PROBE: &str = "kubectl rookdoctor probe";

/// The cause as text; if there is none, what is known instead.
pub(crate) fn headline(report: &Report) -> String {
    if let Some(root) = first_root(report) {
        return root.summary.clone();
    }
    if let Some(degraded) = report.only_degraded() {
        return say!("not safe to take down a node: {}", degraded.summary()).told(report.lang);
    }
    let text = match (report.verdict, &report.cluster) {
        (Verdict::Healthy, Some(_)) if is_partial(report) => say!("no problems were found, but {}", asked(report)),
        (Verdict::Healthy, Some(cluster)) if awaited(report).next().is_some() => {
            say!("no fault was found in {}, but not everything is ready yet", full_name(cluster))
        }
        (Verdict::Healthy, Some(cluster)) if ceph_warns(report) => {
            say!("{} is working: none of Ceph's warnings needs a fix now", full_name(cluster))
        }
        (Verdict::Healthy, Some(cluster)) => say!("{} is healthy", full_name(cluster)),
        (_, None) => nothing_seen(report),
        _ => match (left(report), blindness(report)) {
            (Some(left), _) => left,
            (None, Some(gaps)) => gaps,
            (None, None) => report.verdict.text(),
        },
    };
    text.told(report.lang)
}

/// The lines about a degraded state that the headline and the findings leave to be shown.
pub(super) fn degraded(report: &Report) -> Vec<String> {
    let lines = match (report.only_degraded(), report.degraded_without_finding()) {
        (Some(degraded), _) => degraded.progress(report).to_vec(),
        (None, Some(degraded)) if degraded.in_progress.is_some() => vec![degraded.line(report)],
        // A root cause may explain it, and the vitals show it.
        (None, _) => Vec::new(),
    };
    lines.iter().map(|it| it.told(report.lang)).collect()
}

/// The findings that still get time.
pub(super) fn awaited(report: &Report) -> impl Iterator<Item = &Finding> {
    let is_awaited = |it: &&Finding| it.activity == Activity::Recovering;
    report.findings.iter().filter(|it| it.suppressed.is_none()).filter(is_awaited)
}

/// Ceph warns, but no check found a fault: anyone who sees the warning wants to know why.
pub(super) fn ceph_warns(report: &Report) -> bool {
    let health = report.vitals.as_ref().and_then(|vitals| vitals.health.as_deref());
    report.verdict == Verdict::Healthy && !is_partial(report) && health.is_some_and(|health| health != "HEALTH_OK")
}

pub(crate) fn first_root(report: &Report) -> Option<&Finding> {
    report.root_causes.first().and_then(|id| report.finding(id))
}

/// Where it is, if that is one place: `ash-w2`, `rook-ceph/ceph-public`.
pub(super) fn place(finding: &Finding) -> Option<String> {
    let nodes: Vec<&str> = finding.at.iter().filter_map(|place| place.strip_prefix("node:")).collect();
    match (&nodes[..], &finding.objects[..]) {
        ([node], _) => Some((*node).to_owned()),
        (_, [object]) => Some(object.name.clone()),
        _ => None,
    }
}

/// Whether `--only` or `--skip` excluded checks: anything unchecked is not known to be healthy.
pub(crate) fn is_partial(report: &Report) -> bool {
    report.checks.len() < ALL.len()
}

/// `only OSD003 was asked`
pub(super) fn asked(report: &Report) -> Text {
    let codes = report.checks.iter().map(|check| check.code.as_str());
    match report.checks.len() {
        1 => say!("only {} was run", listed(codes)),
        2..=CODES => say!("only {} were run", listed(codes)),
        count => say!("only {} checks were run", count),
    }
}

/// Commands of a remedy that the screen has room for.
const COMMANDS: usize = 4;
const NEXT_LENGTH: usize = 80;

/// Whether the screen shows the commands of a remedy. All or none, as a part of them may do harm.
pub(super) fn shows_commands(remedy: &Remedy) -> bool {
    remedy.fix != FixKind::Auto && remedy.commands.len() <= COMMANDS
}

/// The one command to run next: `fix` if it has a plan for a known cause, or else the check that decides.
fn next(report: &Report, finding: &Finding) -> String {
    let is_live = report.cluster.as_ref().is_some_and(|cluster| cluster.source == SourceKind::Live);
    let (remedy, is_known) = (&finding.remedy, finding.confidence > Confidence::Low);
    let is_in_progress =
        remedy.commands.is_empty() && report.degraded.as_ref().is_some_and(|it| it.in_progress.is_some());
    match deciding_check(report, finding) {
        _ if is_live
            && finding.area != "ACC"
            && finding.confidence < Confidence::High
            && needs_probe(report, finding) =>
        {
            PROBE.to_owned()
        }
        _ if finding.area == "ACC"
            || (is_known && remedy.can_apply)
            || (!report.without_kubernetes && first_change(finding).is_some_and(|it| it.host.is_some())) =>
        {
            fix_command(report, finding)
        }
        _ if is_live && needs_probe(report, finding) => PROBE.to_owned(),
        Some(check) => check.to_owned(),
        None if !report.without_kubernetes && first_change(finding).is_some_and(|it| it.effect != Effect::Destroys) => {
            fix_command(report, finding)
        }
        None if !shows_commands(remedy) => "kubectl rookdoctor -v".to_owned(),
        None if !is_known && report.timeline.is_none() => "kubectl rookdoctor -v --timeline".to_owned(),
        None if is_live && is_in_progress => "kubectl rookdoctor --wait --timeout 10m".to_owned(),
        None => why_command(report, finding)
            .filter(|_| finding.confidence < Confidence::High)
            .unwrap_or_else(|| format!("kubectl rookdoctor explain {}", finding.code)),
    }
}

/// The step with which the cure of a proven cause begins, if `fix` leads through it.
fn first_change(finding: &Finding) -> Option<&Declaration> {
    let first = finding.remedy.steps.iter().map(|it| &it.declaration).find(|it| it.effect != Effect::Reads);
    first.filter(|_| finding.confidence == Confidence::High && finding.remedy.fix == FixKind::Guided)
}

/// The same below a screen that has all details already.
pub(super) fn next_after_details(report: &Report, finding: &Finding) -> String {
    let next = next(report, finding);
    let is_shown = next == "kubectl rookdoctor -v" || next.starts_with("kubectl rookdoctor why ");
    here(report, finding, if is_shown { format!("kubectl rookdoctor explain {}", finding.code) } else { next })
}

/// `why` for the first of its objects that has a path.
pub(super) fn why_command(report: &Report, finding: &Finding) -> Option<String> {
    const KINDS: [&str; 6] = ["Pod", "Deployment", "DaemonSet", "Node", "PersistentVolumeClaim", "ObjectBucketClaim"];
    let object =
        finding.objects.iter().find(|it| KINDS.contains(&&*it.kind) || it.api_version.starts_with("ceph.rook.io/"))?;
    let ns = object.namespace.as_ref().map(|it| format!("{it}/")).unwrap_or_default();
    let name = quoted(&format!("{}/{ns}{}", object.kind.to_lowercase(), object.name));
    (!is_pasted(report) && !report.without_kubernetes)
        .then(|| format!("kubectl rookdoctor why {name} -v{}", report.again))
}

pub(super) fn is_pasted(report: &Report) -> bool {
    report.recording.as_ref().is_some_and(|recording| !recording.pieces.is_empty())
}

/// The steps of a finding, each with its purpose.
pub(super) fn steps<'r>(report: &'r Report, finding: &'r Finding) -> impl Iterator<Item = (&'r Step, Option<Purpose>)> {
    finding.remedy.steps.iter().zip(report.purposes.get(&finding.id).into_iter().flatten().copied())
}

/// The first step that only reads, can be pasted here as it is, and is short enough for the last line.
fn deciding_check<'r>(report: &'r Report, finding: &'r Finding) -> Option<&'r str> {
    let is_ready = |(step, purpose): &(&Step, Option<Purpose>)| {
        let Declaration { host, precondition, .. } = &step.declaration;
        *purpose == Some(Purpose::Test) && host.is_none() && precondition.is_none() && step.command.len() <= NEXT_LENGTH
    };
    // A read after a change verifies that change.
    let mut reads = steps(report, finding).take_while(|(it, _)| it.declaration.effect == Effect::Reads);
    reads.find(is_ready).map(|(it, _)| it.command.as_str())
}

/// Whether only a network test can reveal more.
fn needs_probe(report: &Report, finding: &Finding) -> bool {
    use State::{Heartbeats, MonHeard, OperatorReachesMons, Requests};
    let is_of_network = |check: &&Check| matches!(check.state, Heartbeats | MonHeard | OperatorReachesMons | Requests);
    steps(report, finding).any(|(step, it)| it == Some(Purpose::Probe) && step.declaration.precondition.is_none())
        || (finding.confidence == Confidence::Low
            && ALL.iter().any(|check| check.code == finding.code && is_of_network(check)))
}

/// The command that shows what to do, and asks before it changes anything.
fn fix_command(report: &Report, finding: &Finding) -> String {
    let remedy = &finding.remedy;
    if finding.code == "ACC002" {
        return "kubectl rookdoctor rbac --check".to_owned();
    }
    // Without a way to the cluster none of our own commands gets further.
    let first = remedy.commands.first().filter(|_| finding.area == "ACC");
    if let Some(first) = first {
        return first.clone();
    }
    if finding.confidence == Confidence::Low && finding.severity > Severity::Info {
        return "kubectl rookdoctor -v".to_owned();
    }
    if remedy.fix == FixKind::Advice && remedy.commands.is_empty() {
        return format!("kubectl rookdoctor explain {}", finding.code);
    }
    let several = report.findings.iter().filter(|other| other.code == finding.code).count() > 1;
    let which = if several { quoted(&finding.id) } else { finding.code.clone() };
    format!("kubectl rookdoctor fix {which}")
}

/// The same with the flags by which the user named the cluster.
pub(super) fn next_here(report: &Report, finding: &Finding) -> String {
    here(report, finding, next(report, finding))
}

pub(super) fn fix_command_here(report: &Report, finding: &Finding) -> String {
    here(report, finding, fix_command(report, finding))
}

fn here(report: &Report, finding: &Finding, next: String) -> String {
    // Pasted input cannot be fixed from here, and is not read twice.
    if is_pasted(report) {
        return format!("kubectl rookdoctor explain {}", finding.code);
    }
    let reads_cluster =
        ["fix", "probe", "-"].iter().any(|word| next.starts_with(&format!("kubectl rookdoctor {word}")));
    if reads_cluster { next + &report.again } else { next }
}

/// `HEALTH_WARN`, `mon 2/3`, `osd 4/6 up`, `34% used`, `PGs 3% unclean`; nothing without a cluster.
pub(super) fn vitals(report: &Report) -> Vec<String> {
    let signs = report.vitals.iter().flat_map(|vitals| signs(vitals, report));
    signs.flatten().map(|sign| sign.told(report.lang)).collect()
}

fn signs(vitals: &Vitals, report: &Report) -> [Option<Text>; 6] {
    let health = vitals.health.as_deref().unwrap_or_default();
    let seen = vitals.at.map(|at| ago(report.observed_at.as_second() - at.as_second()));
    let health = match (vitals.from, seen) {
        (None, _) => say!("Ceph health is unknown"),
        (Some(Witness::Operator), Some(seen)) => say!("{}, as seen by Rook {}", health, seen),
        (Some(Witness::Operator), None) => say!("{}, as last seen by Rook", health),
        (Some(Witness::Ceph), _) => say!("{}", health),
    };
    [
        vitals.silent.then(|| say!("Ceph is not responding")),
        Some(health),
        vitals.mons.map(|mons| say!("mon {}/{}", mons.count, mons.of)),
        vitals.osds.map(|osds| say!("osd {}/{} up", osds.count, osds.of)),
        vitals.used_percent.map(|used| say!("{}% used", used)),
        vitals.unclean_pgs_percent.map(|unclean| match unclean {
            0 => say!("PGs clean"),
            _ => say!("PGs {}% unclean", unclean),
        }),
    ]
}

/// The same without the cluster's own namespace before each name: there is little room.
pub(crate) fn near(report: &Report, text: &str) -> String {
    match &report.cluster {
        Some(cluster) => text.replace(&format!(" {}/", cluster.namespace), " "),
        None => text.to_owned(),
    }
}

/// `What follows from it: 12 findings`
pub(super) fn follows(count: usize) -> Text {
    plural!(count, "Consequences: 1 finding", "Consequences: {} findings")
}
