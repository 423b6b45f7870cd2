//! The tables of `top`.

mod space;

use std::collections::BTreeSet;

use comfy_table::{CellAlignment, ColumnConstraint, ContentArrangement, presets};

use super::osds::{self, Value};
use super::volumes::{self, Kind};
use super::{Sample, SortBy, Table};
use crate::clean::{clean, sentence};
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::say;
use crate::usage::size;

/// Without `-v`.
const ROWS: usize = 20;
const BAR: usize = 8;

#[derive(Clone, Copy)]
pub(crate) struct Style {
    pub width: usize,
    pub verbose: bool,
    pub lang: Lang,
    pub sort_by: Option<SortBy>,
}

pub(crate) fn render(samples: &[Sample], style: Style) -> String {
    let mut page = Page::new(style.width);
    for sample in samples {
        if samples.len() > 1 {
            page.heading(&sentence(&sample.cluster));
        }
        match &sample.table {
            Some(Table::Volumes(rows)) if rows.is_empty() => {
                page.line("", Ink::Plain, &say!("no I/O was measured").told(style.lang))
            }
            Some(Table::Volumes(rows)) => volumes(&mut page, rows, style),
            Some(Table::Osds(rows)) => osds(&mut page, rows, style),
            Some(Table::Space(it)) => space::draw(&mut page, it, style),
            None => {}
        }
        for note in &sample.not_measured {
            page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &sentence(say!("not measured: {}", note).told(style.lang)));
        }
    }
    page.finish()
}

fn bar(value: f64, most: f64) -> String {
    format!("{:BAR$}", "█".repeat(((value / most * BAR as f64).round() as usize).min(BAR)))
}

fn number(value: Option<f64>) -> String {
    value.map_or("-".into(), |it| format!("{it:.*}", usize::from(it < 10.0 && it.fract() > 0.0)))
}

/// The first columns are names, which may wrap. The last is the bar.
fn table<const N: usize>(
    page: &mut Page,
    head: [&str; N],
    names: usize,
    rows: impl ExactSizeIterator<Item = [String; N]>,
    style: Style,
) {
    let (mut table, count) = (comfy_table::Table::new(), rows.len());
    let shown = if style.verbose { count } else { ROWS.min(count) };
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Dynamic);
    table.set_width(u16::try_from(page.width()).unwrap_or(u16::MAX));
    table.set_header(head).add_rows(rows.take(shown).map(|row| row.map(|it| clean(&it, 200))));
    for (at, column) in table.column_iter_mut().enumerate() {
        column.set_padding((0, if at + 1 == N { 0 } else { 2 }));
        if at >= names {
            column.set_constraint(ColumnConstraint::ContentWidth);
            column.set_cell_alignment(if at + 1 == N { CellAlignment::Left } else { CellAlignment::Right });
        }
    }
    page.table(&table, std::iter::repeat(Ink::Plain));
    if shown < count {
        page.line("", Ink::Dim, &say!("and {} more (-v)", count - shown).told(style.lang));
    }
}

pub(super) fn label(row: &volumes::Row) -> Text {
    match row.kind {
        Kind::Pvc => say!("{}/{}", row.namespace.as_deref().unwrap_or_default(), row.name),
        _ if !row.shared_by.is_empty() => say!("{} together", crate::lang::listed(row.shared_by.iter().take(4))),
        Kind::Image => say!("RBD image {}", row.name),
        Kind::Directory => say!("{} {}", "CephFS", row.name),
        Kind::S3 => say!("{} {}", "S3", row.name),
        Kind::Recovery => say!("recovery"),
        Kind::Scrub => say!("scrub of {}", row.name),
        Kind::Pool => say!("other I/O in {}", row.name),
    }
}

fn first_of<T: ToString + Ord>(all: &BTreeSet<T>) -> String {
    let first = all.first().map(T::to_string).unwrap_or_default();
    if all.len() > 1 { format!("{first} +{}", all.len() - 1) } else { first }
}

/// Its pod, or else its address.
pub(super) fn client(row: &volumes::Row) -> String {
    if row.pods.is_empty() { first_of(&row.clients) } else { first_of(&row.pods) }
}

fn volumes(page: &mut Page, rows: &[volumes::Row], style: Style) {
    let most = rows.iter().map(|it| volumes::value(it, style.sort_by)).fold(0.0, f64::max);
    let cells = rows.iter().map(|row| {
        let [read, write] = row.io.map_or(["-".into(), "-".into()], |io| [io.read, io.write].map(|it| size(it.bytes)));
        let (iops, latency) = (number(row.io.map(|it| it.total().ops)), number(row.total().latency_ms));
        [
            label(row).told(style.lang),
            client(row),
            first_of(&row.nodes),
            iops,
            read,
            write,
            latency,
            bar(volumes::value(row, style.sort_by), most),
        ]
    });
    table(page, ["PVC", "POD", "NODE", "IOPS", "READ/s", "WRITE/s", "LAT ms", ""], 3, cells, style);
    if rows.iter().any(|it| it.kind <= Kind::Directory && it.total().latency_ms.is_none()) {
        page.hang(
            &[],
            Ink::Dim,
            &say!("CephFS reports latency only in `ceph fs perf stats`, which needs the mgr module stats")
                .told(style.lang),
        );
    }
}

fn osds(page: &mut Page, rows: &[osds::Row], style: Style) {
    let most = rows.iter().map(|it| osds::value(it, style.sort_by)).fold(0.0, f64::max);
    let beside = |it: Value| format!("{} ({})", number(it.own), number(it.peers));
    let cells = rows.iter().map(|row| {
        let latency = if row.is_up { beside(row.latency_ms) } else { "down".into() };
        [
            format!("osd.{}", row.id),
            row.class.clone(),
            row.node.clone(),
            row.device.clone(),
            latency,
            beside(row.used_percent),
            beside(row.pgs),
            bar(osds::value(row, style.sort_by), most),
        ]
    });
    table(page, ["OSD", "CLASS", "NODE", "DEVICE", "COMMIT ms", "USED %", "PGS", ""], 4, cells, style);
    page.hang(
        &[],
        Ink::Dim,
        &say!("in brackets: the median of its device class; -: idle, or not measured").told(style.lang),
    );
    let slow =
        rows.iter().filter_map(|it| Some(say!("osd.{} is far slower than its peers: {}", it.id, it.slow?.text())));
    let fuller =
        rows.iter().filter(|it| it.is_fuller()).take(3).map(|it| say!("osd.{} is far fuller than its peers", it.id));
    slow.chain(fuller).for_each(|it| page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &it.told(style.lang)));
}
