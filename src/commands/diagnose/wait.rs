//! `--wait`: looks again until the cluster is healthy and the goals of its faults are seen, or the time is over. One report is the
//! result: the last whole one that can be trusted.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout_at};

use crate::clean::clean;
use crate::commands::opening::{Opened, Target, open};
use crate::commands::progress::Progress;
use crate::commands::question::{Diagnosed, Question};
use crate::exit::{Exit, Failed};
use crate::facts::live::Options;
use crate::facts::{Cluster, OPEN_AT_MOST};
use crate::fix::goal::Goal;
use crate::report::{CheckStatus, Document, Report, Verdict, headline, words};
use crate::screen::Screen;

/// The time of one look: that of a run without `--wait`.
const LOOK: Duration = Duration::from_secs(60);
/// Between two looks; longer and longer while nothing changes, since the API server has others to serve.
const FIRST_PAUSE: Duration = Duration::from_secs(2);
const LONGEST_PAUSE: Duration = Duration::from_secs(30);
/// Longest line about what is still wrong.
const LINE: usize = 320;

/// The condition to wait for, and how long.
pub(super) struct Waiting {
    options: Options,
    question: Question,
    time: Duration,
    progress: Progress,
    /// Output for remaining problems.
    tell: Option<Screen>,
}

/// One diagnosis and the connection it used.
struct Looked {
    opened: Opened,
    answer: Result<Document, Failed>,
    /// If it has no finding: the subjects and consumers of earlier root causes that are not current.
    unmet: Vec<String>,
}

/// The goals of the root causes that were seen, by their ids.
type Goals = BTreeMap<String, (Cluster, Goal)>;

impl Waiting {
    /// `--timeout` is the time to wait here, and one look has the time of a run.
    pub fn new(options: Options, mut question: Question, progress: Progress, tell: Option<Screen>) -> Self {
        let time = question.scope.timeout;
        question.scope.timeout = time.min(LOOK);
        let options = Options { timeout: Some(question.scope.timeout), ..options };
        Self { options, question, time, progress, tell }
    }

    /// Ends as a single run would that saw what the last look saw. A fault that has only fallen silent keeps its last report.
    pub async fn until_healthy(self) -> Result<Document, Failed> {
        let deadline = Instant::now() + self.time;
        let mut goals = Goals::new();
        let Looked { mut opened, mut answer, mut unmet } = self.look(None, &mut goals).await?;
        let mut wrong = String::new();
        let mut pause = FIRST_PAUSE;
        loop {
            if ended(&opened, &answer) {
                return answer;
            }
            let (still, line) = match unmet.is_empty() {
                true => still_wrong(&answer),
                false => {
                    (unmet.join("\n"), clean(&format!("no finding, but not recovered: {}", unmet.join(", ")), LINE))
                }
            };
            if still != wrong {
                self.complain(&format!("waiting: {line}"));
                (wrong, pause) = (still, FIRST_PAUSE);
            }
            let left = deadline.saturating_duration_since(Instant::now());
            sleep(pause.min(left)).await;
            pause = (pause * 3 / 2).min(LONGEST_PAUSE);
            // A run cut off by the deadline shows less than the previous complete one.
            let Ok(looked) = timeout_at(deadline, self.look(Some(&opened), &mut goals)).await else {
                self.complain("the time to wait is over (--timeout)");
                return answer;
            };
            let looked = looked?;
            (opened, unmet) = (looked.opened, looked.unmet);
            if unmet.is_empty() {
                answer = looked.answer;
            }
        }
    }

    /// Looks once, over the connection of before if there is one.
    async fn look(&self, before: Option<&Opened>, goals: &mut Goals) -> Result<Looked, Failed> {
        let started = std::time::Instant::now();
        let opened = match before.and_then(Opened::reopened) {
            Some(opened) => opened,
            None => open(Target::Live(Box::new(self.options.clone())), self.question.scope.timeout).await?,
        };
        let asked = self.question.ask(&opened, started, &self.progress).await;
        let unmet = match &asked {
            Ok(asked) => follow(&opened, asked, goals).await,
            Err(_) => Vec::new(),
        };
        Ok(Looked { opened, answer: asked.map(|asked| Document::new(asked.reports)), unmet })
    }

    fn complain(&self, line: &str) {
        if let Some(screen) = &self.tell {
            self.progress.complain(screen, line);
        }
    }
}

/// Keeps the goals of the root causes that count. Once every report is healthy, returns what they still lack.
async fn follow(opened: &Opened, asked: &Diagnosed, goals: &mut Goals) -> Vec<String> {
    let source = opened.source();
    for (diagnosis, report) in asked.diagnoses.iter().zip(&asked.reports).filter(|(_, it)| it.exit() != Exit::Healthy) {
        let roots = diagnosis.findings.iter().filter(|it| report.root_causes.contains(&it.id));
        for (root, cluster) in roots.filter_map(|it| Some((it, diagnosis.cluster.as_ref()?))) {
            if goals.len() < OPEN_AT_MOST
                && !goals.contains_key(&root.id)
                && let Ok(goal) = Goal::read(source, diagnosis, root).await
            {
                goals.insert(root.id.clone(), (cluster.clone(), goal));
            }
        }
    }
    // A finding that was suppressed meanwhile is accepted.
    goals.retain(|id, _| asked.reports.iter().filter_map(|it| it.finding(id)).all(|it| it.suppressed.is_none()));
    if asked.reports.iter().any(|it| it.verdict != Verdict::Healthy) {
        return Vec::new();
    }
    let unmet = goals.values().map(|(cluster, goal)| goal.unmet_states(source, cluster));
    futures::future::join_all(unmet).await.concat()
}

/// Whether another look is of no use: all is healthy, or nothing can change without the user.
fn ended(opened: &Opened, answer: &Result<Document, Failed>) -> bool {
    match answer {
        _ if !opened.may_change() => true,
        Ok(document) => document.exit() == Exit::Healthy,
        // There may be no CephCluster of that name yet.
        Err(failed) => failed.exit != Exit::Unknown,
    }
}

/// Remaining problems: a key for this state, and one human-readable line.
fn still_wrong(answer: &Result<Document, Failed>) -> (String, String) {
    let document = match answer {
        Ok(document) => document,
        Err(failed) => return (failed.to_string(), clean(&failed.to_string(), LINE)),
    };
    let wrong = document.reports().iter().filter(|report| report.exit() != Exit::Healthy);
    let (states, lines): (Vec<String>, Vec<String>) = wrong.map(|report| (state(report), line(report))).unzip();
    (states.join("\n"), clean(&lines.join("; "), LINE))
}

/// Summaries count seconds and pods: the ids stay the same.
fn state(report: &Report) -> String {
    let name = report.cluster_name();
    let blind = words::count(report, CheckStatus::Unknown) > 0;
    let waits_for = report.only_degraded().map(|it| &it.waits_for);
    format!(
        "{name:?} {:?} {} {blind} {waits_for:?} {}",
        report.verdict,
        report.root_causes.join(" "),
        report.only_waits()
    )
}

fn line(report: &Report) -> String {
    let name = report.cluster_name().map(|it| format!("{it}: ")).unwrap_or_default();
    let first = headline::first_root(report).map(|root| format!("{} {}", root.code, root.summary));
    let more = match report.root_causes.len().saturating_sub(1) {
        0 => None,
        1 => Some("1 more root cause".to_owned()),
        more => Some(format!("{more} more root causes")),
    };
    let blind = match words::count(report, CheckStatus::Unknown) {
        0 => None,
        1 => Some("1 check lacked data".to_owned()),
        blind => Some(format!("{blind} checks lacked data")),
    };
    let left = report.findings.iter().filter(|finding| finding.counts()).count();
    let left = first.is_none().then(|| format!("{left} findings follow from what is suppressed")).filter(|_| left > 0);
    let degraded = report.only_degraded().map(|it| it.line(report).told(report.lang));
    let waiting = words::waiting(report).map(|it| it.told(report.lang));
    format!(
        "{name}{}",
        [degraded, waiting, left, first, more, blind].into_iter().flatten().collect::<Vec<_>>().join(", ")
    )
}
