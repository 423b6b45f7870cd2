//! The lines of one log that are worth quoting.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use jiff::SignedDuration;

use crate::check::Evidence;
use crate::knowledge;
use crate::log_lines::{is_error, is_fault, shape};

/// Errors this long before the last one belong to the same failure.
const FAILURE: SignedDuration = SignedDuration::from_mins(2);
/// Of this many last errors, the most detailed are quoted.
const LAST_ERRORS: usize = 4;
const LINES: usize = 2;

/// The first error of the last failure, as later ones are mostly its consequences; then the most detailed of the last errors.
/// The log is in the order of time. `peer` has the shapes that a healthy peer logs too.
pub(crate) fn select<'e>(log: &[&'e Evidence], peer: &BTreeSet<String>) -> Vec<&'e Evidence> {
    // What follows a failed assertion is the dump of the crash.
    let end = log.iter().position(|it| it.excerpt.contains("FAILED ceph_assert") || it.excerpt.contains("ceph_abort"));
    let log = &log[..end.map_or(log.len(), |at| at + 1)];
    let is_own = |it: &Evidence| !peer.contains(&shape(&it.excerpt)) && !knowledge::all().is_normal(&it.excerpt);
    let errors = log.iter().copied().filter(|it| is_error(&it.excerpt) && !it.excerpt.contains(": In function "));
    let errors = Vec::from_iter(errors.filter(|it| is_own(it)));
    let last = errors.last().and_then(|it| it.at);
    let is_of_failure = |it: &Evidence| it.at.zip(last).is_none_or(|(at, last)| last.duration_since(at) <= FAILURE);
    let first = errors.iter().find(|it| is_fault(&it.excerpt) && is_of_failure(it)).map(|it| behind_trace(log, it));

    let mut seen = BTreeSet::from_iter(first.map(|it| shape(&it.excerpt)));
    let others = errors.iter().rev().filter(|it| !is_trace(it) && seen.insert(shape(&it.excerpt)));
    let mut others = Vec::from_iter(others.take(LAST_ERRORS).copied());
    // The very last is often only that the program gives up.
    others.sort_by_cached_key(|it| Reverse(shape(&it.excerpt).len()));
    first.into_iter().chain(others.into_iter().take(LINES)).collect()
}

fn is_trace(line: &Evidence) -> bool {
    line.excerpt.starts_with("Traceback (most recent call last)")
}

/// A Python program's error follows its traceback: `IndexError: list index out of range`.
fn behind_trace<'e>(log: &[&'e Evidence], error: &'e Evidence) -> &'e Evidence {
    let names_error = |line: &&Evidence| {
        let name = line.excerpt.split(':').next().unwrap_or_default();
        let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || "._".contains(c));
        is_trace(error) && is_name && (name.ends_with("Error") || name.ends_with("Exception"))
    };
    log.iter().copied().skip_while(|it| !std::ptr::eq(*it, error)).find(names_error).unwrap_or(error)
}

/// The last letters of its shape. They are equal for one error in a log, an Event and a status, each of which wraps it differently.
pub(crate) fn innermost(message: &str) -> String {
    const LETTERS: usize = 48;
    shape(message).chars().rev().filter(|it| it.is_alphabetic()).take(LETTERS).collect()
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    /// Each line with its second.
    fn selected(log: &[(i64, &str)], peer: &[&str]) -> Vec<String> {
        let line = |(at, text): &(i64, &str)| Evidence::ceph("", text).at(Timestamp::from_second(*at).ok());
        let log = Vec::from_iter(log.iter().map(line));
        let peer = peer.iter().map(|it| shape(it)).collect();
        select(&Vec::from_iter(&log), &peer).into_iter().map(|it| it.excerpt.clone()).collect()
    }

    #[test]
    fn a_usage_text_and_an_error_that_the_peer_has_too_are_skipped() {
        let log = ["unknown flag: --fast", "  --strict  fail on errors", "10:01 osd.1 cannot pin to a NUMA node"];
        let log = log.map(|it| (0, it));
        assert_eq!(selected(&log, &["09:00 osd.2 cannot pin to a NUMA node"]), ["unknown flag: --fast"]);
        assert_eq!(selected(&log, &[]).len(), 2);
    }

    #[test]
    fn the_first_error_of_the_last_failure_leads_and_repeats_are_folded() {
        let log = [
            (0, "t0 -1 heartbeat_check: no reply"),
            (900, "t1 -1 rocksdb: Invalid argument: Unrecognized option"),
            (901, "t2 -1 osd init failed: Input/output error"),
            (902, "t3 -1 osd init failed: Input/output error"),
        ];
        assert_eq!(selected(&log, &[]), [log[1].1, log[3].1, log[0].1]);
    }

    #[test]
    fn a_traceback_is_quoted_by_its_error() {
        let log = ["Traceback (most recent call last):", "  File \"a.py\"", "KeyError: 'fsid'"].map(|it| (0, it));
        assert_eq!(selected(&log, &[]), ["KeyError: 'fsid'"]);
    }
}
