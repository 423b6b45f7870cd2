//! The verdict in one line: all that `-q` prints, in a form that scripts may read.

use crate::lang::{Text, clauses};
use crate::page::{Ink, Page};
use crate::report::words::{blindness, causes, counted, full_name, nothing_seen, waiting};
use crate::report::{Report, Verdict, headline};
use crate::say;

pub(super) fn verdict_of(report: &Report) -> (Ink, &'static str, String) {
    let (ink, mark) = match report.verdict {
        Verdict::Healthy if report.sampled().is_some() => (Ink::Info, "i"),
        Verdict::Healthy => (Ink::Good, "✔"),
        Verdict::Warning => (Ink::Warning, "▲"),
        Verdict::Critical => (Ink::Critical, "✖"),
        Verdict::Unknown => (Ink::Unknown, "?"),
    };
    (ink, mark, report.verdict.text().told(report.lang))
}

pub(super) fn draw(page: &mut Page, report: &Report) {
    let (ink, mark, word) = verdict_of(report);
    let name = report.cluster.as_ref().map_or_else(|| nothing_seen(report), |it| say!("{}", full_name(it)));
    let asked = (headline::is_partial(report) && report.cluster.is_some()).then(|| headline::asked(report));
    let degraded = report.only_degraded().map(|it| it.line(report));
    let sampled = report.sampled().filter(|_| report.verdict == Verdict::Healthy);
    let said = [degraded, causes(report), waiting(report), blindness(report), counted(report), asked, sampled];
    let said: Vec<Text> = said.into_iter().flatten().collect();
    let said = if said.is_empty() { name } else { say!("{}: {}", name, clauses(said)) };
    let cause = headline::first_root(report).map(|_| headline::short(report));
    let impact = report.impact.iter().filter(|_| report.verdict != Verdict::Healthy);
    let impact = impact.flat_map(|it| [it.summary.clone(), say!("margin: {}", it.margin_summary).told(report.lang)]);
    let said = Vec::from_iter([said.told(report.lang)].into_iter().chain(cause).chain(impact)).join(" | ");
    let first = [(ink, mark), (Ink::Plain, " "), (ink, word.as_str()), (Ink::Plain, "  ")];
    page.hang_unwrapped(&first, Ink::Bold, &said);
}
