//! One file a command, thin: what each prints, and how it ends.

mod baseline;
mod capture;
pub mod checks;
mod diagnose;
mod diff;
mod examples;
mod explain;
mod fix;
mod guard;
mod illustrate;
mod keys;
mod manifests;
mod mcp;
mod opening;
mod output;
mod postmortem;
mod preflight;
mod probe;
mod progress;
mod publish;
mod question;
mod rbac;
mod schema;
mod serve;
mod suppress;
mod top;
mod trace;
mod version;
mod watch;
mod why;
mod work;

use serde::Serialize;

use self::baseline::Baseline;
use self::work::Request;
use crate::cli::{Cli, Command, Format, Invocation};
use crate::exit::{Exit, Failed};
use crate::knowledge;
use crate::report::json;
use crate::screen::Screen;

/// Runs the command that the command line names; without one, diagnoses.
pub fn run_invocation(Invocation { cli, baseline, top }: &Invocation, screen: &Screen) -> Result<Exit, Failed> {
    if let Some(flags) = top {
        return top::run(cli, flags, screen);
    }
    let baseline = baseline.as_deref().map(Baseline::open).transpose()?;
    load_site_facts(cli)?;
    let (format, lang) = (cli.output.output, cli.output.language(screen));
    match &cli.command {
        None | Some(Command::Diagnose) => return diagnose::run(cli, baseline, screen),
        Some(Command::Why { filename: Some(path), .. }) => return why::alert::of_notification(cli, path, screen),
        Some(Command::Why { object, .. }) => return why::run(cli, object, screen),
        Some(Command::Postmortem { captures }) => return postmortem::run(cli, captures, screen),
        Some(Command::Trace { object }) => return trace::run(cli, object, screen),
        Some(Command::Watch(flags)) => return watch::run(cli, flags, screen),
        Some(Command::Fix(flags)) => return fix::run(cli, flags, baseline, screen),
        Some(Command::Drain(it)) => return work::run(cli, Request::Drain(it), &it.confirm, screen),
        Some(Command::Retire(it)) => return work::run(cli, Request::Retire(&it.target), &it.confirm, screen),
        Some(Command::Shutdown(it)) => return work::run(cli, Request::Shutdown, it, screen),
        Some(Command::Resume(it)) => return work::run(cli, Request::Resume(&it.reboot), &it.confirm, screen),
        Some(Command::Abort(it)) => return work::run(cli, Request::Abort, it, screen),
        Some(Command::Guard(flags)) => return guard::run(cli, flags, screen),
        Some(Command::Capture(flags)) => return capture::run(cli, flags, screen),
        Some(Command::Serve(flags)) => return serve::run(cli, flags, screen),
        Some(Command::Manifests(flags)) => return manifests::run(cli, flags, screen),
        Some(Command::Mcp) => return mcp::run(cli, screen),
        Some(Command::Preflight(flags)) => return preflight::run(cli, flags, screen),
        Some(Command::Probe(flags)) => return probe::run(cli, flags, screen),
        Some(Command::Publish(flags)) => return publish::run(cli, flags, screen),
        Some(Command::Rbac(flags)) => return rbac::run(cli, flags, screen),
        Some(Command::Diff(flags)) => return diff::run(cli, flags, screen),
        Some(Command::Explain { check }) => explain::run(check, format, lang, screen)?,
        Some(Command::ExplainMessage { line }) => {
            return explain::message::run(line, format, lang, screen);
        }
        Some(Command::Checks { pages }) => checks::run(pages.as_deref(), format, lang, screen)?,
        Some(Command::Suppress(flags)) => suppress::run(flags, format, screen)?,
        Some(Command::Examples) => examples::run(format, lang, screen)?,
        Some(Command::Schema { of }) => schema::run(*of, format, screen)?,
        Some(Command::Completion { shell }) => screen.write(&shell.script()?)?,
        Some(Command::Complete { words }) => screen.write(&crate::completion::answer(words)?)?,
        Some(Command::Man) => screen.write(&crate::completion::man()?)?,
        Some(Command::Version) => version::run(format, screen)?,
    }
    Ok(Exit::Healthy)
}

/// Loads `--knowledge`. Completion must keep working while a file there is broken.
fn load_site_facts(cli: &Cli) -> Result<(), Failed> {
    let is_completion = matches!(cli.command, Some(Command::Complete { .. } | Command::Completion { .. }));
    let directory = cli.choice.knowledge.as_deref().filter(|path| !is_completion && !path.as_os_str().is_empty());
    let Some(directory) = directory else { return Ok(()) };
    let kinds: Vec<&str> = crate::facts::kinds::ALL.iter().map(|it| it.kind).collect();
    knowledge::load_directory(directory, &kinds).map_err(|error| {
        Failed::usage(anyhow::anyhow!(
            "{error}. Correct it (docs/knowledge.md has the format), or run without --knowledge and ROOKDOCTOR_KNOWLEDGE"
        ))
    })
}

/// Prints one value in the requested format.
fn print<T: Serialize>(
    screen: &Screen,
    format: Format,
    value: &T,
    human: impl FnOnce(&T) -> String,
) -> anyhow::Result<()> {
    match format {
        Format::Human => screen.show(&human(value))?,
        Format::Markdown => screen.write(&screen.aim().aimed(&human(value)))?,
        Format::Json => screen.write(&json::json(&screen.aimed(value))?)?,
        Format::Yaml => screen.write(&json::yaml(&screen.aimed(value))?)?,
        // The command line lets these through only for commands that print documents of their own.
        Format::Html | Format::Junit | Format::Prometheus | Format::Sarif => {
            anyhow::bail!("this is not printed in that format")
        }
    }
    Ok(())
}

/// Prints one value of a stream for programs: a line of JSON, or a YAML document.
fn print_record(screen: &Screen, format: Format, value: &impl Serialize) -> anyhow::Result<()> {
    let value = &screen.aimed(value);
    match format {
        Format::Yaml => screen.write(&format!("---\n{}", json::yaml(value)?))?,
        _ => screen.write(&(serde_json::to_string(value)? + "\n"))?,
    }
    Ok(())
}
