//! Errors that waiting does not end. They cancel the grace period of a young pod or PVC.

use super::of_event;
use crate::check::Activity;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, optional};
use crate::knowledge::{self, Step, Versions};
use crate::objects::kube::Event;
use crate::products::multus::SHIM_TIMEOUT;

/// Failures of a sandbox that only a change of the network's configuration or addresses ends.
const SANDBOX: &[&str] = &["nad-missing", "whereabouts-full", "host-local-full", "master-missing"];
/// CNI plugins that come with the node. Others may be missing for a moment, until their DaemonSet has installed them.
const NODE_PLUGINS: &[&str] = &["macvlan", "ipvlan", "host-device"];

/// Whether a warning names a specific fault that lasts. A plugin that is still starting, or a timeout, is none.
pub(crate) fn is_definite(event: &Event) -> bool {
    if event.reason == "FailedCreatePodSandBox" {
        let failure = Step::Sandbox.failure(&event.message);
        // The shim has waited a minute for its daemon before it says so.
        let lacks = |plugin: &&str| event.message.contains(&format!("failed to find plugin \"{plugin}\""));
        return event.message.contains(SHIM_TIMEOUT)
            || NODE_PLUGINS.iter().any(lacks)
            || failure.is_some_and(|it| SANDBOX.contains(&it.name.as_str()));
    }
    let said_in = [event.involved_object.name.as_str(), event.reason.as_str()];
    let meanings = knowledge::all().meanings(&event.message, &said_in, &Versions::default());
    meanings
        .iter()
        .map(|meaning| meaning.message)
        .any(|message| message.lasts && !message.weak && message.conditions.is_empty() && message.releases.is_empty())
}

/// Whether a pod of the cluster's namespace is held up by such a fault now.
pub(crate) fn is_blocked(facts: &Facts<'_>, pod: &PodRow) -> Result<bool, Gap> {
    let facts = facts.fresh();
    let events = optional(facts.cluster_events())?.unwrap_or_default();
    for event in events.iter().filter(|event| event.is_about("Pod", &pod.ns, &pod.name) && is_definite(event)) {
        if of_event(&facts, event)? == Activity::Current {
            return Ok(true);
        }
    }
    Ok(false)
}
