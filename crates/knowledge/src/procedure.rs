//! The steps of a remedy that change something, in branches. A branch is taken whole or not at all.

use crate::action::Mutation;
use crate::action::command::{Order, choices};
use crate::shell::{Command, RunsOn};

#[derive(Clone, Debug)]
pub struct Procedure {
    branches: Vec<Vec<Step>>,
}

#[derive(Clone, Debug)]
pub struct Step {
    /// Its number in the runbook.
    pub number: usize,
    /// The name by which it is chosen.
    pub choice: Option<String>,
    pub command: Command,
    /// Whether a person runs it.
    pub is_manual: bool,
    /// Whether it completes an earlier step, so that the procedure must not end before it.
    pub completes: bool,
}

impl Step {
    /// Whether it starts again what an earlier step has stopped.
    pub fn resumes(&self, earlier: &Self) -> bool {
        earlier.number < self.number && earlier.command.writes().iter().any(|pause| self.ends(pause))
    }

    fn ends(&self, pause: &Mutation) -> bool {
        self.command.writes().iter().any(|it| it.resumes(pause))
    }
}

impl Procedure {
    /// `is_planned` tells which of the typed commands a program may run.
    pub fn new(commands: &[Command], is_planned: impl Fn(&Command) -> bool) -> Self {
        let mut branches: Vec<Vec<Step>> = Vec::new();
        let mut can_continue = false;
        for ((at, command), choice) in commands.iter().enumerate().zip(choices(commands)) {
            let order = command.order();
            if command.only_reads() {
                can_continue &= order != Order::Option;
                continue;
            }
            let completes = can_continue && command.follows();
            // A read between two changes is a wait or a test, whose result a person must see.
            let needs_judgment = completes && (order == Order::NextWhen || commands[at - 1].only_reads());
            let is_typed = !command.writes().is_empty() && command.runs_on == RunsOn::Workstation;
            let is_manual = needs_judgment || !is_typed || command.is_untrusted() || !is_planned(command);
            let step = Step { number: at + 1, choice, command: command.clone(), is_manual, completes };
            match branches.last_mut() {
                Some(branch) if completes => branch.push(step),
                _ => branches.push(vec![step]),
            }
            can_continue = true;
        }
        Self { branches }
    }

    pub fn steps(&self) -> impl Iterator<Item = &Step> {
        self.branches.iter().flatten()
    }

    /// The first step of each branch that the user may choose.
    pub fn options(&self) -> Vec<Step> {
        let firsts = self.branches.iter().map(|branch| &branch[0]);
        firsts.filter(|it| it.command.is_optional() && !it.command.is_withdrawn()).cloned().collect()
    }

    /// The required branches, those with one of the chosen steps, and the steps that resume what these pause.
    ///
    /// The manual steps come first, because a plan cannot stop for a person halfway. The others resume all that they pause.
    pub fn select(&self, chosen: &[usize]) -> Vec<Step> {
        let mut steps: Vec<Step> = Vec::new();
        let mut is_taken = false;
        for branch in &self.branches {
            let completes = is_taken && branch[0].command.order() == Order::Completion;
            is_taken = completes
                || !branch[0].command.is_optional()
                || branch.iter().any(|step| chosen.contains(&step.number));
            for step in branch {
                let resumes =
                    steps.iter().any(|pause| step.resumes(pause) && !steps.iter().any(|it| it.resumes(pause)));
                // Choosing "when the repair is done" beforehand does not make it true at once.
                let waits = resumes && step.command.order() == Order::Option;
                if is_taken || resumes {
                    steps.push(Step {
                        is_manual: step.is_manual || waits || !is_taken,
                        completes: step.completes || resumes || completes,
                        ..step.clone()
                    });
                }
            }
        }
        let stays_paused = steps.iter().enumerate().any(|(at, step)| {
            let mut pauses = step.command.writes().iter().filter(|it| it.pauses());
            !step.is_manual
                && pauses.any(|pause| !steps[at + 1..].iter().any(|later| later.ends(pause)))
                && steps[at..].iter().all(|later| !later.is_manual)
        });
        let has_cure = steps.iter().any(|step| !step.command.is_preparation());
        let manual =
            steps.iter().rposition(|step| step.is_manual || stays_paused || !has_cure).map_or(0, |last| last + 1);
        steps[..manual].iter_mut().for_each(|step| step.is_manual = true);
        steps
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Mutation, Object};
    use crate::operation::Edit;

    /// The numbers of the selected steps, with `m` after the manual ones.
    fn selected(commands: &[Command], chosen: &[usize]) -> String {
        let steps = Procedure::new(commands, |_| true).select(chosen);
        steps
            .iter()
            .map(|it| format!("{}{}", it.number, if it.is_manual { "m" } else { "" }))
            .collect::<Vec<_>>()
            .join(" ")
    }

    fn label() -> Command {
        Mutation::patch(Object::node("w1"), serde_json::json!({"metadata": {"labels": {"a": "b"}}})).into()
    }

    #[test]
    fn a_branch_is_taken_whole() {
        let commands = [label().when("if so"), label().after_that(), label().after_that(), label().when("otherwise")];
        assert_eq!([&[][..], &[1], &[2], &[4]].map(|it| selected(&commands, it)), ["", "1 2 3", "1 2 3", "4"]);
    }

    #[test]
    fn completion_follows_its_cure_and_can_be_chosen_alone() {
        let commands = [Command::destroys("mv a b").on("w1"), label().when_done("when it is moved")];
        assert_eq!([&[][..], &[1], &[2]].map(|it| selected(&commands, it)), ["", "1m 2", "2"]);
    }

    #[test]
    fn only_steps_after_the_last_manual_one_are_applied() {
        assert_eq!(selected(&[label(), Command::disrupts("reboot").on("w1"), label()], &[]), "1m 2m 3");
        assert_eq!(selected(&[label(), label().next_when("then, if it works")], &[]), "1m 2m");
        assert_eq!(selected(&[label(), Command::reads("kubectl wait"), label().after_that()], &[]), "1m 3m");
        assert_eq!(selected(&[label().untrusted()], &[]), "1m");
    }

    #[test]
    fn preparation_is_applied_only_with_a_cure() {
        let commands = [label().preparing(), label().when("if so")];
        assert_eq!([&[][..], &[2]].map(|it| selected(&commands, it)), ["1m", "1 2"]);
    }

    #[test]
    fn a_pause_is_applied_only_with_its_end() {
        let with_end = |end: Command| {
            selected(&[Mutation::Edit(Object::node("w1"), Edit::Cordon(true)).into(), label(), end], &[])
        };
        assert_eq!(with_end(Command::from(Mutation::uncordon("w1"))), "1 2 3");
        assert_eq!(with_end(Command::from(Mutation::uncordon("w2"))), "1m 2m 3m");
        assert_eq!(with_end(Command::from(Mutation::uncordon("w1")).when("when it is empty")), "1m 2m 3m");
    }
}
