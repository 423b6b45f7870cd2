//! Follows the hops from a subject.
//!
//! A hop that cannot be read is listed as unknown, and the others still hold.

use std::collections::BTreeSet;

use super::{next, set_by};
use crate::facts::{Facts, Gap, Unknown};
use crate::reads::Reads;
use crate::subject::Subject;

/// A path is followed from at most this many subjects of one kind.
const ALIKE: usize = 8;

/// Adds to the reads what it could not follow.
pub(crate) type Edges = fn(&Facts<'_>, &Subject, &mut Reads) -> Vec<Subject>;

#[derive(Clone, Debug, Default)]
pub struct Hops {
    /// What has to work for it: a node, a driver, a pool, daemons.
    pub next: Vec<Subject>,
    /// The resources that own its fields, its options, its credentials and their caps.
    pub set_by: Vec<Subject>,
    pub unknown: Vec<Unknown>,
}

/// The hops that follow a subject directly.
pub fn hops(facts: &Facts<'_>, subject: &Subject) -> Result<Hops, Gap> {
    let (facts, mut reads) = (facts.fresh(), Reads::default());
    let (next, set_by) = (next(&facts, subject, &mut reads), set_by(&facts, subject, &mut reads));
    let unknown = std::mem::take(&mut reads.failed);
    reads.finish(Hops { next, set_by, unknown })
}

/// These subjects and all that they need, the nearest first.
pub(crate) fn path(facts: &Facts<'_>, from: &[Subject], reads: &mut Reads) -> Vec<Subject> {
    // An owner is a setting: what serves it does not serve all that it owns.
    follow(facts, &follow(facts, from, next, reads), set_by, reads)
}

/// These subjects and all that these edges lead to, each once and the nearest first.
pub(crate) fn follow(facts: &Facts<'_>, from: &[Subject], edges: Edges, reads: &mut Reads) -> Vec<Subject> {
    let (facts, mut seen) = (facts.fresh(), BTreeSet::new());
    let mut all: Vec<Subject> = from.iter().filter(|it| seen.insert((*it).clone())).cloned().collect();
    let (mut followed, mut at) = (Vec::new(), 0);
    while let Some(subject) = all.get(at) {
        let kind =
            (subject.kind(), if let Subject::Daemon { kind, .. } = subject { kind.clone() } else { String::new() });
        if kind == (None, String::new()) || followed.iter().filter(|it| **it == kind).count() < ALIKE {
            followed.push(kind);
            all.extend(edges(&facts, subject, reads).into_iter().filter(|it| seen.insert(it.clone())));
        }
        at += 1;
    }
    all
}
