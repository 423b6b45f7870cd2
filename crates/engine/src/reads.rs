//! Independent reads, of which some may fail.

use std::collections::BTreeSet;

use crate::facts::{Fact, Gap, Unknown};

/// Collects the gaps of independent reads, so that the wanted facts are read together.
#[derive(Default)]
pub(crate) struct Reads {
    pub wanted: BTreeSet<Fact>,
    pub failed: Vec<Unknown>,
}

impl Reads {
    pub fn take<T>(&mut self, read: Result<T, Gap>) -> Option<T> {
        match read {
            Ok(value) => return Some(value),
            Err(Gap::Wanted(wanted)) => self.wanted.extend(wanted),
            Err(Gap::Unknown(unknown)) => self.failed.push(unknown),
            Err(_) => {}
        }
        None
    }

    /// The value, once nothing is left to read.
    pub fn finish<T>(self, value: T) -> Result<T, Gap> {
        if self.wanted.is_empty() { Ok(value) } else { Err(Gap::Wanted(self.wanted)) }
    }
}
