//! The plan that `fix` would offer a person first, for the screen of a diagnosis.

use std::time::Duration;

use super::apply::obstacles;
use super::hazard::{self, Accept};
use super::journal::History;
use super::obstacle::Obstacle;
use super::propose::Proposer;
use super::words::{self, Change};
use super::{Act, Plan, Proposal};
use crate::check::{FixKind, Text};
use crate::diagnosis::{Diagnosis, Placed};
use crate::facts::Source;
use crate::lang::clauses;
use crate::operation::{Answers, Choice, Question, Resolved, assumed, procedure, resolve};
use crate::report::planned::Planned;
use crate::{plural, say};

/// `None` if a person must act or answer first, or what the plan needs cannot be read. With `has_diff` the screen shows the first
/// of several choices, so that one is planned.
pub(crate) async fn outlook(
    source: &dyn Source,
    diagnosis: &Diagnosis,
    placed: &Placed,
    has_diff: bool,
    timeout: Duration,
) -> Option<Planned> {
    let proposer =
        Proposer { source, diagnosis, placed, history: &History::default(), is_watched: true, at_most: timeout };
    let (mut conditions, mut other_ways, mut is_described) = (Vec::new(), 0, true);
    let mut proposal = proposer.first(&Choice::first(placed, &Answers::new(), true)).await;
    if matches!(proposal, None | Some(Proposal::Manual(_))) && placed.finding.remedy.fix != FixKind::Auto {
        let (procedure, mut answers) = (procedure(placed.check, &placed.finding), Answers::new());
        let steps = loop {
            let (name, value) = match resolve(&procedure, &answers)? {
                Resolved::Ready { manual, typed, .. } if manual.is_empty() => break typed,
                Resolved::Ask(Question::Choice(options)) if options.len() > 1 && has_diff => {
                    other_ways = options.len() - 1;
                    ("choice".to_owned(), options[0].choice.clone()?)
                }
                Resolved::Ask(question) => (question.name().to_owned(), assumed(&question)?),
                _ => return None,
            };
            answers.insert(name, value);
        };
        conditions = words::conditions(&steps, &answers);
        // Such a step is often the last, after what the remedy asks of a person.
        let has_own =
            steps.iter().any(|it| it.command.precondition.is_some() && !it.completes && !it.command.is_continuation());
        is_described = !has_own || has_diff || answers.contains_key("maintenance");
        proposal = Some(proposer.propose(&Choice::of(placed, &steps)).await);
    }
    match proposal? {
        Proposal::Plan(plan) => {
            let unmet = obstacles(source, diagnosis.cluster.as_ref()?, &plan.first_guards()).await;
            let descriptions =
                if is_described { descriptions(&plan, placed, &conditions, other_ways) } else { Vec::new() };
            // Another way may be open.
            Some(Planned {
                descriptions,
                obstacle: unmet.into_iter().next().filter(|_| other_ways == 0),
                is_rollback: plan.is_rollback(),
            })
        }
        Proposal::Manual(Obstacle::Refused(why)) if other_ways == 0 => {
            Some(Planned { descriptions: Vec::new(), obstacle: Some(why), is_rollback: false })
        }
        _ => None,
    }
}

/// None of them lacks a condition, is silent about harm, or has a command of Ceph that can do harm.
fn descriptions(plan: &Plan, placed: &Placed, conditions: &[Text], other_ways: usize) -> Vec<Text> {
    let (changes, remedy) = (words::changes_of(plan), &placed.finding.remedy.summary);
    let has_risks = plan.hazards.iter().any(|it| it.is_typed);
    // Such as settings that Rook then reverts.
    let has_effects =
        plan.hazards.iter().any(|it| it.source == hazard::Source::Effect && it.accept == Accept::Unattended);
    let mut all = Vec::from_iter((plan.does != *remedy && !plan.is_rollback()).then(|| plan.does.clone()));
    if !has_risks || !plan.steps.iter().any(|it| matches!(it.act, Act::Ceph { .. })) {
        let is_specific = changes.iter().all(Change::is_specific) || !plan.is_rollback();
        all.extend(is_specific.then(|| say!("{}", clauses(changes.iter().map(Change::text)))));
        let short = Vec::from_iter(changes.iter().map(|it| it.short_text(plan.is_rollback())));
        all.push(say!("{}", clauses(&short)));
        if let [first, rest @ ..] = &short[..] {
            all.push(say!("{}, and {}", first, plural!(rest.len(), "1 more step", "{} more steps")));
        }
    }
    let complete = |text: Text| {
        let text = if conditions.is_empty() { text } else { say!("{}: {}", clauses(conditions), text) };
        match () {
            () if has_risks || has_effects => say!("{}. `fix` shows the risks first", text),
            () if other_ways > 0 => {
                say!("{}. `fix` also offers {}", text, plural!(other_ways, "another way", "{} other ways"))
            }
            () if !plan.interrupts.is_empty() || !plan.warnings.is_empty() => {
                say!("{}. `fix` shows the impact first", text)
            }
            () if plan.does == *remedy && conditions.is_empty() => say!("{}. `fix` shows the details first", text),
            () => text,
        }
    };
    all.into_iter().map(complete).collect()
}
