//! Confidence in the cause of a finding.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::Evidence;
use crate::lang::Text;
use crate::say;

/// How far an explanation has passed its tests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, schemars::JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Confidence {
    /// The cause is not established: there is only a symptom, a generic message or an unknown error.
    #[default]
    Low,
    /// A specific, current message from the affected object, or an inference, that nothing refutes.
    Medium,
    /// Confirmed by the state of the cluster: a field, an absence or a comparison.
    High,
}

impl Confidence {
    pub fn word(self) -> &'static str {
        match self {
            Self::Low => "low",
            Self::Medium => "medium",
            Self::High => "high",
        }
    }

    pub fn text(self) -> Text {
        match self {
            Self::Low => say!("cause not established"),
            Self::Medium => say!("medium confidence"),
            Self::High => say!("high confidence"),
        }
    }
}

/// The fact or rule that an explanation comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub id: String,
    /// Where it can be checked. None for a rule of this program.
    pub source: Option<String>,
}

/// A cause that fits the evidence too, and was not chosen.
#[derive(Clone, Debug)]
pub struct Alternative {
    pub cause: Text,
    pub confidence: Confidence,
    pub reason: Reason,
    pub evidence: Evidence,
    /// The remedy if this is the cause.
    pub remedy: Text,
}

/// A cause that has failed a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuledOut {
    pub cause: Text,
    pub because: Text,
}

/// A write to the cluster shortly before a fault began.
#[derive(Clone, Debug)]
pub struct RecentChange {
    pub at: Timestamp,
    pub what: Text,
}

/// The result of the search for a cause. The engine fills it in.
#[derive(Clone, Debug, Default)]
pub struct Explanation {
    pub confidence: Confidence,
    /// None if the cause is not established.
    pub reason: Option<Reason>,
    pub alternatives: Vec<Alternative>,
    pub ruled_out: Vec<RuledOut>,
    pub recent_changes: Vec<RecentChange>,
    /// The evidence goes back no further than `since`, and the fault may be older.
    pub is_since_lower_bound: bool,
}
