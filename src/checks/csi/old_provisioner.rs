//! StorageClasses of the FlexVolume driver, which Rook had before CSI: nobody makes volumes for them any more.

use super::is_young;
use super::provisioning_failing::claims_named;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown};
use crate::objects::kube::{Claim, StorageClass};
use crate::say;
use crate::shell::{Command, quoted};

/// Rook 1.4 no longer started it by itself, and 1.8 was the first without it.
const FLEX: &[&str] = &["ceph.rook.io/block", "rook.io/block"];

/// Those that PVCs wait for, longer than a driver needs that may still run.
pub(super) fn findings(facts: &Facts<'_>, claims: &[ClaimRow], blind: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let old = facts.storage_classes()?.iter().filter(|class| FLEX.contains(&class.provisioner.as_str()));
    let waits =
        |class: &StorageClass, row: &&ClaimRow| row.status == "Pending" && row.storage_class == class.metadata.name;
    let waiting = old.filter_map(|class| Some((class, claims.iter().find(|row| waits(class, row))?)));
    let read = facts.each(waiting, |facts, (_, row)| claims_named(facts, &row.name))?;
    blind.extend(read.blind);
    let is_old = |claim: &Claim| !is_young(facts, claim.metadata.creation_timestamp);
    let found = read.seen.iter().filter(|(_, claims)| claims.iter().any(is_old));
    Ok(found
        .map(|((class, first), _)| finding(ns, class, first, claims.iter().filter(|row| waits(class, row)).count()))
        .collect())
}

fn finding(operator_ns: &str, class: &StorageClass, first: &ClaimRow, count: usize) -> Finding {
    let name = &class.metadata.name;
    let summary = say!(
        "PVCs stay Pending (PersistentVolumeClaim {}, {} in total): their StorageClass {} uses the FlexVolume driver {}, which Rook replaced with CSI",
        first.name,
        count,
        name,
        class.provisioner
    );
    let driver = format!("{operator_ns}.rbd.csi.ceph.com");
    let remedy = Remedy::proved(say!(
        "delete the StorageClass and recreate it for CSI driver {}, with clusterID, pool and secrets as in csi/rbd/storageclass.yaml of the installed Rook version; the pending PVCs are then provisioned. Existing volumes are not affected",
        driver
    ))
    .step(Command::changes(format!("kubectl get storageclass {0} -o yaml > {0}.yaml && kubectl delete storageclass {0}", quoted(name))));
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let evidence = Evidence::field(&object, "provisioner", &class.provisioner);
    Finding::warning(object, summary, remedy).detail("flex").evidence([evidence])
}
