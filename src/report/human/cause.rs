//! A root cause: what to do, how it is known, and what follows from it. In brief, or with `-v` at length.

use std::collections::BTreeSet;

use super::format::severity;
use super::{Look, evidence, tree};
use crate::check::{Confidence, FixKind};
use crate::lang::Text;
use crate::page::{Ink, Page};
use crate::report::words::when;
use crate::report::{Finding, Report, brief, headline};
use crate::{plural, say};

/// Consequences that are named, of different areas first.
const EFFECTS: usize = 3;
/// Areas of what people notice: a monitor, an OSD, data, a volume. They are named before the machinery between.
const NOTICED: &[&str] = &["MON", "OSD", "CEPH", "CSI"];

/// The first root cause, whose summary is the headline of the page.
pub(super) fn brief<'r>(page: &mut Page, report: &'r Report, root: &'r Finding, look: Look) {
    if root.confidence == Confidence::High {
        page.heading(&say!("WHAT TO DO").told(report.lang));
        brief_remedy(page, report, root);
        observed(page, report, root, look);
    } else {
        page.blank();
        observed(page, report, root, look);
        hypothesis(page, report, root);
    }
    effects(page, report, root);
}

/// The evidence, and the doubts.
pub(crate) fn observed(page: &mut Page, report: &Report, root: &Finding, look: Look) {
    let heading = if root.confidence == Confidence::High { say!("HOW WE KNOW") } else { say!("WHAT WAS OBSERVED") };
    page.heading_with(&heading.told(report.lang), &format!(" · {}", title(report, root)));
    if look.verbose {
        evidence::whole(page, report, root, look)
    } else {
        evidence::brief(page, report, root, look)
    }
    doubts(page, report, root);
    for lead in root.leads(1).iter().filter(|_| root.confidence == Confidence::Low) {
        page.hang(&[(Ink::Unknown, "  ? ")], Ink::Plain, &headline::near(report, &lead.told(report.lang)));
    }
}

/// The check that decides, before the remedy that depends on it.
fn hypothesis(page: &mut Page, report: &Report, root: &Finding) {
    let first = headline::steps(report, root).next();
    let is_check = first.is_some_and(|(step, purpose)| purpose.is_some() && step.declaration.precondition.is_none());
    let mut rest = root.clone();
    let check = match root.confidence {
        Confidence::Low => None,
        _ if is_check && headline::shows_commands(&root.remedy) => Some(rest.remedy.commands.remove(0)),
        _ => headline::why_command(report, root),
    };
    if let Some(check) = check {
        page.line("", Ink::Bold, &say!("CHECK FIRST").told(report.lang));
        page.line("    ", Ink::Command, &check);
    }
    page.line("", Ink::Bold, &remedy_heading(root).told(report.lang));
    brief_remedy(page, report, &rest);
    withheld_steps(page, report, root);
}

pub(crate) fn remedy_heading(root: &Finding) -> Text {
    match root.confidence {
        Confidence::High => say!("WHAT TO DO"),
        Confidence::Medium => say!("WHAT TO DO IF THAT IS THE CAUSE"),
        Confidence::Low => say!("WHAT TO CHECK"),
    }
}

/// Another root cause, in few lines.
pub(super) fn short(page: &mut Page, report: &Report, root: &Finding) {
    let (ink, mark) = severity(root.severity);
    page.hang(
        &[(ink, mark), (Ink::Plain, " ")],
        Ink::Plain,
        &brief::with_reason(&headline::near(report, &root.summary), page.room(4)),
    );
    page.hang(&[(Ink::Plain, "  → ")], Ink::Plain, &root.remedy.summary);
    page.line("    ", Ink::Command, &headline::fix_command_here(report, root));
}

/// Everything that is known of it.
pub(super) fn whole<'r>(
    page: &mut Page,
    report: &'r Report,
    root: &'r Finding,
    shown: &mut BTreeSet<&'r str>,
    look: Look,
) {
    let (ink, mark) = severity(root.severity);
    page.blank();
    page.hang(&[(ink, mark), (Ink::Plain, " "), (ink, &root.code), (Ink::Plain, " ")], Ink::Bold, &root.summary);
    page.label(&say!("What to do").told(report.lang));
    remedy(page, report, root);
    page.label(&format!("{} · {}", say!("How we know").told(report.lang), title(report, root)));
    doubts(page, report, root);
    evidence::whole(page, report, root, look);
    root.explanation().iter().for_each(|line| page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &line.told(report.lang)));
    tree::draw(page, report, root, shown, look);
}

/// `OVN007 stale-after-reboot · high confidence · since 10:34:43Z (7 min ago)`
fn title(report: &Report, root: &Finding) -> String {
    let since = root.since.map(|since| root.began(&say!("{}", when(since, report))).told(report.lang));
    let since = since.map(|since| format!(" · {since}")).unwrap_or_default();
    format!("{} {} · {}{since}", root.code, root.name, root.confidence.text().told(report.lang))
}

/// The whole remedy. Where its commands are too many, ours shows each step with what must hold before it.
pub(crate) fn brief_remedy(page: &mut Page, report: &Report, finding: &Finding) {
    let remedy = &finding.remedy;
    page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &remedy.summary);
    if headline::shows_commands(remedy) {
        remedy.commands.iter().for_each(|command| page.line("    ", Ink::Command, command));
    } else {
        page.line("    ", Ink::Command, &headline::fix_command_here(report, finding));
    }
}

/// The remedy, with each command on its own line, never wrapped, so it can be pasted.
pub(super) fn remedy(page: &mut Page, report: &Report, finding: &Finding) {
    page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &finding.remedy.summary);
    if finding.remedy.fix == FixKind::Auto {
        page.line("      ", Ink::Command, &headline::fix_command_here(report, finding));
        page.line("    ", Ink::Dim, &say!("or manually").told(report.lang));
    }
    finding.remedy.commands.iter().for_each(|command| page.line("      ", Ink::Command, command));
    withheld_steps(page, report, finding);
}

fn withheld_steps(page: &mut Page, report: &Report, finding: &Finding) {
    if finding.confidence == Confidence::Low
        && finding.counts()
        && finding.remedy.fix == FixKind::Guided
        && finding.area != "ACC"
        && !headline::is_pasted(report)
    {
        page.hang(
            &[(Ink::Plain, "    ")],
            Ink::Dim,
            &say!("once you know the cause, `fix {} --dry-run` lists the possible steps", finding.code)
                .told(report.lang),
        );
    }
}

/// Doubts that it is the root cause, and decisions about it.
fn doubts(page: &mut Page, report: &Report, root: &Finding) {
    let mut tell = |mark: &str, text: Text| {
        page.hang(&[(Ink::Unknown, mark)], Ink::Plain, &text.told(report.lang));
    };
    if let Some(note) = root.expired_note() {
        tell("  ", note);
    }
    if let Some(open) = root.open_checks() {
        tell("  ? ", open);
    }
}

/// The consequences that people notice, each in a line.
fn effects(page: &mut Page, report: &Report, root: &Finding) {
    let mut below: Vec<&Finding> = tree::below(report, root).iter().filter_map(|id| report.finding(id)).collect();
    if below.is_empty() {
        return;
    }
    let title = plural!(below.len(), "WHAT FOLLOWS FROM IT: 1 finding", "WHAT FOLLOWS FROM IT: {} findings");
    page.line("", Ink::Bold, &title.told(report.lang));
    let noticed = |it: &Finding| NOTICED.iter().position(|area| *area == it.area).unwrap_or(NOTICED.len());
    below.sort_by_key(|it| (noticed(it) == NOTICED.len(), std::cmp::Reverse(it.severity), noticed(it)));
    // One of each kind says more than three of one.
    let mut areas = BTreeSet::new();
    let (first, others): (Vec<&Finding>, Vec<&Finding>) = below.iter().partition(|it| areas.insert(it.area.as_str()));
    // "and 1 more" takes as much room as the one.
    let shown = if below.len() == EFFECTS + 1 { below.len() } else { EFFECTS };
    for effect in first.iter().chain(&others).take(shown) {
        let (ink, mark) = severity(effect.severity);
        let summary = brief::gist(&headline::near(report, &effect.summary), page.room(1));
        page.hang(&[(Ink::Plain, "  "), (ink, mark), (Ink::Plain, " ")], Ink::Plain, &summary);
    }
    if below.len() > shown {
        page.line("  ", Ink::Dim, &say!("and {} more (-v)", below.len() - shown).told(report.lang));
    }
}
