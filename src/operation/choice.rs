//! The steps of a remedy that are planned, and the one order in which `fix` chooses among them.

use rookdoctor_knowledge::action::{Mutation, ROLL_BACK};

use super::steps::{is_unattended, procedure};
use super::{Answers, Procedure, RemedyStep, Resolved, resolve};
use crate::check::{Finding, FixKind};
use crate::diagnosis::Placed;
use crate::shell::{Command, Recorded};

#[derive(Clone, Debug)]
pub(crate) struct Choice {
    pub steps: Vec<RemedyStep>,
    /// It is the action that the check declares, which needs no answer.
    pub is_own: bool,
    /// It completes what a person has just done by hand, so the finding may have changed.
    pub follows_person: bool,
    /// The commands that `--yes` alone does not apply.
    attended: Vec<Command>,
}

impl Choice {
    pub fn new(steps: &[RemedyStep], is_unattended: impl Fn(&Command) -> bool) -> Self {
        let attended = steps.iter().map(|it| it.command.clone()).filter(|it| !is_unattended(it)).collect();
        Self { steps: steps.to_vec(), is_own: false, follows_person: false, attended }
    }

    pub fn of(placed: &Placed, steps: &[RemedyStep]) -> Self {
        Self::new(steps, |it| is_unattended(placed.check, &placed.finding, it))
    }

    /// The fix that needs no answer: all steps of a fact that knows the complete fix, or else the action of the check.
    pub fn automatic(placed: &Placed) -> Option<Self> {
        let remedy = &placed.finding.remedy;
        if !remedy.changes.is_empty() {
            return match resolve(&procedure(placed.check, &placed.finding), &Answers::new())? {
                Resolved::Ready { manual, typed, .. } if manual.is_empty() => Some(Self::of(placed, &typed)),
                _ => None,
            };
        }
        let applies = placed.check.cures.is_some_and(|it| it.needs_journal() || remedy.fix == FixKind::Auto);
        let command = Command::of(remedy.cure.clone());
        let step = RemedyStep { number: 0, choice: None, command, is_manual: false, completes: false };
        (applies && !remedy.cure.is_empty()).then(|| Self { is_own: true, ..Self::new(&[step], |_| true) })
    }

    /// The patch that rolls back the trigger and the steps that complete it, if `fix` may plan them all.
    pub fn rollback(finding: &Finding) -> Option<Self> {
        let procedure = Procedure::new(&finding.remedy.steps, |it| it.may_be_applied() || it.may_be_planned());
        let mut rest = procedure.steps().skip_while(|it| it.command.restores().is_none()).cloned();
        let steps: Vec<RemedyStep> = rest.next().into_iter().chain(rest.take_while(|it| it.completes)).collect();
        (!steps.is_empty() && steps.iter().all(|it| !it.is_manual)).then(|| Self::new(&steps, Command::may_be_applied))
    }

    /// Those that are tried before any question is asked. A script gets the rollback only if it asks for it, or there is no other fix.
    pub fn first(placed: &Placed, answers: &Answers, prefers_rollback: bool) -> Vec<Self> {
        let (finding, procedure) = (&placed.finding, procedure(placed.check, &placed.finding));
        let (rollback, automatic) = (Self::rollback(finding), Self::automatic(placed));
        match answers.get("choice") {
            Some(name) if name == ROLL_BACK => Vec::from_iter(rollback),
            Some(name) => {
                let step = procedure.steps().find(|it| it.choice.as_ref() == Some(name));
                let includes = |own: &Self| {
                    step.and_then(|it| it.command.writes().first()).is_some_and(|it| own.writes().contains(&it))
                };
                Vec::from_iter(automatic.filter(includes))
            }
            None => {
                let has_other_fix = finding.remedy.fix == FixKind::Auto
                    || procedure.select(&[]).first().is_some_and(|it| !it.is_manual);
                let wants_logged =
                    answers.get("accept").is_some_and(|all| all.split(',').any(|it| it.trim() == "logged-value"));
                let is_meant =
                    |it: &Self| !has_other_fix || wants_logged || (prefers_rollback && !it.is_part_of_remedy(finding));
                rollback.filter(is_meant).into_iter().chain(automatic).collect()
            }
        }
    }

    pub fn writes(&self) -> Vec<&Mutation> {
        self.steps.iter().flat_map(|it| it.command.writes()).collect()
    }

    /// Where the values are recorded, if it is a rollback.
    pub fn restores(&self) -> Option<Recorded> {
        self.steps.first()?.command.restores()
    }

    pub fn needs_reader(&self, command: &Command) -> bool {
        self.attended.contains(command)
    }

    /// Whether the remedy begins with a patch that sets all that this sets, and more.
    fn is_part_of_remedy(&self, finding: &Finding) -> bool {
        let steps = &finding.remedy.steps;
        let first = steps.iter().find(|it| !it.only_reads() && !it.is_withdrawn()).filter(|it| it.may_be_planned());
        let (Some([Mutation::Edit(object, own)]), [Mutation::Edit(restored, old)]) =
            (first.map(Command::writes), self.steps[0].command.writes())
        else {
            return false;
        };
        let (own, old) = (own.fields(), old.fields());
        object == restored && own.len() > old.len() && old.iter().all(|it| own.contains(it))
    }
}

/// The names that `--set choice=` takes.
pub(crate) fn names(placed: &Placed) -> Vec<String> {
    placed.finding.remedy.steps.iter().filter_map(Command::choice).map(str::to_owned).collect()
}
