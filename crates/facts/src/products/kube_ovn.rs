//! Kube-OVN: `dist/images/install.sh`, `charts/kube-ovn`, and `charts/kube-ovn-v2` (1.14 and later).

/// The label that the pods of all packages carry. The v2 chart selects by `app.kubernetes.io/name`, so this is in the
/// pod template alone, not in the selector.
pub const APP: &str = "app";

/// The node's agent: DaemonSet, container `cni-server`.
pub const CNI: &str = "kube-ovn-cni";

/// Open vSwitch with ovn-controller: DaemonSet `ovs-ovn`, container `openvswitch`.
pub const OVS: &str = "ovs";

/// The same on nodes with DPDK: DaemonSet `ovs-ovn-dpdk`.
pub const OVS_DPDK: &str = "ovs-dpdk";

/// The databases: a Deployment; a StatefulSet, perhaps in a namespace of its own, where the control plane is hosted.
pub const CENTRAL: &str = "ovn-central";

/// The pods of the agents and of the controller, without [`CENTRAL`], as a label selector.
pub const AGENTS: &str = "app in (kube-ovn-cni,kube-ovn-controller,kube-ovn-pinger,ovs,ovs-dpdk)";

/// Messages from a node whose OVS or ovn-controller is not working.
pub const OVS_FAULTS: &[&str] = &[
    "network not ready after",
    "no packets received from gateway",
    // Up to 1.13, and later.
    "ovn0 nic is down",
    "node nic ovn0 is down",
    "br-int.mgmt: connection failed",
    "db.sock: database connection failed",
];

/// The interface through which a node reaches the pods.
pub const NODE_LINK: &str = "ovn0";
/// On a Node, it overrides `--iface` of kube-ovn-cni.
pub const TUNNEL_INTERFACE: &str = "ovn.kubernetes.io/tunnel_interface";
/// The label of the nodes that have the databases.
pub const ROLE: (&str, &str) = ("kube-ovn/role", "master");
