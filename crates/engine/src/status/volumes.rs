//! The status of PVCs, PVs, attachments and snapshots.

use serde_json::Value;

use super::error::{Error, is_copying, reports_progress};
use super::{Phase, Status};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::kube::quantity;
use crate::facts::tables::{AttachmentRow, VolumeRow};
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{Claim, Event, Meta, PersistentVolume, Pod, VolumeAttachment, condition};
use crate::objects::snapshot::VolumeSnapshot;
use crate::subject::Subject;
use crate::{say, time};

const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

pub(super) fn pvc(facts: &Facts<'_>, pvc: &Claim) -> Result<Status, Gap> {
    let Claim { metadata: meta, spec, status } = pvc;
    let written = |path: &[&str]| meta.written_by(path).and_then(|it| it.time).max(meta.creation_timestamp);
    match status.phase.as_str() {
        _ if meta.deletion_timestamp.is_some() => Ok(terminating(facts, &ObjectRef::of::<Claim>(meta), meta)),
        "Bound" if is_expanding(pvc) => expansion(facts, pvc),
        "Bound" => Ok(Status::current("Bound", written(&["f:status"]))),
        "Lost" => Ok(Status::failed(say!("{}", "Lost"), None)),
        // It waits for neither a provisioner nor a pod.
        _ if !spec.volume_name.is_empty() => {
            let events = pvc_events(facts, meta)?;
            let error = Error::of_events(facts, meta, events.iter().filter(|it| it.kind == "Warning"));
            Ok(Status::unfinished(facts, "Pending", written(&["f:spec", "f:volumeName"]), time::POD_START, error))
        }
        _ => {
            let (classes, events) = both(facts.storage_classes(), optional(facts.provision_events()))?;
            let class = classes.iter().find(|it| it.metadata.name == spec.storage_class_name);
            if class.is_some_and(|it| it.volume_binding_mode == "WaitForFirstConsumer")
                && !meta.annotations.contains_key(SELECTED_NODE)
            {
                return Ok(Status::new(Phase::Current, say!("waiting for its first pod"), None));
            }
            let since = written(&["f:metadata", "f:annotations", &format!("f:{SELECTED_NODE}")]);
            let error = Error::of_events(facts, meta, events.unwrap_or_default());
            let takes = if error.as_ref().is_some_and(|it| is_copying(&it.evidence.excerpt)) {
                time::MAINTENANCE
            } else {
                time::POD_START
            };
            let status = Status::unfinished(facts, "Pending", since, takes, error);
            // Before the deadline only an Event shows a failure.
            if status.phase == Phase::InProgress {
                facts.provision_events()?;
            }
            Ok(status)
        }
    }
}

/// Whether it requests more than it has.
pub(crate) fn is_expanding(pvc: &Claim) -> bool {
    let size = |it: Option<&Value>| quantity::bytes(&quantity::text(it?));
    let sizes = size(pvc.spec.resources.requests.get("storage")).zip(size(pvc.status.capacity.get("storage")));
    pvc.status.phase == "Bound" && sizes.is_some_and(|(requested, capacity)| requested > capacity)
}

fn expansion(facts: &Facts<'_>, pvc: &Claim) -> Result<Status, Gap> {
    let meta = &pvc.metadata;
    if let Some(error) = Error::of_events(facts, meta, facts.resize_events()?) {
        return Ok(Status::unfinished(facts, "Resizing", error.evidence.at, time::POD_START, Some(error)));
    }
    let holds = |name| condition(&pvc.status.conditions, name).filter(|it| it.status == "True");
    let Some(pending) = holds("FileSystemResizePending") else {
        let requested = meta.written_by(&["f:spec", "f:resources", "f:requests", "f:storage"]).and_then(|it| it.time);
        let since = requested.or_else(|| holds("Resizing")?.last_transition_time);
        return Ok(Status::unfinished(facts, "Resizing", since, time::POD_START, None));
    };
    // The kubelet grows the filesystem, at a pod's next sync or when one mounts the volume.
    let pods = facts.list::<Pod>(Some(&meta.namespace), Select::all())?;
    let mut users = pods.iter().filter(|it| it.status.phase == "Running");
    Ok(match users.any(|pod| pod.claims().any(|name| name == meta.name)) {
        true => {
            Status::unfinished(facts, "FileSystemResizePending", pending.last_transition_time, time::RECOVERY, None)
        }
        false => Status::new(Phase::Current, say!("Bound, and grows when a pod mounts it"), None),
    })
}

fn terminating(facts: &Facts<'_>, object: &ObjectRef, meta: &Meta) -> Status {
    let status = Status::unfinished(facts, "Terminating", meta.deletion_timestamp, time::RECONCILE, None);
    let finalizers = format!("nothing has removed its finalizers ({})", meta.finalizers.join(", "));
    let error = (status.phase == Phase::Failed).then(|| Evidence::field(object, "metadata.finalizers", finalizers));
    Status { error, ..status }
}

pub(crate) fn pvc_events<'s>(facts: &Facts<'s>, pvc: &Meta) -> Result<&'s [Event], Gap> {
    let about = format!("involvedObject.kind=PersistentVolumeClaim,involvedObject.name={}", pvc.name);
    facts.list(Some(&pvc.namespace), Select::field(about))
}

/// A Released PV without an error is retained on purpose.
pub(super) fn pv(facts: &Facts<'_>, pv: &VolumeRow) -> Result<Status, Gap> {
    let events = if ["Bound", "Available"].contains(&pv.status.as_str()) { &[] } else { facts.delete_events()? };
    Ok(
        match (Error::of_events(facts, &Meta { name: pv.name.clone(), ..Meta::default() }, events), pv.status.as_str())
        {
            (Some(error), state) => Status::unfinished(facts, state, error.evidence.at, time::POD_START, Some(error)),
            (None, "Failed") => Status::failed(say!("{}", pv.status), None),
            (None, "Terminating") => match facts.object::<PersistentVolume>("", &pv.name)? {
                Some(it) => terminating(facts, &ObjectRef::of::<PersistentVolume>(&it.metadata), &it.metadata),
                None => Status::not_found(),
            },
            (None, "Pending") => Status::new(Phase::InProgress, say!("{}", pv.status), None),
            (None, state) => Status::current(state, None),
        },
    )
}

pub(super) fn attachment(facts: &Facts<'_>, row: &AttachmentRow) -> Result<Status, Gap> {
    let named = facts.list::<VolumeAttachment>(None, Select::field(format!("metadata.name={}", row.name)))?;
    let Some(VolumeAttachment { metadata: meta, status, .. }) = named.first() else { return Ok(Status::not_found()) };
    let (state, since, field) = match meta.deletion_timestamp {
        None if status.attached => return Ok(Status::current("attached", None)),
        None => ("Pending", meta.creation_timestamp, "attachError"),
        deleted => ("Terminating", deleted, "detachError"),
    };
    let is_late = time::older(facts, since, time::FIRST_RETRIES);
    let whole = if is_late { optional(facts.whole(kinds::VOLUME_ATTACHMENT, "", &row.name))?.flatten() } else { None };
    let error = whole.and_then(|it| it["status"][field]["message"].as_str()).map(|message| {
        Error::standing(
            facts,
            Evidence::field(&ObjectRef::of::<VolumeAttachment>(meta), format!("status.{field}"), message),
            since,
        )
    });
    Ok(Status::unfinished(facts, state, since, time::POD_START, error))
}

pub(super) fn snapshot(facts: &Facts<'_>, snapshot: &VolumeSnapshot) -> Status {
    let (meta, message) = (&snapshot.metadata, snapshot.error());
    let since = meta.deletion_timestamp.or(meta.creation_timestamp);
    let evidence = Evidence::field(&ObjectRef::of::<VolumeSnapshot>(meta), "status.error", message);
    let error = (!message.is_empty()).then(|| match reports_progress(message) {
        true => Error { evidence, lasts: false },
        false => Error::standing(facts, evidence, since),
    });
    match (meta.deletion_timestamp, &snapshot.status) {
        // It stays until the PVCs that are restored from it are Bound.
        (Some(_), _) => Status::unfinished(facts, "Terminating", since, time::MAINTENANCE, error),
        _ if snapshot.is_ready() => {
            Status::current("readyToUse", meta.written_by(&["f:status"]).and_then(|it| it.time))
        }
        _ => Status::unfinished(
            facts,
            "Pending",
            since,
            if error.is_some() { time::RECOVERY } else { time::MAINTENANCE },
            error,
        ),
    }
}

/// Whether it asks for an empty volume, a bucket or a mount, which take seconds.
pub(super) fn is_request(facts: &Facts<'_>, subject: &Subject) -> Result<bool, Gap> {
    let Subject::Object { kind, ns, name } = subject else { return Ok(false) };
    Ok(match kind.kind {
        "PersistentVolumeClaim" => facts.object::<Claim>(ns, name)?.is_some_and(|it| {
            it.status.phase == "Pending" && it.spec.data_source.name.is_empty() && it.spec.volume_name.is_empty()
        }),
        "Pod" if *ns != facts.cluster()?.ns => facts
            .object::<Pod>(ns, name)?
            .is_some_and(|it| it.is_starting() && !it.has_sandbox() && it.claims().next().is_some()),
        _ => *kind == kinds::BUCKET_CLAIM,
    })
}
