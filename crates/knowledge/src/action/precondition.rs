//! What must hold in the cluster for an action to be safe.

use super::Object;
use crate::lang::Text;
use crate::say;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Precondition {
    /// The OSDs with these ids are down, or every PG stays active without them.
    OsdsCanStop(Vec<String>),
    /// The mons keep their quorum without the one with this id.
    MonCanStop(String),
    /// The node of these pods has lost its pod network already, or the mons keep their quorum without it.
    NetworkCanStop(Scope),
    /// No mounted volume depends on the process or the network of these CSI node plugins.
    MountsSurvive(Scope),
    /// The pod is no part of Kubernetes, Rook or the network. It has finished, or a controller recreates it.
    IsReplaceable(Object),
    IsReplicatedPool(String),
    /// The filesystem was not taken offline for a damaged rank.
    IsUndamaged(String),
    /// `preflight` has judged the drain or the upgrade.
    PreflightAllows,
    /// Rook runs this version already, or `preflight` has judged the upgrade to it.
    IsVersionAllowed(String),
}

/// Some pods of a DaemonSet.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Scope {
    Pod(Object),
    Node(String),
    AllNodes,
}

impl Precondition {
    /// The clause for a person who must judge it.
    pub fn condition(&self) -> Text {
        match self {
            Self::OsdsCanStop(osds) => say!("if ceph osd ok-to-stop {} succeeds", osds.join(" ")),
            Self::MonCanStop(mon) => say!("if the mons keep their quorum without mon.{}", mon),
            Self::NetworkCanStop(_) => say!("if the mons keep their quorum without that node"),
            Self::MountsSurvive(_) => {
                say!("if the node plugins are on the host network, and no volume is mounted with ceph-fuse or rbd-nbd")
            }
            Self::IsReplaceable(_) => say!("if a controller recreates the pod, and it may be interrupted"),
            Self::IsReplicatedPool(pool) => say!("if {} is a replicated pool", pool),
            Self::IsUndamaged(filesystem) => say!("if no rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("if rookdoctor preflight allows it"),
        }
    }

    /// The harm if it is false.
    pub fn harm(&self) -> Text {
        match self {
            Self::OsdsCanStop(osds) => say!("PGs would be inactive without OSD {}", osds.join(" ")),
            Self::MonCanStop(_) | Self::NetworkCanStop(_) => say!("the mons would lose their quorum"),
            Self::MountsSurvive(_) => {
                say!(
                    "mounted volumes would hang when the CSI node plugin restarts, so stop the pods that use them first"
                )
            }
            Self::IsReplaceable(pod) => say!("nothing would recreate the pod {}", pod.name),
            Self::IsReplicatedPool(pool) => say!("{} is erasure coded, and its profile decides what is safe", pool),
            Self::IsUndamaged(filesystem) => say!("a rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("rookdoctor preflight does not allow it"),
        }
    }

    /// Whether a plan of `fix` tests it again before the step.
    pub(crate) fn is_guarded(&self) -> bool {
        use Precondition::*;
        matches!(self, OsdsCanStop(_) | MonCanStop(_) | IsReplaceable(_) | IsReplicatedPool(_) | IsUndamaged(_))
    }
}
