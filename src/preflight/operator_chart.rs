//! Faults in the values of the rook-ceph chart, which installs the operator and, before Rook 1.20, the CSI drivers.

use std::collections::BTreeSet;

use serde_json::Value;

use super::Reason;
use super::files::{Files, Manifest};
use super::releases::Release;
use crate::check::Severity;
use crate::checks::csi::csi_addons_port_conflict;
use crate::checks::opr::operator_down;
use crate::products::version::{Version, parse_version};
use crate::say;

/// The top-level keys of versions 1.12 to 1.21.
pub(super) const KEYS: &str = "admissionController allowLoopDevices annotations ceph-csi-operator cephCommandsTimeoutSeconds \
    containerSecurityContext crds csi currentNamespaceOnly customHostnameLabel deleteUnusedCrushRules \
    disableAdmissionController disableDeviceHotplug discover discoverDaemonUdev discoveryDaemonInterval \
    enableDiscoveryDaemon enableOBCWatchOperatorNamespace enforceHostNetwork global hostpathRequiresPrivileged image \
    imagePullSecrets logLevel monRunAsRoot monitoring nodeSelector obcAllowAdditionalConfigFields \
    obcProvisionerNamePrefix operatorMetricsBindAddress operatorNamespace operatorPodLabels priorityClassName pspEnable \
    rbacAggregate rbacEnable reconcileConcurrentClusters resources revisionHistoryLimit scaleDownOperator tolerations \
    unreachableNodeTolerationSeconds useOperatorHostNetwork";

/// The keys under `csi` of 1.20 and later.
pub(super) const CSI_KEYS: &str = "attacher cephcsi createCsiOperatorResources csiAddons installCsiOperator provisioner registrar resizer serviceMonitor snapshotter";

/// The keys under `csi` that only versions 1.12 to 1.19 have.
pub(super) const OLD_CSI_KEYS: &str = "\
    allowUnsupportedVersion cephFSAttachRequired cephFSFSGroupPolicy cephFSKernelMountOptions \
    cephFSPluginNodeAffinity cephFSPluginTolerations cephFSPluginUpdateStrategy \
    cephFSPluginUpdateStrategyMaxUnavailable cephFSProvisionerNodeAffinity cephFSProvisionerTolerations \
    cephfsGrpcMetricsPort cephfsLivenessMetricsPort cephfsPodLabels clusterName crossNamespaceVolumeDataSource \
    csiAddonsCephFSProvisionerPort csiAddonsPort csiAddonsRBDProvisionerPort csiCephFSPluginResource \
    csiCephFSPluginVolume csiCephFSPluginVolumeMount csiCephFSProvisionerResource csiDriverNamePrefix \
    csiLeaderElectionLeaseDuration csiLeaderElectionRenewDeadline csiLeaderElectionRetryPeriod csiNFSPluginResource \
    csiNFSProvisionerResource csiRBDPluginResource csiRBDPluginVolume csiRBDPluginVolumeMount \
    csiRBDProvisionerResource disableCsiDriver disableHolderPods enableCSIEncryption enableCSIHostNetwork \
    enableCephfsDriver enableCephfsSnapshotter enableGrpcMetrics enableLiveness enableMetadata enableNFSSnapshotter \
    enableOMAPGenerator enablePluginSelinuxHostMount enableRBDSnapshotter enableRbdDriver enableVolumeGroupSnapshot \
    forceCephFSKernelClient grpcTimeoutInSeconds imagePullPolicy kubeApiBurst kubeApiQPS kubeletDirPath logLevel nfs \
    nfsAttachRequired nfsFSGroupPolicy nfsPluginNodeAffinity nfsPluginTolerations nfsPluginUpdateStrategy \
    nfsPodLabels nfsProvisionerNodeAffinity nfsProvisionerTolerations pluginNodeAffinity pluginPriorityClassName \
    pluginTolerations provisionerNodeAffinity provisionerPriorityClassName provisionerReplicas \
    provisionerTolerations rbdAttachRequired rbdFSGroupPolicy rbdGrpcMetricsPort rbdLivenessMetricsPort \
    rbdPluginNodeAffinity rbdPluginTolerations rbdPluginUpdateStrategy rbdPluginUpdateStrategyMaxUnavailable \
    rbdPodLabels rbdProvisionerNodeAffinity rbdProvisionerTolerations readAffinity rookUseCsiOperator \
    sidecarLogLevel topology";

pub(super) fn check(release: &Release, files: &mut Files) {
    let values = release.values();
    let version = parse_version(values.text_at("/image/tag")).or_else(|| parse_version(&release.version));
    files.reasons.extend(ignored_csi_keys(&values, version));
    files.reasons.extend(csi_addons_ports(&values, version));
    files.reasons.extend(super::alone::resources(&values, "/resources"));
    if is_on(&values, "/scaleDownOperator") {
        let summary = say!("scaleDownOperator is true: the operator will not run, and nothing is reconciled");
        files.reasons.push(Reason::at(&values, "/scaleDownOperator", summary).of_check(&operator_down::CHECK));
    }
    files.left.push(say!(
        "{}: of the operator's values, only key names, memory and CSI-Addons ports were checked",
        values.spot("")
    ));
}

fn is_on(values: &Manifest, pointer: &str) -> bool {
    values.object.pointer(pointer).is_some_and(|value| value == true || value == "true")
}

fn ignored_csi_keys(values: &Manifest, version: Option<Version>) -> Option<Reason> {
    version.filter(|version| *version >= (1, 20, 0))?;
    let keys = values.object.get("csi")?.as_object()?.keys().map(String::as_str);
    let old: Vec<&str> = keys.filter(|key| OLD_CSI_KEYS.split(' ').any(|old| old == *key)).collect();
    let summary = say!(
        "as of Rook 1.20 this chart ignores these csi values; the ceph-csi-drivers chart has them: {}",
        old.join(", ")
    );
    Some(Reason::at(values, &format!("/csi/{}", old.first()?), summary))
}

/// On the host network, the node plugins and both provisioners of Rook's own CSI layout all default to port 9070.
fn csi_addons_ports(values: &Manifest, version: Option<Version>) -> Option<Reason> {
    (is_on(values, "/enforceHostNetwork") && is_on(values, "/csi/csiAddons/enabled")).then_some(())?;
    let has_csi_operator = match values.object.pointer("/csi/rookUseCsiOperator").and_then(Value::as_bool) {
        _ if version >= Some((1, 20, 0)) => Some(true),
        Some(is_used) => Some(is_used),
        None => version.map(|version| version >= (1, 18, 0)),
    };
    let port =
        |key: &str| values.object["csi"].get(key).map_or("9070".to_owned(), |it| it.to_string().replace('"', ""));
    let ports = ["csiAddonsPort", "csiAddonsRBDProvisionerPort", "csiAddonsCephFSProvisionerPort"].map(port);
    let can_differ = version.is_none_or(|version| version >= (1, 16, 5));
    if has_csi_operator == Some(true) || (can_differ && BTreeSet::from(ports).len() == 3) {
        return None;
    }
    let summary = say!(
        "with enforceHostNetwork and without the ceph-csi-operator, the CSI-Addons sidecars compete for one port: set csi.csiAddonsRBDProvisionerPort and csi.csiAddonsCephFSProvisionerPort to free ports (Rook 1.16.5 or later)"
    );
    let severity = if has_csi_operator.is_some() { Severity::Warning } else { Severity::Info };
    let reason = Reason::at(values, "/csi/csiAddons/enabled", summary).of_check(&csi_addons_port_conflict::CHECK);
    Some(Reason { severity, ..reason })
}
