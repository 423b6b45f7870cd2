//! The plan of planned work and its outcome, for a person and for a program.

use serde::Serialize;

use super::Session;
use crate::check::Severity;
use crate::clean::sentence;
use crate::cli::Format;
use crate::exit::{Exit, Failed};
use crate::fix::dialog::{Context, Dialog, Label};
use crate::lang::Text;
use crate::page::{Ink, Page};
use crate::report::ApiVersion;
use crate::say;
use crate::work::Proposal;
use crate::work::script::commands;

/// Reasons that are shown without `-v`.
const REFUSALS: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum State {
    Planned,
    Refused,
    /// For a person.
    Waiting,
    Finished,
    Failed,
    Interrupted,
}

pub(super) struct Outcome {
    pub state: State,
    pub summary: Text,
    /// Commands for the person, each as a comment.
    pub instructions: Vec<String>,
}

impl Outcome {
    pub fn new(state: State, summary: Text) -> Self {
        Self { state, summary, instructions: Vec::new() }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'d> {
    api_version: ApiVersion,
    kind: &'static str,
    state: State,
    summary: String,
    instructions: &'d [String],
    exit_code: u8,
    does: Option<&'d Text>,
    steps: Vec<Step>,
    notes: &'d [Text],
    hazards: Vec<Hazard<'d>>,
    refusals: &'d [Text],
}

#[derive(Serialize)]
struct Step {
    does: Text,
    guard: Option<Text>,
    commands: Vec<String>,
}

#[derive(Serialize)]
struct Hazard<'d> {
    accept: &'static str,
    effect: &'d Text,
}

impl Session<'_> {
    /// A program gets the plan with the outcome.
    pub(super) fn show(&self, plan: &Proposal) -> Result<(), Failed> {
        if self.cli.output.output != Format::Human {
            return Ok(());
        }
        let context = Context {
            severity: Severity::Info,
            namespace: self.cluster.ns.clone(),
            ..Context::of_summary(&plan.does, self.screen.width, self.lang)
        };
        let (mut dialog, is_verbose) = (Dialog::new(&context, false), self.cli.output.verbose);
        let all = plan.steps.iter().map(|it| {
            it.guard.as_ref().map_or(it.task.text(), |guard| say!("{}, only if {}", it.task.text(), guard.text()))
        });
        dialog.row(Label::Steps, &if is_verbose { all.collect() } else { plan.outline.clone() });
        dialog.row(
            Label::Risk,
            &Vec::from_iter(plan.risks.iter().map(|(risk, effect)| say!("{}: {}", risk.name(), effect))),
        );
        dialog.row(Label::Note, &plan.notes);
        dialog.row(
            Label::Blocked,
            &plan.refusals[..if is_verbose { plan.refusals.len() } else { plan.refusals.len().min(REFUSALS) }],
        );
        dialog.space();
        let mut page = Page::new(self.screen.width);
        plan.instructions.iter().for_each(|it| page.line("  ", Ink::Command, it));
        Ok(self.screen.show(&(dialog.finish() + &page.finish()))?)
    }

    pub(super) fn print(&self, outcome: &Outcome, plan: Option<&Proposal>) -> Result<Exit, Failed> {
        let exit = match outcome.state {
            State::Planned | State::Waiting | State::Finished => Exit::Healthy,
            State::Refused => Exit::FixNotApplied,
            State::Failed => Exit::FixFailed,
            State::Interrupted => Exit::Interrupted,
        };
        let step = |it: &crate::work::Step| Step {
            does: it.task.text(),
            guard: it.guard.as_ref().map(|it| it.text()),
            commands: commands(it, &self.cluster),
        };
        let document = Document {
            api_version: ApiVersion::V1,
            kind: "Work",
            state: outcome.state,
            summary: sentence(outcome.summary.english()),
            instructions: &outcome.instructions,
            exit_code: exit.code(),
            does: plan.map(|it| &it.does),
            steps: plan.iter().flat_map(|it| &it.steps).map(step).collect(),
            notes: plan.map_or(&[], |it| &it.notes),
            hazards: plan
                .iter()
                .flat_map(|it| &it.risks)
                .map(|(risk, effect)| Hazard { accept: risk.name(), effect })
                .collect(),
            refusals: plan.map_or(&[], |it| &it.refusals),
        };
        // Standard output may be a script.
        if outcome.state == State::Refused && self.cli.output.output == Format::Human {
            self.screen.complain(&sentence(outcome.summary.told(self.lang)));
        } else {
            crate::commands::print(self.screen, self.cli.output.output, &document, |_| self.human(outcome))?;
        }
        Ok(exit)
    }

    fn human(&self, outcome: &Outcome) -> String {
        let mut page = Page::new(self.screen.width);
        page.hang(&[], Ink::Bold, &sentence(outcome.summary.told(self.lang)));
        outcome.instructions.iter().for_each(|it| page.line("  ", Ink::Command, it));
        if [State::Waiting, State::Failed, State::Interrupted].contains(&outcome.state) {
            let flag = self
                .cli
                .source
                .namespace
                .as_ref()
                .map(|ns| format!(" -n {}", crate::shell::quoted(ns)))
                .unwrap_or_default();
            let lines = [
                say!("to continue: {}", format!("kubectl rookdoctor resume{flag}")),
                say!("to abandon: {}", format!("kubectl rookdoctor abort{flag}")),
            ];
            lines.iter().for_each(|it| page.line("", Ink::Plain, &it.told(self.lang)));
        }
        page.finish()
    }
}
