//! Disks with an old OSD whose ID has been reused: Rook sees that the OSD exists and creates none.

use std::collections::BTreeMap;

use crate::cluster::osd::prepare_log::{Device, PrepareLog, Verdict};
use crate::cluster::osd::{OsdPods, env_of};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown};

/// The OSD ID reported for a device.
fn number(device: &Device<'_>) -> Option<i64> {
    match &device.verdict {
        Verdict::Ours { osd } => osd.strip_prefix("osd.")?.parse().ok(),
        _ => None,
    }
}

/// Tells such disks from those of the OSDs that run, by the UUID that each OSD has. Returns the reads that failed.
pub(crate) fn mark(
    facts: &Facts<'_>,
    logs: &mut [(&PodRow, PrepareLog<'_>)],
    present: &BTreeMap<i64, OsdPods<'_>>,
) -> Result<Vec<Unknown>, Gap> {
    let mut suspects = Vec::new();
    for (at, (pod, log)) in logs.iter().enumerate() {
        for (device, id) in log.devices.iter().enumerate().filter_map(|(at, device)| Some((at, number(device)?))) {
            let living = present.get(&id).and_then(|osd| osd.rows.iter().find(|row| row.is_well()));
            let is_twice = log.devices.iter().filter(|device| number(device) == Some(id)).count() > 1;
            suspects.extend(living.filter(|living| is_twice || living.node != pod.node).map(|it| (at, device, *it)));
        }
    }
    let pods = facts.each(suspects, |facts, (_, _, living)| facts.pod(&living.ns, &living.name))?;
    for ((at, device, living), pod) in pods.seen {
        let uuid = env_of(pod, "ROOK_OSD_UUID");
        let device = &mut logs[at].1.devices[device];
        let is_other = uuid.zip(device.uuid()).is_some_and(|(living, own)| !living.is_empty() && living != own);
        if let (true, Verdict::Ours { osd }) = (is_other, &device.verdict) {
            device.verdict = Verdict::Old { osd: osd.clone(), node: living.node.clone() };
        }
    }
    Ok(pods.blind)
}
