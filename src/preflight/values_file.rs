//! Finds the chart of a values file that has only keys which other charts have too.

use std::path::Path;

use super::chart_keys;
use super::files::Manifest;
use crate::products::charts::Chart;

/// The path must point to Rook, and the chart must have every key. `is_beside_rook`: the directory has other values of Rook's.
pub(super) fn chart(values: &Manifest, is_beside_rook: bool) -> Option<Chart> {
    let fields = values.object.as_object().filter(|it| !it.is_empty())?;
    let path = Path::new(&values.spot("").file).canonicalize().ok()?;
    let stem = path.file_stem()?.to_str()?.replace("values", "");
    let stem = stem.trim_matches(['-', '_', '.']);
    let name = if stem.is_empty() { path.parent()?.file_name()?.to_str()? } else { stem };
    let is_named = name.contains("rook") || ["operator", "cluster"].contains(&name.trim_start_matches("ceph-"));
    let has_own_key = ["operatorNamespace", "toolbox", "configOverride"].iter().any(|it| fields.contains_key(*it));
    (is_named || (is_beside_rook && (stem.is_empty() || has_own_key))).then_some(())?;
    let fits = |chart| fields.keys().all(|key| chart_keys::is_top_level_of(chart, key));
    let monitoring = values.object["monitoring"].as_object();
    match (fits(Chart::Operator), fits(Chart::Cluster)) {
        (false, false) => None,
        (true, false) => (!name.contains("cluster")).then_some(Chart::Operator),
        (false, true) => (!name.contains("operator")).then_some(Chart::Cluster),
        _ if name.contains("operator") => Some(Chart::Operator),
        _ if name.contains("cluster") || has_own_key || monitoring.is_some_and(|it| it.len() > 1) => {
            Some(Chart::Cluster)
        }
        _ => is_named.then_some(Chart::Operator),
    }
}
