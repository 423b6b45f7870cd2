//! Failure reports about OSDs that a monitor keeps after the OSDs are up again. Ceph counts them as slow ops for ever.

use crate::action::{Mutation, Object};
use crate::check::{Cause, Summary};
use crate::check::{Evidence, Finding, Remedy, Source};
use crate::cluster::mon::mons;
use crate::facts::{Facts, Gap, MonPod, both, optional};
use crate::say;

/// Seconds after which Ceph counts an op as slow.
const SLOW: f64 = 30.0;

/// The finding with that cause, if all slow ops of this monitor are such reports.
pub(crate) fn explain(facts: &Facts<'_>, id: &str, finding: Finding) -> Result<Finding, Gap> {
    let (Some(status), Some(mons)) = both(optional(facts.ceph_status()), optional(mons(facts)))? else {
        return Ok(finding);
    };
    let is_over =
        status.osdmap.num_up_osds == status.osdmap.num_osds && status.quorum_names.len() == status.monmap.num_mons;
    let Some(mon) = mons.iter().find(|mon| is_over && mon.id == id && mon.runs()) else { return Ok(finding) };
    let Some(ops) = optional(facts.mon_ops(&MonPod { id, pod: &mon.pod.name }))? else { return Ok(finding) };
    let slow: Vec<&str> = ops.ops.iter().filter(|op| op.age >= SLOW).map(|op| op.description.as_str()).collect();
    let Some(first) = slow.first().filter(|_| slow.iter().all(|op| op.starts_with("osd_failure("))) else {
        return Ok(finding);
    };
    let summary = say!("the slow ops of mon.{} are old failure reports about OSDs that are up; no client waits", id);
    let summary = Summary::from(summary).with(Cause::Stated);
    let restart = Mutation::Restart(Object::pod(&mon.pod.ns, &mon.pod.name));
    let remedy = Remedy::proved(say!("restart mon.{}, which drops them", id)).step(restart.into());
    let evidence = Evidence::new(Source::AdminSocket { daemon: &format!("mon.{id}") }, "ops", first);
    Ok(finding.explained(summary, remedy).evidence([evidence]))
}
