//! The state that ends a finding. Silence, age and a changed id do not.

mod reconcile;

pub use reconcile::{OperatorRun, unobserved};
use serde::{Deserialize, Serialize};

use crate::activity::OperatorLog;
use crate::check::{Finding, Source, Text};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap, OPEN_AT_MOST, kinds};
use crate::objects::kube::Pod;
use crate::reads::Reads;
use crate::state::State;
use crate::status::{Phase, status};
use crate::subject::{Subject, of_finding};
use crate::{say, time};

/// The phases of a subject whose fault has ended.
const ENDED: [Phase; 2] = [Phase::Current, Phase::NotFound];

/// One part of a goal. It outlives the pods that a fix replaces, and journals store it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "target", rename_all = "camelCase")]
#[non_exhaustive]
pub enum Target {
    /// It is current, or has been deleted.
    Object {
        kind: String,
        ns: String,
        name: String,
    },
    /// It exists.
    Created {
        kind: String,
        ns: String,
        name: String,
    },
    /// The pod of a DaemonSet on this node is current.
    NodePod {
        ns: String,
        name: String,
        node: String,
    },
    /// It is current, or has been removed from Ceph.
    Daemon {
        kind: String,
        id: String,
    },
    Daemons {
        kind: String,
    },
    Pgs,
    /// The operator's log has no current error of this shape.
    OperatorError {
        shape: String,
    },
}

impl Target {
    /// A pod stands for its workload. `None` for a setting, and for a pod that is gone or will not run again.
    pub fn of(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Self>, Gap> {
        Ok(match subject.clone() {
            Subject::Object { ns, name, .. } if subject.is(kinds::POD) => {
                facts.object::<Pod>(&ns, &name)?.and_then(Self::of_pod)
            }
            Subject::Object { kind, ns, name } => Some(Self::Object { kind: kind.kind.to_owned(), ns, name }),
            Subject::Daemon { kind, id } => Some(Self::Daemon { kind, id }),
            Subject::Daemons(kind) => Some(Self::Daemons { kind }),
            Subject::Pgs => Some(Self::Pgs),
            // A pool has the status of the PGs and OSDs below it.
            Subject::Pool(_) | Subject::Secret { .. } | Subject::User(_) | Subject::Config(_) => None,
        })
    }

    fn of_pod(pod: &Pod) -> Option<Self> {
        let (ns, node) = (pod.metadata.namespace.clone(), pod.spec.node_name.clone());
        Some(match pod.workload() {
            Some(("DaemonSet", name)) if !node.is_empty() => Self::NodePod { ns, name: name.to_owned(), node },
            Some((kind @ ("Deployment" | "DaemonSet" | "Job"), name)) => {
                Self::Object { kind: kind.to_owned(), ns, name: name.to_owned() }
            }
            _ if pod.status.phase == "Failed" => return None,
            _ => Self::Object { kind: kinds::POD.kind.to_owned(), ns, name: pod.metadata.name.clone() },
        })
    }

    /// The errors of the operator that a finding rests on, if it quotes no state.
    pub fn of_errors(finding: &Finding) -> Vec<Self> {
        if !finding.evidence.iter().all(|it| it.source().is_message()) {
            return Vec::new();
        }
        let lines = finding.evidence.iter().filter(|it| matches!(it.source(), Source::Log { container: OPERATOR, .. }));
        lines.filter_map(|it| OperatorLog::shape_of(&it.excerpt)).map(|shape| Self::OperatorError { shape }).collect()
    }

    /// The state that is seen in its place; `None` if it is reached.
    pub fn unmet(&self, facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
        let named = |kind: &str, ns: &str, name: &str| {
            Subject::named(kind, ns, name).ok_or_else(|| Gap::NotOffered(format!("{kind} is not read")))
        };
        match self {
            Self::Object { kind, name, .. } if kind == kinds::CSI_DRIVER.kind => unmet_of_driver(facts, name),
            Self::Object { kind, ns, name } => unmet(facts, &named(kind, ns, name)?),
            Self::Created { kind, ns, name } => {
                let subject = named(kind, ns, name)?;
                let whole = subject.kind().map(|kind| facts.whole(kind, ns, name)).transpose()?.flatten();
                Ok(whole.is_none().then(|| say!("{} (does not exist)", subject.to_string())))
            }
            Self::NodePod { ns, name, node } => unmet_on_node(facts, ns, name, node),
            Self::Daemon { kind, id } => unmet(facts, &Subject::daemon(kind, id)),
            Self::Daemons { kind } => unmet(facts, &Subject::daemons(kind)),
            Self::Pgs => unmet(facts, &Subject::Pgs),
            Self::OperatorError { shape } => {
                let Some((_, log)) = operator_log(facts)? else {
                    return Ok(Some(say!("the operator has not started")));
                };
                let index = OperatorLog::new(facts, log);
                let last = log.lines.iter().rfind(|it| OperatorLog::shape_of(&it.text).as_ref() == Some(shape));
                let current = index.current(facts, last)?;
                Ok((!current.is_empty()).then(|| say!("the operator's last attempt has failed: {}", shape)))
            }
        }
    }
}

/// The subjects that must be current for a finding to end. The CephCluster is none: its status covers all that Rook does.
pub fn subjects(state: State, finding: &Finding) -> Vec<Subject> {
    let mut subjects = of_finding::subjects(state, finding);
    subjects.retain(|it| !it.is(kinds::CEPH_CLUSTER));
    subjects
}

/// Whether all of these were seen to be current, or to be deleted.
pub(crate) fn is_reached(facts: &Facts<'_>, subjects: &[Subject]) -> Result<bool, Gap> {
    all_are(facts, subjects, &ENDED)
}

pub(crate) fn are_current(facts: &Facts<'_>, subjects: &[Subject]) -> Result<bool, Gap> {
    all_are(facts, subjects, &[Phase::Current])
}

/// A subject that cannot be read is in no phase.
fn all_are(facts: &Facts<'_>, subjects: &[Subject], phases: &[Phase]) -> Result<bool, Gap> {
    // Of many, the rest is read only if the first are.
    let (first, rest) = subjects.split_at(subjects.len().min(OPEN_AT_MOST));
    let are = |subjects: &[Subject]| {
        let mut reads = Reads::default();
        let statuses = subjects.iter().filter_map(|it| reads.take(status(facts, it)));
        let others = statuses.filter(|it| !phases.contains(&it.phase)).count();
        let is_known = reads.failed.is_empty();
        reads.finish(is_known && others == 0)
    };
    Ok(are(first)? && are(rest)?)
}

fn unmet(facts: &Facts<'_>, subject: &Subject) -> Result<Option<Text>, Gap> {
    let status = status(facts, subject)?;
    Ok((!ENDED.contains(&status.phase)).then(|| say!("{} ({})", subject.to_string(), status.state)))
}

/// A CSIDriver object has no state of its own. The driver works once a controller and a node plugin are ready.
fn unmet_of_driver(facts: &Facts<'_>, driver: &str) -> Result<Option<Text>, Gap> {
    let plugins = Vec::from_iter(plugins(facts)?.into_iter().filter(|it| it.driver() == driver));
    let unready = [Plugin::is_controller, Plugin::is_node_plugin].into_iter().find_map(|role| {
        let mut own = plugins.iter().filter(|it| role(it));
        let is_new = |it: &Plugin<'_>| time::is_within(facts, it.metadata.creation_timestamp, time::FIRST_RETRIES);
        own.clone().find(|it| it.wanted > 0 || is_new(it)).filter(|_| own.all(|it| it.ready == 0))
    });
    Ok(unready.map(|it| say!("{} (no pod is ready)", it.object())))
}

fn unmet_on_node(facts: &Facts<'_>, ns: &str, name: &str, node: &str) -> Result<Option<Text>, Gap> {
    let mut sets = facts.daemon_sets()?.iter();
    let Some(set) = sets.find(|it| it.metadata.namespace == ns && it.metadata.name == name) else { return Ok(None) };
    let mut pods = facts.pods_where(ns, &set.pod_labels())?.iter().filter(|it| it.node == node);
    match pods.clone().find(|it| !it.is_replaced()).or_else(|| pods.next()) {
        Some(pod) => unmet(facts, &Subject::pod(pod)),
        // The node is gone, or no longer selected.
        None if set.status.current_number_scheduled >= set.status.desired_number_scheduled => Ok(None),
        None => Ok(Some(say!("{} (no pod on {})", Subject::object(kinds::DAEMON_SET, ns, name).to_string(), node))),
    }
}
