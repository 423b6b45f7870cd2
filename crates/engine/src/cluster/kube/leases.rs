//! The Leases of nodes, which show that a kubelet has stopped before its Ready condition does.

use jiff::Timestamp;

use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Lease;
use crate::reads::if_available;
use crate::time;

/// `renewTime` is by the node's clock, which may be behind. `managedFields` has the API server's; without it the time is unknown.
fn renewed(lease: &Lease) -> Option<Timestamp> {
    lease
        .metadata
        .managed_fields
        .iter()
        .filter_map(|it| it.time)
        .max()
        .map(|at| at.max(lease.spec.renew_time.unwrap_or(at)))
}

/// The Leases of Ready nodes that have missed a renewal.
pub(crate) fn late<'s>(facts: &Facts<'s>) -> Result<Vec<&'s Lease>, Gap> {
    let (leases, nodes) = if_available(both(facts.node_leases(), facts.nodes()))?.unwrap_or_default();
    let newest = leases.iter().filter_map(renewed).max();
    let is_late = |lease: &&Lease| {
        let is_behind =
            newest.zip(renewed(lease)).is_some_and(|(newest, own)| newest.duration_since(own) > time::FIRST_RETRIES);
        is_behind
            && time::older(facts, renewed(lease), time::FIRST_RETRIES)
            && nodes.iter().any(|it| it.name == lease.metadata.name && it.is_ready())
    };
    Ok(leases.iter().filter(is_late).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lease_from_a_slow_clock_was_renewed_at_the_time_of_the_api_server() {
        let lease = |managed: serde_json::Value| -> Lease {
            let spec = serde_json::json!({"renewTime": "2026-01-01T00:00:00Z"});
            serde_json::from_value(serde_json::json!({"metadata": {"managedFields": managed}, "spec": spec})).unwrap()
        };
        let slow = lease(serde_json::json!([{"time": "2026-01-01T00:01:12Z"}]));
        assert_eq!(renewed(&slow), "2026-01-01T00:01:12Z".parse().ok());
        assert_eq!(renewed(&lease(serde_json::json!([]))), None);
    }
}
