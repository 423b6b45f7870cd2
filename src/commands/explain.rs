//! `explain`: the page of one check, the checks of an area, or what a health code of Ceph means.

pub(super) mod message;

use serde::Serialize;
use serde_json::{Value, json};

use super::checks;
use crate::alerts::{self, rules::Rule};
use crate::causes::possible;
use crate::check::Check;
use crate::checks::ceph::health_code;
use crate::checks::ceph::owner;
use crate::cli::Format;
use crate::exit::Failed;
use crate::knowledge::{Words, commands, health_message};
use crate::lang::page::{Block, blocks};
use crate::lang::{Lang, Text, phrase};
use crate::lookup;
use crate::page::{Ink, Page};
use crate::pages;
use crate::say;
use crate::screen::Screen;
use crate::state::Reach;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Explained {
    /// The requested Ceph code; this check reports it.
    #[serde(skip_serializing_if = "Option::is_none")]
    health_code: Option<String>,
    code: &'static str,
    name: &'static str,
    area: &'static str,
    /// The address of this page, or the command that prints it.
    page: String,
    docs: String,
    reads: Vec<&'static str>,
    /// The state that its findings violate.
    denies: &'static str,
    explained_by: Vec<Link>,
    explains: Vec<Link>,
    /// Without a cause its finding is shown as unexplained.
    symptom: bool,
    /// Its findings report a loss of visibility.
    about_sight: bool,
    /// The tool can fix what it finds, where that is safe.
    can_fix: bool,
}

#[derive(Serialize)]
struct Link {
    code: &'static str,
    name: &'static str,
    /// Where the two must meet.
    scope: &'static str,
}

pub(super) fn run(name: &str, format: Format, lang: Lang, screen: &Screen) -> Result<(), Failed> {
    if let Some(area) = lookup::area(name) {
        return Ok(checks::of_area(area, format, lang, screen)?);
    }
    if let Some(rule) = Rule::named(name.trim_start_matches("alert/")) {
        return Ok(super::print(screen, format, &alert(rule), |_| alerts::human::rule(rule, lang, screen.width))?);
    }
    let (check, explained) = found(name)?;
    super::print(screen, format, &explained, |explained| human(explained, check, lang, screen.width))?;
    Ok(())
}

/// The page of a check as programs read it, with what a health code of Ceph means.
pub(super) fn document(name: &str) -> Result<Value, Failed> {
    if let Some(rule) = Rule::named(name) {
        return Ok(alert(rule));
    }
    let (_, explained) = found(name)?;
    let mut document = serde_json::to_value(&explained)?;
    if let Some(known) = explained.health_code.as_deref().and_then(health_message) {
        document["healthCodeMeans"] = known.means.text(&usual_names()).english().into();
        document["healthCodeRemedy"] = known.cure.text(&usual_names()).english().into();
    }
    Ok(document)
}

fn alert(rule: Rule) -> Value {
    let [means, remedy] = rule.explanation("rook-ceph").map(|it| it.english());
    json!({"alert": rule.name, "means": means, "remedy": remedy, "tuning": rule.tuning().english(), "checks": rule.checks()})
}

fn found(name: &str) -> Result<(&'static Check, Explained), Failed> {
    let code = name.to_ascii_uppercase();
    let (check, health_code) = match (owner(&code), health_message(&code)) {
        (Some(owner), _) => (lookup::check(owner), Some(code)),
        (None, Some(_)) => (Ok(&health_code::CHECK), Some(code)),
        (None, None) => (lookup::check(name), None),
    };
    let check = check.map_err(Failed::usage)?;
    Ok((check, Explained { health_code, ..explained(check) }))
}

fn explained(check: &'static Check) -> Explained {
    let links = |checks: Vec<(&'static Check, Reach)>| -> Vec<Link> {
        let link = |(check, reach): (&Check, Reach)| Link { code: check.code, name: check.name, scope: reach.words() };
        checks.into_iter().map(link).collect()
    };
    Explained {
        health_code: None,
        code: check.code,
        name: check.name,
        area: check.area.prefix(),
        page: pages::place(check.code),
        docs: check.docs.lines().map(|line| line.strip_prefix(' ').unwrap_or(line)).collect::<Vec<_>>().join("\n"),
        reads: checks::reads(check),
        denies: check.state.words(),
        explained_by: links(possible::causes(check)),
        explains: links(possible::effects(check)),
        symptom: check.is_symptom,
        about_sight: check.about_sight,
        can_fix: check.cures.is_some(),
    }
}

fn human(explained: &Explained, check: &Check, lang: Lang, width: usize) -> String {
    let mut page = Page::new(width);
    if let Some(code) = &explained.health_code {
        of_ceph(&mut page, code, check, lang);
    }
    page.line("", Ink::Bold, &format!("{} {} ({})", explained.code, explained.name, explained.area));
    docs(&mut page, remedy_first(check, lang));
    let reads: Vec<Text> = explained.reads.iter().map(|read| phrase(read)).collect();
    section(&mut page, say!("Reads"), &reads, lang);
    let links = |links: &[Link]| -> Vec<Text> {
        links.iter().map(|link| say!("{} {}, at {}", link.code, link.name, phrase(link.scope))).collect()
    };
    section(&mut page, say!("What it finds missing"), &[phrase(explained.denies)], lang);
    section(&mut page, say!("Possible causes of its finding"), &links(&explained.explained_by), lang);
    section(&mut page, say!("Possible consequences"), &links(&explained.explains), lang);
    if explained.can_fix {
        page.blank();
        let command = format!("kubectl rookdoctor fix {}", explained.code);
        let can = say!("The tool can fix it when that is safe: ").told(lang);
        page.hang(&[(Ink::Plain, &can)], Ink::Command, &command);
    }
    if let Some(address) = pages::address(check.code) {
        page.blank();
        page.hang(
            &[(Ink::Plain, &say!("Documentation for this check:").told(lang)), (Ink::Plain, " ")],
            Ink::Plain,
            &address,
        );
    }
    let symptom = say!("A symptom: without one of these causes, its finding is shown as unexplained.");
    let about_sight = say!("Reports what could not be read: its findings make the verdict unknown, not bad.");
    for (_, note) in [(explained.symptom, symptom), (explained.about_sight, about_sight)].iter().filter(|(is, _)| *is) {
        page.blank();
        page.hang(&[], Ink::Plain, &note.told(lang));
    }
    page.finish()
}

/// A page is about no cluster: it has the names of Rook's examples.
fn usual_names() -> Words {
    ["ns", "operator_ns", "cluster"].map(|name| (name.to_owned(), "rook-ceph".to_owned())).into()
}

/// Meaning of a Ceph health code, and the check that reports it.
fn of_ceph(page: &mut Page, code: &str, check: &Check, lang: Lang) {
    if let Some(known) = health_message(code) {
        let words = usual_names();
        page.hang(&[(Ink::Bold, code), (Ink::Plain, ": ")], Ink::Plain, &known.means.text(&words).told(lang));
        page.hang(&[(Ink::Plain, "  → ")], Ink::Plain, &known.cure.text(&words).told(lang));
        commands(&known.run, &words).iter().for_each(|command| page.line("    ", Ink::Command, command));
    }
    if owner(code).is_some() {
        page.hang(&[], Ink::Plain, &say!("Ceph's {} is reported by {}:", code, check.code).told(lang));
    }
    page.blank();
}

/// The page of a check with its section "Fix" at the top: it is what people come for.
fn remedy_first(check: &Check, lang: Lang) -> Vec<Block> {
    let is_fix = |block: &Block| matches!(block, Block::Heading(text) if text == "Fix");
    let is_heading = |block: &Block| matches!(block, Block::Heading(_));
    // Headings are found by their English text; blocks are at the same positions in both languages.
    let english = blocks(check.docs, Lang::English);
    let mut blocks = blocks(check.docs, lang);
    let Some(begin) = english.iter().position(is_fix) else { return blocks };
    let end = english[begin + 1..].iter().position(is_heading).map_or(english.len(), |at| begin + 1 + at);
    let mut first: Vec<Block> = blocks.drain(begin..end).collect();
    first.append(&mut blocks);
    first
}

fn section(page: &mut Page, title: Text, items: &[Text], lang: Lang) {
    if items.is_empty() {
        return;
    }
    page.heading(&title.told(lang));
    for item in items {
        page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &item.told(lang));
    }
}

fn docs(page: &mut Page, blocks: Vec<Block>) {
    for block in blocks {
        match block {
            Block::Heading(text) => page.heading(&text),
            Block::Paragraph(text) => page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &text),
            Block::Item(mark, text) => page.hang(&[(Ink::Plain, &format!("  {mark} "))], Ink::Plain, &text),
            Block::Code(line) => page.line("      ", Ink::Command, &line),
        }
    }
}
