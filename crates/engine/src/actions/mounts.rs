//! Whether mounts outlive the pod of a CSI node plugin. The kernel's own do; ceph-fuse and rbd-nbd are processes in
//! that pod, and what they mounted is lost to its users when the pod goes. Only proof counts.

use std::collections::BTreeSet;

use crate::check::Text;
use crate::checks::node::kernel_too_old::QUOTAS;
use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::{CsiNode, PersistentVolume, Pod, PodSpec, StorageClass};
use crate::products::version::minor;
use crate::reads::complete;
use crate::say;

pub(super) enum Mounts {
    Survive,
    Hang(Text),
    /// It is not known whether a volume is mounted, or how.
    MayHang(Text),
}

/// Why the mounts of a node may not outlive this pod. `None` if they do.
pub fn at_risk(facts: &Facts<'_>, pod: &Pod, node: &str, driver: &str) -> Result<Option<Text>, Gap> {
    if !pod.spec.host_network {
        return Ok(Some(off_host_network()));
    }
    Ok(match of(facts, &pod.spec, Some(node), driver)? {
        Mounts::Survive => None,
        Mounts::Hang(why) | Mounts::MayHang(why) => Some(why),
    })
}

fn off_host_network() -> Text {
    say!("the pod is not on the host network: when it exits, kernel mounts lose their network")
}

/// The mounts of one node, or of all.
pub(super) fn of(facts: &Facts<'_>, plugin: &PodSpec, node: Option<&str>, driver: &str) -> Result<Mounts, Gap> {
    // NFS is mounted by the kernel, and by nothing else.
    if driver.ends_with("nfs.csi.ceph.com") && plugin.host_network {
        return Ok(Mounts::Survive);
    }
    let (attached, nodes) = both(attached(facts, node, driver), facts.nodes())?;
    let (volumes, classes) = both(facts.list::<PersistentVolume>(None, Select::all()), facts.storage_classes())?;
    let of_driver = |volume: &&PersistentVolume| volume.spec.csi.driver == driver;
    let here: Vec<&PersistentVolume> = match &attached {
        Some(names) => volumes.iter().filter(|volume| names.contains(volume.metadata.name.as_str())).collect(),
        None => volumes.iter().filter(of_driver).collect(),
    };
    let found: BTreeSet<&str> = here.iter().map(|volume| volume.metadata.name.as_str()).collect();
    if let Some(name) = attached.iter().flatten().find(|name| !found.contains(**name)) {
        return Ok(Mounts::MayHang(say!("PersistentVolume {} is attached there but cannot be found", name)));
    }
    let hang = if attached.is_some() { Mounts::Hang } else { Mounts::MayHang };
    if !plugin.host_network && !here.is_empty() {
        return Ok(hang(off_host_network()));
    }
    let nodes = nodes.iter().filter(|row| node.is_none_or(|it| row.name == it));
    let oldest = nodes.min_by_key(|row| minor(&row.kernel));
    let unmounted = facts.fresh().each(here.iter().filter(|it| is_served_by_plugin(it)), |facts, it| {
        let pods = users(facts, it, node)?;
        let waiting = complete(facts.each(pods, |facts, pod| waits_for_plugin(facts, pod, driver))?)?;
        Ok(!waiting.is_empty() && waiting.iter().all(|(_, waits)| *waits))
    })?;
    let is_unmounted = |volume: &PersistentVolume| {
        unmounted.seen.iter().any(|(it, is_unmounted)| *is_unmounted && it.metadata.name == volume.metadata.name)
    };
    let in_pod = here.iter().filter(|it| !is_unmounted(it)).find_map(|volume| {
        let class = classes.iter().find(|class| class.metadata.name == volume.spec.storage_class_name);
        let why = not_by_kernel(volume, class).or_else(|| without_kernel_client(volume, driver, plugin, oldest))?;
        Some(if is_served_by_plugin(volume) { hang(why) } else { Mounts::MayHang(why) })
    });
    Ok(in_pod.unwrap_or(Mounts::Survive))
}

fn is_served_by_plugin(volume: &PersistentVolume) -> bool {
    volume.spec.csi.volume_attributes.get("mounter").is_some_and(|it| ["fuse", "rbd-nbd"].contains(&it.as_str()))
}

/// A pod that has never run may have its mounts already, unless its node has no plugin that the kubelet could ask.
fn waits_for_plugin(facts: &Facts<'_>, pod: &Pod, driver: &str) -> Result<bool, Gap> {
    if !pod.is_starting() || pod.has_sandbox() || pod.statuses().any(|it| it.restart_count > 0) {
        return Ok(false);
    }
    let node = pod.spec.node_name.as_str();
    if node.is_empty() {
        return Ok(true);
    }
    let (csi_node, (plugins, rows)) = both(facts.object::<CsiNode>("", node), both(plugins(facts), facts.csi_pods()))?;
    let is_unregistered = csi_node.is_some_and(|it| it.spec.drivers.iter().all(|it| it.name != driver));
    let own = Vec::from_iter(plugins.iter().filter(|it| it.is_node_plugin() && it.driver() == driver));
    let mut here = rows.iter().filter(|row| row.node == node && own.iter().any(|it| it.owns(row)));
    Ok(is_unregistered || (!own.is_empty() && here.all(|row| row.is_starting())))
}

/// The pods on one node, or on all, that use a volume and have not finished.
fn users<'s>(facts: &Facts<'s>, volume: &PersistentVolume, node: Option<&str>) -> Result<Vec<&'s Pod>, Gap> {
    let pvc = &volume.spec.claim_ref;
    if pvc.namespace.is_empty() {
        return Ok(Vec::new());
    }
    let pods = facts.list::<Pod>(Some(&pvc.namespace), Select::all())?.iter();
    let here = pods.filter(|it| node.is_none_or(|node| it.spec.node_name == node));
    let unfinished = here.filter(|it| !["Succeeded", "Failed"].contains(&it.status.phase.as_str()));
    Ok(unfinished.filter(|it| it.claims().any(|name| name == pvc.name)).collect())
}

/// The pods whose mounts would hang, as `namespace/name`.
pub(super) fn dependent_pods(facts: &Facts<'_>, node: Option<&str>, driver: &str) -> Result<Vec<String>, Gap> {
    let volumes = facts.list::<PersistentVolume>(None, Select::all())?.iter();
    let served = volumes.filter(|it| it.spec.csi.driver == driver && is_served_by_plugin(it));
    let pods = facts.each(served, |facts, it| users(facts, it, node))?.seen.into_iter().flat_map(|(_, it)| it);
    let waiting = complete(facts.each(pods, |facts, pod| waits_for_plugin(facts, pod, driver))?)?;
    let mounting = waiting.into_iter().filter(|(_, waits)| !waits);
    Ok(mounting.map(|(it, _)| format!("{}/{}", it.metadata.namespace, it.metadata.name)).collect())
}

/// The volumes of a driver that are attached to a node. None where drivers attach without saying so, and any volume
/// may be mounted anywhere.
fn attached<'s>(facts: &Facts<'s>, node: Option<&str>, driver: &str) -> Result<Option<BTreeSet<&'s str>>, Gap> {
    let (drivers, rows) = both(facts.csi_driver_objects(), facts.attachments())?;
    let object = drivers.iter().find(|object| object.metadata.name == driver);
    if !object.is_some_and(|object| object.spec.attach_required.unwrap_or(true)) {
        return Ok(None);
    }
    let here = rows.iter().filter(|row| node.is_none_or(|it| row.node == it) && row.attacher == driver);
    Ok(Some(here.map(|row| row.volume.as_str()).collect()))
}

/// Why this volume is not known to be kernel-mounted, based on its settings and its class.
fn not_by_kernel(volume: &PersistentVolume, class: Option<&StorageClass>) -> Option<Text> {
    let name = &volume.metadata.name;
    let attributes = &volume.spec.csi.volume_attributes;
    if attributes.is_empty() {
        return Some(say!("PersistentVolume {} does not specify how it is mounted", name));
    }
    let asked = |key: &str| [Some(attributes), class.map(|class| &class.parameters)].map(|from| from?.get(key));
    let mounter =
        asked("mounter").into_iter().flatten().find(|mounter| !["", "rbd", "kernel"].contains(&mounter.as_str()));
    if let Some(mounter) = mounter {
        return Some(say!("PersistentVolume {} is mounted with {}", name, mounter));
    }
    let falls_back = asked("tryOtherMounters").into_iter().flatten().any(|value| value != "false");
    falls_back.then(|| say!("PersistentVolume {} may be mounted with rbd-nbd (tryOtherMounters)", name))
}

/// CephFS is mounted with ceph-fuse if the kernel does not enforce its quotas, unless the plugin is configured otherwise.
fn without_kernel_client(
    volume: &PersistentVolume,
    driver: &str,
    plugin: &PodSpec,
    node: Option<&NodeRow>,
) -> Option<Text> {
    let forced = plugin.containers.iter().any(|container| container.flag("--forcecephkernelclient") == Some("true"));
    let kernel = node.and_then(|node| minor(&node.kernel));
    if !driver.ends_with("cephfs.csi.ceph.com") || forced || kernel.is_some_and(|kernel| kernel >= QUOTAS) {
        return None;
    }
    let name = &volume.metadata.name;
    Some(match node {
        Some(node) => say!(
            "PersistentVolume {} may be mounted with ceph-fuse: the node's kernel is {}, and CephFS needs 4.17 or later",
            name,
            node.kernel
        ),
        None => say!(
            "PersistentVolume {} may be mounted with ceph-fuse: the node's kernel is unknown, and CephFS needs 4.17 or later",
            name
        ),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn volume(attributes: Value) -> PersistentVolume {
        let csi = json!({"driver": "rook-ceph.rbd.csi.ceph.com", "volumeAttributes": attributes});
        serde_json::from_value(json!({"metadata": {"name": "v"}, "spec": {"csi": csi}})).unwrap()
    }

    #[test]
    fn only_proof_that_the_kernel_mounts_counts() {
        let class = |parameters: Value| -> StorageClass {
            serde_json::from_value(json!({"provisioner": "x", "parameters": parameters})).unwrap()
        };
        for (attributes, parameters, proven) in [
            (json!({"pool": "a"}), json!({}), true),
            (json!({"pool": "a", "mounter": "rbd"}), json!({"mounter": ""}), true),
            (json!({"pool": "a", "mounter": "kernel", "tryOtherMounters": "false"}), json!({}), true),
            (json!({"pool": "a", "mounter": "rbd-nbd"}), json!({}), false),
            (json!({"pool": "a"}), json!({"mounter": "rbd-nbd"}), false),
            (json!({"fsName": "a", "mounter": "fuse"}), json!({}), false),
            (json!({"pool": "a", "mounter": "what"}), json!({}), false),
            (json!({"pool": "a", "tryOtherMounters": "true"}), json!({}), false),
            (json!({"pool": "a"}), json!({"tryOtherMounters": "true"}), false),
            (json!({}), json!({}), false),
        ] {
            let found = not_by_kernel(&volume(attributes.clone()), Some(&class(parameters.clone())));
            assert_eq!(found.is_none(), proven, "{attributes} {parameters}: {found:?}");
        }
        assert!(not_by_kernel(&volume(json!({"pool": "a"})), None).is_none());
    }

    #[test]
    fn cephfs_needs_a_kernel_that_keeps_quotas_or_a_plugin_that_insists() {
        let plugin = |args: &[&str]| -> Pod {
            serde_json::from_value(json!({"spec": {"containers": [{"name": "csi-cephfsplugin", "args": args}]}}))
                .unwrap()
        };
        let node = |kernel: &str| NodeRow {
            name: "w1".into(),
            status: "Ready".into(),
            roles: String::new(),
            version: String::new(),
            address: String::new(),
            kernel: kernel.into(),
        };
        let (old, new, unknown) = (node("4.15.0-112-generic"), node("5.15.0"), node(""));
        let (plain, forced) = (plugin(&["--type=cephfs"]), plugin(&["--forcecephkernelclient=true"]));
        let cephfs = "rook-ceph.cephfs.csi.ceph.com";
        for (driver, plugin, node, proven) in [
            (cephfs, &plain, Some(&new), true),
            (cephfs, &forced, Some(&old), true),
            (cephfs, &plain, Some(&old), false),
            (cephfs, &plain, Some(&unknown), false),
            (cephfs, &plain, None, false),
            (cephfs, &plugin(&["--forcecephkernelclient=false"]), Some(&old), false),
            ("rook-ceph.rbd.csi.ceph.com", &plain, Some(&old), true),
        ] {
            let found = without_kernel_client(&volume(json!({})), driver, &plugin.spec, node);
            assert_eq!(found.is_none(), proven, "{driver} {node:?}: {found:?}");
        }
    }
}
