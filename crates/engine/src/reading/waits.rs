//! A PVC or a mount that waits without an error gets time only while no cause is found. A change just before it is one.

use std::collections::BTreeSet;

use super::{Analysis, Found, Related};
use crate::changes;
use crate::checks::csi::{mount_failing, operation_pending, provisioning_failing};
use crate::facts::{Fact, Facts};

/// The findings of the operations whose wait a change has ended, and the reads that may show more.
pub(crate) fn ended(facts: &Facts<'_>, findings: &[Found]) -> (Vec<Found>, BTreeSet<Fact>) {
    if findings.iter().all(|(check, _)| **check != operation_pending::CHECK) {
        return Default::default();
    }
    // CSI028 has read all this.
    let facts = facts.fresh();
    let pvcs = provisioning_failing::overdue(&facts).into_iter().flatten().map(|it| (&provisioning_failing::CHECK, it));
    let pods = operation_pending::overdue_mounts(&facts).into_iter().flatten().map(|it| (&mount_failing::CHECK, it));
    let mut overdue: Vec<Found> = pvcs.chain(pods).collect();
    if overdue.is_empty() {
        return Default::default();
    }
    let (changes, wanted) = changes::read(&facts);
    overdue.retain(|(check, it)| {
        Related::new(&facts, &changes, check.state, it, &Analysis::of_check(check, it)).has_suspect()
    });
    (overdue, wanted)
}
