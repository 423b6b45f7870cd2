mod external;
mod hosts;
mod path_remedies;
mod subnets;
mod waiting;

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::Value;

use self::hosts::of_host;
use self::path_remedies::{describe, measured, of_pod, restore_route};
use self::waiting::daemons::daemons;
use self::waiting::{Waiting, waiting};
use crate::activity::Replaced;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Severity};
use crate::cluster::net::pod_cidrs;
use crate::cluster::rook::daemons::daemon_of;
use crate::cluster::unread::is_skipped;
use crate::facts::inspect::node::NodeOutput;
use crate::facts::tables::PodRow;
use crate::facts::{Fact, Facts, Gap, Why, both, kinds, optional};
use crate::hop::connect::{Endpoint, Probed, probe};
use crate::hop::faults::{Failure, Fault, Mechanism, faults};
use crate::hop::host::links;
use crate::hop::requester::{Requester, Role};
use crate::objects::kube::Node;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Connections or full-size packets from a node or a pod do not reach a Ceph daemon.
    ///
    /// # What it looks at
    /// A symptom that points to the network: a running monitor out of quorum, a running OSD that is down, PGs that
    /// wait for a peer, slow heartbeats or slow ops. It then connects to the monitors and OSDs from a Ceph pod on each of up
    /// to four nodes, and sends full-size packets. Such a monitor or OSD is tested from its own pod, and compared with a neighbour.
    ///
    /// For a request that waits, whatever its error, it also connects from the pod that makes it: from the provisioner
    /// for a PVC, from the CSI node plugin for a mount, and from the operator for an OBC or a resource of Rook.
    /// In external mode, these pods connect to the mons, OSDs and MDS that Ceph reports as up.
    ///
    /// The interfaces, addresses, routes and OVN tunnels of a node whose connections fail are compared with those of three others.
    /// With Kube-OVN, it also reads `private` and `acls` of the Subnets at both ends.
    ///
    /// # Why it matters
    /// A blocked port, a lost route or a wrong MTU looks like broken daemons. Restarting them does not help.
    ///
    /// # Confirm by hand
    /// `kubectl rookdoctor probe` tests all paths. On the node: `ip -s link`, `ip route` and `nft list ruleset`.
    ///
    /// # Fix
    /// Fix the interface, route, firewall rule or MTU that the finding names. The daemons recover on their own.
    ///
    /// # References
    /// Ceph: "Network Configuration Reference". Kubernetes: "Debug Services".
    "NET027" "network-path-broken" Net,
    needs: [
        Discovery, CephClusters, Nodes, MonPods, OsdPods, NetworkAttachments, CephStatus, CephHealth, OsdTree, OsdDump,
        OperatorPods, Logs, Objects, Inspections,
    ],
    breaks: Paths,
}

const NOT_PROBED: &str = "the network was not probed";

/// The connections of a diagnosis, and the symptoms that they were made for.
pub(crate) struct Tested<'s> {
    /// `None` if nothing waits.
    pub probed: Option<Probed<'s>>,
    has_daemon_symptom: bool,
    waiting: Waiting<'s>,
}

/// Of a cluster whose daemons run in pods.
pub(crate) fn tested<'s>(facts: &Facts<'s>) -> Result<Tested<'s>, Gap> {
    let (suspects, mut waiting) = both(daemons(facts), waiting(facts))?;
    waiting.requesters.extend(suspects.iter().flat_map(|it| &it.pods).map(|it| Requester::daemon(it)));
    let waits = suspects.is_some() || !waiting.requesters.is_empty();
    let probed = waits.then(|| probe(facts, suspects.as_ref().map_or(&[], |it| &it.nodes), &waiting.requesters));
    Ok(Tested { probed: probed.transpose()?, has_daemon_symptom: suspects.is_some(), waiting })
}

/// Whether a daemon or a request has a symptom that the network can cause.
pub(crate) fn waits_for_network(facts: &Facts<'_>) -> Result<bool, Gap> {
    let (daemons, waiting) = both(daemons(facts), waiting(facts))?;
    Ok(daemons.is_some() || !waiting.requesters.is_empty())
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return external::run(facts);
    }
    let Tested { probed, has_daemon_symptom, waiting: Waiting { resources, has_hung, gaps, .. } } = tested(facts)?;
    let Some(mut probed) = probed else { return Ok(Answered::passed().blind(gaps)) };
    if probed.origins.is_empty()
        && probed.unread.iter().all(|it| it.why == Why::NotCaptured && !matches!(it.fact, Fact::Object { .. }))
    {
        return Ok(Answered::NotApplicable(NOT_PROBED));
    }
    // An earlier version has probed from fewer pods.
    probed.unread.retain(|it| !(is_skipped(it) && it.why == Why::NotCaptured));
    // Without a symptom of their own, the daemons only show which end is at fault.
    let mut faults = faults(&probed);
    faults.retain(|fault| has_daemon_symptom || has_hung || fault.failures.iter().any(|it| it.from.is_client()));
    let findings = facts.each(faults, |facts, fault| {
        let blocked = || fault.failures.iter().filter_map(|it| it.from.requester.as_ref());
        let resources = resources.iter().filter(|_| blocked().any(|it| it.role == Role::Operator)).cloned();
        let objects = BTreeSet::from_iter(blocked().filter_map(|it| it.object()).chain(resources));
        Ok(finding(facts, fault, &probed.endpoints)?.map(|it| it.also(objects)))
    })?;
    let gaps = [probed.unread.clone(), findings.blind, gaps].concat();
    Ok(Answered::judged(findings.seen.into_iter().filter_map(|(_, finding)| finding).collect()).blind(gaps))
}

fn finding(facts: &Facts<'_>, fault: &Fault<'_, '_>, endpoints: &[Endpoint<'_>]) -> Result<Option<Finding>, Gap> {
    let Some(first) = fault.failures.first() else { return Ok(None) };
    if are_gone(facts, fault)? {
        return Ok(None);
    }
    let node = fault.node;
    if let Some(finding) = of_host(facts, fault)? {
        return Ok(Some(placed(facts, fault, endpoints, finding)?));
    }
    if let Some(finding) = subnets::finding(facts, fault)? {
        return Ok(Some(placed(facts, fault, endpoints, finding)?));
    }
    if let Some(finding) = of_pod(fault) {
        return Ok(Some(finding));
    }
    if let Some(found) = missing_route(facts, fault, endpoints)? {
        return Ok(Some(placed(facts, fault, endpoints, found)?));
    }
    let (summary, remedy) = describe(fault, first);
    let remedy = remedy.steps(
        fault.target.map(|it| Command::reads("iptables-save").on(it).note("whether a rule there drops this source")),
    );
    // Path MTU discovery works: new connections adapt, and the value may be left from a fault that is over.
    let is_learned = first.mechanism == Mechanism::LargePacketsDropped && first.result.whole == Some(true);
    let severity =
        if is_learned || first.mechanism == Mechanism::MtuDiffers { Severity::Warning } else { Severity::Critical };
    let finding = Finding::new(severity, ObjectRef::node(node), summary, remedy);
    let finding = placed(facts, fault, endpoints, finding)?;
    let is_guess = is_learned || first.mechanism == Mechanism::Unreachable || fault.peer.or(fault.target).is_some();
    Ok(Some(if is_guess { finding.inferred() } else { finding }))
}

/// Whether the pods that did not answer were stopped after they were listed, as in an upgrade. They are read after the probe.
fn are_gone(facts: &Facts<'_>, fault: &Fault<'_, '_>) -> Result<bool, Gap> {
    let (replaced, _) = both(Replaced::read(facts), facts.operator_pods())?;
    let read = |pod: &PodRow| optional(facts.whole(kinds::POD, &pod.ns, &pod.name));
    let client = fault.pod.and_then(|it| it.requester.as_ref()).map_or(Ok(None), |it| read(it.pod));
    let (pods, client) = both(facts.each(&fault.failures, |_, it| read(it.to.pod)), client)?;
    let is_gone = |pod: Option<&Value>| pod.is_none_or(|pod| !pod["metadata"]["deletionTimestamp"].is_null());
    // The mons are replaced one after another, and a capture probes long after it has read the log.
    let is_replaced =
        |pod: &PodRow| replaced.has(pod) || (replaced.has_mon() && pod.name.starts_with("rook-ceph-mon-"));
    Ok(client.is_some_and(is_gone)
        || pods.seen.iter().all(|(it, read)| read.is_some_and(is_gone) || is_replaced(it.to.pod)))
}

/// Adds the measurements, and the nodes and daemons that are affected.
fn placed(
    facts: &Facts<'_>,
    fault: &Fault<'_, '_>,
    endpoints: &[Endpoint<'_>],
    finding: Finding,
) -> Result<Finding, Gap> {
    let nodes: Vec<&str> = [fault.node].into_iter().chain(fault.peer).collect();
    let services: [_; 2] = both(optional(facts.fresh().mds_pods()), optional(facts.fresh().rgw_pods()))?.into();
    let pods = facts.osd_pods()?.iter().chain(facts.mon_pods()?).chain(services.into_iter().flatten().flatten());
    let pods = pods.filter(|row| nodes.contains(&row.node.as_str()));
    let targets = endpoints.iter().filter(|it| nodes.contains(&it.node)).map(|it| it.daemon.clone());
    let finding = finding.at(pods.filter_map(daemon_of).chain(targets)).at(nodes.iter().copied().map(Place::node));
    Ok(finding.evidence(fault.failures.iter().take(3).map(measured)))
}

/// A node that lacks the route to another node's pods, although the other node has one back.
fn missing_route(facts: &Facts<'_>, fault: &Fault<'_, '_>, endpoints: &[Endpoint<'_>]) -> Result<Option<Finding>, Gap> {
    let is_routed = |it: &&Failure<'_, '_>| it.mechanism == Mechanism::Unreachable && it.to.network.is_none();
    for Failure { from, to, .. } in fault.failures.iter().filter(is_routed) {
        let (Some(here), Some(there)) = both(links(facts, from.node), links(facts, to.node))? else { continue };
        let route = |node: &NodeOutput, to: &Endpoint<'_>| {
            node.routes.iter().copied().find(|it| it.prefix_len() > 0 && it.contains(&to.address.ip()))
        };
        let mut back = endpoints.iter().filter(|it| it.node == from.node && it.network.is_none());
        if here.routes.is_empty() || route(here, to).is_some() || !back.any(|it| route(there, it).is_some()) {
            continue;
        }
        let summary = say!("{} has no route to the pods on {}, on {}", from.node, to.node, say!("the pod network"));
        let object = ObjectRef::node(from.node);
        let evidence =
            Evidence::field(&object, "/proc/net/route", format!("no route to {} but the default", to.address.ip()));
        let remedy = restore_route(from.node, to).steps(static_route(facts, from.node, to, route(there, to))?);
        return Ok(Some(Finding::critical(object, summary, remedy).evidence([evidence])));
    }
    Ok(None)
}

/// The command that routes the pods of the other node through its address. `local` is that node's own route to them.
fn static_route(
    facts: &Facts<'_>,
    node: &str,
    to: &Endpoint<'_>,
    local: Option<IpNet>,
) -> Result<Option<Command>, Gap> {
    let (other, rows) = both(optional(facts.object::<Node>("", to.node)), facts.nodes())?;
    let range = other.flatten().into_iter().flat_map(pod_cidrs).find(|range| range.contains(&to.address.ip()));
    let range = range.or(local.filter(|it| it.prefix_len() < it.max_prefix_len()));
    let gateway = rows.iter().find(|row| row.name == to.node).and_then(|row| row.address.parse::<IpAddr>().ok());
    Ok(range.zip(gateway).map(|(range, gateway)| {
        Command::changes(format!("ip route add {range} via {gateway}")).on(node).when("if the routes are static")
    }))
}
