//! Volume information from PVC and pod events.

use std::collections::{BTreeMap, BTreeSet};

use super::ceph_classes;
use crate::cluster::names::grouped;
use crate::facts::tables::{AttachmentRow, VolumeRow};
use crate::facts::{Facts, Gap, Select, both};
use crate::knowledge::{self, Versions};
use crate::objects::kube::{Claim, Event, Meta, Pod, StorageClass};
use crate::time;

/// `Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[]: context deadline exceeded`
pub(crate) const UNMOUNTED: &str = "unmounted volumes=[";

pub(crate) fn current<'e>(
    facts: &Facts<'_>,
    events: impl IntoIterator<Item = &'e Event>,
) -> impl Iterator<Item = &'e Event> {
    let now = facts.now();
    events
        .into_iter()
        .filter(move |event| event.last_seen().is_some_and(|at| now.duration_since(at) <= time::POLL_REPEAT))
}

/// The newest event for each key; of equals the first.
pub(crate) fn newest_by<'e, K: Ord>(
    events: impl Iterator<Item = &'e Event>,
    key: impl Fn(&'e Event) -> Option<K>,
) -> BTreeMap<K, &'e Event> {
    let groups = grouped(events.filter_map(|event| Some((key(event)?, event)))).into_iter();
    groups.filter_map(|(key, all)| Some((key, all.into_iter().rev().max_by_key(|it| it.last_seen())?))).collect()
}

/// The fact that explains the errors of an object. Objects share a finding only if they share this.
pub(crate) fn known_error(facts: &Facts<'_>, events: &[&Event]) -> Option<&'static str> {
    #[derive(Clone, Copy)]
    struct FactId(Option<&'static str>);
    let of = |event: &Event| {
        let meanings = knowledge::all().meanings(&event.message, &[&event.reason], &Versions::default());
        FactId(meanings.into_iter().map(|it| it.message).filter(|it| !it.weak).map(|it| it.id.as_str()).min())
    };
    events.iter().filter_map(|it| facts.derived(&format!("{} {}", it.reason, it.message), || of(it)).0).min()
}

/// Namespace and name of what an event is about.
pub(crate) fn subject(event: &Event) -> (&str, &str) {
    (&event.involved_object.namespace, &event.involved_object.name)
}

/// Whether an event is about this object, and not about an earlier one of the same name.
pub(crate) fn is_of(event: &Event, object: &Meta) -> bool {
    let uid = &event.involved_object.uid;
    subject(event) == (&object.namespace, &object.name)
        && (uid.is_empty() || object.uid.is_empty() || *uid == object.uid)
}

pub(crate) fn pod_of<'s>(facts: &Facts<'s>, event: &Event) -> Result<Option<&'s Pod>, Gap> {
    let (ns, name) = subject(event);
    Ok(facts.object::<Pod>(ns, name)?.filter(|pod| is_of(event, &pod.metadata)))
}

/// A row does not say its namespace, so a PVC is looked up by its name everywhere.
pub(crate) fn pvcs_named<'s>(facts: &Facts<'s>, name: &str) -> Result<&'s [Claim], Gap> {
    facts.list(None, Select::field(format!("metadata.name={name}")))
}

/// The text between this prefix and the next quotation mark.
pub(crate) fn quoted_after<'m>(message: &'m str, words: &str) -> Option<&'m str> {
    Some(message.split_once(words)?.1.split_once('"')?.0)
}

/// The volume that the message quotes: `failed for volume "pvc-…" : …`.
pub(crate) fn volume_of<'v>(event: &Event, volumes: &'v [VolumeRow]) -> Option<&'v VolumeRow> {
    let name = quoted_after(&event.message, "for volume \"")?;
    volumes.iter().find(|row| row.name == name)
}

/// Whether this is a failed attach of a volume that is attached to the pod's node now.
pub fn is_attached_since(pod: &Pod, event: &Event, attachments: &[AttachmentRow]) -> bool {
    // A VolumeAttachment stays `attached` for as long as its detach fails.
    let is_failed_attach = event.message.starts_with("AttachVolume.Attach failed")
        && !event.message.contains("volume attachment is being deleted");
    let volume = quoted_after(&event.message, "for volume \"").filter(|_| is_failed_attach);
    volume.is_some_and(|name| {
        attachments.iter().any(|it| it.attached && it.volume == name && it.node == pod.spec.node_name)
    })
}

/// The volumes of PVCs that a pod waits for, as the kubelet names them while it does.
pub(crate) fn unmounted<'v>(pod: &Pod, message: &str, rows: &'v [VolumeRow]) -> Vec<&'v VolumeRow> {
    let named = message.split_once(UNMOUNTED).and_then(|(_, rest)| rest.split_once(']')).map_or("", |(named, _)| named);
    let waits = pod.spec.volumes.iter().filter(|volume| named.split([' ', ',']).any(|name| name == volume.name));
    let pvcs = waits.filter_map(|volume| Some(format!("{}/{}", pod.metadata.namespace, pod.claim_of(volume)?)));
    let pvcs: Vec<String> = pvcs.collect();
    rows.iter().filter(|row| pvcs.contains(&row.claim)).collect()
}

/// Current provisioner messages for Pending PVCs, with their classes.
pub(crate) fn refused_pvcs<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Event, &'s StorageClass)>, Gap> {
    let (events, (pvcs, classes)) = both(facts.provision_events(), both(facts.claims(), ceph_classes(facts)))?;
    let pending = |name: &'s str| pvcs.iter().filter(move |row| row.name == name && row.status == "Pending");
    let waits = |event: &&'s Event| pending(subject(event).1).next().is_some();
    // Not every message names it. A row has no namespace, so all Pending PVCs of that name must agree.
    let of_pvc = |event: &'s Event| {
        let mut own = pending(subject(event).1).map(|row| row.storage_class.as_str());
        own.next().filter(|first| own.all(|it| it == *first))
    };
    let class = |event: &'s Event| {
        classes.get(quoted_after(&event.message, "StorageClass \"").or_else(|| of_pvc(event))?).copied()
    };
    let refused: Vec<_> =
        current(facts, events).filter(waits).filter_map(|event| Some((event, class(event)?))).collect();
    let names: BTreeSet<&str> = refused.iter().map(|(event, _)| subject(event).1).collect();
    // An event counts unless its PVC is known to be gone.
    let opened = facts.each(names, |facts, name| pvcs_named(facts, name))?.seen;
    let is_gone = |event: &Event| {
        opened
            .iter()
            .any(|(name, pvcs)| *name == subject(event).1 && !pvcs.iter().any(|pvc| is_of(event, &pvc.metadata)))
    };
    Ok(refused.into_iter().filter(|(event, _)| !is_gone(event)).collect())
}
