//! The conditions of steps that need no question, because clean PGs answer them.

use std::time::Duration;

use super::Condition;
use super::condition::Held;
use crate::diagnosis::ask;
use crate::facts::{Cluster, Source};

/// As remedies word them. A person is asked about any other.
const CONDITIONS: [&str; 9] = [
    "all PGs are active+clean",
    "all PGs are clean",
    "all placement groups are active+clean",
    "all placement groups are clean",
    "all PGs of the metadata pool are active",
    "all PGs of the metadata pool are active+clean",
    "all PGs of the metadata pool are active+clean and nothing is unfound",
    "the PGs of the metadata pool are healthy",
    "the PGs of the pool .mgr are active+clean",
];

/// The rank is a placeholder, and is asked for anyway.
fn is_implied(condition: &str) -> bool {
    let condition = condition.trim_end_matches(", with the affected rank").split_once(' ');
    condition
        .is_some_and(|(when, state)| ["when", "while", "once", "if"].contains(&when) && CONDITIONS.contains(&state))
}

/// Whether the condition is only about the state of PGs, and all are active and clean now.
pub(crate) async fn is_met(source: &dyn Source, cluster: &Cluster, condition: &str, timeout: Duration) -> bool {
    is_implied(condition)
        && ask(source, cluster, timeout, |facts| Condition::PgsClean.judge(facts)).await == Ok(Held::Yes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn condition_with_anything_else_is_left_to_a_person() {
        assert!(is_implied("when all PGs of the metadata pool are active+clean, with the affected rank"));
        assert!(!is_implied("if it stays, while all PGs are active+clean"));
        assert!(!is_implied("when all PGs are active+clean without it"));
    }
}
