//! PVCs whose StorageClass does not exist: nothing provisions their volumes.

use std::collections::BTreeMap;

use super::about_pvcs;
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, Referent};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::csi::events::pvcs_named;
use crate::cluster::csi::pv_parameters::deleted_class;
use crate::cluster::names::{grouped, name_some};
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown, both, kinds, optional};
use crate::lang::listed;
use crate::objects::address::is_masked_name;
use crate::objects::kube::Claim;
use crate::references::{self, BETA_CLASS};
use crate::say;
use crate::shell::Command;
use crate::time;

pub(crate) fn findings(facts: &Facts<'_>, rows: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let mut found = Vec::new();
    for (class, overdue) in missing(facts, rows, gaps)? {
        let count = rows.iter().filter(|row| row.status == "Pending" && row.storage_class == class).count();
        let facts = &facts.fresh();
        let (deleted, wrong) = both(optional(recreate(facts, class)), optional(reference(facts, overdue[0])))?;
        let remedy = deleted.flatten().unwrap_or_else(|| replace(class, wrong.flatten().as_ref()));
        found.extend(finding(class, &overdue, count, remedy));
    }
    Ok(found)
}

/// The overdue PVCs, by the class that does not exist.
fn missing<'s>(
    facts: &Facts<'s>,
    rows: &[ClaimRow],
    gaps: &mut Vec<Unknown>,
) -> Result<BTreeMap<&'s str, Vec<&'s Claim>>, Gap> {
    let (classes, volumes) = both(facts.storage_classes(), facts.volumes())?;
    let mut missing: BTreeMap<&str, &ClaimRow> = BTreeMap::new();
    for row in rows.iter().filter(|row| row.status == "Pending" && !row.storage_class.is_empty()) {
        missing.entry(&row.storage_class).or_insert(row);
    }
    // Manually created volumes may name a class that need not exist.
    missing.retain(|class, _| {
        let is_manual = volumes.iter().any(|it| it.storage_class == *class && !it.name.starts_with("pvc-"));
        !is_manual && !is_masked_name(class) && classes.iter().all(|it| it.metadata.name != *class)
    });
    // The first PVC of each class shows whether it waits for a manually created volume.
    let read = facts.each(missing, |facts, (_, row)| pvcs_named(facts, &row.name))?;
    gaps.extend(read.blind);
    // The operator's requests have their own check.
    let ns = &facts.cluster()?.ns;
    let waits = |pvc: &&Claim| {
        pvc.status.phase == "Pending"
            && pvc.metadata.namespace != *ns
            && pvc.spec.volume_name.is_empty()
            && pvc.metadata.deletion_timestamp.is_none()
    };
    let waiting = read
        .seen
        .into_iter()
        .flat_map(|((class, _), pvcs)| pvcs.iter().filter(move |it| it.spec.storage_class_name == class));
    // The class may be applied just after the PVC.
    let is_overdue = |pvc: &&Claim| !time::is_within(facts, pvc.metadata.creation_timestamp, time::FIRST_RETRIES);
    Ok(grouped(waiting.filter(waits).filter(is_overdue).map(|it| (it.spec.storage_class_name.as_str(), it))))
}

fn finding(class: &str, pvcs: &[&Claim], count: usize, remedy: Remedy) -> Option<Finding> {
    let objects: Vec<ObjectRef> = pvcs.iter().map(|pvc| ObjectRef::of::<Claim>(&pvc.metadata)).collect();

    let summary = say!(
        "{} cannot be provisioned: StorageClass {} does not exist",
        name_some(&objects, count.saturating_sub(objects.len())),
        class
    );
    let finding = about_pvcs(pvcs, summary, remedy)?.detail("class-missing").lacks(Some(&[]));
    let is_annotated = pvcs.first()?.metadata.annotations.contains_key(BETA_CLASS);
    let field = if is_annotated { format!("annotation {BETA_CLASS}") } else { "spec.storageClassName".to_owned() };
    Some(finding.evidence([Evidence::field(objects.first()?, field, class)]))
}

/// For a class that was deleted: its volumes may be of another kind than those of any class that is left.
fn recreate(facts: &Facts<'_>, class: &str) -> Result<Option<Remedy>, Gap> {
    let Some(row) = facts.volumes()?.iter().find(|it| it.storage_class == class) else { return Ok(None) };
    let manifest = facts.whole(kinds::PERSISTENT_VOLUME, "", &row.name)?.and_then(|pv| deleted_class(class, pv));
    Ok(manifest.map(|manifest| {
        let create = Command::from(Mutation::Create(Object::new("storageclass", "", class), manifest));
        Remedy::proved(say!(
            "StorageClass {} was deleted: apply its manifest again, and the PVCs are provisioned",
            class
        ))
        .step(create.when(format!("without the manifest, with the parameters of PV {}", row.name)))
    }))
}

fn reference(facts: &Facts<'_>, pvc: &Claim) -> Result<Option<Culprit>, Gap> {
    let Some(whole) = facts.whole(kinds::CLAIM, &pvc.metadata.namespace, &pvc.metadata.name)? else { return Ok(None) };
    Ok(references::wrong(facts, kinds::CLAIM, whole, &[Referent::StorageClass])?.pop())
}

fn replace(class: &str, wrong: Option<&Culprit>) -> Remedy {
    match wrong.filter(|it| !it.fits.is_empty()) {
        None => Remedy::proved(say!("Create StorageClass {}: the PVCs are provisioned as soon as it exists", class)),
        Some(wrong @ Culprit { flaw: Flaw::Overrides(_), .. }) => wrong.remedy(),
        Some(wrong) => Remedy::proved(say!(
            "Specify an existing StorageClass, such as {}, where the PVC is defined (chart values, manifest). Then delete the pending PVC so that it is recreated: it holds no data. If {} is the right class, install whatever provides it: the PVCs are then provisioned",
            listed(wrong.names()),
            class
        ))
        .steps(wrong.steps()).blaming(wrong),
    }
}
