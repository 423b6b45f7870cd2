//! The commands by which a person recreates the pods that have a network.

use std::net::IpAddr;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::daemon_of;
use crate::cluster::rook::operator::restart;
use crate::cure::commands::ceph_shell;
use crate::facts::Cluster;
use crate::facts::tables::PodRow;
use crate::shell::{Command, Effect};

/// So many nodes are named with their OSDs; the others go the same way.
const NODES_BY_HAND: usize = 12;

/// A pod on the pod network, and its address.
pub(crate) type Addressed<'s> = (&'s PodRow, IpAddr);

/// The finding about a node where another CNI configuration came first, with the steps that give its pods right
/// addresses. `restart` is for a program that has read that configuration.
pub(crate) fn readdressed(
    node: &str,
    (summary, fix): (Text, Text),
    restart: Option<Command>,
    pods: &[Addressed<'_>],
) -> Finding {
    let remedy = Remedy::proved(fix)
        .step(Command::reads("ls /etc/cni/net.d").on(node))
        .step(Command::changes("mv /etc/cni/net.d/<file> /var/tmp/").on(node).when("for each file of another tool"));
    let deletes = pods.iter().take(4).map(|(row, _)| Command::from(Mutation::Restart(Object::pod(&row.ns, &row.name))));
    let remedy = remedy.steps(restart.into_iter().chain(deletes).map(Command::after_that));
    Finding::critical(ObjectRef::node(node), summary, remedy.step(others_on(node)))
        .at([Place::node(node)])
        .at(pods.iter().filter_map(|(row, _)| daemon_of(row)))
}

/// Pods are not read across all namespaces. A drain recreates them and respects their budgets.
pub(crate) fn others_on(node: &str) -> Command {
    Command::disrupts(format!("kubectl drain {node} --ignore-daemonsets; kubectl uncordon {node}"))
        .next_when("then, for the pods of applications that still have an address of before")
}

pub(crate) fn address_of(row: &PodRow, address: impl std::fmt::Display) -> Evidence {
    Evidence::field(&ObjectRef::pod_row(row, &row.ns, ""), "status.podIP", address)
}

/// Commands to manually recreate the pods in these rows, in the same order. A cluster still being created has no quorum to
/// preserve, and the operator, which waits for the monitors, comes after them. They may be pasted together, so none stops a
/// monitor or OSD that Ceph cannot spare.
pub fn by_hand(cluster: &Cluster, rows: &[&PodRow], being_made: bool) -> Vec<Command> {
    let ns = &cluster.ns;
    let mut commands = Vec::new();
    let delete = |pod: &str| Mutation::Restart(Object::pod(ns, pod));
    let wait = |label: &str| {
        Command::reads(format!("kubectl -n {ns} wait pod -l {label} --for=condition=Ready --timeout=10m"))
    };
    for kind in ["mon", "mgr", "mds", "rgw"] {
        let prefix = format!("rook-ceph-{kind}-");
        let of_kind = rows.iter().filter_map(|row| Some((*row, row.daemon_id(&prefix)?)));
        for (row, id) in of_kind.filter(|(_, id)| !id.ends_with("-canary")) {
            let restart = match kind {
                "mon" if !being_made => {
                    let then = format!(" && kubectl -n {ns} delete pod {}", row.name);
                    Command::ceph_tool(
                        Effect::Disrupts,
                        ceph_shell(cluster),
                        &format!("ceph mon ok-to-stop {id}"),
                        &then,
                    )
                }
                _ => delete(&row.name).into(),
            };
            let id = if kind == "rgw" { String::new() } else { format!(",ceph_daemon_id={id}") };
            commands.extend([restart, wait(&format!("app=rook-ceph-{kind}{id}"))]);
        }
        if kind == "mon" && being_made && !commands.is_empty() {
            commands.push(restart(&cluster.operator_ns));
        }
    }
    let nodes = grouped(rows.iter().filter_map(|row| {
        let id: i64 = row.daemon_id("rook-ceph-osd-")?.parse().ok()?;
        Some((&row.node, (id, row.name.as_str())))
    }));
    let more = nodes.len() > NODES_BY_HAND;
    for (node, mut osds) in nodes.into_iter().take(NODES_BY_HAND) {
        osds.sort_unstable();
        let restart = Command::of(osds.iter().map(|(_, pod)| delete(pod)));
        commands.push(restart.if_osds_can_stop(ceph_shell(cluster), osds.iter().map(|(id, _)| id)));
        commands.push(wait(&format!("app=rook-ceph-osd --field-selector spec.nodeName={node}")));
    }
    if more {
        commands
            .push(Command::reads("kubectl rookdoctor diagnose").next_when("then, for the commands of the next nodes"));
    }
    commands
}
