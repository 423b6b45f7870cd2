//! Disks that were enlarged, and whose new space BlueStore takes for used: it keeps the list of what is free from before.

use crate::check::{Evidence, Finding, Remedy, Severity};
use crate::checks::osd::{of_osds, one_by_one};
use crate::cluster::osd::osds::names;
use crate::facts::Cluster;
use crate::objects::ceph::{OsdDf, OsdUsage};
use crate::say;
use crate::shell::Command;

/// Of a disk, more than a DB device adds, which counts as used as a whole.
const MUCH: f64 = 0.15;
const SHOWN: usize = 8;
const KIB_OF_GIB: f64 = 1_048_576.0;

fn ghost(osd: &OsdUsage) -> f64 {
    osd.kb_used - osd.kb_used_data - osd.kb_used_omap - osd.kb_used_meta
}

/// The OSDs that use far more than they hold.
pub(crate) fn find(usage: &OsdDf) -> Vec<&OsdUsage> {
    let is_reported = |osd: &&OsdUsage| osd.id >= 0 && osd.kb > 0.0 && osd.kb_used_data > 0.0;
    // The weight is that of the size at its birth.
    let has_grown = |osd: &&OsdUsage| osd.crush_weight * KIB_OF_GIB * 1024.0 < osd.kb * (1.0 - MUCH);
    usage.nodes.iter().filter(is_reported).filter(has_grown).filter(|osd| ghost(osd) > osd.kb * MUCH).collect()
}

pub(crate) fn finding(cluster: &Cluster, osds: &[&OsdUsage]) -> Option<Finding> {
    let ids = || osds.iter().map(|osd| osd.id);
    let summary = say!(
        "the disks of {} were expanded, and BlueStore counts the new space as used ({} GiB more than the data occupies)",
        names(ids().take(SHOWN)),
        format!("{:.0}", ghost(osds.first()?) / KIB_OF_GIB)
    );
    let remedy = Remedy::proved(say!(
        "force-kill each of these OSDs (kill -9 on its ceph-osd), one at a time and with all PGs clean each time: after an unclean shutdown it recomputes its free space at startup. Upgrade Ceph to 18.2.4 or later, or the next expanded disk will have the same problem"
    ));
    let kill = |id| {
        Command::disrupts(format!("kill -9 $(pgrep -f '^ceph-osd --foreground --id {id} ')"))
            .on(format!("the node of osd.{id}"))
    };
    let remedy = one_by_one(remedy, ids().take(SHOWN).map(kill));
    let told = osds.iter().take(4).map(|osd| {
        let [size, used, data] = [osd.kb, osd.kb_used, osd.kb_used_data].map(|kb| kb / KIB_OF_GIB);
        Evidence::ceph("osd df", format!("osd.{}: {size:.0} GiB, used {used:.0}, data {data:.0}", osd.id))
    });
    Some(of_osds(cluster, Severity::Warning, ids(), summary, remedy).detail("ghost").evidence(told))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_space_that_nothing_takes_is_a_ghost() {
        let osd = |crush_weight, kb_used| OsdUsage {
            crush_weight,
            kb: 1.5e9,
            kb_used,
            kb_used_data: 7e8,
            ..OsdUsage::default()
        };
        let found = |osd| !find(&OsdDf { nodes: vec![osd], ..OsdDf::default() }).is_empty();
        assert!(found(osd(0.93, 1.2e9)));
        assert!(!found(osd(0.93, 7.2e8)), "it uses what it holds");
        assert!(!found(osd(1.4, 1.2e9)), "it did not grow: a DB device");
    }
}
