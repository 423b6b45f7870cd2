//! The addresses of a full Subnet against the pods: excluded, leaked, or truly in use.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::json;

use super::records::{Unheld, unheld};
use crate::action::{Mutation, Object};
use crate::check::{Cause, Finding, Remedy, Text};
use crate::checks::net::nad_overlaps_cluster_network::own_networks::own_networks;
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::cluster::names::some_of;
use crate::cluster::net::{holders, overlap};
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::findings::sandbox::attachments;
use crate::objects::kube::Pod;
use crate::objects::kube_ovn::{Ip, Subnet};
use crate::objects::multus::interfaces;
use crate::products::kube_ovn::CNI;
use crate::say;
use crate::shell::Command;

pub(super) fn explain(facts: &Facts<'_>, subnet: &Subnet, finding: Finding) -> Result<Finding, Gap> {
    let [net @ IpNet::V4(_)] = &subnet.nets()[..] else { return Ok(finding) };
    let pods = optional(facts.list::<Pod>(None, Select::all()))?.filter(|_| facts.flaws().is_empty());
    let holding = pods.into_iter().flatten().filter_map(|pod| Some((pod, address_in(pod, net)?)));
    let (held, used): (Vec<&Pod>, BTreeSet<String>) = holding.unzip();
    let unheld = pods.map(|pods| optional(unheld(facts, subnet, pods, &used))).transpose()?.flatten();
    let recorded = unheld.as_ref().map(|it| held.len() + it.leaked.len() + it.kept.len());
    let Unheld { leaked, kept } = unheld.unwrap_or_default();
    let counted = subnet.status.v4_using.to_string().trim_matches('"').parse::<f64>().unwrap_or_default() as usize;
    let excluded =
        Vec::from_iter(subnet.spec.exclude_ips.iter().filter(|it| it.contains("..") && **it != subnet.spec.gateway));
    let mut clauses = Vec::from_iter(match (&held[..], &subnet.spec.namespaces[..]) {
        ([], []) => None,
        ([], namespaces) => Some(say!("it serves the namespaces {}", some_of(namespaces, 4))),
        _ => Some(holders(held.iter().map(|it| holder(it)))),
    });
    let names = |ips: &[&Ip]| some_of(ips.iter().map(|it| &it.metadata.name), 2);
    // A few are those of pods that have just ended, and would not make room for long.
    let is_leaking = !leaked.is_empty() && leaked.len() * 10 >= counted;
    if !leaked.is_empty() {
        let at = if is_leaking { 0 } else { clauses.len() };
        clauses.insert(at, say!("{} are held for pods that no longer exist: {}", leaked.len(), names(&leaked)));
    }
    if !kept.is_empty() {
        clauses.push(say!("{} are kept without a pod: {}", kept.len(), names(&kept)));
    }
    if let Some(others) = recorded.filter(|it| counted > 2 * it).map(|it| counted - it) {
        clauses.push(say!("{} have neither a pod nor an IP object, like those of Vips and EIPs", others));
    }
    let mut remedy = finding.remedy.clone();
    let object = Object::new(&kinds::SUBNET.resource(), "", &subnet.metadata.name);
    let mut first = |does: Text, step: Command| {
        remedy = Remedy { summary: does, steps: vec![step], ..remedy.clone() };
    };
    let (size, barred) = (1usize << (32 - net.prefix_len()), subnet.spec.barred());
    if !excluded.is_empty()
        && counted < size / 2
        && counted + barred >= size
        && subnet.spec.vlan.is_empty()
        && subnet.is_ovn()
    {
        let single = BTreeSet::from_iter(
            subnet.spec.exclude_ips.iter().filter(|it| !excluded.contains(it)).chain([&subnet.spec.gateway]),
        );
        clauses.insert(0, say!("excludeIps has {}", some_of(&excluded, 3)));
        let patch = Mutation::patch(object, json!({"spec": {"excludeIps": Vec::from_iter(single)}}));
        first(
            say!("take the ranges out of excludeIps of {}", subnet.metadata.name),
            Command::from(patch).when("if nothing else uses the excluded addresses"),
        );
    } else if is_leaking {
        first(
            say!(
                "restart kube-ovn-controller, which collects the addresses of deleted pods when it starts. It keeps those of StatefulSets, virtual machines and Vips"
            ),
            Mutation::Restart(Object::deployment(namespace(facts)?, CONTROLLER)).into(),
        );
        remedy.summary = say!("{}. If it stays full: {}", remedy.summary, finding.remedy.summary);
        remedy.steps.extend(finding.remedy.steps.iter().cloned());
    } else if let Some(wider) = wider(facts, subnet, *net)? {
        // Running pods keep their mask, and so their broadcast address.
        let excluded = [subnet.spec.exclude_ips.clone(), vec![net.broadcast().to_string()]].concat();
        let patch = Mutation::patch(object, json!({"spec": {"cidrBlock": wider.to_string(), "excludeIps": excluded}}));
        first(
            say!(
                "widen {} to {}, which overlaps no range of the cluster; or scale down the workload that holds its addresses",
                subnet.metadata.name,
                wider.to_string()
            ),
            Command::from(patch).when(format!("if its pods need not reach anything in {wider} outside the cluster")),
        );
    }
    let headline = clauses.first().map(|it| say!("the Subnet {} has no free addresses: {}", subnet.metadata.name, it));
    let summary =
        clauses.into_iter().fold(finding.summary, |summary, clause| summary.extended(|it| say!("{}; {}", it, clause)));
    let summary =
        headline.into_iter().fold(summary, |summary, headline| summary.extended(|it| it.with_headline(headline)));
    Ok(Finding { summary: summary.with(Cause::Stated), remedy, ..finding })
}

fn address_in(pod: &Pod, net: &IpNet) -> Option<String> {
    if pod.spec.host_network || ["Succeeded", "Failed"].contains(&pod.status.phase.as_str()) {
        return None;
    }
    let attached = interfaces(pod).ok().flatten().into_iter().flatten().flat_map(|it| it.ips);
    let assigned = pod.metadata.annotations.iter().filter(|(key, _)| key.ends_with("kubernetes.io/ip_address"));
    let mut all = attached.chain(assigned.map(|(_, it)| it.clone())).chain([pod.status.pod_ip.clone()]);
    all.find(|it| it.parse::<IpAddr>().is_ok_and(|it| net.contains(&it)))
}

fn holder(pod: &Pod) -> Text {
    let (kind, name) = pod.workload().unwrap_or(("Pod", &pod.metadata.name));
    say!("{}", format!("{kind} {}/{name}", pod.metadata.namespace))
}

/// Four times or twice the size, with the same gateway. The default Subnet is also in the arguments of Kube-OVN, and an underlay is not free to choose.
fn wider(facts: &Facts<'_>, subnet: &Subnet, net: IpNet) -> Result<Option<IpNet>, Gap> {
    if subnet.spec.default || !subnet.spec.vlan.is_empty() || !subnet.is_ovn() || subnet.metadata.name == "join" {
        return Ok(None);
    }
    let read = both(both(facts.subnets(), facts.nodes()), both(attachments(facts), own_networks(facts, &[])));
    let Some(((subnets, nodes), (nads, (own, unread)))) = optional(read)? else { return Ok(None) };
    let containers = facts
        .daemon_sets()?
        .iter()
        .filter(|it| it.metadata.name == CNI)
        .flat_map(|it| &it.spec.template.spec.containers);
    let services = containers.filter_map(|it| it.flag("--service-cluster-ip-range")).flat_map(|it| it.split(','));
    let services = Vec::from_iter(services.filter_map(|it| it.parse::<IpNet>().ok()));
    if services.is_empty() || !unread.is_empty() {
        return Ok(None);
    }
    let others = subnets.iter().filter(|it| it.metadata.name != subnet.metadata.name).flat_map(Subnet::nets);
    let hosts = nodes.iter().filter_map(|it| it.address.parse::<IpAddr>().ok()).map(IpNet::from);
    let ranges =
        nads.iter().flat_map(|it| it.ipam().subnets()).chain(own.iter().map(|it| it.net)).filter(|it| *it != net);
    let taken = Vec::from_iter(others.chain(hosts).chain(services).chain(ranges));
    let sizes =
        [2, 1].into_iter().filter_map(|bits| IpNet::new(net.network(), net.prefix_len().checked_sub(bits)?).ok());
    Ok(sizes.into_iter().find(|it| it.trunc() == *it && !taken.iter().any(|other| overlap(it, other))))
}
