//! Whether something that repeats has stopped.

use std::collections::HashMap;

use jiff::{SignedDuration, Timestamp};

use super::shape;
use crate::facts::LogLine;

/// Fewer occurrences show no rhythm.
const AT_LEAST: usize = 3;
/// A retry may take this much longer than the one before.
const SLACK: SignedDuration = SignedDuration::from_secs(30);

/// Whether the next occurrence is long overdue at `until`. `times` are in order. Backoff at most doubles the interval.
pub(super) fn have_stopped(times: &[Timestamp], until: Timestamp) -> bool {
    let (Some(last), true) = (times.last(), times.len() >= AT_LEAST) else { return false };
    until.duration_since(*last) > interval(times) * 2 + SLACK
}

/// The errors in a log of a running pod, without those whose retries had stopped by `until`.
pub(crate) fn still_retried<'l>(errors: impl Iterator<Item = &'l LogLine>, until: Timestamp) -> Vec<&'l LogLine> {
    let errors: Vec<(String, &LogLine)> = errors.map(|line| (shape(&line.text), line)).collect();
    let mut times: HashMap<&str, Vec<Timestamp>> = HashMap::new();
    for (shape, line) in &errors {
        times.entry(shape).or_default().extend(line.at);
    }
    times.retain(|_, times| !have_stopped(times, until));
    errors.iter().filter(|(shape, _)| times.contains_key(shape.as_str())).map(|(_, line)| *line).collect()
}

/// The last interval; or, for what comes in bursts, the pause between them. One long pause alone separates two episodes.
fn interval(times: &[Timestamp]) -> SignedDuration {
    let mut intervals: Vec<SignedDuration> = times.windows(2).map(|pair| pair[1].duration_since(pair[0])).collect();
    let last = intervals.last().copied().unwrap_or_default();
    intervals.sort_unstable();
    last.max(intervals.iter().rev().nth(1).copied().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retries_have_stopped_when_the_next_is_long_overdue() {
        let at = |second: &i64| Timestamp::from_second(*second).unwrap();
        for (what, times, until, stopped) in [
            ("a burst at the start", &[0, 1, 2, 4, 8][..], 60, true),
            ("the same, moments later", &[0, 1, 2, 4, 8], 30, false),
            ("a backoff of minutes", &[0, 80, 240, 560], 1200, false),
            ("a periodic check that missed one turn", &[0, 45, 90], 190, false),
            ("a periodic check that missed three", &[0, 45, 90], 230, true),
            ("a burst every ten minutes", &[0, 1, 600, 601, 1200, 1201], 1700, false),
            ("two episodes", &[0, 1, 2, 7200, 7201, 7202], 7260, true),
            ("too few to tell", &[0, 1], 3600, false),
        ] {
            let times: Vec<Timestamp> = times.iter().map(at).collect();
            assert_eq!(have_stopped(&times, at(&until)), stopped, "{what}");
        }
    }
}
