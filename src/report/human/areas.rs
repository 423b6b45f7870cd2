//! The branches of the tree, from the ground up, each with its state: for `-v`.

use comfy_table::{CellAlignment, ContentArrangement, Table, presets};

use crate::check::{Area, Severity};
use crate::lang::{Lang, phrase};
use crate::page::{Ink, Page};
use crate::report::{CheckStatus, Report};
use crate::say;

pub(super) fn draw(page: &mut Page, report: &Report) {
    let states: Vec<(Area, State)> =
        Area::ALL.iter().filter_map(|area| Some((*area, State::of(report, *area)?))).collect();
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
    let columns = [say!("critical"), say!("warning"), say!("info"), say!("unknown"), say!("passed")];
    let columns = columns.map(|column| column.told(report.lang));
    table.set_header(["", "", ""].into_iter().chain(columns.iter().map(String::as_str)));
    for (area, state) in &states {
        let (_, mark) = state.ink_and_mark();
        let [critical, warning, info, unknown, passed] = state.cells(report.lang);
        let title = phrase(area.title()).told(report.lang);
        table.add_row([mark, area.prefix(), &title, &critical, &warning, &info, &unknown, &passed]);
    }
    for (at, column) in table.column_iter_mut().enumerate() {
        column.set_padding((0, 1));
        if at > 2 {
            column.set_cell_alignment(CellAlignment::Right);
        }
    }
    page.heading(&say!("THE TREE, FROM THE GROUND UP").told(report.lang));
    page.table(&table, states.iter().map(|(_, state)| state.ink_and_mark().0));
}

/// The combined result of one area's checks.
#[derive(Default)]
struct State {
    critical: usize,
    warning: usize,
    info: usize,
    unknown: usize,
    passed: usize,
    suppressed: usize,
    has_cause: bool,
}

impl State {
    /// None if no check of the area was selected.
    fn of(report: &Report, area: Area) -> Option<Self> {
        let mut state = Self { has_cause: report.concerns.has_cause_in(area), ..Self::default() };
        let checks = report.checks_of(area);
        for check in &checks {
            match check.status {
                CheckStatus::Found | CheckStatus::NotApplicable => {}
                CheckStatus::Passed => state.passed += 1,
                CheckStatus::Unknown => state.unknown += 1,
            }
        }
        for finding in report.findings.iter().filter(|finding| finding.area == area.prefix()) {
            match finding.severity {
                _ if finding.suppressed.is_some() => state.suppressed += 1,
                _ if report.waiting.contains(&finding.id) => state.warning += 1,
                Severity::Critical => state.critical += 1,
                Severity::Warning => state.warning += 1,
                Severity::Info => state.info += 1,
            }
        }
        (!checks.is_empty()).then_some(state)
    }

    fn ink_and_mark(&self) -> (Ink, &'static str) {
        match self {
            Self { critical: 1.., .. } => (Ink::Critical, "✖"),
            Self { warning: 1.., .. } | Self { has_cause: true, .. } => (Ink::Warning, "▲"),
            Self { unknown: 1.., .. } => (Ink::Unknown, "?"),
            Self { passed: 1.., .. } | Self { info: 1.., .. } | Self { suppressed: 1.., .. } => (Ink::Good, "✔"),
            _ => (Ink::Dim, "-"),
        }
    }

    fn cells(&self, lang: Lang) -> [String; 5] {
        let cell = |count: usize| if count == 0 { String::new() } else { count.to_string() };
        let nothing = self.suppressed + self.passed + self.unknown + self.info + self.warning + self.critical == 0;
        let passed = if nothing { say!("n/a").told(lang) } else { cell(self.passed) };
        [cell(self.critical), cell(self.warning), cell(self.info), cell(self.unknown), passed]
    }
}

/// A code begins with the prefix of its area.
pub(in crate::report) fn area_of(code: &str) -> Option<Area> {
    let prefix = code.trim_end_matches(|c: char| c.is_ascii_digit());
    Area::ALL.iter().copied().find(|area| area.prefix() == prefix)
}
