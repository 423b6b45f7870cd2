//! The alerts in Rook's `localrules.yaml` and `externalrules.yaml`, versions 1.10 to 1.20.

use self::Signal::{Codes, Metric, Status};
use crate::checks::ceph::owner;
use crate::knowledge::{self, health_message};
use crate::lang::{Text, Words};
use crate::objects::ceph::HealthCheck;
use crate::say;

#[derive(Clone, Copy)]
pub(crate) struct Rule {
    pub name: &'static str,
    pub signal: &'static Signal,
}

/// The input of a rule's expression.
pub(crate) enum Signal {
    /// The overall health.
    Status(&'static str),
    /// Health checks, which the knowledge explains.
    Codes(&'static [&'static str]),
    /// A metric that only Prometheus has, and the checks that may find its cause.
    Metric { checks: &'static [&'static str], means: Words, fix: Words },
}

impl Signal {
    /// Muting a health check changes the overall health, but not the check's own metric.
    pub fn includes(&self, code: &str, check: &HealthCheck) -> bool {
        match self {
            Status(severity) => !check.muted && check.severity == *severity,
            Codes(codes) => codes.contains(&code),
            Metric { .. } => false,
        }
    }
}

impl Rule {
    pub fn all() -> impl Iterator<Item = Self> {
        TABLE.iter().flat_map(|(names, signal)| names.split(' ').map(move |name| Self { name, signal }))
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|it| it.name.eq_ignore_ascii_case(name))
    }

    /// Its meaning and its usual fix, for a cluster in this namespace.
    pub fn explanation(self, ns: &str) -> [Text; 2] {
        let general =
            |what: &str| [say!("Ceph reports: {}", what), say!("run `ceph health detail`, which names each fault")];
        match self.signal {
            Status(status) => general(status),
            Metric { means, fix, .. } => [means(), fix()],
            Codes(codes) => codes.iter().find_map(|it| health_message(it)).map_or(general(codes[0]), |known| {
                let words: knowledge::Words =
                    ["ns", "operator_ns", "cluster"].map(|it| (it.to_owned(), ns.to_owned())).into();
                [known.means.text(&words), known.cure.text(&words)]
            }),
        }
    }

    pub fn checks(self) -> Vec<&'static str> {
        match self.signal {
            Status(_) => vec!["CEPH001"],
            Codes(codes) => vec![codes.iter().find_map(|it| owner(it)).unwrap_or("CEPH001")],
            Metric { checks, .. } => checks.to_vec(),
        }
    }

    pub fn tuning(self) -> Text {
        let change = say!(
            "set `for`, `expr` or `disabled: true` under monitoring.prometheusRuleOverrides.{} in the values of rook-ceph-cluster (1.17.5 or later), or edit the PrometheusRule",
            self.name
        );
        match self.signal {
            Status(_) => say!("accept one health check with `ceph health mute CODE 1w`, or {}", change),
            _ => change,
        }
    }
}

static TABLE: &[(&str, Signal)] = &[
    ("CephHealthError", Status("HEALTH_ERR")),
    ("CephHealthWarning", Status("HEALTH_WARN")),
    ("CephMonDiskspaceCritical", Codes(&["MON_DISK_CRIT"])),
    ("CephMonDiskspaceLow", Codes(&["MON_DISK_LOW"])),
    ("CephMonClockSkew", Codes(&["MON_CLOCK_SKEW"])),
    ("CephOSDHostDown", Codes(&["OSD_HOST_DOWN"])),
    ("CephOSDDown", Codes(&["OSD_DOWN"])),
    ("CephOSDNearFull", Codes(&["OSD_NEARFULL"])),
    ("CephOSDFull", Codes(&["OSD_FULL"])),
    ("CephOSDBackfillFull", Codes(&["OSD_BACKFILLFULL"])),
    ("CephOSDTooManyRepairs", Codes(&["OSD_TOO_MANY_REPAIRS"])),
    ("CephOSDTimeoutsPublicNetwork", Codes(&["OSD_SLOW_PING_TIME_FRONT"])),
    ("CephOSDTimeoutsClusterNetwork", Codes(&["OSD_SLOW_PING_TIME_BACK"])),
    ("CephOSDInternalDiskSizeMismatch", Codes(&["BLUESTORE_DISK_SIZE_MISMATCH"])),
    ("CephDeviceFailurePredicted", Codes(&["DEVICE_HEALTH"])),
    ("CephDeviceFailurePredictionTooHigh", Codes(&["DEVICE_HEALTH_TOOMANY"])),
    ("CephDeviceFailureRelocationIncomplete", Codes(&["DEVICE_HEALTH_IN_USE"])),
    ("CephOSDReadErrors", Codes(&["BLUESTORE_SPURIOUS_READ_ERRORS"])),
    ("CephFilesystemDamaged", Codes(&["MDS_DAMAGE"])),
    ("CephFilesystemOffline", Codes(&["MDS_ALL_DOWN"])),
    ("CephFilesystemDegraded", Codes(&["FS_DEGRADED"])),
    ("CephFilesystemMDSRanksLow", Codes(&["MDS_UP_LESS_THAN_MAX"])),
    ("CephFilesystemInsufficientStandby", Codes(&["MDS_INSUFFICIENT_STANDBY"])),
    ("CephFilesystemFailureNoStandby", Codes(&["FS_WITH_FAILED_MDS"])),
    ("CephFilesystemReadOnly", Codes(&["MDS_HEALTH_READ_ONLY", "MDS_READ_ONLY"])),
    ("CephMgrModuleCrash", Codes(&["RECENT_MGR_MODULE_CRASH"])),
    ("CephPGsDamaged", Codes(&["PG_DAMAGED", "OSD_SCRUB_ERRORS"])),
    ("CephPGRecoveryAtRisk", Codes(&["PG_RECOVERY_FULL"])),
    ("CephPGUnavailableBlockingIO CephPGUnavilableBlockingIO", Codes(&["PG_AVAILABILITY"])),
    ("CephPGBackfillAtRisk", Codes(&["PG_BACKFILL_FULL"])),
    ("CephPGNotScrubbed", Codes(&["PG_NOT_SCRUBBED"])),
    ("CephPGsHighPerOSD", Codes(&["TOO_MANY_PGS"])),
    ("CephPGNotDeepScrubbed", Codes(&["PG_NOT_DEEP_SCRUBBED"])),
    ("CephPoolBackfillFull", Codes(&["POOL_BACKFILLFULL"])),
    ("CephPoolFull", Codes(&["POOL_FULL"])),
    ("CephPoolNearFull", Codes(&["POOL_NEAR_FULL"])),
    ("CephObjectMissing", Codes(&["OBJECT_UNFOUND"])),
    ("CephDaemonCrash", Codes(&["RECENT_CRASH"])),
    ("CephMonDown", Codes(&["MON_DOWN"])),
    ("CephSlowOps CephDaemonSlowOps", Codes(&["SLOW_OPS"])),
    (
        "CephMonDownQuorumAtRisk",
        Metric {
            checks: &["MON001", "MON002"],
            means: || say!("so many monitors are down that one more failure ends the quorum"),
            fix: || say!("bring the missing monitor back, and drain no node until then"),
        },
    ),
    (
        "CephOSDDownHigh",
        Metric {
            checks: &["OSD007", "OSD013"],
            means: || say!("at least a tenth of the OSDs are down. With up to ten OSDs, one restart is enough"),
            fix: || {
                say!(
                    "bring them back, or purge those that are gone for good. On a small cluster, give the rule a `for` that outlasts a reboot"
                )
            },
        },
    ),
    (
        "CephOSDFlapping",
        Metric {
            checks: &["OSD006", "OSD009", "OSD017", "NODE009", "NET027"],
            means: || say!("an OSD is marked down and up again more than once a minute"),
            fix: || say!("look for OOM kills of its pod, and test the storage network with `kubectl rookdoctor probe`"),
        },
    ),
    (
        "CephPGImbalance",
        Metric {
            checks: &["CEPH008", "CEPH010"],
            means: || {
                say!(
                    "the PG count of an OSD is more than 30% from the average. The rule ignores weights, so disks of different sizes trigger it for good"
                )
            },
            fix: || {
                say!(
                    "compare %USE in `ceph osd df`. If it is even, disable the rule; if not, check `ceph balancer status`"
                )
            },
        },
    ),
    (
        "CephPGsInactive",
        Metric {
            checks: &["CEPH003", "CEPH006"],
            means: || say!("a pool has PGs that serve no I/O"),
            fix: || say!("bring back their OSDs; `ceph pg dump_stuck inactive` lists them"),
        },
    ),
    (
        "CephPGsUnclean",
        Metric {
            checks: &["CEPH003", "CEPH004", "CEPH006", "OSD011"],
            means: || say!("a pool has PGs that lack replicas or are being moved"),
            fix: || {
                say!(
                    "wait while `ceph status` shows recovery. If it shows none, compare the size of the pool with the number of failure domains"
                )
            },
        },
    ),
    (
        "CephMgrPrometheusModuleInactive PrometheusJobMissing",
        Metric {
            checks: &["CEPH009", "CEPH010"],
            means: || say!("Prometheus does not scrape the mgr, so no other alert of Ceph can fire"),
            fix: || {
                say!(
                    "enable monitoring in both charts or in the CephCluster, and check that Prometheus selects the ServiceMonitor rook-ceph-mgr and may reach port 9283"
                )
            },
        },
    ),
    (
        "PrometheusJobExporterMissing",
        Metric {
            checks: &[],
            means: || {
                say!("Prometheus has no target for ceph-exporter, so the daemons' performance counters are missing")
            },
            fix: || {
                say!("check that the rook-ceph-exporter pods run, and that Prometheus selects their ServiceMonitor")
            },
        },
    ),
    (
        "CephNodeRootFilesystemFull",
        Metric {
            checks: &["NODE002", "MON009"],
            means: || {
                say!("less than 5% of the root filesystem of a node is free, and a monitor there stops at that level")
            },
            fix: || {
                say!(
                    "remove unused images and logs. Disable the rule if the root filesystem is a read-only image, which is always full"
                )
            },
        },
    ),
    (
        "CephNodeDiskspaceWarning",
        Metric {
            checks: &["NODE002", "MON009"],
            means: || say!("at the rate of the last two days, a filesystem of a node is full within five"),
            fix: || {
                say!("find what grows on that mount point. After a large image pull, the alert ends within two days")
            },
        },
    ),
    (
        "CephNodeNetworkPacketDrops",
        Metric {
            checks: &["OSD009", "NET027"],
            means: || say!("an interface of a node drops packets. Frames of unknown VLANs and protocols count too"),
            fix: || {
                say!(
                    "if Ceph does not use that interface, exclude it from the rule. Otherwise check its ring buffers with `ethtool -S`"
                )
            },
        },
    ),
    (
        "CephNodeNetworkPacketErrors",
        Metric {
            checks: &["OSD009", "NET027"],
            means: || say!("an interface of a node has receive or transmit errors"),
            fix: || say!("check its cable, transceiver and switch port"),
        },
    ),
    (
        "CephNodeNetworkBondDegraded",
        Metric {
            checks: &[],
            means: || say!("a member of a bond is down"),
            fix: || say!("find it in /proc/net/bonding, and check its cable and switch port"),
        },
    ),
    (
        "CephNodeInconsistentMTU",
        Metric {
            checks: &["NET021", "NET027"],
            means: || {
                say!(
                    "interfaces of the same name have different MTUs on different nodes, whether or not Ceph uses them"
                )
            },
            fix: || {
                say!(
                    "test the storage network with `kubectl rookdoctor probe`. If that passes, exclude the interface from the rule"
                )
            },
        },
    ),
    (
        "CephPoolGrowthWarning",
        Metric {
            checks: &["CEPH007", "OSD008"],
            means: || say!("at the rate of the last two days, a pool is full within five"),
            fix: || say!("add OSDs, or delete data and snapshots"),
        },
    ),
    (
        "PersistentVolumeUsageNearFull PersistentVolumeUsageCritical",
        Metric {
            checks: &["CSI024"],
            means: || say!("a PVC is running out of space"),
            fix: || say!("raise spec.resources.requests.storage of the PVC, or delete files in it"),
        },
    ),
    (
        "HardwareStorageError HardwareMemoryError HardwareProcessorError HardwareNetworkError HardwarePowerError HardwareFanError",
        Metric {
            checks: &[],
            means: || {
                say!(
                    "cephadm's node-proxy reports a hardware fault. Rook does not run it, so the alert is from another Ceph cluster"
                )
            },
            fix: || say!("run `ceph orch hardware status` on that cluster"),
        },
    ),
    (
        "CephCertificateError CephCertificateWarning",
        Metric {
            checks: &[],
            means: || {
                say!(
                    "a certificate that cephadm manages is invalid or expires soon. Rook does not use cephadm, so the alert is from another Ceph cluster"
                )
            },
            fix: || say!("renew the certificate that `ceph health detail` names on that cluster"),
        },
    ),
    (
        "CephRBDMirrorImagesPerDaemonHigh",
        Metric {
            checks: &["CEPH016"],
            means: || say!("the snapshot counters of one rbd-mirror daemon add up to more than 100"),
            fix: || say!("raise spec.count of the CephRBDMirror if images lag; otherwise raise the threshold"),
        },
    ),
    (
        "CephRBDMirrorImagesNotInSync CephRBDMirrorImagesNotInSyncVeryHigh",
        Metric {
            checks: &["CEPH016"],
            means: || say!("the newest snapshot of mirrored images has not reached the other site"),
            fix: || {
                say!("check `rbd mirror pool status --verbose`. If a transfer merely takes over a minute, raise `for`")
            },
        },
    ),
    (
        "CephRBDMirrorImageTransferBandwidthHigh",
        Metric {
            checks: &["CEPH016"],
            means: || say!("journal mirroring replays more than 0.8 bytes per second, which any write exceeds"),
            fix: || say!("set the threshold to the bandwidth between the sites"),
        },
    ),
    (
        "NVMeoFSubsystemNamespaceLimit NVMeoFTooManyNamespaces",
        Metric {
            checks: &[],
            means: || say!("a subsystem or a gateway has reached its limit of namespaces"),
            fix: || say!("delete unused volumes, or create new ones in another subsystem or gateway group"),
        },
    ),
    (
        "NVMeoFTooManySubsystems NVMeoFHighClientCount",
        Metric {
            checks: &[],
            means: || say!("a gateway has more subsystems, or a subsystem more hosts, than Ceph supports"),
            fix: || say!("remove unused ones, or move some to another gateway group"),
        },
    ),
    (
        "NVMeoFTooManyGateways NVMeoFMaxGatewayGroupSize NVMeoFMaxGatewayGroups",
        Metric {
            checks: &[],
            means: || say!("there are more gateways or gateway groups than Ceph supports"),
            fix: || say!("lower spec.instances of a CephNVMeOFGateway, or merge groups"),
        },
    ),
    (
        "NVMeoFMultipleNamespacesOfRBDImage",
        Metric {
            checks: &[],
            means: || say!("several namespaces export one RBD image, and their clients can overwrite each other"),
            fix: || say!("stop the clients of all but one, and delete their namespaces"),
        },
    ),
    (
        "NVMeoFSingleGateway NVMeoFSingleGatewayGroup",
        Metric {
            checks: &["CEPH017"],
            means: || say!("a group has only one gateway, so its volumes hang when that restarts"),
            fix: || say!("bring the other back, or set spec.instances of the CephNVMeOFGateway to 2"),
        },
    ),
    (
        "NVMeoFHighGatewayCPU NVMeoFHighHostCPU",
        Metric {
            checks: &[],
            means: || say!("a gateway or its node is short of CPU"),
            fix: || say!("give the gateway more cores, or add a gateway"),
        },
    ),
    (
        "NVMeoFGatewayOpenSecurity",
        Metric {
            checks: &[],
            means: || say!("a subsystem accepts any host"),
            fix: || say!("allow only the NQNs of its clients"),
        },
    ),
    (
        "NVMeoFVersionMismatch",
        Metric {
            checks: &["CEPH017"],
            means: || say!("gateways have run different versions for an hour"),
            fix: || say!("give all of them the same image"),
        },
    ),
    (
        "NVMeoFMissingListener NVMeoFZeroListenerSubsystem",
        Metric {
            checks: &["CEPH017"],
            means: || say!("a subsystem has no listener on some or all gateways, so clients cannot connect there"),
            fix: || say!("add a listener for each gateway"),
        },
    ),
    (
        "NVMeoFInterfaceDown NVMeoFInterfaceDuplex",
        Metric {
            checks: &[],
            means: || say!("the interface of a listener is down, or not in full duplex"),
            fix: || say!("check its cable and switch port"),
        },
    ),
    (
        "NVMeoFHighReadLatency NVMeoFHighWriteLatency",
        Metric {
            checks: &["OSD010", "NODE020"],
            means: || say!("a gateway needs over 10 ms for a read or 20 ms for a write"),
            fix: || say!("look for a slow OSD in `ceph osd perf`. For hard disks, raise the threshold"),
        },
    ),
    (
        "NVMeoFHostKeepAliveTimeout",
        Metric {
            checks: &["CEPH017"],
            means: || say!("a host lost its connection to a gateway in the last 24 hours"),
            fix: || say!("check the network of that host, unless it rebooted. The alert ends a day later"),
        },
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_known_checks_and_health_codes() {
        for rule in Rule::all() {
            assert!(rule.checks().iter().all(|it| crate::lookup::check(it).is_ok()), "{}", rule.name);
            if let Codes(codes) = rule.signal {
                assert!(codes.iter().any(|it| health_message(it).is_some()), "{}", rule.name);
            }
        }
    }
}
