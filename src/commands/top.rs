//! `top`: one sample, or one after the other.

use std::io::Write;
use std::time::Duration;

use anyhow::anyhow;
use jiff::Timestamp;
use serde::Serialize;
use tokio::time::{Instant, sleep_until};

use super::keys;
use super::opening::{Opened, interruptible, open, scope, target, with_progress};
use super::progress::Progress;
use crate::cli::{Cli, Format, Top};
use crate::diagnosis::{Scope, ask, ask_each};
use crate::exit::{Exit, Failed};
use crate::report::ApiVersion;
use crate::screen::Screen;
use crate::top::human::{Style, render};
use crate::top::{Request, Sample, View, read_pvs, sample};
use crate::usage::owners::Pvs;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Document {
    api_version: ApiVersion,
    kind: &'static str,
    observed_at: Timestamp,
    /// One for each CephCluster.
    items: Vec<Sample>,
}

pub(super) fn run(cli: &Cli, flags: &Top, screen: &Screen) -> Result<Exit, Failed> {
    let (mut cli, flags, screen) = (cli.clone(), flags.clone(), *screen);
    cli.source.timeout = cli.source.timeout.saturating_add(Duration::from_secs(flags.budget.into()));
    // It has to restore the terminal, so it stays outside the task that Ctrl-C aborts.
    let quit = async move { if flags.watch { keys::quit().await } else { std::future::pending().await } };
    with_progress(&screen, async |progress| {
        tokio::select! {
            exit = interruptible(show(cli, flags, screen, progress)) => exit,
            () = quit => Ok(Exit::Healthy),
        }
    })
}

async fn show(
    cli: Cli,
    Top { view, sort_by, watch, budget }: Top,
    screen: Screen,
    progress: Progress,
) -> Result<Exit, Failed> {
    let (request, format) =
        (Request { view, sort_by, budget, namespace: cli.source.namespace.clone() }, cli.output.output);
    let style = Style { width: screen.width, verbose: cli.output.verbose, lang: cli.output.language(&screen), sort_by };
    let mut opened = open(target(&cli)?, cli.source.timeout).await?;
    progress.say(&match view {
        View::Volumes => "sampling I/O for 10 s".to_owned(),
        View::Osds => "sampling latency for 5 s".to_owned(),
        View::Space => format!("measuring volumes for up to {budget} s"),
    });
    loop {
        let next = Instant::now() + Duration::from_secs(if view == View::Space { 10 * u64::from(budget) } else { 5 });
        let document = read(&opened, scope(&cli.source), request.clone()).await?;
        progress.clear();
        match format {
            Format::Human if watch && screen.draws() => screen.clear(),
            Format::Human if watch => screen.write(&document.observed_at.strftime("%F %TZ\n").to_string())?,
            _ => {}
        }
        match format {
            Format::Json if watch => screen.write(&serde_json::to_string(&screen.aimed(&document))?)?,
            _ => super::print(&screen, format, &document, |it| render(&it.items, style))?,
        }
        // The separator also shows that the reader of a pipe has gone.
        if !watch || writeln!(std::io::stdout(), "{}", if format == Format::Yaml { "---" } else { "" }).is_err() {
            return Ok(if document.items.iter().all(|it| it.not_measured.is_empty()) {
                Exit::Healthy
            } else {
                Exit::Unknown
            });
        }
        sleep_until(next).await;
        opened = opened.reopened().unwrap_or(opened);
    }
}

/// The namespace of a CephCluster selects that cluster; any other, its PVCs and buckets.
pub(super) async fn read(opened: &Opened, scope: Scope, mut request: Request) -> Result<Document, Failed> {
    opened.require_connection()?;
    let (source, scope) = (opened.source(), Scope { namespace: None, ..opened.scoped(scope) });
    let mut clusters = Vec::from_iter(ask_each(source, &scope, |_| Ok(())).await.into_iter().filter_map(|(it, _)| it));
    if let Some(ns) = request.namespace.take_if(|ns| clusters.iter().any(|it| it.ns == *ns)) {
        clusters.retain(|it| it.ns == ns);
    }
    let first =
        clusters.first().ok_or_else(|| Failed::unseen(anyhow!("no CephCluster was seen; diagnose says why")))?;
    let pvs = if request.view == View::Osds {
        Pvs::default()
    } else {
        read_pvs(source, opened.live(), opened.bundle(), first, scope.timeout).await
    };
    let mut items = Vec::new();
    for cluster in &clusters {
        let read = ask(source, cluster, scope.timeout, |facts| sample(facts, &request, &pvs)).await;
        items.push(read.map_err(|_| {
            Failed::unseen(anyhow!("the sample of {} did not end in time: raise --timeout", cluster.ns))
        })?);
    }
    Ok(Document { api_version: ApiVersion::V1, kind: "Top", observed_at: source.now(), items })
}
