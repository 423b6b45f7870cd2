//! The report as Markdown, for tickets and chat: the verdict, each root cause with its evidence, remedy and
//! consequences, and what could not be seen.

use std::collections::BTreeSet;
use std::fmt::Write;

use super::timeline::{Line, chosen, folded, label};
use super::{CheckStatus, Document, Evidence, Finding, Report, Suppressions, Unread, Unused, headline, words};
use crate::check::{Area, FixKind, Severity};
use crate::lang::{Lang, Text, phrase};
use crate::page::markdown::{code, fenced, plain};
use crate::report::consequences::{self, Consequence};
use crate::report::next;
use crate::{pages, say};

/// The whole document.
pub fn markdown(document: &Document) -> String {
    let mut pages: Vec<String> = document.reports().iter().map(page).collect();
    if document.is_of_contexts() {
        pages.push(summary(document.reports()));
    }
    pages.join("\n---\n\n")
}

/// A line of the page. Writing to a string does not fail.
macro_rules! line {
    ($text:expr, $($said:tt)*) => {{
        let _ = writeln!($text, $($said)*);
    }};
}

fn page(report: &Report) -> String {
    let mut text = String::new();
    verdict(&mut text, report);
    for (at, root) in report.roots().enumerate() {
        line!(text, "\n## {}\n", say!("Root cause {}: {} {}", at + 1, root.code, root.name).told(report.lang));
        root_cause(&mut text, report, root);
    }
    suppressed(&mut text, report);
    timeline(&mut text, report);
    others(&mut text, report);
    areas(&mut text, report);
    unknowns(&mut text, report);
    text
}

fn verdict(text: &mut String, report: &Report) {
    let lang = report.lang;
    let cluster = report.cluster.as_ref();
    let name = report.cluster_name().map_or_else(|| say!("no CephCluster was seen").told(lang), |it| plain(&it));
    let context = report.context.as_ref().map(|context| plain(&format!("{context} · "))).unwrap_or_default();
    let vitals: String = headline::vitals(report).iter().map(|sign| format!(" · {}", plain(sign))).collect();
    line!(text, "# {}\n", plain(&headline::short(report)));
    line!(text, "{context}{}{vitals}\n", say!("{}: {}", name, report.verdict.text()).told(lang));
    for (label, parts) in report.impact_lines() {
        line!(text, "**{label}:** {}\n", plain(&parts.join(" · ")));
    }
    let version = |name: &str, version: Option<&String>| version.map(|version| format!("{name} {}", plain(version)));
    let parts = [
        version("Rook", cluster.and_then(|it| it.rook_version.as_ref())),
        version("Ceph", cluster.and_then(|it| it.ceph_version.as_ref())),
        version("Kubernetes", cluster.and_then(|it| it.kubernetes_version.as_ref())),
        Some(say!("seen {}", report.observed_at).told(lang)),
        Some(format!("kubectl-rookdoctor {}", report.tool.version)),
    ];
    line!(text, "{}", parts.into_iter().flatten().collect::<Vec<_>>().join(" · "));
    let scope = [words::waiting(report), report.coverage_line()].into_iter().flatten().map(|it| it.told(lang));
    for note in headline::degraded(report).iter().chain(&Vec::from_iter(scope)).chain(&report.notes) {
        line!(text, "\n> {}", plain(note));
    }
    if let Some(next) = headline::first_root(report).and_then(|root| next::command(report, root)) {
        line!(text, "\n{}", say!("**Next:** {}", code(&next)).told(lang));
    }
}

fn root_cause(text: &mut String, report: &Report, root: &Finding) {
    let lang = report.lang;
    let severity = root.severity.text();
    let state = root.since.map_or(severity.clone(), |since| say!("{}, {}", severity, root.began(&say!("{}", since))));
    let is_headline = headline::near(report, &root.summary) == headline::short(report);
    line!(text, "{}", if is_headline { state } else { say!("**{}** ({})", plain(&root.summary), state) }.told(lang));
    if let Some(note) = root.expired_note() {
        line!(text, "\n{}", plain(&note.told(lang)));
    }
    line!(text, "");
    root.explanation().iter().for_each(|line| line!(text, "- {}", plain(&line.told(lang))));
    if root.unexplained {
        let alone = say!("A symptom with no known cause: none of the checks found what causes it.");
        line!(text, "\n{}", alone.told(lang));
    }
    if let Some(open) = root.open_checks() {
        line!(text, "\n{}", open.told(lang));
    }
    line!(text, "\n{}", say!("**What to do:** {}", plain(&root.remedy.summary)).told(lang));
    if let Some(diff) = report.diff_of(root) {
        let lines =
            diff.lines.iter().map(|it| format!("\n{} {}: {}", if it.is_added { '+' } else { '-' }, it.field, it.value));
        fenced(text, "diff", &format!("@@ {} @@{}", diff.caption(lang), String::from_iter(lines)));
    }
    if root.remedy.fix == FixKind::Auto && next::has_runbook(report, root) {
        fenced(text, "sh", &next::fix(report, root));
        line!(text, "\n{}", say!("or manually").told(lang));
    }
    if !root.remedy.commands.is_empty() {
        fenced(text, "sh", &root.remedy.commands.join("\n"));
    }
    let page = match pages::address(&root.code) {
        Some(address) => format!("[{}]({address})", root.code),
        None => code(&root.page),
    };
    line!(text, "\n{} {page}", say!("Documentation for this check:").told(lang));
    if !root.evidence.is_empty() {
        line!(text, "\n**{}**\n", say!("How we know").told(lang));
        root.evidence.iter().for_each(|evidence| line!(text, "{}", quoted(evidence)));
    }
    let below = consequences::all(report, root, &mut [root.id.as_str()].into());
    if !below.is_empty() {
        let explains = headline::follows(below.len());
        line!(text, "\n**{}**\n", explains.told(lang));
        for Consequence { finding, depth, .. } in below {
            line!(text, "{}- {} {}", "  ".repeat(depth - 1), finding.code, plain(&finding.summary));
        }
    }
}

fn quoted(evidence: &Evidence) -> String {
    let field = evidence.field.as_ref().map(|field| format!(" · {}", code(field))).unwrap_or_default();
    let at = evidence.at.map(|at| format!(" · {at}")).unwrap_or_default();
    let excerpt = if evidence.excerpt.is_empty() { String::new() } else { format!(": {}", code(&evidence.excerpt)) };
    format!("- {}{field}{at}{excerpt}", plain(&evidence.from))
}

/// Lines of a story; the rest is counted.
const LINES: usize = 60;

/// Events in order.
fn timeline(text: &mut String, report: &Report) {
    let Some(timeline) = &report.timeline else { return };
    let lang = report.lang;
    line!(text, "\n## {}\n", say!("Timeline (UTC)").told(lang));
    let lines = folded(timeline, false);
    let shown = chosen(&lines, LINES);
    if !lines.is_empty() {
        header(text, [say!("time"), say!(""), say!("kind"), say!("what"), say!("from")], lang);
    }
    for Line { mark, more, last } in shown.iter().map(|&at| &lines[at]) {
        let sign = match (mark.first_bad, mark.bad) {
            (true, _) => format!("**{}**", say!("first bad").told(lang)),
            (_, true) => say!("bad").told(lang),
            _ => String::new(),
        };
        let until = last.strftime("%F %TZ");
        let [what, from] = [&mark.what, &mark.from].map(|cell| plain(cell));
        let what = if *more > 0 { say!("{} (and {} similar, until {})", what, more, until).told(lang) } else { what };
        let kind = plain(&label(mark, lang));
        line!(text, "| {} | {sign} | {kind} | {what} | {from} |", mark.at.strftime("%F %TZ"));
    }
    let left = lines.len() - shown.len();
    let left = [
        (left > 0).then(|| say!("lines not shown: {}", left)),
        (timeline.left_out > 0).then(|| say!("entries omitted, or without a timestamp: {}", timeline.left_out)),
    ];
    left.iter().flatten().for_each(|left| line!(text, "\n{}", left.told(lang)));
    timeline.blind.iter().for_each(|gaps| line!(text, "\n{}", say!("not seen: {}", plain(gaps)).told(lang)));
}

/// All contexts at a glance.
fn summary(reports: &[Report]) -> String {
    let head = [say!("context"), say!("cluster"), say!("verdict"), say!("first root cause"), say!("unknown")];
    let lang = reports.first().map(|report| report.lang).unwrap_or_default();
    let mut text = String::new();
    line!(text, "## {}\n", say!("All contexts").told(lang));
    header(&mut text, head, lang);
    for report in reports {
        let name = plain(&report.cluster_name().unwrap_or_default());
        let root = headline::first_root(report);
        let root = root.map(|root| format!("{} {}", root.code, plain(&root.summary))).unwrap_or_default();
        let unknown = words::count(report, CheckStatus::Unknown);
        let context = plain(report.context.as_deref().unwrap_or_default());
        line!(text, "| {context} | {name} | {} | {root} | {unknown} |", report.verdict.text().told(lang));
    }
    text
}

/// Whether it counts and follows from nothing but what is suppressed.
fn is_left(told: &BTreeSet<&str>, finding: &Finding) -> bool {
    finding.counts() && !told.contains(finding.id.as_str())
}

/// Ids of the root causes and of what follows from them.
fn told_with_roots(report: &Report) -> BTreeSet<&str> {
    let told = report.roots().flat_map(|root| report.below(root).into_iter().chain([root]));
    told.map(|finding| finding.id.as_str()).collect()
}

/// Findings that someone accepted, and their consequences that still count.
fn suppressed(text: &mut String, report: &Report) {
    let lang = report.lang;
    let told = |it: &Finding| Some((it.code.clone(), it.object().to_owned(), it.suppressed.as_ref()?.told()));
    let all: Vec<_> = report.findings.iter().filter_map(told).collect();
    let Suppressions { unused, unread } = &report.suppressions;
    let unread: Vec<&Unread> = unread.iter().filter(|it| it.why != "not-captured").collect();
    if all.is_empty() && unused.is_empty() && unread.is_empty() {
        return;
    }
    line!(text, "\n## {}\n", say!("Suppressed ({})", all.len()).told(lang));
    for (code, object, told) in &all {
        line!(text, "- {code} {}: {}", plain(object), plain(&told.told(lang)));
    }
    let with_roots = told_with_roots(report);
    for it in report.findings.iter().filter(|finding| !all.is_empty() && is_left(&with_roots, finding)) {
        line!(text, "- {}", say!("still counts: {} {}", it.code, plain(&it.summary)).told(lang));
    }
    for Unused { code, object, suppression } in unused {
        let told = plain(&suppression.told().told(lang));
        line!(text, "- {}", say!("matches nothing: {} {}: {}", code, plain(object), told).told(lang));
    }
    for Unread { from, message, .. } in unread {
        line!(text, "- {}", say!("not read, so it suppresses nothing: {}: {}", plain(from), plain(message)).told(lang));
    }
}

/// Findings that are neither a root cause nor explained by one.
fn others(text: &mut String, report: &Report) {
    let with_roots = told_with_roots(report);
    let told = |it: &Finding| with_roots.contains(it.id.as_str()) || it.suppressed.is_some();
    // Consequences of suppressed findings are shown with them.
    let suppressed = report.findings.iter().any(|it| it.suppressed.is_some());
    let left = |it: &Finding| suppressed && is_left(&with_roots, it);
    let others: Vec<&Finding> = report.findings.iter().filter(|it| !told(it) && !left(it)).collect();
    if others.is_empty() {
        return;
    }
    line!(text, "\n## {}\n", say!("Worth knowing").told(report.lang));
    for finding in others {
        let mark = finding.severity.text().told(report.lang);
        let mark = if finding.severity == Severity::Info { "" } else { mark.as_str() };
        let space = if mark.is_empty() { "" } else { " " };
        line!(text, "- {}{space}{mark} {}", finding.code, plain(&finding.summary));
    }
}

fn areas(text: &mut String, report: &Report) {
    let lang = report.lang;
    line!(text, "\n## {}\n", say!("The tree, from the ground up").told(lang));
    header(text, [say!("area"), say!("found"), say!("unknown"), say!("passed"), say!("n/a")], lang);
    for area in Area::ALL {
        let count = |status| report.checks_of(*area).iter().filter(|it| it.status == status).count();
        line!(
            text,
            "| {} {} | {} | {} | {} | {} |",
            area.prefix(),
            phrase(area.title()).told(lang),
            count(CheckStatus::Found),
            count(CheckStatus::Unknown),
            count(CheckStatus::Passed),
            count(CheckStatus::NotApplicable)
        );
    }
}

fn unknowns(text: &mut String, report: &Report) {
    if report.unknowns.is_empty() {
        return;
    }
    line!(text, "\n## {}\n", say!("Not seen").told(report.lang));
    header(text, [say!("what"), say!("why"), say!("to see it"), say!("affects")], report.lang);
    for unseen in &report.unknowns {
        let cells = [&unseen.fact, &unseen.message, &unseen.need].map(|cell| plain(cell));
        line!(text, "| {} | {} |", cells.join(" | "), unseen.blinds.join(", "));
    }
}

/// The first two lines of a table.
fn header<const N: usize>(text: &mut String, columns: [Text; N], lang: Lang) {
    let columns = columns.map(|column| column.told(lang));
    line!(text, "| {} |\n|{}", columns.join(" | "), "---|".repeat(N));
}
