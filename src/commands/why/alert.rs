//! `why alert/NAME` and `why alert/all`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;

use serde::Serialize;

use crate::alerts::attribution::Identity;
use crate::alerts::metrics::{Metrics, Sample};
use crate::alerts::rules::Rule;
use crate::alerts::trends::Trend;
use crate::alerts::{Answer, Observed, State, Verdict, human};
use crate::clean::sentence;
use crate::cli::Cli;
use crate::commands::opening::{block_on, open, target};
use crate::commands::progress::Progress;
use crate::commands::question::{Diagnosed, Question};
use crate::exit::{Exit, Failed};
use crate::lang::Text;
use crate::lookup;
use crate::report::{ApiVersion, Finding};
use crate::screen::Screen;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'d> {
    api_version: ApiVersion,
    kind: &'static str,
    exit_code: u8,
    /// One for each CephCluster.
    items: Vec<Item<'d>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item<'d> {
    cluster: Option<String>,
    alerts: Vec<Alert<'d>>,
    trends: Option<&'d BTreeMap<Trend, Vec<Sample>>>,
    prometheus_error: Option<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Alert<'d> {
    name: &'static str,
    state: State,
    verdict: Verdict,
    series: Vec<&'d Sample>,
    causes: Vec<&'d Finding>,
}

pub(super) fn run(cli: &Cli, name: &str, screen: &Screen) -> Result<Exit, Failed> {
    let (rule, mut question) = (rule(name)?, Question::of(cli)?);
    question.lang = cli.output.language(screen);
    let read = block_on(screen, |progress| read(cli.clone(), question, progress))?;
    answer(cli, rule, read, screen.width, |document, page, exit| {
        crate::commands::print(screen, cli.output.output, document, |_| page)?;
        Ok(exit)
    })
}

/// As `-o json` prints it.
pub(in crate::commands) async fn json(cli: &Cli, question: Question, name: &str) -> Result<serde_json::Value, Failed> {
    let rule = rule(name)?;
    let read = read(cli.clone(), question, Progress::hidden()).await?;
    answer(cli, rule, read, 0, |document, _, _| Ok(serde_json::to_value(document)?))
}

fn rule(name: &str) -> Result<Option<Rule>, Failed> {
    (name != "all").then(|| Rule::named(name).ok_or_else(|| no_such_alert(name))).transpose()
}

fn answer<T>(
    cli: &Cli,
    rule: Option<Rule>,
    (Diagnosed { diagnoses, reports }, metrics): (Diagnosed, Result<Metrics, Text>),
    width: usize,
    deliver: impl FnOnce(&Document<'_>, String, Exit) -> Result<T, Failed>,
) -> Result<T, Failed> {
    let namespaces = Vec::from_iter(diagnoses.iter().filter_map(|it| Some(it.cluster.as_ref()?.ns.as_str())));
    let chosen = cli.source.namespace.as_deref().filter(|it| namespaces.contains(it));
    let observed = Vec::from_iter(diagnoses.iter().zip(&reports).filter_map(|(diagnosis, report)| {
        let ns = diagnosis.cluster.as_ref().map(|it| it.ns.as_str());
        let facts = diagnosis.facts();
        let identity = Identity {
            namespace: ns,
            mgr_pods: facts.mgr_pods().into_iter().flatten().map(|it| it.name.as_str()).collect(),
            other_namespaces: namespaces.iter().copied().filter(|it| Some(*it) != ns).collect(),
        };
        let (health, metrics) = (facts.ceph_health().ok(), metrics.clone().map(|it| identity.select(it)));
        (chosen.is_none() || chosen == ns).then_some(Observed { report, health, metrics })
    }));
    let (mut exit, mut pages, mut items) = (Exit::Healthy, Vec::new(), Vec::new());
    for observed in &observed {
        let answers = rule.map_or_else(|| active(observed), |rule| vec![Answer::new(rule, observed)]);
        let unread = (rule.is_none() && (human::unread(observed).is_some() || observed.health.is_none()))
            .then_some(Exit::Unknown);
        exit = answers.iter().map(Answer::exit).chain(unread).fold(exit, Exit::worse);
        pages.push(match rule {
            Some(_) => human::one(&answers[0], observed, width),
            None => human::all(&answers, observed, width),
        });
        items.push(item(observed, answers));
    }
    let document = Document { api_version: ApiVersion::V1, kind: "Alerts", exit_code: exit.code(), items };
    deliver(&document, pages.join("\n"), exit)
}

async fn read(
    cli: Cli,
    mut question: Question,
    progress: Progress,
) -> Result<(Diagnosed, Result<Metrics, Text>), Failed> {
    let (target, url) = (target(&cli)?, &cli.choice.prometheus);
    // With this the diagnosis keeps its facts, and so Ceph's health.
    question.scope.also.push(Arc::new(|_| BTreeSet::new()));

    let (started, opened) = (Instant::now(), open(target, question.scope.timeout).await?);
    opened.require_connection()?;
    // First, so that a diagnosis that keeps the thread busy does not use up the time of the queries.
    let metrics = match opened.bundle().filter(|_| url.is_none()) {
        Some(bundle) => Metrics::recorded(bundle),
        None => Metrics::read(opened.live(), url.as_ref()).await,
    };
    Ok((question.ask(&opened, started, &progress).await?, metrics))
}

/// The alerts that Prometheus has, and those whose condition Ceph reports: their rules may not be loaded.
fn active<'r>(observed: &'r Observed<'r>) -> Vec<Answer<'r>> {
    let all = Rule::all().map(|rule| Answer::new(rule, observed));
    all.filter(|it| !it.series.is_empty() || it.verdict == Verdict::Real).collect()
}

fn item<'d>(observed: &'d Observed<'d>, answers: Vec<Answer<'d>>) -> Item<'d> {
    let alert =
        |Answer { rule, state, verdict, series, causes, .. }| Alert { name: rule.name, state, verdict, series, causes };
    Item {
        cluster: observed.report.cluster_name(),
        alerts: answers.into_iter().map(alert).collect(),
        trends: observed.metrics.as_ref().ok().map(|it| &it.trends),
        prometheus_error: human::unread(observed).map(|it| sentence(it.english())),
    }
}

fn no_such_alert(name: &str) -> Failed {
    let hint = lookup::hint(&lookup::near(name, Rule::all().map(|it| it.name)));
    Failed::usage(anyhow::anyhow!("Rook's rules have no alert {name:?} (alert/all lists those that fire){hint}"))
}
