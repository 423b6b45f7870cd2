//! The diagnosis of one object for a person: its root cause, the way from there, and what to do.

mod details;

use super::consumer::{Conclusion, Outcome};
use super::path::Phase;
use super::{Answer, Subject};
use crate::check::Confidence;
use crate::clean;
use crate::page::{Ink, Page};
use crate::report::human::evidence::{self, Room};
use crate::report::human::format::severity;
use crate::report::human::head::signs;
use crate::report::human::{Look, cause, ending, tree, unseen};
use crate::report::title::Title;
use crate::report::{Report, brief, headline};
use crate::say;

/// Findings beside the first; the rest is counted.
const OTHERS: usize = 4;

/// The whole screen.
pub fn why(mut page: Page, report: &Report, subject: &Subject, look: Look) -> String {
    let answer = Answer::new(report, subject);
    let Some(root) = answer.way.first() else {
        nothing(&mut page, report, subject, look);
        return page.finish();
    };
    let mark = severity(answer.about.first().map_or(root.severity, |first| first.severity));
    let Title { headline, notes, .. } = Title::of(report, root);
    page.marked(mark, Ink::Bold, &format!("{}: {headline}", subject.title));
    notes.iter().for_each(|note| page.hang(&[(Ink::Plain, "  ")], Ink::Plain, note));
    // A finding about something that it needs may not be the reason why it fails.
    let is_named = answer.about.iter().any(|it| subject.is_met_by(it));
    if let Some(it) = subject.conclusion.as_ref().filter(|it| !is_named && it.outcome != Outcome::Works) {
        page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &clean::sentence(it.reason.told(report.lang)));
    }
    signs(&mut page, report);
    details::draw(&mut page, report, subject, Some(root), look.verbose);
    if answer.way.len() > 1 {
        page.heading(&say!("Consequences").told(report.lang));
        let steps = answer.way.iter().enumerate().skip(1);
        let nodes = Vec::from_iter(steps.map(|(depth, step)| tree::node(&page, report, step, depth)));
        page.tree("  ", &nodes);
    }
    if look.verbose {
        cause::details(&mut page, report, root, look);
    } else if root.confidence < Confidence::High {
        page.blank();
        evidence::brief(&mut page, report, root, Room { quotes: 2, quote_rows: 3, diff_lines: 6 }, &headline);
    }
    let others: Vec<_> = answer.about.iter().filter(|it| answer.way.iter().all(|step| step.id != it.id)).collect();
    if !others.is_empty() {
        page.heading(&say!("ALSO FOUND ABOUT IT").told(report.lang));
    }
    for other in others.iter().take(if look.verbose { others.len() } else { OTHERS }) {
        let summary = brief::gist(&other.summary, page.room(1));
        page.hang(&[(Ink::Plain, "  "), severity(other.severity), (Ink::Plain, " ")], Ink::Plain, &summary);
    }
    if others.len() > OTHERS && !look.verbose {
        page.line("  ", Ink::Dim, &say!("and {} more (-v)", others.len() - OTHERS).told(report.lang));
    }
    if look.verbose {
        ending::next(&mut page, report, root);
    } else {
        page.blank();
        ending::draw(&mut page, report, root, true);
    }
    page.finish()
}

/// Only where every check could look is nothing found the same as nothing wrong.
fn nothing(page: &mut Page, report: &Report, subject: &Subject, look: Look) {
    let title = &subject.title;
    let phase = subject.path.roots.first().map(|it| it.phase);
    let fault = subject.path.fault().map(|it| match std::ptr::eq(it, &subject.path.roots[0]) {
        true => say!("{}: {}", title, it.state),
        false => say!("{}: {}", title, say!("{}: {}", it.label, it.state)),
    });
    let is_complete = !report.lacks_data && subject.is_there == Some(true) && !headline::is_partial(report);
    let unchecked =
        || (Ink::Unknown, "?", say!("nothing was found for {}, but not everything could be checked", title));
    let (ink, mark, text) = match (subject.outcome(), &report.degraded, fault) {
        (Some(Outcome::Storage), ..) => (Ink::Warning, "▲", say!("{} has a storage problem", title)),
        (_, Some(degraded), _) => (Ink::Warning, "▲", say!("{}: Ceph is degraded: {}", title, degraded.summary())),
        (.., Some(fault)) => (Ink::Warning, "▲", fault),
        _ if subject.waits(report) => (Ink::Warning, "▲", say!("{}: a request still waits", title)),
        _ if subject.is_unknown() => unchecked(),
        (Some(Outcome::NotStorage), ..) if phase == Some(Phase::Current) => {
            (Ink::Info, "i", say!("a pod of {} is not Ready, and nothing points to storage", title))
        }
        (outcome, ..) if outcome == Some(Outcome::NotStorage) || phase == Some(Phase::Failed) => {
            (Ink::Info, "i", say!("{} is not Ready, and nothing points to storage", title))
        }
        _ if phase == Some(Phase::InProgress) => (Ink::Info, "i", say!("{} is in progress", title)),
        _ => match subject.path.roots.first().and_then(|it| it.concern.as_ref()) {
            Some(concern) => (Ink::Info, "i", say!("{}: {}", title, concern.text)),
            None if is_complete => (Ink::Good, "✔", say!("no known problems with {}", title)),
            None => unchecked(),
        },
    };
    page.marked((ink, mark), Ink::Bold, &clean::sentence(text.told(report.lang)));
    if let Some(Conclusion { reason, .. }) = &subject.conclusion {
        page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &clean::sentence(reason.told(report.lang)));
    }
    signs(page, report);
    for line in report.degraded_without_finding().into_iter().flat_map(|it| it.progress(report)) {
        page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &line.told(report.lang));
    }
    if let Some(unseen) = unseen::brief(report) {
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &unseen.told(report.lang));
    }
    details::draw(page, report, subject, None, look.verbose);
    if let Some(root) = headline::first_root(report) {
        if phase.is_some() {
            page.blank();
        }
        let summary = brief::gist(&root.summary, page.room(1));
        ending::cluster_cause(page, report, root, &summary);
        ending::next(page, report, root);
    }
}
