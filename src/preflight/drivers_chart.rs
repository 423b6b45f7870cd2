//! The ceph-csi-drivers chart, which creates the CSI drivers as of Rook 1.20, and the classes that need these drivers.

use super::Reason;
use super::fields::is_open;
use super::files::{Files, Manifest};
use super::releases::Release;
use crate::lang::listed;
use crate::products::ceph_csi::family;
use crate::products::charts::Chart;
use crate::products::version::parse_version;
use crate::say;

#[derive(Debug)]
pub(super) struct Driver {
    name: String,
    has_snapshotter: bool,
}

/// The drivers that the releases create. `None` if no release decides that, or values of one were not read.
pub(super) fn drivers(releases: &[Release]) -> Option<Vec<Driver>> {
    let (deciding, drivers): (Vec<_>, Vec<_>) = releases.iter().filter_map(|it| Some((it, created_by(it)?))).unzip();
    (!deciding.is_empty() && deciding.iter().all(|it| it.is_complete)).then(|| drivers.into_iter().flatten().collect())
}

/// This chart's default names lack the prefix that Rook's StorageClasses have, and its RBD driver takes no snapshots.
fn created_by(release: &Release) -> Option<Vec<Driver>> {
    let values = release.values().object;
    let (drivers, csi) = (&values["drivers"], &values["csi"]);
    let families = [
        ("rbd", "enableRbdDriver", "enableRBDSnapshotter"),
        ("cephfs", "enableCephfsDriver", "enableCephfsSnapshotter"),
    ];
    match release.chart {
        Chart::Drivers => {
            let driver = |(it, ..): (&str, _, _)| Driver {
                name: drivers[it]["name"].as_str().map_or_else(|| format!("{it}.csi.ceph.com"), str::to_owned),
                has_snapshotter: drivers[it]["snapshotPolicy"].as_str().map_or(it != "rbd", |it| it != "none"),
            };
            Some(families.into_iter().filter(|(it, ..)| drivers[it]["enabled"] != false).map(driver).collect())
        }
        Chart::Operator if parse_version(&release.version)? < (1, 20, 0) && csi["disableCsiDriver"] != "true" => {
            let prefix = csi["csiDriverNamePrefix"].as_str().filter(|it| !it.is_empty());
            let prefix = prefix.or(Some(release.namespace.as_str()).filter(|it| !it.is_empty()))?;
            let driver = |(it, _, snapshotter): (&str, _, &str)| Driver {
                name: format!("{prefix}.{it}.csi.ceph.com"),
                has_snapshotter: csi[snapshotter] != false,
            };
            Some(families.into_iter().filter(|(_, key, _)| csi[key] != false).map(driver).collect())
        }
        Chart::Operator | Chart::Cluster => None,
    }
}

/// StorageClasses and VolumeSnapshotClasses that no driver would serve.
pub(super) fn unserved(files: &Files) -> Vec<Reason> {
    let Some(drivers) = &files.drivers else { return Vec::new() };
    let resources = files.of_kind("Driver").map(Manifest::name);
    let names: Vec<&str> = drivers.iter().map(|it| it.name.as_str()).chain(resources).collect();
    let fault = |class: &Manifest| {
        let pointer = match class.kind() {
            "StorageClass" => "/provisioner",
            "VolumeSnapshotClass" => "/driver",
            _ => return None,
        };
        let (kind, name) = (class.kind(), class.text_at(pointer));
        family(name).filter(|it| ["rbd", "cephfs"].contains(it) && !is_open(name))?;
        let summary = if names.iter().all(|it| *it != name && !is_open(it)) {
            say!("{} {} needs the driver {}, but the values create {}", kind, class.name(), name, listed(names.clone()))
        } else {
            drivers.iter().find(|it| it.name == name && !it.has_snapshotter && pointer == "/driver")?;
            say!(
                "{} {} will take no snapshots: the driver {} has no csi-snapshotter. In the chart ceph-csi-drivers, set its snapshotPolicy to volumeSnapshot",
                kind,
                class.name(),
                name
            )
        };
        Some(Reason::at(class, pointer, summary))
    };
    files.manifests.iter().chain(&files.chart_defaults).filter_map(fault).collect()
}
