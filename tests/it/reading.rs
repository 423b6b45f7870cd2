//! The first thing on screen is actionable.

use std::collections::BTreeSet;

use regex::Regex;
use rookdoctor_engine::reading::{has_cure, shows_what_is_read};
use rookdoctor_knowledge::knowledge::{self, Words, commands};

use crate::scenarios::DIAGNOSES;

/// Problems that no API shows need manual inspection; all others have a fix command.
#[test]
fn root_causes_without_a_fix_command_are_listed() {
    let roots = DIAGNOSES.iter().flat_map(|(name, it)| it.roots.iter().map(move |&at| (name, &it.findings[at])));
    let without = roots.filter(|(_, placed)| !has_cure(&placed.finding.remedy));
    let found: BTreeSet<String> = without.map(|(name, placed)| format!("{} {name}", placed.check.code)).collect();
    let listed = include_str!("../data/without-fix-command.txt").lines().filter(|it| !it.starts_with('#'));
    let listed: BTreeSet<String> = listed.map(str::to_owned).collect();
    assert!(found == listed, "not listed: {:#?}\nlisted in vain: {:#?}", &found - &listed, &listed - &found);
}

/// The commands of all findings of all test clusters, and of all facts, whether a test cluster shows them or not.
fn all_commands() -> impl Iterator<Item = (String, String)> {
    let findings = DIAGNOSES.iter().flat_map(|(name, it)| it.findings.iter().map(move |placed| (name, placed)));
    // A finding that reports missing data has not read it.
    let found = findings.filter(|(_, placed)| !placed.check.about_sight).flat_map(|(name, placed)| {
        placed.finding.remedy.commands().into_iter().map(move |it| (format!("{} in {name}", placed.check.code), it))
    });
    let known = knowledge::all().runs().flat_map(|run| {
        let words: Words = run.iter().flat_map(|it| &it.names).map(|name| (name.clone(), name.clone() + "1")).collect();
        commands(run, &words)
    });
    found.chain(known.map(|command| ("knowledge".to_owned(), command)))
}

fn assert_none(is_wrong: impl Fn(&str) -> bool) {
    let wrong = all_commands().filter(|(_, command)| is_wrong(command));
    let wrong: Vec<String> = wrong.map(|(from, command)| format!("{from}: {command}\n")).collect();
    assert!(wrong.is_empty(), "{}:\n{}", wrong.len(), wrong.concat());
}

#[test]
fn no_command_shows_what_the_program_reads() {
    assert_none(shows_what_is_read);
}

/// A shell takes `<file>` for a redirection.
#[test]
fn only_remarks_leave_a_word_open() {
    let open = Regex::new("<[a-zA-Z][^<>]*>").unwrap();
    assert_none(|command| !command.starts_with('#') && open.is_match(command.split("  # ").next().unwrap()));
}
