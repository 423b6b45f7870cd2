//! Whether a live value is the one that the cluster would have if no file set it.

use serde_json::Value;

use super::Setting;
use super::places::Form;
use crate::cluster::kube::quantity::text;
use crate::products::charts::Chart;

/// `None` if the default is not known, as that of an image, which depends on the chart's version.
pub(super) fn is_default(form: Form, Setting { path, live, .. }: &Setting) -> Option<bool> {
    let path = Vec::from_iter(path.iter().map(String::as_str));
    match form {
        Form::Values(chart) => match (of_chart(chart, &path), live) {
            (None, Value::Null) => Some(true),
            // A null in the values removes a default.
            (None, _) | (Some(_), Value::Null) => None,
            (Some(default), _) => Some(default == text(live)),
        },
        // Rook and the API server fill in such values.
        Form::Manifest if ["false", "0", "1", ""].contains(&text(live).as_str()) => None,
        Form::Manifest => Some(live.is_null()),
    }
}

/// Defaults that versions 1.12 to 1.20 share.
fn of_chart(chart: Chart, path: &[&str]) -> Option<&'static str> {
    match (chart, path) {
        (Chart::Cluster, ["cephClusterSpec", "resources", of, bound, "memory"]) => memory(of, bound),
        (Chart::Cluster, ["toolbox", "resources", bound, "memory"]) => memory("toolbox", bound),
        (Chart::Operator, ["resources", bound, "memory"]) => memory("operator", bound),
        (Chart::Cluster, ["cephClusterSpec", "mon", "count"]) => Some("3"),
        (Chart::Cluster, ["cephClusterSpec", "mgr", "count"]) | (Chart::Operator, ["csi", "provisionerReplicas"]) => {
            Some("2")
        }
        _ => None,
    }
}

fn memory(of: &str, bound: &str) -> Option<&'static str> {
    let (request, limit) = match of {
        "mgr" => ("512Mi", "1Gi"),
        "mon" => ("1Gi", "2Gi"),
        "osd" => ("4Gi", "4Gi"),
        "mgr-sidecar" => ("40Mi", "100Mi"),
        "crashcollector" => ("60Mi", "60Mi"),
        "logcollector" | "cleanup" => ("100Mi", "1Gi"),
        "exporter" => ("50Mi", "128Mi"),
        "toolbox" => ("128Mi", "1Gi"),
        "operator" => ("128Mi", "512Mi"),
        _ => return None,
    };
    Some(if bound == "limits" { limit } else { request })
}
