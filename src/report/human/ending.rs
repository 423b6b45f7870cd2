//! The last rows of a screen: the fix, and the one next step.

use textwrap::core::display_width;

use super::format::aligned;
use crate::check::Confidence;
use crate::clean::sentence;
use crate::page::{Ink, Page};
use crate::report::brief::abbreviated;
use crate::report::{Finding, Report, headline, next};
use crate::say;

/// Where no runbook has them, the commands are shown. All or none, as a part of them may do harm.
const COMMANDS: usize = 4;

/// With `is_whole` the remedy is shown, else only where to read it: without its warnings a part of it may do harm.
pub(crate) fn draw(page: &mut Page, report: &Report, root: &Finding, is_whole: bool) {
    let command = next::command(report, root);
    let label = if root.confidence == Confidence::Low { say!("Check") } else { say!("Fix") };
    let [label, next] = aligned([label, say!("Next")].map(|it| format!("{}  ", it.told(report.lang))));
    let (obstacle, is_by_hand) = (next::obstacle(report, root), next::by_hand(report, root).is_some());
    let label = if command.is_some() || obstacle.is_some() { &label } else { &next };
    if let Some(text) = planned(page, report, root) {
        page.hang(&[(Ink::Bold, label)], Ink::Plain, &text);
    } else if is_whole {
        fix(page, report, root, label);
    } else {
        let is_of_fix = command.as_ref().is_some_and(|it| *it == next::fix(report, root));
        let text = match is_of_fix {
            true => say!("it takes several steps: this command shows them, with their risks"),
            false => say!("it takes several steps: -v shows them, with their risks"),
        };
        page.hang(&[(Ink::Bold, label)], Ink::Plain, &text.told(report.lang));
    }
    if let Some(step) = next::by_hand(report, root).filter(|_| is_whole).or(command.clone().filter(|_| is_by_hand)) {
        page.hang_unwrapped(
            &[(Ink::Bold, &format!("{}  ", say!("Next (by hand)").told(report.lang)))],
            Ink::Bold,
            &step,
        );
    } else if let Some(command) = command {
        page.hang_unwrapped(&[(Ink::Bold, &next)], Ink::Bold, &command);
    } else if let Some(obstacle) = obstacle {
        let text = sentence(say!("`fix` would refuse now, as {}", obstacle).told(report.lang));
        page.hang(&[(Ink::Bold, &next)], Ink::Plain, &headline::near(report, &text));
    }
}

/// What `fix` would do, if it has a plan.
fn planned(page: &Page, report: &Report, root: &Finding) -> Option<String> {
    let is_probable = root.confidence == Confidence::Medium;
    let text = report.planned_for(root)?.description(page, "Next  ".len(), is_probable, report.lang)?;
    Some(abbreviated(&headline::near(report, &text)))
}

/// Below a screen that has shown the remedy already, or is about something else.
pub(crate) fn next(page: &mut Page, report: &Report, root: &Finding) {
    if let Some(command) = next::command(report, root) {
        page.blank();
        let label = if next::by_hand(report, root).is_some() { say!("Next (by hand)") } else { say!("Next") };
        page.hang_unwrapped(&[(Ink::Bold, &format!("{}  ", label.told(report.lang)))], Ink::Bold, &command);
    }
}

/// A root cause that is not on the path of the object. A failed read does not show that the cluster is unhealthy.
pub(crate) fn cluster_cause(page: &mut Page, report: &Report, root: &Finding, summary: &str) {
    if root.is_about_missing_data() {
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, summary);
    } else {
        let text = say!("the cluster itself is unhealthy: {}", summary);
        page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &text.told(report.lang));
    }
}

pub(crate) fn fix(page: &mut Page, report: &Report, root: &Finding, label: &str) {
    let remedy = &root.remedy;
    let text = match root.confidence {
        Confidence::Medium => say!("if that is the cause: {}", remedy.summary).told(report.lang),
        _ => remedy.summary.clone(),
    };
    page.hang(&[(Ink::Bold, label)], Ink::Plain, &text);
    let (indent, has_runbook) = (" ".repeat(display_width(label)), next::has_runbook(report, root));
    match remedy.commands.len() {
        0 => {}
        _ if has_runbook && next::command(report, root).is_some() => {}
        1..=COMMANDS if !has_runbook => remedy.commands.iter().for_each(|it| page.line(&indent, Ink::Command, it)),
        _ => page.line(&indent, Ink::Dim, &say!("-v shows the commands").told(report.lang)),
    }
}
