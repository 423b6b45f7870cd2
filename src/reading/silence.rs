//! An init container that is not done, and has said nothing for minutes: it waits for what its last line asked for.

use jiff::SignedDuration;

use super::sayings::Saying;
use crate::check::{Evidence, Remedy, Text};
use crate::facts::{Facts, Gap};
use crate::objects::kube::{ContainerStatus, Pod};
use crate::shell::Command;
use crate::{plural, say};

/// Longer than a step takes that ends.
const LONG: SignedDuration = SignedDuration::from_mins(4);
/// By this name facts tell that a line counts only as the last words of somebody who hangs.
const HANGS: &str = "hangs";

/// What it said last, if that is long ago.
pub(super) fn of(facts: &Facts<'_>, pod: &Pod, status: &ContainerStatus) -> Result<Option<Saying>, Gap> {
    let is_silent = |since| facts.now().duration_since(since) >= LONG;
    let running = status.state.running.as_ref().and_then(|running| running.started_at);
    if status.ready || status.restart_count > 0 || !running.is_some_and(is_silent) {
        return Ok(None);
    }
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let Some(line) = facts.log(ns, name, &status.name)?.lines.last() else { return Ok(None) };
    if !line.at.is_some_and(is_silent) {
        return Ok(None);
    }
    let saying = Saying::of(&Evidence::log(ns, name, &status.name, line));
    let minutes = line.at.map(|at| facts.now().duration_since(at).as_mins());
    let said_in = saying.said_in.iter().cloned().chain([HANGS.to_owned()]).collect();
    Ok(Some(Saying { said_in, silent_for: minutes, ..saying }))
}

/// The reason, where nobody knows what its last words mean.
pub(super) fn told(log: &str, container: &str, minutes: i64) -> (Text, Remedy) {
    let minutes = plural!(usize::try_from(minutes).unwrap_or_default(), "1 minute", "{} minutes");
    let why = say!("its container {} hangs: it has said nothing for {}", container, minutes);
    let remedy = Remedy::guided(say!(
        "Delete the pod once; if it stops at the same log line again, restart the node, which frees disks and volumes that hang. What it waits for does not answer: a disk, a mapped volume, Ceph or a service of the node"
    ));
    let pod = log.strip_prefix("log of ").and_then(|path| path.rsplit_once('/')?.0.split_once('/'));
    (
        why,
        pod.iter().fold(remedy, |remedy, (ns, pod)| {
            remedy.step(Command::disrupts(format!("kubectl -n {ns} delete pod {pod}")))
        }),
    )
}
