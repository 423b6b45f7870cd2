//! The state that makes it unsafe to take down another node. It needs no finding, and is no root cause.

use jiff::Timestamp;
use rookdoctor_engine::degraded::Degradation;
use schemars::JsonSchema;
use serde::Serialize;

use super::Report;
use super::suppressed::Decided;
use super::words::when;
use crate::check::Severity;
use crate::clean::sentence;
use crate::diagnosis::Diagnosis;
use crate::lang::{Lang, Text, clauses, listed};
use crate::say;

/// Daemons of one type that are named before they are counted.
const NAMED: usize = 3;

/// Mons out of quorum, OSDs that are in and down, and PGs that are degraded, inactive or inconsistent.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Degraded {
    pub states: Vec<DegradedState>,
    /// The drain, boot, rollout or recovery; null if none is seen.
    pub in_progress: Option<String>,
    #[schemars(with = "Option<String>")]
    pub since: Option<Timestamp>,
    pub waits_for: Vec<String>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub(crate) struct DegradedState {
    /// The check by which it is selected and suppressed.
    pub code: &'static str,
    pub summary: String,
    /// A warning or critical finding shows it already.
    #[serde(skip)]
    pub has_finding: bool,
}

impl Degraded {
    /// The id by which each state is suppressed if it has no finding. They follow those of the findings in [`Decided`].
    pub(super) fn ids(diagnosis: &Diagnosis) -> impl Iterator<Item = String> {
        diagnosis.cluster.iter().flat_map(move |cluster| {
            diagnosis.degraded().degradations.iter().map(move |it| {
                let daemon = it.daemon.as_ref().map(|name| format!("#{name}")).unwrap_or_default();
                format!("{}/CephCluster/{}/{}{daemon}", code(diagnosis, it), cluster.ns, cluster.name)
            })
        })
    }

    /// `None` if nothing is degraded but what is suppressed.
    pub(super) fn of(diagnosis: &Diagnosis, decided: &Decided, lang: Lang) -> Option<Self> {
        let (degraded, findings) = (diagnosis.degraded(), &diagnosis.findings);
        let is_suppressed = |own: usize, it: &Degradation| {
            let mut suppressed = decided.suppressed.keys().filter_map(|&at| findings.get(at));
            decided.suppressed.contains_key(&(findings.len() + own))
                || suppressed.any(|placed| it.is_reported_by(placed))
        };
        let has_finding = |it: &&Degradation| {
            findings.iter().any(|placed| placed.finding.severity > Severity::Info && it.is_reported_by(placed))
        };
        let counted = degraded.degradations.iter().enumerate().filter(|(at, it)| !is_suppressed(*at, it));
        let counted: Vec<&Degradation> = counted.map(|(_, it)| it).collect();
        let by_kind = || counted.chunk_by(|one, other| one.kind == other.kind);
        let shown = |text: Text| sentence(text.told(lang));
        let states = by_kind().map(|alike| DegradedState {
            code: code(diagnosis, alike[0]),
            summary: shown(summary(alike)),
            has_finding: alike.iter().all(has_finding),
        });
        let waits_for = degraded.work.waits_for.clone().into_iter().chain(by_kind().map(|it| it[0].kind.waits_for()));
        (!counted.is_empty()).then(|| Self {
            states: states.collect(),
            in_progress: degraded.work.summary.clone().map(shown),
            since: degraded.work.since,
            waits_for: waits_for.map(shown).collect(),
        })
    }

    /// `osd.1 is down; 33 PGs are degraded`
    pub fn summary(&self) -> Text {
        say!("{}", clauses(self.states.iter().map(|it| &it.summary)))
    }

    /// For a screen without a root cause.
    pub fn headline(&self) -> Text {
        match &self.in_progress {
            Some(work) => say!("in progress: {}", work),
            None => say!("not safe to take down a node: {}", self.summary()),
        }
    }

    /// What [`Self::headline`] leaves to be said.
    pub fn details(&self, report: &Report) -> Vec<Text> {
        let [work, waits_for] = self.progress(report);
        let state = match (&self.in_progress, self.since.map(|at| when(at, report))) {
            (None, _) => work,
            (Some(_), Some(since)) => say!("since {}: {}; not safe to take down a node", since, self.summary()),
            (Some(_), None) => say!("{}; not safe to take down a node", self.summary()),
        };
        vec![state, waits_for]
    }

    /// One line for the work in progress, and one for what ends it.
    pub fn progress(&self, report: &Report) -> [Text; 2] {
        let work = match (&self.in_progress, self.since.map(|at| when(at, report))) {
            (Some(work), Some(since)) => say!("in progress: {}, since {}", work, since),
            (Some(work), None) => say!("in progress: {}", work),
            (None, Some(since)) => say!("no work in progress was seen; a daemon last went up or down at {}", since),
            (None, None) => say!("no work in progress was seen"),
        };
        [work, say!("waiting for: {}", listed(&self.waits_for))]
    }

    /// All of it on one line.
    pub fn line(&self, report: &Report) -> Text {
        say!("{}", clauses([self.summary()].into_iter().chain(self.progress(report))))
    }
}

fn code(diagnosis: &Diagnosis, degradation: &Degradation) -> &'static str {
    degradation.kind.check(diagnosis.cluster.as_ref().is_some_and(|it| it.external)).code
}

fn summary(alike: &[&Degradation]) -> Text {
    let named = clauses(alike.iter().take(NAMED).map(|it| &it.summary));
    if alike.len() > NAMED { say!("{} (and {} more)", named, alike.len() - NAMED) } else { say!("{}", named) }
}

impl Report {
    /// The degraded state, unless the findings that count show all of it.
    pub(crate) fn degraded_without_finding(&self) -> Option<&Degraded> {
        self.degraded.as_ref().filter(|it| it.states.iter().any(|state| !state.has_finding))
    }

    /// The same if it is all that counts.
    pub(crate) fn only_degraded(&self) -> Option<&Degraded> {
        self.degraded.as_ref().filter(|_| !self.findings.iter().any(super::Finding::counts))
    }

    /// The parts of it that no such finding shows, for formats that list results by check.
    pub(super) fn states_without_finding(&self) -> impl Iterator<Item = (&'static str, String)> {
        self.degraded.iter().flat_map(move |degraded| {
            let [work, waits_for] = degraded.progress(self).map(|it| it.told(self.lang));
            let states = degraded.states.iter().filter(|it| !it.has_finding);
            states.map(move |it| (it.code, format!("{}; {work}; {waits_for}", it.summary)))
        })
    }
}
