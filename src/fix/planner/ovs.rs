//! The ovs-ovn pod of one node is recreated, and then the CNI pods that were down without it.
//!
//! Its containers start again in their old pod after a boot or a crash, with what they kept of the network before;
//! only a new pod starts clean. Every pod of the node is without a network until it does.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};

use super::{Draft, Drafted};
use crate::check::{Finding, ObjectRef, Place, Text};
use crate::checks::ovn::stale_after_reboot::CHECK as STALE;
use crate::cluster::mon::mons;
use crate::cluster::net::multus::multus_daemon_sets;
use crate::cluster::osd::by_osd;
use crate::cluster::rook::operator::operator_log;
use crate::facts::{Facts, Gap, Log, LogLine, Select, Settled, both};
use crate::fix::condition::Held;
use crate::fix::restart::{of_daemon_set, take_away, wait_for_successor};
use crate::fix::{Case, Condition, Step};
use crate::objects::kube::Pod;
use crate::say;

/// The pods of a node start by themselves, each after the back-off of its container, five minutes at most.
const RECOVERS_WITHIN: u64 = 600;

impl Draft<'_> {
    pub(super) fn restart_ovs(&mut self, pod: &Pod) -> Drafted {
        let (facts, ns, name, node) = (self.facts, &pod.metadata.namespace, &pod.metadata.name, &pod.spec.node_name);
        let mut guards = vec![
            Condition::BootSettled { node: node.clone() },
            Condition::NodeReady { node: node.clone() },
            Condition::SameRevision { ns: ns.clone(), pod: name.clone() },
        ];
        // A pod that crashes may have a cause outside of it; one that is stale has none but itself.
        if self.case.placed.check != &STALE {
            self.refuse_consequence()?;
            guards.extend(
                (!pod.is_ready() || self.choice.is_own)
                    .then(|| Condition::StillDown { ns: ns.clone(), pod: name.clone() }),
            );
            guards.push(Condition::Passes { code: STALE.code.into(), object: Some(ObjectRef::pod(pod).to_string()) });
        }
        let ((out, warnings), take_away) =
            both(both(stays_in(facts, node), warnings(self.case, node)), take_away(facts, pod))?;
        // `guard` restarts one pod, so kube-ovn-cni and Multus wait out their back-off.
        let (cni, multus) = if self.case.is_watched { agent_restarts(facts, ns, node)? } else { Default::default() };
        let without =
            Vec::from_iter(mons(facts)?.iter().filter(|mon| mon.node == Some(node)).map(|mon| mon.id.to_owned()));
        guards.extend((!without.is_empty()).then_some(Condition::Quorum { without }));
        self.guard([Condition::OvnLeads]);
        self.interrupts([
            say!("the pod network on {} is down, usually for a minute", node),
            say!("{} itself reaches no pod until kube-ovn-cni is Ready", node),
        ]);
        self.interrupts(is_control_plane(facts, node)?.then(|| {
            say!("{} is a control plane node: until then its API server cannot reach any webhook or aggregated API that runs in a pod", node)
        }));
        self.interrupts(
            (!cni.is_empty() || !multus.is_empty())
                .then(|| say!("no pod can start on {} while its CNI pods restart", node)),
        );
        warnings.into_iter().for_each(|it| self.plan.warn(it));
        self.describe(
            say!("restart the ovs-ovn pod on {}, and wait until the node's network is back", node),
            [],
            [
                say!("if kube-ovn-cni still logs \"network not ready after … ping to gateway\", the join gateway is not responding: in the new pod, ovs-vsctl show must list br-int, and ovn-controller.log must show no errors"),
                match cni.is_empty() {
                    true => say!("then delete the kube-ovn-cni pod on {}, followed by the Multus pod; a reboot is the last resort", node),
                    false => say!("a reboot of {} is the last resort", node),
                },
            ],
        );
        let lasts = Condition::OvnLasts { ns: ns.clone(), node: node.clone() };
        let lasts =
            Step::wait(say!("wait until kube-ovn-cni on {} is Ready and stays Ready", node), lasts, RECOVERS_WITHIN);
        // Guards that block the pod's deletion also avoid needlessly keeping OSDs in.
        self.add(out.set.into_iter().chain([take_away]).map(|step| guards.iter().cloned().fold(step, Step::guard)));
        self.add([vec![wait_for_successor(pod, "app=ovs")], cni, vec![lasts], multus, out.unset].concat());
        Ok(())
    }
}

/// Restarts of the node's kube-ovn-cni and Multus pods, if they are down. Their back-off grows to five minutes, and Rook
/// fails a mon over after ten; a new pod has no back-off.
fn agent_restarts(facts: &Facts<'_>, ns: &str, node: &str) -> Result<(Vec<Step>, Vec<Step>), Gap> {
    let mut multus = Vec::new();
    let (cni, daemon_sets) = both(restarts(facts, ns, "app=kube-ovn-cni", node), multus_daemon_sets(facts))?;
    // DaemonSets for different kinds of nodes may share their labels, and so find the same pod.
    for daemon_set in daemon_sets {
        if multus.is_empty() {
            multus = restarts(facts, &daemon_set.metadata.namespace, &daemon_set.pod_labels(), node)?;
        }
    }
    Ok((cni, multus))
}

/// A pod that would come back in another revision is left to its back-off.
fn restarts(facts: &Facts<'_>, ns: &str, label: &str, node: &str) -> Result<Vec<Step>, Gap> {
    let here = Select { label: label.to_owned(), field: format!("spec.nodeName={node}") };
    let Some(pod) = facts.list::<Pod>(Some(ns), here)?.iter().find(|pod| !pod.is_ready()) else {
        return Ok(Vec::new());
    };
    let unchanged = Condition::SameRevision { ns: ns.to_owned(), pod: pod.metadata.name.clone() };
    let (unchanged, steps) = both(unchanged.judge(facts), of_daemon_set(facts, pod))?;
    Ok(steps.filter(|_| unchanged == Held::Yes).into_iter().flatten().collect())
}

fn is_control_plane(facts: &Facts<'_>, node: &str) -> Result<bool, Gap> {
    let row = facts.nodes()?.iter().find(|row| row.name == node);
    Ok(row.is_some_and(|row| row.roles.split(',').any(|role| ["control-plane", "master"].contains(&role))))
}

/// Keeps the OSDs of a node in while it is out of reach, and lets go of them when they are up again.
#[derive(Default)]
struct Noout {
    set: Option<Step>,
    unset: Vec<Step>,
}

fn stays_in(facts: &Facts<'_>, node: &str) -> Result<Noout, Gap> {
    let (pods, dump) = both(facts.osd_pods().settled(), facts.osd_dump().settled())?;
    // Monitors that do not answer mark no OSD out either, and a flag that is set is someone else's.
    let (Ok(pods), Ok(dump)) = (pods, dump) else { return Ok(Noout::default()) };
    let here: Vec<i64> = by_osd(pods).values().filter(|osd| osd.node() == Some(node)).map(|osd| osd.id).collect();
    if here.is_empty() || dump.flags_set.iter().any(|flag| flag == "noout") {
        return Ok(Noout::default());
    }
    let names: Vec<String> = here.iter().map(|osd| format!("osd.{osd}")).collect();
    let words = |verb: &'static str| -> Vec<&str> {
        ["osd", verb, "noout"].into_iter().chain(names.iter().map(String::as_str)).collect()
    };
    let (set, unset) = (words("set-group"), words("unset-group"));
    let who = names.join(", ");
    let up = Condition::OsdsUp { osds: here };
    Ok(Noout {
        set: Some(Step::ceph(say!("set noout for {} only", who), &set, Some(&unset))),
        unset: vec![
            Step::wait(say!("wait for {} to be up", who), up.clone(), RECOVERS_WITHIN),
            // Taken away while one is down, it would be marked out, and its data moved.
            Step::ceph(say!("unset noout for {}", who), &unset, Some(&set)).guard(up),
        ],
    })
}

fn warnings(case: &Case<'_>, node: &str) -> Result<Vec<Text>, Gap> {
    let facts = case.facts;
    let here = |label: &str| Select { label: label.to_owned(), field: format!("spec.nodeName={node}") };
    let pods = |label: &str| facts.list::<Pod>(None, here(label)).settled();
    let gateways = both(pods("ovn.kubernetes.io/vpc-nat-gw=true"), pods("app=vpc-egress-gateway"));
    let others = both(facts.provider_networks().settled(), pods("kubevirt.io=virt-launcher"));
    let ((providers, machines), (nat, egress)) = both(others, gateways)?;
    let gateways = nat.and_then(|nat| Ok(nat.len() + egress?.len()));
    let mut warnings: Vec<Text> = failover(case, node)?.into_iter().collect();
    if providers.is_ok_and(|all| !all.is_empty()) {
        warnings.push(say!("{} also loses its underlay networks (ProviderNetwork) while ovs-ovn starts, and whatever the host reaches through them", node));
    }
    match machines {
        Ok([]) => {}
        Ok([_]) => {
            warnings.push(say!("a virtual machine is running on {}: it loses its network during this time", node))
        }
        Ok(pods) => warnings.push(say!(
            "{} virtual machines are running on {}: they lose their network during this time",
            pods.len(),
            node
        )),
        Err(unknown) => warnings.push(say!(
            "could not check whether virtual machines are running on {}: {}",
            node,
            unknown.why.text()
        )),
    }
    match gateways {
        Ok(0) => {}
        Ok(1) => warnings.push(say!("a VPC gateway is running on {}: it loses its network during this time", node)),
        Ok(count) => warnings.push(say!(
            "{} VPC gateways are running on {}: they lose their network during this time",
            count,
            node
        )),
        Err(unknown) => {
            warnings.push(say!("could not check whether VPC gateways are running on {}: {}", node, unknown.why.text()))
        }
    }
    Ok(warnings)
}

/// Rook replaces a monitor that is away for too long; when that is, as far as it is known.
fn failover(case: &Case<'_>, node: &str) -> Result<Option<Text>, Gap> {
    let facts = case.facts;
    let out = case.findings.iter().find(|placed| {
        placed.check.code == "MON002"
            && placed.causes.iter().any(|(at, _)| case.findings[*at].finding.at.contains(&Place::node(node)))
    });
    let Some(Finding { summary, since, at, .. }) = out.map(|placed| &placed.finding) else { return Ok(None) };
    let (cluster, log) = both(facts.ceph_cluster(), operator_log(facts).settled())?;
    let log = log.ok().flatten().map(|(_, log)| log);
    let left = log.and_then(|log| countdown(log, at, facts.now()));
    let timeout = &cluster.spec.health_check.daemon_health.mon.timeout;
    let timeout = if timeout.is_empty() { "10m" } else { timeout };
    Ok(Some(match (left, since) {
        (Some(left), _) => {
            say!("{}; according to the operator log, Rook will replace it in {} s", summary, left.as_secs().max(0))
        }
        (None, Some(since)) => say!(
            "{}; Rook replaces a monitor that has been down for {}, and {} min have passed",
            summary,
            timeout,
            facts.now().duration_since(*since).as_mins()
        ),
        (None, None) => say!("{}; Rook replaces a monitor that has been down for {}", summary, timeout),
    }))
}

/// Time left on the operator's latest timeout for one of these daemons: `mon "b" not found in quorum, waiting for timeout
/// (105 seconds left) before failover`.
fn countdown(log: &Log, of: &BTreeSet<Place>, now: Timestamp) -> Option<SignedDuration> {
    let left = |line: &LogLine| {
        let (said, seconds) = line.text.split_once(" seconds left")?.0.rsplit_once('(')?;
        let mon = said.split('"').nth(1)?;
        of.contains(&Place::Daemon(format!("mon.{mon}"))).then_some(())?;
        Some(SignedDuration::from_secs(seconds.parse().ok()?) - now.duration_since(line.at?))
    };
    log.lines.iter().rev().find_map(left)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_operators_countdown_goes_on_since_it_was_told() {
        let line = |at: &str, mon: &str, left: &str| LogLine {
            at: at.parse().ok(),
            text: format!(
                "op-mon: mon \"{mon}\" not found in quorum, waiting for timeout ({left} seconds left) before failover"
            ),
        };
        let log =
            Log { lines: vec![line("2026-01-01T00:00:00Z", "b", "150"), line("2026-01-01T00:00:45Z", "b", "105")] };
        let now = "2026-01-01T00:01:00Z".parse().unwrap();
        let of = |mon: &str| BTreeSet::from([Place::Daemon(mon.to_owned())]);
        assert_eq!(countdown(&log, &of("mon.b"), now), Some(SignedDuration::from_secs(90)));
        assert_eq!(countdown(&log, &of("mon.c"), now), None);
    }
}
