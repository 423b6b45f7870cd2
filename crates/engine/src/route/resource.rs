//! The reconcile of one of Rook's resources, or of an OBC.

use super::requester::{self, Role};
use super::{Outcome, Route};
use crate::cluster::rook::operator::{OPERATOR, operator, watches};
use crate::facts::{Facts, Gap, kinds};
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>) -> Result<Route, Gap> {
    let (cluster, from) = (facts.cluster()?, Vec::from_iter(requester::operator(facts)?));
    Route::new(say!("operator"))
        .then(say!("pod runs"), || match from.is_empty() {
            true => Outcome::unfinished(facts, &Subject::object(kinds::DEPLOYMENT, &cluster.operator_ns, OPERATOR)),
            false => Ok(Outcome::Passed),
        })?
        .then(say!("watches {}", cluster.ns), || {
            let does = operator(facts)?.map_or(Ok(None), |it| watches(facts, it, &cluster.ns))?;
            Ok(does.map_or(Outcome::Unknown, Outcome::of))
        })?
        .then_connects(facts, &from, Role::Operator.daemons())
}
