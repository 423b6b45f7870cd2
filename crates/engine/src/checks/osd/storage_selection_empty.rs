mod node_names;

use std::collections::BTreeMap;

use serde_json::json;

use super::osd_prepare_failed::prepare_jobs::{is_wanted, short};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::is_new;
use crate::cluster::names::list;
use crate::cluster::osd::prepare_log::{PrepareLog, Verdict, parse, quote};
use crate::cluster::osd::{OsdPods, by_osd, deployed};
use crate::cure::commands::{edit_cluster, patch_spec};
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Log, both};
use crate::lang::listed;
use crate::objects::rook::Storage;
use crate::route::disk::jobs::is_of;
use crate::route::disk::node_names::unknown_nodes;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Nodes, devices or filters in spec.storage match nothing or are ignored.
    ///
    /// # What it looks at
    /// The CephCluster's `spec.storage` compared with what exists: node names that match no node's hostname (label
    /// `kubernetes.io/hostname`, or the one that ROOK_CUSTOM_HOSTNAME_LABEL names), a node list combined with
    /// `useAllNodes: true`, a section that selects nothing, and, in the prepare job logs, listed devices that do not
    /// exist, and filters that match nothing.
    ///
    /// # Why it matters
    /// Rook skips what it does not find. The cluster is Ready, and the OSDs are simply not there. With `useAllNodes:
    /// true` it ignores the node list, and uses the devices of all nodes according to the cluster-wide settings. A node
    /// without matching devices counts only if it is listed, or if there is no OSD at all.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes -L kubernetes.io/hostname`, `kubectl -n <ns> get cephcluster -o yaml` (`spec.storage`), and
    /// the log of `rook-ceph-osd-prepare-<node>`, container `provision`.
    ///
    /// # Fix
    /// Correct the names, lists or filters in the CephCluster; the operator then reruns the prepare jobs. Filters are
    /// regular expressions: `deviceFilter` on kernel names (`^sd[b-d]`), `devicePathFilter` on paths under `/dev`. Rook
    /// takes every empty disk that matches, so check what else does.
    ///
    /// # References
    /// Rook: CRDs/Cluster, "Storage Selection Settings"; "OSD pods are not created on my devices".
    "OSD004" "storage-selection-empty" Osd,
    needs: [Discovery, CephClusters, Nodes, OsdPods, PreparePods, DaemonDeployments, Objects, Logs],
    breaks: Selection,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("no OSDs are created for an external cluster"));
    }
    let ((object, prepare), osds) = both(both(facts.ceph_cluster(), facts.prepare_pods()), facts.osd_pods())?;
    let storage = &object.spec.storage;
    let present = by_osd(osds);
    let mut findings: Vec<Finding> = ignored_nodes(cluster, storage, &present).into_iter().collect();
    if selects_nothing(storage) && present.is_empty() && deployed(facts.daemon_deployments()?).is_empty() {
        findings.push(nothing_selected(cluster, storage, is_new(object, facts.now())));
    }
    let (unknown_nodes, gaps) = unknown_nodes(facts, storage, prepare, &present)?;
    findings.extend(node_names::finding(cluster, storage, &unknown_nodes, present.is_empty()));
    let logs =
        facts.each(short(storage, prepare, &present), |facts, pod| facts.log(&cluster.ns, &pod.name, "provision"))?;
    // Where the list of nodes is ignored, no node can match it.
    let read = logs.seen.iter().filter(|_| !is_ignored(storage));
    findings.extend(read.filter_map(|(pod, log)| on_node(cluster, storage, pod, log, &present)));
    Ok(Answered::judged(findings).blind(gaps).blind(logs.blind))
}

fn is_ignored(storage: &Storage) -> bool {
    storage.use_all_nodes && storage.nodes.iter().any(|node| node.selects())
}

/// A list that has no effect. One that selects devices shows that others were not meant.
fn ignored_nodes(cluster: &Cluster, storage: &Storage, present: &BTreeMap<i64, OsdPods<'_>>) -> Option<Finding> {
    if !storage.use_all_nodes || storage.nodes.is_empty() {
        return None;
    }
    let severity = if is_ignored(storage) { Severity::Warning } else { Severity::Info };
    let names = list(storage.nodes.iter().map(|node| &node.name));
    let object = ObjectRef::cluster(cluster);
    let summary = say!("spec.storage.nodes is ignored, as useAllNodes is true: {}", names);
    let remedy = Remedy::proved(say!(
        "set useAllNodes to false, so that the list takes effect; or remove the list, and select disks on all nodes with deviceFilter or devicePathFilter. Rook takes every empty disk that matches, so check what else does"
    ));
    // Rook no longer updates the OSDs of a node that is not listed.
    let is_listed = |osd: &OsdPods<'_>| storage.nodes.iter().any(|node| osd.node() == Some(&node.name));
    let remedy = remedy.step(match is_ignored(storage) && present.values().all(is_listed) {
        true => use_all_nodes(cluster, false).when("to use only the listed nodes").named("use-listed-nodes"),
        false => edit_cluster(cluster),
    });
    let evidence = Evidence::field(&object, "spec.storage", format!("useAllNodes: true, nodes: {names}"));
    Some(Finding::new(severity, object, summary, remedy).detail("useAllNodes").evidence([evidence]))
}

fn selects_nothing(storage: &Storage) -> bool {
    let pvcs = storage.storage_class_device_sets.iter().any(|set| set.count > 0);
    !storage.use_all_nodes && storage.nodes.is_empty() && !pvcs
}

fn use_all_nodes(cluster: &Cluster, is_set: bool) -> Command {
    patch_spec(cluster, json!({"storage": {"useAllNodes": is_set}}))
}

fn nothing_selected(cluster: &Cluster, storage: &Storage, is_young: bool) -> Finding {
    let object = ObjectRef::cluster(cluster);
    let severity = if is_young { Severity::Warning } else { Severity::Critical };
    let summary = say!("spec.storage selects nothing: no nodes, no device sets, and useAllNodes is false");
    let remedy = if storage.takes_blank_disks() || !storage.devices.is_empty() {
        Remedy::proved(say!("set useAllNodes to true, or list the nodes in spec.storage. Rook takes every empty disk that matches, so check what else does"))
            .step(use_all_nodes(cluster, true).when("to use the matching disks of all nodes").named("use-all-nodes"))
    } else {
        Remedy::guided(say!("list nodes and devices, or device sets, in spec.storage")).step(edit_cluster(cluster))
    };
    let evidence = Evidence::field(&object, "spec.storage", "useAllNodes: false, no nodes, no storageClassDeviceSets");
    Finding::new(severity, object, summary, remedy).detail("nothing").evidence([evidence])
}

/// Effect of the selection on a node with fewer OSDs than requested.
fn on_node(
    cluster: &Cluster,
    storage: &Storage,
    pod: &PodRow,
    log: &Log,
    present: &BTreeMap<i64, OsdPods<'_>>,
) -> Option<Finding> {
    let log = parse(log);
    let wanted = is_wanted(storage, pod, present);
    let unlisted = log.not_listed();
    let others = if unlisted.is_empty() { say!("none") } else { say!("{}", unlisted.join(", ")) };
    let (summary, line) = if !log.absent.is_empty() {
        let absent = list(&log.absent);
        (say!("no device on {} exactly matches a name in spec.storage: {} (found: {})", pod.node, absent, others), None)
    } else if wanted && is_nothing(&log) {
        (say!("no device on {} matches {} (other devices: {})", pod.node, selection(storage, pod), others), log.nothing)
    } else {
        return None;
    };
    let is_pattern = |device: &&str| device.contains(['[', '*', '^', '|', '$']);
    let own = storage.nodes.iter().flat_map(|node| &node.devices).chain(&storage.devices);
    let names: Vec<&str> = own.map(|device| device.name.as_str()).collect();
    let remedy = match (names.iter().find(|name| is_pattern(name)), log.absent.iter().find_map(|name| as_path(name))) {
        (Some(pattern), _) => Remedy::proved(say!(
            "put the pattern {} in deviceFilter, or list each device: a name matches only one device; the operator then reruns the job. Rook takes every empty disk that matches, so check what else does",
            pattern
        )),
        (None, Some(path)) => Remedy::proved(say!(
            "use the full path in spec.storage, {}: Rook finds a device by its kernel name (sdb), or by a link that starts with /dev/; the operator then reruns the job",
            path
        )),
        (None, None) if unlisted.iter().any(|name| name.starts_with("loop")) => Remedy::proved(say!(
            "list the loop device explicitly, as /dev/{} under devices in spec.storage: Rook never selects one through a filter or useAllDevices. Loop devices are for testing only; use real disks for data",
            listed(unlisted.iter().filter(|name| name.starts_with("loop")).copied())
        )),
        (None, None) => Remedy::proved(say!(
            "correct the list or filter in spec.storage, or remove the node; the operator then reruns the job. Rook takes every empty disk that matches, so check what else does"
        )),
    }
    .step(edit_cluster(cluster));
    let severity = if wanted { Severity::Warning } else { Severity::Info };
    let asked = Evidence::field(&ObjectRef::cluster(cluster), "spec.storage", selection(storage, pod).english());
    let finding = Finding::new(severity, ObjectRef::node(&pod.node), summary, remedy).at([Place::node(&pod.node)]);
    Some(finding.evidence([asked]).evidence(line.map(|line| quote(pod, line))))
}

/// The intended link path: `vg/lv` and `wwn-0x5000…` are found only by their paths.
fn as_path(name: &str) -> Option<String> {
    let is_id = ["ata-", "wwn-", "scsi-", "nvme-", "virtio-", "dm-name-"].iter().any(|bus| name.starts_with(bus));
    match name.split_once('/') {
        Some(("" | "dev", _)) => None,
        Some(_) => Some(format!("/dev/{name}")),
        None => is_id.then(|| format!("/dev/disk/by-id/{name}")),
    }
}

/// Nothing matched, and no requested device was skipped; OSD003 covers those.
fn is_nothing(log: &PrepareLog<'_>) -> bool {
    let is_used = log.devices.iter().any(|device| matches!(device.verdict, Verdict::Ours { .. } | Verdict::Free));
    log.nothing.is_some() && !is_used && log.asked().next().is_none()
}

/// A node's device selection: its own, or else the cluster-wide one.
fn selection(storage: &Storage, pod: &PodRow) -> Text {
    let own = storage.nodes.iter().find(|node| is_of(pod, &node.name) && node.selects());
    let (filter, path, devices) = match own {
        Some(node) => (&node.device_filter, &node.device_path_filter, &node.devices),
        None => (&storage.device_filter, &storage.device_path_filter, &storage.devices),
    };
    if !devices.is_empty() {
        say!("devices {}", list(devices.iter().map(|device| &device.name)))
    } else if !filter.is_empty() {
        say!("{}", format!("deviceFilter {filter}"))
    } else if !path.is_empty() {
        say!("{}", format!("devicePathFilter {path}"))
    } else if own.and_then(|node| node.use_all_devices).or(storage.use_all_devices) == Some(true) {
        say!("{}", "useAllDevices: true")
    } else {
        say!("no devices, filter or useAllDevices")
    }
}
