//! The report: the versioned result that scripts read, and what every rendering starts from.
//!
//! Once released, fields may be added, never removed or renamed. `fill` builds it from a diagnosis.

mod ask;
pub(crate) mod brief;
pub(crate) mod concerns;
mod consequences;
pub(crate) mod coverage;
mod culprit;
pub(crate) mod degraded;
pub(crate) mod diff;
mod explanation;
mod fill;
pub(crate) mod headline;
pub(crate) mod hops;
pub mod html;
pub mod human;
pub mod impact;
pub mod json;
pub mod junit;
mod maintenance;
pub mod markdown;
mod need;
pub(crate) mod next;
pub(crate) mod planned;
pub mod prometheus;
pub mod sarif;
mod seen;
mod step;
mod suppressed;
pub(crate) mod tested;
pub mod timeline;
pub(crate) mod title;
pub(crate) mod words;

pub use self::culprit::Culprit;
pub use self::tested::Tested;
use std::collections::BTreeSet;

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::explanation::{Alternative, Reason, RecentChange, RuledOut};
pub use self::step::{Declaration, Location, Step};

use crate::check::{Activity, Area, Confidence, FixKind, ObjectRef, Severity};
use crate::clean::{known, sentence};
use crate::exit::Exit;
use crate::lang::{Lang, Text};
use crate::say;
use crate::vitals::Vitals;
pub use fill::Run;
pub use suppressed::{Suppression, Suppressions, Unread, Unused};
pub use timeline::{Mark, MarkKind, Timeline};

/// The output of `-o json`: one report, or a list for several clusters.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Document {
    One(Box<Report>),
    Several(List),
}

impl Document {
    pub fn new(mut reports: Vec<Report>) -> Self {
        if reports.len() == 1 { Self::One(Box::new(reports.remove(0))) } else { Self::list(reports, false) }
    }

    /// The reports of several Kubernetes clusters; a list, however many there are.
    pub fn of_contexts(reports: Vec<Report>) -> Self {
        Self::list(reports, true)
    }

    fn list(mut items: Vec<Report>, of_contexts: bool) -> Self {
        suppressed::settle(&mut items);
        let exit_code = Exit::worst(items.iter().map(Report::exit)).code();
        Self::Several(List {
            api_version: ApiVersion::V1,
            kind: ListKind::DiagnosisList,
            exit_code,
            items,
            of_contexts,
        })
    }

    pub fn is_of_contexts(&self) -> bool {
        matches!(self, Self::Several(list) if list.of_contexts)
    }

    pub fn reports(&self) -> &[Report] {
        match self {
            Self::One(report) => std::slice::from_ref(report),
            Self::Several(list) => &list.items,
        }
    }

    /// The worst of all clusters.
    pub fn exit(&self) -> Exit {
        Exit::worst(self.reports().iter().map(Report::exit))
    }
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct List {
    pub api_version: ApiVersion,
    pub kind: ListKind,
    /// The worst of all items: 2, 1, 3, 0 in this order.
    pub exit_code: u8,
    pub items: Vec<Report>,
    /// They come from several Kubernetes clusters, distinguished by context.
    #[serde(skip)]
    pub of_contexts: bool,
}

/// The diagnosis of one cluster.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    pub api_version: ApiVersion,
    pub kind: Kind,
    #[schemars(with = "String")]
    pub generated_at: Timestamp,
    /// When the cluster was seen: the API server's clock, or the time of the capture.
    #[schemars(with = "String")]
    pub observed_at: Timestamp,
    pub tool: Tool,
    pub exit_code: u8,
    pub fail_on: FailOn,
    /// The context of the kubeconfig, whether it was reached or not; null for a bundle, unless there are several:
    /// then it is the name of this one.
    pub context: Option<String>,
    /// Null if there is no CephCluster; where only the drivers of ceph-csi are, their namespace and the name `ceph-csi`.
    pub cluster: Option<Cluster>,
    /// Null if there is no CephCluster.
    pub vitals: Option<Vitals>,
    /// Null if Ceph has no pool for users, or was not queried and nothing else shows an impact.
    pub impact: Option<impact::Impact>,
    /// Null if the cluster is live, or was recorded by `kubectl rookdoctor capture`.
    pub recording: Option<Recording>,
    /// Notes on the bundle: that part of it is missing, or that others were not read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    pub verdict: Verdict,
    /// Present while it is unsafe to take down another node. The verdict is then at least `warning`, even without a root cause.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) degraded: Option<degraded::Degraded>,
    /// The install, upgrade, drain or other work that is under way, with its progress.
    pub in_progress: Option<String>,
    /// Ids of the findings about requests that still wait, such as a Pending PVC. The verdict is then at least `warning`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waiting: Vec<String>,
    /// How much of the daemons and of the applications' storage was seen to work.
    #[serde(default)]
    pub(crate) coverage: Vec<coverage::Covered>,
    /// Ids of findings, best first.
    pub root_causes: Vec<String>,
    pub findings: Vec<Finding>,
    pub checks: Vec<Check>,
    pub unknowns: Vec<Unseen>,
    pub suppressions: Suppressions,
    /// Tables of what there is; only with `-v`, and in `-o html`.
    pub overviews: Vec<Overview>,
    /// Events in order; null without `--timeline`, except for `-o html`.
    pub timeline: Option<Timeline>,
    pub stats: Stats,
    /// The language for human output; programs get English.
    #[serde(skip)]
    pub(crate) lang: Lang,
    /// The flags that name this cluster again, each after a space; for commands to be pasted.
    #[serde(skip)]
    pub(crate) again: String,
    /// The connection flags. With `--contexts`, each report has its own.
    #[serde(skip)]
    pub(crate) aim: crate::shell::Aim,
    /// The input is of a Ceph cluster on plain hosts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) without_kubernetes: bool,
    /// For the id of each finding, the purposes of its steps.
    #[serde(skip)]
    pub(crate) purposes: std::collections::BTreeMap<String, Vec<Option<crate::shell::Purpose>>>,
    /// For the id of each finding, the parts of its summary.
    #[serde(skip)]
    pub(crate) summaries: std::collections::BTreeMap<String, title::Parts>,
    /// For the id of each finding that repeats a warning of Ceph, what that states.
    #[serde(skip)]
    pub(crate) health: std::collections::BTreeMap<String, maintenance::Health>,
    /// What `fix` would do about the first root cause.
    #[serde(skip)]
    pub(crate) planned: Option<planned::Planned>,
    /// What the fix of the first root cause changes.
    #[serde(skip)]
    pub(crate) diff: Option<diff::Diff>,
    /// If its cause is not known: the tree from its object to the deepest one that has failed.
    #[serde(skip)]
    pub(crate) path: Vec<crate::page::Node>,
    /// How far its mon, OSD or disk has got.
    #[serde(skip)]
    pub(crate) route: Option<rookdoctor_engine::route::Route>,
    #[serde(skip)]
    pub(crate) lacks_data: bool,
    #[serde(skip)]
    pub(crate) concerns: concerns::Concerns,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
pub enum ApiVersion {
    #[serde(rename = "rookdoctor.dev/v1")]
    V1,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub enum Kind {
    Diagnosis,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub enum ListKind {
    DiagnosisList,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Tool {
    pub version: String,
}

/// The minimum severity at which findings affect the exit status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema, clap::ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum FailOn {
    Warning,
    Critical,
    /// 0 whenever a report was produced.
    Never,
}

impl FailOn {
    /// Whether a finding of this severity affects the exit status.
    pub fn counts(self, severity: Severity) -> bool {
        match self {
            Self::Warning => severity >= Severity::Warning,
            Self::Critical => severity >= Severity::Critical,
            Self::Never => false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Healthy,
    Warning,
    Critical,
    /// Nothing wrong was seen, and not everything could be looked at.
    Unknown,
}

impl Verdict {
    fn text(self) -> Text {
        match self {
            Self::Healthy => say!("healthy"),
            Self::Warning => say!("warning"),
            Self::Critical => say!("critical"),
            Self::Unknown => say!("unknown"),
        }
    }
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Cluster {
    pub context: Option<String>,
    pub namespace: String,
    pub name: String,
    pub operator_namespace: String,
    pub fsid: Option<String>,
    pub external: bool,
    pub rook_version: Option<String>,
    pub ceph_version: Option<String>,
    pub kubernetes_version: Option<String>,
    pub source: SourceKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum SourceKind {
    Live,
    Bundle,
}

/// A bundle created by another tool.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Recording {
    /// `must-gather`, `kubectl cluster-info dump`, `troubleshoot.sh support bundle`, `kubectl gather`, `insights archive`,
    /// `sosreport`, `loose pieces`.
    pub format: String,
    /// One line on what such a bundle cannot contain.
    pub lacks: String,
    /// Of loose pieces, what was read and where: `ceph status (lines 3-20)`.
    pub pieces: Vec<String>,
    /// Of loose pieces, what was not understood: `lines 12-20`.
    pub not_understood: Vec<String>,
    /// Of loose pieces, pods that are not healthy, whatever the reason: `rook-ceph-osd-0-… CrashLoopBackOff 0/2`.
    pub not_well: Vec<String>,
    /// For loose pieces, the messages in them that are known to indicate a fault.
    pub clues: Vec<Clue>,
    /// Of loose pieces, the commands whose output would show the most of what is missing.
    pub ask_for: Vec<String>,
}

/// A program's message and its meaning. No check could prove that it still applies.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Clue {
    pub from: String,
    pub words: String,
    pub means: String,
    pub cure: String,
}

/// One fault as one check sees it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    /// `CODE/Kind/[namespace/]name[#detail]`, unique, and the same from run to run.
    pub id: String,
    pub code: String,
    pub name: String,
    pub area: String,
    /// The address of the page of its check; the command that prints it, where this build knows no address.
    pub page: String,
    pub severity: Severity,
    /// Whether it is still happening. What is recovering or over has the severity `info`.
    #[serde(default)]
    pub activity: Activity,
    #[schemars(with = "Option<String>")]
    pub since: Option<Timestamp>,
    /// The log or the status goes back no further than `since`: the fault may be older.
    #[serde(default)]
    pub since_is_lower_bound: bool,
    pub summary: String,
    /// Confidence in its cause. A consequence inherits that of its root cause.
    #[serde(default)]
    pub confidence: Confidence,
    /// Where the explanation comes from; null if the cause is not established.
    #[serde(default)]
    pub reason: Option<Reason>,
    /// The field whose value causes it; null if the cause is no field, or is not established.
    #[serde(default)]
    pub culprit: Option<Culprit>,
    /// Other causes that fit the evidence, the best first.
    #[serde(default)]
    pub alternatives: Vec<Alternative>,
    #[serde(default)]
    pub ruled_out: Vec<RuledOut>,
    /// Only for a root cause whose confidence is not `high`.
    #[serde(default)]
    pub recent_changes: Vec<RecentChange>,
    pub objects: Vec<Object>,
    /// Location of the damage: `node:w1`, `daemon:osd.3`, `network:ns/name`, `pool:name`, `volume:ns/claim`.
    pub at: Vec<String>,
    pub evidence: Vec<Evidence>,
    pub causes: Vec<Cause>,
    /// Ids of findings that this one explains directly.
    pub consequences: Vec<String>,
    /// A symptom for which no cause was found.
    pub unexplained: bool,
    /// Codes of checks that might explain it and lacked data.
    pub not_ruled_out: Vec<String>,
    pub remedy: Remedy,
    /// Someone decided to live with it: it is no root cause, and counts for neither verdict nor exit status. What
    /// follows from it does.
    pub suppressed: Option<Suppression>,
    /// It was suppressed until then, and counts again.
    pub expired_suppression: Option<Suppression>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Object {
    pub api_version: String,
    pub kind: String,
    pub namespace: Option<String>,
    pub name: String,
}

impl Object {
    fn of(object: &ObjectRef) -> Self {
        Self {
            api_version: sentence(&object.api_version),
            kind: sentence(&object.kind),
            namespace: known(&object.namespace),
            name: sentence(&object.name),
        }
    }
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Evidence {
    pub from: String,
    pub field: Option<String>,
    #[schemars(with = "Option<String>")]
    pub at: Option<Timestamp>,
    pub excerpt: String,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Cause {
    pub finding: String,
    /// Where the two meet: `node ash-w2`.
    pub because: String,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Remedy {
    pub summary: String,
    /// Lines that can be pasted together. A step that must not run unchecked is a comment.
    pub commands: Vec<String>,
    /// The same commands in the same order, each with its effect, its host and its precondition.
    pub steps: Vec<Step>,
    pub fix: FixKind,
    /// Whether `fix` can apply it, possibly after asking a question.
    #[serde(rename = "canApply")]
    pub can_apply: bool,
    /// The versions on which this remedy has healed a real cluster; absent if it has not been tried.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tested: Option<Tested>,
}

/// How one check ended.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Check {
    pub code: String,
    pub name: String,
    pub status: CheckStatus,
    /// Why it is unknown or not applicable; null otherwise.
    pub reason: Option<String>,
    /// The data it was missing.
    pub blind: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum CheckStatus {
    Found,
    Passed,
    Unknown,
    NotApplicable,
}

/// Something that could not be seen.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Unseen {
    pub fact: String,
    /// One word: `forbidden`, `not-captured`, `timeout`, `unreachable`, `failed`, `malformed`, `over-budget`.
    pub why: String,
    /// The same as a sentence, with the other side's message.
    pub message: String,
    /// Codes of the checks that lack it.
    pub blinds: Vec<String>,
    /// The action that would make it known.
    pub need: String,
}

/// A table of what exists: the verdict on each device, port usage, what Rook should have created.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Overview {
    pub name: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// The data it was missing.
    pub blind: Vec<String>,
    #[serde(skip)]
    pub(crate) title: String,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Stats {
    pub duration_ms: u64,
    pub requests: u64,
    pub retries: u64,
    pub bytes: u64,
    pub rounds: u32,
    /// How Ceph commands were run: `toolbox`, `operator`, `mon`, `mgr`; null if none was.
    pub exec_rung: Option<String>,
}

impl Finding {
    /// That checks lacked data which might explain it: the first of them.
    pub(crate) fn open_checks(&self) -> Option<Text> {
        const NAMED: usize = 5;
        let codes = self.not_ruled_out.iter().take(NAMED).map(String::as_str).collect::<Vec<_>>().join(", ");
        match self.not_ruled_out.len() {
            0 => None,
            count if count > NAMED => {
                Some(say!("Not ruled out as its cause, because they lacked data: {} and {} more", codes, count - NAMED))
            }
            _ => Some(say!("Not ruled out as its cause, because they lacked data: {}", codes)),
        }
    }
}

impl Report {
    pub fn exit(&self) -> Exit {
        Exit::of_verdict(self.exit_code)
    }

    /// `namespace/name` of the CephCluster.
    pub(crate) fn cluster_name(&self) -> Option<String> {
        self.cluster.as_ref().map(|it| format!("{}/{}", it.namespace, it.name))
    }

    /// The root causes, best first.
    pub(crate) fn roots(&self) -> impl Iterator<Item = &Finding> {
        self.root_causes.iter().filter_map(|id| self.finding(id))
    }

    fn checks_of(&self, area: Area) -> Vec<&Check> {
        self.checks.iter().filter(|check| human::area_of(&check.code) == Some(area)).collect()
    }

    /// The findings about requests that still wait.
    pub(crate) fn requests(&self) -> impl Iterator<Item = &Finding> {
        self.waiting.iter().filter_map(|id| self.finding(id))
    }

    /// The severity with which a finding counts toward the verdict.
    pub(crate) fn weight(&self, finding: &Finding) -> Severity {
        if self.waiting.contains(&finding.id) { Severity::Warning } else { finding.severity }
    }

    /// Whether such requests are all that counts.
    pub(crate) fn only_waits(&self) -> bool {
        !self.waiting.is_empty() && self.degraded.is_none() && !self.findings.iter().any(Finding::counts)
    }

    /// The root cause to act on first, and the command to run next.
    pub fn first_cause(&self) -> Option<(&Finding, String)> {
        let root = headline::first_root(self)?;
        Some((root, next::command(self, root).unwrap_or_else(|| format!("kubectl rookdoctor explain {}", root.code))))
    }

    fn diff_of(&self, finding: &Finding) -> Option<&diff::Diff> {
        self.diff.as_ref().filter(|_| self.root_causes.first() == Some(&finding.id))
    }

    fn planned_for(&self, finding: &Finding) -> Option<&planned::Planned> {
        self.planned.as_ref().filter(|_| self.root_causes.first() == Some(&finding.id))
    }

    /// How Ceph is, in a line of short parts.
    pub fn vital_signs(&self) -> String {
        headline::vitals(self).join(" · ")
    }

    /// Everything that follows from a finding, each once.
    pub(crate) fn below<'r>(&'r self, root: &'r Finding) -> Vec<&'r Finding> {
        let mut found: Vec<&Finding> = Vec::new();
        let mut known = BTreeSet::from([root.id.as_str()]);
        let mut open = vec![root];
        while let Some(cause) = open.pop() {
            for effect in cause.consequences.iter().filter_map(|id| self.finding(id)) {
                if known.insert(&effect.id) {
                    found.push(effect);
                    open.push(effect);
                }
            }
        }
        found
    }

    /// The finding of this id.
    pub fn finding(&self, id: &str) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.id == id)
    }
}
