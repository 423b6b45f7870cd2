//! From a finding to a cluster that works again.
//!
//! The planner is a pure function from facts and the chosen steps of a remedy to a [`Plan`]: steps as data. The plan is shown (in a dialog, as a
//! [`preview`] for programs, or as a [`script`]), and only [`apply`] executes it: before each step it rechecks the [`condition`]s with fresh facts, and
//! records the step and its outcome in the [`journal`]. Manual steps are a [`runbook`].

pub mod apply;
pub(crate) mod clean_pgs;
pub mod condition;
pub mod consumers;
pub(crate) mod dialog;
pub(crate) mod gate;
pub(crate) mod goal;
pub mod hazard;
pub mod journal;
mod node_selection;
pub mod object;
pub mod obstacle;
pub(crate) mod outlook;
mod pause;
pub(crate) mod planner;
pub mod preview;
pub mod propose;
pub mod reach;
pub(crate) mod repo;
pub mod restart;
pub(crate) mod review;
pub mod runbook;
pub mod running;
mod scheduling;
pub mod script;
pub(crate) mod trust;
pub mod undo;
mod warning;
pub(crate) mod words;

use std::collections::BTreeMap;

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::check::Text;
use crate::diagnosis::Placed;
use crate::facts::Facts;
use crate::say;

pub use condition::Condition;
pub use object::Object;
use obstacle::Obstacle;
pub use warning::Warning;

/// The input to the planner.
pub(crate) struct Case<'c> {
    pub facts: &'c Facts<'c>,
    pub placed: &'c Placed,
    /// Everything that was found, this finding among it.
    pub findings: &'c [Placed],
    /// Ceph flags that this tool's earlier fixes set and did not remove: `noout`, `noout osd.3`.
    pub flags_left: &'c [String],
    /// Observations recorded by earlier plans, and when first seen.
    pub sighted: &'c BTreeMap<String, Timestamp>,
    /// Whether a person or a script runs the fix, and not `guard`.
    pub is_watched: bool,
}

/// A fix's proposal.
#[derive(Clone, Debug)]
pub enum Proposal {
    /// The tool can do this.
    Plan(Plan),
    /// Here a person must act, and why.
    Manual(Obstacle),
    /// The observation is conclusive only if seen again later, so it is recorded.
    Later { seen: Vec<String>, why: Text },
}

impl Proposal {
    pub(crate) fn refused(why: Text) -> Self {
        Self::Manual(Obstacle::Refused(why))
    }

    /// Why it is no plan.
    pub fn why(&self) -> Option<Text> {
        match self {
            Self::Plan(_) => None,
            Self::Manual(obstacle) => Some(obstacle.text()),
            Self::Later { why, .. } => Some(why.clone()),
        }
    }
}

/// How far a fix reaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Risk {
    /// Nothing that works is interrupted.
    Safe,
    /// Something that works is interrupted for a while.
    Disruptive,
    /// It cannot be rolled back. Never covered by `--yes` alone.
    Irreversible,
}

impl Risk {
    pub fn text(self) -> Text {
        match self {
            Self::Safe => say!("safe"),
            Self::Disruptive => say!("disruptive"),
            Self::Irreversible => say!("irreversible"),
        }
    }
}

/// The steps of a fix, as data: shown, dry-run, confirmed, journalled, applied, verified, undone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    /// A one-sentence summary.
    pub does: Text,
    pub risk: Risk,
    /// Disruptions while it runs.
    pub interrupts: Vec<Text>,
    /// Warnings to read before confirming: what will revert it, what cannot be seen from here.
    pub warnings: Vec<Warning>,
    /// Preconditions for each step that changes something.
    pub guards: Vec<Condition>,
    pub steps: Vec<Step>,
    /// Next steps if this does not help.
    pub next: Vec<Text>,
    /// Effects that the user must accept by name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hazards: Vec<hazard::Hazard>,
}

/// One step: one change, or one wait.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Step {
    pub does: Text,
    /// Preconditions for this step, on top of the plan's guards.
    #[serde(default)]
    pub guards: Vec<Condition>,
    #[serde(flatten)]
    pub act: Act,
}

/// A step's action.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "act", rename_all = "camelCase")]
pub enum Act {
    /// Changes an object, if it still is what was read.
    Patch { object: Object, before: Value, after: Value },
    /// Deletes an object. What no owner recreates is saved, to be brought back.
    Delete { object: Object, saved: Option<Value> },
    /// Deletes a pod as far as its disruption budgets allow.
    Evict { object: Object },
    /// Brings back what was deleted.
    Create { object: Object, whole: Value },
    /// Runs a Ceph command that may be run again; the inverse undoes it.
    Ceph { words: Vec<String>, inverse: Option<Vec<String>> },
    /// Waits until something holds.
    #[serde(rename_all = "camelCase")]
    Wait { until: Condition, at_most_seconds: u64 },
}

impl Plan {
    pub fn new(does: Text, risk: Risk) -> Self {
        Self {
            does,
            risk,
            interrupts: Vec::new(),
            warnings: Vec::new(),
            guards: vec![Condition::NoMaintenance],
            steps: Vec::new(),
            next: Vec::new(),
            hazards: Vec::new(),
        }
    }
    /// Adds a warning, unless it has it.
    pub fn warn(&mut self, what: Text) {
        let warning = Warning::Other(what);
        self.warnings.extend((!self.warnings.contains(&warning)).then_some(warning));
    }
    pub fn guard(mut self, condition: Condition) -> Self {
        self.guards.push(condition);
        self
    }
    pub fn step(mut self, step: Step) -> Self {
        self.steps.push(step);
        self
    }
    pub fn steps(mut self, steps: impl IntoIterator<Item = Step>) -> Self {
        self.steps.extend(steps);
        self
    }
    /// Preconditions for the first step and those directly after it. Guards after a wait are excluded, as they may hold by
    /// then.
    pub fn first_guards(&self) -> Vec<&Condition> {
        let at_once = self.steps.iter().take_while(|step| step.act.writes());
        self.guards.iter().chain(at_once.flat_map(|step| &step.guards)).collect()
    }
    /// The next thing to try if this does not help.
    pub fn next(mut self, what: Text) -> Self {
        self.next.push(what);
        self
    }
}

impl Step {
    pub fn new(does: Text, act: Act) -> Self {
        Self { does, guards: Vec::new(), act }
    }

    pub fn wait(does: Text, until: Condition, at_most_seconds: u64) -> Self {
        Self::new(does, Act::Wait { until, at_most_seconds })
    }

    /// A Ceph command that may be run twice, and what undoes it.
    pub fn ceph(does: Text, words: &[&str], inverse: Option<&[&str]>) -> Self {
        let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        Self::new(does, Act::Ceph { words: owned(words), inverse: inverse.map(owned) })
    }

    pub fn guard(mut self, condition: Condition) -> Self {
        self.guards.push(condition);
        self
    }
}

impl Act {
    /// Whether it changes anything.
    pub fn writes(&self) -> bool {
        !matches!(self, Self::Wait { .. })
    }

    /// The inverse; `None` if rollback is impossible or unnecessary, as for a restart.
    pub fn inverse(&self) -> Option<Self> {
        match self {
            Self::Patch { object, before, after } => {
                Some(Self::Patch { object: object.clone(), before: after.clone(), after: before.clone() })
            }
            Self::Delete { object, saved: Some(saved) } => {
                Some(Self::Create { object: object.clone(), whole: saved.clone() })
            }
            Self::Create { object, whole } => Some(Self::Delete { object: object.clone(), saved: Some(whole.clone()) }),
            Self::Ceph { words, inverse: Some(inverse) } => {
                Some(Self::Ceph { words: inverse.clone(), inverse: Some(words.clone()) })
            }
            Self::Delete { .. } | Self::Evict { .. } | Self::Ceph { .. } | Self::Wait { .. } => None,
        }
    }
}
