//! The cluster before a fix, to compare it with afterwards.

use std::collections::BTreeSet;

use jiff::Timestamp;
use rookdoctor_engine::goal::{OperatorRun, unobserved};
use serde::{Deserialize, Serialize};

use super::{Progress, cannot_look, code_of};
use crate::check::Severity;
use crate::diagnosis::decisions::CONFIG_MAP;
use crate::diagnosis::{Diagnosis, Outcome, Status};
use crate::facts::{Facts, Gap, Why, both, kinds, optional};
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::suppress;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Baseline {
    at: Timestamp,
    /// The ids of all warnings and critical findings.
    findings: BTreeSet<String>,
    /// The codes of the checks that lacked data.
    unknown: BTreeSet<String>,
    /// `None` if it could not be read.
    operator: Option<OperatorRun>,
    /// The generation of the CephCluster, if the operator was behind already.
    unobserved: Option<i64>,
}

impl Baseline {
    pub fn read(facts: &Facts<'_>, diagnosis: &Diagnosis) -> Result<Self, Gap> {
        let (operator, unobserved) = match ceph_cluster(facts)? {
            Some(cluster) => both(optional(OperatorRun::read(facts)), optional(unobserved(facts, &cluster)))?,
            None => (None, None),
        };
        let findings = diagnosis.findings.iter().filter(|it| it.finding.severity > Severity::Info);
        let unknown = diagnosis.outcomes.iter().filter(|it| !it.blind.is_empty());
        Ok(Self {
            at: facts.now(),
            findings: findings.map(|it| it.id.clone()).collect(),
            unknown: unknown.map(|it| it.check.code.to_owned()).collect(),
            operator,
            unobserved: unobserved.flatten(),
        })
    }

    /// For a baseline that is read after the fix: a finding of its check may be the same fault under another id.
    pub fn without_check_of(mut self, id: &str) -> Self {
        self.findings.retain(|it| code_of(it) != code_of(id));
        self
    }

    pub fn has_finding(&self, id: &str) -> bool {
        self.findings.contains(id)
    }

    /// The CephCluster, while the operator has yet to finish what began since: its own start, an edit, or a reconcile.
    pub fn unreconciled(&self, facts: &Facts<'_>) -> Result<Vec<String>, Gap> {
        let Some(cluster) = ceph_cluster(facts)? else { return Ok(Vec::new()) };
        let is_starting = self.operator.as_ref().map_or(Ok(false), |it| it.is_replaced_by_unfinished(facts, self.at));
        let (is_starting, (generation, status)) =
            both(is_starting, both(optional(unobserved(facts, &cluster)), optional(status(facts, &cluster))))?;
        let is_edited = generation.flatten() > self.unobserved;
        let is_running = status.is_some_and(|it| it.phase == Phase::InProgress && it.since >= Some(self.at));
        Ok(Vec::from_iter((is_starting || is_edited || is_running).then(|| super::not_reconciled(&cluster))))
    }

    /// A check that had an answer before, and has none now, may hide a new root cause.
    pub fn compare(&self, diagnosis: &Diagnosis, now: Timestamp) -> Progress {
        let text = diagnosis.suppressions.as_ref().ok().and_then(Option::as_deref);
        let suppressions = text.and_then(|it| suppress::parse(it, CONFIG_MAP).ok()).unwrap_or_default();
        let is_suppressed = |id: &str| suppressions.iter().any(|it| it.names(id) && !it.is_over(now));
        let roots = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]);
        let new = roots.filter(|it| !self.has_finding(&it.id) && !is_suppressed(&it.id));
        let new = Vec::from_iter(new.map(|it| format!("{}: {}", it.id, it.finding.summary.english())));
        let is_lost = |it: &&Outcome| {
            it.status == Status::Unknown
                && !self.unknown.contains(it.check.code)
                && it.blind.iter().any(|it| it.why != Why::NotCaptured)
        };
        match diagnosis.outcomes.iter().find(is_lost) {
            _ if !new.is_empty() => Progress::NewRootCauses(new),
            Some(outcome) => Progress::Unmet(vec![cannot_look(outcome.check.code, outcome.why())]),
            None => Progress::Reached,
        }
    }
}

/// `None` for ceph-csi without Rook.
fn ceph_cluster(facts: &Facts<'_>) -> Result<Option<Subject>, Gap> {
    let cluster = facts.cluster()?;
    Ok((!cluster.without_rook).then(|| Subject::object(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name)))
}
