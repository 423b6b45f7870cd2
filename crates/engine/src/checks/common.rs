//! Code that the checks of several areas share.

pub(crate) mod age;
pub(crate) mod agent;
pub mod budgets;
pub mod commands;
pub(crate) mod failures;
pub(crate) mod health;
pub(crate) mod known;
pub(crate) mod log_levels;
pub(crate) mod maintenance;
pub(crate) mod node_access;
pub mod operator;
pub mod placement;
pub(crate) mod probes;
pub mod quantity;
pub(crate) mod recovery;
pub(crate) mod refusal;
pub(crate) mod rollout;
pub(crate) mod sandbox;
pub(crate) mod scaled;
pub(crate) mod taints;
