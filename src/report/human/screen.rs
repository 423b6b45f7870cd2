//! The default screen of a cluster with a root cause. It gives up detail until it fits a small terminal.

use std::collections::BTreeSet;

use super::evidence::{self, Room};
use super::format::severity;
use super::verdict::verdict_of;
use super::{Look, ending, head, pasted, route, suppressed, timeline, tree, unseen};
use crate::page::{Ink, Page};
use crate::report::title::Title;
use crate::report::{Finding, Report, brief, headline, next};
use crate::{plural, say};

/// The prompt takes the last of 24.
const ROWS: usize = 23;

/// A longer remedy is a runbook.
const REMEDY_ROWS: usize = 8;

/// How much of each part is shown.
#[derive(Clone, Copy)]
struct Layout {
    evidence: Room,
    consequences: usize,
    other_causes: usize,
    /// Of each further cause, and of what is degraded.
    rows: usize,
    has_blank_lines: bool,
    /// It takes only rows that are left over.
    has_route: bool,
}

const fn layout(evidence: [usize; 3], [consequences, other_causes, rows]: [usize; 3], has_blank_lines: bool) -> Layout {
    let [quotes, quote_rows, diff_lines] = evidence;
    Layout {
        evidence: Room { quotes, quote_rows, diff_lines },
        consequences,
        other_causes,
        rows,
        has_blank_lines,
        has_route: false,
    }
}

const SMALLEST: Layout = layout([1, 1, 3], [1, 1, 2], false);
/// The first that fits is taken.
const LAYOUTS: [Layout; 8] = [
    layout([2, 2, 8], [6, 3, 3], true),
    layout([2, 2, 6], [4, 3, 3], true),
    layout([2, 2, 5], [3, 2, 3], true),
    layout([1, 2, 4], [3, 2, 2], true),
    layout([2, 2, 5], [3, 2, 3], false),
    layout([1, 2, 4], [3, 2, 2], false),
    layout([1, 2, 3], [2, 1, 2], false),
    SMALLEST,
];

pub(super) fn draw(page: &mut Page, report: &Report, root: &Finding, look: Look) {
    // The timeline and the contents of a paste come on top.
    let fits = |&(layout, has_remedy): &(Layout, bool)| {
        let mut trial = Page::new(look.width);
        body(&mut trial, report, root, layout, look);
        end(&mut trial, report, root, has_remedy);
        trial.rows() <= ROWS
    };
    let needs_remedy = !next::has_runbook(report, root);
    let is_short =
        page.fits(&root.remedy.summary, "Next  ".len(), REMEDY_ROWS) || next::command(report, root).is_none();
    let choices = [true, false].into_iter().filter(|it| if *it { is_short || needs_remedy } else { !needs_remedy });
    let mut choices = choices.flat_map(|has_remedy| LAYOUTS.map(|layout| (layout, has_remedy)));
    let (layout, has_remedy) = choices.find(fits).unwrap_or((SMALLEST, needs_remedy));
    let has_route = fits(&(Layout { has_route: true, ..layout }, has_remedy));
    body(page, report, root, Layout { has_route, ..layout }, look);
    timeline::draw(page, report, look);
    pasted::draw(page, report, look);
    end(page, report, root, has_remedy);
}

fn body(page: &mut Page, report: &Report, root: &Finding, layout: Layout, look: Look) {
    let (Title { headline, notes, .. }, (ink, mark, _)) = (Title::of(report, root), verdict_of(report));
    page.marked((ink, mark), Ink::Bold, &headline);
    notes.iter().for_each(|note| page.hang(&[(Ink::Plain, "  ")], Ink::Plain, note));
    head::signs(page, report);
    for line in headline::degraded(report) {
        page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &brief::brief(&line, page.room(layout.rows - 1) - 4));
    }
    head::notes(page, report);
    space(page, layout);
    evidence::brief(page, report, root, layout.evidence, &[vec![headline], notes].concat().join(" "));
    if let Some(steps) = report.route.as_ref().filter(|_| layout.has_route) {
        route::draw(page, steps, report.lang);
    }
    if !report.path.is_empty() {
        space(page, layout);
        page.line("", Ink::Bold, &say!("What it needs").told(report.lang));
        let mut path = report.path.clone();
        path.iter_mut()
            .for_each(|it| it.text = brief::brief(&headline::near(report, &it.text), page.room(2) - 6 * it.depth));
        page.tree("  ", &path);
    }
    if !root.consequences.is_empty() {
        space(page, layout);
        let count = if report.path.is_empty() { layout.consequences } else { layout.consequences / 2 };
        tree::brief(page, report, root, count.max(1));
    }
    other_causes(page, report, layout);
    let mut shown = BTreeSet::from_iter(report.roots().flat_map(|it| report.below(it)).map(|it| it.id.as_str()));
    suppressed::draw(page, report, &mut shown, look);
}

fn other_causes(page: &mut Page, report: &Report, layout: Layout) {
    let others = Vec::from_iter(report.root_causes.iter().skip(1).filter_map(|id| report.finding(id)));
    if !others.is_empty() {
        space(page, layout);
    }
    for other in others.iter().take(layout.other_causes) {
        let text = brief::with_reason(&Title::of(report, other).sentence, page.room(layout.rows) - 14);
        page.marked(severity(other.severity), Ink::Plain, &say!("Also: {} ({})", text, other.code).told(report.lang));
    }
    if let Some(next) = others.get(layout.other_causes) {
        let count = others.len() - layout.other_causes;
        let text = plural!(count, "1 more cause (-v)", "{} more causes (-v)");
        page.marked(severity(next.severity), Ink::Plain, &text.told(report.lang));
    }
}

fn end(page: &mut Page, report: &Report, root: &Finding, has_remedy: bool) {
    // With a paste most data is missing, and without a connection all of it, for one reason.
    let has_connected = report.stats.requests > 0 || report.cluster.is_some();
    let has_gaps = has_connected && !headline::is_pasted(report) && !report.without_kubernetes;
    if let Some(unseen) = unseen::brief(report).filter(|_| has_gaps) {
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &say!("{} (-v)", unseen).told(report.lang));
    }
    page.blank();
    ending::draw(page, report, root, has_remedy);
}

fn space(page: &mut Page, layout: Layout) {
    if layout.has_blank_lines {
        page.blank();
    }
}
