//! What the errors of Ceph CSI mean, in events of claims and pods.

use crate::check::{FixKind, Remedy, Text};
use crate::checks::ceph::ceph_command;
use crate::checks::ext::import_again;
use crate::checks::opr::restart;
use crate::clean::telling;
use crate::facts::Cluster;
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::quoted;
use crate::state::State;

/// Why CSI refused. Ordered: where several were seen the first is the one to act on, and words that only say
/// that an earlier try still hangs come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    NotRegistered,
    /// Kubernetes refuses the driver's own account.
    Forbidden,
    Secret,
    Configuration,
    KeyService,
    Denied,
    Fenced,
    Backend,
    NoMds,
    Full,
    InUse,
    Unreachable,
    /// What attaches volumes does not answer. It may have since, so the words of a mount go first.
    NotAttached,
    Other,
    /// A consequence: something below does not answer in time.
    Hangs,
}

const WORDS: &[(&str, Cause)] = &[
    ("not found in the list of registered CSI drivers", Cause::NotRegistered),
    ("does not contain driver", Cause::NotRegistered),
    ("is forbidden: User", Cause::Forbidden),
    ("error getting secret", Cause::Secret),
    ("provided secret is empty", Cause::Secret),
    // Of userID and userKey; CephFS wanted adminID and adminKey up to Rook 1.17.
    ("missing ID field '", Cause::Secret),
    ("missing key field '", Cause::Secret),
    ("missing configuration for cluster ID", Cause::Configuration),
    ("empty monitor list for cluster ID", Cause::Configuration),
    ("failed to fetch monitor list using clusterID", Cause::Configuration),
    ("error fetching configuration for cluster ID", Cause::Configuration),
    ("encryption kms configuration", Cause::KeyService),
    ("failed connecting to Vault", Cause::KeyService),
    ("rados: ret=-13", Cause::Denied),
    ("rados: ret=-1,", Cause::Denied),
    ("mount error 13 ", Cause::Denied),
    ("Cannot send after transport endpoint shutdown", Cause::Fenced),
    ("blocklisted", Cause::Fenced),
    ("pool not found", Cause::Backend),
    ("error opening pool", Cause::Backend),
    ("rados: ret=-2,", Cause::Backend),
    ("failed to create subvolume group", Cause::Backend),
    ("Error ENOENT", Cause::Backend),
    ("no mds (Metadata Server) is up", Cause::NoMds),
    ("No space left on device", Cause::Full),
    ("is still being used", Cause::InUse),
    ("rados: ret=-110", Cause::Unreachable),
    ("mount error 110 ", Cause::Unreachable),
    ("rbd: map failed: (110)", Cause::Unreachable),
    ("timed out waiting for external-attacher of", Cause::NotAttached),
    ("DeadlineExceeded", Cause::Hangs),
    ("an operation with the given Volume ID", Cause::Hangs),
    ("timed out waiting for", Cause::Hangs),
];

impl Cause {
    pub fn of(message: &str) -> Self {
        let seen = WORDS.iter().filter(|(words, _)| message.contains(words)).map(|(_, cause)| *cause);
        seen.min().unwrap_or(Self::Other)
    }

    /// The end of the sentence "it fails because …".
    pub fn words(self) -> Text {
        match self {
            Self::NotRegistered => say!("the driver is not registered on the node"),
            Self::Forbidden => say!("the driver's ServiceAccount lacks a right"),
            Self::Secret => say!("a Secret that the StorageClass names is missing or incomplete"),
            Self::Configuration => say!("CSI has no monitors for the clusterID of the StorageClass"),
            Self::KeyService => say!("CSI cannot get the key of an encrypted volume"),
            Self::Denied => say!("Ceph refuses the key or its capabilities"),
            Self::Fenced => say!("Ceph has blocklisted the client"),
            Self::Backend => say!("a pool, filesystem or subvolume group does not exist in Ceph"),
            Self::NoMds => say!("no MDS is active"),
            Self::Full => say!("there is no space left"),
            Self::InUse => say!("the image is still in use elsewhere"),
            Self::Unreachable => say!("monitors or OSDs do not answer"),
            Self::NotAttached => say!("the driver's csi-attacher does not attach the volume"),
            Self::Other => say!("the event quotes the error"),
            Self::Hangs => say!("Ceph does not answer in time"),
        }
    }

    /// The same; of an error that nobody knows its own end, which names the reason.
    pub fn told(self, message: &str) -> Text {
        const SHOWN: usize = 200;
        if self == Self::Other { say!("{}", telling(message, SHOWN)) } else { self.words() }
    }

    /// What is not as it must be, where the words tell.
    pub fn lacks(self) -> Option<&'static [State]> {
        Some(match self {
            Self::NotRegistered => &[State::Registered],
            Self::Secret => &[State::Keys],
            Self::Forbidden => &[],
            Self::Configuration => &[State::CsiConfig],
            Self::KeyService => &[State::Key],
            Self::Denied => &[State::Keys, State::Backend],
            Self::Fenced => &[State::Client],
            Self::Backend => &[State::Backend, State::Mds],
            Self::NoMds => &[State::Mds],
            Self::Full => &[State::PoolSpace],
            Self::NotAttached => &[State::Controller, State::Driver],
            Self::InUse | Self::Unreachable | Self::Other | Self::Hangs => return None,
        })
    }

    /// The cure, for a fault on a node or else in the controller. The words only tell the kind of the fault, so every command
    /// is a remark, and what is read elsewhere may know better. `look` stands in where no command cures.
    pub fn remedy(self, cluster: &Cluster, driver: &str, node: Option<&str>, look: String) -> Remedy {
        let remedy = Remedy::guided(self.advice());
        let operator = restart(&cluster.operator_ns);
        let plugin = |node| restart_plugin(cluster, driver, node);
        let later =
            |when: &str, command: Option<String>| command.iter().fold(remedy.clone(), |it, run| it.later(when, run));
        let remedy = match self {
            Self::NotRegistered => later("if it runs there", node.and_then(|node| plugin(Some(node)))),
            Self::NotAttached => later("if they are Ready", plugin(None)),
            Self::Hangs if node.is_some() => later(
                "if Ceph answers, it still hangs, and nothing there is mounted by ceph-fuse or rbd-nbd",
                plugin(node),
            ),
            Self::Hangs => later("if Ceph answers and it still hangs", plugin(node)),
            Self::InUse => remedy.later(
                "if the node of the watcher is powered off for certain",
                "kubectl taint nodes <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
            ),
            Self::Fenced => remedy
                .command(ceph_command(cluster, "osd blocklist ls"))
                .later("when the node has rebooted", &ceph_command(cluster, "osd blocklist rm <address>")),
            _ if cluster.without_rook => remedy,
            Self::Secret | Self::Denied if cluster.external => import_again(remedy, &cluster.ns),
            Self::Secret | Self::Denied => remedy.later("if the StorageClass names Rook's Secrets", &operator),
            Self::Configuration => remedy.later("if the clusterID is right", &operator),
            _ => remedy,
        };
        if remedy.commands.is_empty() { Remedy { fix: FixKind::Advice, ..remedy.command(look) } } else { remedy }
    }

    fn advice(self) -> Text {
        match self {
            Self::NotRegistered => {
                say!(
                    "restart the driver's node plugin on that node, which then registers again; if none runs there, let it tolerate the taints of the node"
                )
            }
            Self::Forbidden => say!(
                "apply the roles of the installed Rook release again: common.yaml and, from Rook 1.18 on, csi-operator.yaml; with Helm the chart of the operator and, from Rook 1.20 on, ceph-csi-drivers"
            ),
            Self::Secret => say!(
                "recreate the StorageClass with the names and the namespace of Secrets that exist; Rook's own (rook-csi-*) are written again by a restart of the operator, or by the import of an external cluster"
            ),
            Self::Configuration => say!(
                "recreate the StorageClass with the namespace of the CephCluster as its clusterID; if it has that already, restart the operator, which writes the monitors for CSI again"
            ),
            Self::KeyService => say!(
                "give encryptionKMSID of the StorageClass an entry in rook-ceph-csi-kms-config; if it has one, correct the address or renew the token there, and unseal the service"
            ),
            Self::Denied => say!(
                "renew key and capabilities of the CSI user: a restart of the operator does so for Rook's own users, a new import for those of an external cluster. A Secret of your own needs the key that `ceph auth get-key` prints"
            ),
            Self::Fenced => say!(
                "reboot the node, so that none of its old mounts can write; only then take its address off the blocklist, or set its NetworkFence to Unfenced"
            ),
            Self::Backend => {
                say!(
                    "recreate the StorageClass with a pool and an fsName that `ceph osd pool ls` and `ceph fs ls` list; if both are right, create the subvolume group with a CephFilesystemSubVolumeGroup"
                )
            }
            Self::NoMds => say!("bring an MDS of the filesystem back: the mount succeeds by itself once one is active"),
            Self::Full => say!("raise the quota of the pool if it has reached one; otherwise add OSDs or free space"),
            Self::InUse => say!(
                "end the pod that holds the image, on the node that `rbd status <pool>/<image>` names as watcher; if that node is powered off for certain, taint it out-of-service"
            ),
            Self::Unreachable => say!(
                "check that the node reaches every monitor (3300, 6789) and every OSD (6800-7568), and that the OSDs are up"
            ),
            Self::NotAttached => say!(
                "bring the pods of the driver's controller back to Ready; if they are, restart them, so that another csi-attacher takes the lead"
            ),
            Self::Other => say!("read the quoted error, and the log of the driver's plugin where it happened"),
            Self::Hangs => say!(
                "repair what does not answer: monitors without quorum, inactive PGs, or the network between the plugin and the OSDs. If all is well again and it still hangs, restart the plugin: it keeps the lock of a call that never ended"
            ),
        }
    }
}

/// The command that restarts a driver's plugin on a node, or else its controller, in either layout of Rook.
pub(super) fn restart_plugin(cluster: &Cluster, driver: &str, node: Option<&str>) -> Option<String> {
    let family = family(driver).filter(|_| !cluster.without_rook)?;
    let (apps, on) = match node {
        Some(node) => {
            (format!("csi-{family}plugin,{driver}-nodeplugin"), format!(" --field-selector spec.nodeName={node}"))
        }
        None => (format!("csi-{family}plugin-provisioner,{driver}-ctrlplugin"), String::new()),
    };
    Some(format!("kubectl -n {} delete pod -l {}{on}", cluster.operator_ns, quoted(&format!("app in ({apps})"))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_consequence_is_never_the_cause() {
        for (message, cause) in [
            (
                "rpc error: code = Aborted desc = an operation with the given Volume ID 0001 already exists",
                Cause::Hangs,
            ),
            ("rpc error: code = DeadlineExceeded desc = rados: ret=-13, Permission denied", Cause::Denied),
            (
                "AttachVolume.Attach failed for volume \"pvc-1\" : timed out waiting for external-attacher of rook-ceph.rbd.csi.ceph.com CSI driver to attach volume 0001",
                Cause::NotAttached,
            ),
            ("rados: ret=-110, Connection timed out", Cause::Unreachable),
            ("missing ID field 'adminID' in secrets", Cause::Secret),
            (
                "error getting secret a in namespace b: secrets \"a\" is forbidden: User \"system:serviceaccount:b:c\" cannot get",
                Cause::Forbidden,
            ),
            ("rados: ret=-1, Operation not permitted", Cause::Denied),
            ("something new", Cause::Other),
        ] {
            assert_eq!(Cause::of(message), cause, "{message}");
        }
        assert!(Cause::Other < Cause::Hangs);
    }
}
