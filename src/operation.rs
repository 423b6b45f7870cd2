//! Which steps of a remedy `fix` applies, and what only the user can answer about them.

pub(crate) mod edited;
pub(crate) mod fields;
mod steps;

pub(crate) use rookdoctor_knowledge::operation::{CephChange, Edit, Operation, Resource, Target};
pub(crate) use rookdoctor_knowledge::procedure::{Procedure, Step as RemedyStep};

#[cfg(test)]
pub(crate) use self::steps::OWN_GUARDS;
pub(crate) use self::steps::{
    Answers, Question, Resolved, assumed, can_apply, includes_rollback, may_apply, next_part, procedure,
    repo_procedure, resolve, rollback_steps,
};
pub(crate) use crate::facts::kinds::of_target as kind;
