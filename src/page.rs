//! Lines of a page: indented, wrapped to its width, painted.

pub(crate) mod markdown;
mod tree;

use owo_colors::OwoColorize;
use textwrap::core::{Word, display_width};
use textwrap::{Options, WordSeparator, WordSplitter};

pub(crate) use self::tree::Node;

/// A text's meaning, which sets its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    Plain,
    Bold,
    Dim,
    Critical,
    Warning,
    Good,
    Unknown,
    Info,
    Command,
}

impl Ink {
    fn paint(self, text: &str) -> String {
        match self {
            _ if text.trim().is_empty() => text.to_owned(),
            Self::Plain => text.to_owned(),
            Self::Bold => text.bold().to_string(),
            Self::Dim => text.dimmed().to_string(),
            Self::Critical => text.red().bold().to_string(),
            Self::Warning => text.yellow().to_string(),
            Self::Good => text.green().to_string(),
            Self::Unknown => text.magenta().to_string(),
            Self::Info => text.blue().to_string(),
            Self::Command => text.cyan().to_string(),
        }
    }
}

/// A paragraph is cut as if lines were no longer, however wide the page is.
const WIDE: usize = 100;

/// A page in the making.
pub struct Page {
    width: usize,
    text: String,
    is_markdown: bool,
}

impl Page {
    pub fn new(width: usize) -> Self {
        Self { width, text: String::new(), is_markdown: false }
    }

    /// For a ticket: the same lines as a title, headings and lists, without colours or line breaks.
    pub fn markdown() -> Self {
        Self { is_markdown: true, ..Self::new(WIDE) }
    }

    pub fn width(&self) -> usize {
        self.width
    }

    /// Whether nothing is on it yet.
    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// The rows that it takes on a terminal, which wraps long commands.
    pub(crate) fn rows(&self) -> usize {
        self.text.lines().map(|line| display_width(line).div_ceil(self.width.max(1)).max(1)).sum()
    }

    pub(crate) fn ends_with_blank(&self) -> bool {
        self.text.ends_with("\n\n")
    }

    pub fn finish(self) -> String {
        self.text
    }

    pub fn blank(&mut self) {
        if !self.is_markdown {
            self.text.push('\n');
        }
    }

    /// One line, never wrapped.
    pub fn line(&mut self, indent: &str, ink: Ink, text: &str) {
        if self.is_markdown {
            return markdown::add(&mut self.text, &[(Ink::Plain, indent)], ink, text);
        }
        self.text.push_str(indent);
        self.text.push_str(&ink.paint(text));
        self.blank();
    }

    /// Columns available in a paragraph of this many lines, allowing for early line breaks and for a readable line length.
    pub(crate) fn room(&self, lines: usize) -> usize {
        self.width.min(WIDE).saturating_sub(4).max(20) * lines - 8 * (lines - 1)
    }

    /// Whether a paragraph with this indent takes at most so many lines of a readable length.
    pub(crate) fn fits(&self, text: &str, indent: usize, lines: usize) -> bool {
        wrap(text, self.width.min(WIDE).saturating_sub(indent).max(20)).len() <= lines
    }

    /// The name of a part of the page.
    pub fn heading(&mut self, text: &str) {
        if self.is_markdown {
            let gap = if self.ends_with_blank() { "" } else { "\n" };
            return self.text.push_str(&format!("{gap}## {}\n\n", markdown::plain(text)));
        }
        self.blank();
        self.line("", Ink::Bold, text);
    }

    /// The same, with what belongs to it on the same line.
    pub(crate) fn heading_with(&mut self, text: &str, more: &str) {
        self.hang_below(&[(Ink::Bold, text)], &[(Ink::Plain, "  ")], Ink::Dim, more);
    }

    /// Short parts with dots between them; a line ends between two parts, never within one.
    pub(crate) fn parts(&mut self, ink: Ink, parts: &[String]) {
        let mut line = String::new();
        for part in parts {
            if !line.is_empty() && 5 + display_width(&line) + display_width(part) > self.width {
                self.line("  ", ink, &std::mem::take(&mut line));
            }
            if !line.is_empty() {
                line.push_str(" · ");
            }
            line.push_str(part);
        }
        if !line.is_empty() {
            self.line("  ", ink, &line);
        }
    }

    /// The name of a part of a finding.
    pub fn label(&mut self, text: &str) {
        self.blank();
        self.hang(&[(Ink::Plain, "  ")], Ink::Dim, text);
    }

    /// A paragraph whose first line begins with these pieces; the others are indented as far.
    pub fn hang(&mut self, first: &[(Ink, &str)], ink: Ink, text: &str) {
        let indent = first.iter().map(|(_, piece)| display_width(piece)).sum();
        self.hang_below(first, &[(Ink::Plain, &" ".repeat(indent))], ink, text);
    }

    /// The same after a mark.
    pub(crate) fn marked(&mut self, mark: (Ink, &str), ink: Ink, text: &str) {
        self.hang(&[mark, (Ink::Plain, " ")], ink, text);
    }

    /// The same after a mark and, in its colour, the code of a check.
    pub(crate) fn coded(&mut self, mark: (Ink, &str), code: &str, ink: Ink, text: &str) {
        self.hang(&[mark, (Ink::Plain, " "), (mark.0, code), (Ink::Plain, " ")], ink, text);
    }

    /// Like [`Self::hang`], on one line, however long.
    pub fn hang_unwrapped(&mut self, first: &[(Ink, &str)], ink: Ink, text: &str) {
        if self.is_markdown {
            // Only a command is too good to wrap, and bold.
            return markdown::add(&mut self.text, first, if ink == Ink::Bold { Ink::Command } else { ink }, text);
        }
        for (ink, piece) in first {
            self.text.push_str(&ink.paint(piece));
        }
        self.line("", ink, text);
    }

    /// The same, where the following lines begin with pieces of their own (the trunk of a tree).
    pub fn hang_below(&mut self, first: &[(Ink, &str)], rest: &[(Ink, &str)], ink: Ink, text: &str) {
        if self.is_markdown {
            return markdown::add(&mut self.text, first, ink, text);
        }
        let width = |pieces: &[(Ink, &str)]| pieces.iter().map(|(_, piece)| display_width(piece)).sum::<usize>();
        let room = self.width.saturating_sub(width(first).max(width(rest))).max(20);
        for (at, line) in wrap(text, room).iter().enumerate() {
            for (ink, piece) in if at == 0 { first } else { rest } {
                self.text.push_str(&ink.paint(piece));
            }
            self.text.push_str(&ink.paint(line));
            self.blank();
        }
    }

    /// A table with a dim header, and these inks for its further lines.
    pub(crate) fn table(&mut self, table: &comfy_table::Table, inks: impl Iterator<Item = Ink>) {
        for (line, ink) in table.lines().zip(std::iter::once(Ink::Dim).chain(inks)) {
            self.line("", ink, line.trim_end());
        }
    }

    /// A quotation below where it was read; on the same line if it fits.
    pub fn quote(&mut self, from: &str, excerpt: &str) {
        if excerpt.is_empty() {
            return self.hang(&[(Ink::Plain, "    ")], Ink::Dim, from);
        }
        if 6 + display_width(from) + display_width(excerpt) <= self.width {
            let from = format!("{from}: ");
            return self.hang(&[(Ink::Plain, "    "), (Ink::Dim, &from)], Ink::Plain, excerpt);
        }
        self.hang(&[(Ink::Plain, "    ")], Ink::Dim, from);
        self.hang(&[(Ink::Plain, "      ")], Ink::Plain, excerpt);
    }
}

/// At least one line. Names and paths are not broken, at their hyphens or elsewhere, where a line has room for them.
fn wrap(text: &str, width: usize) -> Vec<String> {
    let options =
        Options::new(width).word_splitter(WordSplitter::NoHyphenation).word_separator(WordSeparator::Custom(words));
    textwrap::wrap(text, options).into_iter().map(String::from).collect()
}

/// Words end at a space, and in Chinese where Unicode allows a line to end.
fn words(line: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let mut begin = 0;
    Box::new(WordSeparator::AsciiSpace.find_words(line).flat_map(move |word| {
        let whole = &line[begin..begin + word.word.len() + word.whitespace.len()];
        begin += whole.len();
        split_at_wide(whole)
    }))
}

/// The parts of a word between which a line may end.
fn split_at_wide(word: &str) -> Vec<Word<'_>> {
    let (mut parts, mut begin) = (Vec::new(), 0);
    for (end, _) in word.trim_end().char_indices().skip(1) {
        if can_break_between(&word[begin..end], &word[end..]) {
            parts.push(Word::from(&word[begin..end]));
            begin = end;
        }
    }
    parts.push(Word::from(&word[begin..]));
    parts
}

/// A line may break next to a wide character, but not after opening or before closing punctuation.
fn can_break_between(before: &str, after: &str) -> bool {
    let wide = |c: char| display_width(c.encode_utf8(&mut [0; 4])) > 1;
    (before.ends_with(wide) || after.starts_with(wide))
        && !before.ends_with(|c| "（「『《“‘([{\"'".contains(c))
        && !after.starts_with(|c| "，。、；：！？）」』》”’…,.;:!?)]}%\"'".contains(c))
}

/// The page for ASCII-only terminals: drawing characters get a substitute of the same width, the rest becomes `?`.
pub fn ascii(page: &str) -> String {
    let mut text = String::with_capacity(page.len());
    for c in page.chars() {
        match c {
            c if c.is_ascii() => text.push(c),
            '✖' => text.push('X'),
            '▲' => text.push('!'),
            '→' => text.push('>'),
            '←' => text.push('<'),
            '×' => text.push('x'),
            '█' => text.push('#'),
            '✔' => text.push('+'),
            '├' | '│' => text.push('|'),
            '└' => text.push('`'),
            '─' | '·' | '–' | '—' => text.push('-'),
            '…' => text.push_str("..."),
            _ => text.push('?'),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_end_at_spaces_and_between_wide_letters() {
        let lines = |text: &str| wrap(text, 13);
        assert_eq!(lines("log of rook-ceph/a-b"), ["log of", "rook-ceph/a-b"].map(String::from));
        assert_eq!(lines("节点未就绪，守护进程不可用"), ["节点未就绪，", "守护进程不可", "用"].map(String::from));
        assert_eq!(lines("节点 ash-w2 未就绪"), ["节点 ash-w2", "未就绪"].map(String::from));
    }
}
