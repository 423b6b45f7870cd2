use std::net::IpAddr;

use super::support::errors::Cause;
use super::support::events::{current, pod_of};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::common::commands::ceph_command;
use crate::checks::common::findings::grouped;
use crate::facts::tables::NodeRow;
use crate::facts::{Cluster, Facts, Gap, Select, both, kinds};
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::ceph::{OsdDump, host};
use crate::objects::csi_addons::NetworkFence;
use crate::objects::kube::Event;
use crate::say;
use crate::shell::Command;

const FENCES: &str = "networkfences.csiaddons.openshift.io";
/// Until then an old mount may write what it still holds.
const REBOOTED: &str = "when the node has rebooted";

check! {
    /// # What it looks at
    /// NetworkFences in state Fenced whose addresses include those of a Ready node; and FailedMount events from the
    /// last fifteen minutes, for pods that are still waiting, in which Ceph rejects a node as blocklisted. When this is
    /// suspected, the blocklist in `ceph osd dump` is searched for the node's address. The blocklist is never empty on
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
    /// Reboot the node (or make sure that it was rebooted after it was fenced). Then set the NetworkFence to Unfenced,
    /// and delete it once its result is Succeeded; remove an entry that has no NetworkFence with `ceph osd blocklist
    /// rm`. Remove the taint `node.kubernetes.io/out-of-service` as well.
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
    let waiting = pods.seen.into_iter().filter_map(|(event, pod)| {
        Some((pod.filter(|pod| pod.status.phase == "Pending")?.spec.node_name.as_str(), event))
    });
    for (name, events) in grouped(waiting) {
        // One finding for each node: the fence that is seen explains its errors too.
        let is_reported = findings.iter().any(|finding| finding.at.contains(&Place::node(name)));
        if let Some(node) = nodes.iter().find(|node| node.name == name && node.is_ready() && !is_reported) {
            findings.extend(by_error(facts.cluster()?, node, &events, facts.osd_dump()?));
        }
    }
    Ok(Answered::judged(findings).blind(pods.blind))
}

/// Nodes that are Ready and whose address the fence holds.
fn by_fence(fence: &NetworkFence, nodes: &[NodeRow]) -> Option<Finding> {
    let holds =
        |node: &&NodeRow| node.is_ready() && fence.spec.cidrs.iter().any(|range| contains(range, &node.address));
    let held: Vec<&NodeRow> = nodes.iter().filter(holds).collect();
    let names = listed(held.iter().map(|node| &node.name));
    let object = ObjectRef::of::<NetworkFence>(&fence.metadata);
    let name = &fence.metadata.name;
    let summary = say!("{} is Ready but still fenced by NetworkFence {}: Ceph rejects its requests", names, name);
    let remedy = Remedy::proved(say!(
        "make sure that {} was rebooted after it was fenced (an old mount may hold stale data), then lift the fence, and delete it once its result is Succeeded",
        names
    ))
    .step(Command::changes(format!(r#"kubectl patch {FENCES} {name} --type merge -p '{{"spec":{{"fenceState":"Unfenced"}}}}'"#)).when(REBOOTED))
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

fn by_error(cluster: &Cluster, node: &NodeRow, events: &[&Event], dump: &OsdDump) -> Option<Finding> {
    let newest = events.iter().max_by_key(|event| event.last_seen())?;
    let name = &node.name;
    let whole = |entry: &str| entry.ends_with(":0/0") && host(entry) == node.address && !is_masked(&node.address);
    let single = dump.blocklist.keys().find(|entry| whole(entry));
    // `10.0.0.0:0/24` means `10.0.0.0/24`, which is also what the command takes.
    let mut ranges = dump.range_blocklist.keys().map(|entry| entry.replacen(":0/", "/", 1));
    let range = ranges.find(|range| contains(range, &node.address));
    let summary = say!("Ceph rejects {} as blocklisted, although the node is Ready", name);
    let remedy = Remedy::proved(say!(
        "find out who fenced {} and why. Remove its blocklist entry only if the node has been rebooted since: an old mount may hold stale data. If no entry covers the whole node, a reboot is enough: its clients get new identities",
        name
    ));
    let lift = range.as_ref().map(|range| format!("range rm {range}")).or(single.map(|entry| format!("rm {entry}")));
    let lift = lift.map(|words| ceph_command(cluster, &format!("osd blocklist {words}")));
    let remedy = remedy.steps(lift.map(|lift| Command::changes(lift).when(REBOOTED)));
    let entry = range.as_ref().or(single).map(|entry| Evidence::ceph("osd dump", format!("blocklist: {entry}")));
    Some(
        Finding::critical(ObjectRef::node(name), summary, remedy)
            .at([Place::node(name)])
            .since(events.iter().filter_map(|event| event.first_seen()).min())
            .evidence([Evidence::event(newest)])
            .evidence(entry),
    )
}

/// Whether `10.0.0.0/24` (or a bare address) holds the address.
fn contains(range: &str, address: &str) -> bool {
    let (base, bits) = range.split_once('/').map_or((range, None), |(base, bits)| (base, bits.parse::<u32>().ok()));
    let bits = |width: u32| width - bits.unwrap_or(width).min(width);
    match (base.parse(), address.parse()) {
        (Ok(IpAddr::V4(base)), Ok(IpAddr::V4(address))) => {
            let free = bits(32);
            u64::from(base.to_bits()) >> free == u64::from(address.to_bits()) >> free
        }
        (Ok(IpAddr::V6(base)), Ok(IpAddr::V6(address))) => {
            let shift = |it: u128| it.checked_shr(bits(128)).unwrap_or(0);
            shift(base.to_bits()) == shift(address.to_bits())
        }
        _ => false,
    }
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
