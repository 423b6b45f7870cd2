//! The place to change a node plugin setting permanently: direct DaemonSet edits are overwritten.

use serde_json::{Value, json};

use crate::check::{Remedy, Text};
use crate::checks::common::operator::{OPERATOR_CONFIG, configure, rook_version};
use crate::checks::csi::patch_driver;
use crate::facts::{Facts, Gap, Settled, both};
use crate::objects::kube::ConfigMap;
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::Command;

/// A setting by the three names that it has.
pub(crate) struct Setting {
    /// In the operator's ConfigMap, up to Rook 1.19.
    key: &'static str,
    /// In the values of the Helm chart rook-ceph, which writes that ConfigMap.
    chart: &'static str,
    /// In `spec` of a Driver, which is the administrator's from Rook 1.20.
    field: &'static str,
    /// In the values of the charts of ceph-csi, for drivers without Rook.
    own: &'static str,
}

pub(crate) const TOLERATIONS: Setting = Setting {
    key: "CSI_PLUGIN_TOLERATIONS",
    chart: "csi.pluginTolerations",
    field: "nodePlugin.tolerations",
    own: "nodeplugin.tolerations",
};
pub(crate) const KUBELET_DIRECTORY: Setting = Setting {
    key: "ROOK_CSI_KUBELET_DIR_PATH",
    chart: "csi.kubeletDirPath",
    field: "nodePlugin.kubeletDirPath",
    own: "kubeletDir",
};

/// When the kubelet gives the files of a volume to the group of the pod.
pub(crate) fn fs_group_policy(driver: &str) -> Setting {
    let (field, own) = ("fsGroupPolicy", "CSIDriver.fsGroupPolicy");
    match family(driver) {
        Some("cephfs") => Setting { key: "CSI_CEPHFS_FSGROUPPOLICY", chart: "csi.cephFSFSGroupPolicy", field, own },
        Some("nfs") => Setting { key: "CSI_NFS_FSGROUPPOLICY", chart: "csi.nfsFSGroupPolicy", field, own },
        _ => Setting { key: "CSI_RBD_FSGROUPPOLICY", chart: "csi.rbdFSGroupPolicy", field, own },
    }
}

/// A change and how to apply it.
pub(crate) struct Change {
    pub place: Text,
    pub commands: Vec<Command>,
}

impl Change {
    pub fn add_to(self, remedy: Remedy) -> Remedy {
        remedy.steps(self.commands)
    }
}

impl Setting {
    /// The way to this value for the Rook that runs.
    pub fn change(&self, facts: &Facts<'_>, drivers: &[&str], wanted: &Value) -> Result<Change, Gap> {
        if facts.is_without_rook() {
            let place = say!("`{}` in the ceph-csi chart values, or the equivalent in its manifests", self.own);
            return Ok(Change { place, commands: Vec::new() });
        }
        let ns = &facts.cluster()?.operator_ns;
        let (version, map) = both(rook_version(facts), facts.object::<ConfigMap>(ns, OPERATOR_CONFIG).settled())?;
        if version.is_some_and(|version| version >= (1, 20, 0)) {
            let spec = self.field.rsplit('.').fold(wanted.clone(), |within, key| json!({key: within}));
            let command = |driver: &&str| patch_driver(ns, driver, spec.clone());
            let place = say!("`{}` in the Driver", self.field);
            return Ok(Change { place, commands: drivers.iter().map(command).collect() });
        }
        let map = map.unwrap_or_default();
        let is_set = |key: &String| map.is_some_and(|map| map.data.get(key).is_some_and(|value| !value.is_empty()));
        // One for this family of drivers goes before the common one.
        let own = drivers.iter().filter_map(|driver| driver.strip_suffix(".csi.ceph.com")?.rsplit('.').next());
        let own =
            own.map(|family| self.key.replacen("CSI_", &format!("CSI_{}_", family.to_uppercase()), 1)).find(is_set);
        let key = own.as_deref().unwrap_or(self.key);
        // Strings are written as is, everything else as YAML, a superset of JSON.
        let text = wanted.as_str().map_or_else(|| wanted.to_string(), str::to_owned);

        let by_helm = |map: &ConfigMap| map.metadata.annotations.contains_key("meta.helm.sh/release-name");
        let place = match map {
            Some(map) if by_helm(map) => {
                say!("`{}` in {} (and `{}` in its Helm chart, which rewrites it)", key, OPERATOR_CONFIG, self.chart)
            }
            _ => say!("`{}` in ConfigMap {}", key, OPERATOR_CONFIG),
        };
        Ok(Change { place, commands: vec![configure(ns, json!({key: text}))] })
    }
}
