//! The account of one incident from several captures and the journal: start, detection, actions and recovery.
//!
//! It states only what these show. The recovery lies between the last capture with a fault and the first without.

pub(crate) mod human;

use std::collections::BTreeSet;

use anyhow::{bail, ensure};
use jiff::{SignedDuration, Timestamp};
use serde::Serialize;

use crate::check::Severity;
use crate::clean::sentence;
use crate::fix::journal::{ClusterId, Run};
use crate::lang::Lang;
use crate::report::impact::Impact;
use crate::report::{ApiVersion, Mark, Report, Verdict, headline};

/// A fix this near to the incident belongs to it.
const NEAR: SignedDuration = SignedDuration::from_hours(1);

pub(crate) struct Capture {
    pub name: String,
    pub cluster: ClusterId,
    pub report: Report,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Postmortem<'c> {
    api_version: ApiVersion,
    kind: &'static str,
    cluster: Option<String>,
    /// The first bad entry of the earliest root cause; null if the start was not seen.
    start: Option<&'c Mark>,
    /// The first capture with a fault.
    detected_at: Option<Timestamp>,
    /// The first healthy capture after the last one with a fault.
    recovered_by: Option<Timestamp>,
    root_causes: Vec<RootCause<'c>>,
    captures: Vec<State<'c>>,
    actions: Vec<Action>,
    /// The entries of all captures from shortly before the start, each once.
    timeline: Vec<&'c Mark>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct RootCause<'c> {
    id: &'c str,
    code: &'c str,
    severity: Severity,
    summary: &'c str,
    first_seen: Timestamp,
    last_seen: Timestamp,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct State<'c> {
    name: String,
    observed_at: Timestamp,
    verdict: Verdict,
    headline: String,
    impact: Option<&'c Impact>,
}

#[derive(Serialize)]
struct Action {
    id: String,
    at: Timestamp,
    user: String,
    does: String,
    state: String,
}

impl<'c> Postmortem<'c> {
    pub fn new(captures: &'c [Capture], runs: &[Run], lang: Lang) -> anyhow::Result<Self> {
        let mut captures = Vec::from_iter(captures);
        captures.sort_by_key(|it| it.report.observed_at);
        let (Some(first), Some(last)) = (captures.first(), captures.last()) else { bail!("name at least one capture") };
        for it in &captures {
            ensure!(it.report.observed_at != Timestamp::UNIX_EPOCH, "{} does not say when it was taken", it.name);
            ensure!(is_same_cluster(first, it), "{} and {} are of different clusters", first.name, it.name);
        }
        let has_fault = |it: &&&Capture| matches!(it.report.verdict, Verdict::Warning | Verdict::Critical);
        let faulty = Vec::from_iter(captures.iter().filter(has_fault).map(|it| &it.report));
        let detected_at = faulty.first().map(|it| it.observed_at);
        let is_after = |it: &&&Capture| faulty.last().is_some_and(|last| it.report.observed_at > last.observed_at);
        let recovered = captures.iter().filter(is_after).find(|it| it.report.verdict == Verdict::Healthy);
        let start = faulty.iter().flat_map(|it| marks(it)).filter(|it| it.first_bad).min_by_key(|it| it.at);
        // A busy log may hold only lines that were written during the capture.
        let start = start.filter(|it| Some(it.at) <= detected_at);
        let from = start.map(|it| it.at).or(detected_at).unwrap_or(first.report.observed_at);
        let is_near =
            |at: Timestamp| from.duration_since(at) <= NEAR && at.duration_since(last.report.observed_at) <= NEAR;
        let own = runs.iter().filter(|it| is_near(it.at) && captures.iter().any(|own| own.cluster == it.begun.cluster));
        let mut known = BTreeSet::new();
        // A later capture has counted an Event further.
        let timeline = captures.iter().rev().flat_map(|it| marks(&it.report)).filter(|it| is_near(it.at));
        let mut timeline = Vec::from_iter(timeline.filter(|it| known.insert((it.at, it.kind, &it.from))));
        timeline.sort_by_key(|it| (it.at, it.kind));
        Ok(Self {
            api_version: ApiVersion::V1,
            kind: "Postmortem",
            cluster: first.report.cluster_name(),
            start,
            detected_at,
            recovered_by: recovered.map(|it| it.report.observed_at),
            root_causes: root_causes(&faulty),
            captures: captures.iter().copied().map(state).collect(),
            actions: own.map(|it| action(it, lang)).collect(),
            timeline,
        })
    }
}

/// A CephCluster that was restored has a new UID, and its old fsid.
fn is_same_cluster<'c>(one: &'c Capture, other: &'c Capture) -> bool {
    let fsid = |it: &'c Capture| it.report.cluster.as_ref()?.fsid.as_ref();
    fsid(one).zip(fsid(other)).map_or(one.cluster == other.cluster, |(one, other)| one == other)
}

fn marks(report: &Report) -> impl Iterator<Item = &Mark> {
    report.timeline.iter().flat_map(|it| &it.entries)
}

fn root_causes<'c>(reports: &[&'c Report]) -> Vec<RootCause<'c>> {
    let mut all: Vec<RootCause<'c>> = Vec::new();
    for (root, at) in reports.iter().flat_map(|report| report.roots().map(|it| (it, report.observed_at))) {
        match all.iter_mut().find(|it| it.id == root.id) {
            Some(known) => (known.last_seen, known.severity) = (at, known.severity.max(root.severity)),
            None => all.push(RootCause {
                id: &root.id,
                code: &root.code,
                severity: root.severity,
                summary: &root.summary,
                first_seen: at,
                last_seen: at,
            }),
        }
    }
    all
}

fn state(Capture { name, report, .. }: &Capture) -> State<'_> {
    State {
        name: sentence(name),
        observed_at: report.observed_at,
        verdict: report.verdict,
        headline: headline::short(report),
        impact: report.impact.as_ref(),
    }
}

fn action(run: &Run, lang: Lang) -> Action {
    Action {
        id: sentence(&run.id),
        at: run.at,
        user: sentence(&run.begun.user),
        does: sentence(run.begun.plan.does.told(lang)),
        state: run.state().told(lang),
    }
}
