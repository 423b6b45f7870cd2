use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::events::{current, pod_of};
use crate::cluster::csi::node_mounts::node_plugin;
use crate::cluster::names::grouped;
use crate::cluster::unread::failed;
use crate::cure::commands::ceph;
use crate::cure::csi_errors::Cause;
use crate::facts::tables::NodeRow;
use crate::facts::{Cluster, Facts, Gap, Select, both, kinds, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::ceph::{OsdDump, host};
use crate::objects::csi_addons::NetworkFence;
use crate::objects::kube::Event;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

const FENCES: &str = "networkfences.csiaddons.openshift.io";
/// Until then an old mount may write what it still holds.
const REBOOTED: &str = "when the node has rebooted";

check! {
    /// # What it finds
    /// A node is Ready but still fenced or on Ceph's blocklist.
    ///
    /// # What it looks at
    /// NetworkFences in state Fenced whose addresses include those of a Ready node; and FailedMount events from the
    /// last fifteen minutes, for pods that are still waiting, in which Ceph rejects a node as blocklisted. The
    /// blocklist in `ceph osd dump` is searched for the address of every Ready node. The blocklist is never empty on
    /// a healthy cluster: each MDS or mgr failover leaves an entry, with a nonce, for an hour.
    ///
    /// # Why it matters
    /// Ceph rejects every read and write from a fenced client. Fencing is correct while a lost node may still be
    /// writing; left in place after the node is back, it keeps the node from using any volume. Lifting it while an old
    /// mount still holds unwritten data can damage a filesystem: the node must have been rebooted since.
    ///
    /// # Confirm by hand
    /// `kubectl get networkfences.csiaddons.openshift.io`, `ceph osd blocklist ls`: an entry that blocks a whole
    /// node is a range, or ends in `:0/0`.
    ///
    /// # Fix
    /// An old mount may hold stale data, and write it once the fence is lifted: first reboot the node (or make sure
    /// that it was rebooted after it was fenced). Then set the NetworkFence to Unfenced, and delete it once its result
    /// is Succeeded; remove an entry that has no NetworkFence with `osd blocklist rm`. Remove the taint
    /// `node.kubernetes.io/out-of-service` as well. Before a reboot, check that Ceph can spare the node, and drain it.
    ///
    /// # References
    /// Rook: Storage-Configuration/Block-Storage-RBD/rbd-async-disaster-recovery-failover-failback; Rook 1.12 to
    /// 1.19 fence nodes with the taint out-of-service (`ROOK_WATCH_FOR_NODE_FAILURE`); csi-addons: NetworkFence.
    "CSI013" "client-fenced" Csi,
    needs: [Discovery, Nodes, MountEvents, OsdDump, Objects],
    breaks: Client,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let fences = if facts.installed(kinds::NETWORK_FENCE)? {
        facts.list::<NetworkFence>(None, Select::all())
    } else {
        Ok(&[][..])
    };
    let (fences, (nodes, events)) = both(fences, both(facts.nodes(), facts.mount_events()))?;
    let fenced = fences.iter().filter(|fence| fence.spec.fence_state == "Fenced");
    let mut findings: Vec<Finding> = fenced.filter_map(|fence| by_fence(fence, nodes)).collect();
    let refused = current(facts, events).filter(|event| Cause::of(&event.message) == Cause::Fenced);
    let pods = facts.each(refused, |facts, event| pod_of(facts, event))?;
    let waiting = pods
        .seen
        .into_iter()
        .filter_map(|(event, pod)| Some((pod.filter(|pod| pod.is_starting())?.spec.node_name.as_str(), event)));
    let waiting = grouped(waiting);
    let (dump, unread) = match facts.osd_dump() {
        Err(Gap::Unknown(unknown)) if waiting.is_empty() => (None, Some(unknown)),
        dump if waiting.is_empty() => (optional(dump)?, None),
        dump => (Some(dump?), None),
    };
    let entries = dump.map(whole_hosts).unwrap_or_default();
    // A client's source address is that of the interface that leads to Ceph: a bridge, a tunnel or a storage network.
    let mut inspected: Vec<&NodeRow> = nodes.iter().filter(|node| !entries.is_empty() && node.is_ready()).collect();
    inspected.sort_by_key(|node| {
        !waiting.contains_key(node.name.as_str()) && !entries.iter().any(|it| it.covers(&node.address))
    });
    let addresses = facts.fresh().each(inspected, |facts, node| {
        node_plugin(facts, &node.name).and_then(|(row, container)| facts.addresses(row, &container))
    })?;
    for node in nodes.iter().filter(|node| node.is_ready()) {
        let others = addresses.seen.iter().find(|(it, _)| it.name == node.name).map_or(&[][..], |(_, all)| all);
        let covers = |entry: &Entry| others.iter().chain([&node.address]).any(|address| entry.covers(address));
        let events = waiting.get(node.name.as_str()).map_or(&[][..], Vec::as_slice);
        // One finding for each node: the fence that is seen explains its errors too.
        let is_reported = findings.iter().any(|finding| finding.at.contains(&Place::node(&node.name)));
        if !is_reported && (!events.is_empty() || entries.iter().any(covers)) {
            let own: Vec<&Entry> = entries.iter().filter(|it| covers(it)).collect();
            findings.push(by_blocklist(facts.cluster()?, &node.name, events, &own));
        }
    }
    Ok(Answered::judged(findings).blind(pods.blind).blind(unread).blind(failed(addresses.blind)))
}

/// Nodes that are Ready and whose address the fence holds.
fn by_fence(fence: &NetworkFence, nodes: &[NodeRow]) -> Option<Finding> {
    let holds =
        |node: &&NodeRow| node.is_ready() && fence.spec.cidrs.iter().any(|range| contains(range, &node.address));
    let held: Vec<&NodeRow> = nodes.iter().filter(holds).collect();
    let names = listed(held.iter().map(|node| &node.name));
    let object = ObjectRef::of::<NetworkFence>(&fence.metadata);
    let name = &fence.metadata.name;
    let unfence = Mutation::patch(Object::new(FENCES, "", name), json!({"spec": {"fenceState": "Unfenced"}}));
    let summary = say!("{} is Ready but still fenced by NetworkFence {}: Ceph rejects its requests", names, name);
    let remedy = Remedy::proved(say!(
        "make sure that {} was rebooted after it was fenced (an old mount may hold stale data), then lift the fence, and delete it once its result is Succeeded",
        names
    ))
    .step(Command::from(unfence).with_hazard(Hazard::Unfence).when(REBOOTED))
    .step(Command::reads(format!("kubectl get {FENCES} {name} -o jsonpath='{{.status.result}}'")).when("it has worked when this prints Succeeded"));
    let addresses = held.iter().map(|node| Evidence::field(&ObjectRef::node(&node.name), "InternalIP", &node.address));
    let finding = Finding::critical(object.clone(), summary, remedy)
        .also(held.iter().map(|node| ObjectRef::node(&node.name)))
        .at(held.iter().map(|node| Place::node(&node.name)))
        .since(fence.metadata.creation_timestamp)
        .evidence([
            Evidence::field(&object, "spec.fenceState", "Fenced"),
            Evidence::field(&object, "spec.cidrs", fence.spec.cidrs.join(", ")),
        ])
        .evidence(addresses);
    (!held.is_empty()).then_some(finding)
}

/// A blocklist entry that covers all clients of a host.
struct Entry {
    is_range: bool,
    /// As `ceph osd blocklist` takes it.
    address: String,
    host: String,
}

impl Entry {
    fn covers(&self, address: &str) -> bool {
        contains(if self.is_range { &self.address } else { &self.host }, address)
    }
}

fn whole_hosts(dump: &OsdDump) -> Vec<Entry> {
    let singles = dump.blocklist.keys().filter(|entry| entry.ends_with(":0/0"));
    let singles = singles.map(|it| Entry { is_range: false, address: it.clone(), host: host(it).to_owned() });
    let range = |address: String| Entry { is_range: true, host: address.split('/').take(1).collect(), address };
    dump.blocklisted_ranges().map(range).chain(singles).filter(|it| !is_masked(&it.host)).collect()
}

fn by_blocklist(cluster: &Cluster, name: &str, events: &[&Event], entries: &[&Entry]) -> Finding {
    let summary = say!("Ceph rejects {} as blocklisted, although the node is Ready", name);
    let remedy = Remedy::proved(say!(
        "find out who fenced {} and why. Remove its blocklist entry only if the node has been rebooted since: an old mount may hold stale data. If no entry covers the whole node, a reboot is enough: its clients get new identities. Before a reboot, check that Ceph can spare the node, and drain it",
        name
    ));
    let lift = entries.iter().enumerate().map(|(at, entry)| {
        let lift = ceph(cluster, CephChange::Unblock { is_range: entry.is_range, address: entry.address.to_owned() });
        if at == 0 { lift.when(REBOOTED) } else { lift.after_that() }
    });
    Finding::critical(ObjectRef::node(name), summary, remedy.steps(lift))
        .at([Place::node(name)])
        .since(events.iter().filter_map(|event| event.first_seen()).min())
        .evidence(events.iter().max_by_key(|event| event.last_seen()).map(|event| Evidence::event(event)))
        .evidence(entries.iter().map(|entry| Evidence::ceph("osd dump", format!("blocklist: {}", entry.address))))
}

/// Whether `10.0.0.0/24` (or a bare address) holds the address.
pub(crate) fn contains(range: &str, address: &str) -> bool {
    let (base, bits) = range.split_once('/').map_or((range, None), |(base, bits)| (base, bits.parse::<u8>().ok()));
    let (Ok(base), Ok(address)) = (base.trim_matches(['[', ']']).parse::<IpAddr>(), address.parse::<IpAddr>()) else {
        return false;
    };
    let width = IpNet::from(base).max_prefix_len();
    let bits = bits.map_or(width, |bits| bits.min(width));
    IpNet::new(base, bits).is_ok_and(|range| range.contains(&address))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_holds_what_its_bits_say() {
        for (range, address, expected) in [
            ("10.0.0.0/24", "10.0.0.7", true),
            ("10.0.0.0/24", "10.0.1.7", false),
            ("10.0.0.7", "10.0.0.7", true),
            ("10.0.0.7/32", "10.0.0.8", false),
            ("0.0.0.0/0", "10.0.0.8", true),
            ("fd00::/64", "fd00::7", true),
            ("::/0", "fd00::7", true),
            ("fd00::/64", "10.0.0.7", false),
            ("nonsense", "10.0.0.7", false),
        ] {
            assert_eq!(contains(range, address), expected, "{range} {address}");
        }
    }
}
