//! The file from which the drivers take the mons of each `clusterID`.

use std::collections::BTreeSet;

use serde::Deserialize;

use super::csi_plugins::{Plugin, plugins};
use crate::check::Text;
use crate::facts::{Facts, Gap, both};
use crate::objects::address::is_masked;
use crate::objects::ceph::host;
use crate::objects::kube::ConfigMap;
use crate::products::rook::MON_ENDPOINTS;
use crate::say;

/// An entry of the file, by the `clusterID`.
#[derive(Deserialize)]
pub struct Entry {
    #[serde(rename = "clusterID")]
    pub id: String,
    #[serde(default)]
    pub monitors: Vec<String>,
    #[serde(default)]
    rbd: serde_json::Value,
}

impl Entry {
    pub fn rados_namespace(&self) -> Option<&str> {
        self.rbd["radosNamespace"].as_str().filter(|it| !it.is_empty())
    }

    /// Its monitors that the cluster does not have.
    pub fn stale(&self, endpoints: &BTreeSet<&str>) -> Vec<&str> {
        let is_gone = |mon: &&str| !endpoints.contains(host(mon)) && !is_masked(mon);
        self.monitors.iter().map(String::as_str).filter(is_gone).collect()
    }
}

/// The monitors that Rook knows, by their addresses.
pub fn addresses(endpoints: Option<&ConfigMap>) -> BTreeSet<&str> {
    let endpoints = endpoints.and_then(|map| map.data.get("data")).map_or("", String::as_str);
    endpoints.split(',').filter_map(|mon| Some(host(mon.split_once('=')?.1))).collect()
}

/// The ConfigMap, its key, and who writes it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Layout {
    pub config: &'static str,
    pub key: &'static str,
    pub writer: &'static str,
}

impl Layout {
    pub fn of(plugins: &[Plugin<'_>]) -> Self {
        if plugins.iter().any(Plugin::is_of_csi_operator) { CSI_OPERATOR } else { CLASSIC }
    }
}

pub const CLASSIC: Layout =
    Layout { config: "rook-ceph-csi-config", key: "csi-cluster-config-json", writer: "rook-ceph-operator" };
pub(crate) const CSI_OPERATOR: Layout =
    Layout { config: "ceph-csi-config", key: "config.json", writer: "ceph-csi-controller-manager" };

pub fn entries(config: Option<&ConfigMap>, key: &str) -> Result<Vec<Entry>, Text> {
    let Some(config) = config else { return Err(say!("the ConfigMap does not exist")) };
    let text = config.data.get(key).map(|text| text.trim()).filter(|text| !text.is_empty());
    let Some(text) = text else { return Err(say!("there is no {}", key)) };
    serde_json::from_str(text).map_err(|error| say!("CSI cannot read {}: {}", key, error))
}

/// The entries that the drivers have now; none if they cannot read the file.
pub(crate) fn current(facts: &Facts<'_>) -> Result<Vec<Entry>, Gap> {
    let layout = Layout::of(&plugins(facts)?);
    let config = facts.object::<ConfigMap>(&facts.cluster()?.operator_ns, layout.config)?;
    Ok(entries(config, layout.key).unwrap_or_default())
}

/// Whether a `clusterID` leads to this cluster's mons. Rook adds one for each RADOS namespace and subvolume group.
pub(crate) fn is_own(facts: &Facts<'_>, id: &str) -> Result<bool, Gap> {
    let ns = &facts.cluster()?.ns;
    if id == ns {
        return Ok(true);
    }
    let (entries, endpoints) = both(current(facts), facts.object(ns, MON_ENDPOINTS))?;
    let mut mons = entries.iter().filter(|it| it.id == id).flat_map(|it| &it.monitors);
    Ok(mons.any(|mon| !is_masked(mon) && addresses(endpoints).contains(host(mon))))
}
