//! The top of the screen: the cause, then Ceph's health, and what was inspected.

use jiff::Timestamp;

use super::verdict::verdict_of;
use crate::impact::Io;
use crate::page::{Ink, Page};
use crate::report::words::{minute, nothing_seen};
use crate::report::{Cluster, Report, SourceKind, Verdict, headline};
use crate::say;

pub(super) fn draw(page: &mut Page, report: &Report) {
    let (ink, mark, _) = verdict_of(report);
    // Anything unchecked is not known to be healthy.
    let is_partial = report.verdict == Verdict::Healthy && headline::is_partial(report);
    let mark = if is_partial { (Ink::Info, "i") } else { (ink, mark) };
    page.marked(mark, Ink::Bold, &headline::headline(report));
    // A sentence that names the cluster has just done so.
    if report.verdict == Verdict::Healthy && !is_partial {
        impact(page, report);
        page.parts(Ink::Plain, &headline::vitals(report));
    } else {
        signs(page, report);
    }
    if let Some(cluster) = &report.cluster {
        page.parts(Ink::Dim, &versions(report, cluster));
    }
    for line in headline::degraded(report) {
        page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &line);
    }
    notes(page, report);
}

/// What to know about the bundle.
pub(super) fn notes(page: &mut Page, report: &Report) {
    for note in &report.notes {
        page.hang(&[(Ink::Warning, "! ")], Ink::Plain, note);
    }
    if let Some(recording) = &report.recording {
        let text = say!("read as {}: {}", recording.format, recording.lacks);
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &text.told(report.lang));
    }
}

/// The impact, which cluster, and how Ceph is.
pub(crate) fn signs(page: &mut Page, report: &Report) {
    let Some(cluster) = &report.cluster else {
        if report.context.is_some() {
            page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &nothing_seen(report).told(report.lang));
        }
        return;
    };
    let context = cluster.context.clone();
    let name = if cluster.namespace == cluster.name {
        cluster.name.clone()
    } else {
        format!("{}/{}", cluster.namespace, cluster.name)
    };
    let parts: Vec<String> = context.into_iter().chain([name]).chain(headline::vitals(report)).collect();
    impact(page, report);
    page.parts(Ink::Plain, &parts);
}

/// What users lose, and how much margin is left.
pub(super) fn impact(page: &mut Page, report: &Report) {
    let is_blocked = report.impact.as_ref().is_some_and(|it| it.io >= Io::WritesBlocked);
    let inks = [if is_blocked { Ink::Critical } else { Ink::Plain }, Ink::Plain];
    for ((label, parts), ink) in report.impact_lines().zip(inks) {
        page.hang(&[(Ink::Plain, "  "), (Ink::Bold, &label), (Ink::Plain, "  ")], ink, &parts.join(" · "));
    }
}

/// `Rook v1.17.4`, `Ceph 19.2.2`, `Kubernetes v1.31.9`, `recorded 2025-06-30 10:42Z`
fn versions(report: &Report, cluster: &Cluster) -> Vec<String> {
    let version = |name: &str, version: &Option<String>| Some(format!("{name} {}", version.as_ref()?));
    let recorded = (cluster.source == SourceKind::Bundle && report.observed_at != Timestamp::UNIX_EPOCH)
        .then(|| say!("recorded {}", minute(report.observed_at)));
    let parts = [
        version("Rook", &cluster.rook_version),
        version("Ceph", &cluster.ceph_version),
        (cluster.external && !report.without_kubernetes).then(|| say!("external").told(report.lang)),
        version("Kubernetes", &cluster.kubernetes_version),
        recorded.map(|recorded| recorded.told(report.lang)),
    ];
    parts.into_iter().flatten().collect()
}
