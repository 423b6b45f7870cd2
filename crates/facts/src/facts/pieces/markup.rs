//! Removes what Markdown and web pages add to pasted output. Line numbers stay the same.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::Regex;

use crate::signs::Signs;

pub(super) fn remove(text: &str) -> String {
    let mut plain = String::with_capacity(text.len() + 1);
    for line in text.lines() {
        let line: Cow<'_, str> = match line.is_ascii() {
            true => line.into(),
            false => line.replace(['\u{a0}', '\u{2007}', '\u{202f}'], " ").replace(['\u{200b}', '\u{feff}'], "").into(),
        };
        plain.push_str(&unmarked(unwrapped(unquoted(line.trim_end()))));
        plain.push('\n');
    }
    plain.pop();
    plain
}

/// A line without the marks inside it: bold, HTML's tags for emphasis, and escapes. A row of stars is a mask or a rule.
fn unmarked(line: &str) -> Cow<'_, str> {
    #[expect(clippy::expect_used, reason = "the pattern is constant")]
    static MARK: LazyLock<Regex> = LazyLock::new(|| {
        let bold = r"(^|[^*/])\*\*([^*\s/](?:[^*]*[^*\s])?)\*\*([^*]|$)";
        Regex::new(&format!(r"{bold}|</?(?:b|strong|em|code|mark)>|(\w)\\([_*])")).expect("a valid pattern")
    });
    static SIGNS: Signs = Signs::new(&["**", "</", "\\_", "\\*"]);
    if SIGNS.are_in(line) { MARK.replace_all(line, "${1}${2}${3}${4}${5}") } else { line.into() }
}

/// `> > text`
fn unquoted(mut line: &str) -> &str {
    while let Some(rest) = line.strip_prefix('>') {
        line = rest.strip_prefix(' ').unwrap_or(rest);
    }
    line
}

/// A line in bold or in backquotes, or one that opens a code block with output on it.
fn unwrapped(line: &str) -> &str {
    let line = if line.trim_start().starts_with("```") { line.trim_start() } else { line };
    let inside = |mark: &str| line.strip_prefix(mark)?.strip_suffix(mark).filter(|text| !text.contains(mark));
    let opened = |mark: &str| line.strip_prefix(mark).filter(|text| text.trim().contains(' ') && !text.contains('`'));
    // The output may have backquotes of its own, and a sentence may follow it.
    let fenced = || line.strip_prefix("```").filter(|it| it.trim().contains(' ')).map(|it| it.trim_end_matches('`'));
    let text = inside("**").or_else(|| inside("```")).or_else(fenced);
    text.or_else(|| inside("`")).or_else(|| opened("`")).unwrap_or(line)
}

/// Removes the indent of the first line from the block that it begins.
pub(super) fn dedent(lines: &mut [&str]) {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let width = lines.first().map_or(0, |line| indent(line));
    for line in lines.iter_mut().filter(|line| !line.is_empty()).take_while(|line| indent(line) >= width) {
        *line = &line[width..];
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_goes_and_lines_stay() {
        let text = "> > a\u{a0}b\n**row 1**\n`kubectl get pods`\n```console\n```NAME  READY\n**a** and **b**\n```";
        assert_eq!(remove(text), "a b\nrow 1\nkubectl get pods\n```console\nNAME  READY\na and b\n```");
    }

    #[test]
    fn a_block_ends_where_the_indent_does() {
        let mut lines = ["  a", "    b", "", "  c", "d", "  e"];
        dedent(&mut lines);
        assert_eq!(lines, ["a", "  b", "", "c", "d", "  e"]);
    }
}
