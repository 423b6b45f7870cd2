//! The language of `--help`, which is needed before the command line is parsed.

use std::ffi::OsString;

use clap::builder::StyledStr;
use clap::{Command, ValueEnum};

use crate::lang::{Lang, phrase};
use crate::screen::{Color, Screen};

/// English unless help is asked for: the translations take time to load.
pub(super) fn of_help(args: &[OsString]) -> Lang {
    let words = || args.iter().filter_map(|it| it.to_str()).flat_map(|it| it.splitn(2, '='));
    if !words().any(|it| ["-h", "--help", "help"].contains(&it)) {
        return Lang::English;
    }
    let named = words().skip_while(|it| *it != "--lang").nth(1).and_then(|it| Lang::from_str(it, true).ok());
    named.unwrap_or_else(|| Lang::of_environment(Screen::new(Color::Auto).unicode()))
}

/// With the descriptions of all its commands and flags translated.
pub(super) fn translated(mut command: Command, lang: Lang) -> Command {
    if lang == Lang::English {
        return command;
    }
    let translate = |text: &StyledStr| phrase(&text.to_string()).told(lang);
    if let Some(about) = command.get_about().map(translate) {
        command = command.about(about);
    }
    if let Some(after) = command.get_after_help().map(translate) {
        command = command.after_help(after);
    }
    let command = command.mut_args(|arg| match arg.get_help().map(translate) {
        Some(help) => arg.help(help),
        None => arg,
    });
    command.mut_subcommands(|sub| translated(sub, lang))
}
