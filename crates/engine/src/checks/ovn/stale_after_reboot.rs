use jiff::Timestamp;

use super::{LogOf, pods, proof, wait};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::node::boots::{Boot, boots};
use crate::cluster::ovn::namespace;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, Unknown, both};
use crate::objects::kube::Pod;
use crate::products::kube_ovn::{CNI, OVS, OVS_FAULTS};
use crate::say;
use crate::time;

check! {
    /// # What it finds
    /// A node's Kube-OVN network has not recovered since the node rebooted.
    ///
    /// # What it looks at
    /// Nodes that booted at least five minutes ago and whose kube-ovn-cni has never been Ready since, while other nodes
    /// are healthy; and the logs of kube-ovn-cni and ovs-ovn there, for OVS errors: `network not ready after N ping to
    /// gateway`, `br-int.mgmt: connection failed`, `db.sock`.
    ///
    /// # Why it matters
    /// After a reboot the kubelet restarts the ovs-ovn containers in their old pod. Its probes check processes, so it
    /// may be Ready although ovn-controller never reached the bridge. The node then has no path to its gateway,
    /// kube-ovn-cni gives up and restarts, and every pod there hangs: CoreDNS, the pinger, gateways, monitors, OSDs. A
    /// pod that predates the boot proves nothing: that is the case everywhere.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system logs <kube-ovn-cni pod> -c cni-server --tail=20`, and in the ovs-ovn pod of the
    /// node `ovs-vsctl show` and `tail /var/log/ovn/ovn-controller.log`.
    ///
    /// # Fix
    /// Delete the ovs-ovn pod on that node and wait until it and kube-ovn-cni are Ready; the rest recovers on its own.
    /// `fix` also deletes kube-ovn-cni and Multus there if they are down, as their back-off may outlast Rook's mon timeout.
    /// One node at a time, with monitor quorum and clean PGs before the next, and never while ovn-central has no
    /// leader.
    ///
    /// # References
    /// kube-ovn #4845, #4730, #5836; #1575 (why not without ovn-central).
    "OVN007" "stale-after-reboot" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects, Logs, RebootEvents, CsiPods],
    breaks: Ovs,
    cures: RestartOvs,
}

/// A node whose network did not come back after its boot.
struct Suspect<'s> {
    cni: &'s Pod,
    ovs: &'s PodRow,
    boot: Boot,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (cnis, ovs) = both(pods(facts, ns, "kube-ovn-cni-"), pods(facts, ns, "ovs-ovn-"))?;
    let healthy = cnis.iter().filter(|row| row.is_well()).count();
    let unhealthy: Vec<&PodRow> = cnis.iter().filter(|row| !row.is_well() && !row.node.is_empty()).collect();
    // Where most nodes fail together the fault is not this node's.
    if unhealthy.is_empty() || healthy < unhealthy.len() {
        return Ok(Answered::passed());
    }
    let opened = facts.each(unhealthy.iter(), |facts, row| facts.pod(ns, &row.name));
    let is_suspect = |node: &str| unhealthy.iter().any(|row| row.node == node);
    // ovs-ovn shows the boot as well. `fix` does not trust the node's Event, which is in the namespace `default`.
    let witnesses = facts.each(ovs.iter().filter(|row| is_suspect(&row.node)), |facts, row| facts.pod(ns, &row.name));
    let (opened, (mut boots, witnesses)) = both(opened, both(boots(facts, is_suspect), witnesses))?;
    witnesses.seen.iter().for_each(|(_, pod)| boots.witnessed(pod));
    boots.blind.extend(witnesses.blind);
    let mut gaps: Vec<Unknown> = opened.blind;
    let mut suspects = Vec::new();
    for (row, cni) in opened.seen {
        let Some(ovs) = ovs.iter().find(|ovs| ovs.node == row.node) else { continue };
        match boots.seen.get(&row.node) {
            Some(boot) if down_since_boot(cni, boot.at, facts.now()) => {
                suspects.push(Suspect { cni, ovs, boot: boot.clone() });
            }
            Some(_) => {}
            None => gaps.extend(boots.blind.iter().cloned()),
        }
    }
    let proven = facts.each(suspects, |facts, suspect| fault(facts, ns, suspect))?;
    gaps.extend(proven.blind);
    let findings = proven.seen.iter().filter_map(|(suspect, line)| Some(finding(ns, suspect, line.as_ref()?)));
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

/// Not Ready from its boot on. One that was Ready in between has another fault, and so has one that is stuck in an init
/// container: it has not tried OVS yet.
fn down_since_boot(cni: &Pod, boot: Timestamp, now: Timestamp) -> bool {
    let since = cni.unready_since().is_some_and(|since| since.duration_since(boot) <= time::RECOVERY);
    let is_initializing = cni.status.init_container_statuses.iter().any(|it| it.state.running.is_some());
    !cni.is_ready() && !is_initializing && since && now.duration_since(boot) >= time::RECOVERY
}

/// The last OVS error message since boot.
fn fault(facts: &Facts<'_>, ns: &str, suspect: &Suspect<'_>) -> Result<Option<Evidence>, Gap> {
    let cni = LogOf { pod: &suspect.cni.metadata.name, container: "cni-server", previous: false };
    let before = LogOf { previous: true, ..cni };
    let below = LogOf { pod: &suspect.ovs.name, container: "openvswitch", previous: false };
    let is_it = |line: &LogLine| {
        let since = line.at.is_none_or(|at| at >= suspect.boot.at);
        since && OVS_FAULTS.iter().any(|text| line.text.contains(text))
    };
    proof(facts, ns, &[cni, below, before], is_it)
}

fn finding(ns: &str, suspect: &Suspect<'_>, line: &Evidence) -> Finding {
    let Suspect { cni, ovs, boot } = suspect;
    let (node, cni_name) = (&ovs.node, &cni.metadata.name);
    let remedy = Remedy::proved(say!(
        "first check that ovn-central has its leaders, the monitors have quorum without this node and PGs are active. Then delete only the ovs-ovn pod on {} and wait: the node's pods start on their own. If kube-ovn-cni ({}) or Multus there is not Ready after that, delete its pod too. Move on to another node only when this one is healthy and PGs are clean",
        node,
        cni_name
    ))
    .step(Mutation::Restart(Object::pod(ns, &ovs.name)).into())
    .step(wait(ns, OVS, node))
    .step(wait(ns, CNI, node))
    .auto();
    let summary = say!(
        "since {} booted, its OVS has had no path to the gateway: ovs-ovn there is stale, and no pod on the node gets a network",
        node
    )
    .with_headline(say!("no pod on {} gets a network: since the reboot, ovs-ovn there has had no path to the gateway", node));
    let cni_object = ObjectRef::pod(cni);
    let unready = Evidence::field(&cni_object, "status.conditions[Ready]", "False").at(cni.unready_since());
    Finding::critical(ObjectRef::pod_row(ovs, ns, format!("ovs-ovn@{node}")), summary, remedy)
        .at([Place::node(node)])
        .since(Some(boot.at))
        .evidence([line.clone(), unready, Evidence::pod_row(ovs, ns)])
        .evidence(boot.evidence.iter().take(2).cloned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(text: &str) -> Timestamp {
        text.parse().unwrap()
    }

    #[test]
    fn only_a_pod_that_never_came_back_is_stale() {
        let pod = |ready: &str, since: &str| -> Pod {
            let condition = serde_json::json!({"type": "Ready", "status": ready, "lastTransitionTime": since});
            serde_json::from_value(serde_json::json!({"status": {"conditions": [condition]}})).unwrap()
        };
        let (boot, now) = (at("2025-06-30T10:34:00Z"), at("2025-06-30T10:42:00Z"));
        assert!(down_since_boot(&pod("False", "2025-06-30T10:35:00Z"), boot, now));
        assert!(down_since_boot(&pod("False", "2025-06-30T10:30:00Z"), boot, now), "down since before the boot");
        assert!(!down_since_boot(&pod("True", "2025-06-30T10:35:00Z"), boot, now));
        assert!(!down_since_boot(&pod("False", "2025-06-30T10:41:00Z"), boot, now), "was Ready in between");
        assert!(!down_since_boot(&pod("False", "2025-06-30T10:35:00Z"), boot, at("2025-06-30T10:37:00Z")));
    }
}
