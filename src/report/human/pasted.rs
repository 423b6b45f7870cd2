//! Shows the recognised parts of a paste, what its messages mean, what was not understood, and what to ask the reporter
//! for.

use textwrap::core::display_width;

use super::Look;
use super::format::aligned;
use crate::check::Confidence;
use crate::page::{Ink, Page};
use crate::report::words::first_few;
use crate::report::{Recording, Report};
use crate::say;

/// Pieces and pods that are named without `-v`.
const SHOWN: usize = 8;

pub(super) fn draw(page: &mut Page, report: &Report, look: Look) {
    let Some(recording) = report.recording.as_ref().filter(|recording| !recording.pieces.is_empty()) else { return };
    clues(page, report, recording, look);
    page.heading(&say!("PASTED").told(report.lang));
    let labels = [say!("read"), say!("not Ready"), say!("not understood"), say!("ask for")];
    let [read, not_well, left, more] = aligned(labels.map(|label| label.told(report.lang)));
    for (label, items) in
        [(read, &recording.pieces), (not_well, &recording.not_well), (left, &recording.not_understood)]
    {
        if items.is_empty() {
            continue;
        }
        let most = if look.verbose { items.len() } else { SHOWN };
        let text = first_few(items, most);
        page.hang(&[(Ink::Dim, &format!("  {label}  "))], Ink::Plain, &text.told(report.lang));
    }
    let mut label = format!("  {more}  ");
    for command in &recording.ask_for {
        page.hang_unwrapped(&[(Ink::Dim, &label)], Ink::Command, command);
        label = " ".repeat(display_width(&label));
    }
    if report.without_kubernetes {
        return;
    }
    page.hang(
        &[(Ink::Dim, &label)],
        Ink::Dim,
        &say!("or everything at once: kubectl rookdoctor capture").told(report.lang),
    );
}

/// Without a proven cause, the messages are all there is.
fn clues(page: &mut Page, report: &Report, recording: &Recording, look: Look) {
    if recording.clues.is_empty() || (report.roots().any(|root| root.confidence > Confidence::Low) && !look.verbose) {
        return;
    }
    page.heading(&say!("WHAT THE MESSAGES MAY MEAN").told(report.lang));
    for clue in &recording.clues {
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &clue.means);
        page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &clue.cure);
        page.quote(&clue.from, &clue.words);
    }
}
