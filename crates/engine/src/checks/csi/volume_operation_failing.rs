mod lingering_pvc;

use super::mount_failing::{by_hand, rbd_image};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Severity};
use crate::cluster::csi::events::{current, newest_by, pvcs_named, subject};
use crate::cluster::csi::{ceph_classes, driver_object};
use crate::cluster::names::{class_objects, grouped, name_some};
use crate::cluster::sample::left_out;
use crate::cure::csi_errors::Cause;
use crate::facts::Select;
use crate::facts::tables::VolumeRow;
use crate::facts::{Cluster, Facts, Gap, Unknown, both, kinds};
use crate::findings::{about, failed};
use crate::objects::kube::VolumeAttachment;
use crate::objects::kube::{Claim, Event, StorageClass, condition};
use crate::reads::Reads;
use crate::subject::Subject;
use crate::{say, status};

const DELETED: &str = "deleted";
const RESIZED: &str = "resized";

check! {
    /// # What it finds
    /// A volume cannot be deleted, expanded or detached, or a PVC is Lost.
    ///
    /// # What it looks at
    /// VolumeFailedDelete and VolumeResizeFailed events from the last fifteen minutes, for Ceph CSI volumes that still
    /// exist unbound (Released or Failed), and for PVCs whose capacity is still not what they request; the kubelet
    /// reports such events on the pod that uses the volume. Deleted PVCs that a pod keeps, if nothing is about to
    /// delete that pod; deleted PVCs and PVs that any finalizer has kept for fifteen minutes. Failing snapshots report their reason in the VolumeSnapshot's
    /// status; a failing clone is a PVC that stays Pending, which CSI010 reports. Also PVCs that are Lost, PVs that
    /// are Failed, VolumeAttachments whose deletion fails, and expansions that have had no answer for two minutes.
    ///
    /// # Why it matters
    /// A volume that cannot be deleted keeps using space in the pool, with no PVC to show it. A PVC that cannot be
    /// expanded fills up. Neither stops a running pod.
    ///
    /// # Confirm by hand
    /// `kubectl describe pv <name>`, `kubectl -n <ns> describe pvc <name>`, and `rbd status <pool>/<image>`, which
    /// lists the clients that hold an image. Whether the limits of a VolumeAttributesClass are enforced (Kubernetes
    /// 1.34 and later) is not observable from the API: check the node plugin's log with `grep -i qos`, and on the host
    /// `cat /sys/fs/cgroup/cgroup.controllers`, which must list `io`.
    ///
    /// # Fix
    /// Fix the cause; the driver retries automatically. A Terminating PVC waits for every pod that references it,
    /// including those that have finished. Its data is deleted with it unless the reclaim policy of its volume is
    /// Retain: set that if the data is needed, and then delete those pods. Do not remove finalizers: the image would
    /// stay in the pool with nothing tracking it.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-csi-common-issues; ceph-csi internal/rbd/controllerserver.go.
    "CSI020" "volume-operation-failing" Csi,
    needs: [DeleteEvents, ResizeEvents, Claims, Volumes, StorageClasses, Objects],
    breaks: Bound,
}

/// A volume or PVC on which an operation fails.
struct Failing<'s> {
    object: ObjectRef,
    driver: &'s str,
    /// `None` for a manually created volume.
    class: Option<&'s StorageClass>,
    event: &'s Event,
    /// The PVC it is, or was, if it is known.
    claim: Option<String>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((deletes, resizes), classes) = both(both(facts.delete_events(), facts.resize_events()), ceph_classes(facts))?;
    let [deletes, resizes] = [deletes, resizes].map(|all| newest_by(current(facts, all), |it| Some(subject(it))));
    let mut gaps = Vec::new();
    let mut findings = lingering_pvc::findings(facts, |class| classes.contains_key(class), &mut gaps)?;
    if !deletes.is_empty() {
        let rows = facts.volumes()?;
        let of_hand = deletes.keys().filter(|(_, name)| {
            rows.iter().any(|row| row.name == *name && !classes.contains_key(row.storage_class.as_str()))
        });
        let of_hand = by_hand::drivers(facts, of_hand.map(|(_, name)| *name), &mut gaps)?;
        let failing = deletes.iter().filter_map(|((_, name), event)| {
            let row = rows.iter().find(|row| row.name == *name)?;
            let class = classes.get(row.storage_class.as_str()).copied();
            let driver = class.map(|class| class.provisioner.as_str()).or_else(|| of_hand.get(name).copied())?;
            let is_left = ["Released", "Failed", "Terminating"].contains(&row.status.as_str());
            let object = ObjectRef::new(kinds::PERSISTENT_VOLUME, "", name);
            let pvc = (!row.claim.is_empty()).then(|| row.claim.clone());
            is_left.then_some(Failing { object, driver, class, event, claim: pvc })
        });
        // An image keeps its watcher for some seconds after its last use.
        let pv = |name: &str| Subject::object(kinds::PERSISTENT_VOLUME, "", name);
        let new = facts.each(deletes.keys(), |facts, (_, name)| status::is_in_progress(facts, &pv(name)))?.seen;
        let failing = failing.filter(|it| !new.iter().any(|((_, name), is_new)| *is_new && *name == it.object.name));
        for finding in by_cause(facts.cluster()?, failing, DELETED) {
            findings.push(match finding.evidence.clone().as_slice() {
                [only] => rbd_image::explain(facts, &finding.objects[0].name.clone(), &only.excerpt, finding)?,
                _ => finding,
            });
        }
    }
    // The node-side step is reported on the pod that uses the volume.
    let rows = if resizes.values().any(|event| of_pod(event)) { facts.volumes()? } else { &[] };
    let grown = resizes.into_iter().filter_map(|(about, event)| {
        let claim_of = |row: &'_ VolumeRow| event.message.contains(&format!("\"{}\"", row.name));
        let about = if of_pod(event) { rows.iter().find(|row| claim_of(row))?.claim.split_once('/')? } else { about };
        Some((about, event))
    });
    let pvcs = facts.each(grown, |facts, ((ns, name), _)| facts.object::<Claim>(ns, name))?;
    let growing = pvcs.seen.iter().filter_map(|((_, event), pvc)| {
        let pvc = pvc.filter(|pvc| pvc.spec.resources.requests.get("storage") != pvc.status.capacity.get("storage"))?;
        let class = *classes.get(pvc.spec.storage_class_name.as_str())?;
        let meta = &pvc.metadata;
        let name = format!("{}/{}", meta.namespace, meta.name);
        let driver = class.provisioner.as_str();
        Some(Failing { object: ObjectRef::of::<Claim>(meta), driver, class: Some(class), event, claim: Some(name) })
    });
    findings.extend(by_cause(facts.cluster()?, growing, RESIZED));
    findings.extend(failed::findings(facts, unfinished(&facts.fresh(), &mut gaps)?, &mut gaps)?);
    Ok(Answered::judged(findings).blind(pvcs.blind).blind(gaps))
}

/// The volumes of Ceph that may have failed without an Event.
fn unfinished(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Subject>, Gap> {
    const SHOWN: usize = 8;
    let (classes, mut reads, mut all) = (ceph_classes(facts)?, Reads::default(), Vec::new());
    let is_own = |class: &str| classes.contains_key(class);
    let pvcs = reads.take(facts.claims()).into_iter().flatten();
    let lost = Vec::from_iter(pvcs.filter(|it| it.status == "Lost" && is_own(&it.storage_class)));
    gaps.extend(lost.get(SHOWN).map(|it| left_out(kinds::CLAIM, ("", &it.name))));
    for row in lost.into_iter().take(SHOWN) {
        let named = reads.take(pvcs_named(facts, &row.name)).into_iter().flatten();
        all.extend(named.filter(|it| it.spec.volume_name == row.volume).map(|it| Subject::of::<Claim>(&it.metadata)));
    }
    let has_pvc = |pv: &VolumeRow| facts.claims().is_ok_and(|all| all.iter().any(|it| it.volume == pv.name));
    let is_left = |pv: &&VolumeRow| pv.status == "Failed" || (pv.status == "Terminating" && !has_pvc(pv));
    let pvs = reads.take(facts.volumes()).into_iter().flatten().filter(|it| is_own(&it.storage_class)).filter(is_left);
    let pvs = Vec::from_iter(pvs);
    gaps.extend(pvs.get(SHOWN).map(|it| left_out(kinds::PERSISTENT_VOLUME, ("", &it.name))));
    all.extend(pvs.iter().take(SHOWN).map(|it| Subject::object(kinds::PERSISTENT_VOLUME, "", &it.name)));
    all.extend(reads.take(expanding(facts)).into_iter().flatten());
    // A row does not show that an attachment is being deleted.
    if reads.take(facts.attachments()).is_some_and(|rows| !rows.is_empty()) {
        let attachments = reads.take(facts.list::<VolumeAttachment>(None, Select::all())).into_iter().flatten();
        let mut deleted = Vec::from_iter(attachments.filter(|it| {
            it.metadata.deletion_timestamp.is_some()
                && classes.values().any(|class| class.provisioner == it.spec.attacher)
        }));
        deleted.sort_by_key(|it| it.metadata.deletion_timestamp);
        gaps.extend(deleted.get(SHOWN).map(|it| left_out(kinds::VOLUME_ATTACHMENT, ("", &it.metadata.name))));
        all.extend(deleted.iter().take(SHOWN).map(|it| Subject::of::<VolumeAttachment>(&it.metadata)));
    }
    gaps.append(&mut reads.failed);
    reads.finish(all)
}

/// The PVCs of Ceph that request more than they have. A row does not show the request, and the Events expire.
pub(super) fn expanding(facts: &Facts<'_>) -> Result<Vec<Subject>, Gap> {
    let (rows, classes) = both(facts.claims(), ceph_classes(facts))?;
    if !rows.iter().any(|it| it.status == "Bound" && classes.contains_key(it.storage_class.as_str())) {
        return Ok(Vec::new());
    }
    let all = facts.list::<Claim>(None, Select::all())?.iter();
    let own = all.filter(|it| classes.contains_key(it.spec.storage_class_name.as_str()) && status::is_expanding(it));
    // Those that wait for the kubelet may only lack a pod.
    let mut own = Vec::from_iter(own);
    own.sort_by_key(|it| condition(&it.status.conditions, "FileSystemResizePending").is_some());
    Ok(own.iter().map(|it| Subject::of::<Claim>(&it.metadata)).collect())
}

fn of_pod(event: &Event) -> bool {
    event.involved_object.kind == "Pod"
}

/// Objects of one driver on which one operation fails for one reason share a finding.
fn by_cause<'s>(cluster: &Cluster, failing: impl Iterator<Item = Failing<'s>>, done: &str) -> Vec<Finding> {
    let groups = grouped(failing.map(|one| ((one.driver, Cause::of(&one.event.message)), one)));
    groups.iter().filter_map(|((driver, cause), group)| finding(cluster, driver, *cause, group, done)).collect()
}

fn finding(cluster: &Cluster, driver: &str, cause: Cause, group: &[Failing<'_>], done: &str) -> Option<Finding> {
    let first = group.first()?;
    let objects: Vec<ObjectRef> = group.iter().map(|one| one.object.clone()).collect();
    let (names, why) = (name_some(&objects, 0), cause.told(&first.event.message));
    let summary = if done == DELETED {
        Summary::quoting(say!("{} cannot be deleted", names), &why)
    } else {
        Summary::quoting(say!("{} cannot be resized", names), &why)
    };
    let finding = about(Severity::Warning, &objects, summary, cause.remedy(cluster, driver, None))?
        .also([driver_object(driver)])
        .also(class_objects(group.iter().filter_map(|one| one.class)))
        .detail(done)
        .lacks(cause.lacks())
        .at(group.iter().filter_map(|one| one.claim.clone()).map(Place::Volume))
        .since(group.iter().filter_map(|one| one.event.first_seen()).min())
        .evidence(group.iter().take(4).map(|one| Evidence::event(one.event)));
    Some(finding)
}
