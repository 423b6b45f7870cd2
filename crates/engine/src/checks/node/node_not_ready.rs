pub(crate) mod unreachable;

use std::collections::BTreeSet;

use super::cni_not_ready::is_of_network;
use super::drain_blocked::is_out_of_service;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::pods::bound_to;
use crate::cluster::node::unplaced;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::objects::kube::{Condition, Node, condition};
use crate::products::kubernetes::NEEDS_CGROUP_V2;
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// A node is off or unreachable, or its kubelet is down or reports NotReady.
    ///
    /// # What it looks at
    /// The Ready condition of every node, how long it has not been True, and which Ceph daemons the node hosts.
    ///
    /// # Why it matters
    /// With `Unknown` the node is off, cut off, or its kubelet is dead; with `False` the kubelet is alive and reports
    /// what is missing. Monitors and OSDs on host paths are tied to their node and come back only with it. Two monitors
    /// on one lost node can cost the quorum. A node that is only cut off may still be running its daemons, so nothing
    /// may be rebuilt in its place until it is confirmed to be off.
    ///
    /// # Confirm by hand
    /// `kubectl describe node <node>`, then the console of the machine: `systemctl status kubelet`,
    /// `journalctl -u kubelet`.
    ///
    /// # Fix
    /// Bring the node back: power, network, kubelet. Only if it is lost for good: confirm that it is off, and give it
    /// the taint `node.kubernetes.io/out-of-service`. If all PGs are active, the remedy then has the steps that remove it.
    ///
    /// # References
    /// Kubernetes: Architecture, Nodes, "Node status"; Rook:
    /// Storage-Configuration/Block-Storage-RBD/block-storage, on the loss of a node; Troubleshooting/disaster-recovery, "Restoring Mon Quorum".
    "NODE001" "node-not-ready" Node,
    needs: [Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: NodeUp,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let down: Vec<&NodeRow> = facts.nodes()?.iter().filter(|row| !row.is_ready()).collect();
    let mut gaps = Vec::new();
    let late = known(unreachable::leases(facts).settled()?, &mut gaps).unwrap_or_default();
    gaps.extend(late.undecided.into_iter().map(|(_, unknown)| unknown));
    let unreachable: Vec<Finding> = late.down.into_iter().map(unreachable::finding).collect();
    if down.is_empty() {
        return Ok(Answered::judged(unreachable).blind(gaps));
    }
    let objects = facts.each(down.iter().copied(), |facts, row| facts.object::<Node>("", &row.name));
    let ((pods, waiting), objects) = both(both(rook_pods(facts), unplaced(facts)), objects)?;
    let findings = down.iter().map(|row| {
        let node = objects.seen.iter().find(|(seen, _)| seen.name == row.name).and_then(|(_, node)| *node);
        let ready = node.and_then(|node| condition(&node.status.conditions, "Ready"));
        // Pods that were deleted off a lost node wait for it under new names.
        let host = node.and_then(|node| node.metadata.labels.get("kubernetes.io/hostname")).unwrap_or(&row.name);
        let bound = waiting.seen.iter().filter(|(_, pod)| bound_to(pod) == Some(host)).map(|(row, _)| *row);
        let pods = pods.rows.iter().copied().filter(|pod| pod.node == row.name).chain(bound);
        let is_fenced = node.is_some_and(is_out_of_service);
        let finding = finding(row, ready, is_fenced, pods.filter_map(daemon_of).collect());
        // Someone marked it as powered off, and it hosted nothing.
        let is_known = is_fenced && finding.severity == Severity::Warning;
        let finding = if is_known { Finding { severity: Severity::Info, ..finding } } else { finding };
        Ok(if may_need_cgroup_v2(row, facts.nodes()?) { with_cgroups(finding, row) } else { finding })
    });
    let findings = findings.collect::<Result<Vec<Finding>, Gap>>()?;
    Ok(Answered::judged([findings, unreachable].concat()).blind(waiting.blind).blind(objects.blind).blind(gaps))
}

/// Whether the other kubelets were upgraded past the release that refuses cgroup v1, and this node's, which last reported
/// an older one, stayed away.
fn may_need_cgroup_v2(row: &NodeRow, nodes: &[NodeRow]) -> bool {
    let refuses = |row: &NodeRow| minor(&row.version).is_some_and(|version| version >= NEEDS_CGROUP_V2);
    !refuses(row) && nodes.iter().any(|node| node.is_ready() && refuses(node))
}

fn with_cgroups(finding: Finding, row: &NodeRow) -> Finding {
    let (major, minor) = NEEDS_CGROUP_V2;
    let remedy = Remedy {
        summary: say!(
            "if its kubelet was just upgraded, check the host's cgroups first: as of Kubernetes {} it does not start with cgroup v1 (stat -fc %T /sys/fs/cgroup prints tmpfs, not cgroup2fs); boot the host with cgroup v2, or set failCgroupV1 to false in the kubelet configuration for now. Otherwise: {}",
            format!("{major}.{minor}"),
            finding.remedy.summary
        ),
        ..finding.remedy.clone()
    };
    let version = Evidence::field(&ObjectRef::node(&row.name), "status.nodeInfo.kubeletVersion", &row.version);
    Finding { remedy, ..finding }.evidence([version])
}

/// The unit of systemd that runs the kubelet. k3s and RKE2 run the container runtime in it, too.
fn unit(row: &NodeRow) -> &'static str {
    let is_server = row.roles.contains("control-plane") || row.roles.contains("etcd");
    match (row.version.contains("+k3s"), row.version.contains("+rke2"), is_server) {
        (true, _, true) => "k3s",
        (true, _, false) => "k3s-agent",
        (_, true, true) => "rke2-server",
        (_, true, false) => "rke2-agent",
        _ => "kubelet",
    }
}

/// The command that restarts the container runtime of a node.
pub(super) fn restart_runtime(row: &NodeRow) -> Command {
    match unit(row) {
        "kubelet" => Command::disrupts("systemctl restart containerd").on(&row.name).note("with CRI-O restart crio"),
        unit => Command::disrupts(format!("systemctl restart {unit}")).on(&row.name),
    }
}

/// A kubelet that says `False` lives, and so does its node.
fn remedy(row: &NodeRow, ready: Option<&Condition>, is_fenced: bool) -> Remedy {
    let (name, unit) = (&row.name, unit(row));
    let remedy = Remedy::proved(say!(
        "bring {} back (power, network, kubelet); replace its daemons only once it is confirmed to be off for good",
        name
    ));
    let restart = Command::disrupts(format!("systemctl restart {unit}")).on(name);
    let remedy = match ready.filter(|ready| ready.status == "False") {
        Some(ready) if is_of_network(ready) => remedy,
        Some(ready) if ["container runtime", "PLEG"].iter().any(|words| ready.message.contains(words)) => {
            remedy.step(restart_runtime(row).when("if the container runtime is down or hangs"))
        }
        Some(_) => remedy.step(restart.when("when what the kubelet names is repaired")),
        None if is_fenced => remedy.step(restart.when("if the host answers")),
        None => remedy.step(restart.when("if the host answers")).step(
            Command::disrupts(format!(
                "kubectl taint node {name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
            ))
            .when("only if it is proved to be powered off, so that its pods and volumes can move"),
        ),
    };
    remedy.step(Command::reads(format!("journalctl -u {unit} -n 50")).on(name))
}

fn finding(row: &NodeRow, ready: Option<&Condition>, is_fenced: bool, daemons: BTreeSet<Place>) -> Finding {
    let object = ObjectRef::node(&row.name);
    let carried: Vec<&str> = daemons
        .iter()
        .filter_map(|place| if let Place::Daemon(name) = place { Some(name.as_str()) } else { None })
        .collect();
    let summary = match carried.is_empty() {
        true => say!("node {} is not Ready", row.name),
        false => say!("node {} is not Ready; it was running {}", row.name, carried.join(", ")),
    };
    let severity = if carried.is_empty() { Severity::Warning } else { Severity::Critical };
    let remedy = remedy(row, ready, is_fenced);
    let evidence = match ready {
        Some(ready) => {
            let excerpt = format!("{}, {}: {}", ready.status, ready.reason, ready.message);
            Evidence::field(&object, "status.conditions[Ready]", excerpt).at(ready.last_transition_time)
        }
        None => Evidence::field(&object, "status", &row.status),
    };
    let lives = ready.is_some_and(is_of_network);
    Finding::new(severity, object, summary, remedy)
        .denies(if lives { State::NodeReady } else { State::NodeUp })
        .at(daemons.into_iter().chain([Place::node(&row.name)]))
        .since(ready.and_then(|ready| ready.last_transition_time))
        .evidence([evidence])
}
