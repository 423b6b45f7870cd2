//! Nodes that are down, before Kubernetes marks them NotReady. An old Lease alone may be a wrong clock.

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::node_mounts;
use crate::cluster::kube::leases::late;
use crate::facts::{Fact, Facts, Gap, Settled, Unknown, Why, kinds};
use crate::objects::kube::Lease;
use crate::reads::required;
use crate::say;
use crate::shell::Command;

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
    let tried = facts.each(late(&facts)?.into_iter().take(node_mounts::NODES), |facts, it| {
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
    let summary = say!("node {} is down or cut off: its kubelet neither renews its Lease nor answers", node)
        .with_headline(say!("node {} is down or cut off, though Kubernetes still shows it as Ready", node));
    let remedy = Remedy::proved(say!("check its power, network and kubelet; Kubernetes will mark it NotReady shortly"))
        .step(Command::reads("systemctl status kubelet").on(node));
    let evidence = renewed.map(|at| Evidence::field(&ObjectRef::of::<Lease>(&lease.metadata), "spec.renewTime", at));
    Finding::critical(ObjectRef::node(node), summary, remedy)
        .at([Place::node(node)])
        .since(renewed)
        .evidence(evidence)
        .inferred()
}
