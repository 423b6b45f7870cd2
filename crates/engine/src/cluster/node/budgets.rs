//! Blockers of a node drain.

use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Unknown};
use crate::objects::kube::{DisruptionBudget, Pod};
use crate::time;
use crate::time::older;

/// The budgets that allow no eviction, with what could not be read.
pub fn tight<'s>(facts: &Facts<'s>) -> Result<(Vec<&'s DisruptionBudget>, Vec<Unknown>), Gap> {
    let budgets = facts.each([()], |facts, ()| facts.disruption_budgets())?;
    let all = budgets.seen.into_iter().flat_map(|(_, all)| all.iter());
    let closed = |it: &&DisruptionBudget| it.status.disruptions_allowed == 0 && it.status.expected_pods > 0;
    Ok((all.filter(closed).collect(), budgets.blind))
}

/// The pods of the cluster's namespace on a node, whole: a row does not show the labels that budgets select by.
pub fn pods_on<'s>(facts: &Facts<'s>, node: &str) -> Result<&'s [Pod], Gap> {
    let ns = facts.cluster()?.ns.as_str();
    facts.list(Some(ns), Select::field(format!("spec.nodeName={node}")))
}

/// Budgets that block a node drain: apart from node plugins, the only Rook pods left there are covered by a budget that
/// allows no disruptions. Any other remaining pod shows that no drain is running.
pub(crate) fn held_up<'b>(
    carried: &[&PodRow],
    pods: &[Pod],
    tight: &[&'b DisruptionBudget],
) -> Vec<&'b DisruptionBudget> {
    let covers = |budget: &DisruptionBudget, row: &PodRow| {
        pods.iter().any(|pod| pod.metadata.name == row.name && covers(budget, pod))
    };
    let stays = |pod: &&PodRow| !pod.is_done() && !pod.is_replaced() && !is_of_daemon_set(pod);
    let left: Vec<&PodRow> = carried.iter().copied().filter(stays).collect();
    if left.iter().any(|pod| !tight.iter().any(|budget| covers(budget, pod))) {
        return Vec::new();
    }
    tight.iter().copied().filter(|budget| left.iter().any(|pod| covers(budget, pod))).collect()
}

/// The budget that keeps OSDs on a node from which others were evicted already. Rook closes the failure domains beside
/// the one that is drained; closed for its own, that one can neither be emptied nor come back.
pub(crate) fn closed_on<'b>(
    facts: &Facts<'_>,
    pods: &[Pod],
    tight: &[&'b DisruptionBudget],
) -> Option<&'b DisruptionBudget> {
    let osds = || pods.iter().filter(|pod| pod.metadata.labels.contains_key("ceph-osd-id"));
    let allows_none = |it: &DisruptionBudget| it.spec.max_unavailable.as_u64() == Some(0);
    let lasts = |it: &DisruptionBudget| older(facts, it.metadata.creation_timestamp, time::STAGE);
    tight.iter().copied().find(|it| allows_none(it) && lasts(it) && osds().any(|pod| covers(it, pod)))
}

pub fn covers(budget: &DisruptionBudget, pod: &Pod) -> bool {
    budget.metadata.namespace == pod.metadata.namespace && budget.spec.selector.matches(&pod.metadata.labels)
}

/// CSI's node plugins, which a drain leaves alone.
fn is_of_daemon_set(pod: &PodRow) -> bool {
    let is_controller = ["-provisioner-", "-ctrlplugin-"].iter().any(|part| pod.name.contains(part));
    pod.name.contains("csi") && pod.name.contains("plugin-") && !is_controller
}
