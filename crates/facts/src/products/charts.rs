//! Rook's Helm charts: the value from which each renders a field (`deploy/charts`, 1.12 to 1.21).

use std::fmt;

use serde_json::Value;

use super::ceph_csi::{MANAGER, family};
use super::version::Version;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chart {
    Operator,
    Cluster,
    Drivers,
}

impl Chart {
    const ALL: [Self; 3] = [Self::Cluster, Self::Operator, Self::Drivers];

    pub fn name(self) -> &'static str {
        match self {
            Self::Operator => "rook-ceph",
            Self::Cluster => "rook-ceph-cluster",
            Self::Drivers => "ceph-csi-drivers",
        }
    }

    /// From its name, or a URL that ends with it.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|chart| name.trim_end_matches('/').rsplit('/').next() == Some(chart.name()))
    }

    /// Values name no chart, but have keys that other charts lack.
    pub fn of_values(values: &Value) -> Option<Self> {
        let has = |keys: &str| keys.split(' ').any(|key| values.pointer(&format!("/{key}")).is_some());
        Self::ALL.into_iter().find(|chart| match chart {
            Self::Cluster => {
                has("cephClusterSpec cephBlockPools cephFileSystems cephObjectStores cephECBlockPools cephImage")
            }
            Self::Operator => {
                has("csi enableDiscoveryDaemon enforceHostNetwork currentNamespaceOnly allowLoopDevices rbacEnable")
                    || values["image"]["repository"].as_str().is_some_and(|it| it.ends_with("rook/ceph"))
            }
            Self::Drivers => has("drivers/rbd drivers/cephfs operatorConfig/driverSpecDefaults"),
        })
    }
}

/// The lists of the cluster chart, and the kind of their items.
pub const LISTS: [(&str, &str); 3] = [
    ("cephBlockPools", "CephBlockPool"),
    ("cephFileSystems", "CephFilesystem"),
    ("cephObjectStores", "CephObjectStore"),
];

/// Whether the cluster chart takes the image from `cephImage`, and not from `cephClusterSpec`.
pub fn has_ceph_image(rook: Version) -> bool {
    rook >= (1, 19, 0) || rook == (1, 18, 3)
}

/// From each version of the cluster chart on, the Ceph that it installs unless its values name an image.
const DEFAULT_CEPH: &[(Version, Version)] = &[
    ((1, 14, 0), (18, 2, 2)),
    ((1, 14, 9), (18, 2, 4)),
    ((1, 16, 0), (19, 2, 0)),
    ((1, 16, 4), (19, 2, 1)),
    ((1, 16, 7), (19, 2, 2)),
    ((1, 17, 7), (19, 2, 3)),
    ((1, 19, 7), (19, 2, 4)),
    ((1, 19, 9), (19, 2, 6)),
    ((1, 20, 0), (20, 2, 1)),
    ((1, 20, 2), (20, 2, 2)),
    ((1, 20, 5), (20, 2, 4)),
];

/// A chart that is newer than those in [`has_exact_default`] may have a later patch.
pub fn default_ceph(chart: Version) -> Option<Version> {
    super::rook::newest_patch((chart.0, chart.1))?;
    DEFAULT_CEPH.iter().rfind(|(from, _)| *from <= chart).map(|(_, ceph)| *ceph)
}

/// Whether the values of this version were read.
pub fn has_exact_default(chart: Version) -> bool {
    chart <= (1, 19, 10) || ((1, 20, 0)..=(1, 20, 6)).contains(&chart)
}

/// The keys of rook-ceph-operator-config that hold one value of the operator chart.
const SETTINGS: &[(&str, &str)] = &[
    ("ROOK_LOG_LEVEL", "logLevel"),
    ("ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS", "cephCommandsTimeoutSeconds"),
    ("ROOK_CEPH_ALLOW_LOOP_DEVICES", "allowLoopDevices"),
    ("ROOK_CURRENT_NAMESPACE_ONLY", "currentNamespaceOnly"),
    ("ROOK_ENABLE_DISCOVERY_DAEMON", "enableDiscoveryDaemon"),
    ("ROOK_ENFORCE_HOST_NETWORK", "enforceHostNetwork"),
    ("ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS", "obcAllowAdditionalConfigFields"),
    ("ROOK_CSI_ENABLE_RBD", "csi.enableRbdDriver"),
    ("ROOK_CSI_ENABLE_CEPHFS", "csi.enableCephfsDriver"),
    ("ROOK_CSI_ENABLE_NFS", "csi.nfs.enabled"),
    ("ROOK_CSI_DISABLE_DRIVER", "csi.disableCsiDriver"),
    ("ROOK_CSI_KUBELET_DIR_PATH", "csi.kubeletDirPath"),
    ("CSI_ENABLE_HOST_NETWORK", "csi.enableCSIHostNetwork"),
    ("CSI_ENABLE_CSIADDONS", "csi.csiAddons.enabled"),
    ("CSI_ENABLE_ENCRYPTION", "csi.enableCSIEncryption"),
    ("CSI_ENABLE_LIVENESS", "csi.enableLiveness"),
    ("CSI_ENABLE_RBD_SNAPSHOTTER", "csi.enableRBDSnapshotter"),
    ("CSI_ENABLE_CEPHFS_SNAPSHOTTER", "csi.enableCephfsSnapshotter"),
    ("CSI_ENABLE_VOLUME_GROUP_SNAPSHOT", "csi.enableVolumeGroupSnapshot"),
    ("CSI_CEPHFS_KERNEL_MOUNT_OPTIONS", "csi.cephFSKernelMountOptions"),
    ("CSI_CEPHFS_LIVENESS_METRICS_PORT", "csi.cephfsLivenessMetricsPort"),
    ("CSI_RBD_LIVENESS_METRICS_PORT", "csi.rbdLivenessMetricsPort"),
    ("CSI_GRPC_TIMEOUT_SECONDS", "csi.grpcTimeoutInSeconds"),
    ("CSI_LOG_LEVEL", "csi.logLevel"),
    ("CSI_PROVISIONER_REPLICAS", "csi.provisionerReplicas"),
    ("CSI_RBD_FSGROUPPOLICY", "csi.rbdFSGroupPolicy"),
    ("CSI_CEPHFS_FSGROUPPOLICY", "csi.cephFSFSGroupPolicy"),
    ("CSI_NFS_FSGROUPPOLICY", "csi.nfsFSGroupPolicy"),
    ("CSI_PLUGIN_TOLERATIONS", "csi.pluginTolerations"),
    ("CSI_PROVISIONER_TOLERATIONS", "csi.provisionerTolerations"),
    ("CSI_PLUGIN_NODE_AFFINITY", "csi.pluginNodeAffinity"),
    ("CSI_PROVISIONER_NODE_AFFINITY", "csi.provisionerNodeAffinity"),
    ("CSI_PLUGIN_PRIORITY_CLASSNAME", "csi.pluginPriorityClassName"),
    ("CSI_PROVISIONER_PRIORITY_CLASSNAME", "csi.provisionerPriorityClassName"),
    ("CSI_RBD_PLUGIN_RESOURCE", "csi.csiRBDPluginResource"),
    ("CSI_RBD_PROVISIONER_RESOURCE", "csi.csiRBDProvisionerResource"),
    ("CSI_CEPHFS_PLUGIN_RESOURCE", "csi.csiCephFSPluginResource"),
    ("CSI_CEPHFS_PROVISIONER_RESOURCE", "csi.csiCephFSProvisionerResource"),
    ("CSIADDONS_PORT", "csi.csiAddonsPort"),
    ("CSIADDONS_RBD_PROVISIONER_PORT", "csi.csiAddonsRBDProvisionerPort"),
    ("CSIADDONS_CEPHFS_PROVISIONER_PORT", "csi.csiAddonsCephFSProvisionerPort"),
];

/// Whether this version of the operator chart puts the value into that key of [`SETTINGS`].
fn renders(key: &str, value: &Value, chart: Version) -> bool {
    let first = match key {
        "CSIADDONS_PORT" => (1, 12, 9),
        "ROOK_CSI_DISABLE_DRIVER" | "CSI_ENABLE_VOLUME_GROUP_SNAPSHOT" => (1, 14, 0),
        "ROOK_ENFORCE_HOST_NETWORK" => (1, 15, 3),
        "CSIADDONS_RBD_PROVISIONER_PORT" | "CSIADDONS_CEPHFS_PROVISIONER_PORT" => (1, 16, 5),
        "ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS" => (1, 17, 0),
        // Earlier templates do not quote it, so JSON or YAML would become a map, which no ConfigMap takes.
        _ if key.ends_with("_NODE_AFFINITY") && value.as_str().is_some_and(|it| it.contains(':')) => (1, 18, 3),
        _ => (0, 0, 0),
    };
    chart >= first && !(key.contains("CSI") && chart >= CSI_DRIVERS_CHART)
}

/// From here on the drivers have a chart of their own, and the subchart ceph-csi-operator has values for its placement.
const CSI_DRIVERS_CHART: Version = (1, 20, 0);

/// The place of a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValuePath {
    pub chart: Chart,
    item: Option<Item>,
    keys: Vec<String>,
}

/// An item of one of [`LISTS`].
#[derive(Clone, Debug, PartialEq, Eq)]
enum Item {
    Named { list: &'static str, name: String },
    WithClass(String),
}

impl ValuePath {
    /// Its keys and indices in these values; `None` if they lack its item.
    pub fn resolve(&self, values: &Value) -> Option<Vec<String>> {
        let find = |list: &str, pointer, name: &str| {
            let at = values[list].as_array()?.iter().position(|it| it.pointer(pointer).is_some_and(|it| it == name))?;
            Some(vec![list.to_owned(), at.to_string()])
        };
        let item = match &self.item {
            None => Vec::new(),
            Some(Item::Named { list, name }) => find(list, "/name", name)?,
            Some(Item::WithClass(name)) => LISTS.iter().find_map(|(list, _)| find(list, "/storageClass/name", name))?,
        };
        Some([item, self.keys.clone()].concat())
    }
}

impl fmt::Display for ValuePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.item {
            Some(Item::Named { list, name }) => write!(f, "{list}[{name}].")?,
            // Its name does not say in which of the lists it is.
            Some(Item::WithClass(_)) => f.write_str("<pool, filesystem or store>.")?,
            None => {}
        }
        f.write_str(&self.keys.join("."))
    }
}

/// The values that give a field of an object this value; none if no chart renders it from one. An unknown Rook counts as new.
pub fn values_for(
    kind: &str,
    name: &str,
    path: &[String],
    value: &Value,
    rook: Option<Version>,
) -> Vec<(ValuePath, Value)> {
    let at = |chart, item, start: &str, rest: &[&str]| ValuePath {
        chart,
        item,
        keys: start.split('.').chain(rest.iter().copied()).map(str::to_owned).collect(),
    };
    let cluster = |start, rest| at(Chart::Cluster, None, start, rest);
    let image = |chart, start: &str| {
        let parts = value.as_str().and_then(split_image).into_iter().flatten();
        ["repository", "tag"]
            .into_iter()
            .zip(parts)
            .map(|(key, part)| (at(chart, None, start, &[key]), part.into()))
            .collect()
    };
    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    let (has_image, list) = (rook.is_none_or(has_ceph_image), LISTS.iter().find(|(_, of)| *of == kind));
    let place = match (kind, name, &path[..]) {
        ("CephCluster", _, ["spec", "cephVersion", "image"]) if has_image => return image(Chart::Cluster, "cephImage"),
        ("CephCluster", _, ["spec", "cephVersion", rest @ ..]) if has_image => Some(cluster("cephImage", rest)),
        ("CephCluster", _, ["spec", "monitoring", "metricsDisabled" | "port"]) => None,
        ("CephCluster", _, ["spec", "monitoring", rest @ ..]) => Some(cluster("monitoring", rest)),
        ("CephCluster", _, ["spec", rest @ ..]) => Some(cluster("cephClusterSpec", rest)),
        ("StorageClass", _, ["parameters", key])
            if !["pool", "fsName", "clusterID", "objectStoreName", "objectStoreNamespace"].contains(key) =>
        {
            Some(at(Chart::Cluster, Some(Item::WithClass(name.to_owned())), "storageClass", &path))
        }
        ("ConfigMap", "rook-config-override", ["data", ..]) => Some(cluster("configOverride", &[])),
        ("ConfigMap", "rook-ceph-operator-config", ["data", key]) => {
            // A template takes the string "false" for true.
            let typed = value.as_str().and_then(|it| it.parse::<bool>().ok()).map_or(value.clone(), Value::from);
            let list = value.as_str().filter(|_| key.ends_with("_TOLERATIONS"));
            let typed = list.and_then(|it| serde_saphyr::from_str(it).ok()).unwrap_or(typed);
            let setting = SETTINGS.iter().find(|(of, _)| of == key && rook.is_none_or(|it| renders(key, value, it)));
            return Vec::from_iter(setting.map(|(_, start)| (at(Chart::Operator, None, start, &[]), typed)));
        }
        ("ConfigMap", "rook-csi-operator-image-set-configmap", ["data", key]) => {
            return match *key {
                "plugin" => image(Chart::Operator, "csi.cephcsi"),
                "addons" => image(Chart::Operator, "csi.csiAddons"),
                key => image(Chart::Operator, &format!("csi.{key}")),
            };
        }
        ("Driver", _, ["spec", rest @ ..]) => {
            family(name).map(|family| at(Chart::Drivers, None, "drivers", &[&[family], rest].concat()))
        }
        ("OperatorConfig", _, ["spec", rest @ ..]) => Some(at(Chart::Drivers, None, "operatorConfig", rest)),
        // The chart puts a toleration of its own before those of the values.
        (
            "Deployment",
            "rook-ceph-operator",
            ["spec", "template", "spec", key @ ("nodeSelector" | "priorityClassName"), rest @ ..],
        ) => Some(at(Chart::Operator, None, key, rest)),
        (
            "Deployment",
            MANAGER,
            ["spec", "template", "spec", key @ ("nodeSelector" | "tolerations" | "priorityClassName"), rest @ ..],
        ) if rook.is_none_or(|it| it >= CSI_DRIVERS_CHART) => {
            Some(at(Chart::Operator, None, "ceph-csi-operator.controllerManager", &[&[*key], rest].concat()))
        }
        ("Deployment", _, ["spec", "template", "spec", "containers", _, rest @ ..]) => match (name, rest) {
            (MANAGER, ["image"]) => return image(Chart::Operator, "ceph-csi-operator.controllerManager.manager.image"),
            (MANAGER, ["resources", ..]) => {
                Some(at(Chart::Operator, None, "ceph-csi-operator.controllerManager.manager", rest))
            }
            ("rook-ceph-operator", ["image"]) => return image(Chart::Operator, "image"),
            ("rook-ceph-operator", ["resources", rest @ ..]) => Some(at(Chart::Operator, None, "resources", rest)),
            ("rook-ceph-tools", ["image" | "resources", ..]) => Some(cluster("toolbox", rest)),
            _ => None,
        },
        (_, _, ["spec", rest @ ..]) => {
            list.map(|(list, _)| at(Chart::Cluster, Some(Item::Named { list, name: name.to_owned() }), "spec", rest))
        }
        _ => None,
    };
    Vec::from_iter(place.map(|it| (it, value.clone())))
}

/// The repository, and the tag with its digest.
pub fn split_image(image: &str) -> Option<[&str; 2]> {
    let name = image.rfind('/').unwrap_or(0);
    let colon = name + image[name..].find(':')?;
    Some([&image[..colon], &image[colon + 1..]])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn values(object: &str, path: &str, value: &str, minor: u32) -> String {
        let (kind, name) = object.split_once('/').unwrap();
        let path: Vec<String> = path.split('.').map(str::to_owned).collect();
        let values = values_for(kind, name, &path, &json!(value), Some((1, minor, 0)));
        values.iter().map(|(path, value)| format!("{path}={value}")).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn ceph_image_moves_in_rook_1_19() {
        let image = |minor| values("CephCluster/a", "spec.cephVersion.image", "r:5000/ceph:v19", minor);
        assert_eq!(image(18), r#"cephClusterSpec.cephVersion.image="r:5000/ceph:v19""#);
        assert_eq!(image(19), r#"cephImage.repository="r:5000/ceph" cephImage.tag="v19""#);
    }

    #[test]
    fn no_value_is_named_that_the_version_of_the_chart_ignores() {
        for key in ["tolerations", "nodeSelector", "priorityClassName"] {
            let has =
                |minor| values(&format!("Deployment/{MANAGER}"), &format!("spec.template.spec.{key}"), "a", minor);
            assert_eq!([18, 19, 20].map(|it| !has(it).is_empty()), [false, false, true], "{key}");
        }
        for (key, value, minors) in [
            ("CSI_PLUGIN_NODE_AFFINITY", "role=storage", &[16, 17, 18, 19][..]),
            ("CSI_PLUGIN_NODE_AFFINITY", r#"{"requiredDuringSchedulingIgnoredDuringExecution":{}}"#, &[19]),
            ("CSIADDONS_RBD_PROVISIONER_PORT", "9071", &[17, 18, 19]),
            ("ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS", "maxSize", &[17, 18, 19, 20]),
        ] {
            let has = |it: &u32| {
                !values("ConfigMap/rook-ceph-operator-config", &format!("data.{key}"), value, *it).is_empty()
            };
            assert_eq!(Vec::from_iter((16..=20).filter(has)), minors, "{key}");
        }
    }

    #[test]
    fn fields_map_to_values_or_to_nothing() {
        assert_eq!(
            values("CephBlockPool/a", "spec.failureDomain", "host", 19),
            r#"cephBlockPools[a].spec.failureDomain="host""#
        );
        let setting = values("ConfigMap/rook-ceph-operator-config", "data.CSI_ENABLE_CSIADDONS", "false", 16);
        assert_eq!(setting, "csi.csiAddons.enabled=false");
        let driver = values("Driver/a.cephfs.csi.ceph.com", "spec.nodePlugin.kubeletDirPath", "/k", 20);
        assert_eq!(driver, r#"drivers.cephfs.nodePlugin.kubeletDirPath="/k""#);
        let image = values("ConfigMap/rook-csi-operator-image-set-configmap", "data.plugin", "r/cephcsi:v3", 20);
        assert_eq!(image, r#"csi.cephcsi.repository="r/cephcsi" csi.cephcsi.tag="v3""#);
        assert_eq!(values("StorageClass/a", "parameters.pool", "b", 19), "");
        assert_eq!(values("Service/a", "spec.type", "b", 19), "");
    }
}
