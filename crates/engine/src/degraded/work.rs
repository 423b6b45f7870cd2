//! The routine work during which Ceph is degraded: a drain, an install, an upgrade, a boot, a rollout or a recovery.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};

use super::upgrade::Upgrade;
use super::{Degradation, Kind};
use crate::check::outcome::Placed;
use crate::check::{Place, Text};
use crate::cluster::node::budgets::{covers, pods_on, tight};
use crate::cluster::node::maintenance::{cordoned_at, in_maintenance};
use crate::facts::Facts;
use crate::facts::tables::PodRow;
use crate::lang::listed;
use crate::objects::kube::Node;
use crate::state::State;
use crate::status::{Phase, reconcile};
use crate::{say, time};

const INSTALL: SignedDuration = SignedDuration::from_hours(1);
const FIRST_DAEMONS: SignedDuration = SignedDuration::from_mins(8);

const RECOVERING: [&str; 8] =
    ["peering", "activating", "creating", "premerge", "recovering", "recovery_wait", "backfilling", "backfill_wait"];

const STALLED: [&str; 4] = ["backfill_toofull", "recovery_toofull", "backfill_unfound", "recovery_unfound"];

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Work {
    /// `None` if no work is seen.
    pub summary: Option<Text>,
    pub since: Option<Timestamp>,
    /// The step that a person has to take to end it.
    pub waits_for: Option<Text>,
}

pub(super) fn in_progress(facts: &Facts<'_>, degradations: &[Degradation], findings: &[Placed]) -> Work {
    let daemons: BTreeSet<Place> = degradations.iter().filter_map(|it| it.daemon.clone()).map(Place::Daemon).collect();
    let about = findings.iter().filter(|it| it.finding.at.iter().any(|place| daemons.contains(place)));
    let nodes: BTreeSet<&str> = about.flat_map(|it| &it.finding.at).filter_map(Place::as_node).collect();
    let is_down = degradations.iter().any(|it| matches!(it.kind, Kind::MonDown | Kind::OsdDown));
    let is_of_pgs =
        degradations.iter().any(|it| matches!(it.kind, Kind::PgsDegraded | Kind::PgsInactive | Kind::PgsInconsistent));
    let work = planned(facts)
        .or_else(|| drain(facts, &nodes))
        .or_else(|| boot(facts, &nodes, findings))
        .or_else(|| install(facts, true))
        .or_else(|| upgrade(facts))
        .or_else(|| if is_down { None } else { recovery(facts) })
        .or_else(|| rollout(facts))
        .or_else(|| restart(facts, &daemons, is_of_pgs))
        .unwrap_or_default();
    Work { since: work.since.or_else(|| last_change(facts, degradations)), ..work }
}

/// The work that shows while nothing is degraded.
pub(super) fn without_degradation(facts: &Facts<'_>) -> Work {
    install(facts, false).or_else(|| upgrade(facts)).unwrap_or_default()
}

fn planned(facts: &Facts<'_>) -> Option<Work> {
    let status = crate::planned::Status::read(facts).ok()??;
    Some(Work { summary: Some(status.progress()), since: Some(status.started_at), waits_for: None })
}

/// A CephCluster is Ready before its OSDs are up, and before its filesystems and object stores exist.
fn install(facts: &Facts<'_>, is_degraded: bool) -> Option<Work> {
    let cluster = facts.ceph_cluster().ok().filter(|it| !it.spec.external.enable)?;
    let since = cluster.metadata.creation_timestamp?;
    let is_within = |time| time::is_within(facts, Some(since), time);
    let is_on = if cluster.was_ready() { is_degraded && is_within(FIRST_DAEMONS) } else { is_within(INSTALL) };
    let ready = |pods: Result<&[PodRow], _>| {
        let pods = Vec::from_iter(pods.ok()?.iter().filter(|it| !it.is_replaced() && !it.name.contains("-canary-")));
        Some((pods.iter().filter(|it| it.is_well()).count(), pods.len()))
    };
    let ((mons, _), (mgrs, _), (osds, all_osds)) =
        (ready(facts.mon_pods())?, ready(facts.mgr_pods())?, ready(facts.osd_pods())?);
    let osds = if all_osds == 0 { say!("no OSD yet") } else { say!("{} of {} OSDs", osds, all_osds) };
    let all_mons = if cluster.spec.mon.count == 0 { 3 } else { cluster.spec.mon.count };
    let summary = say!(
        "the install (Ready: {} of {} mons, {} of {} mgrs, {})",
        mons,
        all_mons,
        mgrs,
        cluster.spec.mgr.count.max(1),
        osds
    );
    is_on.then_some(Work { summary: Some(summary), since: Some(since), waits_for: None })
}

/// Images also differ for good, where a Deployment has its own.
fn upgrade(facts: &Facts<'_>) -> Option<Work> {
    let status = reconcile(facts).ok().filter(|it| it.phase == Phase::InProgress)?;
    let upgrade = Upgrade::read(facts).ok().filter(|it| it.behind() > 0)?;
    let (all, behind) = (upgrade.daemons.len(), upgrade.behind());
    let summary = say!("the upgrade to {} ({} of {} daemons have it)", upgrade.target, all - behind, all);
    Some(Work { summary: Some(summary), since: status.since, waits_for: None })
}

fn drain(facts: &Facts<'_>, nodes: &BTreeSet<&str>) -> Option<Work> {
    let cordoned = facts.nodes().ok()?.iter().filter(|it| it.is_cordoned()).map(|it| it.name.as_str());
    let cordoned: Vec<&str> = cordoned.collect();
    // A gateway or an MDS that was evicted is on no node.
    let recent = if nodes.is_empty() { in_maintenance(facts).unwrap_or_default() } else { BTreeSet::new() };
    let cordoned = Vec::from_iter(cordoned.into_iter().filter(|name| nodes.contains(name) || recent.contains(name)));
    let since = cordoned.iter().filter_map(|name| cordoned_at(facts.object::<Node>("", name).ok()??)).min();
    (!cordoned.is_empty()).then(|| Work {
        summary: Some(match blocked_drain(facts, &cordoned) {
            Some((node, budget)) => say!(
                "the drain of {}, for which PodDisruptionBudget {} blocks that of {}",
                listed(&cordoned),
                budget,
                node
            ),
            None => say!("the drain of {}", listed(&cordoned)),
        }),
        since,
        waits_for: Some(say!("{} uncordoned", listed(&cordoned))),
    })
}

/// Another cordoned node, and the budget that keeps one of its pods there.
fn blocked_drain<'s>(facts: &Facts<'s>, drained: &[&str]) -> Option<(&'s str, &'s str)> {
    let (budgets, _) = tight(facts).ok()?;
    let mut others = facts.nodes().ok()?.iter().filter(|it| it.is_cordoned() && !drained.contains(&it.name.as_str()));
    others.find_map(|node| {
        let pods = pods_on(facts, &node.name).ok()?;
        let budget = budgets.iter().find(|it| pods.iter().any(|pod| pod.is_ready() && covers(it, pod)))?;
        Some((node.name.as_str(), budget.metadata.name.as_str()))
    })
}

fn boot(facts: &Facts<'_>, nodes: &BTreeSet<&str>, findings: &[Placed]) -> Option<Work> {
    let boots = findings.iter().filter(|it| it.state() == State::Booted);
    let boots = boots.filter_map(|it| Some((it.finding.since?, it.finding.at.first()?.as_node()?)));
    let (since, node) = boots.filter(|(_, node)| nodes.contains(node)).max()?;
    let work = Work { summary: Some(say!("the boot of {}", node)), since: Some(since), waits_for: None };
    (!time::older(facts, work.since, time::RECOVERY)).then_some(work)
}

fn recovery(facts: &Facts<'_>) -> Option<Work> {
    let is_recovering =
        facts.ceph_status().ok()?.pgmap.pgs_by_state.iter().any(|it| it.has_any(&RECOVERING) && !it.has_any(&STALLED));
    is_recovering.then(|| Work { summary: Some(say!("peering or recovery of PGs")), ..Work::default() })
}

fn rollout(facts: &Facts<'_>) -> Option<Work> {
    let status = reconcile(facts).ok().filter(|it| it.phase == Phase::InProgress)?;
    Some(Work {
        summary: Some(say!("a rollout by the operator ({})", status.state)),
        since: status.since,
        waits_for: None,
    })
}

/// A new pod of a daemon that is down, or of any OSD if all daemons are back and the PGs are not.
fn restart(facts: &Facts<'_>, daemons: &BTreeSet<Place>, is_of_pgs: bool) -> Option<Work> {
    let mut new = [("mon", facts.mon_pods()), ("osd", facts.osd_pods())].into_iter().flat_map(|(kind, pods)| {
        let pods = pods.unwrap_or_default().iter().filter(|pod| pod.has_started_within(time::RECOVERY));
        pods.filter_map(move |pod| Some((kind, pod.daemon_id(&format!("rook-ceph-{kind}-"))?)))
    });
    let (kind, id) = new.find(|&(kind, id)| {
        daemons.contains(&Place::daemon(kind, id)) || (daemons.is_empty() && is_of_pgs && kind == "osd")
    })?;
    Some(Work { summary: Some(say!("the start of {}", format!("{kind}.{id}"))), ..Work::default() })
}

/// The last election if a mon is down, or else the last time that an OSD went up or down, unless that was long ago.
/// PGs also peer or turn inconsistent without either.
fn last_change(facts: &Facts<'_>, degradations: &[Degradation]) -> Option<Timestamp> {
    let status = &facts.ceph_status().ok()?.whole;
    let second = match degradations.first()?.kind {
        Kind::MonDown => facts.now().as_second().checked_sub(status["quorum_age"].as_i64()?)?,
        Kind::MgrDown | Kind::MdsDown | Kind::RgwDown => return None,
        _ if degradations.iter().all(|it| matches!(it.kind, Kind::PgsInactive | Kind::PgsInconsistent)) => return None,
        _ => status["osdmap"]["osd_up_since"].as_i64()?,
    };
    Timestamp::from_second(second).ok().filter(|at| !time::older(facts, Some(*at), time::MAINTENANCE))
}
