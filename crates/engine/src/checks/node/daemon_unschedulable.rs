mod gone_host;
mod labels;
mod old_pod;
mod requests;
mod scheduler;

use self::gone_host::osd_without_node;
use self::old_pod::held;
use self::scheduler::{Reason, decode};
use crate::action::Mutation;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::{scheduler_evidence, unschedulable};
use crate::cluster::node::hostnames::{BoundNode, bound_node};
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::node::unplaced;
use crate::cluster::rook::daemons::daemon_of;
use crate::cure::taints;
use crate::cure::taints::Tainted;
use crate::cure::workloads::setting::Field;
use crate::cure::workloads::{placement, setting};
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Pod;
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::status;
use crate::subject::Subject;

/// Name prefix of the OSD prepare job pods.
const PREPARE: &str = "rook-ceph-osd-prepare-";

check! {
    /// # What it finds
    /// A Rook pod stays Pending because no node fits.
    ///
    /// # What it looks at
    /// Rook pods that cannot be scheduled, with the scheduler's own message: taints, affinity, node selector,
    /// resources, volumes, ports, and a node that no longer exists. Monitors are covered by MON006, and CSI pods that
    /// lack a free host port by CSI004 or CSI005; they are not reported here. Pods waiting for a device set's PVC are
    /// nested under OSD012.
    ///
    /// # Why it matters
    /// A pod that stays unschedulable will not start on its own: the message shows what would have to change,
    /// and each rejected node is counted once. An update can block itself: the new pod needs the place (node, port,
    /// capacity) of the old one, which stays until the new one is Ready.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`, the event FailedScheduling.
    ///
    /// # Fix
    /// If a request, a node affinity or selector, or a missing toleration keeps it off every node, `fix` corrects that where it
    /// is set. Otherwise: bring the node back or uncordon it, label it, free or add memory and CPU, bind the PVC. If the old pod of the same Deployment is in
    /// the way, scale its ReplicaSet down, and have the Deployment replace its pods with the Recreate strategy. The
    /// ceph-csi-operator has done so for the CSI controllers since 0.4.1.
    ///
    /// If an OSD's node is gone and new nodes without OSDs have joined, look for its disk there first, and point the
    /// OSD's `nodeSelector` at the node that has it.
    ///
    /// # References
    /// Kubernetes: Scheduling, "Assigning Pods to Nodes" and "Taints and Tolerations"; Rook: CRDs/Cluster,
    /// "Placement Configuration Settings".
    "NODE008" "daemon-unschedulable" Node,
    needs: [Discovery, CephClusters, Operators, DaemonSets, Nodes, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, Objects],
    breaks: Placed,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (pods, nodes) = both(unplaced(facts), facts.nodes())?;
    let planned = in_maintenance(facts)?;
    let mut findings = Vec::new();
    for (row, pod) in &pods.seen {
        let Some(words) = unschedulable(pod).filter(|words| !is_owned(row, &words.message)) else { continue };
        let bound = bound_node(facts, pod)?;
        let waits = bound.as_ref().is_some_and(|node| planned.contains(node.name.as_str()));
        // Waiting does not remove a taint.
        let tainted = taints::on_bound_node(facts, pod, &words.message)?;
        if tainted.is_some() || waits || !status::is_in_progress(facts, &Subject::pod(row))? {
            let named = taints::named(facts, pod, &words.message)?;
            let reason = reason(bound.as_ref(), &named, nodes);
            let wanted = wanted_nodes(bound.as_ref(), &named, nodes);
            let asks_for_labels = reason.field == "affinity" && named.contains("node affinity/selector");
            let unmet = if asks_for_labels && bound.is_none() { labels::unmet(facts, pod)? } else { None };
            let too_large = if reason.field == "resources" { requests::unmet(facts, pod)? } else { None };
            let held = held(facts, row, pod, &words.message)?;
            let is_own_setting = held.is_none() && tainted.is_none() && !waits;
            let fix = if is_own_setting { placement::fix(facts, pod, &words.message)? } else { None };
            let (reason, commands, more) = match (held, tainted) {
                (Some(held), _) => (held.reason, held.commands, held.evidence),
                (None, Some(Tainted { cause, remedy, evidence })) => {
                    (Reason { why: cause, fix: remedy.summary, field: "" }, remedy.steps, vec![evidence])
                }
                (None, None) => {
                    let (reason, labelled) = unmet.unwrap_or((too_large.unwrap_or(reason), None));
                    let commands = labelled.into_iter().chain(cures(facts, pod, &reason, &wanted, nodes)?).collect();
                    (reason, commands, Vec::new())
                }
            };
            let set_in = if fix.is_some() { None } else { setting::place(facts, pod, reason.field)? };
            let summary = Summary::quoting(say!("pod {} is Pending", row.name), &reason.why);
            let gone = bound.filter(|it| it.is_gone).map(|it| osd_without_node(facts, row, pod, &it.name));
            let (summary, remedy) = match gone.transpose()?.flatten() {
                Some((summary, remedy)) => (summary.into(), remedy),
                None => (summary, remedy(reason, set_in).steps(commands)),
            };
            let found = Finding::warning(ObjectRef::pod(pod), summary, remedy)
                .at(wanted)
                .at(daemon_of(row))
                .since(words.last_transition_time)
                .evidence([scheduler_evidence(pod, words).at(words.last_transition_time)])
                .evidence(more);
            let found = match fix {
                Some((fix, obstacle)) => fix.add_to(found, obstacle.condition()),
                None => found,
            };
            // Without its job, no disk on a node becomes an OSD; with no jobs, the cluster has none. A job waiting for its
            // PVC has no disk yet, which OSD012 reports.
            let waits_for_pvc = words.message.to_lowercase().contains("persistentvolumeclaim");
            let found = match row.name.starts_with(PREPARE) && !waits_for_pvc {
                true if facts.osd_pods()?.is_empty() => found.denies(State::OsdsMade),
                true => found.denies(State::Disks),
                false => found,
            };
            findings.push(if waits { Finding { severity: Severity::Info, ..found } } else { found });
        }
    }
    Ok(Answered::judged(findings).blind(pods.blind))
}

/// Whether a check knows more of this pod.
fn is_owned(row: &PodRow, words: &str) -> bool {
    let is_mon = row.name.starts_with("rook-ceph-mon-");
    let is_csi = row.name.contains("csi");
    is_mon || (is_csi && words.contains("free ports"))
}

/// The commands that would let a pod have a node, each if that is what is wanted.
fn cures(
    facts: &Facts<'_>,
    pod: &Pod,
    reason: &Reason,
    wanted: &[Place],
    nodes: &[NodeRow],
) -> Result<Vec<Command>, Gap> {
    if ["affinity", "tolerations", "resources"].contains(&reason.field) {
        let edit = setting::editor(facts, pod, Field::NodeAffinity)?;
        return Ok(edit.map(|edit| edit.when(format!("to change its {}", reason.field))).into_iter().collect());
    }
    let cordoned = nodes.iter().filter(|node| node.is_ready() && node.is_cordoned());
    let cordoned = cordoned.filter(|node| wanted.contains(&Place::node(&node.name)));
    Ok(cordoned
        .take(3)
        .map(|node| Command::from(Mutation::uncordon(&node.name)).when("if no maintenance is going on"))
        .collect())
}

/// `set_in` is where the field that keeps the pod from the nodes is set.
fn remedy(reason: Reason, set_in: Option<Text>) -> Remedy {
    let fix = match set_in {
        Some(place) => say!("{} (where its {} is set: {})", reason.fix, reason.field, place),
        None => reason.fix,
    };
    // A port that two want may be declared by mistake.
    Remedy::guided(fix).tested_if(reason.field != "hostNetwork")
}

/// A pod that is bound to a node waits for that one, whatever the others lack.
fn reason(bound: Option<&BoundNode>, words: &str, nodes: &[NodeRow]) -> Reason {
    let Some(bound) = bound else { return decode(words, true) };
    let (why, fix) = match nodes.iter().find(|node| node.name == bound.name) {
        None if bound.is_gone => (
            say!("it is pinned to {}, but no node has that name", bound.name),
            say!(
                "bring that node back under the same name; only if it is gone for good, replace the daemon following Rook's procedure"
            ),
        ),
        Some(node) if !node.is_ready() => (say!("its node {} is not Ready", node.name), say!("bring the node back")),
        Some(node) if node.is_cordoned() => {
            (say!("its node {} is cordoned", node.name), say!("uncordon the node if no maintenance is in progress"))
        }
        _ => return decode(words, false),
    };
    Reason { why, fix, field: "" }
}

/// Where the pod would be: the node that it is bound to, else those that would have to come back to take it.
fn wanted_nodes(bound: Option<&BoundNode>, words: &str, nodes: &[NodeRow]) -> Vec<Place> {
    if let Some(node) = bound {
        return vec![Place::node(&node.name)];
    }
    let lost =
        ["node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready"].iter().any(|taint| words.contains(taint));
    let cordoned = words.contains("were unschedulable") || words.contains("node.kubernetes.io/unschedulable");
    let no_network = words.contains("node.kubernetes.io/network-unavailable");
    // No row shows which node has no network: NODE007 finds it.
    let missing = nodes.iter().filter(|node| {
        (no_network && node.is_ready()) || (lost && !node.is_ready()) || (cordoned && node.is_cordoned())
    });
    missing.map(|node| Place::node(&node.name)).collect()
}
