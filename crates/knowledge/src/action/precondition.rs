//! What must hold in the cluster for an action to be safe.

use super::{Kind, Movement, Object};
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
    /// Stock manifests or charts of this version replace nothing that another tool, cluster or version has set.
    IsPlainInstall(String),
    /// Ceph does not show an offline repair of a filesystem, so this is never known.
    IsNotBeingRepaired(String),
    /// Nobody works on the store of this Deployment's daemon, or restores the quorum.
    IsNotInMaintenance(String),
    /// ovn-central has its leaders, so that a new ovs-ovn gets its flows.
    OvnHasLeaders,
    /// No kubelet finds a Ceph driver in the present directory.
    NoDriverIsRegistered,
    /// The kubelets find their drivers in this directory.
    IsKubeletDirectory(String),
    /// CSI pulls its sidecars from their public registry.
    UsesPublicImages,
    IsOnlyOperator,
    /// The previous revision may be months old, so this is never known.
    BeganWithChange,
    /// NFS exports need the orchestrator that Ceph is set to use.
    HasNoNfs,
    /// Without a limit, the default of `osd_memory_target` is 80 % of the node. A person judges the limits of all OSDs.
    OsdsHaveMemoryLimit,
    /// The operator has no edit of a CSI node plugin to revert, or mounted volumes survive that.
    KeepsNodePlugins,
    /// The ceph-csi-operator runs already, or mounted volumes survive it if that replaces the node plugins.
    CsiOperatorCanStart,
    /// The PVC has no volume, or the OBC no bucket, at the moment of its deletion, which only `fix` can ensure.
    IsUnbound(Object),
    /// Every pool has a `min_size` of 2 already, or no PG is undersized.
    PgsAreWhole,
    /// No PVC is deleted with this pod: none is ephemeral, or Terminating.
    KeepsVolumes(Object),
    /// An umbrella chart leaves the same marks as Rook's own, so this is never known of a Helm release.
    IsStockChart(String),
    /// No gateway of this CephObjectStore is Ready.
    NoGatewayServes(Object),
    /// No CRD is missing that a working operator would need at its next start.
    OperatorHasCrds,
    /// The node with this name or address has booted since it was fenced, so that none of its old mounts is left.
    HasRebooted(String),
    /// Ceph reports neither read errors nor a predicted failure for the disk of the OSD with this id.
    HasNoDiskErrors(String),
    /// The OSD has never been up, and has no Deployment. No prepare job is at work.
    IsUnusedOsdId(i64),
    /// The OSD is not in the OSD map, and has no Deployment.
    IsFreeOsdId(i64),
    /// Every OSD is less full than this full ratio.
    IsAboveOsdUse(String),
    /// The same for a backfillfull ratio, unless it is raised.
    KeepsBackfill(String),
    /// The pool holds less than this quota of `max_bytes` or `max_objects`.
    IsAbovePoolUse {
        pool: String,
        field: String,
        quota: String,
    },
    /// The pools of this CephBlockPool, CephFilesystem or CephObjectStore are empty, or do not exist.
    HasNoData(Object),
    /// After these changes the data has a place under each pool's CRUSH rule, and no OSD that gets some is nearly full.
    DataFits(Vec<Movement>),
}

/// Some pods of a DaemonSet.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Scope {
    Pod(Object),
    Node(String),
    AllNodes,
    /// The node plugins of this CSI driver, on all nodes.
    Driver(String),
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
                    "if no CephCluster, pool, filesystem, object store or bucket is being deleted, and the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints exist"
                )
            }
            Self::MonsAreKnown => {
                say!("if the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints are intact")
            }
            Self::HasReplicas { pool, min_size } => say!("if every PG of {} has {} replicas", pool, min_size),
            Self::IsReplaceable(_) | Self::IsRecreated(_) => {
                say!("if a controller recreates the pod, and it may be interrupted")
            }
            Self::KeepsVolumes(_) => say!("if the pod has no ephemeral or Terminating PVC, which is deleted with it"),
            Self::IsStockChart(release) => {
                say!("if the release {} is of that chart itself, not of one that includes it", release)
            }
            Self::IsReplicatedPool(pool) => say!("if {} is a replicated pool", pool),
            Self::IsUndamaged(filesystem) => say!("if no rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("if rookdoctor preflight allows it"),
            Self::IsPlainInstall(_) => {
                say!(
                    "if no GitOps tool or OLM manages Rook, its manifests or chart are unchanged and not newer, and it has one CephCluster"
                )
            }
            Self::IsNotBeingRepaired(filesystem) => say!("if no offline repair of {} is in progress", filesystem),
            Self::IsNotInMaintenance(_) => say!("if no maintenance or quorum restore is in progress"),
            Self::OvnHasLeaders => say!("if ovn-central has its leaders"),
            Self::NoDriverIsRegistered | Self::IsKubeletDirectory(_) => {
                say!("if the kubelets of all nodes use that directory")
            }
            Self::UsesPublicImages => say!("if the nodes reach the public registries"),
            Self::PgsAreWhole => say!("if every PG of that pool has 2 replicas"),
            Self::IsUnbound(obc) if obc.kind == Kind::ObjectBucketClaim => {
                say!("if the OBC still has no phase, as a bound one loses its bucket")
            }
            Self::IsUnbound(_) => say!("if the PVC is still Pending, as a bound one loses its data"),
            Self::KeepsNodePlugins => say!("if mounts survive when Rook reverts any edit of the CSI node plugins"),
            Self::CsiOperatorCanStart => {
                say!("if mounts survive when the ceph-csi-operator replaces changed node plugins")
            }
            Self::OsdsHaveMemoryLimit => {
                say!("if the OSDs have a memory limit, as each may otherwise take 80 % of its node")
            }
            Self::HasNoNfs => say!("if no CephNFS exists, or you first unset the backend with ceph orch set backend"),
            Self::BeganWithChange => say!("if it began with a change of the DaemonSet"),
            Self::IsOnlyOperator => say!("if there is no other Rook operator"),
            Self::NoGatewayServes(_) => say!("if all S3 clients get the new port, as the Service changes too"),
            Self::OperatorHasCrds => say!("if the operator's CRDs are installed"),
            Self::HasRebooted(_) => say!("if the node was power-cycled after it was fenced"),
            Self::HasNoDiskErrors(osd) => say!("if the disk of osd.{} has no errors", osd),
            Self::IsUnusedOsdId(osd) => say!("if osd.{} has never been up, and no prepare job is running", osd),
            Self::IsFreeOsdId(osd) => say!("if osd.{} is not in the OSD map, and has no Deployment", osd),
            Self::IsAboveOsdUse(ratio) | Self::KeepsBackfill(ratio) => say!("if every OSD is less full than {}", ratio),
            Self::IsAbovePoolUse { pool, .. } => say!("if the new quota is above what {} holds", pool),
            Self::HasNoData(owner) => say!("if the pools of {} are empty", owner.name),
            Self::DataFits(_) => say!("if the data fits on the OSDs that its CRUSH rule allows"),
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
            Self::MountsSurvive(_) | Self::KeepsNodePlugins | Self::CsiOperatorCanStart => {
                say!(
                    "mounted volumes would hang when the CSI node plugin restarts, so stop the pods that use them first"
                )
            }
            Self::OperatorCanStart => say!(
                "the operator would destroy a CephCluster, pool, filesystem, object store or bucket that is being deleted, or create a new cluster because rook-ceph-mon or rook-ceph-mon-endpoints is missing or empty"
            ),
            Self::MonsAreKnown => {
                say!("the operator would create a new cluster, because rook-ceph-mon-endpoints lists no mon")
            }
            Self::HasReplicas { pool, .. } => say!("the PGs of {} would become inactive", pool),
            Self::IsReplaceable(pod) | Self::IsRecreated(pod) => say!("nothing would recreate the pod {}", pod.name),
            Self::IsReplicatedPool(pool) => say!("{} is erasure coded, and its profile decides what is safe", pool),
            Self::IsUndamaged(filesystem) => say!("a rank of {} is damaged", filesystem),
            Self::PreflightAllows | Self::IsVersionAllowed(_) => say!("rookdoctor preflight does not allow it"),
            Self::IsPlainInstall(_) => say!("it would overwrite how Rook was installed"),
            Self::IsNotBeingRepaired(filesystem) => say!("{} is being repaired", filesystem),
            Self::IsNotInMaintenance(_) => say!("someone is working on that daemon"),
            Self::OvnHasLeaders => say!("ovn-central has no leader, and the node would lose its flows"),
            Self::NoDriverIsRegistered | Self::IsKubeletDirectory(_) => say!("the other nodes would lose the driver"),
            Self::UsesPublicImages => say!("the nodes cannot pull that image"),
            Self::KeepsVolumes(pod) => say!("a PVC and its data would be deleted with the pod {}", pod.name),
            Self::IsStockChart(_) => say!("Helm would delete the other objects of that release"),
            Self::PgsAreWhole => say!("PGs with one replica would become inactive"),
            Self::IsUnbound(obc) if obc.kind == Kind::ObjectBucketClaim => {
                say!("the OBC {} may have a bucket, whose data would be lost", obc.name)
            }
            Self::IsUnbound(pvc) => say!("the PVC {} has a volume, whose data would be lost", pvc.name),
            Self::OsdsHaveMemoryLimit => say!("the OSDs would run their nodes out of memory"),
            Self::HasNoNfs => say!("no NFS export could be created"),
            Self::BeganWithChange => say!("it would restore an old revision"),
            Self::IsOnlyOperator => say!("two operators would manage the same cluster"),
            Self::NoGatewayServes(_) => say!("the clients of the other gateways would be cut off"),
            Self::OperatorHasCrds => {
                say!("the operator may not start again without its CRDs, so apply them first (OPR012)")
            }
            Self::HasRebooted(host) => {
                say!("{} still needs a power cycle, without which its old mounts can corrupt volumes", host)
            }
            Self::HasNoDiskErrors(osd) => say!("data would move to the failing disk of osd.{}", osd),
            Self::IsUnusedOsdId(osd) | Self::IsFreeOsdId(osd) => say!("osd.{} is in use, or is being created", osd),
            Self::IsAboveOsdUse(ratio) => say!("an OSD is fuller than {}, and would refuse writes", ratio),
            Self::KeepsBackfill(ratio) => say!("an OSD is fuller than {}, and would refuse backfill", ratio),
            Self::IsAbovePoolUse { pool, quota, .. } => {
                say!("{} has reached {} already, and would refuse writes", pool, quota)
            }
            Self::HasNoData(owner) => say!("all data of {} would move to other OSDs", owner.name),
            Self::DataFits(_) => say!("the data does not fit on the OSDs that its CRUSH rule allows"),
        }
    }

    /// Whether a plan of `fix` tests it again before the step, or asks whether maintenance is in progress.
    pub(crate) fn is_guarded(&self) -> bool {
        use Precondition::*;
        matches!(
            self,
            OsdsCanStop(_)
                | MonCanStop(_)
                | IsReplaceable(_)
                | IsRecreated(_)
                | IsReplicatedPool(_)
                | IsUndamaged(_)
                | IsNotBeingRepaired(_)
                | IsNotInMaintenance(_)
                | IsUnbound(_)
                | HasRebooted(_)
                | IsAbovePoolUse { .. }
                | HasNoData(_)
                | DataFits(_)
        )
    }
}
