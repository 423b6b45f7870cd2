//! The outcome of a check, and how its findings relate to the others.

use std::collections::BTreeSet;

use super::{Check, Finding};
use crate::facts::{Row, Unknown};
use crate::lang::Text;
use crate::state::State;

/// How one check ended.
#[derive(Debug)]
pub struct Outcome {
    pub check: &'static Check,
    pub status: Status,
    /// Why it is not applicable, or unknown.
    pub reason: Option<Text>,
    pub blind: Vec<Unknown>,
    /// Rows of the read table that it requested.
    pub touched: BTreeSet<Row>,
}

impl Outcome {
    /// The reason in English.
    pub fn why(&self) -> String {
        self.reason.as_ref().map(Text::english).unwrap_or_default()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Found,
    Passed,
    Unknown,
    NotApplicable,
}

/// A finding with its place among the others.
#[derive(Debug)]
pub struct Placed {
    pub id: String,
    pub check: &'static Check,
    pub finding: Finding,
    /// Direct causes, as indices into the findings of the diagnosis, and where they meet.
    pub causes: Vec<(usize, Text)>,
    pub consequences: Vec<usize>,
    /// Causes that could not be ruled out because their check lacks data.
    pub not_ruled_out: Vec<&'static str>,
}

impl Placed {
    /// The violated state.
    pub fn state(&self) -> State {
        self.finding.denies.unwrap_or(self.check.state)
    }

    /// Its place in the tree, from the ground up: a cause comes before what it explains.
    pub(crate) fn rank_in_tree(&self) -> (State, bool) {
        (self.state(), self.check.is_symptom)
    }
}
