//! Writes the chosen candidate into a finding: the cause, its evidence, its remedy and how sure that is.

use super::candidate::{Candidate, Cause};
use super::of_message::PERMISSION_DENIED;
use super::{Analysis, looked, only_looks, other_program};
use crate::action::{Mutation, Object};
use crate::check::Basis;
use crate::check::Cause::{Found, Own, Stated, Unstated};
use crate::check::{Alternative, Confidence, Evidence, Explanation, Finding, Remedy, RuledOut, Severity};
use crate::check::{Joint, Summary};
use crate::checks::node::pasted_error;
use crate::cluster::kube::refusal::refusal;
use crate::cure::commands::{ceph, cluster_object};
use crate::cure::known::{NOT_SET, remedy_by};
use crate::facts::{Cluster, Facts};
use crate::knowledge::{Change, Subject};
use crate::lang::Text;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

/// At most this many alternatives are kept, and as many causes that were ruled out.
const KEPT: usize = 3;

impl Analysis {
    /// For a root cause.
    pub fn explain(&self, facts: &Facts<'_>, finding: &mut Finding) {
        let best = self.best();
        for candidate in std::iter::once(&self.own).chain(&self.others) {
            let chosen = std::ptr::eq(candidate, best);
            tracing::debug!(reason = candidate.reason().map(|it| it.id), rank = ?candidate.rank(), chosen, "candidate");
        }
        for RuledOut { cause, because } in &self.ruled_out {
            tracing::debug!(cause = cause.english(), because = because.english(), "ruled out");
        }
        finding.explanation = Explanation {
            confidence: best.confidence(),
            reason: best.reason().filter(|_| best.confidence() > Confidence::Low),
            alternatives: self.alternatives(facts, finding),
            ruled_out: self.ruled_out.iter().take(KEPT).cloned().collect(),
            ..Explanation::default()
        };
        best.write(facts, finding);
        finding.evidence.splice(finding.evidence.len().min(1)..finding.evidence.len().min(1), self.measured.clone());
        finding.remedy = finding.remedy.clone().with_option(self.recovery.clone());
        if best.confidence() == Confidence::Low {
            finding.remedy = finding.remedy.clone().steps(self.by_hand.iter().take(2).cloned());
        }
        if let Some(error) = self.error.clone().filter(|_| !best.is_specific()) {
            finding.evidence.retain(|it| (&it.from, &it.excerpt) != (&error.from, &error.excerpt));
            finding.evidence.insert(0, error);
        }
    }

    /// For any other finding: its wording stays as the check wrote it.
    pub fn rate(&self, finding: &mut Finding) {
        let (confidence, reason) = (self.own.confidence(), self.own.reason());
        finding.explanation = Explanation { confidence, reason, ..Explanation::default() };
    }

    /// Other specific causes; and generic ones where nothing is established.
    fn alternatives(&self, facts: &Facts<'_>, finding: &Finding) -> Vec<Alternative> {
        let best = self.best();
        let is_open = best.confidence() == Confidence::Low;
        // Another reading of the same message is only a worse one.
        let is_rival = |it: &&Candidate| is_open || (it.is_specific() && it.evidence.first() != best.evidence.first());
        let mut rivals: Vec<&Candidate> = self.others.iter().filter(is_rival).collect();
        rivals.sort_by_key(|it| std::cmp::Reverse(it.rank()));
        let mut seen = Vec::from_iter(best.reason().filter(|_| !is_open));
        let described = rivals.into_iter().filter_map(|rival| {
            let reason = rival.reason().filter(|reason| !seen.contains(reason))?;
            seen.push(reason.clone());
            let (cause, remedy) = rival.describe(facts, finding)?;
            let (confidence, evidence) = (rival.confidence(), rival.evidence.first()?.clone());
            Some(Alternative { cause, confidence, reason, evidence, remedy: remedy.summary })
        });
        finding.explanation.alternatives.iter().cloned().chain(described).take(KEPT).collect()
    }
}

impl Candidate {
    /// The cause as a clause, and its remedy. None for the check, which has written its own.
    pub(super) fn describe(&self, facts: &Facts<'_>, finding: &Finding) -> Option<(Text, Remedy)> {
        let words = || self.words(facts, finding);
        Some(match &self.cause {
            Cause::Check { .. } | Cause::Refuted => return None,
            Cause::Message { meaning, versions, .. } => {
                let (message, words) = (meaning.message, words());
                let cause = message.means.text(&words);
                let cause = versions.as_ref().map_or(cause.clone(), |versions| say!("{} (in {})", cause, versions));
                let changes: Option<Vec<Change>> = message.fix.iter().map(|it| it.change(&words)).collect();
                let remedy =
                    remedy_by(&message.cure, &message.run, &words).changing(facts, changes.unwrap_or_default());
                let field = self.evidence.first().and_then(|it| looked::field(facts, finding, it, message, &words));
                let is_unread = field.is_none() && facts.ceph_cluster().is_err();
                let summary = if is_unread { message.cure_with_fields(&words) } else { remedy.summary };
                (cause, other_program::fit(facts, finding, message, Remedy { summary, field, ..remedy }.after_field()))
            }
            Cause::Missing(object, origin) => {
                (say!("{} does not exist or is incomplete", object), remedy_by(&origin.cure, &origin.run, &words()))
            }
            Cause::Bug(fault) => (fault.means.text(&words()), remedy_by(&fault.cure, &fault.run, &words())),
            Cause::Rule { cause, remedy, .. } => (cause.clone(), (**remedy).clone()),
        })
    }

    pub(super) fn write(&self, facts: &Facts<'_>, finding: &mut Finding) {
        let Some((cause, remedy)) = self.describe(facts, finding) else {
            if matches!(self.cause, Cause::Refuted) {
                finding.summary.cause = Unstated;
                finding.remedy = Remedy::guided(say!(
                    "its connections to the mons and OSDs work now. If the retries still time out, read the log of the CSI plugin and, for a mount, the kernel log of the node"
                )).steps(finding.remedy.steps.clone());
            }
            if matches!(self.cause, Cause::Check { cites_fact: true, .. })
                && self.confidence() == Confidence::Medium
                && let Own(joint @ Joint::Colon, _) = &mut finding.summary.cause
            {
                *joint = Joint::Probably;
            }
            return;
        };
        self.quote(facts, finding);
        // The summary names that field already.
        let confirms =
            remedy.culprit.as_ref().zip(finding.remedy.culprit.as_ref()).is_some_and(|(one, other)| one.is_at(other));
        let keeps_remedy = match &self.cause {
            Cause::Message { meaning, .. } => {
                let has_no_fix = remedy.steps.is_empty() && meaning.message.fields().next().is_none();
                let drops_steps = !self.is_specific() && has_no_fix && !finding.remedy.steps.is_empty();
                drops_steps || (meaning.message.restart_cures && !only_looks(&finding.remedy))
            }

            // The check already reported this.
            Cause::Missing(..) if remedy.summary == finding.remedy.summary => return,
            _ => false,
        };
        if !keeps_remedy {
            let remedy = self.mark_untrusted(facts, finding, remedy).followed_by(&finding.remedy);
            finding.remedy = Remedy { withheld: finding.remedy.withheld.take(), ..remedy };
        }
        // A generic message is no cause: it stays among the alternatives, and its remedy says what to check.
        if self.is_specific() && !confirms {
            let broken = finding.summary.clone();
            finding.summary = if self.only_defines_health_code() && broken.symptom != pasted_error::unattributed() {
                let is_health_code = |it: &&String| it.chars().all(|it| it.is_ascii_uppercase() || it == '_');
                let headline = finding.detail.as_ref().filter(is_health_code).map(|code| say!("Ceph reports {}", code));
                let symptom = headline.into_iter().fold(broken.sentence(), Text::with_headline);
                Summary::from(symptom).with(Found(Joint::Colon, cause))
            } else {
                because(broken, cause, self.confidence())
            };
        }
        if self.lacks_lease() {
            finding.severity = Severity::Critical;
        }
    }

    /// Puts its evidence first.
    fn quote(&self, facts: &Facts<'_>, finding: &mut Finding) {
        let mut first: Vec<Evidence> = Vec::new();
        for evidence in self.cited(facts, finding) {
            // That a field is not set says less than what the check has seen.
            let is_minor = !first.is_empty() && evidence.excerpt.ends_with(NOT_SET);
            let list = if is_minor { &mut finding.evidence } else { &mut first };
            if !list.contains(&evidence) {
                list.push(evidence);
            }
        }
        finding.evidence.retain(|evidence| !first.contains(evidence));
        finding.evidence.splice(..0, first);
    }

    /// Without its lease a controller does nothing at all.
    fn lacks_lease(&self) -> bool {
        let is_of_lease = |evidence: &Evidence| refusal(&evidence.excerpt).is_some_and(|it| it.is_of_lease());
        matches!(self.cause, Cause::Rule { id: PERMISSION_DENIED, .. }) && self.evidence.iter().any(is_of_lease)
    }
}

/// States what is broken and why.
pub(super) fn because(broken: Summary, cause: Text, confidence: Confidence) -> Summary {
    match (&broken.cause, confidence) {
        _ if broken.symptom == pasted_error::unattributed() => {
            Summary::from(say!("probable cause: {}", cause)).with(Stated)
        }
        (Own(Joint::Colon, _), Confidence::High) => broken.with(Found(Joint::Colon, cause)),
        (_, Confidence::High) => broken.because(cause),
        _ => broken.probably_because(cause),
    }
}

impl Remedy {
    /// Adds changes that are the complete fix, and their commands if it has none.
    pub(super) fn changing(mut self, facts: &Facts<'_>, changes: Vec<Change>) -> Self {
        let Ok(cluster) = facts.cluster() else { return self };
        if changes.is_empty() {
            return self;
        }
        if self.steps.is_empty() {
            self = self.steps(changes.iter().filter_map(|change| by_hand(cluster, change)));
        }
        Self { changes, ..self }
    }

    /// While the field is wrong, a restart would take it to the pods that still work.
    fn after_field(self) -> Self {
        let mut writes = self.steps.iter().flat_map(Command::writes).peekable();
        let only_restarts =
            writes.peek().is_some() && writes.all(|it| matches!(it, Mutation::Restart(_) | Mutation::RestartPods(_)));
        match only_restarts && self.field.as_ref().is_some_and(|it| it.is_blamed) {
            true => self
                .by_hand(say!("a restart helps only when the setting is corrected, and its right value is not known")),
            false => self,
        }
    }

    /// Keeps the final actions of an open remedy, for after the cause is fixed.
    pub(super) fn followed_by(self, open: &Self) -> Self {
        let known = self.steps.clone();
        let steps = &open.steps;
        let acts = steps.iter().filter(|step| open.basis == Basis::Unknown && step.acts_now() && !known.contains(step));
        self.steps(acts.map(|step| step.clone().when("when that is repaired")))
    }
}

/// The command that applies a change.
fn by_hand(cluster: &Cluster, change: &Change) -> Option<Command> {
    let patch = |object| Some(Mutation::patch(object, change.merge_patch()).into());
    match &change.subject {
        Subject::CephCluster => patch(cluster_object(cluster)),
        Subject::Named { kind, name } if kind == "ConfigMap" => patch(Object::new(kind, &cluster.operator_ns, name)),
        Subject::Setting => {
            let (name, value) = (change.field().to_string(), Some(change.value.clone()?));
            Some(ceph(cluster, CephChange::Config { section: "global".into(), name, value }))
        }
        _ => None,
    }
}
