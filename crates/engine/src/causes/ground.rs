//! The findings by the state that they deny and by the things that they are about.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use super::parts::Thing;
use super::{Lead, because};
use crate::activity::predates;
use crate::check::outcome::{Outcome, Placed, Status};
use crate::check::{Confidence, Evidence, ObjectRef, Severity, Source, named};
use crate::checks::node::{daemon_unresponsive, pasted_error};
use crate::cluster::kube::refusal::refusal;
use crate::cluster::names::{grouped, has_name};
use crate::facts::Facts;
use crate::facts::kinds;
use crate::hop;
use crate::lang::Text;
use crate::reads::Reads;
use crate::state::{Reach, State};
use crate::subject::Subject;
use crate::subject::of_finding::subjects;

pub(super) struct Ground<'g> {
    facts: &'g Facts<'g>,
    pub findings: &'g [Placed],
    leads: &'g [Lead],
    outcomes: BTreeMap<State, Vec<&'g Outcome>>,
    by_state: BTreeMap<State, Vec<usize>>,
    by_thing: BTreeMap<Thing, Vec<usize>>,
    /// What each finding needs; `None` if some of that is unknown.
    paths: Vec<OnceCell<Option<Vec<Subject>>>>,
    /// The accounts that lack a permission, by what each finding quotes.
    accounts: Vec<BTreeSet<(&'g str, &'g str)>>,
}

impl<'g> Ground<'g> {
    pub fn new(facts: &'g Facts<'g>, findings: &'g [Placed], outcomes: &'g [Outcome], leads: &'g [Lead]) -> Self {
        let placed = || findings.iter().enumerate();
        let things = placed().flat_map(|(at, it)| Thing::all_of(&it.finding).map(move |thing| (thing, at)));
        let mut ground = Self {
            facts,
            findings,
            leads,
            paths: findings.iter().map(|_| OnceCell::new()).collect(),
            outcomes: grouped(outcomes.iter().map(|it| (it.check.state, it))),
            by_state: grouped(placed().map(|(at, it)| (it.state(), at))),
            by_thing: grouped(things),
            accounts: Vec::new(),
        };
        ground.accounts = (0..findings.len()).map(|at| accounts(ground.evidence(at))).collect();
        ground
    }

    /// Findings that violate this state and can explain a finding. Info findings are only context, and a mere symptom of a
    /// state explains nothing in the same state.
    pub fn denying(&self, state: State, effect: usize) -> impl Iterator<Item = usize> {
        let of_state = self.by_state.get(&state).into_iter().flatten().copied();
        of_state.filter(move |&cause| self.can_explain(cause, effect))
    }

    /// Findings about an object that can explain a finding waiting for it.
    pub fn about(&self, object: &ObjectRef, effect: usize) -> impl Iterator<Item = usize> {
        let of_object = self.by_thing.get(&Thing::Object(object.to_string())).into_iter().flatten().copied();
        of_object.filter(move |&cause| self.can_explain(cause, effect))
    }

    /// A right that one account lacks does not explain what another one may not do.
    fn can_explain(&self, cause: usize, effect: usize) -> bool {
        let [lacks, needs] = [cause, effect].map(|at| &self.accounts[at]);
        if (!lacks.is_empty() && !needs.is_empty() && lacks.is_disjoint(needs)) || !self.is_needed(cause, effect) {
            return false;
        }
        let is_unexplained = self.leads.get(effect).is_none_or(|it| !it.is_specific);
        let is_symptom = self.leads.get(cause).is_some_and(|it| !it.is_specific);
        let (cause, effect) = (&self.findings[cause], &self.findings[effect]);
        // A pasted error that is known says more than a symptom without a cause.
        if effect.check == &pasted_error::CHECK
            && !is_unexplained
            && is_symptom
            && cause.finding.confidence(cause.check, None) == Confidence::Low
        {
            return false;
        }
        // A quorum that is only slow is the weakest of explanations.
        let is_slow = cause.state() == State::Quorum && cause.check == &daemon_unresponsive::CHECK;
        if is_slow && !(is_unexplained && effect.finding.confidence(effect.check, None) == Confidence::Low) {
            return false;
        }
        cause.finding.severity > Severity::Info
            && cause.rank_in_tree() < effect.rank_in_tree()
            && !predates(self.facts, self.findings, effect, cause)
    }

    /// A finding about a StorageClass, or about the reconcile of one resource, explains only what needs that. So does an error in the
    /// operator's log, of which only the names in it are known.
    fn is_needed(&self, cause: usize, effect: usize) -> bool {
        let (cause, placed) = (&self.findings[cause], &self.findings[effect]);
        let Some(first) = cause.finding.objects.first() else { return true };
        let is_of_cluster = |it: &Placed| it.finding.objects.first().is_none_or(|it| it.is_cluster());
        let is_reconcile = cause.state() == State::Reconciles && !is_of_cluster(cause);
        if is_of_cluster(placed) || !(is_reconcile || first.kind == kinds::STORAGE_CLASS.kind) {
            return true;
        }
        let path = self.paths[effect].get_or_init(|| {
            let mut reads = Reads::default();
            let path = hop::path(self.facts, &subjects(placed.state(), &placed.finding), &mut reads);
            (reads.failed.is_empty() || path.iter().any(|it| it.is(kinds::STORAGE_CLASS))).then_some(path)
        });
        let is_its = |subject: &Subject| match subject {
            Subject::Object { name, .. } | Subject::Pool(name) if first.kind == kinds::DEPLOYMENT.kind => {
                *name != first.namespace && cause.finding.evidence.iter().any(|it| has_name(&it.excerpt, name, "-"))
            }
            _ => subject.to_object().is_some_and(|it| it.kind == first.kind && cause.finding.objects.contains(&it)),
        };
        path.as_ref().is_none_or(|path| path.iter().any(is_its))
    }

    /// The known bug of a version that accounts for a finding without a cause of its own.
    pub fn bug(&self, effect: usize) -> Option<usize> {
        let Placed { check, finding, .. } = &self.findings[effect];
        let is_open = finding.severity > Severity::Info
            && !finding.summary.cause.is_found()
            && self.leads.get(effect).is_some_and(|it| !it.is_specific);
        self.findings
            .iter()
            .position(|it| is_open && it.check != *check && it.finding.explains.iter().any(|code| code == check.code))
    }

    fn evidence(&self, at: usize) -> impl Iterator<Item = &'g Evidence> + use<'g> {
        self.findings[at].finding.evidence.iter().chain(self.leads.get(at).into_iter().flat_map(|it| &it.evidence))
    }

    /// Objects a finding waits for, according to its evidence: missing objects, named workloads (`failed to complete job
    /// x`), and pods that its explanation inspected.
    pub fn mentioned(&self, effect: usize) -> Vec<ObjectRef> {
        let finding = &self.findings[effect].finding;
        let ns = finding.objects.first().map_or("", |object| object.namespace.as_str());
        let missing = self.evidence(effect).flat_map(|evidence| named::objects(&evidence.excerpt, ns));
        let is_mentioned = |object: &&ObjectRef| match object.kind.as_str() {
            "Deployment" | "DaemonSet" | "Job" => {
                self.evidence(effect).any(|it| has_name(&it.excerpt, &object.name, "-"))
            }
            "Pod" => {
                let pod = Source::Object { kind: "Pod", ns: &object.namespace, name: &object.name };
                self.leads
                    .get(effect)
                    .into_iter()
                    .flat_map(|it| &it.evidence)
                    .skip(1)
                    .any(|evidence| evidence.source() == pod)
            }
            _ => false,
        };
        let objects = self.findings.iter().filter_map(|placed| placed.finding.objects.first());
        let others = objects.filter(|object| !finding.objects.contains(object));
        missing.chain(others.filter(is_mentioned).cloned()).collect()
    }

    /// Whether all checks for this state had their data and none reported anything.
    pub fn is_well(&self, state: State) -> bool {
        let silent = |outcome: &&Outcome| matches!(outcome.status, Status::Passed | Status::NotApplicable);
        self.outcomes.get(&state).is_some_and(|outcomes| outcomes.iter().all(silent))
    }

    /// The checks of this state that lacked data.
    pub fn blind(&self, state: State) -> impl Iterator<Item = &'static str> {
        let outcomes = self.outcomes.get(&state).into_iter().flatten();
        outcomes.filter(|outcome| outcome.status == Status::Unknown).map(|outcome| outcome.check.code)
    }

    /// Which findings share one of these things, and the first that they share.
    pub fn meeting(&self, effect: usize, things: &[Thing]) -> Meeting {
        let mut meeting = Meeting { nodes: HashMap::new(), things: HashMap::new() };
        for thing in things {
            let map = if thing.is_node() { &mut meeting.nodes } else { &mut meeting.things };
            for &other in self.by_thing.get(thing).into_iter().flatten().filter(|other| **other != effect) {
                map.entry(other).or_insert_with(|| thing.clone());
            }
        }
        meeting
    }
}

/// Accounts that the API server denied, according to a finding's evidence.
fn accounts<'e>(evidence: impl Iterator<Item = &'e Evidence>) -> BTreeSet<(&'e str, &'e str)> {
    evidence.filter_map(|evidence| Some(refusal(&evidence.excerpt)?.who())).collect()
}

/// Where the findings meet a part of one.
pub(super) struct Meeting {
    nodes: HashMap<usize, Thing>,
    things: HashMap<usize, Thing>,
}

impl Meeting {
    /// The reason a finding that violates this state explains the part, if close enough.
    pub fn told(&self, cause: usize, state: State, reach: Reach) -> Option<Text> {
        let place = match reach {
            Reach::Cluster => return Some(because(state, None)),
            Reach::Node => self.nodes.get(&cause),
            Reach::Thing => self.things.get(&cause),
            Reach::Near => self.nodes.get(&cause).or_else(|| self.things.get(&cause)),
        };
        Some(because(state, Some(place?.told())))
    }
}
