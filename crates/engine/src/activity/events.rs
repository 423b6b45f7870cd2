//! Events, and what has happened to their objects since.

use jiff::Timestamp;

use crate::check::{Activity, ObjectRef};
use crate::cluster::csi::events::is_attached_since;
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::objects::kube::{Event, Pod};
use crate::status::message;
use crate::subject::Subject;
use crate::subject::metadata::edited_at;

/// The pod has run since, or a driver that was not registered has answered for that volume.
pub(crate) fn is_mount_error_over<'e>(pod: &Pod, event: &Event, mut others: impl Iterator<Item = &'e Event>) -> bool {
    let is_answer = |it: &Event| {
        let is_same_call = it.involved_object.name == pod.metadata.name
            && it.message.split(" : ").next() == event.message.split(" : ").next();
        is_same_call && it.message.contains("rpc error") && it.last_seen() > event.last_seen()
    };
    pod.statuses().any(|it| {
        it.state.running.as_ref().and_then(|run| run.started_at).max(it.terminated().and_then(|end| end.started_at))
            > event.last_seen()
    }) || (event.message.contains("list of registered CSI drivers") && others.any(is_answer))
}

/// A warning is over when its pod has since become Ready or was replaced, or its resource has been reconciled.
pub(crate) fn of_event(facts: &Facts<'_>, event: &Event) -> Result<Activity, Gap> {
    let about = &event.involved_object;
    let Some(at) = event.last_seen() else { return Ok(Activity::Current) };
    if about.kind.starts_with("Ceph") {
        return of_reconcile_error(facts, &about.kind, &about.name, &event.message, at);
    }
    if about.kind != "Pod" {
        return Ok(Activity::Current);
    }
    let Some(Some(pod)) = optional(facts.object::<Pod>(&about.namespace, &about.name))? else {
        return Ok(Activity::Current);
    };
    let is_replaced = !about.uid.is_empty() && !pod.metadata.uid.is_empty() && about.uid != pod.metadata.uid;
    let is_past = match event.reason.as_str() {
        "FailedScheduling" => !pod.spec.node_name.is_empty(),
        // The kubelet mounts the volumes before it creates the sandbox. Mounts are repeated, to refresh ConfigMaps.
        "FailedCreatePodSandBox" => pod.has_sandbox(),
        "FailedAttachVolume" => {
            pod.has_sandbox()
                || is_attached_since(pod, event, optional(facts.fresh().attachments())?.unwrap_or_default())
        }
        "FailedMount"
            if is_mount_error_over(pod, event, optional(facts.fresh().mount_events())?.into_iter().flatten()) =>
        {
            true
        }
        // A probe that kills a container explains its restarts, although it is Ready in between.
        "Unhealthy" => false,
        _ => pod.ready_since().is_some_and(|since| since > at),
    };
    Ok(if is_replaced || is_past { Activity::Over } else { Activity::Current })
}

/// An error of the operator about one of Rook's resources.
pub(super) fn of_reconcile_error(
    facts: &Facts<'_>,
    kind: &str,
    name: &str,
    error: &str,
    at: Timestamp,
) -> Result<Activity, Gap> {
    if is_reconciled_since(facts, kind, name, at)? {
        Ok(Activity::Over)
    } else {
        message::activity(facts, Subject::named(kind, &facts.cluster()?.ns, name), error, at)
    }
}

/// When a resource was last edited or reconciled. An error from before that explains nothing.
pub(crate) fn last_edit_or_success(facts: &Facts<'_>, object: &ObjectRef) -> Result<Option<Timestamp>, Gap> {
    let Some(subject) = Subject::of_object(object).filter(Subject::is_resource) else { return Ok(None) };
    let (edited, successes) = both(optional(edited_at(facts, &subject)), successes(facts))?;
    let own = successes.iter().filter(|it| it.is_about(&object.kind, "", &object.name));
    Ok(own.filter_map(Event::last_seen).chain(edited.flatten()).max())
}

/// Whether the resource has a later `ReconcileSucceeded`.
pub(crate) fn is_reconciled_since(facts: &Facts<'_>, kind: &str, name: &str, at: Timestamp) -> Result<bool, Gap> {
    Ok(successes(facts)?.iter().any(|it| it.is_about(kind, "", name) && it.last_seen() > Some(at)))
}

/// The same for an error that has no kind. A pool, a filesystem and a store may share a name: none of them may still fail.
pub(super) fn is_name_reconciled_since(facts: &Facts<'_>, name: &str, at: Timestamp) -> Result<bool, Gap> {
    if !successes(facts)?.iter().any(|it| it.involved_object.name == name && it.last_seen() > Some(at)) {
        return Ok(false);
    }
    let Some(warnings) = optional(facts.cluster_events())? else { return Ok(false) };
    let failures = warnings.iter().filter(|it| it.reason == "ReconcileFailed" && it.involved_object.name == name);
    for failure in failures {
        let (kind, failed) = (&failure.involved_object.kind, failure.last_seen().unwrap_or(at));
        if !is_reconciled_since(facts, kind, name, failed)? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn successes<'s>(facts: &Facts<'s>) -> Result<&'s [Event], Gap> {
    let ns = facts.cluster()?.ns.as_str();
    Ok(optional(facts.list::<Event>(Some(ns), Select::field("reason=ReconcileSucceeded")))?.unwrap_or_default())
}
