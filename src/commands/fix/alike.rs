//! One fault in many places. Its plan is shown and confirmed once, and each place is still planned and guarded by itself.

use super::ask::answer;
use super::{Session, is_interactive, is_preview, previews_dialog};
use crate::check::{FixKind, Place};
use crate::clean::sentence;
use crate::cli::Fix;
use crate::cluster::names::some_of;
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::Failed;
use crate::fix::apply::refusals;
use crate::fix::{Plan, Proposal};
use crate::lang::Text;
use crate::operation::{Answers, Choice, can_apply};
use crate::page::{Ink, Page};
use crate::say;

/// Up to this many findings are shown one by one.
pub(super) const FEW: usize = 3;
const NAMED: usize = 3;

/// What a finding and its plan say, without the names in it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Shape {
    templates: Vec<&'static str>,
    /// `--yes` alone would apply it.
    is_unattended: bool,
}

impl Shape {
    /// `None` if it must be seen by itself: its plan is blocked, or nobody reads it.
    pub async fn of(
        session: &Session<'_>,
        flags: &Fix,
        (diagnosis, placed): (&Diagnosis, &Placed),
        answers: &Answers,
    ) -> Result<Option<Self>, Failed> {
        let has_reader = is_interactive(session, flags) || is_preview(session, flags);
        let is_short = has_reader && !session.cli.output.verbose && flags.repo.is_none();
        let Some(cluster) = diagnosis.cluster.as_ref().filter(|_| is_short) else { return Ok(None) };
        let choices = Choice::first(placed, answers, is_interactive(session, flags) || previews_dialog(session, flags));
        let (finding, proposal) = (&placed.finding, session.propose(diagnosis, placed, &choices).await?);
        let plan = match proposal {
            Proposal::Plan(plan) => plan,
            Proposal::Manual(_) if finding.remedy.fix == FixKind::Auto || !can_apply(placed) => {
                let texts =
                    [finding.summary.sentence(), finding.remedy.summary.clone()].into_iter().chain(proposal.why());
                return Ok(Some(Self { templates: templates(texts), is_unattended: false }));
            }
            _ => return Ok(None),
        };
        let is_possible = refusals(session.fresh().as_ref(), cluster, &plan.first_guards()).await.is_empty();
        let is_unattended = placed.finding.remedy.fix == FixKind::Auto && plan.hazards.is_empty();
        let templates = templates([finding.summary.sentence()].into_iter().chain(sentences(&plan)));
        Ok(is_possible.then_some(Self { templates, is_unattended }))
    }

    /// Whether one answer may stand for all.
    pub fn is_confirmed_at_once(&self) -> bool {
        self.is_unattended
    }
}

fn templates(texts: impl Iterator<Item = Text>) -> Vec<&'static str> {
    texts.flat_map(|text| Vec::from_iter(text.parts().iter().map(|it| it.template))).collect()
}

fn sentences(plan: &Plan) -> impl Iterator<Item = Text> {
    let steps = plan.steps.iter().map(|it| it.does.clone()).chain(plan.interrupts.iter().cloned());
    steps.chain(plan.warnings.iter().map(|it| it.text())).chain(plan.hazards.iter().map(|it| it.effect.clone()))
}

fn names(others: &[&Placed]) -> Text {
    let name = |it: &&Placed| it.finding.at.iter().find_map(Place::as_node).unwrap_or(&it.id).to_owned();
    some_of(others.iter().map(name), NAMED)
}

/// After the preview of the first.
pub(super) fn show(session: &Session<'_>, others: &[&Placed]) -> Result<(), Failed> {
    let Some(first) = others.first() else { return Ok(()) };
    let text = say!(
        "{} more have the same fault and the same plan: {}. `fix {}` takes them one after the other; -v shows each",
        others.len(),
        names(others),
        first.check.code
    );
    let mut page = Page::new(session.screen.width);
    page.hang(&[(Ink::Dim, "Also  ")], Ink::Plain, &sentence(text.told(session.lang)));
    Ok(session.screen.show(&page.finish())?)
}

/// After the first is fixed and verified.
pub(super) async fn are_confirmed(session: &Session<'_>, others: &[&Placed]) -> Result<bool, Failed> {
    let question = say!("Apply the same plan to {} more, one after the other ({})? [y/N]", others.len(), names(others));
    Ok(["y", "yes"].contains(&answer(&question.told(session.lang)).await?.as_str()))
}
