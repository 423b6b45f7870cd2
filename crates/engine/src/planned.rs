//! Planned work that is open, as its ConfigMap describes it to a diagnosis.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::check::Text;
use crate::facts::{Fact, Facts, Gap, Unknown, Why, kinds};
use crate::objects::kube::ConfigMap;
use crate::{say, time};

/// It is beside the CephCluster, and exists only while work is open.
pub const CONFIG_MAP: &str = "rookdoctor-work";
/// The key of the [`Status`]. It is the same in every version of the format.
pub const KEY: &str = "status.json";

/// Without a step for this long, it is forgotten.
const IDLE: SignedDuration = SignedDuration::from_hours(24);

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Status {
    /// `drain node1`
    pub does: String,
    pub started_at: Timestamp,
    pub updated_at: Timestamp,
    /// From 1.
    pub step: usize,
    pub steps: usize,
    /// What that step does.
    pub next: String,
    pub paused: Paused,
}

/// What is stopped, cordoned or flagged on purpose now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Paused {
    /// In a shutdown.
    pub io: bool,
    pub nodes: BTreeSet<String>,
    /// `namespace/name`
    pub workloads: BTreeSet<String>,
    /// `osd.3`
    pub daemons: BTreeSet<String>,
    /// The codes of the checks that would report a flag or a label of the work.
    pub checks: BTreeSet<String>,
}

impl Status {
    pub fn read(facts: &Facts<'_>) -> Result<Option<Self>, Gap> {
        let ns = &facts.cluster()?.ns;
        let config_map = match facts.object::<ConfigMap>(ns, CONFIG_MAP) {
            // Nothing is continued from a bundle.
            Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. })) => None,
            read => read?,
        };
        let parse = |it: &ConfigMap| {
            serde_json::from_str(it.data.get(KEY).map_or("", String::as_str)).map_err(|error| {
                let fact = Fact::Object { kind: kinds::CONFIG_MAP, ns: ns.clone(), name: CONFIG_MAP.into() };
                Gap::Unknown(Unknown { fact, why: Why::Malformed(format!("{KEY}: {error}")) })
            })
        };
        config_map.map(parse).transpose()
    }

    pub fn is_forgotten(&self, facts: &Facts<'_>) -> bool {
        time::older(facts, Some(self.updated_at), IDLE)
    }

    pub fn progress(&self) -> Text {
        say!("planned work: {} (step {} of {}: {})", self.does, self.step, self.steps, self.next)
    }
}
