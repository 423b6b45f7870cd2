//! StorageClasses for this cluster whose provisioner is no CSI driver at all: nothing provisions their volumes.

use super::events::pvcs_named;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::recreate_class;
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Select, Unknown, both};
use crate::objects::kube::{CsiDriver, StorageClass};
use crate::products::ceph_csi::family;
use crate::{say, time};

pub(crate) fn findings(facts: &Facts<'_>, pvcs: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let ns = &facts.cluster()?.ns;
    let is_foreign =
        |it: &&StorageClass| family(&it.provisioner).is_none() && it.parameters.get("clusterID") == Some(ns);
    let waiting = facts.storage_classes()?.iter().filter(is_foreign).filter_map(|class| {
        Some((class, pvcs.iter().find(|row| row.status == "Pending" && row.storage_class == class.metadata.name)?))
    });
    let read = facts.each(waiting, |facts, (_, row)| {
        both(pvcs_named(facts, &row.name), facts.list::<CsiDriver>(None, Select::all()))
    })?;
    gaps.extend(read.blind);
    let findings = read.seen.into_iter().filter_map(|((class, _), (pvcs, drivers))| {
        pvcs.iter().find(|it| time::older(facts, it.metadata.creation_timestamp, time::FIRST_RETRIES))?;
        let names = drivers.iter().map(|it| it.metadata.name.as_str());
        // The name of a CSI driver has no slash; that of a bucket provisioner has.
        let is_invalid = class.provisioner.contains('/');
        let names = names.filter(|it| !is_invalid || family(it) == Some(family_of_parameters(class)));
        let nearest = names.min_by_key(|it| strsim::levenshtein(it, &class.provisioner))?;
        // A driver need not have a CSIDriver, so only a similar name shows a mistake.
        let is_typo = (1..=2).contains(&strsim::levenshtein(nearest, &class.provisioner));
        ((is_typo || is_invalid) && family(nearest).is_some()).then(|| finding(class, nearest, is_invalid))
    });
    Ok(findings.collect())
}

fn family_of_parameters(class: &StorageClass) -> &'static str {
    let by_key = [("nfsCluster", "nfs"), ("subsystemNQN", "nvmeof"), ("fsName", "cephfs")];
    by_key.into_iter().find(|(key, _)| class.parameters.contains_key(*key)).map_or("rbd", |(_, family)| family)
}

fn finding(class: &StorageClass, nearest: &str, is_invalid: bool) -> Finding {
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let (name, provisioner) = (&object.name, &class.provisioner);
    let summary = match is_invalid {
        true => say!("PVCs of StorageClass {} stay Pending: its provisioner {} is not a CSI driver", name, provisioner),
        false => say!("PVCs of StorageClass {} stay Pending: its provisioner {} does not exist", name, provisioner),
    };
    let remedy = Remedy::proved(say!("set {} to {}", "provisioner", nearest))
        .step(recreate_class(&object.name, &serde_json::json!({"provisioner": nearest})));
    let evidence = Evidence::field(&object, "provisioner", &class.provisioner);
    Finding::warning(object, summary, remedy).detail("provisioner").lacks(Some(&[])).evidence([evidence])
}
