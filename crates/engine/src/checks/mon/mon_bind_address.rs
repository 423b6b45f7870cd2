use serde_json::json;

use super::severity_of_one;
use crate::check;
use crate::check::Basis;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::mon::{Mon, deployment, flag, list, mons, own, places};
use crate::cluster::names::grouped;
use crate::cluster::rook::operator::upgrade;
use crate::cure::commands::patch_spec;
use crate::cure::known::remedy_of;
use crate::facts::{Cluster, Facts, Gap, LogLine, Settled, both};
use crate::findings::about;
use crate::knowledge::Words;
use crate::objects::address::is_masked;
use crate::objects::kube::Pod;
use crate::objects::rook::{CephCluster, Network};
use crate::route::mon::exits::{Failed, failed};
use crate::say;

check! {
    /// # What it finds
    /// A mon cannot bind its address, or uses the wrong IP family.
    ///
    /// # What it looks at
    /// Monitors that are not running and cannot bind their address, or that are running although Ceph never responded
    /// to the operator: the pod's address compared with `spec.network.ipFamily` and `dualStack` and with the monitor's
    /// `--public-addr` and `--public-bind-addr` (an IPv6 address needs brackets before a port, an IPv4 address has
    /// none), and `unable to bind` at the end of its log.
    ///
    /// # Why it matters
    /// Such a monitor exits at every start. The IP families are the same on every node, so all monitors fail the same
    /// way.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pod <pod> -o jsonpath='{.status.podIPs} {.spec.containers[0].args}'` and
    /// `kubectl -n <ns> logs <pod> -c mon --previous`.
    ///
    /// # Fix
    /// In the CephCluster, specify the family of the pods' first address (`ipFamily: IPv6` on an IPv6 cluster), or
    /// `dualStack: true` if they have both. A port after an address without brackets is a bug in Rook up to early 1.14
    /// with `requireMsgr2`. If the port is in use, stop the process that holds it on that node.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "IPFamily"; issues 7522, 11858, pull request 14248.
    "MON011" "mon-bind-address" Mon,
    needs: [Discovery, CephClusters, MonPods, Objects, Logs],
    breaks: MonAddress,
}

/// A monitor that is not where the others look for it.
struct Unbound<'s> {
    failed: Failed<'s>,
    reason: Text,
    remedy: Remedy,
    words: Option<Evidence>,
    /// Whether it listens on a port that nothing uses.
    is_missed: bool,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (here, cluster) = (own(facts)?, facts.ceph_cluster()?);
    let failed = failed(facts)?;
    let mut gaps = failed.blind;
    let opened = facts.each(failed.seen, |facts, (_, failed)| failed.reason(facts, "bind").settled())?;
    let mut found = Vec::new();
    let mut add =
        |failed, (reason, remedy), words, is_missed| found.push(Unbound { failed, reason, remedy, words, is_missed });
    let of_family = |pod| Some((misfit(pod, &cluster.spec.network)?, way_out(here, &cluster.spec.network, pod)));
    for ((_, failed), told) in opened.seen {
        match (of_family(failed.pod), told) {
            (Some(why), told) => add(failed, why, told.unwrap_or_default().map(|(_, words)| words), false),
            (None, Ok(Some((failure, words)))) => {
                let remedy = remedy_of(failure, &Words::from([("node".into(), failed.mon.pod.node.clone())]));
                add(failed, (failure.why(), Remedy { basis: Basis::Tested, ..remedy }), Some(words), false);
            }
            (None, told) => gaps.extend(told.err()),
        }
    }
    // A running monitor may listen where nothing expects it. No response from Ceph is only a reason to check. If the IP
    // families differ, Ceph never responded to the operator.
    let (is_silent, never_answered) =
        (facts.fresh().ceph_status().settled()?.is_err(), cluster.status.ceph.health.is_empty());
    let running = mons(facts)?.into_iter().filter(|mon| (is_silent || never_answered) && mon.pod.is_well());
    let running = facts.each(running, |facts, Mon { pod, .. }| {
        let log = is_silent.then(|| facts.log(&pod.ns, &pod.name, "mon").settled()).transpose();
        both(facts.pod(&pod.ns, &pod.name), log)
    })?;
    for (mon, (pod, log)) in running.seen {
        if let Some((line, (public, bound))) = log.and_then(|log| log.ok()?.lines.iter().rev().find_map(other_port)) {
            let reason = say!("port {} is open there, but all others use port {}", bound, public);
            let words = Evidence::log(&mon.pod.ns, &mon.pod.name, "mon", line);
            add(Failed { mon, pod }, (reason, update(here)), Some(words), true);
        } else if let Some(why) = of_family(pod).filter(|_| never_answered) {
            add(Failed { mon, pod }, why, None, false);
        }
    }
    let reasons = grouped(found.into_iter().map(|it| (it.reason.english(), it)));
    let findings = reasons.values().filter_map(|mons| finding(cluster, mons));
    Ok(Answered::judged(findings.collect()).blind(gaps).blind(running.blind).blind(opened.blind))
}

/// The problem with a monitor's configured address, compared with its pod's first address.
fn misfit(pod: &Pod, network: &Network) -> Option<Text> {
    let (ip, bind) = (pod.status.pod_ip.as_str(), flag(&pod.spec, "--public-bind-addr").unwrap_or_default());
    let public = flag(&pod.spec, "--public-addr").unwrap_or_default();
    if ip.is_empty() || is_masked(ip) {
        return None;
    }
    let six = ip.contains(':');
    let with_port = public.strip_prefix(ip).is_some_and(|rest| rest == ":3300" || rest == ":6789");
    if six && (bind.starts_with("$(ROOK_POD_IP):") || with_port) {
        return Some(say!("the port follows an IPv6 address without brackets"));
    }
    if !six && bind.starts_with("[$(ROOK_POD_IP)]") {
        return Some(say!("an IPv4 address is enclosed in IPv6 brackets"));
    }
    let wants_six = network.ip_family == "IPv6";
    if network.dual_stack || wants_six == six {
        return None;
    }
    let (wanted, has) = if wants_six { ("IPv6", "IPv4") } else { ("IPv4", "IPv6") };
    Some(say!("the CephCluster is set to {} but the pods' first address is {}", wanted, has))
}

/// The port that a monitor is known by and the one that it listens at, where it says at its start that they differ: `at
/// public addr 10.0.0.1:6790/0 at bind addr 10.0.0.1:6789/0`.
fn other_port(line: &LogLine) -> Option<(&LogLine, (&str, &str))> {
    let (_, rest) = line.text.split_once("at public addr ")?;
    let (public, rest) = rest.split_once(" at bind addr ")?;
    fn port(address: &str) -> Option<&str> {
        address.split('/').next()?.rsplit_once(':').map(|(_, port)| port)
    }
    let ports = (port(public)?, port(rest.split(' ').next()?)?);
    (ports.0 != ports.1).then_some((line, ports))
}

fn update(cluster: &Cluster) -> Remedy {
    Remedy::proved(say!(
        "upgrade the operator to 1.0.1 or later, or roll back to 0.9.3: after an upgrade from 0.9, on the host network, Rook 1.0.0 fails to make the monitors listen on the port that the others know (--public-bind-addr). Do not delete any monitor"
    ))
    .step(upgrade(&cluster.operator_ns, "v1.0.6").when("unless Helm or a mirror gives the image"))
}

/// Fixes the IP family of a monitor's address.
fn way_out(cluster: &Cluster, network: &Network, pod: &Pod) -> Remedy {
    let is_six = pod.status.pod_ip.contains(':');
    let family = if is_six { "IPv6" } else { "IPv4" };
    let remedy = Remedy::proved(say!(
        "set spec.network.ipFamily in the CephCluster to {}, the family of the pods' first address, or dualStack to true if they have both. Rook up to early 1.14 omits the brackets if `requireMsgr2` requires a port: upgrade it. Do not delete any monitor",
        family
    ));
    let fits = network.dual_stack || (network.ip_family == "IPv6") == is_six;
    if fits { remedy } else { remedy.step(patch_spec(cluster, json!({"network": {"ipFamily": family}}))) }
}

fn finding(cluster: &CephCluster, mons: &[Unbound<'_>]) -> Option<Finding> {
    let (ns, Unbound { reason, remedy, is_missed, .. }) = (&cluster.metadata.namespace, mons.first()?);
    let names = list(mons.iter().map(|it| it.failed.mon.id));
    let summary = match is_missed {
        true => say!("{} cannot be reached: {}", names, reason).into(),
        false => Summary::quoting(say!("{} cannot bind", names), &reason),
    };
    let told = |Failed { mon, pod }: &Failed<'_>| {
        let flags = ["--public-addr", "--public-bind-addr"].into_iter();
        let flags = flags.filter_map(|name| Some(format!(", {name}={}", flag(&pod.spec, name)?)));
        let text = format!("podIP {}{}", pod.status.pod_ip, flags.collect::<String>());
        Evidence::field(&deployment(ns, mon.id), "pod status.podIP and arguments", text)
    };
    let objects: Vec<ObjectRef> = mons.iter().map(|it| deployment(ns, it.failed.mon.id)).collect();
    let finding = about(severity_of_one(cluster), &objects, summary, remedy.clone())?
        .at(mons.iter().flat_map(|it| places(it.failed.mon.id, Some(&it.failed.mon.pod.node))));
    Some(finding.evidence(mons.iter().flat_map(|it| [Some(told(&it.failed)), it.words.clone()]).flatten()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn families_and_brackets_must_fit() {
        let case = |ip: &str, family: &str, dual: bool, args: &[&str]| {
            let args: Vec<String> = args.iter().map(|arg| (*arg).to_owned()).collect();
            let container = crate::objects::kube::Container { name: "mon".into(), args, ..Default::default() };
            let mut pod = Pod::default();
            pod.status.pod_ip = ip.to_owned();
            pod.spec.containers.push(container);
            misfit(&pod, &Network { ip_family: family.to_owned(), dual_stack: dual, ..Network::default() })
        };
        let bare = &["--public-addr=fd00::a", "--public-bind-addr=$(ROOK_POD_IP)"];
        let bare_port = &["--public-addr=fd00::a", "--public-bind-addr=$(ROOK_POD_IP):3300"];
        let brackets = &["--public-addr=fd00::a", "--public-bind-addr=[$(ROOK_POD_IP)]:3300"];
        let mangled = &["--public-addr=fd07:aaaa:bbbb:cccc::12:3300"];
        assert!(case("fd00::1", "IPv6", false, bare).is_none());
        assert!(case("fd00::1", "IPv6", false, brackets).is_none());
        assert!(case("10.0.0.1", "", false, bare_port).is_none());
        assert!(case("10.0.0.1", "", true, bare).is_none());
        assert!(case("", "IPv6", false, bare).is_none(), "no address is known");
        assert!(case("fd00::1", "IPv6", true, bare_port).unwrap().english().contains("without brackets"));
        assert!(
            case("fd07:aaaa:bbbb:cccc::12", "IPv6", false, mangled).unwrap().english().contains("without brackets")
        );
        assert!(case("10.0.0.1", "IPv6", false, brackets).unwrap().english().contains("IPv6 brackets"));
        assert!(case("10.0.0.1", "IPv6", false, bare).unwrap().english().contains("set to IPv6"));
        assert!(case("fd00::1", "", false, bare).unwrap().english().contains("set to IPv4"));
    }
}
