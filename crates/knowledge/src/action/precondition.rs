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
    /// No mon or OSD works on the node of these pods, or Ceph can spare them.
    NetworkCanStop(Scope),
    /// No mounted volume depends on the process or the network of these CSI node plugins.
    MountsSurvive(Scope),
    /// The pod is no part of Kubernetes, Rook or the network. It has finished, or a controller recreates it.
    IsReplaceable(Object),
    /// The same for a pod whose name is that of a controller or a node agent, in any namespace.
    IsRecreated(Object),
    /// A reconcile would neither destroy the data of a resource that is being deleted, nor create a new identity for one that has mons.
    OperatorCanStart,
    /// Only the second of these, for the change that cancels a wipe.
    MonsAreKnown,
    IsReplicatedPool(String),
    /// Every PG of the pool has this many replicas, or its `min_size` is not raised.
    HasReplicas {
        pool: String,
        min_size: String,
    },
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
            Self::NetworkCanStop(_) => say!("if the mons keep their quorum and PGs stay active without that node"),
            Self::MountsSurvive(_) => {
                say!("if the node plugins are on the host network, and no volume is mounted with ceph-fuse or rbd-nbd")
            }
            Self::OperatorCanStart => {
                say!(
                    "if no CephCluster, pool, filesystem or object store is being deleted, and the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints exist"
                )
            }
            Self::MonsAreKnown => {
                say!("if the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints are intact")
            }
            Self::HasReplicas { pool, min_size } => say!("if every PG of {} has {} replicas", pool, min_size),
            Self::IsReplaceable(_) | Self::IsRecreated(_) => {
                say!("if a controller recreates the pod, and it may be interrupted")
            }
            Self::IsReplicatedPool(pool) => say!("if {} is a replicated pool", pool),
            Self::IsUndamaged(filesystem) => say!("if no rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("if rookdoctor preflight allows it"),
        }
    }

    /// The harm if it is false.
    pub fn harm(&self) -> Text {
        match self {
            Self::OsdsCanStop(osds) => {
                say!("PGs are undersized, and can become inactive without OSD {}", osds.join(" "))
            }
            Self::MonCanStop(_) => say!("the mons would lose their quorum"),
            Self::NetworkCanStop(_) => say!("Ceph cannot spare the daemons of that node"),
            Self::MountsSurvive(_) => {
                say!(
                    "mounted volumes would hang when the CSI node plugin restarts, so stop the pods that use them first"
                )
            }
            Self::OperatorCanStart => say!(
                "the operator would destroy a CephCluster, pool, filesystem or object store that is being deleted, or create a new cluster because rook-ceph-mon or rook-ceph-mon-endpoints is missing or empty"
            ),
            Self::MonsAreKnown => {
                say!("the operator would create a new cluster, because rook-ceph-mon-endpoints lists no mon")
            }
            Self::HasReplicas { pool, .. } => say!("the PGs of {} would become inactive", pool),
            Self::IsReplaceable(pod) | Self::IsRecreated(pod) => say!("nothing would recreate the pod {}", pod.name),
            Self::IsReplicatedPool(pool) => say!("{} is erasure coded, and its profile decides what is safe", pool),
            Self::IsUndamaged(filesystem) => say!("a rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("rookdoctor preflight does not allow it"),
        }
    }

    /// Whether a plan of `fix` tests it again before the step.
    pub(crate) fn is_guarded(&self) -> bool {
        use Precondition::*;
        matches!(
            self,
            OsdsCanStop(_) | MonCanStop(_) | IsReplaceable(_) | IsRecreated(_) | IsReplicatedPool(_) | IsUndamaged(_)
        )
    }
}
