//! A PVC, OBC, mount or pod gets time only while no cause is found. A change just before it is one, and so is an
//! error that retries do not end.

use std::collections::BTreeSet;

use super::candidate::Cause;
use super::{Analysis, Depth, Found, Related, search, state};
use crate::changes;
use crate::check::outcome::{Outcome, Status};
use crate::check::{Check, Finding, ObjectRef, Place, Severity};
use crate::checks::ceph::bucket_claim_pending;
use crate::checks::common::inspections::is_unavailable;
use crate::checks::csi::{mount_failing, operation_pending, provisioning_failing};
use crate::checks::node::pod_failing;
use crate::facts::{Fact, Facts, Gap, Unknown};

type Overdue = fn(&Facts<'_>) -> Result<Vec<Finding>, Gap>;

/// Each check, and the findings that it would have without the wait.
static WAITS: [(&Check, Overdue); 4] = [
    (&provisioning_failing::CHECK, provisioning_failing::overdue),
    (&mount_failing::CHECK, operation_pending::overdue_mounts),
    (&bucket_claim_pending::CHECK, bucket_claim_pending::overdue),
    (&pod_failing::CHECK, pod_failing::overdue),
];

/// The result of looking for causes that end a wait.
#[derive(Default)]
pub(crate) struct Ended {
    pub findings: Vec<Found>,
    /// Reads that may show more.
    pub wanted: BTreeSet<Fact>,
    /// Failed reads that could have ended a wait of this check.
    pub unknown: Vec<(&'static Check, Unknown)>,
}

/// The findings of `checks` whose wait a cause has ended.
pub(crate) fn ended(facts: &Facts<'_>, checks: &[&'static Check], findings: &[Found]) -> Ended {
    let is_pending = findings.iter().any(|(check, _)| **check == operation_pending::CHECK);
    ended_of(facts, |check| checks.contains(&check) && (is_pending || *check == pod_failing::CHECK), findings)
}

/// The same for one check alone.
pub fn overdue_with_cause(facts: &Facts<'_>, check: &Check) -> Result<Vec<Finding>, Gap> {
    let Ended { findings, wanted, .. } = ended_of(facts, |it| it == check, &[]);
    if wanted.is_empty() { Ok(findings.into_iter().map(|(_, it)| it).collect()) } else { Err(Gap::Wanted(wanted)) }
}

fn ended_of(facts: &Facts<'_>, applies: impl Fn(&'static Check) -> bool, findings: &[Found]) -> Ended {
    let (facts, mut overdue, mut ended) = (facts.fresh(), Vec::new(), Ended::default());
    for (check, find) in WAITS.iter().filter(|(check, _)| applies(check)) {
        match find(&facts) {
            Ok(found) => {
                overdue.extend(found.into_iter().filter(|it| !is_reported(it, findings)).map(|it| (*check, it)))
            }
            Err(Gap::Wanted(more)) => ended.wanted.extend(more),
            Err(Gap::Unknown(unknown)) => ended.unknown.push((check, unknown)),
            Err(_) => {}
        }
    }
    if overdue.is_empty() {
        return ended;
    }
    let (changes, mut reads) = changes::read(&facts);
    for (check, it) in overdue {
        let related = Related::new(&facts, &changes, state(check, &it), &it, &Analysis::of_check(check, &it));
        let is_changed = related.has_suspect() || (*check == pod_failing::CHECK && related.has_changed_subject());
        let found = (check, it);
        if is_changed || reads.take(has_lasting_cause(&facts, &found)) == Some(true) {
            ended.findings.push(found);
        } else {
            let failed = reads.failed.iter().filter(|it| !is_unavailable(&it.why));
            ended.unknown.extend(failed.map(|it| (check, it.clone())));
        }
    }
    ended.wanted.extend(reads.wanted);
    ended
}

fn has_lasting_cause(facts: &Facts<'_>, found: &Found) -> Result<bool, Gap> {
    let analysis = search::search(facts, found, Depth::Objects)?;
    let best = analysis.best();
    Ok(best.is_specific() && matches!(&best.cause, Cause::Message { meaning, .. } if meaning.message.lasts))
}

/// Drops the note about waiting if each of its objects has a finding, and no read failed that could show another.
pub(crate) fn drop_ended(outcomes: &mut [Outcome], findings: &mut Vec<Found>) {
    let Some(at) = findings.iter().position(|(check, _)| **check == operation_pending::CHECK) else { return };
    let has_finding =
        |object| findings.iter().any(|(_, it)| it.severity > Severity::Info && it.objects.contains(object));
    let is_complete = outcomes.iter().any(|it| *it.check == operation_pending::CHECK && it.blind.is_empty());
    if is_complete && findings[at].1.objects.iter().all(has_finding) {
        let (check, _) = findings.remove(at);
        outcomes.iter_mut().filter(|it| it.check == check).for_each(|it| it.status = Status::Passed);
    }
}

/// Whether another finding is about its object or daemon already.
fn is_reported(overdue: &Finding, findings: &[Found]) -> bool {
    findings.iter().filter(|(_, it)| it.severity > Severity::Info).any(|(_, other)| {
        let is_quoted = |pod: &ObjectRef| other.evidence.iter().any(|it| it.source().pod() == Some(&pod.name));
        overdue.objects.first().is_some_and(|it| other.objects.contains(it) || is_quoted(it))
            || overdue.at.iter().any(|it| matches!(it, Place::Daemon(_)) && other.at.contains(it))
    })
}
