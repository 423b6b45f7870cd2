//! The inspections that did not run.

use crate::facts::{Fact, Unknown, Why};
use crate::reads::COMMAND_NOT_FOUND;

/// Whether the inspection does not exist here: an older bundle lacks it, or the image lacks its program.
pub fn is_unavailable(why: &Why) -> bool {
    matches!(why, Why::NotCaptured | Why::NotOffered(_) | Why::Failed { rc: COMMAND_NOT_FOUND, .. })
}

/// Only an inspection, a log or the names of Secrets can be unavailable, not the objects that lead to it.
pub(crate) fn is_skipped(Unknown { fact, why }: &Unknown) -> bool {
    is_unavailable(why)
        && matches!(
            fact,
            Fact::Socket { .. }
                | Fact::Inspect { .. }
                | Fact::Log { .. }
                | Fact::FileErrors { .. }
                | Fact::SecretNames { .. }
        )
}

/// The gaps of inspections that exist here.
pub(crate) fn failed(gaps: Vec<Unknown>) -> impl Iterator<Item = Unknown> {
    gaps.into_iter().filter(|it| !is_skipped(it))
}
