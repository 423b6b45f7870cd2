//! The result of a check that inspects a sample of mounts, buckets or daemons.

use crate::check::outcome::Outcome;
use crate::check::{Answered, Finding};
use crate::cluster::unread::is_skipped;
use crate::facts::{Unknown, Why};
use crate::say;

/// The reason why a check had more to inspect than it did.
#[derive(Clone, Copy)]
pub(crate) enum Incomplete {
    NoProgram,
    Endpoints,
    Buckets,
    Users,
    Volumes,
}

impl Incomplete {
    pub fn reason(self) -> &'static str {
        match self {
            Self::NoProgram => say!("the image lacks a program that the inspection needs"),
            Self::Endpoints => say!("not every S3 endpoint was tried"),
            Self::Buckets => say!("not every bucket was inspected"),
            Self::Volumes => say!("not every pool and filesystem was listed"),
            Self::Users => say!("not every S3 user was inspected"),
        }
        .template
    }

    pub fn is_reason_of(outcome: &Outcome) -> bool {
        [Self::NoProgram, Self::Endpoints, Self::Buckets, Self::Users, Self::Volumes]
            .iter()
            .any(|it| outcome.why() == it.reason())
    }
}

/// A failed inspection makes the check unknown. It passes only if the sample `is_complete` and every inspection answered;
/// otherwise it does not apply, for the reason `skipped`, and the report does not list it as verified.
pub(crate) fn result(findings: Vec<Finding>, gaps: Vec<Unknown>, is_complete: bool, skipped: &'static str) -> Answered {
    let (unavailable, failed): (Vec<_>, Vec<_>) = gaps.into_iter().partition(is_skipped);
    if findings.is_empty() && failed.is_empty() && !(is_complete && unavailable.is_empty()) {
        if unavailable.iter().any(|it| matches!(it.why, Why::Failed { .. })) {
            return Answered::NotApplicable(Incomplete::NoProgram.reason());
        }
        return Answered::NotApplicable(skipped);
    }
    Answered::judged(findings).blind(failed)
}
