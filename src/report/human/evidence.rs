//! How a finding is known: quotations, where each was read, and the configuration that its fix changes.

use std::collections::BTreeSet;

use super::Look;
use crate::check::{Confidence, Source};
use crate::page::{Ink, Page};
use crate::report::brief::{abbreviated, without_ids};
use crate::report::diff::{Diff, Line};
use crate::report::words::when;
use crate::report::{Evidence, Finding, RecentChange, Report, brief, headline};
use crate::say;

/// How much is shown of a cause that is certain. Where the reader has to confirm or find it, there is more.
#[derive(Clone, Copy)]
pub(crate) struct Room {
    pub quotes: usize,
    pub quote_rows: usize,
    pub diff_lines: usize,
}

/// The diff, and the first quotations that add something to it and to the text `above`.
pub(crate) fn brief(page: &mut Page, report: &Report, finding: &Finding, room: Room, above: &str) {
    let lang = report.lang;
    let confidence = Some(finding.confidence).filter(|it| *it > Confidence::Low).map(|it| it.text().told(lang));
    let since = finding.since.map(|it| finding.began(&say!("{}", when(it, report))).told(lang));
    let facts = [Some(finding.code.clone()), confidence, since].into_iter().flatten().map(|it| format!(" · {it}"));
    page.heading_with(&say!("Evidence").told(lang), &String::from_iter(facts));
    let diff = report.diff_of(finding);
    let mut quotes = distinct(&finding.evidence);
    quotes.retain(|it| diff.is_none_or(|diff| !diff.shows(&it.from, it.field.as_deref().unwrap_or_default())));
    let is_new = |it: &&Evidence| {
        // The record of a change ends with its author.
        let words = it.excerpt.split(", by ").next().unwrap_or_default().trim_start_matches("… ");
        words.split_whitespace().count() <= 3 || !above.contains(words)
    };
    if diff.is_some() || quotes.iter().any(is_new) {
        quotes.retain(is_new);
    }
    let extra = match finding.confidence {
        Confidence::High => 0,
        Confidence::Medium => 1,
        Confidence::Low => 2,
    };
    // A diff takes the place of a quotation, and of the only one if it shows the fault.
    let least = usize::from(diff.is_none_or(|it| it.lines.iter().all(|it| !it.is_fault)));
    let count = (room.quotes + extra - usize::from(diff.is_some())).max(least);
    let mut source = None;
    for (at, one) in quotes.into_iter().take(count).enumerate() {
        let rows = room.quote_rows + if at == 0 { extra } else { 0 };
        quote(page, report, one, rows, source.replace(&one.from) != Some(&one.from));
    }
    diff.into_iter().for_each(|it| self::diff(page, report, it, room.diff_lines));
    let possible = finding.alternatives.first().map(|it| say!("Possible: {}", it.cause));
    let changed = finding.recent_changes.iter().take(room.quotes).map(RecentChange::text);
    let leads = possible.into_iter().chain(changed).filter(|_| finding.confidence == Confidence::Low);
    for lead in finding.expired_note().into_iter().chain(leads) {
        let lead = brief::brief(&headline::near(report, &lead.told(lang)), page.room(room.quote_rows));
        page.hang(&[(Ink::Unknown, "  ? ")], Ink::Plain, &lead);
    }
}

/// One Event after the other of the same kind says no more, nor do the same words from another place.
fn distinct(evidence: &[Evidence]) -> Vec<&Evidence> {
    let (mut reasons, mut quotes) = (BTreeSet::new(), Vec::<&Evidence>::new());
    for one in evidence {
        let is_long = one.excerpt.split_whitespace().count() > 3;
        let is_repeated = match Source::parse(&one.from) {
            Source::Event { reason, .. } if !reasons.insert(reason) => true,
            _ => is_long && quotes.iter().any(|it| it.excerpt.contains(&one.excerpt)),
        };
        quotes.extend((!is_repeated).then_some(one));
    }
    quotes
}

pub(super) fn quote(page: &mut Page, report: &Report, one: &Evidence, rows: usize, has_new_source: bool) {
    let field = one.field.as_ref().map(|it| format!("{it}: ")).unwrap_or_default();
    let text = format!("{field}{}", brief::excerpt(&one.excerpt, page.room(rows)));
    if has_new_source {
        let source = abbreviated(&headline::near(report, &one.from));
        let source = if page.fits(&source, 2, 1) { source } else { without_ids(&source) };
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &source);
    }
    if !text.is_empty() {
        page.hang_below(&[(Ink::Dim, "  │ ")], &[(Ink::Dim, "  │ ")], Ink::Plain, text.trim_end_matches([':', ' ']));
    }
}

pub(super) fn diff(page: &mut Page, report: &Report, diff: &Diff, lines: usize) {
    let ink = if diff.has_conditions() { Ink::Plain } else { Ink::Dim };
    page.hang(&[(Ink::Plain, "  ")], ink, &abbreviated(&headline::near(report, &diff.caption(report.lang))));
    let is_of_fault = |line: &&Line| diff.lines.iter().any(|it| it.is_fault && it.field == line.field);
    let shown = match diff.lines.iter().filter(is_of_fault).count() {
        _ if diff.lines.len() <= lines => lines,
        0 => lines - 1,
        faults => faults.min(lines - 1),
    };
    for Line { is_added, is_fault, field, value } in diff.lines.iter().take(shown) {
        let (ink, sign) = if *is_added { (Ink::Good, "  + ") } else { (Ink::Critical, "  - ") };
        let mark = if *is_fault { format!("  ← {}", say!("the fault").told(report.lang)) } else { String::new() };
        page.hang(&[(ink, sign)], ink, &format!("{field}: {value}{mark}"));
    }
    if diff.lines.len() > shown {
        page.line("    ", Ink::Dim, &say!("and {} more (-v)", diff.lines.len() - shown).told(report.lang));
    }
}

/// All of them, whole.
pub(super) fn whole(page: &mut Page, report: &Report, finding: &Finding, look: Look) {
    for (one, _) in alike(&finding.evidence, look) {
        let at = one.at.map(|at| format!(" · {}", when(at, report))).unwrap_or_default();
        page.quote(&format!("{}{at}", from(one)), &one.excerpt);
    }
    report.diff_of(finding).into_iter().for_each(|it| diff(page, report, it, usize::MAX));
}

fn from(one: &Evidence) -> String {
    one.field.as_ref().map_or_else(|| one.from.clone(), |field| format!("{} · {field}", one.from))
}

/// Identical evidence from several sources is shown once, with a count of the others. Short text (`False`, `Init:0/3`)
/// means something different at each source.
pub(in crate::report) fn alike(evidence: &[Evidence], look: Look) -> Vec<(&Evidence, usize)> {
    let mut groups: Vec<(&Evidence, usize)> = Vec::new();
    for one in evidence {
        let says = |(first, _): &&mut (&Evidence, usize)| first.field == one.field && first.excerpt == one.excerpt;
        let long = one.excerpt.split_whitespace().count() > 3;
        match groups.iter_mut().find(says).filter(|_| long && !look.verbose) {
            Some((_, same)) => *same += 1,
            None => groups.push((one, 0)),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_words_from_several_places_are_shown_once() {
        let one =
            |from: &str, excerpt: &str| Evidence { from: from.into(), field: None, at: None, excerpt: excerpt.into() };
        let words = "connect: connection refused by the socket";
        let all = [one("a", words), one("b", words), one("a", "False"), one("b", "False"), one("c", words)];
        let shown = |verbose| {
            let groups = alike(&all, Look { width: 80, verbose, quiet: false });
            groups.into_iter().map(|(one, same)| (one.from.as_str(), same)).collect::<Vec<_>>()
        };
        assert_eq!(shown(false), [("a", 2), ("a", 0), ("b", 0)]);
        assert_eq!(shown(true).len(), 5);
    }
}
