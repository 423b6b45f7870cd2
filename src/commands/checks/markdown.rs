//! The catalogue as a document: an index by area, then the page of every check.

use std::fmt::{Arguments, Write};

use crate::causes::possible;
use crate::check::{Area, Check};
use crate::checks::{ALL, RETIRED};

/// The whole document.
pub fn catalogue() -> String {
    let mut text = String::from(
        "# The catalogue of checks\n\nWhat `kubectl rookdoctor checks -o markdown` prints. One check is one question of the \
         troubleshooting tree; a fault low in the\ntree usually explains what is broken above it. Codes and names are stable: \
         scripts may rely on them.\n",
    );
    for area in Area::ALL {
        let checks: Vec<&Check> = ALL.iter().copied().filter(|check| check.area == *area).collect();
        section(&mut text, *area, &checks);
    }
    retired(&mut text, link);
    text
}

/// The codes that are no longer used, with links to their heirs in this form.
pub(super) fn retired(text: &mut String, link: fn(&str) -> String) {
    text.push_str("\n## Retired codes\n\n");
    for (code, heir) in RETIRED {
        line(text, format_args!("- {code}: see {}", link(heir)));
    }
}

fn section(text: &mut String, area: Area, checks: &[&Check]) {
    line(
        text,
        format_args!("\n## {}: {}\n\n| code | name | explained by |\n|---|---|---|", area.prefix(), area.title()),
    );
    for check in checks {
        let causes: Vec<String> = possible::causes(check).iter().map(|(cause, _)| link(cause.code)).collect();
        line(text, format_args!("| {} | {} | {} |", link(check.code), check.name, causes.join(", ")));
    }
    checks.iter().for_each(|check| page(text, check));
}

fn page(text: &mut String, check: &Check) {
    line(text, format_args!("\n### {}\n\n*{}*\n", check.code, check.name));
    for words in lines(check) {
        match words.strip_prefix("# ") {
            Some(heading) => line(text, format_args!("**{heading}.**")),
            None => line(text, format_args!("{words}")),
        }
    }
    declared(text, check, link);
}

/// The lines of the page as they are written.
pub(super) fn lines(check: &Check) -> impl Iterator<Item = &'static str> {
    check.docs.lines().map(|line| line.strip_prefix(' ').unwrap_or(line))
}

/// A check's metadata besides its page, with links to other checks in this form.
pub(super) fn declared(text: &mut String, check: &Check, link: fn(&str) -> String) {
    line(text, format_args!("\n**Reads.** {}.", super::reads(check).join("; ")));
    line(text, format_args!("\n**What it finds missing.** {}.", check.state.words()));
    let causes = possible::causes(check).into_iter();
    let causes: Vec<String> =
        causes.map(|(cause, reach)| format!("{} ({})", link(cause.code), reach.words())).collect();
    if !causes.is_empty() {
        line(text, format_args!("\n**Explained by.** {}.", causes.join(", ")));
    }
    let note = match check {
        Check { is_symptom: true, .. } => {
            "A symptom: without one of these causes, its finding is shown as unexplained."
        }
        Check { about_sight: true, .. } => {
            "Reports what could not be read: its findings make the verdict unknown, not bad."
        }
        _ => return,
    };
    line(text, format_args!("\n{note}"));
}

/// To the heading of the check's page, as Git forges name it.
fn link(code: &str) -> String {
    format!("[{code}](#{})", code.to_lowercase())
}

pub(super) fn line(text: &mut String, words: Arguments<'_>) {
    // Writing to a String cannot fail.
    let _ = writeln!(text, "{words}");
}
