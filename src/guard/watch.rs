//! Follows the cluster: how long each fault has persisted, and which is next.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::book::{self, Book};
use super::look::{Answer, Context};
use super::past::{begun, failed, open, standing};
use super::policy::Policy;
use super::work::{Went, Work, must_stand};
use super::{Told, Word};
use crate::check::Check;
use crate::checks::opr::guard_stopped::STOPPED;
use crate::diagnosis::{Diagnosis, Scope, Status, diagnose};
use crate::facts::live::{Followed, Live};
use crate::facts::{Answer as Read, Cluster, Fact, Select, Source, kinds};
use crate::fix::apply::{Lease, News, Pace, Unrenewed};
use crate::fix::goal::Goal;
use crate::fix::journal::{Begun, ClusterId, Ended, Entry, History, What};
use crate::fix::object::Object;
use crate::fix::undo;
use crate::publish::event;

/// Changes that occur together are handled together.
const TOGETHER: Duration = Duration::from_secs(1);
/// How long a look is good for while nothing changes: times go by, and what cannot be watched is read again.
const FRESH: Duration = Duration::from_secs(60);
/// Until something is tried again that had to wait, or that is for a person.
const SOON: Duration = Duration::from_secs(10);
const LATER: Duration = Duration::from_secs(600);
/// Watches are restarted periodically to drop data about objects that are long gone.
const RENEWED: Duration = Duration::from_secs(6 * 3600);

/// Stands guard over one cluster.
pub struct Guard<'g> {
    pub live: &'g Live,
    pub scope: Scope,
    /// Whose findings may be fixed.
    pub allowed: Vec<&'static Check>,
    pub policy: Policy,
    pub dry_run: bool,
    pub pace: Pace,
    /// Set to end it: what is under way ends after its step.
    pub stop: &'g AtomicBool,
    pub tell: &'g (dyn Fn(&Told) + Sync),
    /// Called with the status after each poll.
    pub measure: &'g (dyn Fn(&Standing) + Sync),
    /// The steps of a fix.
    pub progress: &'g (dyn Fn(News<'_>) + Sync),
}

/// Current status, for metrics.
#[derive(Debug, Default)]
pub struct Standing {
    pub cluster: Option<ClusterId>,
    pub history: History,
    /// An earlier fix did not help, and its fault is still there.
    pub stopped: bool,
    /// Missing data, with the reasons.
    pub blind: BTreeMap<String, String>,
}

/// A fault that is there.
struct Fault {
    since: Timestamp,
    /// When it is its turn again.
    next: Instant,
}

/// State kept between polls.
#[derive(Default)]
struct Memory {
    faults: BTreeMap<String, Fault>,
    /// The last report for each finding.
    said: BTreeMap<String, Went>,
    standing: Standing,
    unrenewed: Unrenewed,
    /// Journal entries that a dry run would have written.
    imagined: Vec<Entry>,
    /// When what was broken off is looked after again.
    next: Option<Instant>,
    user: String,
}

/// The id of a fix: when it began, and by chance another one than that of any other guard.
pub(super) fn new_id(now: Timestamp) -> io::Result<String> {
    let chance = getrandom::u32().map_err(|error| io::Error::other(error.to_string()))?;
    Ok(format!("{}-{chance:08x}", now.strftime("%Y%m%dT%H%M%SZ")))
}

impl Guard<'_> {
    /// Until it is stopped. An error is a mistake of the user's.
    pub async fn run(&self) -> Result<(), String> {
        let mut memory = Memory { user: self.live.user().await.unwrap_or_else(|| "guard".into()), ..Memory::default() };
        let codes: Vec<&str> = self.allowed.iter().map(|check| check.code).collect();
        let mode = if self.dry_run { "it only reports what it would do" } else { "it applies the allowed fixes" };
        self.tell(None, (Word::Watching, format!("{}; {mode}", codes.join(", "))));
        while !self.is_stopped() {
            let followed = Followed::new(self.live.reopened());
            followed.ask_ceph_every(FRESH);
            let end = Instant::now() + RENEWED;
            while !self.is_stopped() && Instant::now() < end {
                let count = followed.changes();
                self.turn(&followed, &mut memory).await?;
                (self.measure)(&memory.standing);
                self.wait(&followed, count, &memory).await;
            }
        }
        Ok(())
    }

    fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Until something changes, or it is someone's turn.
    async fn wait(&self, followed: &Followed, count: u64, memory: &Memory) {
        let now = self.live.now();
        let left = |fault: &Fault| {
            let stood = now.duration_since(fault.since).unsigned_abs();
            self.policy.after.saturating_sub(stood).max(fault.next.saturating_duration_since(Instant::now()))
        };
        // Other faults wait until the interrupted fix is resolved.
        let next = memory.next.map(|next| next.saturating_duration_since(Instant::now()));
        let at_most = next.or_else(|| memory.faults.values().map(left).min()).unwrap_or(FRESH).min(FRESH);
        let end = Instant::now() + at_most.max(TOGETHER);
        while !self.is_stopped() && Instant::now() < end {
            let second = Duration::from_secs(1).min(end.saturating_duration_since(Instant::now()));
            tokio::select! {
                _ = followed.changed(count) => return sleep(TOGETHER).await,
                () = sleep(second) => {}
            }
        }
    }

    /// Read-only work aborts immediately when stopped.
    async fn unless_stopped<T>(&self, looking: impl Future<Output = T>) -> Option<T> {
        let stopped = async {
            while !self.is_stopped() {
                sleep(Duration::from_millis(200)).await;
            }
        };
        tokio::select! {
            seen = looking => Some(seen).filter(|_| !self.is_stopped()),
            () = stopped => None,
        }
    }

    /// One look, and at most one thing done.
    async fn turn(&self, followed: &Followed, memory: &mut Memory) -> Result<(), String> {
        let looking = diagnose(followed, &self.allowed, &self.scope, &|_, _| {});
        let Some(diagnoses) = self.unless_stopped(looking).await else { return Ok(()) };
        let diagnosis = match diagnoses.as_slice() {
            [one] => one,
            several => {
                let names = several.iter().filter_map(|it| it.cluster.as_ref());
                let names: Vec<String> = names.map(|cluster| format!("{}/{}", cluster.ns, cluster.name)).collect();
                return Err(format!("there are several CephClusters ({}): name one with -n", names.join(", ")));
            }
        };
        self.look_around(diagnosis, memory);
        let Some(cluster) = &diagnosis.cluster else {
            // All faults are unknown: their timers restart.
            memory.faults.clear();
            return Ok(());
        };
        let of = ClusterId::of(diagnosis);
        memory.standing.cluster = Some(of.clone());
        if let Some(history) = followed_history(followed, &cluster.ns).await {
            memory.standing.history = history;
        }
        self.see(diagnosis, memory);
        let is_there = |finding: &String| memory.faults.contains_key(finding);
        let is_held = memory.said.iter().any(|(finding, (word, _))| *word == Word::Stopped && is_there(finding));
        memory.standing.stopped =
            is_held || failed(&memory.standing.history, &of).iter().any(|run| is_there(&run.begun.finding));
        let left = open(&memory.standing.history, &of).or_else(|| standing(&memory.standing.history, &of));
        if let Some(finding) = left.filter(|_| !self.dry_run).map(|run| run.begun.finding.clone()) {
            // Nothing new begins before that.
            if memory.next.is_none_or(|next| next <= Instant::now()) {
                let went = self.settle(cluster, &of, memory).await;
                memory.next = Some(Instant::now() + if went.0 == Word::Stopped { FRESH } else { SOON });
                self.told(diagnosis, memory, &finding, went).await;
            }
            return Ok(());
        }
        memory.next = None;
        let now = self.live.now();
        let is_old = |fault: &Fault| now.duration_since(fault.since).unsigned_abs() >= self.policy.after;
        let due = memory.faults.iter().filter(|(_, fault)| is_old(fault) && fault.next <= Instant::now());
        let Some(finding) = due.min_by_key(|(_, fault)| fault.since).map(|(finding, _)| finding.clone()) else {
            return Ok(());
        };
        let Some(went) = self.attend(&of, memory, &finding).await else { return Ok(()) };
        let pause = match went.0 {
            Word::Left | Word::Stopped | Word::Would | Word::Fixed => LATER,
            _ => SOON,
        };
        if let Some(fault) = memory.faults.get_mut(&finding) {
            fault.next = Instant::now() + pause;
        }
        self.told(diagnosis, memory, &finding, went).await;
        Ok(())
    }

    /// Tells what cannot be seen: of that no fault is known, and no health either.
    fn look_around(&self, diagnosis: &Diagnosis, memory: &mut Memory) {
        let unknown = diagnosis.outcomes.iter().filter(|outcome| outcome.status == Status::Unknown);
        let mut gaps: BTreeMap<String, String> =
            unknown.map(|outcome| (outcome.check.code.to_owned(), outcome.why())).collect();
        if diagnosis.cluster.is_none() {
            gaps.insert("the CephCluster".into(), "none is seen".into());
        }
        let before = std::mem::replace(&mut memory.standing.blind, gaps.clone());
        for (what, why) in gaps.iter().filter(|(what, _)| !before.contains_key(*what)) {
            self.tell(None, (Word::Blind, format!("{what} cannot be seen: {why}")));
        }
    }

    /// Tracks when each fault began. Its timer restarts if it disappears even briefly.
    fn see(&self, diagnosis: &Diagnosis, memory: &mut Memory) {
        let now = self.live.now();
        let found: BTreeSet<&String> = diagnosis.findings.iter().map(|placed| &placed.id).collect();
        let gone: Vec<String> = memory.faults.keys().filter(|id| !found.contains(id)).cloned().collect();
        for id in gone {
            memory.faults.remove(&id);
            if memory.said.remove(&id).is_none_or(|(word, _)| word != Word::Fixed) {
                self.tell(Some(&id), (Word::Gone, "it is not found any more".into()));
            }
        }
        for placed in &diagnosis.findings {
            if !memory.faults.contains_key(&placed.id) {
                memory.faults.insert(placed.id.clone(), Fault { since: now, next: Instant::now() });
                self.tell(Some(&placed.id), (Word::Found, placed.finding.summary.english()));
            }
        }
    }

    /// Evaluates a fault that has persisted long enough, and fixes it unless blocked. `None` if stopped first.
    async fn attend(&self, of: &ClusterId, memory: &mut Memory, finding: &str) -> Option<Went> {
        let mut history = match book::history(&self.live.fresh(), &of.namespace).await {
            Ok(history) => history.unwrap_or_default(),
            Err(why) => return Some((Word::Waits, format!("the journal cannot be read: {why}"))),
        };
        let written = history.runs.len();
        memory.imagined.iter().for_each(|entry| history.add(entry.clone()));
        if let Some(why) = self.policy.forbids(&begun(&history, of), self.live.now()) {
            return Some((Word::Waits, why));
        }
        let asked = Context {
            live: self.live,
            scope: &self.scope,
            of,
            finding,
            history: &history,
            user: &memory.user,
            dry_run: self.dry_run,
        };
        Some(match self.unless_stopped(asked.look()).await? {
            Answer::Gone => (Word::Waits, "a second look does not find it".into()),
            Answer::Waits(why) => (Word::Waits, why),
            Answer::Left(why) => (Word::Left, why),
            Answer::Stopped(why) => (Word::Stopped, why),
            Answer::Later { cluster, seen, why } => {
                let known = history.sighted(of, self.live.now());
                if seen.iter().all(|sight| known.contains_key(sight)) {
                    (Word::Waits, why)
                } else {
                    let what = What::Sighted { cluster: of.clone(), seen };
                    self.remember(&cluster, memory, what, why).await
                }
            }
            Answer::Mend { begun, .. } if self.dry_run => self.imagine(memory, &begun),
            Answer::Mend { cluster, begun, goal } => self.mend(&cluster, memory, (&begun, &goal), written).await,
        })
    }

    fn imagine(&self, memory: &mut Memory, begun: &Begun) -> Went {
        let (now, does) = (self.live.now(), begun.plan.does.english());
        let steps = begun.plan.steps.len();
        let taken = (0..steps).map(|step| What::Before { step });
        let all = std::iter::once(What::Begun(Box::new(begun.clone()))).chain(taken);
        let all = all.chain([What::Ended { how: Ended::Verified }]);
        memory.imagined.extend(all.map(|what| Entry::new(&format!("dry-{now}"), now, what)));
        (Word::Would, format!("it would {does}"))
    }

    /// Writes down what proves enough only when it is seen again.
    async fn remember(&self, cluster: &Cluster, memory: &mut Memory, what: What, why: String) -> Went {
        if self.dry_run {
            memory.imagined.push(Entry::new("seen", self.live.now(), what));
            return (Word::Waits, why);
        }
        let note = async |work: &mut Work<'_>, _, _: &str| work.note("seen", what).await.map(|()| (Word::Waits, why));
        self.with_lease(cluster, memory, note).await
    }

    async fn mend(&self, cluster: &Cluster, memory: &Memory, (begun, goal): (&Begun, &Goal), written: usize) -> Went {
        let mend = async |work: &mut Work<'_>, history: History, id: &str| {
            if history.runs.len() != written {
                return Ok((Word::Waits, "another guard was at work meanwhile".to_owned()));
            }
            self.tell(Some(&begun.finding), (Word::Fixing, format!("{} ({id})", begun.plan.does.english())));
            work.mend(id, begun, goal).await
        };
        self.with_lease(cluster, memory, mend).await
    }

    /// Resumes an interrupted fix, or rolls back one that could not be rolled back earlier.
    async fn settle(&self, cluster: &Cluster, of: &ClusterId, memory: &Memory) -> Went {
        let history = &memory.standing.history;
        if let (None, Some(run)) = (open(history, of), standing(history, of))
            && let Some(why) = must_stand(self.live, cluster, &undo::plan(run)).await
        {
            return (Word::Stopped, format!("fix {} did not help; it is not taken back yet: {why}", run.id));
        }
        let settle = async |work: &mut Work<'_>, history: History, _: &str| {
            if let Some(run) = open(&history, of) {
                return work.resume(run).await;
            }
            let Some(run) = standing(&history, of) else {
                return Ok((Word::Waits, "another guard has looked after it".to_owned()));
            };
            let back = work.take_back(&run.id).await?;
            Ok((Word::Stopped, format!("fix {} did not help; {back}", run.id)))
        };
        self.with_lease(cluster, memory, settle).await
    }

    /// Runs an action under a new id, with the current journal, while other fixes in this cluster are locked out.
    async fn with_lease(
        &self,
        cluster: &Cluster,
        memory: &Memory,
        work: impl AsyncFnOnce(&mut Work<'_>, History, &str) -> io::Result<Went>,
    ) -> Went {
        let is_over = |lease: &Value| memory.unrenewed.is_over(lease);
        let taken = async {
            let id = new_id(self.live.now()).map_err(|error| error.to_string())?;
            let lease = Lease::take(self.live, cluster, (&memory.user, &id), &is_over).await?;
            Ok::<_, String>((id, lease))
        };
        let (id, lease) = match taken.await {
            Ok(taken) => taken,
            Err(why) => return (Word::Waits, why),
        };
        let (went, lease) = match Book::open(self.live, &cluster.ns).await {
            Ok(book) => {
                let history = book.history().await;
                let mut at_work = Work { guard: self, cluster, book: &book, lease, user: &memory.user };
                let went = work(&mut at_work, history, &id).await;
                (went.unwrap_or_else(|error| (Word::Waits, error.to_string())), at_work.lease)
            }
            Err(why) => ((Word::Waits, why), lease),
        };
        if let Err(why) = lease.give_back(self.live).await {
            (self.progress)(News::Note(&format!("the Lease that keeps other fixes away could not be removed: {why}")));
        }
        went
    }

    /// Reports news about a fault to observers and, if it matters to others, in an Event.
    async fn told(&self, diagnosis: &Diagnosis, memory: &mut Memory, finding: &str, went: Went) {
        if memory.said.get(finding).is_some_and(|said| is_same(said, &went)) {
            return;
        }
        memory.said.insert(finding.to_owned(), went.clone());
        self.tell(Some(finding), went.clone());
        let (kind, reason) = match went.0 {
            Word::Would => ("Normal", "RookdoctorWouldFix"),
            Word::Fixed => ("Normal", "RookdoctorFixed"),
            Word::Stopped => ("Warning", STOPPED),
            _ => return,
        };
        let Some(object) = &diagnosis.object else { return };
        let meta = &object.metadata;
        let at = Object::new(kinds::CEPH_CLUSTER, &meta.namespace, &meta.name, &meta.uid);
        let message = format!("{finding}: {}", went.1);
        let day = self.live.now().strftime("%Y-%m-%d").to_string();
        if let Err(why) = event::once(self.live, &at, kind, reason, &message, &format!("{day} {message}")).await {
            (self.progress)(News::Note(&format!("no Event could be written on {at}: {why}")));
        }
    }

    fn tell(&self, finding: Option<&str>, (what, text): Went) {
        let told = Told { at: self.live.now(), what, finding: finding.map(str::to_owned), text };
        (self.tell)(&told);
    }
}

/// Whether this was already reported, ignoring times and counts.
fn is_same(said: &Went, went: &Went) -> bool {
    let words = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    said.0 == went.0 && (said.1 == went.1 || (went.0 == Word::Waits && words(&said.1) == words(&went.1)))
}

/// The journal as it is followed; none where it cannot be read now.
async fn followed_history(followed: &Followed, ns: &str) -> Option<History> {
    let select = Select { field: format!("metadata.name={}", book::NAME), ..Select::all() };
    let fact = Fact::List { kind: kinds::CONFIG_MAP, ns: Some(ns.to_owned()), select };
    let Ok(Read::Objects(objects)) = followed.fetch(&fact).await.map(|reading| reading.answer) else { return None };
    Some(objects.first().map(book::history_of).unwrap_or_default())
}
