use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Culprit, Finding, Place, Remedy, Summary, ValueSource};
use crate::cure::host::{Cured, altname, cure};
use crate::cure::net::{edit_nad, last_applied, nad_culprit};
use crate::facts::{Cluster, Facts, Gap};
use crate::findings::sandbox::{Blame, Failure, by_network, of_nad, quoted_after};
use crate::hop::attachment::master;
use crate::hop::host::{Hosts, hosts};
use crate::lang::listed;
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node lacks the interface that a NAD names as its master.
    ///
    /// # What it looks at
    /// Pods that are stuck because macvlan, ipvlan or vlan did not find the interface that the
    /// NetworkAttachmentDefinition names as `master` (`failed to lookup master … Link not found`), by node. The
    /// interfaces of that node and of three others show whether the node or the NAD is at fault.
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
    let (networks, blind) = by_network(facts, Blame::MasterMissing)?;
    let (cluster, mut findings) = (facts.cluster()?, Vec::new());
    for (nad, mut all) in networks {
        let wanted = nad.and_then(master).map(|(name, _)| name);
        // The NAD has been corrected since.
        all.retain(|it| wanted.as_deref().zip(named(it)).is_none_or(|(wanted, named)| wanted == named));
        let Some(first) = all.first() else { continue };
        let read = hosts(facts, &first.node, None)?;
        if let Some(culprit) = nad.zip(read.as_ref()).and_then(|(nad, hosts)| culprit(nad, hosts)) {
            findings.extend(of_nad(cluster, all, &culprit));
            continue;
        }
        let of_nodes = facts.each(&all, |facts, failure| of_node(facts, failure, nad))?;
        let place = nad.map(|it| Place::Network(it.full_name()));
        findings.extend(of_nodes.seen.into_iter().filter_map(|(_, it)| Some(it?.at(place.clone()))));
    }
    Ok(Answered::judged(findings).blind(blind))
}

fn named<'f>(failure: &'f Failure<'_>) -> Option<&'f str> {
    quoted_after(&failure.error, "failed to lookup master ")
}

/// `None` unless its master is on none of several nodes.
fn culprit(nad: &NetworkAttachment, hosts: &Hosts<'_>) -> Option<Culprit> {
    let (name, _) = master(nad).filter(|_| !hosts.peers.is_empty())?;
    if hosts.all().any(|it| it.seen.link(&name).is_some()) {
        return None;
    }
    let is_everywhere = |name: &str| hosts.all().all(|it| it.seen.link(name).is_some());
    let previous = last_applied(nad).as_ref().and_then(master).filter(|(it, _)| is_everywhere(it));
    // The hosts have their own way into that network there.
    let subnets = nad.ipam().subnets();
    let inside = hosts.own.addresses().filter(|(_, address)| subnets.iter().any(|it| it.contains(address)));
    let below =
        inside.map(|(link, _)| link.parent.as_ref().filter(|it| it.kind != "vlan").map_or(&link.name, |it| &it.name));
    let below = BTreeSet::from_iter(below.filter(|it| is_everywhere(it)));
    let computed = below.first().filter(|_| below.len() == 1).map(|it| (it.as_str().into(), ValueSource::Computed));
    let right = previous.map(|(it, _)| (it.into(), ValueSource::Previous)).or(computed);
    nad_culprit(
        nad,
        &["master"],
        say!("there is no such interface on {}", listed(hosts.all().map(|it| it.name))),
        right,
    )
}

/// `None` if the node has the interface by now.
fn of_node(facts: &Facts<'_>, failure: &Failure<'_>, nad: Option<&NetworkAttachment>) -> Result<Option<Finding>, Gap> {
    let cluster = facts.cluster()?;
    let finding = unread(cluster, failure, nad);
    let Some((hosts, name)) = hosts(facts, &failure.node, None)?.zip(named(failure)) else { return Ok(Some(finding)) };
    if hosts.own.seen.link(name).is_some() {
        return Ok(None);
    }
    let Some(difference) = hosts.of_link(name) else { return Ok(Some(finding)) };
    let Cured { cause, remedy, evidence } = cure(facts, &hosts, &difference)?;
    let summary = Summary::from(say!("{} cannot start", failure.victims(cluster))).because(cause);
    Ok(Some(Finding { summary, remedy, evidence: [vec![evidence], finding.evidence].concat(), ..finding }))
}

/// From the message alone.
fn unread(cluster: &Cluster, failure: &Failure<'_>, network: Option<&NetworkAttachment>) -> Finding {
    let named = named(failure);
    let (node, master) = (failure.node_name(), named.map_or_else(|| say!("with that name"), |it| say!("{}", it)));
    let summary = say!(
        "{} has no interface {}, which {} specifies as its master: {} cannot start there",
        node,
        master,
        network.map_or_else(|| say!("the network"), |nad| say!("the NAD {}", nad.full_name())),
        failure.victims(cluster)
    );
    let remedy = Remedy::proved(say!(
        "give {} an interface named {} (with netplan, udev or a bond), as on the other nodes; if no node has it, fix master in the NAD",
        node,
        master
    ))
    .step(Command::reads("ip -br link").on(node.english()))
    .steps(named.map(|it| altname(it, &node.english())));
    let edit = network.map(|nad| edit_nad(&nad.metadata.namespace, &nad.metadata.name));
    let remedy = remedy.steps(edit.map(|edit| edit.when("if no node has that name")));
    failure.finding(cluster, failure.object(), summary, remedy).detail(named.unwrap_or("with that name"))
}
