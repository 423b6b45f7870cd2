use std::collections::BTreeMap;

use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::check::{Culprit, Referent};
use crate::cluster::csi::{ceph_classes, claim_place, driver_object};
use crate::cluster::kube::unrecorded;
use crate::cluster::names::name_some;
use crate::cure::csi_errors::Cause;
use crate::facts::{Cluster, Facts, Gap, Select, both, kinds, optional};
use crate::findings::{about, failed};
use crate::objects::snapshot::VolumeSnapshot;
use crate::references::{self};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

check! {
    /// # What it finds
    /// A VolumeSnapshot has an error, or is stuck being created or deleted.
    ///
    /// # What it looks at
    /// VolumeSnapshots of Ceph volumes that are not ready and have had an error in their status for 15 seconds; also those that
    /// take half an hour to be created or deleted. Whether their VolumeSnapshotClass exists, and is for the driver of the volume.
    ///
    /// # Why it matters
    /// Snapshot-based backups stop, usually unnoticed: the volumes themselves keep working.
    ///
    /// # Confirm by hand
    /// `kubectl get volumesnapshots -A`, `kubectl -n <ns> describe volumesnapshot <name>`, and the log of container
    /// csi-snapshotter of the driver's controller.
    ///
    /// # Fix
    /// Fix the cause that the error names; the snapshot controller retries automatically.
    ///
    /// # References
    /// Kubernetes CSI: "Snapshot and Restore Feature". ceph-csi: docs/capabilities.md.
    "CSI023" "snapshot-failing" Csi,
    needs: [Discovery, Volumes, StorageClasses, Objects],
    breaks: Bound,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if !facts.installed(kinds::VOLUME_SNAPSHOT)? {
        return Err(Gap::NotInstalled(kinds::VOLUME_SNAPSHOT));
    }
    let snapshots = snapshots(facts)?;
    let (subject, mut gaps) = (|it: &&VolumeSnapshot| Subject::of::<VolumeSnapshot>(&it.metadata), Vec::new());
    let unfinished = snapshots.iter().filter(|it| !it.is_ready() || it.metadata.deletion_timestamp.is_some());
    let failing = status::select(facts, Phase::Failed, unfinished, subject, &mut gaps)?;
    if failing.is_empty() {
        return Ok(Answered::passed().blind(gaps));
    }
    let (mut others, mut misdirected) = (Vec::new(), Vec::new());
    let judged = facts.fresh().each(failing, |facts, it| Ok(optional(wrong_class(facts, it))?.flatten()))?;
    gaps.extend(judged.blind);
    let (volumes, classes) = both(facts.volumes(), ceph_classes(facts))?;
    let mut groups: BTreeMap<(&str, Cause), Vec<&VolumeSnapshot>> = BTreeMap::new();
    for (snapshot, wrong) in judged.seen {
        if let Some(wrong) = wrong {
            misdirected.push(of_wrong_class(snapshot, &wrong));
            continue;
        }
        let pvc = format!("{}/{}", snapshot.metadata.namespace, snapshot.spec.source.persistent_volume_claim_name);
        let row = volumes.iter().find(|row| row.claim == pvc);
        let Some(class) = row.and_then(|row| classes.get(row.storage_class.as_str())) else {
            // Without its PVC it is known to be of Ceph only where nothing else provides volumes.
            others.extend(
                (row.is_none() && volumes.iter().all(|it| classes.contains_key(it.storage_class.as_str())))
                    .then(|| subject(&snapshot)),
            );
            continue;
        };
        match snapshot.metadata.deletion_timestamp {
            Some(_) => others.push(subject(&snapshot)),
            None => groups.entry((&class.provisioner, Cause::of(snapshot.error()))).or_default().push(snapshot),
        }
    }
    let cluster = facts.cluster()?;
    let findings = groups.iter().filter_map(|((driver, cause), group)| finding(cluster, driver, *cause, group));
    let findings = findings.chain(misdirected).chain(failed::findings(facts, others, &mut gaps)?).collect();
    Ok(Answered::judged(findings).blind(gaps))
}

fn wrong_class(facts: &Facts<'_>, snapshot: &VolumeSnapshot) -> Result<Option<Culprit>, Gap> {
    let meta = &snapshot.metadata;
    let whole = facts.whole(kinds::VOLUME_SNAPSHOT, &meta.namespace, &meta.name)?;
    let Some(whole) = whole.filter(|_| meta.deletion_timestamp.is_none()) else { return Ok(None) };
    match references::wrong(facts, kinds::VOLUME_SNAPSHOT, whole, &[Referent::SnapshotClass]) {
        Err(Gap::NotInstalled(_)) => Ok(None),
        wrong => Ok(wrong?.pop()),
    }
}

fn of_wrong_class(snapshot: &VolumeSnapshot, wrong: &Culprit) -> Finding {
    let summary = say!("a snapshot cannot be taken: {}", wrong.cause());
    let finding = Finding::warning(wrong.object.clone(), summary, wrong.remedy()).evidence([wrong.evidence()]);
    finding.lacks(Some(&[])).at([source(snapshot)]).since(snapshot.metadata.creation_timestamp)
}

/// Those of all namespaces.
pub(crate) fn snapshots<'s>(facts: &Facts<'s>) -> Result<&'s [VolumeSnapshot], Gap> {
    match facts.as_recorded(|facts| facts.list(None, Select::all())) {
        Err(Gap::Unknown(unknown)) if !unrecorded::is_missed(facts, &unknown)? => Ok(&[]),
        read => read,
    }
}

pub(super) fn source(snapshot: &VolumeSnapshot) -> Place {
    claim_place(&snapshot.metadata.namespace, &snapshot.spec.source.persistent_volume_claim_name)
}

fn finding(cluster: &Cluster, driver: &str, cause: Cause, group: &[&VolumeSnapshot]) -> Option<Finding> {
    let newest = group.iter().max_by_key(|snapshot| snapshot.metadata.creation_timestamp)?;
    let objects: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::of::<VolumeSnapshot>(&it.metadata)).collect();

    let error = newest.error();

    let (why, remedy) = if error.is_empty() {
        let fix = say!(
            "get csi-snapshotter in the driver's controller and the snapshot-controller running; if both already are, restart them"
        );
        (say!("no error was reported"), Remedy::open(fix))
    } else {
        (cause.told(error), cause.remedy(cluster, driver, None))
    };
    let summary = Summary::quoting(say!("cannot take a snapshot of {}", name_some(&objects, 0)), &why);
    let errors = group.iter().zip(&objects).take(3);
    let errors = errors.map(|(snapshot, object)| match snapshot.error() {
        "" => Evidence::field(object, "status.readyToUse", "false, without an error"),
        error => Evidence::field(object, "status.error", error),
    });
    let finding = about(Severity::Warning, &objects, summary, remedy)?.also([driver_object(driver)]).evidence(errors);
    let since = group.iter().filter_map(|it| it.metadata.creation_timestamp).min();
    Some(finding.at(group.iter().map(|it| source(it))).since(since))
}
