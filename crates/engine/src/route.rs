//! The hops of a request, each tested from the pod that makes it, up to the first that fails.
//!
//! The checks of mons, OSDs, disks and requests report from these tests, and the walk decides what a message may claim.

pub(crate) mod disk;
pub(crate) mod mon;
mod mount;
pub(crate) mod osd;
mod pvc;
mod resource;
mod sandbox;

use crate::check::Text;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, kinds, optional};
pub use crate::hop::Outcome;
use crate::hop::connect::{Probed, probe};
use crate::hop::requester::Requester;
use crate::hop::{cluster_id, external, faults, secret};
use crate::knowledge::HopTest;
use crate::objects::kube::Pod;
use crate::status::{self, Phase};
use crate::subject::Subject;

/// Where a walk gets the results of its connections, which may take seconds.
#[derive(Clone, Copy)]
pub enum Connections<'p> {
    Tested,
    /// Those that a diagnosis has made, if any.
    Known(Option<&'p Probed<'p>>),
    /// They are left out.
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
    /// The name by which a fact refers to it.
    test: Option<HopTest>,
}

#[derive(Clone, Debug)]
pub struct Route {
    /// `osd.3`, `sdb on worker-1`, or the pod that makes the request.
    pub subject: Text,
    pub hops: Vec<Hop>,
    /// It is of a request that waits, even if no hop has failed.
    pub is_request: bool,
    /// The pods that its connections start from.
    pub(crate) requesters: Vec<String>,
}

impl Route {
    pub(crate) fn new(subject: Text) -> Self {
        Self { subject, hops: Vec::new(), is_request: false, requesters: Vec::new() }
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
            self.hops.push(Hop { name, outcome: outcome.unwrap_or(Outcome::Unknown), repeat: None, test: None });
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

    /// The same, for a test that can refute a fact.
    fn then_test(self, it: HopTest, command: String, test: impl FnOnce() -> Result<Outcome, Gap>) -> Result<Self, Gap> {
        let at = self.hops.len();
        let mut route = self.then_by(it.name(), command, test)?;
        if let Some(hop) = route.hops.get_mut(at) {
            hop.test = Some(it);
        }
        Ok(route)
    }

    fn then_secret(self, facts: &Facts<'_>, ns: &str, name: &str) -> Result<Self, Gap> {
        let test = HopTest::Secret { ns: ns.to_owned(), name: name.to_owned() };
        self.then_test(test, secret::repeat(ns, name), || secret::exists(facts, ns, name).map(Outcome::of))
    }

    fn then_cluster_id(self, facts: &Facts<'_>, id: &str) -> Result<Self, Gap> {
        self.then_test(HopTest::ClusterId(id.to_owned()), String::new(), || cluster_id::has_mons(facts, id))
    }

    /// From the pod of a daemon that waits for its peers.
    fn then_peers<'s>(self, facts: &Facts<'s>, pod: Option<&'s PodRow>, are: Connections<'_>) -> Result<Self, Gap> {
        match pod.map(Requester::daemon) {
            Some(from) => self.then_connects(facts, std::slice::from_ref(&from), &["mon"], are),
            None => Ok(self),
        }
    }

    /// One hop for each kind of daemon that these pods connect to.
    fn then_connects<'s>(
        mut self,
        facts: &Facts<'s>,
        from: &[Requester<'s>],
        to: &[&str],
        are: Connections<'_>,
    ) -> Result<Self, Gap> {
        if self.has_stopped() || matches!(are, Connections::Skipped) {
            return Ok(self);
        }
        self.requesters.extend(from.iter().map(|it| it.pod.name.clone()));
        let cluster = facts.cluster().ok().filter(|it| !it.without_rook && !from.is_empty());
        let (mut tested, mut tried) = (None, None);
        match (cluster, are) {
            (Some(cluster), _) if cluster.external => tried = optional(external::connect(facts, from))?,
            (Some(_), Connections::Tested) => tested = optional(probe(facts, &[], from))?,
            _ => {}
        }
        let probed = if let Connections::Known(probed) = are { probed } else { tested.as_ref() };
        for kind in to {
            let own = probed.map(|it| faults::of_hop(it, from, kind));
            let (outcome, repeat) =
                own.or(tried.as_ref().map(|it| it.of_hop(kind))).unwrap_or((Outcome::Unknown, None));
            self = self.then_test(HopTest::Connects((*kind).to_owned()), repeat.unwrap_or_default(), || Ok(outcome))?;
        }
        Ok(self)
    }

    pub(crate) fn has_passed(&self, test: &HopTest) -> bool {
        self.hops.iter().any(|it| it.test.as_ref() == Some(test) && it.outcome == Outcome::Passed)
    }

    /// Whether the request gets through to Ceph, and no hop explains why it waits. The port of a mgr is not always known.
    pub(crate) fn is_clear(&self) -> bool {
        let is_needed = |hop: &&Hop| match &hop.test {
            Some(HopTest::Connects(kind)) => kind != "mgr",
            test => matches!(test, Some(HopTest::ClusterId(_))),
        };
        let have_passed = self.hops.iter().filter(is_needed).all(|it| it.outcome == Outcome::Passed);
        have_passed && !self.has_stopped() && self.has_passed(&HopTest::Connects("mon".into()))
    }
}

/// Of a mon or an OSD; of a node's disk that has not become an OSD; or of a PVC, a pod, an OBC or one of Rook's resources that waits for Ceph or its network.
pub fn of(facts: &Facts<'_>, subject: &Subject, connections: Connections<'_>) -> Result<Option<Route>, Gap> {
    let facts = &facts.fresh();
    let has_daemons = facts.cluster().is_ok_and(|it| !it.external && !it.without_rook);
    let read = match subject {
        Subject::Daemon { kind, id } if has_daemons && kind == "mon" => mon::walk(facts, id, connections),
        Subject::Daemon { kind, id } if has_daemons && kind == "osd" => {
            id.parse().map_or(Ok(None), |id| osd::walk(facts, id, connections))
        }
        Subject::Object { name, .. } if has_daemons && subject.is(kinds::NODE) => disk::walk(facts, name),
        Subject::Object { ns, name, .. } if subject.is(kinds::CLAIM) => {
            request(facts, subject, || pvc::walk(facts, ns, name, connections))
        }
        Subject::Object { ns, name, .. } if subject.is(kinds::POD) => {
            request(facts, subject, || match sandbox::walk(facts, ns, name)? {
                None => mount::walk(facts, ns, name, None, connections),
                route => Ok(route),
            })
        }
        Subject::Object { kind, ns, name } if is_walked(subject) && *kind != kinds::NODE => {
            request(facts, subject, || resource::walk(facts, *kind, ns, name, connections).map(Some))
        }
        _ => Ok(None),
    };
    Ok(optional(read)?.flatten())
}

/// The same for one PVC of a pod.
pub fn of_mount(facts: &Facts<'_>, pod: &Pod, pvc: &str) -> Result<Option<Route>, Gap> {
    let (facts, ns, name) = (&facts.fresh(), &pod.metadata.namespace, &pod.metadata.name);
    let read = request(facts, &Subject::of::<Pod>(&pod.metadata), || {
        mount::walk(facts, ns, name, Some(pvc), Connections::Tested)
    });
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

/// Whether [`of`] has a walk for subjects of its kind.
pub(crate) fn is_walked(subject: &Subject) -> bool {
    match subject {
        Subject::Daemon { kind, .. } => ["mon", "osd"].contains(&kind.as_str()),
        Subject::Object { kind, .. } => {
            [kinds::NODE, kinds::CLAIM, kinds::POD, kinds::BUCKET_CLAIM].contains(kind)
                || kind.group == kinds::CEPH_CLUSTER.group
        }
        _ => false,
    }
}
