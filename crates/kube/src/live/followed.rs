//! The source for callers that poll. Lists are read once, then kept up to date by watches. Anything that cannot be watched
//! is re-read periodically, and the last result is used meanwhile. So a poll sends no requests of its own and waits only
//! for initial results.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::FutureExt;
use futures::future::BoxFuture;
use http::StatusCode;
use jiff::Timestamp;
use tokio::sync::watch::Sender;
use tokio::task::JoinSet;

use super::Live;
use super::aging::Received;
use super::api::{Failure, PLAIN, spread};
use super::copy::{Copy, Event, Update};
use super::lists::TABLE;
use super::paths::{non_empty, query};
use crate::facts::query::MON_LATENCY;
use crate::facts::{Answer, Cluster, Cost, Fact, Reading, Source, Why, kinds};
use crate::lock;

/// How old an answer of Ceph may be unless someone needs it newer.
const CEPH: Duration = Duration::from_secs(15);
/// The most for Events, which are the first sign of many faults.
const EVENTS: Duration = Duration::from_secs(30);
/// The same for what else cannot be watched.
const OTHERS: Duration = Duration::from_secs(60);
const SETTLED: Duration = Duration::from_secs(600);
/// Denied or failed queries are repeated less often: finding a path to Ceph takes several requests.
const FAILED: Duration = Duration::from_secs(45);
/// Maximum time a poll waits for a slow initial result; it is notified when the result arrives.
const FIRST: Duration = Duration::from_secs(4);
/// Pauses of who was cut off: longer and longer.
const FIRST_PAUSE: Duration = Duration::from_millis(500);
const LONGEST_PAUSE: Duration = Duration::from_secs(30);
/// Between two lists where watching is not allowed.
const UNWATCHED: Duration = Duration::from_secs(30);
/// How long a watch shall last, in seconds; each another time, so that they do not all end together.
const LASTS: u64 = 300;
/// A watch that ends sooner than this, without a word, did not work.
const WORKS: Duration = Duration::from_secs(1);
/// After so many errors of the server in a row the list is read again. Some never end for the same resourceVersion, such
/// as "Too large resource version" after etcd was restored.
const ERRORS_BEFORE_RELIST: u32 = 3;

/// A connected cluster that is followed.
pub struct Followed {
    shared: Arc<Shared>,
    known: Mutex<BTreeMap<Fact, Arc<Known>>>,
    tasks: Mutex<JoinSet<()>>,
}

/// State shared by all followers.
struct Shared {
    /// Replaced when the way to Ceph that it found leads nowhere any more.
    live: Mutex<Arc<Live>>,
    /// Counts what has changed.
    changes: Sender<u64>,
    /// Lists that are not kept up to date at the moment, and since when.
    lost: Mutex<BTreeMap<Fact, Timestamp>>,
    /// How old an answer of Ceph may be, in seconds.
    ceph: AtomicU64,
    /// The reader of Events, and when it was created.
    events: Mutex<Option<(Instant, Arc<Live>)>>,
}

/// The known state of one fact.
struct Known {
    answer: Sender<Option<Result<Received, Why>>>,
    /// When it was last queried, if it cannot be watched.
    asked: Mutex<Option<Instant>>,
}

impl Followed {
    pub fn new(live: Live) -> Self {
        let shared = Shared {
            live: Mutex::new(Arc::new(live)),
            changes: Sender::new(0),
            lost: Mutex::default(),
            ceph: AtomicU64::new(CEPH.as_secs()),
            events: Mutex::default(),
        };
        Self { shared: Arc::new(shared), known: Mutex::default(), tasks: Mutex::default() }
    }

    /// The connection behind it, as it is now.
    pub fn live(&self) -> Arc<Live> {
        self.shared.live()
    }

    /// Waits until something is another than it was at this count, and returns the new one.
    pub async fn changed(&self, since: u64) -> u64 {
        let mut changes = self.shared.changes.subscribe();
        // It lives as long as this does.
        changes.wait_for(|count| *count != since).await.map(|count| *count).unwrap_or(since)
    }

    /// How often something has changed so far.
    pub fn changes(&self) -> u64 {
        *self.shared.changes.borrow()
    }

    /// When the API server stopped reporting changes; `None` while it still does.
    pub fn lost(&self) -> Option<Timestamp> {
        lock(&self.shared.lost).values().min().copied()
    }

    /// Says how old an answer of Ceph may be from now on.
    pub fn ask_ceph_every(&self, time: Duration) {
        self.shared.ceph.store(time.as_secs(), Ordering::Relaxed);
    }

    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let mut tasks = lock(&self.tasks);
        while tasks.try_join_next().is_some() {}
        tasks.spawn(task);
    }

    /// Begins to follow a fact, or reads it again if it is time.
    fn known(&self, fact: &Fact) -> Arc<Known> {
        let mut all = lock(&self.known);
        let is_new = !all.contains_key(fact);
        let known = all
            .entry(fact.clone())
            .or_insert_with(|| Arc::new(Known { answer: Sender::new(None), asked: Mutex::default() }));
        let (shared, fact, kept) = (Arc::clone(&self.shared), fact.clone(), Arc::clone(known));
        if can_be_watched(&fact) {
            if is_new {
                self.spawn(Follower { shared, fact, known: kept }.follow());
            }
        } else if self.is_due(&fact, known) {
            self.spawn(async move {
                let answer = shared.read(&fact).await.map(Received::now);
                kept.answer.send_replace(Some(answer));
                shared.changes.send_modify(|count| *count += 1);
            });
        }
        Arc::clone(known)
    }

    /// Whether this is due to be re-read. If so, the caller must read it.
    fn is_due(&self, fact: &Fact, known: &Known) -> bool {
        let mut asked = lock(&known.asked);
        let age = match (&*known.answer.borrow(), fact) {
            // It is on its way.
            (None, _) if asked.is_some() => return false,
            (None, _) => Duration::ZERO,
            (Some(Err(_)), _) => FAILED,
            (Some(Ok(_)), Fact::Ceph { .. }) => Duration::from_secs(self.shared.ceph.load(Ordering::Relaxed)),
            // Served kinds only grow, and the relevant ones are already there.
            (Some(Ok(Received { reading: Reading { answer: Answer::Kinds(kinds), .. }, .. })), _)
                if serves_rook(kinds) =>
            {
                SETTLED
            }
            (Some(Ok(_)), Fact::Discovery) => CEPH,
            (Some(Ok(_)), Fact::List { .. }) => self.shared.events_age(),
            (Some(Ok(_)), _) => OTHERS,
        };
        let is_due = asked.is_none_or(|at| at.elapsed() >= age);
        if is_due {
            *asked = Some(Instant::now());
        }
        is_due
    }
}

fn serves_rook(kinds: &std::collections::BTreeSet<String>) -> bool {
    kinds.contains(&kinds::CEPH_CLUSTER.served_name())
}

/// Rows of all namespaces do not say which is whose, and of events there are too many.
fn can_be_watched(fact: &Fact) -> bool {
    match fact {
        Fact::Rows { kind, ns, .. } => !ns.is_empty() || !kind.namespaced,
        Fact::List { kind, .. } => *kind != kinds::EVENT,
        _ => false,
    }
}

impl Source for Followed {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async {
            let mut answers = self.known(fact).answer.subscribe();
            match tokio::time::timeout(FIRST, answers.wait_for(Option::is_some)).await {
                Ok(Ok(answer)) => answer.clone().unwrap_or(Err(Why::Timeout)).map(|it| it.at(Instant::now())),
                _ => Err(Why::Timeout),
            }
        }
        .boxed()
    }

    fn now(&self) -> Timestamp {
        self.live().now()
    }

    fn cost(&self) -> Cost {
        self.live().cost()
    }

    fn clusters(&self, clusters: &[Cluster]) {
        self.live().clusters(clusters);
    }

    fn server_version(&self) -> Option<String> {
        self.live().server_version()
    }
}

impl Shared {
    fn live(&self) -> Arc<Live> {
        Arc::clone(&lock(&self.live))
    }

    /// How old Events may be: whoever needs Ceph's answers sooner needs them sooner too.
    fn events_age(&self) -> Duration {
        EVENTS.min(Duration::from_secs(self.ceph.load(Ordering::Relaxed)) * 3)
    }

    /// One reader for the lists that are due together, so that they share one request.
    fn for_events(&self) -> Arc<Live> {
        let mut events = lock(&self.events);
        events.take_if(|(created, _)| created.elapsed() >= self.events_age() / 2);
        Arc::clone(&events.get_or_insert_with(|| (Instant::now(), Arc::new(self.live().fresh()))).1)
    }

    async fn read(&self, fact: &Fact) -> Result<Reading, Why> {
        let live = self.live();
        let Fact::Ceph { ns, command } = fact else {
            // A `Live` reads discovery, the Warning Events, the list behind many objects and the waits of the mons only once.
            let live = match fact {
                Fact::Discovery => Arc::new(live.reopened()),
                Fact::List { .. } => self.for_events(),
                Fact::Object { .. } | Fact::Socket { command: MON_LATENCY, .. } => Arc::new(live.fresh()),
                _ => live,
            };
            return live.fetch(fact).await;
        };
        let answer = live.ceph_answer(ns, command.words(), command.needs_mgr(), false).await;
        if answer.is_err() {
            *lock(&self.live) = Arc::new(live.fresh());
        }
        answer.map(|text| Answer::Text(text).into())
    }
}

/// Keeps one list up to date.
struct Follower {
    shared: Arc<Shared>,
    fact: Fact,
    known: Arc<Known>,
}

/// Why a watch is over.
enum End {
    /// Ended cleanly: the next watch resumes from there.
    Over,
    /// Only a new list helps.
    TooOld,
    /// The user may list and not watch.
    Refused,
    /// The server answered with another error.
    Failed,
    Lost,
}

impl Follower {
    async fn follow(self) {
        let mut pause = FIRST_PAUSE;
        loop {
            let live = self.shared.live();
            match list(&live, &self.fact).await {
                Ok((copy, path)) => {
                    self.tell(Ok(copy.received()));
                    let end = self.stay(&live, copy, &path).await;
                    match end {
                        End::Refused => tokio::time::sleep(spread(UNWATCHED)).await,
                        End::Failed => tokio::time::sleep(spread(pause)).await,
                        _ => {}
                    }
                    // A server whose watches keep failing is listed less and less often.
                    pause = if let End::Failed = end { (pause * 2).min(LONGEST_PAUSE) } else { FIRST_PAUSE };
                }
                Err(why) => {
                    // A denied read is unlikely to be allowed in a minute.
                    let refused = matches!(why, Why::Forbidden(_));
                    let stands = self.known.answer.borrow().as_ref().is_some_and(Result::is_ok);
                    // The previous result is kept until there is a new one.
                    if stands && !refused {
                        self.is_lost(true)
                    } else {
                        self.tell(Err(why))
                    }
                    tokio::time::sleep(spread(if refused { LONGEST_PAUSE * 2 } else { pause })).await;
                    pause = (pause * 2).min(LONGEST_PAUSE);
                }
            }
        }
    }

    /// Watches until only another list helps.
    async fn stay(&self, live: &Live, mut copy: Copy, path: &str) -> End {
        let (mut pause, mut errors) = (FIRST_PAUSE, 0);
        loop {
            let begun = Instant::now();
            let before = copy.version.clone();
            let end = self.watch(live, &mut copy, path).await;
            let worked = begun.elapsed() > WORKS || copy.version != before;
            errors = match end {
                End::Failed if copy.version == before => errors + 1,
                _ if worked => 0,
                _ => errors,
            };
            match end {
                End::TooOld | End::Refused => return end,
                End::Failed if errors >= ERRORS_BEFORE_RELIST => {
                    self.is_lost(true);
                    return end;
                }
                _ if worked => pause = FIRST_PAUSE,
                End::Over | End::Failed | End::Lost => {
                    self.is_lost(true);
                    tokio::time::sleep(spread(pause)).await;
                    pause = (pause * 2).min(LONGEST_PAUSE);
                }
            }
        }
    }

    async fn watch(&self, live: &Live, copy: &mut Copy, path: &str) -> End {
        let lasts = spread(Duration::from_secs(LASTS)).as_secs().to_string();
        let (accept, label, field) = match &self.fact {
            Fact::Rows { label, .. } => (TABLE, label.as_str(), ""),
            Fact::List { select, .. } => (PLAIN, select.label.as_str(), select.field.as_str()),
            _ => return End::TooOld,
        };
        let query = query(&[
            ("watch", "true"),
            ("allowWatchBookmarks", "true"),
            ("resourceVersion", &copy.version),
            ("timeoutSeconds", &lasts),
            ("includeObject", if accept == TABLE { "None" } else { "" }),
            ("labelSelector", label),
            ("fieldSelector", field),
        ]);
        let mut lines = match live.api.watch(&format!("{path}{query}"), accept, live.limits.small).await {
            Ok(lines) => lines,
            Err(Failure::Refused { status: StatusCode::GONE, .. }) => return End::TooOld,
            Err(Failure::Refused { status: StatusCode::FORBIDDEN | StatusCode::METHOD_NOT_ALLOWED, .. }) => {
                return End::Refused;
            }
            Err(Failure::Refused { .. }) => return End::Failed,
            Err(_) => return End::Lost,
        };
        self.is_lost(false);
        loop {
            let event = match lines.next().await {
                Ok(Some(line)) => serde_json::from_slice::<Event>(&line),
                Ok(None) => return End::Over,
                Err(_) => return End::Lost,
            };
            match event.map(|event| copy.take(event)) {
                Ok(Update::Changed) => self.tell(Ok(copy.received())),
                Ok(Update::Nothing) => {}
                Ok(Update::TooOld) => return End::TooOld,
                Ok(Update::Error(_)) => return End::Failed,
                // Half a line is what a cut connection leaves.
                Err(_) => return End::Lost,
            }
        }
    }

    fn tell(&self, answer: Result<Received, Why>) {
        self.is_lost(false);
        self.known.answer.send_replace(Some(answer));
        self.shared.changes.send_modify(|count| *count += 1);
    }

    fn is_lost(&self, is_lost: bool) {
        let now = self.shared.live().now();
        let changed = {
            let mut lost = lock(&self.shared.lost);
            let before = lost.len();
            if is_lost {
                lost.entry(self.fact.clone()).or_insert(now);
            } else {
                lost.remove(&self.fact);
            }
            before != lost.len()
        };
        if changed {
            self.shared.changes.send_modify(|count| *count += 1);
        }
    }
}

/// The list as it is now, and where it is watched.
async fn list(live: &Live, fact: &Fact) -> Result<(Copy, String), Why> {
    match fact {
        Fact::Rows { kind, ns, label } => {
            let path = live.path(*kind, non_empty(ns)).await;
            let (table, version) = live.table_and_version(*kind, ns, label).await?;
            Ok((Copy::of_table(table, version), path))
        }
        Fact::List { kind, ns, select } => {
            let path = live.path(*kind, ns.as_deref()).await;
            let (objects, version) = live.list_and_version(&path, select).await?;
            Ok((Copy::of_objects(objects, version), path))
        }
        _ => Err(Why::Malformed("only lists are watched".into())),
    }
}
