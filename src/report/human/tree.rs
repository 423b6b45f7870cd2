//! The consequences of a cause on the screen.

use std::collections::BTreeSet;

use textwrap::core::display_width;

use super::Look;
use super::format::severity;
use crate::lang::Lang;
use crate::page::{Ink, Node, Page};
use crate::report::brief::{abbreviated, without_ids, without_parentheses};
use crate::report::consequences::{self, Consequence};
use crate::report::{Finding, Report, brief, headline};
use crate::say;

/// Lines of a tree; more are counted, not shown.
const LINES: usize = 60;

/// At most so many consequences, each in one row.
pub(super) fn brief(page: &mut Page, report: &Report, root: &Finding, count: usize) {
    let all = consequences::all(report, root, &mut BTreeSet::from([root.id.as_str()]));
    let chosen = consequences::chosen(&all, count);
    let more = if chosen.len() < all.len() { say!(" · {} of {} (-v)", chosen.len(), all.len()) } else { say!("") };
    page.heading_with(&say!("Consequences").told(report.lang), &more.told(report.lang));
    let nodes = Vec::from_iter(chosen.iter().map(|it| node(page, report, it.finding, it.depth)));
    page.tree("  ", &nodes);
}

/// A finding in one row.
pub(crate) fn node(page: &Page, report: &Report, finding: &Finding, depth: usize) -> Node {
    let summary = report.summaries.get(&finding.id).map_or(&finding.summary, |it| &it.short);
    let summary = without_ids(&abbreviated(&headline::near(report, summary)));
    let room = page.room(1).saturating_sub(3 * depth).max(20);
    let first = brief::gist(&summary, usize::MAX);
    let is_whole = first.matches('(').count() == first.matches(')').count();
    let text = if is_whole && display_width(&first) <= room {
        first
    } else {
        brief::gist(&without_parentheses(&summary), room)
    };
    Node::new(depth, severity(finding.severity), text)
}

/// All that are not yet in `shown`; with `-v` also what to do about each.
pub(super) fn draw<'r>(
    page: &mut Page,
    report: &'r Report,
    root: &'r Finding,
    shown: &mut BTreeSet<&'r str>,
    look: Look,
) {
    let below = report.below(root);
    if below.is_empty() {
        return;
    }
    page.label(&headline::follows(below.len()).told(report.lang));
    let above = BTreeSet::from_iter(below.iter().filter(|it| shown.contains(&*it.id)).map(|it| it.code.as_str()));
    let all = consequences::all(report, root, shown);
    page.tree("    ", &Vec::from_iter(all.iter().take(LINES).map(|it| whole(it, report.lang, look))));
    if all.len() > LINES {
        page.line("    ", Ink::Dim, &say!("and {} more; -o json has them all", all.len() - LINES).told(report.lang));
    }
    if !above.is_empty() {
        let text = say!("also {} (see above)", Vec::from_iter(above).join(", "));
        page.hang(&[(Ink::Plain, "    ")], Ink::Dim, &text.told(report.lang));
    }
}

fn whole(&Consequence { finding, cause, depth }: &Consequence<'_>, lang: Lang, look: Look) -> Node {
    let summary = match finding.causes.iter().find(|link| link.finding == cause.id) {
        Some(link) => say!("{} ({})", finding.summary, link.because).told(lang),
        None => finding.summary.clone(),
    };
    let mut node =
        Node::new(depth, severity(finding.severity), format!("{} {summary}{}", finding.code, note(finding, lang)));
    if look.verbose {
        node.notes.push((Ink::Dim, say!("remedy: {}", finding.remedy.summary).told(lang)));
        node.notes.extend(finding.remedy.commands.iter().map(|it| (Ink::Command, it.clone())));
    }
    node
}

/// Whether it is, or was, suppressed.
fn note(effect: &Finding, lang: Lang) -> String {
    match (&effect.suppressed, effect.expired_note()) {
        (Some(_), _) => say!(" (suppressed)").told(lang),
        (None, Some(note)) => say!(" ({})", note).told(lang),
        (None, None) => String::new(),
    }
}
