//! Carries a plan out: the only place that changes anything.
//!
//! Before each step, its guards are rechecked with fresh facts; then the step is journaled and executed, and its outcome is
//! journaled. Finally, the goal must be seen, and what worked before must still work. Interrupts take effect between steps. However a plan stops,
//! it ends its pauses.

mod change;
mod guards;
mod lease;
mod restore;
mod working;

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::json;
use tokio::time::Instant;

use self::change::{Change, change};
use self::guards::{harm, refused};
use self::working::{Working, is_only_silent};
use super::journal::{Begun, Ended, Journal, Outcome, Trail, What};
use super::object::Object;
use super::{Act, Condition, Step, pause};
use crate::diagnosis::ask;
use crate::facts::live::{Live, Permission, Write};
use crate::facts::{Cluster, Facts, Gap, Source, Why, kinds};
use crate::fix::goal::{Goal, Progress};
use crate::lang::Text;
use crate::products::kubernetes::exec_verbs;

pub(crate) use guards::obstacles;
pub use guards::{refusals, unseen};
pub use lease::{HELD_FOR, Lease, Unrenewed};
pub(crate) use working::is_worse;

/// Timeout for one query: well below the Lease duration.
const QUESTION: Duration = Duration::from_secs(45);

/// An API server that restarts, or a network that is recreated, is back within this time.
const SILENT_AT_MOST: Duration = Duration::from_secs(60);

/// Polling intervals and timeouts.
#[derive(Clone, Copy, Debug)]
pub struct Pace {
    /// Between two questions of a wait.
    pub poll: Duration,
    /// For the goal to be seen after the last step.
    pub verify: Duration,
}

impl Default for Pace {
    fn default() -> Self {
        Self { poll: Duration::from_secs(2), verify: Duration::from_secs(600) }
    }
}

/// Progress events for observers.
#[derive(Clone, Debug)]
pub enum News<'n> {
    Step {
        at: usize,
        of: usize,
        step: &'n Step,
    },
    /// The state seen by a wait or by verification.
    Waiting(&'n str),
    Done {
        already: bool,
    },
    Verifying,
    /// Something beside the fix itself did not work.
    Note(&'n str),
}

/// A fix under way.
pub struct Applying<'a> {
    pub live: &'a Live,
    pub cluster: &'a Cluster,
    pub journal: &'a dyn Trail,
    pub id: &'a str,
    pub begun: &'a Begun,
    /// The first step to take: not 0 where a broken-off fix is finished.
    pub from: usize,
    pub pace: Pace,
    /// Set when the user interrupts.
    pub stop: &'a AtomicBool,
    pub tell: &'a (dyn Fn(News<'_>) + Sync),
}

/// Permissions the user needs for a plan on a server of this version.
pub fn permissions(plan: &super::Plan, cluster: &Cluster, server: Option<&str>) -> Vec<Permission> {
    let of = |verb, object: &Object, part| {
        let (plural, group) = object.resource.split_once('.').unwrap_or((&object.resource, ""));
        Permission { verb, group: group.to_owned(), plural: plural.to_owned(), part, ns: object.namespace.clone() }
    };
    let mut all: Vec<Permission> = Vec::new();
    for step in &plan.steps {
        match &step.act {
            Act::Patch { object, .. } => all.extend([of("get", object, ""), of("patch", object, "")]),
            Act::Delete { object, .. } => all.push(of("delete", object, "")),
            Act::Evict { object } => all.push(of("create", object, "eviction")),
            Act::Create { object, .. } => all.push(of("create", object, "")),
            Act::Ceph { .. } => {
                all.extend(exec_verbs(server).iter().map(|&verb| {
                    let ns = cluster.ns.clone();
                    Permission { verb, group: String::new(), plural: "pods".into(), part: "exec", ns }
                }));
            }
            Act::Wait { .. } => {}
        }
    }
    for verb in ["get", "create", "update", "delete"] {
        let (group, plural) = ("coordination.k8s.io".to_owned(), "leases".to_owned());
        all.push(Permission { verb, group, plural, part: "", ns: cluster.ns.clone() });
    }
    all.sort();
    all.dedup();
    all
}

/// The server's dry-run result for each change. Ceph commands cannot be dry-run.
pub async fn dry_run(live: &Live, plan: &super::Plan) -> Vec<(usize, Result<(), String>)> {
    let mut answers = Vec::new();
    for (at, step) in plan.steps.iter().enumerate() {
        let answer = match &step.act {
            Act::Wait { .. } | Act::Ceph { .. } => continue,
            act => match change(live, act, true).await {
                Ok(Change::Withheld(why)) | Err(why) => Err(why),
                Ok(Change::Made | Change::Already) => Ok(()),
            },
        };
        answers.push((at, answer));
    }
    answers
}

/// Why the API server would refuse the plan's first change. Later ones may depend on it.
pub(crate) async fn rejection(live: &Live, plan: &super::Plan) -> Option<String> {
    let first = plan.steps.first().filter(|it| matches!(it.act, Act::Patch { .. } | Act::Create { .. }))?;
    change(live, &first.act, true).await.err()
}

/// Makes one change of planned work. The error ends the run; `Some` is a reason to try again later.
pub(crate) async fn attempt(live: &Live, cluster: &Cluster, act: &Act) -> Result<Option<String>, String> {
    if let Some(harm) = harm(&live.fresh(), cluster, act).await {
        return match act {
            Act::Evict { object } => {
                Ok(Some(format!("{}: delete the pod {}/{} yourself", harm.english(), object.namespace, object.name)))
            }
            _ => Err(harm.english()),
        };
    }
    if let Act::Ceph { words, .. } = act {
        return match live.fresh().change_ceph(&cluster.ns, &Vec::from_iter(words.iter().map(String::as_str))).await {
            Ok(()) => Ok(None),
            Err(why @ (Why::Timeout | Why::Unreachable(_))) => Ok(Some(why.to_string())),
            Err(why) => Err(why.to_string()),
        };
    }
    Ok(match change(live, act, false).await? {
        Change::Made | Change::Already => None,
        Change::Withheld(why) => Some(why),
    })
}

/// Among the consequences of a plan that is only a part of a fix. No check has this id, so no release calls it verified.
pub(crate) const LATER_STEPS: &str = "the steps that follow this plan";

pub(crate) fn part_applied() -> Ended {
    Ended::NotVerified { left: vec![LATER_STEPS.to_owned()] }
}

/// These begin the entries of `Ended::NotVerified` about root causes that the cluster did not show before. Journals store them.
const NEW_ROOT_CAUSE: &str = "new root cause ";
const HIDDEN_ROOT_CAUSE: &str = "root cause that could not be seen before, ";

/// Whether the goal was seen, and only such root causes are left.
pub(crate) fn has_new_root_cause(left: &[String]) -> bool {
    !left.is_empty() && left.iter().all(|it| it.starts_with(NEW_ROOT_CAUSE) || it.starts_with(HIDDEN_ROOT_CAUSE))
}

pub(crate) fn left_of(progress: Progress) -> Vec<String> {
    match progress {
        Progress::Reached => Vec::new(),
        Progress::Unmet(left) => left,
        Progress::NewRootCauses(roots) => {
            let prefix = |was_hidden| if was_hidden { HIDDEN_ROOT_CAUSE } else { NEW_ROOT_CAUSE };
            roots.iter().map(|it| format!("{}{}", prefix(it.was_hidden), it.text)).collect()
        }
    }
}

impl Applying<'_> {
    /// Keeps other processes of this user away, and other fixes of this cluster, and carries the plan out.
    pub async fn run(&self, journal: &Journal) -> std::io::Result<Ended> {
        self.run_towards(None, journal).await
    }

    pub(crate) async fn run_towards(&self, goal: Option<&Goal>, journal: &Journal) -> std::io::Result<Ended> {
        let Some(_running) = journal.run(self.id)? else {
            // The journal is the other's to write.
            return Ok(Ended::Refused { step: self.from, why: format!("another process applies {} now", self.id) });
        };
        let mut lease = match Lease::take_once(self.live, self.cluster, (&self.begun.user, self.id), journal).await {
            Ok(lease) => lease,
            Err(why) => return self.end(Ended::Refused { step: self.from, why }).await,
        };
        let ended = self.carry_out_towards(goal, &mut lease).await?;
        if let Err(why) = lease.give_back(self.live).await {
            (self.tell)(News::Note(&format!("the Lease that keeps other fixes away could not be removed: {why}")));
        }
        Ok(ended)
    }

    /// Takes the steps, one after the other, and verifies.
    pub async fn carry_out(&self, lease: &mut Lease) -> std::io::Result<Ended> {
        self.carry_out_towards(None, lease).await
    }

    /// A goal that is not given is read from the cluster. An undo has none, and a part of a fix does not reach it.
    pub(crate) async fn carry_out_towards(&self, goal: Option<&Goal>, lease: &mut Lease) -> std::io::Result<Ended> {
        let has_goal = self.begun.undoes.is_none() && self.begun.consequences.iter().all(|it| it != LATER_STEPS);
        let goal = match goal {
            _ if !has_goal => None,
            Some(goal) => Some(Ok(goal.clone())),
            None => Some(self.recovered_goal().await),
        };
        let steps = &self.begun.plan.steps;
        // An earlier attempt has ended its pauses when it stopped.
        let paused_again =
            pause::around(steps, self.from).into_iter().filter(|it| it.end > self.from).map(|it| it.start);
        let mut ended = None;
        let before = match self.begun.undoes {
            Some(_) => Working::default(),
            None => self.asked(|facts| Working::read(facts, &self.begun.plan)).await.unwrap_or_else(|gap| {
                (self.tell)(News::Note(&format!("whether something else fails is not tested: {}", unseen(&gap))));
                Working::default()
            }),
        };
        for step in paused_again.chain(self.from..steps.len()) {
            let taken = self.take(step, lease).await;
            if !matches!(taken, Ok(None)) {
                self.restore(step, taken.as_ref().ok().and_then(Option::as_ref), lease).await;
                ended = taken?;
                break;
            }
        }
        let ended = match ended {
            Some(Ended::NotVerified { left }) => Ended::NotVerified { left: [self.lost(&before).await, left].concat() },
            Some(how) => how,
            // A rollback also brings the finding back.
            None if self.begun.undoes.is_some() => Ended::Verified,
            None => match goal.transpose() {
                Ok(goal) => self.verify(goal.as_ref(), &before, lease).await,
                Err(gap) => Ended::NotVerified { left: vec![unseen(&gap)] },
            },
        };
        self.end(ended).await
    }

    async fn end(&self, how: Ended) -> std::io::Result<Ended> {
        self.write(What::Ended { how: how.clone() }).await?;
        Ok(how)
    }

    async fn write(&self, what: What) -> std::io::Result<()> {
        self.journal.add(self.id, self.live.now(), what).await
    }

    fn stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    /// Takes one step; if the fix ends with it, how.
    async fn take(&self, at: usize, lease: &mut Lease) -> std::io::Result<Option<Ended>> {
        let plan = &self.begun.plan;
        let step = &plan.steps[at];
        (self.tell)(News::Step { at, of: plan.steps.len(), step });
        if self.stopped() {
            return Ok(Some(Ended::Interrupted { step: at }));
        }
        if let Err(why) = lease.keep(self.live).await {
            return Ok(Some(Ended::Refused { step: at, why }));
        }
        if let Act::Wait { until, at_most_seconds } = &step.act {
            self.write(What::Before { step: at }).await?;
            let waited = self.wait(until, Duration::from_secs(*at_most_seconds), lease).await;
            return match waited {
                Ok(true) => self.done(at, Outcome::Done).await.map(|()| None),
                Ok(false) => Ok(Some(Ended::Interrupted { step: at })),
                Err(why) if matches!(until, Condition::ConsumersWork { .. }) => {
                    Ok(Some(Ended::NotVerified { left: vec![why] }))
                }
                Err(why) => self.failed(at, why).await,
            };
        }
        let guards: Vec<&Condition> = plan.guards.iter().chain(&step.guards).collect();
        if let Some(why) = self.guarded(&guards, at > self.from).await {
            return Ok(Some(Ended::Refused { step: at, why }));
        }
        if let Some(harm) = harm(&self.live.fresh(), self.cluster, &step.act).await {
            return Ok(Some(Ended::Refused { step: at, why: harm.english() }));
        }
        if self.stopped() {
            return Ok(Some(Ended::Interrupted { step: at }));
        }
        self.write(What::Before { step: at }).await?;
        match self.change(&step.act, lease).await {
            Ok(Change::Made) => {
                self.tell_the_object(step).await;
                self.done(at, Outcome::Done).await.map(|()| None)
            }
            Ok(Change::Already) => self.done(at, Outcome::Already).await.map(|()| None),
            Ok(Change::Withheld(why)) | Err(why) => self.failed(at, why).await,
        }
    }

    /// The reason a step is blocked. To avoid leaving a cluster half-changed without cause, unanswered queries between
    /// steps are retried for a while.
    async fn guarded(&self, guards: &[&Condition], half_way: bool) -> Option<String> {
        let end = Instant::now() + SILENT_AT_MOST;
        loop {
            let refused = refused(&self.live.fresh(), self.cluster, guards).await;
            let silent = refused.iter().any(|refusal| refusal.silent) && half_way;
            if refused.is_empty() {
                return None;
            }
            let why = in_one(refused.into_iter().map(|refusal| refusal.text));
            if !silent || self.stopped() || Instant::now() >= end {
                return Some(why);
            }
            (self.tell)(News::Waiting(&why));
            tokio::time::sleep(self.pace.poll).await;
        }
    }

    async fn refusal(&self, conditions: &[&Condition]) -> Option<String> {
        let refused = refused(&self.live.fresh(), self.cluster, conditions).await;
        (!refused.is_empty()).then(|| in_one(refused.into_iter().map(|it| it.progress.unwrap_or(it.text))))
    }

    async fn done(&self, at: usize, outcome: Outcome) -> std::io::Result<()> {
        (self.tell)(News::Done { already: outcome == Outcome::Already });
        self.write(What::After { step: at, outcome }).await
    }

    async fn failed(&self, at: usize, why: String) -> std::io::Result<Option<Ended>> {
        self.write(What::After { step: at, outcome: Outcome::Failed(why.clone()) }).await?;
        Ok(Some(Ended::Failed { step: at, why }))
    }

    async fn change(&self, act: &Act, lease: &mut Lease) -> Result<Change, String> {
        match act {
            Act::Ceph { words, .. } => {
                let words: Vec<&str> = words.iter().map(String::as_str).collect();
                self.tell_ceph(&words).await.map(|()| Change::Made).map_err(|why| why.to_string())
            }
            Act::Evict { .. } => self.evict(act, lease).await,
            act => change(self.live, act, false).await,
        }
    }

    /// A command whose answer was lost may have been carried out, and may be run again.
    async fn tell_ceph(&self, words: &[&str]) -> Result<(), Why> {
        let end = Instant::now() + SILENT_AT_MOST;
        loop {
            // The way to Ceph is looked for again each time: the pod that it led through may be gone.
            match self.live.fresh().change_ceph(&self.cluster.ns, words).await {
                Err(why @ (Why::Timeout | Why::Unreachable(_))) if Instant::now() < end && !self.stopped() => {
                    (self.tell)(News::Waiting(&why.to_string()));
                    tokio::time::sleep(self.pace.poll).await;
                }
                ran => return ran,
            }
        }
    }

    /// A disruption budget may open after a while: another pod becomes Ready, a PG clean.
    async fn evict(&self, act: &Act, lease: &mut Lease) -> Result<Change, String> {
        const PATIENCE: Duration = Duration::from_secs(300);
        let end = Instant::now() + PATIENCE;
        loop {
            match change(self.live, act, false).await {
                Ok(Change::Withheld(why)) if Instant::now() >= end || self.stopped() => return Err(why),
                Ok(Change::Withheld(why)) => {
                    (self.tell)(News::Waiting(&why));
                    tokio::time::sleep(self.pace.poll).await;
                    lease.keep(self.live).await?;
                }
                other => return other,
            }
        }
    }

    /// Whether it came to hold before the user interrupted; an error if it did not in time.
    async fn wait(&self, until: &Condition, at_most: Duration, lease: &mut Lease) -> Result<bool, String> {
        let end = Instant::now() + at_most;
        loop {
            let Some(seen) = self.refusal(&[until]).await else { return Ok(true) };
            if self.stopped() {
                return Ok(false);
            }
            if Instant::now() >= end {
                return Err(format!("not within {} s: {seen}", at_most.as_secs()));
            }
            (self.tell)(News::Waiting(&seen));
            tokio::time::sleep(self.pace.poll).await;
            lease.keep(self.live).await?;
        }
    }

    async fn asked<T>(&self, question: impl Fn(&Facts<'_>) -> Result<T, Gap>) -> Result<T, Gap> {
        ask(&self.live.fresh(), self.cluster, QUESTION, question).await
    }

    async fn lost(&self, before: &Working) -> Vec<String> {
        self.asked(|facts| before.lost(facts, &self.begun.plan)).await.unwrap_or_else(|gap| vec![unseen(&gap)])
    }

    /// Waits until the goal is seen, and nothing else has failed.
    async fn verify(&self, goal: Option<&Goal>, before: &Working, lease: &mut Lease) -> Ended {
        /// A pod may crash once while what it needs restarts.
        const FAILS_AT_MOST: Duration = Duration::from_secs(30);
        /// Flows are programmed again, and the mons hold an election.
        const CEPH_SILENT_AT_MOST: Duration = Duration::from_secs(180);
        if goal.is_some() {
            (self.tell)(News::Verifying);
        }
        let (end, mut worse_since, mut was_silent) = (Instant::now() + self.pace.verify, None, false);
        loop {
            let found = match goal {
                Some(goal) => left_of(goal.progress(&self.live.reopened(), self.cluster).await),
                None => Vec::new(),
            };
            let mut left = self.lost(before).await;
            left.extend(Vec::from_iter(found.into_iter().filter(|it| !left.contains(it))));
            if left.is_empty() {
                return if goal.is_some() { Ended::Verified } else { part_applied() };
            }
            // What shows once Ceph answers again gets its own time.
            if std::mem::replace(&mut was_silent, is_only_silent(&left)) != was_silent {
                worse_since = None;
            }
            worse_since =
                (is_worse(&left) || has_new_root_cause(&left)).then(|| worse_since.unwrap_or_else(Instant::now));
            let patience = if was_silent { CEPH_SILENT_AT_MOST } else { FAILS_AT_MOST };
            if worse_since.is_some_and(|it| it.elapsed() >= patience) {
                return Ended::NotVerified { left };
            }
            if self.stopped() {
                return Ended::Interrupted { step: self.begun.plan.steps.len() };
            }
            if Instant::now() >= end || lease.keep(self.live).await.is_err() {
                return Ended::NotVerified { left };
            }
            (self.tell)(News::Waiting(&left.join(", ")));
            tokio::time::sleep(self.pace.poll).await;
        }
    }

    async fn recovered_goal(&self) -> Result<Goal, Gap> {
        Goal::recover(&self.live.reopened(), self.cluster, self.begun).await
    }

    /// The parts of the goal that are not seen now.
    pub async fn left(&self) -> Vec<String> {
        match self.recovered_goal().await {
            Ok(goal) => left_of(goal.progress(&self.live.reopened(), self.cluster).await),
            Err(gap) => vec![unseen(&gap)],
        }
    }

    /// An Event on the changed object, for those who look there first. A fix does not fail for want of one.
    async fn tell_the_object(&self, step: &Step) {
        let cluster = Object::new(kinds::CEPH_CLUSTER, &self.cluster.ns, &self.cluster.name, &self.begun.cluster.uid);
        let object = match &step.act {
            Act::Patch { object, .. }
            | Act::Delete { object, .. }
            | Act::Evict { object }
            | Act::Create { object, .. } => object,
            Act::Ceph { .. } | Act::Wait { .. } => &cluster,
        };
        let ns = if object.namespace.is_empty() { "default" } else { &object.namespace };
        let now = self.live.now().strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
        let code = self.begun.finding.split('/').next().unwrap_or_default();
        let event = json!({"apiVersion": "v1", "kind": "Event", "type": "Normal", "reason": "RookdoctorFix",
            "metadata": {"generateName": "kubectl-rookdoctor-", "namespace": ns},
            "involvedObject": {"apiVersion": object.known().map(|kind| kind.api_version()), "kind": object.kind,
                "namespace": object.namespace, "name": object.name, "uid": object.uid},
            "message": format!("{}; kubectl-rookdoctor fix {code} ({}) by {}", step.does.english(), self.id, self.begun.user),
            "source": {"component": "kubectl-rookdoctor"}, "firstTimestamp": now, "lastTimestamp": now, "count": 1});
        let create = Write::Create { kind: kinds::EVENT, ns, object: &event };
        if let Err(why) = self.live.write(&create, false).await {
            (self.tell)(News::Note(&format!("no Event could be written on {object}: {why}")));
        }
    }
}

/// As the journal keeps it.
fn in_one(refusals: impl IntoIterator<Item = Text>) -> String {
    refusals.into_iter().map(|refusal| refusal.english()).collect::<Vec<_>>().join("; ")
}
