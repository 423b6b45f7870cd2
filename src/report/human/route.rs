//! The hops of a request or of a daemon's start, in one paragraph.

use rookdoctor_engine::route::{Outcome, Route};

use crate::lang::Lang;
use crate::page::{Ink, Page};
use crate::{clean, say};

pub(crate) fn draw(page: &mut Page, route: &Route, lang: Lang) {
    let hops = route.hops.iter().map(|hop| {
        let mark = match hop.outcome {
            Outcome::Passed => "✔",
            Outcome::InProgress => "→",
            Outcome::Failed => "✖",
            Outcome::Unknown => "?",
        };
        format!("{mark} {}", clean::sentence(hop.name.told(lang)))
    });
    let mut parts = Vec::from_iter(hops);
    if let Some(first) = parts.first_mut() {
        *first = format!("{}: {first}", clean::sentence(route.subject.told(lang)));
    }
    page.parts(Ink::Plain, &parts);
    if let Some(command) = route.hops.last().and_then(|it| it.repeat.as_ref()) {
        page.line("  ", Ink::Dim, &say!("repeat the test:").told(lang));
        page.line("    ", Ink::Plain, &clean::sentence(command));
    }
}
