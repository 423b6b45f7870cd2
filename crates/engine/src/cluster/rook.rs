//! The operator and the daemons that it runs.

pub(crate) mod daemons;
pub(crate) mod failures;
pub mod images;
pub(crate) mod installation;
pub mod operator;
pub(crate) mod revisions;
pub(crate) mod rollout;
