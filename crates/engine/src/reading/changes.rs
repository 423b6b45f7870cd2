//! Changes made shortly before a fault began, from the managed fields of the objects read.

use std::cmp::Reverse;

use jiff::{SignedDuration, Timestamp};

use crate::check::{ObjectRef, RecentChange};
use crate::facts::{Facts, View};
use crate::objects::kube::{ConfigMap, DaemonSet, Deployment, Meta, Node};
use crate::objects::multus::NetworkAttachment;
use crate::objects::rook::CephCluster;
use crate::say;

const BEFORE: SignedDuration = SignedDuration::from_mins(30);
const SHOWN: usize = 3;
/// Controllers write as a reaction to a change or to the fault. `manager` is the ceph-csi-operator.
const CONTROLLERS: &[&str] = &["rook", "kube-controller-manager", "kubelet", "k3s", "manager"];

/// The newest first. Without a known start, the changes of the last half hour.
pub(crate) fn recent_changes(facts: &Facts<'_>, since: Option<Timestamp>) -> Vec<RecentChange> {
    let facts = facts.fresh();
    let began = since.unwrap_or(facts.now());
    let mut all = Vec::from_iter(facts.ceph_cluster().ok().and_then(|it| last_write::<CephCluster>(&it.metadata)));
    let deployments = facts.at_hand::<Deployment>().into_iter().chain(facts.operators().unwrap_or_default());
    all.extend(deployments.filter_map(|it| last_write::<Deployment>(&it.metadata)));
    all.extend(facts.daemon_sets().unwrap_or_default().iter().filter_map(|it| last_write::<DaemonSet>(&it.metadata)));
    all.extend(facts.at_hand::<ConfigMap>().iter().filter_map(|it| last_write::<ConfigMap>(&it.metadata)));
    all.extend(facts.at_hand::<Node>().iter().filter_map(|it| last_write::<Node>(&it.metadata)));
    let attachments = facts.network_attachments().unwrap_or_default();
    all.extend(attachments.iter().filter_map(|it| last_write::<NetworkAttachment>(&it.metadata)));
    all.retain(|change| change.at <= began && began.duration_since(change.at) <= BEFORE);
    all.sort_by_cached_key(|change| (Reverse(change.at), change.what.english()));
    all.dedup_by(|one, other| one.what == other.what);
    all.truncate(SHOWN);
    all
}

/// The last change of the spec or data by a person or a deployment tool. Creating an object is not counted.
fn last_write<T: View>(meta: &Meta) -> Option<RecentChange> {
    let writes = meta.managed_fields.iter().filter(|entry| {
        let has_content = ["f:spec", "f:data"].iter().any(|field| entry.fields_v1.get(field).is_some());
        has_content && !CONTROLLERS.contains(&entry.manager.as_str()) && entry.time > meta.creation_timestamp
    });
    let last = writes.max_by_key(|entry| entry.time)?;
    Some(RecentChange { at: last.time?, what: say!("{} was changed by {}", ObjectRef::of::<T>(meta), last.manager) })
}
