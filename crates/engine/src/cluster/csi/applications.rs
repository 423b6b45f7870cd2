//! The warnings of pods that do not belong to Rook.

use crate::facts::{Facts, Gap, Select};
use crate::objects::kube::Event;
use crate::time;

/// Pod problems in one list, excluding those that belong to other checks and may be numerous.
const TROUBLE: &str = "involvedObject.kind=Pod,type!=Normal,reason!=FailedScheduling,reason!=FailedMount,reason!=FailedAttachVolume,reason!=FailedCreatePodSandBox";

/// Events of this reason that were seen lately, about what does not belong to Rook.
pub(crate) fn troubles<'s>(facts: &Facts<'s>, reason: &str) -> Result<Vec<&'s Event>, Gap> {
    let events = facts.list::<Event>(None, Select::field(TROUBLE))?;
    let cluster = facts.cluster()?;
    let is_application =
        |event: &Event| ![&cluster.ns, &cluster.operator_ns].contains(&&event.involved_object.namespace);
    Ok(events
        .iter()
        .filter(|it| time::is_within(facts, it.last_seen(), time::POLL_REPEAT))
        .filter(|event| event.reason == reason && is_application(event))
        .collect())
}
