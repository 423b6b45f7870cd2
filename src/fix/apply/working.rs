//! What worked before a plan must still work after it, also once the operator has reconciled.

use std::collections::BTreeSet;

use jiff::Timestamp;
use rookdoctor_engine::activity::goal::unobserved;
use rookdoctor_engine::status::{Phase, status};
use rookdoctor_engine::subject::Subject;

use crate::facts::{Facts, Gap, OPEN_AT_MOST, Unknown, both, kinds, optional};
use crate::fix::goal;
use crate::fix::review::starts_reconcile;
use crate::fix::{Act, Plan};
use crate::objects::kube::DaemonSet;

/// Begins an entry of `Ended::NotVerified` about something that worked before the fix. Journals store it.
pub(crate) const BROKEN: &str = "worked before, and has failed: ";

const SILENT: &str = "Ceph (it does not answer)";

pub(crate) fn is_worse(left: &[String]) -> bool {
    left.iter().any(|it| it.starts_with(BROKEN))
}

/// Whether all that has failed is that Ceph does not answer, as while the network of its pods comes back.
pub(super) fn is_only_silent(left: &[String]) -> bool {
    let mut broken = left.iter().filter_map(|it| it.strip_prefix(BROKEN)).peekable();
    broken.peek().is_some() && broken.all(|it| it == SILENT)
}

/// The workloads in a plan's reach that have all their replicas, and what Ceph has up.
#[derive(Default)]
pub(super) struct Working {
    ready: BTreeSet<Subject>,
    ceph: Option<Ceph>,
}

#[derive(Clone, Copy)]
struct Ceph {
    mons: usize,
    osds: u64,
    are_pgs_active: bool,
    at: Timestamp,
}

impl Working {
    /// What cannot be read before the plan is not compared.
    pub fn read(facts: &Facts<'_>, plan: &Plan) -> Result<Self, Gap> {
        let cluster = facts.cluster()?;
        let patched = plan.steps.iter().filter_map(|step| match &step.act {
            Act::Patch { object, .. } if object.kind == kinds::DEPLOYMENT.kind => Some(&object.namespace),
            _ => None,
        });
        let namespaces = BTreeSet::from_iter(patched.chain([&cluster.ns, &cluster.operator_ns]));
        let deployments = facts.each(namespaces, |facts, ns| facts.deployments_of(ns));
        let (deployments, (sets, ceph)) =
            both(deployments, both(optional(facts.daemon_sets()), optional(facts.ceph_status())))?;
        let deployments = deployments.seen.into_iter().flat_map(|(ns, rows)| {
            rows.iter()
                .map(move |it| (Subject::object(kinds::DEPLOYMENT, ns, &it.name), it.ready.0 >= it.ready.1.max(1)))
        });
        let is_written = |name: &str| {
            plan.steps.iter().any(|step| {
                matches!(&step.act, Act::Patch { object, .. } | Act::Delete { object, .. } if object.name.starts_with(name))
            })
        };
        let is_in_reach = |it: &&DaemonSet| {
            [&cluster.ns, &cluster.operator_ns].contains(&&it.metadata.namespace) || is_written(&it.metadata.name)
        };
        let sets = sets.unwrap_or_default().iter().filter(is_in_reach).map(|it| {
            let subject = Subject::object(kinds::DAEMON_SET, &it.metadata.namespace, &it.metadata.name);
            (subject, it.status.number_ready >= it.status.desired_number_scheduled.max(1))
        });
        let ready = deployments.chain(sets).filter_map(|(subject, is_ready)| is_ready.then_some(subject));
        let mut working = Self { ready: ready.collect(), ceph: None };
        working.ceph = ceph.map(|it| Ceph {
            at: facts.now(),
            mons: it.quorum_names.len(),
            osds: it.osdmap.num_up_osds as u64,
            are_pgs_active: !it.pgmap.pgs_by_state.iter().any(|it| it.is_inactive()),
        });
        Ok(working)
    }

    /// What has failed since, or is not back yet.
    pub fn lost(&self, facts: &Facts<'_>, plan: &Plan) -> Result<Vec<String>, Gap> {
        let (now, mut lost) = both(Self::read(facts, plan), unreconciled(facts, plan))?;
        // One that is missing now may be deleted, or unreadable: its status tells which.
        let mut suspects = Vec::from_iter(self.ready.difference(&now.ready).cloned());
        match (self.ceph, now.ceph) {
            (Some(before), Some(now)) => {
                suspects.extend((now.mons < before.mons).then(|| Subject::daemons("mon")));
                suspects.extend((now.osds < before.osds).then(|| Subject::daemons("osd")));
                suspects.extend((before.are_pgs_active && !now.are_pgs_active).then_some(Subject::Pgs));
            }
            (Some(_), None) => lost.push(format!("{BROKEN}{SILENT}")),
            (None, _) => {}
        }
        let mut statuses = Vec::new();
        for some in suspects.chunks(OPEN_AT_MOST) {
            let read = facts.each(some.to_vec(), status)?;
            lost.extend(read.blind.iter().map(cannot_look));
            statuses.extend(read.seen);
        }
        lost.extend(statuses.into_iter().filter_map(|(subject, it)| match it.phase {
            // Ceph takes a while to notice a daemon that had failed before.
            Phase::Failed
                if matches!(subject, Subject::Daemons(_))
                    && it.since.zip(self.ceph).is_some_and(|(since, before)| since < before.at) =>
            {
                None
            }
            Phase::Failed => Some(format!("{BROKEN}{subject} ({})", it.state.english())),
            Phase::InProgress => Some(format!("{subject} ({})", it.state.english())),
            Phase::Current | Phase::NotFound => None,
        }));
        Ok(lost)
    }
}

/// The resources of Rook with changes that the operator has not yet applied. One that is started applies those of others, too.
fn unreconciled(facts: &Facts<'_>, plan: &Plan) -> Result<Vec<String>, Gap> {
    let patched = plan.steps.iter().filter_map(|step| match &step.act {
        Act::Patch { object, .. } => Some(Subject::object(object.known()?, &object.namespace, &object.name)),
        _ => None,
    });
    let cluster = facts.cluster()?;
    let cluster = starts_reconcile(plan).then(|| Subject::object(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name));
    let read = facts.each(BTreeSet::from_iter(patched.chain(cluster)), unobserved)?;
    let behind = read.seen.iter().filter(|(_, generation)| generation.is_some());
    Ok(behind.map(|(subject, _)| goal::not_reconciled(subject)).chain(read.blind.iter().map(cannot_look)).collect())
}

fn cannot_look(unknown: &Unknown) -> String {
    goal::cannot_look(&unknown.fact, &unknown.why)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silence_gets_more_time_only_if_nothing_else_has_failed() {
        let [silent, mon] = [SILENT, "Deployment rook-ceph-mon-a"].map(|it| format!("{BROKEN}{it}"));
        assert!(is_only_silent(&[silent.clone(), "OSD009 (cannot look: timeout)".into()]));
        assert!(!is_only_silent(&[silent, mon]) && !is_only_silent(&[]));
    }
}
