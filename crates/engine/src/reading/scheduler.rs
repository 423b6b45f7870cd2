//! The scheduler counts a reason for every node. Only some of them are about a node that the pod was meant for.

use super::observations::Observation;
use crate::cluster::node::hostnames::bound_node;
use crate::cure::taints;
use crate::facts::{Facts, Gap, optional};

const BEGINS: &str = "nodes are available: ";
const OTHER_SELECTOR: &str = "didn't match Pod's node affinity/selector";
/// Reasons that hold on some nodes of a healthy cluster, the most common first.
const EXPECTED: &[&str] = &["node-role.kubernetes.io/", "anti-affinity"];

/// Reduces a message of the scheduler to what keeps its pod from a node, and names the taints that it only counts.
pub(super) fn applied(facts: &Facts<'_>, observation: Observation) -> Result<Observation, Gap> {
    let Some(pod) = observation.text().contains(BEGINS).then(|| observation.pod(facts)).flatten() else {
        return Ok(observation);
    };
    let Some(nodes) = optional(facts.nodes())? else { return Ok(observation) };
    let is_bound = bound_node(facts, pod)?.is_some_and(|bound| nodes.iter().any(|node| node.name == bound.name));
    let applied = taints::named(facts, pod, &decisive(observation.text(), is_bound))?.into_owned();
    Ok(Observation { applied: Some(applied), ..observation })
}

/// The message without the reasons that are expected, as long as another one is left.
fn decisive(message: &str, is_bound: bool) -> String {
    let message = message.split(" preemption: ").next().unwrap_or_default();
    let Some((count, reasons)) = message.split_once(BEGINS) else { return message.to_owned() };
    let mut reasons: Vec<&str> = reasons.split(". ").next().unwrap_or_default().split(", ").collect();
    for expected in is_bound.then_some(&OTHER_SELECTOR).into_iter().chain(EXPECTED) {
        if reasons.iter().any(|reason| !reason.contains(expected)) {
            reasons.retain(|reason| !reason.contains(expected));
        }
    }
    format!("{count}{BEGINS}{}", reasons.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_of_the_intended_node_remains() {
        let control_plane = "1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }";
        let (selector, spread) =
            (format!("2 node(s) {OTHER_SELECTOR}"), "2 node(s) didn't match pod anti-affinity rules");
        let cordon = "1 node(s) were unschedulable";
        for (reasons, is_bound, left) in [
            (format!("1 Insufficient cpu, {selector}"), true, "1 Insufficient cpu"),
            (selector.clone(), true, selector.as_str()),
            (format!("{control_plane}, {selector}"), false, selector.as_str()),
            (format!("{control_plane}, {cordon}, {spread}"), false, cordon),
            (format!("{control_plane}, {spread}"), false, spread),
        ] {
            let message =
                format!("0/4 {BEGINS}{reasons}. no new claims to deallocate, preemption: 0/4 {BEGINS}4 No victims");
            assert_eq!(decisive(&message, is_bound), format!("0/4 {BEGINS}{left}"));
        }
    }
}
