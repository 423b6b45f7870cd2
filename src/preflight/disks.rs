//! Which disks of the nodes are blank, where the cluster shows them: by the Local Storage Operator, by Rook's discover
//! daemon, and as free local volumes of block mode.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::check::Text;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Select, kinds};
use crate::lang::listed;
use crate::objects::kube::{ConfigMap, PersistentVolume};
use crate::objects::local_storage::DiscoveryResult;
use crate::products::rook::{DISCOVERED, DISCOVERED_NODE};
use crate::say;
use crate::trace::Asking;

/// Shows the disks of a host.
pub(super) const LSBLK: &str = "lsblk -o NAME,TYPE,SIZE,FSTYPE";

const TOLD: usize = 12;

/// The disks of a node by name, each with its size, and why it is not blank.
type Disks = BTreeMap<String, (u64, Option<Text>)>;

/// Describes the known disks of these nodes, and lists the nodes with no data.
pub(super) fn disks(facts: &Facts<'_>, nodes: &[&str], operator_ns: &str) -> Result<Vec<Text>, Gap> {
    let mut asking = Asking::default();
    let mut seen: BTreeMap<String, Disks> = BTreeMap::new();
    let results = match asking.ask(facts.installed(kinds::DISCOVERY_RESULT)) {
        Ok(true) => asking.ask(facts.list::<DiscoveryResult>(None, Select::all())),
        Ok(false) => Ok(&[][..]),
        Err(why) => Err(why),
    };
    let maps = asking.ask(facts.list::<ConfigMap>(Some(operator_ns), Select::label(DISCOVERED)));
    let volumes = asking.ask(local_volumes(facts));
    asking.end()?;
    let mut notes = Vec::new();
    match results {
        Ok(results) => results.iter().for_each(|result| by_local_storage(result, &mut seen)),
        Err(why) => notes.push(say!("could not read the Local Storage Operator's disk information: {}", why)),
    }
    match maps {
        Ok(maps) => maps.iter().for_each(|map| by_rook(map, &mut seen)),
        Err(why) => notes.push(say!("could not read disk information from an earlier Rook install: {}", why)),
    }
    match volumes {
        Ok(volumes) => volumes.into_iter().for_each(|volume| by_volume(volume, &mut seen)),
        Err(why) => notes.push(say!("could not check for available local volumes: {}", why)),
    }
    let dark: Vec<&str> = nodes.iter().copied().filter(|node| !seen.contains_key(*node)).collect();
    notes.extend(told(&seen));
    notes.extend(match dark.len() {
        0 => None,
        all if all == nodes.len() => {
            Some(say!("nothing in the cluster shows which disks are blank: run {} on each host", LSBLK))
        }
        _ => Some(say!("no information about the disks on {}: run {} there", listed(dark.iter().take(TOLD)), LSBLK)),
    });
    Ok(notes)
}

/// Describes the known disks, grouping similar nodes in one sentence.
fn told(seen: &BTreeMap<String, Disks>) -> Vec<Text> {
    let mut alike: Vec<(&Disks, Vec<&str>)> = Vec::new();
    for (node, disks) in seen {
        match alike.iter_mut().find(|(other, _)| *other == disks) {
            Some((_, nodes)) => nodes.push(node),
            None => alike.push((disks, vec![node])),
        }
    }
    let sentence = |(disks, nodes): (&Disks, Vec<&str>)| {
        let blank = disks.iter().filter(|(_, (_, why))| why.is_none());
        let blank: Vec<Text> = blank.take(TOLD).map(|(name, (size, _))| sized(name, *size)).collect();
        let used = disks.iter().filter_map(|(name, (_, why))| Some(say!("{} ({})", name, why.clone()?)));
        let used: Vec<Text> = used.take(TOLD).collect();
        let nodes = listed(nodes.into_iter().take(TOLD));
        match (blank.is_empty(), used.is_empty()) {
            (false, true) => say!("blank disks on {}: {}", nodes, listed(blank)),
            (false, false) => say!("blank disks on {}: {}; not blank: {}", nodes, listed(blank), listed(used)),
            (true, false) => say!("no blank disk on {}: {}", nodes, listed(used)),
            (true, true) => say!("no free disk on {}", nodes),
        }
    };
    alike.into_iter().map(sentence).collect()
}

fn sized(name: &str, size: u64) -> Text {
    match size >> 30 {
        0 => say!("{}", name),
        size => say!("{} ({} GiB)", name, size),
    }
}

/// A disk that two sources know is blank if both say so.
fn add(seen: &mut BTreeMap<String, Disks>, node: &str, disk: &str, size: u64, why: Option<Text>) {
    let disk = disk.trim_start_matches("/dev/").to_owned();
    let known = seen.entry(node.to_owned()).or_default().entry(disk).or_insert((size, None));
    known.1 = known.1.take().or(why);
}

fn by_local_storage(result: &DiscoveryResult, seen: &mut BTreeMap<String, Disks>) {
    let node = &result.spec.node_name;
    seen.entry(node.clone()).or_default();
    for device in &result.status.discovered_devices {
        let why = match device.status.state.as_str() {
            "Available" => None,
            "NotAvailable" if !device.fstype.is_empty() => Some(say!("{}", device.fstype)),
            "NotAvailable" => Some(say!("in use")),
            _ => Some(say!("unknown")),
        };
        add(seen, node, &device.path, device.size, why);
    }
}

/// A disk as Rook's discover daemon writes it (`pkg/util/sys`, `LocalDisk`).
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct LocalDisk {
    name: String,
    empty: bool,
    #[serde(default)]
    size: u64,
    #[serde(default)]
    filesystem: String,
    #[serde(default)]
    mountpoint: String,
    #[serde(default)]
    read_only: bool,
}

fn by_rook(map: &ConfigMap, seen: &mut BTreeMap<String, Disks>) {
    let Some(node) = map.metadata.labels.get(DISCOVERED_NODE) else { return };
    // Unreadable data shows nothing, and the node counts as not seen.
    let Some(Ok(disks)) = map.data.get("devices").map(|text| serde_json::from_str::<Vec<LocalDisk>>(text)) else {
        return;
    };
    seen.entry(node.clone()).or_default();
    for disk in disks {
        let why = match () {
            () if !disk.filesystem.is_empty() => Some(say!("{}", disk.filesystem)),
            () if !disk.mountpoint.is_empty() => Some(say!("in use")),
            () if disk.read_only => Some(say!("read-only")),
            () if !disk.empty => Some(say!("partitioned, or not a disk")),
            () => None,
        };
        add(seen, node, &disk.name, disk.size, why);
    }
}

/// Unbound volumes of classes without a provisioner.
fn local_volumes<'s>(facts: &Facts<'s>) -> Result<Vec<&'s PersistentVolume>, Gap> {
    let (classes, rows) = crate::facts::both(facts.storage_classes(), facts.volumes())?;
    let is_local = |class: &str| {
        classes.iter().any(|it| it.metadata.name == class && it.provisioner == "kubernetes.io/no-provisioner")
    };
    let free = rows.iter().filter(|row| row.status == "Available" && is_local(&row.storage_class));
    let free = BTreeSet::from_iter(free.map(|row| &row.name));
    if free.len() > OPEN_AT_MOST {
        let all = facts.list::<PersistentVolume>(None, Select::all())?;
        return Ok(all.iter().filter(|it| free.contains(&it.metadata.name)).collect());
    }
    let opened = facts.each(free, |facts, name| facts.object::<PersistentVolume>("", name))?;
    Ok(opened.seen.into_iter().filter_map(|(_, volume)| volume).collect())
}

fn by_volume(volume: &PersistentVolume, seen: &mut BTreeMap<String, Disks>) {
    let spec = &volume.spec;
    if spec.volume_mode != "Block" || spec.local.path.is_empty() {
        return;
    }
    let terms = spec.node_affinity.pointer("/required/nodeSelectorTerms").and_then(serde_json::Value::as_array);
    let expressions = terms.into_iter().flatten().filter_map(|term| term["matchExpressions"].as_array()).flatten();
    let hosts =
        expressions.filter(|it| it["key"] == "kubernetes.io/hostname").filter_map(|it| it["values"][0].as_str());
    for host in hosts {
        add(seen, host, &format!("PersistentVolume {}", volume.metadata.name), 0, None);
    }
}
