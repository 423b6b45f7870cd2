//! Which kinds of things were all seen to be current. A check also passes while one of them is in progress.
//!
//! Reads nothing: what the checks have not read is not verified.

use crate::check::outcome::{Outcome, Placed};
use crate::check::{Activity, Check, Severity};
use crate::checks::ceph::bucket_claim_pending::unbound;
use crate::checks::ceph::{bucket_quota_reached, endpoint_unreachable, object_user_denied};
use crate::checks::csi::mount_hangs::mounts;
use crate::checks::csi::volume_unusable::ready_pods;
use crate::checks::csi::{image_not_removed, snapshot_missing, volume_missing};
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver, plugins};
use crate::cluster::csi::events::pvcs_named;
use crate::cluster::csi::node_mounts::{NODES, nodes_with_mounts};
use crate::cluster::csi::pending_mounts::mounting;
use crate::cluster::csi::pending_pvcs::is_waiting;
use crate::cluster::kube::leases;
use crate::cluster::kube::pods::is_lost;
use crate::cluster::rook::daemons::rook_pods;
use crate::degraded::Degraded;
use crate::facts::tables::{ClaimRow, PodRow};
use crate::facts::{Facts, Gap, Kind, Select, kinds};
use crate::findings::inspections::Incomplete;
use crate::objects::kube::Claim;
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::{ObjectStore, StoreUser};
use crate::objects::snapshot::VolumeSnapshot;

/// Each is false if one of its kind is in progress, has failed, or was not read.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Verified {
    pub daemons: bool,
    pub pvcs: bool,
    pub obcs: bool,
    pub mounts: bool,
    pub incomplete: Uninspected,
    /// The nodes whose mounts were inspected.
    pub nodes: Share,
    /// The working mounts on those nodes whose pod's log was read.
    pub logs: Share,
    pub stores: Share,
    pub quotas: Share,
    pub users: Share,
    /// The VolumeSnapshots or their contents were not read.
    pub lacks_snapshots: bool,
}

/// How many were inspected, of how many.
#[derive(Clone, Copy, Debug, Default)]
pub struct Share {
    pub seen: usize,
    pub of: usize,
}

impl Share {
    fn at_most(sample: usize, of: Result<usize, Gap>) -> Self {
        let of = of.unwrap_or_default();
        Self { seen: of.min(sample), of }
    }
}

/// Each is true if its check had more to inspect than it did.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Uninspected {
    pub endpoints: bool,
    pub quotas: bool,
    pub users: bool,
    pub volumes: bool,
    pub trash: bool,
}

pub(crate) fn verified(facts: &Facts<'_>, outcomes: &[Outcome], findings: &[Placed], degraded: &Degraded) -> Verified {
    let is_incomplete = |check: &Check| outcomes.iter().any(|it| it.check == check && Incomplete::is_reason_of(it));
    let facts = &facts.fresh();
    let ns = facts.cluster().ok().map(|it| it.ns.as_str());
    let (obcs, users) = (facts.list::<BucketClaim>(None, Select::all()), facts.list::<StoreUser>(ns, Select::all()));
    Verified {
        nodes: Share::at_most(NODES, nodes_with_mounts(facts).map(|it| it.len())),
        logs: ready_pods::coverage(facts).map(|(seen, of)| Share { seen, of }).unwrap_or_default(),
        stores: Share::at_most(SAMPLE, facts.list::<ObjectStore>(ns, Select::all()).map(<[_]>::len)),
        quotas: Share::at_most(
            SAMPLE,
            obcs.map(|all| all.iter().filter(|it| bucket_quota_reached::has_quota(it)).count()),
        ),
        users: Share::at_most(SAMPLE, users.map(|all| all.iter().filter(|it| it.spec["quotas"].is_object()).count())),
        lacks_snapshots: matches!(facts.list::<VolumeSnapshot>(None, Select::all()), Err(Gap::Unknown(_)))
            || is_incomplete(&snapshot_missing::CHECK),
        daemons: are_daemons_ready(facts).unwrap_or(false)
            && degraded.degradations.iter().all(|it| it.daemon.is_none()),
        pvcs: are_pvcs_bound(facts).unwrap_or(false) && !is_reported(findings, kinds::CLAIM),
        obcs: unbound(facts).is_ok_and(|it| it.is_empty()) && !is_reported(findings, kinds::BUCKET_CLAIM),
        mounts: do_mounts_work(facts).unwrap_or(false),
        incomplete: Uninspected {
            endpoints: is_incomplete(&endpoint_unreachable::CHECK),
            quotas: is_incomplete(&bucket_quota_reached::CHECK),
            volumes: is_incomplete(&volume_missing::CHECK),
            trash: is_incomplete(&image_not_removed::CHECK),
            users: is_incomplete(&object_user_denied::CHECK),
        },
    }
}

/// Whether an object of this kind has a fault, even a suppressed one, or is recovering from one.
fn is_reported(findings: &[Placed], kind: Kind) -> bool {
    let all = findings.iter().map(|it| &it.finding);
    let mut open = all.filter(|it| it.severity > Severity::Info || it.activity == Activity::Recovering);
    open.any(|finding| finding.objects.iter().any(|it| it.kind == kind.kind))
}

fn are_daemons_ready(facts: &Facts<'_>) -> Result<bool, Gap> {
    let (pods, nodes, late) = (rook_pods(facts)?, facts.nodes()?, leases::late(facts)?);
    let is_ready = |pod: &PodRow| {
        pod.is_well() && !is_lost(nodes, &pod.node) && late.iter().all(|it| it.metadata.name != pod.node)
    };
    let are_ready = pods.rows.iter().all(|it| it.is_replaced() || it.is_done() || is_ready(it));
    let has_own_daemons = !facts.is_without_rook() && !facts.cluster()?.external;
    let lacks_daemon = has_own_daemons && facts.daemon_deployments()?.iter().any(|it| it.ready.0 < it.ready.1);
    let lacks_pod = |plugin: &Plugin<'_>| {
        let ready = pods.rows.iter().filter(|it| plugin.owns(it) && it.is_well()).count();
        usize::try_from(plugin.wanted).is_ok_and(|wanted| ready < wanted)
    };
    Ok(pods.blind.is_empty() && are_ready && !lacks_daemon && !plugins(facts)?.iter().any(lacks_pod))
}

fn are_pvcs_bound(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(facts.claims()?.iter().all(|it| it.status == "Bound" || waits_for_consumer(facts, it).unwrap_or(false)))
}

fn waits_for_consumer(facts: &Facts<'_>, row: &ClaimRow) -> Result<bool, Gap> {
    let class = facts.storage_classes()?.iter().find(|it| it.metadata.name == row.storage_class);
    let Some(class) = class.filter(|it| row.status == "Pending" && it.volume_binding_mode == "WaitForFirstConsumer")
    else {
        return Ok(false);
    };
    let has_no_consumer = |pvc: &Claim| pvc.spec.volume_name.is_empty() && !is_waiting(pvc, class);
    match pvcs_named(facts, &row.name) {
        // No check opens the PVCs of other storage.
        Err(Gap::Wanted(_)) => Ok(!is_ceph_driver(&class.provisioner)),
        pvcs => Ok(pvcs?
            .iter()
            .filter(|it| it.status.phase == "Pending" && it.spec.storage_class_name == row.storage_class)
            .all(has_no_consumer)),
    }
}

fn do_mounts_work(facts: &Facts<'_>) -> Result<bool, Gap> {
    let sample = crate::cluster::csi::node_mounts::sample(facts)?;
    Ok(mounting(facts)?.is_empty() && sample.seen.iter().flat_map(|(_, all)| *all).all(mounts::works))
}
