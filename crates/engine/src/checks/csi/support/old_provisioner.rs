//! StorageClasses for the FlexVolume driver, which Rook used before CSI: nothing provisions their volumes any more.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::support::events::pvcs_named;
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown};
use crate::objects::kube::{Claim, StorageClass};
use crate::reads::complete;
use crate::say;
use crate::shell::{Command, quoted};
use crate::status::{self, Phase};
use crate::subject::Subject;

/// Rook 1.4 stopped starting it by default, and 1.8 removed it.
pub(crate) const FLEX: &[&str] = &["ceph.rook.io/block", "rook.io/block"];

/// Those that PVCs wait for, longer than a driver needs that may still run.
pub(crate) fn findings(facts: &Facts<'_>, pvcs: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let old = facts.storage_classes()?.iter().filter(|class| FLEX.contains(&class.provisioner.as_str()));
    let waits =
        |class: &StorageClass, row: &&ClaimRow| row.status == "Pending" && row.storage_class == class.metadata.name;
    let waiting = old.filter_map(|class| Some((class, pvcs.iter().find(|row| waits(class, row))?)));
    let read = facts.each(waiting, |facts, (_, row)| {
        let read = facts.each(pvcs_named(facts, &row.name)?, |facts, it| {
            status::status(facts, &Subject::of::<Claim>(&it.metadata))
        })?;
        Ok(complete(read)?.iter().any(|(_, it)| it.phase == Phase::Failed))
    })?;
    gaps.extend(read.blind);

    let found = read.seen.iter().filter(|(_, has_failed)| *has_failed);
    Ok(found
        .map(|((class, first), _)| finding(ns, class, first, pvcs.iter().filter(|row| waits(class, row)).count()))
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
        "recreate the StorageClass for CSI driver {}, with clusterID, pool and secrets as in csi/rbd/storageclass.yaml of the installed Rook version; the pending PVCs are then provisioned. Existing volumes are not affected",
        driver
    ))
    .step(Command::changes(format!(
        "kubectl get storageclass {0} -o yaml > {0}.yaml && ${{EDITOR:-vi}} {0}.yaml && kubectl replace --force -f {0}.yaml",
        quoted(name)
    )));
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let evidence = Evidence::field(&object, "provisioner", &class.provisioner);
    Finding::warning(object, summary, remedy).detail("flex").evidence([evidence])
}
