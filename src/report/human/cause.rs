//! A root cause at length, for `-v`: what to do, how it is known, and what follows from it.

use std::collections::BTreeSet;

use super::format::severity;
use super::{Look, evidence, tree};
use crate::check::{Confidence, FixKind};
use crate::lang::Text;
use crate::page::{Ink, Page};
use crate::report::words::when;
use crate::report::{Finding, Report, headline, next};
use crate::say;

/// Everything that is known of it.
pub(super) fn whole<'r>(
    page: &mut Page,
    report: &'r Report,
    root: &'r Finding,
    shown: &mut BTreeSet<&'r str>,
    look: Look,
) {
    // The first is the headline.
    if report.root_causes.first() != Some(&root.id) {
        page.blank();
        page.coded(severity(root.severity), &root.code, Ink::Bold, &root.summary);
    }
    details(page, report, root, look);
    tree::draw(page, report, root, shown, look);
}

/// Its remedy and its evidence.
pub(crate) fn details(page: &mut Page, report: &Report, root: &Finding, look: Look) {
    page.label(&say!("What to do").told(report.lang));
    remedy(page, report, root);
    page.label(&format!("{} · {}", say!("How we know").told(report.lang), title(report, root)));
    doubts(page, report, root);
    evidence::whole(page, report, root, look);
    root.explanation().iter().for_each(|line| page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &line.told(report.lang)));
}

/// `OVN007 stale-after-reboot · high confidence · since 10:34:43Z (7 min ago)`
fn title(report: &Report, root: &Finding) -> String {
    let since = root.since.map(|since| root.began(&say!("{}", when(since, report))).told(report.lang));
    let since = since.map(|since| format!(" · {since}")).unwrap_or_default();
    format!("{} {} · {}{since}", root.code, root.name, root.confidence.text().told(report.lang))
}

/// The remedy, with each command on its own line, never wrapped, so it can be pasted.
pub(super) fn remedy(page: &mut Page, report: &Report, finding: &Finding) {
    page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &finding.remedy.summary);
    if finding.remedy.fix == FixKind::Auto && next::has_runbook(report, finding) {
        page.line("      ", Ink::Command, &next::fix(report, finding));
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
            &say!("once you know the cause, `fix {} --dry-run -v` lists the possible steps", finding.code)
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
