//! From a finding to the proposal of its fix, and to what the journal says of it.

use crate::check::{Confidence, FixKind, Severity};
use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::apply::unseen;
use super::journal::{Begun, ClusterId, History};
use super::plans::{self, known_cure, of_operations};
use super::restart::READY_WITHIN;
use super::review::review;
use super::{Act, Case, Condition, Fix, Object, Plan, Proposal, Risk, Step, consumers, preview, trust};
use crate::checks::net::attachment_missing;
use crate::checks::node::memory_limit_too_small;
use crate::diagnosis::{Diagnosis, Placed, Scope, ask};
use crate::facts::{Facts, Gap, Source, both};
use crate::lang::{Text, phrase};
use crate::operation::fields::changes;
use crate::operation::{Procedure, RemedyStep};
use crate::preflight::manifests::caused_by;
use crate::say;
use crate::shell::{Command, Recorded};

impl ClusterId {
    /// The cluster that was diagnosed.
    pub fn of(diagnosis: &Diagnosis) -> Self {
        let uid = diagnosis.object.as_ref().map(|object| object.metadata.uid.clone()).unwrap_or_default();
        let cluster = diagnosis.cluster.as_ref();
        let (namespace, name) = cluster.map(|it| (it.ns.clone(), it.name.clone())).unwrap_or_default();
        Self { namespace, name, uid }
    }
}

/// Proposes a fix for a finding, based on the source's current state.
pub async fn propose(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    placed: &Placed,
    history: &History,
    at_most: Duration,
) -> Proposal {
    propose_fix(source, diagnosis, (placed, plans::fix(placed.check)), history, at_most).await
}

/// As [`propose`], with `own` as the check's fix.
pub(crate) async fn propose_fix(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    (placed, own): (&Placed, Option<Fix>),
    history: &History,
    at_most: Duration,
) -> Proposal {
    // A complete fix from the knowledge base is closer to the cause than the check's own fix.
    let is_known = !placed.finding.remedy.changes.is_empty();
    let fix = if is_known { Some(known_cure::plan as Fix) } else { own };
    // The check's plan is for the check's remedy, not for that of a cause behind it. A probable cause
    // leaves the plan and its guards in place, unless it comes with a proved remedy of its own.
    let is_replaced = placed.finding.has_reason
        && (placed.finding.explanation.confidence == Confidence::High || placed.finding.remedy.is_proved)
        && placed.finding.remedy.fix == FixKind::Guided
        && placed.finding.explanation.reason.as_ref().is_some_and(|reason| reason.id != placed.check.name);
    let fix = fix.filter(|_| is_known || !is_replaced);
    let Some(fix) = fix else {
        return Proposal::Guided(say!("this needs human judgment"));
    };
    let id = ClusterId::of(diagnosis);
    let (flags_left, sighted) = (history.flags_left(&id), history.sighted(&id, source.now()));
    reviewed(source, diagnosis, placed, (&[], Origin::Remedy), at_most, |facts| {
        fix(&Case {
            facts,
            check: placed.check,
            finding: &placed.finding,
            findings: &diagnosis.findings,
            flags_left: &flags_left,
            sighted: &sighted,
        })
    })
    .await
}

/// The reason why steps are taken.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    Remedy,
    /// They complete what a person has just done by hand.
    Person,
    /// They restore the values from before the trigger.
    Rollback(Recorded),
}

/// Proposes the typed steps of a remedy as a plan.
pub(crate) async fn propose_operations(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    placed: &Placed,
    (steps, origin): (&[RemedyStep], Origin),
    at_most: Duration,
) -> Proposal {
    reviewed(source, diagnosis, placed, (steps, origin), at_most, |facts| match origin {
        Origin::Rollback(_) => of_operations::of_rollback(facts, &placed.finding, steps),
        _ => of_operations::of_remedy(facts, placed.check, &placed.finding, steps),
    })
    .await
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
    let mut plan = Plan::new(step.does.clone(), Risk::Safe).step(step);
    let steps = Procedure::new(std::slice::from_ref(patch), |_| true).select(&[]);
    of_operations::require_consent(&mut plan, &steps, |_| is_mild);
    review(facts, None, plan, (&steps, Origin::Remedy))
}

/// The one way from a draft to a plan that may be shown and applied.
async fn reviewed(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    placed: &Placed,
    (steps, origin): (&[RemedyStep], Origin),
    at_most: Duration,
    draft: impl Fn(&Facts<'_>) -> Result<Proposal, Gap>,
) -> Proposal {
    let Some(cluster) = &diagnosis.cluster else { return Proposal::Guided(say!("this needs human judgment")) };
    let unread = |gap| Proposal::Guided(unread(&unseen(&gap)));
    let proposed =
        ask(source, cluster, at_most, |facts| match both(draft(facts), consumers_work(facts, diagnosis, placed))? {
            (Proposal::Plan(plan), work) => {
                let wait = work.map(|until| Step::wait(say!("wait until {}", until.text()), until, READY_WITHIN));
                review(facts, Some(&placed.finding), plan.steps(wait), (steps, origin))
            }
            (other, _) => Ok(other),
        });
    let mut plan = match proposed.await.unwrap_or_else(unread) {
        Proposal::Plan(plan) => plan,
        other => return other,
    };
    // A rollback is not among the steps that the check itself gives.
    let steps = if matches!(origin, Origin::Rollback(_)) { &[] } else { steps };
    match trust::is_independent(source, cluster, placed, (&plan, steps), at_most).await {
        Ok(true) => {}
        _ if origin == Origin::Person => {}
        Ok(false) => {
            return Proposal::Guided(trust::refusal());
        }
        Err(gap) => return unread(gap),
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
            return Proposal::Guided(why);
        }
        plan.warnings.push(why);
    }
    let owners = preview::owners(&plan);
    plan.warnings.extend(owners);
    plan.warnings.extend(roots(diagnosis, placed).into_iter().map(comes_first));
    Proposal::Plan(plan)
}

fn unread(what: &str) -> Text {
    say!("data for the plan cannot be read: {}", what)
}

/// Whether this reason for a refusal says nothing about the cluster.
pub(super) fn is_unread(why: &Text) -> bool {
    why.template == unread("").template
}

/// The warning of a plan whose confirmation is also the judgment of this condition.
pub(crate) fn only_if(condition: &Text) -> Text {
    say!("confirm this only if its condition holds: {}", condition)
}

/// The condition of such a warning.
pub(super) fn condition_of(warning: &Text) -> Option<Text> {
    (warning.template == only_if(&phrase("")).template).then(|| Text { args: warning.args.clone(), ..say!("{}", "") })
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

/// To fix a symptom alone does not last.
pub fn comes_first(root: &str) -> Text {
    say!("{} causes this: fix that first, and this may go away", root)
}

pub(super) fn is_comes_first(text: &Text) -> bool {
    text.template == comes_first("").template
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
