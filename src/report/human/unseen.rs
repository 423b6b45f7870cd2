//! Missing data, grouped by what would make it available, and the number of checks run.

use std::collections::BTreeSet;

use super::Look;
use super::format::aligned;
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::report::words::{bytes, count, first_few};
use crate::report::{CheckStatus, Report, Unseen, Verdict, brief, need};
use crate::{plural, say};

/// Facts named per reason; the rest is counted.
const FACTS: usize = 4;

/// How many checks lacked data, and the reason that most of them have.
pub(crate) fn brief(report: &Report) -> Option<Text> {
    let gaps = count(report, CheckStatus::Unknown);
    let worst = report.unknowns.iter().max_by_key(|unseen| unseen.blinds.len()).filter(|_| gaps > 0)?;
    let gaps = plural!(gaps, "1 check lacked data", "{} checks lacked data");
    Some(say!("{}: {}", gaps, brief::brief(&worst.message, 40)))
}

/// All of it, with what would make it available.
/// More checks than these are listed only with `-v`.
const CODES: usize = 12;

pub(super) fn draw(page: &mut Page, report: &Report, look: Look) {
    if report.unknowns.is_empty() {
        return;
    }
    page.heading(&say!("NOT SEEN").told(report.lang));
    for group in need::groups(&report.unknowns) {
        unseen(page, &group, look, report.lang);
    }
}

fn unseen(page: &mut Page, group: &[&Unseen], look: Look, lang: Lang) {
    let Some(first) = group.first() else { return };
    let most = if look.verbose { group.len() } else { FACTS };
    let facts = first_few(&Vec::from_iter(group.iter().map(|unseen| &unseen.fact)), most);
    let mut blinds: Vec<&str> = group.iter().flat_map(|unseen| &unseen.blinds).map(String::as_str).collect();
    let mut known = BTreeSet::new();
    blinds.retain(|code| known.insert(*code));
    let codes = first_few(&blinds, if look.verbose { blinds.len() } else { CODES });
    page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &say!("{}: {}", facts, first.message).told(lang));
    let [affects, to_see] = aligned([say!("affects"), say!("to see it")].map(|label| label.told(lang)));
    page.hang(&[(Ink::Dim, &format!("  {affects}  "))], Ink::Dim, &codes.told(lang));
    page.hang(&[(Ink::Dim, &format!("  {to_see}  "))], Ink::Plain, &first.need);
}

pub(super) fn counts(page: &mut Page, report: &Report) {
    let count = |status| count(report, status);
    let parts = [
        (count(CheckStatus::Found), say!("found")),
        (count(CheckStatus::Passed), say!("passed")),
        (count(CheckStatus::Unknown), say!("unknown")),
        (count(CheckStatus::NotApplicable), say!("n/a")),
    ];
    let parts = parts.into_iter().filter(|(count, _)| *count > 0);
    let parts: Vec<String> = parts.map(|(count, word)| format!("{count} {}", word.told(report.lang))).collect();
    let stats = &report.stats;
    let time = format!("{}.{} s", stats.duration_ms / 1000, stats.duration_ms % 1000 / 100);
    let checks = plural!(report.checks.len(), "1 check", "{} checks");
    let reads = plural!(stats.requests, "1 read", "{} reads");
    let line = say!("{}: {} · {}, {}, {}", checks, parts.join(", "), reads, bytes(stats.bytes), time);
    page.hang(
        &[(Ink::Plain, if report.verdict == Verdict::Healthy { "  " } else { "" })],
        Ink::Dim,
        &line.told(report.lang),
    );
}
