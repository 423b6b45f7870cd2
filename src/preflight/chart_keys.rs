//! Values that a chart does not read. Helm ignores them without a warning.

use super::files::Manifest;
use super::releases::Release;
use super::spelling::is_typo_of;
use super::{Reason, cluster_chart, operator_chart};
use crate::check::Severity;
use crate::products::charts::Chart;
use crate::products::rook_fields;
use crate::say;

/// The paths of sections, in which `*` is any key or item, and all the keys that some version reads there.
type Sections = &'static [(&'static str, &'static [&'static str])];

const EXPOSED: &str = "enabled annotations labels host port";

const CLUSTER: Sections = &[
    ("", &[cluster_chart::KEYS]),
    ("/cephImage", &["repository tag allowUnsupported imagePullPolicy"]),
    (
        "/toolbox",
        &[
            "enabled image repository tag affinity tolerations labels containerSecurityContext resources priorityClassName",
        ],
    ),
    (
        "/monitoring",
        &[
            "enabled metricsDisabled createPrometheusRules prometheusRuleOverrides prometheusRule rulesNamespaceOverride",
            "externalMgrEndpoints externalMgrPrometheusPort interval exporter",
        ],
    ),
    ("/ingress /route", &["dashboard"]),
    ("/ingress/dashboard /cephObjectStores/*/ingress", &[EXPOSED, "tls ingressClassName"]),
    ("/route/dashboard /cephObjectStores/*/route", &[EXPOSED, "parentRefs"]),
    ("/ingress/dashboard/host /route/dashboard/host /cephObjectStores/*/*/host", &["name path pathType"]),
    ("/cephBlockPools/* /cephFileSystems/*", &["name spec storageClass"]),
    ("/cephObjectStores/*", &["name spec storageClass ingress route"]),
    (
        "/cephBlockPools/*/storageClass /cephFileSystems/*/storageClass /cephObjectStores/*/storageClass",
        &[
            "enabled name isDefault annotations labels parameters pool reclaimPolicy allowVolumeExpansion",
            "volumeBindingMode mountOptions allowedTopologies",
        ],
    ),
    (
        "/cephBlockPoolsVolumeSnapshotClass /cephFileSystemVolumeSnapshotClass",
        &["enabled name isDefault deletionPolicy annotations labels parameters"],
    ),
];

const OPERATOR: Sections = &[
    ("", &[operator_chart::KEYS]),
    ("/csi", &[operator_chart::CSI_KEYS, operator_chart::OLD_CSI_KEYS]),
    ("/image", &["repository tag pullPolicy"]),
    ("/crds /monitoring", &["enabled"]),
    ("/csi/serviceMonitor", &["enabled interval labels namespace"]),
    ("/discover", &["nodeAffinity podLabels priorityClassName resources toleration tolerationKey tolerations"]),
];

const PLUGIN: &str =
    "affinity containerExtraArgs imagePullPolicy priorityClassName resources serviceAccountName tolerations volumes";

const DRIVERS: Sections = &[
    ("", &["cephConnections clientProfiles operatorConfig drivers imagePullSecrets openshift global"]),
    ("/operatorConfig", &["name namespace create log driverSpecDefaults"]),
    ("/drivers", &["rbd cephfs nfs nvmeof"]),
    (
        "/drivers/* /operatorConfig/driverSpecDefaults",
        &[
            "name enabled log imageSet clusterName enableFencing enableMetadata grpcTimeout snapshotPolicy generateOMapInfo",
            "fsGroupPolicy encryption attachRequired deployCsiAddons cephFsClientType kernelMountOptions fuseMountOptions",
            "nodePlugin controllerPlugin",
        ],
    ),
    ("/*/*/nodePlugin", &[PLUGIN, "annotations labels enableSeLinuxHostMount kubeletDirPath topology updateStrategy"]),
    ("/*/*/controllerPlugin", &[PLUGIN, "deploymentStrategy hostNetwork privileged replicas"]),
];

fn sections(chart: Chart) -> Sections {
    match chart {
        Chart::Cluster => CLUSTER,
        Chart::Operator => OPERATOR,
        Chart::Drivers => DRIVERS,
    }
}

fn words(lists: &'static [&'static str]) -> impl Iterator<Item = &'static str> {
    lists.iter().flat_map(|it| it.split_whitespace())
}

/// Whether one of the charts has this key at the top of its values.
pub(super) fn is_top_level(key: &str) -> bool {
    [Chart::Cluster, Chart::Operator, Chart::Drivers].into_iter().any(|chart| is_top_level_of(chart, key))
}

pub(super) fn is_top_level_of(chart: Chart, key: &str) -> bool {
    has_key(chart, "", key)
}

fn has_key(chart: Chart, section: &str, key: &str) -> bool {
    sections(chart).iter().any(|(of, known)| of.split(' ').any(|it| it == section) && words(known).any(|it| it == key))
}

pub(super) fn faults(release: &Release) -> Vec<Reason> {
    let (values, mut reasons) = (release.values(), Vec::new());
    for (patterns, known) in sections(release.chart) {
        for section in patterns.split(' ').flat_map(|it| values.matching(it)) {
            let value = values.object.pointer(&section).filter(|it| !it.is_null());
            let Some(fields) = value.and_then(|it| it.as_object()) else {
                reasons.extend(
                    value.map(|_| Reason::at(&values, &section, say!("{} must be an object", dotted(&section)))),
                );
                continue;
            };
            let unknown = fields.keys().filter(|key| words(known).all(|it| it != *key));
            reasons.extend(unknown.map(|key| ignored(&values, release.chart, &section, key, known)));
        }
    }
    reasons
}

/// A key is a mistake if it is a typo, or has a meaning in another place. Any other may be an anchor, or of a newer chart.
fn ignored(values: &Manifest, chart: Chart, section: &str, key: &str, known: &'static [&'static str]) -> Reason {
    let pointer = format!("{section}/{}", key.replace('/', "~1"));
    let (path, at) = (dotted(&pointer), |summary| Reason::at(values, &pointer, summary));
    let has = |chart: &Chart| has_key(*chart, section, key);
    if let Some(warning) = super::destructive::instead_of_correction(values, &pointer, key) {
        warning
    } else if let Some(near) = words(known).find(|it| is_typo_of(key, it)) {
        at(say!("the chart has no value {}, so Helm ignores it: did you mean {}?", path, near))
    } else if let Some(home) = home(chart, section, key).filter(|_| !is_section_of_operator(values, chart, &pointer)) {
        let home = if home.is_empty() { say!("at the top level") } else { say!("under {}", dotted(home)) };
        at(say!("{} belongs {}; here Helm ignores it", path, home))
    } else if let Some(other) = [Chart::Cluster, Chart::Operator, Chart::Drivers].into_iter().find(has) {
        at(say!("{} is a value of the chart {}; here Helm ignores it", path, other.name()))
    } else {
        Reason { severity: Severity::Info, ..at(say!("no known version of the chart has the value {}", path)) }
    }
}

/// The CephCluster and the operator's chart both have `csi`, with other keys in it.
fn is_section_of_operator(values: &Manifest, chart: Chart, pointer: &str) -> bool {
    let mut keys = values.object.pointer(pointer).and_then(|it| it.as_object()).into_iter().flat_map(|it| it.keys());
    let spec = rook_fields::schema("ceph.rook.io", "CephCluster");
    let is_field = |key: &str| {
        spec.as_ref()
            .is_some_and(|it| it.pointer(&format!("/properties/spec/properties{pointer}/properties/{key}")).is_some())
    };
    chart == Chart::Cluster && keys.any(|key| has_key(Chart::Operator, pointer, key) && !is_field(key))
}

/// The section above or below this one that has the key, as after a wrong indent; or `cephClusterSpec`.
fn home(chart: Chart, section: &str, key: &str) -> Option<&'static str> {
    if ["enabled", "name", "labels", "annotations"].contains(&key) {
        return None;
    }
    let spec = rook_fields::schema("ceph.rook.io", "CephCluster")
        .filter(|_| chart == Chart::Cluster && section.rfind('/') <= Some(0));
    if spec.is_some_and(|it| it["properties"]["spec"]["properties"].get(key).is_some()) && key != "monitoring" {
        return Some("/cephClusterSpec");
    }
    let is_in_line =
        |pattern: &&str| pattern.split('/').zip(section.split('/')).all(|(one, other)| one == other || one == "*");
    let having = sections(chart).iter().filter(|(_, known)| words(known).any(|it| it == key));
    having
        .flat_map(|(patterns, _)| patterns.split(' '))
        .filter(is_in_line)
        .find(|it| it.split('/').count().abs_diff(section.split('/').count()) == 1)
}

fn dotted(pointer: &str) -> String {
    pointer.trim_start_matches('/').replace('/', ".").replace("~1", "/")
}
