use serde_json::json;

use crate::action::Mutation;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::mon::{Mon, list, majority, mons, own, places, wanted_count};
use crate::cluster::names::grouped;
use crate::cluster::rook::operator;
use crate::cure::commands::patch_spec;
use crate::facts::tables::NodeRow;
use crate::facts::{Cluster, Facts, Gap, both, optional};
use crate::objects::kube::condition;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The mons are too few or even in number, or too many share a node.
    ///
    /// # What it looks at
    /// How many monitors the CephCluster specifies (`spec.mon.count`) and has, and which nodes they are on: an even
    /// number, a single one, fewer than specified, or so many on one node that losing it loses quorum. A cluster with
    /// fewer than three nodes for pods is a test cluster: there this is informational only.
    ///
    /// # Why it matters
    /// A quorum needs more than half. One monitor is a single point of failure; two stop when one stops; four tolerate
    /// no more failures than three; two of three on one node go down with that node.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -l app=rook-ceph-mon -o wide` and `spec.mon` in the CephCluster. For two nodes with a
    /// floating monitor (`app=rook-ceph-floating-mon`, ConfigMap `drbd-configure`), the underlying DRBD is not
    /// observable from the API: on both hosts run `lsmod | grep drbd`, `drbdadm status r0` and `nc -zv <peer> 7794`;
    /// before the monitor starts, the role must be Secondary on both.
    ///
    /// # Fix
    /// Three monitors (five with many nodes) on as many nodes, and `allowMultiplePerNode: false`; Rook adds and moves
    /// them automatically, one at a time, while the quorum holds.
    ///
    /// # References
    /// Rook: CRDs/Cluster/ceph-cluster-crd, "Mon Settings"; cluster-test.yaml specifies one by design.
    "MON008" "mon-count-unsafe" Mon,
    needs: [Discovery, CephClusters, MonPods, Nodes],
    breaks: MonSpare,
    is_risk: true,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let here = own(facts)?;
    let (mons, nodes) = both(mons(facts), facts.nodes())?;
    let cluster = facts.ceph_cluster()?;
    let wanted = wanted_count(cluster);
    let small = serving(nodes, &mons) < 3;
    let severity = if small { Severity::Info } else { Severity::Warning };
    let per_node = grouped(mons.iter().filter_map(|mon| Some((mon.node?, mon.id))));
    // The count is not final during cluster creation or a failover.
    let settled = cluster.status.phase == "Ready" && !mons.is_empty();
    let crowded = per_node.iter().filter(|(_, ids)| ids.len() > 1 && mons.len() - ids.len() < majority(mons.len()));

    let mut findings: Vec<Finding> = number(here, wanted, severity).into_iter().collect();
    if settled && mons.len() < wanted {
        // A monitor whose Deployment cannot create its pod is down, not missing.
        let deployments = optional(facts.fresh().mon_deployments())?.unwrap_or_default();
        let refused = deployments
            .iter()
            .filter(|it| it.status.replicas == 0 && condition(&it.status.conditions, "ReplicaFailure").is_some());
        let has = mons.len() + refused.filter(|it| !it.metadata.name.ends_with("-canary")).count();
        findings.extend((has < wanted).then(|| missing(here, nodes, has, wanted, severity)));
    }
    let allow = cluster.spec.mon.allow_multiple_per_node;
    findings.extend(crowded.map(|(node, ids)| together(here, allow, node, ids, mons.len(), severity)));
    Ok(Answered::judged(findings))
}

/// How many nodes take ordinary pods. A row shows no taints: a control plane takes them if it is a worker too, if a
/// monitor is there, or if there is nothing else (compact clusters, k3s, Talos).
fn serving(nodes: &[NodeRow], mons: &[Mon<'_>]) -> usize {
    let has = |node: &NodeRow, wanted: &[&str]| node.roles.split(',').any(|role| wanted.contains(&role));
    let is_control = |node: &NodeRow| has(node, &["control-plane", "master"]) && !has(node, &["worker"]);
    if nodes.iter().all(is_control) {
        return nodes.len();
    }
    let hosts = |node: &NodeRow| mons.iter().any(|mon| mon.node == Some(node.name.as_str()));
    nodes.iter().filter(|node| !is_control(node) || hosts(node)).count()
}

fn number(cluster: &Cluster, wanted: usize, severity: Severity) -> Option<Finding> {
    let (risk, severity) = match wanted {
        1 => (say!("a single monitor: losing it takes the cluster down"), severity),
        2 => (say!("two monitors: losing either takes the cluster down"), severity),
        even if even % 2 == 0 => (say!("one fewer monitor tolerates just as many failures"), Severity::Info),
        _ => return None,
    };
    let summary = say!("the CephCluster requests {} monitor(s): {}", wanted, risk);
    let count = if wanted < 3 { 3 } else { wanted - 1 };
    let remedy = spread(severity, [patch_spec(cluster, json!({"mon": {"count": count}}))]);
    Some(finding(cluster, "count", summary, severity, remedy, ("spec.mon.count", wanted)))
}

fn missing(cluster: &Cluster, nodes: &[NodeRow], has: usize, wanted: usize, severity: Severity) -> Finding {
    let summary = say!("the cluster has {} of the desired {} monitors", has, wanted);
    let remedy = Remedy::advice(say!(
        "give the missing monitor a node that is Ready, not cordoned, allowed by spec.placement and has no monitor yet. Rook then adds it automatically while the others are in quorum"
    ));
    let cordoned = nodes.iter().filter(|node| node.is_cordoned()).take(3);
    let uncordon = cordoned.map(|node| Command::from(Mutation::uncordon(&node.name)));
    let remedy = remedy.steps(uncordon.map(|it| it.when("when the work on this node is over")));

    finding(cluster, "missing", summary, severity, remedy, ("spec.mon.count", wanted))
}

fn together(cluster: &Cluster, allow: bool, node: &str, ids: &[&str], total: usize, severity: Severity) -> Finding {
    let names = list(ids.iter().copied());
    let summary = say!("{} of {} monitors ({}) are on node {}: losing it breaks quorum", ids.len(), total, names, node);
    let forbid = allow.then(|| patch_spec(cluster, json!({"mon": {"allowMultiplePerNode": false}})));
    // Rook stops the mon that it moves, and one of two is no quorum.
    let steps = forbid.into_iter().chain([operator::restart(&cluster.operator_ns)]);
    let remedy = spread(severity, steps.filter(|_| total >= 3));
    finding(cluster, node, summary, severity, remedy, ("spec.mon.allowMultiplePerNode", allow))
        .at(ids.iter().flat_map(|id| places(id, Some(node))))
}

/// An info finding may lack the nodes for its fix.
fn spread(severity: Severity, commands: impl IntoIterator<Item = Command>) -> Remedy {
    let remedy = Remedy::guided(say!(
        "run three monitors (five if you have many nodes) on as many nodes, with allowMultiplePerNode false; Rook adds and moves them one at a time while quorum holds"
    ));
    remedy.steps(commands.into_iter().map(|command| match severity {
        Severity::Info => command.when("if there is a node for each monitor"),
        _ => command,
    }))
}

fn finding(
    cluster: &Cluster,
    detail: &str,
    summary: Text,
    severity: Severity,
    remedy: Remedy,
    (field, value): (&str, impl std::fmt::Display),
) -> Finding {
    let object = ObjectRef::cluster(cluster);
    let evidence = [Evidence::field(&object, field, value)];
    Finding::new(severity, object, summary, remedy).detail(detail).evidence(evidence)
}
