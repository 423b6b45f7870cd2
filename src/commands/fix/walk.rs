//! Leads a person through the manual steps of a remedy, one at a time.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::Session;
use super::ask::{answer, is_enter_pressed, line_typed};
use super::guided::Guided;
use super::verify::until_reached;
use crate::check::Text;
use crate::clean::{self, clean};
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::Failed;
use crate::facts::Cluster;
use crate::fix::apply::left_of;
use crate::fix::dialog::{Context, Dialog, Label, manual};
use crate::fix::goal::{Goal, Progress};
use crate::fix::{Condition, clean_pgs};
use crate::operation::RemedyStep;
use crate::page::{Ink, Page};
use crate::report::Step;
use crate::say;
use crate::shell::Command;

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
    /// The steps whose condition the person has confirmed by choosing them.
    pub chosen: &'w [usize],
    pub context: &'w Context,
    /// Whether the cause and the remedy are on the screen.
    pub has_begun: &'w AtomicBool,
}

impl Walk<'_> {
    /// Shows the manual steps before number `end` that are not done. `None` if the goal is not seen after the last.
    pub async fn through(&self, steps: &[RemedyStep], end: usize) -> Result<Option<Guided>, Failed> {
        let Self { session, placed, done, .. } = *self;
        let is_walked = |step: &RemedyStep| step.is_manual && step.number < end;
        if !steps.iter().any(is_walked) {
            return Ok(None);
        }
        if !self.has_begun.swap(true, Ordering::Relaxed) {
            let mut dialog = Dialog::new(self.context, false);
            dialog.row(Label::Fix, std::slice::from_ref(&placed.finding.remedy.summary));
            session.screen.tell(&dialog.finish());
        }
        for (at, step) in steps.iter().enumerate().filter(|(_, step)| is_walked(step)) {
            if step.number > done && !self.take(step).await? {
                let why =
                    say!("stopped before step {}; to resume there, add --set done={}", step.number, step.number - 1);
                return Ok(Some(self.stopped(why, steps.split_at(at))));
            }
            if let Some(file) = step.command.backup.as_deref().filter(|file| !has_content(&self.backups.join(file))) {
                let why = say!(
                    "the backup {} is missing or empty; if it is in another directory, resume with --set done={} --set backups=DIRECTORY",
                    file,
                    step.number
                );
                return Ok(Some(self.stopped(why, steps.split_at(at))));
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

    /// Shows a step, after the reads that it needs. Whether the person has run it.
    async fn take(&self, step: &RemedyStep) -> Result<bool, Failed> {
        let Self { session, context, .. } = *self;
        let commands = &self.placed.finding.remedy.steps;
        for (number, read) in needed_reads(commands, step.number).into_iter().filter(|(it, _)| *it > self.done) {
            show(session, context, number, read);
        }
        let mut command = step.command.clone();
        let mut dialog = Dialog::empty(context);
        dialog.space();
        manual::draw_step(&mut dialog, step.number, &Step::from(&command).declaration);
        session.screen.tell(&dialog.finish());
        let condition = command
            .precondition
            .as_deref()
            .filter(|_| !command.is_continuation() && !self.chosen.contains(&step.number));
        let mut has_condition = condition.is_some();
        if let Some(condition) = condition
            && clean_pgs::is_met(session.fresh().as_ref(), self.cluster, condition, session.cli.source.timeout).await
        {
            tell(session, &say!("✔ {}", Condition::PgsClean.text()));
            has_condition = false;
        }
        if has_condition || !Step::warnings(&command).is_empty() {
            // It is a comment until the person has agreed.
            let mut dialog = Dialog::empty(context);
            dialog.command(&format!("# {}", command.text));
            session.screen.tell(&dialog.finish());
            let question = say!("Take this step? [y/N]").told(session.lang);
            if !["y", "yes"].contains(&answer(&question).await?.as_str()) {
                return Ok(false);
            }
        }
        for name in command.placeholders() {
            let value = line_typed(&say!("What is <{}> in {}?", name, command.text).told(session.lang)).await?;
            command = command.filled(|it| (it == name && !value.is_empty()).then(|| value.clone()));
        }
        // No confirmation makes up for a precondition that is false, or for values that only a message supports.
        let is_complete = command.placeholders().is_empty() && !command.is_untrusted() && command.refusal().is_none();
        let mut dialog = Dialog::empty(context);
        dialog.command(&format!("{}{}", if is_complete { "" } else { "# " }, command.text));
        session.screen.tell(&dialog.finish());
        is_enter_pressed(&say!("Run it, then press Enter; or type q to stop:").told(session.lang)).await
    }

    /// Shows the steps that would end what the person has paused.
    fn stopped(&self, why: Text, (taken, rest): (&[RemedyStep], &[RemedyStep])) -> Guided {
        let resumes = rest.iter().filter(|step| taken.iter().any(|pause| step.resumes(pause)));
        Guided::Stopped(resumes.fold(why, |why, step| {
            show(self.session, self.context, step.number, &step.command);
            say!("{}. Something is still paused: step {} resumes it", why, step.number)
        }))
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

/// The reads directly before a step, if it follows them or they write a file; each with its number.
fn needed_reads(commands: &[Command], number: usize) -> Vec<(usize, &Command)> {
    let (mut reads, mut next) = (Vec::new(), commands.get(number - 1));
    for (at, command) in commands.iter().enumerate().take(number - 1).rev().take_while(|(_, it)| it.only_reads()) {
        let is_needed = next.is_some_and(Command::follows) || command.backup.is_some() || command.text.contains(" > ");
        next = is_needed.then_some(command);
        reads.extend(next.map(|it| (at + 1, it)));
    }
    reads.reverse();
    reads
}

/// A redirection creates its file even if the command fails.
fn has_content(file: &Path) -> bool {
    std::fs::metadata(file).is_ok_and(|it| it.len() > 0)
}

/// A step whose condition nobody has confirmed.
pub(super) fn show(session: &Session<'_>, context: &Context, number: usize, command: &Command) {
    let mut dialog = Dialog::empty(context);
    dialog.space();
    manual::draw_step(&mut dialog, number, &Step::from(command).declaration);
    let comment = if command.is_runnable() && !command.is_untrusted() { "" } else { "# " };
    dialog.command(&format!("{comment}{}", command.text));
    session.screen.tell(&dialog.finish());
}

pub(super) fn tell(session: &Session<'_>, text: &Text) {
    let mut page = Page::new(session.screen.width);
    page.hang(&[], Ink::Plain, &clean(&text.told(session.lang), clean::SENTENCE));
    session.screen.tell(&page.finish());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn read_is_kept_if_a_later_step_needs_it() {
        let numbers = |all: &[Command]| Vec::from_iter(needed_reads(all, all.len()).iter().map(|(number, _)| *number));
        let (look, save) = (Command::reads("kubectl get sc"), Command::reads("kubectl get sc a -o yaml > a.yaml"));
        let replace = Command::changes("kubectl replace --force -f a.yaml");
        assert_eq!(numbers(&[save.clone(), look.clone(), replace.clone()]), [1]);
        assert_eq!(numbers(&[look.clone(), replace.clone().after_that()]), [1]);
        assert!(numbers(&[look, replace.clone()]).is_empty() && numbers(&[save, replace.clone(), replace]).is_empty());
    }
}
