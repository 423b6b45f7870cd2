//! Filesystems that Ceph still has and that Rook runs no MDS for, as their CephFilesystem is gone.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::commands::ceph;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, kinds};
use crate::lang::listed;
use crate::objects::ceph::FsEntry;
use crate::objects::rook::Filesystem;
use crate::operation::CephChange;
use crate::say;
use crate::shell::{Command, quoted};

/// Whether nothing requests an MDS from Rook for the filesystem with this name.
pub(crate) fn is_unowned(name: &str, resources: &[Filesystem], pods: &[PodRow]) -> bool {
    let prefix = format!("rook-ceph-mds-{name}-");
    resources.iter().all(|fs| fs.metadata.name != name) && pods.iter().all(|row| !row.name.starts_with(&prefix))
}

pub(crate) fn explain(facts: &Facts<'_>, entry: &FsEntry, finding: Finding) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let (ns, map) = (&cluster.ns, &entry.mdsmap);
    let name = &map.fs_name;
    let pools = facts.pools().settled()?.map(Vec::as_slice).unwrap_or_default();
    let names = [map.metadata_pool].into_iter().chain(map.data_pools.iter().copied());
    let names = names.filter_map(|id| pools.iter().find(|pool| pool.pool == id)).map(|pool| &pool.pool_name);
    let names: Vec<&String> = names.collect();
    let object = ObjectRef::new(kinds::FILESYSTEM, ns, name);
    let summary = say!(
        "filesystem {} is offline: its CephFilesystem no longer exists, so Rook runs no MDS for it. Ceph still has the filesystem and its data",
        name
    );
    let pools = if names.is_empty() { say!("pools") } else { say!("pools ({})", listed(&names)) };
    let fix = say!(
        "Recreate CephFilesystem {} with the same name and {}: Rook adopts the filesystem, and applies the manifest's pool settings, so keep the number of replicas. If its manifest is lost, the command is enough: it lists no pools, so Rook changes none",
        name,
        pools
    );
    // Without data pools Rook expects the filesystem to exist, and never deletes it.
    let manifest = json!({
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephFilesystem",
        "metadata": {"name": name, "namespace": ns},
        "spec": {
            "metadataPool": {},
            "dataPools": [],
            "preserveFilesystemOnDelete": true,
            "metadataServer": {"activeCount": map.max_mds.max(1), "activeStandby": true},
        },
    });
    let remedy = Remedy::proved(fix)
        .step(Command::changes(format!("echo {} | kubectl create -f -", quoted(&manifest.to_string()))))
        .step(ceph(cluster, CephChange::Joinable(name.clone())).after_that());
    let missing = Evidence::field(&object, "metadata", "not found");
    Ok(Finding { objects: vec![object], detail: None, ..finding.explained(summary, remedy) }
        .evidence([missing])
        .lacks(Some(&[])))
}
