//! Missing data, grouped by what would make it available.

use super::words::told;
use std::collections::BTreeSet;

use maud::{Markup, html};

use super::{Part, Section, tables};
use crate::report::{Unseen, need};
use crate::say;

/// Facts named per reason; the rest is folded.
const FACTS: usize = 6;

pub(super) fn section(part: &Part<'_>) -> Option<Section> {
    let groups = need::groups(&part.report.unknowns);
    let table = html! {
        table.wide {
            caption.unseen { (told(&say!("What could not be seen, why, and how to see it"))) }
            thead {
                tr {
                    th scope="col" { (told(&say!("What"))) }
                    th scope="col" { (told(&say!("Why"))) }
                    th scope="col" { (told(&say!("How to see it"))) }
                    th scope="col" { (told(&say!("Affected checks"))) }
                }
            }
            tbody { @for group in &groups { (row(group)) } }
        }
    };
    let title = say!("What could not be seen");
    let body = tables::sideways(&title, table);
    (!groups.is_empty()).then_some(Section { name: "unseen", title, count: Some(part.report.unknowns.len()), body })
}

fn row(group: &[&Unseen]) -> Markup {
    let Some(same) = group.first() else { return html! {} };
    let blinds: BTreeSet<&str> = group.iter().flat_map(|unseen| &unseen.blinds).map(String::as_str).collect();
    let list = |facts: &[&Unseen]| html! { ul.plain { @for unseen in facts { li { (unseen.fact) } } } };
    html! {
        tr {
            th scope="row" { (tables::folding(group, FACTS, list)) }
            td { (same.message) }
            td { (same.need) }
            td { @for code in blinds { code { (code) } " " } }
        }
    }
}
