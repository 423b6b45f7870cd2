//! The rules that every plan passes before it is shown, whichever check or fact it comes from.

use rookdoctor_engine::actions::{holds, obstacle, operator_can_start, reverted};
use rookdoctor_knowledge::action::{self, CephTask, Mutation, Precondition};
use rookdoctor_knowledge::hazard::Hazard as Harm;

use super::hazard::{self, Accept, Source};
use super::pause::{Pause, in_effect};
use super::restart::reconcile_warnings;
use super::{Act, Condition, Object, Plan, Proposal, Step};
use crate::check::{Confidence, Explanation, Finding, FixKind, Proof, Text};
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Cluster, Facts, Gap, kinds, optional};
use crate::lang::listed;
use crate::operation::{CephChange, Choice};
use crate::overview::devices;
use crate::products::ceph_csi::MANAGER;
use crate::redact::REDACTED;
use crate::say;
use crate::shell::Recorded;

/// The plan with its risk, hazards and warnings, or why it must not be applied.
///
/// An agent's own patch has no finding.
pub(super) fn review(
    facts: &Facts<'_>,
    finding: Option<&Finding>,
    mut plan: Plan,
    choice @ Choice { steps, .. }: &Choice,
) -> Result<Proposal, Gap> {
    if choice.restores().is_some() {
        // It shows how many mons a lower count would remove.
        optional(facts.ceph_status())?;
    }
    for command in steps.iter().map(|it| &it.command).filter(|it| choice.needs_reader(it)) {
        let rule = say!("fix applies these steps only after a person has read them");
        plan.add_hazard_of(Source::NeedsReader, Accept::Unattended, rule);
        finding
            .and_then(|it| it.remedy.withheld.clone())
            .filter(|_| choice.restores().is_none())
            .into_iter()
            .for_each(|why| plan.warn(why));
        command.hazard().into_iter().for_each(|it| plan.add_harm(it, it.text()));
    }
    if plan.steps.iter().any(|step| writes_withheld_value(&step.act)) {
        return Ok(Proposal::refused(say!("it would write a value that was withheld: run fix on the cluster itself")));
    }
    if let Err(why) = can_complete(&plan).and_then(|()| hazard::assess(facts, &mut plan, choice)) {
        return Ok(Proposal::refused(why));
    }
    for keeps in plan.steps.iter().filter_map(|step| protects_data(&step.act, facts.cluster().ok()?)) {
        if holds(facts, &keeps)? != Some(true) {
            return Ok(Proposal::refused(say!("it cannot be ruled out that {}", keeps.harm())));
        }
    }
    let movements = Vec::from_iter(steps.iter().flat_map(|it| it.command.movements()));
    if let Some(fits) = action::data_fits(movements.clone())
        && holds(facts, &fits)? != Some(true)
    {
        let unknown = || say!("it cannot be ruled out that {}", fits.harm());
        return Ok(Proposal::refused(obstacle(facts, &movements).unwrap_or_else(unknown)));
    }
    if let Some(why) = super::scheduling::review(facts, &mut plan)? {
        return Ok(Proposal::refused(why));
    }
    if let Some(why) = super::node_selection::review(facts, &mut plan)? {
        return Ok(Proposal::refused(why));
    }
    // The user may have given the values, or chosen a step that is refused.
    for precondition in steps.iter().filter_map(|it| action::preconditions(&it.command)).flatten() {
        let harm = match precondition {
            Precondition::HasRebooted(_) => Some(Harm::Unfence),
            Precondition::IsAbovePoolUse { .. } => Some(Harm::StopIo),
            Precondition::HasNoData(_) => None,
            _ => continue,
        };
        let unknown = say!("it cannot be ruled out that {}", precondition.harm());
        match (optional(holds(facts, &precondition))?.flatten(), harm) {
            (Some(true), _) => {}
            (Some(false), _) => return Ok(Proposal::refused(precondition.harm())),
            (None, Some(harm)) => plan.add_harm(harm, unknown),
            (None, None) => return Ok(Proposal::refused(unknown)),
        }
    }
    if let Some(recorded) = choice.restores() {
        plan.does = rollback();
        plan.add_hazard(Accept::UnconfirmedCause, say!("the change came before the fault, but may be intended"));
        if recorded == Recorded::InLog {
            plan.add_hazard(Accept::LoggedValue, say!("only the operator's log records the old value"));
        }
    } else if finding.is_some_and(|it| !it.summary.cause.is_found())
        && steps.iter().any(|it| it.command.is_of_history())
    {
        plan.add_hazard(Accept::UnconfirmedCause, say!("the change came before the fault, but may be intended"));
    } else if finding.is_some_and(|it| !is_confirmed(it, &plan, choice)) {
        plan.add_hazard(Accept::UnconfirmedCause, say!("the cause is probable, not proven: read the evidence first"));
    }
    let written = Vec::from_iter(plan.steps.iter().filter_map(|step| match &step.act {
        Act::Patch { object, .. } | Act::Delete { object, .. } | Act::Evict { object } => Some(object.clone()),
        _ => None,
    }));
    for effect in reverted_by(facts, &plan, &written)? {
        plan.add_hazard(Accept::Unattended, effect);
    }
    let can_start = Precondition::CsiOperatorCanStart;
    if written.iter().any(|it| it.name.starts_with(MANAGER)) && optional(holds(facts, &can_start))? != Some(Some(true))
    {
        plan.add_harm(Harm::StopIo, say!("it cannot be ruled out that {}", can_start.harm()));
    }
    if starts_reconcile(&plan) {
        // Such a plan repairs what the operator must not see, and starts it last.
        if !plan.steps.iter().any(|step| stops_operator(&step.act)) {
            let harm = Precondition::OperatorCanStart.harm();
            match optional(operator_can_start(facts))?.flatten() {
                Some(true) => {}
                Some(false) => return Ok(Proposal::refused(harm)),
                None => plan.add_hazard(Accept::Irreversible, say!("it cannot be ruled out that {}", harm)),
            }
        }
        let has_crds = Precondition::OperatorHasCrds;
        if written.iter().any(|it| it.name.starts_with(OPERATOR))
            && optional(holds(facts, &has_crds))? == Some(Some(false))
        {
            return Ok(Proposal::refused(has_crds.harm()));
        }
        if optional(holds(facts, &Precondition::KeepsNodePlugins))?.flatten() != Some(true) {
            let effect = say!("it cannot be ruled out that {}", Precondition::KeepsNodePlugins.harm());
            plan.add_harm(Harm::StopIo, effect);
        }
        reconcile_warnings(facts)?.into_iter().for_each(|it| plan.warn(it));
        if facts.ceph_cluster()?.spec.storage.takes_blank_disks()
            && let Some((blank, _)) = optional(devices::blank(facts))?.filter(|(blank, _)| !blank.is_empty())
        {
            plan.add_hazard(Accept::NewOsds, say!("Rook may create OSDs on {}", listed(blank)));
        }
    }
    Ok(Proposal::Plan(plan))
}

fn rollback() -> Text {
    say!("roll back that change")
}

impl Plan {
    pub(super) fn is_rollback(&self) -> bool {
        self.does == rollback()
    }
}

/// The settings outside Kubernetes that Rook would overwrite, and that no undo restores.
fn reverted_by(facts: &Facts<'_>, plan: &Plan, written: &[Object]) -> Result<Vec<Text>, Gap> {
    if starts_reconcile(plan) {
        return reverted::warnings(facts);
    }
    let edits_obc = written.iter().any(|it| it.kind == kinds::BUCKET_CLAIM.kind);
    let buckets = if edits_obc { reverted::bucket_policies(facts)? } else { None };
    let owners = written.iter().filter(|it| reverted::POOL_OWNERS.iter().any(|kind| it.kind == kind.kind));
    let pools = reverted::of_pools(facts, &Vec::from_iter(owners.map(|it| it.name.as_str())))?;
    Ok(buckets.into_iter().chain(pools).collect())
}

/// Whether the cause is confirmed, or the check has its own fix for a state that it has read, such as a crashing CNI pod.
pub(crate) fn is_established(finding: &Finding) -> bool {
    let Explanation { confidence, reason, .. } = &finding.explanation;
    let is_of_check = !finding.summary.cause.is_found() && reason.as_ref().is_some_and(|it| it.source.is_none());
    let has_read_state =
        finding.claim == Some(Proof::Tested) && finding.evidence.iter().any(|it| !it.source().is_message());
    *confidence == Confidence::High || (finding.remedy.fix == FixKind::Auto && is_of_check && has_read_state)
}

/// Whether the state of the cluster shows the cause: in the evidence, or to the plan, which finds the named object absent.
fn is_confirmed(finding: &Finding, plan: &Plan, choice: &Choice) -> bool {
    let quotes_state = finding.evidence.iter().any(|it| !it.source().is_message());
    let only_creates = plan.steps.iter().all(|step| matches!(step.act, Act::Create { .. } | Act::Wait { .. }));
    let tests_state = choice.is_own
        && plan.first_guards().iter().any(|it| {
            matches!(
                it,
                Condition::StillDown { .. }
                    | Condition::LeaseStale { .. }
                    | Condition::NamespaceGone { .. }
                    | Condition::Leaked { .. }
            )
        });
    is_established(finding) && (quotes_state || only_creates || tests_state)
}

fn writes_withheld_value(act: &Act) -> bool {
    match act {
        Act::Create { whole, .. } => whole.to_string().contains(REDACTED),
        Act::Patch { before, after, .. } => json_patch::diff(before, after).to_string().contains(REDACTED),
        Act::Ceph { words, .. } => words.concat().contains(REDACTED),
        Act::Delete { .. } | Act::Evict { .. } | Act::Wait { .. } => false,
    }
}

/// An error if a step would break the guard of a later one, or something would stay paused.
fn can_complete(plan: &Plan) -> Result<(), Text> {
    for (at, step) in plan.steps.iter().enumerate() {
        let conditions: Vec<&Condition> = match &step.act {
            Act::Wait { until, .. } => vec![until],
            _ => plan.guards.iter().chain(&step.guards).collect(),
        };
        for (start, pause) in in_effect(&plan.steps[..at]) {
            if let Some(broken) = conditions.iter().find(|it| pause.breaks(it)) {
                return Err(say!(
                    "the step \"{}\" would break a later condition: {}",
                    plan.steps[start].does,
                    broken.text()
                ));
            }
        }
    }
    let ratios = Vec::from_iter(plan.steps.iter().filter_map(|step| ratio_set_by(&step.act)));
    if ratios.iter().enumerate().any(|(at, name)| ratios[..at].contains(name)) {
        return Err(say!("a later step would set the ratio back at once: take it when there is room again"));
    }
    let is_caps = |step: &Step| matches!(&step.act, Act::Ceph { words, .. } if matches!(CephChange::parse(words), Some(CephChange::Caps { .. })));
    let restarts = |step: &Step| matches!(step.act, Act::Delete { saved: None, .. } | Act::Evict { .. });
    if plan.steps.iter().rposition(is_caps) > plan.steps.iter().rposition(restarts) {
        return Err(say!("a client keeps its old caps until it is restarted, and no step restarts it"));
    }
    // Rook replaces a mon that is scaled to 0.
    let is_failover = |pause: &Pause| matches!(pause, Pause::Stopped(name) if name.starts_with("rook-ceph-mon-"));
    match in_effect(&plan.steps).iter().find(|(_, pause)| !is_failover(pause)) {
        Some((start, _)) => Err(say!("no later step would revert \"{}\"", plan.steps[*start].does)),
        None => Ok(()),
    }
}

fn ratio_set_by(act: &Act) -> Option<String> {
    let Act::Ceph { words, .. } = act else { return None };
    if let CephChange::Ratio { name, .. } = CephChange::parse(words)? { Some(name) } else { None }
}

/// Whether Rook reconciles the whole cluster because of it, and so looks for new disks.
pub(crate) fn starts_reconcile(plan: &Plan) -> bool {
    plan.steps.iter().any(|step| is_reconciled(&step.act))
}

pub(super) fn is_reconciled(act: &Act) -> bool {
    match act {
        _ if stops_operator(act) => false,
        Act::Patch { object, .. } | Act::Delete { object, .. } | Act::Evict { object } => {
            object.kind == kinds::CEPH_CLUSTER.kind || object.name.starts_with(OPERATOR)
        }
        Act::Create { .. } | Act::Ceph { .. } | Act::Wait { .. } => false,
    }
}

/// The precondition of deleting a pod of an application, or the id or key of an OSD. It is tested again before the step.
pub(super) fn protects_data(act: &Act, cluster: &Cluster) -> Option<Precondition> {
    if let Act::Ceph { words, .. } = act {
        return action::terms(&Mutation::CephTask(CephTask::removal(words)?), false)?.preconditions.pop();
    }
    let (Act::Delete { object, .. } | Act::Evict { object }) = act else { return None };
    let is_of_system = [cluster.ns.as_str(), &cluster.operator_ns, "kube-system"].contains(&object.namespace.as_str());
    (object.kind == kinds::POD.kind && !is_of_system)
        .then(|| Precondition::KeepsVolumes(action::Object::pod(&object.namespace, &object.name)))
}

fn stops_operator(act: &Act) -> bool {
    matches!(act, Act::Patch { object, after, .. } if object.name == OPERATOR && after["spec"]["replicas"] == 0)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fix::Risk;

    fn scale(from: u32, to: u32) -> Step {
        let [before, after] = [from, to].map(|replicas| json!({"spec": {"replicas": replicas}}));
        Step::new(say!("x"), Act::Patch { object: Object::new(kinds::DEPLOYMENT, "a", OPERATOR, "1"), before, after })
    }

    #[test]
    fn a_plan_that_cannot_end_its_pause_is_refused() {
        let completes = |steps: &[Step]| can_complete(&Plan::new(say!("x"), Risk::Safe).steps(steps.to_vec())).is_ok();
        assert!(completes(&[scale(1, 0), scale(0, 1)]));
        assert!(!completes(&[scale(1, 0)]));
        assert!(!completes(&[scale(1, 0), scale(0, 1).guard(Condition::OperatorRuns)]));
    }

    #[test]
    fn plan_that_sets_one_ratio_twice_is_refused() {
        let set = |it: &str| {
            Step::new(say!("x"), Act::Ceph { words: it.split(' ').map(Into::into).collect(), inverse: None })
        };
        let completes =
            |steps: [&str; 2]| can_complete(&Plan::new(say!("x"), Risk::Safe).steps(steps.map(set))).is_ok();
        assert!(!completes(["osd set-full-ratio 0.96", "osd set-full-ratio 0.95"]));
        assert!(completes(["osd set-full-ratio 0.95", "osd set-nearfull-ratio 0.85"]));
    }
}
