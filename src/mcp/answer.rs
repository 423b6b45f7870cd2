//! Reports as short answers: the cause, how it is known, what to do, what was not seen. The longer answer is the report.

use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};

use super::seal::room;
use crate::check::{Confidence, FixKind, Severity};

use crate::report::degraded::Degraded;
use crate::report::timeline::{chosen, folded};
use crate::report::{
    CheckStatus, Document, Evidence, Finding, Reason, RecentChange, Report, RuledOut, Step, Verdict, headline,
};
use crate::shell::Effect;
use crate::vitals::Vitals;
use crate::why::details::Details;
use crate::why::{Answer, Subject};

/// In a short answer: root causes, quotes of each, commands of each, things that were not seen, other findings.
const CAUSES: usize = 3;
const QUOTES: usize = 6;
const COMMANDS: usize = 10;
const UNSEEN: usize = 5;
const OTHERS: usize = 5;
/// Lines of a story.
const LINES: usize = 24;
const ALL_LINES: usize = 300;

/// Short summary of one cluster.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Brief<'r> {
    /// `namespace/name`; null if there is no CephCluster.
    cluster: Option<String>,
    context: Option<&'r str>,
    /// Null where a bundle does not say it.
    seen_at: Option<Timestamp>,
    verdict: Verdict,
    answer: String,
    /// Whether I/O goes on.
    impact: Option<&'r str>,
    /// The replicas of the worst data, and what may fail next.
    margin: Option<&'r str>,
    ceph: Option<&'r Vitals>,
    #[serde(skip_serializing_if = "Option::is_none")]
    degraded: Option<&'r Degraded>,
    root_causes: Vec<Cause<'r>>,
    more_root_causes: usize,
    /// What is unfinished or recovering, and still gets time.
    waiting: Vec<&'r str>,
    /// What was inspected only in part.
    #[serde(skip_serializing_if = "Option::is_none")]
    sampled: Option<String>,
    not_seen: NotSeen<'r>,
    /// What this kind of bundle cannot contain, and the commands whose output would add the most.
    #[serde(skip_serializing_if = "Option::is_none")]
    bundle_lacks: Option<&'r str>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    ask_for: &'r [String],
    notes: &'r [String],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Cause<'r> {
    finding: &'r str,
    severity: Severity,
    since: Option<Timestamp>,
    cause: &'r str,
    /// `high`: confirmed by cluster state. `medium`: from a message. `low`: not established.
    confidence: Confidence,
    reason: Option<&'r Reason>,
    #[serde(skip_serializing_if = "Option::is_none")]
    culprit: Option<&'r crate::report::Culprit>,
    alternatives: Vec<&'r str>,
    ruled_out: &'r [RuledOut],
    recent_changes: &'r [RecentChange],
    evidence: Vec<Quote<'r>>,
    remedy: &'r str,
    commands: Vec<&'r str>,
    /// Those of them that change something.
    changing: Vec<&'r str>,
    /// The same commands, each with its effect, its host and its precondition.
    steps: Vec<&'r Step>,
    more_commands: usize,
    /// `auto`: `plan_fix` has a plan that the tool can apply.
    fix: FixKind,
    /// Other findings that follow from it.
    explains: usize,
    /// The current breakage it causes, if any.
    critical_consequence: Option<&'r str>,
    /// A symptom: why it is so was not found.
    is_symptom: bool,
    page: &'r str,
}

#[derive(Serialize)]
struct Quote<'r> {
    from: String,
    quote: &'r str,
}

/// Unreadable data, and what that hides.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct NotSeen<'r> {
    checks_without_an_answer: usize,
    first: Vec<String>,
    more: usize,
    needed: Option<&'r str>,
}

/// The diagnosis of every cluster that was seen, the worst first. Of many, those that there is room for; each of the others
/// has a line.
pub(crate) fn diagnosis(document: &Document, full: bool) -> anyhow::Result<Value> {
    let reports = worst_first(document);
    let mut lines: Vec<Value> = reports.iter().map(|report| line(report)).collect();
    let mut left = room(full).saturating_sub(lines.iter().map(|line| line.to_string().len()).sum());
    let mut clusters = Vec::new();
    for report in reports {
        let told = if full { whole(report)? } else { serde_json::to_value(brief(report))? };
        let length = told.to_string().len();
        if length > left && !clusters.is_empty() {
            break;
        }
        left = left.saturating_sub(length);
        clusters.push(told);
    }
    let mut answer = json!({"clusters": clusters});
    if clusters.len() < lines.len() {
        answer["otherClusters"] = lines.split_off(clusters.len()).into();
    }
    Ok(answer)
}

/// Leaves the commands of a short answer only in `steps`, and each read only with the first cause that has it.
pub(crate) fn compact(answer: &mut Value) {
    for cluster in answer["clusters"].as_array_mut().into_iter().flatten().filter_map(Value::as_object_mut) {
        let causes = cluster.iter_mut().flat_map(|(name, it)| match (name.as_str(), it) {
            ("rootCauses", Value::Array(all)) => all.as_mut_slice(),
            ("rootCause", one) => std::slice::from_mut(one),
            _ => &mut [],
        });
        let mut seen: Vec<Value> = Vec::new();
        for cause in causes.filter_map(Value::as_object_mut) {
            cause.retain(|name, _| !["commands", "changing"].contains(&name.as_str()));
            // A change stays in each procedure that needs it.
            let Some(steps) = cause.get_mut("steps").and_then(Value::as_array_mut) else { continue };
            steps.retain(|it| it["effect"] != json!(Effect::Reads) || !seen.contains(it));
            seen.extend(steps.iter().cloned());
        }
    }
}

fn worst_first(document: &Document) -> Vec<&Report> {
    let mut reports: Vec<&Report> = document.reports().iter().collect();
    reports.sort_by_key(|report| match report.verdict {
        Verdict::Critical => 0,
        Verdict::Warning => 1,
        Verdict::Unknown => 2,
        Verdict::Healthy => 3,
    });
    reports
}

fn line(report: &Report) -> Value {
    json!({"cluster": name(report), "context": report.context, "verdict": report.verdict,
        "answer": headline::headline(report)})
}

/// `namespace/name`; null if there is no CephCluster.
fn name(report: &Report) -> Option<String> {
    report.cluster.as_ref().map(|it| format!("{}/{}", it.namespace, it.name))
}

/// The report as in `-o json`. Only checks that lacked data are listed; the others are counted.
fn whole(report: &Report) -> serde_json::Result<Value> {
    let count = |status| report.checks.iter().filter(|check| check.status == status).count();
    let counts = json!({"found": count(CheckStatus::Found), "passed": count(CheckStatus::Passed),
        "unknown": count(CheckStatus::Unknown), "notApplicable": count(CheckStatus::NotApplicable)});
    let mut told = report.clone();
    told.checks.retain(|check| check.status == CheckStatus::Unknown);
    let mut told = serde_json::to_value(told)?;
    told["checkCounts"] = counts;
    Ok(told)
}

fn brief(report: &Report) -> Brief<'_> {
    let roots: Vec<&Finding> = report.root_causes.iter().filter_map(|id| report.finding(id)).collect();
    Brief {
        cluster: name(report),
        context: report.context.as_deref(),
        seen_at: Some(report.observed_at).filter(|at| *at != Timestamp::UNIX_EPOCH),
        verdict: report.verdict,
        answer: headline::headline(report),
        impact: report.impact.as_ref().map(|it| it.summary.as_str()),
        margin: report.impact.as_ref().map(|it| it.margin_summary.as_str()),
        ceph: report.vitals.as_ref(),
        degraded: report.degraded_without_finding(),
        more_root_causes: roots.len().saturating_sub(CAUSES),
        root_causes: roots.into_iter().take(CAUSES).map(|root| cause(report, root)).collect(),
        waiting: headline::awaited(report).take(OTHERS).map(|it| it.summary.as_str()).collect(),
        sampled: report.sampled().map(|it| it.english()),
        not_seen: not_seen(report),
        bundle_lacks: report.recording.as_ref().map(|it| it.lacks.as_str()),
        ask_for: report.recording.as_ref().map_or(&[], |it| &it.ask_for),
        notes: &report.notes,
    }
}

fn cause<'r>(report: &'r Report, finding: &'r Finding) -> Cause<'r> {
    let below = report.below(finding);
    let is_broken = |effect: &&&Finding| effect.severity == Severity::Critical && effect.suppressed.is_none();
    let commands: Vec<&str> = finding.remedy.commands.iter().map(String::as_str).collect();
    let more_commands = commands.len().saturating_sub(COMMANDS);
    let commands: Vec<&str> = commands.into_iter().take(COMMANDS).collect();
    let steps: Vec<&Step> = finding.remedy.steps.iter().take(COMMANDS).collect();
    let changing = commands.iter().zip(&steps).filter(|(_, step)| step.declaration.effect != Effect::Reads);
    Cause {
        finding: &finding.id,
        severity: finding.severity,
        since: finding.since,
        cause: &finding.summary,
        confidence: finding.confidence,
        reason: finding.reason.as_ref(),
        culprit: finding.culprit.as_ref(),
        alternatives: finding.alternatives.iter().map(|it| it.cause.as_str()).collect(),
        ruled_out: &finding.ruled_out,
        recent_changes: &finding.recent_changes,
        evidence: finding.evidence.iter().take(QUOTES).map(quote).collect(),
        remedy: &finding.remedy.summary,
        changing: changing.map(|(line, _)| *line).collect(),
        commands,
        steps,
        more_commands,
        fix: finding.remedy.fix,
        explains: below.len(),
        critical_consequence: below.iter().find(is_broken).map(|effect| effect.summary.as_str()),
        is_symptom: finding.unexplained,
        page: &finding.page,
    }
}

fn quote(evidence: &Evidence) -> Quote<'_> {
    let field = evidence.field.as_ref().map(|field| format!(", {field}")).unwrap_or_default();
    Quote { from: format!("{}{field}", evidence.from), quote: &evidence.excerpt }
}

fn not_seen(report: &Report) -> NotSeen<'_> {
    let first = report.unknowns.iter().take(UNSEEN);
    NotSeen {
        checks_without_an_answer: report.checks.iter().filter(|it| it.status == CheckStatus::Unknown).count(),
        first: first.map(|unseen| format!("{}: {}", unseen.fact, unseen.message)).collect(),
        more: report.unknowns.len().saturating_sub(UNSEEN),
        needed: report.unknowns.first().map(|unseen| unseen.need.as_str()),
    }
}

/// The same diagnosis, focused on one object.
pub(crate) fn why(looks: &[(Subject, Report)], full: bool) -> anyhow::Result<Value> {
    let mut clusters = Vec::new();
    for (subject, report) in looks {
        let answer = Answer::new(report, subject);
        let most = if full { answer.about.len() } else { OTHERS };
        let said = |finding: &&Finding| json!({"finding": finding.id, "says": finding.summary});
        clusters.push(json!({
            "cluster": name(report),
            "about": subject.title,
            "isThere": subject.is_there,
            "object": Details::new(subject, &report.concerns, report.lang, full),
            "rootCause": answer.way.first().map(|root| serde_json::to_value(cause(report, root))).transpose()?,
            "whatLedToIt": answer.way.iter().map(said).collect::<Vec<_>>(),
            "foundAboutIt": answer.about.iter().take(most).map(said).collect::<Vec<_>>(),
            "moreAboutIt": answer.about.len().saturating_sub(most),
            "clusterVerdict": report.verdict,
            "degraded": report.degraded,
            "notSeen": serde_json::to_value(not_seen(report))?,
        }));
    }
    Ok(json!({"clusters": clusters}))
}

/// Events around the start of the problem, oldest first.
pub(crate) fn timeline(document: &Document, full: bool) -> Value {
    let stories = worst_first(document).into_iter().filter_map(|report| Some((report, report.timeline.as_ref()?)));
    let clusters = stories.map(|(report, timeline)| {
        let lines = folded(timeline, full);
        let shown = chosen(&lines, if full { ALL_LINES } else { LINES });
        let entries = shown.iter().map(|&at| {
            let line = &lines[at];
            let mut entry = json!({"at": line.mark.at, "kind": line.mark.kind, "what": line.mark.what,
                "bad": line.mark.bad, "from": line.mark.from});
            if line.mark.first_bad {
                entry["troubleBeganHere"] = true.into();
            }
            if line.more > 0 {
                entry["andAlike"] = line.more.into();
                entry["until"] = json!(line.last);
            }
            entry
        });
        json!({
            "cluster": name(report),
            "answer": headline::headline(report),
            "entries": entries.collect::<Vec<_>>(),
            "leftOut": lines.len() - shown.len() + timeline.left_out,
            "notSeen": timeline.blind,
        })
    });
    json!({"clusters": clusters.collect::<Vec<_>>()})
}

/// The plans for a finding, or what a person does. The short answer has no diffs and no permissions that are there.
pub(crate) fn plans(mut plans: Vec<Value>, asked: &str, full: bool) -> Value {
    if plans.is_empty() {
        return json!({"plans": [], "answer": format!("{asked} finds nothing here: there is nothing to fix")});
    }
    for plan in plans.iter_mut().filter(|_| !full) {
        if let Some(permissions) = plan.get_mut("permissions").and_then(Value::as_array_mut) {
            permissions.retain(|it| it["allowed"] != true);
        }
        let steps = plan.get_mut("steps").and_then(Value::as_array_mut);
        for step in steps.into_iter().flatten().filter_map(Value::as_object_mut) {
            ["diff", "changes", "object"].iter().for_each(|long| _ = step.remove(*long));
            step.retain(|_, value| !value.is_null() && value.as_array().is_none_or(|all| !all.is_empty()));
        }
    }
    let can_apply = plans.iter().any(|plan| plan["kind"] == "Plan");
    let apply = if can_apply {
        "a person does, with `kubectl rookdoctor fix`: no tool here changes anything"
    } else {
        "a person does, by hand, step by step: the tool cannot apply this"
    };
    json!({"plans": plans, "apply": apply})
}
