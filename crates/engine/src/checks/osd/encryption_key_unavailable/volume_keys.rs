//! Encrypted volumes of Ceph CSI whose key cannot be had.

use std::collections::BTreeSet;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::events::subject;
use crate::cluster::names::some_of;
use crate::cluster::sample::ListedPods;
use crate::facts::tables::VolumeRow;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, kinds, known};
use crate::objects::kube::{Claim, Event, Pod};
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

/// Ceph CSI about the key of a volume.
const WORDS: &[&str] = &["encryption kms configuration", "failed connecting to Vault"];

/// One finding for all PVCs and pods currently waiting for a key.
pub(crate) fn look<'s>(
    facts: &Facts<'s>,
    events: impl Iterator<Item = &'s Event>,
    gaps: &mut Vec<Unknown>,
) -> Result<Option<Finding>, Gap> {
    let recent = Vec::from_iter(events.filter(|event| is_of_volume(facts, event)));
    let is_of_pod = |event: &Event| event.involved_object.kind == "Pod";
    let listed = ListedPods::of(facts, recent.iter().filter(|it| is_of_pod(it)).map(|it| subject(it)))?;
    let opened = facts.each(recent, |facts, event| match listed.get(subject(event)).filter(|_| is_of_pod(event)) {
        Some(pod) => Ok(pod.status.phase == "Pending"),
        None => is_stuck(facts, event),
    })?;
    gaps.extend(opened.blind);
    let stuck: Vec<&Event> = opened.seen.iter().filter(|(_, stuck)| *stuck).map(|(event, _)| *event).collect();
    if stuck.is_empty() {
        return Ok(None);
    }
    let rows = known(facts.volumes().settled()?, gaps).unwrap_or_default();
    Ok(finding(facts.cluster()?, &stuck, rows))
}

fn is_of_volume(facts: &Facts<'_>, event: &Event) -> bool {
    WORDS.iter().any(|text| event.message.contains(text)) && !older(facts, event.last_seen(), time::POLL_REPEAT)
}

/// Whether the PVC or pod that an event is about still waits.
fn is_stuck(facts: &Facts<'_>, event: &Event) -> Result<bool, Gap> {
    let about = &event.involved_object;
    Ok(match about.kind.as_str() {
        "PersistentVolumeClaim" => {
            facts.object::<Claim>(&about.namespace, &about.name)?.is_some_and(|pvc| pvc.status.phase == "Pending")
        }
        "Pod" => facts.object::<Pod>(&about.namespace, &about.name)?.is_some_and(|pod| pod.status.phase == "Pending"),
        _ => false,
    })
}

fn finding(cluster: &Cluster, events: &[&Event], rows: &[VolumeRow]) -> Option<Finding> {
    let first = events.first()?;
    let pvcs: BTreeSet<String> = events.iter().filter_map(|event| claim_of(event, rows)).collect();
    let about = &first.involved_object;
    let kind = if about.kind == "Pod" { kinds::POD } else { kinds::CLAIM };
    let summary = say!("the key management service returns no key for encrypted volumes: {}", some_of(&pvcs, 4));
    let remedy = Remedy::guided(say!("restore the service, or correct its entry (encryptionKMSID of the StorageClass, ConfigMap rook-ceph-csi-kms-config); CSI retries automatically"))
        .step(
            Command::from(Mutation::OpenEditor(Object::new("configmap", &cluster.operator_ns, "rook-ceph-csi-kms-config")))
                .when("if the entry is wrong"),
        );
    Some(
        Finding::critical(ObjectRef::new(kind, &about.namespace, &about.name), summary, remedy)
            .at(pvcs.into_iter().map(Place::Volume))
            .since(events.iter().filter_map(|event| event.first_seen()).min())
            .evidence(events.iter().take(4).map(|event| Evidence::event(event))),
    )
}

/// The PVC that an event is about, directly or by the volume that it quotes.
fn claim_of(event: &Event, rows: &[VolumeRow]) -> Option<String> {
    let about = &event.involved_object;
    if about.kind == "PersistentVolumeClaim" {
        return Some(format!("{}/{}", about.namespace, about.name));
    }
    let name = event.message.split_once("for volume \"")?.1.split('"').next()?;
    rows.iter().find(|row| row.name == name).map(|row| row.claim.clone()).filter(|pvc| !pvc.is_empty())
}
