use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::check;
use crate::check::{Answered, Finding, ObjectRef, Place, Remedy};
use crate::check::{Basis, Severity};
use crate::cluster::node::boots::{Boot, boots};
use crate::facts::optional;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, Why, both, known};
use crate::findings::about;
use crate::say;

check! {
    /// # What it finds
    /// A node rebooted within the last day, or all did at once.
    ///
    /// # What it looks at
    /// Which nodes booted within the last day. `Rebooted` events are kept for an hour; what lasts is the termination
    /// state of containers in host-network pods: exit code 255, reason `Unknown`, and the same time for all of them.
    ///
    /// # Why it matters
    /// A reboot is context for many other symptoms: restarts, networks that came up in the wrong order, hung mounts.
    /// When every node booted at once (a power outage) and the monitors have no quorum yet, the cold start itself is
    /// the cause, for about ten minutes: mons come first, then mgr, OSDs, placement groups, MDS, and consumers last.
    /// The CephCluster's `status.ceph.health` then predates the outage.
    ///
    /// # Confirm by hand
    /// `kubectl get events -A --field-selector reason=Rebooted`, `kubectl get node <node> -o
    /// jsonpath='{.status.nodeInfo.bootID}'`, and `uptime -s` on the node.
    ///
    /// # Fix
    /// None. During a cold start, wait and check again in two minutes. Do not restore the quorum, delete monitors or
    /// change the monmap: no monitor is lost.
    ///
    /// # References
    /// Kubernetes: kubelet, event `Rebooted`; Rook: Troubleshooting/ceph-common-issues, "Monitors are the only
    /// pods running".
    "NODE003" "node-rebooted" Node,
    needs: [Nodes, RebootEvents, CsiPods, PodTables, Objects, CephStatus, MonPods],
    breaks: Booted,
}

const DAY: i64 = 24 * 3600;
/// A cold start that takes longer than this after the last boot has a fault of its own.
const COLD_START: i64 = 600;
/// Boots of one power cut lie within this time.
const TOGETHER: i64 = 1800;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (nodes, boots) = both(facts.nodes().settled(), boots(facts, |_| true))?;
    let recent = |boot: &Boot| facts.now().duration_since(boot.at).as_secs() <= DAY;
    let seen: BTreeMap<String, Boot> = boots.seen.into_iter().filter(|(_, boot)| recent(boot)).collect();
    let mut gaps = boots.blind;
    let all_booted = known(nodes, &mut gaps).is_some_and(|nodes| is_cold_start(nodes, &seen, facts.now()));
    // The monitors of an external cluster are on other machines.
    if all_booted && !facts.cluster()?.external && !has_quorum(facts)? && !has_answered_since(facts, &seen)? {
        return Ok(Answered::judged(Vec::from_iter(cold_start(&seen))).blind(gaps));
    }
    let findings = seen.iter().map(|(node, boot)| rebooted(node, boot)).collect();
    Ok(Answered::judged(findings).blind(gaps))
}

/// Every node that is up booted lately, the last within ten minutes.
fn is_cold_start(nodes: &[NodeRow], boots: &BTreeMap<String, Boot>, now: Timestamp) -> bool {
    let age = |boot: &Boot| now.duration_since(boot.at).as_secs();
    let mut up = nodes.iter().filter(|node| node.is_ready()).peekable();
    let youngest = boots.values().map(age).min();
    up.peek().is_some()
        && youngest.is_some_and(|age| age <= COLD_START)
        && up.all(|node| boots.get(&node.name).is_some_and(|boot| age(boot) <= TOGETHER))
}

/// Whether the operator has reached Ceph since the first of these boots, as it does while nodes restart in turn.
fn has_answered_since(facts: &Facts<'_>, boots: &BTreeMap<String, Boot>) -> Result<bool, Gap> {
    let ceph = optional(facts.fresh().ceph_cluster())?.map(|it| &it.status.ceph);
    let recent = boots.values().map(|it| it.at).filter(|at| facts.now().duration_since(*at).as_secs() <= TOGETHER);
    Ok(ceph.is_some_and(|it| !it.details.contains_key("error") && it.last_checked.parse().ok() > recent.min()))
}

/// Only decides between context and cause; a cluster that cannot be queried is judged by its monitor pods.
fn has_quorum(facts: &Facts<'_>) -> Result<bool, Gap> {
    let (status, mons) = both(facts.ceph_status().settled(), facts.mon_pods().settled())?;
    Ok(match (status, mons) {
        (Ok(status), _) => !status.quorum.is_empty(),
        (Err(unknown), _) if unknown.why == Why::Timeout => false,
        (Err(_), Ok(mons)) => mons.iter().filter(|mon| mon.is_well()).count() * 2 > mons.len(),
        (Err(_), Err(_)) => true,
    })
}

fn cold_start(boots: &BTreeMap<String, Boot>) -> Option<Finding> {
    let names: Vec<&str> = boots.keys().map(String::as_str).collect();
    let objects = Vec::from_iter(names.iter().map(|name| ObjectRef::node(name)));
    let summary =
        say!("every node has just booted ({}) and the monitors have no quorum yet: a cold start", names.join(", "))
            .with_headline(say!("all nodes have just booted, and the mons have no quorum yet"));
    let remedy = Remedy::advice(say!(
        "wait and check again in two minutes: the monitors form quorum as soon as their nodes' network is up, then mgr, OSDs and MDS follow; do not restore quorum manually, delete monitors or change the monmap"
    ));
    // Single-boot advice knows less and lacks the warning.
    let remedy = Remedy { basis: Basis::Tested, ..remedy };
    let finding = about(Severity::Critical, &objects, summary, remedy)?
        .at(names.iter().map(|name| Place::node(*name)))
        .since(boots.values().map(|boot| boot.at).min());
    Some(finding.evidence(boots.values().filter_map(|boot| boot.evidence.first().cloned())))
}

fn rebooted(node: &str, boot: &Boot) -> Finding {
    let summary = say!("node {} booted at {}", node, boot.at.strftime("%F %TZ"));
    let remedy = Remedy::advice(say!("no action needed; if pods on {} hang, check what the boot left behind", node));
    Finding::info(ObjectRef::node(node), summary, remedy)
        .at([Place::node(node)])
        .since(Some(boot.at))
        .evidence(boot.evidence.clone())
}
