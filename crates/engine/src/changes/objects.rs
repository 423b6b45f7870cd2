//! Changes of objects that the operator has not logged. `managedFields` names the fields of each author; their old values are in
//! the annotation of `kubectl apply`, or in a pod template that a controller has written from them.

use std::cmp::Reverse;

use jiff::SignedDuration;
use serde_json::{Value, json};

use super::fields::Path;
use super::{Change, FIELDS, Field, Reads, Record, Subject, UNSET, fields, revisions};
use crate::check::ObjectRef;
use crate::cluster::kube::namespaces::system_namespaces;
use crate::facts::{Facts, Gap, Kind, Select, View, kinds};
use crate::objects::ceph_csi::{CephConnection, ClientProfile, Driver};
use crate::objects::kube::{
    self, ClusterRoleBinding, ConfigMap, DaemonSet, Deployment, ManagedFields, Meta, Pod, RoleBinding, Service,
};
use crate::objects::multus::NetworkAttachment;
use crate::objects::rook::{BlockPool, CephCluster, Filesystem, ObjectStore};
use crate::spec_diffs;
use crate::subject::metadata::{CONTENT, edits};
use crate::time;

/// At most this many objects are opened, the newest writes first.
pub(super) const OPENED: usize = 16;
/// Rook drops these values, or fills them in, when it updates a resource.
const EMPTY: [&str; 4] = ["false", "0", "\"\"", "[]"];
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

pub(super) fn changes<'s>(
    facts: &Facts<'s>,
    objects: &[(Kind, &'s Meta)],
    logged: &[Change],
    reads: &mut Reads,
) -> Vec<Change> {
    let mut writes: Vec<_> =
        objects.iter().flat_map(|&(kind, meta)| edits(meta).map(move |it| (kind, meta, it))).collect();
    writes.retain(|(kind, meta, write)| {
        let object = Subject::Object(ObjectRef::new(*kind, &meta.namespace, &meta.name));
        let is_logged = |it: &Change| {
            it.subject == object && write.time.is_some_and(|at| at.duration_since(it.at) < spec_diffs::DELAY)
        };
        !time::older(facts, write.time, time::OLDEST_CHANGE) && !logged.iter().any(is_logged)
    });
    writes.sort_by_key(|(.., write)| Reverse(write.time));
    writes.truncate(OPENED);
    let is_template = |kind: Kind, write: &ManagedFields| {
        [kinds::DEPLOYMENT, kinds::DAEMON_SET].contains(&kind) && write.fields_v1["f:spec"].get("f:template").is_some()
    };
    let mut templates = failing_workloads(facts, reads);
    let mut changes = Vec::new();
    for (kind, meta, write) in writes {
        match is_template(kind, write) {
            true => templates.push((kind, meta)),
            false => changes.extend(reads.take(change(facts, kind, meta, write)).flatten()),
        }
    }
    templates.sort_by_key(|(kind, it)| (*kind, &it.namespace, &it.name));
    templates.dedup_by_key(|(kind, it)| (*kind, it.namespace.clone(), it.name.clone()));
    let revised = templates.into_iter().filter_map(|(kind, it)| reads.take(revisions::change(facts, kind, it)));
    let revised: Vec<Change> = revised.flatten().collect();
    for change in &mut changes {
        let others = logged.iter().filter(|it| it.subject == change.subject).flat_map(|it| &it.fields);
        change.fields.retain(|field| others.clone().all(|it| it.path != field.path));
        complete_from_templates(change, &revised);
    }
    changes.retain(|it| it.fields.len() <= FIELDS);
    [changes, revised].concat()
}

/// If a controller has passed a write on to a pod template, that shows which fields it changed, and their old values.
fn complete_from_templates(change: &mut Change, revised: &[Change]) {
    let follows = |it: &&Change| (SignedDuration::ZERO..=time::RECOVERY).contains(&it.at.duration_since(change.at));
    let passed_on = revised.iter().filter(|it| it.is_by_controller()).filter(follows).flat_map(|it| &it.fields);
    let sources = passed_on.filter(|it| it.values.new.is_string()).filter_map(|copy| {
        match change.fields.iter().filter(|it| it.values.new == copy.values.new).collect::<Vec<_>>()[..] {
            [source] => source.after(copy),
            _ => None,
        }
    });
    let mut sources: Vec<Field> = sources.collect();
    sources.sort_by(|one, other| one.path.cmp(&other.path));
    sources.dedup();
    // Templates that had different values do not show which one the source had.
    if !sources.is_empty() && sources.windows(2).all(|it| it[0].path != it[1].path) {
        (change.fields, change.record) = (sources, Record::Revision);
    }
}

/// Of the OSDs' Deployments, which may be thousands, only those that a check has opened.
pub(super) fn objects<'s>(facts: &Facts<'s>, reads: &mut Reads) -> Vec<(Kind, &'s Meta)> {
    let Ok(cluster) = facts.cluster() else { return Vec::new() };
    let mut all: Vec<(Kind, &Meta)> = Vec::new();
    macro_rules! add {
        ($view:ty, $read:expr) => {
            all.extend(reads.take($read).into_iter().flatten().map(|it| (<$view>::KIND, &it.metadata)))
        };
    }
    let (ns, operator_ns) = (Some(cluster.ns.as_str()), Some(cluster.operator_ns.as_str()));
    add!(CephCluster, facts.ceph_cluster().map(std::slice::from_ref));
    add!(BlockPool, facts.list::<BlockPool>(ns, Select::all()));
    add!(Filesystem, facts.filesystems());
    add!(ObjectStore, facts.list::<ObjectStore>(ns, Select::all()));
    add!(Service, facts.list::<Service>(ns, Select::all()));
    add!(ConfigMap, facts.list::<ConfigMap>(ns, Select::all()));
    add!(ConfigMap, facts.list::<ConfigMap>(operator_ns, Select::all()));
    add!(Driver, facts.list::<Driver>(operator_ns, Select::all()));
    add!(CephConnection, facts.list::<CephConnection>(operator_ns, Select::all()));
    add!(ClientProfile, facts.list::<ClientProfile>(operator_ns, Select::all()));
    add!(NetworkAttachment, facts.network_attachments());
    add!(DaemonSet, facts.daemon_sets());
    add!(Deployment, facts.csi_deployments());
    add!(Deployment, daemon_deployments(facts));
    add!(Deployment, Ok(facts.at_hand::<Deployment>()));
    all.retain(|(_, meta)| [ns, operator_ns].contains(&Some(meta.namespace.as_str())));
    all.extend(bindings(facts).into_iter().map(|(kind, meta, _)| (kind, meta)));
    all.sort_by_key(|(kind, meta)| (*kind, &meta.namespace, &meta.name));
    all.dedup_by(|one, other| (one.0, &one.1.namespace, &one.1.name) == (other.0, &other.1.namespace, &other.1.name));
    all
}

pub(super) fn daemon_deployments<'s>(facts: &Facts<'s>) -> Result<&'s [Deployment], Gap> {
    facts.list(
        Some(&facts.cluster()?.ns),
        Select::label("app in (rook-ceph-mon,rook-ceph-mgr,rook-ceph-mds,rook-ceph-rgw)"),
    )
}

/// The Deployments of daemons and of CSI that have no Ready pod. They may have no pod at all.
pub(super) fn unavailable_deployments<'s>(facts: &Facts<'s>) -> Vec<&'s Meta> {
    let all = daemon_deployments(facts).into_iter().flatten().chain(facts.csi_deployments().into_iter().flatten());
    all.filter(|it| it.status.ready_replicas == 0 && it.spec.replicas != Some(0)).map(|it| &it.metadata).collect()
}

/// The bindings that a denial has led to. Nothing is read for them.
fn bindings<'s>(facts: &Facts<'s>) -> Vec<(Kind, &'s Meta, &'s [kube::Subject])> {
    let Ok(cluster) = facts.cluster() else { return Vec::new() };
    let global = facts.list::<ClusterRoleBinding>(None, Select::all()).unwrap_or_default();
    let global = global.iter().map(|it| (ClusterRoleBinding::KIND, &it.metadata, &it.subjects[..]));
    let local = [&cluster.ns, &cluster.operator_ns]
        .map(|ns| facts.list::<RoleBinding>(Some(ns), Select::all()).unwrap_or_default());
    global.chain(local.into_iter().flatten().map(|it| (RoleBinding::KIND, &it.metadata, &it.subjects[..]))).collect()
}

/// The Deployments of Rook's pods that are not Ready, and the DaemonSets of such pods of CSI and the network. Their template may
/// have been changed through a resource.
fn failing_workloads<'s>(facts: &Facts<'s>, reads: &mut Reads) -> Vec<(Kind, &'s Meta)> {
    let (Ok(cluster), Some(system)) = (facts.cluster(), reads.take(system_namespaces(facts))) else {
        return Vec::new();
    };
    let is_failing = |pod: &&Pod| !pod.is_ready() && system.contains(pod.metadata.namespace.as_str());
    let owners = facts.at_hand::<Pod>().into_iter().filter(is_failing).take(OPENED).filter_map(|pod| {
        let ns = &pod.metadata.namespace;
        match pod.workload()? {
            ("Deployment", name) if [&cluster.ns, &cluster.operator_ns].contains(&ns) => {
                Some((kinds::DEPLOYMENT, &reads.take(facts.object::<Deployment>(ns, name))??.metadata))
            }
            ("DaemonSet", name) => {
                let mut all = facts.daemon_sets().ok()?.iter().map(|it| &it.metadata);
                Some((kinds::DAEMON_SET, all.find(|it| it.namespace == *ns && it.name == name)?))
            }
            _ => None,
        }
    });
    owners.chain(unavailable_deployments(facts).into_iter().take(OPENED).map(|it| (kinds::DEPLOYMENT, it))).collect()
}

pub(super) fn content(facts: &Facts<'_>, kind: Kind, meta: &Meta) -> Result<Value, Gap> {
    // The role for reading may list CephClusters and bindings, but not get one.
    Ok(match bindings(facts).into_iter().find(|(_, it, _)| std::ptr::eq(*it, meta)) {
        Some((.., subjects)) => json!({"subjects": subjects.iter().map(subject).collect::<Value>()}),
        None if kind == kinds::CEPH_CLUSTER => json!({"spec": facts.ceph_cluster()?.spec.all}),
        None => facts.whole(kind, &meta.namespace, &meta.name)?.cloned().unwrap_or_default(),
    })
}

fn change(facts: &Facts<'_>, kind: Kind, meta: &Meta, write: &ManagedFields) -> Result<Option<Change>, Gap> {
    let Meta { namespace: ns, name, annotations, .. } = meta;
    let object = content(facts, kind, meta)?;
    let applied = annotations.get(LAST_APPLIED).and_then(|it| serde_json::from_str(it).ok()).unwrap_or(Value::Null);
    let fields = CONTENT.into_iter().filter_map(|key| {
        Some(fields::owned(&Path::new(key), write.fields_v1.get(format!("f:{key}"))?, &object[key], &applied[key]))
    });
    let mut fields: Vec<_> = fields.flatten().collect();
    let is_filled_in = |it: &Field| match it.old.as_deref() {
        Some(old) => old == UNSET && EMPTY.contains(&it.new.as_str()),
        None => it.new == "\"\"",
    };
    if !fields.iter().all(is_filled_in) {
        fields.retain(|it| !is_filled_in(it));
    }
    let record = match &fields[..] {
        [only] if only.old.is_some() || !spec_diffs::is_logged(kind) => Record::OnlyManagedField,
        _ => Record::ManagedFields,
    };
    let subject = Subject::Object(ObjectRef::new(kind, ns, name));
    Ok(write.time.map(|at| Change::new(at, Some(&write.manager), subject, record, fields)))
}

fn subject(it: &kube::Subject) -> Value {
    let fields = [("kind", &it.kind), ("name", &it.name), ("namespace", &it.namespace)];
    fields.into_iter().filter(|(_, value)| !value.is_empty()).map(|(key, value)| (key, value.as_str())).collect()
}

/// The fields of the last apply that the spec lacks. A removal leaves no author and no time in `managedFields`.
pub(crate) fn removed_fields(object: &Value) -> Vec<Field> {
    let applied = object["metadata"]["annotations"][LAST_APPLIED].as_str().and_then(|it| serde_json::from_str(it).ok());
    let applied: Value = applied.unwrap_or_default();
    let mut fields = fields::differences(&Path::new("spec"), &applied["spec"], &object["spec"]);
    fields.retain(|it| it.new == UNSET && it.old.as_deref().is_some_and(|old| !EMPTY.contains(&old)));
    if fields.len() > FIELDS { Vec::new() } else { fields }
}
