//! The start of every rendering: the cause, and Ceph's health.

use super::title::Title;
use super::words::{ago, blindness, full_name, left, nothing_seen};
use super::{Finding, Report, Verdict};
use crate::check::Activity;
use crate::checks::ALL;
use crate::lang::{Text, clauses, listed};
use crate::vitals::{Vitals, Witness};
use crate::{plural, say};

/// Codes that are named before they are counted.
const CODES: usize = 4;

/// The same as [`headline`], without its details.
pub(crate) fn short(report: &Report) -> String {
    first_root(report).map_or_else(|| headline(report), |root| Title::of(report, root).sentence)
}

/// The cause as text; if there is none, what is known instead.
pub(crate) fn headline(report: &Report) -> String {
    if let Some(root) = first_root(report) {
        return root.summary.clone();
    }
    if let Some(degraded) = report.only_degraded() {
        return degraded.headline().told(report.lang);
    }
    let text = match (report.verdict, &report.cluster) {
        (Verdict::Healthy, Some(_)) if is_partial(report) => say!("no problems were found, but {}", asked(report)),
        (_, Some(cluster)) if report.only_waits() && report.in_progress.is_none() => {
            say!("no fault was found in {}, but a request still waits", full_name(cluster))
        }
        (_, Some(_)) if report.in_progress.is_some() && left(report).is_none() => {
            say!("in progress: {}", report.in_progress.clone().unwrap_or_default())
        }
        (Verdict::Healthy, Some(cluster)) if awaited(report).next().is_some() => {
            say!("no fault was found in {}, but not everything is ready yet", full_name(cluster))
        }
        (Verdict::Healthy, Some(cluster)) if report.sampled().is_some() => {
            say!("no fault was found in {}, but some of it was only sampled", full_name(cluster))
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
        (Some(degraded), _) => degraded.details(report),
        (None, Some(degraded)) if degraded.in_progress.is_some() => {
            let [work, _] = degraded.progress(report);
            vec![say!("{}", clauses([work, degraded.summary()]))]
        }
        // A root cause may explain it, and the vitals show it.
        (None, _) => Vec::new(),
    };
    lines.iter().map(|it| it.told(report.lang)).collect()
}

/// The findings that still get time.
pub(crate) fn awaited(report: &Report) -> impl Iterator<Item = &Finding> {
    let is_awaited = |it: &&Finding| it.activity == Activity::Recovering;
    let others = report.findings.iter().filter(|it| it.suppressed.is_none() && !report.waiting.contains(&it.id));
    report.requests().chain(others.filter(is_awaited))
}

/// Ceph warns, but no check found a fault: anyone who sees the warning wants to know why.
pub(super) fn ceph_warns(report: &Report) -> bool {
    let health = report.vitals.as_ref().and_then(|vitals| vitals.health.as_deref());
    report.verdict == Verdict::Healthy && !is_partial(report) && health.is_some_and(|health| health != "HEALTH_OK")
}

pub(crate) fn first_root(report: &Report) -> Option<&Finding> {
    report.root_causes.first().and_then(|id| report.finding(id))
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

pub(super) fn is_pasted(report: &Report) -> bool {
    report.recording.as_ref().is_some_and(|recording| !recording.pieces.is_empty())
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
    // The margin says more.
    let impact = report.impact.as_ref();
    let (has_space, has_replicas) = (impact.is_some_and(|it| it.fullest_osd.is_some()), impact.is_some());
    [
        vitals.silent.then(|| say!("Ceph is not responding")),
        (vitals.from.is_some() || !vitals.silent).then_some(health),
        vitals.mons.map(|mons| say!("mon {}/{}", mons.count, mons.of)),
        vitals.osds.map(|osds| say!("osd {}/{} up", osds.count, osds.of)),
        vitals.used_percent.filter(|_| !has_space).map(|used| say!("{}% used", used)),
        vitals.unclean_pgs_percent.filter(|_| !has_replicas).map(|unclean| match unclean {
            0 => say!("PGs clean"),
            _ => say!("PGs {}% unclean", unclean),
        }),
    ]
}

/// The same without the cluster's own namespace before each name: there is little room.
pub(crate) fn near(report: &Report, text: &str) -> String {
    match &report.cluster {
        Some(cluster) => without_namespace(&cluster.namespace, text),
        None => text.to_owned(),
    }
}

pub(crate) fn without_namespace(namespace: &str, text: &str) -> String {
    text.replace(&format!(" {namespace}/"), " ")
}

/// `What follows from it: 12 findings`
pub(super) fn follows(count: usize) -> Text {
    plural!(count, "Consequences: 1 finding", "Consequences: {} findings")
}
