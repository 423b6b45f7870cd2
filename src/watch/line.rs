//! Machine-readable output: one JSON line per change.

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;

use super::course::Leg;
use super::estimate::Remaining;
use super::{Journey, State};
use crate::check::Severity;
use crate::clean::{SENTENCE, clean};
use crate::facts::Cluster;
use crate::report::{ApiVersion, Report};

/// How far a stage is. `kubectl rookdoctor watch -o json` prints one for each change, and at the end the Diagnosis.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Progress {
    pub api_version: ApiVersion,
    pub kind: Kind,
    /// The API server's clock.
    #[schemars(with = "String")]
    pub at: Timestamp,
    /// Null while there is no CephCluster.
    pub cluster: Option<Name>,
    pub journey: Journey,
    /// `operator`, `cluster`, `monitors`, `mgr`, `osd-preparation`, `osds`, `pools`, `filesystems`, `object-stores`, `csi`,
    /// `first-claim`; in an upgrade `daemons`; `node`, `running`, `data`.
    pub stage: String,
    /// Which one, where there are several: a node, a type of daemon.
    pub object: Option<String>,
    pub state: State,
    /// It takes longer than it usually does, or something in it fails.
    pub stuck: bool,
    /// So many of `of` are there.
    pub count: Option<u32>,
    pub of: Option<u32>,
    /// Copies of objects that are missing or misplaced.
    pub left: Option<u64>,
    /// Null if unknown.
    pub remaining: Option<Remaining>,
    pub waits_for: Vec<String>,
    /// The same as text.
    pub message: String,
    /// How long it took, or takes so far; null where its beginning is not known.
    pub seconds: Option<i64>,
    /// The first root cause of the last diagnosis, if the stage is stuck and there is one.
    pub cause: Option<Cause>,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub enum Kind {
    Progress,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Name {
    pub namespace: String,
    pub name: String,
}

/// Why a stage does not get further.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Cause {
    pub code: String,
    pub name: String,
    pub severity: Severity,
    pub summary: String,
    /// The command to run next.
    pub next: String,
}

/// The JSON Schema of a line.
pub fn schema() -> serde_json::Value {
    schemars::schema_for!(Progress).to_value()
}

impl Cause {
    /// The first root cause of a report.
    pub fn of(report: &Report) -> Option<Self> {
        let (finding, next) = report.first_cause()?;
        Some(Self {
            code: finding.code.clone(),
            name: finding.name.clone(),
            severity: finding.severity,
            summary: finding.summary.clone(),
            next,
        })
    }
}

impl Progress {
    pub fn new(leg: &Leg, cluster: Option<&Cluster>, cause: Option<&Cause>, now: Timestamp) -> Self {
        let (stage, stuck) = (&leg.stage, leg.is_stuck(now));
        Self {
            api_version: ApiVersion::V1,
            kind: Kind::Progress,
            at: now,
            cluster: cluster.map(|it| Name { namespace: it.ns.clone(), name: it.name.clone() }),
            journey: leg.journey,
            stage: stage.kind.name.to_owned(),
            object: stage.object.clone(),
            state: stage.state,
            stuck,
            count: stage.count.map(|share| share.count),
            of: stage.count.map(|share| share.of),
            left: stage.left,
            remaining: leg.remaining,
            waits_for: stage.waits_for.iter().map(|name| clean(name, SENTENCE)).collect(),
            message: clean(&leg.words().english(), SENTENCE),
            seconds: leg.time(now).map(|time| time.as_secs()),
            cause: cause.filter(|_| stuck).cloned(),
        }
    }
}
