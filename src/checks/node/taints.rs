//! The taints that keep a pod off nodes.

use std::borrow::Cow;
use std::collections::BTreeSet;

use crate::facts::{Facts, Gap};
use crate::objects::kube::{Node, Pod, Taint, Toleration};
use crate::products::kubernetes::UNNAMED_TAINTS;

/// The scheduler's words, and behind them the taints that newer releases only count: `{dedicated: db}`, as older ones
/// wrote them. Nodes that cannot be read are left out.
pub(crate) fn named<'w>(facts: &Facts<'_>, pod: &Pod, words: &'w str) -> Result<Cow<'w, str>, Gap> {
    if !words.contains(UNNAMED_TAINTS) {
        return Ok(words.into());
    }
    let nodes = facts.each(facts.nodes()?, |facts, row| facts.object::<Node>("", &row.name))?;
    // A cordoned node is refused for that, before its taints are looked at.
    let nodes = nodes.seen.iter().filter_map(|(_, node)| *node).filter(|node| !node.spec.unschedulable);
    let taints = nodes.flat_map(|node| &node.spec.taints).filter(|taint| !is_tolerated(taint, &pod.spec.tolerations));
    let taints: BTreeSet<String> = taints.map(|taint| format!(" {{{}: {}}}", taint.key, taint.value)).collect();
    Ok(taints.into_iter().fold(words.to_owned(), |words, taint| words + &taint).into())
}

/// A taint that only prefers other nodes keeps no pod off.
pub(super) fn is_tolerated(taint: &Taint, tolerations: &[Toleration]) -> bool {
    taint.effect == "PreferNoSchedule" || tolerations.iter().any(|it| it.covers(taint))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_toleration_is_matched_as_the_scheduler_does() {
        let taint = |key: &str, value: &str, effect: &str| Taint {
            key: key.into(),
            value: value.into(),
            effect: effect.into(),
            time_added: None,
        };
        let bears = |key: &str, operator: &str, value: &str, effect: &str| {
            let all =
                [Toleration { key: key.into(), operator: operator.into(), value: value.into(), effect: effect.into() }];
            is_tolerated(&taint("dedicated", "db", "NoSchedule"), &all)
        };
        assert!(bears("dedicated", "Exists", "", "") && bears("dedicated", "Equal", "db", "NoSchedule"));
        assert!(bears("", "Exists", "", "") && bears("dedicated", "", "db", ""));
        assert!(!bears("dedicated", "Equal", "web", "") && !bears("dedicated", "Exists", "", "NoExecute"));
        assert!(!bears("other", "Exists", "", "") && !is_tolerated(&taint("a", "", "NoExecute"), &[]));
        assert!(is_tolerated(&taint("a", "", "PreferNoSchedule"), &[]));
    }
}
