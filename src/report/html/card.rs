//! One finding: what it says, how that is known, what to do, and what it hangs together with.

use super::words::told;
use std::collections::BTreeSet;

use maud::{Markup, html};

use super::{Part, commands, tables, words};
use crate::check::Text;
use crate::report::human::{Look, alike};
use crate::report::{Evidence, Finding, Report};
use crate::{pages, say};

/// Evidence that is shown at once; the rest is folded.
const EVIDENCE: usize = 6;

/// A root cause, unfolded.
pub(super) fn whole(part: &Part<'_>, at: usize) -> Markup {
    let finding = &part.report.findings[at];
    html! {
        article.finding.whole.(words::severity(finding.severity).class)
            id=(part.finding(at)) tabindex="-1" data-severity=(finding.severity.word()) data-area=(finding.area)
            data-below=(below(part, at)) {
            (part.heading(1, None, &title(finding)))
            (body(part, at))
        }
    }
}

/// The anchors of all that follows from a root cause: it stays in sight with them.
fn below(part: &Part<'_>, root: usize) -> String {
    let mut seen = BTreeSet::new();
    let mut open = vec![root];
    while let Some(cause) = open.pop() {
        open.extend(part.links.effects(cause).iter().filter(|&&effect| seen.insert(effect)));
    }
    seen.into_iter().map(|at| part.finding(at)).collect::<Vec<_>>().join(" ")
}

/// Another finding, folded to its first line.
pub(super) fn folded(part: &Part<'_>, at: usize) -> Markup {
    let finding = &part.report.findings[at];
    html! {
        details.finding.(words::severity(finding.severity).class)
            id=(part.finding(at)) data-severity=(finding.severity.word()) data-area=(finding.area) {
            summary { (part.heading(1, None, &title(finding))) }
            div.inside { (body(part, at)) }
        }
    }
}

fn title(finding: &Finding) -> Markup {
    html! {
        span.what {
            (words::severity(finding.severity).badge())
            " " code.code { (finding.code) }
            " " span.name { (finding.name) }
            @if finding.suppressed.is_some() { " " span.badge.none { (told(&say!("suppressed"))) } }
        }
        " " span.summary { (finding.summary) }
    }
}

fn body(part: &Part<'_>, at: usize) -> Markup {
    let finding = &part.report.findings[at];
    html! {
        @if let Some(since) = finding.since { p.note { (told(&if finding.since_is_lower_bound { say!("since at least") } else { say!("since") })) " " (words::time(since, part.report)) } }
        @if let Some(suppression) = &finding.suppressed { p.note { (told(&say!("suppressed: {}", suppression.told()))) } }
        @if let Some(note) = finding.expired_note() { p.note { (told(&note)) } }
        @for line in finding.explanation() { p.note { (told(&line)) } }
        @if finding.unexplained {
            p.note { (told(&say!("A symptom with no known cause: none of the checks found what causes it."))) }
        }
        @if let Some(open) = finding.open_checks() { p.note { (told(&open)) } }
        (part.heading(2, None, &html! { (told(&say!("What to do"))) }))
        (commands::remedy(part.report, finding))
        @if !finding.evidence.is_empty() {
            (part.heading(2, None, &html! { (told(&say!("How we know"))) }))
            (evidence(&finding.evidence, part.report))
        }
        (relations(part, at))
        p.more {
            (told(&say!("Documentation for this check:"))) " " code { "kubectl rookdoctor explain " (finding.code) }
            @if let Some(page) = pages::address(&finding.code) { " " a href=(page) rel="noreferrer" { (page) } }
        }
    }
}

/// The same message from several sources is shown once.
fn evidence(all: &[Evidence], report: &Report) -> Markup {
    let groups = alike(all, Look { width: 0, verbose: false, quiet: false });
    let list = |groups: &[(&Evidence, usize)]| {
        html! { ul.evidence { @for (one, same) in groups { (quote(one, *same, report)) } } }
    };
    tables::folding(&groups, EVIDENCE, list)
}

fn quote(one: &Evidence, same: usize, report: &Report) -> Markup {
    html! {
        li {
            span.from {
                (one.from)
                @if let Some(field) = &one.field { " · " span.field { (field) } }
                @if let Some(at) = one.at { " · " (words::time(at, report)) }
            }
            @if !one.excerpt.is_empty() { blockquote { (one.excerpt) } }
            @if same > 0 { p.note { (told(&say!("and the same from {} more", same))) } }
        }
    }
}

/// Links of one kind that are shown at once.
const RELATED: usize = 8;

/// Links to causes and effects, and why.
fn relations(part: &Part<'_>, at: usize) -> Markup {
    let causes: Vec<(usize, &str)> =
        part.links.causes(at).into_iter().map(|cause| (cause, because(part, cause, at))).collect();
    let effects: Vec<(usize, &str)> =
        part.links.effects(at).into_iter().map(|effect| (effect, because(part, at, effect))).collect();
    html! { (related(part, &say!("Follows from"), &causes)) (related(part, &say!("Leads to"), &effects)) }
}

fn because<'p>(part: &'p Part<'_>, cause: usize, effect: usize) -> &'p str {
    part.links.direct.get(&(cause, effect)).map_or("", String::as_str)
}

fn related(part: &Part<'_>, title: &Text, others: &[(usize, &str)]) -> Markup {
    if others.is_empty() {
        return html! {};
    }
    let list = |others: &[(usize, &str)]| {
        html! {
            ul.related {
                @for (at, because) in others { li { (reference(part, *at)) " " span.because { (because) } } }
            }
        }
    };
    html! {
        (part.heading(2, None, &html! { (told(title)) }))
        (tables::folding(others, RELATED, list))
    }
}

/// A link to a finding.
pub(super) fn reference(part: &Part<'_>, at: usize) -> Markup {
    let finding = &part.report.findings[at];
    html! {
        (words::severity(finding.severity).sign()) " "
        a href={ "#" (part.finding(at)) } { code { (finding.code) } " " (finding.summary) }
    }
}
