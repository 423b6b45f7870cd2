//! The situation at a glance: the verdict, the cluster, and how it was inspected.

use super::words::told;
use maud::{Markup, html};

use super::{Part, words};
use crate::check::Text;
use crate::lang::clauses;
use crate::report::next;
use crate::report::words::{blindness, bytes, causes, count, counted, full_name, minute};
use crate::report::{CheckStatus, Report, SourceKind, Verdict, headline};
use crate::say;

pub(super) fn name(report: &Report) -> String {
    report.cluster.as_ref().map_or_else(|| words::told(&say!("no CephCluster was seen")), full_name)
}

/// The window title.
pub(super) fn title(report: &Report) -> String {
    words::told(&say!("{}: {}", name(report), words::verdict(report.verdict).word))
}

/// The top of the page.
pub(super) fn banner(parts: &[Part<'_>]) -> Markup {
    match parts {
        [part] => html! {
            div.banner.(words::verdict(part.report.verdict).class) {
                h1 { (words::verdict(part.report.verdict).sign()) " " span.summary { (headline::short(part.report)) } }
                (summary(part))
            }
        },
        _ => html! {
            div.banner {
                h1 { (told(&say!("{} Ceph clusters", parts.len()))) }
                ul.clusters {
                    @for part in parts {
                        li {
                            (words::verdict(part.report.verdict).badge()) " "
                            a href={ "#" (part.anchor("cluster")) } { (name(part.report)) }
                            span.lead { " " (headline::short(part.report)) }
                        }
                    }
                }
            }
        },
    }
}

/// The beginning of one cluster among several.
pub(super) fn of_several(part: &Part<'_>) -> Markup {
    let word = words::verdict(part.report.verdict);
    html! {
        div.banner.(word.class) {
            h2 id=(part.anchor("cluster")) { (word.sign()) " " span.summary { (headline::short(part.report)) } }
            (summary(part))
        }
    }
}

fn summary(part: &Part<'_>) -> Markup {
    let report = part.report;
    html! {
        p.lead {
            (words::verdict(report.verdict).badge()) " " span.name { (name(report)) }
            @for sign in headline::vitals(report) { " · " (sign) }
        }
        @for (label, parts) in report.impact_lines() {
            p.next { strong { (label) } " " (parts.join(" · ")) }
        }
        @if let Some(next) = headline::first_root(report).and_then(|root| next::command(report, root)) {
            p.next { (told(&say!("Next: "))) code { (next) } }
        }
        @if let Some(diff) = &report.diff {
            p.note { (diff.caption(report.lang)) }
            pre {
                @for line in &diff.lines {
                    (if line.is_added { "+ " } else { "- " }) (line.field) ": " (line.value) "\n"
                }
            }
        }
        @for line in headline::degraded(report) {
            p.next { (line) }
        }
        p.note { (lead(report)) }
        @if let Some(line) = report.coverage_line() {
            p.note { (told(&line)) }
        }
        (facts(part.report))
        @for note in &part.report.notes {
            p.note { (note) }
        }
        @if let Some(recording) = &part.report.recording {
            p.note { (told(&say!("Read as {}: {}", recording.format, recording.lacks))) }
        }
    }
}

/// `1 root cause (OVN007), 12 consequences; 1 check lacked data`
fn lead(report: &Report) -> String {
    let said: Vec<Text> = [causes(report), crate::report::words::waiting(report), blindness(report), counted(report)]
        .into_iter()
        .flatten()
        .collect();
    match (said.is_empty(), report.verdict) {
        (false, _) => words::told(&say!("{}", clauses(said))),
        (true, Verdict::Healthy) if report.sampled().is_some() => words::told(&say!("No root cause was found.")),
        (true, Verdict::Healthy) => words::told(&say!("Every check completed, and nothing is wrong.")),
        (true, Verdict::Warning) => words::told(&say!("No root cause was found.")),
        (true, _) => words::told(&say!("See below for what could not be seen.")),
    }
}

fn facts(report: &Report) -> Markup {
    let cluster = report.cluster.as_ref();
    let of = |name: Text, value: Option<&String>| value.map(|value| (name, html! { (value) }));
    let seen = html! { time datetime=(report.observed_at.to_string()) { (minute(report.observed_at)) } };
    let kind = cluster.map(|cluster| match (cluster.source, cluster.external) {
        (SourceKind::Bundle, false) => say!("recorded"),
        (SourceKind::Bundle, true) => say!("recorded, external"),
        (SourceKind::Live, false) => say!("live"),
        (SourceKind::Live, true) => say!("live, external"),
    });
    let facts = [
        of(say!("Rook"), cluster.and_then(|it| it.rook_version.as_ref())),
        of(say!("Ceph"), cluster.and_then(|it| it.ceph_version.as_ref())),
        of(say!("Kubernetes"), cluster.and_then(|it| it.kubernetes_version.as_ref())),
        // Drivers without Rook have none.
        of(
            say!("Operator in"),
            cluster.filter(|it| !it.external || it.rook_version.is_some()).map(|it| &it.operator_namespace),
        ),
        of(say!("FSID"), cluster.and_then(|it| it.fsid.as_ref())),
        kind.map(|kind| (say!("Source"), html! { (told(&kind)) })),
        Some((say!("Seen"), seen)),
        Some((say!("Checks"), html! { (told(&counts(report))) })),
    ];
    html! {
        dl.facts {
            @for (name, value) in facts.into_iter().flatten() {
                div { dt { (told(&name)) } dd { (value) } }
            }
        }
    }
}

/// `149: 3 found, 106 passed, 40 do not apply`
fn counts(report: &Report) -> Text {
    let count = |status| count(report, status);
    say!(
        "{}: {} found, {} unknown, {} passed, {} do not apply",
        report.checks.len(),
        count(CheckStatus::Found),
        count(CheckStatus::Unknown),
        count(CheckStatus::Passed),
        count(CheckStatus::NotApplicable)
    )
}

/// The page's generator, creation time and cost.
pub(super) fn footer(parts: &[Part<'_>]) -> Markup {
    html! {
        @for report in parts.iter().map(|part| part.report) {
            @let stats = &report.stats;
            @let seconds = format!("{}.{}", stats.duration_ms / 1000, stats.duration_ms % 1000 / 100);
            p {
                (told(&say!(
                    "{}: generated by kubectl-rookdoctor {} at {}, {} reads, {}, in {} s. Exit status {}.",
                    name(report), report.tool.version, report.generated_at.strftime("%Y-%m-%d %H:%M:%SZ"),
                    stats.requests, bytes(stats.bytes), seconds, report.exit_code
                )))
            }
        }
    }
}
