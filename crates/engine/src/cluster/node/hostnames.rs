//! Nodes and their hostname labels. Rook pins a daemon by that label, which need not be the node's name.

use crate::cluster::kube::pods::bound_to;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::{Node, Pod};

const HOSTNAME: &str = "kubernetes.io/hostname";

/// The one node that a pod may run on.
pub(crate) struct BoundNode {
    /// The name of the Node, or the label if none was found.
    pub name: String,
    /// Whether it is known that no node has that name or label.
    pub is_gone: bool,
}

pub(crate) fn bound_node(facts: &Facts<'_>, pod: &Pod) -> Result<Option<BoundNode>, Gap> {
    bound_to(pod).map(|host| node_of(facts, host)).transpose()
}

/// The node with this name or hostname label.
pub(crate) fn node_of(facts: &Facts<'_>, host: &str) -> Result<BoundNode, Gap> {
    let facts = facts.fresh();
    let rows = optional(facts.nodes())?.unwrap_or_default();
    if rows.is_empty() || rows.iter().any(|row| row.name == host) {
        return Ok(BoundNode { name: host.to_owned(), is_gone: false });
    }
    let labelled = optional(facts.list::<Node>(None, Select::label(format!("{HOSTNAME}={host}"))))?;
    let by_label = labelled.and_then(<[Node]>::first).map(|node| &node.metadata.name);
    // A bundle may have the table of the nodes without their labels.
    let name = by_label.or_else(|| rows.iter().map(|row| &row.name).find(|name| short(name) == host));
    let is_gone = name.is_none() && labelled.is_some() && facts.flaws().is_empty();
    Ok(BoundNode { name: name.map_or(host, String::as_str).to_owned(), is_gone })
}

/// The value that a nodeSelector needs to select this node. It is the name if the label cannot be read.
pub(crate) fn hostname(facts: &Facts<'_>, node: &str) -> Result<String, Gap> {
    let object = optional(facts.fresh().object::<Node>("", node))?.flatten();
    Ok(object.and_then(|it| it.metadata.labels.get(HOSTNAME)).map_or(node, String::as_str).to_owned())
}

/// The name without its domain.
pub(crate) fn short(node: &str) -> &str {
    node.split('.').next().unwrap_or(node)
}
