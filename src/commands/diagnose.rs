//! `diagnose`: opens the source, runs every check, prints the report.

mod contexts;
mod wait;

use std::io::Write;
use std::path::Path;
use std::time::Instant;

use anyhow::Context;
use futures::FutureExt;
use futures::future::BoxFuture;

use self::wait::Waiting;
use super::baseline::Baseline;
use super::opening::{Target, interruptible, open_all, target, to_diagnose, with_progress};
use super::output;
use super::progress::Progress;
use super::question::Question;
use crate::cli::{Cli, Format};
use crate::exit::{Exit, Failed};
use crate::overview;
use crate::report::html::html;
use crate::report::human::{render, summary};
use crate::report::junit::junit;
use crate::report::markdown::markdown;
use crate::report::prometheus::prometheus;
use crate::report::sarif::sarif;
use crate::report::{Document, json};
use crate::screen::Screen;

pub(super) fn run(cli: &Cli, baseline: Option<Baseline>, screen: &Screen) -> Result<Exit, Failed> {
    // Told at once, and not after a minute of reading.
    if let Some(path) = &cli.output.output_file {
        has_directory(path).map_err(Failed::usage)?;
    }
    let mut question = Question::of(cli)?;
    question.baseline = baseline;
    // A page has room for all of it.
    let whole = cli.output.output == Format::Html;
    if cli.output.verbose || whole {
        question.scope.overviews = overview::of(&question.checks);
    }
    question.timeline = cli.choice.timeline || whole;
    question.is_brief = cli.output.output == Format::Human && !cli.output.verbose;
    question.is_illustrated =
        matches!(cli.output.output, Format::Human | Format::Markdown | Format::Html) && !cli.output.quiet;
    question.lang = cli.output.language(screen);
    let document =
        with_progress(screen, async |progress| interruptible(asking(cli, question, progress, *screen)?).await)?;
    deliver(cli, screen, &document)?;
    Ok(document.exit())
}

/// Prints the reports, or writes them to the file that was named.
fn deliver(cli: &Cli, screen: &Screen, document: &Document) -> Result<(), Failed> {
    let text = match cli.output.output {
        Format::Human => human(cli, screen, document),
        Format::Json => json::json(&screen.aimed(document))?,
        Format::Yaml => json::yaml(&screen.aimed(document))?,
        Format::Markdown => markdown(document),
        Format::Html => html(document),
        Format::Junit => junit(document)?,
        Format::Prometheus => prometheus(document)?,
        Format::Sarif => output::sarif_text(screen, &sarif(document))?,
    };
    output::deliver(cli, screen, &text)
}

pub(super) fn human(cli: &Cli, screen: &Screen, document: &Document) -> String {
    let look = cli.output.look(screen);
    let mut pages: Vec<String> = document.reports().iter().map(|it| it.aim.aimed(&render(it, look))).collect();
    if look.quiet {
        return pages.concat();
    }
    if document.is_of_contexts() {
        pages.push(summary(document.reports(), look.width));
    }
    pages.join("\n")
}

/// The directory of an output file; this program does not create it.
pub(super) fn has_directory(path: &Path) -> anyhow::Result<()> {
    let directory = path.parent().filter(|directory| !directory.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let (file, directory) = (path.display(), directory.display());
    anyhow::ensure!(
        path.parent().is_none_or(|at| at.as_os_str().is_empty() || at.is_dir()),
        "cannot write {file}: directory {directory} does not exist; create it first, or choose another"
    );
    anyhow::ensure!(!path.is_dir(), "cannot write {file}: it is a directory; specify a file in it");
    Ok(())
}

/// Writes the file next to its destination and renames it, so readers see the old or the new file, never a partial one.
pub(super) fn replace(path: &Path, text: &str) -> anyhow::Result<()> {
    let write = || -> std::io::Result<()> {
        let directory = path.parent().filter(|directory| !directory.as_os_str().is_empty()).unwrap_or(Path::new("."));
        #[cfg_attr(not(unix), expect(unused_mut, reason = "permissions are a matter of Unix"))]
        let mut builder = tempfile::Builder::new();
        // Others read it, such as the collector of metrics.
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o644));
        let mut file = builder.tempfile_in(directory)?;
        file.write_all(text.as_bytes())?;
        file.persist(path)?;
        Ok(())
    };
    write().with_context(|| format!("cannot write {}", path.display()))
}

/// One look, several, or one at each of several clusters.
fn asking(
    cli: &Cli,
    question: Question,
    progress: Progress,
    screen: Screen,
) -> Result<BoxFuture<'static, Result<Document, Failed>>, Failed> {
    if !cli.source.connection.contexts.is_empty() {
        let names = contexts::chosen(&cli.source.connection)?;
        return Ok(contexts::ask(names, to_diagnose(cli), question, progress).boxed());
    }
    if cli.choice.wait {
        let tell = (!cli.output.quiet).then_some(screen);
        return Ok(Waiting::new(to_diagnose(cli), question, progress, tell).until_healthy().boxed());
    }
    Ok(ask(target(cli)?, question, progress).boxed())
}

/// Opens the target and queries all clusters in it.
pub(super) async fn ask(target: Target, question: Question, progress: Progress) -> Result<Document, Failed> {
    let started = Instant::now();
    if matches!(target, Target::Recorded(_)) {
        progress.say("reading the bundle");
    }
    let all = open_all(target, question.scope.timeout).await?;
    if let [opened] = &all[..] {
        return Ok(Document::new(question.ask(opened, started, &progress).await?.reports));
    }
    let mut reports = Vec::new();
    for opened in &all {
        reports.extend(question.ask_whatever_is_there(opened, started, &progress).await.reports);
    }
    Ok(Document::of_contexts(reports))
}
