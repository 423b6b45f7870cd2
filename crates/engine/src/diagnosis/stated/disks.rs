//! The disk that a pasted log of a prepare job skips. Rook logs that as information, among the disks of the system.

use super::Found;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Source};
use crate::checks::common::log_levels::is_fault;
use crate::checks::node::pasted_error;
use crate::checks::osd::device_skipped;
use crate::checks::osd::support::own_fsid;
use crate::checks::osd::support::prepare_log::{Device, Verdict, is_partition, parse};
use crate::facts::pieces::Said;
use crate::facts::{Facts, Log, LogLine};
use crate::say;

pub(super) fn find(facts: &Facts<'_>, said: &[Said], findings: &[Found]) -> Option<Found> {
    let first = said.iter().find(|it| it.words.contains("cephosd: skipping "))?;
    let lines = Vec::from_iter(said.iter().filter(|it| it.from == first.from).map(|it| &it.words));
    let (source, cluster) = (Source::parse(&first.from), ObjectRef::cluster(facts.cluster().ok()?));
    let is_read = |(_, it): &Found| it.remedy.is_proved && it.evidence.iter().any(|it| it.source() == source);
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
    let device = devices
        .iter()
        .find(|it| matches!(it.verdict, Verdict::SomeOsd { .. }))
        .or(devices.iter().find(has_filesystem))?;
    let (summary, fix) = match &device.verdict {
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
