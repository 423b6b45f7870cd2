//! Whether a reconcile would destroy a cluster. The operator reconciles every CephCluster, not only the diagnosed one.

use crate::cluster::rook::operator::{clusters, operator};
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::objects::kube::{ConfigMap, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::{BlockPool, CephCluster, Filesystem, ObjectStore, RadosNamespace, SubvolumeGroup};

/// `None` if what was read does not decide it.
pub fn operator_can_start(facts: &Facts<'_>) -> Result<Option<bool>, Gap> {
    let deleted = Vec::from_iter(clusters(facts)?.iter().filter(|it| is_deleted(it)));
    if deleted.iter().any(|it| !it.spec.cleanup_policy.confirmation.is_empty()) {
        return Ok(Some(false));
    }
    // An operator that was stopped may be all that holds a deletion back.
    let is_stopped = || Ok::<_, Gap>(operator(facts)?.is_none_or(|it| it.status.ready_replicas == 0));
    let may_delete = (!deleted.is_empty() || facts.has_cluster())
        && is_stopped()?
        && (!deleted.is_empty() || may_delete_data(facts)?);
    Ok(mons_are_known(facts)?.filter(|are_known| !are_known || !may_delete))
}

/// Without their Secret or their endpoints, Rook creates new mons for a cluster that had some.
pub(super) fn mons_are_known(facts: &Facts<'_>) -> Result<Option<bool>, Gap> {
    let own = facts.cluster().ok().map(|it| &it.ns);
    let all = facts.each(clusters(facts)?.iter().filter(|it| !is_deleted(it)), |facts, cluster| {
        let ns = &cluster.metadata.namespace;
        let is_own = own == Some(ns);
        let has_had_mons = !cluster.status.ceph.fsid.is_empty()
            || (is_own && !(facts.mon_deployments()?.is_empty() && facts.osd_pods()?.is_empty()));
        if cluster.spec.external.enable || !has_had_mons {
            return Ok(Some(true));
        }
        let has_secret = if is_own { has_secret(facts, ns) } else { Ok(true) };
        let (endpoints, has_secret) = both(facts.object::<ConfigMap>(ns, "rook-ceph-mon-endpoints"), has_secret)?;
        let has_endpoints = endpoints.and_then(|it| it.data.get("data")).is_some_and(|it| !it.trim().is_empty());
        Ok(Some(has_endpoints).filter(|_| has_secret || !has_endpoints))
    })?;
    let has = |verdict| all.seen.iter().any(|(_, it)| *it == verdict);
    Ok(if has(Some(false)) { Some(false) } else { (all.blind.is_empty() && !has(None)).then_some(true) })
}

/// Rook blocks the deletion of most of these while they hold data, but not of all: an erasure coded pool has no images.
pub fn may_delete_data(facts: &Facts<'_>) -> Result<bool, Gap> {
    let ns = Some(facts.cluster()?.ns.as_str());
    macro_rules! any_deleted {
        ($($view:ty),*) => {
            [$(facts.list::<$view>(ns, Select::all()).map(|all| all.iter().any(|it| it.metadata.deletion_timestamp.is_some()))),*]
        };
    }
    let kinds = any_deleted!(BlockPool, RadosNamespace, Filesystem, SubvolumeGroup, ObjectStore);
    let buckets = facts.list::<BucketClaim>(None, Select::all());
    let buckets = buckets.map(|all| all.iter().any(|it| it.metadata.deletion_timestamp.is_some()));
    let read = facts.each(kinds.iter().chain([&buckets]), |_, kind| match kind {
        Err(Gap::NotInstalled(_)) => Ok(false),
        &read => read.clone(),
    })?;
    Ok(!read.blind.is_empty() || read.seen.iter().any(|(_, is_deleted)| *is_deleted))
}

fn is_deleted(cluster: &CephCluster) -> bool {
    cluster.metadata.deletion_timestamp.is_some()
}

/// Secrets are not read: that one is missing shows only in the Events of the pods that need it.
fn has_secret(facts: &Facts<'_>, ns: &str) -> Result<bool, Gap> {
    let Some(events) = optional(facts.cluster_events())? else { return Ok(false) };
    let lacks_key = format!("in Secret {ns}/rook-ceph-mon");
    let events = events
        .iter()
        .filter(|it| it.message.contains(r#"secret "rook-ceph-mon" not found"#) || it.message.ends_with(&lacks_key));
    // A pod that started before Rook created the Secret leaves such an Event too.
    let waits = facts.each(events, |facts, it| {
        let pod = facts.object::<Pod>(ns, &it.involved_object.name)?;
        Ok(pod.is_some_and(|pod| !pod.is_ready() || it.last_seen() > pod.ready_since()))
    })?;
    Ok(waits.blind.is_empty() && !waits.seen.iter().any(|(_, waits)| *waits))
}
