//! Findings that someone accepted: one line each, followed by their consequences that still count.

use std::collections::BTreeSet;

use super::{Look, tree};
use crate::page::{Ink, Page};
use crate::report::{Finding, Report, Suppressions, Unread, Unused};
use crate::say;

/// Data that another tool's bundle cannot contain gets a line only on request.
const NOT_CAPTURED: &str = "not-captured";

/// Draws all suppressed findings with what hangs below them, and adds that to what was shown.
pub(super) fn draw<'r>(page: &mut Page, report: &'r Report, shown: &mut BTreeSet<&'r str>, look: Look) {
    let all: Vec<&Finding> = report.findings.iter().filter(|finding| finding.suppressed.is_some()).collect();
    let Suppressions { unused, unread } = &report.suppressions;
    let unread: Vec<&Unread> = unread.iter().filter(|it| look.verbose || it.why != NOT_CAPTURED).collect();
    if all.is_empty() && unused.is_empty() && unread.is_empty() {
        return;
    }
    page.heading(&say!("SUPPRESSED ({})", all.len()).told(report.lang));
    for &finding in &all {
        let told = finding.suppressed.as_ref().map(|it| it.told().told(report.lang)).unwrap_or_default();
        let first = [(Ink::Dim, "- "), (Ink::Bold, finding.code.as_str()), (Ink::Plain, " ")];
        page.hang(&first, Ink::Plain, &format!("{}: {told}", finding.object()));
        shown.insert(finding.id.as_str());
        if finding.causes.is_empty() && report.below(finding).iter().any(|it| !shown.contains(&*it.id) && it.counts()) {
            let left = say!("its consequences are not suppressed, and still count");
            page.hang(&[(Ink::Plain, "  ")], Ink::Warning, &left.told(report.lang));
            tree::draw(page, report, finding, shown, look);
        }
    }
    for Unused { code, object, suppression } in unused {
        let told = say!("matches nothing: {} {}: {}", code, object, suppression.told());
        page.hang(&[(Ink::Dim, "- ")], Ink::Dim, &told.told(report.lang));
    }
    for Unread { from, message, .. } in unread {
        let told = say!("not read, so it suppresses nothing: {}: {}", from, message);
        page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &told.told(report.lang));
    }
}
