//! `postmortem`: diagnoses each capture, and adds the journal of `fix`.

use std::path::PathBuf;
use std::time::Instant;

use anyhow::anyhow;

use super::opening::{Recording, Target, open, or_interrupt, with_progress};
use super::progress::Progress;
use super::question::{Diagnosed, Question};
use crate::cli::Cli;
use crate::exit::{Exit, Failed};
use crate::fix::journal::{ClusterId, Journal};
use crate::postmortem::{Capture, Postmortem, human};
use crate::screen::Screen;

pub(super) fn run(cli: &Cli, paths: &[PathBuf], screen: &Screen) -> Result<Exit, Failed> {
    let mut question = Question::of(cli)?;
    (question.timeline, question.lang) = (true, cli.output.language(screen));
    let captures = with_progress(screen, async |progress| or_interrupt(read(paths, &question, &progress)).await)?;
    let history = Journal::of_user()?.history()?;
    let postmortem = Postmortem::new(&captures, &history.runs, question.lang).map_err(Failed::usage)?;
    super::print(screen, cli.output.output, &postmortem, |it| {
        human::render(cli.output.page(screen), it, question.lang, cli.output.verbose)
    })?;
    Ok(Exit::Healthy)
}

async fn read(paths: &[PathBuf], question: &Question, progress: &Progress) -> Result<Vec<Capture>, Failed> {
    let mut captures = Vec::new();
    for path in paths {
        let (started, name) = (Instant::now(), path.display().to_string());
        let opened = open(Target::Recorded(Recording::at(path)), question.scope.timeout).await?;
        let Diagnosed { diagnoses, mut reports } = question.ask(&opened, started, progress).await?;
        let ([diagnosis], Some(report)) = (&diagnoses[..], reports.pop()) else {
            return Err(Failed::usage(anyhow!("{name} has several CephClusters: choose one with -n")));
        };
        captures.push(Capture { name, cluster: ClusterId::of(diagnosis), report });
    }
    Ok(captures)
}
