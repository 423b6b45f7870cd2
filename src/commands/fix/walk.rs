//! Leads a person through the manual steps of a remedy, one at a time.

use std::path::Path;
use std::time::Duration;

use super::Session;
use super::guided::Guided;
use super::running::line_typed;
use super::verify::until_reached;
use crate::check::Text;
use crate::clean::{self, clean};
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::Failed;
use crate::facts::Cluster;
use crate::fix::Proposal;
use crate::fix::apply::left_of;
use crate::fix::goal::{Goal, Progress};
use crate::fix::runbook::heading;
use crate::operation::RemedyStep;
use crate::report::Step;
use crate::say;

pub(super) struct Walk<'w> {
    pub session: &'w Session<'w>,
    pub diagnosis: &'w Diagnosis,
    pub cluster: &'w Cluster,
    pub placed: &'w Placed,
    /// `None` if it could not be read. No step is then called a success.
    pub goal: Option<&'w Goal>,
    /// The directory of the backups.
    pub backups: &'w Path,
    /// The number of the last step that an earlier run has shown.
    pub done: usize,
}

impl Walk<'_> {
    /// Shows the manual steps before number `end` that are not done. `None` if the goal is not seen after the last.
    pub async fn through(&self, steps: &[RemedyStep], end: usize) -> Result<Option<Guided>, Failed> {
        let Self { session, placed, done, .. } = *self;
        let is_walked = |step: &RemedyStep| step.is_manual && step.number < end;
        if !steps.iter().any(is_walked) {
            return Ok(None);
        }
        tell(session, &say!("{}: {}", placed.check.code, placed.finding.summary));
        tell(session, &say!("remedy: {}", placed.finding.remedy.summary));
        let prompt = say!("Run it, then press Enter; or type q to stop:").told(session.lang);
        for (at, step) in steps.iter().enumerate().filter(|(_, step)| is_walked(step)) {
            if step.number > done {
                show(session, step);
                if !line_typed(&prompt).await?.is_empty() {
                    let why = say!(
                        "stopped before step {}; to resume there, add --set done={}",
                        step.number,
                        step.number - 1
                    );
                    return Ok(Some(stopped(why, steps.split_at(at))));
                }
            }
            if let Some(file) = step.command.backup.as_deref().filter(|file| !has_content(&self.backups.join(file))) {
                let why = say!(
                    "the backup {} is missing or empty; if it is in another directory, resume with --set done={} --set backups=DIRECTORY",
                    file,
                    step.number
                );
                return Ok(Some(stopped(why, steps.split_at(at))));
            }
            let progress = match &steps[at + 1..] {
                // A finding can go before its procedure is complete: a purged OSD is not down, but not yet replaced.
                rest if step.number < done || rest.iter().any(|it| it.completes) => continue,
                [] if step.number > done => self.recovery().await,
                _ => self.progress().await,
            };
            match progress {
                Progress::Reached => return Ok(Some(Guided::Fixed)),
                Progress::NewRootCauses(_) => return Ok(Some(Guided::NewRootCause(left_of(progress).join(", ")))),
                Progress::Unmet(left) => tell(session, &say!("not fixed yet: {}", left.join(", "))),
            }
        }
        Ok(None)
    }

    /// Waits for the cluster to recover after the last step.
    async fn recovery(&self) -> Progress {
        const MINUTES: u64 = 3;
        tell(self.session, &say!("waiting up to {} minutes for the cluster to recover; Ctrl-C stops waiting", MINUTES));
        until_reached(self.session, Duration::from_secs(MINUTES * 60), || self.progress()).await
    }

    async fn progress(&self) -> Progress {
        match self.goal.zip(self.session.opened.live()) {
            Some((goal, live)) => goal.progress(&live.reopened(), self.cluster).await,
            None => Progress::Unmet(vec![format!("{} (cannot look)", self.placed.id)]),
        }
    }
}

/// Adds the steps that would end what the person has paused.
fn stopped(why: Text, (taken, rest): (&[RemedyStep], &[RemedyStep])) -> Guided {
    let resumes = rest.iter().filter(|step| taken.iter().any(|pause| step.resumes(pause)));
    let why =
        resumes.fold(why, |why, step| say!("{}. Something is still paused: step {} resumes it", why, step.number));
    Guided::Proposed(Proposal::Guided(why))
}

/// A redirection creates its file even if the command fails.
fn has_content(file: &Path) -> bool {
    std::fs::metadata(file).is_ok_and(|it| it.len() > 0)
}

pub(super) fn show(session: &Session<'_>, step: &RemedyStep) {
    let declaration = Step::from(&step.command).declaration;
    let condition = declaration.precondition.as_ref().map(|it| format!(" ({it})")).unwrap_or_default();
    let note = declaration.note.as_ref().map(|it| format!("; {it}")).unwrap_or_default();
    tell(session, &say!("{}. {}{}", step.number, heading(&declaration), condition + &note));
    let command = clean(&session.aim.aimed(&step.command.text), clean::COMMAND);
    let comment = if step.command.is_runnable() && !step.command.is_untrusted() { "" } else { "# " };
    session.screen.tell(&format!("   {comment}{command}\n"));
}

pub(super) fn tell(session: &Session<'_>, text: &Text) {
    session.screen.tell(&(clean(&text.told(session.lang), clean::SENTENCE) + "\n"));
}
