//! How far a mon, an OSD or a disk has got: the steps of its life, up to the first that has not happened.

mod disk;
mod mon;
mod osd;

use crate::check::{Place, Text};
use crate::facts::{Facts, Gap, optional};
use crate::status::{self, Phase};
use crate::subject::Subject;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    Passed,
    Unknown,
    InProgress,
    Failed,
}

impl Outcome {
    fn of(has_passed: bool) -> Self {
        if has_passed { Self::Passed } else { Self::Failed }
    }

    /// Of a step that has not happened, by the status of what takes it.
    fn unfinished(facts: &Facts<'_>, subject: &Subject) -> Result<Self, Gap> {
        Ok(if status::status(facts, subject)?.phase == Phase::InProgress { Self::InProgress } else { Self::Failed })
    }
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Lifecycle {
    /// `osd.3`, or `sdb on worker-1`.
    pub subject: Text,
    pub steps: Vec<(Text, Outcome)>,
}

impl Lifecycle {
    fn new(subject: Text) -> Self {
        Self { subject, steps: Vec::new() }
    }

    /// Whether its last step has not happened.
    pub fn has_stopped(&self) -> bool {
        self.steps.last().is_some_and(|(_, it)| matches!(it, Outcome::InProgress | Outcome::Failed))
    }

    /// Tests the next step, unless it has stopped. One whose data cannot be read is unknown.
    fn then(mut self, step: Text, test: impl FnOnce() -> Result<Outcome, Gap>) -> Result<Self, Gap> {
        if !self.has_stopped() {
            self.steps.push((step, optional(test())?.unwrap_or(Outcome::Unknown)));
        }
        Ok(self)
    }
}

/// Of a mon or an OSD, or of a node's disk that has not become an OSD. `None` for any other place.
pub fn of(facts: &Facts<'_>, place: &Place) -> Result<Option<Lifecycle>, Gap> {
    let facts = &facts.fresh();
    let osd = place.as_daemon("osd").and_then(|it| it.parse().ok());
    let read = match (place.as_daemon("mon"), osd, place.as_node()) {
        _ if facts.cluster().ok().is_none_or(|it| it.external || it.without_rook) => return Ok(None),
        (Some(id), ..) => mon::walk(facts, id),
        (_, Some(id), _) => osd::walk(facts, id),
        (.., Some(node)) => disk::walk(facts, node),
        _ => return Ok(None),
    };
    Ok(optional(read)?.flatten())
}
