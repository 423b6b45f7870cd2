//! Stale placement groups while all OSDs are up: the reports of their primaries do not reach the mgr.

use std::collections::BTreeSet;

use crate::check::{Finding, Place, Remedy};
use crate::cluster::ceph::health::acting;
use crate::cluster::osd::osds::{id_of, names};
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap, optional};
use crate::lang::listed;
use crate::objects::ceph::{HealthCheck, Status};
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

pub(crate) fn explain(
    facts: &Facts<'_>,
    code: &HealthCheck,
    status: &Status,
    finding: Finding,
) -> Result<Finding, Gap> {
    let stale = code.details().filter(|detail| detail.contains("stuck stale"));
    let primaries: BTreeSet<i64> = stale.filter_map(|detail| acting(detail).next()).collect();
    if primaries.is_empty() || status.osdmap.num_up_osds < status.osdmap.num_osds {
        return Ok(finding);
    }
    let rows = optional(facts.osd_pods())?.unwrap_or_default().iter().filter(|row| row.is_well());
    let running: Vec<_> = rows.filter(|row| id_of(row).is_some_and(|id| primaries.contains(&id))).collect();
    // Stale PGs of an OSD that was removed are lost data, not a fault of the network.
    if running.len() < primaries.len() {
        return Ok(finding);
    }
    let nodes: BTreeSet<&str> = running.iter().map(|row| row.node.as_str()).collect();
    let short = say!("{} on {} cannot be reached", names(primaries.iter().copied()), listed(nodes.iter().copied()));
    let cause = say!("{}: all OSDs are up, but the mgr gets no reports for these PGs", short).with_headline(short);
    let summary = finding.summary.clone().probably_because(cause);
    let remedy = Remedy::proved(say!(
        "test the network on {}: the firewall must allow ports 6800 to 7568, and the MTU must be the same on all links. If the network is healthy, fail over the mgr",
        listed(nodes.iter().copied())
    ))
    .step(Command::reads("kubectl rookdoctor probe"))
    .step(ceph(facts.cluster()?, CephChange::FailMgr).when("if the network is healthy"));
    let finding = finding.explained(summary, remedy).inferred();
    Ok(finding.at(primaries.iter().map(|id| Place::daemon("osd", id))).at(nodes.into_iter().map(Place::node)))
}
