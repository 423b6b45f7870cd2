//! Custom resources of the Prometheus operator (`monitoring.coreos.com/v1`).

use serde::Deserialize;

use super::kube::Meta;

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ServiceMonitor {
    pub metadata: Meta,
}
