//! Remedies for findings.

use std::borrow::Cow;

use serde::Serialize;

use crate::action::Mutation;
use crate::knowledge::Change;
use crate::lang::Text;
use crate::operation::Edit;
use crate::shell::{Command, lines};

/// The action to take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub summary: Text,
    /// The steps as lines that can be pasted together, for the objects at hand.
    pub commands: Vec<String>,
    /// The commands with their declarations. Change them through the methods, which render `commands` again.
    pub steps: Vec<Command>,
    pub fix: FixKind,
    /// The reason was found by comparing objects, so no message read elsewhere overrides it.
    pub is_proved: bool,
    /// Points to a reason that the check does not know, so any message about the objects takes precedence.
    pub is_open: bool,
    /// The fields that `fix` changes, if the knowledge base has a complete fix.
    pub changes: Vec<Change>,
}

/// The actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, schemars::JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum FixKind {
    /// The tool can, after confirmation.
    Auto,
    /// A person does, with these commands.
    Guided,
    /// An explanation.
    Advice,
}

impl Remedy {
    /// The tool can; the commands are for those who would rather do it by hand.
    pub fn auto(self) -> Self {
        Self { fix: FixKind::Auto, ..self }
    }
    pub fn guided(summary: Text) -> Self {
        Self {
            summary,
            commands: Vec::new(),
            steps: Vec::new(),
            fix: FixKind::Guided,
            is_proved: false,
            is_open: false,
            changes: Vec::new(),
        }
    }
    /// For a reason that is still to be found. Commands that act wait until it is repaired.
    pub fn open(summary: Text) -> Self {
        Self { is_open: true, ..Self::guided(summary) }
    }
    /// For a reason that was proved.
    pub fn proved(summary: Text) -> Self {
        Self { is_proved: true, ..Self::guided(summary) }
    }
    pub fn advice(summary: Text) -> Self {
        Self { fix: FixKind::Advice, ..Self::guided(summary) }
    }

    /// Appends a step.
    pub fn step(self, command: Command) -> Self {
        self.steps([command])
    }

    /// Appends steps.
    pub fn steps(mut self, commands: impl IntoIterator<Item = Command>) -> Self {
        self.edit_steps(|steps| steps.extend(commands));
        self
    }

    /// Changes the steps, and renders their lines again.
    pub fn edit_steps(&mut self, edit: impl FnOnce(&mut Vec<Command>)) {
        self.steps = self.current_steps().into_owned();
        edit(&mut self.steps);
        self.commands = lines(&self.steps);
    }

    /// One step for each line of `commands`. If a caller has changed that field directly, the declarations no longer describe
    /// it, and every line counts as undeclared.
    pub fn current_steps(&self) -> Cow<'_, [Command]> {
        if lines(&self.steps) == self.commands {
            Cow::Borrowed(&self.steps)
        } else {
            self.commands.iter().map(Command::undeclared).collect()
        }
    }

    /// Appends an undeclared command, which counts as changing. Use [`Self::step`].
    #[doc(hidden)]
    pub fn command(self, command: impl Into<String>) -> Self {
        self.step(Command::undeclared(command))
    }

    /// The same with a precondition.
    #[doc(hidden)]
    pub fn later(self, when: &str, command: &str) -> Self {
        self.step(Command::undeclared(command).when(when))
    }

    /// Adds these steps, in place of a shorter option that begins as they do, or only stops the daemon.
    pub(crate) fn with_option(mut self, option: Vec<Command>) -> Self {
        let Some(first) = option.first() else { return self };
        let is_replaced =
            |it: &Command| it.text == first.text || matches!(it.writes(), [Mutation::Edit(_, Edit::Scale(0))]);
        if let Some(at) = self.steps.iter().position(is_replaced) {
            self.edit_steps(|steps| {
                drop(steps.drain(at..=at + steps[at + 1..].iter().take_while(|it| it.follows()).count()))
            });
        }
        self.steps(option)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::say;

    #[test]
    fn lines_follow_the_steps() {
        let mut remedy = Remedy::guided(say!("x")).step(Command::changes("b"));
        remedy.edit_steps(|steps| steps.insert(0, Command::changes("a").on("w1")));
        assert_eq!(remedy.commands, ["# on w1: a", "# this is not known to be safe: b"]);
    }

    #[test]
    fn a_line_that_was_replaced_loses_its_declaration() {
        let mut remedy = Remedy::guided(say!("x")).step(Command::reads("kubectl get pods"));
        remedy.commands[0] = "kubectl delete pods --all".into();
        assert_eq!(*remedy.current_steps(), [Command::undeclared("kubectl delete pods --all")]);
    }
}
