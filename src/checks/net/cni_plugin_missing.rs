use super::sandbox::{Blame, Failure, each_blamed, quoted_after};
use crate::check;
use crate::check::{Answered, Finding, Remedy};
use crate::facts::{Cluster, Facts, Gap};
use crate::say;

check! {
    /// # What it looks at
    /// Pods that hang because the container runtime or Multus found no binary of a CNI plugin on the node
    /// (`failed to find plugin … in path`), by node. The plugin of Multus itself is the matter of NET002.
    ///
    /// # Why it matters
    /// Multus calls the plugin that the NAD names, and ships none but its own. Minimal installations (k3s,
    /// Talos, some images of kubeadm) come without macvlan and ipvlan, a new node may lack what the others have,
    /// and some runtimes look in a directory of their own.
    ///
    /// # Confirm by hand
    /// On the node `ls <path of the message>`; the same on a good node.
    ///
    /// # Fix
    /// Install the reference plugins of the release that the other nodes have into that directory; `whereabouts`
    /// and the plugin of the cluster's own network come with their DaemonSets, whose pod on the node has to run.
    ///
    /// # References
    /// containernetworking/cni: pkg/invoke; containernetworking/plugins: releases. Multus: docs/quickstart.
    "NET014" "cni-plugin-missing" Net,
    needs: [Discovery, NetworkAttachments, SandboxEvents, Objects],
    breaks: CniPlugins,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    each_blamed(facts, Blame::PluginMissing, |cluster, failure, _| finding(cluster, failure))
}

/// Where the plugin comes from depends on which it is and on the distribution: knowledge has a message for each.
fn finding(cluster: &Cluster, failure: &Failure<'_>) -> Finding {
    let node = failure.node_name();
    let named = quoted_after(&failure.error, "failed to find plugin ");
    let plugin = named.map_or_else(|| say!("of the network"), |plugin| say!("{}", plugin));
    let summary = say!("{} has no CNI plugin {}: {} cannot start there", node, plugin, failure.victims(cluster));
    let remedy = Remedy::advice(say!(
        "install the plugin on {} into the directory of the message, of the release that the other nodes have; if a DaemonSet brings it, delete its pod there to have it copy the binary again",
        node
    ));
    failure.finding(cluster, failure.object(), summary, remedy).detail(named.unwrap_or("of the network"))
}
