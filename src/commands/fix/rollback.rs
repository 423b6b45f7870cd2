//! Decides whether `fix` rolls back the trigger of a finding, or applies the fix of its cause.

use super::answers::accepted;
use super::{Session, is_interactive, previews_dialog};
use crate::check::FixKind;
use crate::cli::Fix;
use crate::diagnosis::{Diagnosis, Placed};
use crate::fix::hazard::Accept;
use crate::fix::propose::{Origin, propose_operations};
use crate::fix::{Plan, Proposal};
use crate::operation::{Answers, includes_rollback, procedure, rollback_steps};

/// `None` if there is no rollback that `fix` may apply, or the other fix is meant: a script gets that unless it asks.
pub(super) async fn plan(
    session: &Session<'_>,
    flags: &Fix,
    diagnosis: &Diagnosis,
    placed: &Placed,
    answers: &Answers,
) -> Option<Plan> {
    let (recorded, steps) = rollback_steps(&placed.finding)?;
    let has_other_fix = placed.finding.remedy.fix == FixKind::Auto
        || procedure(placed.check, &placed.finding).select(&[]).first().is_some_and(|it| !it.is_manual);
    let is_meant = match answers.get("choice") {
        Some(choice) => choice.parse() == Ok(steps[0].number),
        None => {
            !has_other_fix
                || ((is_interactive(session, flags) || previews_dialog(session, flags))
                    && !includes_rollback(&placed.finding, &steps[0]))
                || accepted(answers).is_ok_and(|it| it.contains(&Accept::LoggedValue))
        }
    };
    if !is_meant {
        return None;
    }
    let (source, timeout) = (session.fresh(), session.cli.source.timeout);
    match propose_operations(source.as_ref(), diagnosis, placed, (&steps, Origin::Rollback(recorded)), timeout).await {
        Proposal::Plan(plan) => Some(plan),
        _ => None,
    }
}
