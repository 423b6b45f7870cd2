//! The way of a disk to an OSD, by the latest prepare job of its node.

use super::{Lifecycle, Outcome};
use crate::checks::osd::osd_prepare_failed::failure;
use crate::checks::osd::support::prepare_error;
use crate::checks::osd::support::prepare_jobs::{is_of, job_of};
use crate::checks::osd::support::prepare_log::{CONTAINER, Verdict, parse};
use crate::facts::{Facts, Gap, both, optional};
use crate::say;
use crate::subject::Subject;

/// `None` if the job has used every device that it was given.
pub(super) fn walk(facts: &Facts<'_>, node: &str) -> Result<Option<Lifecycle>, Gap> {
    let (jobs, pods) = both(facts.prepare_jobs(), facts.prepare_pods())?;
    let Some(pod) = pods.iter().filter(|it| is_of(it, node)).min_by_key(|it| it.is_done()) else { return Ok(None) };
    let has_failed = jobs.iter().any(|job| job.name == job_of(pod).name && failure(job, pods).is_some());
    let start = |subject| Lifecycle::new(subject).then(say!("node selected"), || Ok(Outcome::Passed));
    let at_job = || {
        let job = || if has_failed { Ok(Outcome::Failed) } else { Outcome::unfinished(facts, &Subject::pod(pod)) };
        start(say!("a disk on {}", node))?.then(say!("prepare job ran"), job).map(Some)
    };
    if !pod.is_done() && !has_failed {
        return if pod.is_well() { Ok(None) } else { at_job() };
    }
    let Some(log) = optional(facts.log(&pod.ns, &pod.name, CONTAINER))? else {
        return if has_failed { at_job() } else { Ok(None) };
    };
    let read = parse(log);
    let after_job =
        |device: &str| start(say!("{} on {}", device, node))?.then(say!("prepare job ran"), || Ok(Outcome::Passed));
    let accepted = |device: &str| after_job(device)?.then(say!("device accepted"), || Ok(Outcome::Passed));
    if has_failed {
        let free = Vec::from_iter(read.devices.iter().filter(|it| it.verdict == Verdict::Free));
        let ([device], Some(command)) = (&free[..], prepare_error::last_command(log)) else { return at_job() };
        let step = if command.contains(" osd new ") { say!("ID and key created") } else { say!("disk prepared") };
        return accepted(&device.name)?.then(step, || Ok(Outcome::Failed)).map(Some);
    }
    // With all devices, one that is skipped may be the host's own.
    let skipped =
        read.devices.iter().find(|it| read.is_asked(it) && (read.lists(&it.name) || it.verdict == Verdict::Unlisted));
    match (skipped, read.absent.first()) {
        (Some(it), _) if it.verdict == Verdict::Unlisted => {
            accepted(&it.name)?.then(say!("OSD listed"), || Ok(Outcome::Failed))
        }
        (Some(it), _) if matches!(it.verdict, Verdict::SomeOsd { .. }) => return Ok(None),
        (Some(it), _) => after_job(&it.name)?.then(say!("device accepted"), || Ok(Outcome::Failed)),
        (None, Some(name)) => after_job(name)?.then(say!("device found"), || Ok(Outcome::Failed)),
        (None, None) => return Ok(None),
    }
    .map(Some)
}
