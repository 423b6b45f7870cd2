use std::collections::BTreeMap;

use crate::check;
use crate::check::Basis;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::csi::delete_pods;
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cure::known::{named_by, remedy_of};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::findings::about;
use crate::knowledge::Step;
use crate::lang::listed;
use crate::objects::csi_addons::CsiAddonsNode;
use crate::objects::kube::Pod;
use crate::say;
use crate::time::is_young;

check! {
    /// # What it finds
    /// The CSI-Addons controller has no connection to a sidecar.
    ///
    /// # What it looks at
    /// The CSIAddonsNodes in the operator's namespace: those that are `Failed` or `Retrying`, with the controller's
    /// message decoded; those that the controller never processed; and `csi-addons` sidecars that have run for minutes
    /// and have none. If CSI-Addons is not installed, the check does not apply.
    ///
    /// # Why it matters
    /// Volumes are created and mounted without CSI-Addons. But space reclamation, network fencing of a lost node, key
    /// rotation and replication use these connections; after three attempts the controller deletes the object, so a
    /// missing one means the same as a failed one.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get csiaddonsnodes`, and the log of `csi-addons-controller-manager`.
    ///
    /// # Fix
    /// Depending on the message: allow the controller through the NetworkPolicies to the sidecar's port, give the
    /// sidecar's ServiceAccount permission to create TokenReviews, or bring both sides to the same version. Then delete
    /// the sidecar's pod or the CSIAddonsNode: it is recreated. If that pod is a node plugin, first stop the pods with
    /// ceph-fuse or rbd-nbd mounts there, which die with it.
    ///
    /// # References
    /// kubernetes-csi-addons: docs/csiaddonsnode.md, internal/controller/csiaddons/csiaddonsnode_controller.go,
    /// internal/kubernetes/token/grpc.go.
    "CSI014" "csi-addons-node-failed" Csi,
    needs: [Discovery, CsiDeployments, DaemonSets, CsiPods, Objects, Logs, Operators],
    breaks: Addons,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.operator_ns.as_str();
    let nodes = facts.list::<CsiAddonsNode>(Some(ns), Select::all());
    let (nodes, (plugins, rows)) = both(nodes, both(plugins(facts), facts.csi_pods()))?;
    let mut groups: BTreeMap<_, Vec<&CsiAddonsNode>> = BTreeMap::new();
    let mut untouched = Vec::new();
    for node in nodes.iter().filter(|node| node.metadata.deletion_timestamp.is_none()) {
        let row = node.pod().and_then(|pod| rows.iter().find(|row| row.name == pod));
        match node.status.state.as_str() {
            // The first attempts may come before the sidecar is listening.
            "Failed" | "Retrying" if !row.is_some_and(PodRow::is_new) => {
                let failure = Step::AddonsConnection.failure(&node.status.message);
                groups.entry(failure.map(|it| it.why().english())).or_default().push(node);
            }
            "" if !is_young(facts, node.metadata.creation_timestamp) => untouched.push(node),
            _ => {}
        }
    }
    let mut findings: Vec<Finding> = groups.values().filter_map(|nodes| failed(facts, nodes, &plugins, rows)).collect();
    findings.extend(ignored(&untouched));
    let opened = facts.each(unregistered(nodes, &plugins, rows), |facts, (_, row)| facts.pod(ns, &row.name))?;
    // Ready for so long that its sidecar should have registered.
    let is_settled = |pod: &Pod| pod.is_ready() && !is_young(facts, pod.ready_since());
    let lacking: Vec<_> = opened.seen.iter().filter(|(_, pod)| is_settled(pod)).map(|(lacking, _)| *lacking).collect();
    findings.extend(missing(facts, &lacking)?);
    Ok(Answered::judged(findings).blind(opened.blind))
}

fn objects(nodes: &[&CsiAddonsNode]) -> Vec<ObjectRef> {
    nodes.iter().map(|node| ObjectRef::of::<CsiAddonsNode>(&node.metadata)).collect()
}

fn failed(facts: &Facts<'_>, nodes: &[&CsiAddonsNode], plugins: &[Plugin<'_>], rows: &[PodRow]) -> Option<Finding> {
    let objects = objects(nodes);
    let (first, message) = (objects.first()?, &nodes.first()?.status.message);
    let (why, remedy) = match Step::AddonsConnection.failure(message) {
        Some(failure) => {
            (failure.why(), Remedy { basis: Basis::Tested, ..remedy_of(failure, &named_by(facts, first)) })
        }
        None => (say!("{}", message), Remedy::open(say!("fix the quoted error"))),
    };
    let summary = match nodes.len() {
        1 => Summary::quoting(say!("CSI-Addons cannot reach the sidecar of {}", first.name), &why),
        count => {
            Summary::quoting(say!("CSI-Addons cannot reach {} sidecars, including that of {}", count, first.name), &why)
        }
    };
    let pods = nodes.iter().filter_map(|node| rows.iter().find(|row| node.pod() == Some(row.name.as_str())));
    let pods = pods.filter_map(|row| Some((plugins.iter().find(|plugin| plugin.owns(row))?, row)));
    let states = nodes.iter().zip(&objects).take(4).map(|(node, object)| {
        Evidence::field(object, "status", format!("{}: {}", node.status.state, node.status.message))
    });
    let (places, pods): (Vec<_>, Vec<_>) =
        pods.map(|(plugin, row)| (Place::node(&row.node), plugin.pod_object(row))).unzip();
    Some(about(Severity::Warning, &objects, summary, remedy)?.evidence(states).at(places).also(pods))
}

/// Sidecars wait for a controller that was never installed: CSI-Addons is enabled but unused.
fn ignored(nodes: &[&CsiAddonsNode]) -> Option<Finding> {
    let objects = objects(nodes);
    let summary = say!("no CSI-Addons controller has picked up {} sidecars: nothing uses them", nodes.len());
    let remedy = Remedy::advice(say!(
        "install the CSI-Addons controller, or disable the sidecars. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
    ));
    let evidence = Evidence::field(objects.first()?, "status.state", "none");
    Some(about(Severity::Info, &objects, summary, remedy)?.detail("ignored").evidence([evidence]))
}

/// Sidecars that run and have no CSIAddonsNode.
fn unregistered<'s>(
    nodes: &[CsiAddonsNode],
    plugins: &[Plugin<'s>],
    rows: &'s [PodRow],
) -> Vec<(Plugin<'s>, &'s PodRow)> {
    // Old versions give an address, which does not identify the pod.
    if nodes.iter().any(|node| node.pod().is_none()) {
        return Vec::new();
    }
    // The object is named after owner and node, so two pods of one owner on a node share one.
    let is_known = |plugin: &Plugin<'_>, row: &PodRow| {
        let mut of_node = rows.iter().filter(|other| other.node == row.node && plugin.owns(other));
        of_node.any(|other| nodes.iter().any(|node| node.pod() == Some(&other.name)))
    };
    let owner =
        |row: &PodRow| plugins.iter().find(|plugin| plugin.container("csi-addons").is_some() && plugin.owns(row));
    let running = rows.iter().filter(|row| row.is_well() && !row.is_done());
    running.filter_map(|row| Some((*owner(row)?, row))).filter(|(plugin, row)| !is_known(plugin, row)).collect()
}

fn missing(facts: &Facts<'_>, lacking: &[(Plugin<'_>, &PodRow)]) -> Result<Option<Finding>, Gap> {
    let Some((_, PodRow { ns, name, .. })) = lacking.first() else { return Ok(None) };
    let objects: Vec<ObjectRef> = lacking.iter().map(|(plugin, row)| plugin.pod_object(row)).collect();
    let names: Vec<&str> = lacking.iter().take(4).map(|(_, row)| row.name.as_str()).collect();
    let summary = say!(
        "{} CSI-Addons sidecars have no CSIAddonsNode: {}; the controller gave up on them, or they cannot write it",
        lacking.len(),
        listed(&names)
    );
    let remedy =
        Remedy::open(say!("fix the error that the sidecar reports, then delete the pod: its sidecar re-registers"))
            .step(delete_pods(ns, names).when("if it names no error that lasts"));
    let log = optional(facts.log(ns, name, "csi-addons"))?;
    let error = log.and_then(|log| log.lines.iter().rfind(|line| line.text.starts_with(['E', 'F'])));
    Ok(about(Severity::Warning, &objects, summary, remedy).map(|finding| {
        finding
            .detail("missing")
            .at(lacking.iter().map(|(_, row)| Place::node(&row.node)))
            .evidence(error.map(|line| Evidence::log(ns, name, "csi-addons", line)))
            .evidence(lacking.iter().take(4).map(|(_, row)| Evidence::pod_row(row, ns)))
    }))
}
