//! The findings that planned work explains.

use std::collections::BTreeSet;

use crate::check::outcome::Placed;
use crate::check::{Finding, Place, Remedy, Severity};
use crate::facts::{Facts, kinds};
use crate::impact::{Impact, Io};
use crate::planned::{Paused, Status};
use crate::say;
use crate::state::State;

fn explains(paused: &Paused, placed @ Placed { check, finding, .. }: &Placed) -> bool {
    let Finding { objects, at, severity, .. } = finding;
    let is_stopped = objects.iter().any(|it| {
        it.kind == kinds::DEPLOYMENT.kind && paused.workloads.contains(&format!("{}/{}", it.namespace, it.name))
    });
    let daemons =
        Vec::from_iter(at.iter().filter_map(|it| if let Place::Daemon(name) = it { Some(name) } else { None }));
    let nodes = Vec::from_iter(at.iter().filter_map(Place::as_node));
    let has_no_mons = paused.io && paused.workloads.iter().any(|it| it.contains("/rook-ceph-mon-"));
    is_stopped
        || (has_no_mons && placed.state() == State::Quorum)
        || (paused.checks.contains(check.code) && *severity < Severity::Critical)
        || (!daemons.is_empty() && daemons.iter().all(|it| paused.daemons.contains(*it)))
        || (!nodes.is_empty() && nodes.iter().all(|it| paused.nodes.contains(*it)))
}

/// What follows from the work alone is no fault, and its remedy would undo the work.
/// Only a shutdown explains that I/O stops, and nothing explains a node that stays away.
pub(super) fn demote(facts: &Facts<'_>, findings: &mut [Placed], impact: impl Fn(&[Placed]) -> Option<Impact>) {
    let Ok(Some(status)) = Status::read(&facts.fresh()) else { return };
    let is_forgotten = status.is_forgotten(facts);
    let mut paused = status.paused;
    paused.nodes.retain(|_| !is_forgotten);
    if !paused.io && impact(findings).is_none_or(|it| it.io() != Io::Continues) {
        paused = Paused { checks: paused.checks, ..Paused::default() };
    }
    let counts = |at: usize| findings[at].finding.severity > Severity::Info;
    let mut planned = BTreeSet::from_iter((0..findings.len()).filter(|&at| explains(&paused, &findings[at])));
    let follows = |at: &usize, planned: &BTreeSet<usize>| {
        let causes = Vec::from_iter(findings[*at].causes.iter().map(|(cause, _)| *cause));
        causes.iter().any(|it| planned.contains(it)) && causes.iter().all(|it| planned.contains(it) || !counts(*it))
    };
    while let Some(at) = (0..findings.len()).find(|at| !planned.contains(at) && follows(at, &planned)) {
        planned.insert(at);
    }
    for at in planned {
        findings[at].finding.severity = Severity::Info;
        findings[at].finding.remedy =
            Remedy::advice(say!("nothing: it is part of planned work, which `kubectl rookdoctor resume` continues"));
    }
}
