//! Device filters and names in a CephCluster that match no disk on any node (`pkg/daemon/ceph/osd/daemon.go`).

use regex::Regex;

use super::fields::is_open;
use super::files::Files;
use super::{Answer, Reason};
use crate::checks::osd::storage_selection_empty::CHECK;
use crate::lang::Text;
use crate::say;

type Test = fn(&str) -> Option<Text>;

const FIELDS: [(&str, Test); 3] =
    [("deviceFilter", name_filter), ("devicePathFilter", path_filter), ("devices/*/name", device_name)];

pub(super) fn check(files: &Files, answer: &mut Answer) {
    for cluster in files.of_kind("CephCluster") {
        for (field, test) in FIELDS {
            let pointers =
                ["/spec/storage", "/spec/storage/nodes/*"].map(|it| cluster.matching(&format!("{it}/{field}")));
            for pointer in pointers.concat() {
                let (check, spot) = (Some((CHECK.code, CHECK.name)), Some(cluster.spot(&pointer)));
                let is_reported = answer.reasons.iter().any(|it| it.check == check && it.spot == spot);
                let fault = Some(cluster.text_at(&pointer)).filter(|it| !is_open(it) && !is_reported).and_then(test);
                answer.reasons.extend(fault.map(|summary| Reason { check, ..Reason::at(cluster, &pointer, summary) }));
            }
        }
    }
}

fn name_filter(filter: &str) -> Option<Text> {
    let is_of_paths = filter.split('|').all(|it| it.contains("/dev/") || it.contains("disk/by-"));
    invalid(filter).or(is_of_paths.then(|| {
        say!(
            "deviceFilter is matched against kernel names such as sdb, so {} selects nothing: use devicePathFilter",
            filter
        )
    }))
}

fn path_filter(filter: &str) -> Option<Text> {
    let is_of_name =
        |it: &str| it.strip_prefix('^').is_some_and(|it| it.starts_with(|c: char| c.is_ascii_alphabetic()));
    invalid(filter).or(filter.split('|').all(is_of_name).then(|| {
        say!("devicePathFilter is matched against paths that begin with /dev/, so {} selects nothing", filter)
    }))
}

/// Go takes braces and some escapes that this engine rejects.
fn invalid(filter: &str) -> Option<Text> {
    (!filter.contains(['{', '\\']) && Regex::new(filter).is_err())
        .then(|| say!("{} is not a valid regular expression", filter))
}

fn device_name(name: &str) -> Option<Text> {
    let is_id = ["ata-", "wwn-", "scsi-", "nvme-", "virtio-"].iter().any(|bus| name.starts_with(bus));
    if name.contains(['[', '*', '^', '|']) {
        Some(say!("the name of a device is not a pattern: put {} in deviceFilter or devicePathFilter", name))
    } else {
        is_id.then(|| say!("Rook finds this device only by its full path: /dev/disk/by-id/{}", name))
    }
}
