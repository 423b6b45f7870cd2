//! What cannot be meant together, and what a command has no use for.

use clap::ValueEnum;

use super::{Capture, Choice, Cli, Command, Format, Preflight, Rbac, Source};
use crate::report::FailOn;

/// Flags that cannot mean anything together, wherever they stand: before or after the command.
pub(super) fn contradiction(cli: &Cli, name: Option<&str>) -> Option<String> {
    let Cli { source, choice, output, .. } = cli;
    let recorded = source.bundle.is_some().then_some("--bundle").or(choice.example.is_some().then_some("--example"));
    if let Some(Command::Serve(serve)) = &cli.command {
        match (recorded, &serve.recording) {
            (Some(flag), Some(_)) => {
                return Some(format!("BUNDLE and {flag} both say what to serve: give one of them"));
            }
            (None, None) => return Some("say what to serve: BUNDLE, or --example NAME".into()),
            _ => {}
        }
        if let Some(live) = source.connection.given_flags().next() {
            return Some(format!("`serve` serves a bundle, {live} connects to a live cluster"));
        }
    }
    if source.bundle.is_some() && choice.example.is_some() {
        return Some("--bundle and --example both say what to diagnose: give one of them".into());
    }
    if let (Some(recorded), Some(live)) = (recorded, source.connection.given_flags().next()) {
        return Some(format!("{recorded} reads a bundle, {live} connects to a live cluster: give one of them"));
    }
    if let Some(message) = repeated_or_several(cli, recorded) {
        return Some(message);
    }
    if let Some((recorded, reason)) = recorded.zip(cli.command.as_ref().and_then(needs_live_cluster)) {
        return Some(format!("{recorded} reads a bundle, {reason}"));
    }
    if let Some(Command::Rbac(Rbac { namespace_only: true, .. })) = &cli.command
        && source.all_namespaces
    {
        return Some("--namespace-only and --all-namespaces contradict each other".into());
    }
    if let Some(Command::Capture(Capture { file: Some(file), for_issue: true, .. })) = &cli.command
        && file.as_os_str() == "-"
    {
        return Some("--for-issue writes two files, and standard output takes one: name the first with -f".into());
    }
    if let Some(Command::Capture(Capture { file: Some(file), .. })) = &cli.command
        && file.as_os_str() == "-"
        && output.output != Format::Human
    {
        return Some(
            "-o describes the file in words for programs, and -f - writes the file there: give one of them".into(),
        );
    }
    if let (Some(Command::Preflight(Preflight { alone: true, .. })), Some(flag)) =
        (&cli.command, recorded.or_else(|| source.connection.given_flags().next()))
    {
        return Some(format!("--alone asks no cluster, {flag} names one: give one of them"));
    }
    if choice.prometheus.is_some() && !matches!(cli.command, Some(Command::Why { .. } | Command::Capture(_))) {
        return Some("--prometheus belongs to `why alert/NAME` and `capture`; this command has no use for it".into());
    }
    if source.namespace.is_some() && source.all_namespaces {
        return Some("--namespace and --all-namespaces contradict each other".into());
    }
    if output.verbose && output.quiet {
        return Some("--verbose and --quiet contradict each other".into());
    }
    let diagnoses = matches!(cli.command, None | Some(Command::Diagnose));
    if !formats(name).contains(&output.output) {
        let format = output.output.to_possible_value().unwrap_or_default();
        return Some(format!("-o {} belongs to `diagnose`; this command has no use for it", format.get_name()));
    }
    let answers = matches!(cli.command, Some(Command::Preflight(_)));
    if output.output_file.is_some() && !diagnoses && !answers {
        return Some("--output-file belongs to `diagnose`; this command has no use for it".into());
    }
    // A plan can be made for a bundle as well; a comparison names what it diagnoses.
    let plans = matches!(&cli.command, Some(Command::Fix(fix)) if fix.action.is_none());
    let opens = plans
        || cli.is_planned_work()
        || matches!(cli.command, Some(Command::Serve(_) | Command::Why { .. } | Command::Trace { .. }));
    let compares = matches!(&cli.command, Some(Command::Diff(_)));
    let publishes = matches!(cli.command, Some(Command::Publish(_) | Command::Watch(_)));
    let compared = |flag: &str| compares && !["--example", "--wait"].contains(&flag);
    let published = |flag: &str| publishes && !["--wait", "--timeline"].contains(&flag);
    // What an agent asks for it says with each call.
    let is_server = matches!(cli.command, Some(Command::Mcp));
    let served = |flag: &str| is_server && !["--wait", "--timeline", "--fail-on"].contains(&flag);
    let guards = matches!(cli.command, Some(Command::Guard(_)));
    let judges_state = matches!(&cli.command, Some(Command::Preflight(it)) if !it.node.is_empty() || !it.to.is_empty());
    let answered = |flag: &str| {
        (answers && ["--example", "--fail-on", "--no-exec"].contains(&flag))
            || (judges_state && flag == "--suppressions")
    };
    let belongs = |flag: &&str| {
        diagnoses
            || answered(flag)
            || published(flag)
            || served(flag)
            || (opens && *flag == "--example")
            || (guards && *flag == "--no-exec")
            || compared(flag)
    };
    if matches!(cli.command, Some(Command::Postmortem { .. })) && source.bundle.is_some() {
        return Some("postmortem takes bundles as CAPTURE, not by --bundle".into());
    }
    if compares && source.bundle.is_some() {
        return Some("diff takes bundles as OLD and NEW, not by --bundle".into());
    }
    let flag = diagnosis_flags(choice).find(|flag| !belongs(flag))?;
    Some(format!("{flag} belongs to `diagnose`; this command has no use for it"))
}

/// Why a command has no use for a bundle.
fn needs_live_cluster(command: &Command) -> Option<&'static str> {
    match command {
        Command::Capture(_) => Some("`capture` reads a live cluster"),
        Command::Manifests(_) => Some("`manifests` is for a live cluster"),
        Command::Probe(_) => Some("`probe` runs inside the pods of a live cluster"),
        Command::Publish(_) => Some("`publish` writes to a live cluster"),
        Command::Guard(_) => Some("`guard` fixes a live cluster"),
        Command::Rbac(_) => Some("`rbac` is for a live cluster"),
        _ => None,
    }
}

/// What looking again and looking at several clusters cannot mean.
fn repeated_or_several(cli: &Cli, recorded: Option<&str>) -> Option<String> {
    let Cli { source: Source { connection, .. }, choice, command, .. } = cli;
    let several = !connection.contexts.is_empty();
    let of_one = connection.context.as_ref().map(|_| "--context").or(connection.flag_of_one_cluster());
    match (recorded, of_one) {
        _ if several && !matches!(command, None | Some(Command::Diagnose)) => {
            Some("--contexts belongs to `diagnose`; this command has no use for it".into())
        }
        (_, Some(flag)) if several => {
            Some(format!("--contexts names several clusters, {flag} belongs to one: give one of them"))
        }
        _ if several && choice.wait => Some("--wait waits for one cluster, --contexts names several".into()),
        (Some(recorded), _) if choice.wait => {
            Some(format!("{recorded} reads a bundle, which never changes: --wait is for a live cluster"))
        }
        _ if choice.wait && choice.fail_on == Some(FailOn::Never) => {
            Some("--fail-on never is content with every state: --wait would not wait".into())
        }
        _ => None,
    }
}

/// What the command of this name can print; `None` is what happens without one.
pub(crate) fn formats(command: Option<&str>) -> &'static [Format] {
    match command {
        None | Some("diagnose") => Format::value_variants(),
        Some("checks" | "why" | "diff" | "postmortem") => {
            &[Format::Human, Format::Json, Format::Yaml, Format::Markdown]
        }
        Some("preflight") => {
            &[Format::Human, Format::Json, Format::Yaml, Format::Markdown, Format::Junit, Format::Sarif]
        }
        // A script and a page are what they are.
        Some("completion" | "complete" | "man" | "mcp") => &[Format::Human],
        Some(_) => &[Format::Human, Format::Json, Format::Yaml],
    }
}

pub(super) fn diagnosis_flags(choice: &Choice) -> impl Iterator<Item = &'static str> {
    [
        (choice.example.is_some(), "--example"),
        (choice.wait, "--wait"),
        (!choice.only.is_empty(), "--only"),
        (!choice.skip.is_empty(), "--skip"),
        (choice.suppressions.is_some(), "--suppressions"),
        (choice.fail_on.is_some(), "--fail-on"),
        (choice.timeline, "--timeline"),
        (choice.no_exec, "--no-exec"),
    ]
    .into_iter()
    .filter_map(|(given, flag)| given.then_some(flag))
}
