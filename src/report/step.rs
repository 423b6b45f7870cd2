//! A command of a remedy with its declaration, as programs read it.

use schemars::JsonSchema;
use serde::Serialize;

use crate::clean::{self, clean, sentence};
use crate::lang::Text;
use crate::shell::{Aim, Command, Effect, RunsOn};

/// A command, and what it declares.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Step {
    /// The bare command, never a comment: check `effect`, `runsOn` and `precondition` before running it.
    pub command: String,
    #[serde(flatten)]
    pub declaration: Declaration,
}

/// A command's effect, location and precondition.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Declaration {
    pub effect: Effect,
    pub runs_on: Location,
    /// The name or description of the host, if it runs on one.
    pub host: Option<String>,
    /// The precondition, or when to choose it, followed by the hazard if it has one.
    pub precondition: Option<String>,
    /// A hint on what to look for in its output, or a variant.
    pub note: Option<String>,
    /// The name by which `fix --set choice=` takes this step, if it is optional.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choice: Option<String>,
}

/// The kind of machine that a command is run on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Location {
    /// Wherever kubectl reaches the cluster.
    Workstation,
    /// The node or other host that `host` names.
    Host,
    /// A host of the external Ceph cluster.
    ExternalCeph,
}

impl From<&Command> for Step {
    fn from(command: &Command) -> Self {
        let (runs_on, host) = match &command.runs_on {
            RunsOn::Workstation => (Location::Workstation, None),
            RunsOn::Host(host) => (Location::Host, Some(sentence(host))),
            RunsOn::ExternalCeph => (Location::ExternalCeph, None),
        };
        let warnings = Self::warnings(command).into_iter().map(|it| it.english());
        let conditions = Vec::from_iter(command.precondition.iter().cloned().chain(warnings).map(sentence));
        let declaration = Declaration {
            effect: command.effect,
            runs_on,
            host,
            precondition: (!conditions.is_empty()).then(|| conditions.join("; ")),
            note: command.note.as_ref().map(sentence),
            choice: command.choice().map(sentence),
        };
        Self { command: clean(&command.text, clean::COMMAND), declaration }
    }
}

impl Step {
    /// What is undecided about a command, and its hazard.
    pub(crate) fn warnings(command: &Command) -> Vec<Text> {
        command.doubt().into_iter().chain(command.hazard().map(|it| it.text())).collect()
    }

    /// Makes it reach its cluster wherever it is pasted.
    pub(crate) fn aim(&mut self, aim: &Aim) {
        self.command = aim.aimed(&self.command);
        self.declaration.aim(aim);
    }
}

impl Declaration {
    /// A precondition or a note may name a command, too.
    pub(crate) fn aim(&mut self, aim: &Aim) {
        for text in self.precondition.iter_mut().chain(&mut self.note) {
            *text = aim.aimed(text);
        }
    }
}
