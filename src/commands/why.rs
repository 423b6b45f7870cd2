//! `why`: the whole cluster's diagnosis, from one object's point of view.

pub(super) mod alert;
mod source;

use std::time::{Duration, Instant};

use serde::Serialize;

use self::source::AfterDiagnosis;
use super::opening::{Opened, Target, block_on, open, target};
use super::progress::Progress;
use super::question::Question;
use crate::alerts::rules::Rule;
use crate::check::Severity;
use crate::clean;
use crate::cli::Cli;
use crate::diagnosis::{Diagnosis, ask};
use crate::exit::{Exit, Failed};
use crate::lang::Lang;
use crate::lookup;
use crate::report::degraded::Degraded;
use crate::report::{ApiVersion, CheckStatus, Report};
use crate::screen::Screen;
use crate::shell::Aim;
use crate::top::path::load;
use crate::why::consumer::Outcome;
use crate::why::details::Details;
use crate::why::human::why;
use crate::why::{Answer, Subject, Wanted, near, subject};

/// To find the object, after the diagnosis.
const SEARCH_AT_MOST: Duration = Duration::from_secs(15);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document {
    api_version: ApiVersion,
    kind: &'static str,
    about: String,
    exit_code: u8,
    /// One for each CephCluster that it has to do with.
    items: Vec<Item>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item {
    /// `namespace/name`; null if no CephCluster was seen.
    cluster: Option<String>,
    /// Ids of the findings about it, the worst first.
    findings: Vec<String>,
    /// Ids from the root cause down to the first of them.
    because: Vec<String>,
    /// Codes of checks that lacked data.
    blind: Vec<String>,
    /// For a pod, PVC or OBC: the result of following it to its storage, and the reason.
    outcome: Option<Outcome>,
    reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    degraded: Option<Degraded>,
    #[serde(flatten)]
    details: Details,
}

/// Objects have no capitals in their names, so `alert/web-0` is still a pod in the namespace `alert`.
pub(super) fn alert_name(typed: &str) -> Option<&str> {
    typed
        .strip_prefix("alert/")
        .filter(|name| *name == "all" || name.contains(char::is_uppercase) || Rule::named(name).is_some())
}

pub(super) fn run(cli: &Cli, typed: &str, screen: &Screen) -> Result<Exit, Failed> {
    if let Some(name) = alert_name(typed) {
        return alert::run(cli, name, screen);
    }
    let mut question = Question::of(cli)?;
    question.lang = cli.output.language(screen);
    let mut target = target(cli)?;
    let ns = cli.source.namespace.clone();
    if let Target::Live(options) = &mut target {
        // Where someone who may not look into all namespaces looks for the CephCluster.
        options.namespace.clone_from(&ns);
    }
    let object = typed.to_owned();
    let looks =
        block_on(screen, |progress| async move { look(target, question, &object, ns.as_deref(), &progress).await })?;
    let exit = Exit::worst(looks.iter().map(|(subject, report)| exit(report, subject)));
    let document = Document {
        api_version: ApiVersion::V1,
        kind: "Why",
        about: typed.to_owned(),
        exit_code: exit.code(),
        items: looks.iter().map(|(subject, report)| item(report, subject)).collect(),
    };
    let look = cli.output.look(screen);
    let page = |_: &Document| {
        looks
            .iter()
            .map(|(subject, report)| why(cli.output.page(screen), report, subject, look))
            .collect::<Vec<_>>()
            .join("\n")
    };
    super::print(screen, cli.output.output, &document, page)?;
    Ok(exit)
}

/// Diagnoses, and finds the object in each cluster. One that is nowhere is an error. The namespace is that of the object;
/// that of a CephCluster chooses this one, and then the object may be in any.
pub(super) async fn look(
    target: Target,
    question: Question,
    typed: &str,
    ns: Option<&str>,
    progress: &Progress,
) -> Result<Vec<(Subject, Report)>, Failed> {
    let started = Instant::now();
    let opened = open(target, question.scope.timeout).await?;
    let asked = question.ask(&opened, started, progress).await?;
    let is_chosen = |diagnosis: &Diagnosis| diagnosis.cluster.as_ref().is_some_and(|it| Some(it.ns.as_str()) == ns);
    let chosen = asked.diagnoses.iter().any(is_chosen);
    let (wanted, anywhere) = (Wanted::new(typed, ns), Wanted::new(typed, None));
    let mut looks = Vec::new();
    for (diagnosis, mut report) in asked.diagnoses.iter().zip(asked.reports).filter(|(it, _)| !chosen || is_chosen(it))
    {
        let mut found = find(&opened, diagnosis, &wanted).await;
        if chosen && found.is_there != Some(true) {
            found = find(&opened, diagnosis, &anywhere).await;
        }
        let again = ns.filter(|_| chosen && asked.diagnoses.len() == 1).map(|ns| ("-n", ns.to_owned()));
        report.again += &Aim::new(again).to_string();
        looks.push((found, report));
    }
    let looks = of_it(looks);
    let is_found = |(subject, report): &(Subject, Report)| {
        subject.is_there != Some(false) || !Answer::new(report, subject).about.is_empty()
    };
    if !looks.iter().any(is_found) {
        let place = ns.map(|ns| format!(" in the namespace {ns}")).unwrap_or_default();
        let cluster = asked.diagnoses.iter().find_map(|diagnosis| diagnosis.cluster.as_ref());
        let near = match cluster {
            Some(cluster) => ask(opened.source(), cluster, SEARCH_AT_MOST, |facts| near(facts, &wanted)).await,
            None => Ok(Vec::new()),
        };
        let hint = lookup::hint(&near.unwrap_or_default());
        let target = wanted.target.as_ref().filter(|_| wanted.kind.is_none());
        let (kind, typed, hint) =
            target.map_or(("pod, PVC, node or daemon", typed, &*hint), |(it, _, name)| (it.kind(), name, ""));
        return Err(Failed::unseen(anyhow::anyhow!(
            "no {kind} is called \"{typed}\"{place}; write it as web-0, shop/web-0, pvc/shop/data, deploy/web, node/w1 or osd.3{hint}"
        )));
    }
    Ok(looks)
}

async fn find(opened: &Opened, diagnosis: &Diagnosis, wanted: &Wanted) -> Subject {
    let source = AfterDiagnosis::new(opened.source(), diagnosis);
    let found = match &diagnosis.cluster {
        Some(cluster) => ask(&source, cluster, SEARCH_AT_MOST, |facts| subject(facts, wanted)).await.ok(),
        None => None,
    };
    let mut found = found.unwrap_or_else(|| Subject::by_name(wanted));
    let responds = diagnosis.vitals.as_ref().is_some_and(|it| !it.silent);
    if let Some(((ns, name), cluster)) = found.pvc().zip(diagnosis.cluster.as_ref()).filter(|_| responds) {
        found.load = ask(&source, cluster, 2 * SEARCH_AT_MOST, |facts| load(facts, ns, name)).await.unwrap_or_default();
    }
    found
}

/// Of several CephClusters only those that have something to say of it, if one has.
fn of_it(looks: Vec<(Subject, Report)>) -> Vec<(Subject, Report)> {
    let says = |(subject, report): &(Subject, Report)| !Answer::new(report, subject).about.is_empty();
    let any = looks.iter().any(says);
    looks.into_iter().filter(|look| !any || says(look)).collect()
}

fn exit(report: &Report, subject: &Subject) -> Exit {
    match Answer::new(report, subject).about.first().map(|finding| finding.severity) {
        Some(Severity::Critical) => Exit::Critical,
        Some(_) => Exit::Warning,
        None if subject.has_fault() || subject.waits(report) || report.degraded.is_some() => Exit::Warning,
        None if subject.is_unknown() => Exit::Unknown,
        None if !report.lacks_data && subject.is_there.is_some() => Exit::Healthy,
        None => Exit::Unknown,
    }
}

fn item(report: &Report, subject: &Subject) -> Item {
    let answer = Answer::new(report, subject);
    let ids = |findings: &[&crate::report::Finding]| findings.iter().map(|finding| finding.id.clone()).collect();
    Item {
        cluster: report.cluster_name(),
        findings: ids(&answer.about),
        because: ids(&answer.way),
        blind: blind(report),
        degraded: report.degraded.clone(),
        details: Details::new(subject, &report.concerns, Lang::English, true),
        outcome: subject.conclusion.as_ref().map(|it| it.outcome),
        reason: subject.conclusion.as_ref().map(|it| clean::sentence(it.reason.english())),
    }
}

fn blind(report: &Report) -> Vec<String> {
    let unknown = report.checks.iter().filter(|check| check.status == CheckStatus::Unknown);
    unknown.map(|check| check.code.clone()).collect()
}
