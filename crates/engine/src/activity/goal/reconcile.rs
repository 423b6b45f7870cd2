//! Whether the operator has acted on a change. Until then, the change may still break something.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::activity::is_reconciled_since;
use crate::cluster::rook::operator::{DO_NOT_RECONCILE, operator_pod};
use crate::cluster::rook::rollout::CLOCK_SKEW;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::kube::Pod;
use crate::status::{Phase, reconcile, started_at, status};
use crate::subject::Subject;

/// One run of the operator's container. Each begins with a reconcile of everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorRun {
    pod: Option<String>,
    /// `None` unless it is running.
    started: Option<Timestamp>,
}

impl OperatorRun {
    pub fn read(facts: &Facts<'_>) -> Result<Self, Gap> {
        let Some(row) = operator_pod(facts)? else { return Ok(Self::default()) };
        let started = facts.object::<Pod>(&row.ns, &row.name)?.and_then(started_at);
        Ok(Self { pod: Some(row.name.clone()), started })
    }

    /// Whether this run, seen at that time, has been replaced by one that has yet to finish its first reconcile.
    pub fn is_replaced_by_unfinished(&self, facts: &Facts<'_>, seen: Timestamp) -> Result<bool, Gap> {
        let now = Self::read(facts)?;
        match now.started {
            _ if now == *self => Ok(false),
            Some(started) => Ok(!has_reconciled(facts, started.max(seen - CLOCK_SKEW))?),
            // The same pod crashes in a loop, which a diagnosis reports.
            None => Ok(now.pod != self.pod),
        }
    }
}

/// Whether a reconcile of the CephCluster has ended since then, in success or failure.
fn has_reconciled(facts: &Facts<'_>, since: Timestamp) -> Result<bool, Gap> {
    let (cluster, object) = (facts.cluster()?, facts.ceph_cluster()?);
    let status = status(facts, &Subject::object(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name))?;
    Ok(match status.phase {
        _ if object.metadata.labels.contains_key(DO_NOT_RECONCILE) => true,
        Phase::InProgress | Phase::NotFound => false,
        Phase::Failed => status.error.and_then(|it| it.at) >= Some(since),
        Phase::Current => {
            reconcile(facts)?.since >= Some(since)
                || is_reconciled_since(facts, kinds::CEPH_CLUSTER.kind, &cluster.name, since)?
        }
    })
}

/// The generation of one of Rook's resources, if the operator has yet to apply it.
pub fn unobserved(facts: &Facts<'_>, subject: &Subject) -> Result<Option<i64>, Gap> {
    let generations = match subject {
        // Not every role may get it by name.
        _ if subject.is(kinds::CEPH_CLUSTER) => {
            let cluster = facts.ceph_cluster()?;
            cluster.status.observed_generation.map(|observed| (observed, cluster.metadata.generation))
        }
        Subject::Object { kind, ns, name } if kind.group == kinds::CEPH_CLUSTER.group => {
            let whole = facts.whole(*kind, ns, name)?;
            whole.and_then(|it| it["status"]["observedGeneration"].as_i64().zip(it["metadata"]["generation"].as_i64()))
        }
        _ => None,
    };
    Ok(generations.filter(|(observed, wanted)| observed < wanted).map(|(_, wanted)| wanted))
}
