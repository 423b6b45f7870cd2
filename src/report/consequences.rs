//! The consequences of a cause as a tree, with those that people notice first.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::{Finding, Report};
use crate::checks::net::multus_init_crash;

/// Areas of what people notice: a monitor, an OSD, data, a volume. They are chosen before the machinery between.
const NOTICED: [&str; 4] = ["MON", "OSD", "CEPH", "CSI"];

/// A finding under one of its causes.
#[derive(Clone, Copy)]
pub(super) struct Consequence<'r> {
    pub finding: &'r Finding,
    pub cause: &'r Finding,
    /// 1 directly below the root.
    pub depth: usize,
}

/// Each finding that is not yet in `shown` once, in the order of the tree. It is then in `shown`.
pub(super) fn all<'r>(report: &'r Report, root: &'r Finding, shown: &mut BTreeSet<&'r str>) -> Vec<Consequence<'r>> {
    let (mut tree, mut open) = (Vec::new(), vec![Consequence { finding: root, cause: root, depth: 0 }]);
    while let Some(it) = open.pop() {
        // Siblings are taken first: each hangs beside the others, not below one of them.
        let effects = it.finding.consequences.iter().filter_map(|id| report.finding(id));
        let effects = Vec::from_iter(effects.filter(|effect| shown.insert(&effect.id)));
        open.extend(effects.into_iter().rev().map(|finding| Consequence {
            finding,
            cause: it.finding,
            depth: it.depth + 1,
        }));
        tree.extend((it.depth > 0).then_some(it));
    }
    tree
}

/// At most so many, of different checks first, and a Multus that crashes before all: that is what its user has seen.
/// Each hangs below the nearest of its causes that is among them.
pub(super) fn chosen<'r>(tree: &[Consequence<'r>], count: usize) -> Vec<Consequence<'r>> {
    let mut order = Vec::from_iter(0..tree.len());
    order.sort_by_cached_key(|&at| {
        let Consequence { finding, depth, .. } = tree[at];
        let is_repeated = tree[..at].iter().any(|it| it.finding.code == finding.code);
        let is_first = |area: &str| area == finding.area && tree[..at].iter().all(|it| it.finding.area != area);
        (
            is_repeated,
            finding.code != multus_init_crash::CHECK.code,
            !NOTICED.contains(&&*finding.area),
            Reverse(finding.severity),
            !NOTICED.into_iter().any(is_first),
            depth,
        )
    });
    let kept = BTreeSet::from_iter(order.into_iter().take(count));
    let mut above: Vec<usize> = Vec::new();
    let lines = tree.iter().enumerate().filter_map(|(at, it)| {
        above.retain(|depth| *depth < it.depth);
        kept.contains(&at).then(|| {
            above.push(it.depth);
            Consequence { depth: above.len(), ..*it }
        })
    });
    lines.collect()
}
