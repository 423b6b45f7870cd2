//! The one layout of `fix`: the cause, what changes, what it costs, and what comes next. Plans, rollbacks and manual steps
//! are all drawn with it.

pub(crate) mod manual;
pub(crate) mod plan;

use textwrap::core::display_width;

use crate::check::{Severity, Text};
use crate::clean::{self, clean, sentence};
use crate::lang::Lang;
use crate::page::{Ink, Page};
use crate::report::brief::abbreviated;
use crate::report::diff::{Diff, Line};
use crate::report::headline::without_namespace;
use crate::report::human::format::severity;
use crate::report::title::Title;
use crate::say;

/// The question or the prompt of the shell takes the last of 24.
const ROWS: usize = 23;
/// The column at which the text of a row begins.
const INDENT: usize = 11;

/// What a dialog is about, and where it is shown.
pub(crate) struct Context {
    pub title: Title,
    pub severity: Severity,
    /// Names in it are written without it.
    pub namespace: String,
    pub width: usize,
    pub lang: Lang,
}

impl Context {
    /// Of a finding of which only the summary is known.
    pub fn of_summary(summary: &Text, width: usize, lang: Lang) -> Self {
        let title = Title::whole(sentence(summary.told(lang)));
        Self { title, severity: Severity::Warning, namespace: String::new(), width, lang }
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Label {
    Fix,
    Steps,
    Then,
    Only,
    Impact,
    Risk,
    Note,
    Owner,
    Blocked,
    Manual,
    Guards,
    IfNotFixed,
    Answer,
}

impl Label {
    fn text(self) -> (Ink, Text) {
        match self {
            Self::Fix => (Ink::Bold, say!("Fix")),
            Self::Steps => (Ink::Bold, say!("Steps")),
            Self::Then => (Ink::Bold, say!("Then")),
            Self::Only => (Ink::Warning, say!("Only")),
            Self::Impact => (Ink::Bold, say!("Impact")),
            Self::Risk => (Ink::Critical, say!("Risk")),
            Self::Note => (Ink::Warning, say!("Note")),
            Self::Owner => (Ink::Warning, say!("Owner")),
            Self::Blocked => (Ink::Critical, say!("Blocked")),
            Self::Manual => (Ink::Warning, say!("Manual")),
            Self::Guards => (Ink::Dim, say!("Guards")),
            Self::IfNotFixed => (Ink::Dim, say!("If not")),
            Self::Answer => (Ink::Bold, say!("Answer")),
        }
    }
}

pub(crate) struct Dialog<'c> {
    page: Page,
    context: &'c Context,
    has_blank_lines: bool,
}

impl<'c> Dialog<'c> {
    /// For what continues a dialog.
    pub fn empty(context: &'c Context) -> Self {
        Self { page: Page::new(context.width), context, has_blank_lines: true }
    }

    /// Begins with the cause. A tight one has no blank lines, and only the headline.
    pub fn new(context: &'c Context, is_tight: bool) -> Self {
        let mut dialog = Self { has_blank_lines: !is_tight, ..Self::empty(context) };
        let (ink, mark) = severity(context.severity);
        dialog.page.hang(&[(ink, mark), (Ink::Plain, " ")], Ink::Bold, &context.title.headline);
        for note in context.title.notes.iter().filter(|_| !is_tight) {
            dialog.page.hang(&[(Ink::Plain, "  ")], Ink::Plain, note);
        }
        dialog.space();
        dialog
    }

    pub fn fits(&self) -> bool {
        self.page.rows() <= ROWS
    }

    pub fn finish(self) -> String {
        self.page.finish()
    }

    pub fn space(&mut self) {
        if self.has_blank_lines && !self.page.ends_with_blank() {
            self.page.blank();
        }
    }

    fn shown(&self, text: &Text) -> String {
        abbreviated(&without_namespace(&self.context.namespace, &sentence(text.told(self.context.lang))))
    }

    /// Several items each begin a line, after a dot.
    pub fn row(&mut self, label: Label, items: &[Text]) {
        let (ink, label) = label.text();
        let label = label.told(self.context.lang);
        let label = format!("  {label}{}", " ".repeat((INDENT - 2).saturating_sub(display_width(&label))));
        let (blank, dot) = (" ".repeat(display_width(&label)), if items.len() > 1 { "· " } else { "" });
        for (at, item) in items.iter().enumerate() {
            let text = self.shown(item);
            self.page.hang(&[(ink, if at == 0 { &label } else { &blank }), (Ink::Dim, dot)], Ink::Plain, &text);
        }
    }

    fn diff(&mut self, diff: &Diff, is_recreated: bool) {
        let place =
            if is_recreated { say!("{}, deleted and created again", diff.place()) } else { say!("{}", diff.place()) };
        let place = self.shown(&place);
        self.page.hang(&[(Ink::Plain, "  ")], Ink::Plain, &place);
        for Line { is_added, field, value, .. } in &diff.lines {
            let (ink, sign) = if *is_added { (Ink::Good, "  + ") } else { (Ink::Critical, "  - ") };
            self.page.hang(&[(ink, sign)], ink, &format!("{field}: {value}"));
        }
    }

    /// The first line of a step or of a choice.
    fn item(&mut self, mark: &str, ink: Ink, text: &Text) {
        let text = self.shown(text);
        self.page.hang(&[(Ink::Plain, &format!("  {mark} "))], ink, &text);
    }

    fn detail(&mut self, ink: Ink, text: &Text) {
        self.page.hang(&[(Ink::Plain, "     ")], ink, &sentence(text.told(self.context.lang)));
    }

    /// On a line of its own, never wrapped, so that it can be copied.
    pub fn command(&mut self, line: &str) {
        self.page.line("     ", Ink::Command, &clean(line, clean::COMMAND + "# ".len()));
    }

    /// The last line of a dialog that asks nothing.
    pub fn next(&mut self, command: &str) {
        self.space();
        let label = format!("{}  ", say!("Next").told(self.context.lang));
        self.page.hang_unwrapped(&[(Ink::Bold, &label)], Ink::Bold, &clean(command, clean::COMMAND));
    }
}
