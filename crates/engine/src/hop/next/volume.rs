//! The hops from a PVC to Ceph, and to the node that mounts it.

use std::collections::BTreeMap;

use crate::cluster::csi::csi_plugins::{is_ceph_driver, plugins};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube::{Claim, PersistentVolume};
use crate::subject::Subject;

/// Once it is Bound, it needs neither its class nor its source.
pub(super) fn of_pvc(Claim { metadata, spec, .. }: &Claim) -> Vec<Subject> {
    if !spec.volume_name.is_empty() {
        return vec![Subject::object(kinds::PERSISTENT_VOLUME, "", &spec.volume_name)];
    }
    let source = Subject::named(&spec.data_source.kind, &metadata.namespace, &spec.data_source.name);
    source.into_iter().chain([Subject::object(kinds::STORAGE_CLASS, "", &spec.storage_class_name)]).collect()
}

/// From the parameters of a StorageClass, which a PV keeps as its attributes.
pub(crate) fn backend(
    facts: &Facts<'_>,
    driver: &str,
    parameters: &BTreeMap<String, String>,
) -> Result<Vec<Subject>, Gap> {
    let cluster = facts.cluster()?;
    if let Some((store, ns)) = parameters.get("objectStoreName").zip(parameters.get("objectStoreNamespace")) {
        return Ok(vec![Subject::object(kinds::OBJECT_STORE, ns, store)]);
    }
    let mut all = Vec::from_iter(is_ceph_driver(driver).then(|| Subject::object(kinds::CSI_DRIVER, "", driver)));
    let is_of_another = |id: &String| {
        *id != cluster.ns && facts.ceph_clusters().is_ok_and(|all| all.iter().any(|it| it.metadata.namespace == *id))
    };
    if all.is_empty() || cluster.without_rook || parameters.get("clusterID").is_some_and(is_of_another) {
        return Ok(all);
    }
    if let Some(name) = parameters.get("fsName").filter(|_| !cluster.external) {
        all.extend([Subject::object(kinds::FILESYSTEM, &cluster.ns, name), Subject::daemons("mgr")]);
    }
    // A clusterID that is no namespace may be that of a Ceph elsewhere.
    let is_here = |pool: &String| {
        parameters.get("clusterID") == Some(&cluster.ns)
            || facts.pools().is_ok_and(|all| all.iter().any(|it| it.pool_name == *pool))
    };
    all.extend(
        ["pool", "dataPool"].iter().filter_map(|it| parameters.get(*it).cloned()).filter(is_here).map(Subject::Pool),
    );
    Ok(all)
}

/// The attachment of a PVC to a node, and the pod that mounts it there.
pub(super) fn of_mount(facts: &Facts<'_>, ns: &str, pvc: &str, node: &str) -> Result<Vec<Subject>, Gap> {
    let volume = facts.object::<Claim>(ns, pvc)?.map(|it| &it.spec.volume_name).filter(|it| !it.is_empty());
    let Some(pv) = volume.map(|it| facts.object::<PersistentVolume>("", it)).transpose()?.flatten() else {
        return Ok(Vec::new());
    };
    let (attachment, pods) = both(attachment(facts, pv, node), node_plugins(facts, pv, node))?;
    Ok(attachment.into_iter().chain(pods.into_iter().flatten().map(Subject::pod)).collect())
}

/// Not every driver attaches its volumes.
pub(crate) fn attachment(facts: &Facts<'_>, pv: &PersistentVolume, node: &str) -> Result<Option<Subject>, Gap> {
    let found = facts.attachments()?.iter().find(|it| it.node == node && it.volume == pv.metadata.name);
    Ok(found.map(|it| Subject::object(kinds::VOLUME_ATTACHMENT, "", &it.name)))
}

/// The pods of its driver on a node; `None` if no DaemonSet is known to be that driver's.
pub(crate) fn node_plugins<'s>(
    facts: &Facts<'s>,
    pv: &PersistentVolume,
    node: &str,
) -> Result<Option<Vec<&'s PodRow>>, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let own = Vec::from_iter(plugins.iter().filter(|it| it.is_node_plugin() && it.driver() == pv.spec.csi.driver));
    let pods = rows.iter().filter(|row| row.node == node && own.iter().any(|it| it.owns(row)));
    Ok((!own.is_empty()).then(|| pods.collect()))
}
