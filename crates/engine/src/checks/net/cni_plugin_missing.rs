use crate::check;
use crate::check::{Answered, Finding, Remedy};
use crate::facts::{Cluster, Facts, Gap};
use crate::findings::sandbox::{Blame, Failure, each_blamed, quoted_after};
use crate::say;

check! {
    /// # What it finds
    /// Pods cannot start because their node lacks a CNI plugin binary.
    ///
    /// # What it looks at
    /// Pods that are stuck because the container runtime or Multus could not find a CNI plugin binary on the node
    /// (`failed to find plugin … in path`), by node. The Multus plugin itself is covered by NET002.
    ///
    /// # Why it matters
    /// Multus calls the plugin that the NAD names, and ships only its own. Minimal installations (k3s, Talos, some
    /// kubeadm images) come without macvlan and ipvlan, a new node may lack what the others have, and some runtimes
    /// look in their own directory.
    ///
    /// # Confirm by hand
    /// On the node `ls <path of the message>`; the same on a good node.
    ///
    /// # Fix
    /// Install the reference plugins into that directory, in the same version as on the other nodes; `whereabouts` and
    /// the plugin for the cluster's own network come with their DaemonSets, whose pod must be running on the node.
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
    let summary =
        say!("{} has no CNI plugin {}: {} cannot start there", node, plugin, failure.victims(cluster)).with_headline(
            say!("{} cannot start on {}, which lacks the CNI plugin {}", failure.victims(cluster), node, plugin),
        );
    let remedy = Remedy::advice(say!(
        "install the plugin on {} in the directory from the message, in the same version as on the other nodes; if a DaemonSet installs it, delete its pod there so that it copies the binary again",
        node
    ));
    failure.finding(cluster, failure.object(), summary, remedy).detail(named.unwrap_or("of the network"))
}
