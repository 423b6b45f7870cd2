//! The metadata and the phase of an object of any kind.

use jiff::Timestamp;
use serde_json::Value;

use super::Subject;
use crate::facts::{Fact, Facts, Gap, Kind, Select, Unknown, View, Why, kinds};
use crate::objects::kube::{self, ManagedFields, Meta};
use crate::objects::{ceph_csi, multus, object_bucket, rook, snapshot};

/// The fields of an object that a person edits.
pub(crate) const CONTENT: [&str; 3] = ["spec", "data", "subjects"];

/// The resources that applications create in their own namespaces.
pub(crate) const OF_APPLICATIONS: [Kind; 2] = [kinds::BUCKET_TOPIC, kinds::BUCKET_NOTIFICATION];

/// Their views have no status, so each object is read whole.
const PHASE_NOT_IN_VIEW: [Kind; 3] = [kinds::NFS, kinds::OBJECT_ZONE, kinds::OBJECT_ZONE_GROUP];

/// What objects of all kinds have in common.
#[derive(Clone, Copy)]
pub(crate) struct Listed<'s> {
    pub meta: &'s Meta,
    /// `None` for a kind whose phase is not read.
    pub phase: Option<&'s str>,
    /// Only of kinds that name other resources there.
    pub spec: Option<&'s Value>,
}

/// The objects of a kind in a namespace.
pub(crate) fn list<'s>(facts: &Facts<'s>, kind: Kind, ns: &str) -> Result<Vec<Listed<'s>>, Gap> {
    // The checks have these lists for all namespaces.
    let everywhere = [kinds::DAEMON_SET, kinds::BUCKET_CLAIM, kinds::NETWORK_ATTACHMENT].contains(&kind)
        || OF_APPLICATIONS.contains(&kind);
    let scope = if kind == kinds::CEPH_CLUSTER {
        facts.namespace()
    } else {
        Some(ns).filter(|_| kind.namespaced && !everywhere)
    };
    let mut all = select(facts, kind, scope, Select::all())?;
    all.retain(|it| it.meta.namespace == ns);
    if PHASE_NOT_IN_VIEW.contains(&kind) {
        let read = facts.each(&mut all, |facts, it| facts.whole(kind, ns, &it.meta.name))?;
        if let Some(unknown) = read.blind.into_iter().find(|it| !is_optional(it) && it.why != Why::NotCaptured) {
            return Err(Gap::Unknown(unknown));
        }
        for (listed, whole) in read.seen {
            listed.phase = whole.and_then(|it| it.get("status")).map(|it| it["phase"].as_str().unwrap_or_default());
        }
    }
    Ok(all)
}

/// Whether it is a denied read that roles of earlier versions do not cover.
pub(crate) fn is_optional(Unknown { fact, why }: &Unknown) -> bool {
    matches!(why, Why::Forbidden(_))
        && match fact {
            Fact::List { kind, .. } => kinds::OPTIONAL.contains(kind),
            Fact::Whole { kind, .. } => {
                PHASE_NOT_IN_VIEW.contains(kind) || *kind == kinds::VOLUME_ATTACHMENT || kinds::OPTIONAL.contains(kind)
            }
            _ => false,
        }
}

impl Subject {
    /// The metadata of the objects of this kind and name, in one namespace or in all.
    pub fn search<'s>(facts: &Facts<'s>, kind: Kind, ns: Option<&str>, name: &str) -> Result<Vec<&'s Meta>, Gap> {
        let all = select(facts, kind, ns.filter(|_| kind.namespaced), Select::field(format!("metadata.name={name}")))?;
        Ok(all.into_iter().map(|it| it.meta).collect())
    }
}

pub(crate) fn select<'s>(
    facts: &Facts<'s>,
    kind: Kind,
    ns: Option<&str>,
    select: Select,
) -> Result<Vec<Listed<'s>>, Gap> {
    macro_rules! views {
        (|$it:ident| $phase:expr, $spec:expr; $($view:ty),+) => {$(
            if kind == <$view>::KIND {
                let all = facts.list::<$view>(ns, select)?.iter();
                return Ok(all.map(|$it| Listed { meta: &$it.metadata, phase: $phase, spec: $spec }).collect());
            }
        )+};
    }
    views!(|it| Some(&it.status.phase), Some(&it.spec);
        rook::RbdMirror, rook::FilesystemMirror, rook::RadosNamespace, rook::SubvolumeGroup, rook::CephClient, rook::StoreUser);
    views!(|it| Some(&it.status.phase), None;
        rook::CephCluster, rook::BlockPool, rook::Filesystem, rook::ObjectStore, object_bucket::BucketClaim,
        rook::ObjectRealm, rook::BucketTopic, rook::NvmeofGateway);
    // Some versions never give these a phase.
    views!(|it| Some(&*it.status.phase).filter(|it| !it.is_empty()), None;
        ceph_csi::ClientProfile, rook::BucketNotification, rook::StoreAccount);
    views!(|it| None, None;
        rook::Nfs, rook::ObjectZone, rook::ObjectZoneGroup, ceph_csi::Driver, ceph_csi::CephConnection, multus::NetworkAttachment,
        kube::ConfigMap, kube::Service, kube::ServiceAccount, kube::StorageClass, kube::CsiDriver, kube::DaemonSet, kube::Namespace,
        kube::RoleBinding, kube::ClusterRoleBinding, rook::CosiDriver, ceph_csi::OperatorConfig, ceph_csi::ClientProfileMapping);
    // There may be thousands of these, so they are never listed whole.
    if select != Select::all() {
        views!(|it| None, None;
            kube::Pod, kube::Claim, kube::PersistentVolume, kube::VolumeAttachment, kube::Node, kube::Deployment, kube::Job,
            snapshot::VolumeSnapshot);
    }
    Err(not_read())
}

pub(crate) fn not_read() -> Gap {
    Gap::NotOffered("its state is not read".into())
}

/// `None` if it is known not to exist.
pub(crate) fn find<'s>(facts: &Facts<'s>, subject: &Subject) -> Result<Option<Listed<'s>>, Gap> {
    let Subject::Object { kind, ns, name } = subject else { return Err(not_read()) };
    let (facts, plain) = (facts.fresh(), |meta| Listed { meta, phase: None, spec: None });
    let found = match kind.kind {
        "Deployment" => facts.object::<kube::Deployment>(ns, name)?.map(|it| plain(&it.metadata)),
        "Job" => facts.object::<kube::Job>(ns, name)?.map(|it| plain(&it.metadata)),
        _ => list(&facts, *kind, ns)?.into_iter().find(|it| it.meta.name == *name),
    };
    unless_incomplete(&facts, found)
}

/// What is missing from a list that was read in part may still exist.
pub(crate) fn unless_incomplete<T>(facts: &Facts<'_>, found: Option<T>) -> Result<Option<T>, Gap> {
    match (found, facts.flaws().pop()) {
        (None, Some(flaw)) => Err(Gap::Unknown(flaw)),
        (found, _) => Ok(found),
    }
}

/// Controllers write as a reaction to a change or to a fault. `manager` is the ceph-csi-operator.
pub(crate) fn is_controller(manager: &str) -> bool {
    ["rook", "kube-controller-manager", "kubelet", "k3s", "manager"].contains(&manager)
}

/// The writes of the spec or the data by people and deployment tools. Creating an object is not one.
pub(crate) fn edits(meta: &Meta) -> impl Iterator<Item = &ManagedFields> {
    meta.managed_fields.iter().filter(|it| {
        let is_content = CONTENT.iter().any(|key| it.fields_v1.get(format!("f:{key}")).is_some());
        is_content && !is_controller(&it.manager) && it.time > meta.creation_timestamp
    })
}

/// When a person or a deployment tool last changed it.
pub(crate) fn edited_at(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Timestamp>, Gap> {
    if subject.kind().is_some() {
        return Ok(find(facts, subject)?.and_then(|it| edits(it.meta).filter_map(|it| it.time).max()));
    }
    // Without a quorum the query would wait for its timeout.
    facts.ceph_status()?;
    let (ns, changes) = (&facts.cluster()?.ns, facts.setting_changes()?.iter());
    Ok(changes.filter(|it| Subject::of_setting(ns, it.kind, &it.name) == *subject).map(|it| it.at).max())
}
