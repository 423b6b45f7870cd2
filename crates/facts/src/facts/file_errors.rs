//! A program's messages about files it cannot use and about a Ceph it talks to directly: all that is read from an
//! application's log.
//!
//! The rest of it is its owner's, and says little about the storage below.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use jiff::Timestamp;

use crate::withhold::{FILE_ERRORS, excerpt};

/// The file of a capture that holds them, beside the logs of the container.
pub fn name(previous: bool) -> &'static str {
    if previous { "previous-file-errors.log" } else { "current-file-errors.log" }
}

/// Logged by MySQL at each start for a directory that it skips.
const HARMLESS: &str = "Invalid (old?) table or database name";
/// Only a run's last log lines explain its exit.
const LAST: usize = 40;

/// The [`excerpt`] of each line that names such an error at the end of a log. After some of them the program went on, and failed
/// at something else. Of an object gateway, its last requests.
pub fn of(log: &[u8]) -> Vec<u8> {
    if let Some(requests) = super::access_log::summarize(log) {
        return requests;
    }
    let lines: Vec<&[u8]> = log.split_inclusive(|&byte| byte == b'\n').collect();
    let end = &lines[lines.len().saturating_sub(LAST)..];
    let telling = end.iter().enumerate().filter(|(at, line)| tells(line) && !went_on(&end[at + 1..]));
    telling.flat_map(|(_, line)| trimmed(&String::from_utf8_lossy(line)).into_bytes()).collect()
}

/// The kubelet's timestamp stays.
fn trimmed(line: &str) -> String {
    match line.trim_end().split_once(' ').filter(|(stamp, _)| stamp.parse::<Timestamp>().is_ok()) {
        Some((stamp, message)) => format!("{stamp} {}\n", excerpt(message)),
        None => format!("{}\n", excerpt(line.trim_end())),
    }
}

fn tells(line: &[u8]) -> bool {
    static FINDER: LazyLock<Option<AhoCorasick>> =
        LazyLock::new(|| AhoCorasick::builder().ascii_case_insensitive(true).build(FILE_ERRORS).ok());
    FINDER.as_ref().is_some_and(|finder| finder.is_match(line)) && !String::from_utf8_lossy(line).contains(HARMLESS)
}

/// Whether something else failed after the program had gone on.
fn went_on(after: &[&[u8]]) -> bool {
    let fails = |line: &&&[u8]| {
        let line = String::from_utf8_lossy(line).to_lowercase();
        ["error", "fatal", "panic", "emerg"].iter().any(|word| line.contains(word))
    };
    // The timestamp precedes the message.
    let is_blank = |line: &[u8]| line.splitn(2, |&byte| byte == b' ').nth(1).unwrap_or(line).trim_ascii().is_empty();
    let said = after.iter().filter(|line| !is_blank(line));
    said.skip_while(fails).any(|line| !tells(line) && fails(&line))
}

#[cfg(test)]
mod tests {
    use super::of;

    #[test]
    fn what_a_program_gets_over_is_left_out() {
        let run = |lines: &[&str]| of(lines.join("\n").as_bytes()).len();
        let denied = "open /prometheus/queries.active: permission denied";
        assert!(
            run(&["starts", denied, "panic: Unable to create mmap-ed active query log", "goroutine 1 [running]:"]) > 0
        );
        assert_eq!(
            run(&["WARNING: /var/www/html is not empty!", "Complete!", "Configuration error: No MPM loaded."]),
            0
        );
    }

    #[test]
    fn only_what_is_said_of_files_is_kept() {
        let log = b"2024-07-09T07:00:00Z user=anna logs in\n2024-07-09T07:00:01Z mkdir: cannot create directory '/data/x': Permission denied\ncard 4111";
        assert_eq!(of(log), b"2024-07-09T07:00:01Z mkdir: cannot create directory '/data/x': Permission denied\n");
        assert_eq!(
            of(b"OSError: [Errno 30] Read-only file system: '/data/x'"),
            b"OSError: [Errno 30] Read-only file system: '/data/x'\n"
        );
    }
}
