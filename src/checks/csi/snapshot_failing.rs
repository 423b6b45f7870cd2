use std::collections::BTreeMap;

use super::{ceph_classes, driver_object, name_some};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::opr::older;
use crate::facts::{Cluster, Facts, Gap, Select, Settled, Unknown, Why, both, kinds};
use crate::objects::snapshot::VolumeSnapshot;
use crate::say;

use super::errors::Cause;

check! {
    /// # What it looks at
    /// VolumeSnapshots of Ceph volumes that are not ready and carry an error in their status.
    ///
    /// # Why it matters
    /// Backups that are made by snapshots stop, mostly unnoticed: the volumes themselves go on working.
    ///
    /// # Confirm by hand
    /// `kubectl get volumesnapshots -A`, `kubectl -n <ns> describe volumesnapshot <name>`, and the log of container
    /// csi-snapshotter of the driver's controller.
    ///
    /// # Fix
    /// Remove the cause that the error names; the snapshot controller tries again by itself.
    ///
    /// # References
    /// Kubernetes CSI: "Snapshot and Restore Feature". ceph-csi: docs/capabilities.md.
    "CSI023" "snapshot-failing" Csi,
    needs: [Discovery, Volumes, StorageClasses, Objects],
    breaks: Bound,
}

/// The snapshotter tries again within minutes; an error that is so young may be over with the next try.
const YOUNG: jiff::SignedDuration = jiff::SignedDuration::from_mins(5);
/// A snapshot of Ceph is taken at once.
const SILENT: jiff::SignedDuration = jiff::SignedDuration::from_mins(30);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if !facts.installed(kinds::VOLUME_SNAPSHOT)? {
        return Err(Gap::NotInstalled(kinds::VOLUME_SNAPSHOT));
    }
    let snapshots = match facts.as_recorded(|facts| facts.list::<VolumeSnapshot>(None, Select::all())).settled()? {
        Ok(snapshots) => snapshots,
        // Recordings seldom hold them.
        Err(Unknown { why: Why::NotCaptured, .. }) => return Ok(Answered::passed()),
        Err(unknown) => return Err(Gap::Unknown(unknown)),
    };
    let failing: Vec<&VolumeSnapshot> = snapshots.iter().filter(|snapshot| fails(facts, snapshot)).collect();
    if failing.is_empty() {
        return Ok(Answered::passed());
    }
    let (volumes, classes) = both(facts.volumes(), ceph_classes(facts))?;
    let mut groups: BTreeMap<(&str, Cause), Vec<&VolumeSnapshot>> = BTreeMap::new();
    for snapshot in failing {
        let claim = format!("{}/{}", snapshot.metadata.namespace, snapshot.spec.source.persistent_volume_claim_name);
        let row = volumes.iter().find(|row| row.claim == claim);
        let Some(class) = row.and_then(|row| classes.get(row.storage_class.as_str())) else { continue };
        groups.entry((&class.provisioner, Cause::of(snapshot.error()))).or_default().push(snapshot);
    }
    let cluster = facts.cluster()?;
    let findings = groups.iter().filter_map(|((driver, cause), group)| finding(cluster, driver, *cause, group));
    Ok(Answered::judged(findings.collect()))
}

fn fails(facts: &Facts<'_>, snapshot: &VolumeSnapshot) -> bool {
    let meta = &snapshot.metadata;
    let is_old = older(facts, meta.creation_timestamp, YOUNG) && meta.deletion_timestamp.is_none();
    let waits_long = older(facts, meta.creation_timestamp, SILENT);
    is_old && !snapshot.is_ready() && (!snapshot.error().is_empty() || waits_long)
}

fn finding(cluster: &Cluster, driver: &str, cause: Cause, group: &[&VolumeSnapshot]) -> Option<Finding> {
    let newest = group.iter().max_by_key(|snapshot| snapshot.metadata.creation_timestamp)?;
    let objects: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::of::<VolumeSnapshot>(&it.metadata)).collect();
    let (first, rest) = objects.split_first()?;
    let error = newest.error();
    let look = format!("kubectl -n {} describe volumesnapshot {}", first.namespace, first.name);
    // A key that Ceph does not take is refused with -13; rights that do not suffice with -1.
    let (why, remedy) = if error.is_empty() {
        let cure = say!("read the logs of csi-snapshotter in the driver's controller and of the snapshot-controller");
        (say!("no error was reported"), Remedy::open(cure).command(look))
    } else if error.contains("ret=-1,") {
        let why = say!("the rights (caps) of the provisioner's Ceph user do not suffice for snapshots");
        let cure = say!(
            "Give the user of the Secret rook-csi-rbd-provisioner the rights that ceph-csi asks for: profile rbd on monitors, mgr and pool. With allow rules in their place only the first snapshot of a volume succeeds. Then restart the controller of the driver"
        );
        // As Rook gives them. The command replaces all rights of the user, so none of its pools may be left out.
        let caps = "ceph auth caps client.csi-rbd-provisioner mon 'profile rbd, allow command \"osd blocklist\"' mgr 'allow rw' osd 'profile rbd'";
        (why, Remedy::proved(cure).command("ceph auth get client.csi-rbd-provisioner").command(caps))
    } else {
        (cause.told(error), cause.remedy(cluster, driver, None, look))
    };
    let summary = say!("no snapshot can be taken of {}: {}", name_some(&objects, 0), why);
    let errors = group.iter().zip(&objects).take(3);
    let errors = errors.map(|(snapshot, object)| match snapshot.error() {
        "" => Evidence::field(object, "status.readyToUse", "false, without an error"),
        error => Evidence::field(object, "status.error", error),
    });
    let errors: Vec<Evidence> = errors.collect();
    let volumes = group
        .iter()
        .map(|it| Place::Volume(format!("{}/{}", it.metadata.namespace, it.spec.source.persistent_volume_claim_name)));
    Some(
        Finding::warning(first.clone(), summary, remedy)
            .also(rest.iter().cloned())
            .also([driver_object(driver)])
            .at(volumes)
            .since(group.iter().filter_map(|it| it.metadata.creation_timestamp).min())
            .evidence(errors),
    )
}
