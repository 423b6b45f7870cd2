use crate::check;
use crate::check::{Answered, Finding, Remedy};
use crate::cure::net::edit_nad;
use crate::facts::{Cluster, Facts, Gap};
use crate::findings::sandbox::{Blame, Failure, each_blamed, quoted_after};
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node lacks the interface that a NAD names as its master.
    ///
    /// # What it looks at
    /// Pods that are stuck because macvlan, ipvlan or vlan did not find the interface that the
    /// NetworkAttachmentDefinition names as `master` (`failed to lookup master … Link not found`), by node.
    ///
    /// # Why it matters
    /// A NAD has one `master` for all nodes. If the interface has a different name on a node, or there is no link of
    /// that name after a reboot or a NIC change, no pod that requests the network starts there.
    ///
    /// # Confirm by hand
    /// On the node `ip link show <master>`; on a good node the same, to compare.
    ///
    /// # Fix
    /// Give the link the same name on every node (a systemd `.link` file, or netplan's `set-name`), or bring up the
    /// missing bond or VLAN. If no node uses that name, correct `master` in the NAD.
    ///
    /// # References
    /// containernetworking/plugins: macvlan, ipvlan, vlan. Rook: CRDs/Cluster/network-providers, "Prerequisites".
    "NET013" "nad-master-missing" Net,
    needs: [Discovery, NetworkAttachments, SandboxEvents, Objects],
    breaks: CniPlugins,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    each_blamed(facts, Blame::MasterMissing, finding)
}

fn finding(cluster: &Cluster, failure: &Failure<'_>, network: Option<&NetworkAttachment>) -> Finding {
    let named = quoted_after(&failure.error, "failed to lookup master ");
    let (node, master) = (failure.node_name(), named.map_or_else(|| say!("with that name"), |it| say!("{}", it)));
    let summary = say!(
        "{} has no interface {}, which {} specifies as its master: {} cannot start there",
        node,
        master,
        network.map_or_else(|| say!("the network"), |nad| say!("the NAD {}", nad.full_name())),
        failure.victims(cluster)
    );
    let link = named.map_or_else(|| "<master>".to_owned(), crate::shell::quoted);
    let remedy = Remedy::proved(say!(
        "give {} an interface named {} (with netplan, udev or a bond), as on the other nodes; if no node has it, fix master in the NAD",
        node,
        master
    ))
    .step(Command::reads("ip -br link").on(node.english()))
    .step(Command::changes(format!("ip link property add dev <interface> altname {link}")).on(node.english()).when("if it shows the card under another name, until the next boot"));
    let edit = network.map(|nad| edit_nad(&nad.metadata.namespace, &nad.metadata.name));
    let remedy = remedy.steps(edit.map(|edit| edit.when("if no node has that name")));
    failure.finding(cluster, failure.object(), summary, remedy).detail(named.unwrap_or("with that name"))
}
