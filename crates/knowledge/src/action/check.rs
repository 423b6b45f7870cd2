//! The check of a remedy's steps against the cluster: the only source of a runnable line.

use serde_json::Value;

use super::command::{Command, name_choices, withdraw_unnamed};
use super::{Mutation, Precondition, Replaced, data_fits, preconditions};
use crate::hazard::Hazard;
use crate::lang::Text;

/// The cluster, as far as it was read.
pub trait State {
    /// `None` if it is not known.
    fn holds(&self, precondition: &Precondition) -> Option<bool>;
    /// The value that a step would replace: null if it is not set, `None` if it is not known.
    fn current(&self, step: &Command, replaced: Replaced<'_>) -> Option<Value>;
    /// Whether a reconcile of the CephCluster may turn disks into OSDs.
    fn has_blank_disks(&self) -> bool;
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Verdict {
    #[default]
    Unchecked,
    Unknown(Vec<Precondition>),
    False(Precondition),
    Passed(Passed),
}

/// The command that has passed. Only this module can create one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Passed(String);

impl Passed {
    pub(super) fn is_for(&self, command: &str) -> bool {
        self.0 == command
    }
}

/// The verdict on a command of a user's own facts, until it is checked.
pub(super) fn trusted(command: &str) -> Verdict {
    Verdict::Passed(Passed(command.to_owned()))
}

/// Decides the preconditions of each step, and derives its hazards.
///
/// If the first required change would do harm, it is removed with all steps after it, and that harm is returned. Any other
/// such step stays as a comment.
pub fn check(steps: &mut Vec<Command>, state: &dyn State) -> Option<Text> {
    withdraw_unnamed(steps);
    name_choices(steps);
    let (mut follows_change, mut follows_upgrade, mut has_stopped_daemon) = (false, false, false);
    let required = data_fits(steps.iter().filter(|it| it.acts_now()).flat_map(Command::movements).collect());
    for step in steps.iter_mut().filter(|step| !step.only_reads()) {
        let fits = Vec::from_iter(data_fits(step.movements()));
        let preconditions = preconditions(step).or_else(|| step.is_from_own_fact().then(|| fits.clone()));
        let stops_daemon = |it: &Precondition| matches!(it, Precondition::MonCanStop(_) | Precondition::OsdsCanStop(_));
        // The state was read before any step.
        let holds = |it: &Precondition| match state.holds(it) {
            // The required steps are pasted together. No earlier step makes room.
            holds if matches!(it, Precondition::DataFits(_)) => {
                required.as_ref().filter(|_| step.acts_now()).map_or(holds, |all| state.holds(all))
            }
            Some(false) if *it == Precondition::OperatorHasCrds && !follows_upgrade => Some(false),
            Some(false) if follows_change || step.follows() => None,
            Some(true) if has_stopped_daemon && step.acts_now() && stops_daemon(it) => None,
            holds => holds,
        };
        let verdict = match (&preconditions, verdict(step, preconditions.as_ref().unwrap_or(&fits), holds)) {
            // Advice can be refused, but never passes.
            (None, Verdict::Passed(_)) => Verdict::Unchecked,
            (_, verdict) => verdict,
        };
        follows_change |= step.acts_now();
        follows_upgrade |= step.writes().iter().any(|it| matches!(it, Mutation::Upgrade(_)));
        has_stopped_daemon |= step.acts_now() && preconditions.iter().flatten().any(stops_daemon);

        let creates_osds = step.writes().iter().any(|write| write.starts_reconcile()) && state.has_blank_disks();
        let compared = step.clone().compared_with(&|replaced| state.current(step, replaced));
        *step = if creates_osds { compared.with_hazard(Hazard::NewOsds) } else { compared }.with_verdict(verdict);
    }
    let first = steps.iter().position(Command::acts_now)?;
    let Verdict::False(precondition) = steps[first].verdict().clone() else { return None };
    steps.truncate(first);
    Some(precondition.harm())
}

fn verdict(step: &Command, preconditions: &[Precondition], holds: impl Fn(&Precondition) -> Option<bool>) -> Verdict {
    let with = |value| Vec::from_iter(preconditions.iter().filter(|it| holds(it) == value).cloned());
    match (with(Some(false)).into_iter().next(), with(None)) {
        (Some(precondition), _) => Verdict::False(precondition),
        (_, unknown) if unknown.is_empty() => trusted(&step.text),
        (_, mut unknown) => {
            unknown.dedup_by_key(|it| it.condition());
            Verdict::Unknown(unknown)
        }
    }
}
