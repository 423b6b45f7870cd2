//! Alerts for a person.

use super::metrics::may_be_foreign;
use super::rules::{Rule, Signal};
use super::trends::Trend;
use super::{Answer, Observed, State, Verdict};
use crate::clean::sentence;
use crate::lang::{Lang, Text, listed};
use crate::page::{Ink, Page};
use crate::report::human::ending;
use crate::report::human::format::severity;
use crate::report::human::head::signs;
use crate::report::{Report, brief};
use crate::say;

const SHOWN: usize = 4;

/// `explain NAME`
pub(crate) fn rule(rule: Rule, lang: Lang, width: usize) -> String {
    let (mut page, [means, fix]) = (Page::new(width), rule.explanation("rook-ceph"));
    page.hang(&[(Ink::Bold, rule.name), (Ink::Plain, ": ")], Ink::Plain, &means.told(lang));
    section(&mut page, &say!("WHAT TO DO"), &fix, lang);
    section(&mut page, &say!("TO TUNE THE ALERT"), &rule.tuning(), lang);
    page.heading(&say!("IS IT REAL, AND WHY?").told(lang));
    page.line("  ", Ink::Command, &format!("kubectl rookdoctor why alert/{}", rule.name));
    page.finish()
}

/// `why alert/NAME`
pub(crate) fn one(answer: &Answer<'_>, observed: &Observed<'_>, mut page: Page) -> String {
    let (report, lang) = (observed.report, observed.report.lang);
    let [means, fix] = answer.rule.explanation(report.cluster.as_ref().map_or("rook-ceph", |it| &it.namespace));
    headline(&mut page, answer, report);
    signs(&mut page, report);
    for (code, check) in answer.raised.iter().take(SHOWN) {
        let raised = say!("Ceph reports: {}", format!("{code}: {}", check.summary.message));
        line(&mut page, &if check.muted { say!("{} (muted, which this rule ignores)", raised) } else { raised }, lang);
    }
    line(&mut page, &state(answer, observed), lang);
    for root in answer.causes.iter().take(SHOWN) {
        let title = if answer.verdict == Verdict::Real { say!("CAUSE") } else { say!("POSSIBLE CAUSE") };
        page.heading(&format!("{} · {} {}", title.told(lang), root.code, root.name));
        let (ink, mark) = severity(root.severity);
        page.hang(&[(ink, mark), (Ink::Plain, " ")], Ink::Plain, &root.summary);
        ending::fix(&mut page, report, root, "  → ");
    }
    if answer.verdict == Verdict::Stale {
        let advice = say!(
            "wait for the next scrape. If it still fires, the mgr exports an old health check: run `ceph healthcheck history clear`, then `ceph mgr fail`"
        );
        section(&mut page, &say!("WHAT TO DO"), &advice, lang);
    } else if answer.verdict != Verdict::Clear {
        if answer.causes.is_empty() {
            section(&mut page, &say!("WHAT IT MEANS"), &means, lang);
            section(&mut page, &say!("WHAT TO DO"), &fix, lang);
        }
        section(&mut page, &say!("TO TUNE THE ALERT"), &answer.rule.tuning(), lang);
    }
    trends(&mut page, observed);
    if let Some(root) = answer.causes.first() {
        ending::next(&mut page, report, root);
    }
    page.finish()
}

/// `why alert/all`
pub(crate) fn all(answers: &[Answer<'_>], observed: &Observed<'_>, mut page: Page) -> String {
    let report = observed.report;
    answers.iter().for_each(|it| headline(&mut page, it, report));
    match unread(observed) {
        Some(why) => page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &sentence(why.told(report.lang))),
        None if observed.health.is_none() => page.hang(
            &[(Ink::Unknown, "? ")],
            Ink::Plain,
            &say!("the health of Ceph could not be read").told(report.lang),
        ),
        None if answers.is_empty() => {
            page.hang(&[(Ink::Good, "✔ ")], Ink::Bold, &say!("none of Rook's alerts is firing").told(report.lang))
        }
        None => {}
    }
    signs(&mut page, report);
    trends(&mut page, observed);
    if let Some(root) = answers.iter().find_map(|it| it.causes.first()) {
        ending::next(&mut page, report, root);
    }
    page.finish()
}

fn headline(page: &mut Page, answer: &Answer<'_>, report: &Report) {
    let name = answer.rule.name;
    let root = answer.causes.first().map(|it| (severity(it.severity), brief::brief(&it.summary, 2 * page.room(2))));
    let ((ink, mark), text) = match (answer.verdict, root) {
        (Verdict::Real, Some((mark, cause))) => (mark, say!("{} is real: {}", name, cause)),
        (Verdict::Real, None) => ((Ink::Warning, "▲"), say!("{} is real; cause not established", name)),
        (Verdict::Stale, _) => ((Ink::Warning, "▲"), say!("{} is stale: Ceph no longer reports its condition", name)),
        (Verdict::Unconfirmed, Some((mark, cause))) => (mark, say!("{} is active; possible cause: {}", name, cause)),
        (Verdict::Unconfirmed, None) => {
            ((Ink::Warning, "▲"), say!("{} is active, and no check found a fault behind it", name))
        }
        (Verdict::Clear, _) if answer.state == State::Inactive => ((Ink::Good, "✔"), say!("{} is not firing", name)),
        (Verdict::Clear, _) => ((Ink::Good, "✔"), say!("Ceph does not report the condition of {}", name)),
        (Verdict::Unknown, _) => ((Ink::Unknown, "?"), say!("the condition of {} could not be checked", name)),
    };
    page.hang(&[(ink, mark), (Ink::Plain, " ")], Ink::Bold, &text.told(report.lang));
}

/// The reason why an alert may be missing from Prometheus.
pub(crate) fn unread(observed: &Observed<'_>) -> Option<Text> {
    match &observed.metrics {
        Err(why) => Some(say!("Prometheus was not read: {}", why)),
        Ok(metrics) => metrics.gap().or_else(|| {
            let failing = Some(&metrics.failing_rules).filter(|it| !it.is_empty())?;
            Some(say!("Prometheus has not evaluated {}: see the error on its page of rules", listed(failing)))
        }),
    }
}

fn state(answer: &Answer<'_>, observed: &Observed<'_>) -> Text {
    let state = match answer.state {
        State::Firing | State::Pending if answer.verdict == Verdict::Unknown => return may_be_foreign(),
        State::Firing => say!("Prometheus: firing"),
        State::Pending => say!("Prometheus: pending"),
        State::Inactive => say!("Prometheus: not firing"),
        State::NotLoaded => say!("Prometheus has not loaded this rule: set monitoring.createPrometheusRules"),
        State::Unknown => unread(observed).unwrap_or(say!("Prometheus: not firing, but it lists no rules")),
    };
    let since = answer.series.iter().filter_map(|it| it.starts_at).min();
    let state = since.map_or(state, |it| say!("Alertmanager: firing since {}", crate::report::words::minute(it)));
    // The `name` of a health check's metric is its code.
    let is_subject = |it: &String| {
        !it.is_empty() && !matches!(answer.rule.signal, Signal::Codes(codes) if codes.contains(&it.as_str()))
    };
    let mut subjects: Vec<String> = answer.series.iter().map(|it| it.subject()).filter(is_subject).collect();
    subjects.sort();
    match subjects.len() {
        0 => state,
        1..=SHOWN => say!("{} for {}", state, listed(subjects)),
        _ => say!("{} for {} and others", state, subjects[..SHOWN].join(", ")),
    }
}

fn trends(page: &mut Page, observed: &Observed<'_>) {
    let (Ok(metrics), lang) = (&observed.metrics, observed.report.lang) else { return };
    let lines = Vec::from_iter(Trend::ALL.into_iter().flat_map(|trend| match metrics.trends.get(&trend) {
        Some(samples) => samples.iter().take(SHOWN).map(|it| trend.text(it)).collect(),
        None => vec![say!("{} could not be queried", trend.name())],
    }));
    if !lines.is_empty() {
        page.heading(&say!("TRENDS IN THE CLUSTER").told(lang));
    }
    lines.iter().for_each(|it| line(page, it, lang));
}

fn section(page: &mut Page, title: &Text, text: &Text, lang: Lang) {
    page.heading(&title.told(lang));
    line(page, text, lang);
}

fn line(page: &mut Page, text: &Text, lang: Lang) {
    page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &sentence(text.told(lang)));
}
