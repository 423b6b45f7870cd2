//! OSDs enough for every copy, all in one place.

use std::collections::BTreeSet;

use crate::check::{Remedy, Text};
use crate::cure::commands::edit_cluster;
use crate::facts::Cluster;
use crate::lang::listed;
use crate::objects::ceph::{OsdTree, Pool};
use crate::objects::rook::CephCluster;
use crate::say;

/// The buckets that hold these OSDs.
pub(crate) fn buckets<'t>(tree: &'t OsdTree, osds: &[i64], domain: &str) -> BTreeSet<&'t str> {
    osds.iter().filter_map(|osd| tree.bucket_of(*osd, domain)).collect()
}

/// If this is the pool's problem: describes it, and how the OSDs are spread if device sets created them.
pub(crate) fn crowded(
    cluster: &Cluster,
    pool: &Pool,
    tree: &OsdTree,
    osds: &[i64],
    domain: &str,
    object: Option<&CephCluster>,
) -> Option<(Text, Option<Remedy>)> {
    let buckets = buckets(tree, osds, domain);
    let only = buckets.first().filter(|_| buckets.len() == 1 && osds.len() >= pool.size)?;
    let summary = say!(
        "pool {} stays undersized even with healthy OSDs: it needs {} replicas, each on a different {}, but all {} of its OSDs are on {} {}",
        pool.pool_name,
        pool.size,
        domain,
        osds.len(),
        domain,
        only
    );
    let sets = object.map(|object| object.spec.storage.storage_class_device_sets.as_slice()).unwrap_or_default();
    let spread = (!sets.is_empty()).then(|| {
        Remedy::proved(say!("spread the OSDs across nodes: in the CephCluster, give the placement and preparePlacement of device set {} a required podAntiAffinity or a topologySpreadConstraint (whenUnsatisfiable: DoNotSchedule) on kubernetes.io/hostname. Existing OSDs do not move, so raise the count of the set for new ones. For testing, failureDomain osd in the resource that owns the pool is enough", listed(sets.iter().map(|set| set.name.as_str()))).then_losing(say!("each OSD holds the only replica of its data, so mark it out and wait until safe-to-destroy passes"),say!("To move existing OSDs, remove them one at a time, each with its PVC, and the operator recreates them elsewhere")))
        .step(edit_cluster(cluster))
    });
    Some((summary, spread))
}
