//! Claims and volumes that were deleted and stay, and who keeps them.

use jiff::Timestamp;

use crate::check::Basis;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::csi::{delete_pods, retain};
use crate::cluster::csi::claim_place;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, Select, Unknown, both, kinds};
use crate::findings::failed;
use crate::lang::listed;
use crate::objects::kube::{Claim, PersistentVolume, Pod};
use crate::shell::Command;
use crate::status::{PVC_PROTECTION, Phase, status};
use crate::subject::Subject;
use crate::time::older;
use crate::{say, time};

/// The snapshot controller removes it once the snapshot is created.
const BY_SNAPSHOTS: &str = "snapshot.storage.kubernetes.io/pvc-as-source-protection";

/// The pods that refer to a PVC.
#[derive(Default)]
struct Keepers<'s> {
    ended: Vec<&'s Pod>,
    running: Vec<&'s Pod>,
    /// They can never start with it.
    waiting: Vec<&'s Pod>,
}

impl<'s> Keepers<'s> {
    fn of(pods: &'s [Pod], pvc: &str) -> Self {
        let mut keepers = Self::default();
        for pod in pods.iter().filter(|pod| pod.claims().any(|name| name == pvc)) {
            match pod.status.phase.as_str() {
                "Succeeded" | "Failed" => keepers.ended.push(pod),
                "Pending" if pod.spec.node_name.is_empty() => keepers.waiting.push(pod),
                _ => keepers.running.push(pod),
            }
        }
        keepers
    }
}

/// Findings for deleted Ceph volumes that remain as long as their PVC does, and for deleted PVCs.
pub(crate) fn findings(
    facts: &Facts<'_>,
    is_ceph: impl Fn(&str) -> bool,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let (rows, volumes) = both(facts.claims(), facts.volumes())?;
    let is_deleted = |status: &str, class: &str| status == "Terminating" && is_ceph(class);
    // A PVC's row does not include its namespace, but its volume's row does.
    let of_pvcs = rows.iter().filter(|row| is_deleted(&row.status, &row.storage_class));
    let of_pvcs = of_pvcs.filter_map(|row| volumes.iter().find(|volume| volume.name == row.volume));
    let pvcs = facts.each(of_pvcs, |facts, volume| {
        let Some((ns, name)) = volume.claim.split_once('/') else { return Ok(None) };
        let Some(pvc) = facts.object::<Claim>(ns, name)? else { return Ok(None) };
        let status = status(facts, &Subject::of::<Claim>(&pvc.metadata))?;
        if status.phase != Phase::Failed {
            return status.gap().map_or(Ok(None), |it| Err(Gap::Unknown(it)));
        }
        let found = finding(pvc, volume, &Keepers::of(facts.list(Some(ns), Select::all())?, name));
        Ok(found.or_else(|| Some(failed::finding(ObjectRef::of::<Claim>(&pvc.metadata), status))))
    });
    let is_bound = |volume: &VolumeRow| rows.iter().any(|row| row.volume == volume.name && row.status == "Bound");
    let bound = volumes.iter().filter(|row| is_deleted(&row.status, &row.storage_class) && is_bound(row));
    let volumes = facts.each(bound, |facts, row| {
        let since = facts.object::<PersistentVolume>("", &row.name)?.and_then(|it| it.metadata.deletion_timestamp);
        Ok(since.filter(|_| older(facts, since, time::FIRST_RETRIES)).map(|since| deleted_volume(row, since)))
    });
    let (pvcs, volumes) = both(pvcs, volumes)?;
    gaps.extend(pvcs.blind.into_iter().chain(volumes.blind));
    Ok(pvcs.seen.into_iter().chain(volumes.seen).filter_map(|(_, finding)| finding).collect())
}

fn deleted_volume(row: &VolumeRow, since: Timestamp) -> Finding {
    let object = ObjectRef::new(kinds::PERSISTENT_VOLUME, "", &row.name);
    let summary = say!(
        "{} was deleted while in use by PVC {}: it is removed when the PVC is, along with its data if the reclaim policy is Delete",
        object,
        row.claim
    );
    let remedy = Remedy::proved(say!("Set its reclaim policy to Retain now: the data then stays in Ceph. A deletion cannot be undone, so save the PV and PVC manifests").then_losing(say!("unless the reclaim policy is Retain, the data is deleted with the volume, so check that first"), say!("When the application can be stopped, recreate both with the same volumeHandle")))
    .step(retain(&row.name))
    .step(Command::reads(format!("kubectl get persistentvolume {} -o yaml > {}.yaml", row.name, row.name)));
    Finding::warning(object.clone(), summary, remedy)
        .detail("kept")
        .at([Place::Volume(row.claim.clone())])
        .since(Some(since))
        .lacks(Some(&[]))
        .evidence([Evidence::field(&object, "metadata.deletionTimestamp", since)])
}

fn finding(pvc: &Claim, volume: &VolumeRow, keepers: &Keepers<'_>) -> Option<Finding> {
    let meta = &pvc.metadata;
    let (ns, name) = (&meta.namespace, &meta.name);
    let object = ObjectRef::of::<Claim>(meta);
    let named = |pods: &[&Pod]| listed(pods.iter().take(4).map(|pod| &pod.metadata.name).collect::<Vec<_>>());
    let retain = retain(&volume.name);
    let is_kept_by = |finalizer: &str| meta.finalizers.iter().any(|it| it == finalizer);
    let Keepers { ended, running, waiting } = keepers;
    let (summary, remedy) = if is_kept_by(PVC_PROTECTION) && running.is_empty() && !ended.is_empty() {
        let names: Vec<&str> = ended.iter().map(|pod| pod.metadata.name.as_str()).collect();
        let summary = say!("{} is stuck in Terminating: finished pods still reference it ({})", object, named(ended));
        let remedy = Remedy::proved(say!("If anyone still needs the data, set the reclaim policy of its volume to Retain (the first command): the PVC is removed as soon as these pods are deleted. With ttlSecondsAfterFinished in their spec, jobs clean up their pods automatically").then_losing(say!("unless the reclaim policy is Retain, the data is deleted with the volume, so check that first"), say!("Delete these pods, or the jobs that created them")))
        .step(retain)
        .step(delete_pods(ns, names));
        (summary, remedy)
    } else if is_kept_by(PVC_PROTECTION) && !running.is_empty() {
        let summary = say!(
            "{} was deleted while in use by pods ({}): its data is deleted when they exit",
            object,
            named(running)
        );
        let remedy = Remedy::proved(say!("Set the reclaim policy of its volume to Retain now: the data then outlives the PVC. A deletion cannot be undone").then_losing(say!("unless the reclaim policy is Retain, the data is deleted with the volume, so check that first"), say!("Stop these pods when convenient, remove claimRef from the volume, and recreate the PVC with volumeName set to it")))
        .step(retain)
        .step(Command::reads(format!("kubectl -n {ns} get persistentvolumeclaim {name} -o yaml > {name}.yaml")));
        (summary, remedy)
    } else if is_kept_by(BY_SNAPSHOTS) {
        let summary = say!("{} is stuck in Terminating: a snapshot of it was started and is not ready", object);
        let fix =
            say!("fix what keeps the snapshot from being created; if it is not needed, delete the VolumeSnapshot");
        (summary, Remedy::open(fix))
    } else {
        return None;
    };
    let (severity, summary) = match waiting.as_slice() {
        [] => (Severity::Warning, summary),
        _ => (Severity::Critical, say!("{}. Until it is gone and recreated, {} cannot start", summary, named(waiting))),
    };
    let lacks = (remedy.basis == Basis::Tested).then_some(&[][..]);
    let finalizers = Evidence::field(&object, "metadata.finalizers", meta.finalizers.join(", "));
    let phase = |pod: &&Pod| Evidence::field(&ObjectRef::pod(pod), "status.phase", &pod.status.phase);
    let finding = Finding::new(severity, object, summary, remedy)
        .also(ended.iter().chain(running).chain(waiting).take(8).map(|pod| ObjectRef::pod(pod)))
        .detail("kept")
        .at([claim_place(ns, name)])
        .since(meta.deletion_timestamp)
        .lacks(lacks)
        .evidence([finalizers.at(meta.deletion_timestamp)]);
    Some(finding.evidence(ended.iter().chain(running).take(4).map(phase)))
}
