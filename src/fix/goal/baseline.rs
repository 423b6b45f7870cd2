//! The cluster before a fix, to compare it with afterwards.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use rookdoctor_engine::activity::goal::{OperatorRun, unobserved};
use serde::{Deserialize, Serialize};

use super::{Progress, RootCause, cannot_look, code_of};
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
    /// The warnings and critical findings by id, each with the worst severity of itself and its consequences.
    findings: BTreeMap<String, Severity>,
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
        let findings = diagnosis.findings.iter().enumerate().filter(|(_, it)| it.finding.severity > Severity::Info);
        let findings = findings.map(|(at, it)| {
            let below = diagnosis.below(at).into_iter().map(|at| diagnosis.findings[at].finding.severity);
            (it.id.clone(), below.fold(it.finding.severity, Severity::max))
        });
        let unknown = diagnosis.outcomes.iter().filter(|it| !it.blind.is_empty());
        Ok(Self {
            at: facts.now(),
            findings: findings.collect(),
            unknown: unknown.map(|it| it.check.code.to_owned()).collect(),
            operator,
            unobserved: unobserved.flatten(),
        })
    }

    /// For a baseline that is read after the fix: a finding of its check may be the same fault under another id.
    pub fn without_check_of(mut self, id: &str) -> Self {
        self.findings.retain(|it, _| code_of(it) != code_of(id));
        self
    }

    pub fn has_finding(&self, id: &str) -> bool {
        self.findings.contains_key(id)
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

    /// A root cause that has got worse is new. A check that had an answer before, and has none now, may hide a new root cause.
    pub fn compare(&self, diagnosis: &Diagnosis, now: Timestamp) -> Progress {
        let text = diagnosis.suppressions.as_ref().ok().and_then(Option::as_deref);
        let suppressions = text.and_then(|it| suppress::parse(it, CONFIG_MAP).ok()).unwrap_or_default();
        let is_suppressed = |id: &str| suppressions.iter().any(|it| it.names(id) && !it.is_over(now));
        let roots = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]);
        let new = roots.filter(|it| self.findings.get(&it.id) < Some(&it.finding.severity) && !is_suppressed(&it.id));
        let new = Vec::from_iter(new.map(|it| RootCause {
            text: format!("{}: {}", it.id, it.finding.summary.english()),
            was_hidden: self.unknown.contains(it.check.code) && !self.has_finding(&it.id),
        }));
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
