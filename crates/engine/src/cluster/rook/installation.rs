//! The objects that a first install has yet to create.

use crate::check::{Evidence, ObjectRef, named};
use crate::facts::{Facts, Gap, both, optional};

/// The operator creates these before the first mon, and never again.
const IDENTITY: [(&str, &str); 2] = [("Secret", "rook-ceph-mon"), ("ConfigMap", "rook-ceph-mon-endpoints")];

/// Whether this error misses the cluster's identity only because it came before the first mon. Then nothing was lost.
pub(crate) fn precedes_first_mon(facts: &Facts<'_>, error: &Evidence) -> Result<bool, Gap> {
    let is_identity = |it: &ObjectRef| IDENTITY.contains(&(&it.kind, &it.name));
    // An external cluster gets them from the import script.
    let is_of_operator = facts.cluster().is_ok_and(|it| !it.external && !it.without_rook);
    if !is_of_operator || !named::objects(&error.excerpt, "").iter().any(is_identity) {
        return Ok(false);
    }
    let read = both(facts.ceph_cluster(), both(facts.mon_deployments(), facts.osd_pods()));
    let Some((cluster, (mons, osds))) = optional(read)? else { return Ok(false) };
    Ok(match mons.iter().filter_map(|it| it.metadata.creation_timestamp).min() {
        Some(first_mon) => error.at.is_some_and(|at| at <= first_mon),
        None => mons.is_empty() && osds.is_empty() && cluster.status.ceph.fsid.is_empty(),
    })
}
