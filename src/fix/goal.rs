//! The one test of success: for plans, guided steps, `guard` and `--wait`.
//!
//! A goal is read before anything is changed. It holds when the subjects and consumers of a finding and of its consequences are
//! current, their checks agree, and the operator has reconciled. A whole diagnosis must then have no new root cause.

mod baseline;
mod incident;

use std::time::Duration;

use rookdoctor_engine::activity::goal::Target;
use serde::{Deserialize, Serialize};

use self::baseline::Baseline;
use self::incident::Part;
use crate::checks;
use crate::diagnosis::{Diagnosis, Placed, Scope, ask, diagnose};
use crate::facts::{Cluster, Facts, Gap, Source, both, kinds};
use crate::fix::apply::unseen;
use crate::fix::journal::Begun;
use crate::fix::propose::consequences;
use crate::fix::{Act, Plan};
use crate::subject::Subject;

/// For the reads of one decision: well below the duration of a fix's Lease.
const TIMEOUT: Duration = Duration::from_secs(45);

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Goal {
    finding: Part,
    consequences: Part,
    before: Baseline,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    Reached,
    /// The states that are seen in its place, and the reads that failed.
    Unmet(Vec<String>),
    /// The goal holds, but the cluster has these root causes, which it did not have before.
    NewRootCauses(Vec<RootCause>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RootCause {
    /// Its id and summary.
    pub text: String,
    /// Its check lacked data before, so it may be older than the fix.
    pub was_hidden: bool,
}

impl Goal {
    pub async fn read(source: &dyn Source, diagnosis: &Diagnosis, placed: &Placed) -> Result<Self, Gap> {
        let cluster = diagnosis.cluster.as_ref().ok_or_else(|| Gap::NotOffered("there is no CephCluster".into()))?;
        let below = consequences(diagnosis, placed);
        let incident = [&[placed], &below[..]].concat();
        ask(source, cluster, TIMEOUT, |facts| {
            let parts = both(
                Part::read(facts, diagnosis, &[placed], &incident),
                Part::read(facts, diagnosis, &below, &incident),
            );
            let ((finding, consequences), before) = both(parts, Baseline::read(facts, diagnosis))?;
            Ok(Self { finding: finding.of_fault(placed), consequences, before })
        })
        .await
    }

    /// For a fix whose journal has no goal: that of an earlier version, or of a program that uses the library.
    pub async fn recover(source: &dyn Source, cluster: &Cluster, begun: &Begun) -> Result<Self, Gap> {
        let diagnosis = whole_diagnosis(source, cluster).await?;
        let goal = match diagnosis.findings.iter().find(|it| it.id == begun.finding) {
            Some(placed) => Self::read(source, &diagnosis, placed).await?,
            None => Self {
                finding: Part::of_ids(std::slice::from_ref(&begun.finding)),
                consequences: Part::of_ids(&begun.consequences),
                before: ask(source, cluster, TIMEOUT, |facts| Baseline::read(facts, &diagnosis))
                    .await?
                    .without_check_of(&begun.finding),
            },
        };
        Ok(goal.with_plan(&begun.plan))
    }

    /// Adds the objects that a plan creates. A pod that it creates is only a tool. A note has no subject that is down, so the
    /// Deployments that its plan changes must be current.
    pub fn with_plan(mut self, plan: &Plan) -> Self {
        let is_note = self.finding.is_note;
        self.finding.targets.extend(plan.steps.iter().filter_map(|step| match &step.act {
            Act::Create { object, .. } if object.kind != kinds::POD.kind => Some(Target::Created {
                kind: object.kind.clone(),
                ns: object.namespace.clone(),
                name: object.name.clone(),
            }),
            Act::Patch { object, .. } if is_note && object.kind == kinds::DEPLOYMENT.kind => Some(Target::Object {
                kind: object.kind.clone(),
                ns: object.namespace.clone(),
                name: object.name.clone(),
            }),
            _ => None,
        }));
        self
    }

    /// The source must remember nothing.
    pub async fn progress(&self, source: &dyn Source, cluster: &Cluster) -> Progress {
        let left = unmet(source, cluster, |facts| {
            let parts = both(self.finding.unmet(facts, &self.before), self.consequences.unmet(facts, &self.before));
            let ((finding, consequences), operator) = both(parts, self.before.unreconciled(facts))?;
            Ok([finding, consequences, operator].concat())
        });
        let left = left.await;
        if !left.is_empty() {
            return Progress::Unmet(left);
        }
        match whole_diagnosis(source, cluster).await {
            Ok(now) => self.before.compare(&now, source.now()),
            Err(gap) => Progress::Unmet(vec![unseen(&gap)]),
        }
    }

    /// A consequence that lingers then counts as a root cause from before.
    pub fn without_consequences(&self) -> Self {
        Self { consequences: Part::default(), ..self.clone() }
    }

    /// Whether the fault itself is over, whatever has become of its consequences.
    pub async fn is_fault_over(&self, source: &dyn Source, cluster: &Cluster) -> bool {
        unmet(source, cluster, |facts| self.finding.unmet(facts, &self.before)).await.is_empty()
    }

    /// The subjects and consumers that are not current, for a caller whose own diagnosis no longer has the finding.
    pub async fn unmet_states(&self, source: &dyn Source, cluster: &Cluster) -> Vec<String> {
        unmet(source, cluster, |facts| self.finding.unmet_states(facts)).await
    }
}

async fn unmet(
    source: &dyn Source,
    cluster: &Cluster,
    question: impl Fn(&Facts<'_>) -> Result<Vec<String>, Gap>,
) -> Vec<String> {
    let mut left = ask(source, cluster, TIMEOUT, question).await.unwrap_or_else(|gap| vec![unseen(&gap)]);
    let mut seen = std::collections::BTreeSet::new();
    left.retain(|it| seen.insert(it.clone()));
    left
}

async fn whole_diagnosis(source: &dyn Source, cluster: &Cluster) -> Result<Diagnosis, Gap> {
    let scope = Scope {
        fallback_namespace: cluster.ns.clone(),
        operator_namespace: Some(cluster.operator_ns.clone()),
        cluster_name: Some(cluster.name.clone()),
        timeout: TIMEOUT,
        apart: true,
        ..Scope::default()
    };
    let is_own = |it: &Diagnosis| it.cluster.as_ref().is_some_and(|it| it.ns == cluster.ns);
    let own = diagnose(source, checks::ALL, &scope, &|_, _| {}).await.into_iter().find(is_own);
    own.ok_or_else(|| Gap::NotOffered("the CephCluster is not seen".into()))
}

fn code_of(id: &str) -> &str {
    id.split(['/', '#']).next().unwrap_or(id)
}

/// An entry of `Progress::Unmet` for a read that failed.
pub(crate) fn cannot_look(what: impl std::fmt::Display, why: impl std::fmt::Display) -> String {
    format!("{what} (cannot look: {why})")
}

pub(crate) fn not_reconciled(resource: &Subject) -> String {
    format!("{resource} (the operator has not reconciled it yet)")
}
