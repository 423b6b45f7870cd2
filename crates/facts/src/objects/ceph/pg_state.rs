//! The meaning of a PG's state.

use super::PgState;

/// Routine work that leaves a PG clean.
const ROUTINE: [&str; 6] = ["active", "clean", "scrubbing", "deep", "snaptrim", "snaptrim_wait"];

impl PgState {
    /// Whether the state has one of these words.
    pub fn has_any(&self, words: &[&str]) -> bool {
        self.state_name.split('+').any(|word| words.contains(&word))
    }

    /// Ceph keeps the word `clean` in the state of a PG that is inconsistent, stale, laggy or remapped.
    pub fn is_clean(&self) -> bool {
        !self.is_inactive() && self.has_any(&["clean"]) && self.state_name.split('+').all(|it| ROUTINE.contains(&it))
    }

    /// No OSD reports on it, so nothing is known of it.
    pub fn is_unreported(&self) -> bool {
        self.has_any(&["stale", "unknown"])
    }

    /// The other words of a stale PG are those of its last report.
    pub fn is_inactive(&self) -> bool {
        !self.has_any(&["active"]) || self.has_any(&["stale"])
    }
}
