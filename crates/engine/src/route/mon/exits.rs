//! A monitor's exit: its status and last log lines.

use crate::check::Evidence;
use crate::cluster::mon::{Mon, deployment, mons};
use crate::facts::{Each, Facts, Gap};
use crate::knowledge::{Failure, Step};
use crate::objects::kube::{ContainerStatus, Pod, Terminated};
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;

/// A monitor whose pod has a node and does not run.
pub(crate) struct Failed<'s> {
    pub mon: Mon<'s>,
    pub pod: &'s Pod,
}

/// The monitors that failed, by id; not those that only start, unless the quorum has lost them.
pub(crate) fn failed<'s>(facts: &Facts<'s>) -> Result<Each<&'s str, Failed<'s>>, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let all = mons(facts)?;
    let has_no_majority = all.iter().filter(|mon| mon.pod.is_well()).count() * 2 <= all.len();
    let suspects = all.into_iter().filter(|mon| !mon.pod.is_well() && mon.pod.placed);
    let Each { seen, blind: mut gaps } = facts.each(suspects, |facts, mon| facts.pod(ns, &mon.pod.name))?;
    let read = facts.each(seen, |facts, (mon, _)| status::status(facts, &Subject::pod(mon.pod)))?;
    gaps.extend(read.blind);
    let failed = read.seen.into_iter().filter(|((mon, _), it)| {
        it.phase == Phase::Failed
            || it.waits_for.is_some()
            || (has_no_majority && mon.pod.is_starting() && !mon.pod.has_started_within(time::STAGE))
    });
    Ok(Each { seen: failed.map(|((mon, pod), _)| (mon.id, Failed { mon, pod })).collect(), blind: gaps })
}

/// The monitors that failed with one of these texts in their last log lines.
pub(crate) fn failed_with<'s>(facts: &Facts<'s>, texts: &[&str]) -> Result<Each<Failed<'s>, Evidence>, Gap> {
    let Each { seen, blind: mut gaps } = failed(facts)?;
    let opened = facts
        .each(seen, |facts, (_, failed)| failed.last_words(facts, |line| texts.iter().any(|it| line.contains(it))))?;
    gaps.extend(opened.blind);
    let seen = opened.seen.into_iter().filter_map(|((_, failed), words)| Some((failed, words?))).collect();
    Ok(Each { seen, blind: gaps })
}

impl Failed<'_> {
    fn end(&self) -> Option<(&ContainerStatus, &Terminated)> {
        self.pod.statuses().filter(|status| !status.ready).find_map(|status| Some((status, status.terminated()?)))
    }

    /// The exit message in its status.
    pub fn message(&self) -> Option<Evidence> {
        let (_, end) = self.end().filter(|(_, end)| !end.message.is_empty())?;
        let object = deployment(&self.pod.metadata.namespace, self.mon.id);
        Some(Evidence::field(&object, "state.terminated.message", &end.message).at(end.finished_at))
    }

    /// Quotes the matching message from its status or from the log of the failed run.
    fn last_words(&self, facts: &Facts<'_>, is_meant: impl Fn(&str) -> bool) -> Result<Option<Evidence>, Gap> {
        let Some((status, end)) = self.end() else { return Ok(None) };
        if is_meant(&end.message) {
            return Ok(self.message());
        }
        let (ns, pod) = (&self.pod.metadata.namespace, &self.pod.metadata.name);
        let over = status.state.terminated.is_some();
        let log = if over { facts.log(ns, pod, &status.name) } else { facts.previous_log(ns, pod, &status.name) }?;
        let line = log.lines.iter().rfind(|line| is_meant(&line.text));
        Ok(line.map(|line| Evidence::log(ns, pod, &status.name, line)))
    }

    /// First known reason with this name that matches its last log lines.
    pub fn reason(&self, facts: &Facts<'_>, name: &str) -> Result<Option<(&'static Failure, Evidence)>, Gap> {
        let mut reasons = Step::MonStart.failures().filter(|it| it.name == name);
        let told = |reason: &'static Failure| {
            Ok(self.last_words(facts, |line| reason.is_in(line))?.map(|words| (reason, words)))
        };
        reasons.find_map(|reason| told(reason).transpose()).transpose()
    }
}
