//! A cluster on its way: which journeys are on, the stages of each, and how far each stage is.
//!
//! [`look`] is a pure function of data that a diagnosis also reads. [`course`] tracks successive looks: what changed, how
//! long it took, what is overdue, and when data will have recovered. [`picture`] and [`line`](mod@line) render it for
//! people and programs.

pub mod course;
mod data;
mod deployment;
pub(crate) mod estimate;
pub mod line;
mod nodes;
pub mod picture;
pub(crate) mod stage;
mod upgrade;

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;

use crate::facts::{self, Facts, Gap, Row, kinds};
use crate::lang::Text;
use crate::say;
pub use stage::{Kind, Stage, State};

/// Where a cluster can be on its way to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Journey {
    /// From a new CephCluster to the first PVC.
    Deployment,
    /// Of Rook, or of Ceph.
    Upgrade,
    /// Nodes and daemons that are away come back.
    Return,
    /// Data gets to where it should be.
    Recovery,
}

impl Journey {
    pub fn title(self) -> Text {
        match self {
            Self::Deployment => say!("deployment"),
            Self::Upgrade => say!("upgrade"),
            Self::Return => say!("nodes and daemons coming back"),
            Self::Recovery => say!("data recovers"),
        }
    }
}

/// A journey as it is now.
#[derive(Clone, Debug, PartialEq)]
pub struct Trip {
    pub journey: Journey,
    /// Whether there is still way to go.
    pub is_on: bool,
    /// Start time, if the cluster reports it.
    pub since: Option<Timestamp>,
    pub stages: Vec<Stage>,
}

impl Trip {
    fn new(journey: Journey, stages: Vec<Stage>) -> Self {
        Self { journey, is_on: stages.iter().any(Stage::holds), since: None, stages }
    }
}

/// The tables that it reads all the time, for the permission to watch them.
pub const NEEDS: &[Row] = &[
    Row::CephClusters,
    Row::Operators,
    Row::Nodes,
    Row::OperatorPods,
    Row::MonPods,
    Row::OsdPods,
    Row::PreparePods,
    Row::DaemonDeployments,
    Row::MonDeployments,
    Row::PrepareJobs,
    Row::Filesystems,
    Row::StorageClasses,
];

/// The same of kinds that no check reads whole.
pub const KINDS: &[facts::Kind] = &[kinds::BLOCK_POOL, kinds::OBJECT_STORE];

/// Every journey, whether it is on or not. Without a CephCluster there is only the one to it.
pub fn look(facts: &Facts<'_>) -> Result<Vec<Trip>, Gap> {
    if facts.cluster().is_err() {
        return Ok(vec![deployment::before(facts)?]);
    }
    let deployment = deployment::trip(facts)?;
    let others = if deployment.is_on {
        vec![nodes::trip(facts, true)]
    } else {
        let upgrade = upgrade::trip(facts)?;
        let nodes = nodes::trip(facts, upgrade.is_on);
        vec![Ok(upgrade), nodes, data::trip(facts)]
    };
    Ok(std::iter::once(deployment).chain(stage::all(others)?).collect())
}
