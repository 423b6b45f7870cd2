//! Whether a fenced node has booted since, which ends its old mounts.

use jiff::{SignedDuration, Timestamp};

use crate::checks::csi::client_fenced::contains;
use crate::checks::node::drain_blocked::OUT_OF_SERVICE;
use crate::cluster::node::boots::boots;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::csi_addons::NetworkFence;
use crate::objects::kube::{Node, Pod, condition};
use crate::subject::metadata::is_controller;
use crate::time;

/// A node that is Ready this soon after a boot has had no time to run, be lost and be fenced in between.
const BOOT_TO_READY: SignedDuration = SignedDuration::from_mins(2);
/// A container that is this much older than a node's return to Ready has outlasted the outage.
const OUTLASTED: SignedDuration = SignedDuration::from_mins(30);

/// The times that decide it for one fence. A blocklist entry records none.
struct Fence {
    /// A container that started before this has run through the fencing.
    earliest: Option<Timestamp>,
    /// A boot after this has ended the mounts.
    latest: Option<Timestamp>,
}

/// `host` is the name or the address of a node. `None` unless its boot, or a container that is older than the fence, is seen.
pub(super) fn has_rebooted(facts: &Facts<'_>, host: &str) -> Result<Option<bool>, Gap> {
    // The pods of a node that is not Ready keep their old status.
    let row = facts.nodes()?.iter().find(|it| (it.name == host || it.address == host) && it.is_ready());
    let Some(row) = row else { return Ok(None) };
    let (fences, (boots, started)) =
        both(fences(facts, row), both(boots(facts, |node| node == row.name), oldest_container(facts, &row.name)))?;
    let boot = boots.seen.get(&row.name).map(|it| it.at);
    if !fences.is_empty() && fences.iter().all(|it| it.latest.is_some() && boot > it.latest) {
        return Ok(Some(true));
    }
    let has_outlasted = |fence: &Fence| started.is_some() && started.max(boot) < fence.earliest;
    Ok(fences.iter().any(has_outlasted).then_some(false))
}

fn fences(facts: &Facts<'_>, row: &NodeRow) -> Result<Vec<Fence>, Gap> {
    let is_installed = facts.installed(kinds::NETWORK_FENCE)?;
    let all = if is_installed { facts.list::<NetworkFence>(None, Select::all()) } else { Ok(&[][..]) };
    let (node, all) = both(facts.object::<Node>("", &row.name), all)?;
    let covers = |it: &&NetworkFence| it.spec.cidrs.iter().any(|range| contains(range, &row.address));
    let fenced = all.iter().filter(|it| it.spec.fence_state == "Fenced").filter(covers).map(|it| {
        let created = it.metadata.creation_timestamp;
        let written = it.metadata.written_by(&["f:spec", "f:fenceState"]).and_then(|writer| writer.time);
        Fence { earliest: created, latest: written.max(created) }
    });
    Ok(fenced.chain(node.and_then(of_taint)).collect())
}

/// `kubectl taint` records no time.
fn of_taint(node: &Node) -> Option<Fence> {
    let added = node.spec.taints.iter().find(|it| it.key == OUT_OF_SERVICE)?.time_added;
    let returned = condition(&node.status.conditions, "Ready").and_then(|it| it.last_transition_time);
    let writer = node.metadata.written_by(&["f:spec", "f:taints"]);
    // Kubernetes removes its own taints when the node returns, which hides the time of the last person's write.
    let before_return = match writer.filter(|it| is_controller(&it.manager)).and_then(|it| it.time).zip(returned) {
        Some((written, returned)) if written.duration_since(returned) < time::FIRST_RETRIES => {
            returned.checked_sub(BOOT_TO_READY).ok()
        }
        _ => None,
    };
    Some(Fence {
        earliest: added.or_else(|| returned?.checked_sub(OUTLASTED).ok()),
        latest: added.or(before_return).or(writer.and_then(|it| it.time)),
    })
}

/// The start of the oldest running container of CSI or Kubernetes on a node.
fn oldest_container(facts: &Facts<'_>, node: &str) -> Result<Option<Timestamp>, Gap> {
    let pods = |ns: &str| optional(facts.list::<Pod>(Some(ns), Select::field(format!("spec.nodeName={node}"))));
    let (of_csi, of_system) = both(pods(&facts.cluster()?.operator_ns), pods("kube-system"))?;
    let containers = of_csi.into_iter().chain(of_system).flatten().flat_map(Pod::statuses);
    Ok(containers.filter_map(|it| it.state.running.as_ref()?.started_at).min())
}
