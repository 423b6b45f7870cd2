mod lost;
mod lost_findings;
mod unanswered;
mod wrong_address;

use std::collections::BTreeSet;

use self::lost::{Lost, Sight, look};
use self::lost_findings::{evidence, on_lost_node, remedy, scaled_down, summary, while_cordoned};
use super::networks;
use crate::check;
use crate::check::{Answered, Finding, ObjectRef, Place, Severity};
use crate::cluster::ceph::health::is_muted;
use crate::cluster::names::grouped;
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::osd::deployment;
use crate::facts::{Cluster, Facts, Gap, Settled, both};

check! {
    /// # What it finds
    /// Ceph marks an OSD down, or its pod is not Ready.
    ///
    /// # What it looks at
    /// `ceph osd tree` for OSDs that are down, and the OSD pod list for those that are not Ready. If Ceph cannot be
    /// queried, only the pods are reported, as pods. When every OSD on a node is down, one finding names the node.
    ///
    /// # Why it matters
    /// Every placement group on that OSD has one replica fewer, and after `mon_osd_down_out_interval` (ten minutes)
    /// Ceph begins to copy its data elsewhere. OSDs down in two failure domains at once may stop I/O. A pod can be
    /// Running and Ready while Ceph considers the OSD down: its probe queries only the local socket, so the network
    /// between the OSDs is then the suspect. On a node that is cordoned and Ready, the OSDs come back with `uncordon`.
    /// One whose pod was created less than five minutes ago and has not failed is informational. An OSD that was taken
    /// out of service (out or destroyed, and without a pod) is covered by OSD013.
    ///
    /// # Confirm by hand
    /// `ceph osd tree down`, `kubectl -n <ns> get pods -l app=rook-ceph-osd -o wide`, and in the log of a running OSD
    /// `heartbeat_check: no reply` or `wrongly marked me down`. On the host network, `ceph osd dump` shows the address
    /// that the others use for it.
    ///
    /// # Fix
    /// Fix the node, network or disk that the finding is nested under; the OSD then recovers on its own. Do not purge
    /// an OSD before its data is safe (`ceph osd safe-to-destroy`).
    ///
    /// # References
    /// Ceph: "Monitoring OSDs and PGs", health codes OSD_DOWN and OSD_HOST_DOWN. Rook: "Ceph OSD Management".
    "OSD007" "osd-down" Osd,
    needs: [Discovery, CephClusters, Nodes, OsdPods, CephStatus, OsdTree, OsdDump, DaemonDeployments, NetworkAttachments, Objects, Logs],
    breaks: OsdHeard,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let sight = look(facts)?;
    if sight.lost.is_empty() {
        return Ok(Answered::passed().blind(sight.blind));
    }
    let severity = severity(&sight);
    // A cordoned node changes the advice, never the fault.
    // A process that runs and is not heard points at the network between the daemons.
    let (networks, nodes) = both(networks(facts, &["public", "cluster"]), facts.nodes().settled())?;
    let nodes = nodes.unwrap_or_default();
    let cordoned = nodes.iter().filter(|node| node.is_cordoned() && node.is_ready());
    let cordoned: BTreeSet<&str> = cordoned.map(|node| node.name.as_str()).collect();
    let planned = in_maintenance(facts)?;
    let groups = together(&sight);
    let mut findings = Vec::new();
    for osds in &groups {
        let found = finding(cluster, &networks, &sight, osds, severity);
        let host = osds.first().map_or("", |osd| osd.host.as_str());
        let is_host_lost = nodes.iter().any(|node| node.name == host && !node.is_ready());
        let found = if is_host_lost && osds.iter().any(|osd| osd.is_unheard()) {
            on_lost_node(found, osds, host)
        } else {
            unanswered::explain(facts, osds, &sight.pods, found)?
        };
        let found = scaled_down(facts, osds, found)?;
        // One node at a time is maintenance; a second one that is down meanwhile is not.
        let severity = if planned.contains(host) && groups.len() == 1 { Severity::Info } else { found.severity };
        let found = Finding { severity, ..found };
        findings.push(if cordoned.contains(host) { while_cordoned(found, host) } else { found });
    }
    Ok(Answered::judged(findings).blind(sight.blind))
}

/// The OSDs of a node that are all down alike share one finding; others have one each.
fn together<'r, 's>(sight: &'r Sight<'s>) -> Vec<Vec<&'r Lost<'s>>> {
    let mut groups = Vec::new();
    for (host, osds) in grouped(sight.lost.iter().map(|osd| (osd.host.as_str(), osd))) {
        let alike = osds.windows(2).all(|pair| pair[0].is_unheard() == pair[1].is_unheard());
        if !host.is_empty() && alike && osds.len() >= sight.count_on(host) {
            groups.push(osds);
        } else {
            groups.extend(osds.into_iter().map(|osd| vec![osd]));
        }
    }
    groups
}

/// Redundancy covers one failure domain; more than one is an outage or next to it.
fn severity(sight: &Sight<'_>) -> Severity {
    let lost = sight.lost.iter().filter(|osd| !osd.is_starting);
    let hosts: BTreeSet<&str> = lost.map(|osd| osd.host.as_str()).collect();
    let none_up = sight.status.is_some_and(|status| status.osdmap.num_up_osds == 0);
    if hosts.len() > 1 || none_up { Severity::Critical } else { Severity::Warning }
}

fn finding(
    cluster: &Cluster,
    networks: &[Place],
    sight: &Sight<'_>,
    osds: &[&Lost<'_>],
    severity: Severity,
) -> Finding {
    let muted = sight.status.is_some_and(|status| is_muted(&status.health, "OSD_DOWN"));
    let context = muted || osds.iter().all(|osd| osd.is_starting);
    let severity = if context { Severity::Info } else { severity };
    let host = osds.first().map_or("", |osd| osd.host.as_str());
    let deployments = osds.iter().map(|osd| deployment(&cluster.ns, osd.id));
    let finding = |object| Finding::new(severity, object, summary(sight, osds, host), remedy(cluster, osds));
    let finding = match osds {
        [osd] if cluster.external => finding(ObjectRef::cluster(cluster)).detail(format!("osd.{}", osd.id)),
        _ if cluster.external => finding(ObjectRef::cluster(cluster)).detail(host),
        [osd] => finding(deployment(&cluster.ns, osd.id)),
        _ => finding(ObjectRef::node(host)).also(deployments),
    };
    let node = (!host.is_empty() && !cluster.external).then(|| Place::node(host));
    let networks = networks.iter().filter(|_| osds.iter().any(|osd| osd.is_unheard()));
    finding
        .at(osds.iter().map(|osd| Place::daemon("osd", osd.id)))
        .at(node)
        .at(networks.cloned())
        .evidence(osds.iter().flat_map(|osd| evidence(cluster, sight, osd)))
}
