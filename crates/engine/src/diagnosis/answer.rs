//! One check's result, and how complete its data was.

use super::rounds::ROUNDS;
use super::{Outcome, Status};
use crate::activity;
use crate::check::{Answered, Area, Check, Finding, Severity};
use crate::cluster::csi::standalone_csi::installations;
use crate::facts::{Fact, Facts, Gap, Select, Unknown, Why};
use crate::lang::{Text, phrase};
use crate::objects::rook::CephCluster;
use crate::reads::has_failed;
use crate::say;

/// Without a CephCluster the checks of access, nodes, Multus and Kube-OVN apply: a broken network blocks Rook's
/// installation. If only the CSI drivers are present, theirs apply too.
pub(super) fn applies(check: &Check, facts: &Facts<'_>) -> bool {
    let of_drivers = matches!(check.area, Area::Node | Area::Net | Area::Ovn | Area::Csi);
    let of_ceph = check.area.is_of_ceph() && facts.has_ceph();
    let is_below = matches!(check.area, Area::Node | Area::Net | Area::Ovn) && has_no_rook(facts);
    check.area == Area::Access
        || is_below
        || facts.cluster().is_ok_and(|cluster| !cluster.without_rook || of_drivers || of_ceph)
}

/// Whether there is known to be no CephCluster in any namespace, and not just none in the one that was named.
fn has_no_rook(facts: &Facts<'_>) -> bool {
    match facts.list::<CephCluster>(None, Select::all()) {
        Ok(clusters) => clusters.is_empty(),
        Err(gap) => matches!(gap, Gap::NotInstalled(_)),
    }
}

pub(super) fn answer(facts: &Facts<'_>, check: &'static Check) -> (Outcome, Vec<Finding>) {
    let view = facts.fresh();
    let outcome = |status, reason: Option<Text>, gaps, facts: &Facts<'_>| Outcome {
        check,
        status,
        reason,
        blind: gaps,
        touched: facts.touched(),
    };
    // Not having seen any CephCluster is not the same as there being none, nor is none in the one namespace that
    // was left after all namespaces were refused.
    let drivers = || if check.area == Area::Csi { installations(facts).map(drop) } else { Ok(()) };
    let clusters = || facts.ceph_clusters().and(facts.list::<CephCluster>(None, Select::all()));
    let without_cluster = || match clusters().map(drop).or_else(unless_unknown).and_then(|()| drivers()) {
        // A paste has no list of them, but names of its own.
        Err(_) if facts.is_without_rook() && facts.ceph_clusters().is_err() => {
            outcome(Status::NotApplicable, Some(say!("there is no CephCluster")), Vec::new(), &view)
        }
        Err(Gap::Unknown(unknown)) => outcome(Status::Unknown, Some(unknown_reason(&unknown)), vec![unknown], &view),
        _ => outcome(Status::NotApplicable, Some(say!("there is no CephCluster")), Vec::new(), &view),
    };
    if !applies(check, facts) {
        return (without_cluster(), Vec::new());
    }
    // That something is not there is not known from what was read in part.
    let not_applicable = |reason: Text| match view.flaws() {
        flaws if flaws.is_empty() => outcome(Status::NotApplicable, Some(reason), vec![], &view),
        flaws => outcome(Status::Unknown, Some(unknown_reason(&flaws[0])), flaws, &view),
    };
    match activity::run(check, &view) {
        Ok(Answered::NotApplicable(reason)) => (not_applicable(phrase(reason)), vec![]),
        Ok(Answered::Judged { findings, blind: mut gaps }) => {
            let flaws = view.flaws();
            let findings: Vec<Finding> = findings.into_iter().filter(|it| !rests_on_absence(it, &flaws)).collect();
            gaps.extend(flaws);
            gaps.sort();
            gaps.dedup();
            // A note does not make up for what may be a fault.
            let has_only_notes = findings.iter().all(|it| it.severity == Severity::Info);
            let status = match (findings.is_empty(), gaps.is_empty()) {
                _ if has_only_notes && gaps.iter().any(|it| has_failed(it) || it.why == Why::not_retried()) => {
                    Status::Unknown
                }
                (false, _) => Status::Found,
                (true, false) => Status::Unknown,
                (true, true) => Status::Passed,
            };
            let reason = gaps.first().filter(|_| status == Status::Unknown).map(unknown_reason);
            (outcome(status, reason, gaps, &view), findings)
        }
        Err(Gap::NotInstalled(kind)) => (not_applicable(say!("{} is not installed", kind.resource())), vec![]),
        Err(Gap::NotOffered(_)) if facts.cluster().is_err() => (without_cluster(), vec![]),
        Err(Gap::NotOffered(reason)) => (not_applicable(phrase(&reason)), vec![]),
        Err(Gap::Unknown(unknown)) => {
            let reason = unknown_reason(&unknown);
            (outcome(Status::Unknown, Some(reason), vec![unknown], &view), vec![])
        }
        Err(Gap::Wanted(wanted)) => {
            let gaps: Vec<_> = wanted.into_iter().map(|fact| Unknown { fact, why: Why::OverBudget }).collect();
            let reason = say!("internal error: still requesting data after {} rounds", ROUNDS);
            (outcome(Status::Unknown, Some(reason), gaps, &view), vec![])
        }
    }
}

fn unless_unknown(gap: Gap) -> Result<(), Gap> {
    if matches!(gap, Gap::Unknown(_)) { Err(gap) } else { Ok(()) }
}

/// Whether a finding may only reflect what was not pasted. If only some objects of a kind were selected, those can be at
/// fault, and the others imply nothing: a finding counts if it is about an object of that kind.
fn rests_on_absence(finding: &Finding, flaws: &[Unknown]) -> bool {
    let chosen = flaws.iter().filter(|flaw| flaw.why == Why::Part).filter_map(|flaw| match &flaw.fact {
        Fact::Rows { kind, .. } | Fact::List { kind, .. } => Some(kind.kind),
        _ => None,
    });
    let mut chosen = chosen.peekable();
    chosen.peek().is_some() && !chosen.any(|kind| finding.objects.iter().any(|object| object.kind == kind))
}

pub(super) fn unknown_reason(unknown: &Unknown) -> Text {
    say!("{}: {}", unknown.fact.text(), unknown.why.text())
}

/// For a check whose findings were all dropped.
pub(super) fn without_findings(outcome: &mut Outcome) {
    outcome.reason = outcome.blind.first().map(unknown_reason);
    outcome.status = if outcome.blind.is_empty() { Status::Passed } else { Status::Unknown };
}
