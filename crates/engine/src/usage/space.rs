//! The owners of the data in a pool.

use std::collections::BTreeMap;

use serde::Serialize;

use super::owners::{Hint, Pvs};
use super::size;
use crate::check::Text;
use crate::facts::query::usage::{DfPool, SpaceSample, StoredVolume, VolumeKind};
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;

/// The default of RBD and CephFS.
const OBJECT_SIZE: f64 = (4 << 20) as f64;
/// Fewer untrimmed bytes are not reported.
const UNTRIMMED: f64 = (32 << 20) as f64;

/// In the order in which they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Category {
    Pvc,
    Bucket,
    Snapshots,
    Trash,
    ReleasedPv,
    NoPv,
    /// Not all PVs were read.
    UnknownOwner,
    Untrimmed,
    Remainder,
}

impl Category {
    pub fn text(self) -> Text {
        match self {
            Self::Pvc => say!("PVCs"),
            Self::Bucket => say!("buckets"),
            Self::Snapshots => say!("snapshots"),
            Self::Trash => say!("RBD trash"),
            Self::ReleasedPv => say!("Released or unbound PVs"),
            Self::NoPv => say!("volumes that no PV here names"),
            Self::UnknownOwner => say!("volumes whose PV is not known"),
            Self::Untrimmed => say!("freed, but not trimmed"),
            Self::Remainder => say!("remainder"),
        }
    }
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Owner {
    pub category: Category,
    /// That of the PVC or OBC.
    pub namespace: Option<String>,
    /// Of the PVC, PV, bucket, image or subvolume; empty if the data has no single owner.
    pub name: String,
    /// `None` if it was not measured.
    pub bytes: Option<f64>,
    pub is_estimate: bool,
    pub hint: Option<Hint>,
}

impl Owner {
    fn new(category: Category, bytes: f64) -> Self {
        Self { category, namespace: None, name: String::new(), bytes: Some(bytes), is_estimate: true, hint: None }
    }

    pub fn full_name(&self) -> String {
        self.namespace.as_ref().map_or_else(|| self.name.clone(), |ns| format!("{ns}/{}", self.name))
    }
}

pub fn total<'o>(owners: impl IntoIterator<Item = &'o Owner>) -> f64 {
    owners.into_iter().filter_map(|it| it.bytes).sum()
}

/// The images and subvolumes of a pool. `in_use` has, by PV, the bytes that its mounted filesystem uses.
pub fn volumes(pool: &str, sample: &SpaceSample, pvs: &Pvs, in_use: &BTreeMap<&str, f64>) -> Vec<Owner> {
    sample.volumes.iter().filter(|it| it.pool == pool).flat_map(|it| of_volume(it, pvs, in_use)).collect()
}

fn of_volume(volume: &StoredVolume, pvs: &Pvs, in_use: &BTreeMap<&str, f64>) -> Vec<Owner> {
    let StoredVolume { name, namespace, bytes, is_estimate, kind, .. } = volume;
    let pv = pvs.of(volume);
    let own_name = if namespace.is_empty() { name.clone() } else { format!("{namespace}/{name}") };
    // A VolumeSnapshot is an image, and so is the step between a PVC and its clone.
    let is_snapshot = name.starts_with("csi-snap-") || (name.starts_with("csi-vol-") && name.ends_with("-temp"));
    let (category, namespace, name) = match (pv, pv.and_then(|it| it.pvc.clone().filter(|_| it.is_bound))) {
        _ if *kind == VolumeKind::Trash => (Category::Trash, None, own_name),
        (_, Some((ns, name))) => (Category::Pvc, Some(ns), name),
        (Some(pv), None) => (Category::ReleasedPv, None, pv.name.clone()),
        _ if is_snapshot => (Category::Snapshots, None, own_name),
        _ if pvs.is_complete => (Category::NoPv, None, own_name),
        _ => (Category::UnknownOwner, None, own_name),
    };
    let hint = match category {
        Category::NoPv => Some(pvs.hint(volume)),
        Category::Trash if pv.is_some_and(|it| it.is_bound) => Some(Hint::HasBoundPvc),
        Category::Trash | Category::ReleasedPv => match &volume.details {
            Some(it) if !it.clients.is_empty() => Some(Hint::InUse),
            Some(it) if it.has_dependents => Some(Hint::HasDependents),
            Some(it) => it.is_mirrored.then_some(Hint::Mirrored),
            None => Some(Hint::NotInspected),
        },
        _ => None,
    };
    let used =
        pv.filter(|_| *kind == VolumeKind::Image && volume.details.is_some()).and_then(|it| in_use.get(&*it.name));
    // A filesystem's own metadata is not among the bytes that it reports.
    let untrimmed = bytes
        .zip(used)
        .map(|(all, used)| all - used)
        .filter(|it| Some(*it * 10.0) > *bytes && *it > UNTRIMMED)
        .unwrap_or(0.0);
    let own =
        Owner { category, namespace, name, bytes: bytes.map(|it| it - untrimmed), is_estimate: *is_estimate, hint };
    let parts = [
        (Category::Snapshots, volume.details.as_ref().map_or(0.0, |it| it.snapshot_bytes)),
        (Category::Untrimmed, untrimmed),
    ];
    let parts = parts.into_iter().filter(|(_, bytes)| *bytes > 0.0);
    parts
        .map(|(category, bytes)| Owner { category, bytes: Some(bytes), is_estimate: true, hint: None, ..own.clone() })
        .chain([own.clone()])
        .collect()
}

/// The buckets, if it is the data pool of an object store.
pub fn buckets(facts: &Facts<'_>, pool: &str) -> Result<Vec<Owner>, Gap> {
    let Some(store) = pool.strip_suffix(".rgw.buckets.data") else { return Ok(Vec::new()) };
    let gateway =
        facts.rgw_pods()?.iter().find(|it| it.is_well() && it.is_of_deployment(&format!("rook-ceph-rgw-{store}-a")));
    let gateway = gateway.ok_or_else(|| Gap::NotOffered("no gateway of this pool is Ready".into()))?;
    let (buckets, obcs) = both(facts.buckets(gateway), optional(facts.list::<BucketClaim>(None, Select::all())))?;
    let namespaces: BTreeMap<&String, &String> =
        obcs.into_iter().flatten().map(|it| (&it.spec.bucket_name, &it.metadata.namespace)).collect();
    let owners = buckets.iter().map(|it| Owner {
        namespace: namespaces.get(&it.bucket).map(|ns| (*ns).clone()),
        name: it.bucket.clone(),
        is_estimate: false,
        ..Owner::new(Category::Bucket, it.usage().size_actual as f64)
    });
    Ok(owners.collect())
}

/// Makes the owners add up to what Ceph has stored, the largest first.
pub fn balance(mut owners: Vec<Owner>, pool: &DfPool, sample: Option<&SpaceSample>) -> Vec<Owner> {
    let stored = pool.stats.stored;
    // An object's size includes its holes, and a snapshot shares the blocks that were not overwritten.
    let least_exact_first: [fn(&Owner) -> bool; 3] =
        [|it| it.category == Category::Snapshots, |it| it.is_estimate, |_| true];
    for is_scaled in least_exact_first {
        let (excess, scaled) = (total(&owners) - stored, total(owners.iter().filter(|it| is_scaled(it))));
        if excess > stored / 100.0 && excess <= scaled {
            for owner in owners.iter_mut().filter(|it| is_scaled(it)) {
                (owner.bytes, owner.is_estimate) = (owner.bytes.map(|it| it * (1.0 - excess / scaled)), true);
            }
        }
    }
    let clones = sample.and_then(|it| it.object_clones.get(&pool.name)).map_or(0.0, |it| it * OBJECT_SIZE);
    let is_measured = sample.is_some_and(|it| it.is_complete);
    let unowned =
        (clones - total(owners.iter().filter(|it| it.category == Category::Snapshots))).min(stored - total(&owners));
    owners.extend((is_measured && unowned > stored / 100.0).then(|| Owner::new(Category::Snapshots, unowned)));
    let remainder = stored - total(&owners);
    owners.extend((remainder >= 1.0).then(|| Owner::new(Category::Remainder, remainder)));
    owners.sort_by(|one, other| total([other]).total_cmp(&total([one])));
    owners
}

/// The three largest owners of a pool: single PVCs and buckets, and the other categories as a whole.
pub(crate) fn largest(facts: &Facts<'_>, pool: &str) -> Result<Vec<Text>, Gap> {
    const SECONDS: u32 = 3;
    let facts = &facts.fresh();
    let (df, sample) = both(facts.df(), facts.space(SECONDS, Some(pool)))?;
    let (pvs, buckets) = both(Pvs::read(facts), optional(buckets(facts, pool)))?;
    let Some(pool) = df.pools.iter().find(|it| it.name == pool) else { return Ok(Vec::new()) };
    let owners = [volumes(&pool.name, sample, &pvs, &BTreeMap::new()), buckets.unwrap_or_default()].concat();
    let is_in_use = |it: &&Owner| matches!(it.hint, Some(Hint::InUse | Hint::HasBoundPvc));
    let in_use = Vec::from_iter(owners.iter().filter(is_in_use).map(|it| it.category));
    let mut sums: BTreeMap<(Category, String), f64> = BTreeMap::new();
    for owner in balance(owners, pool, Some(sample)) {
        let is_single = [Category::Pvc, Category::Bucket, Category::UnknownOwner].contains(&owner.category);
        *sums.entry((owner.category, if is_single { owner.full_name() } else { String::new() })).or_default() +=
            total([&owner]);
    }
    let mut sums: Vec<_> = sums.into_iter().filter(|(_, bytes)| *bytes > pool.stats.stored / 100.0).collect();
    sums.sort_by(|one, other| other.1.total_cmp(&one.1));
    let texts = sums.into_iter().take(3).map(|((category, name), bytes)| match category {
        Category::Pvc => say!("PVC {} ({})", name, size(bytes)),
        Category::Bucket => say!("bucket {} ({})", name, size(bytes)),
        Category::UnknownOwner => say!("{} ({})", name, size(bytes)),
        Category::Remainder => say!("data of unknown owners ({})", size(bytes)),
        _ if in_use.contains(&category) => say!("{} ({}; some are in use)", category.text(), size(bytes)),
        Category::NoPv => say!("{} ({}; they may be in use)", category.text(), size(bytes)),
        _ => say!("{} ({})", category.text(), size(bytes)),
    });
    Ok(texts.collect())
}

#[cfg(test)]
mod tests;
