//! Inspects the mounts, logs and endpoints of one pod, PVC or OBC. Unlike a diagnosis, it grants no time and takes no sample.

use serde::Serialize;

use super::events::warnings;
use super::find::{Found, label};
use crate::check::Severity;
use crate::check::Text;
use crate::checks::ceph::{bucket_quota_reached, endpoint_unreachable};
use crate::checks::csi::mount_hangs::mounts;
use crate::cluster::ceph::gateways::{ready_gateway, store_of};
use crate::cluster::csi::events::is_attached_since;
use crate::cluster::csi::node_mounts::on_node;
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::unread::is_unavailable;
use crate::facts::{Facts, Gap, Select, Unknown, both, kinds, optional};
use crate::hop::hops;
use crate::lang::phrase;
use crate::objects::kube::{Claim, PersistentVolume, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::ObjectStore;
use crate::products::ceph_csi::family;
use crate::say;
use crate::status::{Phase, Status, status};
use crate::subject::Subject;

/// The members of a workload or namespace that are inspected.
const MEMBERS: usize = 8;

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
fn or_unchecked(followed: Result<Conclusion, Gap>, is_ready: bool) -> Result<Conclusion, Gap> {
    let (reason, is_optional) = match followed {
        Err(Gap::Unknown(Unknown { fact, why })) => (say!("{}: {}", fact.text(), why.text()), is_unavailable(&why)),
        Err(Gap::NotOffered(why)) => (phrase(&why), true),
        other => return other,
    };
    concluded(if is_ready && is_optional { Outcome::Works } else { Outcome::Unknown }, say!("not checked: {}", reason))
}

/// `None` if it is no consumer of storage. Of a namespace, only what has failed is inspected: something there is always new.
pub(super) fn of_found(facts: &Facts<'_>, found: &Found) -> Result<Option<Conclusion>, Gap> {
    let each = facts.each(found.subject.iter().chain(found.members.iter().take(MEMBERS)), |facts, it| {
        if found.is_namespace() && status(facts, it)?.phase != Phase::Failed {
            return Ok(None);
        }
        let is_member = found.subject.as_ref() != Some(*it);
        let named = |own: Conclusion| {
            if is_member && it.is(kinds::POD) {
                Conclusion { reason: say!("{}: {}", label(it), own.reason), ..own }
            } else {
                own
            }
        };
        Ok(of_subject(facts, it)?.map(named))
    })?;
    let unknown = each.blind.into_iter().filter_map(|it| or_unchecked(Err(Gap::Unknown(it)), false).ok());
    Ok(each.seen.into_iter().filter_map(|(_, it)| it).chain(unknown).max_by_key(|it| it.outcome))
}

fn of_subject(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Conclusion>, Gap> {
    let Subject::Object { kind, ns, name } = subject else { return Ok(None) };
    let followed = match kind.kind {
        "Pod" => {
            let is_system = system_namespaces(facts)?.contains(ns.as_str());
            facts
                .object::<Pod>(ns, name)?
                .filter(|it| !is_system || it.claims().next().is_some())
                .map(|it| of_pod(facts, it))
        }
        "PersistentVolumeClaim" => Some(of_pvc(facts, ns, name)),
        "ObjectBucketClaim" => Some(of_named_obc(facts, ns, name)),
        _ => None,
    };
    followed.map(|it| or_unchecked(it, is_current(facts, subject)?)).transpose()
}

fn is_current(facts: &Facts<'_>, subject: &Subject) -> Result<bool, Gap> {
    Ok(status(facts, subject)?.phase == Phase::Current)
}

/// The conclusion for a PVC or OBC that is not current.
fn unusable(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Conclusion>, Gap> {
    let own = Some(status(facts, subject)?).filter(|it| it.phase != Phase::Current);
    Ok(own.map(|it| Conclusion { outcome: Outcome::Storage, reason: say!("{}: {}", label(subject), describe(it)) }))
}

fn describe(Status { state, error, .. }: Status) -> Text {
    error.map_or(state.clone(), |it| say!("{}: {}", state, it.excerpt))
}

/// The conclusion for the worst of its Ceph volumes and buckets.
fn of_pod(facts: &Facts<'_>, pod: &Pod) -> Result<Conclusion, Gap> {
    let subject = Subject::of::<Pod>(&pod.metadata);
    let (own, hops) = both(status(facts, &subject), hops(facts, &subject))?;
    let each = facts.each(&hops.next, |facts, service| {
        let followed = match service {
            Subject::Object { name, .. } if service.is(kinds::CLAIM) => of_volume(facts, pod, name),
            Subject::Object { ns, name, .. } if service.is(kinds::BUCKET_CLAIM) => of_named_obc(facts, ns, name),
            _ => return Ok(None),
        };
        or_unchecked(followed, own.phase == Phase::Current).map(Some)
    })?;
    let worst = each.seen.into_iter().filter_map(|(_, it)| it).max_by_key(|it| it.outcome);
    match worst.unwrap_or(Conclusion { outcome: Outcome::Works, reason: say!("it uses no PVC or OBC") }) {
        Conclusion { outcome: Outcome::Works, reason } if own.phase != Phase::Current => {
            concluded(Outcome::NotStorage, say!("{}; {}", last_exit(pod).unwrap_or_else(|| describe(own)), reason))
        }
        conclusion => Ok(conclusion),
    }
}

/// The conclusion for the worst of its mounts.
fn of_pvc(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Conclusion, Gap> {
    if let Some(conclusion) = unusable(facts, &Subject::object(kinds::CLAIM, ns, name))? {
        return Ok(conclusion);
    }
    let pods = facts.list::<Pod>(Some(ns), Select::all())?.iter().filter(|pod| pod.claims().any(|it| it == name));
    let each = facts.each(pods, |facts, pod| {
        let is_ready = optional(is_current(facts, &Subject::of::<Pod>(&pod.metadata)))?;
        or_unchecked(of_volume(facts, pod, name), is_ready == Some(true))
    })?;
    let worst = each.seen.into_iter().map(|(_, it)| it).max_by_key(|it| it.outcome);
    worst.map_or_else(|| concluded(Outcome::Works, say!("no pod uses it")), Ok)
}

fn of_named_obc(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Conclusion, Gap> {
    let obc = facts.list::<BucketClaim>(Some(ns), Select::all())?.iter().find(|it| it.metadata.name == name);
    obc.map_or_else(|| concluded(Outcome::Storage, say!("{} {} does not exist", "OBC", name)), |it| of_obc(facts, it))
}

pub(crate) fn of_obc(facts: &Facts<'_>, obc: &BucketClaim) -> Result<Conclusion, Gap> {
    if let Some(conclusion) = unusable(facts, &Subject::of::<BucketClaim>(&obc.metadata))? {
        // A quota is also enforced with 403.
        let quota = if obc.status.phase == "Bound" {
            optional(bucket_quota_reached::of_obc(facts, obc))?.flatten()
        } else {
            None
        };
        return quota.map_or(Ok(conclusion), |it| concluded(Outcome::Storage, it.summary.sentence()));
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
    let endpoint = endpoint_unreachable::of_obc(facts, store, obc);
    let (quota, unreachable) = both(bucket_quota_reached::of_obc(facts, obc), optional(endpoint.clone()))?;
    if let Some(finding) = quota {
        return concluded(Outcome::Storage, finding.summary.sentence());
    }
    match unreachable.flatten() {
        Some(note) if note.severity == Severity::Info => concluded(Outcome::Works, note.summary.sentence()),
        Some(finding) => concluded(Outcome::Storage, finding.summary.sentence()),
        None => endpoint.and(concluded(
            Outcome::Works,
            say!("OBC {} is Bound and within its quotas, and its endpoint responds", obc.metadata.name),
        )),
    }
}

fn of_volume(facts: &Facts<'_>, pod: &Pod, name: &str) -> Result<Conclusion, Gap> {
    let (ns, node) = (&pod.metadata.namespace, &pod.spec.node_name);
    if let Some(conclusion) = unusable(facts, &Subject::object(kinds::CLAIM, ns, name))? {
        return Ok(conclusion);
    }
    let Some(volume) = facts.object::<Claim>(ns, name)?.map(|it| &it.spec.volume_name).filter(|it| !it.is_empty())
    else {
        return concluded(Outcome::Works, say!("PVC {} is provisioned once the pod is scheduled", name));
    };
    let Some(pv) = facts.object::<PersistentVolume>("", volume)?.filter(|it| family(&it.spec.csi.driver).is_some())
    else {
        return concluded(Outcome::Works, say!("PVC {} is not a Ceph volume", name));
    };
    if node.is_empty() || pod.status.phase == "Succeeded" {
        return concluded(Outcome::Works, say!("PVC {}/{} is Bound", ns, name));
    }
    let (read, logged) = (on_node(facts, node), logged_error(facts, pod, name));
    let events = warnings(facts, kinds::POD.kind, &pod.metadata);
    let ((mounts, error), events) = both(both(optional(read.clone()), optional(logged.clone())), events)?;
    let mount = mounts.and_then(|all| all.iter().find(|it| it.pod_uid == pod.metadata.uid && it.volume == *volume));
    let has_failed_attach = events.iter().any(|it| it.reason == "FailedAttachVolume");
    let attachments = if has_failed_attach { optional(facts.attachments())?.unwrap_or_default() } else { &[] };
    let failed_mount = events.iter().rfind(|it| {
        pod.is_starting() && it.message.contains(volume.as_str()) && !is_attached_since(pod, it, attachments)
    });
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

fn last_exit(pod: &Pod) -> Option<Text> {
    let container = pod.statuses().find(|it| !it.ready)?;
    container
        .terminated()
        .map(|end| say!("container {} exited with code {} ({})", container.name, end.exit_code, end.reason))
}
