//! A PVC, OBC, mount or pod gets time only while no cause is found. A change just before it is one.

use std::collections::BTreeSet;

use super::{Analysis, Found, Related, state};
use crate::changes;
use crate::check::outcome::{Outcome, Status};
use crate::check::{Check, Finding, Place, Severity};
use crate::checks::ceph::bucket_claim_pending;
use crate::checks::csi::{mount_failing, operation_pending, provisioning_failing};
use crate::checks::node::pod_failing;
use crate::facts::{Fact, Facts, Gap};

type Overdue = fn(&Facts<'_>) -> Result<Vec<Finding>, Gap>;

/// Each check, and the findings that it would have without the wait.
static WAITS: [(&Check, Overdue); 4] = [
    (&provisioning_failing::CHECK, provisioning_failing::overdue),
    (&mount_failing::CHECK, operation_pending::overdue_mounts),
    (&bucket_claim_pending::CHECK, bucket_claim_pending::overdue),
    (&pod_failing::CHECK, pod_failing::overdue),
];

/// The findings of `checks` whose wait a change has ended, and the reads that may show more.
pub(crate) fn ended(facts: &Facts<'_>, checks: &[&'static Check], findings: &[Found]) -> (Vec<Found>, BTreeSet<Fact>) {
    let is_pending = findings.iter().any(|(check, _)| **check == operation_pending::CHECK);
    let applies = |check: &'static Check| checks.contains(&check) && (is_pending || *check == pod_failing::CHECK);
    let (facts, mut overdue, mut wanted) = (facts.fresh(), Vec::new(), BTreeSet::new());
    for (check, find) in WAITS.iter().filter(|(check, _)| applies(check)) {
        match find(&facts) {
            Ok(found) => {
                overdue.extend(found.into_iter().filter(|it| !is_reported(it, findings)).map(|it| (*check, it)))
            }
            Err(Gap::Wanted(more)) => wanted.extend(more),
            Err(_) => {}
        }
    }
    if overdue.is_empty() {
        return (overdue, wanted);
    }
    let (changes, more) = changes::read(&facts);
    overdue.retain(|(check, it)| {
        let related = Related::new(&facts, &changes, state(check, it), it, &Analysis::of_check(check, it));
        related.has_suspect() || (**check == pod_failing::CHECK && related.has_changed_subject())
    });
    wanted.extend(more);
    (overdue, wanted)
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
        overdue.objects.first().is_some_and(|it| other.objects.contains(it))
            || overdue.at.iter().any(|it| matches!(it, Place::Daemon(_)) && other.at.contains(it))
    })
}
