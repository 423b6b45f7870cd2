//! The lines of several commands that are pasted together.

use super::Command;
use crate::action::Mutation;
use crate::lang::Lang;

/// One line for each command, safe to paste together. Once a required step is a comment, so are the changes after it, which
/// may rely on it, and a pause before it, which the paste would not end.
pub fn lines(commands: &[Command]) -> Vec<String> {
    lines_in(commands, Lang::English)
}

/// The same, with the conditions and notes in this language where the catalogue has them.
pub fn lines_in(commands: &[Command], lang: Lang) -> Vec<String> {
    as_pasted(commands).iter().map(|it| it.line_in(lang)).collect()
}

/// The commands with the preconditions that they get from the others.
pub fn as_pasted(commands: &[Command]) -> Vec<Command> {
    let is_held_back = |command: &Command| command.acts_now() && command.is_unsafe_to_paste();
    let has_hazard = commands.iter().any(|it| it.acts_now() && (it.hazard().is_some() || it.doubt().is_some()));
    let mut is_waiting = false;
    let pasted = |command: &Command| {
        let would_run = command.acts_now() && !is_held_back(command);
        if would_run && is_waiting {
            return command.clone().after_that();
        }
        if would_run && has_hazard && command.writes().iter().any(Mutation::pauses) {
            is_waiting = true;
            return command.clone().when("only together with the next steps");
        }
        is_waiting |= is_held_back(command);
        command.clone()
    };
    commands.iter().map(pasted).collect()
}
