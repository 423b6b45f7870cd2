//! `guard`: fixes what was allowed by name, until it is stopped.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::Serialize;
use tokio::sync::watch;

use super::diagnose::replace;
use super::opening::{Target, complete, open, scope, to_diagnose};
use crate::clean::{SENTENCE, clean};
use crate::cli::{Cli, Format, Guard as Flags};
use crate::diagnosis::Scope;
use crate::exit::{Exit, Failed};
use crate::facts::live::Options;
use crate::fix::apply::{News, Pace};
use crate::guard::metrics::metrics;
use crate::guard::watch::{Guard, Standing};
use crate::guard::{Told, allowed};
use crate::report::ApiVersion;
use crate::screen::Screen;

/// The time of one look; `--timeout` is that of the whole guard.
const LOOK: Duration = Duration::from_secs(60);

/// A line for programs.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Line<'t> {
    api_version: ApiVersion,
    kind: &'static str,
    #[serde(flatten)]
    told: &'t Told,
}

pub(super) fn run(cli: &Cli, flags: &Flags, screen: &Screen) -> Result<Exit, Failed> {
    let checks = allowed(&flags.allow).map_err(Failed::usage)?;
    complete(async {
        let options = Options { timeout: Some(LOOK), ..to_diagnose(cli) };
        let opened = open(Target::Live(Box::new(options)), LOOK).await?;
        let Some(live) = opened.live() else {
            let why = opened.unconnected().map(ToString::to_string).unwrap_or_default();
            return Err(Failed::unseen(anyhow::anyhow!(why)));
        };
        let mut scope = Scope { apart: true, timeout: LOOK, ..scope(&cli.source) };
        live.default_namespace().clone_into(&mut scope.fallback_namespace);
        let stop = Arc::new(AtomicBool::new(false));
        let listening = tokio::spawn(listen(Arc::clone(&stop), *screen));
        let (ending, time) = (Arc::clone(&stop), cli.source.timeout);
        let ending = tokio::spawn(async move {
            tokio::time::sleep(time).await;
            ending.store(true, Ordering::Relaxed);
        });
        let (measured, newest) = watch::channel(String::new());
        let pushing = tokio::spawn(push(flags.clone(), cli.source.namespace.clone(), newest, *screen));
        let guard = Guard {
            live,
            scope,
            allowed: checks,
            policy: flags.care.policy(),
            dry_run: flags.dry_run,
            pace: Pace::default(),
            stop: &stop,
            tell: &|told| tell(cli, screen, told),
            measure: &|standing| measure(flags, screen, standing, &measured),
            progress: &|news| progress(screen, &news),
        };
        let ended = guard.run().await;
        let is_over = ending.is_finished();
        [listening, pushing, ending].iter().for_each(tokio::task::JoinHandle::abort);
        ended.map_err(|why| Failed::usage(anyhow::anyhow!(why)))?;
        Ok(if is_over { Exit::Healthy } else { Exit::Interrupted })
    })
}

/// The first interruption ends it after the step that is under way; the second at once.
async fn listen(stop: Arc<AtomicBool>, screen: Screen) {
    while interrupted().await {
        if stop.swap(true, Ordering::Relaxed) {
            screen.complain("interrupted: the next start goes on with what was broken off");
            std::process::exit(Exit::Interrupted.code().into());
        }
        screen.complain("stopping");
    }
}

/// By a person, or by the kubelet.
#[cfg(unix)]
async fn interrupted() -> bool {
    use tokio::signal::unix::{SignalKind, signal};
    let Ok(mut terminate) = signal(SignalKind::terminate()) else { return tokio::signal::ctrl_c().await.is_ok() };
    tokio::select! {
        ended = tokio::signal::ctrl_c() => ended.is_ok(),
        ended = terminate.recv() => ended.is_some(),
    }
}

#[cfg(not(unix))]
async fn interrupted() -> bool {
    tokio::signal::ctrl_c().await.is_ok()
}

fn tell(cli: &Cli, screen: &Screen, told: &Told) {
    let text = clean(&told.text, SENTENCE);
    let line = Line { api_version: ApiVersion::V1, kind: "Guard", told: &Told { text: text.clone(), ..told.clone() } };
    let written = match cli.output.output {
        format @ (Format::Json | Format::Yaml) => super::print_record(screen, format, &line),
        _ if cli.output.quiet => return,
        _ => {
            let finding = told.finding.as_ref().map(|finding| format!("{}: ", clean(finding, SENTENCE)));
            let (at, word) = (told.at.strftime("%Y-%m-%dT%H:%M:%SZ"), told.what.word());
            screen.show(&format!("{at} {word:<8} {}{text}\n", finding.unwrap_or_default())).map_err(Into::into)
        }
    };
    if let Err(error) = written {
        screen.complain(&format!("{error:#}"));
    }
}

fn progress(screen: &Screen, news: &News<'_>) {
    match news {
        News::Step { at, of, step } => screen.complain(&format!("[{}/{of}] {}", at + 1, step.does.english())),
        News::Note(text) => screen.complain(&format!("note: {text}")),
        News::Waiting(_) | News::Done { .. } | News::Verifying => {}
    }
}

fn measure(flags: &Flags, screen: &Screen, standing: &Standing, measured: &watch::Sender<String>) {
    if flags.metrics_file.is_none() && flags.push.is_none() {
        return;
    }
    let text = match metrics(standing, jiff::Timestamp::now(), flags.dry_run) {
        Ok(text) => text,
        Err(error) => return screen.complain(&format!("nothing was measured: {error:#}")),
    };
    if let Some(path) = &flags.metrics_file
        && let Err(error) = replace(path, &text)
    {
        screen.complain(&format!("the metrics were not written: {error:#}"));
    }
    measured.send_replace(text);
}

/// Pushes the newest metrics; those that come meanwhile wait, and only the last of them counts.
async fn push(flags: Flags, namespace: Option<String>, mut newest: watch::Receiver<String>, screen: Screen) {
    let Some(gateway) = &flags.push else { return };
    while newest.changed().await.is_ok() {
        let text = newest.borrow_and_update().clone();
        if let Err(why) = gateway.push("rookdoctor-guard", namespace.as_deref(), text).await {
            screen.complain(&format!("the metrics were not pushed to {}: {why}", gateway.address()));
        }
    }
}
