//! The walks of a finding's objects, which decide what their messages may claim.

use std::cell::OnceCell;

use crate::check::{Basis, Evidence, Finding, Source};
use crate::checks::net::network_path_broken::tested;
use crate::cure::csi_errors::Cause;
use crate::facts::{Facts, Gap, kinds, optional};
use crate::route::{self, Connections, Route};
use crate::subject::Subject;

/// As many as a check quotes.
const WALKED: usize = 4;

pub(super) struct Walks<'f, 's> {
    facts: &'f Facts<'s>,
    subjects: &'f [Subject],
    routes: OnceCell<Result<Vec<(&'f Subject, Route)>, Gap>>,
}

impl<'f, 's> Walks<'f, 's> {
    /// Nothing is read until a message asks for a walk.
    pub fn new(facts: &'f Facts<'s>, subjects: &'f [Subject]) -> Self {
        Self { facts, subjects, routes: OnceCell::new() }
    }

    /// The walk of the object that a message is about, or of the request of the pod that has logged it.
    pub fn of(&self, message: &Evidence) -> Result<Option<&Route>, Gap> {
        let is_own = |(subject, route): &&(&Subject, Route)| match (message.source(), subject) {
            (Source::Log { pod, .. }, _) => route.requesters.iter().any(|it| it == pod),
            (
                Source::Event { kind, name, .. } | Source::Object { kind, name, .. },
                Subject::Object { name: own, .. },
            ) => name == own && subject.kind().is_some_and(|it| it.kind == kind),
            _ => false,
        };
        let routes = self.routes.get_or_init(|| self.walk()).as_ref().map_err(Gap::clone)?;
        Ok(routes.iter().find(is_own).map(|(_, route)| route))
    }

    /// Whether the check has read a timeout as daemons that do not answer, although they all answer the requester.
    pub fn refute_check(&self, finding: &Finding) -> Result<bool, Gap> {
        let is_cited = finding
            .cited()
            .is_some_and(|it| [Cause::Unreachable, Cause::Hangs].map(Cause::fact).contains(&Some(&it.id)));
        let error = finding.evidence.first().filter(|_| is_cited && finding.remedy.basis != Basis::Tested);
        Ok(error.map(|it| self.of(it)).transpose()?.flatten().is_some_and(Route::is_clear))
    }

    fn walk(&self) -> Result<Vec<(&'f Subject, Route)>, Gap> {
        let facts = &self.facts.fresh();
        let subjects = self.subjects.iter().filter(|it| !it.is(kinds::NODE) && route::is_walked(it));
        let subjects = Vec::from_iter(subjects.take(WALKED));
        let Some(cluster) = facts.cluster().ok().filter(|it| !it.without_rook && !subjects.is_empty()) else {
            return Ok(Vec::new());
        };
        let probed = if cluster.external { None } else { optional(tested(facts))?.and_then(|it| it.probed) };
        let routes = facts.each(subjects, |facts, it| route::of(facts, it, Connections::Known(probed.as_ref())))?;
        Ok(routes.seen.into_iter().filter_map(|(subject, route)| Some((subject, route?))).collect())
    }
}
