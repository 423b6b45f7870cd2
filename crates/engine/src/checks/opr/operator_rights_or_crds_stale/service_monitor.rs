//! The ServiceMonitor that `spec.monitoring.enabled` requests. The operator tries to create it once in each reconcile of the
//! CephCluster, and only logs a failure.

use crate::activity::recovering;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::kube::refusal::{Refusal, granted, refusal};
use crate::cluster::rook::operator::{operator, operator_object, restart};
use crate::facts::{Facts, Gap, LogLine, Select, Settled, Unknown, both, kinds};
use crate::objects::prometheus::ServiceMonitor;
use crate::reads::is_unrecorded;
use crate::state::State;
use crate::status::{Phase, reconcile};
use crate::subject::metadata::is_optional;
use crate::{say, time};

const NAME: &str = "rook-ceph-mgr";

pub(crate) enum Monitor<'s> {
    /// Monitoring is off, or the CRD is not installed.
    NotRequested,
    Exists(&'s ServiceMonitor),
    Missing,
    Unread(Unknown),
}

pub(crate) fn read<'s>(facts: &Facts<'s>) -> Result<Monitor<'s>, Gap> {
    if facts.ceph_cluster()?.spec.all["monitoring"]["enabled"] != true {
        return Ok(Monitor::NotRequested);
    }
    let named = Select::field(format!("metadata.name={NAME}"));
    match facts.list::<ServiceMonitor>(Some(&facts.cluster()?.ns), named) {
        Ok([monitor, ..]) => Ok(Monitor::Exists(monitor)),
        Ok([]) => Ok(Monitor::Missing),
        Err(Gap::Unknown(unknown)) => Ok(Monitor::Unread(unknown)),
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => Ok(Monitor::NotRequested),
        Err(wanted) => Err(wanted),
    }
}

impl Monitor<'_> {
    /// Whether the state says all that this line does: it is a refusal about ServiceMonitors, and no newer than the ServiceMonitor.
    pub fn covers(&self, line: &LogLine) -> bool {
        refusal(&line.text).is_some_and(|it| it.resource == kinds::SERVICE_MONITOR.plural)
            && match self {
                Self::NotRequested => false,
                Self::Exists(it) => line.at.is_some_and(|at| Some(at) <= it.metadata.creation_timestamp),
                Self::Missing | Self::Unread(_) => true,
            }
    }
}

/// `logged` is the operator's last refusal with its summary, and `grant` the remedy for a missing permission.
pub(crate) fn finding(
    facts: &Facts<'_>,
    monitor: &Monitor<'_>,
    logged: Option<(Evidence, Text)>,
    grant: Remedy,
    gaps: &mut Vec<Unknown>,
) -> Result<Option<Finding>, Gap> {
    let unread = match monitor {
        Monitor::NotRequested | Monitor::Exists(_) => return Ok(None),
        Monitor::Missing => None,
        Monitor::Unread(unknown) => Some(unknown),
    };
    let (denied, is_early) = both(denied(facts).settled(), is_early(facts))?;
    gaps.extend(unread.or(denied.as_ref().err()).filter(|it| !is_unrecorded(it) && !is_optional(it)).cloned());
    if is_early && logged.is_none() {
        return Ok(None);
    }
    let (line, refused) = logged.unzip();
    let (summary, remedy) = match (denied.unwrap_or(refused), unread) {
        (Some(denied), None) => (say!("{}: {}", problem(facts)?, denied), grant),
        (Some(denied), Some(_)) => (denied, grant),
        (None, None) => return not_retried(facts),
        (None, Some(_)) => return Ok(None),
    };
    // Rook before 1.17.3 ends the reconcile at such a refusal. Without one, nothing else fails for this.
    let state = if line.is_some() { State::OperatorMay } else { State::Advised };
    let finding = Finding::warning(operator_object(facts)?, summary, remedy).since(line.as_ref().and_then(|it| it.at));
    Ok(Some(with_state(facts, finding.evidence(line).denies(state), unread.is_none())?))
}

/// Whether the cluster is being installed, or monitoring has just been enabled.
fn is_early(facts: &Facts<'_>) -> Result<bool, Gap> {
    let meta = &facts.ceph_cluster()?.metadata;
    let enabled = meta.written_by(&["f:spec", "f:monitoring", "f:enabled"]).and_then(|it| it.time);
    let is_installing =
        reconcile(facts)?.phase != Phase::Current && time::is_within(facts, meta.creation_timestamp, time::ROLLOUT);
    Ok(is_installing || time::is_within(facts, enabled, time::FIRST_RETRIES))
}

/// The first request that RBAC does not allow the operator.
fn denied(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let cluster = facts.cluster()?;
    let Some(operator) = operator(facts)? else { return Ok(None) };
    let account = (cluster.operator_ns.as_str(), operator.spec.template.spec.service_account_name.as_str());
    for verb in ["get", "create"] {
        let request = Refusal::of(account, verb, kinds::SERVICE_MONITOR, &cluster.ns);
        if granted::is_denied(facts, &request)? {
            return Ok(Some(say!("the operator's service account cannot {} in {}", request.what(), cluster.ns)));
        }
    }
    Ok(None)
}

/// The permission or the CRD came after the last reconcile, or the ServiceMonitor was deleted.
fn not_retried(facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
    let object = facts.ceph_cluster()?;
    let remedy = Remedy::guided(say!(
        "restart the operator: it creates the ServiceMonitor only while it reconciles the CephCluster"
    ))
    .step(restart(&facts.cluster()?.operator_ns));
    let finding = Finding::warning(operator_object(facts)?, problem(facts)?, remedy).denies(State::Advised);
    let finding = with_state(facts, finding, true)?;
    let is_observed = object.status.observed_generation.is_none_or(|it| it >= object.metadata.generation);
    Ok(match reconcile(facts)?.phase {
        Phase::Current if is_observed => Some(finding),
        Phase::InProgress => Some(recovering(finding)),
        // The operator does not get there, which has its own finding.
        _ => None,
    })
}

fn object(facts: &Facts<'_>) -> Result<ObjectRef, Gap> {
    Ok(ObjectRef::new(kinds::SERVICE_MONITOR, &facts.cluster()?.ns, NAME))
}

fn problem(facts: &Facts<'_>) -> Result<Text, Gap> {
    Ok(say!("monitoring is enabled, but {} does not exist", object(facts)?))
}

fn with_state(facts: &Facts<'_>, finding: Finding, is_missing: bool) -> Result<Finding, Gap> {
    let monitor = object(facts)?;
    let enabled = Evidence::field(&ObjectRef::cluster(facts.cluster()?), "spec.monitoring.enabled", true);
    let missing = is_missing.then(|| Evidence::field(&monitor, "metadata", "no such ServiceMonitor"));
    Ok(finding.evidence([enabled]).evidence(missing).also([monitor]))
}
