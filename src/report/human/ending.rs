//! The last rows of a screen: the fix, and the one next step.

use textwrap::core::display_width;

use super::format::aligned;
use crate::check::Confidence;
use crate::page::{Ink, Page};
use crate::report::{Finding, Report, next};
use crate::say;

/// Where no runbook has them, the commands are shown. All or none, as a part of them may do harm.
const COMMANDS: usize = 4;

/// Of the remedy, on a screen that need not fit a small terminal.
pub(crate) const ROWS: usize = 8;

/// The remedy gets at most so many rows.
pub(crate) fn draw(page: &mut Page, report: &Report, root: &Finding, rows: usize) {
    let command = next::command(report, root);
    let label = if root.confidence == Confidence::Low { say!("Check") } else { say!("Fix") };
    let [label, next] = aligned([label, say!("Next")].map(|it| format!("{}  ", it.told(report.lang))));
    fix(page, report, root, if command.is_some() { &label } else { &next }, rows);
    if let Some(command) = command {
        page.hang_unwrapped(&[(Ink::Bold, &next)], Ink::Command, &command);
    }
}

/// Below a screen that has shown the remedy already, or is about something else.
pub(crate) fn next(page: &mut Page, report: &Report, root: &Finding) {
    if let Some(command) = next::command(report, root) {
        page.blank();
        page.hang_unwrapped(&[(Ink::Bold, &format!("{}  ", say!("Next").told(report.lang)))], Ink::Command, &command);
    }
}

pub(crate) fn fix(page: &mut Page, report: &Report, root: &Finding, label: &str, rows: usize) {
    let (remedy, indent) = (&root.remedy, display_width(label));
    let text = match root.confidence {
        Confidence::Medium => say!("if that is the cause: {}", remedy.summary).told(report.lang),
        _ => remedy.summary.clone(),
    };
    if next::has_runbook(report, root) {
        let has_plan = remedy.can_apply && root.confidence > Confidence::Low;
        let more = if has_plan { say!("read the rest in the plan first") } else { say!("read the rest first (-v)") };
        return page.hang(
            &[(Ink::Bold, label)],
            Ink::Plain,
            &beginning(page, &text, &more.told(report.lang), indent, rows),
        );
    }
    page.hang(&[(Ink::Bold, label)], Ink::Plain, &text);
    let indent = " ".repeat(indent);
    match remedy.commands.len() {
        ..=COMMANDS => remedy.commands.iter().for_each(|command| page.line(&indent, Ink::Command, command)),
        _ => page.line(&indent, Ink::Dim, &say!("-v shows the commands").told(report.lang)),
    }
}

/// The whole sentences or clauses that fit, and at least one: a part of one may say something else.
fn beginning(page: &Page, text: &str, more: &str, indent: usize, rows: usize) -> String {
    if page.fits(text, indent, rows) {
        return text.to_owned();
    }
    let is_outside = |at: &usize| text[..*at].matches(['(', '（']).count() == text[..*at].matches([')', '）']).count();
    let ends = [". ", "; ", "。", "；"].into_iter().flat_map(|end| text.match_indices(end)).map(|(at, _)| at);
    let ends = Vec::from_iter(ends.filter(is_outside));
    let cut = |end: &usize| format!("{} … {more}", &text[..*end]);
    let end = ends.iter().filter(|end| page.fits(&cut(end), indent, rows)).max().or(ends.iter().min());
    end.map_or_else(|| text.to_owned(), cut)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remedy_is_never_cut_inside_a_clause() {
        let cut = |text: &str| beginning(&Page::new(30), text, "more", 0, 1);
        assert_eq!(cut("wait; delete the pod. Then the others too"), "wait; delete the pod … more");
        let whole = "delete the pod (one; not all) once all PGs are clean";
        assert_eq!(cut(whole), whole);
    }
}
