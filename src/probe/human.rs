//! The answer for a person: what is wrong, then who reaches whom.

use std::collections::{BTreeMap, BTreeSet};

use textwrap::core::display_width;

use super::{Answer, Link, Network, State};
use crate::check::{Check, Finding, Severity, Text};
use crate::clean::{SENTENCE, clean};
use crate::lang::Lang;
use crate::page::{Ink, Page};
use crate::report::human::Look;
use crate::{plural, say};

/// The whole screen.
pub fn page(answer: &Answer, lang: Lang, look: Look) -> String {
    let mut page = Page::new(look.width);
    let told = |text: &Text| clean(&text.told(lang), SENTENCE);
    let (ink, mark, headline) = headline(answer);
    page.hang(&[(ink, mark), (Ink::Plain, " ")], Ink::Bold, &told(&headline));
    if look.quiet {
        return page.finish();
    }
    let nodes: BTreeSet<&str> = answer.links.iter().flat_map(|link| [link.from.as_str(), &link.to]).collect();
    let counted = [
        say!("{}", answer.cluster),
        plural!(nodes.len(), "1 node", "{} nodes"),
        plural!(answer.links.len(), "1 path", "{} paths"),
    ];
    page.line("  ", Ink::Dim, &counted.iter().map(told).collect::<Vec<_>>().join(" · "));
    for network in [Network::Public, Network::Cluster, Network::Pod] {
        let links: Vec<&Link> = answer.links.iter().filter(|link| link.network == network).collect();
        if !links.is_empty() {
            let heading = match network {
                Network::Public => say!("PUBLIC NETWORK: round trip in ms, from row to column"),
                Network::Cluster => say!("CLUSTER NETWORK: round trip in ms, from row to column"),
                Network::Pod => say!("POD NETWORK, TO THE MONITORS: round trip in ms, from row to column"),
            };
            page.heading(&told(&heading));
            matrix(&mut page, &links);
        }
    }
    for (check, finding) in &answer.findings {
        page.blank();
        draw(&mut page, check, finding, lang);
    }
    if !answer.blind.is_empty() || !answer.notes.is_empty() {
        page.blank();
    }
    answer.blind.iter().for_each(|text| page.hang(&[(Ink::Unknown, "? ")], Ink::Plain, &told(text)));
    answer.notes.iter().for_each(|text| page.hang(&[(Ink::Info, "i ")], Ink::Plain, &told(text)));
    if let Some((check, _)) = answer.findings.first() {
        page.blank();
        let next = say!("Next: ").told(lang);
        page.hang_unwrapped(
            &[(Ink::Plain, &next)],
            Ink::Command,
            &format!("kubectl rookdoctor explain {}", check.code),
        );
    }
    page.finish()
}

fn headline(answer: &Answer) -> (Ink, &'static str, Text) {
    match (answer.findings.first(), answer.worst()) {
        (Some((_, finding)), Some(Severity::Critical)) => (Ink::Critical, "✖", finding.summary.sentence()),
        (Some((_, finding)), _) => (Ink::Warning, "▲", finding.summary.sentence()),
        _ if answer.links.is_empty() => (Ink::Unknown, "?", say!("the storage network could not be tested")),
        _ if !answer.blind.is_empty() => {
            (Ink::Unknown, "?", say!("the storage network is healthy, as far as it could be tested"))
        }
        _ => (Ink::Good, "✔", say!("the storage network is healthy")),
    }
}

fn draw(page: &mut Page, check: &Check, finding: &Finding, lang: Lang) {
    let (ink, mark) =
        if finding.severity == Severity::Critical { (Ink::Critical, "✖ ") } else { (Ink::Warning, "▲ ") };
    let told = |text: &Text| clean(&text.told(lang), SENTENCE);
    page.hang_unwrapped(&[(ink, mark), (Ink::Bold, check.code)], Ink::Dim, &format!(" {}", check.name));
    page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &told(&finding.summary.sentence()));
    for evidence in &finding.evidence {
        page.quote(
            &clean(&format!("{} {}", evidence.from, evidence.field), SENTENCE),
            &crate::clean::quote(&evidence.excerpt),
        );
    }
    page.hang(&[(Ink::Plain, "  → ")], Ink::Plain, &told(&finding.remedy.summary));
    finding.remedy.commands().iter().for_each(|command| page.line("    ", Ink::Command, command));
}

/// A path's state, abbreviated.
fn cell(link: &Link) -> (Ink, String) {
    let time =
        link.round_trip.map(|ms| if ms < 0.095 { format!("{ms:.2}") } else { format!("{ms:.1}") }).unwrap_or_default();
    match link.state() {
        State::Silent => (Ink::Critical, "✖".to_owned()),
        State::PortsSilent => {
            let port = link.fails.first().map(|failure| failure.port).unwrap_or_default();
            (Ink::Critical, format!("✖ :{port}"))
        }
        State::LargeLost => (Ink::Critical, format!("✖ >{}", link.fits.unwrap_or_default())),
        State::Lossy => (Ink::Warning, format!("▲ {:.1}%", link.loss())),
        State::Slow => (Ink::Warning, format!("▲ {time}")),
        State::Narrow => (Ink::Warning, format!("▲ >{}", link.fits.unwrap_or_default())),
        State::Well if time.is_empty() => (Ink::Good, "✔".to_owned()),
        State::Well => (Ink::Plain, time),
    }
}

/// Longest name of a node in the table.
const NAME: usize = 40;

/// A row for each place, a column for each node; where the page is too narrow, the nodes below each other.
fn matrix(page: &mut Page, links: &[&Link]) {
    let mut rows: BTreeMap<String, BTreeMap<String, (Ink, String)>> = BTreeMap::new();
    for link in links {
        rows.entry(clean(&link.place(), NAME)).or_default().insert(clean(&link.to, NAME), cell(link));
    }
    let columns: BTreeSet<String> = rows.values().flat_map(BTreeMap::keys).cloned().collect();
    let first = rows.keys().map(|name| display_width(name)).max().unwrap_or_default();
    let width = |column: &String| {
        let cells = rows.values().filter_map(|row| row.get(column)).map(|(_, text)| display_width(text));
        cells.chain([display_width(column)]).max().unwrap_or_default() + 2
    };
    let widths: Vec<(&String, usize)> = columns.iter().map(|column| (column, width(column))).collect();
    if 2 + first + widths.iter().map(|(_, width)| width).sum::<usize>() > page.width() {
        return rows.iter().for_each(|(from, row)| folded(page, &padded(from, first, false), row));
    }
    let heads: String = widths.iter().map(|(column, width)| padded(column, *width, true)).collect();
    page.line("  ", Ink::Dim, &format!("{}{heads}", " ".repeat(first)));
    for (from, row) in &rows {
        let none = (Ink::Dim, "·".to_owned());
        let cells = widths.iter().map(|(column, width)| (row.get(*column).unwrap_or(&none), *width));
        let cells: Vec<(Ink, String)> = cells.map(|((ink, text), width)| (*ink, padded(text, width, true))).collect();
        let begin = format!("  {}", padded(from, first, false));
        let pieces =
            [(Ink::Plain, begin.as_str())].into_iter().chain(cells.iter().map(|(ink, text)| (*ink, text.as_str())));
        page.hang_unwrapped(&pieces.collect::<Vec<_>>(), Ink::Plain, "");
    }
}

fn padded(text: &str, width: usize, is_correct: bool) -> String {
    let room = " ".repeat(width.saturating_sub(display_width(text)));
    if is_correct { format!("{room}{text}") } else { format!("{text}{room}") }
}

/// A row as text: unhealthy entries by name, the rest as a count.
fn folded(page: &mut Page, from: &str, row: &BTreeMap<String, (Ink, String)>) {
    let is_well = |ink: Ink| matches!(ink, Ink::Plain | Ink::Good);
    let healthy = row.values().filter(|(ink, _)| is_well(*ink)).count();
    let mut words: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    row.iter()
        .filter(|(_, (ink, _))| !is_well(*ink))
        .for_each(|(to, (_, text))| words.entry(text).or_default().push(to));
    let bad = words.into_iter().map(|(text, nodes)| format!("{text} {}", nodes.join(", ")));
    let text: Vec<String> = bad.chain([format!("✔ {healthy}")]).collect();
    page.hang(&[(Ink::Plain, &format!("  {from}  "))], Ink::Plain, &text.join(" · "));
}
