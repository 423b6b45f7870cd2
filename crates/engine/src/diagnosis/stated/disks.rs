//! The disk that a pasted log of a prepare job skips. Rook logs that as information, among the disks of the system.

use super::Found;
use crate::check::Basis;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Source};
use crate::checks::node::pasted_error;
use crate::checks::osd::device_skipped;
use crate::checks::osd::device_skipped::own_fsid;
use crate::cluster::osd::prepare_log::{Device, Verdict, is_partition, parse};
use crate::facts::pieces::Pieces;
use crate::facts::{Facts, Log, LogLine};
use crate::log_lines::is_fault;
use crate::say;

pub(super) fn find(facts: &Facts<'_>, pieces: &Pieces, findings: &[Found]) -> Option<Found> {
    let said = &pieces.said;
    let first = said.iter().find(|it| it.words.contains("cephosd: skipping "))?;
    let lines = Vec::from_iter(said.iter().filter(|it| it.from == first.from).map(|it| &it.words));
    let (source, cluster) = (Source::parse(&first.from), ObjectRef::cluster(facts.cluster().ok()?));
    let is_read =
        |(_, it): &Found| it.remedy.basis == Basis::Tested && it.evidence.iter().any(|it| it.source() == source);
    if findings.iter().any(is_read) {
        return None;
    }
    if let Some(line) = lines.iter().find(|it| it.contains(" a different ceph cluster ")) {
        let evidence = Evidence::new(source, "", line.trim());
        let own =
            facts.ceph_status().ok().map(|it| &it.fsid).filter(|own| line.contains(&format!("cluster \"{own}\"")));
        let Some(own) = own else {
            return Some((&pasted_error::CHECK, pasted_error::finding(&cluster, vec![evidence])?));
        };
        let finding =
            Finding::warning(cluster, own_fsid::wrong(own), own_fsid::remedy(facts, own).ok()?).detail("fsid");
        return Some((
            &device_skipped::CHECK,
            finding.evidence([evidence, Evidence::ceph("status", format!("fsid {own}"))]),
        ));
    }
    if lines.iter().any(|it| is_fault(it)) {
        return None;
    }
    // The lines of a log are the newest first.
    let log = Log { lines: lines.into_iter().rev().map(|it| LogLine { at: None, text: it.clone() }).collect() };
    let mut devices = parse(&log).devices;
    // These are mapped volumes.
    devices.retain(|it| !["rbd", "nbd"].iter().any(|kind| it.name.starts_with(kind)));
    if devices.iter().any(|it| matches!(it.verdict, Verdict::Free | Verdict::Ours { .. })) {
        return None;
    }
    let has_filesystem = |it: &&Device<'_>| {
        matches!(&it.verdict, Verdict::Filesystem(kind) if kind != "swap") && !is_partition(&it.name)
    };
    let is_rejected_disk = |it: &&Device<'_>| {
        let is_disk = ["sd", "vd", "xvd", "nvme"].iter().any(|kind| it.name.starts_with(kind));
        // Any other reason is also that of a system disk.
        let is_small = matches!(&it.verdict, Verdict::Rejected(why) if why.iter().all(|it| it.contains("(<5GB)")));
        (is_small || matches!(it.verdict, Verdict::Removable { .. })) && is_disk && !is_partition(&it.name)
    };
    let device = devices
        .iter()
        .find(|it| matches!(it.verdict, Verdict::SomeOsd { .. }))
        .or(devices.iter().find(has_filesystem))
        .or(devices.iter().find(is_rejected_disk))?;
    // A paste can hold the disks of several hosts.
    let mut rows = said.iter().filter_map(|it| is_large_and_removable(&it.words, &device.name)).peekable();
    let is_its_node =
        |host: &String| ['-', '.'].iter().any(|end| first.from.contains(&format!("-prepare-{host}{end}")));
    let is_removable = pieces.lsblk_hosts.iter().all(is_its_node) && rows.peek().is_some() && rows.all(|it| it);
    let (summary, fix) = match &device.verdict {
        Verdict::Rejected(_) if is_removable => (
            say!("Rook skips disk {} as too small, because the kernel marks it as removable", device.name),
            device_skipped::way_out(&Verdict::Removable { gb: 0 }),
        ),
        Verdict::Rejected(_) | Verdict::Removable { .. } => (
            say!("Rook skips disk {}: {}", device.name, device_skipped::reason(&device.verdict)),
            say!("if it is meant for Ceph, check its size and whether it is removable (RM) with lsblk"),
        ),
        Verdict::Filesystem(kind) => (
            say!("Rook skips disk {}, as it has a signature of {}", device.name, kind),
            say!("if it is meant for Ceph, find out what uses it: Rook takes only empty disks"),
        ),
        _ => (
            say!("Rook skips disk {}, as it holds an existing OSD, of this cluster or of an earlier one", device.name),
            say!(
                "look for its UUID in `ceph osd dump`. If it is there, the OSD is this cluster's: leave the disk as it is"
            ),
        ),
    };
    let finding = Finding::warning(cluster, summary, Remedy::proved(fix)).detail(&device.name).inferred();
    Some((&device_skipped::CHECK, finding.evidence([Evidence::new(source, "", device.line.text.trim())])))
}

/// Whether `lsblk` shows the disk as removable and over 5 GB: `sdb 8:16 1 1.8T 0 disk`. `None` for any other row.
fn is_large_and_removable(row: &str, disk: &str) -> Option<bool> {
    let [name, _, removable @ ("0" | "1"), size, _, "disk", ..] = Vec::from_iter(row.split_whitespace())[..] else {
        return None;
    };
    let gb = size.strip_suffix('G').and_then(|it| it.parse::<f64>().ok());
    // `lsblk -b` prints bytes.
    let gb = gb.or(size.parse().ok().map(|bytes: f64| bytes / 1e9));
    (name == disk).then(|| removable == "1" && (size.ends_with('T') || gb.is_some_and(|it| it > 5.0)))
}
