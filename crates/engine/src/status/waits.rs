//! Who works on an unfinished subject, or the standing fact for which nobody ever will.

use crate::check::{Evidence, ObjectRef};
use crate::cluster::csi::csi_plugins::{is_ceph_driver, plugins};
use crate::cluster::names::grouped;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap, Kind, Select, Settled, Unknown, Why, both, kinds, optional};
use crate::objects::address::is_masked_name;
use crate::objects::kube::{Claim, Deployment, Meta, Pod, VolumeAttachment};
use crate::objects::rook::CephCluster;
use crate::objects::snapshot::VolumeSnapshot;
use crate::products::version::{Minor, minor};
use crate::reads::{complete, is_unrecorded};
use crate::subject::{Subject, metadata};
use crate::{references, time};

/// Kubernetes removes it when no scheduled pod refers to the PVC, not even one that has finished.
pub(crate) const PVC_PROTECTION: &str = "kubernetes.io/pvc-protection";
/// The first kubelet that does (kubernetes/kubernetes 122140).
const MOUNTS_PVC_TWICE: Minor = (1, 35);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// A pod that nothing is about to delete keeps the PVC, or the volume on another node.
    Pod,
    /// A Ready node keeps the volume, though no pod there uses it.
    Attachment,
    /// Two volumes of a pod name one PVC, and its kubelet waits for the second for ever.
    PvcInTwoVolumes,
    NoSnapshotController,
    NoSnapshotter,
    NoCephCluster,
    /// `allowUsersInNamespaces` of the store lacks the namespace of the user.
    NamespaceNotAllowed,
}

pub(super) enum Wait {
    For(Subject),
    Blocked(Obstacle, Evidence),
}

/// `None` if it is not known.
pub(super) fn of(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Wait>, Gap> {
    let Subject::Object { kind, ns, name } = subject else { return Ok(None) };
    let wait = match kind.kind {
        "PersistentVolumeClaim" => facts.object(ns, name)?.map(|it| of_pvc(facts, it)),
        "Pod" if *ns != facts.cluster()?.ns => facts.object(ns, name)?.map(|it| of_pod(facts, it)),
        "VolumeSnapshot" => facts.object(ns, name)?.map(|it| of_snapshot(facts, it)),
        "ObjectBucketClaim" => Some(operator(facts)),
        _ if kind.group == kinds::CEPH_CLUSTER.group && *kind != kinds::CEPH_CLUSTER => {
            Some(of_resource(facts, *kind, ns, name))
        }
        _ => None,
    };
    Ok(wait.transpose()?.flatten())
}

fn operator(facts: &Facts<'_>) -> Result<Option<Wait>, Gap> {
    Ok(Some(Wait::For(Subject::object(kinds::DEPLOYMENT, &facts.cluster()?.operator_ns, OPERATOR))))
}

fn provisioner<'s>(facts: &Facts<'s>, pvc: &Claim) -> Result<Option<&'s str>, Gap> {
    let name = &pvc.spec.storage_class_name;
    if is_masked_name(name) {
        return metadata::unless_incomplete(facts, None);
    }
    let class = facts.storage_classes()?.iter().find(|it| it.metadata.name == *name);
    Ok(class.map(|it| it.provisioner.as_str()))
}

fn of_pvc(facts: &Facts<'_>, pvc: &Claim) -> Result<Option<Wait>, Gap> {
    let meta = &pvc.metadata;
    if meta.deletion_timestamp.is_none() {
        let driver = provisioner(facts, pvc)?.filter(|_| pvc.spec.volume_name.is_empty());
        return Ok(driver.map(|it| Wait::For(Subject::object(kinds::CSI_DRIVER, "", it))));
    }
    if meta.finalizers.iter().all(|it| it != PVC_PROTECTION) {
        return Ok(None);
    }
    let namespace = Subject::object(kinds::NAMESPACE, "", &meta.namespace);
    let (pods, found) =
        both(facts.list::<Pod>(Some(&meta.namespace), Select::all()), optional(metadata::find(facts, &namespace)))?;
    if found.flatten().is_some_and(|it| time::is_young(facts, it.meta.deletion_timestamp)) {
        return Ok(Some(Wait::For(namespace)));
    }
    let users = pods.iter().filter(|it| !it.spec.node_name.is_empty() && it.claims().any(|name| name == meta.name));
    Ok(of_holders(&meta.name, &complete(facts.each(users, |facts, pod| is_deleted_soon(facts, pod))?)?))
}

/// From the pods that hold a PVC, and whether each will release it.
fn of_holders(pvc: &str, holders: &[(&Pod, bool)]) -> Option<Wait> {
    let Some((pod, _)) = holders.iter().find(|(_, releases)| !releases) else {
        return holders.first().map(|(pod, _)| Wait::For(Subject::of::<Pod>(&pod.metadata)));
    };
    let excerpt = format!("PVC {pvc} is held by pod {} on {}", pod.metadata.name, pod.spec.node_name);
    Some(Wait::Blocked(Obstacle::Pod, Evidence::field(&ObjectRef::pod(pod), "spec.volumes", excerpt)))
}

/// A pod that finishes keeps the PVC too, unless its Job cleans up.
fn is_deleted_soon(facts: &Facts<'_>, pod: &Pod) -> Result<bool, Gap> {
    let name = match pod.workload() {
        _ if is_leaving(facts, pod) => return Ok(true),
        Some(("Job", name)) => name,
        _ => return Ok(false),
    };
    Ok(match facts.whole(kinds::JOB, &pod.metadata.namespace, name).settled()? {
        Ok(Some(job)) => {
            let ttl = job["spec"]["ttlSecondsAfterFinished"].as_i64();
            ttl.is_some_and(|it| it <= time::RECONCILE.as_secs()) || job["metadata"]["deletionTimestamp"].is_string()
        }
        // The garbage collector is on its way.
        Ok(None) => true,
        Err(unknown) if is_unrecorded(&unknown) => false,
        // The roles of earlier versions cannot read Jobs, and the deadline still holds.
        Err(Unknown { why: Why::Forbidden(_), .. }) => true,
        Err(unknown) => return Err(Gap::Unknown(unknown)),
    })
}

/// The timestamp is the end of its grace period.
fn is_leaving(facts: &Facts<'_>, pod: &Pod) -> bool {
    pod.metadata.deletion_timestamp.is_some() && !time::older(facts, pod.metadata.deletion_timestamp, time::POD_START)
}

fn will_finish(facts: &Facts<'_>, pod: &Pod) -> Result<bool, Gap> {
    Ok(match pod.workload() {
        Some(("Deployment" | "StatefulSet" | "DaemonSet", _)) => false,
        Some(("Job", _)) => true,
        _ => optional(facts.whole(kinds::POD, &pod.metadata.namespace, &pod.metadata.name))?
            .flatten()
            .is_none_or(|it| it["spec"]["restartPolicy"].as_str().is_some_and(|it| it != "Always")),
    })
}

fn has_finished(pod: &Pod) -> bool {
    ["Succeeded", "Failed"].contains(&pod.status.phase.as_str())
}

/// The kubelet ignores a volume that no container mounts.
fn in_two_volumes(facts: &Facts<'_>, pod: &Pod) -> Result<Option<Evidence>, Gap> {
    let is_mounted = |name: &str| pod.containers().any(|(it, _)| it.volume_mounts.iter().any(|it| it.name == name));
    let used = pod.spec.volumes.iter().filter(|it| is_mounted(&it.name));
    let by_pvc = grouped(used.filter_map(|it| Some((pod.claim_of(it)?, it.name.as_str()))));
    let Some((pvc, names)) = by_pvc.into_iter().find(|(_, names)| names.len() > 1) else { return Ok(None) };
    let kubelet = facts.nodes()?.iter().find(|it| it.name == pod.spec.node_name).and_then(|it| minor(&it.version));
    let excerpt = format!("volumes {} name the same PVC {pvc}", names.join(" and "));
    let is_affected = kubelet.is_some_and(|it| it < MOUNTS_PVC_TWICE);
    Ok(is_affected.then(|| Evidence::field(&ObjectRef::pod(pod), "spec.volumes", excerpt)))
}

/// A pod whose ReadWriteOnce volume is attached to another node, or that names a PVC twice.
fn of_pod(facts: &Facts<'_>, pod: &Pod) -> Result<Option<Wait>, Gap> {
    let (ns, node) = (&pod.metadata.namespace, &pod.spec.node_name);
    if node.is_empty() || !pod.is_starting() || pod.has_sandbox() || pod.claims().next().is_none() {
        return Ok(None);
    }
    if let Some(evidence) = in_two_volumes(facts, pod)? {
        return Ok(Some(Wait::Blocked(Obstacle::PvcInTwoVolumes, evidence)));
    }
    let (volumes, attachments) = both(facts.volumes(), facts.attachments())?;
    let elsewhere = pod.claims().find_map(|pvc| {
        let volume = volumes.iter().find(|it| it.claim == format!("{ns}/{pvc}"))?;
        let mut own = attachments.iter().filter(|it| it.volume == volume.name);
        let is_here = own.clone().any(|it| it.node == *node);
        Some((pvc, own.find(|it| it.attached && !is_here && is_ceph_driver(&it.attacher))?))
    });
    let Some((pvc, attachment)) = elsewhere else { return Ok(None) };
    let there = Select::field(format!("spec.nodeName={}", attachment.node));
    let (object, pods) = both(facts.object::<Claim>(ns, &pvc), facts.list::<Pod>(Some(ns), there))?;
    if !object.is_some_and(|it| it.spec.access_modes.iter().all(|mode| mode.starts_with("ReadWriteOnce"))) {
        return Ok(None);
    }
    let users = pods.iter().filter(|it| !has_finished(it) && it.claims().any(|name| name == pvc));
    let is_overdue = time::older(facts, pod.unready_since(), time::STAGE);
    let users = facts.each(users, |facts, it| Ok(is_leaving(facts, it) || (!is_overdue && will_finish(facts, it)?)))?;
    if let Some(wait) = of_holders(&pvc, &complete(users)?) {
        return Ok(Some(wait));
    }
    let is_ready = || facts.nodes().map(|all| all.iter().any(|it| it.name == attachment.node && it.is_ready()));
    let is_detaching = || {
        let object = facts.object::<VolumeAttachment>("", &attachment.name);
        object.map(|it| it.is_none_or(|it| time::is_young(facts, it.metadata.deletion_timestamp)))
    };
    if is_overdue && is_ready()? && !is_detaching()? {
        let excerpt = format!("PVC {pvc} is still attached to {}, where no pod uses it", attachment.node);
        let object = ObjectRef::new(kinds::VOLUME_ATTACHMENT, "", &attachment.name);
        return Ok(Some(Wait::Blocked(Obstacle::Attachment, Evidence::field(&object, "status.attached", excerpt))));
    }
    Ok(Some(Wait::For(Subject::object(kinds::VOLUME_ATTACHMENT, "", &attachment.name))))
}

/// The snapshot controller writes the first status. Distributions may give it another name, or hide it.
fn of_new_snapshot(facts: &Facts<'_>, meta: &Meta) -> Result<Option<Wait>, Gap> {
    let controllers = facts.list::<Deployment>(None, Select::field("metadata.name=snapshot-controller"));
    let (all, controllers) = both(facts.list::<VolumeSnapshot>(None, Select::all()), optional(controllers))?;
    let controller = controllers.and_then(<[_]>::first);
    let takes = match controller {
        Some(it) if it.spec.replicas == Some(0) => time::FIRST_RETRIES,
        Some(it) if it.status.ready_replicas > 0 => time::RECONCILE,
        _ => time::POD_START,
    };
    let last_write = all.iter().filter_map(|it| it.metadata.written_by(&["f:status"])?.time).max();
    if time::is_within(facts, meta.creation_timestamp, takes) || time::is_within(facts, last_write, time::FIRST_RETRIES)
    {
        return Ok(controller.map(|it| Wait::For(Subject::of::<Deployment>(&it.metadata))));
    }
    let evidence = Evidence::field(&ObjectRef::of::<VolumeSnapshot>(meta), "status", "none");
    Ok(Some(Wait::Blocked(Obstacle::NoSnapshotController, evidence)))
}

fn of_snapshot(facts: &Facts<'_>, snapshot: &VolumeSnapshot) -> Result<Option<Wait>, Gap> {
    let (meta, source) = (&snapshot.metadata, &snapshot.spec.source.persistent_volume_claim_name);
    if meta.deletion_timestamp.is_some() {
        return Ok(None);
    }
    if snapshot.status.is_none() {
        return of_new_snapshot(facts, meta);
    }
    let pvc = if source.is_empty() { None } else { facts.object::<Claim>(&meta.namespace, source)? };
    let Some(driver) = pvc.map(|it| provisioner(facts, it)).transpose()?.flatten() else { return Ok(None) };
    let controller = plugins(facts)?.into_iter().find(|it| it.is_controller() && it.driver() == driver);
    Ok(Some(match controller.filter(|it| it.container("csi-snapshotter").is_none()) {
        Some(it) => {
            Wait::Blocked(Obstacle::NoSnapshotter, Evidence::field(&it.object(), "containers", "no csi-snapshotter"))
        }
        None => Wait::For(Subject::object(kinds::CSI_DRIVER, "", driver)),
    }))
}

/// The operator reconciles a resource for the CephCluster of its namespace, unless it names another namespace.
fn of_resource(facts: &Facts<'_>, kind: Kind, ns: &str, name: &str) -> Result<Option<Wait>, Gap> {
    if ns == facts.cluster()?.ns || metadata::OF_APPLICATIONS.contains(&kind) || kind == kinds::COSI_DRIVER {
        return operator(facts);
    }
    let spec = metadata::find(facts, &Subject::object(kind, ns, name))?.and_then(|it| it.spec);
    let object = serde_json::json!({"spec": spec});
    let home = references::cluster_of(&object).filter(|it| !it.is_empty()).unwrap_or(ns);
    let aside = facts.fresh();
    let clusters = aside.list::<CephCluster>(Some(home), Select::all())?;
    if metadata::unless_incomplete(&aside, clusters.first())?.is_none() {
        let excerpt = format!("no CephCluster in {home}");
        let field = if home == ns { "metadata.namespace" } else { "spec.clusterNamespace" };
        let evidence = Evidence::field(&ObjectRef::new(kind, ns, name), field, excerpt);
        return Ok(Some(Wait::Blocked(Obstacle::NoCephCluster, evidence)));
    }
    let store = object["spec"]["store"].as_str().filter(|_| kind == kinds::STORE_USER && home != ns);
    if let Some(store) = store
        && let Some(whole) = facts.whole(kinds::OBJECT_STORE, home, store)?
        && whole["spec"]["allowUsersInNamespaces"]
            .as_array()
            .is_none_or(|all| all.iter().all(|it| it != ns && it != "*"))
    {
        let store = ObjectRef::new(kinds::OBJECT_STORE, home, store);
        let evidence = Evidence::field(&store, "spec.allowUsersInNamespaces", format!("lacks {ns}"));
        return Ok(Some(Wait::Blocked(Obstacle::NamespaceNotAllowed, evidence)));
    }
    operator(facts)
}
