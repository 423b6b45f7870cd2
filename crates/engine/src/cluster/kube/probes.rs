//! Containers that the kubelet ends, as a probe of theirs fails.

use crate::facts::{Facts, Gap, Settled};
use crate::objects::kube::Event;
use crate::time;

/// The kubelet ends a container after three failures in a row.
const FAILURES: u32 = 3;

/// The kubelet's message for each probe type.
pub(crate) const LIVENESS: &str = "Liveness probe failed";
pub(crate) const STARTUP: &str = "Startup probe failed";

/// The probe whose recent repeated failures made the kubelet kill the pod's container. Findings hold without it.
pub(crate) fn failed<'s>(facts: &Facts<'s>, ns: &str, pod: &str, words: &str) -> Result<Option<&'s Event>, Gap> {
    let Ok(events) = facts.cluster_events().settled()? else { return Ok(None) };
    let lately =
        |event: &Event| event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= time::POLL_REPEAT);
    let is_it = |event: &&Event| event.is_about("Pod", ns, pod) && event.message.starts_with(words);
    Ok(events.iter().filter(is_it).find(|event| lately(event) && event.count >= FAILURES))
}
