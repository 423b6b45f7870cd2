//! A second look, with nothing remembered and by all checks: whether a fault is to be fixed now, and how.

use jiff::SignedDuration;

use super::past::failed;
use crate::check::Severity;
use crate::checks;
use crate::diagnosis::decisions::CONFIG_MAP;
use crate::diagnosis::{Diagnosis, Placed, Scope, Status, diagnose};
use crate::facts::live::Live;
use crate::facts::{Cluster, Source};
use crate::fix::Proposal;
use crate::fix::apply::{permissions, refusals, unseen};
use crate::fix::goal::Goal;
use crate::fix::journal::{Begun, ClusterId, History, Run};
use crate::fix::propose::{Proposer, begin};
use crate::fix::reach::needs_a_person;
use crate::fix::review::{is_established, starts_reconcile};
use crate::suppress;

/// For this long after a fix that did not help, its subjects fail for the same fault, whichever finding reports them.
const SAME_FAULT: SignedDuration = SignedDuration::from_hours(24);

/// The outcome.
pub(super) enum Answer {
    /// The fault is not there any more.
    Gone,
    /// Something blocks it for now.
    Waits(String),
    /// It is for a person.
    Left(String),
    /// An earlier fix did not help, and what it was for is still wrong.
    Stopped(String),
    /// The observation is conclusive only if seen again later.
    Later {
        cluster: Cluster,
        seen: Vec<String>,
        why: String,
    },
    Mend {
        cluster: Cluster,
        begun: Box<Begun>,
        goal: Box<Goal>,
    },
}

/// The caller and its request.
pub(super) struct Context<'a> {
    pub live: &'a Live,
    pub scope: &'a Scope,
    /// In which cluster.
    pub of: &'a ClusterId,
    pub finding: &'a str,
    pub history: &'a History,
    pub user: &'a str,
    /// Whether this is only a dry run.
    pub dry_run: bool,
}

impl Context<'_> {
    pub async fn look(&self) -> Answer {
        let fresh = self.live.reopened();
        let diagnoses = diagnose(&fresh, checks::ALL, self.scope, &|_, _| {}).await;
        let Some(diagnosis) = diagnoses.iter().find(|it| ClusterId::of(it) == *self.of) else {
            return Answer::Waits("the cluster was not seen by a second look".into());
        };
        if let Some(why) = self.stopped(diagnosis, &fresh).await {
            return Answer::Stopped(why);
        }
        let Some(placed) = diagnosis.findings.iter().find(|placed| placed.id == self.finding) else {
            return match blind(diagnosis, self.finding) {
                Some(why) => Answer::Waits(format!("a second look does not agree: {why}")),
                None => Answer::Gone,
            };
        };
        if let Some(run) = failed(self.history, self.of).into_iter().rfind(|run| run.begun.finding == self.finding) {
            return Answer::Left(format!(
                "fix {} was applied for the same fault at {}, and did not help",
                run.id, run.at
            ));
        }
        if let Some(why) = against(diagnosis, placed, &fresh) {
            return why;
        }
        self.planned(&fresh, diagnosis, placed).await
    }

    /// A failed fix of which it is not known that its fault is over.
    async fn stopped(&self, diagnosis: &Diagnosis, source: &dyn Source) -> Option<String> {
        let stands = async |run: &Run| {
            let finding = &run.begun.finding;
            let is_found = diagnosis.findings.iter().any(|placed| placed.id == *finding);
            let is_recent = source.now().duration_since(run.at) < SAME_FAULT;
            match self.history.goal(run).filter(|_| is_recent).zip(diagnosis.cluster.as_ref()) {
                _ if is_found || blind(diagnosis, finding).is_some() => true,
                Some((goal, cluster)) => !goal.unmet_states(source, cluster).await.is_empty(),
                None => false,
            }
        };
        let failed = failed(self.history, self.of);
        let standing = futures::future::join_all(failed.iter().map(|run| stands(run))).await;
        let (run, _) = failed.iter().zip(standing).find(|(_, stands)| *stands)?;
        let why = format!(
            "fix {} of {} did not help: no other fix is applied until that fault is resolved",
            run.id, run.begun.finding
        );
        Some(why)
    }

    async fn planned(&self, fresh: &Live, diagnosis: &Diagnosis, placed: &Placed) -> Answer {
        let Some(cluster) = &diagnosis.cluster else { return Answer::Waits("there is no CephCluster".into()) };
        let (history, at_most) = (self.history, self.scope.timeout);
        let proposer = Proposer { source: fresh, diagnosis, placed, history, is_watched: false, at_most };
        let plan = match proposer.automatic().await {
            Proposal::Plan(plan) => plan,
            Proposal::Manual(obstacle) => return Answer::Left(obstacle.text().english()),
            Proposal::Later { seen, why } => {
                return Answer::Later { cluster: cluster.clone(), seen, why: why.english() };
            }
        };
        if let Some(why) = needs_a_person(&plan) {
            return Answer::Left(format!("{}: {why}", plan.does.english()));
        }
        if starts_reconcile(&plan) && diagnosis.object.as_ref().is_none_or(|it| it.spec.storage.takes_blank_disks()) {
            return Answer::Left(format!(
                "{}: Rook would create OSDs on any blank disk that the CephCluster selects",
                plan.does.english()
            ));
        }
        let mut refused: Vec<String> =
            refusals(fresh, cluster, &plan.first_guards()).await.iter().map(|why| why.english()).collect();
        // Several steps may have one guard.
        refused.dedup();
        if !self.dry_run && refused.is_empty() {
            refused = self.forbidden(&plan, cluster).await;
        }
        if !refused.is_empty() {
            return Answer::Waits(refused.join("; "));
        }
        let goal = match Goal::read(fresh, diagnosis, placed).await {
            Ok(goal) => goal.with_plan(&plan),
            Err(gap) => return Answer::Waits(unseen(&gap)),
        };
        let begun = begin(diagnosis, placed, plan, self.live.context(), self.user.to_owned());
        Answer::Mend { cluster: cluster.clone(), begun: Box::new(begun), goal: Box::new(goal) }
    }

    async fn forbidden(&self, plan: &crate::fix::Plan, cluster: &Cluster) -> Vec<String> {
        let needed = permissions(plan, cluster, self.live.server_version().as_deref());
        let asked = futures::future::join_all(needed.iter().map(|permission| self.live.may(permission))).await;
        let refused = needed.iter().zip(asked).filter_map(|(permission, may)| match may {
            Ok(Ok(())) => None,
            Ok(Err(_)) => Some(format!("it is not allowed to {permission}")),
            Err(why) => Some(format!("whether it may {permission} could not be asked: {why}")),
        });
        refused.collect()
    }
}

/// Why the check of a finding has no answer; none if it has one.
fn blind(diagnosis: &Diagnosis, finding: &str) -> Option<String> {
    let code = finding.split('/').next().unwrap_or_default();
    let outcome = diagnosis.outcomes.iter().find(|outcome| outcome.check.code == code)?;
    match outcome.status {
        Status::Unknown => Some(format!("{code} lacked data: {}", outcome.why())),
        // Of some objects it may have none.
        _ => outcome.blind.first().map(|unknown| format!("{code} lacked data: {}: {}", unknown.fact, unknown.why)),
    }
}

/// The reason not to fix a finding, before there is a plan.
fn against(diagnosis: &Diagnosis, placed: &Placed, source: &dyn Source) -> Option<Answer> {
    let mut causes = placed.causes.iter().map(|(at, _)| &diagnosis.findings[*at]);
    if let Some(cause) = causes.find(|cause| cause.finding.severity > Severity::Info) {
        return Some(Answer::Waits(format!("it follows from {}, which comes first", cause.id)));
    }
    let confidence = placed.finding.explanation.confidence;
    if !is_established(&placed.finding) {
        return Some(Answer::Left(format!(
            "its confidence is {}, and the guard acts only on a confirmed cause",
            confidence.word()
        )));
    }
    let accepted = match &diagnosis.suppressions {
        Ok(None) => return None,
        Ok(Some(text)) => suppress::parse(text, CONFIG_MAP).map_err(|mistakes| mistakes.join("; ")),
        Err(why) => Err(why.to_string()),
    };
    match accepted {
        Ok(entries) => {
            let entry = entries.iter().find(|entry| entry.names(&placed.id) && !entry.is_over(source.now()))?;
            Some(Answer::Left(format!("it is accepted: {}", entry.reason)))
        }
        Err(why) => Some(Answer::Waits(format!("whether it is accepted cannot be read: {why}"))),
    }
}
