//! Remedies for findings.

use serde::Serialize;

use super::Culprit;
use crate::action::Mutation;
use crate::knowledge::Change;
use crate::lang::Text;
use crate::operation::Edit;
use crate::shell::{Command, lines};

/// The action to take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub summary: Text,
    pub steps: Vec<Command>,
    pub fix: FixKind,
    pub basis: Basis,
    /// The field that it corrects.
    pub culprit: Option<Box<Culprit>>,
    /// The field that its known message names.
    pub field: Option<NamedField>,
    /// The fields that `fix` changes, if the knowledge base has a complete fix.
    pub changes: Vec<Change>,
    /// The writes of the action that its check declares.
    pub cure: Vec<Mutation>,
    /// Why `fix` applies none of its steps, although they are actions.
    pub obstacle: Option<Text>,
    /// Why the action of its check does not apply. A person may still choose its steps.
    pub withheld: Option<Text>,
}

/// A field for which no right value is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedField {
    pub culprit: Box<Culprit>,
    /// The message complains about it. Otherwise the fix only may be there.
    pub is_blamed: bool,
}

/// What is known of the cause that a remedy is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// It is still to be found, so any message about the objects takes precedence.
    Unknown,
    Likely,
    /// It was found by comparing objects, so no message read elsewhere overrides it.
    Tested,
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
    /// `fix` applies its required changes, or else its first option, whose condition a guard tests.
    pub fn auto(self) -> Self {
        let first = || self.steps.iter().find(|it| !it.only_reads());
        let required = Vec::from_iter(self.steps.iter().filter(|it| it.acts_now()));
        let steps = if required.is_empty() { Vec::from_iter(first()) } else { required };
        let cure = steps.into_iter().flat_map(Command::writes).cloned().collect();
        self.auto_with(cure)
    }
    /// `fix` applies these writes, and derives the other steps from the cluster.
    pub fn auto_with(self, cure: Vec<Mutation>) -> Self {
        Self { fix: FixKind::Auto, cure, ..self }
    }
    pub fn auto_unless(self, why: Option<Text>) -> Self {
        if why.is_none() { self.auto() } else { Self { withheld: why, ..self } }
    }
    pub fn not_auto(self, why: Text) -> Self {
        self.auto_unless(Some(why))
    }
    /// Only a person takes its steps, for this reason.
    pub fn by_hand(self, why: Text) -> Self {
        Self { obstacle: Some(why), ..self }
    }
    pub fn guided(summary: Text) -> Self {
        Self {
            summary,
            steps: Vec::new(),
            fix: FixKind::Guided,
            basis: Basis::Likely,
            culprit: None,
            field: None,
            changes: Vec::new(),
            cure: Vec::new(),
            obstacle: None,
            withheld: None,
        }
    }
    /// For a reason that is still to be found. Commands that act wait until it is repaired.
    pub fn open(summary: Text) -> Self {
        Self { basis: Basis::Unknown, ..Self::guided(summary) }
    }
    /// For a reason that was proved.
    pub fn proved(summary: Text) -> Self {
        Self { basis: Basis::Tested, ..Self::guided(summary) }
    }
    /// The same, if its cause was tested.
    pub fn tested_if(self, is_tested: bool) -> Self {
        Self { basis: if is_tested { Basis::Tested } else { self.basis }, ..self }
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
        self.steps.extend(commands);
        self
    }

    /// Whether one of its steps, or its advice, can lose data.
    pub fn loses_data(&self) -> bool {
        self.steps.iter().any(|it| it.hazard() == Some(crate::hazard::Hazard::LoseData))
            || self.summary.clone().remove_risky()
    }

    /// The steps as lines that can be pasted together.
    pub fn commands(&self) -> Vec<String> {
        lines(&self.steps)
    }

    /// Adds these steps, in place of a shorter option that begins as they do, or only stops the daemon.
    pub(crate) fn with_option(mut self, option: Vec<Command>) -> Self {
        let Some(first) = option.first() else { return self };
        let is_replaced =
            |it: &Command| it.text == first.text || matches!(it.writes(), [Mutation::Edit(_, Edit::Scale(0))]);
        if let Some(at) = self.steps.iter().position(is_replaced) {
            let followers = self.steps[at + 1..].iter().take_while(|it| it.follows()).count();
            self.steps.drain(at..=at + followers);
        }
        self.steps(option)
    }
}
