//! Nodes that are down, before Kubernetes marks them NotReady. An old Lease alone may be a wrong clock.

use jiff::Timestamp;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::common::age::older;
use crate::checks::common::node_mounts;
use crate::facts::{Fact, Facts, Gap, Settled, Unknown, Why, both, kinds};
use crate::objects::kube::Lease;
use crate::reads::{if_available, required};
use crate::shell::Command;
use crate::{say, time};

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
#[derive(Default)]
pub(crate) struct Late<'s> {
    /// Their kubelet does not answer either.
    pub down: Vec<&'s Lease>,
    /// With the failed read that would have tested their kubelet.
    pub undecided: Vec<(&'s Lease, Unknown)>,
}

pub(crate) fn leases<'s>(facts: &Facts<'s>) -> Result<Late<'s>, Gap> {
    let facts = facts.fresh();
    let Some((leases, nodes)) = if_available(both(facts.node_leases(), facts.nodes()))? else {
        return Ok(Late::default());
    };
    let newest = leases.iter().filter_map(renewed).max();
    let is_late = |lease: &&Lease| {
        let is_behind =
            newest.zip(renewed(lease)).is_some_and(|(newest, own)| newest.duration_since(own) > time::FIRST_RETRIES);
        is_behind
            && older(&facts, renewed(lease), time::FIRST_RETRIES)
            && nodes.iter().any(|it| it.name == lease.metadata.name && it.is_ready())
    };
    let tried = facts.each(leases.iter().filter(is_late).take(node_mounts::NODES), |facts, it| {
        required(node_mounts::on_node(facts, &it.metadata.name), kinds::NODE, "", &it.metadata.name).settled()
    })?;
    // Only the inspection goes through the kubelet.
    let is_unanswered = |Unknown { fact, why }: &Unknown| {
        matches!(fact, Fact::Socket { .. }) && (*why == Why::Timeout || why.to_string().contains("dial tcp"))
    };
    let unread = tried.seen.into_iter().filter_map(|(lease, read)| Some((lease, read.err()?)));
    let (down, undecided): (Vec<_>, Vec<_>) = unread.partition(|(_, it)| is_unanswered(it));
    Ok(Late { down: down.into_iter().map(|(lease, _)| lease).collect(), undecided })
}

pub(crate) fn finding(lease: &Lease) -> Finding {
    let (node, renewed) = (&lease.metadata.name, lease.spec.renew_time);
    let summary = say!("node {} is down or cut off: its kubelet neither renews its Lease nor answers", node);
    let remedy = Remedy::proved(say!("check its power, network and kubelet; Kubernetes will mark it NotReady shortly"))
        .step(Command::reads("systemctl status kubelet").on(node));
    let evidence = renewed.map(|at| Evidence::field(&ObjectRef::of::<Lease>(&lease.metadata), "spec.renewTime", at));
    Finding::critical(ObjectRef::node(node), summary, remedy)
        .at([Place::node(node)])
        .since(renewed)
        .evidence(evidence)
        .inferred()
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
