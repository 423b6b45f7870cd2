//! OpenShift Insights Operator archives: all nodes, and only the status of a CephCluster. Other objects are included only
//! if they looked abnormal, so they imply nothing about the rest.

use serde_json::Value;

use super::dump::nodes_are_whole;
use super::{BundleRoot, Notes, Place, Tree, put_cluster};

/// A file that every such archive has.
const MARK: &str = "insights-operator/gathers.json";

/// Whether a file says that here is the root of such an archive.
pub(super) fn is_mark(path: &str) -> bool {
    path == MARK
}

/// Maps an archive file to its path in our layout, if it is read at all. Its events lack the involved object.
pub(super) fn place(path: &str) -> Option<Place> {
    let names: Vec<&str> = path.split('/').collect();
    match names[..] {
        ["insights-operator", _] => is_mark(path).then_some(Place::Inside),
        ["config", "node", file] => {
            path.ends_with(".json").then(|| Place::At(format!("cluster-scoped-resources/core/nodes/{file}")))
        }
        ["config", "storage", _, "cephclusters", _] => path.ends_with(".json").then_some(Place::Inside),
        _ => None,
    }
}

pub(super) fn look_inside(found: &BundleRoot<'_>, tree: &mut Tree, notes: &mut Notes) {
    if found.below("config/node/").next().is_some() {
        nodes_are_whole(notes);
    }
    for (path, file) in found.below("config/storage/") {
        let names: Vec<&str> = path.split('/').collect();
        let ["config", "storage", ns, "cephclusters", name] = names[..] else { continue };
        let status: Option<Value> = file.bytes().ok().and_then(|text| serde_json::from_slice(&text).ok());
        if let (Some(name), Some(status)) = (name.strip_suffix(".json"), status) {
            put_cluster(tree, ns, name, false, status);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::layout::tests::shown;

    #[test]
    fn files_have_their_place() {
        for (path, expected) in [
            ("config/node/w1.json", "cluster-scoped-resources/core/nodes/w1.json"),
            ("config/pod/a/p.json", ""),
            ("config/storage/a/cephclusters/c.json", "inside"),
            ("config/configmaps/a/b/c", ""),
            ("events/a.json", ""),
            (MARK, "inside"),
        ] {
            assert_eq!(shown(place(path)), expected, "{path}");
        }
    }
}
