//! The complete command that applies a plan which lacked only the user's consent.

use std::collections::BTreeSet;

use super::{Baseline, Session, is_interactive};
use crate::clean::{self, clean};
use crate::cli::Fix;
use crate::commands::question::again;
use crate::diagnosis::Placed;
use crate::fix::Plan;
use crate::operation::Answers;
use crate::say;
use crate::shell::{Aim, quoted};

/// It is a comment if the plan can do harm, like any other printed command.
pub(super) fn command(session: &Session<'_>, flags: &Fix, placed: &Placed, answers: &Answers, plan: &Plan) -> String {
    let mut answers = answers.clone();
    let hazards: BTreeSet<_> = plan.hazards.iter().map(|it| it.accept).collect();
    if !hazards.is_empty() {
        answers.insert("accept".to_owned(), hazards.iter().map(|it| it.name()).collect::<Vec<_>>().join(","));
    }
    let repo = flags.repo.iter().map(|it| ("--repo", it.display().to_string()));
    let own = Aim::new(repo.chain(answers.iter().map(|(name, value)| ("--set", format!("{name}={value}")))));
    let baseline = session.baseline.as_ref().map(Baseline::flag).unwrap_or_default();
    let comment = if hazards.iter().any(|it| it.is_harm()) { "# " } else { "" };
    format!(
        "{comment}kubectl rookdoctor fix {} --yes{own}{baseline}{}{}",
        quoted(&placed.id),
        again(session.cli),
        session.aim
    )
}

/// Not to a person who has just said no.
pub(super) fn show(session: &Session<'_>, flags: &Fix, command: &str) {
    if !is_interactive(session, flags) {
        let heading = say!("to apply this plan:").told(session.lang);
        session.screen.tell(&format!("{heading}\n  {}\n", clean(command, clean::COMMAND)));
    }
}
