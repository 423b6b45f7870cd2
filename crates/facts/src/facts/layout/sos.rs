//! sosreports: of a host on which Ceph itself runs, what it answered there.

use serde_json::Value;

use super::{BundleRoot, Place, Tree, put_cluster};
use crate::facts::CephCommand;
use crate::facts::hosts::{CLUSTER, Hosts};

const JSON: &str = "_--format_json-pretty";

/// Maps a sosreport file to its path in our layout, if it is read at all.
pub(super) fn place(path: &str) -> Option<Place> {
    let names: Vec<&str> = path.split('/').collect();
    let (plugin, file) = match names[..] {
        ["sos_commands", plugin, "json_output", file] => (plugin, file.strip_suffix(JSON)?),
        // Some commands print JSON whether or not it was requested.
        ["sos_commands", plugin, file] => (plugin, file),
        _ => return None,
    };
    let is_known = || CephCommand::ALL.iter().any(|command| format!("ceph {command}").replace(' ', "_") == file);
    (plugin.starts_with("ceph") && is_known()).then_some(Place::Inside)
}

pub(super) fn look_inside(found: &BundleRoot<'_>, tree: &mut Tree) {
    for (path, file) in found.below("sos_commands/") {
        let Some(name) = path.rsplit('/').next().filter(|_| place(path).is_some()) else { continue };
        let is_json =
            file.bytes().is_ok_and(|text| text.trim_ascii_start().starts_with(b"{") || text.starts_with(b"["));
        if is_json {
            let name = name.strip_suffix(JSON).unwrap_or(name);
            let to = format!("ceph/namespaces/{CLUSTER}/must_gather_commands_json_output/{name}{JSON}");
            found.share(path, tree, to);
        }
    }
    tree.hosts = Hosts { is_without_kubernetes: true, ..Hosts::default() }.into();
    put_cluster(tree, CLUSTER, CLUSTER, true, Value::Object(Default::default()));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_answers_are_read() {
        for (path, expected) in [
            ("sos_commands/ceph_mon/json_output/ceph_osd_tree_--format_json-pretty", true),
            ("sos_commands/ceph/ceph_versions", true),
            ("sos_commands/ceph_mon/ceph_config-key_dump", false),
            ("sos_commands/ceph_mon/ceph_osd_crush_dump", false),
            ("sos_commands/block/lsblk", false),
        ] {
            assert_eq!(place(path).is_some(), expected, "{path}");
        }
    }
}
