use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::say;

check! {
    /// # What it finds
    /// A node plugin is on the pod network, so mounts hang when it restarts.
    ///
    /// # What it looks at
    /// The RBD and CephFS node plugin DaemonSets: whether their pods are on the host network.
    ///
    /// # Why it matters
    /// A kernel mount stays in the network in which it was created. If that is the plugin pod's network, it disappears
    /// with the pod: every upgrade or restart of the plugin then leaves all mounts on the node hanging, and only a
    /// reboot clears them.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get daemonsets -o custom-columns=NAME:.metadata.name,HOST:.spec.template.spec.hostNetwork`.
    ///
    /// # Fix
    /// The change replaces the plugin pods on all nodes, and so hangs every volume that is mounted. Plan an outage: stop
    /// all pods that use these volumes, and only then set `CSI_ENABLE_HOST_NETWORK` to true (with the ceph-csi-operator,
    /// `hostNetwork` in the Driver's `nodePlugin`). A node with hung volumes needs a reboot.
    ///
    /// # References
    /// Rook: Storage-Configuration/Ceph-CSI/ceph-csi-drivers, issue 8085.
    "CSI022" "plugin-off-host-network" Csi,
    needs: [CsiDeployments, DaemonSets, Operators],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let plugins = plugins(facts)?;
    let kernel_clients = plugins.iter().filter(|it| it.is_node_plugin() && !it.metadata.name.contains("nfs"));
    let off: Vec<&Plugin<'_>> = kernel_clients.filter(|it| !it.template.spec.host_network).collect();
    let Some(first) = off.first() else { return Ok(Answered::passed()) };
    let summary = say!(
        "the pods of {} are not on the host network: whenever they are replaced, all volumes mounted on their node hang until it reboots",
        listed(off.iter().map(|plugin| plugin.metadata.name.as_str()))
    );
    let setting = if first.is_of_csi_operator() { "spec.nodePlugin.hostNetwork" } else { "CSI_ENABLE_HOST_NETWORK" };
    let remedy = Remedy::proved(say!(
        "plan an outage, as the change replaces these pods on all nodes and so hangs every mounted volume: stop all pods that use the volumes, and only then set {} to true",
        setting
    ));
    let fields = off.iter().map(|plugin| Evidence::field(&plugin.object(), "spec.template.spec.hostNetwork", "false"));
    let others = off.iter().skip(1).map(|plugin| plugin.object());
    Ok(Answered::judged(vec![Finding::warning(first.object(), summary, remedy).also(others).evidence(fields)]))
}
