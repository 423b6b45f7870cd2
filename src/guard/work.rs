//! A fix from its beginning to its end, by the one who has the Lease; and back, where it did not help.

use std::io;

use super::Word;
use super::book::Book;
use super::past::{Fate, fate, undoing};
use super::watch::{Guard, new_id};
use crate::facts::live::Live;
use crate::facts::{Answer, Cluster, Fact, Source};
use crate::fix::apply::{Applying, Lease, is_worse, left_of, refusals};
use crate::fix::goal::{Goal, Progress};
use crate::fix::journal::{Begun, Ended, Outcome, Run, Stand, Trail, What};
use crate::fix::{Act, Condition, Plan, undo};

pub(super) struct Work<'w> {
    pub guard: &'w Guard<'w>,
    pub cluster: &'w Cluster,
    pub book: &'w Book<'w>,
    pub lease: Lease,
    pub user: &'w str,
}

/// Why a fix's changes must stay for now; `None` if they may be rolled back.
pub(super) async fn must_stand(live: &Live, cluster: &Cluster, undo: &Plan) -> Option<String> {
    let guards: Vec<&Condition> = undo.steps.iter().flat_map(|step| &step.guards).collect();
    let refused = refusals(&live.fresh(), cluster, &guards).await;
    let why: Vec<String> = refused.iter().map(|why| why.english()).collect();
    (!why.is_empty()).then(|| why.join("; "))
}

/// How it went, in a word and a sentence.
pub(super) type Went = (Word, String);

impl Work<'_> {
    async fn carry_out(&mut self, id: &str, begun: &Begun, from: usize, goal: Option<&Goal>) -> io::Result<Ended> {
        let Guard { live, pace, stop, progress, .. } = self.guard;
        let (cluster, journal) = (self.cluster, self.book);
        let applying = Applying { live, cluster, journal, id, begun, from, pace: *pace, stop, tell: progress };
        applying.carry_out_towards(goal, &mut self.lease).await
    }

    async fn goal(&self, run: &Run) -> Option<Goal> {
        match self.book.history().await.goal(run) {
            Some(goal) => Some(goal.clone()),
            None => Goal::recover(&self.guard.live.reopened(), self.cluster, &run.begun).await.ok(),
        }
    }

    /// Whether the fault itself is seen to be over; what is not known is no proof.
    async fn is_over(&self, goal: Option<&Goal>) -> bool {
        let Some(goal) = goal else { return false };
        goal.is_fault_over(&self.guard.live.fresh(), self.cluster).await
    }

    /// `None` unless the fault itself is over.
    async fn progress_of_fault(&self, goal: Option<&Goal>) -> Option<Progress> {
        let goal = if self.is_over(goal).await { goal?.without_consequences() } else { return None };
        Some(goal.progress(&self.guard.live.reopened(), self.cluster).await)
    }

    pub async fn note(&self, id: &str, what: What) -> io::Result<()> {
        self.book.add(id, self.guard.live.now(), what).await
    }

    /// Makes a fix that is new.
    pub async fn mend(&mut self, id: &str, begun: &Begun, goal: &Goal) -> io::Result<Went> {
        if self.is_over(Some(goal)).await {
            return Ok((Word::Gone, "it went away before anything was changed".into()));
        }
        self.book.begin(id, self.guard.live.now(), begun, goal).await?;
        let ended = self.carry_out(id, begun, 0, Some(goal)).await?;
        self.conclude(id, &ended, Some(goal)).await
    }

    /// Goes on with what was broken off, from what really is: a pod that is still to be restarted is only restarted if
    /// its fault is still there.
    pub async fn resume(&mut self, run: &Run) -> io::Result<Went> {
        if run.begun.undoes.is_some() {
            let ended = self.carry_out(&run.id, &run.begun, run.next(), None).await?;
            return self.taken_back(run, &ended).await;
        }
        let (next, goal) = (run.next(), self.goal(run).await);
        if self.has_old_pod(run).await && self.is_over(goal.as_ref()).await {
            return self.let_be(run, next).await;
        }
        let ended = self.carry_out(&run.id, &run.begun, next, goal.as_ref()).await?;
        self.conclude(&run.id, &ended, goal.as_ref()).await
    }

    /// The fault cleared by itself: rolls back the changes so far.
    async fn let_be(&mut self, run: &Run, next: usize) -> io::Result<Went> {
        if run.steps.get(next) == Some(&Stand::Begun) {
            let outcome = Outcome::Failed("it was not carried out, and the fault is over".into());
            self.note(&run.id, What::After { step: next, outcome }).await?;
        }
        let back = self.take_back(&run.id).await?;
        let history = self.book.history().await;
        let stands =
            history.find(&run.id).is_ok_and(|run| run.undone_by.is_none() && !undo::plan(run).steps.is_empty());
        if stands {
            return Ok((Word::Waits, format!("fix {} was broken off, and its fault is over; {back}", run.id)));
        }
        self.note(&run.id, What::Ended { how: Ended::Verified }).await?;
        Ok((Word::Gone, format!("it went away while fix {} was broken off; {back}", run.id)))
    }

    async fn conclude(&mut self, id: &str, ended: &Ended, goal: Option<&Goal>) -> io::Result<Went> {
        let history = self.book.history().await;
        let untouched = history.find(id).is_ok_and(|run| fate(run) == Fate::Untouched);
        let why = match ended {
            Ended::Verified => return Ok((Word::Fixed, format!("fixed and verified ({id})"))),
            Ended::Interrupted { .. } => {
                return Ok((Word::Waits, format!("fix {id} was interrupted; the next start goes on with it")));
            }
            Ended::Refused { why, .. } if untouched => return Ok((Word::Waits, why.clone())),
            Ended::NotVerified { left } if is_worse(left) => left.join(", "),
            Ended::NotVerified { left } => match self.progress_of_fault(goal).await {
                Some(Progress::NewRootCauses(roots)) if roots.iter().any(|it| !it.was_hidden) => {
                    left_of(Progress::NewRootCauses(roots)).join(", ")
                }
                // The next turn goes on with it.
                Some(Progress::Unmet(left)) => {
                    let step = history.find(id).map_or(0, |run| run.steps.len());
                    self.note(id, What::Ended { how: Ended::Interrupted { step } }).await?;
                    return Ok((Word::Waits, format!("fix {id} is not yet verified: {}", left.join(", "))));
                }
                // To roll back would bring the fault back, and help none of what is left.
                Some(_) => {
                    self.note(id, What::Ended { how: Ended::Verified }).await?;
                    return Ok((Word::Fixed, format!("fixed and verified ({id}); still found: {}", left.join(", "))));
                }
                None => format!("still found, or unknown: {}", left.join(", ")),
            },
            Ended::Failed { step, why } | Ended::Refused { step, why } => format!("step {}: {why}", step + 1),
        };
        let back = self.take_back(id).await?;
        Ok((Word::Stopped, format!("fix {id} did not help: {why}; {back}")))
    }

    /// Rolls back a fix's remaining reversible changes.
    pub async fn take_back(&mut self, id: &str) -> io::Result<String> {
        let history = self.book.history().await;
        let run = history.find(id).map_err(io::Error::other)?;
        if let Some(by) = undoing(&history, run) {
            self.note(id, What::Undone { by: by.id.clone() }).await?;
            return Ok("what could be taken back was".into());
        }
        let plan = undo::plan(run);
        if plan.steps.is_empty() {
            return Ok("nothing of it could be taken back".into());
        }
        if let Some(why) = must_stand(self.guard.live, self.cluster, &plan).await {
            return Ok(format!("it is not taken back yet: {why}"));
        }
        let (new, user) = (new_id(self.guard.live.now())?, self.user.to_owned());
        let begun = Begun { consequences: Vec::new(), user, plan, undoes: Some(id.to_owned()), ..run.begun.clone() };
        self.note(&new, What::Begun(Box::new(begun.clone()))).await?;
        let ended = self.carry_out(&new, &begun, 0, None).await?;
        let history = self.book.history().await;
        let run = history.find(&new).map_err(io::Error::other)?;
        self.taken_back(run, &ended).await.map(|(_, text)| text)
    }

    async fn taken_back(&self, run: &Run, ended: &Ended) -> io::Result<Went> {
        let Some(undone) = &run.begun.undoes else { return Ok((Word::Waits, String::new())) };
        Ok(match ended {
            Ended::Verified => {
                self.note(undone, What::Undone { by: run.id.clone() }).await?;
                (Word::Stopped, format!("what it changed was taken back ({})", run.id))
            }
            Ended::Interrupted { .. } => (Word::Waits, format!("taking it back was interrupted ({})", run.id)),
            Ended::Refused { why, .. } | Ended::Failed { why, .. } => {
                (Word::Stopped, format!("not all could be taken back ({}): {why}", run.id))
            }
            Ended::NotVerified { left } => {
                (Word::Stopped, format!("not all could be taken back ({}): {}", run.id, left.join(", ")))
            }
        })
    }

    /// Whether a pod that the rest of a fix restarts is still the one that it was planned for.
    async fn has_old_pod(&self, run: &Run) -> bool {
        let rest = run.begun.plan.steps.iter().skip(run.next()).map(|step| &step.act);
        let pod = rest.filter(|act| act.inverse().is_none()).find_map(|act| match act {
            Act::Delete { object, .. } | Act::Evict { object } => Some(object),
            _ => None,
        });
        let Some((object, kind)) = pod.and_then(|object| Some((object, object.known()?))) else { return false };
        let fact = Fact::Whole { kind, ns: object.namespace.clone(), name: object.name.clone() };
        match self.guard.live.fetch(&fact).await.map(|reading| reading.answer) {
            Ok(Answer::Objects(objects)) => objects.iter().any(|it| it["metadata"]["uid"] == object.uid.as_str()),
            _ => false,
        }
    }
}
