//! `explain --message`: every fact that matches a line, which one wins, and why.

use std::collections::BTreeSet;

use anyhow::anyhow;
use serde::Serialize;

use super::usual_names;
use crate::clean::{COMMAND, clean, quote};
use crate::cli::Format;
use crate::exit::{Exit, Failed};
use crate::knowledge::{self, Failure, Meaning, RankKey, Versions, commands};
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::say;
use crate::screen::Screen;

/// Characters of the input that are matched.
const MAX_LENGTH: usize = 64 * 1024;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Explanation {
    message: String,
    /// The id of the best message that needs neither `if` nor `in`.
    winner: Option<&'static str>,
    /// The line matches a `normal` pattern.
    harmless: bool,
    /// The winner, the facts that lose to it, the facts with `if` or `in`, then the failures of steps.
    matches: Vec<Fact>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Fact {
    id: &'static str,
    /// Set for a failure, which counts only in this step.
    step: Option<String>,
    meaning: Text,
    fix: Text,
    commands: Vec<String>,
    source: &'static str,
    conditions: Vec<String>,
    versions: Option<Text>,
    #[serde(rename = "in")]
    components: &'static [String],
    weak: bool,
    /// Why the winner ranks above it.
    loses_by: Option<RankKey>,
}

pub(in crate::commands) fn run(line: &str, format: Format, lang: Lang, screen: &Screen) -> Result<Exit, Failed> {
    let line = clean(line, MAX_LENGTH);
    if line.is_empty() {
        return Err(Failed::usage(anyhow!("--message is empty: pass a log line or an error message")));
    }
    let explanation = explain(&line);
    crate::commands::print(screen, format, &explanation, |it| human(it, lang, screen.width))?;
    let is_known = explanation.harmless || !explanation.matches.is_empty();
    Ok(if is_known { Exit::Healthy } else { Exit::Unknown })
}

pub(in crate::commands) fn json(line: &str) -> serde_json::Result<serde_json::Value> {
    serde_json::to_value(explain(&clean(line, MAX_LENGTH)))
}

fn explain(line: &str) -> Explanation {
    let (all, versions) = (knowledge::all(), Versions::new());
    let mut ranked = all.meanings(line, &[], &versions);
    ranked.retain(|it| it.message.conditions.is_empty());
    let winner = ranked.first();
    let loses_by = |at: usize, loser: &Meaning| winner.filter(|_| at > 0).map(|winner| winner.wins_by(loser));
    let mut matches: Vec<Fact> = ranked.iter().enumerate().map(|(at, it)| of_message(it, loses_by(at, it))).collect();
    matches.extend(all.meanings_in_any_component(line, &versions).iter().map(|it| of_message(it, None)));
    matches.extend(all.failures().iter().filter(|failure| failure.is_in(line)).map(of_failure));
    let mut ids = BTreeSet::new();
    matches.retain(|fact| ids.insert(fact.id));
    let winner = winner.map(|it| it.message.id.as_str());
    Explanation { message: quote(line), winner, harmless: all.is_normal(line), matches }
}

fn of_message(meaning: &Meaning, loses_by: Option<RankKey>) -> Fact {
    let message = meaning.message;
    let mut words = usual_names();
    words.extend(meaning.words.clone());
    Fact {
        id: &message.id,
        step: None,
        meaning: message.means.text(&words),
        fix: message.cure_with_fields(&words),
        commands: commands(&message.run, &words),
        source: &message.source,
        conditions: message.conditions.iter().map(ToString::to_string).collect(),
        versions: (!message.releases.is_empty()).then(|| message.releases.describe()),
        components: &message.said_in,
        weak: message.weak,
        loses_by,
    }
}

fn of_failure(failure: &'static Failure) -> Fact {
    Fact {
        id: &failure.id,
        step: Some(failure.step().name()),
        meaning: failure.why(),
        fix: failure.cure(),
        commands: commands(&failure.run, &usual_names()),
        source: &failure.source,
        conditions: Vec::new(),
        versions: None,
        components: &[],
        weak: false,
        loses_by: None,
    }
}

fn human(explanation: &Explanation, lang: Lang, width: usize) -> String {
    let mut page = Page::new(width);
    page.hang(&[], Ink::Plain, &summary(explanation).told(lang));
    if explanation.harmless && !explanation.matches.is_empty() {
        page.hang(&[], Ink::Plain, &say!("Part of the message is known to be harmless.").told(lang));
    }
    for fact in &explanation.matches {
        page.heading(fact.id);
        let mut paragraph = |start: &str, ink: Ink, text: &Text| {
            page.hang(&[(Ink::Plain, start)], ink, &clean(&text.told(lang), COMMAND));
        };
        notes(fact).iter().for_each(|note| paragraph("  ", Ink::Dim, note));
        paragraph("  ", Ink::Plain, &fact.meaning);
        paragraph("  → ", Ink::Plain, &fact.fix);
        fact.commands.iter().for_each(|command| page.line("    ", Ink::Command, &clean(command, MAX_LENGTH)));
        page.line("  ", Ink::Dim, &clean(fact.source, COMMAND));
    }
    page.finish()
}

fn summary(explanation: &Explanation) -> Text {
    let runner_up = explanation.matches.iter().find_map(|fact| Some((fact.id, fact.loses_by?)));
    match (explanation.winner, runner_up) {
        (Some(winner), Some((loser, key))) => {
            say!("Best match: {}. It ranks above {}: {}.", winner, loser, reason(key))
        }
        (Some(winner), None) => say!("Best match: {}.", winner),
        _ if !explanation.matches.is_empty() => {
            say!("No best match: each of these facts applies only under the conditions shown.")
        }
        _ if explanation.harmless => say!("This message is known to be harmless."),
        _ => say!(
            "No fact matches this message. Pass the whole line, or run `kubectl rookdoctor` to diagnose the cluster."
        ),
    }
}

/// When a fact applies, and why it is not the winner.
fn notes(fact: &Fact) -> Vec<Text> {
    let (components, conditions) = (fact.components.join(", "), fact.conditions.join("; "));
    let notes = [
        fact.loses_by.map(|key| say!("The best match ranks higher: {}.", reason(key))),
        fact.step.as_ref().map(|step| say!("Only in step {}.", step)),
        (!components.is_empty()).then(|| say!("Only if the message comes from: {}", components)),
        (!conditions.is_empty()).then(|| say!("Only if this is true in the cluster: {}", conditions)),
        fact.versions.as_ref().map(|versions| say!("Only in {}.", versions)),
        fact.weak.then(|| say!("A generic message: the cause may be elsewhere.")),
    ];
    notes.into_iter().flatten().collect()
}

fn reason(key: RankKey) -> Text {
    match key {
        RankKey::Overrides => say!("it is declared to override another match"),
        RankKey::Specific => say!("the other pattern is generic"),
        RankKey::Conditions => say!("the cluster confirms its conditions"),
        RankKey::Whole => say!("the other match is only part of a longer one"),
        RankKey::VersionConfirmed => say!("it is specific to the installed version"),
        RankKey::Position => say!("it matches later in the line, closer to the innermost error"),
        RankKey::Component => say!("it is specific to the component that logged the message"),
        RankKey::Length => say!("its pattern is longer"),
        RankKey::VersionKnown => say!("the other fact applies only to some versions"),
        RankKey::Id => say!("they rank the same, and its id sorts first"),
    }
}
