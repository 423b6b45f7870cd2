//! The commands by which a person recreates the pods that have a network.

use std::collections::BTreeMap;

use crate::check::Remedy;
use crate::checks::ceph::ceph_command;
use crate::facts::Cluster;
use crate::facts::tables::PodRow;

/// So many nodes are named with their OSDs; the others go the same way.
const NODES_BY_HAND: usize = 12;

/// With the steps that give pods right addresses on a node where another CNI configuration came first. `restart` is for a
/// program that has read that one.
pub(super) fn readdressed<'r>(
    remedy: Remedy,
    node: &str,
    restart: Option<&str>,
    rows: impl Iterator<Item = &'r PodRow>,
) -> Remedy {
    let remedy =
        remedy.later("for each file of another tool", &format!("mv /etc/cni/net.d/<file> /var/tmp/  # on {node}"));
    let remedy = restart.into_iter().fold(remedy, |remedy, restart| remedy.later("then", restart));
    let remedy = rows
        .take(4)
        .fold(remedy, |remedy, row| remedy.later("then", &format!("kubectl -n {} delete pod {}", row.ns, row.name)));
    remedy.command(format!("kubectl get pods -A -o wide --field-selector spec.nodeName={node}"))
}

/// The commands by which a person recreates the pods of these rows, in the same order. In a cluster that is still
/// being made there is no quorum to keep, and the operator, which waits for the monitors, comes after them.
pub fn by_hand(cluster: &Cluster, rows: &[&PodRow], being_made: bool) -> Vec<String> {
    let ns = &cluster.ns;
    let mut commands = Vec::new();
    let delete = |pod: &str| format!("kubectl -n {ns} delete pod {pod}");
    let wait = |label: &str| format!("kubectl -n {ns} wait pod -l {label} --for=condition=Ready --timeout=10m");
    for kind in ["mon", "mgr", "mds", "rgw"] {
        let prefix = format!("rook-ceph-{kind}-");
        let of_kind = rows.iter().filter_map(|row| Some((*row, row.daemon_id(&prefix)?)));
        for (at, (row, id)) in of_kind.filter(|(_, id)| !id.ends_with("-canary")).enumerate() {
            match (kind, at) {
                ("mon", _) if !being_made => commands.push(ceph_command(cluster, "quorum_status --format json-pretty")),
                ("mgr", 0) => commands.push(format!("kubectl -n {ns} get pods -l app=rook-ceph-mgr -L mgr_role")),
                _ => {}
            }
            let id = if kind == "rgw" { String::new() } else { format!(",ceph_daemon_id={id}") };
            commands.extend([delete(&row.name), wait(&format!("app=rook-ceph-{kind}{id}"))]);
        }
        if kind == "mon" && being_made && !commands.is_empty() {
            commands.push(format!("kubectl -n {} rollout restart deployment rook-ceph-operator", cluster.operator_ns));
        }
    }
    let mut nodes: BTreeMap<&str, Vec<(i64, &str)>> = BTreeMap::new();
    for row in rows {
        let Some(id) = row.daemon_id("rook-ceph-osd-").and_then(|id| id.parse().ok()) else { continue };
        nodes.entry(&row.node).or_default().push((id, &row.name));
    }
    let more = nodes.len() > NODES_BY_HAND;
    for (node, mut osds) in nodes.into_iter().take(NODES_BY_HAND) {
        osds.sort_unstable();
        let ids: Vec<String> = osds.iter().map(|(id, _)| id.to_string()).collect();
        let pods: Vec<&str> = osds.iter().map(|(_, name)| *name).collect();
        commands.push(ceph_command(cluster, &format!("osd ok-to-stop {}", ids.join(" "))));
        commands.push(delete(&pods.join(" ")));
        commands.push(format!(
            "kubectl -n {ns} wait pod -l app=rook-ceph-osd --field-selector spec.nodeName={node} --for=condition=Ready --timeout=10m"
        ));
        commands.push(ceph_command(cluster, "pg stat"));
    }
    if more {
        commands.push(format!("kubectl -n {ns} get pods -l app=rook-ceph-osd -o wide"));
    }
    commands
}
