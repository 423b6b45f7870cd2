//! Reads in rounds: fetches everything the checks need at once, then reruns them until they need nothing more.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use tokio::sync::Semaphore;
use tokio::time::Instant;

use super::Scope;
use super::answer::applies;
use super::asked::Answers;
use super::clusters::discover;
use crate::check::Check;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Cluster, Fact, Facts, Gap, Reading, Row, Source, Store, Unknown, Why};

/// A path and the search for a cause are at most this deep; a check that still wants something then is unknown.
pub(super) const ROUNDS: u32 = 24;
/// Facts under way at once. Many only wait for one list of Events or one exec; a live source has lower limits for its requests.
const CONCURRENCY: usize = 64;
/// How long a silence may last before what has arrived is judged without the rest.
const PATIENCE: Duration = Duration::from_millis(750);

/// Response timeout for a kubelet whose node is not Ready: most of these are gone and swallow all requests.
const LOST_NODE: Duration = Duration::from_secs(2);

/// Told of the progress of reading: the round, and what is being read.
pub type Progress<'p> = &'p (dyn Fn(u32, usize) + Send + Sync);

/// Reads what checks want, round by round, until nothing is wanted.
pub(super) async fn read_all(
    reader: &mut Reader<'_>,
    views: &[Option<&Cluster>],
    namespace: &Option<String>,
    checks: &[&'static Check],
    scope: &Scope,
) {
    let mut asked: Vec<Answers> = views.iter().map(|_| Answers::default()).collect();
    loop {
        let mut wanted = BTreeSet::new();
        for (cluster, asked) in views.iter().zip(&mut asked) {
            let facts = Facts::new(&reader.store, *cluster, reader.source.now(), namespace.as_deref());
            wanted.extend(wants(&facts, checks, scope, asked));
            wanted.extend(scope.also.iter().flat_map(|also| also(&facts)));
        }
        wanted.retain(|fact| !reader.under_way.contains(fact));
        // The operator's log explains Ceph's answer only if it is read after it.
        if reader.is_ahead_of_commands && reader.under_way.iter().any(is_of_ceph) {
            wanted.retain(|fact| !matches!(fact, Fact::Log { container, .. } if container == OPERATOR));
        }
        let is_last = wanted.is_empty() && reader.under_way.is_empty() && reader.rounds < ROUNDS;
        if is_last && asked.iter_mut().map(Answers::begin_again).filter(|begins| *begins).count() > 0 {
            for (cluster, asked) in views.iter().zip(&mut asked) {
                let facts = Facts::new(&reader.store, *cluster, reader.source.now(), namespace.as_deref());
                wanted.extend(wants(&facts, checks, scope, asked));
            }
        }
        let exhausted = wanted.is_empty() || reader.rounds >= ROUNDS;
        if exhausted && reader.under_way.is_empty() {
            break;
        }
        reader.read(if exhausted { BTreeSet::new() } else { wanted }).await;
    }
}

/// Asks one question about a cluster, reading what it wants, until it has its answer. What is still wanted when the
/// time or the rounds are over is unknown.
pub async fn ask<T>(
    source: &dyn Source,
    cluster: &Cluster,
    timeout: Duration,
    question: impl Fn(&Facts<'_>) -> Result<T, Gap>,
) -> Result<T, Gap> {
    answered(&mut Reader::new(source, timeout, &|_, _| {}), Some(cluster), Some(&cluster.ns), question).await
}

/// Asks the same about every CephCluster that the scope selects; without any, about none.
pub async fn ask_each<T>(
    source: &dyn Source,
    scope: &Scope,
    question: impl Fn(&Facts<'_>) -> Result<T, Gap>,
) -> Vec<(Option<Cluster>, Result<T, Gap>)> {
    let mut reader = Reader::new(source, scope.timeout, &|_, _| {});
    let (namespace, mut clusters) = discover(&mut reader, scope).await;
    clusters.retain(|cluster| !cluster.without_rook);
    source.clusters(&clusters);
    let views = if clusters.is_empty() { vec![None] } else { clusters.into_iter().map(Some).collect() };
    let mut answers = Vec::new();
    for cluster in views {
        reader.rounds = 0;
        let answer = answered(&mut reader, cluster.as_ref(), namespace.as_deref(), &question).await;
        answers.push((cluster, answer));
    }
    answers
}

pub(super) async fn answered<T>(
    reader: &mut Reader<'_>,
    cluster: Option<&Cluster>,
    namespace: Option<&str>,
    question: impl Fn(&Facts<'_>) -> Result<T, Gap>,
) -> Result<T, Gap> {
    loop {
        let facts = Facts::new(&reader.store, cluster, reader.source.now(), namespace);
        match question(&facts) {
            Err(Gap::Wanted(wanted)) if reader.rounds < ROUNDS => reader.read_all(wanted).await,
            Err(Gap::Wanted(wanted)) => {
                let left = wanted.into_iter().next();
                let unknown = left.map(|fact| Gap::Unknown(Unknown { fact, why: Why::OverBudget }));
                return Err(unknown.unwrap_or_else(|| Gap::NotOffered("no more data is needed".into())));
            }
            answered => return answered,
        }
    }
}

/// One fact being read.
pub(super) type Fetch<'r> = BoxFuture<'r, (Fact, Result<Reading, Why>)>;

pub(super) struct Reader<'r> {
    pub source: &'r dyn Source,
    pub store: Store,
    deadline: Instant,
    pub rounds: u32,
    progress: Progress<'r>,
    bound: Arc<Semaphore>,
    fetches: FuturesUnordered<Fetch<'r>>,
    /// Facts pending in `fetches`.
    under_way: BTreeSet<Fact>,
    /// The last read returned because the API server has answered, while commands in pods still run.
    is_ahead_of_commands: bool,
}

impl<'r> Reader<'r> {
    pub fn new(source: &'r dyn Source, timeout: Duration, progress: Progress<'r>) -> Self {
        Self {
            source,
            store: Store::default(),
            deadline: Instant::now() + timeout,
            rounds: 0,
            progress,
            bound: Arc::new(Semaphore::new(CONCURRENCY)),
            fetches: FuturesUnordered::new(),
            under_way: BTreeSet::new(),
            is_ahead_of_commands: false,
        }
    }

    /// Reads these beside what is still under way, and returns when all has arrived. A straggler does not hold
    /// the next round up: after a while of silence what is there is judged, and the straggler read on. Nor do
    /// commands, which take far longer than the API server.
    async fn read(&mut self, wanted: BTreeSet<Fact>) {
        // Requests made while others are late are still at the same level of the tree.
        self.rounds += u32::from(self.under_way.is_empty());
        (self.progress)(self.rounds, self.under_way.len() + wanted.len());
        if let Some(bundle) = self.source.recorded() {
            return self.store.put_recorded(bundle, longest_first(wanted).collect());
        }
        for fact in longest_first(wanted) {
            self.under_way.insert(fact.clone());
            self.fetches.push(self.fetch(fact));
        }
        let mut heard = std::mem::take(&mut self.is_ahead_of_commands);
        while !self.fetches.is_empty() {
            match tokio::time::timeout(PATIENCE, self.fetches.next()).await {
                Ok(Some((fact, answer))) => {
                    self.under_way.remove(&fact);
                    let is_last_of_api =
                        !is_command(&fact) && !self.under_way.is_empty() && self.under_way.iter().all(is_command);
                    let is_last_of_ceph =
                        is_of_ceph(&fact) && !self.under_way.iter().any(|it| is_of_ceph(it) || !is_command(it));
                    self.is_ahead_of_commands = is_last_of_api;
                    self.store.put(fact, answer);
                    heard = true;
                    if is_last_of_api || is_last_of_ceph {
                        break;
                    }
                }
                Ok(None) => break,
                Err(_) if heard => break,
                Err(_) => {}
            }
        }
    }

    /// Reads these, and waits for every one.
    pub async fn read_all(&mut self, wanted: BTreeSet<Fact>) {
        self.read(wanted).await;
        while !self.under_way.is_empty() {
            self.read(BTreeSet::new()).await;
        }
    }

    /// Anything cut off by the deadline is unknown.
    pub fn fetch(&self, fact: Fact) -> Fetch<'r> {
        let (source, bound, deadline) = (self.source, Arc::clone(&self.bound), self.deadline);
        let is_lost = is_on_lost_node(&Facts::new(&self.store, None, self.source.now(), None), &fact);
        async move {
            let read = async {
                let _turn = bound.acquire().await;
                if !is_lost {
                    return source.fetch(&fact).await;
                }
                tokio::time::timeout(LOST_NODE, source.fetch(&fact)).await.unwrap_or(Err(Why::Timeout))
            };
            let answer = tokio::time::timeout_at(deadline, read).await.unwrap_or(Err(Why::Deadline));
            (fact, answer)
        }
        .boxed()
    }
}

/// Whether a kubelet has to answer for a pod, on a node that is known not to be Ready.
fn is_on_lost_node(facts: &Facts<'_>, fact: &Fact) -> bool {
    let (Fact::Log { ns, pod, .. }
    | Fact::FileErrors { ns, pod, .. }
    | Fact::Socket { ns, pod, .. }
    | Fact::Inspect { ns, pod, .. }) = fact
    else {
        return false;
    };
    let Ok(nodes) = facts.nodes() else { return false };
    let lost = nodes.iter().filter(|node| !node.is_ready());
    let lost: BTreeSet<&str> = lost.map(|node| node.name.as_str()).collect();
    !lost.is_empty()
        && facts.pods_at_hand().iter().any(|row| row.ns == *ns && row.name == *pod && lost.contains(row.node.as_str()))
}

/// Not an inspection of a mount, a bucket or an endpoint.
fn is_of_ceph(fact: &Fact) -> bool {
    matches!(fact, Fact::Ceph { .. } | Fact::Inspect { .. } | Fact::Socket { command: "mon_status", .. })
}

fn is_command(fact: &Fact) -> bool {
    matches!(fact, Fact::Ceph { .. } | Fact::OkToStop { .. } | Fact::Socket { .. } | Fact::Inspect { .. })
}

/// A command needs a path to its pod and several steps; requests queued behind it finish first.
fn longest_first(wanted: BTreeSet<Fact>) -> impl Iterator<Item = Fact> {
    let (commands, rest): (Vec<Fact>, Vec<Fact>) = wanted.into_iter().partition(is_command);
    commands.into_iter().chain(rest)
}

/// Everything that the checks still want: what they declare, and what stopped them.
fn wants(facts: &Facts<'_>, checks: &[&'static Check], scope: &Scope, asked: &mut Answers) -> BTreeSet<Fact> {
    let mut wanted = BTreeSet::new();
    let mut want = |needs: &[Row], more: BTreeSet<Fact>| {
        wanted.extend(ahead(facts, needs).chain(more.into_iter().filter(|fact| !facts.knows(fact))));
    };
    let asked_now: Vec<&'static Check> = checks.iter().copied().filter(|check| applies(check, facts)).collect();
    for (check, more) in asked.ask(&asked_now, facts) {
        want(check.needs, more);
    }
    if !scope.as_written {
        want(&[], asked.read_on(&asked_now, facts));
    }
    for overview in scope.overviews.iter().filter(|_| facts.cluster().is_ok()) {
        if let Err(Gap::Wanted(more)) = (overview.run)(facts) {
            want(overview.needs, more);
        }
    }
    wanted
}

/// Facts still to be read for these rows of the table of reads.
pub(crate) fn ahead<'f>(facts: &'f Facts<'_>, needs: &'f [Row]) -> impl Iterator<Item = Fact> + 'f {
    let ahead = needs.iter().filter(|row| row.is_read_ahead()).filter_map(|row| row.fact(facts));
    ahead.filter(|fact| may_be_there(facts, fact) && !facts.knows(fact))
}

/// A list of a kind that is not installed is not worth a request.
fn may_be_there(facts: &Facts<'_>, fact: &Fact) -> bool {
    match fact {
        Fact::List { kind, .. } if kind.is_custom() => !matches!(facts.installed(*kind), Ok(false)),
        _ => true,
    }
}
