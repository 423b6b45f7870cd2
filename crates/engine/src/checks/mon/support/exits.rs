//! A monitor's exit: its status and last log lines.

use crate::activity::is_blocked;
use crate::check::Evidence;
use crate::checks::common::age::older;
use crate::checks::mon::{Mon, deployment, mons};
use crate::facts::{Each, Facts, Gap};
use crate::knowledge::{Failure, Step};
use crate::objects::kube::{ContainerStatus, Pod, Terminated};
use crate::time;

/// A monitor whose pod has a node and does not run.
pub(crate) struct Failed<'s> {
    pub mon: Mon<'s>,
    pub pod: &'s Pod,
}

/// The monitors that failed, by id; not those that only start.
pub(crate) fn failed<'s>(facts: &Facts<'s>) -> Result<Each<&'s str, Failed<'s>>, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let suspects = mons(facts)?.into_iter().filter(|mon| !mon.pod.is_well() && mon.pod.placed);
    let Each { seen, blind: gaps } = facts.each(suspects, |facts, mon| facts.pod(ns, &mon.pod.name))?;
    let mut failed = Vec::new();
    for (mon, pod) in seen {
        if has_failed(facts, pod) || is_blocked(facts, mon.pod)? {
            failed.push((mon.id, Failed { mon, pod }));
        }
    }
    Ok(Each { seen: failed, blind: gaps })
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

/// Not one that only starts: it has ended before, or had its time.
fn has_failed(facts: &Facts<'_>, pod: &Pod) -> bool {
    let now = facts.now();
    let crashes = pod.statuses().any(|status| status.is_down_again(now));
    let created = pod.metadata.deletion_timestamp.or(pod.metadata.creation_timestamp);
    let had_its_time = older(facts, created, time::POD_START) && !pod.statuses().any(|status| status.is_back(now));
    (crashes && pod.metadata.deletion_timestamp.is_none()) || had_its_time
}
