//! The summary, evidence and remedy of a broken network path.

use std::collections::BTreeSet;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Source, Text};
use crate::checks::node::service_proxy_down::restart_proxy;
use crate::cluster::rook::daemons::daemon_of;
use crate::hop::connect::Endpoint;
use crate::hop::faults::{Failure, Fault, Mechanism};
use crate::hop::requester::Role;
use crate::lang::listed;
use crate::say;
use crate::shell::Command;

pub(super) fn network_name(Failure { from, to, .. }: &Failure<'_, '_>) -> Text {
    match to.network {
        _ if from.access.is_on_host_network() && !from.is_client() => say!("the host network"),
        Some(role) => say!("the {} network", role),
        None => say!("the pod network"),
    }
}

pub(crate) fn describe(fault: &Fault<'_, '_>, first: &Failure<'_, '_>) -> (Text, Remedy) {
    let (node, network) = (fault.node, network_name(first));
    let place = fault.peer.map_or_else(|| say!("on {}", node), |peer| say!("between {} and {}", node, peer));
    let alike = || fault.failures.iter().filter(|it| it.mechanism == first.mechanism);
    let look = |command: &str| Command::reads(command).on(node);
    match first.mechanism {
        Mechanism::LinkDown => (
            say!("the link to {} is down on {}", network, node),
            Remedy::proved(say!("bring the link up; if it has no carrier, check the cable and the switch port"))
                .step(look("ip -br link")),
        ),
        Mechanism::NoRoute => (
            say!(
                "{} has no route to the pods on {}, on {}",
                node,
                listed(BTreeSet::from_iter(alike().map(|it| it.to.node))),
                network
            ),
            restore_route(node, first.to),
        ),
        Mechanism::Unreachable => (
            {
                let summary = say!("no traffic gets through on {} {}", network, place);
                match fault.peer {
                    None => summary.with_headline(say!("{} is cut off from {}", node, network)),
                    Some(_) => summary,
                }
            },
            Remedy::proved(say!(
                "check the link, the VLAN, the routes and the firewall of {}; do not restart any daemon",
                node
            ))
            .steps([look("ip -br link"), look("ip route")]),
        ),
        Mechanism::PortBlocked => {
            let ports: BTreeSet<u16> = alike().map(|it| it.to.address.port()).collect();
            let ports = listed(ports.iter().map(u16::to_string));
            let summary = match alike().all(|it| it.from.node == node) && fault.peer.is_none() {
                true => say!("a firewall blocks Ceph's port {} for connections from {}", ports, node),
                false => say!("a firewall blocks Ceph's port {} {}", ports, place),
            };
            let remedy = say!(
                "allow TCP 3300, 6789 and 6800-7568 between all nodes and their pods; the daemons then recover on their own"
            );
            let open = Command::changes(
                "firewall-cmd --add-service=ceph --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph --add-service=ceph-mon",
            );
            let open = open.on(node).when("if the node runs firewalld");
            let is_on_host = first.from.access.is_on_host_network();
 let is_outgoing = first.from.is_client() && is_on_host && first.from.node == node;
 let chain = if is_outgoing { "OUTPUT" } else if first.to.is_on_host_network { "INPUT" } else { "FORWARD" };
            let accept = format!("iptables -I {chain} -p tcp -m multiport --dports 3300,6789,6800:7568 -j ACCEPT");
            let accept = Command::changes(accept).on(node).when("with plain iptables, until the next boot");
            (summary, Remedy::proved(remedy).steps([look("iptables-save"), look("nft list ruleset"), open, accept]))
        }
        Mechanism::NoServiceRouting => (
            say!(
                "there is no Service routing on {}: the monitors answer at their pod IPs, but not at their ClusterIPs",
                node
            ),
            Remedy::proved(say!("restart kube-proxy on {}, or the CNI agent that replaces it; if it runs, look for a firewall rule that drops traffic to ClusterIPs", node))
                .step(restart_proxy(node).when("if kube-proxy runs as a pod"))
                .step(Command::disrupts("systemctl restart kube-proxy").on(node).when("if it runs as a service")),
        ),
        Mechanism::LargePacketsDropped | Mechanism::MtuDiffers => (
            match first.mechanism {
                Mechanism::MtuDiffers => say!("the MTU of {} {} differs from that on other nodes", network, place),
                _ if first.result.whole == Some(true) => say!(
                    "the path MTU of {} {} is only {}, less than on other paths; the kernel remembers it for ten minutes after a fix",
                    network,
                    place,
                    first.result.fits
                ),
                _ => say!(
                    "the MTU of {} is too small {}: packets of {} bytes get through, full-size ones are dropped",
                    network,
                    place,
                    first.result.fits
                ),
            },
            Remedy::proved(say!(
                "set the same MTU on the interfaces and the switch ports of {} as on the other nodes",
                node
            ))
            .step(look("ip link")),
        ),
    }
}

/// `None` unless the fault is in one pod.
pub(crate) fn of_pod(fault: &Fault<'_, '_>) -> Option<Finding> {
    let (origin, first) = (fault.pod?, fault.failures.first()?);
    let requester = origin.requester.as_ref()?;
    let alike = || fault.failures.iter().filter(|it| it.mechanism == first.mechanism && it.from.is_in(requester.pod));
    let daemons = alike().filter_map(|it| if let Place::Daemon(name) = &it.to.daemon { Some(name) } else { None });
    let (who, daemons) = (requester.name(), listed(BTreeSet::from_iter(daemons)));
    let ports = listed(BTreeSet::from_iter(alike().map(|it| it.to.address.port())).iter().map(u16::to_string));
    let symptom = match first.mechanism {
        Mechanism::PortBlocked => say!("{} cannot connect to {} at port {}", who, daemons, ports),
        Mechanism::NoServiceRouting => say!("{} cannot connect to the ClusterIP of {}", who, daemons),
        Mechanism::LargePacketsDropped | Mechanism::MtuDiffers => {
            say!("{} loses full-size packets to {}", who, daemons)
        }
        Mechanism::LinkDown | Mechanism::NoRoute | Mechanism::Unreachable => say!("{} cannot reach {}", who, daemons),
    };
    let summary = match fault.has_neighbour {
        true => say!("{}, unlike a Ceph pod on that node", symptom),
        false => say!("{}, unlike Ceph pods on other nodes", symptom),
    };
    let pod = requester.pod;
    let restart = Command::from(Mutation::Restart(Object::pod(&pod.ns, &pod.name)));
    let remedy = Remedy::proved(say!(
        "allow this connection from {} in the NetworkPolicies of both ends, and in any firewall rule or route between them",
        pod.ip
    ))
    .step(Command::reads(format!("kubectl -n {} describe networkpolicies", pod.ns)))
    .steps((!first.result.error.is_empty()).then(|| Command::reads(origin.repeat(first.result))))
    .steps(fault.has_neighbour.then(|| restart.when("if no policy or rule of the node blocks it")));
    let object = ObjectRef::pod_row(pod, &pod.ns, origin.access.pod.stable_name());
    let finding = Finding::critical(object, summary, remedy).evidence(fault.failures.iter().take(3).map(measured));
    let finding = finding.at(daemon_of(pod).filter(|_| requester.role == Role::Daemon));
    // Without a neighbour, its node may be at fault as well.
    Some(if fault.has_neighbour { finding } else { finding.inferred() })
}

pub(crate) fn measured(Failure { mechanism, from, to, result, interface }: &Failure<'_, '_>) -> Evidence {
    let mtu = interface.map_or(result.mtu, |interface| interface.mtu);
    let outcome = match mechanism {
        Mechanism::LargePacketsDropped => format!("{} of {mtu} bytes get through", result.fits),
        Mechanism::MtuDiffers => format!("MTU {mtu} here, another one there"),
        Mechanism::PortBlocked => format!("{}; other ports answer", result.error),
        _ => result.error.clone(),
    };
    let Place::Daemon(daemon) = &to.daemon else { return Evidence::new(Source::Other(from.node), "", outcome) };
    let pod = from.requester.as_ref().filter(|it| it.role != Role::NodePlugin).map(|it| it.pod.name.as_str());
    let from = format!("probe from {} to {daemon} on {}", pod.unwrap_or(from.node), to.node);
    Evidence::new(Source::Other(&from), "", format!("{}: {outcome}", result.to.replace(' ', " port ")))
}

pub(crate) fn restore_route(node: &str, to: &Endpoint<'_>) -> Remedy {
    Remedy::proved(say!("restore the route; if the CNI plugin manages the routes, restart its pod on {}", node))
        .step(Command::reads(format!("ip route get {}", to.address.ip())).on(node))
}
