//! Running pods without a port in the northbound database: all of Rook's, and those that the controller's log names.

use std::collections::BTreeMap;

use super::recent;
use crate::activity::Replaced;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::net::network_path_broken::waits_for_network;
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::checks::ovn::ovn_central_down::leads;
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::cluster::rook::daemons::rook_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Settled, Unknown, both, kinds, optional};
use crate::objects::kube::Pod;
use crate::reads::{has_failed, required};
use crate::say;

const LOST: &str = "lsp lost for pod ";
/// kube-ovn-controller sets it on a pod when it has made its port on the default network.
const ALLOCATED: &str = "ovn.kubernetes.io/allocated";
/// The pods that get a command.
const SHOWN: usize = 5;

struct Lost<'s> {
    /// `<pod>.<namespace>`, with a provider behind it for that of a NAD.
    port: String,
    pod: &'s Pod,
    line: Option<&'s LogLine>,
}

/// `log` is that of the controller's leader, with the name of its pod.
pub(super) fn find<'s>(
    facts: &Facts<'s>,
    ns: &str,
    central: &[Pod],
    log: Option<(&str, &'s Log)>,
) -> Result<(Option<Finding>, Vec<Unknown>), Gap> {
    let rows = unwell_cluster_pods(&facts.fresh()).settled();
    let (rows, (mut lost, mut unread)) = both(rows, logged(facts, log.map(|(_, it)| it)))?;
    let (rows, unlisted) = rows.unwrap_or_else(|unknown| (Vec::new(), vec![unknown]));
    unread.extend(unlisted);
    // Without a leader the database is the fault, and a new pod would get no port either.
    let leader = central.iter().find(|it| leads(it, "ovn-nb-leader"));
    let Some(leader) = leader.filter(|_| !lost.is_empty() || !rows.is_empty()) else { return Ok((None, unread)) };
    let ports = match required(facts.ovn_ports(leader), kinds::POD, ns, &leader.metadata.name).settled()? {
        Ok(ports) => ports,
        Err(unknown) => {
            unread.extend(Some(unknown).filter(|it| !lost.is_empty() || has_failed(it)));
            return Ok((None, unread));
        }
    };
    lost.retain(|it| !ports.contains(&it.port));
    let rows = rows.into_iter().map(|row| (row, format!("{}.{}", row.name, row.ns)));
    let opened = facts.each(rows.filter(|(_, port)| !ports.contains(port)), |facts, (row, _)| {
        // Read after the ports: one that has ended meanwhile has rightly lost its own. A capture knows that only from the operator.
        let (pod, later) = both(facts.object::<Pod>(&row.ns, &row.name), facts.whole(kinds::POD, &row.ns, &row.name))?;
        let stays =
            !Replaced::read(facts)?.has(row) && later.is_some_and(|it| it["metadata"]["deletionTimestamp"].is_null());
        Ok(pod.filter(|it| stays && runs(it) && it.metadata.annotations.get(ALLOCATED).is_some_and(|it| it == "true")))
    })?;
    lost.extend(opened.seen.into_iter().filter_map(|((_, port), pod)| Some(Lost { port, pod: pod?, line: None })));
    unread.extend(opened.blind);
    Ok((finding(facts, leader, (ns, log.map_or("", |(pod, _)| pod)), lost)?, unread))
}

/// Rook's pods on the pod network, if one of them or a request to Ceph has a symptom, and the lists that were not read.
fn unwell_cluster_pods<'s>(facts: &Facts<'s>) -> Result<(Vec<&'s PodRow>, Vec<Unknown>), Gap> {
    let ((pods, operator), (nodes, waits)) =
        both(both(rook_pods(facts), facts.operator_pods()), both(facts.nodes(), optional(waits_for_network(facts))))?;
    let has_port = |row: &&PodRow| {
        ["Running", "CrashLoopBackOff"].contains(&row.status.as_str()) && nodes.iter().all(|it| it.address != row.ip)
    };
    let rows = Vec::from_iter(pods.rows.into_iter().chain(operator).filter(has_port));
    let has_symptom = waits == Some(true) || rows.iter().any(|it| !it.is_well());
    Ok((if has_symptom { rows } else { Vec::new() }, pods.blind))
}

fn runs(pod: &Pod) -> bool {
    pod.metadata.deletion_timestamp.is_none() && pod.status.phase == "Running"
}

/// The running pods that the log has named lately, each with its last line.
fn logged<'s>(facts: &Facts<'s>, log: Option<&'s Log>) -> Result<(Vec<Lost<'s>>, Vec<Unknown>), Gap> {
    let lines = log.into_iter().flat_map(|log| recent(facts, log, LOST));
    let ports: BTreeMap<&str, &LogLine> = lines.filter_map(|line| Some((port(&line.text)?, line))).collect();
    let opened = facts.each(ports, |facts, (port, _)| {
        let mut parts = port.split('.');
        let (name, ns) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        facts.object::<Pod>(ns, name)
    })?;
    let named = opened.seen.into_iter().filter_map(|((port, line), pod)| {
        let pod =
            pod.filter(|it| runs(it) && it.metadata.creation_timestamp.zip(line.at).is_some_and(|(a, b)| a < b))?;
        Some(Lost { port: port.to_owned(), pod, line: Some(line) })
    });
    Ok((named.collect(), opened.blind))
}

/// The port that the controller misses; those of nodes have no dot.
fn port(text: &str) -> Option<&str> {
    let port = text.split_once(LOST)?.1.split(',').next()?;
    port.contains('.').then_some(port)
}

fn finding(
    facts: &Facts<'_>,
    leader: &Pod,
    (ns, controller): (&str, &str),
    mut lost: Vec<Lost<'_>>,
) -> Result<Option<Finding>, Gap> {
    let cluster = facts.cluster()?;
    let is_of_rook = |pod: &Pod| [&cluster.ns, &cluster.operator_ns].contains(&&pod.metadata.namespace);
    lost.sort_by_key(|it| (!is_of_rook(it.pod), &it.pod.metadata.namespace, &it.pod.metadata.name));
    // A pod can have lost the ports of several networks.
    lost.dedup_by_key(|it| ObjectRef::pod(it.pod));
    let mut objects = lost.iter().map(|it| ObjectRef::pod(it.pod));
    let Some(first) = objects.next() else { return Ok(None) };
    let of_rook = lost.iter().filter(|it| is_of_rook(it.pod)).count();
    let severity = if of_rook > 0 { Severity::Critical } else { Severity::Warning };
    let summary = say!(
        "{} running pod(s) ({} from Rook) no longer have a port in OVN's northbound database: they have no network",
        lost.len(),
        of_rook
    );
    let steps = lost.iter().take(SHOWN).enumerate().map(|(at, it)| match at {
        0 => delete(it.pod),
        _ => delete(it.pod).when("when the one before is back"),
    });
    let remedy = Remedy::proved(say!(
        "delete these pods one at a time, so that they are recreated with a port; monitors and OSDs only while quorum holds and PGs are active without them"
    ));
    let missing = format!("has no {}", Vec::from_iter(lost.iter().take(SHOWN).map(|it| it.port.as_str())).join(", "));
    let finding = Finding::new(severity, first, summary, remedy.steps(steps))
        .also(objects)
        .at(lost.iter().filter_map(|it| daemon_place(it.pod)))
        .since(lost.iter().filter_map(|it| it.line?.at).min())
        .evidence([Evidence::field(&ObjectRef::pod(leader), "Logical_Switch_Port", missing)])
        .evidence(lost.iter().filter_map(|it| Some(Evidence::log(ns, controller, CONTROLLER, it.line?))).take(3));
    Ok(Some(finding))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_names_the_port_of_a_pod() {
        let line = |port: &str| {
            format!("E0217 13:14:24.2 1 gc.go:459] lsp lost for pod {port}, please delete the pod and retry")
        };
        assert_eq!(port(&line("web-0.apps")), Some("web-0.apps"));
        assert_eq!(port(&line("web-0.apps.fast.storage.ovn")), Some("web-0.apps.fast.storage.ovn"));
        assert_eq!(port(&line("node-elm-02")), None);
        assert_eq!(port("start to gc logical switch ports"), None);
    }
}
