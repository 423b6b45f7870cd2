//! The query for a diagnosis and the opened cluster it runs on; shared by all commands that diagnose.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;
use rookdoctor_knowledge::hazard::Hazard;

use super::baseline::Baseline;
use super::illustrate::illustrate;
use super::opening::{Opened, is_there, scope};
use super::progress::Progress;
use crate::check::Check;
use crate::cli::{Cli, Connection, Source};
use crate::decode::decoded;
use crate::diagnosis::{Diagnosis, Placed, Scope, diagnose_since};
use crate::exit::Failed;
use crate::facts::Why;
use crate::lang::Lang;
use crate::lookup;
use crate::report::{FailOn, Report, Run};
use crate::say;
use crate::shell::Aim;
use crate::suppress::{self, Entry};
use crate::timeline;

/// How often a diagnosis starts over because a pod was deleted meanwhile.
const RETRIES: usize = 3;

/// The query, and which results count.
#[derive(Clone)]
pub(super) struct Question {
    pub checks: Vec<&'static Check>,
    pub scope: Scope,
    /// Whether to show a timeline of events.
    pub timeline: bool,
    pub fail_on: FailOn,
    /// Decisions beside those that a cluster holds itself.
    suppressions: Vec<Entry>,
    /// Language of the report.
    pub lang: Lang,
    /// Flags that repeat the request, excluding the connection flags.
    again: String,
    connection: Connection,
    pub baseline: Option<Baseline>,
    /// Whether advice that can do harm is left to the runbook.
    pub is_brief: bool,
    /// Whether a person reads the report, and gets a diff or a path with it.
    pub is_illustrated: bool,
}

/// The result: one report per diagnosis.
pub(super) struct Diagnosed {
    pub diagnoses: Vec<Diagnosis>,
    pub reports: Vec<Report>,
}

impl Question {
    /// The command line's query.
    pub fn of(cli: &Cli) -> Result<Self, Failed> {
        Ok(Self {
            checks: lookup::select(&cli.choice.only, &cli.choice.skip).map_err(Failed::usage)?,
            scope: Scope { namespace: cli.cluster_namespace().map(str::to_owned), ..scope(&cli.source) },
            timeline: false,
            fail_on: cli.choice.fail_on.unwrap_or(FailOn::Warning),
            suppressions: cli.choice.suppressions.as_deref().map_or_else(|| Ok(Vec::new()), suppressions)?,
            lang: Lang::English,
            again: again(cli),
            connection: cli.source.connection.clone(),
            baseline: None,
            is_brief: false,
            is_illustrated: false,
        })
    }

    /// Asks a cluster that was opened since then: connecting is part of the time that the user gave.
    pub async fn ask(&self, opened: &Opened, started: Instant, progress: &Progress) -> Result<Diagnosed, Failed> {
        let asked = self.ask_whatever_is_there(opened, started, progress).await;
        is_there(&self.scope, &asked.diagnoses)?;
        if let Some(baseline) = &self.baseline {
            baseline.check(opened.source(), &asked.diagnoses).await?;
        }
        Ok(asked)
    }

    /// The same, but a CephCluster with a different name than requested is not an error.
    pub async fn ask_whatever_is_there(&self, opened: &Opened, started: Instant, progress: &Progress) -> Diagnosed {
        let mut scope = opened.scoped(self.scope.clone());
        scope.timeout = scope.timeout.saturating_sub(started.elapsed()).max(Duration::from_secs(1));
        if self.timeline {
            scope.also.push(Arc::new(timeline::wants));
        }
        let source = opened.source();
        let tell = |round, facts| progress.round(round, facts);
        let baseline = self.baseline.as_ref().map(Baseline::source);
        let mut diagnoses = diagnose_since(source, baseline, &self.checks, &scope, &tell).await;
        // In a rollout, pods are deleted between the list and the read. A new list has their successors.
        for _ in 0..RETRIES {
            let has_time = started.elapsed() < self.scope.timeout / 3;
            if !has_time || source.recorded().is_some() || !diagnoses.iter().any(has_missed_a_pod) {
                break;
            }
            scope.timeout = self.scope.timeout.saturating_sub(started.elapsed());
            diagnoses = diagnose_since(source, baseline, &self.checks, &scope, &tell).await;
        }
        // A paste has no runbook.
        if self.is_brief && opened.pieces().is_none() {
            diagnoses.iter_mut().flat_map(|it| &mut it.findings).for_each(leave_risky_advice_to_runbook);
        }
        let run = Run {
            generated_at: Timestamp::now(),
            observed_at: source.now(),
            fail_on: self.fail_on,
            source: opened.kind,
            context: opened.context.clone(),
            kubernetes_version: source.server_version(),
            cost: source.cost(),
            duration: started.elapsed(),
        };
        let aim = match self.connection.contexts.is_empty() {
            true => self.connection.aim(),
            false => self.connection.in_context(opened.context.clone()).aim(),
        };
        let baseline = self.baseline.as_ref().map(Baseline::flag).unwrap_or_default();
        let again = |it: &Diagnosis| format!("{}{}{baseline}", self.again, choosing(it, &diagnoses));
        let mut notes = opened.notes.clone();
        if let Some(baseline) = &self.baseline {
            notes.extend(baseline.gaps(&diagnoses, self.scope.timeout).await);
        }
        let report = |diagnosis: &Diagnosis| {
            let report = Report::told(diagnosis, &run, &self.suppressions, self.lang);
            let report = if self.timeline { report.with_story(&timeline::story(diagnosis)) } else { report };
            report
                .recorded_as(opened.format(), &notes)
                .pasted(opened.pieces(), diagnosis)
                .named_by(again(diagnosis))
                .aimed(&aim)
        };
        let mut reports = Vec::from_iter(diagnoses.iter().map(report));
        if self.is_illustrated && opened.pieces().is_none() {
            for (diagnosis, report) in diagnoses.iter().zip(&mut reports) {
                illustrate(source, diagnosis, report, self.scope.timeout.saturating_sub(started.elapsed())).await;
            }
        }
        Diagnosed { diagnoses, reports }
    }
}

/// The flag that chooses this cluster, if there are several.
pub(super) fn choosing(diagnosis: &Diagnosis, all: &[Diagnosis]) -> Aim {
    let namespace = |it: &Diagnosis| it.cluster.as_ref().map(|it| it.ns.clone());
    let own = namespace(diagnosis).filter(|_| all.iter().any(|it| namespace(it) != namespace(diagnosis)));
    Aim::new(own.map(|ns| ("-n", ns)))
}

fn leave_risky_advice_to_runbook(Placed { check, finding, .. }: &mut Placed) {
    let remedy = &mut finding.remedy;
    if remedy.summary.remove_risky() {
        remedy.summary = say!("{}. A further step has risks: `fix {}` shows it", remedy.summary, check.code);
        let risky = remedy.steps.iter().position(|it| matches!(it.hazard(), Some(Hazard::LoseData | Hazard::StopIo)));
        // With the &mut remedy.steps that prepare it.
        let start = risky.and_then(|at| remedy.steps[..=at].iter().rposition(|it| !it.follows()));
        remedy.steps.truncate(start.unwrap_or(remedy.steps.len()));
    }
}

fn has_missed_a_pod(diagnosis: &Diagnosis) -> bool {
    diagnosis.outcomes.iter().flat_map(|outcome| &outcome.blind).any(|unknown| unknown.why == Why::pod_is_gone())
}

/// The request, as flags.
pub(super) fn again(cli: &Cli) -> String {
    let Source { bundle, cluster_name, .. } = &cli.source;
    let flags = [
        ("--example", cli.choice.example.clone()),
        ("--bundle", bundle.as_ref().map(|path| path.display().to_string())),
        ("-n", cli.cluster_namespace().map(str::to_owned)),
        ("--cluster-name", cluster_name.clone()),
    ];
    Aim::new(flags.into_iter().filter_map(|(flag, value)| Some((flag, value?)))).to_string()
}

/// The decisions in a file. One that is not understood hides nothing and ends the run: the user meant something.
pub(super) fn suppressions(path: &Path) -> Result<Vec<Entry>, Failed> {
    let from = path.display().to_string();
    let wrong = |why: String| Failed::usage(anyhow::anyhow!("--suppressions {from}: {why}"));
    let mut text = Vec::new();
    // In UTF-16 each letter takes two bytes.
    let read = File::open(path).and_then(|file| file.take(2 * suppress::AT_MOST + 4).read_to_end(&mut text));
    read.map_err(|error| wrong(error.to_string()))?;
    suppress::parse(&decoded(&text), &from).map_err(|mistakes| wrong(mistakes.join("; ")))
}
