//! `checks`: the catalogue.

pub mod markdown;
pub mod pages;

use std::path::Path;

use comfy_table::{ColumnConstraint, ContentArrangement, Table, Width, presets};
use serde::Serialize;

use crate::check::{Area, Check};
use crate::cli::Format;
use crate::exit::Failed;
use crate::lang::{Lang, phrase};
use crate::page::{Ink, Page};
use crate::report::title::finds;
use crate::say;
use crate::screen::Screen;

/// A check as the catalogue lists it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Entry {
    code: &'static str,
    name: &'static str,
    area: &'static str,
    finds: String,
    reads: Vec<&'static str>,
    /// The tool can fix what it finds, where that is safe.
    can_fix: bool,
}

/// The checks of one area, for `explain`.
pub(super) fn of_area(area: Area, format: Format, lang: Lang, screen: &Screen) -> anyhow::Result<()> {
    let checks = crate::checks::ALL.iter().filter(|check| check.area == area);
    let entries: Vec<Entry> = checks.map(|check| entry(check, lang)).collect();
    super::print(screen, format, &entries, |entries| human(entries, lang, screen.width))
}

pub(super) fn run(pages: Option<&Path>, format: Format, lang: Lang, screen: &Screen) -> Result<(), Failed> {
    if let Some(directory) = pages {
        let count = pages::write(directory).map_err(Failed::usage)?;
        return Ok(screen.show(&format!("wrote {count} pages to {}\n", directory.display()))?);
    }
    if format == Format::Markdown {
        return Ok(screen.write(&markdown::catalogue())?);
    }
    let entries: Vec<Entry> = crate::checks::ALL.iter().map(|check| entry(check, lang)).collect();
    Ok(super::print(screen, format, &entries, |entries| human(entries, lang, screen.width))?)
}

fn entry(check: &Check, lang: Lang) -> Entry {
    Entry {
        code: check.code,
        name: check.name,
        area: check.area.prefix(),
        finds: finds(check, lang).unwrap_or_default(),
        reads: reads(check),
        can_fix: check.cures.is_some(),
    }
}

/// Describes what a check prefetches; follow-up reads on suspicion are not known in advance.
pub(super) fn reads(check: &Check) -> Vec<&'static str> {
    check.needs.iter().map(|row| row.describe()).collect()
}

fn human(entries: &[Entry], lang: Lang, width: usize) -> String {
    let mut page = Page::new(width);
    for area in Area::ALL {
        let mut entries = entries.iter().filter(|entry| entry.area == area.prefix()).peekable();
        if entries.peek().is_none() {
            continue;
        }
        if !page.is_empty() {
            page.blank();
        }
        page.line("", Ink::Bold, &format!("{}  {}", area.prefix(), phrase(area.title()).told(lang)));
        for line in table(entries, width).lines() {
            page.line("  ", Ink::Plain, line.trim_end());
        }
    }
    page.blank();
    page.line("", Ink::Dim, &say!("kubectl rookdoctor explain CODE shows the documentation for a check").told(lang));
    page.finish()
}

fn table<'e>(entries: impl Iterator<Item = &'e Entry>, width: usize) -> Table {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Dynamic);
    table.set_width(u16::try_from(width).unwrap_or(120).saturating_sub(2));
    table.add_rows(entries.map(|entry| [entry.code.to_owned(), entry.name.to_owned(), entry.finds.clone()]));
    let fixed = |width| ColumnConstraint::Absolute(Width::Fixed(width));
    table.set_constraints([fixed(9), fixed(31)]);
    for column in table.column_iter_mut() {
        column.set_padding((0, 1));
    }
    table
}
