//! Rook's Jobs. They have no revisions, and Rook keeps a prepare Job that is still active, whatever its settings say.

use super::{Workload, memory};
use crate::action::{Mutation, Object};
use crate::cluster::kube::pods::unschedulable;
use crate::facts::{Facts, Gap, kinds, optional};
use crate::objects::kube::{Pod, PodSpec};

/// Rook detects the version with the mons' placement before it updates any mon, so a healthy mon has the previous one.
pub(super) fn previous(facts: &Facts<'_>, job: &Workload<'_>) -> Result<Option<PodSpec>, Gap> {
    let mons = if job.component.selects_disks() { None } else { optional(facts.mon_pods())? };
    let Some(row) = mons.into_iter().flatten().find(|it| it.is_well()) else { return Ok(None) };
    Ok(optional(facts.pod(&row.ns, &row.name))?.map(|it| it.spec.clone()))
}

/// The deletions of the prepare Jobs that cannot get anywhere: their pod has no node, or is killed as it starts.
pub(crate) fn delete_stuck(facts: &Facts<'_>) -> Result<Vec<Mutation>, Gap> {
    let facts = facts.fresh();
    let rows = optional(facts.prepare_pods())?.unwrap_or_default().iter().filter(|it| !it.is_done());
    let pods = facts.each(rows, |facts, row| facts.pod(&row.ns, &row.name))?;
    let is_starved =
        |pod: &Pod| memory::is_killed(pod) && pod.spec.containers.iter().all(|it| memory::is_far_too_low(pod, it));
    let stuck = pods.seen.into_iter().map(|(_, pod)| pod).filter(|it| unschedulable(it).is_some() || is_starved(it));
    let jobs =
        stuck.filter_map(|pod| Some((&pod.metadata.namespace, pod.workload().filter(|(kind, _)| *kind == "Job")?.1)));
    Ok(jobs.map(|(ns, name)| Mutation::Delete(Object::new(kinds::JOB.kind, ns, name))).collect())
}
