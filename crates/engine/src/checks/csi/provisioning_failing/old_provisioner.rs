//! StorageClasses for the FlexVolume driver, which Rook used before CSI: nothing provisions their volumes any more.

use serde_json::{Map, Value, json};

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::csi::events::pvcs_named;
use crate::cure::known::rook_tag;
use crate::cure::storage_class::recreate_class;
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown};
use crate::objects::kube::{Claim, StorageClass};
use crate::products::ceph_csi::family;
use crate::products::version::minor;
use crate::reads::complete;
use crate::say;
use crate::shell::{Command, quoted};
use crate::status::{self, Phase};
use crate::subject::Subject;

/// The version of Rook that removed the driver.
const REMOVED: (u32, u32) = (1, 8);
pub(crate) const FLEX: &[&str] = &["ceph.rook.io/block", "rook.io/block"];

/// Those that PVCs wait for; where the driver may still run, for longer than it needs.
pub(crate) fn findings(facts: &Facts<'_>, pvcs: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let old = facts.storage_classes()?.iter().filter(|class| FLEX.contains(&class.provisioner.as_str()));
    let waits =
        |class: &StorageClass, row: &&ClaimRow| row.status == "Pending" && row.storage_class == class.metadata.name;
    let waiting = old.filter_map(|class| Some((class, pvcs.iter().find(|row| waits(class, row))?)));
    let read = facts.each(waiting, |facts, (_, row)| {
        if rook_tag(facts)?.and_then(minor).is_some_and(|it| it >= REMOVED) {
            return Ok(true);
        }
        let read = facts.each(pvcs_named(facts, &row.name)?, |facts, it| {
            status::status(facts, &Subject::of::<Claim>(&it.metadata))
        })?;
        Ok(complete(read)?.iter().any(|(_, it)| it.phase == Phase::Failed))
    })?;
    gaps.extend(read.blind);

    let classes = facts.storage_classes()?;
    let found = read.seen.iter().filter(|(_, has_failed)| *has_failed);
    Ok(found
        .map(|((class, first), _)| {
            finding(ns, (class, classes), first, pvcs.iter().filter(|row| waits(class, row)).count())
        })
        .collect())
}

/// Gives the class the driver and parameters of the classes for RBD on its pool, if these agree.
fn like_peer(class: &StorageClass, classes: &[StorageClass]) -> Option<Remedy> {
    const FS_TYPE: &str = "csi.storage.k8s.io/fstype";
    let of_class = |keys: [&str; 2]| keys.into_iter().find_map(|key| class.parameters.get(key));
    let (pool, cluster) = (of_class(["blockPool", "pool"])?, of_class(["clusterNamespace", "clusterName"]));
    let mut peers = classes.iter().filter(|it| {
        family(&it.provisioner) == Some("rbd")
            && it.parameters.get("pool") == Some(pool)
            && it.parameters.get("dataPool") == class.parameters.get("dataBlockPool")
            && cluster.is_none_or(|ns| it.parameters.get("clusterID") == Some(ns))
    });
    let peer = peers
        .next()
        .filter(|first| peers.all(|it| (&it.provisioner, &it.parameters) == (&first.provisioner, &first.parameters)))?;
    let mut parameters = Map::from_iter(class.parameters.keys().map(|key| (key.clone(), Value::Null)));
    parameters.extend(peer.parameters.iter().map(|(key, value)| (key.clone(), json!(value))));
    parameters.extend(of_class(["fstype", "fsType"]).map(|it| (FS_TYPE.to_owned(), json!(it))));
    let remedy = Remedy::proved(say!(
        "recreate the StorageClass with the driver and parameters of StorageClass {}, which uses the same pool; the pending PVCs are then provisioned. Existing volumes are not affected",
        peer.metadata.name
    ));
    Some(remedy.step(recreate_class(
        &class.metadata.name,
        &json!({"provisioner": peer.provisioner, "parameters": parameters}),
    )))
}

fn finding(
    operator_ns: &str,
    (class, classes): (&StorageClass, &[StorageClass]),
    first: &ClaimRow,
    count: usize,
) -> Finding {
    let name = &class.metadata.name;
    let summary = say!(
        "PVCs stay Pending (PersistentVolumeClaim {}, {} in total): their StorageClass {} uses the FlexVolume driver {}, which Rook replaced with CSI",
        first.name,
        count,
        name,
        class.provisioner
    );
    let driver = format!("{operator_ns}.rbd.csi.ceph.com");
    let by_hand = Remedy::proved(say!(
        "recreate the StorageClass for CSI driver {}, with clusterID, pool and secrets as in csi/rbd/storageclass.yaml of the installed Rook version; the pending PVCs are then provisioned. Existing volumes are not affected",
        driver
    ))
    .step(Command::changes(format!(
        "kubectl get storageclass {0} -o yaml > {0}.yaml && ${{EDITOR:-vi}} {0}.yaml && kubectl replace --force -f {0}.yaml",
        quoted(name)
    )));
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let evidence = Evidence::field(&object, "provisioner", &class.provisioner);
    Finding::warning(object, summary, like_peer(class, classes).unwrap_or(by_hand)).detail("flex").evidence([evidence])
}
