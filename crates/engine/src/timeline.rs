//! The `--timeline` view. Merges events, container exits, boots, operator and monitor logs, Ceph health and the start times
//! of findings into one timeline, oldest first.
//!
//! # Where the trouble begins
//!
//! One mark of a story may be the *first bad* one. It is chosen for the first root cause, the one that a person
//! should act on. If no mark belongs to it, the start was not seen.
//!
//! 1. What belongs to the trouble is what the root cause and all that it explains are about: their objects and
//!    their places (nodes, daemons, networks). A mark about one of them, or at one of them, belongs to it; at a node, only if
//!    the root cause is about that node.
//! 2. The trouble starts at the time that the root cause reports, else at the earliest time of what it
//!    explains. Where none tells a time, only what the findings quote and the last change of a guilty object count.
//! 3. The earliest bad mark that belongs to it, and is not older than that, is the first bad one. A boot of a node of
//!    the trouble, or a change of a guilty object, counts as bad there, and only there; it may be ten minutes older.
//!
//! A cluster without a root cause has no present trouble, so its story has no first bad mark, whatever was bad in it.

mod events;
mod findings;
mod logs;
mod order;
mod sources;
mod things;

use std::collections::BTreeSet;

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;

use crate::check::{ObjectRef, Place, Text};
use crate::diagnosis::{Diagnosis, ahead};
use crate::facts::{Fact, Facts, Row, Unknown};
use crate::{changes, say};
pub use order::shape;
use sources::Sources;

/// Reads to prefetch.
pub const NEEDS: &[Row] = sources::NEEDS;

/// The kind of a mark. Marks with the same time sort in this order: possible causes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum MarkKind {
    /// A node started.
    Boot,
    /// Someone changed an object.
    Change,
    /// A node, or a condition of it, changed.
    Node,
    /// A container ended or began, or a pod became unready.
    Restart,
    /// A monitor was replaced, or elected.
    Failover,
    /// Operator activity.
    Operator,
    /// Ceph's health changed.
    Health,
    /// A daemon of Ceph crashed.
    Crash,
    /// An event of Kubernetes.
    Event,
    /// A line of a log.
    Log,
    /// The start time of a finding in this diagnosis, or the time of its evidence.
    Finding,
}

/// One thing that happened.
#[derive(Clone, Debug)]
pub struct Moment {
    pub at: Timestamp,
    pub kind: MarkKind,
    pub what: Text,
    pub about: Option<ObjectRef>,
    /// Where it was read.
    pub from: String,
    pub bad: bool,
    pub first_bad: bool,
    /// Where it happened.
    places: BTreeSet<Place>,
    /// The finding that it is of.
    finding: Option<usize>,
    /// The last occurrence; `at` if it occurred once.
    until: Timestamp,
    /// Text quoted by a finding, which may also have been read for the timeline.
    quote: bool,
    /// Not bad in itself, but may be the start of a problem.
    may_begin: bool,
}

impl Moment {
    fn new(at: Timestamp, kind: MarkKind, what: Text, from: impl ToString) -> Self {
        Self {
            at,
            kind,
            what,
            about: None,
            from: from.to_string(),
            bad: false,
            first_bad: false,
            places: BTreeSet::new(),
            finding: None,
            until: at,
            quote: false,
            may_begin: false,
        }
    }

    fn about(mut self, object: ObjectRef) -> Self {
        if object.kind == "Node" {
            self.places.insert(Place::node(&object.name));
        }
        self.about = Some(object);
        self
    }

    fn bad(self, bad: bool) -> Self {
        Self { bad, ..self }
    }

    fn at(mut self, places: impl IntoIterator<Item = Place>) -> Self {
        self.places.extend(places);
        self
    }

    fn until(self, until: Timestamp) -> Self {
        Self { until: until.max(self.at), ..self }
    }

    fn may_begin(self) -> Self {
        Self { may_begin: true, ..self }
    }
}

/// The timeline of one cluster.
#[derive(Debug, Default)]
pub struct Story {
    pub moments: Vec<Moment>,
    pub blind: Vec<Text>,
    /// How many moments there are beyond these, or have no time.
    pub left_out: usize,
}

/// Facts the timeline still needs.
pub fn wants(facts: &Facts<'_>) -> BTreeSet<Fact> {
    if facts.cluster().is_err() {
        return BTreeSet::new();
    }
    let mut wanted = Sources::read(facts).wanted;
    wanted.extend(changes::read(facts).1.wanted);
    // With it, all that it will want anyway.
    if !wanted.is_empty() {
        wanted.extend(ahead(facts, NEEDS));
    }
    wanted
}

/// Builds the timeline from the data read so far.
pub fn story(diagnosis: &Diagnosis) -> Story {
    let Diagnosis { findings, roots, .. } = diagnosis;
    let facts = diagnosis.facts();
    if facts.cluster().is_err() {
        let nothing = say!("no CephCluster was seen, so there is no timeline");
        return Story { blind: vec![nothing], ..Story::default() };
    }
    let view = facts.fresh();
    let mut sources = Sources::read(&view);
    sources.pods.retain(|pod| sources::is_notable(&view, pod, findings));
    let (mut moments, undated) = events::moments(&sources);
    moments.extend(things::moments(&sources));
    moments.extend(changes::read(&facts).0.iter().map(|change| {
        let moment = Moment::new(change.at, MarkKind::Change, change.text(), change.evidence().from).may_begin();
        Moment { about: change.object().cloned(), ..moment }
    }));
    let (lines, unstamped) = logs::moments(&sources);
    moments.extend(lines);
    moments.extend(findings::moments(findings));
    let (moments, left_out) = order::ordered(moments, findings, roots);
    let unopened = Some(sources.unopened).filter(|count| *count > 0);
    let unopened = unopened.map(|count| say!("pods and nodes that were not read, but may show more: {}", count));
    // Its lines do not say which cluster they are about.
    let several = facts.ceph_clusters().is_ok_and(|all| all.len() > 1);
    let shared = several.then(|| say!("the operator manages several CephClusters: its log may refer to another one"));
    let gaps = sources.blind(&view).iter().map(blindness).chain(unstamped).chain(unopened).chain(shared).collect();
    Story { moments, blind: gaps, left_out: left_out + undated }
}

fn blindness(unknown: &Unknown) -> Text {
    say!("{}: {}", unknown.fact.text(), unknown.why.text())
}
