use std::net::IpAddr;

use ipnet::IpNet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::net::networks::network;
use crate::cluster::net::overlap;
use crate::cluster::ovn::namespace;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::address::is_masked;
use crate::objects::kube::{Condition, DaemonSet, condition};
use crate::objects::kube_ovn::Subnet;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A Kube-OVN Subnet overlaps another, node addresses or the Service range.
    ///
    /// # What it looks at
    /// The ranges of Kube-OVN's Subnets: compared with each other within one VPC and VLAN, and, for overlays in the
    /// default VPC, with the node addresses and the Service range configured for kube-ovn-cni
    /// (`--service-cluster-ip-range`); and Subnets that Kube-OVN rejected because of a conflict (condition
    /// `Validated`).
    ///
    /// # Why it matters
    /// Pod traffic to such an address goes to the Subnet's switch and not to the node or the Service: monitors on the
    /// host network, the API server and DNS are then unreachable for some pods. Of two overlapping Subnets the later
    /// one is rejected, and its pods get no address. An underlay (VLAN) contains the node addresses by design, and VPCs
    /// are isolated.
    ///
    /// # Confirm by hand
    /// `kubectl get subnets.kubeovn.io -o wide`, `kubectl get nodes -o wide`, and events
    /// NodeAddressConflictWithSubnet and ValidateLogicalSwitchFailed.
    ///
    /// # Fix
    /// Create a Subnet with a free range. Every pod of the other Subnet must restart with a new address, and one that
    /// is left loses its network: move the namespaces, recreate their pods one at a time, and delete the other Subnet
    /// only when no pod has an address of it.
    ///
    /// # References
    /// Kube-OVN: guide, "Preparation" (ranges must not overlap); pkg/controller/node.go, pkg/util/validator.go.
    "OVN009" "subnet-conflict" Ovn,
    needs: [Discovery, DaemonSets, Subnets, Nodes],
    breaks: Subnets,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (subnets, nodes) = both(facts.subnets(), facts.nodes())?;
    let is_alive = |subnet: &&Subnet| subnet.is_ovn() && subnet.metadata.deletion_timestamp.is_none();
    let subnets: Vec<&Subnet> = subnets.iter().filter(is_alive).collect();
    let is_cni = |set: &&DaemonSet| set.metadata.namespace == ns && set.metadata.name == "kube-ovn-cni";
    let cni = facts.daemon_sets()?.iter().find(is_cni);
    let mut findings = between(&subnets);
    findings.extend(subnets.iter().filter_map(|subnet| unreadable(subnet, nodes)));
    let default = subnets.iter().find(|subnet| subnet.spec.default).map_or("ovn-cluster", |it| it.spec.vpc.as_str());
    for subnet in subnets.iter().filter(|subnet| subnet.spec.vpc == default && subnet.spec.vlan.is_empty()) {
        findings.extend(with_nodes(subnet, nodes));
        findings.extend(cni.and_then(|cni| with_services(subnet, cni)));
    }
    let told = |subnet: &Subnet| {
        let object = ObjectRef::of::<Subnet>(&subnet.metadata);
        findings.iter().any(|finding: &Finding| finding.objects.first() == Some(&object))
    };
    let untold: Vec<Finding> = subnets.iter().filter(|subnet| !told(subnet)).filter_map(|it| as_refused(it)).collect();
    findings.extend(untold);
    Ok(Answered::judged(findings))
}

/// A range that is none. The agents of some releases crash on it, on every node.
fn unreadable(subnet: &Subnet, nodes: &[NodeRow]) -> Option<Finding> {
    let ranges =
        subnet.spec.cidr_block.split(',').map(str::trim).filter(|range| !range.is_empty() && !is_masked(range));
    let wrong = ranges.into_iter().find(|range| range.parse::<IpNet>().is_err())?;
    let (name, object) = (&subnet.metadata.name, ObjectRef::of::<Subnet>(&subnet.metadata));
    let summary =
        say!("the Subnet {} has an invalid range {}, which can crash kube-ovn-cni on every node", name, wrong);
    let remedy = Remedy::proved(say!(
        "correct spec.cidrBlock of the Subnet, or delete it if no pod uses it; the agents then restart on their own"
    ))
    .step(Command::reads(format!("kubectl get subnets.kubeovn.io {name} -o yaml > {name}.backup.yaml")))
    .step(Mutation::OpenEditor(Object::new("subnets.kubeovn.io", "", name)).into());
    let everywhere = nodes.iter().map(|node| Place::node(&node.name));
    let finding = Finding::critical(object, summary, remedy).detail("range").at(everywhere);
    Some(finding.since(subnet.metadata.creation_timestamp).evidence([range(subnet)]))
}

/// The condition by which Kube-OVN refuses a Subnet for a conflict.
fn refusal(subnet: &Subnet) -> Option<&Condition> {
    let validated = condition(&subnet.status.conditions, "Validated")?;
    (validated.status == "False" && validated.message.contains("conflict")).then_some(validated)
}

fn between(subnets: &[&Subnet]) -> Vec<Finding> {
    let meets = |(a, b): &(&Subnet, &Subnet)| {
        let same = (&a.spec.vpc, &a.spec.vlan) == (&b.spec.vpc, &b.spec.vlan);
        same && a.nets().iter().any(|one| b.nets().iter().any(|other| overlap(one, other)))
    };
    let pairs = subnets.iter().enumerate().flat_map(|(at, a)| subnets[at + 1..].iter().map(move |b| (*a, *b)));
    let findings = pairs.filter(meets).map(|(a, b)| {
        // The later one is the one that is refused.
        let (later, first) =
            if a.metadata.creation_timestamp > b.metadata.creation_timestamp { (a, b) } else { (b, a) };
        let summary = say!(
            "the Subnets {} ({}) and {} ({}) overlap in the same VPC",
            later.metadata.name,
            later.spec.cidr_block,
            first.metadata.name,
            first.spec.cidr_block
        );
        finding(later, summary).detail(&first.metadata.name).evidence([range(first)])
    });
    findings.collect()
}

fn with_nodes(subnet: &Subnet, nodes: &[NodeRow]) -> Option<Finding> {
    let holds = |node: &&NodeRow| {
        let address = node.address.parse::<IpAddr>();
        address.is_ok_and(|address| subnet.nets().iter().any(|net| net.contains(&address)))
    };
    let held: Vec<&NodeRow> = nodes.iter().filter(holds).collect();
    let first = held.first()?;
    let summary = say!(
        "the Subnet {} ({}) contains the addresses of {} node(s), such as {} ({}): its pods cannot reach these nodes",
        subnet.metadata.name,
        subnet.spec.cidr_block,
        held.len(),
        first.name,
        first.address
    );
    let address = |node: &&NodeRow| Evidence::field(&ObjectRef::node(&node.name), "InternalIP", &node.address);
    let finding = finding(subnet, summary).detail("nodes").evidence(held.iter().take(3).map(address));
    Some(finding.at(held.iter().map(|node| Place::node(&node.name))))
}

fn with_services(subnet: &Subnet, cni: &DaemonSet) -> Option<Finding> {
    let flag = "--service-cluster-ip-range";
    let text = cni.spec.template.spec.containers.iter().find_map(|container| container.flag(flag))?;
    let services: Vec<IpNet> = text.split(',').filter_map(|range| range.trim().parse().ok()).collect();
    let nets = subnet.nets();
    if !nets.iter().any(|net| services.iter().any(|services| overlap(net, services))) {
        return None;
    }
    let summary = say!(
        "the Subnet {} ({}) overlaps the Service range {}: pods that use it cannot reach some Services",
        subnet.metadata.name,
        subnet.spec.cidr_block,
        text
    );
    let evidence = Evidence::field(&ObjectRef::of::<DaemonSet>(&cni.metadata), flag, text);
    Some(finding(subnet, summary).detail("services").evidence([evidence]))
}

fn as_refused(subnet: &Subnet) -> Option<Finding> {
    let refusal = refusal(subnet)?;
    Some(finding(subnet, say!("Kube-OVN rejects the Subnet {}: {}", subnet.metadata.name, refusal.message)))
}

fn finding(subnet: &Subnet, summary: crate::check::Text) -> Finding {
    let name = &subnet.metadata.name;
    let object = ObjectRef::of::<Subnet>(&subnet.metadata);
    let remedy = Remedy::proved(
        say!("create a Subnet with a free range, which nothing else uses, to take the place of {}", name)
            .then_interrupting(
                say!("every pod in it restarts with another address, and one that is left loses its network"),
                say!(
                    "Move the namespaces of {} to it, recreate their pods one at a time, and delete {} last",
                    name,
                    name
                ),
            ),
    );
    let spec = &subnet.spec;
    // The ranges of Kube-OVN's own Subnets are also set in its controller's flags.
    let remedy = if spec.default || name == "join" || !spec.vlan.is_empty() {
        remedy
    } else {
        let other = serde_json::json!({"provider": spec.provider, "vpc": spec.vpc, "namespaces": spec.namespaces});
        let unbind = Mutation::patch(
            Object::new("subnets.kubeovn.io", "", name),
            serde_json::json!({"spec": {"namespaces": null}}),
        );
        remedy
            .step(super::new_subnet(&format!("{name}-2"), other).when("with a free range"))
            .step(Command::from(unbind).after_that())
            .step(
                Command::changes(format!("kubectl delete subnets.kubeovn.io {name}"))
                    .when("when no pod has an address of it"),
            )
    };
    let remedy = remedy.step(super::addresses_of(name).when("this lists the pods to recreate"));
    let refusal = refusal(subnet);
    // Only one that is refused keeps its pods without an address.
    let place = refusal.map(|_| network(&subnet.spec.provider));
    let said = refusal.map(|it| Evidence::field(&object, "status.conditions[Validated]", &it.message));
    Finding::warning(object, summary, remedy).at(place).evidence([range(subnet)]).evidence(said)
}

fn range(subnet: &Subnet) -> Evidence {
    Evidence::field(&ObjectRef::of::<Subnet>(&subnet.metadata), "spec.cidrBlock", &subnet.spec.cidr_block)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_overlap_where_one_holds_the_other() {
        for (a, b, expected) in [
            ("10.16.0.0/16", "10.16.4.0/24", true),
            ("10.16.4.0/24", "10.16.0.0/16", true),
            ("10.16.0.0/16", "10.17.0.0/16", false),
            ("fd00::/64", "fd00::100/120", true),
            ("fd00::/64", "10.16.0.0/16", false),
        ] {
            assert_eq!(overlap(&a.parse().unwrap(), &b.parse().unwrap()), expected, "{a} {b}");
        }
    }
}
