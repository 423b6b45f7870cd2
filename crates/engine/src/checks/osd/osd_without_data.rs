use std::collections::BTreeSet;

use super::of_osds;
use super::osd_capacity::wrong_weight;
use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy, Severity, Text};
use crate::checks::ceph::pool_unplaceable::set_class;
use crate::cluster::osd::by_osd;
use crate::cluster::osd::osds::names;
use crate::facts::{Cluster, Facts, Gap};
use crate::lang::listed;
use crate::objects::ceph::{OsdDf, OsdUsage};
use crate::say;

check! {
    /// # What it finds
    /// A new OSD is up and in, but holds no PGs.
    ///
    /// # What it looks at
    /// OSDs that were started in the last few days, are up and in, and hold no placement group, while the others hold
    /// ten or more each: their CRUSH weight and their device class. Three or more of a new class are informational.
    /// `ceph osd df` is run only if there are such new pods.
    ///
    /// # Why it matters
    /// Ceph does not complain, and the new disk is of no use. The other OSDs on its host carry its share, and fill up
    /// first.
    ///
    /// # Confirm by hand
    /// `ceph osd df tree`: the columns CLASS, WEIGHT and PGS.
    ///
    /// # Fix
    /// Give the OSD the device class that the pools' rules use, or a weight that matches its size. Ceph then moves data
    /// to it.
    ///
    /// # References
    /// Ceph: "CRUSH Maps", Device Classes. Rook: CRDs/Cluster/ceph-cluster-crd, `deviceClass`; issue 17227.
    "OSD018" "osd-without-data" Osd,
    needs: [OsdPods, OsdDf],
    breaks: OsdThere,
}

/// So many placement groups on each of the others are no accident.
const MANY: usize = 10;
/// One disk of another class was put in by mistake, or is taken for another kind.
const SEVERAL: usize = 3;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's OSDs run elsewhere"));
    }
    let osds = by_osd(facts.osd_pods()?);
    let is_suspect = |osd: &&crate::cluster::osd::OsdPods<'_>| {
        osd.rows.iter().any(|row| row.is_well() && row.is_young() && !row.is_new())
    };
    let young: BTreeSet<i64> = osds.values().filter(is_suspect).map(|osd| osd.id).collect();
    if young.is_empty() {
        return Ok(Answered::passed());
    }
    let usage = facts.osd_df()?;
    let (serving, empty) = parted(usage);
    let empty: Vec<&OsdUsage> = empty.into_iter().filter(|osd| young.contains(&osd.id)).collect();
    let groups = serving.iter().map(|osd| osd.pgs).fold(0, usize::saturating_add);
    if empty.is_empty() || groups < MANY * serving.len().max(1) {
        return Ok(Answered::passed());
    }
    let classes: BTreeSet<&str> = serving.iter().map(|osd| osd.device_class.as_str()).collect();
    let (weightless, weighty): (Vec<&OsdUsage>, Vec<&OsdUsage>) =
        empty.into_iter().partition(|osd| osd.crush_weight == 0.0);
    let strange: Vec<&OsdUsage> =
        weighty.into_iter().filter(|osd| !classes.contains(osd.device_class.as_str())).collect();
    let findings = [without_weight(cluster, &weightless), of_other_class(cluster, &strange, &classes)];
    Ok(Answered::judged(findings.into_iter().flatten().collect()))
}

/// The OSDs that hold data, and those that are up and in and hold none.
fn parted(usage: &OsdDf) -> (Vec<&OsdUsage>, Vec<&OsdUsage>) {
    let is_in = |osd: &&OsdUsage| osd.id >= 0 && osd.status == "up" && osd.reweight > 0.0;
    usage.nodes.iter().filter(is_in).partition(|osd| osd.pgs > 0)
}

fn of_other_class(cluster: &Cluster, osds: &[&OsdUsage], classes: &BTreeSet<&str>) -> Option<Finding> {
    let first = osds.first()?;
    let who = names(osds.iter().map(|osd| osd.id));
    let wanted = classes.first()?;
    let summary = say!(
        "{} holds no data: its device class is {}, and all pools keep their data on OSDs of class {}",
        who,
        &first.device_class,
        listed(classes.iter().copied())
    );
    let remedy = Remedy::proved(say!(
        "set its class to {} if its disk is as fast as the others; Ceph then moves data to it automatically. Set the same class in spec.storage of the CephCluster, so that it survives the next disk replacement",
        *wanted
    ));
    let set = |id| set_class(cluster, id, wanted).when(format!("if the disk of osd.{id} is as fast"));
    let remedy = remedy.steps(osds.iter().map(|osd| set(osd.id)));
    // Several disks of a new class were put in together, and their pool may come next.
    let severity = if osds.len() < SEVERAL { Severity::Warning } else { Severity::Info };
    Some(Finding { severity, ..finding(cluster, osds, summary, remedy) })
}

fn without_weight(cluster: &Cluster, osds: &[&OsdUsage]) -> Option<Finding> {
    osds.first()?;
    let summary = say!("{} holds no data: its CRUSH weight is 0", names(osds.iter().map(|osd| osd.id)));
    let remedy = Remedy::proved(say!(
        "ask whether someone is draining it on purpose. If not, set its weight to its size in TiB; Ceph then moves data to it automatically"
    ));
    let weights = osds.iter().map(|osd| wrong_weight::reweight(cluster, osd));
    let remedy = remedy.steps(weights.map(|reweight| reweight.when("if it is not being drained")));
    Some(finding(cluster, osds, summary, remedy))
}

fn finding(cluster: &Cluster, osds: &[&OsdUsage], summary: Text, remedy: Remedy) -> Finding {
    let seen = osds.iter().take(4).map(|osd| {
        let told = format!("osd.{} class {}, weight {}, 0 PGs", osd.id, osd.device_class, osd.crush_weight);
        Evidence::ceph("osd df", told)
    });
    of_osds(cluster, Severity::Warning, osds.iter().map(|osd| osd.id), summary, remedy).evidence(seen)
}
