//! Planned work: a list of steps that is kept in the cluster, so that any process can continue it or take it back.
//!
//! A [`task`] names a state, with the old values. From fresh facts it gives the acts of `fix` that are still missing, so a step can be
//! repeated at any point. A [`gate`] holds a step back. [`run`] takes the steps; [`store`] keeps them.

pub(crate) mod drain;
pub(crate) mod gate;
mod mounts;
mod next;
pub(crate) mod retire;
pub(crate) mod run;
pub(crate) mod script;
pub(crate) mod shutdown;
pub(crate) mod store;
pub(crate) mod task;

use std::collections::BTreeMap;

use jiff::Timestamp;
use rookdoctor_engine::actions::{may_delete_data, operator_can_start, reverted};
use rookdoctor_knowledge::action::Precondition;
use serde::{Deserialize, Serialize};

use self::gate::Gate;
use self::task::{Task, Workload};
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::Condition;
use crate::fix::condition::Held;
use crate::lang::Text;
use crate::planned::{Paused, Status};
use crate::products::gitops::Owner;
use crate::say;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Work {
    pub does: Text,
    pub user: String,
    /// Of the CephCluster.
    pub cluster_uid: String,
    pub started_at: Timestamp,
    pub steps: Vec<Step>,
    /// How many steps are done.
    pub done: usize,
    /// The next step may have changed something, or was handed to a person.
    pub is_begun: bool,
    /// Of the nodes of the next step, before the command that reboots them.
    pub boot_ids: BTreeMap<String, String>,
    /// The steps restore what earlier ones have changed.
    pub is_aborted: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Step {
    #[serde(flatten)]
    pub task: Task,
    /// It must hold before each write, also days after the gates before it have passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guard: Option<Gate>,
}

/// Work before its first write.
pub(crate) struct Proposal {
    pub does: Text,
    /// The steps in a few lines.
    pub outline: Vec<Text>,
    pub steps: Vec<Step>,
    pub notes: Vec<Text>,
    /// The commands of a step that was handed to a person.
    pub instructions: Vec<String>,
    /// What must be accepted by name.
    pub risks: Vec<(Risk, Text)>,
    /// Why it cannot end well.
    pub refusals: Vec<Text>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Risk {
    Irreversible,
    /// The restart of the operator overwrites something.
    Unattended,
    /// The start may need what is stored in this Ceph.
    Dependency,
}

impl Risk {
    pub fn name(self) -> &'static str {
        match self {
            Self::Irreversible => "irreversible",
            Self::Unattended => "unattended",
            Self::Dependency => "dependency",
        }
    }
}

impl Proposal {
    pub fn new(does: Text) -> Self {
        Self {
            does,
            outline: Vec::new(),
            steps: Vec::new(),
            notes: Vec::new(),
            instructions: Vec::new(),
            risks: Vec::new(),
            refusals: Vec::new(),
        }
    }

    /// A task for nothing is left out.
    fn add(&mut self, task: Task) {
        self.steps.extend((!task.is_empty()).then_some(Step { task, guard: None }));
    }

    fn add_guarded(&mut self, guard: Gate, task: Task) {
        self.steps.extend((!task.is_empty()).then_some(Step { task, guard: Some(guard) }));
    }

    fn wait(&mut self, gate: Gate) {
        self.add(Task::Wait { until: gate });
    }

    fn require(&mut self, what: Text, held: Held) {
        if let Held::No(seen) = held {
            self.refusals.push(say!("the plan requires that {}, but {}", what, seen));
        }
    }

    /// Whatever the work is.
    fn begin(facts: &Facts<'_>, does: Text) -> Result<Self, Gap> {
        let (mut proposal, condition) = (Self::new(does), Condition::NoDeclaredMaintenance);
        proposal.require(condition.text(), condition.judge(facts)?);
        Ok(proposal)
    }

    /// The operator is stopped and started again.
    fn restarts_operator(&mut self, facts: &Facts<'_>) -> Result<Workload, Gap> {
        let ns = &facts.cluster()?.operator_ns;
        let whole = facts.whole(kinds::DEPLOYMENT, ns, OPERATOR);
        let (whole, (reverted, can_start)) = both(whole, both(reverted::warnings(facts), operator_can_start(facts)))?;
        self.risks.extend(reverted.into_iter().map(|it| (Risk::Unattended, it)));
        let harm = Precondition::OperatorCanStart.harm();
        self.refusals.extend((can_start == Some(false)).then_some(harm));
        if may_delete_data(facts)? {
            self.refusals.push(say!(
                "a pool, a filesystem, an object store or a bucket may be being deleted: first let that end"
            ));
        }
        let replicas = whole.and_then(|it| it["spec"]["replicas"].as_u64()).unwrap_or_default();
        self.refusals.extend((replicas == 0).then(|| say!("the Rook operator is not running")));
        if let Some(owner) = whole.and_then(Owner::of_whole).filter(|it| !it.is_helm()) {
            self.notes.push(say!("suspend {} first, or it starts the operator again", owner));
        }
        Ok(Workload::deployment(ns, OPERATOR, replicas))
    }
}

impl Work {
    /// The tasks that have changed something, and that no later one has taken back.
    fn in_effect(&self) -> Vec<&Task> {
        let mut open: Vec<&Task> = Vec::new();
        for (at, Step { task, .. }) in self.steps.iter().enumerate().take(self.done + usize::from(self.is_begun)) {
            open.retain(|it| at == self.done || it.inverse().as_ref() != Some(task));
            open.extend(task.inverse().map(|_| task));
        }
        open
    }

    /// The steps that restore what it has changed, the last change first. Nothing waits for the cluster to be healthy.
    pub fn aborted(self) -> Self {
        if self.is_aborted {
            return self;
        }
        let mut inverses = Vec::from_iter(self.in_effect().into_iter().rev().filter_map(Task::inverse));
        // A reconcile can be refused, which must not hold the others back.
        inverses.sort_by_key(Task::starts_reconcile);
        // The operator would bring back an OSD whose disk still has its label.
        let is_purging = self
            .steps
            .iter()
            .take(self.done + usize::from(self.is_begun))
            .any(|it| matches!(it.task, Task::Purge { .. }));
        let to_wipe = self.steps.iter().skip(self.done).filter(|_| is_purging).flat_map(|it| match &it.task {
            Task::Wipe { osds } => osds.as_slice(),
            _ => &[],
        });
        // One at a time, as the step is left out for an OSD that still exists.
        let wipes = to_wipe.map(|it| Task::Wipe { osds: vec![it.clone()] });
        let steps = wipes.chain(inverses).map(|task| Step { task, guard: None }).collect();
        let does = say!("abort: {}", self.does);
        Self { does, steps, done: 0, is_begun: false, boot_ids: BTreeMap::new(), is_aborted: true, ..self }
    }

    pub fn status(&self, now: Timestamp) -> Status {
        let mut paused = Paused::default();
        let tasks = if self.is_aborted {
            Vec::from_iter(self.steps.iter().skip(self.done).map(|it| &it.task))
        } else {
            self.in_effect()
        };
        tasks.into_iter().for_each(|it| it.add_paused(&mut paused));
        let has = |is_it: fn(&Task) -> bool| self.steps.iter().any(|it| is_it(&it.task));
        paused.io = has(|it| *it == Task::PowerCycle);
        // A node that is retired runs its pods until the end.
        paused.nodes.retain(|_| has(|it| matches!(it, Task::Reboot { .. })));
        Status {
            does: self.does.english(),
            started_at: self.started_at,
            updated_at: now,
            step: self.steps.len().min(self.done + 1),
            steps: self.steps.len(),
            next: self.steps.get(self.done).map(|it| it.task.text().english()).unwrap_or_default(),
            paused,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::task::Osd;
    use super::*;

    #[test]
    fn an_abort_within_a_purge_asks_for_each_disk_by_itself() {
        let osds = [1, 2].map(|id| Osd { id, ..Osd::default() });
        let tasks = [Task::Purge { osds: osds.to_vec() }, Task::Wipe { osds: osds.to_vec() }];
        let work = Work {
            does: say!(""),
            user: String::new(),
            cluster_uid: String::new(),
            started_at: Timestamp::UNIX_EPOCH,
            steps: tasks.map(|task| Step { task, guard: None }).into(),
            done: 0,
            is_begun: true,
            boot_ids: BTreeMap::new(),
            is_aborted: false,
        };
        let left = Vec::from_iter(work.aborted().steps.into_iter().map(|it| it.task));
        assert_eq!(left, osds.map(|it| Task::Wipe { osds: vec![it] }));
    }
}
