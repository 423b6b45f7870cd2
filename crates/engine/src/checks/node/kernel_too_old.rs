use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::names::name_some;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, both};
use crate::findings::about;
use crate::findings::shared_ports::release;
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node's kernel is too old for msgr2, CephFS quotas or several filesystems.
    ///
    /// # What it looks at
    /// The nodes' kernels compared with what the CephCluster requires of kernel clients: msgr2 (`requireMsgr2`,
    /// connection encryption or compression) needs Linux 5.11. A kernel older than 4.7 mounts the wrong filesystem if
    /// there are several CephFilesystems. On a kernel older than 4.17, CephFS does not enforce quotas, which is
    /// informational. Red Hat kernels backport newer code under an old version number, so for them this is
    /// informational only.
    ///
    /// # Why it matters
    /// With msgr2 alone, the monitors listen only on port 3300, and an older kernel client, which speaks the original
    /// protocol, cannot mount or map anything: mounts hang on that node and work on others.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes -o wide`, and on the node `dmesg | grep libceph`. Before 5.6, a node that hosts OSDs can hang
    /// during writeback of XFS on RBD; that is not observable from the API: on the host `dmesg` shows `INFO: task
    /// kworker… blocked for more than 120 seconds`, and ext4 (`csi.storage.k8s.io/fstype` in the StorageClass) avoids
    /// it. In the `rook-direct-mount` pod, an old kernel also refuses `rbd map` for images with `fast-diff`,
    /// `deep-flatten` or `object-map`.
    ///
    /// # Fix
    /// Upgrade the node's kernel, or keep pods with Ceph volumes off it. Or, if traffic may be unencrypted, turn off
    /// `requireMsgr2`, encryption and compression in the CephCluster. `rbd feature disable` removes a feature that the
    /// kernel refuses from an image. Drain and reboot one node at a time, each when all PGs are active+clean.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Ceph networking"; CRDs/Cluster/ceph-cluster-crd, `network.connections`;
    /// Prerequisites, "Kernel": CephFS quotas from 4.17; Troubleshooting/ceph-common-issues, "Using multiple shared
    /// filesystem (CephFS) is attempted on a kernel version older than 4.7" and "A worker node using RBD devices hangs
    /// up"; Troubleshooting/direct-tools. Ceph: "Mount CephFS using Kernel Driver".
    "NODE005" "kernel-too-old" Node,
    needs: [Discovery, CephClusters, Nodes, Filesystems],
    breaks: Advised,
}

const AES256K: (u32, u32) = (7, 0);
const MSGR2: (u32, u32) = (5, 11);
pub const QUOTAS: (u32, u32) = (4, 17);
const SEVERAL_FILESYSTEMS: (u32, u32) = (4, 7);

/// Red Hat backports it to kernels of a lower version.
pub fn lacks_msgr2(node: &NodeRow) -> bool {
    minor(&node.kernel).is_some_and(|kernel| kernel < MSGR2) && !node.kernel.contains(".el")
}

pub fn lacks_aes256k(node: &NodeRow) -> bool {
    minor(&node.kernel).is_some_and(|kernel| kernel < AES256K)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, nodes) = both(facts.ceph_cluster(), facts.nodes())?;
    let asks = msgr2_asked(cluster);
    let is_affected = |node: &NodeRow| minor(&node.kernel).is_some_and(|kernel| kernel < SEVERAL_FILESYSTEMS);
    let several = nodes.iter().any(is_affected) && facts.filesystems()?.len() > 1;
    Ok(Answered::judged(
        nodes.iter().filter_map(|node| finding(node, asks, several)).chain(key_type(cluster, nodes)).collect(),
    ))
}

/// Information only: a kernel may have the backport, and FUSE and rbd-nbd do not need it.
fn key_type(cluster: &CephCluster, nodes: &[NodeRow]) -> Option<Finding> {
    let is_only_cipher = cluster.spec.all["security"]["cephx"]["allowedCiphers"] == json!(["aes256k"]);
    let is_used = is_only_cipher || cluster.status.cephx.get("csi").is_some_and(|it| it.key_type == "aes256k");
    let old: Vec<&NodeRow> = nodes.iter().filter(|it| is_used && lacks_aes256k(it)).collect();
    let objects: Vec<ObjectRef> = old.iter().map(|it| ObjectRef::node(&it.name)).collect();
    let summary = say!(
        "the kernel of {} is older than 7.0, which kernel clients need for the aes256k keys of CSI",
        name_some(&objects, 0)
    );
    let remedy = Remedy::advice(say!(
        "upgrade the kernel; or in spec.security.cephx, add aes to allowedCiphers and rotate the CSI keys to keyType aes. Keep the ciphers that allowedCiphers already lists"
    ));
    let evidence = Evidence::field(objects.first()?, "status.nodeInfo.kernelVersion", &old.first()?.kernel);
    Some(about(Severity::Info, &objects, summary, remedy)?.detail("key-type").evidence([evidence]))
}

/// The setting that leaves kernel clients only the second protocol.
fn msgr2_asked(cluster: &CephCluster) -> Option<&'static str> {
    let connections = &cluster.spec.network.connections;
    [
        (connections.require_msgr2, "requireMsgr2"),
        (connections.encryption.enabled, "encryption.enabled"),
        (connections.compression.enabled, "compression.enabled"),
    ]
    .into_iter()
    .find_map(|(set, name)| set.then_some(name))
}

fn finding(node: &NodeRow, asks: Option<&'static str>, several: bool) -> Option<Finding> {
    let kernel = minor(&node.kernel)?;
    let name = release(node);
    let patched = node.kernel.contains(".el");
    let (severity, summary, fix) = match asks.filter(|_| kernel < MSGR2) {
        Some(setting) => (
            if patched { Severity::Info } else { Severity::Warning },
            say!(
                "kernel {} on {} is older than 5.11, which kernel clients need for network.connections.{}",
                name,
                node.name,
                setting
            ),
            say!("upgrade the node to Linux 5.11 or later, or keep pods with Ceph volumes off it"),
        ),
        None if several && kernel < SEVERAL_FILESYSTEMS => (
            if patched { Severity::Info } else { Severity::Warning },
            say!(
                "kernel {} on {} is older than 4.7 and mounts the wrong CephFilesystem when there are several",
                name,
                node.name
            ),
            say!("upgrade the node to Linux 4.7 or later, or keep pods with CephFS volumes off it"),
        ),
        None if kernel < QUOTAS && !patched => (
            Severity::Info,
            say!(
                "kernel {} on {} is older than 4.17 and ignores CephFS quotas: volumes can exceed their size",
                name,
                node.name
            ),
            say!("upgrade the node to Linux 4.17 or later if CephFS volumes are used there"),
        ),
        None => return None,
    };
    let object = ObjectRef::node(&node.name);
    let remedy = match severity {
        Severity::Info => Remedy::advice(fix),
        _ => Remedy::guided(fix).step(
            Command::from(Mutation::Edit(Object::node(&node.name), Edit::Cordon(true)))
                .when("to keep new pods off it until then"),
        ),
    };
    let evidence = Evidence::field(&object, "status.nodeInfo.kernelVersion", name);
    Some(Finding::new(severity, object, summary, remedy).at([Place::node(&node.name)]).evidence([evidence]))
}
