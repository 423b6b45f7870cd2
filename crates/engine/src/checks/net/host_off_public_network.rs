use std::net::IpAddr;

use ipnet::IpNet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::csi::mount_failing::{Failing, failing_mounts};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::names::{grouped, list};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cluster::net::overlap;
use crate::cure::csi_errors::Cause;
use crate::cure::net::edit_nad;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, both};
use crate::hop::host::{Host, Hosts, hosts};
use crate::objects::ceph::Status;
use crate::objects::kube::Event;
use crate::objects::multus::{NetworkAttachment, Plugin};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Mounts hang on a node that may have no route to Ceph's public network.
    ///
    /// # What it looks at
    /// Nodes where Ceph volume mounts hang although Ceph is serving and the node plugin is healthy, while the public
    /// network is a NAD and the node plugins use the host network. A warning if the NAD's configuration has neither the
    /// node's address in its subnets nor any route, so that the OSDs' replies do not leave through it; otherwise only a
    /// hint: it is not reported if an inspected node has a route into that network.
    ///
    /// # Why it matters
    /// Volumes are mounted from the host network, not from a pod with the NAD. The monitors are reachable there, at
    /// their Service addresses, but OSDs and MDS listen on the NAD. A host without an address and a route in that
    /// network waits forever, and with macvlan a host cannot reach its own pods without a shim. Shims set up by hand
    /// are gone after a reboot.
    ///
    /// # Confirm by hand
    /// On the node, `ip addr`, `ip route get <public address of an OSD>` and `ping` to it (`ceph osd dump` shows it),
    /// or `rook multus validation run --host-check-only` in the operator pod. That test needs a ServiceAccount that may
    /// use the host network (on OpenShift, the one from Rook's example multus-validation-test-openshift.yaml).
    ///
    /// # Fix
    /// Give every node an address on an interface in the public network and a route to the pods' range, persistent
    /// across reboots, and give the NAD a route back to the nodes' range.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Multus Prerequisites"; rook #17639.
    "NET018" "host-off-public-network" Net,
    needs: [Discovery, CephClusters, NetworkAttachments, CsiDeployments, DaemonSets, CsiPods, MountEvents, AttachEvents, Attachments, Volumes, StorageClasses, Objects, CephStatus, Nodes, Operators],
    breaks: Client,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (networks, plugins) = both(storage_networks(facts), plugins(facts))?;
    let public = networks.iter().find(|network| network.role == "public");
    let Some((public, nad)) = public.and_then(|public| Some((public, public.attachment?))) else {
        return Ok(Answered::NotApplicable("the public network is not a NetworkAttachmentDefinition"));
    };
    let on_host: Vec<_> = plugins.iter().filter(|it| it.is_node_plugin() && it.template.spec.host_network).collect();
    if on_host.is_empty() {
        return Ok(Answered::NotApplicable("no CSI node plugin is on the host network"));
    }
    let mounts = failing_mounts(facts)?;
    let hanging = mounts.groups.iter().filter(|((_, cause), _)| matches!(cause, Cause::Unreachable | Cause::Hangs));
    let hanging = grouped(hanging.flat_map(|((node, _), group)| group.iter().map(|failing| (*node, failing))));
    if hanging.is_empty() {
        return Ok(Answered::passed().blind(mounts.blind));
    }
    let (status, (nodes, rows)) = both(facts.ceph_status(), both(facts.nodes(), facts.csi_pods()))?;
    if !serves(status) {
        return Ok(Answered::passed().blind(mounts.blind));
    }
    // A node that is lost, or whose plugin is, has a fault of its own.
    let plugin_is_unhealthy = |node: &str| {
        rows.iter().any(|row| row.node == node && !row.is_well() && on_host.iter().any(|plugin| plugin.owns(row)))
    };
    let found = hanging.iter().filter_map(|(name, group)| {
        Some((nodes.iter().find(|node| node.name == *name && node.is_ready() && !plugin_is_unhealthy(name))?, group))
    });
    let subnets = nad.ipam().subnets();
    let read = facts.each(found, |facts, (node, _)| hosts(facts, &node.name, None))?;
    // If a node has a way there and back, the NAD is not at fault. NET027 compares the others with that one.
    let back =
        Vec::from_iter(nad.ipam().routes.iter().filter_map(|it| it.dst.parse().ok()).chain(subnets.iter().copied()));
    let has_route = |host: Host<'_>| {
        let routes = host.seen.routing.iter().flatten().filter(|route| subnets.iter().any(|it| overlap(it, &route.to)));
        let mut sources = routes.filter_map(|it| host.seen.link(&it.device)).flat_map(|it| &it.addresses);
        sources.any(|source| back.iter().any(|it: &IpNet| it.contains(&source.addr())))
    };
    let unrouted = read.seen.iter().filter(|(_, hosts)| !hosts.iter().flat_map(Hosts::all).any(has_route));
    Ok(Answered::judged(unrouted.map(|((node, group), _)| finding(public, nad, node, group)).collect())
        .blind(mounts.blind))
}

/// Whether nothing within Ceph keeps a mount waiting.
fn serves(status: &Status) -> bool {
    let states = &status.pgmap.pgs_by_state;
    let up = status.osdmap.num_up_osds > 0 && status.osdmap.num_up_osds == status.osdmap.num_osds;
    !status.quorum.is_empty() && up && states.iter().all(|state| state.state_name.split('+').any(|it| it == "active"))
}

/// Whether the NAD gives pods no path to the node: no route, and the node's address is in none of its subnets.
fn tells_no_way(nad: &NetworkAttachment, address: &str) -> bool {
    // A configuration that cannot be read is NET006's; DHCP brings routes that are not written here.
    let plugins: Vec<Plugin> = nad.plugins().unwrap_or_default();
    let Ok(address) = address.parse::<IpAddr>() else { return false };
    let subnets: Vec<IpNet> = plugins.iter().flat_map(|plugin| plugin.ipam.subnets()).collect();
    let routes = plugins.iter().any(|plugin| !plugin.ipam.routes.is_empty());
    let layer_two = plugins.first().is_some_and(|plugin| ["macvlan", "ipvlan"].contains(&plugin.kind.as_str()));
    layer_two && !routes && !subnets.is_empty() && !subnets.iter().any(|subnet| subnet.contains(&address))
}

fn finding(public: &StorageNetwork<'_>, nad: &NetworkAttachment, node: &NodeRow, group: &[&Failing<'_>]) -> Finding {
    let no_way = tells_no_way(nad, &node.address);
    let name = &node.name;
    let (severity, summary) = if no_way {
        let summary = say!(
            "mounts on {} hang though Ceph is serving: the public network {} has no route to the node's address {}, and CSI mounts from the host network",
            name,
            public.name(),
            node.address
        );
        (Severity::Warning, summary)
    } else {
        let summary = say!(
            "mounts on {} hang though Ceph is serving: CSI mounts from the host network, so check whether the host has an address and a route in the public network {}",
            name,
            public.name()
        );
        (Severity::Info, summary)
    };
    let subnets = list(public.ipam().subnets().first());
    let range = if subnets.is_empty() { "<range of the pods>" } else { &subnets };
    let remedy = Remedy::proved(say!(
        "check whether {} has a route to the public network. If not, give the host an interface (a shim, with macvlan) with an address and a persistent route to the pod range, and give the NAD a route to the host range. Then restart the OSDs, one failure domain at a time: they pick up the new route",
        name
    ))
    .step(Command::reads(format!("kubectl debug node/{name} -it --profile=sysadmin --image=busybox -- ip route")))
    .step(Command::changes(format!("ip route add {range} dev <interface>")).on(name).when("if the host lacks the route, until its next boot"))
    .step(edit_nad(&public.selection.ns, &public.selection.name).when("to add the range of the hosts to ipam.routes"));
    let events: Vec<&Event> = group.iter().flat_map(|failing| failing.events.iter().copied()).collect();
    Finding::new(severity, ObjectRef::node(name), summary, remedy)
        .also([public.object()])
        .at([Place::node(name), public.place()])
        .since(events.iter().filter_map(|event| event.first_seen()).min())
        .evidence(events.iter().take(3).map(|event| Evidence::event(event)))
        .evidence([public.quoted()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_nad_tells_a_way_by_subnet_or_route() {
        let nad = |ipam: &str| {
            let config = format!(r#"{{"type": "macvlan", "master": "eth1", "ipam": {ipam}}}"#);
            NetworkAttachment { spec: crate::objects::multus::NetworkAttachmentSpec { config }, ..Default::default() }
        };
        for (ipam, no_way) in [
            (r#"{"type": "whereabouts", "range": "192.168.140.0/24"}"#, true),
            (r#"{"type": "whereabouts", "range": "192.168.140.0/24", "routes": [{"dst": "10.9.0.0/24"}]}"#, false),
            (r#"{"type": "whereabouts", "range": "172.22.0.0/16"}"#, false),
            (r#"{"type": "dhcp"}"#, false),
        ] {
            assert_eq!(tells_no_way(&nad(ipam), "172.22.8.15"), no_way, "{ipam}");
        }
    }
}
