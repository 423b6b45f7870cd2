//! The pods whose requests to Ceph wait.

pub(super) mod daemons;

use std::collections::BTreeSet;

use crate::check::ObjectRef;
use crate::checks::ceph::bucket_claim_pending::unbound;
use crate::checks::csi::mount_hangs::mounts::hanging_nodes;
use crate::checks::opr::reconcile_failing::unfinished_resources;
use crate::cluster::csi::config::is_own;
use crate::cluster::csi::pending_mounts::mounting;
use crate::cluster::csi::pending_pvcs::unprovisioned;
use crate::facts::{Fact, Facts, Gap, Unknown, kinds};
use crate::hop::requester::{Requester, node_plugin, operator, provisioners};
use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;
use crate::reads::{Reads, has_failed};
use crate::status::READY;
use crate::subject::Subject;
use crate::time;

/// The node plugins of so many nodes are tested.
const NODES: usize = 3;
/// So many of the resources that wait for the operator are named.
const RESOURCES: usize = 8;

pub(super) struct Waiting<'s> {
    pub requesters: Vec<Requester<'s>>,
    /// Those of the operator's requests.
    pub resources: Vec<ObjectRef>,
    /// Those on which a pod waits for a CephFS volume.
    pub cephfs_nodes: BTreeSet<&'s str>,
    /// I/O gets no answer, which a fault between two daemons can cause too.
    pub has_hung: bool,
    pub gaps: Vec<Unknown>,
}

/// By the state of the requests, whatever their errors say.
pub(super) fn waiting<'s>(facts: &Facts<'s>) -> Result<Waiting<'s>, Gap> {
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let has_waited = |since| time::older(facts, since, time::FIRST_RETRIES);
    let pvcs = reads.take(unprovisioned(facts)).unwrap_or_default().into_iter();
    let pvcs = pvcs.filter(|(pvc, _)| has_waited(pvc.metadata.creation_timestamp));
    let pvcs = pvcs.filter(|(_, class)| reads.take(is_served_here(facts, class)) == Some(true));
    let drivers = BTreeSet::from_iter(pvcs.map(|(_, class)| class.provisioner.as_str()));
    let pods = reads.take(mounting(facts)).unwrap_or_default().into_iter();
    let pods = pods.filter(|(pod, class)| {
        has_waited(pod.unready_since()) && reads.take(is_served_here(facts, class)) == Some(true)
    });
    let pods = Vec::from_iter(pods.map(|(pod, class)| (pod.spec.node_name.as_str(), family(&class.provisioner))));
    let starting = BTreeSet::from_iter(pods.iter().map(|(node, _)| *node));
    let cephfs_nodes = pods.iter().filter(|(_, family)| *family == Some("cephfs")).map(|(node, _)| *node).collect();
    let resources = [unfinished_resources(facts, &mut reads.failed), unbound(facts)].map(|it| reads.take(it));
    let resources = Vec::from_iter(resources.iter().flatten().flatten().filter_map(Subject::to_object).take(RESOURCES));
    let status = reads.take(facts.ceph_cluster()).map(|it| &it.status);
    let is_reconciling =
        status.is_some_and(|it| !READY.contains(&it.phase.as_str()) || it.ceph.details.contains_key("error"));

    let mut requesters =
        Vec::from_iter(drivers.into_iter().filter_map(|it| reads.take(provisioners(facts, it))).flatten());
    if is_reconciling || !resources.is_empty() {
        requesters.extend(reads.take(operator(facts)).flatten());
    }
    // The Service rules of a node that has just booted may not be there yet.
    requesters.retain(|it| !it.pod.has_started_within(time::FIRST_RETRIES));
    let (hanging, mut gaps) = reads.take(hanging_nodes(facts)).unwrap_or_default();
    let nodes = hanging.iter().chain(starting.difference(&hanging)).take(NODES);
    requesters.extend(nodes.filter_map(|node| reads.take(node_plugin(facts, node))?));
    gaps.extend(std::mem::take(&mut reads.failed).into_iter().filter(|it| has_failed(it) || is_of_pvc(it)));
    reads.finish(Waiting { requesters, resources, cephfs_nodes, has_hung: !hanging.is_empty(), gaps })
}

/// PVCs are opened only if the table shows them as Pending, so this gap hides a request.
pub(super) fn is_of_pvc(gap: &Unknown) -> bool {
    matches!(gap.fact, Fact::List { kind, .. } if kind == kinds::CLAIM)
}

/// Whether its driver connects to this cluster's daemons. That of NFS connects to a gateway.
fn is_served_here(facts: &Facts<'_>, class: &StorageClass) -> Result<bool, Gap> {
    let id = class.parameters.get("clusterID").filter(|_| family(&class.provisioner) != Some("nfs"));
    id.map_or(Ok(false), |id| is_own(facts, id))
}
