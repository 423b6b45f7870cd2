//! Joins a message that a terminal or a mail program has wrapped. Line numbers stay the same.

use super::logs::is_stamped;
use crate::knowledge::{self, Versions};

/// A longer text was saved to a file, and not copied from a screen.
const LINES: usize = 200;
const PARTS: usize = 4;
/// Nothing wraps a shorter line.
const WIDTH: usize = 40;

/// Lines are joined only if that gives a known message which none of them has alone.
pub(super) fn join(text: String) -> String {
    if text.lines().nth(LINES).is_some() {
        return text;
    }
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for at in 0..lines.len() {
        let count = 1 + lines[at..].windows(2).take(PARTS - 1).take_while(|it| continues(&it[0], &it[1])).count();
        if let Some((count, joined)) = (2..=count).find_map(|count| Some((count, joined(&lines[at..at + count])?))) {
            lines[at..at + count].fill(String::new());
            lines[at] = joined;
        }
    }
    lines.join("\n")
}

/// Tables and YAML have runs of spaces.
fn continues(line: &str, next: &str) -> bool {
    line.len() >= WIDTH
        && !next.is_empty()
        && !next.contains("  ")
        && !next.starts_with(['`', '$', '['])
        && !is_stamped(next)
}

/// A terminal also breaks a line inside a word.
fn joined(parts: &[String]) -> Option<String> {
    [" ", ""].into_iter().find_map(|joint| {
        let whole = parts.join(joint);
        let is_in = |parts: &[String], id| facts(&parts.join(joint)).contains(&id);
        facts(&whole)
            .into_iter()
            .any(|id| !is_in(&parts[1..], id) && !is_in(&parts[..parts.len() - 1], id))
            .then_some(whole)
    })
}

fn facts(line: &str) -> Vec<&'static str> {
    let meanings = knowledge::all().meanings_in_any_component(line, &Versions::new());
    meanings.into_iter().filter(|it| !it.message.weak).map(|it| it.message.id.as_str()).collect()
}
