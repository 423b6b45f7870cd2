//! The result of a check that inspects a sample of mounts, buckets or daemons.

use crate::check::{Answered, Finding};
use crate::facts::{Fact, Unknown, Why};
use crate::reads::COMMAND_NOT_FOUND;

/// Whether the inspection does not exist here: an older bundle lacks it, or the image lacks its program.
pub fn is_unavailable(why: &Why) -> bool {
    matches!(why, Why::NotCaptured | Why::NotOffered(_) | Why::Failed { rc: COMMAND_NOT_FOUND, .. })
}

/// Only an inspection or a log can be unavailable, not the objects that lead to it.
fn is_skipped(Unknown { fact, why }: &Unknown) -> bool {
    is_unavailable(why)
        && matches!(fact, Fact::Socket { .. } | Fact::Inspect { .. } | Fact::Log { .. } | Fact::FileErrors { .. })
}

/// The gaps of inspections that exist here.
pub(crate) fn failed(gaps: Vec<Unknown>) -> impl Iterator<Item = Unknown> {
    gaps.into_iter().filter(|it| !is_skipped(it))
}

/// A failed inspection makes the check unknown. It passes only if the sample `is_complete` and every inspection answered;
/// otherwise it does not apply, for the reason `skipped`, and the report does not list it as verified.
pub(crate) fn result(findings: Vec<Finding>, gaps: Vec<Unknown>, is_complete: bool, skipped: &'static str) -> Answered {
    let (unavailable, failed): (Vec<_>, Vec<_>) = gaps.into_iter().partition(is_skipped);
    if findings.is_empty() && failed.is_empty() && !(is_complete && unavailable.is_empty()) {
        if unavailable.iter().any(|it| matches!(it.why, Why::Failed { .. })) {
            return Answered::NotApplicable("the image lacks a program that the inspection needs");
        }
        return Answered::NotApplicable(skipped);
    }
    Answered::judged(findings).blind(failed)
}
