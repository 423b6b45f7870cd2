//! Builds the test clusters in `tests/scenarios`, diagnoses them, and compares the result with what they expect.

// A test that cannot continue panics.
#![allow(clippy::unwrap_used, clippy::expect_used)]

pub mod expect;
pub mod happens;
pub mod outcomes;
mod outline;
mod scenario;

use std::time::Duration;

use rookdoctor_engine::checks;
use rookdoctor_engine::diagnosis::{Diagnosis, Scope, diagnose};
use rookdoctor_facts::facts::Source;
use rookdoctor_facts::facts::archive::Tree;
use rookdoctor_facts::facts::bundle::Bundle;

pub use outline::{causes, outline};
pub use scenario::{Scenario, base, cluster, clusters, root};

/// Diagnoses the one cluster that a source holds, with every check.
pub fn run(source: &dyn Source) -> Diagnosis {
    run_within(source, Scope::default().timeout)
}

pub fn run_within(source: &dyn Source, timeout: Duration) -> Diagnosis {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let scope = Scope { timeout, ..Scope::default() };
    let mut all = runtime.block_on(diagnose(source, checks::ALL, &scope, &|_, _| {}));
    assert_eq!(all.len(), 1, "one CephCluster is expected");
    all.remove(0)
}

pub fn bundle(tree: Tree) -> Bundle {
    Bundle::from_tree(tree).unwrap()
}
