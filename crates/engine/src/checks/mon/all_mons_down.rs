use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::pods::is_lost;
use crate::cluster::mon::{Mon, assigned_nodes, daemon, existed, list, mons, own};
use crate::facts::{Facts, Gap, Settled, both};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// An established cluster has no mon running on any Ready node.
    ///
    /// # What it looks at
    /// Whether any monitor at all is running in an established cluster: pods with `app=rook-ceph-mon` that are Running
    /// on a Ready node. A cluster that is still being created, or is being deleted, is not evaluated here.
    ///
    /// # Why it matters
    /// Everything waits for the monitors: no daemon starts, no client gets a map, and the operator cannot act. The
    /// CephCluster's status is stale.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -l app=rook-ceph-mon -o wide` and `kubectl get nodes`.
    ///
    /// # Fix
    /// In this order: nodes and their clocks, the pod network, the monitor pods, then wait for quorum. mgr, OSDs, PGs,
    /// MDS and consumers follow automatically. Nothing is lost yet: do not restore the quorum by hand, and do not
    /// delete a monitor, its Deployment or its data. Afterwards, check for leftover flags and mounts.
    ///
    /// # References
    /// Rook: Troubleshooting/disaster-recovery; Ceph: rados/troubleshooting/troubleshooting-mon.
    "MON012" "all-mons-down" Mon,
    needs: [Discovery, CephClusters, MonPods, Nodes, Objects],
    breaks: Quorum,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let (mons, nodes) = both(mons(facts), facts.nodes().settled())?;
    let cluster = facts.ceph_cluster()?;
    if cluster.metadata.deletion_timestamp.is_some() {
        return Ok(Answered::NotApplicable("the CephCluster is being deleted"));
    }
    let running = || mons.iter().filter(|mon| mon.runs());
    if !existed(cluster) {
        return Ok(Answered::passed());
    }
    let alive = match nodes {
        Ok(nodes) => running().any(|mon| !mon.node.is_some_and(|node| is_lost(nodes, node))),
        // Pods that do not run prove it without the nodes.
        Err(_) if running().next().is_none() => false,
        Err(unknown) => return Ok(Answered::passed().blind([unknown])),
    };
    Ok(Answered::judged(if alive { Vec::new() } else { vec![finding(facts, cluster, &mons)?] }))
}

fn finding(facts: &Facts<'_>, cluster: &CephCluster, mons: &[Mon<'_>]) -> Result<Finding, Gap> {
    let ns = &facts.cluster()?.ns;
    let assigned = assigned_nodes(facts)?;
    let nodes = mons.iter().filter_map(|mon| mon.node.map(str::to_owned)).chain(assigned.into_values());
    let ids = mons.iter().map(|mon| mon.id);
    let names = if mons.is_empty() { say!("no monitor has a pod") } else { say!("{}", list(ids.clone())) };
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let summary = say!("no monitor is running ({})", names);
    let remedy = Remedy::guided(say!(
        "recover in this order: nodes and clocks, pod network, monitor pods (if manually scaled to 0, scale them to 1, the operator last). Then wait for quorum; mgr, OSDs, PGs, MDS and consumers recover on their own. Nothing is lost yet: do not restore quorum manually, and do not delete any monitor, Deployment or data"
    ));
    let start = format!("kubectl -n {ns} scale deployment -l app=rook-ceph-mon --replicas=1");
    let remedy =
        remedy.steps(mons.is_empty().then(|| Command::changes(start).when("if they were scaled to 0 by hand")));
    let ceph = &cluster.status.ceph;
    let looked = Evidence::field(&object, "status.ceph", format!("{} as of {}", ceph.health, ceph.last_checked));
    Ok(Finding::critical(object, summary, remedy)
        .at(ids.map(daemon).chain(nodes.map(Place::node)))
        .evidence(mons.iter().map(|mon| Evidence::pod_row(mon.pod, ns)))
        .evidence([looked]))
}
