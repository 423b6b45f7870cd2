//! What has not started yet on a node that has just booted. It is recovering, as long as clients are served.

use std::collections::BTreeSet;

use super::Placed;
use crate::check::{Activity, Place, Severity};
use crate::facts::Facts;
use crate::state::State::{self, *};
use crate::{activity, reading, time};

/// What a node starts after a boot, layer by layer.
const STARTED: &[State] = &[
    Ovs,
    KubeOvnCni,
    PodNetwork,
    NodeReady,
    MultusInstalled,
    Multus,
    Sandbox,
    Paths,
    MonRuns,
    MonHeard,
    OsdRuns,
    OsdHeard,
    NodePlugin,
];
/// What the cluster lacks meanwhile, without failing a client.
const REDUNDANCY: &[State] = &[InQuorum, MonSpare, Replicas];

/// Marks these findings. Returns whether there were any: their links are then out of date.
pub(super) fn mark(facts: &Facts<'_>, findings: &mut [Placed]) -> bool {
    let boots = findings.iter().filter(|it| it.state() == Booted && it.finding.severity == Severity::Info);
    let boots = boots.filter(|it| it.finding.since.is_some() && !time::older(facts, it.finding.since, time::RECOVERY));
    let nodes: BTreeSet<&Place> = boots.flat_map(|it| &it.finding.at).collect();
    let is_starting = |placed: &Placed| {
        let mut on = placed.finding.at.iter().filter(|place| matches!(place, Place::Node(_))).peekable();
        let has_failed = placed.finding.remedy.is_proved || reading::crashes(&placed.finding);
        STARTED.contains(&placed.state()) && on.peek().is_some() && on.all(|it| nodes.contains(it)) && !has_failed
    };
    let is_harmless = |placed: &Placed| {
        placed.finding.severity == Severity::Info || REDUNDANCY.contains(&placed.state()) || is_starting(placed)
    };
    let (mut starting, mut failing) = (BTreeSet::new(), BTreeSet::new());
    for root in (0..findings.len()).filter(|&at| findings[at].is_root()) {
        let tree = with_consequences(findings, root);
        match is_starting(&findings[root]) && tree.iter().all(|&at| is_harmless(&findings[at])) {
            true => starting.extend(tree),
            false => failing.extend(tree),
        }
    }
    starting.retain(|at| !failing.contains(at) && findings[*at].finding.severity > Severity::Info);
    for &at in &starting {
        findings[at].finding = activity::marked(findings[at].finding.clone(), Activity::Recovering);
    }
    !starting.is_empty()
}

fn with_consequences(findings: &[Placed], root: usize) -> BTreeSet<usize> {
    let (mut all, mut open) = (BTreeSet::from([root]), vec![root]);
    while let Some(next) = open.pop() {
        open.extend(findings[next].consequences.iter().filter(|&&at| all.insert(at)));
    }
    all
}
