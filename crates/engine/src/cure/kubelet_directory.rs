//! Whether the kubelet looks for drivers where the node plugin offers its own.

use super::workloads::node_plugin;
use crate::check::{Evidence, ObjectRef};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::facts::{Facts, Gap, Log, LogLine};
use crate::objects::kube::{CsiNode, DaemonSet, Node, PodSpec};
use crate::time;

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
    (!asked && time::older(facts, started.at, time::FIRST_RETRIES)).then_some(started)
}

/// The kubelet's directory on a node, by the plugin of another driver that it has registered.
pub(crate) fn of_peer<'s>(daemon_sets: &'s [DaemonSet], csi_node: &CsiNode) -> Option<(&'s str, Evidence)> {
    daemon_sets.iter().find_map(|other| {
        let path = socket(&other.spec.template.spec)?;
        let (directory, below) = path.split_once("/plugins/")?;
        csi_node.spec.drivers.iter().find(|known| below.split('/').next() == Some(&known.name))?;
        let object = ObjectRef::of::<DaemonSet>(&other.metadata);
        Some((directory, Evidence::field(&object, "--kubelet-registration-path (registered)", path)))
    })
}

/// The directory that the kubelet of this node has instead, and how that is known: by a peer, by its distribution, or by the
/// plugin's last update.
pub(crate) fn wanted(
    facts: &Facts<'_>,
    node: &Node,
    csi_node: &CsiNode,
    plugin: &Plugin<'_>,
) -> Result<Option<(String, Evidence)>, Gap> {
    let known = of_peer(facts.daemon_sets()?, csi_node).or_else(|| by_distribution(node));
    let found = match known {
        Some((directory, how)) => Some((directory.to_owned(), how)),
        None => node_plugin::previous(facts, plugin)?.and_then(|old| {
            let how =
                Evidence::field(&plugin.object(), "--kubelet-registration-path (previous revision)", socket(&old)?);
            Some((offered(&old)?.to_owned(), how))
        }),
    };
    Ok(found.filter(|(directory, _)| Some(directory.as_str()) != offered(&plugin.template.spec)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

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
