//! From a finding to the proposal of its fix, and to what the journal says of it.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::apply::unseen;
use super::journal::{Begun, ClusterId, History};
use super::obstacle::Obstacle;
use super::restart::READY_WITHIN;
use super::review::review;
use super::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step, Warning, consumers, planner, preview, trust};
use crate::check::Severity;
use crate::checks::net::attachment_missing;
use crate::checks::node::memory_limit_too_small;
use crate::diagnosis::{Diagnosis, Placed, Scope, ask};
use crate::facts::{Facts, Gap, Source, both};
use crate::operation::fields::changes;
use crate::operation::{Choice, Procedure};
use crate::preflight::manifests::caused_by;
use crate::say;
use crate::shell::Command;

impl ClusterId {
    /// The cluster that was diagnosed.
    pub fn of(diagnosis: &Diagnosis) -> Self {
        let uid = diagnosis.object.as_ref().map(|object| object.metadata.uid.clone()).unwrap_or_default();
        let cluster = diagnosis.cluster.as_ref();
        let (namespace, name) = cluster.map(|it| (it.ns.clone(), it.name.clone())).unwrap_or_default();
        Self { namespace, name, uid }
    }
}

/// Proposes the fix that needs no answer, based on the source's current state.
pub async fn propose(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    placed: &Placed,
    history: &History,
    at_most: Duration,
) -> Proposal {
    Proposer { source, diagnosis, placed, history, is_watched: true, at_most }.automatic().await
}

/// The one way from a choice to a plan that may be shown and applied.
#[derive(Clone, Copy)]
pub(crate) struct Proposer<'p> {
    pub source: &'p dyn Source,
    pub diagnosis: &'p Diagnosis,
    pub placed: &'p Placed,
    pub history: &'p History,
    /// Whether a person or a script runs the fix, and not `guard`.
    pub is_watched: bool,
    pub at_most: Duration,
}

impl Proposer<'_> {
    pub async fn automatic(self) -> Proposal {
        let proposal = self.first(&Vec::from_iter(Choice::automatic(self.placed))).await;
        proposal.unwrap_or_else(|| Proposal::Manual(Obstacle::of(&self.placed.finding)))
    }

    /// The first that is not refused, or else the last.
    pub async fn first(self, choices: &[Choice]) -> Option<Proposal> {
        let mut proposal = None;
        for choice in choices {
            if !matches!(proposal.insert(self.propose(choice).await), Proposal::Manual(_)) {
                break;
            }
        }
        proposal
    }

    pub async fn propose(self, choice: &Choice) -> Proposal {
        self.reviewed(choice).await.unwrap_or_else(|gap| Proposal::Manual(Obstacle::Unread(unseen(&gap))))
    }

    async fn reviewed(self, choice: &Choice) -> Result<Proposal, Gap> {
        let Self { source, diagnosis, placed, history, is_watched, at_most } = self;
        let Some(cluster) = &diagnosis.cluster else { return Ok(Proposal::Manual(Obstacle::of(&placed.finding))) };
        let id = ClusterId::of(diagnosis);
        let (flags_left, sighted) = (&history.flags_left(&id), &history.sighted(&id, source.now()));
        let proposed = ask(source, cluster, at_most, |facts| {
            let case = Case { facts, placed, findings: &diagnosis.findings, flags_left, sighted, is_watched };
            match both(planner::plan(&case, choice), consumers_work(facts, diagnosis, placed))? {
                (Proposal::Plan(plan), work) => {
                    let wait = work.map(|until| Step::wait(say!("wait until {}", until.text()), until, READY_WITHIN));
                    review(facts, Some(&placed.finding), plan.steps(wait), choice)
                }
                (other, _) => Ok(other),
            }
        });
        let mut plan = match proposed.await? {
            Proposal::Plan(plan) => plan,
            other => return Ok(other),
        };
        // A rollback is not among the steps that the check itself gives.
        let steps = if choice.restores().is_some() { &[] } else { &choice.steps[..] };
        if !choice.follows_person && !trust::is_independent(source, cluster, placed, (&plan, steps), at_most).await? {
            return Ok(Proposal::Manual(Obstacle::Untrusted));
        }
        let scope = Scope {
            namespace: Some(cluster.ns.clone()),
            operator_namespace: Some(cluster.operator_ns.clone()),
            cluster_name: Some(cluster.name.clone()),
            timeout: at_most,
            ..Scope::default()
        };
        let patched = plan.steps.iter().filter_map(|step| match &step.act {
            Act::Patch { object, after, .. } => Some((object.known()?, after)),
            _ => None,
        });
        for (check, finding) in caused_by(source, &scope, patched.collect()).await {
            let why = say!("this change would cause {}: {}", check.code, finding.summary);
            if finding.severity == Severity::Critical {
                return Ok(Proposal::refused(why));
            }
            plan.warn(why);
        }
        let owners = preview::owners(&plan);
        plan.warnings.extend(owners);
        plan.warnings.extend(roots(diagnosis, placed).into_iter().map(|it| Warning::ComesFirst(it.to_owned())));
        Ok(Proposal::Plan(plan))
    }
}

/// The plan of a patch that no finding has proposed, with the hazards that it would have in any fix.
pub(crate) fn propose_patch(
    facts: &Facts<'_>,
    patch: &Command,
    object: Object,
    [before, after]: [&Value; 2],
) -> Result<Proposal, Gap> {
    let is_mild = changes(&[], before, after).iter().all(|it| memory_limit_too_small::is_mild(&object.kind, &it.path));
    let step = Step::new(say!("patch {}", object), Act::Patch { object, before: before.clone(), after: after.clone() });
    let steps = Procedure::new(std::slice::from_ref(patch), |_| true).select(&[]);
    review(facts, None, Plan::new(step.does.clone(), Risk::Safe).step(step), &Choice::new(&steps, |_| is_mild))
}

/// The condition that the pods and PVCs which a finding affects work again; `None` if it affects none.
fn consumers_work(facts: &Facts<'_>, diagnosis: &Diagnosis, placed: &Placed) -> Result<Option<Condition>, Gap> {
    let consumers = consumers::of(facts, &[vec![placed], consequences(diagnosis, placed)].concat())?;
    Ok((!consumers.is_empty()).then_some(Condition::ConsumersWork { consumers }))
}

/// The ids of the root causes that brought a finding about.
pub fn roots<'d>(diagnosis: &'d Diagnosis, placed: &Placed) -> Vec<&'d str> {
    let direct = |placed: &Placed| placed.causes.iter().map(|(at, _)| *at).collect::<Vec<_>>();
    let (mut open, mut seen) = (direct(placed), BTreeSet::new());
    while let Some(at) = open.pop() {
        if seen.insert(at) {
            open.extend(direct(&diagnosis.findings[at]));
        }
    }
    diagnosis.roots.iter().filter(|at| seen.contains(at)).map(|&at| diagnosis.findings[at].id.as_str()).collect()
}

/// The findings that go when this one is fixed.
pub(crate) fn consequences<'d>(diagnosis: &'d Diagnosis, placed: &Placed) -> Vec<&'d Placed> {
    let below = diagnosis.findings.iter().position(|it| it.id == placed.id).map(|at| diagnosis.below(at));
    // A consequence of two root causes remains until both are fixed.
    let own = roots(diagnosis, placed);
    let below = below.into_iter().flatten().map(|at| &diagnosis.findings[at]);
    let below = below.filter(|it| roots(diagnosis, it).iter().all(|root| *root == placed.id || own.contains(root)));
    // A pod that started without its networks never gets them: it needs a fix of its own, and so do its consequences.
    let detached = diagnosis.findings.iter().enumerate().filter(|(_, it)| it.check == &attachment_missing::CHECK);
    let detached = detached.filter(|_| placed.check != &attachment_missing::CHECK);
    let lasting: Vec<usize> = detached.flat_map(|(at, _)| diagnosis.below(at).into_iter().chain([at])).collect();
    below.filter(|it| it.id == placed.id || lasting.iter().all(|&at| diagnosis.findings[at].id != it.id)).collect()
}

/// A fix's first journal entry: the plan, the finding, the user, and what must be healthy afterwards.
pub fn begin(diagnosis: &Diagnosis, placed: &Placed, plan: Plan, context: &str, user: String) -> Begun {
    Begun {
        finding: placed.id.clone(),
        consequences: consequences(diagnosis, placed).iter().map(|it| it.id.clone()).collect(),
        context: context.to_owned(),
        cluster: ClusterId::of(diagnosis),
        user,
        plan,
        undoes: None,
    }
}
