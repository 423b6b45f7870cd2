//! Why a fact is not at hand: it has not been read yet, does not apply, or is unknown.

use std::collections::BTreeSet;
use std::fmt;

use super::{Fact, Kind};
use crate::lang::{Text, phrase};
use crate::say;

/// Why a fact is unknown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Why {
    /// The API server refused; the text is its message.
    Forbidden(String),
    /// The bundle does not hold it.
    NotCaptured,
    /// Only part of it was pasted; the rest is unknown.
    Part,
    /// The other side gave no answer in time.
    Timeout,
    /// The time of the whole run was over first; it says nothing about the other side.
    Deadline,
    /// The other side could not be reached, or answered with an error.
    Unreachable(String),
    /// A command ran and failed: its exit status and the cleaned end of its stderr.
    Failed { rc: i32, stderr: String },
    /// It was read, and it is not what it should be.
    Malformed(String),
    /// More than the run may read.
    OverBudget,
    /// This layout does not offer it (a user without mgr caps, a daemon that lives elsewhere).
    NotOffered(String),
}

/// Why no command runs in any pod. It is part of the text of [`Why::Unreachable`].
pub const NO_WEBSOCKETS: &str = "a proxy in front of the API server refuses WebSockets";

/// The Status reasons that a served bundle returns when it lacks the requested data, and when its data is unreadable. No
/// real server uses them.
pub const NOT_CAPTURED: &str = "NotCaptured";
pub const MALFORMED: &str = "Malformed";
/// How the warning begins with which it answers a list that is not whole.
pub const NOT_WHOLE: &str = "299 - \"not all was read: ";
/// The version it reports if none was recorded.
pub const NO_VERSION: &str = "v0.0.0-not-recorded";

impl Why {
    /// Reason when the user chose not to query Ceph.
    pub fn no_commands() -> Self {
        Self::NotOffered("no commands are run in pods (--no-exec)".into())
    }

    /// Reason when the user chose not to read the logs of applications.
    pub fn no_app_logs() -> Self {
        Self::NotOffered("the logs of applications are not read (--no-app-logs)".into())
    }

    /// Reason when the log ends with an error, and nothing shows how another attempt would end.
    pub fn not_retried() -> Self {
        Self::NotOffered("the result of another attempt after the error".into())
    }

    /// Reason when a pod was deleted after it was listed.
    pub fn pod_is_gone() -> Self {
        Self::Unreachable("the pod is gone".into())
    }

    /// The word that reports use, stable.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Forbidden(_) => "forbidden",
            Self::NotCaptured | Self::Part => "not-captured",
            Self::Timeout | Self::Deadline => "timeout",
            Self::Unreachable(_) => "unreachable",
            Self::Failed { .. } => "failed",
            Self::Malformed(_) => "malformed",
            Self::OverBudget => "over-budget",
            Self::NotOffered(_) => "not-offered",
        }
    }
}

impl Why {
    /// The same as a sentence, with the other side's message.
    pub fn text(&self) -> Text {
        match self {
            Self::Forbidden(text) if text.is_empty() => say!("forbidden"),
            Self::Forbidden(text) => say!("forbidden: {}", text),
            Self::NotCaptured => say!("not captured in the bundle"),
            Self::Part => say!("only part of it was pasted"),
            Self::Timeout => say!("no response in time"),
            Self::Deadline => say!("this run ran out of time"),
            Self::Unreachable(text) => say!("unreachable: {}", text),
            Self::Failed { rc, stderr } => say!("exit status {}: {}", rc, stderr),
            Self::Malformed(text) => say!("malformed: {}", text),
            Self::OverBudget => say!("over the read limit for this run"),
            Self::NotOffered(text) => say!("not available: {}", phrase(text)),
        }
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().english())
    }
}

/// A fact that could not be known, and why.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unknown {
    pub fact: Fact,
    pub why: Why,
}

/// Why a check stopped before it had an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gap {
    /// These facts have not been read yet; the engine reads them and retries.
    Wanted(BTreeSet<Fact>),
    /// The kind is not served here, so the question does not arise.
    NotInstalled(Kind),
    /// This layout does not offer the fact, so the question does not arise.
    NotOffered(String),
    Unknown(Unknown),
}

/// Tells a fact that is still wanted from one that is settled, for checks that reason about a failed read.
pub trait Settled<T> {
    /// *Wanted* and *not installed* still stop the check; an unknown fact is handed over.
    fn settled(self) -> Result<Result<T, Unknown>, Gap>;
}

impl<T> Settled<T> for Result<T, Gap> {
    fn settled(self) -> Result<Result<T, Unknown>, Gap> {
        match self {
            Ok(value) => Ok(Ok(value)),
            Err(Gap::Unknown(unknown)) => Ok(Err(unknown)),
            Err(gap) => Err(gap),
        }
    }
}

/// For data that only explains a finding that holds without it: `None` if it cannot be read or may not be queried.
pub fn optional<T>(read: Result<T, Gap>) -> Result<Option<T>, Gap> {
    match read {
        Err(Gap::Unknown(_) | Gap::NotOffered(_)) => Ok(None),
        read => read.map(Some),
    }
}

/// The value read; a failure counts as missing data: `known(rows, &mut blind).unwrap_or_default()`.
pub fn known<T>(fact: Result<T, Unknown>, gaps: &mut Vec<Unknown>) -> Option<T> {
    fact.map_err(|unknown| gaps.push(unknown)).ok()
}

/// Kept out of the generic functions that call it, which have hundreds of instances.
#[inline(never)]
pub(super) fn merge(wanted: &mut BTreeSet<Fact>, more: BTreeSet<Fact>) {
    wanted.extend(more);
}

/// Asks for several facts at once, so that all of them are read in one round:
/// `let (pods, health) = both(facts.osd_pods(), facts.health())?;`
pub fn both<A, B>(a: Result<A, Gap>, b: Result<B, Gap>) -> Result<(A, B), Gap> {
    match (a, b) {
        (Ok(a), Ok(b)) => Ok((a, b)),
        (Err(a), Err(b)) => Err(joined(a, b)),
        (Err(gap), _) | (_, Err(gap)) => Err(gap),
    }
}

/// Not generic, so that it is compiled once.
fn joined(a: Gap, b: Gap) -> Gap {
    match (a, b) {
        (Gap::Wanted(mut a), Gap::Wanted(b)) => {
            merge(&mut a, b);
            Gap::Wanted(a)
        }
        (_, wanted @ Gap::Wanted(_)) => wanted,
        (first, _) => first,
    }
}
