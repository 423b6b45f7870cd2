//! Rook.

use rookdoctor_knowledge::action::Upgrade;

use super::version::{Minor, Version, minor};
use crate::lang::Words;
use crate::say;
use crate::shell::quoted;

/// The ConfigMap in which Rook writes down its monitors: `data`, `mapping`, `maxMonId`, `outOfQuorum` (all releases).
pub const MON_ENDPOINTS: &str = "rook-ceph-mon-endpoints";

/// Selects the ConfigMaps `local-device-<node>` of the discover daemon, which runs where `ROOK_ENABLE_DISCOVERY_DAEMON` is
/// true, in the operator's namespace; and the label that names the node (`pkg/daemon/discover`, all releases).
pub const DISCOVERED: &str = "app=rook-discover";
pub const DISCOVERED_NODE: &str = "rook.io/node";

/// Selects the pods of daemons of which a cluster has a few each. A monitor that moves between two nodes with its disk (1.20
/// and later, `spec.mon.floatingMon`) has a label of its own, and the names of any monitor
/// (`pkg/operator/ceph/cluster/mon/template`).
pub const FEW_DAEMONS: &str = "app in (rook-ceph-mon,rook-ceph-floating-mon,rook-ceph-mgr,rook-ceph-mds,rook-ceph-rgw)";

/// The manifests that hold CRDs, roles and ServiceAccounts. Those of `csi.ceph.io` are in a file of their own since 1.18,
/// where the ceph-csi-operator became the default (`deploy/examples`; Upgrade/rook-upgrade).
const COMMON: [&str; 2] = ["crds.yaml", "common.yaml"];
const CSI: &str = "csi-operator.yaml";
/// The roles that `spec.monitoring.enabled` needs.
pub const MONITORING_RBAC: &str = "monitoring/rbac.yaml";

/// The manifests of a release (`v1.18.3`), below `deploy/examples`.
pub fn manifests(release: &str) -> impl Iterator<Item = &'static str> {
    let has_csi = minor(release).is_none_or(|release| release >= (1, 18));
    COMMON.into_iter().chain(has_csi.then_some(CSI))
}

/// The command that applies one of them, for the namespaces at hand.
pub fn apply_file(file: &str, release: &str, ns: &str, operator_ns: &str) -> String {
    Upgrade::Manifest { file: file.into(), version: release.into(), ns: ns.into(), operator_ns: operator_ns.into() }
        .command()
}

/// Upgrades the chart of the operator.
pub fn upgrade_chart(release: &str, operator_ns: &str, version: &str) -> String {
    Upgrade::OperatorChart { release: release.into(), ns: operator_ns.into(), version: version.into() }.command()
}

/// Upgrades the chart of the CephCluster with this Ceph image. Without one, the chart's default would apply. The value moved
/// in 1.19.
pub fn upgrade_cluster_chart(release: &str, ns: &str, version: &str, image: &str) -> String {
    let is_split = minor(version).is_none_or(|version| version >= (1, 19));
    let value = match image.rsplit_once(':').filter(|_| is_split) {
        Some((repository, tag)) => format!("cephImage.repository={repository},cephImage.tag={tag}"),
        None => format!("cephClusterSpec.cephVersion.image={image}"),
    };
    format!(
        "helm -n {ns} upgrade {release} rook-ceph-cluster --repo https://charts.rook.io/release --version {version} --reset-then-reuse-values --set-string {}",
        quoted(&value)
    )
}

/// The newest known patch of each version.
const PATCHES: &[Version] = &[
    (1, 12, 11),
    (1, 13, 10),
    (1, 14, 12),
    (1, 15, 9),
    (1, 16, 9),
    (1, 17, 9),
    (1, 18, 11),
    (1, 19, 12),
    (1, 20, 10),
    NEWEST,
];
pub const NEWEST: Version = (1, 21, 3);

pub fn newest_patch(version: Minor) -> Option<Version> {
    PATCHES.iter().copied().find(|it| (it.0, it.1) == version)
}

/// From this version on, the cluster chart and the examples set `requireMsgr2`.
pub const REQUIRES_MSGR2: Minor = (1, 21);
/// From this version on, the charts' OCI tags have no `v`.
pub const PLAIN_OCI_TAGS: Minor = (1, 21);

/// Whether it knows cephx keys of the type aes256k. Its cluster chart then sets the type of the CSI keys to aes.
pub fn knows_key_types(version: Version) -> bool {
    version >= (1, 20, 5) || ((1, 19, 9)..(1, 20, 0)).contains(&version)
}

/// A major release of Ceph, and the first Rook that runs it (`pkg/operator/ceph/version`, `supportedVersions`).
const RUNS: &[(u32, Version)] = &[(17, (1, 9, 0)), (18, (1, 12, 0)), (19, (1, 15, 0)), (20, (1, 18, 8))];

/// The first Rook that runs this major release of Ceph; none if it is not known here.
pub fn first_to_run(ceph: u32) -> Option<Version> {
    RUNS.iter().find(|(major, _)| *major == ceph).map(|(_, rook)| *rook)
}

/// From this version on Rook has no CSI holder pods, and a cluster must have migrated off them (Upgrade/rook-upgrade of 1.16).
pub const WITHOUT_HOLDERS: (u32, u32) = (1, 16);

/// Whether a DaemonSet of this name runs holder pods: `csi-rbdplugin-holder-<cluster>`.
pub fn is_holder(daemon_set: &str) -> bool {
    daemon_set.starts_with("csi-") && daemon_set.contains("plugin-holder-")
}

/// Changes in each Rook version that affect upgrades from an older one (Upgrade/rook-upgrade).
pub const MOVES: &[((u32, u32), Words)] = &[
    ((1, 14), || {
        say!(
            "Rook 1.14 removes CSI_ENABLE_READ_AFFINITY: if it is true, set spec.csi.readAffinity in each CephCluster first"
        )
    }),
    ((1, 15), || {
        say!(
            "Rook 1.15 changes the endpoint of object stores that have spec.hosting: set spec.hosting.advertiseEndpoint to choose it"
        )
    }),
    ((1, 17), || {
        say!(
            "Rook 1.17 deletes all but one of the undeclared S3 keys of a CephObjectStoreUser: manually added keys must be declared in spec.keys"
        )
    }),
    ((1, 17), || {
        say!(
            "Rook 1.17 allows ObjectBucketClaim options such as bucketPolicy only if ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS lists them, and Kafka topics default to the PLAIN mechanism"
        )
    }),
    ((1, 18), || {
        say!(
            "as of Rook 1.18, the ceph-csi-operator deploys the CSI drivers: its CRDs and roles are in csi-operator.yaml, which must be applied along with crds.yaml and common.yaml"
        )
    }),
    ((1, 18), || {
        say!(
            "with Helm, the rook-ceph-cluster 1.18 chart adds parameters to its StorageClasses, which are immutable, so the upgrade fails: delete those StorageClasses just before upgrading (PVs are not affected), or leave controller-publish-secret-name and -namespace out of the values"
        )
    }),
    ((1, 19), || {
        say!(
            "Rook 1.19 removes the standby MDS of a CephFilesystem with activeStandby: false: set it to true to keep a standby"
        )
    }),
    ((1, 19), || {
        say!(
            "with Helm, the rook-ceph-cluster 1.19 chart takes the Ceph image from cephImage.repository and cephImage.tag: remove cephClusterSpec.cephVersion from your values"
        )
    }),
    ((1, 20), || {
        say!(
            "as of Rook 1.20, you manage the Driver and OperatorConfig resources, and the operator's CSI settings are ignored: upgrade to 1.19.5 or later first, back up drivers.csi.ceph.io and operatorconfigs.csi.ceph.io, and with Helm, install the ceph-csi-drivers chart after rook-ceph and before rook-ceph-cluster"
        )
    }),
    (REQUIRES_MSGR2, || {
        say!(
            "Rook 1.21 requires msgr2 by default, which needs Linux 5.11: for older kernels, set network.connections.requireMsgr2 to false first"
        )
    }),
    (PLAIN_OCI_TAGS, || say!("as of Rook 1.21, the tags of its OCI charts have no v: {}", "1.21.0")),
    ((1, 21), || {
        say!(
            "Rook 1.21 leaves the default CSI images to the ceph-csi-operator: with a private registry, check afterwards that ConfigMap rook-csi-operator-image-set-configmap still has your images. Helm needs both repository and tag of each"
        )
    }),
];

/// Whether a release has to come to its newest patch before the next minor one: 1.20 wants 1.19.5 or later.
pub fn must_be_newest(from: Version, to: (u32, u32)) -> bool {
    to >= (1, 20) && ((1, 19, 0)..(1, 19, 5)).contains(&from)
}

#[cfg(unix)]
#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    /// A manifest after the `sed` in the printed command.
    fn rewritten(file: &str, release: &str, ns: &str, manifest: &str) -> String {
        let command = apply_file(file, release, ns, "operators");
        let script = format!("printf %s \"$0\" | {}", command.split(" | ").nth(1).unwrap());
        String::from_utf8(Command::new("sh").args(["-c", &script, manifest]).output().unwrap().stdout).unwrap()
    }

    #[test]
    fn namespaces_without_a_marker_are_replaced_too() {
        let csi = "  namespace: rook-ceph\n  namespace: rook-ceph # namespace:operator\n  name: rook-ceph\n";
        let expected = "  namespace: operators\n  namespace: operators\n  name: rook-ceph\n";
        assert_eq!(rewritten(CSI, "v1.18.11", "storage", csi), expected);
        let rbac = "  namespace: rook-ceph\n  name: rook-ceph-system\n  namespace: rook-ceph\n";
        for ns in ["storage", "rook-ceph"] {
            let expected = format!("  namespace: {ns}\n  name: rook-ceph-system\n  namespace: operators\n");
            assert_eq!(rewritten(MONITORING_RBAC, "v1.12.11", ns, rbac), expected);
        }
    }
}
