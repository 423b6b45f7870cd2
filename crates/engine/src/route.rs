//! The hops of a request, each tested from the pod that makes it, up to the first that fails.
//!
//! The checks report from the same tests, so a walk after a diagnosis reads little that is new.

mod disk;
mod mon;
mod mount;
mod osd;
mod pvc;
mod resource;

use crate::check::Text;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, kinds, optional};
pub use crate::hop::Outcome;
use crate::hop::connect::probe;
use crate::hop::faults;
use crate::hop::requester::Requester;
use crate::objects::kube::Pod;
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

/// Whether the walk of a mon or an OSD that waits for its peers also connects to them, which may take seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connections {
    Tested,
    Skipped,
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

    /// From the pod of a daemon that waits for its peers.
    fn then_peers<'s>(self, facts: &Facts<'s>, pod: Option<&'s PodRow>, are: Connections) -> Result<Self, Gap> {
        match pod.filter(|_| are == Connections::Tested).map(Requester::daemon) {
            Some(from) => self.then_connects(facts, std::slice::from_ref(&from), &["mon"]),
            None => Ok(self),
        }
    }

    /// One hop for each kind of daemon that these pods connect to.
    fn then_connects<'s>(mut self, facts: &Facts<'s>, from: &[Requester<'s>], to: &[&str]) -> Result<Self, Gap> {
        if self.has_stopped() {
            return Ok(self);
        }
        let is_own = facts.cluster().is_ok_and(|it| !it.external && !it.without_rook);
        let probed = if is_own && !from.is_empty() { optional(probe(facts, &[], from))? } else { None };
        for kind in to {
            let (outcome, repeat) =
                probed.as_ref().map_or((Outcome::Unknown, None), |it| faults::of_hop(it, from, kind));
            self = self.then_by(say!("connects to {}", kind), repeat.unwrap_or_default(), || Ok(outcome))?;
        }
        Ok(self)
    }
}

/// Of a mon or an OSD; of a node's disk that has not become an OSD; or of a PVC, a pod, an OBC or one of Rook's resources that waits for Ceph.
pub fn of(facts: &Facts<'_>, subject: &Subject, connections: Connections) -> Result<Option<Route>, Gap> {
    let facts = &facts.fresh();
    let has_daemons = facts.cluster().is_ok_and(|it| !it.external && !it.without_rook);
    let read = match subject {
        Subject::Daemon { kind, id } if has_daemons && kind == "mon" => mon::walk(facts, id, connections),
        Subject::Daemon { kind, id } if has_daemons && kind == "osd" => {
            id.parse().map_or(Ok(None), |id| osd::walk(facts, id, connections))
        }
        Subject::Object { name, .. } if has_daemons && subject.is(kinds::NODE) => disk::walk(facts, name),
        Subject::Object { ns, name, .. } if subject.is(kinds::CLAIM) => {
            request(facts, subject, || pvc::walk(facts, ns, name))
        }
        Subject::Object { ns, name, .. } if subject.is(kinds::POD) => {
            request(facts, subject, || mount::walk(facts, ns, name, None))
        }
        Subject::Object { kind, ns, name }
            if kind.group == kinds::CEPH_CLUSTER.group || subject.is(kinds::BUCKET_CLAIM) =>
        {
            request(facts, subject, || resource::walk(facts, *kind, ns, name).map(Some))
        }
        _ => Ok(None),
    };
    Ok(optional(read)?.flatten())
}

/// The same for one PVC of a pod.
pub fn of_mount(facts: &Facts<'_>, pod: &Pod, pvc: &str) -> Result<Option<Route>, Gap> {
    let (facts, ns, name) = (&facts.fresh(), &pod.metadata.namespace, &pod.metadata.name);
    let read = request(facts, &Subject::of::<Pod>(&pod.metadata), || mount::walk(facts, ns, name, Some(pvc)));
    Ok(optional(read)?.flatten())
}

fn request(
    facts: &Facts<'_>,
    subject: &Subject,
    walk: impl FnOnce() -> Result<Option<Route>, Gap>,
) -> Result<Option<Route>, Gap> {
    match status::status(facts, subject)?.phase {
        Phase::Current | Phase::NotFound => Ok(None),
        _ => Ok(walk()?.map(|route| Route { is_request: true, ..route })),
    }
}
