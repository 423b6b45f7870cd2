//! OSDs that run, but were marked out.

use crate::check::{Evidence, Finding, Remedy, Severity};
use crate::checks::osd::of_osds;
use crate::cluster::ceph::health::failing_disks;
use crate::cluster::osd::by_osd;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::walk::{Stop, stopped_at, walk};
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap, optional};
use crate::objects::ceph::Status;
use crate::operation::CephChange;
use crate::say;

/// That is also how an OSD is drained before its removal, so it is a fault only if its data cannot move.
pub(crate) fn finding(facts: &Facts<'_>, status: &Status) -> Result<Option<Finding>, Gap> {
    if status.osdmap.num_in_osds.is_none_or(|count| count >= status.osdmap.num_up_osds) {
        return Ok(None);
    }
    let osds = walk(&by_osd(facts.osd_pods()?), None, Some(facts.osd_tree()?));
    let out: Vec<i64> = stopped_at(&osds, Stop::Out).iter().map(|osd| osd.id).collect();
    let states = &status.pgmap.pgs_by_state;
    let is_settled = states.iter().all(|it| it.state_name.starts_with("active+clean"));
    let Some(stuck) = states.iter().find(|it| is_settled && !out.is_empty() && it.state_name.contains("remapped"))
    else {
        return Ok(None);
    };
    let (cluster, who) = (facts.cluster()?, names(out.iter().copied()));
    let summary = say!("{} is up but marked out, and CRUSH finds no other place for its data", who);
    let failing = optional(facts.fresh().ceph_health())?.map(failing_disks).unwrap_or_default();
    let (failing, sound): (Vec<i64>, Vec<i64>) = out.iter().partition(|id| failing.contains(id));
    let replace = say!(
        "leave {} out, as Ceph reports that its disk is failing, and add an OSD in its failure domain. Keep it running until its data has moved",
        names(failing.iter().copied())
    );
    let remedy = Remedy::proved(match (&failing[..], &sound[..]) {
        ([], _) => say!("mark it in again; to remove it, first add another OSD in its failure domain"),
        (_, []) => replace,
        _ => say!("mark {} in again, but {}", names(sound.iter().copied()), replace),
    })
    .steps(sound.iter().map(|id| ceph(cluster, CephChange::MarkIn(id.to_string()))));
    let evidence = [
        Evidence::ceph("osd tree", format!("{who} up, out")),
        Evidence::ceph("status", format!("{} pgs {}", stuck.count, stuck.state_name)),
    ];
    Ok(Some(of_osds(cluster, Severity::Warning, out.iter().copied(), summary, remedy).detail("out").evidence(evidence)))
}
