//! OSD ids that were allocated for no disk, as a prepare job leaves them that ends before it has written anything.

use crate::action::CephTask;
use crate::check::{Evidence, Finding, Remedy};
use crate::checks::osd::osds_at;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::prepare_log::{CONTAINER, parse};
use crate::cure::commands::ceph_task;
use crate::facts::{Facts, Gap, Log, both, optional};
use crate::objects::ceph::Osd;
use crate::route::disk::jobs::is_of;
use crate::say;
use crate::status::{Phase, reconcile};

/// The finding about OSDs without a Deployment, with their purge if all are such ids.
pub(crate) fn explain(facts: &Facts<'_>, mut finding: Finding) -> Result<Finding, Gap> {
    let ids = osds_at(&finding);
    if optional(are_unused(&facts.fresh(), &ids))? != Some(true) {
        return Ok(finding);
    }
    let (cluster, who) = (facts.cluster()?, names(ids.iter().copied()));
    let summary = say!("{} has never been up, and no prepare job has found a disk for it", who);
    let remedy = Remedy::proved(say!("purge {}, which holds no data; nothing has to be restarted or replaced", who))
        .steps(ids.iter().map(|id| ceph_task(cluster, CephTask::PurgeNewOsd(*id))));
    finding
        .evidence
        .splice(..0, ids.iter().map(|id| Evidence::ceph("osd dump", format!("osd.{id} exists,new up_from 0"))));
    Ok(finding.explained(summary, remedy).lacks(Some(&[])))
}

/// Whether they have never been up, and every prepare job has finished without a trace of them or a disk that it skipped.
fn are_unused(facts: &Facts<'_>, ids: &[i64]) -> Result<bool, Gap> {
    let osds = Vec::from_iter(facts.osd_dump()?.osds.iter().filter(|it| ids.contains(&it.osd) && it.is_new()));
    if ids.is_empty() || osds.len() < ids.len() {
        return Ok(false);
    }
    let ((jobs, pods), operator) = both(both(facts.prepare_jobs(), facts.prepare_pods()), reconcile(facts))?;
    let have_finished = !pods.is_empty() && pods.len() >= jobs.len() && pods.iter().all(|it| it.is_done());
    if !have_finished || operator.phase == Phase::InProgress {
        return Ok(false);
    }
    // A job that was deleted shows nothing.
    let (cluster, running) = both(facts.ceph_cluster(), facts.osd_pods())?;
    let storage = &cluster.spec.storage;
    let listed = storage.nodes.iter().filter(|_| !storage.use_all_nodes).map(|it| it.name.as_str());
    let with_osds = running.iter().filter(|it| it.placed && storage.claims() == 0).map(|it| it.node.as_str());
    if pods.len() < storage.claims() || !listed.chain(with_osds).all(|node| pods.iter().any(|it| is_of(it, node))) {
        return Ok(false);
    }
    let logs = facts.each(pods, |facts, pod| facts.log(&pod.ns, &pod.name, CONTAINER))?;
    Ok(logs.seen.len() == pods.len() && logs.seen.iter().all(|(_, log)| has_no_trace(log, &osds)))
}

fn has_no_trace(log: &Log, osds: &[&Osd]) -> bool {
    log.first("discovering hardware").is_some()
        && osds.iter().all(|it| !it.uuid.is_empty() && log.last(&it.uuid).is_none())
        && parse(log).asked().next().is_none()
}
