//! The blank disks that a `spec.storage` selects, as the nodes show them now.

use std::collections::BTreeSet;

use regex::Regex;
use serde_json::Value;

use crate::check::Text;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::Node;
use crate::objects::rook::{Device, Storage};
use crate::{inspect, say};

/// Beside the disks, the nodes whose disks cannot be read. Placement is ignored, so Rook may take fewer.
pub fn selected_disks(facts: &Facts<'_>, storage: &Storage) -> Result<(Vec<Text>, Vec<String>), Gap> {
    let all = facts.list::<Node>(None, Select::all())?;
    let selected = Vec::from_iter(
        all.iter().filter_map(|node| Some((node.metadata.name.as_str(), Selection::of(storage, node)?))),
    );
    let read = facts.each(&selected, |facts, (node, _)| optional(inspect::node(facts, node, "disks")))?;
    let (mut disks, mut unread) = (Vec::new(), BTreeSet::from_iter(selected.iter().map(|(node, _)| *node)));
    for ((node, selection), records) in read.seen {
        let matching = Vec::from_iter(records.iter().flatten().filter(|it| selection.may_match(name(it))));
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

/// The devices of one node.
struct Selection<'s> {
    all: bool,
    filter: &'s str,
    path_filter: &'s str,
    devices: &'s [Device],
}

impl<'s> Selection<'s> {
    /// `None` if the node is not selected. It inherits each field that it does not set.
    fn of(storage: &'s Storage, node: &Node) -> Option<Self> {
        let shared = Self {
            all: storage.use_all_devices == Some(true),
            filter: &storage.device_filter,
            path_filter: &storage.device_path_filter,
            devices: &storage.devices,
        };
        if storage.use_all_nodes {
            return Some(shared);
        }
        // ROOK_CUSTOM_HOSTNAME_LABEL may name any label.
        let own = storage
            .nodes
            .iter()
            .find(|it| it.name == node.metadata.name || node.metadata.labels.values().any(|value| *value == it.name))?;
        let or = |own: &'s str, shared| if own.is_empty() { shared } else { own };
        Some(Self {
            all: own.use_all_devices.unwrap_or(shared.all),
            filter: or(&own.device_filter, shared.filter),
            path_filter: or(&own.device_path_filter, shared.path_filter),
            devices: if own.devices.is_empty() { shared.devices } else { &own.devices },
        })
    }

    /// Links under /dev are not read, so one may lead to any disk.
    fn may_match(&self, disk: &str) -> bool {
        let is_named = |it: &Device| {
            let name = it.name.trim_start_matches("/dev/");
            name == disk || name.is_empty() || name.contains('/')
        };
        let is_filtered = !self.filter.is_empty() && Regex::new(self.filter).ok().is_none_or(|it| it.is_match(disk));
        self.all || is_filtered || !self.path_filter.is_empty() || self.devices.iter().any(is_named)
    }
}
