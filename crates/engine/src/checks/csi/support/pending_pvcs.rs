//! PVCs that wait for a Ceph provisioner, found by their state and not by an Event.

use std::collections::BTreeSet;

use super::events::pvcs_named;
use crate::checks::csi::ceph_classes;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, both};
use crate::objects::kube::{Claim, StorageClass};

/// Each with its StorageClass; a sample if there are many.
pub fn unprovisioned<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Claim, &'s StorageClass)>, Gap> {
    let (classes, rows) = both(ceph_classes(facts), facts.claims())?;
    let pending = rows.iter().filter(|row| row.status == "Pending" && classes.contains_key(row.storage_class.as_str()));
    let names: BTreeSet<&str> = pending.map(|row| row.name.as_str()).collect();
    let mut opened = facts.each(names.into_iter().take(OPEN_AT_MOST), |facts, name| pvcs_named(facts, name))?;
    if let Some(unknown) = opened.blind.pop() {
        return Err(Gap::Unknown(unknown));
    }
    let pvcs = opened.seen.into_iter().flat_map(|(_, pvcs)| pvcs);
    let pvcs = pvcs.filter_map(|pvc| Some((pvc, *classes.get(pvc.spec.storage_class_name.as_str())?)));
    Ok(pvcs.filter(|(pvc, class)| is_waiting(pvc, class)).collect())
}

pub(crate) fn is_waiting(pvc: &Claim, class: &StorageClass) -> bool {
    let waits_for_pod = class.volume_binding_mode == "WaitForFirstConsumer"
        && !pvc.metadata.annotations.contains_key("volume.kubernetes.io/selected-node");
    let gone = pvc.metadata.deletion_timestamp.is_some();
    pvc.status.phase == "Pending" && !waits_for_pod && !gone
}
