//! PVCs that wait for a Ceph provisioner, found by their state and not by an Event.

use std::collections::BTreeSet;

use super::ceph_classes;
use super::csi_plugins::plugins;
use super::events::pvcs_named;
use crate::check::Evidence;
use crate::cluster::kube::refusal::refusal;
use crate::cluster::unread::failed;
use crate::facts::{Facts, Gap, LogLine, OPEN_AT_MOST, Select, Unknown, both, optional};
use crate::objects::kube::{Claim, StorageClass};
use crate::{knowledge, time};

pub type Unprovisioned<'s> = (&'s Claim, &'s StorageClass);

/// The PVCs of these names. For many names all PVCs are listed, the oldest first, so the result has others too.
pub fn pvcs_among<'s>(facts: &Facts<'s>, names: BTreeSet<&str>) -> Result<(Vec<&'s Claim>, Vec<Unknown>), Gap> {
    if names.len() > OPEN_AT_MOST
        && let Some(all) = optional(facts.list::<Claim>(None, Select::all()))?
    {
        let mut all = Vec::from_iter(all);
        all.sort_by_key(|it| it.metadata.creation_timestamp);
        return Ok((all, Vec::new()));
    }
    let opened = facts.each(names, |facts, name| pvcs_named(facts, name))?;
    Ok((opened.seen.into_iter().flat_map(|(_, it)| it).collect(), opened.blind))
}

/// Each with its StorageClass, and the failed reads.
pub(crate) fn waiting_pvcs<'s>(facts: &Facts<'s>) -> Result<(Vec<Unprovisioned<'s>>, Vec<Unknown>), Gap> {
    let (classes, rows) = both(ceph_classes(facts), facts.claims())?;
    let pending = rows.iter().filter(|row| row.status == "Pending" && classes.contains_key(row.storage_class.as_str()));
    let (pvcs, gaps) = pvcs_among(facts, pending.map(|row| row.name.as_str()).collect())?;
    let pvcs = pvcs.into_iter().filter_map(|pvc| Some((pvc, *classes.get(pvc.spec.storage_class_name.as_str())?)));
    Ok((pvcs.filter(|(pvc, class)| is_waiting(pvc, class)).collect(), gaps))
}

/// All of them, or the read that failed.
pub fn unprovisioned<'s>(facts: &Facts<'s>) -> Result<Vec<Unprovisioned<'s>>, Gap> {
    let (pvcs, mut gaps) = waiting_pvcs(facts)?;
    gaps.pop().map_or(Ok(pvcs), |it| Err(Gap::Unknown(it)))
}

pub fn is_waiting(pvc: &Claim, class: &StorageClass) -> bool {
    let waits_for_pod = class.volume_binding_mode == "WaitForFirstConsumer"
        && !pvc.metadata.annotations.contains_key("volume.kubernetes.io/selected-node");
    let gone = pvc.metadata.deletion_timestamp.is_some();
    pvc.status.phase == "Pending" && pvc.spec.volume_name.is_empty() && !waits_for_pod && !gone
}

/// Whether the provisioner has logged a denial since the PVC was created. Only read for a PVC that would otherwise get more time.
pub(crate) fn is_provisioner_denied(facts: &Facts<'_>, pvc: &Claim, class: &StorageClass) -> Result<bool, Gap> {
    let (facts, created) = (facts.fresh(), pvc.metadata.creation_timestamp);
    if !time::older(&facts, created, time::FIRST_RETRIES) {
        return Ok(false);
    }
    // It can provision without the permission to create Events.
    let denial = provisioner_line(&facts, &class.provisioner, |line| {
        let is_needed = refusal(&line.text).is_some_and(|it| it.resource != "events" && !it.is_of_watch());
        line.at >= created && is_needed && !knowledge::all().is_normal(&line.text)
    });
    Ok(denial?.is_some())
}

/// The last such line of one of a driver's provisioners.
pub(crate) fn provisioner_line(
    facts: &Facts<'_>,
    driver: &str,
    is_wanted: impl Fn(&LogLine) -> bool,
) -> Result<Option<Evidence>, Gap> {
    const PROVISIONER: &str = "csi-provisioner";
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let controllers = plugins.iter().filter(|it| it.is_controller() && it.driver() == driver);
    let pods = controllers.flat_map(|plugin| rows.iter().filter(|row| plugin.owns(row) && !row.is_replaced()));
    let logs = facts.each(pods, |facts, row| facts.log(&row.ns, &row.name, PROVISIONER))?;
    let found = logs.seen.iter().find_map(|(row, log)| {
        Some(Evidence::log(&row.ns, &row.name, PROVISIONER, log.lines.iter().rfind(|it| is_wanted(it))?))
    });
    failed(logs.blind).find(|_| found.is_none()).map_or(Ok(found), |it| Err(Gap::Unknown(it)))
}
