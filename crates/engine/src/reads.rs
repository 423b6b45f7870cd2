//! Independent reads, of which some may fail.

use std::collections::BTreeSet;

use crate::check::outcome::{Outcome, Status};
use crate::facts::{CephCommand, Each, Fact, Gap, Kind, Unknown, Why, kinds, optional};

pub(crate) const COMMAND_NOT_FOUND: i32 = 127;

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

/// The whole sample, or the first read that failed.
pub(crate) fn complete<O, T>(Each { seen, blind }: Each<O, T>) -> Result<Vec<(O, T)>, Gap> {
    blind.into_iter().find(|it| it.why != Why::OverBudget).map_or(Ok(seen), |it| Err(Gap::Unknown(it)))
}

/// Whether a bundle lacks something that earlier versions and other tools do not record. The overview of a cluster is in every
/// complete bundle.
pub(crate) fn is_unrecorded(Unknown { fact, why }: &Unknown) -> bool {
    let is_overview = match fact {
        Fact::List { kind, .. } => [kinds::DAEMON_SET, kinds::DEPLOYMENT, kinds::STORAGE_CLASS].contains(kind),
        _ => matches!(fact, Fact::Discovery | Fact::Rows { .. } | Fact::Ceph { command: CephCommand::Status, .. }),
    };
    *why == Why::NotCaptured && !is_overview
}

impl Outcome {
    /// Whether a read has failed that might have shown a fault, or a further one.
    pub fn lacks_data(&self) -> bool {
        // CEPH025 has only notes.
        self.check.code != "CEPH025" && (self.status == Status::Unknown || self.blind.iter().any(has_failed))
    }
}

/// Whether a read has failed, unlike one that the image, an older bundle or the sample leaves out.
pub(crate) fn has_failed(unknown: &Unknown) -> bool {
    match &unknown.why {
        Why::Timeout | Why::Deadline | Why::Malformed(_) | Why::Forbidden(_) => true,
        Why::NotCaptured => !is_unrecorded(unknown),
        why @ Why::Unreachable(_) => *why != Why::pod_is_gone(),
        Why::Failed { rc, .. } => *rc != COMMAND_NOT_FOUND,
        Why::Part | Why::OverBudget | Why::NotOffered(_) => false,
    }
}

/// For an inspection that confirms or refutes a sign of a fault in an object: if it cannot run, the object is unknown.
pub(crate) fn required<T>(read: Result<T, Gap>, kind: Kind, ns: &str, name: &str) -> Result<T, Gap> {
    read.map_err(|gap| match gap {
        Gap::NotOffered(reason) => {
            let fact = Fact::Object { kind, ns: ns.to_owned(), name: name.to_owned() };
            Gap::Unknown(Unknown { fact, why: Why::NotOffered(reason) })
        }
        gap => gap,
    })
}

/// Like [`optional`], but every unknown stays unknown.
pub(crate) fn if_offered<T>(read: Result<T, Gap>) -> Result<Option<T>, Gap> {
    match read {
        Err(Gap::NotOffered(_)) => Ok(None),
        read => read.map(Some),
    }
}

/// Like [`optional`], for a read that looks for the first sign of a fault: one that [`has_failed`] stays unknown.
pub(crate) fn if_available<T>(read: Result<T, Gap>) -> Result<Option<T>, Gap> {
    match read {
        Err(Gap::Unknown(unknown)) if has_failed(&unknown) => Err(Gap::Unknown(unknown)),
        read => optional(read),
    }
}

/// The reads of a sample that have failed, or the one that would have led to it.
pub(crate) fn failures<O, T>(sample: Result<Each<O, T>, Gap>) -> Result<Vec<Unknown>, Gap> {
    match if_available(sample) {
        Err(Gap::Unknown(unknown)) => Ok(vec![unknown]),
        read => Ok(read?.into_iter().flat_map(|it| it.blind).filter(has_failed).collect()),
    }
}
