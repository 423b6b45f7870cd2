//! The commands that apply a plan which was only shown.

use std::collections::BTreeSet;

use super::{Baseline, Session, is_interactive};
use crate::clean::{self, clean};
use crate::cli::Fix;
use crate::commands::question::{again, choosing};
use crate::diagnosis::{Diagnosis, Placed};
use crate::fix::Plan;
use crate::operation::Answers;
use crate::report::next::shortest_name;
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
    let mode = if flags.script { "--script" } else { "--yes" };
    format!("{comment}kubectl rookdoctor fix {} {mode}{own}{baseline}{}", quoted(&placed.id), again(session.cli))
}

/// The shortest that leads to the same dialog. That of a bundle is for the cluster that it is from.
pub(super) fn in_terminal(session: &Session<'_>, diagnosis: &Diagnosis, placed: &Placed, answers: &Answers) -> String {
    let name = shortest_name(&placed.id, diagnosis.findings.iter().map(|it| it.id.as_str()));
    let own = Aim::new(answers.iter().map(|(name, value)| ("--set", format!("{name}={value}"))));
    let baseline = session.baseline.as_ref().map(Baseline::flag).unwrap_or_default();
    let command = format!("kubectl rookdoctor fix {}{own}{baseline}", quoted(&name));
    match session.opened.live() {
        Some(_) => format!("{command}{}{}", again(session.cli), choosing(diagnosis, &session.diagnoses)),
        None => format!("{command}  # {}", say!("on the cluster itself").told(session.lang)),
    }
}

/// Not to a person who has just said no.
pub(super) fn show(session: &Session<'_>, flags: &Fix, command: &str) {
    if !is_interactive(session, flags) {
        let heading = say!("to apply this plan:").told(session.lang);
        session.screen.tell(&format!("{heading}\n  {}\n", clean(command, clean::COMMAND)));
    }
}
