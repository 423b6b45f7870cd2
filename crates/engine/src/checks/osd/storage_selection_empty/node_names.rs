//! The finding about nodes that `spec.storage.nodes` names and that do not exist.

use serde_json::json;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::list;
use crate::cure::commands::{edit_cluster, json_patch_cluster};
use crate::facts::Cluster;
use crate::lang::listed;
use crate::objects::rook::Storage;
use crate::route::disk::node_names::{HOSTNAME, UnknownNode};
use crate::say;
use crate::shell::Command;

pub(crate) fn finding(
    cluster: &Cluster,
    storage: &Storage,
    unknown: &[UnknownNode<'_>],
    no_osds: bool,
) -> Option<Finding> {
    unknown.first()?;
    let severity = if no_osds && unknown.len() == storage.nodes.len() { Severity::Critical } else { Severity::Warning };
    let summary =
        say!("spec.storage.nodes lists hostnames that match no node: {}", listed(unknown.iter().map(|node| node.name)));
    let meant = list(unknown.iter().filter_map(|node| Some(format!("{} -> {}", node.name, node.meant.as_ref()?))));
    let label = if meant.is_empty() { HOSTNAME.to_owned() } else { format!("{HOSTNAME} ({meant})") };
    let remedy = say!("use the name from the node's {} label, or remove the nodes that are gone", label);
    let step = renamed(cluster, storage, unknown).unwrap_or_else(|| edit_cluster(cluster));
    let object = ObjectRef::cluster(cluster);
    let finding = Finding::new(severity, object.clone(), summary, Remedy::guided(remedy).step(step));
    let evidence = unknown.iter().map(|node| Evidence::field(&object, "spec.storage.nodes", node.name));
    Some(finding.detail("nodes").at(unknown.iter().map(|node| Place::node(node.name))).evidence(evidence))
}

/// `None` unless each name has a node of its own that was probably meant.
fn renamed(cluster: &Cluster, storage: &Storage, unknown: &[UnknownNode<'_>]) -> Option<Command> {
    let (mut patch, mut names) = (Vec::new(), Vec::new());
    for UnknownNode { name, meant } in unknown {
        let meant = meant.as_deref().filter(|it| !names.contains(it))?;
        let path = format!("/spec/storage/nodes/{}/name", storage.nodes.iter().position(|it| it.name == *name)?);
        patch.extend([
            json!({"op": "test", "path": path, "value": name}),
            json!({"op": "replace", "path": path, "value": meant}),
        ]);
        names.push(meant);
    }
    let step = json_patch_cluster(cluster, patch.into());
    Some(step.when(format!("to use {}", names.join(", "))).named(format!("use-{}", names.join("-"))))
}
