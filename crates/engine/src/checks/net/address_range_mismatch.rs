use std::net::IpAddr;

use ipnet::IpNet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::names::{list, some_of};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cluster::rook::failures::error_of_cluster;
use crate::cluster::rook::failures::innermost;
use crate::facts::{Facts, Gap, Settled};
use crate::objects::ceph::Osd;
use crate::objects::rook::CephCluster;
use crate::say;

check! {
    /// # What it finds
    /// Ceph's address ranges do not match the NADs or OSDs, or cannot be detected.
    ///
    /// # What it looks at
    /// The CephCluster's `spec.network.addressRanges`, which becomes Ceph's `public_network` and `cluster_network`,
    /// compared with the NADs' ranges and with the OSDs' actual addresses. Also the canary job that the operator uses
    /// to detect these ranges if they are not specified.
    ///
    /// # Why it matters
    /// A daemon picks its address from the ranges configured in Ceph. With no address in them it does not start
    /// (`unable to find any IPv4 address in networks`); running daemons stay healthy until their next restart. While
    /// the canary job fails, no reconcile gets past it: nothing is created and no change takes effect. Monitors, mgr
    /// and object gateways are on Service addresses and not in the NAD: that is Rook's design, not a mismatch. On the
    /// host network, daemons pick any of the host's networks if `addressRanges` names none; `ceph osd dump` shows
    /// which.
    ///
    /// # Confirm by hand
    /// `ceph config dump | grep _network`, `ceph osd dump | grep ^osd`, and the NAD's `ipam`. Each node must be able to
    /// reach each OSD's address: that is covered by NET018.
    ///
    /// # Fix
    /// Make addressRanges include the NAD's subnets, or omit it so that Rook detects them; then restart daemons that
    /// have other addresses, one failure domain at a time. If the canary job fails, its pod shows why: an image, a
    /// node, a network that assigns no address.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Ceph public and cluster networks", pkg/operator/ceph/controller/network.go.
    "NET017" "address-range-mismatch" Net,
    needs: [Discovery, CephClusters, NetworkAttachments, ClusterEvents, OperatorPods, Logs, OsdDump, Objects],
    breaks: Ranges,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    let network = &cluster.spec.network;
    if network.provider != "multus" && !network.is_host() {
        return Ok(Answered::NotApplicable("the daemons are on the pod network, whose ranges Rook does not set"));
    }
    let networks = storage_networks(facts)?;
    let mut findings = Vec::new();
    let mut gaps = Vec::new();
    for (role, texts) in &network.address_ranges {
        // Rook refuses a list with a text that is no range.
        let ranges: Result<Vec<IpNet>, _> = texts.iter().map(|text| text.parse()).collect();
        let Some(ranges) = ranges.ok().filter(|ranges| !ranges.is_empty()) else { continue };
        // One NAD for both roles is listed once.
        let of_role = networks.iter().find(|it| it.role == role).or(networks.first());
        let outside = of_role.filter(|_| network.selectors.contains_key(role)).and_then(|it| nad_outside(it, &ranges));
        if let (Some(network), Some(subnet)) = (of_role, outside) {
            findings.push(mismatch(cluster, role, &ranges, network, subnet));
            continue;
        }
        let outside: Vec<(&Osd, &str)> =
            facts.osd_dump()?.osds.iter().filter_map(|osd| osd_outside(osd, role, &ranges)).collect();
        if !outside.is_empty() {
            findings.push(not_taken(cluster, role, &ranges, &outside));
        }
    }
    if network.provider == "multus" {
        match error_of_cluster(facts).settled()? {
            Ok(error) => findings.extend(error.and_then(|error| canary(cluster, &networks, error))),
            Err(unknown) => gaps.push(unknown),
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// A subnet of the NAD that none of the ranges holds. Only families that the ranges have count: with one
/// family given Ceph uses that one, however many addresses the NAD gives.
fn nad_outside(network: &StorageNetwork<'_>, ranges: &[IpNet]) -> Option<IpNet> {
    let of_family = |a: &IpNet, b: &IpNet| a.addr().is_ipv4() == b.addr().is_ipv4();
    let spans = network.ipam().spans();
    let mut asked = spans.iter().filter(|span| ranges.iter().any(|range| of_family(range, &span.subnet)));
    let is_held = |ip: IpAddr| ranges.iter().any(|range| range.contains(&ip));
    asked.find(|span| !is_held(span.first) || !is_held(span.last)).map(|span| span.subnet)
}

/// An OSD that is up with an address outside of the ranges, and the address.
fn osd_outside<'o>(osd: &'o Osd, role: &str, ranges: &[IpNet]) -> Option<(&'o Osd, &'o str)> {
    let addresses = if role == "cluster" { &osd.cluster_addrs } else { &osd.public_addrs };
    let hosts: Vec<&str> = addresses.addrvec.iter().map(crate::objects::ceph::Address::host).collect();
    let within = |host: &str| host.parse::<IpAddr>().is_ok_and(|ip| ranges.iter().any(|range| range.contains(&ip)));
    let known = hosts.iter().find(|host| host.parse::<IpAddr>().is_ok_and(|ip| !ip.is_unspecified()))?;
    (osd.up == 1 && !hosts.iter().any(|host| within(host))).then_some((osd, *known))
}

/// A finding about the ranges of one role, whose remedy changes them.
fn finding(cluster: &CephCluster, role: &str, ranges: &[IpNet], summary: Text, fix: Text) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let edit = Mutation::OpenEditor(Object::new("cephcluster", &object.namespace, &object.name));
    let field = Evidence::field(&object, format!("spec.network.addressRanges.{role}"), list(ranges));
    Finding::warning(object, summary, Remedy::guided(fix).step(edit.into())).evidence([field])
}

fn mismatch(
    cluster: &CephCluster,
    role: &str,
    ranges: &[IpNet],
    network: &StorageNetwork<'_>,
    subnet: IpNet,
) -> Finding {
    let summary = say!(
        "addressRanges.{} ({}) does not include the addresses that {} assigns (from {}): daemons find no matching address at startup",
        role,
        list(ranges),
        network.name(),
        subnet
    );
    let fix =
        say!("set {} in addressRanges.{}, or omit that field so that Rook detects the range itself", subnet, role);
    let finding = finding(cluster, role, ranges, summary, fix).detail(role);
    finding.at([network.place()]).evidence([network.config("ipam", subnet)])
}

/// The range is right or is meant to be, and these still run with what was before.
fn not_taken(cluster: &CephCluster, role: &str, ranges: &[IpNet], outside: &[(&Osd, &str)]) -> Finding {
    let named = some_of(outside.iter().map(|(osd, address)| format!("osd.{} {address}", osd.osd)), 5);
    let summary = match outside.len() {
        1 => say!("1 OSD is running with an address outside addressRanges.{} ({}): {}", role, list(ranges), named),
        count => {
            say!(
                "{} OSDs are running with an address outside addressRanges.{} ({}): {}",
                count,
                role,
                list(ranges),
                named
            )
        }
    };
    let fix = say!(
        "check that the range matches the network of the nodes or the NAD; if it does, restart these OSDs one failure domain at a time, each after ceph osd ok-to-stop"
    );
    let map = outside.iter().map(|(osd, address)| Evidence::ceph("osd dump", format!("osd.{} up {address}", osd.osd)));
    finding(cluster, role, ranges, summary, fix)
        .detail(format!("{role}-osds"))
        .at(outside.iter().map(|(osd, _)| Place::daemon("osd", osd.osd)))
        .evidence(map.take(5))
}

/// The operator did not get the ranges from its canary job.
fn canary(cluster: &CephCluster, networks: &[StorageNetwork<'_>], error: Evidence) -> Option<Finding> {
    if !error.excerpt.contains("failed to discover network CIDRs") {
        return None;
    }
    let of_role = |network: &&StorageNetwork<'_>| error.excerpt.contains(&format!("ceph \"{}\" network", network.role));
    let network = networks.iter().find(of_role);
    let reason = innermost(&error.excerpt).to_owned();
    let role = network.map_or("storage", |network| network.role);
    let summary = match network {
        Some(_) => say!(
            "the operator cannot detect the range of the {} network, and every reconcile stops there: {}",
            role,
            reason
        ),
        None => say!(
            "the operator cannot detect the range of the storage network, and every reconcile stops there: {}",
            reason
        ),
    };
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let remedy = Remedy::advice(say!(
        "fix what keeps the canary job's pod from completing; the operator will retry. If the network works, set addressRanges.{}: then no job is needed",
        role
    ));
    let finding = Finding::warning(object, summary, remedy).detail("canary").at(network.map(StorageNetwork::place));
    Some(finding.since(error.at).evidence([error]))
}
