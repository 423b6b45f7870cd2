//! A Subnet of Kube-OVN that drops a connection.

use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{Culprit, Finding, Flaw, ObjectRef, Remedy, Summary};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::hazard::Hazard;
use crate::hop::faults::{Failure, Fault, Mechanism};
use crate::objects::kube_ovn::Subnet;
use crate::say;
use crate::shell::Command;

pub(super) fn finding(facts: &Facts<'_>, fault: &Fault<'_, '_>) -> Result<Option<Finding>, Gap> {
    let facts = &facts.fresh();
    let is_dropped = |it: &&Failure<'_, '_>| {
        it.to.network.is_none() && matches!(it.mechanism, Mechanism::Unreachable | Mechanism::PortBlocked)
    };
    let Some(first) = fault.failures.iter().find(is_dropped) else { return Ok(None) };
    let (Ok(from), true) = (first.result.from.parse(), facts.installed(kinds::SUBNET)?) else { return Ok(None) };
    let subnets = optional(facts.subnets())?.unwrap_or_default();
    let ends = [(first.to.address.ip(), from), (from, first.to.address.ip())];
    let mut own = ends.into_iter().filter_map(|(own, other)| {
        let holding = Vec::from_iter(subnets.iter().filter(|it| it.is_ovn() && has(it, own)));
        // Two VPCs may have the same range.
        Some((*holding.first().filter(|_| holding.len() == 1)?, other))
    });
    // The nodes always get through to a private Subnet.
    let is_private = |subnet: &Subnet, other| {
        !first.from.access.is_on_host_network() && !first.to.is_on_host_network && keeps_out(subnet, other)
    };
    Ok(own.find_map(|(subnet, other)| match is_private(subnet, other) {
        true => Some(private(subnet, subnets.iter().find(|it| has(it, other))?)),
        false => acl(subnet, first.to.address.port(), [from, first.to.address.ip()]),
    }))
}

fn has(subnet: &Subnet, address: IpAddr) -> bool {
    subnet.nets().iter().any(|it| it.contains(&address))
}

fn rule<'s>(subnet: &'s Subnet, key: &str) -> &'s Value {
    subnet.spec.traffic_rules().find(|(name, _)| *name == key).map_or(&Value::Null, |(_, it)| it)
}

fn items<'s>(subnet: &'s Subnet, key: &str) -> impl Iterator<Item = &'s Value> {
    rule(subnet, key).as_array().into_iter().flatten()
}

fn keeps_out(subnet: &Subnet, other: IpAddr) -> bool {
    let mut allowed = items(subnet, "allowSubnets").filter_map(|it| it.as_str()?.parse::<IpNet>().ok());
    *rule(subnet, "private") == true && !has(subnet, other) && !allowed.any(|it| it.contains(&other))
}

fn private(subnet: &Subnet, other: &Subnet) -> Finding {
    let allowed =
        items(subnet, "allowSubnets").cloned().chain(other.nets().into_iter().map(|it| it.to_string().into()));
    let cause =
        say!("the Subnet {} is private, and its allowSubnets lacks {}", subnet.metadata.name, other.spec.cidr_block);
    blamed(
        subnet,
        "allowSubnets",
        allowed.collect(),
        Summary::from(say!("pods cannot reach Ceph's daemons")).because(cause),
    )
}

/// Whether a match may apply to a TCP connection. Only its protocol, its addresses and its `tcp.dst` are read.
fn may_match(rule: &str, port: u16, ends: [IpAddr; 2]) -> bool {
    rule.split("&&").all(|term| {
        let words = || term.split([' ', ',', '{', '}', '(', ')', '=', '<', '>']);
        let ports = Vec::from_iter(words().filter_map(|it| it.parse::<u16>().ok()));
        let mut nets =
            words().filter_map(|it| it.parse().or_else(|_| it.parse::<IpAddr>().map(IpNet::from)).ok()).peekable();
        match ports[..] {
            _ if ["udp", "icmp", "sctp", "!", "$", "@"].iter().any(|it| term.contains(it)) => false,
            [low, high] if term.contains('<') => (low..=high).contains(&port),
            [bound] if term.contains('>') => port >= bound,
            [bound] if term.contains('<') => port <= bound,
            [_, ..] => ports.contains(&port),
            [] => nets.peek().is_none() || nets.any(|net| ends.iter().any(|it| net.contains(it))),
        }
    })
}

fn acl(subnet: &Subnet, port: u16, ends: [IpAddr; 2]) -> Option<Finding> {
    let words = |it: &str| may_match(it, port, ends);
    let drops =
        |it: &&Value| (it["action"] == "drop" || it["action"] == "reject") && it["match"].as_str().is_some_and(words);
    let found = items(subnet, "acls").find(drops)?;
    let cause = say!("an ACL of the Subnet {} drops {}", subnet.metadata.name, found["match"].as_str()?);
    let summary = Summary::from(say!("pods cannot reach Ceph's daemons")).probably_because(cause);
    Some(blamed(subnet, "acls", items(subnet, "acls").filter(|it| *it != found).cloned().collect(), summary).inferred())
}

fn blamed(subnet: &Subnet, key: &str, right: Value, summary: Summary) -> Finding {
    let (object, field) = (ObjectRef::of::<Subnet>(&subnet.metadata), format!("spec.{key}"));
    let culprit = Culprit::new(object.clone(), &field, rule(subnet, key).clone(), Flaw::Differs);
    let patch =
        Mutation::patch(Object::new(&kinds::SUBNET.resource(), "", &object.name), json!({"spec": {key: right}}));
    let step = Command::from(patch).with_hazard(Hazard::LoosenSecurity).when("if these pods are meant to reach Ceph");
    let remedy = Remedy::proved(say!("correct {} in {}", field, object)).step(step).blaming(&culprit);
    Finding::critical(object, summary, remedy).evidence([culprit.evidence()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_rule_for_this_connection_matches() {
        for (rule, expected) in [
            ("ip4.dst == 10.16.0.0/16 && tcp.dst == {3300, 6789}", true),
            ("tcp.dst >= 3000 && tcp.dst <= 7568", true),
            ("ip4.src == 10.16.0.7", true),
            ("ip4.src == 10.16.0.0/16 && tcp.dst == 22", false),
            ("tcp.dst > 6800", false),
            ("udp && ip4.src == 10.16.0.0/16", false),
            ("ip4.src == 10.17.0.0/16", false),
        ] {
            assert_eq!(may_match(rule, 3300, [[10, 16, 0, 7].into(), [10, 16, 0, 9].into()]), expected, "{rule}");
        }
    }
}
