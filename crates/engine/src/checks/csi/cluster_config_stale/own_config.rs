//! The file that points drivers without Rook to Ceph. It is only ever written manually.

use std::collections::BTreeSet;

use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::cluster_config_stale::{by_id, of_id, unusable};
use crate::checks::csi::edit;
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::config::{Entry, entries};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::names::class_objects;
use crate::facts::{Facts, Gap, kinds, masked};
use crate::lang::listed;
use crate::objects::address::is_masked_name;
use crate::objects::kube::{ConfigMap, StorageClass};
use crate::say;
use crate::shell::Command;

/// Where ceph-csi looks for the file, and what it is called there (`internal/util/csiconfig.go`).
const DIRECTORY: &str = "/etc/ceph-csi-config";
const KEY: &str = "config.json";

pub(crate) fn judged(facts: &Facts<'_>, plugins: &[Plugin<'_>]) -> Result<Answered, Gap> {
    let ns = &facts.cluster()?.ns;
    let names: BTreeSet<&str> = plugins.iter().filter_map(|plugin| mounted(plugin)).collect();
    let maps = facts.each(names, |facts, name| facts.object::<ConfigMap>(ns, name))?;
    let classes = ceph_classes(facts)?;
    let (mut findings, mut gaps) = (Vec::new(), maps.blind);
    for (name, map) in maps.seen {
        let object = ObjectRef::new(kinds::CONFIG_MAP, ns, name);
        let readers = plugins.iter().filter(|plugin| mounted(plugin) == Some(name));
        let drivers: BTreeSet<&str> = readers.map(Plugin::driver).collect();
        let classes = classes.values().copied().filter(|class| drivers.contains(class.provisioner.as_str()));
        let is_hidden = || map.and_then(|map| map.data.get(KEY)).is_some_and(|text| is_masked_name(text));
        match entries(map, KEY) {
            Ok(entries) => findings.extend(of_classes(&object, &entries, classes)),
            Err(_) if is_hidden() => gaps.push(masked(kinds::CONFIG_MAP, ns, name)),
            Err(why) => findings.push(unusable(object.clone(), KEY, map, &why, remedy(&object))),
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The ConfigMap that a plugin reads the file from.
fn mounted<'s>(plugin: &Plugin<'s>) -> Option<&'s str> {
    let spec = &plugin.template.spec;
    let mut mounts = spec.containers.iter().flat_map(|container| &container.volume_mounts);
    let mount = mounts.find(|mount| mount.mount_path.trim_end_matches('/') == DIRECTORY)?;
    let volume = spec.volumes.iter().find(|volume| volume.name == mount.name)?;
    volume.config_map.as_ref().map(|map| map.name.as_str())
}

fn remedy(object: &ObjectRef) -> Remedy {
    let (ns, name) = (&object.namespace, &object.name);
    Remedy::proved(say!(
        "write {} in {}: a list with one entry per Ceph cluster, with its fsid as clusterID and its monitor addresses, such as 192.0.2.1:6789, as monitors. With Helm, this is csiConfig in the chart values. Running pods pick it up automatically within minutes",
        KEY,
        object
    ))
    .step(Command::reads("ceph mon dump").on_external_ceph().when("for the fsid and the monitors"))
    .step(edit("configmap", ns, name).when("without Helm"))
}

/// Classes whose clusterID maps to no monitors, by that ID.
fn of_classes<'c>(
    object: &ObjectRef,
    entries: &[Entry],
    classes: impl Iterator<Item = &'c StorageClass>,
) -> Vec<Finding> {
    let finding = |(id, classes): (&str, Vec<&StorageClass>)| {
        let names = listed(class_objects(classes.iter().copied()));
        let (summary, seen) = match entries.iter().find(|entry| entry.id == id) {
            None if entries.iter().any(|entry| is_masked_name(&entry.id)) => return None,
            None => {
                let known = listed(entries.iter().map(|entry| &entry.id));
                let summary = say!("{} has clusterID {}, which {} has no entry for", names, id, object);
                (summary, format!("clusterIDs: {}", say!("{}", known).english()))
            }
            Some(entry) if entry.monitors.iter().any(|monitor| !is_left_open(monitor)) => return None,
            Some(entry) => {
                let summary = say!("{} lists no monitor for Ceph cluster {}, which {} references", object, id, names);
                (summary, format!("monitors: {:?}", entry.monitors))
            }
        };
        let seen = Evidence::field(object, format!("data.{KEY}"), seen);
        Some(of_id(id, &classes, summary, remedy(object))?.also([object.clone()]).evidence([seen]))
    };
    by_id(classes).into_iter().filter(|(id, _)| !is_masked_name(id)).filter_map(finding).collect()
}

/// Nothing, or still what the example of ceph-csi has there (`deploy/csi-config-map-sample.yaml`): `<MONValue1>`.
fn is_left_open(monitor: &str) -> bool {
    monitor.trim().is_empty() || monitor.starts_with("<MONValue")
}
