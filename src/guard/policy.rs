//! When the guard may act.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

/// How careful the guard is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// So long a fault must have stood without a gap.
    pub after: Duration,
    /// From the beginning of one fix to the next.
    pub every: Duration,
    /// So many fixes at most within 24 hours.
    pub per_day: usize,
    pub hours: Hours,
}

/// A part of each day, in UTC: `22:00-06:00`. From a time to the same one is all day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hours {
    /// Minutes since midnight.
    from: i16,
    to: i16,
}

impl Hours {
    pub const ALL_DAY: Self = Self { from: 0, to: 0 };

    fn cover(self, now: Timestamp) -> bool {
        let time = now.to_zoned(TimeZone::UTC).time();
        let minute = i16::from(time.hour()) * 60 + i16::from(time.minute());
        if self.from < self.to {
            (self.from..self.to).contains(&minute)
        } else {
            minute >= self.from || minute < self.to
        }
    }
}

impl FromStr for Hours {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let two = |text: &str| -> Option<i16> {
            let is_two = text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_digit());
            text.parse().ok().filter(|_| is_two)
        };
        let minutes = |text: &str| {
            let (hour, minute) = text.split_once(':')?;
            let (hour, minute) = (two(hour)?, two(minute)?);
            (hour < 24 && minute < 60).then_some(hour * 60 + minute)
        };
        let hours = text.split_once('-').and_then(|(from, to)| Some(Self { from: minutes(from)?, to: minutes(to)? }));
        hours.ok_or_else(|| format!("{text:?} is not a time window such as 22:00-06:00"))
    }
}

impl fmt::Display for Hours {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { from, to } = self;
        write!(f, "{:02}:{:02}-{:02}:{:02}", from / 60, from % 60, to / 60, to % 60)
    }
}

impl Policy {
    /// Why no fix may begin now, where these were begun before.
    pub fn forbids(&self, begun: &[Timestamp], now: Timestamp) -> Option<String> {
        const A_DAY: SignedDuration = SignedDuration::from_hours(24);
        if !self.hours.cover(now) {
            return Some(format!("fixes are applied from {} UTC only", self.hours));
        }
        let ago = |at: &Timestamp| now.duration_since(*at);
        let today = begun.iter().filter(|at| ago(at) < A_DAY).count();
        if today >= self.per_day {
            return Some(format!("{today} fixes were applied within 24 hours, and that is the limit"));
        }
        let every = SignedDuration::try_from(self.every).unwrap_or(SignedDuration::MAX);
        let last = begun.iter().max().filter(|at| ago(at) < every)?;
        Some(format!("the last fix began at {}, and from one to the next it is {every:#}", last.strftime("%H:%M:%SZ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(text: &str) -> Timestamp {
        format!("2026-01-02T{text}:00Z").parse().unwrap()
    }

    #[test]
    fn hours_may_span_midnight() {
        let night: Hours = "22:00-06:30".parse().unwrap();
        assert_eq!(night.to_string(), "22:00-06:30");
        for (time, covered) in [("22:00", true), ("00:00", true), ("06:29", true), ("06:30", false), ("21:59", false)] {
            assert_eq!(night.cover(at(time)), covered, "{time}");
        }
        let day: Hours = "08:00-17:00".parse().unwrap();
        assert!(day.cover(at("08:00")) && !day.cover(at("17:00")) && !day.cover(at("03:00")));
        assert!(Hours::ALL_DAY.cover(at("00:00")) && Hours::ALL_DAY.cover(at("23:59")));
        for wrong in
            ["", "22-6", "22:00", "24:00-06:00", "22:60-06:00", "22:00-06:00-07:00", "+1:00-02:00", "-1:00-02:00"]
        {
            assert!(wrong.parse::<Hours>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn fixes_are_rare() {
        let policy = Policy {
            after: Duration::ZERO,
            every: Duration::from_secs(900),
            per_day: 3,
            hours: "00:00-20:00".parse().unwrap(),
        };
        let forbids = |begun: &[&str], now: &str| {
            policy.forbids(&begun.iter().map(|time| at(time)).collect::<Vec<_>>(), at(now)).unwrap_or_default()
        };
        assert_eq!(forbids(&[], "12:00"), "");
        assert_eq!(forbids(&["12:00"], "12:15"), "");
        assert_eq!(forbids(&["12:00"], "12:14"), "the last fix began at 12:00:00Z, and from one to the next it is 15m");
        assert!(forbids(&["01:00", "02:00", "03:00"], "12:00").contains("3 fixes were applied within 24 hours"));
        assert!(forbids(&[], "20:00").contains("from 00:00-20:00 UTC only"));
        let yesterday = "2026-01-01T11:59:00Z".parse().unwrap();
        assert_eq!(policy.forbids(&[yesterday, yesterday, yesterday], at("12:00")), None);
    }
}
