//! A mon that is scaled to 0. Rook does that itself during a failover, and people do it to bring one about.

use crate::action::Mutation;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::mon::{PREFIX, daemon, deployment};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap, LogLine, both, optional};
use crate::findings::scaled::ScaledToZero;
use crate::objects::kube::{Deployment, Event, Meta};
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

pub(crate) fn finding(facts: &Facts<'_>, it: &Deployment, all: &[Deployment]) -> Result<Option<Finding>, Gap> {
    let meta = &it.metadata;
    let id = meta.name.strip_prefix(PREFIX).filter(|id| !id.contains('-'));
    let stand_in = format!("{}-maintenance", meta.name);
    let Some((id, scaled)) = id.zip(ScaledToZero::of(it)) else { return Ok(None) };
    if all.iter().any(|other| other.metadata.name == stand_in) {
        return Ok(None);
    }
    let object = deployment(&meta.namespace, id);
    let summary = scaled.attributed(facts, say!("mon.{} is scaled to 0", id));
    let scale_up = Command::from(Mutation::scale(&meta.namespace, &meta.name, 1));
    let finding = match both(failover(facts, id, all), crash(facts, &meta.name))? {
        (Some(sign), _) => {
            let summary = say!("Rook is failing over mon.{}, and has scaled it to 0 to do so", id);
            let remedy = Remedy::advice(say!("wait for the new mon; do not scale this one up"));
            Finding::info(object, summary, remedy).evidence([sign])
        }
        (None, Some(event)) => {
            let remedy = Remedy::proved(say!(
                "wait: its pod was crashing earlier, and Rook replaces a mon that has been out of quorum for ten minutes, if a node is free for it"
            ));
            let remedy = remedy.step(scale_up.when("only if the cause of its crashes is fixed"));
            Finding::warning(object, summary, remedy).evidence([Evidence::event(event)])
        }
        (None, None) => {
            let remedy = Remedy::proved(say!("if no maintenance or quorum restore is in progress, scale it up"));
            Finding::warning(object, summary, remedy.step(scale_up))
        }
    };
    let mut finding = finding.since(scaled.at).at([daemon(id)]).lacks(Some(&[]));
    finding.evidence.insert(0, scaled.evidence);
    Ok(Some(finding))
}

/// A sign that a failover is under way: a new mon beyond the wanted count, or the operator's line about this mon.
fn failover(facts: &Facts<'_>, id: &str, all: &[Deployment]) -> Result<Option<Evidence>, Gap> {
    let wanted = optional(facts.ceph_cluster())?.and_then(|cluster| cluster.spec.all.pointer("/mon/count")?.as_u64());
    let newest = all.iter().map(|it| &it.metadata).max_by_key(|meta| meta.creation_timestamp);
    if let Some(meta @ Meta { creation_timestamp: Some(created), .. }) = newest
        && wanted.is_some_and(|wanted| all.len() as u64 > wanted)
        && !older(facts, Some(*created), time::STAGE)
    {
        return Ok(Some(Evidence::field(&ObjectRef::of::<Deployment>(meta), "metadata.creationTimestamp", created)));
    }
    let Some((pod, log)) = optional(operator_log(facts))?.flatten() else { return Ok(None) };
    let begins = format!("Failing over monitor \"{id}\"");
    let is_it = |line: &&LogLine| line.text.contains(&begins) && time::is_within(facts, line.at, time::STAGE);
    Ok(log.lines.iter().rfind(is_it).map(|line| Evidence::log(&pod.ns, &pod.name, OPERATOR, line)))
}

/// A recent crash loop of a pod of this Deployment.
fn crash<'s>(facts: &Facts<'s>, deployment: &str) -> Result<Option<&'s Event>, Gap> {
    let prefix = format!("{deployment}-");
    let is_it = |event: &&Event| {
        let is_recent = time::is_within(facts, event.last_seen(), time::MON_FAILOVER);
        event.reason == "BackOff" && event.involved_object.name.starts_with(&prefix) && is_recent
    };
    Ok(optional(facts.cluster_events())?.unwrap_or_default().iter().find(is_it))
}
