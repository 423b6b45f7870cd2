//! From the evidence of a finding to its cause.
//!
//! ```text
//! observations, nearer ──► search ──► candidates ──► candidate::choose ──► explain
//! (what was said)     (tests)                   (one ranking)         (summary, remedy, confidence)
//! ```
//!
//! Every mechanism yields [`Candidate`]s, the check itself among them. Evidence that is not current or not related to the
//! finding is never gathered. A candidate that the cluster refutes, or that does not fit the scope of the fault, is ruled out.

mod candidate;
mod changes;
mod culprits;
mod deaths;
mod decided;
mod deleted_account;
mod effective;
mod egress_policy;
pub(crate) mod errors;
mod explain;
mod host_path;
mod looked;
mod looks;
mod mounted;
mod names;
mod nearer;
mod node;
mod observations;
mod of_check;
mod of_message;
mod of_release;
mod onset;
mod origin;
mod other_program;
mod own_volumes;
pub mod pasted;
mod peers;
mod ranges;
mod redundant;
mod rejected;
mod related;
mod removed;
mod scheduler;
mod scope;
mod search;
mod stale_token;
pub(crate) mod tailor;
mod trust;
mod untested;
mod walks;

use std::collections::BTreeSet;

pub(crate) use candidate::Candidate;
pub(crate) use changes::add_changes;
pub use errors::{CurrentError, current_errors};
pub use looks::{has_cure, only_looks, shows_what_is_read};
pub(crate) use onset::date;
pub(crate) use origin::narrow_to_origin;
pub(crate) use redundant::drop_redundant_steps;
pub(crate) use tailor::tailor;

use crate::actions;
use crate::check::Basis;
use crate::check::proof::is_looked_for;
use crate::check::{Area, Check, Confidence, Evidence, Finding, FixKind, Proof, RuledOut, Severity};
use crate::cluster::error_lines::innermost;
use crate::facts::{Fact, Facts, Gap, both};
use crate::hop;
use crate::reads::Reads;
use crate::shell::Command;
use crate::state::State;
use crate::subject::of_finding::subjects;

/// The objects of at most this many findings are searched: the first, as checks order them from the ground up.
const AT_MOST: usize = 12;

/// A check and one of its findings.
type Found = (&'static Check, Finding);

/// All that could explain one finding.
#[derive(Clone)]
pub(crate) struct Analysis {
    /// The check's own explanation.
    own: Candidate,
    others: Vec<Candidate>,
    ruled_out: Vec<RuledOut>,
    /// An error that no fact knows. It is quoted unless a specific cause is found.
    error: Option<Evidence>,
    /// Measurements from the node.
    measured: Vec<Evidence>,
    /// The current errors on its path, and differences from healthy peers.
    compared: Vec<Evidence>,
    /// The first of them is from the log of a pod that is not Ready.
    has_failed_pod: bool,
    /// Commands that show a person what could not be read on the node.
    by_hand: Vec<Command>,
    /// Further steps of the remedy.
    recovery: Vec<Command>,
    /// The change that set the fault off.
    pub trigger: Option<crate::lang::Text>,
}

impl Analysis {
    /// Without a search: the check is the only candidate.
    pub fn of_check(check: &'static Check, finding: &Finding) -> Self {
        Self {
            own: of_check::candidate(check, finding),
            others: Vec::new(),
            ruled_out: Vec::new(),
            error: None,
            measured: Vec::new(),
            compared: Vec::new(),
            has_failed_pod: false,
            by_hand: Vec::new(),
            recovery: Vec::new(),
            trigger: None,
        }
    }

    pub fn best(&self) -> &Candidate {
        candidate::choose(&self.own, &self.others)
    }

    /// Adds the evidence that needs no rule, unless the cause is confirmed.
    pub fn add_comparison(&self, finding: &mut Finding) {
        if finding.explanation.confidence == Confidence::High {
            return;
        }
        let quoted = BTreeSet::from_iter(finding.evidence.iter().map(|it| innermost(&it.excerpt)));
        let is_new = |new: &&Evidence| !quoted.iter().any(|it| it.starts_with(&innermost(&new.excerpt)));
        let mut new = self.compared.iter().filter(is_new).cloned().peekable();
        // The first error of a failed pod comes before what supports a guess, and the check's second quotation before the rest.
        let first = match finding.explanation.confidence {
            Confidence::Low => 2,
            _ => usize::from(self.has_failed_pod && new.peek() == self.compared.first()),
        };
        let at = finding.evidence.len().min(1);
        finding.evidence.splice(at..at, new.by_ref().take(first));
        let at = finding.evidence.len().min(2 + first);
        finding.evidence.splice(at..at, new);
    }

    fn rule_out(&mut self, cause: Option<RuledOut>) {
        let new = cause.filter(|cause| !self.ruled_out.contains(cause));
        self.ruled_out.extend(new);
    }

    /// Adds the best candidate of a consequence, whose evidence may be nearer to the cause than the root's own.
    pub fn inherit(&mut self, root: &Finding, consequence: &Self) {
        let best = consequence.best();
        let is_new = self.others.iter().all(|own| own.reason() != best.reason());
        if is_new && best.is_lasting() && root.remedy.basis != Basis::Tested && only_looks(&root.remedy) {
            self.others.push(best.of_consequence());
        }
    }
}

/// Facts the search still needs. `ends` tracks the depth to which each finding was fully searched.
pub fn wants(facts: &Facts<'_>, findings: &[Found], ends: &mut [Option<Depth>]) -> BTreeSet<Fact> {
    let mut reads = Reads::default();
    for (at, depth) in open(findings).into_iter().filter(|(at, depth)| ends[*at] != Some(*depth)).collect::<Vec<_>>() {
        let (_, finding) = &findings[at];
        let read = search::search(facts, &findings[at], depth).and_then(|found| {
            let explained = || {
                let mut finding = finding.clone();
                found.best().write(facts, &mut finding);
                finding.remedy
            };
            both(found.best().looked(facts, finding), actions::read(facts, &explained()))
        });
        match read {
            Err(Gap::Wanted(wanted)) => reads.wanted.extend(wanted),
            _ => ends[at] = Some(depth),
        }
    }
    if findings.iter().any(|(check, finding)| finding.severity > Severity::Info && !check.about_sight) {
        let (changes, of_changes) = crate::changes::read(facts);
        reads.wanted.extend(of_changes.wanted);
        // A rollback is added to a remedy after the last read, and may start a reconcile.
        if !changes.is_empty() {
            reads.take(actions::operator_can_start(facts));
        }
    }
    findings.iter().for_each(|(_, it)| _ = reads.take(errors::of_awaited(facts, it)));
    let counted = findings.iter().filter(|(check, it)| it.severity > Severity::Info && !check.about_sight);
    for (check, finding) in counted.take(AT_MOST) {
        hop::path(facts, &subjects(state(check, finding), finding), &mut reads);
    }
    for (_, finding) in findings.iter().filter(|(_, it)| it.severity > Severity::Info) {
        reads.take(actions::read(facts, &finding.remedy));
    }
    reads.wanted
}

/// The candidates of each finding, in the same order.
pub(crate) fn analyze(facts: &Facts<'_>, findings: &[Found]) -> Vec<Analysis> {
    let mut all: Vec<Analysis> = findings.iter().map(|(check, finding)| Analysis::of_check(check, finding)).collect();
    for (at, depth) in open(findings) {
        if let Ok(analysis) = search::search(facts, &findings[at], depth) {
            all[at] = analysis;
        }
    }
    scope::test_disks(facts, findings, &mut all);
    all
}

/// How far the search for the cause of a finding goes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Depth {
    /// The check has proved where the fault shows. Only the logs of the daemons concerned can say more.
    Nearer,
    /// The check knows the fix. Only a cause that this fix would not end says more.
    KnownFaults,
    /// The status, Events and logs of its objects.
    Objects,
}

/// The findings that may reveal more.
fn open(findings: &[Found]) -> Vec<(usize, Depth)> {
    let mut left = AT_MOST;
    let is_open = |(check, finding): &Found| {
        let state = state(check, finding);
        finding.severity > Severity::Info
            && (finding.remedy.basis != Basis::Tested
                || finding.claim == Some(Proof::Inferred)
                || is_looked_for(state)
                || node::is_inspected_anyway(state))
    };
    let bad = findings.iter().enumerate().filter(|(_, found)| is_open(found));
    bad.map(|(at, found)| match depth(findings, found) {
        Depth::Objects if left == 0 => (at, Depth::KnownFaults),
        Depth::Objects => {
            left -= 1;
            (at, Depth::Objects)
        }
        depth => (at, depth),
    })
    .collect()
}

/// A failure on many nodes has a shared cause, so a fix for each node will not help.
fn depth(findings: &[Found], (check, finding): &Found) -> Depth {
    const EVERYWHERE: usize = 3;
    let everywhere = || findings.iter().filter(|(other, _)| other == check).count() >= EVERYWHERE;
    match finding.remedy.fix {
        _ if finding.remedy.basis == Basis::Tested => Depth::Nearer,
        // The reason for missing data is in its own error, not in messages about the cluster.
        _ if check.area == Area::Access => Depth::KnownFaults,
        // The kubelet restarts a crashing container already: one more restart is no fix.
        FixKind::Auto if !everywhere() && !crashes(finding) => Depth::KnownFaults,
        _ => Depth::Objects,
    }
}

/// The violated state.
fn state(check: &Check, finding: &Finding) -> State {
    finding.denies.unwrap_or(check.state)
}

fn crashes(finding: &Finding) -> bool {
    finding.evidence.iter().any(|evidence| evidence.excerpt.contains("CrashLoopBackOff"))
}
