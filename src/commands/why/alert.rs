//! `why alert/NAME`, `why alert/all` and `why -f`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use serde::Serialize;

use crate::alerts::attribution::Identity;
use crate::alerts::metrics::{Metrics, Sample};
use crate::alerts::notification::Notification;
use crate::alerts::rules::Rule;
use crate::alerts::trends::Trend;
use crate::alerts::{Answer, Observed, State, Verdict, human};
use crate::clean::sentence;
use crate::cli::Cli;
use crate::cluster::names::some_of;
use crate::commands::opening::{block_on, open, target};
use crate::commands::progress::Progress;
use crate::commands::question::{Diagnosed, Question};
use crate::decode::decoded;
use crate::exit::{Exit, Failed};
use crate::lang::Text;
use crate::lookup;
use crate::page::Page;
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

/// Alertmanager sends a few kilobytes for each alert.
const NOTIFICATION_BYTES: u64 = 16 << 20;

pub(super) fn run(cli: &Cli, name: &str, screen: &Screen) -> Result<Exit, Failed> {
    print(cli, rule(name)?.as_slice(), None, screen)
}

pub(in crate::commands) fn of_notification(cli: &Cli, path: &Path, screen: &Screen) -> Result<Exit, Failed> {
    let read = || {
        let input: Box<dyn Read> =
            if path == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
        let mut bytes = Vec::new();
        input.take(NOTIFICATION_BYTES + 1).read_to_end(&mut bytes)?;
        anyhow::ensure!(bytes.len() as u64 <= NOTIFICATION_BYTES, "it is larger than 16 MiB");
        Notification::parse(&decoded(&bytes))
    };
    let Notification { rules, others, metrics } =
        read().map_err(|error| Failed::usage(anyhow::anyhow!("{}: {error:#}", path.display())))?;
    if !others.is_empty() {
        screen.complain(&format!("note: left out, as they are not Rook's alerts: {}", some_of(others, 5).english()));
    }
    print(cli, &rules, Some(metrics), screen)
}

/// Without rules, those that are active.
fn print(cli: &Cli, rules: &[Rule], metrics: Option<Metrics>, screen: &Screen) -> Result<Exit, Failed> {
    let mut question = Question::of(cli)?;
    question.lang = cli.output.language(screen);
    let read = block_on(screen, |progress| read(cli.clone(), question, metrics, progress))?;
    answer(
        cli,
        rules,
        read,
        || cli.output.page(screen),
        |document, page, exit| {
            crate::commands::print(screen, cli.output.output, document, |_| page)?;
            Ok(exit)
        },
    )
}

/// As `-o json` prints it.
pub(in crate::commands) async fn json(cli: &Cli, question: Question, name: &str) -> Result<serde_json::Value, Failed> {
    let rule = rule(name)?;
    let read = read(cli.clone(), question, None, Progress::hidden()).await?;
    answer(cli, rule.as_slice(), read, || Page::new(0), |document, _, _| Ok(serde_json::to_value(document)?))
}

fn rule(name: &str) -> Result<Option<Rule>, Failed> {
    (name != "all").then(|| Rule::named(name).ok_or_else(|| no_such_alert(name))).transpose()
}

fn answer<T>(
    cli: &Cli,
    rules: &[Rule],
    (Diagnosed { diagnoses, reports }, metrics): (Diagnosed, Result<Metrics, Text>),
    page: impl Fn() -> Page,
    deliver: impl FnOnce(&Document<'_>, String, Exit) -> Result<T, Failed>,
) -> Result<T, Failed> {
    let namespaces = Vec::from_iter(diagnoses.iter().filter_map(|it| Some(it.cluster.as_ref()?.ns.as_str())));
    let notified = metrics.iter().flat_map(|it| &it.alerts).filter(|it| it.starts_at.is_some());
    // Those of nodes and volumes have the namespace of their exporter.
    let is_foreign = |it: &&Sample| {
        let (name, ns) = (it.label("alertname"), it.label("namespace"));
        name.starts_with("Ceph") && !name.starts_with("CephNode") && !ns.is_empty() && !namespaces.contains(&ns)
    };
    if let Some(alert) =
        notified.clone().find(is_foreign).filter(|_| cli.source.namespace.is_none() && !namespaces.is_empty())
    {
        let ns = sentence(alert.label("namespace"));
        return Err(Failed::usage(anyhow::anyhow!(
            "the alert is from the namespace {ns}, which has no CephCluster here: check the context, or choose one with -n"
        )));
    }
    let notified = BTreeSet::from_iter(notified.map(|it| it.label("namespace")));
    let notified = notified.first().copied().filter(|_| notified.len() == 1);
    let chosen = cli.source.namespace.as_deref().or(notified).filter(|it| namespaces.contains(it));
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
        let answers = if rules.is_empty() {
            active(observed)
        } else {
            rules.iter().map(|it| Answer::new(*it, observed)).collect()
        };
        let unread = (rules.is_empty() && (human::unread(observed).is_some() || observed.health.is_none()))
            .then_some(Exit::Unknown);
        exit = answers.iter().map(Answer::exit).chain(unread).fold(exit, Exit::worse);
        pages.push(match rules {
            [_] => human::one(&answers[0], observed, page()),
            _ => human::all(&answers, observed, page()),
        });
        items.push(item(observed, answers));
    }
    let document = Document { api_version: ApiVersion::V1, kind: "Alerts", exit_code: exit.code(), items };
    deliver(&document, pages.join("\n"), exit)
}

async fn read(
    cli: Cli,
    mut question: Question,
    notified: Option<Metrics>,
    progress: Progress,
) -> Result<(Diagnosed, Result<Metrics, Text>), Failed> {
    let (target, url) = (target(&cli)?, &cli.choice.prometheus);
    // With this the diagnosis keeps its facts, and so Ceph's health.
    question.scope.also.push(Arc::new(|_| BTreeSet::new()));

    let (started, opened) = (Instant::now(), open(target, question.scope.timeout).await?);
    opened.require_connection()?;
    // First, so that a diagnosis that keeps the thread busy does not use up the time of the queries.
    let metrics = match (notified, opened.bundle().filter(|_| url.is_none())) {
        (Some(metrics), _) => Ok(metrics),
        (None, Some(bundle)) => Metrics::recorded(bundle),
        (None, None) => Metrics::read(opened.live(), url.as_ref()).await,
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
