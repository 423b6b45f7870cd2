//! OSDs whose CRUSH weight is not that of their size: Ceph spreads data by weight, and so fills the others first.

use crate::action::CephTask;
use crate::check::{Evidence, Finding, Place, Remedy};
use crate::cure::commands::ceph_task;
use crate::facts::Cluster;
use crate::lang::listed;
use crate::objects::ceph::{OsdDf, OsdUsage};
use crate::say;
use crate::shell::Command;

/// A weight of 1 equals 1 TiB, here in KiB.
const TIB: f64 = 1_073_741_824.0;
/// How far a weight may be off without anybody noticing.
const OFF: f64 = 1.35;

/// The OSDs whose weight is far from their size, where that of others is not.
pub(crate) fn find(usage: &OsdDf) -> Vec<&OsdUsage> {
    let is_known = |osd: &&OsdUsage| osd.id >= 0 && osd.kb > 0.0 && osd.crush_weight > 0.0 && osd.reweight > 0.0;
    let is_off = |osd: &&OsdUsage| {
        let share = osd.crush_weight / (osd.kb / TIB);
        !(1.0 / OFF..=OFF).contains(&share)
    };
    let (off, right): (Vec<&OsdUsage>, Vec<&OsdUsage>) = usage.nodes.iter().filter(is_known).partition(is_off);
    // A lowered weight on an OSD that is fuller than others is intentional.
    let average = usage.summary.average_utilization;
    let is_small = |osd: &OsdUsage| osd.crush_weight < osd.kb / TIB;
    let misled = off.into_iter().filter(|osd| is_small(osd) == (osd.utilization <= average));
    if right.is_empty() { Vec::new() } else { misled.collect() }
}

/// The command that gives an OSD the weight of its size.
pub(crate) fn reweight(cluster: &Cluster, osd: &OsdUsage) -> Command {
    ceph_task(cluster, CephTask::CrushWeight { osd: osd.id, weight: format!("{:.5}", osd.kb / TIB) })
}

pub(crate) fn blamed(cluster: &Cluster, osds: &[&OsdUsage], finding: Finding) -> Finding {
    const SHOWN: usize = 12;
    let names = listed(osds.iter().take(SHOWN).map(|osd| format!("osd.{}", osd.id)));
    let summary = say!(
        "{}; the CRUSH weight of {} does not match their size, as happens when a disk is expanded, so data is distributed unevenly",
        finding.summary,
        names
    );
    let remedy = Remedy::proved(say!(
        "reweight these OSDs to match their size: Ceph then rebalances automatically, which takes hours and needs no new disk. Do it one at a time if clients must not be affected"
    ));
    let step = |osd| reweight(cluster, osd).when("if the OSD is healthy and was not drained on purpose");
    let remedy = remedy.steps(osds.iter().take(SHOWN).map(|osd| step(osd)));
    let told = osds
        .iter()
        .take(SHOWN)
        .map(|osd| format!("osd.{}: weight {:.3}, size {:.3} TiB", osd.id, osd.crush_weight, osd.kb / TIB));
    finding
        .explained(summary, remedy)
        .at(osds.iter().map(|osd| Place::daemon("osd", osd.id)))
        .evidence([Evidence::ceph("osd df", told.collect::<Vec<_>>().join("; "))])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_weight_that_differs_from_those_of_others_is_wrong() {
        let osd = |id, crush_weight| OsdUsage { id, crush_weight, kb: TIB, reweight: 1.0, ..OsdUsage::default() };
        let found = |weights: &[f64]| {
            let nodes = (0..).zip(weights).map(|(id, weight)| osd(id, *weight)).collect();
            let usage = OsdDf { nodes, ..OsdDf::default() };
            find(&usage).iter().map(|osd| osd.id).collect::<Vec<_>>()
        };
        assert_eq!(found(&[0.5, 1.0, 1.0]), [0]);
        assert_eq!(found(&[0.9, 1.0, 1.1]), [0; 0]);
        assert_eq!(found(&[0.5, 0.5, 0.5]), [0; 0]);
        assert_eq!(found(&[0.0, 1.0, 1.0]), [0; 0]);
    }
}
