//! Faults of corosync's links.

use std::collections::BTreeSet;
use std::net::IpAddr;

use super::{down_links, node_name, quote, remedy, statuses};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::facts::hosts::{Corosync, CorosyncHost};
use crate::lang::listed;
use crate::{plural, say};

/// A link that has gone down this often is flapping.
const FLAPS: u32 = 3;

pub(super) fn links(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let links = || all.hosts.iter().flat_map(|(name, host)| host.links.iter().map(move |(key, it)| (name, *key, it)));
    let down: BTreeSet<(u32, u32)> = links().filter(|(.., it)| it.down.is_some()).map(|it| it.1).collect();
    let (summary, evidence) = if down.is_empty() {
        let (host, (id, peer), link) = links().find(|(.., it)| it.failures >= FLAPS)?;
        (
            say!("corosync's link {} to {} went down {} times", id, node_name(all, peer), link.failures),
            vec![quote(host, format!("host: {peer} link: {id} is down"))],
        )
    } else {
        let down = down.into_iter().take(4).map(|(id, peer)| say!("link {} to {}", id, node_name(all, peer)));
        (say!("a link of corosync is down: {}", listed(down)), down_links(all).collect())
    };
    let fix = say!(
        "check that the node runs, then the interface, cable, switch and firewall of that link at both ends. A node without any link loses quorum, and with HA it reboots"
    );
    Some(
        Finding::warning(cluster.clone(), summary, remedy(fix, &["corosync-cfgtool -s", "ip -br address"]))
            .detail("link")
            .evidence(evidence),
    )
}

pub(super) fn quorum_losses(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let (count, last) = all.hosts.iter().find_map(|(name, CorosyncHost { log, .. })| {
        Some((log.quorum_losses.len().max(1), quote(name, log.quorum_losses.last().or(log.no_quorum.as_ref())?)))
    })?;
    let summary = plural!(count, "corosync's log shows a loss of quorum", "corosync's log shows {} losses of quorum");
    Some(
        Finding::warning(cluster.clone(), summary, check_network())
            .detail("losses")
            .inferred()
            .evidence([last])
            .evidence(late_tokens(all)),
    )
}

fn late_tokens(all: &Corosync) -> impl Iterator<Item = Evidence> {
    all.hosts.iter().filter_map(|(name, it)| Some(quote(name, it.log.late_token.as_ref()?)))
}

pub(super) fn late_token(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let evidence = late_tokens(all)
        .next()
        .filter(|_| statuses(all).next().is_none() || all.hosts.values().any(|it| it.log.late_tokens >= FLAPS))?;
    let fix = check_network();
    Some(
        Finding::warning(cluster.clone(), say!("corosync's token was late or lost"), fix)
            .detail("token")
            .inferred()
            .evidence([evidence]),
    )
}

/// A fallback link on Ceph's network is good practice.
pub(super) fn shared_network(cluster: &ObjectRef, all: &Corosync, mons: &[&str]) -> Option<Finding> {
    let of_ceph = |address: &String| {
        let network =
            address.parse::<IpAddr>().ok().and_then(|ip| all.ceph_networks.iter().find(|it| it.contains(&ip)));
        let text = network.map(|it| format!("{address} is in Ceph's network {it}"));
        text.or_else(|| mons.contains(&address.as_str()).then(|| format!("{address} is also the address of a mon")))
            .map(|it| quote("", it))
    };
    let nodes = all
        .configs
        .values()
        .flat_map(|it| &it.nodes)
        .map(|it| &it.addresses)
        .chain(all.hosts.values().map(|it| &it.addresses));
    let evidence: Option<Vec<Evidence>> =
        nodes.filter(|it| !it.is_empty()).find_map(|it| it.iter().map(of_ceph).collect());
    let Some(evidence) = evidence else {
        let mut active = all.configs.values().flat_map(|it| it.nodes.iter().filter_map(|node| it.active_address(node)));
        return active.find_map(of_ceph).map(|it| active_on_ceph(cluster, it).evidence(late_tokens(all)));
    };
    let summary = say!("corosync has no link outside Ceph's network: recovery traffic can cost it the quorum");
    let fix = remedy(
        say!(
            "add a corosync link on an interface of its own, while all nodes have quorum, and give it the highest knet_link_priority: the present one is then the fallback"
        ),
        &["corosync-cfgtool -s"],
    );
    Some(
        Finding::warning(cluster.clone(), summary, fix).detail("network").evidence(evidence).evidence(late_tokens(all)),
    )
}

/// Inferred, as a paste may lack the priorities.
fn active_on_ceph(cluster: &ObjectRef, evidence: Evidence) -> Finding {
    let summary = say!("corosync's active link is in Ceph's network: its other link is only a fallback");
    let fix = say!(
        "while all nodes have quorum, give the other link the highest knet_link_priority, unless it has that already"
    );
    Finding::warning(cluster.clone(), summary, remedy(fix, &["cat /etc/pve/corosync.conf"]))
        .detail("network")
        .inferred()
        .evidence([evidence])
}

pub(super) fn rejected_packets(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let evidence = all.hosts.iter().find_map(|(name, it)| Some(quote(name, it.log.rejected_packet.as_ref()?)))?;
    let summary = say!(
        "corosync rejects packets from an unknown address: of a removed node that came back, or a member's second address"
    );
    let fix = remedy(
        say!("find the host with that address. Correct the routes of a member; start no guest on a removed node"),
        &["ip -br address"],
    );
    Some(Finding::warning(cluster.clone(), summary, fix).detail("rejected").inferred().evidence([evidence]))
}

fn check_network() -> Remedy {
    remedy(
        say!("unless a node went down at that time, look for packet loss or heavy traffic on corosync's network"),
        &["pvecm status", "cat /etc/pve/corosync.conf /etc/pve/ceph.conf"],
    )
}
