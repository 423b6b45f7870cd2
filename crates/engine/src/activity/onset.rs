//! A consequence cannot begin before its cause.
//!
//! `since` is how far back the evidence goes, and a fault may be older than that. So it dates a consequence, but a cause
//! only where it is the time of the change itself.

use jiff::Timestamp;

use crate::check::Severity;
use crate::check::outcome::Placed;
use crate::facts::Facts;
use crate::state::State;
use crate::time;

/// Whether `effect` was there before `cause` can have begun.
pub(crate) fn predates(facts: &Facts<'_>, all: &[Placed], effect: &Placed, cause: &Placed) -> bool {
    let Some(since) = effect.finding.since else { return false };
    let is_later = |at: Timestamp| at.duration_since(since) > time::RECOVERY;
    // A cause may itself be the late sign of a deeper fault.
    let is_deeper = |it: &&Placed| it.finding.severity > Severity::Info && it.rank_in_tree() < cause.rank_in_tree();
    not_before(facts, cause).is_some_and(is_later)
        && all.iter().filter(is_deeper).filter_map(|it| it.finding.since).all(is_later)
}

/// The last moment at which a fault is known not to have been there.
fn not_before(facts: &Facts<'_>, placed: &Placed) -> Option<Timestamp> {
    let finding = &placed.finding;
    let is_written = finding.evidence.iter().any(|it| it.field == "spec.replicas" && it.at == finding.since);
    if is_written || matches!(placed.state(), State::Booted | State::NodeUp) {
        return finding.since;
    }
    // Ceph raises these at once.
    let is_health = matches!(placed.state(), State::InQuorum | State::OsdHeard | State::Data | State::Replicas);
    let is_of_ceph = finding.evidence.iter().any(|it| it.source().is_ceph());
    last_healthy(facts).filter(|_| is_health && is_of_ceph)
}

/// When the operator last saw HEALTH_OK.
fn last_healthy(facts: &Facts<'_>) -> Option<Timestamp> {
    let ceph = &facts.ceph_cluster().ok()?.status.ceph;
    match (ceph.health.as_str(), ceph.previous_health.as_str()) {
        ("HEALTH_OK", _) => ceph.last_checked.parse().ok(),
        (_, "HEALTH_OK") => ceph.last_changed.parse().ok(),
        _ => None,
    }
}
