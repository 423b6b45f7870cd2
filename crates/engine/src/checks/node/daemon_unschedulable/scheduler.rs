//! Scheduler messages for an unschedulable pod, in readable form.

use crate::knowledge::{Failure, Step};
use crate::lang::Text;
use crate::say;

/// Failure names: a taint that no node row shows, a fault that the row also shows, and a selector mismatch.
const TAINT: &str = "taint";
const NODE: &str = "node";
const SELECTOR: &str = "selector";

/// Meaning of the scheduler's message.
pub(crate) struct Reason {
    pub why: Text,
    pub fix: Text,
    /// The field of the pod that they are about; empty if none is.
    pub field: &'static str,
}

/// Whether the scheduler's message shows that an eligible node is unhealthy.
pub(crate) fn blames_a_node(words: &str) -> bool {
    Step::Placement.failures().any(|failure| [TAINT, NODE].contains(&failure.name.as_str()) && failure.is_in(words))
}

/// Why, and what would help. A pod that is bound to one node does not wait for any other, and that the others do not fit
/// its selector is meant so.
pub(crate) fn decode(words: &str, any_node: bool) -> Reason {
    let counts = |failure: &&Failure| (any_node || failure.name != NODE) && failure.is_in(words);
    let found = || Step::Placement.failures().filter(counts);
    match found().find(|failure| any_node || failure.name != SELECTOR).or_else(|| found().next()) {
        Some(failure) => Reason { why: failure.why(), fix: failure.cure(), field: &failure.setting },
        None => Reason {
            why: say!("the scheduler finds no suitable node"),
            fix: say!("give the pod a node that meets the requirements in the quoted scheduler message"),
            field: "",
        },
    }
}

#[cfg(test)]
mod tests {
    use super::decode;

    #[test]
    fn the_particular_reason_wins_over_the_control_planes_taint() {
        for (words, any_node, why) in [
            (
                "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 Insufficient memory.",
                true,
                "memory",
            ),
            (
                "0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }, 1 node(s) didn't match Pod's node affinity/selector.",
                true,
                "unreachable",
            ),
            (
                "0/4 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules.",
                true,
                "cordoned",
            ),
            (
                "0/4 nodes are available: 1 Insufficient memory, 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector.",
                false,
                "memory",
            ),
            ("0/1 nodes are available: 1 node(s) had untolerated taint {dedicated: db}.", true, "tolerate"),
            (
                "0/3 nodes are available: 1 node(s) had untolerated taint {dedicated: db}, 2 node(s) didn't match Pod's node affinity/selector.",
                false,
                "tolerate",
            ),
            ("something new", true, "no suitable node"),
        ] {
            assert!(decode(words, any_node).why.english().contains(why), "{words}");
        }
    }
}
