//! Whether a finding is current, recovering or over.
//!
//! Logs, Events, statuses and crash reports outlive the faults that they describe. A check reports what it sees; this
//! module decides whether that is still happening. Only a positive sign ends a fault: a later success, or a healthy or
//! replaced object. It is over once its [`goal`] is reached, too. What cannot be read ends nothing.

mod daemons;
mod events;
pub mod goal;
mod onset;
mod operator_log;
mod repaired;
mod retries;
mod starting;

pub(crate) use daemons::of_crashes;
pub(crate) use events::{is_mount_error_over, is_reconciled_since, last_edit_or_success, of_event};
pub(crate) use onset::predates;
pub(crate) use operator_log::{OperatorLog, failed_resource, shape};
pub(crate) use repaired::is_query;
pub(crate) use retries::still_retried;

use crate::check::{Activity, Answered, Check, Evidence, Finding, FixKind, Remedy, Severity, Source};
pub(crate) use crate::cluster::rook::rollout::{Replaced, is_rolling, progressing};
use crate::facts::{Facts, Gap, optional};
use crate::reads::Reads;
use crate::say;
use crate::status::message;

/// Runs a check, and marks the findings that are not current. These become information: they explain nothing, and count
/// for neither verdict nor exit status.
pub fn run(check: &Check, facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (findings, gaps) = match (check.run)(facts)? {
        Answered::Judged { findings, blind: gaps } => (findings, gaps),
        not_applicable => return Ok(not_applicable),
    };
    // The check does not own these reads, so they never count as missing data.
    let facts = facts.fresh();
    let mut reads = Reads::default();
    let judged = findings.into_iter().map(|finding| {
        let activity = reads.take(of_finding(&facts, check, &finding)).unwrap_or(Activity::Current);
        marked(finding, activity)
    });
    let findings = judged.collect();
    reads.finish(Answered::Judged { findings, blind: gaps })
}

/// A finding is as current as its most current evidence.
fn of_finding(facts: &Facts<'_>, check: &Check, finding: &Finding) -> Result<Activity, Gap> {
    if finding.activity != Activity::Current || finding.severity == Severity::Info {
        return Ok(finding.activity);
    }
    let state = finding.denies.unwrap_or(check.state);
    if starting::explains(facts, state, finding)? || optional(daemons::hear_again(facts, state, finding))? == Some(true)
    {
        return Ok(Activity::Recovering);
    }
    // Evidence without a time is the state that was just read.
    if finding.evidence.is_empty() || finding.evidence.iter().any(|evidence| evidence.at.is_none()) {
        return Ok(Activity::Current);
    }
    let mut most_current = Activity::Over;
    for evidence in &finding.evidence {
        most_current = most_current.min(of_evidence(facts, evidence)?);
        if most_current == Activity::Current {
            break;
        }
    }
    let is_waiting = most_current == Activity::Over && !goal::is_reached(facts, &goal::subjects(state, finding))?;
    Ok(if is_waiting { Activity::Recovering } else { most_current })
}

fn of_evidence(facts: &Facts<'_>, evidence: &Evidence) -> Result<Activity, Gap> {
    let Some(at) = evidence.at else { return Ok(Activity::Current) };
    match evidence.source() {
        Source::Log { ns, pod, container } if container == operator_log::CONTAINER => {
            OperatorLog::new(facts, facts.log(ns, pod, container)?).activity(facts, &evidence.excerpt, at)
        }
        Source::Event { kind, name, .. } if kind.starts_with("Ceph") => {
            events::of_reconcile_error(facts, kind, name, &evidence.excerpt, at)
        }
        Source::Event { reason: "FailedCreate", .. } => message::activity(facts, None, &evidence.excerpt, at),
        // The operator rewrites the status only at its next check or reconcile.
        Source::Object { kind, .. } if kind.starts_with("Ceph") && evidence.field.starts_with("status.") => {
            message::activity(facts, None, &evidence.excerpt, at)
        }
        _ => Ok(Activity::Current),
    }
}

/// For a check that sees its finding make progress.
pub(crate) fn recovering(finding: Finding) -> Finding {
    let remedy = Remedy::advice(say!("nothing, unless it is still reported in a few minutes"));
    Finding { activity: Activity::Recovering, remedy, ..finding }
}

fn marked(finding: Finding, activity: Activity) -> Finding {
    let (summary, advice) = match activity {
        Activity::Current => return finding,
        Activity::Recovering if finding.severity == Severity::Info => return finding,
        Activity::Recovering => {
            (say!("recovering: {}", finding.summary), say!("nothing, unless it is still reported in a few minutes"))
        }
        Activity::Over => (say!("over: {}", finding.summary), say!("nothing: it has stopped")),
    };
    // A check that knows its finding to be over has a remedy for what is left of it, such as a crash report.
    let remedy = match finding.activity {
        Activity::Current => Remedy { fix: FixKind::Advice, ..Remedy::proved(advice) },
        _ => finding.remedy.clone(),
    };
    Finding { activity, severity: Severity::Info, lacks: Some(Vec::new()), ..finding.explained(summary, remedy) }
}
