//! The one builder of a repair's plan. Each write becomes steps, with the guards that its action and its object need.

mod addresses;
mod agent;
mod ceph;
mod csi;
mod memory;
mod network;
pub(super) mod object;
mod ovs;
mod reconcile;
mod restart;
mod roll_back;
mod shim;

use rookdoctor_knowledge::action::Mutation;

use super::obstacle::Obstacle;
use super::{Case, Condition, Plan, Proposal, Risk, Step};
use crate::check::Text;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap};
use crate::objects::kube::Pod;
use crate::operation::Choice;
use crate::say;

/// A plan while its steps are added.
struct Draft<'c> {
    case: &'c Case<'c>,
    facts: &'c Facts<'c>,
    choice: &'c Choice,
    plan: Plan,
    /// They follow all writes.
    last: Vec<Step>,
}

/// Why there is no plan.
enum Stop {
    Gap(Gap),
    Instead(Box<Proposal>),
}

impl From<Gap> for Stop {
    fn from(gap: Gap) -> Self {
        Self::Gap(gap)
    }
}

impl From<Text> for Stop {
    fn from(why: Text) -> Self {
        Self::Instead(Box::new(Proposal::Manual(Obstacle::Refused(why))))
    }
}

type Drafted<T = ()> = Result<T, Stop>;

pub(crate) fn plan(case: &Case<'_>, choice: &Choice) -> Result<Proposal, Gap> {
    // The review of the plan derives its risk.
    let plan = Plan::new(case.placed.finding.remedy.summary.clone(), Risk::Safe);
    let mut draft = Draft { case, facts: case.facts, choice, plan, last: Vec::new() };
    match draft.add_writes() {
        Ok(()) => Ok(Proposal::Plan(draft.plan.steps(draft.last))),
        Err(Stop::Instead(proposal)) => Ok(*proposal),
        Err(Stop::Gap(gap)) => Err(gap),
    }
}

impl<'c> Draft<'c> {
    fn add_writes(&mut self) -> Drafted {
        let writes = self.choice.writes();
        let ends_maintenance = |it: &&Mutation| it.ends_maintenance() && !writes.iter().any(|pause| it.resumes(pause));
        if writes.iter().any(ends_maintenance) && !self.choice.is_own {
            // The user has said that what is scaled down is not in maintenance.
            self.plan.guards = vec![Condition::NoDeclaredMaintenance];
        }
        for (at, write) in writes.iter().enumerate() {
            match write {
                Mutation::Edit(object, edit) if writes[..at].iter().any(|pause| write.resumes(pause)) => {
                    self.resume(object, edit)
                }
                Mutation::Edit(object, edit) => self.edit(object, edit),
                Mutation::Create(object, whole) => self.create(object, whole),
                Mutation::Recreate(object, patch) => self.recreate(object, patch),
                Mutation::Delete(object) => self.delete(object),
                Mutation::Restart(object) => self.restart(object),
                Mutation::RestartPods(pods) => self.restart_by_label(pods),
                Mutation::RollBack(object, _) if object.name == OPERATOR => self.roll_back_operator(object),
                Mutation::RollBack(object, _) => self.roll_back_daemon(object),
                Mutation::RemoveShim { node, file, .. } => self.remove_shim(node, file),
                Mutation::Ceph(change) => self.ceph(change),
                Mutation::CephTask(task) => self.ceph_task(task),
                _ => Err(say!("this needs human judgment").into()),
            }?;
        }
        if self.plan.steps.is_empty() {
            return Err(say!("these changes are already in place: diagnose again").into());
        }
        Ok(())
    }

    fn add(&mut self, steps: impl IntoIterator<Item = Step>) {
        self.plan.steps.extend(steps);
    }

    fn guard(&mut self, guards: impl IntoIterator<Item = Condition>) {
        for guard in guards {
            self.plan.guards.extend((!self.plan.guards.contains(&guard)).then_some(guard));
        }
    }

    fn interrupts(&mut self, what: impl IntoIterator<Item = Text>) {
        for what in what {
            self.plan.interrupts.extend((!self.plan.interrupts.contains(&what)).then_some(what));
        }
    }

    /// The words for a plan that is one action. Any other has the summary of its remedy.
    fn describe<const W: usize, const N: usize>(&mut self, does: Text, warnings: [Text; W], next: [Text; N]) {
        if self.choice.is_own {
            self.plan.does = does;
            warnings.into_iter().for_each(|it| self.plan.warn(it));
            self.plan.next = next.into();
        }
    }

    /// The pod that the finding is about.
    fn failing_pod(&self) -> Result<Option<&'c Pod>, Gap> {
        let pod = self.case.placed.finding.objects.first().filter(|it| it.kind == "Pod");
        pod.map_or(Ok(None), |it| self.facts.object::<Pod>(&it.namespace, &it.name))
    }
}

fn refuse(why: Option<Text>) -> Drafted {
    why.map_or(Ok(()), |why| Err(why.into()))
}
