//! The state that decides the hazards of an action: raising a pool's size has none, and restarting the operator may have one.
//!
//! Where the current value is not at hand, the action keeps its hazard.

mod selection;

pub use selection::selected_disks;
use serde_json::{Value, json};

use crate::action::Replaced;
use crate::action::{Mutation, Object};
use crate::check::Remedy;
use crate::cluster::unread::is_unavailable;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::rook::CephCluster;
use crate::operation::{CephChange, Resource};
use crate::overview::devices;
use crate::products::charts::split_image;
use crate::products::version::{image_version, parse_version};
use crate::shell::Command;

const CEPH_IMAGE: [&str; 3] = ["spec", "cephVersion", "image"];

pub(crate) fn current(facts: &Facts<'_>, step: &Command, replaced: Replaced<'_>) -> Option<Value> {
    match replaced {
        Replaced::Field(_, path) if path == CEPH_IMAGE => running_image(facts, step).cloned(),
        Replaced::Field(target, path) => Some(effective(facts, path, &field(facts, target, path)?)),
        Replaced::Ceph(CephChange::Pool { pool, field, .. }) => pool_field(facts, pool, field),
        Replaced::Ceph(CephChange::Ratio { name, .. }) if name == "full" => {
            Some(facts.osd_dump().ok()?.full_ratio?.to_string().into())
        }
        Replaced::Ceph(CephChange::Quota { pool, field, .. }) => {
            let pool = facts.pools().ok()?.iter().find(|it| it.pool_name == *pool)?;
            Some(if field == "max_bytes" { pool.quota_max_bytes } else { pool.quota_max_objects }.to_string().into())
        }
        Replaced::Ceph(CephChange::Config { section, name, .. }) => {
            let mut options = facts.ceph_options().ok()?.iter();
            Some(options.find(|it| it.section == *section && it.name == *name).map(|it| it.value.as_str()).into())
        }
        _ => None,
    }
}

/// The value that a field has in effect. Mons that were never created add no redundancy.
pub fn effective(facts: &Facts<'_>, path: &[String], value: &Value) -> Value {
    let created = facts.ceph_status().ok().map(|it| it.monmap.num_mons as u64);
    match created.filter(|it| *it >= 3 && path == ["spec", "mon", "count"]).zip(value.as_u64()) {
        Some((created, wanted)) => created.min(wanted).into(),
        None => value.clone(),
    }
}

/// The image that a step sets, if the daemons run it already.
fn running_image<'c>(facts: &Facts<'_>, step: &'c Command) -> Option<&'c Value> {
    let [Mutation::Edit(_, edit)] = step.writes() else { return None };
    let (_, image) = edit.fields().into_iter().find(|(path, _)| *path == CEPH_IMAGE)?;
    is_running(image.as_str()?, facts.ceph_cluster().ok()?).then_some(image)
}

fn field(facts: &Facts<'_>, target: &Object, path: &[String]) -> Option<Value> {
    let object = match (target.resource(), facts.whole(kinds::of(target)?, &target.ns, &target.name)) {
        (_, Ok(Some(whole))) => whole.clone(),
        (Some(Resource::CephCluster), _) => json!({"spec": facts.ceph_cluster().ok()?.spec.all}),
        (Some(Resource::CephBlockPool), _) => return pool_field(facts, &target.name, path.last()?),
        (Some(Resource::StorageClass), _) => {
            let class = facts.storage_classes().ok()?.iter().find(|it| it.metadata.name == target.name)?;
            let known = json!({"parameters": class.parameters, "provisioner": class.provisioner});
            known.get(path.first()?)?;
            known
        }
        _ => return None,
    };
    Some(object.pointer(&pointer(path)).cloned().unwrap_or_default())
}

/// The JSON pointer to a field.
pub(crate) fn pointer(keys: &[String]) -> String {
    keys.iter().map(|key| format!("/{}", key.replace('~', "~0").replace('/', "~1"))).collect()
}

fn pool_field(facts: &Facts<'_>, pool: &str, field: &str) -> Option<Value> {
    let pool = facts.pools().ok()?.iter().find(|it| it.pool_name == pool)?;
    match field {
        "size" => Some(pool.size.into()),
        "min_size" => Some(pool.min_size.into()),
        _ => None,
    }
}

/// Whether the newest mon runs the version of this image, or the CephCluster has it in its status and no mon is newer.
pub fn is_running(image: &str, cluster: &CephCluster) -> bool {
    let mons = cluster.status.ceph.versions.get("mon");
    let newest = mons.and_then(|it| it.keys().filter_map(|it| parse_version(it)).max());
    let is_of_mons = split_image(image)
        .zip(split_image(&cluster.spec.ceph_version.image))
        .is_some_and(|([new, tag], [old, _])| new == old && newest.is_some() && parse_version(tag) == newest);
    is_of_mons || (image == cluster.status.version.image && image_version(image).is_none_or(|it| Some(it) >= newest))
}

/// A disk that could not be read may be blank.
pub(crate) fn has_blank_disks(facts: &Facts<'_>) -> bool {
    facts.ceph_cluster().is_ok_and(|it| it.spec.storage.takes_blank_disks())
        && devices::blank(facts)
            .is_ok_and(|(blank, gaps)| !blank.is_empty() || gaps.iter().any(|it| !is_unavailable(&it.why)))
}

/// Requests the reads that show blank disks, if a step of the remedy could turn them into OSDs.
pub(crate) fn read_disks(facts: &Facts<'_>, remedy: &Remedy) -> Result<(), Gap> {
    let starts_reconcile = remedy.steps.iter().flat_map(Command::writes).any(Mutation::starts_reconcile);
    if starts_reconcile && facts.ceph_cluster()?.spec.storage.takes_blank_disks() {
        // Without a quorum the OSDs' metadata would wait for its timeout.
        facts.ceph_status()?;
        devices::blank(facts)?;
    }
    Ok(())
}
