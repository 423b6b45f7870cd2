//! Tables of what exists: what Rook should have created, the verdict on each device, port usage.

use super::words::told;
use maud::{Markup, html};

use super::{Part, Section};
use crate::check::Text;
use crate::report::Overview;
use crate::say;

/// Rows that are shown at once; a longer table is folded.
const ROWS: usize = 30;

pub(super) fn sections(part: &Part<'_>) -> Vec<Section> {
    let full = part.report.overviews.iter().filter(|it| !it.rows.is_empty() || !it.blind.is_empty());
    full.map(section).collect()
}

fn section(overview: &Overview) -> Section {
    let (name, title) = match overview.name.as_str() {
        "inventory" => ("inventory", say!("Inventory: what Rook should have created")),
        "devices" => ("devices", say!("Devices")),
        "ports" => ("ports", say!("Ports on the nodes")),
        _ => ("table", say!("{}", overview.title)),
    };
    let table = html! { @if !overview.rows.is_empty() { (sideways(&title, table(overview, &title))) } };
    let count = overview.rows.len();
    let body = html! {
        @if count > ROWS { details.rest { summary { (told(&say!("{} rows", count))) } (table) } } @else { (table) }
        @for gaps in &overview.blind { p.note { (told(&say!("Not seen: {}", gaps))) } }
    };
    Section { name, title, count: Some(count), body }
}

fn table(overview: &Overview, title: &Text) -> Markup {
    html! {
        table.wide {
            caption.unseen { (told(title)) }
            thead { tr { @for column in &overview.columns { th scope="col" { (column) } } } }
            tbody {
                @for row in &overview.rows {
                    tr {
                        @for (at, cell) in row.iter().enumerate() {
                            @if at == 0 { th scope="row" { (cell) } } @else { td { (cell) } }
                        }
                    }
                }
            }
        }
    }
}

/// Content that may be wider than the window scrolls horizontally, also by keyboard, instead of the whole page.
pub(super) fn sideways(label: &Text, inside: Markup) -> Markup {
    html! { div.sideways role="group" aria-label=(told(label)) tabindex="0" { (inside) } }
}

/// The list of the first so many items, and below it that of the rest, folded.
pub(super) fn folding<T>(items: &[T], most: usize, list: impl Fn(&[T]) -> Markup) -> Markup {
    let (first, rest) = items.split_at(items.len().min(most));
    html! {
        (list(first))
        @if !rest.is_empty() { details.rest { summary { (told(&say!("and {} more", rest.len()))) } (list(rest)) } }
    }
}
