//! `probe`: tests connectivity from inside the pods.

mod create;
mod storage;

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use futures::future::join_all;
use tokio::time::Instant as Deadline;

use super::opening::{Opened, block_on, open, scope, target};
use crate::cli::{Cli, Probe};
use crate::diagnosis::{Scope, ask_each};
use crate::exit::{Exit, Failed};
use crate::facts::inspect::network::Way;
use crate::facts::live::Live;
use crate::facts::{Cluster, Gap, Why};
use crate::fix::apply::unseen;
use crate::lang::listed;
use crate::probe::{Answer, Document, LIMIT, Places, Seen, State, command, judge, links, page, places};
use crate::say;
use crate::screen::Screen;

pub(super) fn run(cli: &Cli, flags: &Probe, screen: &Screen) -> Result<Exit, Failed> {
    if flags.create || flags.clean || flags.storage.is_some() {
        return create::run(cli, flags, screen);
    }
    let (target, scope) = (target(cli)?, scope(&cli.source));
    let answer = block_on(screen, |progress| async move {
        let started = Instant::now();
        let opened = open(target, scope.timeout).await?;
        let (cluster, places) = find(&opened, scope.clone()).await?;
        let live = opened.live().ok_or_else(|| Failed::unseen(anyhow::anyhow!("a bundle has no network")))?;
        progress.say(&format!("asking from {} pods", places.askers.len()));
        let left = scope.timeout.saturating_sub(started.elapsed()).max(Duration::from_secs(1));
        Ok(prove(live, &cluster, &places, left).await)
    })?;
    print(cli, screen, &answer)
}

fn print(cli: &Cli, screen: &Screen, answer: &Answer) -> Result<Exit, Failed> {
    let look = cli.output.look(screen);
    let human = |_: &Document| page(answer, cli.output.language(screen), look);
    super::print(screen, cli.output.output, &Document::new(answer), human)?;
    Ok(answer.exit())
}

/// The selected CephCluster, and where to probe from.
async fn find(opened: &Opened, scope: Scope) -> Result<(Cluster, Places), Failed> {
    opened.require_connection()?;
    one(ask_each(opened.source(), &opened.scoped(scope), places).await)
}

/// Takes the per-CephCluster results; there must be exactly one.
fn one<T>(mut found: Vec<(Option<Cluster>, Result<T, Gap>)>) -> Result<(Cluster, T), Failed> {
    if found.len() > 1 {
        let names = found.iter().flat_map(|(cluster, _)| cluster).map(|it| format!("{}/{}", it.ns, it.name));
        let names = names.collect::<Vec<_>>().join(", ");
        return Err(Failed::usage(anyhow::anyhow!("there are several CephClusters ({names}): name one with -n")));
    }
    match found.pop() {
        Some((Some(cluster), Ok(answer))) => Ok((cluster, answer)),
        Some((Some(_), Err(gap))) => Err(Failed::unseen(anyhow::anyhow!("nobody can be asked: {}", unseen(&gap)))),
        _ => Err(Failed::unseen(anyhow::anyhow!(
            "no CephCluster was seen; `kubectl rookdoctor` says why, and `probe --create -f FILE` takes the manifest of \
             one that is not applied yet"
        ))),
    }
}

/// The result from one location.
async fn ask(live: &Live, places: &Places, turn: usize, end: Deadline) -> Result<Seen, Why> {
    let Some(asker) = places.askers.get(turn) else { return Err(Why::NotCaptured) };
    if let Some(why) = &asker.lost {
        return Err(why.clone());
    }
    let command = command(places, turn);
    let at = (asker.ns.as_str(), asker.pod.as_str(), asker.container.as_str());
    let ran = tokio::time::timeout_at(end, live.look_inside(at, &command, LIMIT)).await;
    Seen::parse(&ran.unwrap_or(Err(Why::Deadline))?)
}

/// How many sources are measured a second time.
const RETRIED: usize = 6;
/// A slow path is measured again at most so many times.
const ROUNDS: usize = 3;

/// All sources at once can overload a software datapath, so those that saw loss or delay measure again, one at a time.
/// Returns the nodes from which neither is seen any more.
async fn retry_alone(live: &Live, places: &Places, seen: &mut [Option<Seen>], end: Deadline) -> BTreeSet<String> {
    let suspects = |seen: &[Option<Seen>], states: &[State]| -> BTreeSet<_> {
        let links = links(places, seen).into_iter().filter(|it| states.contains(&it.state()));
        links.map(|it| (it.party, it.from)).collect()
    };
    let first = suspects(seen, &[State::Lossy, State::Slow]);
    for round in 0..ROUNDS {
        let left = if round == 0 { first.clone() } else { suspects(seen, &[State::Slow]) };
        let sources = places.askers.iter().zip(seen.iter_mut()).enumerate();
        for (turn, (_, seen)) in
            sources.filter(|(_, (it, _))| left.contains(&(it.party, it.node.clone()))).take(RETRIED)
        {
            let (Some(seen), Ok(again)) = (seen, ask(live, places, turn, end).await) else { continue };
            for way in seen.ways.iter_mut().filter(|it| it.error.is_empty()) {
                let is_measured = |it: &&Way| it.to == way.to && it.error.is_empty() && (it.sent > 0) == (way.sent > 0);
                let Some(again) = again.ways.iter().find(is_measured) else { continue };
                // A busy processor only adds to a round trip.
                way.ms = way.ms.min(again.ms);
                if round == 0 {
                    (way.sent, way.lost) = (again.sent, again.lost);
                }
            }
        }
    }
    first.difference(&suspects(seen, &[State::Lossy, State::Slow])).map(|(_, node)| node.clone()).collect()
}

/// Probes all locations concurrently, up to the limit on commands sent to the server.
async fn prove(live: &Live, cluster: &Cluster, places: &Places, left: Duration) -> Answer {
    let end = Deadline::now() + left;
    let answers = join_all((0..places.askers.len()).map(|turn| ask(live, places, turn, end))).await;
    let silent = places.askers.iter().zip(&answers).filter_map(|(asker, seen)| Some((asker, seen.as_ref().err()?)));
    let mut gaps: Vec<_> = silent
        .map(|(asker, why)| {
            say!("nothing could be tested from {} (Pod {}/{}): {}", asker.node, asker.ns, asker.pod, why.text())
        })
        .collect();
    gaps.extend(places.askers.is_empty().then(|| say!("no Ceph daemon or CSI node plugin pod is running")));
    gaps.extend(
        (!places.stopped.is_empty())
            .then(|| say!("not tested, because down: {}", listed(places.stopped.iter().cloned()))),
    );
    let mut seen: Vec<Option<Seen>> = answers.into_iter().map(Result::ok).collect();
    let passed = retry_alone(live, places, &mut seen, end).await;
    let links = links(places, &seen);
    let mut notes: Vec<_> = places
        .blind
        .iter()
        .map(|unknown| {
            say!("Ceph did not report its addresses, so those from Kubernetes were tested: {}", unknown.why.text())
        })
        .collect();
    notes.extend(places.sampled.map(|nodes| say!("the test ran from only some of the {} nodes", nodes)));
    notes.extend((!passed.is_empty()).then(|| {
        say!("loss or delay from {} while all nodes sent at once did not recur when measured alone", listed(passed))
    }));
    let findings = judge(cluster, places, &seen, &links);
    Answer { cluster: format!("{}/{}", cluster.ns, cluster.name), links, findings, blind: gaps, notes }
}
