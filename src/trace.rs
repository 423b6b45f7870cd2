//! `trace`: one volume from the pod to the disks; and back, who suffers when an OSD, a node or a pool goes.
//!
//! Pure functions of facts, like checks. What they lack they want, and an answer counts once nothing is wanted, so all
//! that can be read at once is. What is at fault, and why, the diagnosis says: see [`crate::why`].

mod bucket;
mod chain;
mod data;
mod find;
mod groups;
pub mod human;
mod loss;
mod sight;

use std::collections::BTreeSet;

use rookdoctor_engine::route::Route;
use serde::Serialize;

use crate::check::{Severity, Text};
use crate::clean::{SENTENCE, clean};
use crate::facts::{Fact, Facts, Gap, kinds};
use crate::lang::Lang;
use crate::report::Report;
use crate::report::concerns::Concerns;
use crate::shell::quoted;
use crate::why::{Answer, KINDS, Kind, Subject};
use crate::{say, subject};
pub use loss::{Hit, Loss};
pub use rookdoctor_engine::impact::placement::Effect;
pub(crate) use sight::Asking;

/// Longest name of anything; what a pod or a volume calls by name may be any text.
const NAME: usize = 253;

/// The user's input.
#[derive(Clone, Debug)]
pub struct Wanted(crate::why::Wanted);

impl Wanted {
    /// `data`, `shop/data`, `pvc/data`, `pv/pvc-1f`, `osd.7`, `node/w2`, `pool/kube`; `ns` is that of `-n`.
    pub fn new(typed: &str, ns: Option<&str>) -> Self {
        let more = [
            ("pv", Kind::Volume),
            ("persistentvolume", Kind::Volume),
            ("persistentvolumes", Kind::Volume),
            ("pool", Kind::Pool),
        ];
        Self(crate::why::Wanted::among(&[KINDS, &more].concat(), typed, ns))
    }

    /// The subject, based on its name alone.
    pub fn unseen(&self) -> Subject {
        Subject::by_name(&self.0)
    }
}

/// The result for one CephCluster.
#[derive(Debug)]
pub enum Trace {
    /// The volumes that were meant, the worst first.
    Volumes(Vec<Volume>),
    /// The impact of losing it.
    Loss(Loss),
    /// This pod mounts no PVC.
    Bare(String),
    /// Nothing is called so. With names that are close, or why it could not be looked for everywhere.
    Nothing { near: Vec<String>, blind: Option<Text> },
}

/// One volume, from the pod to the disks.
#[derive(Debug)]
pub struct Volume {
    /// `namespace/name` of the PVC; of a PersistentVolume without one its name.
    pub name: String,
    /// Whether it is on the diagnosed CephCluster, judging by its class and PersistentVolume.
    pub is_here: bool,
    /// `namespace/name` of each pod that mounts it.
    pub pods: Vec<String>,
    pub links: Vec<Link>,
    /// The hops of its request, while that waits.
    pub route: Option<Route>,
}

/// One link of the chain.
#[derive(Debug)]
pub struct Link {
    pub part: Part,
    /// The name; empty if it has none or it is unknown.
    pub name: String,
    pub state: State,
    /// The observation, or why there is none; may be empty. May quote the cluster.
    said: Text,
    /// Names that findings use for it: objects and locations (`node:w1`).
    names: Vec<(Option<String>, String)>,
    at: BTreeSet<String>,
}

/// From the pod down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Part {
    Pod,
    Claim,
    Class,
    Provisioner,
    Volume,
    Attachment,
    Node,
    NodePlugin,
    Image,
    Subvolume,
    Pool,
    Filesystem,
    PlacementGroups,
    Osds,
    OsdNodes,
    Bucket,
    Gateway,
}

/// How a link is. The order is that of how bad it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    Well,
    Unknown,
    /// Critical where the volume cannot be used for it.
    NotWell(Severity),
}

impl State {
    /// The word that reports use.
    pub fn word(self) -> &'static str {
        match self {
            Self::Well => "well",
            Self::Unknown => "unknown",
            Self::NotWell(_) => "not-well",
        }
    }
}

impl Link {
    fn new(part: Part, name: impl AsRef<str>, state: State, said: Text) -> Self {
        Self { part, name: clean(name.as_ref(), NAME), state, said, names: Vec::new(), at: BTreeSet::new() }
    }

    /// The observation, ready for display.
    pub fn told(&self, lang: Lang) -> String {
        clean(&self.said.told(lang), SENTENCE)
    }

    /// As findings name it.
    fn subject(&self) -> Subject {
        Subject::known(&self.name, self.names.clone(), self.at.clone())
    }

    /// An object that findings about it may name.
    fn object(mut self, ns: &str, name: &str) -> Self {
        self.names.push(((!ns.is_empty()).then(|| ns.to_owned()), name.to_owned()));
        self
    }

    /// The command that shows what Kubernetes says of it.
    pub fn describe(&self) -> Option<String> {
        let kind = match self.part {
            Part::Pod | Part::Provisioner | Part::NodePlugin => "pod",
            Part::Claim => "pvc",
            Part::Node => "node",
            _ => return None,
        };
        let name = self.name.rsplit('/').next()?;
        let (ns, _) = self.names.iter().find(|(_, known)| known == name)?;
        let ns = ns.as_ref().map(|ns| format!(" -n {}", quoted(ns))).unwrap_or_default();
        Some(format!("kubectl{ns} describe {kind} {}", quoted(name)))
    }

    /// A place that findings about it may name.
    fn at(mut self, place: impl ToString) -> Self {
        self.at.insert(place.to_string());
        self
    }
}

impl Volume {
    /// The state of its worst link.
    pub fn state(&self) -> State {
        self.links.iter().map(|link| link.state).max().unwrap_or(State::Unknown)
    }

    /// Whether it can be used although not all is healthy: its pod is, and nothing is unknown.
    pub fn works(&self) -> bool {
        let is_pod = |link: &Link| link.part == Part::Pod && !self.pods.is_empty();
        let healthy = |link: &Link| {
            link.state == State::Well || (link.state == State::NotWell(Severity::Warning) && !is_pod(link))
        };
        self.links.iter().any(is_pod) && self.links.iter().all(healthy)
    }

    /// The first of the links that are as bad as the worst; none if all are healthy.
    pub fn broken(&self) -> Option<&Link> {
        let worst = self.state();
        self.links.iter().find(|link| link.state == worst && worst != State::Well)
    }

    /// Marks the PVC or the bucket if the diagnosis has a finding about it that no link shows.
    pub(crate) fn add_findings(&mut self, report: &Report) {
        let worst = self.state();
        for link in
            self.links.iter_mut().filter(|it| worst <= State::Unknown && [Part::Claim, Part::Bucket].contains(&it.part))
        {
            if let Some(finding) = Answer::new(report, &link.subject()).about.first() {
                (link.state, link.said) = (State::NotWell(finding.severity), say!("{} {}", finding.code, finding.name));
            }
        }
    }

    /// Takes the tick from the node, the class or the pool of an unhealthy volume, if a finding is about it.
    pub(crate) fn add_concerns(&mut self, concerns: &Concerns) {
        let State::NotWell(_) = self.state() else { return };
        for link in self.links.iter_mut().filter(|it| it.state == State::Well) {
            let subject = match link.part {
                Part::Node => subject::Subject::node(&link.name),
                Part::Class => subject::Subject::object(kinds::STORAGE_CLASS, "", &link.name),
                Part::Pool => subject::Subject::Pool(link.name.clone()),
                _ => continue,
            };
            if let Some(concern) = concerns.about(&subject) {
                (link.state, link.said) = (chain::WEAK, concern.text.clone());
            }
        }
    }

    /// The diagnosis of the first broken link that has one.
    pub fn answer<'r>(&self, report: &'r Report) -> Option<Answer<'r>> {
        let mut broken: Vec<&Link> = self.links.iter().filter(|link| link.state > State::Unknown).collect();
        broken.sort_by_key(|link| std::cmp::Reverse(link.state));
        broken.into_iter().map(|link| Answer::new(report, &link.subject())).find(|answer| !answer.about.is_empty())
    }
}

/// Facts that this trace needs and has not read yet.
pub fn wants(facts: &Facts<'_>, wanted: &Wanted) -> BTreeSet<Fact> {
    match trace(facts, wanted) {
        Err(Gap::Wanted(more)) => more,
        _ => BTreeSet::new(),
    }
}

/// Looks for what was typed, and follows it.
pub fn trace(facts: &Facts<'_>, wanted: &Wanted) -> Result<Trace, Gap> {
    let mut asking = sight::Asking::default();
    let sight = sight::Sight::of(facts, &mut asking)?;
    let trace = match find::target(facts, &sight, &wanted.0, &mut asking) {
        find::Target::Volumes(seeds) => {
            let mut volumes: Vec<Volume> =
                seeds.iter().map(|seed| chain::volume(facts, &sight, seed, &mut asking)).collect();
            volumes.sort_by_key(|volume| std::cmp::Reverse(volume.state()));
            // A pod and its PVC may have one name.
            let mut told = BTreeSet::new();
            volumes.retain(|volume| told.insert(volume.name.clone()));
            Trace::Volumes(volumes)
        }
        find::Target::Buckets(obcs) => {
            Trace::Volumes(obcs.iter().map(|obc| bucket::chain(facts, &sight, obc, &mut asking)).collect())
        }
        find::Target::Goes(what) => Trace::Loss(loss::loss(facts, &sight, &what, &mut asking)),
        find::Target::Bare(pod) => Trace::Bare(pod),
        find::Target::Nothing { near, blind: gaps } => Trace::Nothing { near, blind: gaps },
    };
    asking.end()?;
    Ok(trace)
}

/// The impact of losing these nodes together. If one does not exist, the result for that one.
pub fn trace_nodes(facts: &Facts<'_>, nodes: &[String]) -> Result<Trace, Gap> {
    let mut asking = sight::Asking::default();
    let sight = sight::Sight::of(facts, &mut asking)?;
    let missing = nodes.iter().find_map(|node| {
        match find::target(facts, &sight, &Wanted::new(&format!("node/{node}"), None).0, &mut asking) {
            find::Target::Nothing { near, blind } => Some(Trace::Nothing { near, blind }),
            _ => None,
        }
    });
    let goes = find::Goes::Nodes(nodes.to_vec());
    let trace = missing.unwrap_or_else(|| Trace::Loss(loss::loss(facts, &sight, &goes, &mut asking)));
    asking.end()?;
    Ok(trace)
}
