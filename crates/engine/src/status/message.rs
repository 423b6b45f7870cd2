//! Whether an error of the operator still holds. It retries after up to 17 minutes, so its last error often outlives the fault.

use std::ops::Range;

use jiff::{SignedDuration, Timestamp};

use super::{Phase, alone, resources};
use crate::check::Activity;
use crate::cluster::rook::operator::operator_log;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::hop::gateway;
use crate::objects::rook::ObjectStore;
use crate::reads::Reads;
use crate::subject::{Subject, metadata, of_message};
use crate::time;

/// A request that began before a daemon was back may still fail this much later.
const IN_FLIGHT: SignedDuration = SignedDuration::from_secs(20);

/// What the operator cancels fails within this many seconds. A real error recurs later.
const CANCELLATION: Range<i64> = 0..3;

/// An error is over if it has not recurred since its subject was deleted, succeeded or was edited, or since what it blames was repaired.
pub(crate) fn activity(facts: &Facts<'_>, owner: Option<Subject>, error: &str, at: Timestamp) -> Result<Activity, Gap> {
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let own = owner.or_else(|| of_message::owner(error)).and_then(|it| reads.take(by_owner(facts, &it, error, at)));
    let blamed = reads.take(by_blamed(facts, error, Some(at)));
    let tested = reads.take(connects_now(facts, error)).and_then(|does| does.then_some(Activity::Over));
    reads.finish(own.max(blamed).max(tested).unwrap_or_default())
}

/// Whether it is a failed connection to an S3 endpoint that the operator's pod reaches now.
fn connects_now(facts: &Facts<'_>, error: &str) -> Result<bool, Gap> {
    if !error.contains("dial tcp") {
        return Ok(false);
    }
    let stores = facts.list::<ObjectStore>(Some(&facts.cluster()?.ns), Select::all())?;
    let mut urls =
        stores.iter().flat_map(|it| ["endpoint", "secureEndpoint"].map(|key| it.status.info.get(key))).flatten();
    let Some(url) = urls.find(|url| error.contains(&format!("{url}/"))) else { return Ok(false) };
    Ok(gateway::error(gateway::send(facts, url)?).is_none())
}

/// Every edit of the CephCluster makes the operator cancel all reconciles, and start them again.
pub(crate) fn is_cancelled(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<bool, Gap> {
    if !["context canceled", "timed out waiting for results"].iter().any(|it| error.contains(it)) {
        return Ok(false);
    }
    let lines = optional(operator_log(&facts.fresh()))?.flatten().into_iter().flat_map(|(_, log)| &log.lines);
    let mut before =
        lines.filter(|line| line.at.is_some_and(|it| CANCELLATION.contains(&(at.as_second() - it.as_second()))));
    Ok(before.any(|line| line.text.contains("cancelling all orchestrations")))
}

fn by_owner(facts: &Facts<'_>, owner: &Subject, error: &str, at: Timestamp) -> Result<Activity, Gap> {
    let Some(own) = metadata::find(facts, owner)? else {
        // Rook reports the deletion of its own resources as a success.
        return Ok(if owner.is(kinds::BUCKET_CLAIM) { Activity::Over } else { Activity::Current });
    };
    // `managedFields` has whole seconds.
    let is_since = |it: Option<Timestamp>| it.is_some_and(|it| it.as_second() >= at.as_second());
    let is_bound = own.phase == Some("Bound") && own.meta.deletion_timestamp.is_none();
    let edited = metadata::edited_at(facts, owner)?;
    Ok(if is_bound && is_since(own.meta.written_by(&["f:status"]).and_then(|it| it.time)) {
        Activity::Over
    } else if (edited > Some(at) && time::is_within(facts, edited, time::STAGE))
        || (time::is_within(facts, Some(at), time::STAGE) && is_cancelled(facts, error, at)?)
    {
        // An edit starts a reconcile at once.
        Activity::Recovering
    } else {
        Activity::Current
    })
}

pub(super) fn by_blamed(facts: &Facts<'_>, error: &str, at: Option<Timestamp>) -> Result<Activity, Gap> {
    let mut reads = Reads::default();
    let each = of_message::blamed(facts.cluster()?, error).into_iter().map(|subject| {
        // The CephCluster's own errors are not asked for: they may blame it too.
        let status = if subject.is(kinds::CEPH_CLUSTER) { resources::reconcile(facts) } else { alone(facts, &subject) };
        let Some(status) = reads.take(status) else { return Activity::Current };
        let slack =
            if subject.kind().is_none_or(|it| it == kinds::DEPLOYMENT) { IN_FLIGHT } else { SignedDuration::ZERO };
        match (status.phase, at.zip(status.since).is_some_and(|(at, since)| at.duration_since(since) <= slack)) {
            (Phase::InProgress, _) if subject.kind().is_none() || status.has_just_started(facts, time::STAGE) => {
                Activity::Recovering
            }
            (Phase::Current, true) if error.contains("not found") => Activity::Over,
            (Phase::Current, true) if status.is_starting(facts, time::RECOVERY) => Activity::Recovering,
            (Phase::Current, true) => Activity::Over,
            _ => Activity::Current,
        }
    });
    let most_current = each.min().unwrap_or_default();
    reads.finish(most_current)
}
