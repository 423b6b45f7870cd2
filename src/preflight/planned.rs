//! Applies checks that need running daemons to the planned ones. Each has the code of the check that would find it later,
//! so a finding from both is reported once.

use std::collections::BTreeSet;

use regex::Regex;

use super::order::dotted_minor;
use crate::check::{Answered, Check, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::host_port_conflict;
use crate::checks::csi::host_port_conflict::ports::takers;
use crate::checks::net::{nad_host_local_shared, nad_missing, nad_range_exhausted};
use crate::checks::opr::version_unsupported;
use crate::checks::osd::storage_selection_empty;
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::cluster::osd::prepare_log::parse;
use crate::cluster::rook::images::tag;
use crate::cluster::rook::operator::operator;
use crate::facts::{Facts, Gap, Row, both};
use crate::objects::rook::{CephCluster, Storage};
use crate::say;

pub static ALL: &[&Check] = &[&NO_NETWORK, &HOST_LOCAL, &SMALL_RANGE, &PORTS_TAKEN, &DEVICES, &CEPH_RELEASE];

static NO_NETWORK: Check = Check { needs: &[Row::CephClusters], run: no_network, ..nad_missing::CHECK };
pub(super) static HOST_LOCAL: Check =
    Check { needs: &[Row::CephClusters, Row::NetworkAttachments], run: host_local, ..nad_host_local_shared::CHECK };
static SMALL_RANGE: Check = Check {
    needs: &[Row::CephClusters, Row::NetworkAttachments, Row::OsdPods],

    run: small_range,
    ..nad_range_exhausted::CHECK
};
static PORTS_TAKEN: Check =
    Check { needs: &[Row::CephClusters, Row::DaemonSets], run: host_ports, ..host_port_conflict::CHECK };
static DEVICES: Check =
    Check { needs: &[Row::CephClusters, Row::PreparePods], run: devices, ..storage_selection_empty::CHECK };
static CEPH_RELEASE: Check =
    Check { needs: &[Row::CephClusters, Row::Operators], run: ceph_release, ..version_unsupported::CHECK };

/// The remedy for a file is always the same, and is shown once.
fn correct() -> Remedy {
    Remedy::proved(say!("correct the manifest before applying it"))
}

/// Monitors are put on nodes of their own, and OSDs where the disks are.
fn spreads(cluster: &CephCluster, network: &StorageNetwork<'_>) -> bool {
    let storage = &cluster.spec.storage;
    let mons = mons(cluster) > 1 && !cluster.spec.mon.allow_multiple_per_node;
    (network.role == "public" && mons) || storage.nodes.len() > 1
}

/// 0 means Rook's default.
fn mons(cluster: &CephCluster) -> usize {
    if cluster.spec.mon.count == 0 { 3 } else { cluster.spec.mon.count }
}

/// Rook stops at once (`pkg/apis/ceph.rook.io/v1/network.go`).
fn no_network(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    let network = &cluster.spec.network;
    if network.provider != "multus" || !network.selectors.is_empty() {
        return Ok(Answered::passed());
    }
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let summary =
        say!("the network provider is multus, but spec.network.selectors lists no network: Rook rejects that");
    let evidence = Evidence::field(&object, "spec.network", "provider: multus, no selectors");
    Ok(Answered::judged(vec![
        Finding::critical(object, summary, correct()).detail("planned-selectors").evidence([evidence]),
    ]))
}

fn host_local(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (networks, cluster) = (storage_networks(facts)?, facts.ceph_cluster()?);
    let is_shared = |network: &&StorageNetwork<'_>| {
        network.attachment.is_some_and(|nad| nad.ipam().kind == "host-local") && spreads(cluster, network)
    };
    let findings = networks.iter().filter(is_shared).map(|network| {
        let object = network.object();
        let summary = say!(
            "two daemons will get the same address: the {} network {} uses host-local, which allocates from the same range on each of their nodes. whereabouts allocates across all nodes",
            network.role,
            network.selection.full_name()
        );
        let evidence = Evidence::field(&object, "spec.config ipam", "host-local");
        Finding::warning(object, summary, correct()).at([network.place()]).evidence([evidence])
    });
    Ok(Answered::judged(findings.collect()))
}

/// The OSDs that there will be at least: as many as run, or as the manifest names.
fn osds(storage: &Storage, running: usize) -> usize {
    let named = storage.nodes.iter().map(|node| node.devices.len()).sum::<usize>().max(storage.devices.len());
    running.max(storage.claims().saturating_add(named)).max(1)
}

fn small_range(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (networks, cluster) = (storage_networks(facts)?, facts.ceph_cluster()?);
    if networks.is_empty() {
        return Ok(Answered::passed());
    }
    let running: BTreeSet<_> = facts.osd_pods()?.iter().filter_map(|row| row.daemon_id("rook-ceph-osd-")).collect();
    let osds = osds(&cluster.spec.storage, running.len());
    let findings = networks.iter().filter_map(|network| {
        let ipam = network.attachment?.ipam();
        let spans = ipam.spans();
        let size = spans.iter().fold(0, |size: u128, span| size.saturating_add(span.size()));
        // One mgr at least. Other daemons, and the jobs of the operator, take more.
        let needed = osds + if network.role == "public" { mons(cluster) + cluster.spec.mgr.count.max(1) } else { 0 };
        // host-local has its range on each node.
        if spans.is_empty() || ipam.kind != "whereabouts" || size >= needed as u128 {
            return None;
        }
        let object = network.object();
        let summary = say!(
            "the range of the {} network {} has {} addresses, but its daemons need at least {}",
            network.role,
            network.selection.full_name(),
            size,
            needed
        );
        let evidence = Evidence::field(&object, "spec.config ipam.range", size);
        Some(Finding::critical(object, summary, correct()).at([network.place()]).evidence([evidence]))
    });
    Ok(Answered::judged(findings.collect()))
}

/// Fixed ports of daemons on the host network; OSDs and MDS take any free one.
pub(super) const HOST_PORTS: &[(&str, u16)] = &[("mon", 3300), ("mon", 6789), ("mgr", 9283)];

fn host_ports(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    if !cluster.spec.network.is_host() || cluster.spec.external.enable {
        return Ok(Answered::passed());
    }
    let (takers, gaps) = takers(facts)?;
    let own = format!(" {}/rook-ceph-", cluster.metadata.namespace);
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let findings = HOST_PORTS.iter().filter_map(|&(daemon, port)| {
        let taker = takers.iter().find(|taker| taker.port == port && !taker.who.contains(&own))?;
        let summary =
            say!("on the host network, the {} needs port {}, which {} uses on its nodes", daemon, port, taker.who);
        let evidence = Evidence::field(&object, "spec.network", &taker.says);
        Some(
            Finding::warning(object.clone(), summary, correct()).detail(format!("planned-{port}")).evidence([evidence]),
        )
    });
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

fn devices(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, pods) = both(facts.ceph_cluster(), facts.prepare_pods())?;
    let filter = &cluster.spec.storage.device_filter;
    if filter.is_empty() {
        return Ok(Answered::passed());
    }
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let evidence = Evidence::field(&object, "spec.storage.deviceFilter", filter);
    let finding = |summary| Finding::warning(object, summary, correct()).detail("deviceFilter").evidence([evidence]);
    let Ok(pattern) = Regex::new(filter) else {
        return Ok(Answered::judged(vec![finding(say!("deviceFilter {} is not a valid regular expression", filter))]));
    };
    let ns = &cluster.metadata.namespace;
    let logs =
        facts.each(pods.iter().filter(|pod| pod.is_done()), |facts, pod| facts.log(ns, &pod.name, "provision"))?;
    // Devices found by the last scan of each node.
    let seen: BTreeSet<String> = logs.seen.iter().flat_map(|(_, log)| parse(log).devices).map(|it| it.name).collect();
    if seen.is_empty() || seen.iter().any(|name| pattern.is_match(name)) {
        return Ok(Answered::passed().blind(logs.blind));
    }
    let names = seen.iter().take(8).cloned().collect::<Vec<_>>().join(", ");
    let summary = say!("deviceFilter {} matches no device on any node (found: {})", filter, names);
    Ok(Answered::judged(vec![finding(summary)]).blind(logs.blind))
}

fn ceph_release(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, operator) = both(facts.ceph_cluster(), operator(facts))?;
    let rook = operator.and_then(|operator| operator.image_tag());
    let image = &cluster.spec.ceph_version.image;
    let (Some(rook), Some(ceph)) = (rook, tag(image)) else { return Ok(Answered::passed()) };
    let needed = version_unsupported::needs(rook).map(|(_, ceph)| ceph);
    let Some(needed) = needed.filter(|needed| version_unsupported::is_older(ceph, *needed)) else {
        return Ok(Answered::passed());
    };
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let least = dotted_minor(needed);
    let summary = say!("Rook {} rejects Ceph older than {}, and the CephCluster specifies {}", rook, least, image);
    let evidence = Evidence::field(&object, "spec.cephVersion.image", image);
    Ok(Answered::judged(vec![
        Finding::critical(object, summary, correct()).detail("planned-ceph").evidence([evidence]),
    ]))
}
