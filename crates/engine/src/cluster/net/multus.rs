//! The DaemonSets and pods of Multus.

use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::objects::kube::DaemonSet;

/// Multus comes in many packages: its DaemonSet mounts the CNI configuration and is named after it, or its image is.
/// Whereabouts and other helpers in such packages share the name but not the role.
pub fn multus_daemon_sets<'s>(facts: &Facts<'s>) -> Result<Vec<&'s DaemonSet>, Gap> {
    Ok(facts.daemon_sets()?.iter().filter(|daemon_set| is_multus(daemon_set)).collect())
}

pub(crate) fn is_multus(daemon_set: &DaemonSet) -> bool {
    let (name, spec) = (daemon_set.metadata.name.as_str(), &daemon_set.spec.template.spec);
    let helper = ["whereabouts", "additional-cni", "dhcp", "networkpolicy", "network-policy", "controller"];
    let writes = spec.volumes.iter().filter_map(|volume| volume.host_path.as_ref());
    let mut writes = writes.map(|host| host.path.trim_end_matches('/'));
    let named = |text: &str| text.contains("multus");
    let called = named(name) || spec.containers.iter().any(|c| named(&c.image) || named(&c.name));
    called && !helper.iter().any(|helper| name.contains(helper)) && writes.any(|path| path.ends_with("cni/net.d"))
}

/// The pods of Multus, on every node.
pub(crate) fn multus_pods<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PodRow>, Gap> {
    let mut pods = Vec::new();
    let each = facts.each(multus_daemon_sets(facts)?, |facts, daemon_set| {
        facts.pods_where(&daemon_set.metadata.namespace, &daemon_set.pod_labels())
    })?;
    // Without one of the tables it is not known which nodes have the daemon.
    for (daemon_set, rows) in each.all()? {
        // Two DaemonSets for two kinds of nodes may share their labels.
        pods.extend(rows.iter().filter(|row| row.is_of_daemon_set(&daemon_set.metadata.name)));
    }
    Ok(pods)
}
