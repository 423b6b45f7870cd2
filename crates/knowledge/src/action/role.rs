//! The part that a pod or workload has in the cluster, by the names that Rook and the CNIs give them.

use super::{Kind, Mutation, Object, Scope};
use crate::operation::Resource;

pub(super) const OPERATOR: &str = "rook-ceph-operator";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Mon,
    Osd,
    /// Any other daemon of Ceph.
    Daemon,
    /// No I/O passes through it.
    Controller,
    /// Sets up the network of new pods, or of Services. Pods that run keep theirs.
    NodeAgent,
    Ovs,
    NodePlugin,
    /// No action restarts it.
    Protected,
    Unknown,
}

/// Parts of a name; one that begins with `^` is its beginning. The first match counts.
const ROLES: &[(Role, &[&str])] = &[
    (Role::Protected, &["^rook-ceph-osd-prepare", "plugin-holder", "^ovn-central"]),
    (Role::Controller, &["csi.ceph.com-ctrlplugin", "plugin-provisioner", "nodeplugin-csi-addons"]),
    (Role::NodePlugin, &["nodeplugin", "^csi-rbdplugin", "^csi-cephfsplugin", "^csi-nfsplugin"]),
    (Role::Controller, &["^rook-ceph-operator", "^rook-ceph-tools", "^ceph-csi-controller-manager", "^ceph-cosi-"]),
    (Role::Controller, &["^coredns", "^kube-ovn-controller", "^cilium-operator", "^whereabouts-"]),
    (Role::Mon, &["^rook-ceph-mon-"]),
    (Role::Osd, &["^rook-ceph-osd-"]),
    (Role::Daemon, &["^rook-ceph-mgr", "^rook-ceph-mds", "^rook-ceph-rgw", "^rook-ceph-nfs", "^rook-ceph-exporter"]),
    (Role::Daemon, &["^rook-ceph-crashcollector", "^rook-ceph-rbd-mirror", "^rook-ceph-fs-mirror"]),
    (Role::NodeAgent, &["^kube-multus", "^multus", "^whereabouts", "^kube-proxy", "^kube-ovn-cni", "^calico-node"]),
    (Role::NodeAgent, &["^cilium", "^flannel", "^kube-flannel"]),
    (Role::Ovs, &["^ovs"]),
    (Role::Protected, &["^rook-"]),
];

/// Name prefixes of what `fix` restarts for any remedy. A person reads the plan of any other first.
const RESTARTED_BY_FIX: &[&str] =
    &["rook-ceph", "kube-multus", "multus", "whereabouts", "coredns", "kube-proxy", "ceph-csi-controller-manager"];

pub fn of(name: &str) -> Role {
    let has = |part: &&str| part.strip_prefix('^').map_or_else(|| name.contains(part), |start| name.starts_with(start));
    ROLES.iter().find(|(_, parts)| parts.iter().any(has)).map_or(Role::Unknown, |(role, _)| *role)
}

pub(super) fn is_restarted_by_fix(object: &Object) -> bool {
    let name = &object.name;
    match name.contains("csi.ceph.com") || name.contains("plugin-provisioner") {
        true => object.is(Resource::Deployment) && of(name) == Role::Controller,
        false => RESTARTED_BY_FIX.iter().any(|prefix| name.starts_with(prefix)),
    }
}

/// The pods that a write restarts.
pub(super) struct Restart {
    pub role: Role,
    /// The id of a mon or OSD.
    pub daemon: String,
    pub scope: Scope,
    pub is_applied: bool,
}

pub(super) fn restart(write: &Mutation) -> Option<Restart> {
    use Resource::{DaemonSet, Deployment, Pod};
    let (names, scope, is_applied) = match write {
        Mutation::Restart(it) => match it.kind {
            Kind::Common(Pod) => (vec![it.name.clone()], Scope::Pod(it.clone()), is_restarted_by_fix(it)),
            Kind::Common(Deployment | DaemonSet) => (vec![it.name.clone()], Scope::AllNodes, is_restarted_by_fix(it)),
            _ => return None,
        },
        Mutation::RestartPods(pods) => {
            let id = pods.daemon.as_ref().map(|(_, id)| format!("-{id}")).unwrap_or_default();
            let scope = pods.node.clone().map_or(Scope::AllNodes, Scope::Node);
            (pods.apps.iter().map(|app| format!("{app}{id}")).collect(), scope, false)
        }
        _ => return None,
    };
    let first = names.first()?;
    let daemon = first.split('-').nth(3).unwrap_or_default().to_owned();
    let role = of(first);
    let is_one_role =
        names.iter().all(|name| of(name) == role) && (names.len() == 1 || !matches!(role, Role::Mon | Role::Osd));
    is_one_role.then_some(Restart { role, daemon, scope, is_applied })
}

/// The ServiceAccounts of Multus, whereabouts and Kube-OVN, each with the ClusterRole that its manifest binds to it.
pub const NETWORK_ROLES: &[(&str, &str)] = &[
    ("multus", "multus"),
    ("whereabouts", "whereabouts-cni"),
    ("ovn", "system:ovn"),
    ("ovn-ovs", "system:ovn-ovs"),
    ("kube-ovn-cni", "system:kube-ovn-cni"),
];
