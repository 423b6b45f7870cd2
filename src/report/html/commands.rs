//! Commands that are there to be pasted.

use super::words::told;
use maud::{Markup, html};

use crate::check::FixKind;
use crate::report::{Finding, Report, next};
use crate::say;

/// The remedy for a finding, and its steps.
pub(super) fn remedy(report: &Report, finding: &Finding) -> Markup {
    let auto = finding.remedy.fix == FixKind::Auto;
    html! {
        p { (finding.remedy.summary) }
        @if auto {
            (command(&next::fix(report, finding)))
            @if !finding.remedy.commands.is_empty() { p.note { (told(&say!("or manually"))) } }
        }
        @for text in &finding.remedy.commands { (command(text)) }
    }
}

/// One command. It is one line, however it is wrapped; the button is there only where a script can copy.
fn command(text: &str) -> Markup {
    html! {
        div.command {
            pre { code { (text) } }
            button.copy.scripted type="button" hidden aria-label=(told(&say!("Copy: {}", text))) data-done=(told(&say!("Copied"))) {
                (told(&say!("Copy")))
            }
        }
    }
}
