//! Checks and their findings.

mod action;
mod activity;
mod culprit;
mod explanation;
pub(crate) mod named;
pub mod outcome;
pub(crate) mod proof;
mod remedy;
mod source;
mod summary;

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

pub use self::remedy::{Basis, FixKind, NamedField, Remedy};
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Kind, Log, LogLine, Row, Unknown, View, kinds};

pub use crate::lang::Text;
use crate::objects::kube::{Event, Meta, Pod};
use crate::say;
use crate::state::State;
pub use action::Action;
pub use activity::Activity;
pub(crate) use culprit::NOT_SET;
pub use culprit::{Culprit, Fit, Flaw, Referent, ValueSource};
pub use explanation::{Alternative, Confidence, Explanation, Reason, RecentChange, RuledOut};
pub use proof::Proof;
pub use source::Source;
pub use summary::{Cause, Joint, Summary};

/// One question of the troubleshooting tree.
pub struct Check {
    /// `NET007`; public, stable, never reused.
    pub code: &'static str,
    /// `nad-default-route`; names the defect, as public and as stable as the code.
    pub name: &'static str,
    pub area: Area,
    /// The page: what it looks at, why it matters, how to confirm by hand, the fix, references.
    pub docs: &'static str,
    /// Cluster-level reads, prefetched.
    pub needs: &'static [Row],
    /// The state that its findings violate.
    pub state: State,
    /// Its findings must have had a cause: without one they are shown as unexplained.
    pub is_symptom: bool,
    /// Its findings report the loss of sight itself.
    pub about_sight: bool,
    /// Warns of something harmless in itself that often accompanies a fault: `noout`, which people set first.
    pub is_risk: bool,
    /// What `fix` does for a finding whose remedy is `auto`.
    pub cures: Option<Action>,
    pub run: fn(&Facts<'_>) -> Result<Answered, Gap>,
}

impl fmt::Debug for Check {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code)
    }
}

impl PartialEq for Check {
    fn eq(&self, other: &Self) -> bool {
        self.code == other.code
    }
}
impl Eq for Check {}

/// Declares the check of a file: its page, its identity, what it needs, and which state its findings deny: one that
/// they `break`, or one whose failure they only `show`. The file's `fn run(&Facts) -> Result<Answered, Gap>` is the
/// question itself.
#[macro_export]
macro_rules! check {
    (
        $(#[doc = $doc:literal])+
        $code:literal $name:literal $area:ident,
        needs: [$($row:ident),* $(,)?],
        $(breaks: $broken:ident,)?
        $(shows: $shown:ident,)?
        $(about_sight: $about_sight:literal,)?
        $(is_risk: $is_risk:literal,)?
        $(cures: $action:ident,)?
    ) => {
        $(#[doc = $doc])+
        pub static CHECK: $crate::check::Check = $crate::check::Check {
            $(state: $crate::state::State::$broken, is_symptom: false,)?
            $(state: $crate::state::State::$shown, is_symptom: true,)?
            $(about_sight: $about_sight,)?
            $(is_risk: $is_risk,)?
            $(cures: Some($crate::check::Action::$action),)?
            ..$crate::check::Check {
                code: $code,
                name: $name,
                area: $crate::check::Area::$area,
                docs: concat!($($doc, "\n"),+),
                needs: &[$($crate::facts::Row::$row),*],
                state: $crate::state::State::Advised,
                is_symptom: false,
                about_sight: false,
                is_risk: false,
                cures: None,
                run,
            }
        };
    };
}

/// The branches of the tree, from the ground up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Area {
    Access,
    Node,
    Net,
    Ovn,
    Opr,
    Mon,
    Osd,
    Ceph,
    Csi,
    Img,
    Ext,
}

impl Area {
    /// Whether its checks are about Ceph itself, wherever that runs.
    pub fn is_of_ceph(self) -> bool {
        matches!(self, Self::Mon | Self::Osd | Self::Ceph)
    }

    pub const ALL: &'static [Self] = &[
        Self::Access,
        Self::Node,
        Self::Net,
        Self::Ovn,
        Self::Opr,
        Self::Mon,
        Self::Osd,
        Self::Ceph,
        Self::Csi,
        Self::Img,
        Self::Ext,
    ];

    /// The prefix of the area's codes.
    pub fn prefix(self) -> &'static str {
        match self {
            Self::Access => "ACC",
            Self::Node => "NODE",
            Self::Net => "NET",
            Self::Ovn => "OVN",
            Self::Opr => "OPR",
            Self::Mon => "MON",
            Self::Osd => "OSD",
            Self::Ceph => "CEPH",
            Self::Csi => "CSI",
            Self::Img => "IMG",
            Self::Ext => "EXT",
        }
    }

    /// The area's title.
    pub fn title(self) -> &'static str {
        match self {
            Self::Access => "access to the cluster",
            Self::Node => "nodes, clocks, DNS",
            Self::Net => "Multus and network attachments",
            Self::Ovn => "Kube-OVN",
            Self::Opr => "the Rook operator",
            Self::Mon => "monitors",
            Self::Osd => "OSDs",
            Self::Ceph => "data and services",
            Self::Csi => "CSI",
            Self::Img => "images and versions",
            Self::Ext => "external cluster",
        }
    }
}

/// How bad a finding is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, schemars::JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Context.
    Info,
    /// A risk.
    Warning,
    /// Something is broken now.
    Critical,
}

impl Severity {
    pub fn word(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Critical => "critical",
        }
    }

    pub fn text(self) -> Text {
        match self {
            Self::Info => say!("info"),
            Self::Warning => say!("warning"),
            Self::Critical => say!("critical"),
        }
    }
}

/// Where damage is; findings meet at places.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Place {
    Node(String),
    /// `osd.3`, `mon.a`
    Daemon(String),
    /// A NAD, `namespace/name`; or `ovn`, the default network of Kube-OVN.
    Network(String),
    Pool(String),
    /// A PVC, `namespace/name`.
    Volume(String),
}

impl Place {
    pub fn node(name: impl Into<String>) -> Self {
        Self::Node(name.into())
    }
    pub fn as_node(&self) -> Option<&str> {
        if let Self::Node(name) = self { Some(name) } else { None }
    }
    /// The id of a daemon of this kind.
    pub fn as_daemon(&self, kind: &str) -> Option<&str> {
        if let Self::Daemon(name) = self { name.strip_prefix(kind)?.strip_prefix('.') } else { None }
    }
    /// `Place::daemon("mon", "a")`
    pub fn daemon(kind: &str, id: impl fmt::Display) -> Self {
        Self::Daemon(format!("{kind}.{id}"))
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(name) => write!(f, "node:{name}"),
            Self::Daemon(name) => write!(f, "daemon:{name}"),
            Self::Network(name) => write!(f, "network:{name}"),
            Self::Pool(name) => write!(f, "pool:{name}"),
            Self::Volume(name) => write!(f, "volume:{name}"),
        }
    }
}

/// An object that a finding is about.
#[derive(Clone, Debug)]
pub struct ObjectRef {
    pub api_version: String,
    pub kind: String,
    /// Empty for cluster-scoped kinds.
    pub namespace: String,
    pub name: String,
    /// Replaces the name in the finding's id when the name changes between runs.
    pub stable: Option<String>,
}

impl PartialEq for ObjectRef {
    fn eq(&self, other: &Self) -> bool {
        (&self.kind, &self.namespace, &self.name) == (&other.kind, &other.namespace, &other.name)
    }
}

impl Ord for ObjectRef {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        (&self.kind, &self.namespace, &self.name).cmp(&(&other.kind, &other.namespace, &other.name))
    }
}

impl PartialOrd for ObjectRef {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}
impl Eq for ObjectRef {}

impl ObjectRef {
    pub fn new(kind: Kind, ns: &str, name: &str) -> Self {
        Self {
            api_version: kind.api_version(),
            kind: kind.kind.to_owned(),
            namespace: ns.to_owned(),
            name: name.to_owned(),
            stable: None,
        }
    }

    /// An object by its metadata: `ObjectRef::of::<Deployment>(&deployment.metadata)`.
    pub fn of<T: View>(meta: &Meta) -> Self {
        Self::new(T::KIND, &meta.namespace, &meta.name)
    }

    pub fn node(name: &str) -> Self {
        Self::new(kinds::NODE, "", name)
    }

    /// The CephCluster; where there is none, the namespace of the drivers.
    pub fn cluster(cluster: &Cluster) -> Self {
        if cluster.without_rook {
            return Self::new(kinds::NAMESPACE, "", &cluster.ns);
        }
        Self::new(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name)
    }

    /// Whether it is a CephCluster, or a namespace that stands for one.
    pub fn is_cluster(&self) -> bool {
        self.kind == kinds::CEPH_CLUSTER.kind || self.kind == kinds::NAMESPACE.kind
    }

    pub fn pod(pod: &Pod) -> Self {
        Self { stable: Some(pod.stable_name()), ..Self::of::<Pod>(&pod.metadata) }
    }

    /// A pod of which only the row is known; `stable` names it from run to run (`mon.a`, `kube-ovn-cni@w2`).
    pub fn pod_row(row: &PodRow, ns: &str, stable: impl Into<String>) -> Self {
        Self { stable: Some(stable.into()), ..Self::new(kinds::POD, ns, &row.name) }
    }
}

impl fmt::Display for ObjectRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Source::Object { kind: &self.kind, ns: &self.namespace, name: &self.name }.fmt(f)
    }
}

/// The deciding field, event or log line, quoted, with its source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// `Pod rook-ceph/rook-ceph-mon-a-…`, `ceph health detail`, `log of …`
    pub from: String,
    /// `status.conditions[Ready]`; empty for logs and commands.
    pub field: String,
    pub at: Option<Timestamp>,
    pub excerpt: String,
}

impl Evidence {
    /// A field of an object.
    pub fn field(object: &ObjectRef, field: impl Into<String>, excerpt: impl fmt::Display) -> Self {
        Self { from: object.to_string(), field: field.into(), at: None, excerpt: excerpt.to_string() }
    }

    /// A row of a table.
    pub fn pod_row(row: &PodRow, ns: &str) -> Self {
        let excerpt = match (row.restarts, row.restarted.as_str()) {
            (0, _) => format!("{} {}/{}", row.status, row.ready.0, row.ready.1),
            (restarts, "") => format!("{} {}/{}, {restarts} restarts", row.status, row.ready.0, row.ready.1),
            (restarts, age) => format!("{} {}/{}, {restarts} restarts ({age})", row.status, row.ready.0, row.ready.1),
        };
        let field = match row.node.as_str() {
            "" if row.placed => String::new(),
            "" => "on no node".to_owned(),
            node => format!("on {node}"),
        };
        Self::new(Source::Object { kind: "Pod", ns, name: &row.name }, field, excerpt)
    }

    pub fn log(ns: &str, pod: &str, container: &str, line: &LogLine) -> Self {
        Self::new(Source::Log { ns, pod, container }, "", &line.text).at(line.at)
    }

    pub fn event(event: &Event) -> Self {
        let about = &event.involved_object;
        let source = Source::Event { reason: &event.reason, kind: &about.kind, name: &about.name };
        Self::new(source, "", &event.message).at(event.last_seen())
    }

    /// A part of a Ceph command's answer: `Evidence::ceph("health detail", …)`.
    pub fn ceph(command: &str, excerpt: impl fmt::Display) -> Self {
        Self::new(Source::Ceph { command }, "", excerpt)
    }

    /// A monitor's admin socket output.
    pub fn socket(daemon: &str, command: &str, excerpt: impl fmt::Display) -> Self {
        Self::new(Source::AdminSocket { daemon }, command, excerpt)
    }

    /// A read that failed.
    pub fn unknown(unknown: &Unknown) -> Self {
        Self { from: unknown.fact.to_string(), field: String::new(), at: None, excerpt: unknown.why.to_string() }
    }

    pub fn at(self, at: Option<Timestamp>) -> Self {
        Self { at, ..self }
    }
}

/// Quotes the last line of a log that holds one of these texts.
pub fn quote(ns: &str, pod: &str, container: &str, log: &Log, texts: &[&str]) -> Option<Evidence> {
    Some(Evidence::log(ns, pod, container, log.last_of(texts)?))
}

/// One fault as one check sees it.
#[derive(Clone, Debug)]
pub struct Finding {
    pub severity: Severity,
    /// Several only when they share one cause and one remedy. The first names the finding.
    pub objects: Vec<ObjectRef>,
    /// Tells findings of one object apart: a health code, a device, a port.
    pub detail: Option<String>,
    /// Where the damage is; never what is merely related.
    pub at: BTreeSet<Place>,
    pub since: Option<Timestamp>,
    pub summary: Summary,
    pub evidence: Vec<Evidence>,
    pub remedy: Remedy,
    /// The state it violates, if different from its check's.
    pub denies: Option<State>,
    /// Known missing prerequisites. If set, nothing else explains it; if empty, nothing does.
    pub lacks: Option<Vec<Lack>>,
    /// Codes of the checks that see its effects, if only the knowledge base links them.
    pub explains: &'static [String],
    /// Whether it is still happening.
    pub activity: Activity,
    /// The most that its check claims for the cause in its summary. `None` if that names only a symptom.
    pub claim: Option<Proof>,
    /// Confidence in its cause.
    pub explanation: Explanation,
}

/// A finding's stated reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lack {
    State(State),
    /// It is not there, or not as it must be.
    Object(ObjectRef),
}

impl Finding {
    pub fn new(severity: Severity, object: ObjectRef, summary: impl Into<Summary>, remedy: Remedy) -> Self {
        Self {
            severity,
            objects: vec![object],
            detail: None,
            at: BTreeSet::new(),
            since: None,
            summary: summary.into(),
            evidence: Vec::new(),
            remedy,
            denies: None,
            lacks: None,
            explains: &[],
            activity: Activity::Current,
            claim: Some(Proof::Tested),
            explanation: Explanation::default(),
        }
    }

    pub fn critical(object: ObjectRef, summary: impl Into<Summary>, remedy: Remedy) -> Self {
        Self::new(Severity::Critical, object, summary, remedy)
    }
    pub fn warning(object: ObjectRef, summary: impl Into<Summary>, remedy: Remedy) -> Self {
        Self::new(Severity::Warning, object, summary, remedy)
    }
    pub fn info(object: ObjectRef, summary: impl Into<Summary>, remedy: Remedy) -> Self {
        Self::new(Severity::Info, object, summary, remedy)
    }
    pub fn also(mut self, objects: impl IntoIterator<Item = ObjectRef>) -> Self {
        self.objects.extend(objects);
        self
    }
    pub fn detail(mut self, detail: impl Into<String>) -> Self {
        self.detail = Some(detail.into());
        self
    }
    pub fn at(mut self, places: impl IntoIterator<Item = Place>) -> Self {
        // A node whose name was not seen is no place.
        self.at.extend(places.into_iter().filter(|place| place.as_node() != Some("")));
        self
    }
    pub fn since(mut self, since: Option<Timestamp>) -> Self {
        self.since = since;
        self
    }
    pub fn evidence(mut self, evidence: impl IntoIterator<Item = Evidence>) -> Self {
        self.evidence.extend(evidence);
        self
    }
    /// Its cause is inferred, and cannot be confirmed from the API.
    pub fn inferred(self) -> Self {
        Self { claim: Some(Proof::Inferred), ..self }
    }
    /// It names no cause, although its remedy is settled.
    pub fn symptom(self) -> Self {
        Self { claim: None, ..self }
    }
    /// It breaks another state than its check says.
    pub fn denies(self, state: State) -> Self {
        Self { denies: Some(state), ..self }
    }
    /// With a closer look's account of it, and the remedy for that. A cause that was found stays found.
    pub fn explained(self, summary: impl Into<Summary>, remedy: Remedy) -> Self {
        let mut summary = summary.into();
        if summary.cause == Cause::Unstated && self.summary.cause.is_found() {
            summary.cause = Cause::Stated;
        }
        Self { summary, remedy, ..self }
    }
    /// For a known reason: only findings that violate these states can cause it. With no states, it is its own cause.
    pub fn lacks(self, states: Option<&[State]>) -> Self {
        let lacks = states.map(|states| states.iter().copied().map(Lack::State).collect());
        Self { lacks: lacks.or(self.lacks), ..self }
    }
    /// Its message names the object it waits for: any finding about that object is a cause.
    pub fn waits_for(mut self, objects: impl IntoIterator<Item = ObjectRef>) -> Self {
        self.lacks.get_or_insert_default().extend(objects.into_iter().map(Lack::Object));
        self
    }
}

/// A check's result.
#[derive(Debug)]
pub enum Answered {
    /// The question does not arise here, and why.
    NotApplicable(&'static str),
    /// Findings, and beside them what could not be seen. Neither: passed.
    Judged { findings: Vec<Finding>, blind: Vec<Unknown> },
}

impl Answered {
    pub fn judged(findings: Vec<Finding>) -> Self {
        Self::Judged { findings, blind: Vec::new() }
    }
    pub fn passed() -> Self {
        Self::judged(Vec::new())
    }
    /// Adds missing data, which counts only if the result depends on it.
    pub fn blind(self, more: impl IntoIterator<Item = Unknown>) -> Self {
        match self {
            Self::Judged { findings, mut blind } => {
                blind.extend(more);
                Self::Judged { findings, blind }
            }
            not_applicable => not_applicable,
        }
    }
}
