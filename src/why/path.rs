//! The tree of what an object needs, with the status of each part.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::Serialize;

use super::drain;
use super::find::{Found, label};
use super::target::Target;
use crate::check::{Evidence, Text};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::unread::is_unavailable;
use crate::facts::{Fact, Facts, Gap, OPEN_AT_MOST, Unknown, both, kinds, optional};
use crate::hop::hops;
use crate::lang::phrase;
use crate::objects::kube::Pod;
use crate::obstacles;
use crate::page::Ink;
use crate::report::concerns::{Concern, Concerns};
use crate::report::human::format::severity;
use crate::say;
use crate::status::{self, status};
use crate::subject::Subject;

/// Parts that are followed from one part below the object, and in the whole tree.
const BRANCHES: usize = 12;
const PARTS: usize = 200;

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Phase {
    Current,
    Unknown,
    InProgress,
    NotFound,
    Failed,
}

impl Phase {
    pub fn mark(self) -> (Ink, &'static str) {
        match self {
            Self::Current => (Ink::Good, "✔"),
            Self::Unknown => (Ink::Unknown, "?"),
            Self::InProgress => (Ink::Info, "→"),
            Self::NotFound | Self::Failed => (Ink::Critical, "✖"),
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Part {
    pub label: String,
    pub subject: Option<Subject>,
    pub phase: Phase,
    pub state: Text,
    pub since: Option<Timestamp>,
    pub error: Option<Evidence>,
    /// Only of a part that is current.
    pub concern: Option<Concern>,
    /// An application's pod or workload, which can fail for reasons other than storage.
    pub is_application: bool,
    /// It is unknown because a read failed, and not because a bundle or `--no-exec` leaves it out.
    pub is_unreadable: bool,
    /// The worst first. Each part is in the tree once.
    pub needs: Vec<Part>,
}

impl Part {
    fn new(label: String, phase: Phase, state: Text) -> Self {
        Self {
            label,
            subject: None,
            phase,
            state,
            since: None,
            error: None,
            concern: None,
            is_application: false,
            is_unreadable: false,
            needs: Vec::new(),
        }
    }

    /// Itself and all below it, each with its depth.
    pub fn flatten(&self, depth: usize) -> Vec<(usize, &Self)> {
        [(depth, self)].into_iter().chain(self.needs.iter().flat_map(|it| it.flatten(depth + 1))).collect()
    }

    pub fn mark(&self) -> (Ink, &'static str) {
        self.concern.as_ref().map_or(self.phase.mark(), |it| severity(it.severity))
    }

    pub fn is_healthy(&self) -> bool {
        self.phase == Phase::Current && self.concern.is_none()
    }

    /// Gives itself and the parts below it their concerns.
    fn add_concerns(&mut self, about: &impl Fn(&Subject) -> Option<Concern>) {
        if self.is_healthy() {
            self.concern = self.subject.as_ref().and_then(about);
        }
        self.needs.iter_mut().for_each(|it| it.add_concerns(about));
    }

    pub fn worst(&self) -> Phase {
        self.needs.iter().map(Self::worst).fold(self.phase, Phase::max)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Path {
    /// The objects that have the name, the worst first.
    pub roots: Vec<Part>,
    pub settings: Vec<Subject>,
    /// Parts beyond the limits, whose status is not read.
    pub omitted: usize,
}

impl Path {
    pub fn read(facts: &Facts<'_>, found: &[Found]) -> Result<Self, Gap> {
        let seen = found.iter().filter_map(|it| it.subject.clone()).collect();
        let mut walk = Walk {
            facts,
            system: system_namespaces(facts)?,
            seen,
            gaps: BTreeSet::new(),
            wanted: BTreeSet::new(),
            path: Self::default(),
        };
        let mut roots: Vec<Part> = found.iter().map(|it| walk.root(it)).collect();
        roots.sort_by_key(|it| Reverse((it.phase, it.worst())));
        walk.path.settings.retain(|it| walk.seen.insert(it.clone()));
        if !walk.wanted.is_empty() {
            return Err(Gap::Wanted(walk.wanted));
        }
        Self { roots, ..walk.path }.with_obstacles(facts)
    }

    fn with_obstacles(mut self, facts: &Facts<'_>) -> Result<Self, Gap> {
        let pods = self.parts().filter_map(|it| pod(facts, it.subject.as_ref()?));
        let obstacles = optional(obstacles::of_nodes(facts, &Vec::from_iter(pods)))?.unwrap_or_default();
        let about = |subject: &Subject| {
            let (_, text) = obstacles.iter().find(|(node, _)| Subject::node(node) == *subject)?;
            Some(Concern::obstacle(text.clone()))
        };
        self.roots.iter_mut().for_each(|it| it.add_concerns(&about));
        Ok(self)
    }

    pub fn with_concerns(mut self, concerns: &Concerns) -> Self {
        self.roots.iter_mut().for_each(|it| it.add_concerns(&|subject| concerns.about(subject).cloned()));
        self
    }

    pub fn parts(&self) -> impl Iterator<Item = &Part> {
        self.roots.iter().flat_map(|it| it.flatten(0)).map(|(_, it)| it)
    }

    /// The first part that has failed. A daemon that is down counts even while it starts.
    pub fn fault(&self) -> Option<&Part> {
        let is_down = |it: &&Part| matches!(it.subject, Some(Subject::Daemon { .. })) && it.phase > Phase::Unknown;
        // A class or a PV does not show that its pool or object store is gone.
        let is_backed = |it: &Subject| it.is(kinds::STORAGE_CLASS) || it.is(kinds::PERSISTENT_VOLUME);
        let backed = self.parts().filter(|it| it.subject.as_ref().is_some_and(is_backed));
        let missing = backed.flat_map(|it| &it.needs).find(|it| it.phase == Phase::NotFound);
        let failed = self.parts().find(|it| it.phase == Phase::Failed && !it.is_application);
        self.roots.iter().find(is_down).or(failed).or(missing)
    }

    pub fn is_unknown(&self) -> bool {
        self.roots.iter().any(|it| it.phase == Phase::Unknown) || self.parts().any(|it| it.is_unreadable)
    }
}

struct Walk<'f, 's> {
    facts: &'f Facts<'s>,
    system: BTreeSet<&'s str>,
    seen: BTreeSet<Subject>,
    /// The failed reads that a part already shows.
    gaps: BTreeSet<Fact>,
    wanted: BTreeSet<Fact>,
    path: Path,
}

impl Walk<'_, '_> {
    fn root(&mut self, found: &Found) -> Part {
        let members = self.parts(&found.members, OPEN_AT_MOST);
        let mut root = match &found.subject {
            Some(subject) => self.part(subject),
            None => Part { label: found.label.clone(), ..of_pods(&members) },
        };
        root.needs = members;
        if found.members.is_empty() {
            self.follow(&mut root, OPEN_AT_MOST);
        } else if let Some(subject) = &found.subject {
            self.services(subject, &mut Vec::new());
        }
        let drain = found.subject.as_ref().map_or(Ok(Vec::new()), |it| drain::blockers(self.facts, it));
        root.needs.extend(found.gaps.iter().chain(drain.as_ref().err()).filter_map(|it| self.edge(it.clone())));
        root.needs.extend(drain.into_iter().flatten().map(|(pdb, state)| Part::new(label(&pdb), Phase::Failed, state)));
        root.needs.sort_by_key(|it| Reverse(it.worst()));
        root
    }

    fn parts(&mut self, subjects: &[Subject], at_most: usize) -> Vec<Part> {
        let mut parts = Vec::new();
        for subject in subjects {
            if parts.len() >= at_most || self.seen.len() >= PARTS {
                self.path.omitted += usize::from(!self.seen.contains(subject));
            } else if self.seen.insert(subject.clone()) {
                parts.push(self.part(subject));
            }
        }
        parts.sort_by_key(|it| Reverse(it.phase));
        for part in &mut parts {
            // The status of these covers their pods, so the pods of a healthy one add nothing.
            let is_summary = part
                .subject
                .as_ref()
                .is_some_and(|it| matches!(it, Subject::Daemon { .. } | Subject::Daemons(_)) || is_workload(it));
            if part.phase != Phase::NotFound && (!is_summary || part.phase > Phase::Unknown) {
                self.follow(part, BRANCHES);
            }
        }
        parts
    }

    fn follow(&mut self, part: &mut Part, at_most: usize) {
        let Some(subject) = &part.subject else { return };
        let services = self.services(subject, &mut part.needs);
        part.needs.extend(self.parts(&services, at_most));
        part.needs.sort_by_key(|it| Reverse(it.worst()));
    }

    /// Also collects its settings, and the edges that cannot be read.
    fn services(&mut self, subject: &Subject, unknown: &mut Vec<Part>) -> Vec<Subject> {
        let hops = hops(self.facts, subject).map_err(|gap| unknown.extend(self.edge(gap))).unwrap_or_default();
        unknown.extend(hops.unknown.into_iter().filter_map(|it| self.edge(Gap::Unknown(it))));
        self.path.settings.extend(hops.set_by);
        hops.next
    }

    fn part(&mut self, subject: &Subject) -> Part {
        let part = match both(status(self.facts, subject), is_on_failed_node(self.facts, subject)) {
            Ok((own, true)) if own.phase == status::Phase::Current => {
                Part::new(label(subject), Phase::Unknown, say!("{} when its node last reported", own.state))
            }
            Ok((status::Status { phase, state, since, error, waits_for, .. }, _)) => {
                let phase = match phase {
                    status::Phase::Current => Phase::Current,
                    status::Phase::InProgress => Phase::InProgress,
                    status::Phase::Failed => Phase::Failed,
                    status::Phase::NotFound => Phase::NotFound,
                };
                let state = waits_for.map_or(state.clone(), |it| say!("{}; waiting for {}", state, label(&it)));
                Part { since, error, ..Part::new(label(subject), phase, state) }
            }
            Err(gap) => self.unknown(label(subject), gap),
        };
        let is_application = (subject.is(kinds::POD) || is_workload(subject))
            && matches!(subject, Subject::Object { ns, .. } if !self.system.contains(ns.as_str()));
        Part { subject: Some(subject.clone()), is_application, ..part }
    }

    fn edge(&mut self, gap: Gap) -> Option<Part> {
        let is_new = matches!(&gap, Gap::Unknown(it) if !self.gaps.contains(&it.fact));
        Some(self.unknown(String::new(), gap)).filter(|_| is_new)
    }

    fn unknown(&mut self, label: String, gap: Gap) -> Part {
        let is_unreadable = matches!(&gap, Gap::Unknown(it) if !is_unavailable(&it.why));
        let reason = match gap {
            Gap::Wanted(wanted) => {
                self.wanted.extend(wanted);
                say!("unknown")
            }
            Gap::NotInstalled(kind) => say!("{} is not installed", kind.resource()),
            Gap::NotOffered(why) => phrase(&why),
            Gap::Unknown(Unknown { fact, why }) => {
                self.gaps.insert(fact.clone());
                say!("{}: {}", fact.text(), why.text())
            }
        };
        Part { is_unreadable, ..Part::new(label, Phase::Unknown, say!("not checked: {}", reason)) }
    }
}

/// If it is a pod, and was read.
fn pod<'s>(facts: &Facts<'s>, subject: &Subject) -> Option<&'s Pod> {
    match subject {
        Subject::Object { ns, name, .. } if subject.is(kinds::POD) => facts.object(ns, name).ok()?,
        _ => None,
    }
}

/// The status of a running pod is what its kubelet last wrote.
fn is_on_failed_node(facts: &Facts<'_>, subject: &Subject) -> Result<bool, Gap> {
    let Some(pod) = pod(facts, subject).filter(|it| it.status.phase == "Running") else { return Ok(false) };
    let node = optional(status(facts, &Subject::node(&pod.spec.node_name)))?;
    Ok(node.is_some_and(|it| it.phase == status::Phase::Failed))
}

fn is_workload(subject: &Subject) -> bool {
    subject.kind().is_some_and(|it| Target::Object(it).is_workload())
}

/// A workload that cannot be read is as its worst pod.
fn of_pods(pods: &[Part]) -> Part {
    let (worst, ready) =
        (pods.iter().max_by_key(|it| it.phase), pods.iter().filter(|it| it.phase == Phase::Current).count());
    Part {
        error: worst.and_then(|it| it.error.clone()),
        is_application: pods.iter().all(|it| it.is_application),
        ..Part::new(
            String::new(),
            worst.map_or(Phase::Unknown, |it| it.phase),
            say!("{} of {} ready", ready, pods.len()),
        )
    }
}
