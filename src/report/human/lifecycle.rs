//! The steps that a mon, an OSD or a disk has taken, in one paragraph.

use rookdoctor_engine::lifecycle::{Lifecycle, Outcome};

use crate::clean;
use crate::lang::Lang;
use crate::page::{Ink, Page};

pub(crate) fn draw(page: &mut Page, lifecycle: &Lifecycle, lang: Lang) {
    let steps = lifecycle.steps.iter().map(|(step, outcome)| {
        let mark = match outcome {
            Outcome::Passed => "✔",
            Outcome::InProgress => "→",
            Outcome::Failed => "✖",
            _ => "?",
        };
        format!("{mark} {}", step.told(lang))
    });
    let mut parts = Vec::from_iter(steps);
    if let Some(first) = parts.first_mut() {
        *first = format!("{}: {first}", clean::sentence(lifecycle.subject.told(lang)));
    }
    page.parts(Ink::Plain, &parts);
}
