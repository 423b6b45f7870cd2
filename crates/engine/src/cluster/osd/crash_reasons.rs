//! Reasons an OSD does not start, from the failed container's last log lines.

use crate::facts::{Log, LogLine};
use crate::knowledge::{Failure, Step};

/// The failure of a search that counts only where the search was over all disks, and listed none.
const UNLISTED: &str = "unlisted";

/// A search for the disk that failed, which is not a disk that is gone.
fn failed_search<'l>(lines: &[&'l LogLine]) -> Option<(&'static Failure, &'l LogLine)> {
    // Asked for the one disk that it had, it answers `{}` for every disk that is gone or is no OSD.
    let of_all = |line: &&&LogLine| {
        let (_, disks) = line.text.split_once("ceph-volume raw list").unwrap_or_default();
        disks.split_whitespace().count() != 1
    };
    let search = lines.iter().position(|line| line.text.contains("+ ceph-volume raw list"));
    let is_of_all = search.and_then(|at| lines.get(at)).filter(of_all).is_some();
    let empty = lines[..search.unwrap_or(0)].iter().any(|line| line.text.trim() == "{}") && is_of_all;
    first_told(Step::DiskSearch.failures().filter(|failure| empty || failure.name != UNLISTED), lines)
}

/// The first of these reasons found in a line: later messages often result from earlier ones.
pub(crate) fn first_told<'l>(
    mut failures: impl Iterator<Item = &'static Failure>,
    lines: &[&'l LogLine],
) -> Option<(&'static Failure, &'l LogLine)> {
    failures.find_map(|failure| Some((failure, *lines.iter().find(|line| failure.is_in(&line.text))?)))
}

/// The reason and the log line that shows it.
pub(crate) fn reason(log: &Log) -> Option<(&'static Failure, &LogLine)> {
    // A disk that was renamed is looked for and found; what comes after that counts.
    let lines = log.lines.iter().rev().take_while(|line| !line.text.trim_start().starts_with("found device: /"));
    let lines: Vec<&LogLine> = lines.collect();
    failed_search(&lines).or_else(|| first_told(Step::OsdStart.failures(), &lines))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_particular_reason_goes_first() {
        for (lines, why) in [
            (&["_txc_add_transaction error (28) No space left on device not handled", "ceph_abort"][..], "full"),
            (
                &["auth: failed to load keyring: (5) Input/output error", "monclient: keyring not found"],
                "reject its key",
            ),
            (&["found device: '", "no disk found with OSD ID 5"], "disk is gone"),
            (&["no disk found with OSD ID 5", "found device: /dev/sdb", "OSD id 3 != my id 5"], "another OSD"),
            (&["OSD id 3 != my id 5"], "another OSD"),
            (&["+ ceph-volume raw list /dev/sda /dev/sdb", "{}", "no disk found with OSD ID 5"], "lists no OSD at all"),
            (&["+ ceph-volume raw list /dev/sda", "{", "}", "no disk found with OSD ID 5"], "disk is gone"),
            (&["stderr: failed to read label for /dev/vg/lv: (5) Input/output error"], "I/O error"),
            (&["stderr: failed to read label for /dev/vg/lv: (2) No such file or directory"], "disk is gone"),
            (&["** ERROR: osd init failed: (5) Input/output error"], "fails to read"),
        ] {
            let lines = lines.iter().map(|text| LogLine { at: None, text: (*text).to_owned() });
            let log = Log { lines: lines.collect() };
            let (reason, _) = reason(&log).unwrap();
            assert!(reason.why().english().contains(why), "{why}");
        }
        assert!(reason(&Log::default()).is_none());
    }
}
