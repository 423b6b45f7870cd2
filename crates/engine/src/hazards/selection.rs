//! The blank disks that a `spec.storage` selects, as the nodes show them now.

use std::collections::BTreeSet;

use regex::Regex;
use serde_json::Value;

use crate::check::Text;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::Node;
use crate::objects::rook::{Storage, StorageNode};
use crate::{inspect, say};

/// Beside the disks, the nodes whose disks cannot be read. Placement is ignored, so Rook may take fewer.
pub fn selected_disks(facts: &Facts<'_>, storage: &Storage) -> Result<(Vec<Text>, Vec<String>), Gap> {
    let all = facts.list::<Node>(None, Select::all())?;
    let selected = Vec::from_iter(
        all.iter()
            .map(|node| (node.metadata.name.as_str(), Selection::of(storage, node)))
            .filter(|(_, it)| !it.is_empty()),
    );
    let read = facts.each(&selected, |facts, (node, _)| optional(inspect::node(facts, node, "disks")))?;
    let (mut disks, mut unread) = (Vec::new(), BTreeSet::from_iter(selected.iter().map(|(node, _)| *node)));
    for ((node, selection), records) in read.seen {
        let matching =
            Vec::from_iter(records.iter().flatten().filter(|it| selection.iter().any(|own| own.may_match(name(it)))));
        if records.is_some() && matching.iter().all(|it| it["signature"] != "unknown") {
            unread.remove(node);
        }
        let blank = matching.iter().filter(|it| it["signature"] == "none" && it["hasPartitionsOrHolders"] == false);
        disks.extend(blank.map(|it| say!("{} on {}", name(it), node)));
    }
    Ok((disks, unread.into_iter().map(str::to_owned).collect()))
}

fn name(disk: &Value) -> &str {
    disk["disk"].as_str().unwrap_or_default()
}

/// What selects devices on one node.
struct Selection<'s> {
    all: bool,
    filter: &'s str,
    path_filter: &'s str,
    /// The listed devices, and those for metadata.
    names: Vec<&'s str>,
}

impl<'s> Selection<'s> {
    /// None if the node is not selected. ROOK_CUSTOM_HOSTNAME_LABEL may name any label, so several entries may be the node's.
    fn of(storage: &'s Storage, node: &Node) -> Vec<Self> {
        if storage.use_all_nodes {
            return vec![Self::inherited(storage, None)];
        }
        let is_own = |it: &&StorageNode| {
            it.name == node.metadata.name || node.metadata.labels.values().any(|value| *value == it.name)
        };
        storage.nodes.iter().filter(is_own).map(|it| Self::inherited(storage, Some(it))).collect()
    }

    /// A node inherits each field that it does not set.
    fn inherited(storage: &'s Storage, own: Option<&'s StorageNode>) -> Self {
        let or =
            |own: Option<&'s String>, shared: &'s String| own.filter(|it| !it.is_empty()).unwrap_or(shared).as_str();
        let devices = own.map(|it| &it.devices).filter(|it| !it.is_empty()).unwrap_or(&storage.devices);
        let configs = devices.iter().map(|it| &it.config).chain(own.map(|it| &it.config)).chain([&storage.config]);
        let metadata = configs.filter_map(|it| it.get("metadataDevice")?.as_str()).filter(|it| !it.is_empty());
        Self {
            all: own.and_then(|it| it.use_all_devices).or(storage.use_all_devices) == Some(true),
            filter: or(own.map(|it| &it.device_filter), &storage.device_filter),
            path_filter: or(own.map(|it| &it.device_path_filter), &storage.device_path_filter),
            names: devices
                .iter()
                .map(|it| it.name.trim_start_matches("/dev/"))
                .chain(metadata.map(|it| it.trim_start_matches("/dev/")))
                .collect(),
        }
    }

    /// Links under /dev are not read, so one may lead to any disk.
    fn may_match(&self, disk: &str) -> bool {
        let is_named = |name: &&str| *name == disk || name.is_empty() || name.contains('/');
        let is_filtered = !self.filter.is_empty() && Regex::new(self.filter).ok().is_none_or(|it| it.is_match(disk));
        self.all || is_filtered || !self.path_filter.is_empty() || self.names.iter().any(is_named)
    }
}
