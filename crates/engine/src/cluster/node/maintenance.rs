//! Nodes that someone is working on.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::facts::{Facts, Gap, Settled};
use crate::objects::kube::{Node, Taint};
use crate::time;

/// Time a node was cordoned. Only the taint records it; setting just the field leaves no timestamp.
pub(crate) fn cordoned_at(node: &Node) -> Option<Timestamp> {
    let cordon = |taint: &&Taint| taint.key == "node.kubernetes.io/unschedulable";
    node.spec.taints.iter().find(cordon).and_then(|taint| taint.time_added)
}

/// Whether a node was cordoned a short while ago and is healthy: what its pods miss is someone's intention.
fn is_going_on(node: &Node, now: Timestamp) -> bool {
    node.spec.unschedulable && cordoned_at(node).is_some_and(|at| now.duration_since(at) < time::MAINTENANCE)
}

/// Ready nodes under maintenance. Excludes nodes whose object cannot be read, so outages there are reported at full
/// severity.
pub(crate) fn in_maintenance<'s>(facts: &Facts<'s>) -> Result<BTreeSet<&'s str>, Gap> {
    let rows = facts.nodes().settled()?.unwrap_or(&[]);
    let cordoned = rows.iter().filter(|node| node.is_cordoned() && node.is_ready());
    let opened = facts.each(cordoned, |facts, row| facts.object::<Node>("", &row.name))?;
    let going_on = |node: &Option<&Node>| node.is_some_and(|node| is_going_on(node, facts.now()));
    Ok(opened.seen.iter().filter(|(_, node)| going_on(node)).map(|(row, _)| row.name.as_str()).collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_cordon_is_maintenance_for_half_an_hour() {
        let now: Timestamp = "2025-01-01T12:00:00Z".parse().unwrap();
        for (unschedulable, added, expected) in [
            (true, "2025-01-01T11:40:00Z", true),
            (true, "2025-01-01T11:20:00Z", false),
            (false, "2025-01-01T11:40:00Z", false),
        ] {
            let taint = json!({"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule", "timeAdded": added});
            let spec = json!({"spec": {"unschedulable": unschedulable, "taints": [taint]}});
            let node: Node = serde_json::from_value(spec).unwrap();
            assert_eq!(is_going_on(&node, now), expected, "{added}");
        }
    }
}
