//! Text shared by several renderings: times, sizes, names and counts.

use jiff::Timestamp;

use super::{CheckStatus, Cluster, Finding, Report};
use crate::check::Severity;
use crate::lang::{Text, clauses};
use crate::{plural, say};

/// `2026-01-31 23:59Z`
pub(crate) fn minute(at: Timestamp) -> String {
    at.strftime("%Y-%m-%d %H:%MZ").to_string()
}

/// `10:34:12Z (8m ago)`; with its date if it was on another day. Ago is before the cluster was seen.
pub(super) fn when(at: Timestamp, report: &Report) -> String {
    let now = report.observed_at;
    let seconds = now.as_second() - at.as_second();
    let day = |at: Timestamp| at.strftime("%Y-%m-%d").to_string();
    let time = at.strftime(if day(at) == day(now) { "%H:%M:%SZ" } else { "%Y-%m-%d %H:%MZ" });
    let text = if seconds < 0 { say!("{}", time) } else { say!("{} ({})", time, ago(seconds)) };
    text.told(report.lang)
}

/// `7 min ago`
pub(super) fn ago(seconds: i64) -> Text {
    match seconds {
        ..60 => say!("{} s ago", seconds.max(0)),
        60..7200 => say!("{} min ago", seconds / 60),
        7200..172_800 => say!("{} h ago", seconds / 3600),
        _ => say!("{} d ago", seconds / 86_400),
    }
}

/// `568 kB`
pub(crate) fn bytes(bytes: u64) -> String {
    match bytes {
        0..1000 => format!("{bytes} B"),
        1000..1_000_000 => format!("{} kB", bytes / 1000),
        _ => format!("{}.{} MB", bytes / 1_000_000, bytes % 1_000_000 / 100_000),
    }
}

/// How many checks ended so.
pub(crate) fn count(report: &Report, status: CheckStatus) -> usize {
    report.checks.iter().filter(|check| check.status == status).count()
}

/// Where no CephCluster is.
pub(super) fn nothing_seen(report: &Report) -> Text {
    match &report.context {
        Some(context) => say!("{} · no CephCluster was seen", context),
        None => say!("no CephCluster was seen"),
    }
}

/// `context · namespace/name`
pub(super) fn full_name(cluster: &Cluster) -> String {
    let context = cluster.context.as_ref().map(|context| format!("{context} · ")).unwrap_or_default();
    format!("{context}{}/{}", cluster.namespace, cluster.name)
}

/// `2 root causes (OVN007, NET012), 9 consequences`
pub(super) fn causes(report: &Report) -> Option<Text> {
    let roots: Vec<&Finding> = report.roots().collect();
    if roots.is_empty() {
        return left(report);
    }
    let mut codes: Vec<&str> = Vec::new();
    for root in &roots {
        if !codes.contains(&root.code.as_str()) {
            codes.push(&root.code);
        }
    }
    let more = if codes.len() > 4 { ", …" } else { "" };
    codes.truncate(4);
    let consequences = report.findings.iter().filter(|it| !it.causes.is_empty() && it.suppressed.is_none()).count();
    let roots = plural!(roots.len(), "1 root cause", "{} root causes");
    let codes = format!("{}{more}", codes.join(", "));
    Some(match consequences {
        0 => say!("{} ({})", roots, codes),
        _ => say!("{} ({}), {}", roots, codes, plural!(consequences, "1 consequence", "{} consequences")),
    })
}

/// `2 checks lacked data`
pub(super) fn blindness(report: &Report) -> Option<Text> {
    let gaps = count(report, CheckStatus::Unknown);
    if gaps == 0 {
        return None;
    }
    let gaps = plural!(gaps, "1 check lacked data", "{} checks lacked data");
    let pasted = report.recording.as_ref();
    if pasted.is_some_and(|pasted| !pasted.not_well.is_empty() || !pasted.clues.is_empty()) {
        return Some(say!("no cause can be proved from what was pasted: {}", gaps));
    }
    let no_fault = report.degraded.is_none() && report.findings.iter().all(|it| it.severity == Severity::Info);
    if report.without_kubernetes {
        return no_fault.then(|| say!("no fault seen in this output"));
    }
    Some(if no_fault { say!("no fault seen, but {}", gaps) } else { gaps })
}

/// `waiting for PVC shop/data`, unless a root cause comes first.
pub(crate) fn waiting(report: &Report) -> Option<Text> {
    let summaries = report.requests().map(|it| &it.summary);
    (!report.waiting.is_empty() && report.root_causes.is_empty()).then(|| say!("{}", clauses(summaries)))
}

/// `2 suppressed`
pub(super) fn counted(report: &Report) -> Option<Text> {
    let count = report.findings.iter().filter(|finding| finding.suppressed.is_some()).count();
    (count > 0).then(|| say!("{} suppressed", count))
}

/// The remaining problems when every root cause is suppressed.
pub(super) fn left(report: &Report) -> Option<Text> {
    match report.findings.iter().filter(|finding| finding.counts()).count() {
        0 => None,
        1 => Some(say!("1 finding follows from what is suppressed")),
        count => Some(say!("{} findings follow from what is suppressed", count)),
    }
}

/// `a, b and 3 more`
pub(crate) fn first_few(names: &[impl AsRef<str>], most: usize) -> Text {
    let shown = names.iter().take(most).map(AsRef::as_ref).collect::<Vec<&str>>().join(", ");
    match names.len().saturating_sub(most) {
        0 => say!("{}", shown),
        more => say!("{} and {} more", shown, more),
    }
}
