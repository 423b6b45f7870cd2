//! Information other than faults, and the checks that found nothing: for `-v`.

use std::collections::BTreeSet;

use comfy_table::{ContentArrangement, Table, presets};

use super::cause::remedy;
use super::format::severity;
use crate::page::{Ink, Page};
use crate::report::{Check, CheckStatus, Finding, Report};
use crate::say;

/// Additional information that belongs to no root cause.
pub(super) fn context(page: &mut Page, report: &Report, shown: &BTreeSet<&str>) {
    let is_beside = |finding: &&Finding| finding.suppressed.is_none() && !shown.contains(finding.id.as_str());
    let beside: Vec<&Finding> = report.findings.iter().filter(is_beside).collect();
    if beside.is_empty() {
        return;
    }
    page.heading(&say!("WORTH KNOWING").told(report.lang));
    for finding in beside {
        page.coded(severity(finding.severity), &finding.code, Ink::Plain, &finding.summary);
        remedy(page, report, finding);
    }
}

/// Shows what exists, apart from faults.
pub(super) fn overviews(page: &mut Page, report: &Report) {
    for overview in &report.overviews {
        page.heading(&overview.title);
        if !overview.rows.is_empty() {
            let mut table = Table::new();
            table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Dynamic);
            table.set_width(u16::try_from(page.width()).unwrap_or(u16::MAX));
            table.set_header(&overview.columns).add_rows(&overview.rows);
            table.column_iter_mut().for_each(|column| {
                column.set_padding((0, 2));
            });
            page.table(&table, std::iter::repeat(Ink::Plain));
        }
        for gaps in &overview.blind {
            page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, gaps);
        }
    }
}

/// Checks that passed or do not apply, shown on request.
pub(super) fn checks(page: &mut Page, report: &Report) {
    if report.checks.iter().all(|check| check.status == CheckStatus::Found) {
        return;
    }
    page.heading(&say!("CHECKS WITHOUT A FINDING").told(report.lang));
    for check in &report.checks {
        let (ink, mark, reason) = match check.status {
            CheckStatus::Passed => (Ink::Good, "✔", String::new()),
            CheckStatus::NotApplicable => (Ink::Dim, "-", reason(check)),
            CheckStatus::Unknown => (Ink::Unknown, "?", reason(check)),
            CheckStatus::Found => continue,
        };
        page.coded((ink, mark), &check.code, Ink::Plain, &format!("{}{reason}", check.name));
    }
}

fn reason(check: &Check) -> String {
    check.reason.as_ref().map(|reason| format!(": {reason}")).unwrap_or_default()
}
