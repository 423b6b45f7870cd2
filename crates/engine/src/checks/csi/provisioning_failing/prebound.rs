//! PVCs that name a PV and stay Pending. No provisioner is involved, and they need no StorageClass.

use std::collections::BTreeSet;

use crate::check::Finding;
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::csi::events::pvcs_named;
use crate::cluster::csi::{ceph_classes, claim_place};
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown};
use crate::findings::failed;
use crate::objects::kube::{Claim, PersistentVolume};
use crate::subject::Subject;

pub(crate) fn findings(facts: &Facts<'_>, rows: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let classes = ceph_classes(facts)?;
    let pending = rows.iter().filter(|it| it.status == "Pending" && !it.volume.is_empty());
    let read = facts.each(pending, |facts, row| {
        let is_of_ceph = classes.contains_key(row.storage_class.as_str())
            || facts.object::<PersistentVolume>("", &row.volume)?.is_some_and(|it| is_ceph_driver(&it.spec.csi.driver));
        if is_of_ceph { pvcs_named(facts, &row.name) } else { Ok(&[][..]) }
    })?;
    gaps.extend(read.blind);
    let pvcs = read.seen.into_iter().flat_map(|(row, pvcs)| pvcs.iter().filter(|it| it.spec.volume_name == row.volume));
    let pvcs: BTreeSet<Subject> = pvcs
        .filter(|it| it.status.phase == "Pending" && it.metadata.deletion_timestamp.is_none())
        .map(|it| Subject::of::<Claim>(&it.metadata))
        .collect();
    let findings = failed::findings(facts, pvcs, gaps)?.into_iter().map(|it| {
        let place = it.objects.first().map(|pvc| claim_place(&pvc.namespace, &pvc.name));
        // Kubernetes binds them, so no fault of Ceph or CSI is the cause.
        Finding { detail: None, ..it }.at(place).lacks(Some(&[]))
    });
    Ok(findings.collect())
}
