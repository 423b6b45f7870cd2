//! Rook's Prometheus alerts: whether one is real, what causes it, and how to fix or tune it.

pub(crate) mod attribution;
pub(crate) mod human;
pub(crate) mod metrics;
pub(crate) mod notification;
pub(crate) mod rules;
pub(crate) mod trends;

use serde::Serialize;

use self::metrics::{Metrics, Sample};
use self::rules::{Rule, Signal};
use crate::check::Severity;
use crate::checks::ceph::owner;
use crate::exit::Exit;
use crate::lang::Text;
use crate::objects::ceph::{Health, HealthCheck};
use crate::report::{Finding, Report};
use crate::why::way;

/// The state of an alert in Prometheus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum State {
    Firing,
    Pending,
    Inactive,
    /// Prometheus has other rules, but not this one.
    NotLoaded,
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Verdict {
    /// Ceph reports its condition now.
    Real,
    /// Prometheus has it, and Ceph no longer reports its condition.
    Stale,
    /// Prometheus has it, and nothing else could be compared with that.
    Unconfirmed,
    Clear,
    Unknown,
}

/// What is known of one CephCluster.
pub(crate) struct Observed<'r> {
    pub report: &'r Report,
    pub health: Option<&'r Health>,
    pub metrics: Result<Metrics, Text>,
}

pub(crate) struct Answer<'r> {
    pub rule: Rule,
    pub state: State,
    pub verdict: Verdict,
    pub series: Vec<&'r Sample>,
    /// The health checks of its condition that Ceph has raised.
    pub raised: Vec<(&'r String, &'r HealthCheck)>,
    /// The root causes of the findings that report its condition.
    pub causes: Vec<&'r Finding>,
}

impl<'r> Answer<'r> {
    pub fn new(rule: Rule, observed: &'r Observed<'r>) -> Self {
        let metrics = observed.metrics.as_ref().ok();
        let series: Vec<&Sample> =
            metrics.iter().flat_map(|it| &it.alerts).filter(|it| it.label("alertname") == rule.name).collect();
        let state = match metrics {
            _ if series.iter().any(|it| it.label("alertstate") == "firing") => State::Firing,
            _ if !series.is_empty() => State::Pending,
            Some(it) if it.gap().is_some() || it.failing_rules.contains(rule.name) => State::Unknown,
            Some(Metrics { rules: Some(loaded), .. }) => {
                if loaded.contains(rule.name) {
                    State::Inactive
                } else {
                    State::NotLoaded
                }
            }
            _ => State::Unknown,
        };
        let checks = observed.health.iter().flat_map(|it| &it.checks);
        let raised: Vec<_> = checks.filter(|(code, check)| rule.signal.includes(code, check)).collect();
        let ceph_decides = observed.health.is_some() && !matches!(rule.signal, Signal::Metric { .. });
        let verdict = match (state, ceph_decides) {
            (_, true) if !raised.is_empty() => Verdict::Real,
            (State::Firing | State::Pending, _) if series.iter().all(|it| it.may_be_foreign) => Verdict::Unknown,
            (State::Firing | State::Pending, true) => Verdict::Stale,
            (State::Firing | State::Pending, false) => Verdict::Unconfirmed,
            (_, true) => Verdict::Clear,
            (State::Inactive, false) if matches!(rule.signal, Signal::Metric { .. }) => Verdict::Clear,
            // The mgr may export old health.
            (State::Inactive | State::NotLoaded | State::Unknown, false) => Verdict::Unknown,
        };
        let mut answer = Self { rule, state, verdict, series, raised, causes: Vec::new() };
        if !matches!(verdict, Verdict::Clear | Verdict::Stale) {
            answer.causes = answer.root_causes(observed);
        }
        answer
    }

    fn root_causes(&self, Observed { report, health, .. }: &Observed<'r>) -> Vec<&'r Finding> {
        let of_check =
            |code: Option<&str>| Vec::from_iter(report.findings.iter().filter(|it| Some(it.code.as_str()) == code));
        let about: Vec<&Finding> = match self.rule.signal {
            Signal::Metric { checks, .. } => {
                checks.iter().flat_map(|it| of_check(Some(it))).filter(|it| it.counts()).collect()
            }
            // Whatever keeps Ceph from answering.
            _ if health.is_none() => report.root_causes.first().and_then(|id| report.finding(id)).into_iter().collect(),
            _ => Vec::from_iter(self.raised.iter().flat_map(|(code, _)| {
                let quotes =
                    |it: &&Finding| it.evidence.iter().any(|it| it.excerpt.split([' ', ':']).any(|word| word == *code));
                let quoting: Vec<_> = report.findings.iter().filter(quotes).collect();
                if quoting.is_empty() { of_check(owner(code)) } else { quoting }
            })),
        };
        let mut roots: Vec<&Finding> = about.into_iter().filter_map(|it| way(report, it).first().copied()).collect();
        roots.sort_by_key(|it| (report.root_causes.iter().position(|id| *id == it.id).unwrap_or(usize::MAX), &it.id));
        roots.dedup_by_key(|it| &it.id);
        roots
    }

    pub fn exit(&self) -> Exit {
        match self.verdict {
            Verdict::Real if self.causes.iter().any(|it| it.severity == Severity::Critical) => Exit::Critical,
            Verdict::Real | Verdict::Stale | Verdict::Unconfirmed => Exit::Warning,
            Verdict::Clear => Exit::Healthy,
            Verdict::Unknown => Exit::Unknown,
        }
    }
}
