mod above_master;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::multus_networks;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::health::osds_of;
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::cluster::names::{grouped, list};
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::net::overlap;
use crate::cluster::osd::{OsdPods, by_osd};
use crate::cure::net::edit_nad;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::objects::ceph::Health;
use crate::objects::kube::Pod;
use crate::objects::multus::{NETWORK_STATUS, NetworkAttachment, Plugin};
use crate::say;

check! {
    /// # What it finds
    /// OSD pods or NADs on the same network have different MTUs, or a NAD has a larger one than its master.
    ///
    /// # What it looks at
    /// While heartbeats are slow or requests hang: the MTU that OSD pods on different nodes have on the same network,
    /// as reported in network-status (plugins for CNI 1.1 and later). And at all times, NADs with a different `mtu` on
    /// the same interface and the same addresses as a storage network. The public and cluster networks may differ.
    /// For a pod that macvlan refuses with `invalid MTU`, the MTU of the master on its node and on three others.
    ///
    /// # Why it matters
    /// Small packets get through everywhere, so pings and monitors are fine; full-size ones are dropped where the MTU
    /// is smaller. Ceph pads its heartbeats to 2000 bytes to detect this: they slow down or fail, peering stops
    /// halfway, and OSDs are reported down while they are running. Pods keep the MTU that they started with, so editing
    /// a NAD leaves a mix of both.
    ///
    /// # Confirm by hand
    /// In two OSD pods `ip link show net1`, and between two hosts `ping -M do -s 8972 <storage address>` for 9000. The
    /// MTU of switches and of the hosts' own interfaces cannot be seen from the API.
    ///
    /// # Fix
    /// Use one MTU across the network: hosts, switch ports, NAD; then restart the pods that have the other, by failure
    /// domain. Restart a mon only while the others hold quorum, and an OSD only when ceph osd ok-to-stop passes.
    ///
    /// # References
    /// Ceph: `osd_heartbeat_min_size`, health codes OSD_SLOW_PING_TIME_*; containernetworking/plugins: macvlan, `mtu`.
    "NET021" "mtu-mismatch" Net,
    needs: [Discovery, CephClusters, NetworkAttachments, CephHealth, OsdPods, SandboxEvents, Objects],
    breaks: StorageNetwork,
}

/// Symptoms of large packets being dropped.
const SIGNS: &[&str] = &["OSD_SLOW_PING_TIME_FRONT", "OSD_SLOW_PING_TIME_BACK", "SLOW_OPS"];

/// OSD pods by the MTU that they have on one network.
type Sizes<'s> = BTreeMap<u64, Vec<&'s Pod>>;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (refused, blind) = above_master::findings(facts)?;
    if refused.is_empty() { Ok(differing(facts)?.blind(blind)) } else { Ok(Answered::judged(refused).blind(blind)) }
}

fn differing(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let (health, attachments) = both(facts.ceph_health(), facts.network_attachments())?;
    let suspicious = SIGNS.iter().find_map(|code| health.raised(code));
    let slow = SIGNS[..2].iter().any(|code| health.raised(code).is_some());
    let severity = if slow { Severity::Warning } else { Severity::Info };
    let mut findings: Vec<Finding> =
        networks.iter().flat_map(|network| beside(network, attachments, severity)).collect();
    let Some(sign) = suspicious else { return Ok(Answered::judged(findings)) };
    let opened = facts.each(sample(facts.osd_pods()?, health), |facts, row| facts.pod(&row.ns, &row.name))?;
    let pods: Vec<&Pod> = opened.seen.iter().map(|(_, pod)| *pod).collect();
    for network in &networks {
        let sizes = sizes(network, &pods);
        if sizes.len() > 1 {
            findings.push(apart(network, &sizes).evidence([Evidence::ceph("health detail", &sign.summary.message)]));
        }
    }
    Ok(Answered::judged(findings).blind(opened.blind))
}

/// At most this many pods are opened: what differs, differs by node, and heartbeats name the OSDs.
const SAMPLE: usize = 8;

/// The OSDs that slow heartbeats name, then one of each node.
fn sample<'r>(rows: &'r [PodRow], health: &Health) -> Vec<&'r PodRow> {
    let pings = SIGNS[..2].iter().filter_map(|code| health.checks.get(*code));
    let named: Vec<i64> = pings.flat_map(osds_of).collect();
    let osds = by_osd(rows);
    let pod_of = |osd: &OsdPods<'r>| osd.rows.iter().copied().find(|row| row.status == "Running");
    let first = named.iter().filter_map(|id| osds.get(id)).chain(osds.values()).filter_map(pod_of);
    let mut nodes = BTreeSet::new();
    first.filter(|row| nodes.insert(row.node.as_str())).take(SAMPLE).collect()
}

fn sizes<'s>(network: &StorageNetwork<'_>, pods: &[&'s Pod]) -> Sizes<'s> {
    let mtu = |pod: &Pod| network.interface_of(pod)?.mtu.as_u64().filter(|mtu| *mtu > 0);
    grouped(pods.iter().filter_map(|pod| Some((mtu(pod)?, *pod))))
}

/// Pods of one network with different sizes. Those that differ from the NAD, or else from most, are to change.
fn apart(network: &StorageNetwork<'_>, sizes: &Sizes<'_>) -> Finding {
    let wanted = network.attachment.and_then(mtu).filter(|mtu| sizes.contains_key(mtu));
    let most = sizes.iter().max_by_key(|(_, pods)| pods.len()).map(|(mtu, _)| *mtu);
    let right = wanted.or(most).unwrap_or_default();
    let wrong = || {
        sizes.iter().filter(|(mtu, _)| **mtu != right).flat_map(|(mtu, pods)| pods.iter().map(move |pod| (mtu, *pod)))
    };
    let others = wrong().map(|(mtu, pod)| say!("{} on {} has {}", pod.stable_name(), pod.spec.node_name, mtu));
    let summary = say!(
        "the MTU is inconsistent across the {} network {}: {}, the others {}",
        network.role,
        network.name(),
        listed(others),
        right
    );
    let remedy = Remedy::proved(say!(
        "set the same MTU across the network: on the host interfaces, the switch and the NAD; then delete the pods that have a different one, one failure domain at a time and only when ceph osd ok-to-stop passes. Change one node at a time, and never raise the MTU above what the switch carries"
    ));
    let deletions = wrong().take(4).map(|(_, pod)| delete(pod));
    let remedy =
        remedy.steps(deletions.map(|it| it.when("when ceph osd ok-to-stop agrees and the one before is back")));
    let shown = sizes.values().filter_map(|pods| pods.first());
    network
        .finding(Severity::Warning, summary, remedy)
        .also(wrong().map(|(_, pod)| ObjectRef::pod(pod)))
        .at(wrong().filter_map(|(_, pod)| daemon_place(pod)))
        .evidence(shown.map(|pod| {
            let status = pod.metadata.annotations.get(NETWORK_STATUS).map_or("", String::as_str);
            Evidence::field(&ObjectRef::pod(pod), NETWORK_STATUS, status.split_whitespace().collect::<String>())
        }))
}

/// Other NADs over the same interface and the same addresses, with another size.
fn beside(network: &StorageNetwork<'_>, attachments: &[NetworkAttachment], severity: Severity) -> Option<Finding> {
    let nad = network.attachment?;
    let ours = mtu(nad)?;
    let others: Vec<(&NetworkAttachment, u64)> = attachments
        .iter()
        .filter(|other| other.full_name() != nad.full_name() && are_one_network(nad, other))
        .filter_map(|other| Some((other, mtu(other)?)))
        .filter(|(_, mtu)| *mtu != ours)
        .collect();
    if others.is_empty() {
        return None;
    }
    let summary = say!(
        "the {} network {} has an MTU of {}, unlike {} on the same interface and addresses",
        network.role,
        network.name(),
        ours,
        list(others.iter().map(|(other, mtu)| format!("{} ({mtu})", other.full_name())))
    );
    let remedy = Remedy::proved(say!(
        "give all NADs on one network the same MTU as the host interfaces and the switch; pods pick it up when they restart. Restart a mon only while the others hold quorum, and an OSD only when ceph osd ok-to-stop passes"
    ));
    let edits = others.iter().map(|(other, _)| edit_nad(&other.metadata.namespace, &other.metadata.name));
    let all = [(nad, ours)].into_iter().chain(others.iter().copied());
    let seen =
        all.map(|(it, mtu)| Evidence::field(&ObjectRef::of::<NetworkAttachment>(&it.metadata), "spec.config mtu", mtu));
    Some(network.finding(severity, summary, remedy.steps(edits)).detail("nad").evidence(seen))
}

/// The size that a NAD sets; without one an interface takes that of its master. A later plugin has the last word.
fn mtu(nad: &NetworkAttachment) -> Option<u64> {
    let plugins: Vec<Plugin> = nad.plugins().unwrap_or_default();
    plugins.iter().filter_map(|plugin| plugin.mtu.as_u64()).rfind(|mtu| *mtu > 0)
}

/// The same interface of the hosts, the same VLAN, and addresses that overlap.
fn are_one_network(a: &NetworkAttachment, b: &NetworkAttachment) -> bool {
    let first = |nad: &NetworkAttachment| nad.plugins().ok()?.into_iter().next();
    let (Some(a), Some(b)) = (first(a), first(b)) else { return false };
    let link = |plugin: &Plugin| -> Option<(String, u64)> {
        let name = [&plugin.master, &plugin.bridge].into_iter().find_map(Value::as_str)?;
        Some((name.to_owned(), plugin.vlan.as_u64().unwrap_or_default()))
    };
    let (mine, theirs) = (a.ipam.subnets(), b.ipam.subnets());
    link(&a).is_some() && link(&a) == link(&b) && mine.iter().any(|mine| theirs.iter().any(|it| overlap(it, mine)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_nads_are_one_network_by_interface_vlan_and_addresses() {
        let nad = |text: &str| {
            let config = format!(r#"{{"type": "macvlan", {text}}}"#);
            NetworkAttachment { spec: crate::objects::multus::NetworkAttachmentSpec { config }, ..Default::default() }
        };
        let ours = nad(r#""master": "eth1", "mtu": 9000, "ipam": {"type": "whereabouts", "range": "10.1.0.0/24"}"#);
        for (text, one) in [
            (r#""master": "eth1", "ipam": {"type": "whereabouts", "range": "10.1.0.128/25"}"#, true),
            (r#""master": "eth2", "ipam": {"type": "whereabouts", "range": "10.1.0.128/25"}"#, false),
            (r#""master": "eth1", "ipam": {"type": "whereabouts", "range": "10.2.0.0/24"}"#, false),
            (r#""bridge": "eth1", "vlan": 5, "ipam": {"type": "host-local", "subnet": "10.1.0.0/24"}"#, false),
        ] {
            assert_eq!(are_one_network(&ours, &nad(text)), one, "{text}");
        }
        assert_eq!(mtu(&ours), Some(9000));
    }
}
