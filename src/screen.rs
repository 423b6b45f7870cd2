//! Where a command writes, and what that place can show.

mod aimed;

use std::env;
use std::io::{self, ErrorKind, IsTerminal, Write};

use anstream::adapter::strip_str;
use anstream::{AutoStream, ColorChoice};

pub(crate) use self::aimed::Aimed;
use crate::clean::clean;
use crate::page::ascii;
use crate::shell::Aim;

/// Longest complaint.
const COMPLAINT: usize = 2000;

/// Standard output and error, as the terminal, the environment and the command line want them.
#[derive(Clone, Copy, Debug)]
pub struct Screen {
    color: ColorChoice,
    /// Columns to lay text out for.
    pub width: usize,
    /// Whether more than ASCII can be shown.
    unicode: bool,
    /// The connection flags, which every command in a text for a person gets.
    aim: &'static Aim,
}

/// When to paint.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum Color {
    #[default]
    Auto,
    Always,
    Never,
}

impl Screen {
    pub fn new(color: Color) -> Self {
        let color = match color {
            Color::Auto => ColorChoice::Auto,
            Color::Always => ColorChoice::AlwaysAnsi,
            Color::Never => ColorChoice::Never,
        };
        Self { color, width: width(), unicode: unicode(), aim: const { &Aim::NONE } }
    }

    /// The screen of a run with these connection flags. They are kept until the process exits.
    pub fn with_aim(self, aim: Aim) -> Self {
        Self { aim: Box::leak(Box::new(aim)), ..self }
    }

    pub(crate) fn aim(&self) -> &'static Aim {
        self.aim
    }

    /// A document for a program, with the connection flags in its commands.
    pub(crate) fn aimed<'d, T>(&self, document: &'d T) -> Aimed<'d, T> {
        Aimed(self.aim, document)
    }

    /// A text with the connection flags in its commands, in the characters that the terminal has.
    fn for_person(&self, text: &str) -> String {
        self.aim.aimed(&if self.unicode { text.to_owned() } else { ascii(text) })
    }

    /// Writes text for a person: painted and drawn as far as the terminal can.
    pub fn show(&self, text: &str) -> io::Result<()> {
        self.write(&self.for_person(text))
    }

    /// Writes text for a program, as it is.
    pub fn write(&self, text: &str) -> io::Result<()> {
        let mut out = AutoStream::new(io::stdout().lock(), self.color);
        // A reader that closes the pipe early has read enough.
        match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
            result => result,
        }
    }

    /// Shows a person something that is not the result: on standard error.
    pub fn tell(&self, text: &str) {
        let text = self.for_person(text);
        let mut err = AutoStream::new(io::stderr().lock(), self.color);
        let _ = err.write_all(text.as_bytes());
    }

    /// Prints a one-line error for the user. If that also fails, there is nowhere left to report it.
    pub fn complain(&self, text: &str) {
        // An error may quote the cluster, an archive or a credentials plugin.
        let text = self.for_person(&clean(text, COMPLAINT));
        let mut err = AutoStream::new(io::stderr().lock(), self.color);
        let _ = writeln!(err, "{text}");
    }

    /// The text as this terminal can show it, for callers that write it another way.
    pub fn fit(&self, text: &str) -> String {
        let text = self.for_person(text);
        let color = match self.color {
            ColorChoice::Auto => AutoStream::choice(&io::stdout()),
            color => color,
        };
        if color == ColorChoice::Never { strip_str(&text).to_string() } else { text }
    }

    /// Whether a picture that changes may be drawn on standard output.
    pub fn draws(&self) -> bool {
        io::stdout().is_terminal() && env::var_os("TERM").is_none_or(|term| term != "dumb")
    }

    /// Clears a terminal whose window changed: what was drawn is broken into other lines now.
    pub fn clear(&self) {
        let _ = io::stdout().write_all(b"\x1b[H\x1b[J");
    }

    /// Columns and lines of the terminal as it is now.
    pub fn size(&self) -> (usize, usize) {
        let lines = terminal_size::terminal_size().map_or(24, |(_, lines)| usize::from(lines.0));
        (width(), lines)
    }

    /// Whether a moving line may be drawn on standard error.
    pub fn moves(&self) -> bool {
        io::stderr().is_terminal() && env::var_os("TERM").is_none_or(|term| term != "dumb")
    }

    /// Whether drawings may use more than ASCII.
    pub fn unicode(&self) -> bool {
        self.unicode
    }
}

/// Effectively disables wrapping.
const UNWRAPPED: usize = 10_000;

/// `COLUMNS`, else the terminal width, capped to keep lines readable. Output to a file or pipe is not wrapped: its readers
/// have their own width and search it by line.
fn width() -> usize {
    let asked = env::var("COLUMNS").ok().and_then(|columns| columns.trim().parse().ok()).filter(|width| *width > 0);
    match asked {
        None if !io::stdout().is_terminal() => UNWRAPPED,
        asked => asked.unwrap_or_else(textwrap::termwidth).clamp(40, 120),
    }
}

/// Checks the locale in POSIX order; on Windows, how newer terminals identify themselves.
fn unicode() -> bool {
    if env::var_os("TERM").is_some_and(|term| term == "dumb") {
        return false;
    }
    if cfg!(windows) {
        return env::var_os("WT_SESSION").is_some() || env::var_os("TERM").is_some();
    }
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"].iter().filter_map(|name| env::var(name).ok());
    let locale = locale.filter(|value| !value.is_empty()).map(|value| value.to_lowercase()).next();
    locale.is_some_and(|locale| locale.contains("utf-8") || locale.contains("utf8"))
}
