//! The components of a cluster, and where each has its settings.

use crate::facts::{Kind, kinds};

pub(crate) struct Component {
    /// The beginnings of its workloads' names. One that starts with a dot or a hyphen may be anywhere in a name.
    names: &'static [&'static str],
    /// Its main container.
    pub container: &'static str,
    pub set_in: SetIn,
    /// In MiB: a limit that upstream recommends or ships, and so the least to which one is raised.
    pub memory: u32,
    /// In MiB: what Rook documents as its minimum; 0 if it has none.
    pub minimum: u32,
    /// Whether the cluster can do without all its pods for a moment.
    pub is_safe_to_restart: bool,
}

/// The object from which a workload is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SetIn {
    /// The keys in the CephCluster's `resources`, `placement` and `priorityClassNames`.
    Cluster { resources: &'static str, placement: &'static str, priority: &'static str },
    /// A section of the resource that a label of the pod names.
    Resource { kind: Kind, label: &'static str, section: &'static str },
    /// A section of a Driver; up to Rook 1.19, the keys of the operator's ConfigMap that have this word.
    Csi { section: &'static str, word: &'static str },
    /// No operator writes it.
    Workload,
}

const fn cluster(resources: &'static str, placement: &'static str, priority: &'static str) -> SetIn {
    SetIn::Cluster { resources, placement, priority }
}

const fn resource(kind: Kind, label: &'static str, section: &'static str) -> SetIn {
    SetIn::Resource { kind, label, section }
}

const fn row(
    names: &'static [&'static str],
    container: &'static str,
    set_in: SetIn,
    [minimum, memory]: [u32; 2],
    is_safe_to_restart: bool,
) -> Component {
    Component { names, container, set_in, memory, minimum, is_safe_to_restart }
}

const CONTROLLER: SetIn = SetIn::Csi { section: "controllerPlugin", word: "PROVISIONER" };
const NODE_PLUGIN: SetIn = SetIn::Csi { section: "nodePlugin", word: "PLUGIN" };

/// The first match counts.
#[rustfmt::skip]
pub(super) static TABLE: &[Component] = &[
    row(&["rook-ceph-operator"], "rook-ceph-operator", SetIn::Workload, [0, 512], false),
    row(&["rook-ceph-mon-"], "mon", cluster("mon", "mon", "mon"), [1024, 1024], false),
    row(&["rook-ceph-mgr-"], "mgr", cluster("mgr", "mgr", "mgr"), [512, 512], true),
    row(&["rook-ceph-osd-prepare-"], "provision", cluster("prepareosd", "prepareosd", "osd"), [50, 1200], true),
    row(&["rook-ceph-osd-"], "osd", cluster("osd", "osd", "osd"), [2048, 2048], false),
    row(&["rook-ceph-exporter-"], "ceph-exporter", cluster("exporter", "", "exporter"), [0, 128], true),
    row(&["rook-ceph-crashcollector-"], "ceph-crash", cluster("crashcollector", "", "crashcollector"), [0, 60], false),
    row(&["rook-ceph-detect-version", "-controller-detect-version"], "cmd-reporter", cluster("cmd-reporter", "mon", ""), [0, 1024], false),
    row(&["rook-ceph-mds-"], "mds", resource(kinds::FILESYSTEM, "rook_file_system", "metadataServer"), [0, 4096], true),
    row(&["rook-ceph-rgw-"], "rgw", resource(kinds::OBJECT_STORE, "rook_object_store", "gateway"), [0, 2048], false),
    row(&["rook-ceph-nfs-"], "nfs-ganesha", resource(kinds::NFS, "ceph_nfs", "server"), [0, 1024], false),
    row(&["ceph-csi-controller-manager"], "manager", SetIn::Workload, [0, 512], false),
    row(&[".csi.ceph.com-ctrlplugin", "csi-rbdplugin-provisioner", "csi-cephfsplugin-provisioner", "csi-nfsplugin-provisioner"], "", CONTROLLER, [0, 1024], false),
    row(&[".csi.ceph.com-nodeplugin", "csi-rbdplugin", "csi-cephfsplugin", "csi-nfsplugin"], "", NODE_PLUGIN, [0, 1024], false),
    row(&["kube-multus", "multus", "whereabouts"], "", SetIn::Workload, [0, 256], false),
    row(&["ovs-ovn"], "openvswitch", SetIn::Workload, [0, 1000], false),
    row(&["kube-ovn-cni"], "cni-server", SetIn::Workload, [0, 1024], false),
    row(&["kube-ovn-controller"], "kube-ovn-controller", SetIn::Workload, [0, 1024], false),
];

/// The containers that have settings of their own: their key in a CephCluster's or Driver's `resources`.
const SIDECARS: &[(&str, &str)] = &[
    ("log-collector", "logcollector"),
    ("watch-active", "mgr-sidecar"),
    ("driver-registrar", "registrar"),
    ("csi-provisioner", "provisioner"),
    ("csi-attacher", "attacher"),
    ("csi-resizer", "resizer"),
    ("csi-snapshotter", "snapshotter"),
    ("csi-addons", "addons"),
    ("csi-omap-generator", "omapGenerator"),
    ("liveness-prometheus", "liveness"),
    ("log-rotator", "logRotator"),
];

impl Component {
    pub fn of(workload: &str) -> Option<&'static Self> {
        let is_named =
            |name: &&str| workload.starts_with(name) || (name.starts_with(['.', '-']) && workload.contains(name));
        TABLE.iter().find(|it| it.names.iter().any(is_named))
    }

    /// The component whose resources a field of a Rook resource sets.
    pub fn with_resources_at(kind: &str, path: &[String]) -> Option<&'static Self> {
        TABLE.iter().find(|it| match (it.set_in, path) {
            (SetIn::Cluster { resources, .. }, [_, section, key, ..]) => {
                kind == kinds::CEPH_CLUSTER.kind && section == "resources" && key == resources
            }
            (SetIn::Resource { kind: own, section, .. }, [_, key, field, ..]) => {
                kind == own.kind && key == section && field == "resources"
            }
            _ => false,
        })
    }

    /// Whether it belongs to the pod network or Multus.
    pub fn is_of_network(&self) -> bool {
        self.set_in == SetIn::Workload && !self.names.iter().any(|it| it.contains("ceph"))
    }

    /// Whether Rook looks for disks on the nodes that its placement allows.
    pub fn selects_disks(&self) -> bool {
        matches!(self.set_in, SetIn::Cluster { priority: "osd", .. })
    }
}

pub(crate) fn sidecar_key(container: &str) -> Option<&'static str> {
    SIDECARS.iter().find(|(name, _)| *name == container).map(|(_, key)| *key)
}
