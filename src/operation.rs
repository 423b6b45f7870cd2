//! Which steps of a remedy `fix` applies, and what only the user can answer about them.

pub(crate) mod choice;
pub(crate) mod edited;
pub(crate) mod fields;
mod steps;

pub(crate) use rookdoctor_knowledge::operation::{CephChange, Edit, Resource};
pub(crate) use rookdoctor_knowledge::procedure::{Procedure, Step as RemedyStep};

pub(crate) use self::choice::Choice;
pub(crate) use self::steps::{
    Answers, Question, Resolved, assumed, can_apply, next_part, procedure, repo_procedure, resolve,
};
