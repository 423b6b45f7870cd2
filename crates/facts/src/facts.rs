//! Facts about a cluster: the things to read, the reasons a read can fail, and the immutable view that checks reason over.
//!
//! A [`Fact`] names one thing to read. A [`Source`] reads it. [`Store`] keeps each answer once, parsed.
//! [`Facts`] is what a check sees: every accessor returns the data or stops the check with a [`Gap`].

pub mod access_log;
pub mod archive;
mod body;
pub mod bundle;
pub mod file_errors;
mod gap;
pub mod hosts;
pub mod inspect;
mod items;
mod json_list;
pub mod kept;
pub mod kinds;
pub mod layout;
pub mod manifest;
mod masked;
mod newest;
pub mod notes;
pub mod overlay;
pub(crate) mod parallel;
mod peek;
pub mod pieces;
mod places;
pub mod printed;
pub mod query;
mod read;
pub mod recordings;
pub mod redact;
pub mod redacted;
pub mod rows;
pub mod secret_names;
pub mod select;
mod store;
pub mod tables;
mod tree;
mod withheld;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt;
use std::ops::ControlFlow;

use futures::future::BoxFuture;
use jiff::Timestamp;
use serde_json::Value;

use self::bundle::Bundle;
use self::gap::merge;
use crate::lang::Text;
use crate::objects::kube::Event;
use crate::say;

pub use gap::{
    Gap, MALFORMED, NO_VERSION, NO_WEBSOCKETS, NOT_CAPTURED, NOT_WHOLE, Settled, Unknown, Why, both, known, optional,
};
pub use inspect::Inspection;
pub use kinds::{Kind, View};
pub use masked::masked;
pub use read::{CephCommand, Log, LogLine, MonPod};
pub use rows::{PodRowTable, Row};
pub use select::Select;
pub use store::Store;

/// One thing to read. Ordered, so every run queries and reports in the same order. Never carries a time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fact {
    /// Which kinds the API server serves (in a bundle: its CRD directory).
    Discovery,
    /// A table as the server prints it, without objects. An empty `ns` means all namespaces.
    Rows { kind: Kind, ns: String, label: String },
    /// Whole objects. `ns` is `None` for all namespaces and for cluster-scoped kinds.
    List { kind: Kind, ns: Option<String>, select: Select },
    /// One object by its name. An empty `ns` for cluster-scoped kinds.
    Object { kind: Kind, ns: String, name: String },
    /// One object as it is, every field of it: what a fix changes. An empty `ns` for cluster-scoped kinds.
    Whole { kind: Kind, ns: String, name: String },
    /// The names and ages of some Secrets, from a table without objects. No role of `rbac` allows it.
    SecretNames { ns: String, select: Select },
    /// The tail of a container's log.
    Log { ns: String, pod: String, container: String, previous: bool },
    /// An application's log lines about files it cannot use.
    FileErrors { ns: String, pod: String, container: String, previous: bool },
    /// The JSON answer of a Ceph command for the CephCluster in `ns`.
    Ceph { ns: String, command: CephCommand },
    /// Whether these OSDs may stop together, as `ceph osd ok-to-stop` says.
    OkToStop { ns: String, osds: Vec<i64> },
    /// The JSON response from a daemon's admin socket, queried inside its own pod.
    Socket { ns: String, pod: String, container: String, daemon: String, command: &'static str },
    /// The output of a read-only command about a node or the network, run in a pod on that node.
    Inspect { ns: String, pod: String, container: String, inspection: Inspection },
}

impl Fact {
    pub fn text(&self) -> Text {
        match self {
            Self::Discovery => say!("API discovery"),
            Self::Rows { kind, ns, label } if label.is_empty() => within(kind.resource(), ns),
            Self::Rows { kind, ns, label } => within(format!("{} ({label})", kind.resource()), ns),
            Self::List { kind, ns, select } => {
                within(format!("{}{select}", kind.resource()), ns.as_deref().unwrap_or_default())
            }
            Self::SecretNames { ns, select } => within(format!("secrets{select}"), ns),
            Self::Object { kind, ns, name } | Self::Whole { kind, ns, name } => {
                within(format!("{} {name}", kind.kind), ns)
            }
            Self::Log { ns, pod, container, previous: false }
            | Self::FileErrors { ns, pod, container, previous: false } => say!("log of {}/{}/{}", ns, pod, container),
            Self::Log { ns, pod, container, previous: true }
            | Self::FileErrors { ns, pod, container, previous: true } => {
                say!("log of {}/{}/{} (previous)", ns, pod, container)
            }
            Self::Ceph { ns, command } => within(format!("ceph {command}"), ns),
            Self::OkToStop { ns, osds } => {
                let osds: Vec<String> = osds.iter().map(i64::to_string).collect();
                within(format!("ceph osd ok-to-stop {}", osds.join(" ")), ns)
            }
            Self::Socket { ns, command, .. } if query::is_ceph_command(command) => {
                within(format!("ceph {command}"), ns)
            }
            Self::Socket { ns, pod, command, .. } if query::command(command, "").is_some() => {
                say!("inspection of {} from {}/{}", command, ns, pod)
            }
            Self::Socket { ns, daemon, command, .. } => say!("admin socket of {}: {} in {}", daemon, command, ns),
            Self::Inspect { ns, pod, inspection, .. } => {
                say!("inspection of {} from {}/{}", inspection.name(), ns, pod)
            }
        }
    }
}

/// An empty namespace means all of them, or none.
fn within(what: String, ns: &str) -> Text {
    if ns.is_empty() { say!("{}", what) } else { say!("{} in {}", what, ns) }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().english())
    }
}

/// A table as the API server prints it (`includeObject=None`).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    pub columns: Vec<String>,
    pub cells: Vec<Vec<Value>>,
}

/// The data a source returns for a fact.
#[derive(Clone, Debug)]
pub enum Answer {
    /// `group/plural` of everything served; the core group has an empty group: `/pods`.
    Kinds(BTreeSet<String>),
    Rows(Table),
    /// A list; for [`Fact::Object`] and [`Fact::Whole`] one object, or none if it is known not to exist.
    Objects(Vec<Value>),
    /// Text of a log, or the stdout of a command.
    Text(Vec<u8>),
}

/// An answer and its gaps: `flaws` lists what was skipped while reading (a broken file in a bundle). Findings from it hold;
/// a pass that depends on it becomes unknown.
#[derive(Clone, Debug)]
pub struct Reading {
    pub answer: Answer,
    pub flaws: Vec<Why>,
}

impl From<Answer> for Reading {
    fn from(answer: Answer) -> Self {
        Self { answer, flaws: Vec::new() }
    }
}

/// The cost of reading so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    pub requests: u64,
    pub retries: u64,
    pub bytes: u64,
    /// How Ceph commands were run: `toolbox`, `operator`, `mon`, `mgr`; none if none was.
    pub exec_rung: Option<String>,
}

/// Where facts come from.
pub trait Source: Send + Sync {
    /// Reads one fact. Never panics, and ends within the limits of the source.
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>>;
    /// The clock of this source: the API server's, or the capture time.
    fn now(&self) -> Timestamp;
    /// The cost so far.
    fn cost(&self) -> Cost;
    /// Announces which CephClusters are diagnosed, before the first Ceph command is requested.
    fn clusters(&self, _clusters: &[Cluster]) {}
    /// The Kubernetes version, if it is known.
    fn server_version(&self) -> Option<String>;
    /// The CephCluster that it is about, where its object was not recorded.
    fn implied(&self) -> Option<&Cluster> {
        None
    }
    /// The bundle, if this is one: there is nothing to wait for, so only CPUs matter.
    fn recorded(&self) -> Option<&Bundle> {
        None
    }
}

impl<S: Source + ?Sized> Source for &S {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        (**self).fetch(fact)
    }
    fn now(&self) -> Timestamp {
        (**self).now()
    }
    fn cost(&self) -> Cost {
        (**self).cost()
    }
    fn clusters(&self, clusters: &[Cluster]) {
        (**self).clusters(clusters);
    }
    fn server_version(&self) -> Option<String> {
        (**self).server_version()
    }
    fn implied(&self) -> Option<&Cluster> {
        (**self).implied()
    }
    fn recorded(&self) -> Option<&Bundle> {
        (**self).recorded()
    }
}

/// The cluster that a diagnosis is about.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    pub ns: String,
    pub name: String,
    /// The namespace of the operator; the cluster's own if none was found.
    pub operator_ns: String,
    pub external: bool,
    /// Neither Rook nor a CephCluster is here: these are the drivers of ceph-csi in this namespace, for a Ceph elsewhere.
    pub without_rook: bool,
}

/// Facts for one cluster's checks. Immutable while checks run: requests travel in the error.
pub struct Facts<'s> {
    store: &'s Store,
    cluster: Option<&'s Cluster>,
    now: Timestamp,
    namespace: Option<&'s str>,
    touched: RefCell<BTreeSet<Row>>,
    read: RefCell<BTreeSet<Fact>>,
}

/// Results for several objects, along with what could not be read.
pub struct Each<O, T> {
    pub seen: Vec<(O, T)>,
    pub blind: Vec<Unknown>,
}

impl<O, T> Each<O, T> {
    /// An error unless every read has succeeded.
    pub fn all(self) -> Result<Vec<(O, T)>, Gap> {
        self.blind.into_iter().next().map_or(Ok(self.seen), |it| Err(Gap::Unknown(it)))
    }
}

/// At most this many objects are opened per check and kind of fact.
pub const OPEN_AT_MOST: usize = 32;

impl<'s> Facts<'s> {
    pub fn new(store: &'s Store, cluster: Option<&'s Cluster>, now: Timestamp, namespace: Option<&'s str>) -> Self {
        Self { store, cluster, now, namespace, touched: RefCell::default(), read: RefCell::default() }
    }

    /// The cluster under diagnosis. Checks outside the ACCESS area always have one.
    pub fn cluster(&self) -> Result<&'s Cluster, Gap> {
        self.cluster.ok_or_else(no_cluster)
    }

    /// Whether there is anything to be diagnosed but the network below it.
    pub fn has_cluster(&self) -> bool {
        self.cluster.is_some()
    }

    /// Whether only the drivers of ceph-csi are diagnosed, which someone installed without Rook.
    pub fn is_without_rook(&self) -> bool {
        self.cluster.is_some_and(|cluster| cluster.without_rook)
    }

    /// The same view, with nothing recorded yet.
    pub fn fresh(&self) -> Self {
        Self::new(self.store, self.cluster, self.now, self.namespace)
    }

    /// Runs the work on each item, each with its own view, on all CPUs.
    pub fn in_parallel<T: Sync, R: Send>(&self, items: &[T], work: impl Fn(&Facts<'s>, &T) -> R + Sync) -> Vec<R> {
        let Self { store, cluster, now, namespace, .. } = *self;
        parallel::each(items, |item| work(&Self::new(store, cluster, now, namespace), item))
    }

    /// Whether the fact was read, with whatever outcome.
    pub fn knows(&self, fact: &Fact) -> bool {
        self.store.knows(fact)
    }

    /// Every read of this run that was refused, whichever check wanted it.
    pub fn refused(&self) -> Vec<Unknown> {
        let known = self.store.known.iter().filter_map(|(fact, answer)| Some((fact, answer.as_ref().err()?)));
        let refused = known.filter(|(_, why)| matches!(why, Why::Forbidden(_)));
        refused.map(|(fact, why)| Unknown { fact: fact.clone(), why: why.clone() }).collect()
    }

    /// Every single object of a kind that was read, for any caller.
    pub fn at_hand<T: View>(&self) -> Vec<&'s T> {
        self.store.objects(T::KIND).filter_map(|it| it.downcast_ref::<Vec<T>>()?.first()).collect()
    }

    /// A pure function of a text, computed once in a run. The type of its result identifies the function.
    pub fn derived<T: Copy + Send + Sync + 'static>(&self, text: &str, derive: impl FnOnce() -> T) -> T {
        self.store.derived(text, derive)
    }

    /// Every Event that was read, for any caller.
    pub fn events_at_hand(&self) -> impl Iterator<Item = &'s Event> + use<'s> {
        self.store.all::<Vec<Event>>().flat_map(|(_, events)| events)
    }

    /// Every pod row that was read, for any caller.
    pub fn pods_at_hand(&self) -> Vec<&'s tables::PodRow> {
        self.store.all::<Vec<tables::PodRow>>().flat_map(|(_, rows)| rows).collect()
    }

    /// Every log that was read, for any caller, by namespace, pod and container.
    pub fn logs_at_hand(&self) -> Vec<([&'s str; 3], &'s Log)> {
        let known = self.store.all::<Log>().filter_map(|(fact, log)| match fact {
            Fact::Log { ns, pod, container, .. } => Some(([ns.as_str(), pod, container], log)),
            _ => None,
        });
        known.collect()
    }

    /// The source's clock.
    pub fn now(&self) -> Timestamp {
        self.now
    }

    /// The namespace that `-n` restricts the search for CephClusters to.
    pub fn namespace(&self) -> Option<&'s str> {
        self.namespace
    }

    /// Rows of the table of reads that were requested from this view.
    pub fn touched(&self) -> BTreeSet<Row> {
        self.touched.borrow().clone()
    }

    /// Data skipped while reading the facts that this view returned.
    pub fn flaws(&self) -> Vec<Unknown> {
        self.read
            .borrow()
            .iter()
            .flat_map(|fact| {
                let flaws = self.store.flaws.get(fact).map(Vec::as_slice).unwrap_or_default();
                flaws.iter().map(|why| Unknown { fact: fact.clone(), why: why.clone() })
            })
            .collect()
    }

    fn touch(&self, row: Row) {
        self.touched.borrow_mut().insert(row);
    }

    fn get<T: 'static>(&self, fact: Fact) -> Result<&'s T, Gap> {
        if matches!(fact, Fact::Ceph { .. } | Fact::OkToStop { .. }) && !self.has_ceph() {
            return Err(no_cluster());
        }
        match self.store.get(&fact) {
            None => Err(Gap::Wanted(BTreeSet::from([fact]))),
            Some(Err(Why::NotOffered(reason))) => Err(Gap::NotOffered(reason)),
            // The health checker of an external cluster has no mgr caps: not permitted is not broken.
            Some(Err(Why::Failed { rc: 13, stderr }))
                if self.cluster.is_some_and(|cluster| cluster.external) && stderr.contains("EACCES") =>
            {
                Err(Gap::NotOffered(stderr))
            }
            Some(Err(why)) => Err(Gap::Unknown(Unknown { fact, why })),
            Some(Ok(value)) => {
                self.read.borrow_mut().insert(fact);
                Ok(value)
            }
        }
    }

    /// Reads from each object: one round for all, stopping only while a read is pending. At most [`OPEN_AT_MOST`] objects
    /// are opened; the first of the rest counts as missing data.
    pub fn each<O, T>(
        &self,
        objects: impl IntoIterator<Item = O>,
        read: impl Fn(&Self, &O) -> Result<T, Gap>,
    ) -> Result<Each<O, T>, Gap> {
        let mut wanted = BTreeSet::new();
        let mut each = Each { seen: Vec::new(), blind: Vec::new() };
        for (at, object) in objects.into_iter().enumerate() {
            match read(self, &object) {
                Ok(value) => each.seen.push((object, value)),
                Err(gap) => {
                    if note_gap(gap, at, &mut wanted, &mut each.blind)?.is_break() {
                        break;
                    }
                }
            }
        }
        if wanted.is_empty() { Ok(each) } else { Err(Gap::Wanted(wanted)) }
    }
}

/// The part of [`Facts::each`] that is not generic, so that it is compiled once.
fn note_gap(
    gap: Gap,
    at: usize,
    wanted: &mut BTreeSet<Fact>,
    unknown: &mut Vec<Unknown>,
) -> Result<ControlFlow<()>, Gap> {
    match gap {
        Gap::Wanted(more) if at >= OPEN_AT_MOST => {
            unknown.extend(more.first().cloned().map(|fact| Unknown { fact, why: Why::OverBudget }));
            return Ok(ControlFlow::Break(()));
        }
        Gap::Wanted(more) => merge(wanted, more),
        Gap::Unknown(it) => unknown.push(it),
        Gap::NotInstalled(_) => return Err(gap),
        Gap::NotOffered(_) => {}
    }
    Ok(ControlFlow::Continue(()))
}

fn no_cluster() -> Gap {
    Gap::NotOffered("there is no CephCluster".into())
}
