//! What a subject depends on: the things that serve it, and the settings and credentials that it is made from.
//!
//! An edge that cannot be read is listed as unknown, and the others still hold.

pub(crate) mod services;
pub(crate) mod settings;

use std::collections::BTreeSet;

pub(crate) use services::services;
pub(crate) use settings::settings;

use crate::facts::{Facts, Gap, Unknown};
use crate::reads::Reads;
use crate::subject::Subject;

/// A path is followed from at most this many subjects of one kind.
const ALIKE: usize = 8;

/// Adds to the reads what it could not follow.
pub(crate) type Edges = fn(&Facts<'_>, &Subject, &mut Reads) -> Vec<Subject>;

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Needs {
    /// What has to work for it: a node, a driver, a pool, daemons.
    pub services: Vec<Subject>,
    /// The resources that own its fields, its options, its credentials and their caps.
    pub settings: Vec<Subject>,
    pub unknown: Vec<Unknown>,
}

/// What a subject needs directly.
pub fn needs(facts: &Facts<'_>, subject: &Subject) -> Result<Needs, Gap> {
    let (facts, mut reads) = (facts.fresh(), Reads::default());
    let (services, settings) = (services(&facts, subject, &mut reads), settings(&facts, subject, &mut reads));
    let unknown = std::mem::take(&mut reads.failed);
    reads.finish(Needs { services, settings, unknown })
}

/// These subjects and all that they need, the nearest first.
pub(crate) fn path(facts: &Facts<'_>, from: &[Subject], reads: &mut Reads) -> Vec<Subject> {
    // An owner is a setting: what serves it does not serve all that it owns.
    follow(facts, &follow(facts, from, services, reads), settings, reads)
}

/// These subjects and all that these edges lead to, each once and the nearest first.
pub(crate) fn follow(facts: &Facts<'_>, from: &[Subject], edges: Edges, reads: &mut Reads) -> Vec<Subject> {
    let (facts, mut seen) = (facts.fresh(), BTreeSet::new());
    let mut all: Vec<Subject> = from.iter().filter(|it| seen.insert((*it).clone())).cloned().collect();
    let (mut followed, mut next) = (Vec::new(), 0);
    while let Some(subject) = all.get(next) {
        let kind =
            (subject.kind(), if let Subject::Daemon { kind, .. } = subject { kind.clone() } else { String::new() });
        if kind == (None, String::new()) || followed.iter().filter(|it| **it == kind).count() < ALIKE {
            followed.push(kind);
            all.extend(edges(&facts, subject, reads).into_iter().filter(|it| seen.insert(it.clone())));
        }
        next += 1;
    }
    all
}
