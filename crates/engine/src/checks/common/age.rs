//! The age of a timestamp.

use crate::facts::Facts;
use jiff::{SignedDuration, Timestamp};

/// Whether this moment is known and at least so long ago.
pub(crate) fn older(facts: &Facts<'_>, at: Option<Timestamp>, than: SignedDuration) -> bool {
    at.is_some_and(|at| facts.now().duration_since(at) >= than)
}

/// `3 d`, `2 h`, `40 min`: an age that a person can take in.
pub(crate) fn ago(facts: &Facts<'_>, at: Timestamp) -> String {
    let minutes = facts.now().duration_since(at).as_mins().max(0);
    match minutes {
        ..120 => format!("{minutes} min"),
        120..2880 => format!("{} h", minutes / 60),
        _ => format!("{} d", minutes / 1440),
    }
}

/// Time allowed for a rollout, restart or first provisioning before it counts as a fault.
pub(crate) const PATIENCE: SignedDuration = SignedDuration::from_mins(2);

/// Whether this is recent enough that it may resolve by itself. No timestamp means not recent.
pub(crate) fn is_young(facts: &Facts<'_>, since: Option<Timestamp>) -> bool {
    since.is_some_and(|since| facts.now().duration_since(since) < PATIENCE)
}
