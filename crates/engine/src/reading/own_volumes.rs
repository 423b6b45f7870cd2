//! A driver logs about all its volumes. Only the lines about those of a finding are its evidence.

use std::collections::BTreeSet;

use super::observations::Observation;
use crate::check::{Finding, Place};
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{Claim, PersistentVolume};

const UUID: usize = 36;
/// More volumes than this are not read.
const OPENED: usize = 4;

/// Drops the lines that name only other volumes: by the name of the PV, or by the ID of the driver.
pub(super) fn retain(facts: &Facts<'_>, finding: &Finding, messages: &mut Vec<Observation>) -> Result<(), Gap> {
    let is_own = |pvc: &str| finding.at.contains(&Place::Volume(pvc.to_owned()));
    let is_about_volumes = finding.at.iter().any(|it| matches!(it, Place::Volume(_)));
    if !is_about_volumes || !messages.iter().any(|it| it.is_of_log() && uuids(it.text()).next().is_some()) {
        return Ok(());
    }
    let Some(rows) = optional(facts.volumes())? else { return Ok(()) };
    let rows = Vec::from_iter(rows.iter().filter(|it| is_own(&it.claim)));
    let pvs = facts.each(rows.iter().take(OPENED), |facts, it| facts.object::<PersistentVolume>("", &it.name))?;
    let handles = Vec::from_iter(pvs.seen.iter().filter_map(|(_, pv)| Some(&(*pv)?.spec.csi.volume_handle)));
    let pvcs = facts.at_hand::<Claim>().into_iter().map(|it| &it.metadata);
    let uids = pvcs.filter(|it| is_own(&format!("{}/{}", it.namespace, it.name))).map(|it| &it.uid);
    let texts = rows.iter().map(|it| &it.name).chain(handles.iter().copied()).chain(uids);
    let texts = texts.chain(finding.evidence.iter().map(|it| &it.excerpt));
    let own: BTreeSet<&str> = texts.flat_map(|it| uuids(it)).collect();
    let has_all_handles = !rows.is_empty() && handles.len() == rows.len();
    messages.retain(|it| {
        let text = it.text();
        let names_pv = text.match_indices("pvc-").any(|(at, _)| text[at + 4..].get(..UUID).is_some_and(is_uuid));
        let names_volume = names_pv || (has_all_handles && text.contains("Req-ID: 0001-"));
        !it.is_of_log() || !names_volume || own.is_empty() || uuids(text).any(|it| own.contains(it))
    });
    Ok(())
}

/// A UUID ends a name or an ID.
fn uuids(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    words.filter_map(|word| word.get(word.len().checked_sub(UUID)?..)).filter(|it| is_uuid(it))
}

fn is_uuid(text: &str) -> bool {
    text.bytes()
        .enumerate()
        .all(|(at, it)| if [8, 13, 18, 23].contains(&at) { it == b'-' } else { it.is_ascii_hexdigit() })
}
