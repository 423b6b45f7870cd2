//! Which steps of a remedy are taken, and what only the user can answer about them.

use std::collections::BTreeMap;

use rookdoctor_knowledge::action::Mutation;

use super::{Choice, Procedure, RemedyStep};
use crate::check::Basis;
use crate::check::{Check, Confidence, Finding, FixKind};
use crate::diagnosis::Placed;
use crate::shell::Command;

/// The values of `--set`, and those typed at the prompt.
pub(crate) type Answers = BTreeMap<String, String>;

/// Something that only the user knows.
#[derive(Clone, Debug)]
pub(crate) enum Question {
    /// `choice`: the names of the optional steps to take.
    Choice(Vec<RemedyStep>),
    /// `maintenance`: `yes` or `no`.
    Maintenance,
    /// The value of a placeholder in this command.
    Value { name: String, command: String },
}

impl Question {
    pub fn name(&self) -> &str {
        match self {
            Self::Choice(_) => "choice",
            Self::Maintenance => "maintenance",
            Self::Value { name, .. } => name,
        }
    }
}

/// The answer that needs no question of its own, because the confirmation of the plan or step shows its condition.
pub(crate) fn assumed(question: &Question) -> Option<String> {
    match question {
        Question::Maintenance => Some("no".to_owned()),
        Question::Choice(options) if options.len() == 1 => options[0].choice.clone(),
        _ => None,
    }
}

pub(crate) enum Resolved {
    Ask(Question),
    /// The answer to this question is not valid.
    Invalid(Question),
    /// Maintenance is in progress, so nothing is done.
    Maintenance,
    /// A person takes the first steps; then `fix` applies the others.
    Ready {
        manual: Vec<RemedyStep>,
        typed: Vec<RemedyStep>,
        /// Whether the user has picked the steps or their values, and so decided to change what they set.
        is_chosen: bool,
    },
}

/// The procedure of a finding's remedy. All steps are manual if the cause is not established.
pub(crate) fn procedure(check: &Check, finding: &Finding) -> Procedure {
    procedure_of(finding, &finding.remedy.steps, |it| may_plan(check, finding, it))
}

fn may_plan(check: &Check, finding: &Finding, command: &Command) -> bool {
    is_unattended(check, finding, command) || command.may_be_planned()
}

/// Of the steps that a person must start, the next that `fix` can apply with one confirmation.
pub(crate) fn next_part(placed: &Placed, steps: &[RemedyStep], done: usize) -> Vec<RemedyStep> {
    let is_typed = |step: &RemedyStep| {
        let (check, finding) = (placed.check, &placed.finding);
        let alone = procedure_of(finding, std::slice::from_ref(&step.command), |it| may_plan(check, finding, it));
        step.command.placeholders().is_empty() && alone.steps().any(|it| !it.is_manual)
    };
    first_part(steps, done, is_typed).to_vec()
}

/// A plan ends every pause that it begins. So a pause that spans a person's step is that person's, with all steps in it.
fn first_part(steps: &[RemedyStep], done: usize, is_typed: impl Fn(&RemedyStep) -> bool) -> &[RemedyStep] {
    let is_paused_before = |at: usize| {
        let (taken, _) = steps.split_at(at);
        let mut pauses = taken.iter().filter(|step| step.command.writes().iter().any(Mutation::pauses));
        pauses.any(|pause| !taken.iter().any(|it| it.resumes(pause)))
    };
    let is_whole = |part: &[RemedyStep]| {
        let mut ends = part.iter().filter(|step| step.command.writes().iter().any(Mutation::ends_maintenance));
        // A read between two changes, or a condition, is for a person to judge.
        let follows = |pair: &[RemedyStep]| {
            pair[1].number == pair[0].number + 1 && (pair[1].command.acts_now() || pair[1].command.is_continuation())
        };
        part.iter().all(&is_typed)
            && part.windows(2).all(follows)
            && ends.all(|end| part.iter().any(|pause| end.resumes(pause)))
    };
    let starts = (0..steps.len()).filter(|&at| steps[at].number > done && !is_paused_before(at));
    let mut parts = starts.flat_map(|start| (start + 1..=steps.len()).rev().map(move |end| start..end));
    parts.find(|it| !is_paused_before(it.end) && is_whole(&steps[it.clone()])).map_or(&[], |it| &steps[it])
}

/// The procedure for a checkout. The change of a culprit waits only for a person to choose its time, as a commit does.
pub(crate) fn repo_procedure(check: &Check, finding: &Finding) -> Procedure {
    procedure_of(finding, &finding.remedy.steps, |it| {
        let fits = finding.remedy.culprit.iter().flat_map(|it| &it.fits);
        let sets_culprit = fits.filter_map(|fit| fit.step.as_ref()).any(|step| step.writes() == it.writes());
        is_unattended(check, finding, it) || ((sets_culprit || it.corrects_setting()) && it.may_be_planned())
    })
}

fn procedure_of(finding: &Finding, steps: &[Command], is_planned: impl Fn(&Command) -> bool) -> Procedure {
    let remedy = &finding.remedy;
    let has_cause = remedy.fix == FixKind::Guided
        && remedy.basis != Basis::Unknown
        && finding.explanation.confidence > Confidence::Low;
    Procedure::new(steps, |command| {
        // `--set` takes no name with a space.
        let can_be_answered = command.placeholders().iter().all(|name| !name.contains(' '));
        has_cause && remedy.obstacle.is_none() && command.restores().is_none() && can_be_answered && is_planned(command)
    })
}

/// Whether `--yes` alone applies a step. A check with an action of its own has judged when that is safe, so a person reads its other changes.
pub(super) fn is_unattended(check: &Check, finding: &Finding, command: &Command) -> bool {
    let is_withheld = check.cures.is_some_and(|it| !it.needs_only_answer()) && !finding.summary.cause.is_found();
    command.is_unattended() && (!is_withheld || matches!(command.writes(), [Mutation::Recreate(..)]))
}

/// Whether `fix` can apply a remedy, given answers to its questions.
pub(crate) fn can_apply(placed: &Placed) -> bool {
    let procedure = procedure(placed.check, &placed.finding);
    let is_typed = |chosen: &[usize]| procedure.select(chosen).first().is_some_and(|first| !first.is_manual);
    placed.finding.remedy.fix == FixKind::Auto
        || Choice::rollback(&placed.finding).is_some()
        || is_typed(&[])
        || procedure.options().iter().any(|it| is_typed(&[it.number]))
}

/// Whether one of the steps that `fix` would apply ends a pause that none of them began.
fn ends_maintenance(steps: &[RemedyStep]) -> bool {
    let ends = |step: &&RemedyStep| !step.is_manual && step.command.writes().iter().any(Mutation::ends_maintenance);
    steps.iter().filter(ends).any(|step| !steps.iter().any(|earlier| step.resumes(earlier)))
}

/// The next question, or what to do. `None` if the remedy changes nothing.
pub(crate) fn resolve(procedure: &Procedure, answers: &Answers) -> Option<Resolved> {
    let (required, options) = (procedure.select(&[]), procedure.options());
    let chosen: Vec<usize> = match (answers.get("choice"), &options[..]) {
        (Some(names), [_, ..]) => {
            let find =
                |name: &str| procedure.steps().find(|it| it.choice.as_deref() == Some(name.trim())).map(|it| it.number);
            match names.split(',').map(find).collect() {
                Some(chosen) => chosen,
                None => return Some(Resolved::Invalid(Question::Choice(options))),
            }
        }
        _ if required.iter().any(|it| !it.command.is_preparation()) => Vec::new(),
        (_, []) if required.is_empty() => return None,
        (_, []) => Vec::new(),
        // Its precondition is the question about maintenance.
        (_, [only]) if ends_maintenance(&options) => vec![only.number],
        _ => return Some(Resolved::Ask(Question::Choice(options))),
    };
    let mut steps = procedure.select(&chosen);
    if ends_maintenance(&steps) {
        match answers.get("maintenance").map(String::as_str) {
            Some("no" | "n") => {}
            Some("yes" | "y") => return Some(Resolved::Maintenance),
            Some(_) => return Some(Resolved::Invalid(Question::Maintenance)),
            None => return Some(Resolved::Ask(Question::Maintenance)),
        }
    }
    let is_chosen = !chosen.is_empty() || steps.iter().any(|it| !it.is_manual && !it.command.placeholders().is_empty());
    for step in &mut steps {
        let answered = step.command.clone().filled(|name| answers.get(name).cloned());
        if let Some(open) = unanswered(&step.command, &answered, answers).filter(|_| !step.is_manual) {
            return Some(open);
        }
        step.command = answered;
    }
    let (manual, typed) = steps.into_iter().partition(|step| step.is_manual);
    Some(Resolved::Ready { manual, typed, is_chosen })
}

/// The question about a placeholder that has no answer, or one that is not allowed.
fn unanswered(command: &Command, answered: &Command, answers: &Answers) -> Option<Resolved> {
    let refused = || {
        command
            .placeholders()
            .pop()
            .filter(|_| !answered.may_be_applied() && (command.may_be_applied() || !answered.may_be_planned()))
    };
    let name = answered.placeholders().into_iter().next().or_else(refused)?;
    let resolved = if answers.contains_key(&name) { Resolved::Invalid } else { Resolved::Ask };
    Some(resolved(Question::Value { name, command: command.text.clone() }))
}

#[cfg(test)]
mod tests {
    use rookdoctor_knowledge::action::{Mutation, Object};
    use rookdoctor_knowledge::operation::{Edit, number_placeholder};
    use serde_json::json;

    use super::*;

    fn resolved(commands: &[Command], answers: &[(&str, &str)]) -> String {
        let answers = answers.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
        match resolve(&Procedure::new(commands, |_| true), &answers).unwrap() {
            Resolved::Ask(question) => format!("ask {}", question.name()),
            Resolved::Invalid(question) => format!("invalid {}", question.name()),
            Resolved::Maintenance => "maintenance".to_owned(),
            Resolved::Ready { manual, typed, .. } => format!("{} manual, {} typed", manual.len(), typed.len()),
        }
    }

    #[test]
    fn no_answer_is_guessed() {
        let uncordon = [Mutation::uncordon("w1").into()];
        assert_eq!(resolved(&uncordon, &[]), "ask maintenance");
        assert_eq!(resolved(&uncordon, &[("maintenance", "yes")]), "maintenance");
        assert_eq!(resolved(&uncordon, &[("maintenance", "no")]), "0 manual, 1 typed");

        let options = [
            Command::from(Mutation::patch(Object::node("<node>"), json!({"metadata": {"labels": {"a": "b"}}})))
                .when("if it is meant"),
            Command::changes("kubectl edit x").when("otherwise"),
        ];
        assert_eq!(resolved(&options, &[]), "ask choice");
        assert_eq!(resolved(&options, &[("choice", "1")]), "invalid choice");
        assert_eq!(resolved(&options, &[("choice", "a")]), "invalid choice");
        assert_eq!(resolved(&options, &[("choice", "set-a")]), "ask node");
        assert_eq!(resolved(&options, &[("choice", "set-a"), ("node", "w1 --all")]), "invalid node");
        assert_eq!(resolved(&options, &[("choice", "set-a"), ("node", "w1")]), "0 manual, 1 typed");
        assert_eq!(resolved(&options, &[("choice", "manual-otherwise")]), "1 manual, 0 typed");
    }

    #[test]
    fn a_part_has_a_whole_pause_or_lies_outside_it() {
        let parts = |names: &str| {
            let command = |name| match name {
                '[' => Mutation::Edit(Object::node("w1"), Edit::Cordon(true)).into(),
                ']' => Mutation::uncordon("w1").into(),
                'h' => Command::disrupts("reboot").on("w1"),
                _ => Mutation::patch(Object::node("w1"), json!({"metadata": {"labels": {"a": "b"}}})).into(),
            };
            let steps = Procedure::new(&Vec::from_iter(names.chars().map(command)), |_| true).select(&[]);
            let part = first_part(&steps, 0, |it| !it.command.writes().is_empty());
            Vec::from_iter(part.iter().map(|it| it.number))
        };
        assert_eq!(parts("p[h]"), [1]);
        assert_eq!(parts("[p]h"), [1, 2, 3]);
        assert_eq!(parts("[ph]p"), [5]);
        assert_eq!(parts("]ph"), [2]);
        assert!(parts("[php]").is_empty() && parts("[ph").is_empty());
    }

    #[test]
    fn an_answer_cannot_leave_the_allowlist() {
        let patch = json!({"spec": {"replicated": {"size": number_placeholder("size")}}});
        let size = [Mutation::patch(Object::new("cephblockpool", "a", "p"), patch).into()];
        assert_eq!(
            ["3", "1", "x"].map(|it| resolved(&size, &[("size", it)])),
            ["0 manual, 1 typed", "invalid size", "invalid size"]
        );
    }
}
