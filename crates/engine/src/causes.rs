//! Links causes to effects.
//!
//! A finding violates a [`State`]. Its cause is any finding that violates a state it depends on and has an effect there.
//! The search walks down the tree from the finding, thing by thing, and stops at the first finding it meets. So only the
//! nearest causes are linked, and a node fault is not blamed for a disk fault.
//!
//! A finding's stated reason takes precedence ([`Lack`]): only that can be its cause. Info findings explain nothing, and a
//! cause cannot explain anything that predates it.

mod ground;
mod parts;
pub mod possible;

use std::collections::{BTreeMap, BTreeSet};

use ground::{Ground, Meeting};
use parts::{Part, Pods};

use crate::check::outcome::{Outcome, Placed};
use crate::check::{Evidence, Lack, ObjectRef, Severity};
use crate::facts::Facts;
use crate::lang::{Text, phrase};
use crate::say;
use crate::state::{Reach, State};

/// Draws the links from each finding to its nearest causes. Reads nothing: what the checks read is enough.
pub fn link(facts: &Facts<'_>, findings: &mut [Placed], outcomes: &[Outcome]) {
    link_with(facts, findings, outcomes, &[]);
}

/// The best candidate for the cause of a finding, before findings are linked.
#[derive(Default)]
pub(crate) struct Lead {
    /// It may name the object that the finding waits for.
    pub evidence: Vec<Evidence>,
    pub is_specific: bool,
}

/// The same with a lead for each finding.
pub(crate) fn link_with(facts: &Facts<'_>, findings: &mut [Placed], outcomes: &[Outcome], leads: &[Lead]) {
    let pods = Pods::at_hand(facts);
    let found: Vec<Links> = {
        let ground = Ground::new(facts, findings, outcomes, leads);
        (0..findings.len()).map(|effect| search(&ground, &pods, effect)).collect()
    };
    let causes = nearest(findings, found.iter().map(|found| found.causes.keys().copied().collect()).collect());
    for (effect, (mut found, causes)) in found.into_iter().zip(causes).enumerate() {
        for cause in &causes {
            findings[*cause].consequences.push(effect);
            // A bug that has effects is no longer only worth knowing.
            findings[*cause].finding.severity = findings[*cause].finding.severity.max(Severity::Warning);
        }
        findings[effect].not_ruled_out = if causes.is_empty() { found.blind } else { Vec::new() };
        findings[effect].causes =
            causes.into_iter().filter_map(|cause| Some((cause, found.causes.remove(&cause)?))).collect();
    }
}

/// Result of walking down from a finding.
#[derive(Default)]
struct Links {
    /// Findings, and why they explain this one.
    causes: BTreeMap<usize, Text>,
    /// Checks that lacked data on the way.
    blind: Vec<&'static str>,
}

fn search(ground: &Ground<'_>, pods: &Pods<'_>, effect: usize) -> Links {
    let placed = &ground.findings[effect];
    let named = ground.mentioned(effect);
    let mut found = Links::default();
    let mut gaps = BTreeSet::new();
    for part in pods.parts(&placed.finding) {
        let meeting = ground.meeting(effect, &part.things);
        let mut way = Way { ground, effect, part: &part, meeting, seen: BTreeSet::new(), found: &mut found };
        match &placed.finding.lacks {
            Some(lacks) => lacks.iter().for_each(|lack| way.lack(lack)),
            None if way.any_object(&named) => {}
            None if placed.check.is_symptom => way.state(placed.state(), placed.state().reach()),
            None => way.below(placed.state()),
        }
        gaps.extend(way.seen.into_iter().flat_map(|(state, _)| ground.blind(state)));
    }
    if found.causes.is_empty() {
        found.causes.extend(ground.bug(effect).map(|it| (it, say!("it is a consequence of this fault"))));
    }
    found.blind = gaps.into_iter().collect();
    found
}

/// The way down the tree from one part of a finding.
struct Way<'w, 'g> {
    ground: &'w Ground<'g>,
    effect: usize,
    part: &'w Part,
    meeting: Meeting,
    seen: BTreeSet<(State, Reach)>,
    found: &'w mut Links,
}

impl Way<'_, '_> {
    fn below(&mut self, state: State) {
        for &(lower, reach) in state.rests_on() {
            if self.part.may_lack(state, lower) {
                self.state(lower, reach);
            }
        }
    }

    fn state(&mut self, state: State, reach: Reach) {
        if !self.seen.insert((state, reach)) {
            return;
        }
        let causes = self.ground.denying(state, self.effect);
        let causes: Vec<(usize, Text)> =
            causes.filter_map(|cause| Some((cause, self.meeting.told(cause, state, reach)?))).collect();
        // Blame passes only through what is not healthy.
        let ends = !causes.is_empty() || (reach == Reach::Cluster && self.ground.is_well(state));
        self.found.causes.extend(causes);
        if !ends {
            self.below(state);
        }
    }

    fn lack(&mut self, lack: &Lack) {
        match lack {
            Lack::State(state) => self.state(*state, state.reach()),
            Lack::Object(object) => self.object(object),
        }
    }

    fn object(&mut self, object: &ObjectRef) {
        let causes = self.ground.about(object, self.effect).map(|cause| (cause, say!("it needs {}", object)));
        self.found.causes.extend(causes);
    }

    /// Whether something is found about one of these objects.
    fn any_object(&mut self, objects: &[ObjectRef]) -> bool {
        objects.iter().for_each(|object| self.object(object));
        objects.iter().any(|object| self.ground.about(object, self.effect).next().is_some())
    }
}

/// Drops causes already reachable through another cause. A cause violates an earlier state than its effect, so in that
/// order each finding's causes are processed before it.
fn nearest(findings: &[Placed], mut causes: Vec<BTreeSet<usize>>) -> Vec<BTreeSet<usize>> {
    let mut order: Vec<usize> = (0..findings.len()).collect();
    order.sort_by_key(|&at| findings[at].rank_in_tree());
    let mut above: Vec<BTreeSet<usize>> = vec![BTreeSet::new(); findings.len()];
    for effect in order {
        let farther: BTreeSet<usize> = causes[effect].iter().flat_map(|&cause| above[cause].iter().copied()).collect();
        causes[effect].retain(|cause| !farther.contains(cause));
        above[effect] = farther.into_iter().chain(causes[effect].iter().copied()).collect();
    }
    causes
}

/// Why something that fails at this state explains another: what that needs, and where the two meet.
fn because(state: State, place: Option<Text>) -> Text {
    match place {
        Some(place) => say!("it needs {}: {}", phrase(state.words()), place),
        None => say!("it needs {}", phrase(state.words())),
    }
}
