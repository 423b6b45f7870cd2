//! The Kubernetes API, as a client and as a server.
//!
//! An internal crate of `kubectl-rookdoctor`, with no stable API of its own.
//!
//! # Code map
//!
//! - `stdin_command`: how a long command travels on the stdin of an exec.
//! - [`live`]: the live source: API requests, and commands run in containers.
//! - [`serve`]: a bundle as a read-only Kubernetes API; the tests' fake API server is built on it.

pub mod live;
pub mod serve;
mod stdin_command;

use std::sync::{Mutex, MutexGuard, PoisonError};

use rookdoctor_facts::facts;

/// The header by which `serve` reports that its `Date` does not advance.
const FROZEN_CLOCK: &str = "rookdoctor-frozen-clock";

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
