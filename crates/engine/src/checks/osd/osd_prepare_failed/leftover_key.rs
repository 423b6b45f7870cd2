//! The key of a removed OSD, which keeps a new one from getting its id.

use crate::action::CephTask;
use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::osd::osd_ids;
use crate::cluster::rook::operator;
use crate::cure::commands::ceph_task;
use crate::facts::{Facts, Gap, LogLine, both, optional};
use crate::say;

/// `Error EEXIST: entity osd.3 exists but key does not match`
fn refused_id(error: &str) -> Option<i64> {
    error.split_once(" exists but key does not match")?.0.rsplit_once("entity osd.")?.1.parse().ok()
}

/// The finding of a job that has failed with this error, with the removal of the key if Ceph has it and no such OSD.
pub(crate) fn explain(facts: &Facts<'_>, error: Option<&LogLine>, finding: Finding) -> Result<Finding, Gap> {
    let Some(id) = error.and_then(|it| refused_id(&it.text)) else { return Ok(finding) };
    let (facts, name) = (&facts.fresh(), format!("osd.{id}"));
    let read = optional(both(osd_ids::is_free(facts, id), facts.osds_with_key()))?;
    if !read.is_some_and(|(is_free, keys)| is_free == Some(true) && keys.contains(&name)) {
        return Ok(finding);
    }
    let cluster = facts.cluster()?;
    let node = finding.at.iter().find_map(|it| it.as_node()).unwrap_or_default();
    let summary = say!("no new OSD can be created on {}: the key of the removed {} is still in Ceph", node, name);
    let remedy = Remedy::proved(say!(
        "remove the key of {} and restart the operator, which runs the prepare job again; the disk needs no wiping",
        name
    ))
    .step(ceph_task(cluster, CephTask::RemoveOsdKey(id)))
    .step(operator::restart(&cluster.operator_ns).after_that());
    let key = Evidence::ceph("auth ls", format!("{name}, which is not in the OSD map"));
    let (messages, state): (Vec<_>, Vec<_>) = finding.evidence.iter().cloned().partition(|it| it.source().is_log());
    Ok(Finding { evidence: [messages, vec![key], state].concat(), ..finding.explained(summary, remedy) }
        .lacks(Some(&[])))
}
