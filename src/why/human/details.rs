//! The sections of the screen that show the object's state and its path.

use std::collections::BTreeSet;

use crate::check::Confidence;
use crate::clean::{clean, quote, telling};
use crate::page::{Ink, Node, Page};
use crate::report::brief::excerpt;
use crate::report::human::route;
use crate::report::{Finding, Report};
use crate::say;
use crate::why::Subject;
use crate::why::details::{Details, Line};

/// Columns for a VolumeAttachment, whose name is a long hash.
const ATTACHMENT: usize = 29;
const ERRORS: usize = 2;
const SETTINGS: usize = 2;

pub(super) fn draw(page: &mut Page, report: &Report, subject: &Subject, root: Option<&Finding>, verbose: bool) {
    let lang = report.lang;
    let steps = |page: &mut Page| {
        if let Some(steps) = subject.route.as_ref().filter(|it| verbose || it.is_request || it.has_stopped()) {
            route::draw(page, steps, lang);
        }
    };
    let Details { status: Some(status), warning_event, errors, path, path_omitted, settings, load, .. } =
        Details::new(subject, &report.concerns, lang, verbose)
    else {
        return steps(page);
    };
    page.heading(&say!("STATE").told(lang));
    page.tree("  ", &[node(&status, true)]);
    let is_new = |error: &&String| warning_event.as_ref().is_none_or(|it| it.message != **error);
    if let Some(error) = status.error.as_ref().filter(is_new) {
        page.hang(&[(Ink::Plain, "    ")], Ink::Plain, error);
    }
    if let Some(event) = &warning_event {
        let at = event.at.map(|it| it.strftime(" · %F %TZ").to_string()).unwrap_or_default();
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &format!("Warning {} · {}{at}", event.reason, event.object));
        page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &event.message);
    }
    // A cause that is certain needs no more evidence, and a healthy object has no errors that matter.
    let is_open = root.map_or(subject.has_fault(), |it| it.confidence < Confidence::High);
    let shown = [&status].into_iter().chain(&path).filter_map(|it| it.error.as_ref());
    let shown = shown.chain(warning_event.as_ref().map(|it| &it.message));
    let shown = BTreeSet::from_iter(
        shown.chain(root.iter().flat_map(|it| &it.evidence).map(|it| &it.excerpt)).map(|it| quote(it)),
    );
    let errors = errors.iter().filter(|it| (is_open || verbose) && !shown.contains(&it.quote));
    for error in errors.take(if verbose { usize::MAX } else { ERRORS }) {
        let count = if error.count > 1 { format!(" · ×{}", error.count) } else { String::new() };
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &format!("{}{count}", error.from));
        let text = if verbose { error.quote.clone() } else { excerpt(&error.quote, page.room(3)) };
        page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &text);
    }
    steps(page);
    if !path.is_empty() || !settings.is_empty() {
        page.heading(&say!("WHAT IT NEEDS").told(lang));
    }
    let mut quoted = vec![status.error.as_ref()];
    let nodes = path.iter().map(|part| {
        let mut node = node(part, verbose);
        if let Some(error) = part.error.as_ref().filter(|it| is_new(it) && !quoted.contains(&Some(it))) {
            quoted.push(Some(error));
            node.notes.push((Ink::Dim, if verbose { error.clone() } else { telling(error, page.room(2)) }));
        }
        node
    });
    let nodes = Vec::from_iter(nodes);
    page.tree("  ", &nodes);
    if path_omitted > 0 {
        let more = if verbose { say!("and {} more", path_omitted) } else { say!("and {} more (-v)", path_omitted) };
        page.line("  ", Ink::Dim, &more.told(lang));
    }
    if !settings.is_empty() {
        let shown = if verbose { settings.len() } else { SETTINGS.min(settings.len()) };
        let names = match (settings[..shown].join(", "), subject.path.settings.len() - shown) {
            (names, 0) => say!("{}", names),
            (names, more) => say!("{} and {} more", names, more),
        };
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &say!("settings: {}", names).told(lang));
    }
    if !load.is_empty() {
        page.heading(&say!("LATENCY AND LOAD").told(lang));
    }
    load.iter().for_each(|it| page.hang(&[(Ink::Plain, "  ")], Ink::Plain, it));
}

fn node(part: &Line, full: bool) -> Node {
    let text = match part.object.as_str() {
        "" => part.state.clone(),
        name if !full && name.starts_with("VolumeAttachment ") => {
            format!("{} · {}", clean(name, ATTACHMENT), part.state)
        }
        name => format!("{name} · {}", part.state),
    };
    let concern = part.concern.as_ref().map(|it| format!(" · {it}")).unwrap_or_default();
    Node::new(part.depth, part.mark, text + &concern)
}
