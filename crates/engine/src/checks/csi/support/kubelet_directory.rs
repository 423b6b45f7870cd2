//! Whether the kubelet looks for drivers where the node plugin offers its own.

use crate::check::{Evidence, ObjectRef};
use crate::checks::common::age::is_young;
use crate::checks::common::csi_plugins::Plugin;
use crate::facts::{Facts, Gap, Log, LogLine};
use crate::objects::kube::{CsiNode, DaemonSet, Node, PodSpec};

pub(crate) const REGISTRAR: &str = "driver-registrar";

/// The root directory of the kubelet, where the distribution has one of its own, and what of the node shows that. All others
/// have `/var/lib/kubelet`, k3s since v0.10.
fn by_distribution(node: &Node) -> Option<(&'static str, Evidence)> {
    const MICROK8S: &str = "microk8s.io/cluster";
    let (object, version) = (ObjectRef::node(&node.metadata.name), &node.status.node_info.kubelet_version);
    if version.contains("+k0s") {
        return Some(("/var/lib/k0s/kubelet", Evidence::field(&object, "status.nodeInfo.kubeletVersion", version)));
    }
    let label = Evidence::field(&object, format!("metadata.labels[{MICROK8S}]"), node.metadata.labels.get(MICROK8S)?);
    Some(("/var/snap/microk8s/common/var/lib/kubelet", label))
}

/// Where a node plugin offers its socket.
pub(crate) fn socket(template: &PodSpec) -> Option<&str> {
    template.containers.iter().find_map(|container| container.flag("--kubelet-registration-path"))
}

/// The kubelet's root directory as the template of a node plugin has it: the sockets lie in `plugins` below it.
pub(crate) fn offered(template: &PodSpec) -> Option<&str> {
    Some(socket(template)?.split_once("/plugins/")?.0)
}

/// The line after which the kubelet should have queried the driver, but did not.
pub(crate) fn never_asked<'l>(facts: &Facts<'_>, log: &'l Log) -> Option<&'l LogLine> {
    let from = log.lines.iter().rposition(|line| line.text.contains("Registration Server started"))?;
    let (started, after) = log.lines[from..].split_first()?;
    let asked = after.iter().any(|line| line.text.contains("GetInfo call"));
    (!asked && started.at.is_some() && !is_young(facts, started.at)).then_some(started)
}

/// The directory that the kubelet of this node has instead, and how that is known: by the plugin of another driver
/// that it did register, else by its distribution.
pub(crate) fn wanted(
    facts: &Facts<'_>,
    node: &Node,
    csi_node: &CsiNode,
    plugin: &Plugin<'_>,
) -> Result<Option<(String, Evidence)>, Gap> {
    let brother = facts.daemon_sets()?.iter().find_map(|other| {
        let path = socket(&other.spec.template.spec)?;
        let (directory, below) = path.split_once("/plugins/")?;
        csi_node.spec.drivers.iter().find(|known| below.split('/').next() == Some(&known.name))?;
        let object = ObjectRef::of::<DaemonSet>(&other.metadata);
        Some((directory, Evidence::field(&object, "--kubelet-registration-path (registered)", path)))
    });
    let found = brother.or_else(|| by_distribution(node));
    Ok(found.filter(|it| Some(it.0) != offered(&plugin.template.spec)).map(|(directory, how)| (directory.into(), how)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn distributions_are_told_by_their_nodes() {
        for (labels, version, expected) in [
            (json!({}), "v1.25.4+k0s", Some("/var/lib/k0s/kubelet")),
            (json!({"microk8s.io/cluster": "true"}), "v1.28.1", Some("/var/snap/microk8s/common/var/lib/kubelet")),
            (json!({}), "v1.32.1+k3s1", None),
            (json!({}), "v1.32.1", None),
        ] {
            let node = json!({"metadata": {"labels": labels}, "status": {"nodeInfo": {"kubeletVersion": version}}});
            let node: Node = serde_json::from_value(node).unwrap();
            assert_eq!(by_distribution(&node).map(|(directory, _)| directory), expected, "{version}");
        }
    }
}
