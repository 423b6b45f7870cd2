//! Errors that only say that the mons were away.

use jiff::{SignedDuration, Timestamp};

use crate::check::Activity;
use crate::facts::{Facts, Gap, optional};
use crate::time;

/// How a Ceph command fails while there is no quorum.
const UNANSWERED: &[&str] = &[
    "timed out: exit status 1",
    "RADOS timed out",
    "monclient(hunting)",
    "exec timeout waiting for process",
    "failed to get mon quorum status",
    "signal: interrupt",
];
/// How the operator reports one mon that is away.
const OUT_OF_QUORUM: &[&str] = &["not found in quorum", "NOT found in quorum", "out of quorum"];
/// A command that began before the quorum formed may still fail this much later.
const IN_FLIGHT: SignedDuration = SignedDuration::from_secs(20);

/// An error about the mons that precedes the present quorum. If the operator still cannot reach them, it says so again.
pub(super) fn of_error(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<Activity, Gap> {
    let has = |signs: &[&str]| signs.iter().any(|sign| error.contains(sign));
    let (is_unanswered, is_out) = (has(UNANSWERED), has(OUT_OF_QUORUM));
    if !is_unanswered && !is_out {
        return Ok(Activity::Current);
    }
    let Some(status) = optional(facts.ceph_status())? else { return Ok(Activity::Current) };
    let Some(age) = status.whole["quorum_age"].as_i64().map(SignedDuration::from_secs) else {
        return Ok(Activity::Current);
    };
    let is_older = facts.now().duration_since(at) + IN_FLIGHT > age;
    let is_complete = status.whole["monmap"]["num_mons"].as_u64() == u64::try_from(status.quorum.len()).ok();
    Ok(if is_older && is_out && is_complete {
        Activity::Over
    } else if is_older && is_unanswered && age < time::RECOVERY {
        Activity::Recovering
    } else {
        Activity::Current
    })
}
