use std::collections::BTreeMap;

use super::ends::{Failed, failed};
use super::{EXTERNAL, daemon, deployment, flag, list, mons, severity_of_one};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Text};
use crate::checks::ceph::patch_cluster;
use crate::facts::{Cluster, Facts, Gap, LogLine, Settled};
use crate::objects::address::is_masked;
use crate::objects::kube::Pod;
use crate::objects::rook::{CephCluster, Network};
use crate::say;

check! {
    /// # What it looks at
    /// Monitors that do not run and cannot bind their address, or that run where Ceph never answered the operator: the address of the pod against `spec.network.ipFamily` and
    /// `dualStack` and against `--public-addr` and `--public-bind-addr` of the monitor (an IPv6 address needs brackets before a
    /// port, an IPv4 address has none), and `unable to bind` at the end of its log.
    ///
    /// # Why it matters
    /// Such a monitor ends at each start. The families are the same on every node, so all monitors end alike.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pod <pod> -o jsonpath='{.status.podIPs} {.spec.containers[0].args}'` and
    /// `kubectl -n <ns> logs <pod> -c mon --previous`.
    ///
    /// # Fix
    /// Say in the CephCluster which family the pods' first address has (`ipFamily: IPv6` on an IPv6 cluster), or `dualStack: true`
    /// where they have both. A port behind an address without brackets is a fault of Rook up to early 1.14
    /// with `requireMsgr2`. If the port is taken, stop who holds it on that node.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "IPFamily"; issues 7522, 11858, pull request 14248.
    "MON011" "mon-bind-address" Mon,
    needs: [Discovery, CephClusters, MonPods, Objects, Logs],
    breaks: MonAddress,
}

/// A monitor that failed, and what its log says of it.
type Unbound<'s> = (Failed<'s>, Option<Evidence>);

const UNABLE: &[&str] = &["unable to bind to", "unable to bind monitor to"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable(EXTERNAL));
    }
    let cluster = facts.ceph_cluster()?;
    let failed = failed(facts)?;
    let mut blind = failed.blind;
    let opened = facts.each(failed.seen, |facts, (_, failed)| failed.last_words(facts, UNABLE).settled())?;
    let mut reasons: BTreeMap<String, (Text, Vec<Unbound<'_>>)> = BTreeMap::new();
    let mut add = |reason: Text, failed, words| {
        reasons.entry(reason.english()).or_insert_with(|| (reason, Vec::new())).1.push((failed, words));
    };
    for ((_, failed), words) in opened.seen {
        let misfit = misfit(failed.pod, &cluster.spec.network);
        match (misfit, words) {
            (Some(reason), words) => add(reason, failed, words.unwrap_or_default()),
            (None, Ok(Some(words))) => add(plain(&words.excerpt), failed, Some(words)),
            (None, Ok(None)) => {}
            (None, Err(unknown)) => blind.push(unknown),
        }
    }
    // One that runs may listen where nobody looks for it. That Ceph does not answer only makes it worth a look.
    if facts.fresh().ceph_status().settled()?.is_err() {
        let running = mons(facts)?.into_iter().filter(|mon| mon.pod.is_well());
        let running = facts.each(running, |facts, mon| {
            let log = facts.log(&mon.pod.ns, &mon.pod.name, "mon").settled()?.ok();
            Ok((facts.pod(&mon.pod.ns, &mon.pod.name)?, log))
        })?;
        for (mon, (pod, log)) in running.seen {
            let Some((line, (public, bound))) = log.and_then(|log| log.lines.iter().rev().find_map(other_port)) else {
                continue;
            };
            let reason = say!("port {} is open there, but all others use port {}", bound, public);
            let words = Evidence::log(&mon.pod.ns, &mon.pod.name, "mon", line);
            add(reason, Failed { mon, pod }, Some(words));
        }
        blind.extend(running.blind);
    }
    // Where the families differ Ceph never gave the operator an answer.
    if cluster.status.ceph.health.is_empty() {
        let running = mons(facts)?.into_iter().filter(|mon| mon.pod.is_well());
        let running = facts.each(running, |facts, mon| facts.pod(&mon.pod.ns, &mon.pod.name))?;
        for (mon, pod) in running.seen {
            if let Some(reason) = misfit(pod, &cluster.spec.network) {
                add(reason, Failed { mon, pod }, None);
            }
        }
        blind.extend(running.blind);
    }
    let here = facts.cluster()?;
    let findings = reasons.into_values().filter_map(|(reason, mons)| finding(here, cluster, &reason, &mons));
    Ok(Answered::judged(findings.collect()).blind(blind).blind(opened.blind))
}

/// What is wrong with the address that a monitor is told, against the first one that its pod has.
fn misfit(pod: &Pod, network: &Network) -> Option<Text> {
    let (ip, bind) = (pod.status.pod_ip.as_str(), flag(&pod.spec, "--public-bind-addr").unwrap_or_default());
    let public = flag(&pod.spec, "--public-addr").unwrap_or_default();
    if ip.is_empty() || is_masked(ip) {
        return None;
    }
    let six = ip.contains(':');
    let with_port = public.strip_prefix(ip).is_some_and(|rest| rest == ":3300" || rest == ":6789");
    if six && (bind.starts_with("$(ROOK_POD_IP):") || with_port) {
        return Some(say!("the port stands behind an IPv6 address without brackets"));
    }
    if !six && bind.starts_with("[$(ROOK_POD_IP)]") {
        return Some(say!("an IPv4 address stands in the brackets of IPv6"));
    }
    let wants_six = network.ip_family == "IPv6";
    if network.dual_stack || wants_six == six {
        return None;
    }
    let (wanted, has) = if wants_six { ("IPv6", "IPv4") } else { ("IPv4", "IPv6") };
    Some(say!("the CephCluster is set to {} and the first address of the pods is {}", wanted, has))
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

/// Why the kernel refused, in words.
fn plain(line: &str) -> Text {
    if line.contains("Address already in use") {
        say!("another process holds its port on the node")
    } else if line.contains("Cannot assign requested address") {
        say!("its address is on no interface of the pod")
    } else {
        say!("it cannot bind its address")
    }
}

/// Whether it listens, at a port that nobody asks at.
fn is_missed(words: Option<&Evidence>) -> bool {
    words.is_some_and(|words| words.excerpt.contains("at bind addr"))
}

/// What makes the address of a monitor fit.
fn way_out(cluster: &Cluster, network: &Network, first: &Failed<'_>, words: Option<&Evidence>) -> Remedy {
    if is_missed(words) {
        let update = "set image deployment/rook-ceph-operator rook-ceph-operator=rook/ceph:v1.0.6";
        return Remedy::proved(say!(
            "update the operator to 1.0.1 or later, or go back to 0.9.3: after an upgrade from 0.9, Rook 1.0.0 forgets on the host network to let the monitors listen at the port that the others know (--public-bind-addr). Delete no monitor"
        ))
        .later("unless Helm or a mirror gives the image", &format!("kubectl -n {} {update}", cluster.operator_ns));
    }
    let (ip, node) = (&first.pod.status.pod_ip, &first.mon.pod.node);
    let family = if ip.contains(':') { "IPv6" } else { "IPv4" };
    let remedy = Remedy::proved(say!(
        "set spec.network.ipFamily of the CephCluster to {}, the family of the pods' first address, or dualStack to true if they have both. Rook up to early 1.14 writes no brackets if `requireMsgr2` asks for a port: upgrade it. If a port is taken, stop the process that holds 3300 or 6789 on {}. Delete no monitor",
        family,
        node
    ));
    if words.is_some_and(|words| words.excerpt.contains("Address already in use")) {
        return remedy
            .command(format!("ss -ltnp 'sport = :3300 or sport = :6789'  # on {node}"))
            .later("if nobody needs that process", &format!("kill <pid>  # on {node}"));
    }
    if ip.is_empty() || is_masked(ip) || network.dual_stack || (network.ip_family == "IPv6") == ip.contains(':') {
        return remedy;
    }
    remedy.command(patch_cluster(cluster, &format!(r#""network":{{"ipFamily":"{family}"}}"#)))
}

fn finding(here: &Cluster, cluster: &CephCluster, reason: &Text, mons: &[Unbound<'_>]) -> Option<Finding> {
    let ns = &cluster.metadata.namespace;
    let (first, words) = mons.first()?;
    let names = list(mons.iter().map(|(failed, _)| failed.mon.id));
    let is_missed = is_missed(words.as_ref());
    let summary = if is_missed {
        say!("{} cannot be reached: {}", names, reason)
    } else {
        say!("{} cannot bind: {}", names, reason)
    };
    let remedy = way_out(here, &cluster.spec.network, first, words.as_ref())
        .command(format!("kubectl -n {ns} logs {} -c mon --previous --tail=50", first.mon.pod.name));
    let told = |failed: &Failed<'_>| {
        let flags = ["--public-addr", "--public-bind-addr"].into_iter();
        let flags = flags.filter_map(|name| Some(format!(", {name}={}", flag(&failed.pod.spec, name)?)));
        let text = format!("podIP {}{}", failed.pod.status.pod_ip, flags.collect::<String>());
        Evidence::field(&deployment(ns, failed.mon.id), "pod status.podIP and arguments", text)
    };
    let places = mons.iter().flat_map(|(failed, _)| [daemon(failed.mon.id), Place::node(&failed.mon.pod.node)]);
    let others = mons.iter().skip(1).map(|(failed, _)| deployment(ns, failed.mon.id));
    let finding = Finding::new(severity_of_one(cluster), deployment(ns, first.mon.id), summary, remedy);
    let evidence = mons.iter().flat_map(|(failed, words)| [Some(told(failed)), words.clone()]).flatten();
    Some(finding.also(others).at(places).evidence(evidence))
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
        assert!(case("10.0.0.1", "IPv6", false, brackets).unwrap().english().contains("brackets of IPv6"));
        assert!(case("10.0.0.1", "IPv6", false, bare).unwrap().english().contains("set to IPv6"));
        assert!(case("fd00::1", "", false, bare).unwrap().english().contains("set to IPv4"));
    }
}
