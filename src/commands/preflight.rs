//! `preflight`: answers "may I?".

use std::time::Instant;

use super::diagnose::has_directory;
use super::opening::{complete, interruptible, open, scope, target};
use super::output::{deliver, sarif_text};
use super::question::suppressions;
use crate::cli::{Cli, Format, Preflight};
use crate::diagnosis::Scope;
use crate::exit::{Exit, Failed};
use crate::preflight::aim::Aim;
use crate::preflight::files::{self, Files};
use crate::preflight::install::ask_install;
use crate::preflight::upgrade::ask_upgrade;
use crate::preflight::{Answer, Document, junit, manifests, node, page, sarif};
use crate::report::{FailOn, json};
use crate::screen::Screen;

pub(super) fn run(cli: &Cli, flags: &Preflight, screen: &Screen) -> Result<Exit, Failed> {
    if let Some(path) = &cli.output.output_file {
        has_directory(path).map_err(Failed::usage)?;
    }
    let mut scope = scope(&cli.source);
    let deadline = Instant::now().checked_add(scope.timeout).filter(|_| flags.has_timeout);
    let namespace = cli.source.namespace.clone().unwrap_or_else(|| "default".to_owned());
    let has_files = !flags.filename.is_empty() || !flags.kustomize.is_empty();
    let files = match has_files {
        true => files::read_with(&flags.filename, &flags.kustomize, flags.recursive, &namespace, deadline)
            .map_err(Failed::usage)?,
        false => Files::default(),
    };
    scope.timeout = deadline.map_or(scope.timeout, |it| it.saturating_duration_since(Instant::now()));
    let is_install = flags.node.is_empty() && !has_files && flags.to.is_empty();
    let (nodes, aim) = (flags.node.clone(), Aim::of(&flags.to));
    let target = if flags.alone { None } else { Some(target(cli)?) };
    let entries = cli.choice.suppressions.as_deref().map_or_else(|| Ok(Vec::new()), suppressions)?;
    let work = async move {
        let started = Instant::now();
        let Some(target) = target else { return Ok(manifests::ask(&files, None, &scope).await) };
        let opened = open(target, scope.timeout).await?;
        if let Some(why) = opened.unconnected() {
            let hint = if has_files { "; --alone checks the files on their own" } else { "" };
            return Err(Failed::unseen(anyhow::anyhow!("{why}{hint}")));
        }
        let scope = Scope { timeout: scope.timeout.saturating_sub(started.elapsed()), ..scope };
        match nodes.as_slice() {
            [_, ..] => node::ask_nodes(opened.source(), &scope, &nodes, &entries).await.map_err(Failed::unseen),
            [] if is_install => Ok(ask_install(opened.source(), &scope).await),
            [] if !has_files => Ok(ask_upgrade(opened.source(), &scope, &aim, &entries).await),
            [] => Ok(manifests::ask(&files, Some(opened.source()), &scope).await),
        }
    };
    let answer = complete(interruptible(work))?;
    let fail_on = cli.choice.fail_on.unwrap_or(FailOn::Warning);
    let exit = answer.exit(fail_on);
    deliver(cli, screen, &text(cli, screen, &answer, fail_on)?)?;
    Ok(exit)
}

fn text(cli: &Cli, screen: &Screen, answer: &Answer, fail_on: FailOn) -> anyhow::Result<String> {
    let look = cli.output.look(screen);
    let document = || Document::new(answer, answer.exit(fail_on));
    match cli.output.output {
        Format::Json => json::json(&screen.aimed(&document())),
        Format::Yaml => json::yaml(&screen.aimed(&document())),
        Format::Sarif => sarif_text(screen, &sarif(answer)),
        Format::Junit => junit(answer, fail_on),
        // The command line lets no other through.
        Format::Human | Format::Markdown | Format::Html | Format::Prometheus => {
            Ok(page(cli.output.page(screen), answer, cli.output.language(screen), look))
        }
    }
}
