//! Running pods without a port in the northbound database. The controller's log suggests them, and the database decides.

use std::collections::BTreeMap;

use super::recent;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::checks::ovn::ovn_central_down::leads;
use crate::cluster::kube::pods::{daemon_place, delete};
use crate::facts::{Facts, Gap, Log, LogLine, Settled, Unknown};
use crate::objects::kube::Pod;
use crate::say;

const LOST: &str = "lsp lost for pod ";
/// The pods that get a command.
const SHOWN: usize = 5;

struct Suspect<'s> {
    /// `<pod>.<namespace>`, with a provider behind it for that of a NAD.
    port: &'s str,
    pod: &'s Pod,
    line: &'s LogLine,
}

/// `controller` is the namespace and the name of the pod that wrote the log.
pub(super) fn find<'s>(
    facts: &Facts<'s>,
    central: &[Pod],
    controller: (&str, &str),
    log: &'s Log,
) -> Result<(Option<Finding>, Vec<Unknown>), Gap> {
    let (mut suspects, mut unread) = suspects(facts, log)?;
    // Without a leader the database is the fault, and a new pod would get no port either.
    let Some(leader) = central.iter().find(|it| leads(it, "ovn-nb-leader")).filter(|_| !suspects.is_empty()) else {
        return Ok((None, unread));
    };
    match facts.ovn_ports(leader).settled()? {
        Ok(ports) => suspects.retain(|it| !ports.contains(it.port)),
        Err(unknown) => {
            unread.push(unknown);
            return Ok((None, unread));
        }
    }
    Ok((finding(facts, leader, controller, suspects)?, unread))
}

/// The running pods that the log has named lately, each with its last line.
fn suspects<'s>(facts: &Facts<'s>, log: &'s Log) -> Result<(Vec<Suspect<'s>>, Vec<Unknown>), Gap> {
    let lines = recent(facts, log, LOST).into_iter();
    let ports: BTreeMap<&str, &LogLine> = lines.filter_map(|line| Some((port(&line.text)?, line))).collect();
    let opened = facts.each(ports, |facts, (port, _)| {
        let mut parts = port.split('.');
        let (name, ns) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        facts.object::<Pod>(ns, name)
    })?;
    let is_same_pod = |Suspect { pod, line, .. }: &Suspect<'_>| {
        let is_older = pod.metadata.creation_timestamp.zip(line.at).is_some_and(|(created, logged)| created < logged);
        is_older && pod.metadata.deletion_timestamp.is_none() && pod.status.phase == "Running"
    };
    let suspects = opened.seen.into_iter().filter_map(|((port, line), pod)| Some(Suspect { port, pod: pod?, line }));
    Ok((suspects.filter(is_same_pod).collect(), opened.blind))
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
    mut lost: Vec<Suspect<'_>>,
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
    let missing = format!("has no {}", Vec::from_iter(lost.iter().take(SHOWN).map(|it| it.port)).join(", "));
    let finding = Finding::new(severity, first, summary, remedy.steps(steps))
        .also(objects)
        .at(lost.iter().filter_map(|it| daemon_place(it.pod)))
        .since(lost.iter().filter_map(|it| it.line.at).min())
        .evidence([Evidence::field(&ObjectRef::pod(leader), "Logical_Switch_Port", missing)])
        .evidence(lost.iter().take(3).map(|it| Evidence::log(ns, controller, CONTROLLER, it.line)));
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
