//! Pods, quantities and refusals of the API server.

pub(crate) mod leases;
pub(crate) mod limit_range;
pub mod namespaces;
pub(crate) mod pods;
pub(crate) mod probes;
pub mod quantity;
pub(crate) mod refusal;
pub(crate) mod unrecorded;
pub mod webhooks;
