//! Any check: a fact knows the complete fix, and its steps need no answer.

use super::of_operations;
use crate::facts::Gap;
use crate::fix::{Case, Proposal};
use crate::operation::{Answers, Resolved, procedure, resolve};
use crate::say;

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    match resolve(&procedure(case.check, case.finding), &Answers::new()) {
        Some(Resolved::Ready { manual, typed, .. }) if manual.is_empty() => {
            of_operations::of_remedy(case.facts, case.check, case.finding, &typed)
        }
        _ => Ok(Proposal::Guided(say!("this needs human judgment"))),
    }
}
