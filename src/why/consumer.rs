//! Follows one pod, PVC or OBC to its storage. Unlike a diagnosis, it grants no time and takes no sample.

use serde::Serialize;

use crate::check::Text;
use crate::checks::ceph::support::gateways::{ready_gateway, store_of};
use crate::checks::ceph::{bucket_quota_reached, endpoint_unreachable};
use crate::checks::common::inspections::is_unavailable;
use crate::checks::csi::support::mounts;
use crate::facts::{Facts, Gap, Select, Unknown, both, kinds, optional};
use crate::lang::phrase;
use crate::objects::kube::{Claim, Event, Meta, PersistentVolume, Pod, condition};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::ObjectStore;
use crate::products::ceph_csi::family;
use crate::say;

/// From the least to the most important.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Outcome {
    /// It is Ready or Bound, and nothing that could be checked is wrong.
    Works,
    NotStorage,
    /// A read failed, or the object fails and a link to its storage cannot be checked.
    Unknown,
    Storage,
}

#[derive(Clone, Debug)]
pub(crate) struct Conclusion {
    pub outcome: Outcome,
    pub reason: Text,
}

fn concluded(outcome: Outcome, reason: Text) -> Result<Conclusion, Gap> {
    Ok(Conclusion { outcome, reason })
}

/// Turns a failed read into the link that could not be checked.
pub(super) fn or_unchecked(followed: Result<Conclusion, Gap>, is_ready: bool) -> Result<Conclusion, Gap> {
    let (reason, is_optional) = match followed {
        Err(Gap::Unknown(Unknown { fact, why })) => (say!("{}: {}", fact.text(), why.text()), is_unavailable(&why)),
        Err(Gap::NotOffered(why)) => (phrase(&why), true),
        other => return other,
    };
    concluded(if is_ready && is_optional { Outcome::Works } else { Outcome::Unknown }, say!("not checked: {}", reason))
}

pub(super) fn is_ready(pod: &Pod) -> bool {
    pod.is_ready() || pod.status.phase == "Succeeded"
}

/// The conclusion for the worst of its Ceph volumes and buckets.
pub(super) fn of_pod(facts: &Facts<'_>, pod: &Pod) -> Result<Conclusion, Gap> {
    let each = facts.each(pod.claims(), |facts, name| {
        let followed = facts.object::<Claim>(&pod.metadata.namespace, name).and_then(|pvc| match pvc {
            Some(pvc) => of_volume(facts, pod, pvc),
            None => concluded(Outcome::Storage, say!("{} {} does not exist", "PVC", name)),
        });
        or_unchecked(followed, is_ready(pod))
    })?;
    let buckets = facts.each(obcs_of(facts, pod)?, |facts, obc| or_unchecked(of_obc(facts, obc), is_ready(pod)))?;
    let worst = buckets
        .seen
        .into_iter()
        .map(|(_, it)| it)
        .chain(each.seen.into_iter().map(|(_, it)| it))
        .max_by_key(|it| it.outcome);
    match worst.unwrap_or(Conclusion { outcome: Outcome::Works, reason: say!("it uses no PVC or OBC") }) {
        Conclusion { outcome: Outcome::Works, reason } if !is_ready(pod) => {
            concluded(Outcome::NotStorage, say!("{}; {}", status(pod), reason))
        }
        conclusion => Ok(conclusion),
    }
}

/// The conclusion for the worst of its mounts.
pub(super) fn of_pvc(facts: &Facts<'_>, pvc: &Claim) -> Result<Conclusion, Gap> {
    let pods = facts.list::<Pod>(Some(&pvc.metadata.namespace), Select::all())?.iter();
    let pods = pods.filter(|pod| pod.claims().any(|name| name == pvc.metadata.name));
    let each = facts.each(pods, |facts, pod| or_unchecked(of_volume(facts, pod, pvc), is_ready(pod)))?;
    let waits_for_pod = facts
        .storage_classes()?
        .iter()
        .any(|it| it.metadata.name == pvc.spec.storage_class_name && it.volume_binding_mode == "WaitForFirstConsumer");
    match each.seen.into_iter().map(|(_, it)| it).max_by_key(|it| it.outcome) {
        Some(conclusion) => Ok(conclusion),
        None if pvc.status.phase == "Bound" || waits_for_pod => concluded(Outcome::Works, say!("no pod uses it")),
        None => unbound(facts, kinds::CLAIM.kind, &pvc.metadata),
    }
}

pub(crate) fn of_obc(facts: &Facts<'_>, obc: &BucketClaim) -> Result<Conclusion, Gap> {
    if obc.status.phase != "Bound" {
        return unbound(facts, kinds::BUCKET_CLAIM.kind, &obc.metadata);
    }
    let store = store_of(facts, obc)?
        .map(|name| facts.object::<ObjectStore>(&facts.cluster()?.ns, name))
        .transpose()?
        .flatten();
    let store =
        store.ok_or_else(|| Gap::NotOffered("its StorageClass names no object store of this cluster".into()))?;
    if store.spec.gateway.external_rgw_endpoints.is_empty()
        && let Err(Gap::NotOffered(why)) = ready_gateway(facts, &store.metadata.name)
    {
        return concluded(Outcome::Storage, phrase(&why));
    }
    let endpoint = endpoint_unreachable::of_store(facts, store);
    let (quota, unreachable) = both(bucket_quota_reached::of_obc(facts, obc), optional(endpoint.clone()))?;
    match quota.or(unreachable.flatten()) {
        Some(finding) => concluded(Outcome::Storage, finding.summary),
        None => endpoint.and(concluded(
            Outcome::Works,
            say!("OBC {} is Bound and within its quotas, and its endpoint responds", obc.metadata.name),
        )),
    }
}

/// The OBCs whose credentials a pod has.
pub(crate) fn obcs_of<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Vec<&'s BucketClaim>, Gap> {
    let all = optional(facts.list::<BucketClaim>(Some(&pod.metadata.namespace), Select::all()))?.unwrap_or_default();
    Ok(all.iter().filter(|it| pod.uses_secret(&it.metadata.name)).collect())
}

fn of_volume(facts: &Facts<'_>, pod: &Pod, pvc: &Claim) -> Result<Conclusion, Gap> {
    let (name, node, volume) = (&pvc.metadata.name, &pod.spec.node_name, &pvc.spec.volume_name);
    if pvc.status.phase != "Bound" {
        return unbound(facts, kinds::CLAIM.kind, &pvc.metadata);
    }
    let Some(pv) = facts.object::<PersistentVolume>("", volume)?.filter(|it| family(&it.spec.csi.driver).is_some())
    else {
        return concluded(Outcome::Works, say!("PVC {} is not a Ceph volume", name));
    };
    if node.is_empty() || pod.status.phase == "Succeeded" {
        return concluded(Outcome::Works, say!("PVC {}/{} is Bound", pvc.metadata.namespace, name));
    }
    let (read, logged) = (mounts::on_node(facts, node), logged_error(facts, pod, name));
    let events = warnings(facts, kinds::POD.kind, &pod.metadata);
    let ((mounts, error), events) = both(both(optional(read.clone()), optional(logged.clone())), events)?;
    let mount = mounts.and_then(|all| all.iter().find(|it| it.pod_uid == pod.metadata.uid && it.volume == *volume));
    let failed_mount = events.iter().rfind(|it| pod.is_starting() && it.message.contains(volume.as_str()));
    let about = |text: &str| say!("PVC {} on {}: {}", name, node, text);
    match (mount, error.flatten(), failed_mount) {
        (Some(mount), ..) if !mounts::works(mount) => {
            concluded(Outcome::Storage, about(&mounts::evidence(node, mount).excerpt))
        }
        (_, Some(line), None) => concluded(Outcome::Storage, about(line)),
        (None, _, Some(event)) => concluded(Outcome::Storage, about(&event.message)),
        (Some(mount), ..) => {
            logged?;
            concluded(
                Outcome::Works,
                say!(
                    "PVC {} is mounted and responds ({}), and the log has no error about it",
                    name,
                    mounts::evidence(node, mount).excerpt
                ),
            )
        }
        (None, ..) if pod.is_starting() && pv.spec.volume_mode != "Block" => {
            read?;
            concluded(Outcome::Storage, say!("PVC {} is not mounted on {} yet", name, node))
        }
        (None, ..) => {
            read.and(Err(Gap::NotOffered("a raw block device, or a volume that is no longer mounted".into())))
        }
    }
}

/// The last error in the pod's logs about a path on this PVC. Of a Ready container, only one from the last minute counts.
fn logged_error<'s>(facts: &Facts<'s>, pod: &Pod, pvc: &str) -> Result<Option<&'s str>, Gap> {
    for status in
        pod.statuses().filter(|it| it.state.running.is_some() || it.terminated().is_some_and(|end| end.exit_code != 0))
    {
        let previous = !status.ready && status.state.running.is_some() && status.restart_count > 0;
        let lines = &facts.file_errors(&pod.metadata.namespace, &pod.metadata.name, &status.name, previous)?.lines;
        let mut current = lines
            .iter()
            .filter(|line| !status.ready || line.at.is_some_and(|at| facts.now().duration_since(at).as_mins() < 1));
        let is_on_pvc = |text: &str| {
            pod.volume_named(&status.name, text).and_then(|it| pod.claim_of(it)).is_some_and(|it| it == pvc)
        };
        if let Some(line) = current.rfind(|line| is_on_pvc(&line.text)) {
            return Ok(Some(&line.text));
        }
    }
    Ok(None)
}

fn unbound(facts: &Facts<'_>, kind: &str, object: &Meta) -> Result<Conclusion, Gap> {
    let waits = say!("{} {} is not Bound", kind, object.name);
    concluded(
        Outcome::Storage,
        warnings(facts, kind, object)?.last().map_or(waits.clone(), |it| say!("{}: {}", waits, it.message)),
    )
}

/// The Warning Events of an object, the newest last.
pub(crate) fn warnings<'s>(facts: &Facts<'s>, kind: &str, object: &Meta) -> Result<Vec<&'s Event>, Gap> {
    let events = facts.list::<Event>(Some(&object.namespace), Select::field("type!=Normal"))?.iter();
    let is_its =
        |it: &&Event| it.is_about(kind, &object.namespace, &object.name) && it.last_seen() >= object.creation_timestamp;
    let mut events: Vec<&Event> = events.filter(is_its).collect();
    events.sort_by_key(|it| it.last_seen());
    Ok(events)
}

/// The reason that Kubernetes gives for a pod that is not Ready.
fn status(pod: &Pod) -> Text {
    let unscheduled = condition(&pod.status.conditions, "PodScheduled").filter(|it| it.status == "False");
    match (unscheduled, pod.statuses().find(|it| !it.ready)) {
        (Some(condition), _) => say!("{}", condition.message),
        (_, Some(container)) => match (container.terminated(), container.waiting_reason()) {
            (Some(end), _) => say!("container {} exited with code {} ({})", container.name, end.exit_code, end.reason),
            (None, "") => say!("container {} is not Ready", container.name),
            (None, reason) => say!("{}: {}", container.name, reason),
        },
        (None, None) => say!("{}", pod.status.phase),
    }
}
