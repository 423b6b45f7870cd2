//! PVCs that nothing provisions, because their StorageClass names the wrong driver, or is one for buckets.

use crate::check::{Culprit, Flaw, Referent};
use crate::check::{Finding, Text};
use crate::cluster::ceph::gateways::BUCKET_PROVISIONER;
use crate::cluster::csi::events::pvcs_named;
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown, kinds, optional};
use crate::objects::kube::StorageClass;
use crate::references::{self};
use crate::say;

pub(crate) fn findings(facts: &Facts<'_>, pvcs: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let waiting = facts.storage_classes()?.iter().filter_map(|class| {
        Some((class, pvcs.iter().find(|row| row.status == "Pending" && row.storage_class == class.metadata.name)?))
    });
    let read = facts.each(waiting, |facts, (class, row)| {
        let driver =
            references::wrong(facts, kinds::STORAGE_CLASS, &references::of_class(class), &[Referent::CsiDriver])?;
        match driver.first() {
            Some(wrong) => Ok(vec![of_driver(wrong)]),
            None if class.provisioner.ends_with(BUCKET_PROVISIONER) => of_bucket_class(facts, class, row),
            None => Ok(Vec::new()),
        }
    })?;
    gaps.extend(read.blind);
    Ok(read.seen.into_iter().flat_map(|(_, it)| it).collect())
}

fn of_driver(wrong: &Culprit) -> Finding {
    let (name, provisioner) = (&wrong.object.name, &wrong.name());
    let summary = match &wrong.flaw {
        Flaw::WrongKind(why) => {
            say!("PVCs of StorageClass {} stay Pending: its provisioner is {}, but {}", name, provisioner, why)
        }
        _ => say!("PVCs of StorageClass {} stay Pending: its provisioner {} does not exist", name, provisioner),
    };
    finding(wrong, summary).detail("provisioner")
}

fn of_bucket_class(facts: &Facts<'_>, class: &StorageClass, row: &ClaimRow) -> Result<Vec<Finding>, Gap> {
    let pvcs = pvcs_named(facts, &row.name)?.iter().filter(|it| it.spec.storage_class_name == class.metadata.name);
    let read = facts.each(pvcs.filter(|it| it.spec.volume_name.is_empty()), |facts, pvc| {
        let whole = optional(facts.fresh().whole(kinds::CLAIM, &pvc.metadata.namespace, &pvc.metadata.name))?.flatten();
        whole.map_or(Ok(Vec::new()), |it| references::wrong(facts, kinds::CLAIM, it, &[Referent::StorageClass]))
    })?;
    let wrong = read.seen.iter().flat_map(|(_, it)| it);
    Ok(wrong.map(|it| finding(it, say!("a PVC stays Pending: {}", it.cause())).detail("bucket-class")).collect())
}

fn finding(wrong: &Culprit, summary: Text) -> Finding {
    Finding::warning(wrong.object.clone(), summary, wrong.remedy()).lacks(Some(&[])).evidence([wrong.evidence()])
}
