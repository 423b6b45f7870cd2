//! The messages that show the disk of an OSD to be dead, where its node cannot show that.

use super::replacement::Disk;
use crate::checks::osd::osd_crashing::failure_of;
use crate::cluster::osd::by_osd;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::objects::kube::Pod;

/// An I/O error of any other code may be of the system disk.
const BLUESTORE: &[&str] = &["bdev", "bluestore", "bluefs", "osd init failed", "failed to read label"];
/// Not a device that is busy, or that the OSD may not open.
const ABSENT: &[&str] = &["with osd_fsid", "no disk found", "(2) No such file"];

/// A plain device that is not found may only have another name.
pub(crate) fn by_message(
    facts: &Facts<'_>,
    row: &PodRow,
    pod: &Pod,
    is_plain: bool,
) -> Result<Option<Disk<'static>>, Gap> {
    // Several OSDs that fail at once have another cause than their disks.
    if !by_osd(facts.osd_pods()?).values().all(|osd| osd.is_well() || osd.rows.contains(&row)) {
        return Ok(None);
    }
    let Some((failure, line)) = failure_of(facts, row, pod)? else {
        return Ok((!is_plain && lacks_local_device(facts, pod)?).then_some(Disk::Missing));
    };
    let has = |words: &[&str]| words.iter().any(|it| line.text.contains(it));
    Ok(match &*failure.name {
        "unreadable" if has(BLUESTORE) => Some(Disk::Unreadable),
        "missing" if has(ABSENT) && !is_plain => Some(Disk::Missing),
        _ => None,
    })
}

/// The kubelet does not find the path of a local PV, and so has started no container.
fn lacks_local_device(facts: &Facts<'_>, pod: &Pod) -> Result<bool, Gap> {
    if pod.statuses().any(|it| it.state.running.is_some() || it.terminated().is_some()) {
        return Ok(false);
    }
    let events =
        facts.cluster_events()?.iter().filter(|it| it.is_about("Pod", &pod.metadata.namespace, &pod.metadata.name));
    let newest = events.filter(|it| it.reason == "FailedMapVolume").max_by_key(|it| it.last_seen());
    Ok(newest.is_some_and(|it| it.message.contains("EvalHostSymlinks") && it.message.contains("no such file")))
}
