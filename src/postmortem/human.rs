//! A post-mortem for a person or a ticket.

use jiff::Timestamp;

use super::Postmortem;
use crate::facts::printed::duration;
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::report::human::format::severity;
use crate::report::timeline::{Timeline, chosen, folded, label};
use crate::say;

/// Lines of the timeline without `-v`.
const SHOWN: usize = 24;

pub(crate) fn render(mut page: Page, it: &Postmortem<'_>, lang: Lang, is_verbose: bool) -> String {
    let cause = it.root_causes.first().map_or_else(|| say!("no capture has a root cause"), |it| say!("{}", it.summary));
    page.hang(&[], Ink::Bold, &say!("Post-mortem of {}: {}", it.cluster.clone().unwrap_or_default(), cause).told(lang));
    for (label, text) in summary(it) {
        page.hang(
            &[(Ink::Plain, "  "), (Ink::Bold, &label.told(lang)), (Ink::Plain, "  ")],
            Ink::Plain,
            &text.told(lang),
        );
    }
    if !it.root_causes.is_empty() {
        page.heading(&say!("ROOT CAUSES").told(lang));
    }
    for root in &it.root_causes {
        let text = say!("{} (seen from {} to {})", root.summary, time(root.first_seen), time(root.last_seen));
        page.coded(severity(root.severity), root.code, Ink::Plain, &text.told(lang));
    }
    page.heading(&say!("CAPTURES").told(lang));
    for state in &it.captures {
        dated(&mut page, state.observed_at, &format!("{}: {}", state.name, state.headline));
        let lines =
            state.impact.iter().flat_map(|it| [(say!("Impact"), &it.summary), (say!("Margin"), &it.margin_summary)]);
        for (label, text) in lines {
            page.hang(&[(Ink::Plain, "    "), (Ink::Bold, &label.told(lang)), (Ink::Plain, "  ")], Ink::Plain, text);
        }
    }
    page.heading(&say!("ACTIONS").told(lang));
    if it.actions.is_empty() {
        page.hang(&[], Ink::Plain, &say!("the journal on this machine has no fix of that time").told(lang));
    }
    for action in &it.actions {
        dated(
            &mut page,
            action.at,
            &say!("{}: {} (by {}, {})", action.state, action.does, action.user, action.id).told(lang),
        );
    }
    timeline(&mut page, it, lang, is_verbose);
    page.finish()
}

fn summary(it: &Postmortem<'_>) -> Vec<(Text, Text)> {
    let Some(detected_at) = it.detected_at else { return Vec::new() };
    let after_start = |at: Timestamp| match it.start {
        Some(start) => say!("{}, {} after the start", time(at), duration(start.at, at)),
        None => say!("{}", time(at)),
    };
    let start = it.start.map(|it| say!("{}: {}", time(it.at), it.what));
    let recovery = it.recovered_by.map(|it| say!("by {}", after_start(it)));
    vec![
        (say!("Start"), start.unwrap_or_else(|| say!("the start of the problem was not seen"))),
        (say!("Detection"), say!("by {}", after_start(detected_at))),
        (say!("Recovery"), recovery.unwrap_or_else(|| say!("not seen: no later capture is healthy"))),
    ]
}

fn timeline(page: &mut Page, it: &Postmortem<'_>, lang: Lang, is_verbose: bool) {
    let is_start = |mark: &crate::report::Mark| it.start.is_some_and(|it| (it.at, &it.from) == (mark.at, &mark.from));
    let entries = it.timeline.iter().map(|&mark| crate::report::Mark { first_bad: is_start(mark), ..mark.clone() });
    let merged = Timeline { entries: entries.collect(), blind: Vec::new(), left_out: 0 };
    let lines = folded(&merged, is_verbose);
    let shown = chosen(&lines, if is_verbose { lines.len() } else { SHOWN });
    page.heading(&say!("TIMELINE (UTC)").told(lang));
    for line in shown.iter().map(|&at| &lines[at]) {
        let about = line.mark.about.as_ref().filter(|it| !line.mark.what.contains(&it.name));
        let about = about.map(|it| format!("{} {}: ", it.kind, it.name)).unwrap_or_default();
        let what = say!("{}", format!("{} {about}{}", label(line.mark, lang), line.mark.what));
        let what =
            if line.more > 0 { say!("{} (and {} similar, until {})", what, line.more, time(line.last)) } else { what };
        dated(page, line.mark.at, &what.told(lang));
    }
    if shown.len() < lines.len() {
        page.hang(&[], Ink::Dim, &say!("lines not shown: {} (-v shows all)", lines.len() - shown.len()).told(lang));
    }
}

fn dated(page: &mut Page, at: Timestamp, text: &str) {
    page.hang(&[(Ink::Dim, &time(at)), (Ink::Plain, "  ")], Ink::Plain, text);
}

fn time(at: Timestamp) -> String {
    at.strftime("%F %TZ").to_string()
}
