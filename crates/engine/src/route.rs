//! The hops of a request, each tested from the pod that makes it, up to the first that fails.
//!
//! The checks report from the same tests, so a walk after a diagnosis reads little that is new.

pub(crate) mod connect;
mod endpoints;
pub(crate) mod faults;
mod mount;
mod pvc;
pub(crate) mod requester;
mod resource;
pub(crate) mod secret;
pub(crate) mod volume;

use serde::Serialize;

use self::connect::probe;
use self::requester::Requester;
use crate::check::Text;
use crate::facts::{Facts, Gap, kinds, optional};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    Passed,
    Unknown,
    InProgress,
    Failed,
}

impl Outcome {
    pub(crate) fn of(has_passed: bool) -> Self {
        if has_passed { Self::Passed } else { Self::Failed }
    }

    /// Of a step that has not happened, by the status of what takes it.
    pub(crate) fn unfinished(facts: &Facts<'_>, subject: &Subject) -> Result<Self, Gap> {
        Ok(if status::status(facts, subject)?.phase == Phase::InProgress { Self::InProgress } else { Self::Failed })
    }

    fn by_status(facts: &Facts<'_>, subject: &Subject) -> Result<Self, Gap> {
        Ok(match status::status(facts, subject)?.phase {
            Phase::Current => Self::Passed,
            Phase::InProgress => Self::InProgress,
            Phase::Failed | Phase::NotFound => Self::Failed,
        })
    }
}

#[derive(Clone, Debug)]
pub struct Hop {
    pub name: Text,
    pub outcome: Outcome,
    /// The command that repeats its test, if that has failed.
    pub repeat: Option<String>,
}

#[derive(Clone, Debug)]
pub struct Route {
    /// `osd.3`, `sdb on worker-1`, or the pod that makes the request.
    pub subject: Text,
    pub hops: Vec<Hop>,
    /// It is of a request that waits, even if no hop has failed.
    pub is_request: bool,
}

impl Route {
    pub(crate) fn new(subject: Text) -> Self {
        Self { subject, hops: Vec::new(), is_request: false }
    }

    /// Whether its last hop has not passed, and is known.
    pub fn has_stopped(&self) -> bool {
        self.hops.last().is_some_and(|it| it.outcome >= Outcome::InProgress)
    }

    /// Tests the next hop, unless it has stopped. One whose data cannot be read is unknown.
    pub(crate) fn then(mut self, name: Text, test: impl FnOnce() -> Result<Outcome, Gap>) -> Result<Self, Gap> {
        if !self.has_stopped() {
            let outcome = match test() {
                Err(Gap::NotInstalled(_)) => None,
                tested => optional(tested)?,
            };
            self.hops.push(Hop { name, outcome: outcome.unwrap_or(Outcome::Unknown), repeat: None });
        }
        Ok(self)
    }

    /// The same, for a test that a person can repeat with this command.
    fn then_by(self, name: Text, command: String, test: impl FnOnce() -> Result<Outcome, Gap>) -> Result<Self, Gap> {
        let at = self.hops.len();
        let mut route = self.then(name, test)?;
        if let Some(hop) = route.hops.get_mut(at).filter(|it| it.outcome == Outcome::Failed) {
            hop.repeat = Some(command).filter(|it| !it.is_empty());
        }
        Ok(route)
    }

    /// One hop for each kind of daemon that these pods connect to.
    fn then_connects<'s>(mut self, facts: &Facts<'s>, from: &[Requester<'s>], to: &[&str]) -> Result<Self, Gap> {
        if self.has_stopped() {
            return Ok(self);
        }
        let is_own = facts.cluster().is_ok_and(|it| !it.external && !it.without_rook);
        let probed = if is_own && !from.is_empty() { optional(probe(facts, &[], from))? } else { None };
        for kind in to {
            let (outcome, repeat) = probed.as_ref().map_or((Outcome::Unknown, None), |it| faults::of_hop(it, kind));
            self = self.then_by(say!("connects to {}", kind), repeat.unwrap_or_default(), || Ok(outcome))?;
        }
        Ok(self)
    }
}

/// Of a PVC, a pod, an OBC or one of Rook's resources that waits for Ceph. `None` for anything else.
pub fn of(facts: &Facts<'_>, waiting: &Subject) -> Result<Option<Route>, Gap> {
    let facts = &facts.fresh();
    let Subject::Object { kind, ns, name } = waiting else { return Ok(None) };
    let is_of_rook = kind.group == kinds::CEPH_CLUSTER.group || waiting.is(kinds::BUCKET_CLAIM);
    if !(is_of_rook || waiting.is(kinds::CLAIM) || waiting.is(kinds::POD)) {
        return Ok(None);
    }
    let read = || match status::status(facts, waiting)?.phase {
        Phase::Current | Phase::NotFound => Ok(None),
        _ if is_of_rook => resource::walk(facts).map(Some),
        _ if waiting.is(kinds::CLAIM) => pvc::walk(facts, ns, name),
        _ => mount::walk(facts, ns, name),
    };
    Ok(optional(read())?.flatten().map(|route| Route { is_request: true, ..route }))
}
