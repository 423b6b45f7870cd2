//! Estimates data recovery time from the rate over the last few minutes, or reports it as unknown.

use std::collections::VecDeque;

use jiff::{SignedDuration, Timestamp};
use schemars::JsonSchema;
use serde::Serialize;

use crate::lang::Text;
use crate::say;

/// Older samples are irrelevant.
const WINDOW: SignedDuration = SignedDuration::from_mins(10);
/// A shorter time says too little.
const LEAST: SignedDuration = SignedDuration::from_secs(90);
/// Ceph is polled more often than this, so the same number after this long is a new sample.
const NEW: SignedDuration = SignedDuration::from_secs(40);
/// The parts of the window whose rates are compared.
const PARTS: usize = 3;

/// Remaining work over time.
#[derive(Clone, Debug, Default)]
pub struct Samples(VecDeque<(Timestamp, u64)>);

/// The time that is left, in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Remaining {
    #[serde(rename = "fromSeconds")]
    pub from: u64,
    /// Null where there is no telling.
    // That is where it sometimes stood still.
    #[serde(rename = "toSeconds")]
    pub to: Option<u64>,
}

impl Samples {
    pub fn add(&mut self, now: Timestamp, left: u64) {
        if self.0.back().is_some_and(|(at, last)| *last == left && now.duration_since(*at) < NEW) {
            return;
        }
        self.0.push_back((now, left));
        while self.0.front().is_some_and(|(at, _)| now.duration_since(*at) > WINDOW) {
            self.0.pop_front();
        }
    }

    /// `None` if there are too few samples yet, or no progress.
    pub fn remaining(&self) -> Option<Remaining> {
        let (first, last) = (self.0.front()?, self.0.back()?);
        let whole = last.0.duration_since(first.0);
        if self.0.len() <= PARTS || whole < LEAST || last.1 >= first.1 {
            return None;
        }
        // The rates of the parts, each between the samples that are nearest to its ends.
        let at = |part: usize| {
            let index = part * (self.0.len() - 1) / PARTS;
            self.0.get(index).copied()
        };
        let rates: Vec<f64> = (0..PARTS).filter_map(|part| rate(at(part)?, at(part + 1)?)).collect();
        let fastest = rates.iter().copied().fold(0.0, f64::max);
        let slowest = rates.iter().copied().fold(f64::INFINITY, f64::min);
        let seconds = |rate: f64| (rate > 0.0).then(|| round(last.1 as f64 / rate));
        let stood_still = self.0.iter().zip(self.0.iter().skip(1)).any(|(one, next)| next.1 >= one.1);
        Some(Remaining { from: seconds(fastest)?, to: seconds(slowest).filter(|_| !stood_still) })
    }
}

/// Done per second.
fn rate(from: (Timestamp, u64), to: (Timestamp, u64)) -> Option<f64> {
    let seconds = to.0.duration_since(from.0).as_secs_f64();
    (seconds > 0.0).then(|| (from.1 as f64 - to.1 as f64) / seconds)
}

/// No more precise than it can be: minutes, five minutes, half hours, hours.
fn round(seconds: f64) -> u64 {
    const HOUR: f64 = 3600.0;
    let step = match seconds {
        ..600.0 => 60.0,
        ..HOUR => 300.0,
        ..18_000.0 => 1800.0,
        _ => HOUR,
    };
    // A million years are as good as any longer time.
    ((seconds / step).round().max(1.0) * step).min(3e13) as u64
}

impl Remaining {
    pub fn text(self) -> Text {
        let Self { from, to } = self;
        match to {
            None => say!("at least {} left", words(from)),
            Some(to) if to == from => say!("about {} left", words(from)),
            Some(to) => say!("{} to {} left", words(from), words(to)),
        }
    }
}

fn words(seconds: u64) -> String {
    let (minutes, hours) = (seconds / 60, seconds / 3600);
    match minutes {
        0..60 => format!("{minutes} min"),
        60..2880 if minutes % 60 == 30 => format!("{hours}.5 h"),
        60..2880 => format!("{hours} h"),
        _ => format!("{} d", hours / 24),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One answer every 20 seconds.
    fn remaining(left: impl IntoIterator<Item = u64>) -> Option<String> {
        let mut samples = Samples::default();
        for (at, left) in left.into_iter().enumerate() {
            samples.add(Timestamp::from_second(at as i64 * 20).unwrap(), left);
        }
        samples.remaining().map(|remaining| remaining.text().english())
    }

    #[test]
    fn an_even_rate_gives_one_time_and_an_uneven_one_a_span() {
        let even = (0..10).map(|at| 100_000 - at * 1000);
        assert_eq!(remaining(even).as_deref(), Some("about 30 min left"));
        let uneven = [100_000, 99_000, 98_000, 97_000, 96_500, 96_000, 95_500, 93_000, 90_500, 88_000];
        assert_eq!(remaining(uneven).as_deref(), Some("10 min to 1 h left"));
        let stops = [50_000, 49_000, 48_000, 47_000, 47_000, 47_000, 47_000, 46_000, 45_000, 44_000];
        assert_eq!(remaining(stops).as_deref(), Some("at least 15 min left"));
    }

    #[test]
    fn nothing_is_said_where_nothing_can_be() {
        assert_eq!(remaining([100, 90, 80]), None, "too few answers");
        assert_eq!(remaining([100; 20]), None, "it stands still");
        assert_eq!(remaining((0..10).map(|at| 100 + at)), None, "it grows");
        assert_eq!(remaining([]), None);
    }

    #[test]
    fn the_same_answer_seen_twice_is_one_sample() {
        let mut samples = Samples::default();
        for second in 0..30 {
            samples.add(Timestamp::from_second(second).unwrap(), 100);
        }
        assert_eq!(samples.0.len(), 1);
    }
}
